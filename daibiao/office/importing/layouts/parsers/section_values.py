"""Read the values that a section title gives the rows below it."""

import re
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.dates import PartialDate
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.lib.surnames import is_named_like_them, may_be_a_name
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.columns.surroundings import (
    before_labels,
    parse_labelled_values,
    village_in,
)
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.tables.row_kinds import ordinal
from daibiao.office.importing.layouts.tables.sections import read_section
from daibiao.office.importing.layouts.tables.title_dates import day_in
from daibiao.office.parsing import cells
from daibiao.office.parsing.cells import are_people
from daibiao.office.parsing.choice_guesses import guess_choice
from daibiao.office.parsing.choice_matching import match_choice_codes
from daibiao.office.parsing.lines import RowKind, WorkbookContext
from daibiao.office.parsing.schemas import ImportField
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.years import YearGuide, to_date_or_month
from daibiao.records.catalogue import BY_CODE

_A_PLACE = re.compile(r".+(?:[村庄屯沟湾寨坝坪堡岭塬峪洼滩营店组站家]|社区)")
_OCCASION = "occasion"
_AN_EVENT = re.compile(r"[^月:：]*(?:会议?|活动|培训班?|视察|调研|检查)")
_TIME_WORD = re.compile(r"[\d月]|季度|半年")
MIN_SECTIONS_FOR_FIELD = 2
MAX_SECTION_LENGTH = 14
MIN_MATCHING_SHARE = 0.8

_NUMBER = re.compile(rf"^[{ONE_TO_TEN}]+[、.．]")
_COUNT = re.compile(r"[（(][^（(）)]*\d+[^（(）)]*[）)]$|[：:]$")
_PLACES = frozenset({Kind.VILLAGE, Kind.HOME})
MIN_SECTIONS = 3
SECTION_TITLES_LABEL = "夹在各行中间的小标题"
UNKNOWN_TITLE = "_stage"  # key of a section's values: its title, if not understood


def infer_section_field(
    match: RegisterMatch, words: Sequence[str], villages: Collection[str]
) -> ImportField | None:
    """Return the unmapped field of which the section titles seem to be values, or None."""
    occasion = next((field for field in match.open if field.name == _OCCASION), None)
    if occasion and words and all(map(_AN_EVENT.fullmatch, words)):
        return occasion
    if not may_be_field_values(words, villages):
        return None
    free = [*match.open, *(field for field in match.kind.fields if field.name in match.guessed)]
    people = [field for field in match.open if field.kind is Kind.PERSON]
    if _are_names(words):
        deputies = [field for field in people if "代表" in field.heading] or people
        return deputies[0] if len(deputies) == 1 else None
    state = BY_CODE[match.kind.code].state
    choices = [field for field in free if field.kind is Kind.CHOICE and field.name != state]
    scores = {field.name: _score_choices(field, words) for field in choices}
    best, second = (*sorted(scores.values(), reverse=True), 0.0, 0.0)[:2]
    is_clear = best * 2 >= len(words) and best > second
    return next(field for field in choices if scores[field.name] == best) if is_clear else None


def may_be_field_values(words: Sequence[str], villages: Collection[str]) -> bool:
    """Whether section titles may be one field's values: several, mostly no places or times."""
    places = sum(
        bool(_A_PLACE.fullmatch(word)) or any(village.startswith(word) for village in villages)
        for word in words
    )
    others = sum(len(word) > MAX_SECTION_LENGTH or bool(_TIME_WORD.search(word)) for word in words)
    return len({*words}) >= MIN_SECTIONS_FOR_FIELD and (places + others) * 2 < len(words)


def _are_names(words: Sequence[str]) -> bool:
    names = [word for word in words if are_people(word) or is_named_like_them(word)]
    return len(names) >= MIN_MATCHING_SHARE * len(words) and any(map(may_be_a_name, names))


def _score_choices(field: ImportField, words: Sequence[str]) -> float:
    """Return the number of choices that the words name; a near match counts half."""
    known = {code for word in words for code in match_choice_codes(field.choices, word)[:1]}
    alike = {guess_choice(field.choices, word) for word in words} - {None, *known}
    return len(known) + len(alike) / 2 if len(known) + len(alike) >= MIN_SECTIONS_FOR_FIELD else 0.0


