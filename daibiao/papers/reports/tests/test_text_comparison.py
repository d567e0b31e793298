"""Whatever comes back replaces only its own parts. No database is needed."""

from pathlib import Path

import pytest

from daibiao.papers.reports.assistant.revisions.comparison import tie_to_conflicts
from daibiao.papers.reports.assistant.revisions.order import RevisionOrder, fingerprints_of
from daibiao.papers.reports.assistant.revisions.outline import parts_of
from daibiao.papers.reports.assistant.revisions.revised_paragraphs import apply_revisions, relink
from daibiao.papers.reports.assistant.revisions.text_comparison import (
    NotPlaced,
    compare_text,
    split_off_tables,
)
from daibiao.papers.reports.drafts.citation_marks import without_citations
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.writing.sheet.chat_remarks import LineVoice
from daibiao.papers.reports.writing.sheet.incoming import parse_lines
from daibiao.text.documents.outline import is_heading
from tests.support.shared_samples import SAMPLES

ANSWER = (Path(__file__).parents[4] / "examples/liuxi/model-answer.txt").read_text("utf-8").strip()
SPEECHES = {
    file.name.partition(".")[0]: file.read_text("utf-8")
    for file in sorted(SAMPLES.glob("speeches/*.answer.txt"))
}


def draft_of(text: str) -> Draft:
    return Draft(tuple(Paragraph(line.kind, (line.text,)) for line in parse_lines(text)))


DRAFT = draft_of(ANSWER)


def between(first: str, end: str) -> str:
    return DRAFT.text[DRAFT.text.index(first) : DRAFT.text.index(end)].strip()


SUPERVISION = between("（二）盯住", "（三）跟踪")
PROJECTS = between("（三）跟踪", "（四）密切")
LAST_TASK = between("（四）把自身", "各位代表，让我们")
SHORT_PROJECTS = (
    "（三）把民生实事盯到底\n代表票决的民生实事共4项，已完工3项。石桥村漫水桥还没有完工。"
)


def revised(text: str, draft: Draft = DRAFT, part: range | None = None) -> Draft:
    lines = parse_lines(split_off_tables(text, draft)[0])
    ticked = [change for change in compare_text(lines, draft, part).changes if change.is_ticked]
    return apply_revisions(draft, relink(draft, ticked))


def part_named(words: str) -> range:
    return next(part.paragraphs for part in parts_of(DRAFT) if words in part.name)


@pytest.mark.parametrize(
    "frame",
    [
        "{}",
        "{}［34］\n这样一来，代表姓名和具体事例都有了。",
        "一、主要工作回顾\n{}",
        "好的，下面是改好的第三部分：\n### {}\n要不要我再整理一份决议草案？",
        "……\n{}\n（其余部分不变）",
        DRAFT.text.replace(PROJECTS, "{}"),
        DRAFT.text.replace(PROJECTS, "{}").replace(SUPERVISION, "（此部分内容不变，略）"),
        DRAFT.text.replace(PROJECTS, "{}").replace(SUPERVISION.partition("\n")[2], "（略）"),
        DRAFT.text.replace(PROJECTS, "{}").replace(
            "\n" + SUPERVISION.partition("\n")[2], "（同原文）"
        ),
        DRAFT.text.replace(PROJECTS, "{}").replace(SUPERVISION, ""),
        DRAFT.title + "\n{}",
        "{}\n" + LAST_TASK,
        "{}\n" + between("二、存在", "三、2027"),
    ],
    ids=range(13),
)
def test_one_rewritten_part_changes_nothing_else(frame: str) -> None:
    assert revised(frame.format(SHORT_PROJECTS)).text == DRAFT.text.replace(
        PROJECTS, SHORT_PROJECTS
    )


def test_the_last_task_does_not_take_the_close_with_it() -> None:
    new = "（四）把自身建设抓得更紧\n6月举办代表履职培训。"
    assert revised(new).text == DRAFT.text.replace(LAST_TASK, new)


def test_a_paragraph_without_a_heading_finds_its_place() -> None:
    old = between("石桥村漫水桥还没有完工", "东岭村柑橘冷藏库列入")
    new = "石桥村漫水桥是刘德胜代表提的建议，因汛期偏长还没有完工。［34］"
    assert revised(new).text == DRAFT.text.replace(old, without_citations(new))


