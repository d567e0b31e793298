"""Ask the user about unassigned columns of numbers or statuses, and about unclear money units."""

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal
from statistics import median
from typing import Any, Final

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts
from daibiao.lib.cell_names import cell_name
from daibiao.lib.rows import cell_at
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.execute.choices import cell_text
from daibiao.office.importing.execute.money_columns import is_bare_number
from daibiao.office.importing.execute.table_shape import ShapedTable
from daibiao.office.importing.layouts.tables.column_fit import is_date
from daibiao.office.importing.plan.guesses import GuessKind, TableGuess, guess_key
from daibiao.office.importing.plan.model import EXTRA, IGNORE, TablePlan
from daibiao.office.importing.plan.plausible_ranges import plausible_ranges
from daibiao.office.importing.plan.weighty_fields import decisive_fields, may_stay_unknown
from daibiao.office.parsing.formatting import format_yuan
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine, ImportPage, UnreadColumn
from daibiao.office.parsing.schemas import ImportField, RegisterSchema, register_schema
from daibiao.records.catalogue import BY_CODE

KEEP_IN_REMARK = "记入备注"
LEAVE_OUT = "不导入"
CONSENTED = "本人已同意，记入备注"
YUAN: Final = "元"
MYRIAD_YUAN: Final = "万元"
TEN_THOUSAND = 10_000
MAX_EXAMPLES = 4
MAX_DIGITS = 9  # longer numbers are those of telephones, cards and orders
MIN_NUMBER_SHARE = 0.8
_NUMBER_KINDS = (Kind.NUMBER, Kind.MONEY)
_STATE_KINDS = (Kind.CHOICE, Kind.YES_NO, Kind.DATE)
_PROGRESS = "progress"
_INCOME_HEADING = re.compile("(?:人均|家庭|年).{0,3}收入(?!来源)")


def fields_for_words(kind: RegisterSchema) -> list[ImportField]:
    """Return the fields that a status word can set: choices, progress and dates of steps."""
    fields = (field for field in kind.fields if field.name != kind.day)
    return [field for field in fields if field.kind in _STATE_KINDS or field.name == _PROGRESS]


def fields_for_numbers(kind: RegisterSchema) -> list[ImportField]:
    return [field for field in kind.fields if field.kind in _NUMBER_KINDS]


def find_undecided_columns(
    table: ShapedTable, plan: TablePlan, pages: Sequence[ImportPage], lines: Sequence[ImportLine]
) -> Iterator[TableGuess]:
    """Yield a question for each unmapped column of numbers, dates or a few repeated words."""
    unread = {column.heading: column for page in pages for column in page.unread}
    kind = register_schema(plan.register or "")
    # A table with the kinds of income is asked for the consent when they are written.
    has_incomes = any(column.use.startswith("income__") for column in plan.columns)
    asks_consent = kind.slug == "households" and not has_incomes
    for name, heading in table.columns(plan.blocks).items():
        column, found = plan.column(name), unread.get(" ".join(heading.text.split()) or name)
        if column is None or column.block:
            continue
        is_open = column.use == EXTRA and column.origin != "user" and not column.confirmed
        if is_open and asks_consent and _INCOME_HEADING.search(name):
            yield _about_income(kind, name, cell_name(plan.first_row, heading.column))
        elif is_open and found:
            guess = _about_numbers(table, kind, name, heading, lines)
            guess = guess or _about_words(kind, name, found)
            guess = guess or _about_days(table, plan, name, heading)
            if guess:
                guess.cell = cell_name(plan.first_row, heading.column)
                yield guess


def _about_income(kind: RegisterSchema, name: str, cell: str) -> TableGuess:
    """Return the question whether the household consented to importing an income column.

    An income is stored only with consent, in a remark as much as in its own field.
    """
    uses = {LEAVE_OUT: IGNORE, CONSENTED: EXTRA}
    return TableGuess(
        GuessKind.UNDECIDED_COLUMN,
        guess_key(GuessKind.UNDECIDED_COLUMN, kind.code, name),
        f"“{name}”一列是联系户的收入，本人同意了才能登记。是否导入？",
        tuple(uses),
        cell,
        subject=name,
        evidence="不导入这一列，联系户照常登记",
        holds=False,
        uses=uses,
    )


def _about_numbers(
    table: ShapedTable,
    kind: RegisterSchema,
    name: str,
    heading: ColumnHeading,
    lines: Sequence[ImportLine],
) -> TableGuess | None:
    start = table.place.header.row + table.place.header.height
    rows = enumerate(table.place.sheet.rows[start : table.place.end], start + 1)
    texts = {number: text for number, row in rows if (text := cell_text(row, heading.column))}
    numbers = {number: text for number, text in texts.items() if _is_quantity(text)}
    fields = fields_for_numbers(kind)
    if not (numbers and fields) or len(numbers) < MIN_NUMBER_SHARE * len(texts):
        return None
    examples = "、".join([*dict.fromkeys(numbers.values())][:MAX_EXAMPLES])
    guess = _undecided(kind, name, f"数字（{examples}）", fields)
    # Where amounts tell records apart, a row whose amount stands here would be another record.
    identity = BY_CODE[kind.code].import_hints.identity
    vital = [field.name for field in fields if field.kind is Kind.MONEY and field.name in identity]
    filled = {number for number, text in numbers.items() if amounts.read(text).value}
    lacking = (line for line in lines if not any(name in line.values for name in vital))
    if vital and any((line.shaped_row or 0) + 1 in filled for line in lacking) and not table.forms:
        guess.rows, guess.holds = sorted(map(table.origin, filled)), True
    return guess


