"""Whether a number's subject is the whole or a subset, from the passages in `led_in.tsv`."""

from __future__ import annotations

import pytest

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.text.prose.quantities.slots import find_slots


def bound(passage: str) -> tuple[Binding, ...]:
    text = "青山镇2024年人大工作汇报\n\n" + passage.replace("\\n", "\n")
    return bind(text, find_slots(text))


@pytest.mark.parametrize(
    ("passage", "words"),
    [
        ("三、关爱留守儿童\n（一）主要做法\n走访群众72户次。", "留守"),
        ("开通微信小程序，收集意见20条。", "微信"),
        ("开展“板凳夜话”活动。大家都爱来。收集意见20条。", "夜话"),
        ("镇商会建起了调解室。全年排查矛盾纠纷16起。", "商会"),
        ("居住在外岛的代表不畏风浪，全年走访群众41户次。", "居住在外岛的代表"),
        ("主席团深入调查，就此召开主席团会议2次。", "就此"),
        ("五、园区代表联络站运行情况\n全年接待选民45人次。", "园区代表联络站"),
        ("五、村级代表之家运行情况\n全年接待选民45人次。", "村级代表之家"),
        ("（二）建好网上代表之家\n全年收集意见45条。", "网上代表之家"),
        ("（三）樟溪站运行情况\n全年接待选民45人次。", "樟溪站"),
        ("一、南片建设情况\n目前已建成代表之家5个。", "南片"),
        ("（二）对镇卫生院的评议\n现场发出测评票52张。", "镇卫生院"),
        ("（二）对镇卫生院的评议\n评议组事先暗访门诊。测评现场发出测评票52张。", "镇卫生院"),
    ],
)
def test_subset_subject_is_shown_and_the_total_offered(passage: str, words: str) -> None:
    (binding,) = bound(passage)
    assert binding.figure is None
    assert f"“{words}”" in binding.why
    assert binding.alternatives


@pytest.mark.parametrize(
    "passage",
    [
        "开通微信小程序，收集意见20条；办结意见18条。",
        "开通微信小程序，收集意见20条。办结意见18条。",
        "开展秸秆禁烧专项行动，落实各项措施，走访群众72户次。",
        "三、关爱留守儿童\n全镇代表走访群众72户次。",
    ],
)
def test_subject_scope_continues_past_a_full_stop(passage: str) -> None:
    assert [binding.figure for binding in bound(passage) if binding.figure] == []


@pytest.mark.parametrize(
    "passage",
    [
        "（一）俯下身子听民声\n接待选民112人次。",
        "通过意见箱、微信群等渠道倾听民声，收集意见120条。",
        "三、关爱留守儿童\n代表常去看望。\n四、联系群众\n走访群众72户次。",
        "一是关爱留守儿童。二是畅通渠道，接待选民45人次。",
        "三、服务园区企业\n现有人大代表58名。",
        "县人大常委会：\n全年接待选民45人次。",
        "茶园镇人大代表工作\n全年接待选民45人次。",
        "围绕高标准农田、污水管网和校园食堂，组织视察3次。",
        "（一）护好黑土地，当好守望人\n全年组织视察3次。",
        "五、镇村两级代表之家运行情况\n全年接待选民45人次。",
        "五、用好镇级和村级代表之家\n全年接待选民45人次。",
        "开通了热线。全镇共收集意见120条。",
    ],
)
def test_rhetoric_examples_and_ended_subjects_do_not_narrow_scope(passage: str) -> None:
    assert all(binding.figure for binding in bound(passage))


def test_an_unknown_kind_of_reception_stays_open_with_the_whole_figure_offered() -> None:
    (binding,) = bound("夜间接待选民45人次。")
    assert (binding.figure, binding.alternatives) == (None, ("reception.visitors",))
