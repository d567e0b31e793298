"""Where a sentence stands in its paper, as tables of cases. They need no database."""

import pytest

from daibiao.papers.reports.checking.mentions import MentionReader
from daibiao.papers.reports.checking.names import NameReader
from daibiao.papers.reports.checking.paper_layout import PaperLayout
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.drafts.sentences import DraftSentence, sentences_of

READER = MentionReader(NameReader([], [], []), 2025)
REVIEW, FAULTS, PLAN = (True, False), (False, False), (False, True)


def laid_out(*lines: str) -> tuple[PaperLayout, tuple[DraftSentence, ...]]:
    """A line that is not body text begins with its kind and a colon."""
    parts = (line.rpartition(":") for line in lines)
    draft = Draft(tuple(Paragraph(kind or BODY, (text,)) for kind, _, text in parts))
    return PaperLayout(draft), sentences_of(draft)


PAPERS = {
    "review, faults and plans": [
        ("title:青山镇人大2025年工作报告", REVIEW),
        ("heading1:一、主要工作", REVIEW),
        ("组织视察3次，为明年打下基础。", REVIEW),
        ("heading1:二、存在的问题", FAULTS),
        ("监督方式不够灵活，今后要改进。", FAULTS),
        ("heading1:三、下一步工作", PLAN),
        ("组织视察4次。", PLAN),
        ("heading2:（一）加强监督", PLAN),
        ("heading2:（二）办好建议", PLAN),
        ("去年没有办完的2件，要继续督办。", PLAN),
    ],
    "a table or an annex is no plan": [
        ("heading1:一、明年的主要任务", PLAN),
        ("row:视察\t3次", FAULTS),
        ("组织视察4次。", PLAN),
        ("annex:附件1", REVIEW),
        ("收到建议8件。", REVIEW),
    ],
    "a next step ends with its section": [
        ("heading2:（一）开展监督", REVIEW),
        ("下一步，将跟踪整改。", PLAN),
        ("heading2:（二）办理建议", REVIEW),
        ("收到建议8件。", REVIEW),
    ],
    "plans begin a numbering of their own": [
        ("heading2:（一）开展监督", REVIEW),
        ("各位代表，新的一年，我们要再接再厉。", PLAN),
        ("heading2:（一）加强学习", PLAN),
        ("heading2:（二）办好建议", PLAN),
    ],
    "plans are numbered in digits": [
        ("heading3:1.开展监督", REVIEW),
        ("明年，我们要再接再厉。", PLAN),
        ("heading3:1.加强学习", PLAN),
        ("heading2:（二）办好建议", PLAN),
    ],
    "a title does not open the plans": [
        ("title:下一步怎么干的2025年总结", REVIEW),
        ("组织视察3次。", REVIEW),
    ],
    "a whole plan may look back": [
        ("title:青山镇人大2026年工作要点", PLAN),
        ("去年组织视察3次。", FAULTS),
        ("组织视察4次。", PLAN),
        ("row:视察\t4次", PLAN),
    ],
}


@pytest.mark.parametrize("paper", PAPERS.values(), ids=PAPERS)
def test_the_part_of_each_line(paper: list[tuple[str, tuple[bool, bool]]]) -> None:
    lines = [line for line, _ in paper]
    layout, sentences = laid_out(*lines)
    parts = ((layout.is_review(one), layout.is_plan(one)) for one in sentences)
    assert [*zip(lines, parts, strict=True)] == paper


@pytest.mark.parametrize(
    ("line", "is_heading", "is_prose", "states_facts"),
    [
        ("title:2025年工作总结", True, False, True),
        ("heading1:一、主要工作", True, False, True),
        ("heading2:（一）开展监督。组织视察3次。", False, True, True),
        ("组织视察3次。", False, True, True),
        ("note:含县代表2名。", False, True, True),
        ("row:视察\t3次", False, False, True),
        ("issued_on:2026年1月5日", True, False, False),
        ("number:青人发〔2026〕1号", True, False, False),
    ],
)
def test_what_the_last_sentence_of_a_line_is(
    line: str, *, is_heading: bool, is_prose: bool, states_facts: bool
) -> None:
    layout, (*_, last) = laid_out("开头。", line)
    found = layout.is_heading(last), layout.is_prose(last), layout.states_facts(last)
    assert found == (is_heading, is_prose, states_facts)


def test_a_heading_holds_until_the_next_one() -> None:
    layout, sentences = laid_out(
        "开头。",
        "heading2:（一）监督。视察3次。调研2次。",
        "检查1次。",
        "heading2:（二）建议",
        "8件。",
    )
    above = [layout.heading_above(one) for one in sentences]
    assert above == ["", "", "", "", "（一）监督", "", "（二）建议"]


def test_a_table_is_one_block_and_a_paragraph_another() -> None:
    lines = "开头。", "如下。", "row:项目\t数", "row:视察\t3", "row:调研\t2", "结尾。"
    layout, sentences = laid_out(*lines)
    text = "\n".join(line.removeprefix("row:") for line in lines)
    blocks = [text[slice(*layout.block_of(one))] for one in sentences]
    assert blocks == ["开头。", "如下。", *["项目\t数\n视察\t3\n调研\t2"] * 3, "结尾。"]


@pytest.mark.parametrize(
    ("text", "is_own"),
    [
        ("重点做好五项工作。", True),
        ("下面报告三件事：", True),
        ("重点做好5项工作。", False),
        ("全年完成五项工作。", False),
        ("做好五项工作的验收。", False),
        ("做好3月工作。", False),
    ],
)
def test_a_number_that_announces_the_papers_own_parts(text: str, *, is_own: bool) -> None:
    layout, (sentence,) = laid_out(text)
    (mention,) = READER.read(text)
    assert layout.counts_own_parts(sentence, mention) is is_own
