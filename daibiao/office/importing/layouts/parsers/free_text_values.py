"""Read counts and outcomes from free text written in number and status columns."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.lib import amounts, numbered_items
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.names import ABSENCE, read_names
from daibiao.lib.rows import cell_at
from daibiao.lib.surnames import is_named_like_them
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.parsing.cells import are_people, counts_items, says_none
from daibiao.office.parsing.choice_matching import preferred_label
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.whole_cells import origin_of_words
from daibiao.records.catalogue import BY_CODE

OWN_WORDS = "own_words"  # key of a line's facts: original text to keep in the remark
_NOT_YET = re.compile(r"(?:还?没有?|未|冇|唔)(.{1,6})$")
_STARTS_WITH_NUMERAL = re.compile(r"[一二两三四五六七八九十](?![条个件项点]|方面)[^\d]{4,}$")
_NO_NUMBER = ("not_a_number", "several_numbers")
MIN_SENTENCE_LENGTH = 3  # characters; a shorter unknown word raises a question
_SINGLE_HEADCOUNT = re.compile(r"[^\d]{0,16}?(\d+)[名人位][^\d，、]{0,6}")  # 王一等12名代表
_DEPUTIES = re.compile(r"代表(?!之家|小?组|团|联络)")
_BETWEEN_GROUPS = re.compile(r"[、，,；;+＋/\s]+")
_A_LABEL = re.compile(r"^[^\d]*?(?=[约近]?\d)")
_NOT_PRESENT = re.compile(f"应到|应参|{ABSENCE.pattern}")
_EVERYBODY = re.compile(r"(?:实到|实际|到会|参加|参训|参学|共计?|[合总]计|大?约|近)+")
_A_GROUP = re.compile(r"代表|群众|村民|选民|居民|党员|干部|农户|牧民|其他")


class NarrativeRule:
    """Reads counts and outcomes from free text in number and state columns."""

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        self.match = match
        self.listing = [f for f in match.kind.fields if f.name in match.columns and counts_items(f)]
        self.written_out = {f.name for f in self.listing if _holds_words(body, match, f.name)}
        heads = [f for f in match.kind.fields if f.name in match.columns and f.of_people]
        self.named = {f.name for f in heads if _holds_names(body, match, f.name)}
        state = BY_CODE[match.kind.code].state
        self.state = match.kind.field(state) if state in match.columns else None
        states = {*body.column(match.columns[state])} if self.state else set()
        denied = (_NOT_YET.match(cell) for cell in states if isinstance(cell, str))
        # 未搞掂 shows that 搞掂 means finished, in any dialect
        self.finished_words = {denial[1] for denial in denied if denial and denial[1] in states}
        self.has_explanations = any(isinstance(cell, str) and "，" in cell for cell in states)

    @property
    def applies(self) -> bool:
        return True  # any column may leave a flaw

    def read(self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]) -> None:
        if "composition" in line.values:
            self._read_composition(line, flaws)
        if self.has_explanations:
            self._question_refusals(line, row, flaws)
        if self.listing:
            self._count_written_items(line, row)
        if flaws:
            self._read_group_counts(line, row, flaws)
            self._count_nil_and_single(line, flaws)
            self._read_as_done(line, flaws)

    def _question_refusals(
        self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]
    ) -> None:
        """Turn the outcome into a question if its cell reads like a refusal with a reason.

        For example 价格由市场定，跟他讲清楚了.
        """
        place = self.match.columns[self.state.name] if self.state else len(row)
        text = cell_at(row, place)
        if self.state is None or not isinstance(text, str) or "，" not in text:
            return
        value = line.values.get(self.state.name)
        if value is not None and outcomes.is_refused(self.state.choices, text, value):
            line.values.remove(self.state.name)
            flaws.append(ValueFlaw(self.state.name, "unknown_word", text))

    def _read_as_done(self, line: ImportLine, flaws: list[ValueFlaw]) -> None:
        """Infer an outcome from a description of what was done: 换了一台变压器 under 结果.

        A sentence sets the value, marked as unsure; a short unknown word only gets a suggestion.
        """
        for flaw in [flaw for flaw in flaws if flaw.code == "unknown_word"]:
            field = self.match.kind.field(flaw.field)
            is_finished = field is self.state and flaw.note in self.finished_words
            text = "已办结" if is_finished else flaw.note
            code = outcomes.infer_outcome(field.choices, text) if field else None
            if (
                field is None
                or code is None
                or self._end_date_disagrees(line, field, code, flaw.note)
            ):
                continue
            why = f"同一栏另有没“{flaw.note}”的" if is_finished else ""
            if len(flaw.note) < MIN_SENTENCE_LENGTH and not is_finished:
                flaw.likely, flaw.why = code, why
                continue
            flaws.remove(flaw)
            line.values.set(field.name, code, part_of(flaw.note, why))
            line.facts[OWN_WORDS] = (
                *line.facts.get(OWN_WORDS, ()),
                f"{field.heading}：{flaw.note}",
            )
            message = (
                f"“{field.heading}”写的是“{flaw.note}”，读作{preferred_label(field.choices, code)}"
            )
            details = {"suggestion": code, "evidence": why or None, "written": flaw.note}
            line.repair("read_as", message, field=field.name, **details)

    def _end_date_disagrees(
        self, line: ImportLine, field: ImportField, code: str, text: str
    ) -> bool:
        """Whether the end date contradicts the outcome: 已调减 has none, 调成，没写字据 has one."""
        end = BY_CODE[self.match.kind.code].column(field.name).import_hints.inference.end_date_field
        if end not in self.match.columns:
            return False
        if outcomes.is_open(code):
            return end in line.values
        return end not in line.values and outcomes.is_only_a_verb(text)

    def _count_written_items(self, line: ImportLine, row: Sequence[Any]) -> None:
        """Count a text's items if it merely begins with a numeral: 三级沉淀池布局不合理 is 1."""
        for field in self.listing:
            place = self.match.columns[field.name]
            raw = cell_at(row, place)
            if isinstance(raw, str) and _STARTS_WITH_NUMERAL.match(remove_spaces(raw)):
                line.values.set(field.name, len(numbered_items.split(raw)), WHOLE_CELL)

    def _count_nil_and_single(self, line: ImportLine, flaws: list[ValueFlaw]) -> None:
        """Count words for "none" as 0 items, and unparsed text in a column of sentences as 1."""
        for flaw in [f for f in flaws if f.code == "counted_items" and says_none(f.note)]:
            line.values.set(flaw.field, 0, WHOLE_CELL)
            flaws.remove(flaw)
        for flaw in [f for f in flaws if f.code == "not_a_number" and f.field in self.written_out]:
            flaw.code = "counted_items"  # 统一供种 among sentences is one more of them
            line.values.set(flaw.field, 1, WHOLE_CELL)

    def _count_rare_names(self, line: ImportLine, flaws: list[ValueFlaw]) -> None:
        """Turn a list of names in a headcount column into their number, even with rare surnames."""
        for flaw in [f for f in flaws if f.code in _NO_NUMBER and f.field in self.named]:
            names = read_names(flaw.note)
            if names and all(is_named_like_them(name.text) for name in names):
                line.values.set(flaw.field, len(names), WHOLE_CELL)
                flaw.code = "counted_names"

    def _read_group_counts(
        self, line: ImportLine, row: Sequence[Any], flaws: list[ValueFlaw]
    ) -> None:
        """Read a headcount cell that gives numbers by group into those parts and their sum."""
        self._count_rare_names(line, flaws)
        for flaw in [flaw for flaw in flaws if flaw.code in _NO_NUMBER]:
            field, place = self.match.kind.field(flaw.field), self.match.columns.get(flaw.field)
            if field is None or not field.of_people or place is None or place >= len(row):
                continue
            if alone := _SINGLE_HEADCOUNT.fullmatch(remove_spaces(str(row[place]))):
                line.values.set(field.name, int(alone[1]), origin_of_words(alone[0]))
                if _DEPUTIES.search(alone[0]) and field.name == "attended":
                    line.values.set_if_empty(
                        "deputies", int(alone[1]), WHOLE_CELL
                    )  # 代表20人 are all who came
                flaws.remove(flaw)
                continue
            parts = amounts.labelled(str(row[place]))
            if not parts or not all(_A_GROUP.search(label) for label, _ in parts):
                continue
            line.values.set(
                field.name, sum(number for _, number in parts), origin_of_words(str(row[place]))
            )
            for label, number in parts:
                name = "deputies" if "代表" in label else "residents"
                if self.match.kind.field(name) and name not in self.match.columns:
                    line.values.set(name, line.values.get(name, 0) + number, WHOLE_CELL)
            flaws.remove(flaw)

    @staticmethod
    def _read_composition(line: ImportLine, flaws: list[ValueFlaw]) -> None:
        """Read the numbers of deputies and residents out of one cell; ask about rough numbers."""
        text = line.values.get("composition")
        if not isinstance(text, str):
            return
        parts = [part for part in amounts.labelled(text) if not _NOT_PRESENT.search(part[0])]
        parts = [("" if _EVERYBODY.fullmatch(label) else label, number) for label, number in parts]
        for label, number in parts:
            if label:
                line.values.set_if_empty(
                    "deputies" if "代表" in label else "residents", number, origin_of_words(text)
                )
        if len(parts) == 1 and not parts[0][0]:
            line.values.set_if_empty("attended", parts[0][1], origin_of_words(text))
        if parts and "deputies" in line.values:
            (label, everybody), deputies = parts[0], line.values["deputies"]
            is_whole = not label and isinstance(deputies, int) and everybody > deputies
            line.values.set_if_empty(
                "residents", everybody - deputies if is_whole else 0, WHOLE_CELL
            )
        for part in filter(None, _BETWEEN_GROUPS.split(text)):
            if amounts.read_text(_A_LABEL.sub("", part, count=1)).about:
                name = "deputies" if "代表" in part else "residents"
                flaws.append(ValueFlaw(name, "approximate_number", part))


def _holds_names(body: TableBody, match: RegisterMatch, name: str) -> bool:
    """Whether most filled cells of a headcount column list names instead of a number."""
    cells = [raw for _, raw in body.cells(match.columns[name]) if raw not in ("", None)]
    return sum(map(are_people, cells)) * 2 > len(cells)


def _holds_words(body: TableBody, match: RegisterMatch, name: str) -> bool:
    """Whether most filled cells of a count column hold text instead of a number."""
    cells = [raw for _, raw in body.cells(match.columns[name]) if raw not in ("", None)]
    return sum(isinstance(raw, str) and amounts.read(raw).value is None for raw in cells) * 2 > len(
        cells
    )
