"""Ask the user to confirm each column whose field was guessed, showing what its cells become."""

import datetime as dt
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib.cell_names import cell_name
from daibiao.lib.date_ranges import known_day
from daibiao.lib.date_text import format_day
from daibiao.lib.rows import cell_at
from daibiao.office.importing.detect.column_doubts import fields_for_numbers, fields_for_words
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import ShapedTable
from daibiao.office.importing.layouts.columns.match import MONEY_FIELDS
from daibiao.office.importing.plan.guesses import GuessKind, TableGuess, guess_key
from daibiao.office.importing.plan.model import ColumnPlan, TablePlan
from daibiao.office.importing.plan.weighty_fields import may_stay_unknown, weighty_fields
from daibiao.office.parsing.cells import as_text, cell_parser_for
from daibiao.office.parsing.formatting import format_suggestion
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.identifiers import ParsedCell
from daibiao.office.parsing.lines import ImportLine, ProblemSeverity, WorkbookContext
from daibiao.office.parsing.lookups.villages import core
from daibiao.office.parsing.qualifiers import contradicts_field
from daibiao.office.parsing.schemas import ImportField, RegisterSchema, register_schema
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.subjects import registers_named_by
from daibiao.office.parsing.values import first_of
from daibiao.office.parsing.yes_or_no import SECRET
from daibiao.records.activities.event_types import types_of_title
from daibiao.records.catalogue import BY_CODE

AS_GUESSED = "对，这样读"
REVERSED = "正好相反"
TO_REMARK = "不对，记入备注"
MAX_LISTED_WORDS = 6
MAX_EXAMPLE_LENGTH = 20
MAX_TITLES = 200
MIN_UNFIT_ROWS = 2
MIN_RIVAL_SUMS = 3
MIN_READ_SHARE = 0.8  # the other cells raise questions of their own
COMPLETE = 100  # per cent
_PROGRESS = "progress"
_SAYS_NOTHING = re.compile(r"是否|没有|日期|时间|情况|状态|金额|人数")
_WORD_KINDS = (Kind.CHOICE, Kind.YES_NO)
_SECRECY_EFFECTS = {True: "保密", False: "公开姓名"}


@dataclass(frozen=True)
class _Column:
    """A column mapped to `field`, with its non-empty cells and a sample of parsed records."""

    plan: ColumnPlan
    kind: RegisterSchema
    field: ImportField
    heading: ColumnHeading
    cells: list[Any]
    lines: Sequence[ImportLine]

    def parse(self, cell: Any) -> ParsedCell:
        return cell_parser_for(self.field, self.heading.text, self.heading.unit)(cell)

    @property
    def words(self) -> Counter[str]:
        return Counter(map(as_text, self.cells))


def find_column_guesses(
    source: PreparedSheet, plan: TablePlan, table: ShapedTable, lines: Sequence[ImportLine]
) -> Iterator[TableGuess]:
    """Yield a question for each column whose field was guessed or does not fit its cells.

    `lines` are the table's first parsed records.
    """
    kind = register_schema(plan.register or "")
    doubted = [
        (column, field)
        for column in plan.columns
        if (field := kind.field(column.use))
        if (column.is_guessed and _is_worth_asking(kind, field)) or _is_unfit(column, field, lines)
    ]
    headings = table.columns(plan.blocks)
    for planned, field in doubted:
        heading = headings[planned.name]
        every = (cell_at(row, heading.column) for row in table.place.body)
        cells = [cell for cell in every if cell not in ("", None)]
        column = _Column(planned, kind, field, heading, cells, lines)
        address = cell_name(plan.first_row, heading.column)
        if _is_unfit(planned, field, lines):
            yield _unfit_column(column, address)
        # Otherwise the cells only decided between headings that both name the field.
        elif cells and field.words.isdisjoint(heading.spellings) and not _is_titled(column, table):
            yield _guessed_column(column, address, source.workbook)


def _is_titled(column: _Column, table: ShapedTable) -> bool:
    """Whether a column's guessed field is certain enough not to ask the user.

    It is if the table's title completes the heading (名称 under 民生实事), or if the field is an
    event's title and most cells name events.
    """
    titles = column.cells[:MAX_TITLES] if column.field.name == "event__title" else []
    if sum(bool(types_of_title(as_text(cell))) for cell in titles) > MIN_READ_SHARE * len(titles):
        return True
    is_named = registers_named_by(table.name) == {column.kind.slug}
    return is_named and column.plan.name == "名称" and column.field.heading.endswith("名称")


