"""Files as they come: read by content, or refused in one sentence."""

import datetime as dt
import io
import zipfile
from pathlib import Path

import pytest
import xlsxwriter

from daibiao.lib.sheets import UnreadableFile, read, read_bytes
from daibiao.lib.sheets.detection import is_damaged

TABLE = "序号,姓名,备注\n1,李椿,无\n2,杜松,\n"


def workbook(path: Path) -> Path:
    """A book with every mark that a cell, a row, a sheet can carry."""
    with xlsxwriter.Workbook(str(path)) as writer:
        struck = writer.add_format({"font_strikeout": True})
        sheet = writer.add_worksheet("意见登记")
        sheet.write_row(0, 0, ["序号", "姓名", "人数"])
        sheet.write_row(1, 0, [1, "李椿", 3], struck)
        sheet.write_row(2, 0, [2, "杜松", 4])
        sheet.write_rich_string(3, 1, struck, "王五", "赵六")
        sheet.write(3, 2, 5)
        sheet.write_formula(4, 2, "=SUM(C2:C4)", None, "")
        sheet.write_comment(2, 2, "签到表实到6人")
        sheet.set_row(2, options={"hidden": True})
        sheet.merge_range(5, 0, 7, 0, "松坪村")
        writer.add_worksheet("旧表").hide()
    return path


def test_marks_of_cells_rows_and_sheets_are_found(tmp_path: Path) -> None:
    first, old = read(workbook(tmp_path / "a.xlsx"))
    assert {row for row, _ in first.struck} == {1}
    assert first.half_struck == {(3, 1): "赵六"}
    assert first.comments == {(2, 2): "签到表实到6人"}
    assert first.hidden_rows == {2}
    assert (5, 0, 7, 0) in first.merged
    assert old.hidden


def test_a_formula_without_result_is_worked_out(tmp_path: Path) -> None:
    assert read(workbook(tmp_path / "a.xlsx")).sheets[0].rows[4][2] == 12


@pytest.mark.parametrize("lines", [2, 11_000])
def test_table_keeps_its_position_at_any_length(tmp_path: Path, lines: int) -> None:
    with xlsxwriter.Workbook(str(tmp_path / "a.xlsx")) as writer:
        sheet = writer.add_worksheet()
        for at in range(lines):
            sheet.write_row(at + 1, 2, [at, "李椿"])
    rows = read(tmp_path / "a.xlsx").sheets[0].rows
    assert rows[:2] == [["", "", "", ""], ["", "", 0.0, "李椿"]]
    assert len(rows) == lines + 1


def test_file_extension_is_ignored(tmp_path: Path) -> None:
    renamed = workbook(tmp_path / "a.xlsx").rename(tmp_path / "a.csv")
    assert read(renamed).sheets[0].rows[1][1] == "李椿"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gb18030", "utf-16", "utf-16-le"])
@pytest.mark.parametrize("sign", [",", ";", "\t"])
def test_text_in_any_encoding_and_delimiter(encoding: str, sign: str) -> None:
    data = TABLE.replace(",", sign).encode(encoding)
    assert read_bytes(data).sheets[0].rows[1][:2] == ["1", "李椿"]


def test_a_table_of_ticks_in_gbk_is_text() -> None:
    data = ("姓名,1月,2月,3月,4月\n" + "李椿,√,×,△,√\n" * 30).encode("gbk")
    assert read_bytes(data).sheets[0].rows[1] == ["李椿", "√", "×", "△", "√"]


def test_a_cell_of_nothing_but_spaces_is_empty() -> None:
    text = "姓名,村, 性别\n 王一, ,　\n , \xa0 ,    \n"
    assert read_bytes(text.encode()).sheets[0].rows == [["姓名", "村", " 性别"], [" 王一", "", ""]]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "gb18030", "utf-16"])
def test_text_cut_inside_a_character_is_refused(encoding: str) -> None:
    with pytest.raises(UnreadableFile, match="不完整"):
        read_bytes(f"{TABLE}3,王一,住院".encode(encoding)[:-1])


@pytest.mark.parametrize("encoding", ["utf-8", "gb18030"])
def test_a_bad_byte_is_refused(encoding: str) -> None:
    with pytest.raises(UnreadableFile, match="认不出的字"):
        read_bytes(TABLE.encode(encoding).replace(b"1", b"1\xff"))


@pytest.mark.parametrize(
    ("data", "last_row"),
    [
        (TABLE.encode("gb18030").replace(b"2", b"2\xff"), ["2\ufffd", "杜松", ""]),
        (f"{TABLE}3,王一,住院".encode()[:-1], ["3", "王一", "住\ufffd"]),
        (f'{TABLE}3,王一,"住院'.encode(), ["3", "王一", "住院\n\n"]),
    ],
    ids=["bad byte", "cut", "open quote"],
)
def test_a_stored_table_is_read_despite_its_damage(data: bytes, last_row: list[str]) -> None:
    assert is_damaged(data)
    assert read_bytes(data, allow_damage=True).sheets[0].rows[-1] == last_row


@pytest.mark.parametrize("first", ["BM", "MZ", "ID"])
def test_a_heading_that_starts_like_another_format_is_text(first: str) -> None:
    assert read_bytes(f"{first};姓名\n1;李椿\n".encode()).sheets[0].rows[1] == ["1", "李椿"]


