"""A Word template comes back with its blanks filled, and with nothing else changed."""

import re
from dataclasses import replace
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.lib.word_changes import find_text_changes, follow_span
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.drafts.open_places import open_places
from daibiao.papers.reports.drafts.parsing import parse_file
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.export.file_plan import CannotCarry
from daibiao.papers.reports.export.own_file import fill_own_file, hidden_content_notice
from daibiao.papers.reports.tests.word_files import document_of
from daibiao.papers.reports.values import with_typed_number
from daibiao.text.documents.blanks import find_blank_cells
from daibiao.text.documents.reader import read
from daibiao.text.documents.word_cleaning import without_hidden_content
from daibiao.text.prose.quantities.blanks import find_name_blanks, with_whole_days
from daibiao.text.prose.quantities.slots import find_slots
from tests.support.word_templates import (
    UNDERLINE,
    canonical,
    package,
    run,
    schema_faults,
    templates,
)

SAMPLES = Path(__file__).parents[4] / "tests/samples"


def draft_in(file: bytes) -> Draft:
    upload = parse_file(file)
    return as_written(upload.document)


def cleaned(file: bytes) -> bytes:
    return without_hidden_content(file).package


def edited(draft: Draft, old: str, new: str) -> Draft:
    start = draft.text.index(old)
    return draft.changed(start, start + len(old), [new])


def paragraphs(*lines: str) -> bytes:
    return package("".join(f"<w:p>{run(line)}</w:p>" for line in lines))


@pytest.mark.slow
@given(templates())
def test_only_the_blanks_change_each_in_its_own_format(
    case: tuple[bytes, bytes, list[str]],
) -> None:
    template, expected, values = case
    draft = draft_in(template)
    for place, value in reversed([*zip(open_places(draft), values, strict=True)]):
        draft = draft.changed(place.start, place.end, [with_typed_number(place.text, value)])
    filled = fill_own_file(template, draft)
    assert canonical(filled) == canonical(cleaned(expected))
    assert not [*schema_faults(filled)]


@pytest.mark.slow
@given(templates())
def test_a_blank_that_is_not_filled_stays_as_it_was(case: tuple[bytes, bytes, list[str]]) -> None:
    assert fill_own_file(case[0], draft_in(case[0])) == cleaned(case[0])


@pytest.mark.slow
@pytest.mark.parametrize("name", ["plain", "body-in-a-layout-table", "tracked-changes"])
def test_every_number_of_a_past_report_can_be_renewed_in_its_file(name: str) -> None:
    file = (SAMPLES / f"documents/{name}.docx").read_bytes()
    draft = draft_in(file)
    for slot in reversed(find_slots(draft.text)):
        draft = draft.changed(slot.start, slot.end, [re.sub(r"\d+", "777", slot.text)])
    filled = fill_own_file(file, draft)
    assert "777" in draft.text
    assert draft_in(filled).text == draft.text
    assert canonical(filled, with_words=False) == canonical(cleaned(file), with_words=False)


def test_a_deleted_paragraph_goes() -> None:
    file = paragraphs("工作汇报", "全年开会XX次。", "这一段今年用不上了。", "请予审议。")
    draft = draft_in(file)
    shorter = fill_own_file(file, draft.spliced(2, 3, []))
    assert read(shorter) == "工作汇报\n全年开会XX次。\n请予审议。\n"


def test_an_added_paragraph_takes_the_format_of_its_kind() -> None:
    def body(words: str) -> str:
        return f'<w:p><w:pPr><w:jc w:val="both"/></w:pPr>{run(words, "<w:i/>")}</w:p>'

    def heading(words: str) -> str:
        return f"<w:p>{run(words, '<w:b/>')}</w:p>"

    first = heading("工作汇报") + heading("一、会议") + body("全年开会三次。")
    draft = draft_in(package(first))
    more = [Paragraph("heading1", ("二、监督",)), Paragraph(BODY, ("另写的一段话。",))]
    filled = fill_own_file(package(first), draft.spliced(3, 3, more))
    assert canonical(filled) == canonical(
        package(first + heading("二、监督") + body("另写的一段话。"))
    )


def test_a_moved_paragraph_keeps_its_own_runs() -> None:
    def file(words: str, *order: int) -> bytes:
        own = run("一是开好会议。", "<w:b/>") + run(words)
        parts = [run("工作汇报"), own, run("二是加强监督，组织视察。"), run("请予审议。")]
        return package("".join(f"<w:p>{parts[index]}</w:p>" for index in order))

    draft = edited(draft_in(file("全年开会XX次。", 0, 1, 2, 3)), "XX", "3")
    moved = Draft(tuple(draft.paragraphs[index] for index in (0, 2, 3, 1)))
    filled = fill_own_file(file("全年开会XX次。", 0, 1, 2, 3), moved)
    assert canonical(filled) == canonical(file("全年开会3次。", 0, 2, 3, 1))


