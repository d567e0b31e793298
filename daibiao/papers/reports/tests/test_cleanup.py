"""Which debris renewal removes automatically, and which it only reports."""

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.papers.reports.tests.renewal_helpers import renew
from daibiao.papers.reports.uploads.renewing.cleanup import cleaning_edits
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.values import with_typed_number
from daibiao.text.proofreading.run import proofread

BEFORE, BEHIND = "代表们认真履职。", "主席团将继续努力。"


@pytest.mark.parametrize(
    "line",
    [
        "【推荐】公务员面试保过班火热招生中，点击咨询>>",
        "祖传秘方专治腰腿痛，货到付款，详询在线客服。",
        "加微信领取全套资料",
        "点击进入 免费注册",
    ],
)
def test_advertisement_line_is_removed_and_listed(line: str) -> None:
    composed = renew(f"{BEFORE}\n{line}\n{BEHIND}")
    assert composed.text.split() == [BEFORE, BEHIND]
    assert "injected_ad" in {finding.kind for finding in composed.findings}


def test_an_advertisement_in_brackets_is_cut_out_of_its_sentence() -> None:
    composed = renew("代表们认真履职（专业代写各类讲话稿，QQ：80012345），群众满意。")
    assert composed.text == "代表们认真履职，群众满意。"


@pytest.mark.parametrize(
    "line",
    [
        "代表们认真履职加微信abc123",
        "道路已经修通，专业代写公文加微信abc123，路灯也亮起来。",
        "大家都很满意，苗木批发量大包邮，详询客服。",
        "三、儿童减肥",
        "走访企业（含装修公司）。",
    ],
)
def test_suspected_ad_with_report_text_is_flagged_but_not_removed(line: str) -> None:
    composed = renew(f"{BEFORE}\n{line}\n{BEHIND}")
    assert line in composed.text.replace(MARK, "")
    assert "injected_ad" in {finding.kind for finding in composed.findings}


def test_tags_are_cut_out_and_the_garbage_beside_them_stays() -> None:
    assert renew("<p>代表们认真履职。&nbsp;</p>").text == "代表们认真履职。&nbsp;"


@pytest.mark.parametrize(
    ("passage", "left"),
    [
        ("大家都很满意，余下内容订阅后可见。", "大家都很满意，。"),
        ("大家提出以下内容付费可见许多问题。", "大家提出许多问题。"),
        ("今年，购买后解锁全文代表们很满意。", "今年，代表们很满意。"),
        ("▼ 点击展开全文，需支付3.9元 ▼如今，群众很满意。", "如今，群众很满意。"),
    ],
)
def test_removing_a_marker_keeps_its_sentence(passage: str, left: str) -> None:
    assert renew(passage).text == left


@pytest.mark.parametrize("line", ["本文地址已复制，快去发给好友吧", "台风教给我们的"])
def test_unusual_but_valid_line_is_not_removed(line: str) -> None:
    text = f"镇人大工作总结\n各位代表：\n代表视察3次。\n{BEFORE}\n{line}\n{BEHIND}\n请予审议。"
    findings = proofread(text)
    assert not [*cleaning_edits(findings, ())]


@pytest.mark.parametrize(
    "marker",
    ["当前位置：首页 > 基层动态 > 正文", "上一篇：我镇开展冬季防火演练", "猜你喜欢：值班守则"],
)
def test_marker_with_an_unclear_end_is_flagged_but_stays(marker: str) -> None:
    passage = f"{marker}大家都很满意，说这是好事。"
    composed = renew(passage)
    assert composed.text == passage
    assert "web_residue" in {finding.kind for finding in composed.findings}


def test_debris_line_is_reported_as_one_finding() -> None:
    line = "您的浏览器版本过低，请升级后访问"
    findings = proofread(f"{BEFORE}\n{line}\n{BEHIND}")
    assert [finding.quote for finding in findings] == [line]


def test_brackets_beside_a_marker_are_not_cut_out_with_it() -> None:
    assert "（含闭会期间代表所提）" in renew(f"{BEFORE}（含闭会期间代表所提）点击展开剩余内容").text


@pytest.mark.parametrize(
    ("passage", "left"),
    [
        ("代表走访群众**户次，化解矛盾纠纷**起。", "代表走访群众**户次，化解矛盾纠纷37起。"),
        ("修路**公里和装灯**余盏。", "修路**公里和装灯**余盏。"),
        ("**加强学习，提高能力**。", "加强学习，提高能力。"),
        ("看望了何**，又答复何**。", "看望了何**，又答复何**。"),
    ],
)
def test_asterisks_go_only_where_they_are_no_blank(passage: str, left: str) -> None:
    assert renew(passage).text.replace(MARK, "") == left


MARKS = st.sampled_from(["XX", "xx", "×××", "**", "***", "__", "□□", "（ ）"])
CLAUSES = st.tuples(
    st.sampled_from(["代表走访群众", "化解矛盾纠纷", "召开主席团会议", "征订报刊", "新修道路"]),
    MARKS,
    st.sampled_from(["", "余", "多"]),
    st.sampled_from(["户次", "起", "次", "份", "公里", "万元", "盏"]),
    st.sampled_from(["，", "、", "；", "。", "。\n", "并"]),
)


@pytest.mark.slow
@given(st.lists(CLAUSES, min_size=1, max_size=6))
def test_every_word_outside_the_blanks_is_in_the_filled_paper(
    clauses: list[tuple[str, ...]],
) -> None:
    template = "".join(map("".join, clauses)) + "群众满意。"
    blanked = (
        f"{words}(?:{re.escape(mark + more)}|[0-9.]+){unit}{pause}"
        for words, mark, more, unit, pause in clauses
    )
    assert re.fullmatch("".join(blanked) + "群众满意。", renew(template).text.replace(MARK, ""))


@pytest.mark.parametrize(
    ("blank", "typed", "filled"),
    [
        ("XX份", "60", "60份"),
        ("XX份", "六十", "六十份"),
        ("XX份", "60本", "60本"),
        ("XX多条", "60", "60多条"),
        ("XX多条", "60多", "60多条"),
        ("近XX人", "60", "近60人"),
        ("XX万元", "1.5万", "1.5万元"),
        ("XX余万元", "320万", "320余万元"),
        ("XX%以上", "93", "93%以上"),
        ("45人次", "60", "60人次"),
        ("  件", "8", "8件"),
        ("XXX", "东岭", "东岭"),
    ],
)
def test_a_typed_number_keeps_the_words_of_its_blank(blank: str, typed: str, filled: str) -> None:
    assert with_typed_number(blank, typed) == filled