def _is_worth_asking(kind: RegisterSchema, field: ImportField) -> bool:
    return field.kind is not Kind.TEXT or _is_essential(kind, field)


def _is_essential(kind: RegisterSchema, field: ImportField) -> bool:
    """Return whether a row would be counted wrongly, or as another record, without the field."""
    names = (*weighty_fields(kind.code), *BY_CODE[kind.code].import_hints.identity)
    return field.required or field.name in names


def _is_unfit(column: ColumnPlan, field: ImportField, lines: Sequence[ImportLine]) -> bool:
    """Whether a column's cells do not fit the field that its heading names.

    They do not if a progress exceeds 100%, or if no cell is, or resembles, an option of the choice.
    """
    if column.origin == "user" or column.confirmed or column.words:
        return False
    if field.name == _PROGRESS:
        return any(line.values.get(_PROGRESS, 0) > COMPLETE for line in lines)
    if field.kind is not Kind.CHOICE or plain(column.name) in field.called:
        return False
    problems = (problem for line in lines for problem in line.problems)
    unknown = [p for p in problems if p.field == field.name and p.kind is ProblemSeverity.DOUBTFUL]
    is_any_read = any(field.name in line.values for line in lines)
    is_any_likely = any(p.suggestion is not None or p.code != "unknown_word" for p in unknown)
    return len(unknown) >= MIN_UNFIT_ROWS and not (is_any_read or is_any_likely)


def _unfit_column(column: _Column, address: str) -> TableGuess:
    words = "、".join(f"{w}（{rows}行）" for w, rows in column.words.most_common(MAX_LISTED_WORDS))
    name, heading = column.plan.name, column.field.heading
    is_progress = column.field.name == _PROGRESS
    others = fields_for_numbers(column.kind) if is_progress else fields_for_words(column.kind)
    uses = {other.heading: other.name for other in others if other is not column.field}
    doubt = "有的超过了百分之百" if is_progress else f"都不像“{heading}”"
    may_be_unknown = may_stay_unknown(column.kind.code, column.field.name)
    return TableGuess(
        GuessKind.UNFIT_COLUMN,
        guess_key(GuessKind.UNFIT_COLUMN, column.kind.code, name, column.field.name),
        f"“{name}”一列写的是{words}，{doubt}。这一列是“{heading}”吗？",
        ("是，再逐个说明各种写法", TO_REMARK, *uses),
        address,
        subject=name,
        holds=not may_be_unknown,
        holds_values=may_be_unknown,
        uses=uses,
    )


def _guessed_column(column: _Column, address: str, workbook: WorkbookContext) -> TableGuess:
    kind, field, name = column.kind, column.field, column.plan.name
    named = any(other.heading == name and other is not field for other in kind.fields)
    guess = TableGuess(
        GuessKind.COLUMN,
        guess_key(GuessKind.COLUMN, kind.code, name, field.name),
        f"“{name}”一列读作“{field.heading}”{_describe_cells(column)}",
        (AS_GUESSED, TO_REMARK),
        address,
        subject=name,
        evidence="" if named or field.name == SECRET else _find_evidence(column, workbook),
        holds=named or _is_essential(kind, field),
    )
    if guess.holds and not named and may_stay_unknown(kind.code, field.name):
        guess.holds, guess.holds_values = False, True
    if field.kind is Kind.YES_NO:
        answers = {word: column.parse(word).value for word in column.words}
        guess.choices = (AS_GUESSED, REVERSED, TO_REMARK)
        guess.opposites = {
            word: format_suggestion(kind.code, field.name, not answer)
            for word, answer in answers.items()
            if answer is not None
        }
    return guess


def _describe_cells(column: _Column) -> str:
    """Return sample text for a question: each word with its parsed value, or one cell."""
    if column.field.kind in (Kind.PHONE, Kind.ID_NUMBER):
        return ""
    if column.field.kind not in _WORD_KINDS:
        first = column.cells[0]
        text = format_day(first) if isinstance(first, dt.date) else as_text(first)
        return f"，如“{text[:MAX_EXAMPLE_LENGTH]}”"
    listed = column.words.most_common(MAX_LISTED_WORDS)
    effects = (f"{word}（{rows}行）→ {_effect(column, word)}" for word, rows in listed)
    return f"：{'；'.join(effects)}"