def test_an_added_paragraph_gets_no_automatic_number() -> None:
    document, file = document_of("工作汇报"), BytesIO()
    document.add_paragraph("全年开会三次。", style="List Number")
    document.save(file)
    draft = draft_in(file.getvalue())
    added = replace(draft.paragraphs[1], pieces=("另写的一段话。",))
    filled = fill_own_file(file.getvalue(), draft.spliced(2, 2, [added]))
    assert read(filled).endswith("1.全年开会三次。\n另写的一段话。\n")
    assert not [*schema_faults(filled)]


def test_words_in_embedded_html_cannot_be_changed() -> None:
    file = (SAMPLES / "documents/body-as-embedded-html.docx").read_bytes()
    draft = draft_in(file)
    with pytest.raises(CannotCarry):
        fill_own_file(file, edited(draft, find_slots(draft.text)[-1].text, "777次"))


def test_a_blank_behind_an_automatic_number_is_filled() -> None:
    document, file = document_of("工作汇报"), BytesIO()
    document.add_paragraph("XX名代表参加。", style="List Number")
    document.save(file)
    draft = edited(draft_in(file.getvalue()), "XX", "52")
    assert read(fill_own_file(file.getvalue(), draft)).endswith("1.52名代表参加。\n")


def test_a_number_on_a_line_is_renewed_between_its_spaces() -> None:
    words = run("全年开会") + run("  12  ", UNDERLINE) + run("次。")
    file = package(f"<w:p>{words}</w:p>")
    assert read(fill_own_file(file, edited(draft_in(file), "12次", "9次"))) == "全年开会  9  次。\n"


@pytest.mark.parametrize(
    ("text", "blanks"),
    [
        ("全镇    名人大代表编为    个代表小组。", ["    名", "    个"]),
        ("入户走访  户次，组织　名代表述职。", ["  户次", "　名"]),
        ("全镇 名人大代表参加，接待群众　　余人次。", [" 名", "　　余人次"]),
        ("代表人数：   名   其中妇女：  名", ["   名", "  名"]),
        ("开会【XX】次，收到建议（XX）件，【XX】镇。", ["【XX】次", "（XX）件", "【XX】"]),
        ("填报日期：　　年　月　日", ["　　", "　月　日"]),
        ("镇人大主席　　张三，主持会议。", []),
        ("一、加强学习　　人大代表参加培训，项目进展顺利。", []),
        ("姓　　名　　性　　别", []),
        ("出席的有五十二 名代表，镇 人大主席主持。", []),
    ],
)
def test_a_gap_is_a_blank_where_a_number_or_a_day_belongs(text: str, blanks: list[str]) -> None:
    found = [slot.text for slot in find_slots(text) if slot.is_placeholder]
    assert found + [one.text for one in with_whole_days(text, find_name_blanks(text))] == blanks


@pytest.mark.parametrize(
    ("table", "blanks"),
    [
        ("村|次数|备注/东岭村||/||", [(1, 1)]),
        ("|去年|今年/会议|3|", [(1, 2)]),
        ("姓名||性别|/职务||电话|", [(0, 1), (0, 3), (1, 1), (1, 3)]),
        ("类别|项目|数量/监督|视察|2/|调研|3", []),
        ("名称|数量/|/|", [(1, 0), (1, 1)]),
        ("抄送：县人大|", []),
    ],
)
def test_an_empty_cell_is_a_blank_where_an_entry_is_due(
    table: str, blanks: list[tuple[int, int]]
) -> None:
    assert [*find_blank_cells([row.split("|") for row in table.split("/")])] == blanks


def test_the_empty_cells_of_a_plain_text_are_blanks_too() -> None:
    text = "情况表\n村\t次数\t人次\n东岭村\t\t\n"
    assert parse_file(text.encode()).text.endswith("东岭村\t__\t__\n")


_texts = st.lists(st.text("甲乙12X\t ，", max_size=8), max_size=5).map("\n".join)


@given(_texts, _texts)
def test_the_changes_turn_one_text_into_the_other(old: str, new: str) -> None:
    changes, text = [*find_text_changes(old, new)], old + "\n"
    for change in reversed(changes):
        text = (
            text[: change.start]
            + (new + "\n")[change.new_start : change.new_end]
            + text[change.end :]
        )
    assert text == new + "\n"
    for at, sign in enumerate(old):
        if not any(change.start <= at < change.end for change in changes):
            assert (new + "\n")[slice(*follow_span(at, at + 1, changes))] == sign


def test_a_filled_copy_has_no_hidden_text_or_deletion_and_the_clerk_is_told() -> None:
    hidden = "<w:r><w:rPr><w:vanish/></w:rPr><w:t>低保户孙有才患癌</w:t></w:r>"
    deleted = '<w:del w:id="9" w:author="王秘书"><w:r><w:delText>周满仓</w:delText></w:r></w:del>'
    file = package(f"<w:p>{run('我参加视察调研XX次。')}{hidden}{deleted}</w:p>")
    filled = fill_own_file(file, edited(draft_in(file), "XX次", "3次"))
    with ZipFile(BytesIO(filled)) as archive:
        parts = "".join(archive.read(name).decode(errors="ignore") for name in archive.namelist())
    assert [words for words in ("孙有才", "周满仓", "王秘书") if words in parts] == []
    assert "视察调研3次" in parse_file(filled).text
    assert "修订记录、隐藏文字" in hidden_content_notice(file)
