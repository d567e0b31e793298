"""List the assumptions made in reading a table, as questions for the user to confirm."""

from collections.abc import Iterator, Sequence
from itertools import islice

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.detect.column_doubts import find_unclear_units, find_undecided_columns
from daibiao.office.importing.detect.column_guesses import AS_GUESSED, find_column_guesses
from daibiao.office.importing.detect.schedules import RECEPTION_COUNTS, WHAT_HAPPENED, schedule_word
from daibiao.office.importing.execute.choices import cell_text
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import ShapedTable
from daibiao.office.importing.layouts.columns.surroundings import days_above
from daibiao.office.importing.layouts.splitters.logbook import OPINIONS
from daibiao.office.importing.plan.guesses import GuessKind, TableGuess, guess_key
from daibiao.office.importing.plan.model import RelatedPlan, TablePlan
from daibiao.office.parsing.formatting import format_suggestion
from daibiao.office.parsing.lines import ImportLine, ImportPage
from daibiao.office.parsing.origins import FROM_TITLE
from daibiao.office.parsing.schemas import RegisterSchema, register_schema
from daibiao.office.parsing.similarity import is_due
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.values import first_of
from daibiao.records.catalogue import BY_CODE

SAMPLE_LINES = 60
OWN_REGISTER_ONLY = "不对，只登记本台账"
WERE_HELD = "已经举行"
ONLY_PLANNED = "只是计划"
JOIN_IT = "接上一张表"
NOT_CONTINUED = "不是续表，不导入"

_TURNOUT = (*RECEPTION_COUNTS, "received_by")
_OPINION_FIELDS = ("speaker", "content")


def find_guesses(
    source: PreparedSheet, plan: TablePlan, table: ShapedTable, pages: Sequence[ImportPage]
) -> Iterator[TableGuess]:
    """Yield the assumptions in a table's plan, as questions for the user to confirm.

    `table` and `pages` are the results of following the plan.
    """
    kind = register_schema(plan.register or "")
    if plan.continues:
        yield _continuation(source, plan)
    own = (line for page in pages if page.register == kind.code for line in page.lines)
    lines = list(islice(own, SAMPLE_LINES))
    yield from find_column_guesses(source, plan, table, lines)
    yield from find_undecided_columns(table, plan, pages, lines)
    yield from find_unclear_units(table, plan, lines)
    yield from _related_guesses(plan, kind)
    if kind.day and kind.day not in {*plan.constants, *(column.use for column in plan.columns)}:
        yield from _day_guess(source, plan, kind, lines)
    yield from _held_guess(source, plan, table, kind)


def _continuation(source: PreparedSheet, plan: TablePlan) -> TableGuess:
    return TableGuess(
        GuessKind.CONTINUED,
        guess_key(GuessKind.CONTINUED, source.workbook.called, source.sheet.name, plan.continues),
        f"这张表没有表头，像是“{plan.continues}”的续表",
        (JOIN_IT, NOT_CONTINUED),
        f"A{plan.first_row}",
        evidence="列数相同，日期和数字都在同样的列",
    )


def _related_guesses(plan: TablePlan, kind: RegisterSchema) -> Iterator[TableGuess]:
    """Yield a question for each second register that the table fills from guessed columns."""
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
        if feed.rows == "named" and other.code == OPINIONS:
            yield _raised_problems(plan, feed)
        elif guessed and feed.rows not in ("moved", "by_title"):
            yield TableGuess(
                GuessKind.RELATED,
                guess_key(GuessKind.RELATED, kind.code, other.code, guessed),
                f"{'、'.join(guessed)}，同时登记到“{other.name}”",
                (AS_GUESSED, OWN_REGISTER_ONLY),
                f"A{plan.first_row}",
                subject=other.code,
                holds=False,
            )


def _raised_problems(plan: TablePlan, feed: RelatedPlan) -> TableGuess:
    names = {column.use: column.name for column in feed.columns}
    problems, handling = names.get("content", ""), names.get("result", "")
    return TableGuess(
        GuessKind.RELATED,
        guess_key(GuessKind.RELATED, plan.register, feed.register, problems),
        f"“{problems}”里写的事，同时登记为群众意见",
        (AS_GUESSED, OWN_REGISTER_ONLY),
        f"A{plan.first_row}",
        subject=feed.register,
        evidence=f"“{handling}”一列写了办得怎样",
        holds=False,
    )


def _day_guess(
    source: PreparedSheet, plan: TablePlan, kind: RegisterSchema, lines: list[ImportLine]
) -> Iterator[TableGuess]:
    """Yield a question about the date that all rows take from above the header, if in doubt.

    It is in doubt if several dates stand there, or if a row was handled before that date.
    """
    field, year = kind.field(kind.day), source.workbook.year
    rules, values = plan.rules or (), {line.values.get(kind.day) for line in lines}
    is_from_title = f"title:{kind.day}" in rules and f"sections:{kind.day}" not in rules
    taken = values.pop() if len(values) == 1 else None
    if field is None or not is_from_title or (first := first_of(taken)) is None:
        return
    steps = [f.name for f in kind.fields if f.kind is Kind.DATE and f is not field]
    others = {
        line.values.get(n) for line in lines for n in steps if line.values.origin(n) is FROM_TITLE
    }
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
    yield TableGuess(
        GuessKind.DAY,
        guess_key(GuessKind.DAY, kind.code, plan.fingerprint.title, sorted(words)),
        f"{sentence}，各行的“{field.heading}”是哪一天？",
        tuple(dict.fromkeys(words)),
        f"A{plan.title_row}",
        subject=field.name,
        evidence=evidence,
    )


def _held_guess(
    source: PreparedSheet, plan: TablePlan, table: ShapedTable, kind: RegisterSchema
) -> Iterator[TableGuess]:
    """Yield the question whether events were held, if the title says 计划, 安排 or the like.

    Nothing is asked if a column records what happened.
    """
    title = plan.fingerprint.title or source.tab or source.workbook.called
    named = schedule_word(title)
    if not named or not BY_CODE[kind.code].event_kind:
        return
    if not _tells_what_happened(table, plan, kind):
        yield TableGuess(
            GuessKind.HELD,
            guess_key(GuessKind.HELD, kind.code, title, plan.fingerprint.rows),
            f"表名写的是“{named}”，这些活动已经举行了吗？",
            (WERE_HELD, ONLY_PLANNED),
            f"A{plan.title_row}",
        )


def _tells_what_happened(table: ShapedTable, plan: TablePlan, kind: RegisterSchema) -> bool:
    """Whether a cell is filled under a heading that only an event that was held can fill."""
    headings = table.columns(plan.blocks)
    is_reception = kind.slug == "receptions"
    telling = [
        headings[column.name].column
        for column in plan.columns
        if WHAT_HAPPENED.search(plain(column.name)) or (is_reception and column.use in _TURNOUT)
    ]
    return any(cell_text(row, column) for row in table.place.body for column in telling)
