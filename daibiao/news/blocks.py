"""Read cells that were copied from a spreadsheet as rows of one register."""

from collections.abc import Sequence
from dataclasses import dataclass

from daibiao.core.registers.register import Register
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import Sheet
from daibiao.lib.sheets.text_files import read_copied_cells
from daibiao.office.entries.form_fields import InputType, get_form_fields
from daibiao.office.importing.detect.columns import find_full_text
from daibiao.office.importing.detect.scoring.matching import match_as
from daibiao.office.importing.layouts.tables.headers import TableHeader, is_header, read_header
from daibiao.office.importing.layouts.tables.marked_rows import mark_rows_below
from daibiao.office.importing.layouts.tables.row_kinds import RowClassifier
from daibiao.office.parsing.headings import is_auxiliary_heading
from daibiao.office.parsing.lines import RowKind
from daibiao.office.parsing.schemas import RegisterSchema, register_schema
from daibiao.office.parsing.spelling import plain

MAX_ROWS = 500
MAX_COLUMNS = 60
MAX_CHARACTERS = 100_000
MAX_LINES_ABOVE_HEADER = 5
TOO_LARGE = (
    f"一次最多粘贴{MAX_ROWS}行、{MAX_COLUMNS}栏、{MAX_CHARACTERS // 10_000}万字，"
    "更多的请用“从 Excel 导入”。"
)
LEFT_OUT = ""
# A row of one cell may be a section's title or a short record, so a person decides.
_RECORD_KINDS = frozenset({RowKind.DATA, RowKind.NUMBERS, RowKind.SECTION})
_EMPTY_KINDS = frozenset({RowKind.BLANK, RowKind.NUMBERED_EMPTY})
# A sheet merges the cells of these over the rows that share them.
_MERGED_INPUTS = frozenset({InputType.PERSON, InputType.VILLAGE, InputType.HOME})


@dataclass(frozen=True)
class Block:
    """Copied rows of equal width. `fields` is the form field proposed for each column.

    `headings` are empty without a header. `skipped` are the lines that are no records.
    """

    rows: list[list[str]]
    fields: list[str]
    headings: list[str]
    skipped: list[str]


def read_block(text: str, register: Register, beneath: Sequence[str]) -> Block:
    """Return the block; without a header its columns are the fields `beneath` the cursor.

    Empty lines count only where there is no header. Raises Refused for an empty or large text.
    """
    if len(text) > MAX_CHARACTERS:
        raise Refused(TOO_LARGE)
    lines = [[cell.strip() for cell in row] for row in read_copied_cells(text)]
    width = max((at + 1 for row in lines for at, cell in enumerate(row) if cell), default=0)
    if width > MAX_COLUMNS:
        raise Refused(TOO_LARGE)
    lines = [(row + [""] * width)[:width] for row in lines]
    schema = register_schema(register.code)
    if header := _find_header(lines, schema):
        block = _read_below(header, lines, register)
    else:
        fields = [*beneath, *[remark_field(register)] * width][:width]
        block = Block(lines, fields, [""] * width, [])
    filled = sum(map(any, block.rows))
    if not filled:
        raise Refused("粘贴的内容里没有可以登记的行。")
    if len(block.rows) > MAX_ROWS:
        raise Refused(TOO_LARGE)
    return block


def remark_field(register: Register) -> str:
    """Return the field that keeps what has no column of its own."""
    names = (one.name for one in get_form_fields(register.slug))
    return next((name for name in names if name.endswith("remark")), LEFT_OUT)


def _find_header(lines: list[list[str]], schema: RegisterSchema) -> TableHeader | None:
    names = {name for field in schema.fields for name in field.called}
    for at, row in enumerate(lines[: MAX_LINES_ABOVE_HEADER + 1]):
        words = [plain(cell) for cell in row if cell]
        # The importer knows no table of one or two columns; in the list they are common.
        if is_header(row) or (not at and words and names.issuperset(words)):
            return read_header(lines, at)
    return None


def _read_below(header: TableHeader, lines: list[list[str]], register: Register) -> Block:
    rows: list[list[str]] = []
    skipped = [row for row in lines[: header.row] if any(row)]
    classifier = RowClassifier(header)
    for marked in mark_rows_below(Sheet("", lines), header.row):
        if marked.index < header.row + header.height or marked.kind in _EMPTY_KINDS:
            continue
        is_record = marked.kind in _RECORD_KINDS and not classifier.repeats(marked.cells)
        (rows if is_record else skipped).append(marked.cells)
    match = match_as(register_schema(register.code), header.headings, rows)
    find_full_text(match)
    on_form = {one.name for one in get_form_fields(register.slug)}
    fields, headings = [remark_field(register)] * len(lines[0]), [""] * len(lines[0])
    for heading in header.headings:
        headings[heading.column] = heading.parent + heading.text
        if is_auxiliary_heading(plain(heading.text)):
            fields[heading.column] = LEFT_OUT
    for name, column in match.columns.items():
        if name in on_form:
            fields[column] = name
    return Block(rows, fields, headings, [" ".join(filter(None, row)) for row in skipped])


def find_merged_cells(
    rows: Sequence[Sequence[str]], fields: Sequence[str], register: Register
) -> dict[tuple[int, int], str]:
    """Return the text above each empty cell that may be part of a merged one, by its position."""
    mergeable = {one.name for one in get_form_fields(register.slug) if one.how in _MERGED_INPUTS}
    above: dict[int, str] = {}
    merged = {}
    for number, row in enumerate(rows):
        for column, name in enumerate(fields):
            if row[column]:
                above[column] = row[column]
            elif any(row) and column in above and name in {register.day, *mergeable}:
                merged[number, column] = above[column]
    return merged
