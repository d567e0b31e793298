"""Look for reasons why a table that fits a register is nevertheless not the congress's."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import islice

from daibiao.catalogue import BY_CODE
from daibiao.exchange.execute.rewrites import PreparedSheet
from daibiao.exchange.plan.model import TablePlan
from daibiao.reading.lines import Line, Name, Page
from daibiao.reading.schemas import register_schema
from daibiao.reading.spelling import plain
from daibiao.reading.subjects import count_subjects, registers_named_by
from daibiao.registers.columns import Kind

IMPORT_IT = "是人大的台账，导入"
LEAVE_IT = "不导入这张表"
ANSWERS = (IMPORT_IT, LEAVE_IT)
SAMPLE_LINES = 60
MIN_NAMES = 3
MIN_DEPUTY_SHARE = 0.3
MIN_AGE = 18
MAX_HOUSEHOLD = 30
# Any office keeps lists of people, meetings, things and money under these same headings.
GENERIC = frozenset(
    {
        *(
            "deputies",
            "households",
            "groups",
            "awards",
            "funds",
            "subsidies",
            "budgets",
            "equipment",
        ),
        *("activities", "trainings", "presidium-meetings", "sessions", "attendance"),
        *("receptions", "visits"),
    }
)
# Any list of goods fits the handouts, but a real one seldom mentions the congress.
_USED_BY_OTHER_BODIES = GENERIC | {"materials"}
_OTHER_DELEGATES = re.compile(
    r"(?:村民|居民|党员?|职工|妇女|团员|股东|社员|家长|学生|法人|法定|群众|户)代表(?:大会)?"
)
_CONGRESS = re.compile(
    r"人大|人代会|代表|主席团|选民|选区|联络站|家站|议案|[一二三四五六七八九十\d]届.{1,4}次"
)
_OTHER_BODY = re.compile(
    r"党支部|党总支|党员|党日|党费|党委会|三会一课|团委|团支部|团员|妇联|工会|政协|纪委|民兵|理事会|监委会|两委|村委会|居委会"
    r"|村级财务|村集体|村务|合作社|公司|小学|中学|幼儿园|学生|教师|卫生院|职工|干部|工资|低保|医保|社保|食堂|护林员|网格员|保洁员|"
    + _OTHER_DELEGATES.pattern
)
# Opinions, disputes and projects are about schools and villages all the time.
_OTHER_OWNER = re.compile(r"党支部|党总支|团委|妇联|工会|政协|纪委|学生|职工|公司")
_OTHER_HEADINGS = re.compile(r"所在支部|[应实]到党员|家长|班级|学号|基本工资|带班领导")


@dataclass(frozen=True)
class Roster:
    """Recognises deputies' names, stored or in the same upload."""

    knows: Callable[[str], bool]
    exists: bool


def find_doubts(
    source: PreparedSheet, plan: TablePlan, pages: Sequence[Page], roster: Roster
) -> list[str]:
    """Return why a user must confirm the table; nothing if it may be imported as it is."""
    if plan.confirmed or not plan.register or not any(page.register for page in pages):
        return []
    lines = [line for page in pages for line in islice(page.lines, SAMPLE_LINES)]
    if not lines:
        return []
    doubts = [*_impossible_values(lines, source.workbook.year), *_overruled_headings(plan)]
    return [*_ownership_doubts(source, plan, lines, roster), *doubts]


def _ownership_doubts(
    source: PreparedSheet, plan: TablePlan, lines: list[Line], roster: Roster
) -> Iterator[str]:
    rows, slug = source.sheet.rows, BY_CODE[plan.register or ""].slug
    above = rows[
        plan.title_row - 1 : max(
            plan.first_row - 1, 0 if plan.layout in ("table", "sideways") else 2
        )
    ]
    title = plan.fingerprint.title or f"{source.workbook.called} {source.tab}"
    headings = " ".join(column.name for column in plan.columns)
    names = deputy_names(lines)
    is_roster = slug == "deputies"
    known = sum(map(roster.knows, names)) if not is_roster else 0
    if _names_congress(f"{title} {headings}"):
        return
    other = (
        _OTHER_BODY.search(title) if slug in _USED_BY_OTHER_BODIES else _OTHER_OWNER.search(title)
    )
    other = other or _OTHER_HEADINGS.search(headings)
    if other and not (names and known * 2 > len(names)) and slug != "party-support":
        yield f"表里写着“{other[0]}”，像是其他单位的表"
        return
    around = f"{source.workbook.called} {source.tab} {above} {rows[:1]}"
    if _names_congress(around) or (names and known >= MIN_DEPUTY_SHARE * len(names)):
        return
    if roster.exists and not is_roster and len(names) >= MIN_NAMES and not known:
        yield f"{'、'.join(sorted(names)[:MIN_NAMES])}等人都不在代表名册中"
    elif not _has_support(source, plan, around, roster):
        yield "表名、列名和内容都看不出与人大或代表有关"


def _has_support(source: PreparedSheet, plan: TablePlan, around: str, roster: Roster) -> bool:
    """Return whether the cells, an earlier answer or the wording support the register."""
    kind = register_schema(plan.register or "")
    body = source.sheet.rows[plan.first_row - 1 : plan.last_row][:SAMPLE_LINES]
    texts = {cell for row in body for cell in row if isinstance(cell, str)}
    if _names_congress(" ".join(texts)) or any(c.origin == "user" for c in plan.columns):
        return True
    if kind.slug == "deputies":
        return any(column.use == "level" for column in plan.columns)
    if any(roster.knows(word) for text in texts for word in re.split(r"\W+", text)):
        return True
    subjects = count_subjects(plain(column.name) for column in plan.columns)
    by_headings = not plan.fingerprint.title and subjects[kind.slug] > 1
    return kind.slug not in GENERIC or kind.slug in registers_named_by(around) or by_headings


def _names_congress(text: str) -> bool:
    return bool(_CONGRESS.search(_OTHER_DELEGATES.sub("", "".join(text.split()))))


def deputy_names(lines: Sequence[Line]) -> set[str]:
    """Return the names in the columns that should hold deputies."""
    names = set()
    for line in lines:
        for column in BY_CODE[line.register].columns:
            if column.kind in (Kind.PERSON, Kind.PERSONS):
                value = line.values.get(column.field)
                several = value if type(value) is tuple else (value,)
                names |= {name.text for name in several if isinstance(name, Name)}
    return names


def _impossible_values(lines: list[Line], year: int) -> Iterator[str]:
    if sum(is_minor(line, year) for line in lines) * 2 > len(lines):
        yield f"多数人不满 {MIN_AGE} 周岁，不能担任代表"
    sizes = [size for line in lines if isinstance(size := line.values.get("members"), int)]
    if sum(size > MAX_HOUSEHOLD for size in sizes) * 2 > len(sizes):
        yield f"读出的一户人口多达 {max(sizes)} 人"


def is_minor(line: Line, year: int) -> bool:
    birth = line.values.get("person__birth")
    born = str(getattr(birth, "year", birth))[:4]
    return born.isdecimal() and year - int(born) < MIN_AGE


def _overruled_headings(plan: TablePlan) -> Iterator[str]:
    kind = register_schema(plan.register or "")
    by_heading = {field.heading: field for field in kind.fields}
    for column in plan.columns:
        named, used = by_heading.get(column.name), kind.field(column.use)
        if named and used and named is not used and column.origin != "user":
            yield f"“{column.name}”一列的内容更像“{used.heading}”，准备按后者读"
