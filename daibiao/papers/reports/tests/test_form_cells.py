"""What each cell of a form is for, and that filling changes nothing outside the blanks."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.papers.reports.drafts.compose import RenewalOptions, compose, is_of_earlier_year
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.export.own_file import fill_own_file
from daibiao.papers.reports.reader.tables.column_sums import column_sums
from daibiao.papers.reports.reader.tables.form_cells import form_cells, kind_of
from daibiao.papers.reports.tests.values import wanted
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import Replacement
from daibiao.text.documents.reader import MAX_TEXT_CHARS, read
from daibiao.text.documents.word_comments import Annotation, add_comments
from daibiao.text.documents.word_filling import replace_words
from tests.support.word_templates import canonical, package, parts_of, run

ONLY_BLANKS = RenewalOptions(renews=False, is_own_file=True)
# What renewing or cleaning a text would change.
WRITTEN = (
    "全年召开主席团会议99次。",
    "请附300字以内的说明，一式2份。",
    "电子版在 http://rd.example.cn/tb 上传",
    "来源：县人大常委会办公室",
    "建议分<A>、<B>、<C>三类,详见附件",
    "联系电话：13900001234",
    "2019年3月，青山镇召开十八届人大五次会议。",
    "　　一、基本情况",
    "１２３",
)
CELLS = ("", " ", "姓名", "合计", "序号", "名称", "代表建议（件）", "1", "东岭村", "备注", "日期")


def tabbed(table: str) -> str:
    return table.replace("|", "\t").replace("/", "\n")


def paragraphs(lines: list[str]) -> bytes:
    return package("".join(f"<w:p>{run(line)}</w:p>" for line in ["情况汇报", *lines]))


def filled(file: bytes) -> bytes:
    upload = parse_file(file)
    composed = compose(upload.document, wanted("shimochuan"), job=ONLY_BLANKS)
    return fill_own_file(file, composed.draft)


@pytest.mark.parametrize(
    ("table", "names"),
    [
        ("姓名|__|性别|__/所在村|__|职务|__", ["姓名", "性别", "所在村", "职务"]),
        ("姓名|张三|性别|男/职务|__|特长|__", ["职务", "特长"]),
        ("姓名|张三|性别|男/职务|主席|联系电话|__", ["联系电话"]),
        ("姓名|性别|村|次数/张三|__|东岭村|__", ["张三 · 性别", "张三 · 东岭村 · 次数"]),
        ("代表||建议/总数|小组|件数/__|__|__", ["代表 · 总数", "代表 · 小组", "建议 · 件数"]),
        ("类别|项目|数量/监督|视察|2/|调研|__", ["监督 · 调研 · 数量"]),
        ("名称|次数|人数/东岭村|1|2/主席团意见|__|", ["主席团意见"]),
    ],
)
def test_a_blank_has_its_full_headings(table: str, names: list[str]) -> None:
    cells = (cell for section in form_cells(tabbed(table)) for cell in section)
    assert [cell.name for cell in cells if cell.is_blank] == names


@pytest.mark.parametrize(
    ("label", "kind"),
    [
        ("领衔代表", "text"),
        ("领衔代表（人）", "number"),
        ("入学时间", "date"),
        ("负责人", "text"),
        ("参加人数", "number"),
        ("收集意见", "number"),
        ("主席团意见", "text"),
    ],
)
def test_a_heading_says_what_goes_into_its_cell(label: str, kind: str) -> None:
    assert kind_of(label) == kind


@pytest.mark.parametrize(
    ("table", "sums"),
    [
        ("村|次数/甲|1/乙|2.5/合计|__", ["3.5"]),
        ("村|次数/合计|__/甲|1/其中：上半年|1/乙|2", ["3"]),
        ("序号|名称|次数/1|甲|4/2|__|__//合计||__", ["4"]),
        ("村|次数/甲|1/乙|__/合计|__", [""]),
        ("村|办结率|电话/甲|90|1/乙|80|2/合计|__|__", []),
    ],
)
def test_a_total_is_the_sum_of_its_column(table: str, sums: list[str]) -> None:
    assert [words for _, words in column_sums(tabbed(table))] == sums


@pytest.mark.parametrize(
    ("title", "is_earlier"),
    [
        ("2025年工作总结", True),
        ("2025年情况表", True),
        ("2026年工作总结", False),
        ("报名表", False),
    ],
)
def test_only_the_title_makes_a_paper_an_earlier_years(title: str, *, is_earlier: bool) -> None:
    assert is_of_earlier_year(f"{title}\n本办法自2019年起施行。", 2026) == is_earlier


@pytest.mark.slow
@given(st.lists(st.sampled_from(WRITTEN), max_size=6))
def test_a_file_without_blanks_comes_back_unchanged(lines: list[str]) -> None:
    file = paragraphs(lines)
    assert filled(file) == file


@pytest.mark.slow
@given(
    st.lists(st.sampled_from(WRITTEN), max_size=5), st.lists(st.sampled_from(WRITTEN), max_size=3)
)
def test_outside_its_blanks_any_file_comes_back_unchanged(
    above: list[str], below: list[str]
) -> None:
    def file(number: str) -> bytes:
        return paragraphs([*above, f"全镇共有人大代表{number}名。", *below])

    result = filled(file("XX"))
    number = read(result).partition("全镇共有人大代表")[2].partition("名")[0]
    assert number == "XX" or number.isdecimal()
    assert canonical(result) == canonical(file(number))


@st.composite
def _tables(draw: st.DrawFn) -> bytes:
    """Ragged rows, with merges that need not make sense."""
    merges = ("", "", "", "<w:vMerge/>", "<w:hMerge/>", '<w:gridSpan w:val="2"/>')
    cell = st.tuples(st.sampled_from(merges), st.sampled_from(CELLS)).map(
        lambda one: f"<w:tc><w:tcPr>{one[0]}</w:tcPr><w:p>{run(one[1])}</w:p></w:tc>"
    )
    rows = draw(st.lists(st.lists(cell, min_size=1, max_size=6), max_size=6))
    table = "".join(f"<w:tr>{''.join(row)}</w:tr>" for row in rows)
    return package(f"<w:p>{run('情况统计表')}</w:p><w:tbl>{table}</w:tbl><w:p/>")


@pytest.mark.slow
@given(_tables())
def test_any_table_is_read_and_keeps_its_cells_and_words(file: bytes) -> None:
    text = parse_file(file).text
    for cell in (one for section in form_cells(text) for one in section):
        assert text[cell.start : cell.end] == cell.text
    result = filled(file)
    assert canonical(result, with_words=False) == canonical(file, with_words=False)
    written = iter(read(result))
    assert all(sign in written for sign in "".join(read(file).split()))


def test_a_file_beyond_the_limit_is_refused_with_it() -> None:
    with pytest.raises(UnreadableDocument, match=f"最多{MAX_TEXT_CHARS}个"):
        parse_file(paragraphs(["空" * MAX_TEXT_CHARS]))


def test_a_text_form_field_is_a_blank() -> None:
    def mark(kind: str, data: str = "") -> str:
        return f'<w:r><w:fldChar w:fldCharType="{kind}">{data}</w:fldChar></w:r>'

    begin = mark("begin", "<w:ffData><w:textInput/></w:ffData>")
    field = begin + mark("separate") + run("\u2002" * 5) + mark("end")
    file = package(f"<w:p>{run('全镇共有人大代表')}{field}{run('名。')}</w:p>")
    assert parse_file(file).text.startswith("全镇共有人大代表_____名。")


def test_an_empty_row_that_an_older_draft_lacks_stays_in_the_file() -> None:
    rows = (f"<w:tr>{f'<w:tc><w:p>{run(words)}</w:p></w:tc>' * 2}</w:tr>" for words in ("次数", ""))
    file = package(f"<w:tbl>{''.join(rows)}</w:tbl>")
    start = parse_file(file).text.index("__")
    result = replace_words(file, [Replacement(start, start + 5, "", drops_line=True)])
    assert canonical(result) == canonical(file)


def test_a_comment_on_words_in_a_text_box_stands_at_the_box() -> None:
    box = f"<w:txbxContent><w:p>{run('共有代表57名。')}</w:p></w:txbxContent>"
    shape = f"<w:pict><v:shape><v:textbox>{box}</v:textbox></v:shape></w:pict>"
    file = package(f"<w:p><w:r>{shape}</w:r></w:p>")
    text = read(file)
    result = add_comments(file, text, [Annotation(text.index("57"), text.index("。"), "应为52名")])
    assert read(result) == text
    assert "文本框里的“57名”：应为52名" in parts_of(result)["word/comments.xml"].decode()
