"""List what a table's plan assumes: columns, a second register, the day, that events were held."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Any

from daibiao.catalogue import BY_CODE
from daibiao.exchange.execute.rewrites import PreparedSheet
from daibiao.exchange.execute.table_shape import shape
from daibiao.exchange.layouts.columns.surroundings import days_above
from daibiao.exchange.plan.guesses import Guess, GuessKind, guess_key
from daibiao.exchange.plan.model import ColumnPlan, TablePlan
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_ranges import is_year_only
from daibiao.reading.formatting import format_suggestion
from daibiao.reading.headings import Heading
from daibiao.reading.lines import YEAR_ONLY_FACT, Line, Page, cell_name
from daibiao.reading.schemas import Field, RegisterSchema, register_schema
from daibiao.reading.similarity import is_due
from daibiao.reading.spelling import plain
from daibiao.reading.values import first_of
from daibiao.registers.columns import Kind

SAMPLE_LINES = 60
MIN_RIVAL_SUMS = 3
CONFIDENTIAL = "secret"
AS_GUESSED = "对，这样读"
TO_REMARK = "不对，记入备注"
OWN_REGISTER_ONLY = "不对，只登记本台账"
WERE_HELD = "已经举行"
ONLY_PLANNED = "只是计划"
BY_YEAR = "只记年份，计入全年数字"
LEAVE_EMPTY = "日期留空，暂不计入"
JOIN_IT = "接上一张表"
NOT_CONTINUED = "不是续表，不导入"

_PLAN_TITLE = re.compile(r"(计划|安排|方案|预告)(?:一览)?[表单]?(?:[（(][^）)]*[）)])?$")
_WHAT_HAPPENED = re.compile(
    r"实到|实际|到[会岗场]|出席|完成|成效|结果|落实|发现|是否|请假|缺席|签到"
)
_PRIVATE = frozenset({Kind.PHONE, Kind.ID_NUMBER})
_OPINION_FIELDS = ("speaker", "content")


def find_guesses(source: PreparedSheet, plan: TablePlan, pages: Sequence[Page]) -> Iterator[Guess]:
    """Yield the guesses of a table that is read; `pages` are what its plan gives."""
    if plan.status != "read" or not plan.has_columns or not any(page.register for page in pages):
        return
    kind = register_schema(plan.register or "")
    if plan.continues:
        yield _continuation(source, plan)
    yield from _column_guesses(source, plan, kind)
    yield from _related_guesses(plan, kind)
    if kind.day and kind.day not in {*plan.constants, *(column.use for column in plan.columns)}:
        own = (line for page in pages if page.register == kind.code for line in page.lines)
        lines = list(islice(own, SAMPLE_LINES))
        yield from _day_guess(source, plan, kind, lines)
        yield from _year_guess(source, plan, kind, lines)
    yield from _held_guess(source, plan, kind)


def _continuation(source: PreparedSheet, plan: TablePlan) -> Guess:
    return Guess(
        GuessKind.CONTINUED,
        guess_key(GuessKind.CONTINUED, source.workbook.called, source.sheet.name, plan.continues),
        f"这张表没有表头，像是“{plan.continues}”的续表",
        (JOIN_IT, NOT_CONTINUED),
        f"A{plan.first_row}",
        evidence="列数相同，日期和数字都在同样的列",
    )


def _column_guesses(
    source: PreparedSheet, plan: TablePlan, kind: RegisterSchema
) -> Iterator[Guess]:
    guessed = [
        (column, field)
        for column in plan.columns
        if column.is_guessed and (field := kind.field(column.use))
        if field.kind is not Kind.TEXT or _is_essential(kind, field)
    ]
    if not guessed:
        return
    table = shape(source, plan)
    headings = table.columns(plan.blocks)
    for column, field in guessed:
        heading = headings[column.name]
        if not field.words.isdisjoint(heading.spellings):
            continue  # the cells only decided between headings that both name the field
        cells = [row[heading.column] for row in table.place.body if heading.column < len(row)]
        if not any(cell not in ("", None) for cell in cells):
            continue
        named = next((f for f in kind.fields if f.heading == column.name and f is not field), None)
        yield Guess(
            GuessKind.COLUMN,
            guess_key(GuessKind.COLUMN, kind.code, column.name, field.name),
            f"“{column.name}”一列读作“{field.heading}”",
            (AS_GUESSED, TO_REMARK),
            cell_name(plan.first_row, heading.column),
            subject=column.name,
            evidence="" if named else _column_evidence(kind, field, column, heading, cells),
            holds=bool(named) or _is_essential(kind, field),
        )


def _is_essential(kind: RegisterSchema, field: Field) -> bool:
    """Return whether a row would be counted wrongly, or as another record, without the field."""
    register = BY_CODE[kind.code]
    names = (register.day, register.state, *register.import_hints.identity)
    return field.required or field.name in names


def _column_evidence(
    kind: RegisterSchema, field: Field, column: ColumnPlan, heading: Heading, cells: list[Any]
) -> str:
    """Return how the cells back a guess; "" where they would fit another field as well."""
    texts = [str(cell).removesuffix(".0") for cell in cells if cell not in ("", None)]
    if field.name == CONFIDENTIAL:
        return ""
    if column.origin == "similar":
        if _names_no_kind_of_sum(kind, field, heading):
            return ""
    elif field.kind is Kind.YES_NO and all(len(text) == 1 for text in texts):
        # 是 and 否 answer any question, so the heading must ask this one.
        word = heading.spellings[-1].replace("是否", "")
        pairs = {word[at : at + 2] for at in range(len(word) - 1)}
        if not any(pair in known for pair in pairs for known in field.words):
            return ""
    return f"格里写的是“{texts[0][:12]}”等" if field.kind not in _PRIVATE else "格里的写法相符"


def _names_no_kind_of_sum(kind: RegisterSchema, field: Field, heading: Heading) -> bool:
    """Return whether a heading says nothing that sets one sum apart from others: 家庭年收入."""
    rivals = [other for other in kind.fields if other is not field and other.kind is Kind.MONEY]
    if field.kind is not Kind.MONEY or len(rivals) < MIN_RIVAL_SUMS:
        return False
    own = set("".join(field.words)) - set("".join(word for one in rivals for word in one.words))
    own |= set(field.heading).difference(*(one.heading for one in rivals))
    return own.isdisjoint(heading.spellings[-1])


def _related_guesses(plan: TablePlan, kind: RegisterSchema) -> Iterator[Guess]:
    """Yield a guess for each second register whose records rest on guessed columns."""
    stated = {(column.name, column.use) for column in plan.columns if not column.is_guessed}
    for feed in plan.feeds:
        other = register_schema(feed.register)
        guessed = [
            f"“{column.name}”读作{field.heading}"
            for column in feed.columns
            if column.is_guessed and (field := other.field(column.use))
            if (column.name, column.use) not in stated
            if field.required or field.name in _OPINION_FIELDS
        ]
        if guessed and feed.rows not in ("moved", "by_title"):
            yield Guess(
                GuessKind.RELATED,
                guess_key(GuessKind.RELATED, kind.code, other.code, guessed),
                f"{'、'.join(guessed)}，同时登记到“{other.name}”",
                (AS_GUESSED, OWN_REGISTER_ONLY),
                f"A{plan.first_row}",
                subject=other.code,
                holds=False,
            )


def _day_guess(
    source: PreparedSheet, plan: TablePlan, kind: RegisterSchema, lines: list[Line]
) -> Iterator[Guess]:
    """Ask for the rows' day if several stand above the header, or the rows contradict the one."""
    field, year = kind.field(kind.day), source.workbook.year
    rules, values = plan.rules or (), {line.values.get(kind.day) for line in lines}
    is_from_title = f"title:{kind.day}" in rules and f"sections:{kind.day}" not in rules
    taken = values.pop() if len(values) == 1 else None
    if field is None or not is_from_title or (first := first_of(taken)) is None:
        return
    steps = [f.name for f in kind.fields if f.kind is Kind.DATE and f is not field]
    others = {line.values.get(n) for line in lines for n in steps if f"title:{n}" in rules}
    above = days_above(source.sheet.rows[plan.title_row - 1 : plan.first_row - 1], field, year)
    days = [taken, *(day for day in above if day not in others and first_of(day) != first)]
    done = [n for n in steps if not is_due(BY_CODE[kind.code].column(n).heading)]
    later = [day for line in lines for n in done if (day := first_of(line.values.get(n)))]
    is_broken = bool(BY_CODE[kind.code].state and later) and min(later) < first
    if len(days) == 1 and not is_broken:
        return
    fitting = [day for day in days if (one := first_of(day)) and one.year == year]
    evidence = f"只有这一天在{year}年" if len(fitting) == 1 < len(days) else ""
    days = [*fitting, *days] if evidence else days
    words = [*dict.fromkeys(format_suggestion("", "", day) for day in days)]
    sentence = f"表头上方写了{'和'.join(words)}"
    if is_broken:
        evidence = "" if days[0] == taken else evidence
        words += [format_suggestion("", "", min(later))]
        sentence += f"，表里却有{words[-1]}已经办理的"
    yield Guess(
        GuessKind.DAY,
        guess_key(GuessKind.DAY, kind.code, plan.fingerprint.title, sorted(words)),
        f"{sentence}，各行的“{field.heading}”是哪一天？",
        tuple(dict.fromkeys(words)),
        f"A{plan.title_row}",
        subject=field.name,
        evidence=evidence,
    )


