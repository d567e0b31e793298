"""Words are replaced in somebody's Word file in the format of their place, and nothing else is."""

from typing import Any

import pytest

from daibiao.text.documents.blanks import Source, find_blank_cells, mark_empty_cells, mark_gaps
from daibiao.text.documents.file_changes import NotFillable, ReadsOtherwise, Replacement
from daibiao.text.documents.parsed_document import document_from_lines
from daibiao.text.documents.reader_docx import docx_lines
from daibiao.text.documents.word_filling import replace_words
from tests.support.word_templates import UNDERLINE, canonical, package, parts_of, run

BOLD, YELLOW = "<w:b/>", '<w:highlight w:val="yellow"/>'


def paragraph(*runs: str) -> str:
    return f"<w:p>{''.join(runs)}</w:p>"


def table(*rows: tuple[str, ...]) -> str:
    cells = ("".join(f"<w:tc>{cell}</w:tc>" for cell in row) for row in rows)
    return f"<w:tbl>{''.join(f'<w:tr>{row}</w:tr>' for row in cells)}</w:tbl>"


def plain(words: str) -> str:
    return paragraph(run(words))


def replaced(body: str, old: str, new: str, **how: Any) -> bytes:
    """A | in `old` marks a place to insert at."""
    file = package(body)
    text = document_from_lines(*docx_lines(file, with_blanks=True)).text
    before, is_insertion, after = old.partition("|")
    start = text.index(before + after) + len(before) * bool(is_insertion)
    end = start if is_insertion else start + len(old)
    return replace_words(file, [Replacement(start, end, new, **how)])


def body_of(file: bytes) -> str:
    return parts_of(file)["word/document.xml"].decode().partition("<w:body>")[2]


@pytest.mark.parametrize(
    ("given", "old", "new", "expected"),
    [
        ([run("共X", BOLD), run("X件")], "XX", "12", [run("共12", BOLD), run("件")]),
        ([run("共XX件")], "XX", "", [run("共件")]),
        ([run("共XX件")], "XX", "1\x002", [run("共12件")]),
        ([run("共", BOLD), run("件")], "共|件", "5", [run("共5", BOLD), run("件")]),
        ([run("件", BOLD), run("。")], "|件", "5", [run("5件", BOLD), run("。")]),
        ([run("共5件")], "件|", "。", [run("共5件。")]),
        (
            [run("共"), run("   ", UNDERLINE), run("件")],
            "共___",
            "有5",
            [run(""), run("有5", UNDERLINE), run("件")],
        ),
        (
            [run("共"), run("   ", UNDERLINE), run("件")],
            "___",
            "",
            [run("共"), run("   ", UNDERLINE), run("件")],
        ),
    ],
)
def test_new_words_take_the_format_of_their_place(
    given: list[str], old: str, new: str, expected: list[str]
) -> None:
    filled = replaced(plain("标题") + paragraph(*given), old, new)
    assert canonical(filled) == canonical(package(plain("标题") + paragraph(*expected)))


@pytest.mark.parametrize(
    ("style", "highlighted"),
    [
        ("", YELLOW),
        (BOLD + UNDERLINE, BOLD + YELLOW + UNDERLINE),
        (f'{BOLD}<w:highlight w:val="green"/><w:oMath/>', f"{BOLD}{YELLOW}<w:oMath/>"),
    ],
)
def test_highlighted_words_get_a_run_of_their_own(style: str, highlighted: str) -> None:
    filled = replaced(paragraph(run("共9件", style)), "9", "XX", is_highlighted=True)
    runs = run("共", style), run("XX", highlighted), run("件", style)
    assert canonical(filled) == canonical(package(paragraph(*runs)))


@pytest.mark.parametrize("revision", ["", "<w:ins/>", "<w:rPrChange/>"])
def test_an_empty_cell_is_filled_in_the_format_of_its_paragraph_mark(revision: str) -> None:
    def form(*runs: str) -> str:
        cell = paragraph(f"<w:pPr><w:rPr>{BOLD}{revision}</w:rPr></w:pPr>", *runs)
        return table((plain("村"), plain("次数")), (plain("柳湾村"), cell))

    assert canonical(replaced(form(), "__", "3")) == canonical(package(form(run("3", BOLD))))


def test_a_content_control_forgets_its_prompt_and_its_bound_value() -> None:
    def control(settings: str, words: str) -> str:
        content = f"<w:sdtContent>{run(words)}</w:sdtContent>"
        return paragraph(f"<w:sdt><w:sdtPr><w:text/>{settings}</w:sdtPr>{content}</w:sdt>")

    filled = replaced(control("<w:showingPlcHdr/><w:dataBinding/>", "XX"), "XX", "3")
    assert canonical(filled) == canonical(package(control("", "3")))


def test_a_text_box_is_filled_for_older_programs_too() -> None:
    def box(words: str) -> str:
        content = f"<v:textbox><w:txbxContent>{plain(words)}</w:txbxContent></v:textbox>"
        shape = f"<w:pict><v:shape>{content}</v:shape></w:pict>"
        both = f'<mc:Choice Requires="v">{shape}</mc:Choice><mc:Fallback>{shape}</mc:Fallback>'
        return paragraph(f"<w:r><mc:AlternateContent>{both}</mc:AlternateContent></w:r>")

    assert canonical(replaced(box("共XX件"), "XX", "3")) == canonical(package(box("共3件")))


