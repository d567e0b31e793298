"""Tables in Word, workbooks in archives, and workbooks with unusual inner paths."""

import io
import zipfile
from pathlib import Path

import docx
import pytest

from daibiao.lib.file_content import OLE_SIGNATURE
from daibiao.lib.sheets import NotAWorkbook, UnreadableFile, archives, read, read_bytes
from tests.support.shared_samples import SAMPLES

FORMS = SAMPLES / "registers" / "forms"


def zipped(files: dict[str, bytes]) -> bytes:
    target = io.BytesIO()
    with zipfile.ZipFile(target, "w") as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return target.getvalue()


def test_a_word_table_keeps_its_title_and_merged_cells(tmp_path: Path) -> None:
    document, path = docx.Document(), str(tmp_path / "a.docx")
    document.add_paragraph("走访记录")
    document.save(path)
    with pytest.raises(NotAWorkbook, match=r"没有表格.*记一次活动"):
        read(path)
    table = document.add_table(2, 3)
    table.cell(0, 0).merge(table.cell(1, 0)).text = "甲"
    table.cell(0, 1).merge(table.cell(0, 2)).text = "乙"
    table.cell(1, 2).text = "丙"
    document.save(path)
    (sheet,) = read(path)
    assert sheet.rows == [["走访记录", "", ""], ["甲", "乙", ""], ["", "", "丙"]]
    assert sheet.merged == [(1, 0, 2, 0), (1, 1, 1, 2)]


def test_doc_file_with_an_xls_stream_marker_in_its_text_is_still_word() -> None:
    with pytest.raises(NotAWorkbook, match="Word"):
        read_bytes(OLE_SIGNATURE + "WordDocument\0Book Antiqua".encode("utf-16-le"))


def test_names_in_gbk_are_decoded() -> None:
    assert "各村上报/青石村群众意见登记表.xlsx" in dict(
        archives.unpack(FORMS / "51-villages-in-a-zip.zip")
    )


@pytest.mark.parametrize(
    ("files", "reason"),
    [
        ({f"{n}.csv": b"a" for n in range(archives.MAX_FILES + 1)}, archives.TOO_LARGE),
        ({"b.zip": zipped({"c.zip": zipped({"d.csv": b"a"})})}, archives.TOO_DEEP),
    ],
    ids=["many", "deep"],
)
def test_an_archive_beyond_the_limits_is_refused(
    tmp_path: Path, files: dict[str, bytes], reason: str
) -> None:
    (tmp_path / "a.zip").write_bytes(zipped(files))
    with pytest.raises(UnreadableFile, match=reason):
        read(tmp_path / "a.zip")


@pytest.mark.parametrize(("old", "new"), [("/", "\\"), ("xl/", "book/"), ("xl/", "")])
def test_unusual_inner_paths_are_read(old: str, new: str) -> None:
    with zipfile.ZipFile(FORMS / "84-wages.xlsx") as archive:
        parts = {name.replace(old, new): archive.read(name) for name in archive.namelist()}
    if old == "xl/":
        parts = {name: part.replace(b"xl/", new.encode()) for name, part in parts.items()}
    assert read_bytes(zipped(parts)) == read(FORMS / "84-wages.xlsx")


def test_a_picture_in_a_cell_leaves_no_formula() -> None:
    (sheet,) = read(FORMS / "47-pictures-in-cells.xlsx")
    assert (len(sheet.pictures), "DISPIMG" in str(sheet)) == (5, False)
