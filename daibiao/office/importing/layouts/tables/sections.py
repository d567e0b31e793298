"""Parse a section title, which gives the rows below it a village, a level or an event."""

import re
from collections.abc import Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts, dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import ANY_NUMBER, ANY_YEAR_NUMBER, WEEKDAY, parse_numeral
from daibiao.lib.dates import PartialDate
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.names import read_name
from daibiao.lib.surnames import is_named_like_them
from daibiao.office.importing.layouts.tables.title_dates import with_whole_years
from daibiao.office.importing.layouts.tables.title_kinds import (
    exact_choice_in,
    fuzzy_choice_in,
    yes_no_in_section,
)
from daibiao.office.importing.layouts.tables.titles import level_named, requires_level
from daibiao.office.parsing.cells import normalize_village_name
from daibiao.office.parsing.clauses import AnsweringClause, clauses_of
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import RegisterSchema
from daibiao.office.parsing.years import to_date_or_month
from daibiao.records.catalogue import BY_CODE

_NUMBER = re.compile(
    r"^(?:[一二三四五六七八九十]+[、.．]|[（(][一二三四五六七八九十\d]+[)）]|\d+[、.．]|第[一二三四五六七八九十]+[、：:])"
)
_COUNT = re.compile(
    r"[（(][^（(）)]*?\d*[^（(）)]*[人条件项户次个名块起][)）]$|[：:]$|[（(]共?\d+[)）]$"
)
_LAST_YEAR = re.compile("^(?:[去上]年度?|上一年度?)")  # 去年12月份
_YEAR = re.compile(
    r"^(?:20\d{2}|[二两][〇○零O0][一二〇○零三四五六七八九]{2})年度?(?:[（(].*[)）])?$"
)
_FROM_A_YEAR = re.compile(r"(20\d\d)年度?(?:结转|遗留|转来|转入|未结|新(?:发生|增|收)).*")
_NO_PLACE = re.compile(r"[，。；]|代表团")
_VILLAGE = re.compile(r"(村|社区|居委会|村委会)$")
_EVENT = re.compile(r"会议|培训|视察|调研|活动|学习|检查|座谈|走访|大会|评议|人代会")
_NEGATED_LEVEL = re.compile(
    r"[，,、；;]?(?:不是|不兼|不含)[^，,；;]*代表$"
)  # 只是县代表，不是乡代表
_BRACKETED = re.compile(r"[（(][^）)]*[）)]")  # 县人大代表（2名，不兼乡代表）
_BRACKETS = re.compile(r"[（()）]")
MAX_FRAGMENT_LENGTH = 2
_DAY = lazy_re(f"(?:{ANY_YEAR_NUMBER}[年./-])?{ANY_NUMBER}[月./-]{ANY_NUMBER}[日号]?")
_WEEKDAY = lazy_re(f"[（(]?{WEEKDAY}(?!期)[）)]?")
_HELD = re.compile(
    r"[（(]?(?:于|(?:召开|举行|会议|活动)?(?:时间|日期)[:：]?)?@(?:召开|举行|举办|开展)?[）)]?[，,、;；]?"
)
_FIGURES = {
    "due": "应到会?|应出席|应参加|应参会",
    "present": "实到会?|实际到会|实际出席|实际参加|实出席|(?<!应)(?<!缺)出席",
    "leave": "请假",
    "absent": "缺席|未到|旷会",
}


def read_section(text: str, kind: RegisterSchema, year: int) -> dict[str, Any]:
    """Return the field values that a section title (二、柳沟村) gives the rows below it.

    A month or a year has the key `_month` or `_year`.
    """
    bare = _LAST_YEAR.sub(f"{year - 1}年", _NUMBER.sub("", remove_spaces(text)))
    bare = _CHINESE_YEAR.sub(lambda words: str(parse_numeral(words[0])), with_whole_years(bare))
    if month := dates.read_month(bare.replace("正月", "1月").replace("腊月", "12月")):
        return {"_month": month}
    bare = _FROM_A_YEAR.sub(r"\1年", bare)
    if _YEAR.match(bare) and (days := dates.read_text(bare).days) and days[0].year:
        return {"_year": days[0].year}
    register = BY_CODE[kind.code]
    if register.is_roll and (_EVENT.search(bare) or _is_dated_event(bare)):
        return parse_event(bare)
    bare = _NEGATED_LEVEL.sub("", _COUNT.sub("", bare))
    if requires_level(kind) and (
        level := level_named(_BRACKETED.sub("", bare)) or level_named(bare)
    ):
        return {"level": level}
    if register.is_titled_by_section and register.name[-1] in bare:  # 第二组：
        return {register.title: re.split(r"[（(：:，,]", bare)[0]}
    values = exact_choice_in(kind, bare, ()) or yes_no_in_section(kind, bare)
    values |= _parse_clauses(kind, remove_spaces(text), year)
    numbered = bool(_NUMBER.match(remove_spaces(text))) and not _VILLAGE.search(bare)
    values = (
        values or (fuzzy_choice_in(kind, bare) if numbered else {}) or _place_and_person(text, kind)
    )
    return values or _place(bare, kind)


