"""The public reads nothing of one household's illness, means or telephone."""

import pytest

from daibiao.papers.reports.writing.sheet.public_gate import PublicGate
from tests.support.builders import a_township

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
CLEARED = {
    "路不好走，我丈夫得了尿毒症，每周去县里三次。请修一修。": "路不好走，（略）。请修一修。",
    "请修一修，我电话138****5678，谢谢。": "请修一修，（略），谢谢。",
    "请修一修。我电话13812345678。": "请修一修。（略）。",
    "路面已填平。陈大柱透析往返由村里派车，其女陈小燕陪同。": "路面已填平。（略）。",
}
PRIVATE = (
    *("方便陈大柱透析的建议", "每周透析三次", "其女陈小燕陪同", "人均收入14910元", "年收入6200元"),
    *("欠债3万元", "双腿残疾", "双目失明", "患精神病", "看望残疾人马二狗", "慰问低保户杨某"),
    *("村民牛满仓家", "视察杨**家危房改造"),
)
PUBLIC = (
    *("关于提高住院报销比例的建议", "关于建设透析中心的建议", "保障残疾人权益", "慰问低保户12户"),
    *("村集体年收入20万元", "增加农民收入", "尤其女职工", "村民的家门口", "集中风险排查"),
    "视察农村危房改造",
)


def test_a_private_clause_goes_with_the_rest_of_its_sentence() -> None:
    gate = PublicGate(a_township())
    expected = CLEARED | dict.fromkeys(PRIVATE, "（略）") | {text: text for text in PUBLIC}
    for clear in (gate.clear, gate.clear_notice):
        assert {text: clear(text) for text in expected} == expected


def test_only_an_office_says_whom_to_call() -> None:
    gate, text = PublicGate(a_township()), "有事请打：0871-65123456。"
    assert (gate.clear(text), gate.clear_notice(text)) == ("有事请打：（略）。", text)