def test_two_parts_as_one_leave_no_second_copy() -> None:
    joined = SUPERVISION + "\n" + PROJECTS.partition("\n")[2]
    assert revised(joined).text == DRAFT.text.replace(f"{SUPERVISION}\n{PROJECTS}", joined)


def test_a_part_of_the_review_never_replaces_a_task_with_the_same_words() -> None:
    text = "一、主要工作回顾\n（五）把自身建设抓得更紧\n6月举办了代表履职培训。"
    assert LAST_TASK in revised(text).text


def test_a_new_part_follows_the_one_that_its_number_continues() -> None:
    new = "（六）做好换届准备\n摸清各选区的底数。"
    assert f"{new}\n各位代表，一年来" in revised(new).text


def test_unrelated_words_go_only_where_she_says() -> None:
    with pytest.raises(NotPlaced):
        revised("明天放假。")
    expected = DRAFT.text.replace(PROJECTS.partition("\n")[2], "明天放假。")
    assert revised("明天放假。", part=part_named("跟踪民生")).text == expected


def test_a_whole_answer_to_an_order_for_one_part_is_not_put_into_that_part() -> None:
    whole = DRAFT.text.replace(PROJECTS, SHORT_PROJECTS)
    assert revised(whole, part=part_named("跟踪民生")).text == whole


@pytest.mark.parametrize("name", SPEECHES)
def test_no_line_of_a_true_speech_is_taken_for_a_remark(name: str) -> None:
    assert [
        line.text for line in parse_lines(SPEECHES[name]) if line.voice is not LineVoice.PAPER
    ] == []


@pytest.mark.parametrize("close", ["请各位选民评议。", "以上报告，请予评议。"])
def test_the_close_of_a_deputys_report_is_part_of_it(close: str) -> None:
    lines = parse_lines(f"一、履职情况\n我提出建议2件。［3］\n{close}")
    assert [line.voice for line in lines] == [LineVoice.PAPER] * 3


def test_an_answer_in_two_messages_gives_the_whole_at_whichever_heading_it_is_cut() -> None:
    lines = [line for line in ANSWER.splitlines() if line]
    before = draft_of(SPEECHES["liuxi-presidium"])
    assert revised(ANSWER, before).text == DRAFT.text
    cuts = [n for n in range(len(lines) // 3, len(lines)) if is_heading(lines[n])]
    assert len(cuts) == 9
    for cut in cuts:
        first = revised("\n".join(lines[:cut]), before)
        assert revised("\n".join(["好的，接上文继续：", *lines[cut:]]), first).text == DRAFT.text


@pytest.mark.parametrize(
    "text",
    [
        f"{ANSWER}\n要不要我再整理一份决议草案？\n内容由AI生成，请注意甄别",
        f"{ANSWER}\n说明：\n1. 依据［12］没有写日期，未予采用。",
        f"{ANSWER}\n主席团的决议草案也可以一并起草。",
        ANSWER.replace("（三）跟踪", "好的，接上文继续：\n（三）跟踪"),
        ANSWER.replace("（三）跟踪", "篇幅所限，先到这里。\n（三）跟踪"),
        ANSWER.replace("督办代表建议\n", "督办代表建议（修改后）\n"),
        ANSWER.replace("［34］", "［34］（注：此句为新增，如不需要可删去。）"),
    ],
    ids=range(7),
)
def test_the_chats_own_lines_are_offered_unticked(text: str) -> None:
    changes = compare_text(parse_lines(text), DRAFT).changes
    assert changes
    assert all(change.is_afterword and not change.is_ticked for change in changes)


def test_an_ordered_part_is_found_again_after_paragraphs_were_added_above_it() -> None:
    part = part_named("跟踪民生")
    order = RevisionOrder(instruction="", seen=fingerprints_of(DRAFT), part=(part.start, part.stop))
    longer = DRAFT.spliced(6, 6, [Paragraph("body", ("新加的一段。",))])
    assert order.part_in(longer) == range(part.start + 1, part.stop + 1)


def test_a_paragraph_that_is_joined_to_a_conflict_is_not_deleted_alone() -> None:
    text = DRAFT.text.replace("\n东岭村柑橘冷藏库列入", "东岭村柑橘冷藏库列入").replace(
        "努力奋斗", "奋斗"
    )
    changes = compare_text(parse_lines(text), DRAFT).changes
    next(change for change in changes if change.text).is_conflict = True
    tie_to_conflicts(changes, DRAFT)
    assert [change.is_ticked for change in changes] == [False, False, True]
