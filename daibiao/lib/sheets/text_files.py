"""Text files: .csv in any encoding and delimiter, and tables saved as .html or .xml."""

from __future__ import annotations

import csv
import io
import re

from lxml import etree, html

from daibiao.lib.sheets.engine import DAMAGED
from daibiao.lib.sheets.model import (
    NotAWorkbook,
    Sheet,
    UnreadableFile,
    Workbook,
    trim_rows,
)

NO_TEXT = "文件不是表格，也不是可以识别的文本。请用 Excel 或 WPS 打开并另存为 .xlsx 后再导入。"
NO_TABLE = "文件里没有表格。请用 Excel 或 WPS 打开并另存为 .xlsx 后再导入。"
CUT_SHORT = "文件不完整，缺少结尾部分。请重新导出或复制一份后再导入。"
LINE_TOO_LONG = (
    "文件里有一行长得没有尽头（可能缺了换行或引号），不像表格。请用 Excel 打开检查，另存后再导入。"
)
MAX_LINE_LENGTH = 1_000_000
MAX_MERGED_COLUMNS = 16_384  # the width of an Excel sheet
_ENCODINGS = ("utf-8-sig", "gb18030")
_AS_TEXT = re.compile(r'^="([^"]*)"$')
_MARKUP = re.compile(rb"^\s*(<\?xml|<!doctype|<html|<table|<head|<meta|<workbook)", re.IGNORECASE)
_WORKBOOK_END = re.compile(rb"</(?:\w+:)?Workbook\s*>")
Merge = tuple[int, int, int, int]
_STYLE = "{urn:schemas-microsoft-com:office:spreadsheet}"


def read(data: bytes, name: str) -> Workbook:
    """Read text: a marked-up table, or lines with a delimiter."""
    if _MARKUP.match(data[:512].lstrip(b"\xef\xbb\xbf")):
        try:
            return _read_markup(data, name)
        except (etree.LxmlError, UnicodeDecodeError) as error:
            raise UnreadableFile(DAMAGED) from error
    text = decode(data)
    _check_line_lengths(text)
    try:
        rows = list(csv.reader(io.StringIO(text, newline=""), delimiter=detect_delimiter(text)))
    except csv.Error as error:
        raise UnreadableFile(LINE_TOO_LONG) from error
    if '="' in text:  # systems write ="0012" so that Excel keeps it as text
        rows = [[_AS_TEXT.sub(r"\1", cell) for cell in row] for row in rows]
    return Workbook([Sheet(name, trim_rows(rows))], "csv", named=False)


def _check_line_lengths(text: str) -> None:
    """Raise UnreadableFile if a line exceeds MAX_LINE_LENGTH."""
    start = 0
    while len(text) - start > MAX_LINE_LENGTH:
        last = text.rfind("\n", start, start + MAX_LINE_LENGTH)
        if last < 0:
            raise UnreadableFile(LINE_TOO_LONG)
        start = last + 1


def decode(data: bytes) -> str:
    """Decode as UTF-16 (by BOM or zero bytes), UTF-8 or GB18030. Raises NotAWorkbook."""
    if data.startswith((b"\xff\xfe", b"\xfe\xff")):
        return _reject_binary(data.decode("utf-16", errors="replace").lstrip("\ufeff"))
    sample = data[:4096]
    if sample.count(0) > len(sample) // 8:
        order = "utf-16-le" if sample[1::2].count(0) > sample[::2].count(0) else "utf-16-be"
        return _reject_binary(data.decode(order, errors="replace"))
    for encoding in _ENCODINGS:
        try:
            return _reject_binary(data.decode(encoding))
        except UnicodeDecodeError:
            continue
    # a file cut in the middle of a character, or one bad byte, is still a table
    text = data.decode("gb18030", errors="replace")
    if text.count("\ufffd") > len(text) // 100 + 1:
        raise NotAWorkbook(NO_TEXT)
    return _reject_binary(text)


def _reject_binary(text: str) -> str:
    control_characters = sum(ord(c) < 32 and c not in "\r\n\t\f" for c in text[:20000])
    if control_characters > len(text[:20000]) // 50:
        raise NotAWorkbook(NO_TEXT)
    return text.replace("\x00", "")