@pytest.mark.parametrize("encoding", ["utf-8", "gb18030"])
def test_the_first_chinese_word_may_come_late(encoding: str) -> None:
    data = ("a,b\n" + f"{'1' * 1000},2\n" * 300 + "李椿,杜松\n").encode(encoding)
    assert read_bytes(data).sheets[0].rows[-1] == ["李椿", "杜松"]


@pytest.mark.parametrize("rest", ["", "\n2,杜松,\n", '\n2,杜松,"外出,务工"\n'])
def test_an_open_quote_is_refused_with_its_row(rest: str) -> None:
    with pytest.raises(UnreadableFile, match="第 2 行有一个引号"):
        read_bytes(f'序号,姓名,备注\n1,李椿,"无{rest}'.encode())


def test_quotes_that_a_file_did_not_double_are_kept() -> None:
    (sheet,) = read_bytes('日期,反映内容\n2025-04-09,"村口"便民桥"栏杆松动"\n'.encode())
    assert sheet.rows[1][1] == '村口"便民桥"栏杆松动'


def test_quotes_that_swallow_no_row_are_read() -> None:
    (sheet,) = read_bytes(f'{TABLE}3,6"水管,"一\n二"'.encode())
    assert sheet.rows[-1] == ["3", '6"水管', "一\n二"]


def test_displayed_text_is_recorded_where_it_differs_from_the_value(tmp_path: Path) -> None:
    path = tmp_path / "a.xlsx"
    with xlsxwriter.Workbook(str(path)) as writer:
        sheet = writer.add_worksheet()
        two = writer.add_format({"num_format": "0.00"})
        bare = writer.add_format({"num_format": 'm"月"d"日"'})
        whole = writer.add_format({"num_format": "yyyy-mm-dd"})
        sheet.write(0, 0, 1975.1, two)
        sheet.write(0, 1, 200 / 3, two)
        sheet.write_datetime(0, 2, dt.date(2024, 3, 5), bare)
        sheet.write_datetime(0, 3, dt.date(2024, 3, 5), whole)
        sheet.write_formula(0, 4, "=A9", None, "#REF!")
    (read_sheet,) = read(path)
    assert read_sheet.shown == {(0, 0): "1975.10", (0, 2): "3月5日"}
    assert read_sheet.rows[0][1] == 66.67
    assert read_sheet.rows[0][4] == "#REF!"


def test_endless_lines_and_thousands_of_columns_are_refused() -> None:
    target = io.BytesIO()
    with xlsxwriter.Workbook(target) as writer:
        writer.add_worksheet().write_row(0, 0, range(3000))
    for data in (b"a," * 600_000, b'a,b\n"' + b"x,y\n" * 100_000, target.getvalue()):
        with pytest.raises(UnreadableFile):
            read_bytes(data)


def _zip(**parts: bytes) -> bytes:
    target = io.BytesIO()
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data in parts.items():
            archive.writestr(name.replace("__", "/").replace("_xml", ".xml"), data)
    return target.getvalue()


ENCRYPTED = (
    b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"\0" * 600 + "EncryptedPackage".encode("utf-16-le")
)
REFUSED = {
    "空": b"",
    "空白": b"\n \n",
    "PDF": b"%PDF-1.7 ...",
    "图片": b"\x89PNG\r\n\x1a\n....",
    "密码": ENCRYPTED,
    "Word": _zip(word__document_xml=b"<w/>"),
    "损坏": b"PK\x03\x04 broken",
    "太大": _zip(xl__workbook_xml=b"<w/>", xl__worksheets__sheet1_xml=b"0" * 80_000_000),
    "不是": b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"\0" * 2000,
    "压缩包": _zip(readme_txt=b"x"),
    "文本": bytes(range(256)) * 20,
}


@pytest.mark.parametrize("word", REFUSED)
def test_non_workbook_is_refused_with_a_message(word: str) -> None:
    with pytest.raises(UnreadableFile) as refusal:
        read_bytes(REFUSED[word])
    assert str(refusal.value).endswith("。")


def test_a_truncated_workbook_is_damaged(tmp_path: Path) -> None:
    data = workbook(tmp_path / "a.xlsx").read_bytes()
    for length in (100, len(data) // 2, len(data) - 30):
        with pytest.raises(UnreadableFile):
            read_bytes(data[:length])


def test_missing_file_is_reported() -> None:
    with pytest.raises(UnreadableFile):
        read("nowhere.xlsx")


def test_oversized_text_table_is_refused_before_parsing() -> None:
    wide = "\n".join(",".join(f"栏{n}" for n in range(16_000)) for _ in range(2))
    with pytest.raises(UnreadableFile, match="有 16000 栏，最多 500 栏"):
        read_bytes(wide.encode())
    for endless in ("姓名," * 2_000_000, "话" * 2_000_000, '"' + "话\n" * 200_000):
        with pytest.raises(UnreadableFile, match="不像表格"):
            read_bytes(endless.encode())


def test_damaged_encryption_marker_is_reported() -> None:
    written = io.BytesIO()
    with xlsxwriter.Workbook(written) as writer:
        writer.add_worksheet().write(0, 0, "姓名")
    flags = 8  # bytes after the beginning of each entry of the zip's list
    raw = bytearray(written.getvalue())
    at = raw.find(b"PK\x01\x02")
    while at >= 0:
        raw[at + flags] |= 0x40
        at = raw.find(b"PK\x01\x02", at + 1)
    with pytest.raises(UnreadableFile, match="已损坏"):
        read_bytes(bytes(raw))
