"""Read a text file as .csv with any delimiter, or pass its markup on."""

import csv
import io
import re
from contextlib import suppress
from typing import Any

from daibiao.lib.file_content import decode_text
from daibiao.lib.sheets import markup
from daibiao.lib.sheets.model import NotAWorkbook, Sheet, UnreadableFile, Workbook, trim_rows

NO_TEXT = "文件不是表格，也不是可以识别的文本。请用 Excel 或 WPS 打开并另存为 .xlsx 后再导入。"
BAD_BYTES = (
    "文件里有认不出的字，可能已损坏、不完整，或者不是表格。"
    "请重新导出，或用 Excel 或 WPS 打开检查，另存为 .xlsx 后再导入。"
)
OPEN_QUOTE = (
    '第 {row} 行有一个引号（"）没有配对，其后的内容分不出行，也可能是文件不完整。'
    "请重新导出，或用记事本打开，去掉这个引号后再导入。"
)
LINE_TOO_LONG = (
    "文件里有一行长得没有尽头（可能缺了换行或引号），不像表格。请用 Excel 打开检查，另存后再导入。"
)
COMPARED_ROWS = 2
MAX_LINE_LENGTH = 1_000_000
_AS_TEXT = re.compile(r'^="([^"]*)"$')
_OTHER_XML_ENCODING = re.compile(
    rb"<\?xml[^>]{1,40}encoding=.(big5|iso-8859-\d+|windows-125\d)", re.IGNORECASE
)


def read(data: bytes, name: str, *, allow_damage: bool = False) -> Workbook:
    """Read a marked-up table, or lines with a delimiter. Raises UnreadableFile."""
    errors, declared = "replace" if allow_damage else "strict", _OTHER_XML_ENCODING.match(data)
    try:
        text = data.decode(declared[1].decode(), errors) if declared else decode_text(data, errors)
        text = _reject_binary(text)
    except (LookupError, UnicodeDecodeError) as error:
        raise NotAWorkbook(BAD_BYTES) from error
    if markup.is_markup(text):
        return markup.read(text, name)
    _check_line_lengths(text)
    try:
        rows, damage = _parse_rows(text)
    except csv.Error as error:
        raise UnreadableFile(LINE_TOO_LONG) from error
    if '="' in text:  # systems write ="0012" so that Excel keeps it as text
        rows = [[_AS_TEXT.sub(r"\1", cell) for cell in row] for row in rows]
    sheet = Sheet(name, trim_rows(rows))
    if not text.endswith(("\n", "\r")) and _ends_short(sheet.rows):
        sheet.cut_row = len(sheet.rows) - 1
    return Workbook([sheet], "csv", named=False, damage=damage)


def read_copied_cells(text: str) -> list[list[str]]:
    """Return the rows of cells that a spreadsheet has put on the clipboard.

    It quotes only a cell with a line break or a tab, so any other quotes are the cell's own.
    """
    lines, rows, start = io.StringIO(text, newline=None).readlines(), [], 0
    while start < len(lines):
        cells = lines[start].rstrip("\n").split("\t")
        length = 1
        if any(cell.startswith('"') for cell in cells):
            reader = csv.reader(
                map(lines.__getitem__, range(start, len(lines))), "excel-tab", strict=True
            )
            with suppress(csv.Error):
                quoted = next(reader)
                if any("\n" in cell or "\t" in cell for cell in quoted):
                    cells, length = quoted, reader.line_num
        rows.append(cells)
        start += length
    return rows


def _ends_short(rows: list[list[Any]]) -> bool:
    """Whether the last row has fewer cells than the rows before it, which agree."""
    widths = {len(row) for row in rows[-COMPARED_ROWS - 1 : -1]}
    return len(rows) > COMPARED_ROWS and len(widths) == 1 and len(rows[-1]) < min(widths)


def _parse_rows(text: str) -> tuple[list[list[str]], str]:
    """Return the rows, and a message if a stray quote swallows lines. Raises csv.Error."""
    lines = list(io.StringIO(f"{text}\n\n", newline=""))  # one to swallow for the last row too
    reader = csv.reader(lines, delimiter=detect_delimiter(text))
    rows, damage, start = [], "", 0
    for row in reader:
        if reader.line_num == start + 1 and any('"' in cell for cell in row):
            rows.append(_with_inner_quotes(lines[start], reader.dialect) or row)
        else:
            rows.append(row)
        # Careless quoting within one line loses no row, so only longer rows must be well formed.
        if reader.line_num > start + 1 and not damage:
            try:
                next(csv.reader(lines[start : reader.line_num], reader.dialect, strict=True))
            except csv.Error:
                damage = OPEN_QUOTE.format(row=len(rows))
        start = reader.line_num
    return rows, damage


def _with_inner_quotes(line: str, dialect: Any) -> list[str]:
    """Return the cells of a line whose quoted cells hold undoubled quotes; [] for any other line.

    `csv` ends such a cell at its first inner quote, and drops that quote.
    """
    try:
        next(csv.reader([line], dialect, strict=True))
    except csv.Error:
        edge = re.escape(dialect.delimiter)
        doubled = re.sub(rf'(?<=[^{edge}])"(?=[^{edge}\r\n])', '""', line)
        with suppress(csv.Error):
            return next(csv.reader([doubled], dialect, strict=True))
    return []


def _check_line_lengths(text: str) -> None:
    """Raise UnreadableFile if a line exceeds MAX_LINE_LENGTH."""
    start = 0
    while len(text) - start > MAX_LINE_LENGTH:
        last = text.rfind("\n", start, start + MAX_LINE_LENGTH)
        if last < 0:
            raise UnreadableFile(LINE_TOO_LONG)
        start = last + 1


def _reject_binary(text: str) -> str:
    control_characters = sum(ord(c) < 32 and c not in "\r\n\t\f" for c in text[:20000])
    if control_characters > len(text[:20000]) // 50:
        raise NotAWorkbook(NO_TEXT)
    return text.replace("\x00", "")


def detect_delimiter(text: str) -> str:
    """Return the delimiter that splits most of the first lines into equally many fields.

    `csv.Sniffer` fails on many ordinary tables, which have a title or rows of unequal length.
    """
    lines = [line for line in text[:20000].splitlines() if line.strip()][:40]

    def weight(candidate: str) -> tuple[int, int]:
        counts = list(map(len, csv.reader(lines, delimiter=candidate)))
        usual = max(set(counts), key=counts.count, default=1)
        return (counts.count(usual) if usual > 1 else 0, usual)

    return max((",", "\t", ";", "|", "，"), key=weight)