def _year_guess(
    source: PreparedSheet, plan: TablePlan, kind: RegisterSchema, lines: list[Line]
) -> Iterator[Guess]:
    """Ask before rows without a day are given a year, which then counts them."""
    marked = (line for line in lines if kind.day in line.facts.get(YEAR_ONLY_FACT, ()))
    days = [day for line in marked if (day := first_of(line.values.get(kind.day)))]
    # Columns of months or meetings may have given the lines days of their own since.
    if days and all(map(is_year_only, days)):
        day = max(days)
        heading = BY_CODE[kind.code].column(kind.day).heading
        yield Guess(
            GuessKind.YEAR_ONLY,
            guess_key(
                GuessKind.YEAR_ONLY, kind.code, plan.fingerprint.header, source.workbook.year
            ),
            f"表里没有“{heading}”。各行只记作{day.year}年，计入全年的数字，不计入哪个月",
            (BY_YEAR, LEAVE_EMPTY),
            f"A{plan.first_row}",
            subject=kind.day,
            evidence=f"这是{day.year}年的表",
        )


def _held_guess(source: PreparedSheet, plan: TablePlan, kind: RegisterSchema) -> Iterator[Guess]:
    """Ask whether the events of a plan took place, unless a column tells what happened."""
    title = plan.fingerprint.title or source.tab or source.workbook.called
    named = next(
        filter(None, map(_PLAN_TITLE.search, (remove_spaces(title), *title.split()))), None
    )
    if named is None or not BY_CODE[kind.code].event_kind:
        return
    is_own_name = any(name.endswith(named[1]) for name in (kind.name, *kind.titles))
    if not is_own_name and not any(_WHAT_HAPPENED.search(plain(c.name)) for c in plan.columns):
        yield Guess(
            GuessKind.HELD,
            guess_key(GuessKind.HELD, kind.code, title, plan.fingerprint.rows),
            f"表名写的是“{named[1]}”，这些活动已经举行了吗？",
            (WERE_HELD, ONLY_PLANNED),
            f"A{plan.title_row}",
        )