def _is_quantity(text: str) -> bool:
    """Whether a cell is a number with at most a unit, and no code such as 0007."""
    amount = amounts.read_text(text)
    digits = text.partition(".")[0]
    is_code = len(digits) > MAX_DIGITS or (len(digits) > 1 and digits[0] == "0")
    is_number = amount.value is not None and text.lstrip("-¥￥")[:1].isdigit()
    has_more = amount.several or len(amount.rest) > 2 or any(map(str.isdigit, amount.rest))
    return is_number and not (is_code or has_more or ":" in text or "月" in text or "年" in text)


def _about_words(kind: RegisterSchema, name: str, column: UnreadColumn) -> TableGuess | None:
    fields = fields_for_words(kind)
    is_repeated = 0 < len(column.words) < column.cells
    if not (fields and is_repeated) or all(may_be_a_name(word) for word, _ in column.words):
        return None
    words = "、".join(f"“{word}”（{count}行）" for word, count in column.words)
    return _undecided(kind, name, words, fields)


def _about_days(
    table: ShapedTable, plan: TablePlan, name: str, heading: ColumnHeading
) -> TableGuess | None:
    """Return a question about an unmapped column of dates, or None.

    It is asked only if a date field that affects the statistics has no column, since the dates may
    show that this step is done.
    """
    kind, used = register_schema(plan.register or ""), {column.use for column in plan.columns}
    free = [f for f in kind.fields if f.kind is Kind.DATE and f.name not in used]
    if {field.name for field in free}.isdisjoint(decisive_fields(kind.code)):
        return None
    every = (cell_at(row, heading.column) for row in table.place.body)
    cells = [cell for cell in every if cell not in ("", None)]
    if not cells or sum(map(is_date, cells)) < MIN_NUMBER_SHARE * len(cells):
        return None
    return _undecided(kind, name, "日期", free)


def _undecided(
    kind: RegisterSchema, name: str, content: str, fields: list[ImportField]
) -> TableGuess:
    uses = {KEEP_IN_REMARK: EXTRA, LEAVE_OUT: IGNORE} | {f.heading: f.name for f in fields}
    return TableGuess(
        GuessKind.UNDECIDED_COLUMN,
        guess_key(GuessKind.UNDECIDED_COLUMN, kind.code, name),
        f"“{name}”一列写的是{content}，还没有读入。这一列是什么？",
        tuple(uses),
        "",
        subject=name,
        holds=False,
        uses=uses,
    )


def find_unclear_units(
    table: ShapedTable, plan: TablePlan, lines: Sequence[ImportLine]
) -> Iterator[TableGuess]:
    """Yield a question for each money column whose unit may be either 元 or 万元.

    `lines` are the table's first parsed records.
    """
    kind = register_schema(plan.register or "")
    for name, heading in table.columns(plan.blocks).items():
        column = plan.column(name)
        field = kind.field(column.use) if column and not (column.unit or column.block) else None
        if field is None or field.kind is not Kind.MONEY:
            continue
        rows = table.place.sheet.rows
        pairs = [
            (cell, line.values[field.name])
            for line in lines
            if line.shaped_row is not None and line.values.get(field.name)
            if is_bare_number(cell := cell_at(rows[line.shaped_row], heading.column))
        ]
        is_scaled = heading.column in table.place.sheet.scaled_columns
        if pairs and (guess := _about_unit(kind, field, name, pairs, is_scaled=is_scaled)):
            guess.cell = cell_name(plan.first_row, heading.column)
            yield guess


def _about_unit(
    kind: RegisterSchema,
    field: ImportField,
    name: str,
    pairs: list[tuple[Any, Any]],
    *,
    is_scaled: bool,
) -> TableGuess | None:
    """Return the question "元 or 万元?" if the amounts are implausible or displayed scaled.

    `pairs` holds (cell, parsed amount). Returns None if there is no doubt.
    """
    least, most = plausible_ranges(kind.code)[field.name]
    typical = median(abs(Decimal(str(value))) for _, value in pairs)
    cell, value = pairs[0]
    number = amounts.read(cell).value or 0
    in_myriads = abs(value) >= abs(Decimal(number)) * TEN_THOUSAND
    sentence = f"“{name}”一列的{cell_text([cell], 0)}读作{format_yuan(value)}"
    if is_scaled:
        sentence += "，表里显示的数却比格里存的小"
    elif in_myriads and typical > most:
        sentence += "，对乡镇来说过大"
    elif not in_myriads and typical < least:
        sentence += "，数额过小"
    else:
        return None
    is_yuan_likelier = is_scaled or in_myriads
    may_be_unknown = may_stay_unknown(kind.code, field.name)
    return TableGuess(
        GuessKind.UNIT,
        guess_key(GuessKind.UNIT, kind.code, name, is_scaled, in_myriads),
        f"{sentence}。格里的数以什么为单位？",
        (YUAN, MYRIAD_YUAN) if is_yuan_likelier else (MYRIAD_YUAN, YUAN),
        "",
        subject=name,
        evidence="单元格格式把元显示成了万元" if is_scaled else "",
        holds=not may_be_unknown,
        holds_values=may_be_unknown,
    )