@dataclass
class SectionValues:
    """The field values that each section title gives the rows below it.

    If the titles are the values of one unmapped field, such as the status, `state` names that field
    and `stages` holds the titles by row.
    """

    match: RegisterMatch
    body: TableBody
    workbook: WorkbookContext
    guide: YearGuide
    stages: dict[int, str] = field(init=False)

    def __post_init__(self) -> None:
        self.state = BY_CODE[self.match.kind.code].state
        self.stages = self._stages() if self.state not in {"", *self.match.columns} else {}
        if self.stages and not self.match.rules.use(f"sections:{self.state}"):
            self.stages = {}
        self.unread = 0
        if not self.stages and not self.match.matrix:
            self._find_field()
        sections = (at for at, kind in self.body.kinds.items() if kind is RowKind.SECTION)
        self.values = {at: self._allowed_by_plan(self._parse(at)) for at in sections}

    def _allowed_by_plan(self, values: dict[str, Any]) -> dict[str, Any]:
        kind, use = self.match.kind, self.match.rules.use
        return {n: v for n, v in values.items() if not kind.field(n) or use(f"sections:{n}")}

    def _find_field(self) -> None:
        """Treat the section titles as the cells of one field, if they fit one."""
        kinds = self.body.kinds
        section_rows = [at for at in kinds if kinds[at] is RowKind.SECTION and at + 1 not in kinds]
        texts = {at: self._text(at) for at in section_rows if at + 1 < self.body.end}
        parts = {at: _COUNT.sub("", _NUMBER.sub("", remove_spaces(t))) for at, t in texts.items()}
        words = [*parts.values()]
        section_field = infer_section_field(self.match, words, self.workbook.villages)
        if (
            section_field
            and section_field.name not in self.match.user_columns
            and self.match.rules.use(f"sections:{section_field.name}")
        ):
            if section_field.name in self.match.columns:
                self.match.free(section_field.name)
            self.state, self.stages = section_field.name, parts
        elif may_be_field_values(words, self.workbook.villages):
            self.unread = sum(self._is_unrecognized(texts[at], parts[at]) for at in parts)

    def _parse(self, at: int) -> dict[str, Any]:
        """Return the field values that the section title in row `at` gives the rows below."""
        if at in self.stages:
            return self._stage(self.stages[at])
        row, kind = self.body.rows[at], self.match.kind
        text = self._text(at)
        labelled_values = dict(parse_labelled_values(self.match, [row], self.workbook))
        named = before_labels(text) if labelled_values else text  # 川区小组　组长：石进成
        values = (read_section(named, kind, self.workbook.year) if named else {}) | labelled_values
        values = village_in(self.match, text, self.workbook) | values  # 西沟村联络站 stands there
        if kind.day not in {*values, ""}:  # a line below may leave its own cell empty
            title_date = day_in(remove_spaces(text), self.workbook.year)
            if title_date:
                values |= {kind.day: title_date}
        day = values.get("event__held_on")
        if isinstance(day, PartialDate):
            values["event__held_on"] = to_date_or_month(day, self.guide.first(day, at))
        return values

    def flaws_of(self, section: dict[str, Any]) -> list[ValueFlaw]:
        """Return a parse problem if the section's title was not understood."""
        words = section.get(UNKNOWN_TITLE)
        return [ValueFlaw(self.state, "unknown_word", words)] if words else []

    def _text(self, at: int) -> str:
        first, *more = (str(value) for value in self.body.rows[at] if value not in ("", None))
        is_numbered = len(more) == 1 and ordinal(first) is not None  # 一 | 依法开好会议
        return f"{first.strip('（()）、.．')}、{more[0]}" if is_numbered else first

    def _stages(self) -> dict[int, str]:
        """Return, by row, the numbered section titles if they seem to name statuses; else {}."""
        section_rows = [at for at, kind in self.body.kinds.items() if kind is RowKind.SECTION]
        texts = {at: remove_spaces(self._text(at)) for at in section_rows}
        parts = {at: _COUNT.sub("", _NUMBER.sub("", t)) for at, t in texts.items()}
        if len(parts) < MIN_SECTIONS or not all(map(_NUMBER.match, texts.values())):
            return {}
        unknown = sum(self._is_unrecognized(texts[at], words) for at, words in parts.items())
        return parts if unknown * 2 > len(parts) else {}

    def _is_unrecognized(self, text: str, words: str) -> bool:
        parsed = read_section(text, self.match.kind, self.workbook.year)
        places = {field.name for field in self.match.kind.fields if field.kind in _PLACES}
        is_place = any(village.startswith(words) for village in self.workbook.villages)
        is_place = is_place or words.endswith(("村", "社区", "之家", "站"))
        return parsed.keys() <= places and not is_place and not may_be_a_name(words)

    def _stage(self, words: str) -> dict[str, Any]:
        state = self.match.kind.field(self.state)
        read = cells.cell_parser_for(state)(words) if state else cells.ParsedCell(None)
        known = read.value is not None and not read.flaw
        return {self.state: read.value} if known else {UNKNOWN_TITLE: words}
