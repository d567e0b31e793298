"""Infer how far a matter was handled from its remark or from a status with a date."""

import re
from collections import Counter, defaultdict

from daibiao.lib import dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import PART_OF_MONTH
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.parsing.choice_matching import (
    is_interim_state,
    match_choice_codes,
    preferred_label,
)
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL, part_of
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.values import as_text
from daibiao.office.parsing.whole_cells import is_understood, origin_of_choice
from daibiao.records.catalogue import BY_CODE

_DAY = re.compile(
    r"[（(]?(?:[于在从自至到]|截至)?(?:(?:19|20)\d{2}\s*[年./-]\s*(?:\d{1,2}\s*[月./-]?\s*(?:\d{1,2}\s*[日号]?)?)?"
    rf"|\d{{1,2}}\s*月\s*(?:\d{{1,2}}\s*[日号]?)?)(?:{PART_OF_MONTH}|中)?(?:起|以后|之后)?[）)]?"
)
# what was done about the paper, not about the matter
_PAPERWORK = re.compile(
    r"通知|告知|转告|催|拍照|截图|发群|上传|盖章|签字|存档|归档|登记|录入|核实|了解|上报|反映|沟通|联系|回访|公示|签收|知晓|解释|说明|答复"
)
# 答复办不了，解释清楚了 is more than a paper: it is the end
_CANNOT_BE_DONE = re.compile(r"[办解做][决]?不了|办不[到成]|无法|没办法|不符合(?:政策|条件)")
MIN_PHRASE_LENGTH = 4  # characters; shorter words get no suggestion
MIN_DISTINCT_SHARE = 0.7


class ProgressRule:
    """Infers how far a matter was handled from its remark or a dated status (2024年停用)."""

    def __init__(self, match: RegisterMatch, body: TableBody, year: int) -> None:
        self.match, self.year = match, year
        state = BY_CODE[match.kind.code].state
        state_field = match.kind.field(state)
        is_read = (
            state_field
            and state in match.columns
            and state_field.choices in outcomes.state_choices()
        )
        self.state = state_field if is_read else None
        raw_counts = Counter(body.column(match.columns[state]) if self.state else ())
        self.state_counts: Counter[str] = Counter()
        for raw, times in raw_counts.items():
            if isinstance(raw, str) and (text := raw.strip()):
                self.state_counts[text] += times
        self.outcomes_by_remark = self._collect_outcomes(body) if self.state else {}

    def _collect_outcomes(self, body: TableBody) -> dict[str, set[str]]:
        """Return, for each remark, the final outcomes of the rows that have it."""
        columns, field, ends = self.match.columns, self.state, defaultdict[str, set[str]](set)
        if field is None or not {field.name, "remark"} <= columns.keys():
            return {}
        cell_columns = (body.column(columns[name]) for name in ("remark", field.name))
        for note, state_text in dict.fromkeys(
            zip(*cell_columns, strict=True)
        ):  # many lines say the same
            if isinstance(note, str) and note and isinstance(state_text, str) and state_text:
                codes = match_choice_codes(field.choices, state_text)
                if len(codes) == 1 and not is_interim_state(field.choices, codes[0]):
                    ends[remove_spaces(note)].add(codes[0])
        return ends

    @property
    def applies(self) -> bool:
        return True  # any column may hold an unknown word

    def read(self, line: ImportLine, _: object, flaws: list[ValueFlaw]) -> None:
        if flaws:
            for flaw in [flaw for flaw in flaws if flaw.code == "unknown_word"]:
                self._read_dated_state(line, flaw, flaws)
        if self.state is None or not (flaws or line.values.get("remark")):
            return  # as nearly every line
        now = line.values.get(self.state.name)
        if now is None or is_interim_state(self.state.choices, now):
            self._read_remark(line, flaws)
            self._suggest_done(flaws)

    def _read_dated_state(self, line: ImportLine, flaw: ValueFlaw, flaws: list[ValueFlaw]) -> None:
        """Parse a status after removing its date, unless that is in a future year.

        In 2025, 2024年停用 is 停用 but 2026年完成 is not 完成.
        """
        match, field = _DAY.search(flaw.note), self.match.kind.field(flaw.field)
        if match is None or field is None or not field.choices:
            return
        days = dates.read_text(match[0].strip("（）()于在从自至到截起以后之")).days
        if days and days[0].year and days[0].year > self.year:
            return
        words = _DAY.sub("", flaw.note)
        codes = match_choice_codes(field.choices, words)
        if len(codes) == 1:
            is_whole = is_understood(field.choices, words)
            line.values.set(field.name, codes[0], WHOLE_CELL if is_whole else part_of(flaw.note))
            flaws.remove(flaw)

    def _read_remark(self, line: ImportLine, flaws: list[ValueFlaw]) -> None:
        """Let an outcome in the remark (4月已修复) replace an open state (已报交通所)."""
        field = self.state
        raw_remark = line.values.get("remark")
        remark = remove_spaces(as_text(raw_remark)) if raw_remark else ""
        if field is None or not remark:
            return
        if _PAPERWORK.search(remark) and not _CANNOT_BE_DONE.search(remark):
            return
        asked = [flaw for flaw in flaws if flaw.field == field.name]
        code = outcomes.infer_outcome(field.choices, _DAY.sub("", remark) or remark)
        if code is None or is_interim_state(field.choices, code):
            return
        if self.outcomes_by_remark.get(remark, {code}) != {code}:
            return  # 群里已截图 stands beside 已办结, too: it tells nothing of the end
        line.values.set(field.name, code, origin_of_choice(field.choices, remark))
        for flaw in asked:
            flaws.remove(flaw)
        message = (
            f"备注写的是“{remark}”，“{field.heading}”读作{preferred_label(field.choices, code)}"
        )
        line.repair(
            "read_as", message, field=field.name, suggestion=code, evidence=f"备注：{remark}"
        )

    def _suggest_done(self, flaws: list[ValueFlaw]) -> None:
        """Suggest "done" for a unique, unknown status phrase without a word for "pending"."""
        field = self.state
        if not field:
            return
        for flaw in flaws:
            if flaw.field != field.name or flaw.code != "unknown_word":
                continue
            is_unique = (
                len(self.state_counts) >= MIN_DISTINCT_SHARE * self.state_counts.total()
                and self.state_counts[flaw.note] < 2
            )
            if (
                flaw.likely is None
                and is_unique
                and len(remove_spaces(flaw.note)) >= MIN_PHRASE_LENGTH
            ):
                flaw.likely = outcomes.infer_outcome(field.choices, f"已{flaw.note}")