def detect_delimiter(text: str) -> str:
    """Return the delimiter that splits most of the first lines into equally many fields."""
    lines = [line for line in text[:20000].splitlines() if line.strip()][:40]

    def weight(candidate: str) -> tuple[int, int]:
        counts = list(map(len, csv.reader(lines, delimiter=candidate)))
        usual = max(set(counts), key=counts.count, default=1)
        return (counts.count(usual) if usual > 1 else 0, usual)

    return max((",", "\t", ";", "|", "，"), key=weight)


def _read_markup(data: bytes, name: str) -> Workbook:
    if b"urn:schemas-microsoft-com:office:spreadsheet" in data[:2000]:
        return _spreadsheet_xml(data)
    encoding = "utf-8" if _is_utf8(data) else "gb18030"
    tree = html.fromstring(data, parser=html.HTMLParser(encoding=encoding))
    tables = [t for t in tree.iter("table") if not any(True for _ in t.iterdescendants("table"))]
    sheets = [
        Sheet(f"{name}{i or ''}", rows, merged=merged)
        for i, (rows, merged) in enumerate(map(_html_rows, tables))
    ]
    if not sheets:
        raise NotAWorkbook(NO_TABLE)
    return Workbook(sheets, "html", named=False)


def _is_utf8(data: bytes) -> bool:
    try:
        data.decode("utf-8")
    except UnicodeDecodeError:
        return False
    return True


def _html_rows(table: html.HtmlElement) -> tuple[list[list[str]], list[Merge]]:
    """Return the rows and merged ranges; a spanning cell's text goes into its top left cell."""
    rows: list[list[str]] = []
    merged: list[Merge] = []
    covered: set[tuple[int, int]] = set()
    for index, line in enumerate(table.iter("tr")):
        row: list[str] = []
        for cell in line.iterchildren("td", "th"):
            while (index, len(row)) in covered:
                row.append("")
            down, right = _count(cell.get("rowspan")), _count(cell.get("colspan"))
            left = len(row)
            if down > 1 or right > 1:
                merged.append((index, left, index + down - 1, left + right - 1))
                covered |= {(index + d, left + r) for d in range(1, down) for r in range(right)}
            row += [cell.text_content().strip(), *[""] * (right - 1)]
        rows.append(row)
    return trim_rows(rows), merged


def _count(text: str | None) -> int:
    return min(int(text), 200) if text and text.isdecimal() else 1


def _spreadsheet_xml(data: bytes) -> Workbook:
    parser = etree.XMLParser(resolve_entities=False, no_network=True, recover=True)
    tree = etree.fromstring(data, parser=parser)
    if tree is None:
        raise NotAWorkbook(NO_TABLE)
    sheets = [
        Sheet(sheet.get(f"{_STYLE}Name") or "表", trim_rows(_xml_rows(sheet)))
        for sheet in tree.iter(f"{_STYLE}Worksheet")
    ]
    if sheets and not _WORKBOOK_END.search(data):  # the parser's recovery hides missing rows
        raise UnreadableFile(CUT_SHORT)
    return Workbook(sheets, "xml")


def _xml_rows(sheet: etree._Element) -> list[list[str]]:
    rows: list[list[str]] = []
    for line in sheet.iter(f"{_STYLE}Row"):
        rows.extend([] for _ in range(_count(line.get(f"{_STYLE}Index")) - 1 - len(rows)))
        row: list[str] = []
        for cell in line.iterchildren(f"{_STYLE}Cell"):
            row.extend([""] * (_count(cell.get(f"{_STYLE}Index")) - 1 - len(row)))
            row.append("".join(map(str, cell.itertext())).strip())
            row.extend([""] * _merged_columns(cell))
        rows.append(row)
    return rows


def _merged_columns(cell: etree._Element) -> int:
    """Return how many further columns the cell covers. Raises UnreadableFile."""
    try:
        return min(int(cell.get(f"{_STYLE}MergeAcross") or 0), MAX_MERGED_COLUMNS)
    except ValueError as error:
        raise UnreadableFile(DAMAGED) from error
