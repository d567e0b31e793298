"""Choose a file's reader by its leading bytes."""

from collections import deque
from itertools import chain
from pathlib import Path

from daibiao.lib.file_content import (
    ARCHIVES,
    GIF,
    OLE_SIGNATURE,
    PDF,
    RTF,
    ZIP_SIGNATURES,
    detect_media_type,
)
from daibiao.lib.sheets import archives, ocr, text_files, xls, zipped
from daibiao.lib.sheets.model import NotAWorkbook, Sheet, UnreadableFile, Workbook

MAX_FILE_BYTES = 300 * 1024 * 1024
MAX_COLUMNS = 500
BARE_XLS_SIGNATURES = (b"\x09\x08", b"\x09\x04")  # written by old systems, without a container
UNSUPPORTED_FORMATS = {
    PDF: "这是 PDF 文件，不是表格。请用 WPS 打开，另存为 Word 或 Excel 文件后再导入。",
    RTF: "这是 Word 文档（RTF），不是表格。请把表格另存为 .xlsx 后导入。",
    GIF: "这是图片，不是表格。请用原来的 Excel 或 WPS 表格导入。",
    **dict.fromkeys(ARCHIVES, "这是压缩包。请先解压，再导入里面的表格。"),
}


def read(path: str | Path, called: str = "") -> Workbook:
    """Return the workbook in a file. Raises UnreadableFile.

    `called` is the original name of an upload that is stored under another.
    """
    path = Path(path)
    try:
        size = path.stat().st_size
        if size > MAX_FILE_BYTES:
            raise UnreadableFile("文件超过 300 MB，太大了。请拆成几个文件后再导入。")
        data = path.read_bytes()
    except OSError as error:
        raise UnreadableFile(f"打不开文件：{error.strerror or '读取失败'}。") from error
    if archives.is_archive(path):
        deque(archives.unpack(path), maxlen=0)  # raises if the archive cannot be unpacked
    return read_bytes(data, name=Path(called).stem or path.stem)


def read_bytes(data: bytes, *, name: str = "表", allow_damage: bool = False) -> Workbook:
    """Read a file's content; ``name`` serves only as the sheet name of a .csv.

    ``allow_damage`` returns the readable part of a damaged text table instead of refusing it.
    It is for stored files, since earlier releases accepted such tables.
    """
    if not data.strip(b"\x00 \r\n\t"):
        raise UnreadableFile("文件是空的，里面没有任何内容。请检查是否选错了文件。")
    workbook = _read(data, name, allow_damage=allow_damage)
    if workbook.damage and not allow_damage:
        raise UnreadableFile(workbook.damage)
    for sheet in workbook.sheets:
        _check_column_count(sheet)
        _clear_placeholders(sheet)
    return workbook


def is_damaged(data: bytes) -> bool:
    """Return whether a stored file can no longer be imported. A photograph is not read again."""
    if detect_media_type(data) in ocr.PICTURES:
        return False
    try:
        read_bytes(data)
    except UnreadableFile:
        return True
    return False


def _clear_placeholders(sheet: Sheet) -> None:
    """Empty the cells that hold only white space, or the formula of a WPS picture."""
    for spot in [spot for spot, formula in sheet.unsolved.items() if "DISPIMG(" in formula]:
        del sheet.unsolved[spot]
        sheet.pictures.add(spot)
    texts = (cell for cell in set(chain.from_iterable(sheet.rows)) if type(cell) is str)
    found = {text for text in texts if text.isspace() or 'DISPIMG("' in text}
    if not found:
        return
    for at, row in enumerate(sheet.rows):
        for column, cell in enumerate(row):
            if cell in found:
                row[column] = ""
                if not cell.isspace():
                    sheet.pictures.add((at, column))


def _check_column_count(sheet: Sheet) -> None:
    """Raise UnreadableFile if the first over-wide row has more than MAX_COLUMNS values."""
    wide = next((row for row in sheet.rows if len(row) > MAX_COLUMNS), ())
    used = sum(cell not in {"", None} for cell in wide)
    if used > MAX_COLUMNS:
        raise UnreadableFile(
            f"表“{sheet.name}”有 {used} 栏，最多 {MAX_COLUMNS} 栏。"
            "请检查行和列是不是颠倒了，或者拆成几张表再导入。"
        )


def _read(data: bytes, name: str, *, allow_damage: bool) -> Workbook:
    if data.startswith((OLE_SIGNATURE, *BARE_XLS_SIGNATURES)):
        return xls.read(data)
    if data.startswith(ZIP_SIGNATURES):
        return zipped.read(data)
    media_type = detect_media_type(data)
    if media_type in ocr.PICTURES:
        return ocr.read(data, name)
    if media_type in UNSUPPORTED_FORMATS:
        raise NotAWorkbook(UNSUPPORTED_FORMATS[media_type])
    return text_files.read(data, name, allow_damage=allow_damage)