def _effect(column: _Column, word: str) -> str:
    value = column.parse(word).value
    if value is None:
        return "待定"
    if column.field.name == SECRET:
        return _SECRECY_EFFECTS[value]
    return format_suggestion(column.kind.code, column.field.name, value)


def _find_evidence(column: _Column, workbook: WorkbookContext) -> str:
    """Return a sentence on why the column's guessed field is plausible, or "" if none."""
    field = column.field
    if contradicts_field(column.heading, field):
        return ""
    if field.kind is Kind.DATE:
        return _date_evidence(column, workbook.year)
    if field.kind is Kind.VILLAGE:
        are_ours = all(any(core(v) in word for v in workbook.villages) for word in column.words)
        return "各格都是本乡镇的村" if are_ours else ""
    if field.name in MONEY_FIELDS and _follows_balance(column.lines):
        return "这样读，余额逐行对得上"
    # Free text fits any heading, so its cells could not have said otherwise.
    if field.kind in (Kind.TEXT, Kind.ITEMS) or _names_no_kind_of_sum(column):
        return ""
    parsed = [column.parse(cell) for cell in column.cells]
    read = [cell.value for cell in parsed if not cell.flaw]
    if len(read) < MIN_READ_SHARE * len(parsed):
        return ""
    if field.kind in (Kind.CHOICE, Kind.CHOICES) and len({*read} - {None}) > 1:
        return f"各格分别是“{field.heading}”的{len({*read} - {None})}个选项"
    return _heading_evidence(column)


def _heading_evidence(column: _Column) -> str:
    """Return a sentence naming the field's synonym that the heading resembles, or ""."""
    word = _SAYS_NOTHING.sub(" ", column.heading.spellings[-1])
    pairs = {word[at : at + 2] for at in range(len(word) - 1)}
    alike = sorted(known for known in column.field.words if any(pair in known for pair in pairs))
    return f"列名与“{min(alike, key=len)}”相近，各格也合这一栏的写法" if alike else ""


def _date_evidence(column: _Column, year: int) -> str:
    """Return a sentence on why the dates fit the guessed field, or "" if they do not.

    A record's main date must precede the dates of its later steps, or else lie in the table's year.
    """
    name, own = column.field.name, column.kind.day
    others = [f.name for f in column.kind.fields if f.kind is Kind.DATE and f.name != name]
    compared = others if name == own else [own]
    in_order, in_year = list[bool](), list[bool]()
    for line in column.lines:
        if (day := first_of(line.values.get(name))) is None:
            continue
        in_year.append(day.year == (line.stated_year or year))
        days = [known_day(first_of(line.values.get(other))) for other in compared]
        in_order += [day <= other if name == own else other <= day for other in days if other]
    if in_order:
        return "各行的日期先后对得上" if _are_most(in_order) else ""
    if name == own:
        return "表里没有别的日期，这一列的日期在本年度" if _are_most(in_year) else ""
    return _heading_evidence(column) if in_year else ""


def _are_most(findings: list[bool]) -> bool:
    return bool(findings) and sum(findings) >= MIN_READ_SHARE * len(findings)


def _follows_balance(lines: Sequence[ImportLine]) -> bool:
    rows = [line.values for line in lines if "balance" in line.values]
    return len(rows) > 1 and all(
        before["balance"] + row.get("income", 0) - row.get("expense", 0) == row["balance"]
        for before, row in pairwise(rows)
    )


def _names_no_kind_of_sum(column: _Column) -> bool:
    """Whether a money column's heading is too vague to tell which of several amounts it is."""
    field = column.field
    rivals = [
        other for other in column.kind.fields if other is not field and other.kind is Kind.MONEY
    ]
    if field.kind is not Kind.MONEY or len(rivals) < MIN_RIVAL_SUMS:
        return False
    own = set("".join(field.words)) - set("".join(word for rival in rivals for word in rival.words))
    own |= set(field.heading).difference(*(rival.heading for rival in rivals))
    return own.isdisjoint(column.heading.spellings[-1])
