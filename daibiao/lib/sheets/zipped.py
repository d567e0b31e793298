"""Read zip-based files (.xlsx, .xlsm, .xlsb, .ods, .docx) within size limits."""

import io
import lzma
import posixpath
import struct
import zipfile
import zlib

from daibiao.lib.sheets import engine, word
from daibiao.lib.sheets.colours import has_colour_legend, is_legend_sheet, read_colours
from daibiao.lib.sheets.formats import apply_display_style
from daibiao.lib.sheets.formulas import evaluate_formula
from daibiao.lib.sheets.model import NotAWorkbook, Sheet, UnreadableFile, Workbook
from daibiao.lib.sheets.xlsx_package import SheetScan, XlsxPackage

TOO_LARGE = (
    "文件解开后太大（可能是压缩炸弹或整列填满了格式），没有读取。请删去空白的行列后另存，再导入。"
)
SLIDES = "这是演示文稿，不是表格。"
ARCHIVE = "这是压缩包，不是表格。请先解压，再导入里面的表格。"
MAX_UNPACKED_BYTES = 900 * 1024 * 1024
RATIO_CHECK_BYTES = 64 * 1024 * 1024
# What zipfile and the XML readers raise for damaged data.
CORRUPTION_ERRORS = (
    zipfile.BadZipFile,
    zlib.error,
    lzma.LZMAError,
    struct.error,
    SyntaxError,
    EOFError,
    OSError,
    LookupError,
    ValueError,
    TypeError,
    RuntimeError,
    ArithmeticError,
)
MAX_CELLS = 30_000_000


def read(data: bytes) -> Workbook:
    """Return the workbook. Raises UnreadableFile for zip bombs, slides and plain archives."""
    archive = _open_archive(data)
    _refuse_bomb(archive, len(data))
    names = set(archive.namelist())
    try:
        if word.BODY in names:
            return word.read(archive)
        if repacked := _with_usual_paths(archive):
            return _read_workbook(_open_archive(repacked), repacked)
    except UnreadableFile:
        raise
    except CORRUPTION_ERRORS as error:
        raise UnreadableFile(engine.DAMAGED) from error
    return _read_workbook(archive, data)


def _with_usual_paths(archive: zipfile.ZipFile) -> bytes:
    """Repack a workbook whose paths use backslashes or lie outside xl/; empty if there is none."""
    paths = {name: name.replace("\\", "/").lstrip("/") for name in archive.namelist()}
    main = next((p for p in paths.values() if posixpath.basename(p) == "workbook.xml"), "")
    if not main or (main == "xl/workbook.xml" and all(a == b for a, b in paths.items())):
        return b""
    folder, repacked = main.removesuffix("workbook.xml"), io.BytesIO()
    with zipfile.ZipFile(repacked, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as target:
        for name, path in paths.items():
            content = archive.read(name)
            if path.endswith(".rels"):
                content = content.replace(b"\\", b"/")
                content = content.replace(f'Target="{main}'.encode(), f'Target="/{main}'.encode())
                content = content.replace(f'Target="/{folder}'.encode(), b'Target="/xl/')
            moves = path.startswith(folder) and path not in ("_rels/.rels", "[Content_Types].xml")
            target.writestr(f"xl/{path.removeprefix(folder)}" if moves else path, content)
    return repacked.getvalue()


def _read_workbook(archive: zipfile.ZipFile, data: bytes) -> Workbook:
    names = set(archive.namelist())
    _refuse_foreign(names)
    if "xl/workbook.xml" not in names:
        return Workbook(engine.read_sheets(data), "ods" if "content.xml" in names else "xlsb")
    try:
        package = XlsxPackage(archive)
        parts = dict(package.sheet_parts())
        symbols = package.symbol_strings()
        scans = {name: package.scan(part) for name, part in parts.items()}
    except CORRUPTION_ERRORS as error:
        raise UnreadableFile(engine.DAMAGED) from error
    large = [name for name, scan in scans.items() if scan.last_row * scan.last_column > MAX_CELLS]
    if any(package.filled_area(parts[name]) > MAX_CELLS for name in large):
        raise UnreadableFile(TOO_LARGE)
    sheets = engine.read_sheets(data)
    explained = any(map(is_legend_sheet, sheets))
    for sheet in sheets:
        if symbols:
            sheet.rows = [[symbols.get(cell, cell) for cell in row] for row in sheet.rows]
        if scan := scans.get(sheet.name):
            _add_marks(sheet, scan)
            for spot, style in scan.styled.items():
                apply_display_style(sheet, spot, package.display_styles, style)
            if explained or has_colour_legend(sheet):
                sheet.colours = read_colours(package, parts[sheet.name])
    return Workbook(sheets, "xlsx")


def _open_archive(data: bytes) -> zipfile.ZipFile:
    try:
        return zipfile.ZipFile(io.BytesIO(data))
    except CORRUPTION_ERRORS as error:
        raise UnreadableFile(engine.DAMAGED) from error


def _refuse_bomb(archive: zipfile.ZipFile, packed: int) -> None:
    size = sum(entry.file_size for entry in archive.infolist())
    crowded = len(archive.infolist()) > 20_000
    if crowded or size > MAX_UNPACKED_BYTES or (size > RATIO_CHECK_BYTES and size > 150 * packed):
        raise UnreadableFile(TOO_LARGE)


def _refuse_foreign(names: set[str]) -> None:
    if "ppt/presentation.xml" in names:
        raise NotAWorkbook(SLIDES)
    if not names & {"xl/workbook.xml", "xl/workbook.bin", "content.xml"}:
        raise NotAWorkbook(ARCHIVE) if names else UnreadableFile(engine.DAMAGED)


def _add_marks(sheet: Sheet, scan: SheetScan) -> None:
    sheet.hidden_rows = frozenset(scan.hidden_rows)
    sheet.hidden_columns = frozenset(scan.hidden_columns)
    sheet.merged = scan.merged
    sheet.comments = scan.comments
    sheet.struck = scan.struck
    sheet.half_struck = scan.half_struck
    for (row, column), shown in scan.errors.items():
        if row < len(sheet.rows) and column < len(sheet.rows[row]):
            sheet.rows[row][column] = shown
    for (row, column), formula in scan.formulas.items():
        answer = evaluate_formula(formula, sheet.rows, row)
        if answer is None:
            sheet.unsolved[row, column] = formula
        elif row < len(sheet.rows) and column < len(sheet.rows[row]):
            sheet.rows[row][column] = answer