@pytest.mark.parametrize(
    ("anchor", "paragraphs"),
    [
        ("", 1),
        ("<w:pPr><w:sectPr/></w:pPr>", 2),
        *((f"<w:{name}/>", 2) for name in ("bookmarkStart", "bookmarkEnd")),
        *((f"<w:{name}/>", 2) for name in ("commentRangeStart", "commentRangeEnd")),
        *((f"<w:r><w:{name}/></w:r>", 2) for name in ("drawing", "pict", "object", "fldChar")),
    ],
)
def test_a_deleted_paragraph_stays_empty_if_it_anchors_something(
    anchor: str, paragraphs: int
) -> None:
    given = plain("留下") + paragraph(anchor, run("删去"))
    body = body_of(replaced(given, "删去", "", drops_line=True))
    assert (body.count("<w:p>"), "删去" in body) == (paragraphs, False)


def test_a_deleted_row_goes_with_its_cells() -> None:
    kept, gone = (plain("村"), plain("次数")), (plain("柳湾村"), plain("3"))
    filled = replaced(table(kept, gone), "柳湾村\t3", "", drops_line=True)
    assert canonical(filled) == canonical(package(table(kept)))


def test_a_row_of_which_one_cell_is_deleted_keeps_its_other_words() -> None:
    def form(words: str) -> str:
        return table((plain("村"), plain("情况")), (plain("柳湾村"), plain("甲") + plain(words)))

    assert canonical(replaced(form("乙"), "乙", "", drops_line=True)) == canonical(
        package(form(""))
    )


def test_a_changed_part_begins_as_word_writes_it() -> None:
    part = parts_of(replaced(plain("XX"), "XX", "3"))["word/document.xml"]
    assert part.startswith(b"<?xml version='1.0' encoding='UTF-8' standalone='yes'?>")


def test_spaces_at_the_edge_of_new_words_are_preserved() -> None:
    filled = replaced("<w:p><w:r><w:t>XX</w:t></w:r></w:p>", "XX", "3 ")
    assert '<w:t xml:space="preserve">3 </w:t>' in body_of(filled)


def test_words_go_into_an_empty_cell_by_its_column() -> None:
    def form(cell: str) -> str:
        return table((plain("村"), plain("备注"), plain("次数")), (plain("甲"), cell, plain("3")))

    filled = replaced(form("<w:p/>"), "甲\t|\t3", "无", column=1)
    assert canonical(filled) == canonical(package(form("<w:p><w:r><w:t>无</w:t></w:r></w:p>")))
    with pytest.raises(NotFillable):
        replaced(form("<w:p/>"), "甲\t|\t3", "无", column=3)


def test_words_that_the_file_would_hide_are_refused_by_their_cell() -> None:
    hidden = paragraph("<w:pPr><w:rPr><w:vanish/></w:rPr></w:pPr>")
    with pytest.raises(ReadsOtherwise, match="“柳湾村”一行的第2格"):
        replaced(table((plain("村"), plain("次数")), (plain("柳湾村"), hidden)), "__", "3")


@pytest.mark.parametrize(
    ("texts", "on_a_line", "off_a_line"),
    [
        ([" "], "__", " "),
        (["   ", "　"], "_____", "   　"),
        ([" " * 9], "_" * 8, " " * 9),
        ([" ", "\n"], " \n", " \n"),
        ([" 1", "2.5 "], "12.5", " 12.5 "),
        ([" XX "], "XX", " XX "),
        ([" 周", "林 "], " 周林 ", " 周林 "),
    ],
)
def test_spaces_on_a_line_are_a_gap(texts: list[str], on_a_line: str, off_a_line: str) -> None:
    def read(**where: bool) -> str:
        return "".join(mark_gaps([Source(None, text, **where) for text in texts]))

    assert (read(is_underlined=True), read(is_in_field=True)) == (on_a_line, on_a_line)
    assert read() == off_a_line


@pytest.mark.parametrize(
    ("rows", "blanks"),
    [
        # A spare row is to be filled below headings, but not below an entry.
        ("村|接待|</<|次|人/||", [(2, 0), (2, 1), (2, 2)]),
        ("村|次|人/甲|乙|丙/||", []),
        ("村|接待|</甲|1|2/||", []),
        ("姓名|/建议|结果/|", [(0, 1), (2, 0), (2, 1)]),
        ("姓名||性别|/序号|建议|时间|结果/1|||", [(0, 1), (0, 3), (2, 1), (2, 2), (2, 3)]),
        ("村|次/一、东片/|", [(2, 0), (2, 1)]),
        ("村|接待|</甲||", [(1, 1), (1, 2)]),
        ("村|说 明/甲|", []),
        ("姓名||性别|", [(0, 1), (0, 3)]),
        ("村|次/甲|1|", [(1, 2)]),
    ],
)
def test_empty_cells_below_merged_headings(rows: str, blanks: list[tuple[int, int]]) -> None:
    cells = [[None if cell == "<" else cell for cell in row.split("|")] for row in rows.split("/")]
    assert [*find_blank_cells(cells)] == blanks


@pytest.mark.parametrize(
    ("text", "marked"),
    [
        ("表/村|次|人/甲|/完", "表/村|次|人/甲|__|__/完"),
        ("村|次|人/甲|1", "村|次|人/甲|1"),
        ("村|次/甲|1|", "村|次/甲|1|"),
        ("落款||日期/甲||", "落款||日期/甲||"),
    ],
)
def test_empty_cells_of_a_plain_text(text: str, marked: str) -> None:
    tabs = str.maketrans("|/", "\t\n")
    assert mark_empty_cells(text.translate(tabs)) == marked.translate(tabs)