def _is_dated_event(text: str) -> bool:
    """Whether the text is a date followed by an event's name."""
    title, days = split_day(text)
    return bool(days and _DAY.match(text) and len(title) > MAX_FRAGMENT_LENGTH)


_CHINESE_YEAR = re.compile(
    r"^[二两][〇○零O0][〇○零一二三四五六七八九]{2}(?=年.?[一二三四五六七八九十])"
)


_EACH = re.compile(r"每[个家一]?(?:站所|单位|部门|所|站)?[都均各]{0,2}|[都均]?各(?=[一-鿿]{1,4}\d)")


def _parse_clauses(kind: RegisterSchema, text: str, year: int) -> dict[str, Any]:
    """Return the step dates and numbers that a section title gives all its rows, by field.

    For example 3月20日一起交办，都限6月20日前答复.
    """
    values: dict[str, Any] = {}
    clauses = [clause for part in _BRACKETS.split(text) for clause in clauses_of(part)]
    for question, answer in [pair for clause in clauses for pair in clause.answers]:
        asked = ColumnHeading(0, question).spellings[-1]
        field = next((f for f in kind.fields if f.kind is Kind.DATE and asked in f.words), None)
        if field and (days := dates.read_text(answer).days):
            values[field.name] = to_date_or_month(days[0], days[0].year or year)
    return values | (_per_row_numbers(kind, clauses) if _EACH.search(text) else {})


def _per_row_numbers(kind: RegisterSchema, clauses: Sequence[AnsweringClause]) -> dict[str, Any]:
    """Return, by field, the numbers that a section title states for each row below it."""
    answers = [pair for clause in clauses for pair in _first_answers(_EACH.sub("", clause.text))]
    fields = [field for field in kind.fields if field.kind is Kind.NUMBER]
    return {
        field.name: amounts.read_text(number).value
        for question, number in answers
        for field in fields
        if ColumnHeading(0, question).spellings[-1] in field.words
    }


def _first_answers(text: str) -> tuple[tuple[str, str], ...]:
    return next((clause.answers for clause in clauses_of(text)), ())


def _place_and_person(text: str, kind: RegisterSchema) -> dict[str, Any]:
    """Return, by field, the village and the person that a section title names; else {}."""
    place, *names = text.split()
    villages = [field.name for field in kind.fields if field.kind is Kind.VILLAGE]
    people = [field.name for field in kind.fields if field.kind is Kind.PERSON]
    both = villages and people and len(names) == 1 and _VILLAGE.search(place)
    if not both or not is_named_like_them(names[0]):
        return {}
    return {villages[0]: normalize_village_name(place), people[0]: read_name(names[0])}


def _place(bare: str, kind: RegisterSchema) -> dict[str, Any]:
    if _NO_PLACE.search(bare):
        return {}
    homes = [field.name for field in kind.inferable if field.kind is Kind.HOME]
    villages = [field.name for field in kind.fields if field.kind is Kind.VILLAGE]
    if homes and (not villages or not _VILLAGE.search(bare)) and len(bare) < 25:
        return {homes[0]: bare}
    if villages and len(bare) < 15:
        return {villages[0]: normalize_village_name(bare)}
    return {}


def parse_event(text: str) -> dict[str, Any]:
    """Parse a heading into an event's title, date and headcounts, by field.

    For example 七次会议（2024年1月12日）：应到110人，实到102人.
    """
    bare = remove_spaces(text)
    values: dict[str, Any] = {}
    for field, word in _FIGURES.items():
        if number := re.search(
            rf"(?:{word})(?:人数|代表|人员)?[:：]?(\d+|[一二三四五六七八九十百]+)", bare
        ):
            values[field] = amounts.read_text(number[1]).value
    head = re.split(r"[:：，,；;]?(?=应到|实到|应出席|应参加|应参会|出席\d)", bare)[0]
    title, days = split_day(head)
    values["event__title"] = title
    if days:
        values["event__held_on"] = days[0]
    return values


def split_day(text: str) -> tuple[str, tuple[PartialDate, ...]]:
    """Return the text without its date, and the days that this date names."""
    text = with_whole_years(text.replace("元月", "1月"))
    match = _DAY.search(text)
    if not match:
        return text.strip("：:，,（）() "), ()
    days = dates.read_text(match[0]).days
    after = _WEEKDAY.sub("", text[match.end() :], count=1)
    rest = _HELD.sub("", f"{text[: match.start()]}@{after}", count=1)
    return re.sub(r"[（(]\s*[)）]", "", rest).strip("：:，, \n"), days
