"""A count of which something is left out, in whichever words, is not the register's."""

from __future__ import annotations

import pytest

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.text.prose.quantities.slots import find_slots


@pytest.mark.parametrize(
    "sentence",
    [
        "全年接待选民296人次，电话来访的没有算在里面。",
        "全年接待选民296人次，还没算上门走访的。",
        "全年收到代表建议48件，尚未包括闭会期间的。",
        "全年收到代表建议48件，闭会期间的不在其内。",
        "抛开大会期间的不说，收到代表建议28件。",
        "全年组织代表视察4次（与邻镇合办的另算）。",
        "办结代表建议40件，这还没有把去年结转的算进去。",
        "排除重复反映的，收集群众意见210条。",
        "只算正式立案的，收到代表建议40件。",
        "收到代表建议40件（按并案后计）。",
        "接待选民296人次（线上）。",
        "收到代表建议48件（交通类）。",
        "上半年接待选民148人次（线上）。",
        "收到代表建议48件（含议案）。",
        "接待选民296人次，这是年初定下的目标。",
        "收到代表建议48件，都是提给县政府的。",
        "接待选民296人次。这只是一个站的数字。",
        "收到代表建议48件，正在抓紧办理。以上均为本届累计数。",
        "收到代表建议48件。\n注：统计至6月底。",
        "全年接待选民296人次，那是11月底的数字。",
        "接待选民296人次。这个数字只统计到10月。",
        "接待选民296人次，数据截至9月30日。",
        "接待选民296人次，这一数字是两年加起来的。",
        "接待选民296人次。这个数是各村自己报的。",
        "接待选民296人次，这是估计数。",
        "接待选民296人次。这个数不准。",
        "接待选民296人次【待核】，那是11月底的数字【去年的事，请核】。",
        "接待选民296人次。这个数是最初报的。",
        "接待选民296人次。这个数字是全年的目标。",
        "接待选民296人次。这个数字只反映了河西的情况。",
        "接待选民296人次。这些数字都是一个站的。",
        "接待选民296人次。这些数字，都是前三季度的。",
        "经筛选，收到代表建议38件。",
        "同类合并之后，收集群众意见120条。",
        "照此推算，全年收到代表建议48件。",
        "原先上报的是，全年接待选民296人次。",
        "化解矛盾纠纷85起，是司法所的成绩。",
        "化解矛盾纠纷18起。这是岭北代表小组今年交出的答卷。",
        "接待选民96人次——这是桥头联络站的成绩。",
        "召开主席团会议3次。以上是上半年的情况。",
        "闭会期间收到代表建议12件（交通类）。",
        "闭会期间收到代表建议12件（预计）。",
        "全年接待选民296人次。\n群众的事有人管了。\n（以上数据截至6月底）",
        "（本报告中的数据均为本届累计数）\n一、联系群众\n接待选民296人次。",
    ],
)
def test_qualified_count_stays_open_with_a_reason(sentence: str) -> None:
    (binding,) = bind(sentence, find_slots(sentence))
    assert binding.figure is None
    assert "未必是这个口径" in binding.why


@pytest.mark.parametrize(
    "sentence",
    [
        "接待选民296人次。这个数字背后，是代表们的脚步。",
        "接待选民296人次。这个数字，来之不易。",
        "接待选民296人次。这个数不多，但都是实的。",
        "接待选民296人次。这些数字，写满了代表的辛劳。",
        "接待选民296人次，这一数字比上半年翻了一番。",
        "接待选民296人次，数据截至12月31日。",
        "接待选民296人次。天冷了来的人少。这个数字只统计到10月。",
        "经统计，收集群众意见120条。",
        "代表们排除困难，全年接待选民296人次。",
        "全年接待选民296人次，人数不算少。",
        "全年接待选民296人次，未列入计划的事也照样办。",
        "全年收到代表建议48件（详见附件）。",
        "接待选民296人次（全年）。",
        "上半年接待选民148人次（上半年）。",
        "全年办结代表建议48件（含上年结转）。",
        "全年收到代表建议48件（均已答复）。",
        "全年接待选民296人次，这是上届以来最多的一年。",
        "全年接待选民296人次。以上数据统计至12月底。",
        "全年接待选民296人次。以上是本届主席团的工作，请审议。",
        "闭会期间收到代表建议12件（均已答复）。",
        "化解矛盾纠纷85起，这是代表们的功劳。",
        "化解矛盾纠纷85起。这是各代表小组交出的答卷。",
        "全镇接待选民296人次。这是代表之家交出的答卷。",
        "接待选民296人次。桥头联络站最忙，还修了一条路。这是桥头联络站的成绩。",
        "全年接待选民296人次。\n群众的事有人管了。\n（以上数据截至12月底）",
    ],
)
def test_non_limiting_qualifier_still_binds(sentence: str) -> None:
    (binding,) = bind(sentence, find_slots(sentence))
    assert binding.figure is not None


def test_standalone_note_applies_back_to_its_heading() -> None:
    text = (
        "一、联系群众\n全年接待选民296人次。\n"
        "二、办理建议\n收到代表建议48件。\n件件有人盯。\n注：以上数据截至6月底。\n"
        "三、调研视察\n全年组织代表视察4次。"
    )
    is_open = [binding.figure is None for binding in bind(text, find_slots(text))]
    assert is_open == [False, True, False]


def test_carried_over_count_is_not_bound() -> None:
    text = "化解矛盾纠纷85起，有5起是从去年带过来的。"
    figures = [binding.figure for binding in bind(text, find_slots(text))]
    assert figures == ["disputes.settled", None]


def test_joint_mediation_count_stays_open() -> None:
    text = "发挥代表人熟、地熟、情况熟的优势，会同司法所调处土地、赡养等纠纷37起，调解成功34起。"
    settled = bind(text, find_slots(text))[-1]
    assert (settled.figure, settled.why) == (None, "没有说清是代表参与的，还是全镇的")


def test_disputes_settled_with_another_office_stay_open() -> None:
    text = "会同司法所调处纠纷37起，调解成功34起。"
    assert [binding.figure for binding in bind(text, find_slots(text))] == [None, None]
