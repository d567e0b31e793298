"""Decide whether a table that fits a register really belongs to the People's Congress.

Any office keeps lists of checks, visits, projects and money under the same headings.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from enum import IntEnum
from functools import cache
from itertools import islice
from typing import NamedTuple

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_text import remove_spaces
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.layouts.columns.surroundings import before_labels
from daibiao.office.importing.plan.model import TablePlan
from daibiao.office.parsing.lines import ImportLine, ImportPage, Name
from daibiao.office.parsing.lookups.villages import core
from daibiao.office.parsing.schemas import choice_words, register_schema
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.subjects import count_subjects, registers_mentioned_in
from daibiao.office.parsing.words import table, words_of
from daibiao.records.catalogue import BY_CODE

IMPORT_IT = "是人大的台账，导入"
LEAVE_IT = "不导入这张表"
ANSWERS = (IMPORT_IT, LEAVE_IT)

SAMPLE_LINES = 60
MIN_NAMES = 3
MIN_STATED_COLUMNS = 3
MAX_WORD_LENGTH = 10
MIN_AGE = 18
MAX_HOUSEHOLD = 30

# The congress counts these whoever wrote them down: a hotline, a mediation committee.
_COLLECTED = frozenset({"opinions", "disputes"})
# Any office keeps these under the same headings, which therefore prove nothing.
_KEPT_BY_ANY_OFFICE = frozenset(
    {
        *("deputies", "households", "groups", "awards", "funds", "subsidies", "budgets"),
        *("equipment", "materials", "activities", "trainings", "presidium-meetings", "sessions"),
        *("attendance", "receptions", "visits"),
    }
)
# 代表 after one of these is somebody else's delegate.
_OTHER_DELEGATES = re.compile(
    r"(?:村民|居民|党员?|职工|妇女|团员|股东|社员|家长|学生|法人|法定|群众|户)代表(?:大会)?"
)
_CONGRESS = re.compile(
    r"人大|人代会|代表|主席团|选民|选区|联络站|家站|之家|议案|票决|履职"
    r"|[一二三四五六七八九十\d]届.{1,4}次"
)
_BRACKETED = re.compile(r"[（(][^）)]*[）)]")
_TIME_OR_NUMBER = re.compile(
    r"第?[\d〇一二三四五六七八九十元]+(?:年度?|月份?|季度|[日号期批次组])?"
)
_TOWN_PREFIX = re.compile(r"^[一-鿿]{2,8}?(?:[镇乡]|街道)")
_WORDS = re.compile(r"[一-鿿]{2,}")


class TableSupport(IntEnum):
    """How strongly a table's own content shows that it belongs to the People's Congress."""

    AGAINST = 0  # only a user can vouch for it
    OTHER_SUBJECT = 1  # its title says more than the register's name
    NONE = 2  # the files that it came with can vouch for it
    OWN = 3


class TableEvidence(NamedTuple):
    support: TableSupport
    doubt: str = ""


@dataclass(frozen=True)
class DeputyNames:
    """A test of whether a name is a deputy's (`knows`), and whether any roster `exists`."""

    knows: Callable[[str], bool]
    exists: bool


def weigh_evidence(
    source: PreparedSheet, plan: TablePlan, pages: Sequence[ImportPage], roster: DeputyNames
) -> TableEvidence:
    """Return how well a table shows that it is the congress's, and any reason for doubt."""
    if plan.confirmed or not plan.register or not any(page.register for page in pages):
        return TableEvidence(TableSupport.OWN)
    lines = [line for page in pages for line in islice(page.lines, SAMPLE_LINES)]
    if not lines:
        return TableEvidence(TableSupport.OWN)
    if impossible := "；".join(_impossible_values(lines, source.workbook.year)):
        return TableEvidence(TableSupport.AGAINST, impossible)
    return _ownership(source, plan, deputy_names(lines), roster)


