"""HTML and Excel XML are read as Excel shows them, or refused."""

import pytest

from daibiao.lib.sheets import UnreadableFile, read_bytes

HTML = "<table><tr><td>姓名</td></tr><tr><td>李椿</td></tr></table>"
EXCEL_XML = (
    '<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"'
    ' xmlns:ss="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet ss:Name="名册"><Table>'
    '<Row><Cell ss:MergeAcross="1"><Data>姓名</Data></Cell><Cell><Data>备注</Data></Cell></Row>'
    "<Row><Cell><Data>李椿</Data></Cell></Row></Table></Worksheet></Workbook>"
)


def test_a_web_page_called_xls_is_read_as_its_table() -> None:
    page = (
        "<html><table><tr><td>序号</td><td>姓名</td></tr><tr><td>1</td><td>李椿</td></tr></table>"
    )
    assert read_bytes(page.encode()).sheets[0].rows == [["序号", "姓名"], ["1", "李椿"]]


def test_excel_xml_is_read_whole_or_refused() -> None:
    assert read_bytes(EXCEL_XML.encode()).sheets[0].rows == [["姓名", "", "备注"], ["李椿"]]
    for end in range(EXCEL_XML.index("<Table>"), len(EXCEL_XML)):
        with pytest.raises(UnreadableFile, match="不完整"):
            read_bytes(EXCEL_XML[:end].encode())


@pytest.mark.parametrize(
    "markup",
    [
        "<?xml",
        "<!doctype html>",
        EXCEL_XML.replace('MergeAcross="1"', 'MergeAcross="x"'),
        EXCEL_XML.replace("李椿", "&#xD800;"),
        EXCEL_XML.replace("李椿", "李<椿"),
        f"<table>{'<tr><td><font><div>李椿' * 3000}</table>",
    ],
    ids=["declaration", "doctype", "span", "surrogate", "tag", "depth"],
)
def test_damaged_markup_is_refused(markup: str) -> None:
    with pytest.raises(UnreadableFile, match="已损坏"):
        read_bytes(markup.encode())


def test_cells_that_span_rows_and_columns_keep_the_others_in_their_places() -> None:
    page = (
        "<table><tr><td rowspan=2>日期</td><td colspan=2>反映人</td><td rowspan=2>内容</td></tr>"
        "<tr><td>姓名</td><td>电话</td></tr>"
        "<tr><td>3月5日</td><td>王一</td><td>000</td><td>路坏了</td></tr></table>"
    )
    (sheet,) = read_bytes(page.encode())
    assert sheet.rows[:2] == [["日期", "反映人", "", "内容"], ["", "姓名", "电话"]]
    assert (0, 0, 1, 0) in sheet.merged


@pytest.mark.parametrize("before", ["", HTML], ids=["first table", "second table"])
def test_html_cut_inside_a_table_is_refused(before: str) -> None:
    for end in range(len("<table>"), len(HTML)):
        with pytest.raises(UnreadableFile, match="不完整"):
            read_bytes(f"{before}{HTML[:end]}".encode())


def test_a_whole_page_needs_no_end_tags_in_its_table() -> None:
    (sheet,) = read_bytes("<HTML><TABLE><TR><TD>姓名<TR><TD>李椿</HTML>".encode())
    assert sheet.rows == [["姓名"], ["李椿"]]


@pytest.mark.parametrize("encoding", ["utf-8-sig", "gb18030", "utf-16"])
@pytest.mark.parametrize(
    "markup",
    [HTML, f"<style>td {{}}</style>{HTML}", EXCEL_XML, f"\n{EXCEL_XML}<html></html>"],
    ids=["html", "style first", "xml", "xml in a page"],
)
def test_markup_in_any_encoding(markup: str, encoding: str) -> None:
    assert read_bytes(markup.encode(encoding)).sheets[0].rows[1] == ["李椿"]


@pytest.mark.parametrize("encoding", ["GBK", "Big5", "UTF-16"])
def test_xml_in_a_declared_encoding(encoding: str) -> None:
    markup = EXCEL_XML.replace("?>", f' encoding="{encoding}"?>')
    assert read_bytes(markup.encode(encoding, "xmlcharrefreplace")).sheets[0].rows[1] == ["李椿"]


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        ("王一<br>李二", "王一\n李二"),
        ("<p>3</p> <p>5</p>", "3\n5"),
        ("<b>王</b><!-- 7 -->一<script>go()</script>", "王一"),
    ],
)
def test_an_html_cell_has_the_lines_that_a_browser_shows(content: str, expected: str) -> None:
    assert read_bytes(HTML.replace("李椿", content).encode()).sheets[0].rows[1] == [expected]


def test_a_village_spanning_hundreds_of_rows_shifts_no_column() -> None:
    page = f"<table><tr><td rowspan=250>松坪村<td>王一{'<tr><td>李椿' * 249}</table>"
    (sheet,) = read_bytes(page.encode())
    assert sheet.rows[-1] == ["", "李椿"]
    assert sheet.merged == [(0, 0, 249, 0)]


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        ("A&B 公司&lt;&#10;&amp;lt;", "A&B 公司<\n&lt;"),
        ("路宽<3米&nbsp;", "路宽<3米"),
        ("<![CDATA[A&B<3]]>", "A&B<3"),
    ],
)
def test_unescaped_signs_in_xml_lose_no_text(content: str, expected: str) -> None:
    assert read_bytes(EXCEL_XML.replace("李椿", content).encode()).sheets[0].rows[1] == [expected]


def test_xml_keeps_positions_comments_merges_and_what_is_hidden() -> None:
    ending = (
        '<Row ss:Index="300" ss:Hidden="1"><Cell ss:Index="250" ss:MergeDown="1"><Data>4</Data>'
        "<Comment><Data>6</Data></Comment></Cell></Row></Table>"
        '<WorksheetOptions xmlns="urn:schemas-microsoft-com:office:excel">'
        "<Visible>SheetHidden</Visible></WorksheetOptions>"
    )
    (sheet,) = read_bytes(EXCEL_XML.replace("</Table>", ending).encode())
    assert sheet.rows[299][249] == "4"
    assert sheet.comments == {(299, 249): "6"}
    assert sheet.merged == [(0, 0, 0, 1), (299, 249, 300, 249)]
    assert sheet.hidden_rows == {299}
    assert sheet.hidden


@pytest.mark.parametrize(
    "markup",
    [
        EXCEL_XML.replace("<Row>", '<Row ss:Index="999999999">'),
        EXCEL_XML.replace("<Cell>", '<Cell ss:Index="999999999">'),
        EXCEL_XML.replace("<Cell>", '<Cell ss:MergeDown="999999999">'),
        f"<table>{'<tr><td rowspan=1000 colspan=1000>' * 1000}</table>",
    ],
    ids=["row", "column", "merge", "spans"],
)
def test_a_small_file_that_describes_a_huge_sheet_is_refused(markup: str) -> None:
    with pytest.raises(UnreadableFile, match="太大"):
        read_bytes(markup.encode())
