"""Read Word 97 files (.doc, .wps): whole through LibreOffice, or else their plain text."""

import os
import re
import shutil
import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

from legacy_doc import extract_text

from daibiao.lib.processes import end_group, start_group
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.parsed_document import ParsedDocument

TIMEOUT_SECONDS = 60
NOTICE = (
    "旧版 Word 文件只读取了正文文字：图片、文本框、脚注、自动编号和表格的行列没有读取，"
    "修订中删去的文字可能还在。原来的版式不能保留。"
    "有这些内容的，或者要填回原表的，请用 Word 或 WPS 打开，另存为 .docx 后再试。"
)
_DAMAGED = "这个旧版 Word（.doc 或 .wps）文件读不了。请用 Word 或 WPS 打开，另存为 .docx 后再试。"
_NUMBER_CELLS = re.compile(r"(?:^| )\d+ \d[^。]* ")
# An uploaded file must not run macros or make the converter fetch what it links to.
_PROFILE = """<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Common/Security/Scripting">
<prop oor:name="DisableMacrosExecution"><value>true</value></prop>
<prop oor:name="BlockUntrustedRefererLinks"><value>true</value></prop>
</item></oor:items>"""


def find_converter() -> str | None:
    windows = Path(os.environ.get("PROGRAMFILES", "/")) / "LibreOffice" / "program"
    return shutil.which("soffice") or shutil.which("soffice", path=windows)


def convert_to_docx(data: bytes) -> bytes | None:
    """Return the file as .docx, or None if LibreOffice is missing or fails."""
    return _convert(data, "doc", "MS Word 97")


def convert_to_xlsx(data: bytes) -> bytes | None:
    """Return an .xls or .et file as .xlsx, or None if LibreOffice is missing or fails."""
    return _convert(data, "xls", "MS Excel 97")


def _convert(data: bytes, ending: str, import_filter: str) -> bytes | None:
    if not (converter := find_converter()):
        return None
    with TemporaryDirectory(ignore_cleanup_errors=True) as name:
        folder = Path(name)
        (folder / "user").mkdir()
        (folder / "user" / "registrymodifications.xcu").write_text(_PROFILE, "utf-8")
        (folder / f"paper.{ending}").write_bytes(data)
        command = [converter, f"-env:UserInstallation={folder.as_uri()}", "--headless"]
        command += [f"--infilter={import_filter}", "--convert-to", f"{ending}x", f"paper.{ending}"]
        try:
            launcher = start_group(command, cwd=folder)
            try:
                failed = launcher.wait(TIMEOUT_SECONDS)
            finally:
                end_group(launcher)  # soffice only starts the program that does the work
            return None if failed else (folder / f"paper.{ending}x").read_bytes()
        except OSError, subprocess.SubprocessError:
            return None


def read_plain_doc(data: bytes) -> ParsedDocument:
    """Return the body text, with a notice of what that leaves out. Raises UnreadableDocument."""
    try:
        lines = extract_text(data).text.split("\n")
    except Exception as error:  # a damaged file also raises struct and index errors
        raise UnreadableDocument(_DAMAGED) from error
    return ParsedDocument("".join(f"{_with_tabs(line)}\n" for line in lines), notice=NOTICE)


def _with_tabs(line: str) -> str:
    """The library gives a space for the end of a cell, and tidying would later remove that."""
    return line.replace(" ", "\t") if _NUMBER_CELLS.search(line) else line


def with_cells_apart(converted: ParsedDocument, data: bytes) -> ParsedDocument:
    """Return the plain text instead where LibreOffice has run the cells of a table together."""
    try:
        plain = read_plain_doc(data)
    except UnreadableDocument:
        return converted
    rows = (line.replace("\t", "") for line in plain.text.split("\n") if "\t" in line)
    return plain if any(row in converted.text for row in rows) else converted