def _ownership(
    source: PreparedSheet, plan: TablePlan, names: set[str], roster: DeputyNames
) -> TableEvidence:
    rows, slug = source.sheet.rows, BY_CODE[plan.register or ""].slug
    top = max(plan.first_row - 1, 0 if plan.layout in ("table", "sideways") else 2)
    file_and_tab = f"{source.workbook.called} {source.tab}"
    around = f"{file_and_tab} {rows[plan.title_row - 1 : top]} {rows[:1]}"
    headings = " ".join(column.name for column in plan.columns)
    known = sum(map(roster.knows, names))
    if _names_congress(f"{around} {headings}") or known * 2 > len(names):
        return TableEvidence(TableSupport.OWN)
    body = [row for row in rows[plan.first_row : plan.last_row][:SAMPLE_LINES] if any(row)]
    texts = [" ".join(cell for cell in row if isinstance(cell, str)) for row in body]
    mentions = sum(_names_congress(t) or any(map(roster.knows, re.split(r"\W+", t))) for t in texts)
    if roster.exists and slug != "deputies" and len(names) >= MIN_NAMES and not known:
        listed = "、".join(sorted(names)[:MIN_NAMES])
        return TableEvidence(TableSupport.AGAINST, f"{listed}等人都不在代表名册中")
    if not names and mentions * 2 > len(texts):
        return TableEvidence(TableSupport.OWN)
    title = before_labels(plan.fingerprint.title)
    # A file may be called anything: only what it puts before the register's name counts.
    called = (source.workbook.called, source.tab)
    title = title or next((name for name in called if slug in registers_mentioned_in(name)), "")
    if other := _other_subject(title, source, plan.register or "", roster):
        doubt = f"表名里的“{other}”看不出与人大或代表有关"
        is_of_people = slug == "deputies" or (roster.exists and bool(names))
        return TableEvidence(
            TableSupport.AGAINST if is_of_people else TableSupport.OTHER_SUBJECT, doubt
        )
    if (
        mentions
        or slug in registers_mentioned_in(f"{title} {file_and_tab}")
        or _has_own_headings(plan)
    ):
        return TableEvidence(TableSupport.OWN)
    # A roster vouches for every other table, so no folder vouches for a list of people.
    support = TableSupport.AGAINST if slug == "deputies" else TableSupport.NONE
    return TableEvidence(support, "表名、列名和内容都看不出与人大或代表有关")


def _other_subject(title: str, source: PreparedSheet, code: str, roster: DeputyNames) -> str:
    """Return an unrelated subject before the register's name in a title (安全生产), or "".

    Places, times and deputies' names do not count.
    """
    if delegates := _OTHER_DELEGATES.search(title):
        return delegates[0]
    text = _BRACKETED.sub(" ", title)
    for place in (source.workbook.town, *source.workbook.villages):
        text = text.replace(place, " ").replace(core(place), " ") if place else text
    text = _TOWN_PREFIX.sub(" ", text.strip())
    named = [text.rfind(word) for word in words_of("registers", BY_CODE[code].slug) if word in text]
    words, rest = _title_words(code), list(text)
    for start in range(len(text)):
        for end in range(start + 2, min(start + MAX_WORD_LENGTH, len(text)) + 1):
            if text[start:end] in words or roster.knows(text[start:end]):
                rest[start:end] = " " * (end - start)
    before = "".join(rest[: max(named, default=len(rest))])
    return max(_WORDS.findall(_TIME_OR_NUMBER.sub(" ", before)), key=len, default="")


@cache
def _title_words(code: str) -> frozenset[str]:
    """Return the words that a title of this register may be made of."""
    kind = register_schema(code)
    words = {word.text for word in table("registers")} | kind.titles | kind.noted
    words |= words_of("common", "title") | {word for f in kind.fields for word in f.words}
    own = words_of("registers", kind.slug)
    words |= {word[at : at + 2] for word in own for at in range(0, len(word) - 1, 2)}
    for field in kind.fields:
        if field.choices and (kind.slug in _COLLECTED or field.name in ("kind", "state")):
            words |= choice_words(field.choices).keys()
    return frozenset(words)


def _has_own_headings(plan: TablePlan) -> bool:
    """Return whether a user mapped a column, or the headings are typical of the register."""
    kind = register_schema(plan.register or "")
    if any(column.origin == "user" for column in plan.columns):
        return True
    if kind.slug == "deputies":
        return any(column.use == "level" for column in plan.columns)
    words = [plain(column.name) for column in plan.columns if kind.field(column.use)]
    stated = sum(bool(kind.field(column.use)) and not column.is_guessed for column in plan.columns)
    is_typical = kind.slug not in _KEPT_BY_ANY_OFFICE and stated >= MIN_STATED_COLUMNS
    return is_typical or count_subjects(words)[kind.slug] > 1


def _names_congress(text: str) -> bool:
    return bool(_CONGRESS.search(_OTHER_DELEGATES.sub("", remove_spaces(text))))


def deputy_names(lines: Sequence[ImportLine]) -> set[str]:
    """Return the names in the columns that should hold deputies."""
    names = set()
    for line in lines:
        for column in BY_CODE[line.register].columns:
            if column.kind in (Kind.PERSON, Kind.PERSONS):
                value = line.values.get(column.field)
                several = value if type(value) is tuple else (value,)
                names |= {name.text for name in several if isinstance(name, Name)}
    return names


def _impossible_values(lines: list[ImportLine], year: int) -> Iterator[str]:
    if sum(is_minor(line, year) for line in lines) * 2 > len(lines):
        yield f"多数人不满 {MIN_AGE} 周岁，不能担任代表"
    sizes = [size for line in lines if isinstance(size := line.values.get("members"), int)]
    if sum(size > MAX_HOUSEHOLD for size in sizes) * 2 > len(sizes):
        yield f"读出的一户人口多达 {max(sizes)} 人"


def is_minor(line: ImportLine, year: int) -> bool:
    birth = line.values.get("person__birth")
    born = str(getattr(birth, "year", birth))[:4]
    return born.isdecimal() and year - int(born) < MIN_AGE
