"""The verdict on one value, as a table of cases. It needs no database."""

import re
from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import (
    NEWS_LABEL,
    CheckedValue,
    Fact,
    FactTotal,
    ValueVerdict,
)
from daibiao.papers.reports.checking.candidate_totals import NamedFigure
from daibiao.papers.reports.checking.counterparts import SentenceClues
from daibiao.papers.reports.checking.fact_index import FactIndex
from daibiao.papers.reports.checking.mentions import MentionReader
from daibiao.papers.reports.checking.named_events import NamedEvent
from daibiao.papers.reports.checking.names import NameReader
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.checking.verdicts import ComparedRecords, compare_value

AGREES, DIFFERS, NOT_COMPARED = ValueVerdict
ASKED = "asked"  # it differs from a guess
READER = MentionReader(
    NameReader(["谢槐岗", "朱茅川", "王建", "王建国"], ["柳湾村", "双峪村"], ["镇水利站"]), 2025
)


def total(code: str, name: str, value: str, **marks: bool) -> Fact:
    number = FactTotal(
        code=code,
        name=name,
        value=Decimal(value),
        unit=name.partition("#")[2],
        said=value,
        **marks,
    )
    return Fact(key=code, text=name.replace("#", value), total=number)


def record(text: str, news: str = "") -> Fact:
    return Fact(key=text, text=f"{text}。{NEWS_LABEL}{news}" if news else text, address=(text, 1))


PROJECTS = (
    total("livelihood.chosen", "代表票决确定民生实事项目#项", "4"),
    total("livelihood.completed", "票决的民生实事已完工#项", "3"),
)
SUGGESTIONS = (
    total("suggestions.received", "收到代表建议#件", "8"),
    total("suggestions.replied", "代表建议已答复#件", "8"),
    total("suggestions.class_a", "答复的建议中，问题已经解决#件", "6"),
)
UNSOLVED = (
    total("suggestions.class_b", "正在解决#件", "1"),
    total("suggestions.class_c", "列入计划#件", "2"),
)
MEETINGS = (total("presidium.meetings", "召开主席团会议#次", "2"),)
TOURS = (total("inspections.tours", "组织代表视察#次", "5", is_lower_bound=True),)
TRAININGS = (total("training.sessions", "举办培训#次", "5"),)
DEPUTIES = (total("deputies.township", "有镇人大代表#名", "13", is_stock=True),)
VISITORS = (total("reception.visitors", "代表接待群众#人次", "283"),)
TURNOUT = (total("elections.turnout", "参选率为#%", "83.2"),)
BUDGET = (total("livelihood.budget", "计划投资#元", "1340000"),)
MAINS = (record("谢槐岗代表建议改造柳湾村管网，4月28日答复。更换主管道3.2公里。8月14日完工"),)
WORKS = (record("文化广场改造，进度为80%"), record("太阳能路灯安装，进度为50%"))
RECEPTION = (record("9月8日，40余名代表接待选民", "共收集意见12条。今年以来已走访80户。"),)
BRIDGE = (record("10月，组织代表调研", "今年9月批复项目，同月开工建设。承诺明年3月通车。"),)
ELECTION = (
    record("召开人代会", "听取了副镇长郭占魁作的环境整治报告。差额选举出副主席，余军红同志当选。"),
)
ROUTE = (record("开展视察", "先到柳湾村查看甘蔗叶回收现场。随后到双峪村察看旱改水基地。"),)


def compared(
    facts: tuple[Fact, ...],
    text: str,
    *,
    is_cited: bool = True,
    named: tuple[Fact, ...] = (),
    **hints: Any,
) -> CheckedValue:
    """Return the verdict on the value in <>; the reader of figures finds those `named` in it."""
    at, plain = text.index("<"), text.replace("<", "").replace(">", "")
    read = ReadText(plain, READER.read(plain))
    (mention,) = (mention for mention in read.mentions if mention.start == at)
    period = hints.pop("period", Period.year(2025))
    records = ComparedRecords(FactIndex(facts, READER), period, {f.key: f for f in facts}.get)
    is_certain = hints.pop("is_certain", len(named) == 1)
    figure = NamedFigure(named, is_certain=is_certain, is_likely=bool(named))
    hints = {"cited": facts if is_cited else (), "figures": {at: figure}} | hints
    value = compare_value(mention, SentenceClues(text=read, **hints), records)
    assert (value.kind, value.start, plain[at : value.end]) == (mention.kind, at, value.words)
    assert (value.words in value.message) is (value.verdict is not AGREES)
    return value


CASES = [
    (PROJECTS, "民生实事共4项，已完工<3项>。", AGREES),
    ((record("第二、第四代表小组视察污水管网"),), "<第二代表小组>视察污水管网。", AGREES),
    (PROJECTS, "民生实事共4项，已完工<4项>。", DIFFERS),
    (PROJECTS, "票决确定民生实事<4件>。", AGREES),
    (SUGGESTIONS, "收到代表建议8件，已解决<8件>。", DIFFERS),
    (SUGGESTIONS, "代表建议<全部>答复。", AGREES),
    (SUGGESTIONS, "代表建议<全部>解决。", NOT_COMPARED),
    (SUGGESTIONS, "代表建议<件件>落实。", NOT_COMPARED),
    (SUGGESTIONS, "慰问敬老院，送去棉衣<8件>。", NOT_COMPARED),
    (SUGGESTIONS, "全年收到代表议案<8件>。", NOT_COMPARED),
    (SUGGESTIONS, "代表建议<都>已解决。", NOT_COMPARED),
    (BUDGET, "完成投资<134万元>。", NOT_COMPARED),
    (MAINS, "管网改造<年初>完工。", NOT_COMPARED),
    (UNSOLVED, "<3件>正在解决或列入计划。", NOT_COMPARED),
    (UNSOLVED, "<4件>正在解决。", DIFFERS),
    ((record("集体经济收入将突破50万元"),), "集体经济收入已突破<50万元>。", NOT_COMPARED),
    (ROUTE, "在<柳湾村>，葡萄种植规模翻新扩大。", NOT_COMPARED),
    (MEETINGS, "召开主席团会议<两次>。", AGREES),
    (MEETINGS, "召开主席团会议<一次>。", DIFFERS),
    (MEETINGS, "召开<一次>主席团会议。", DIFFERS),
    (MEETINGS, "上半年召开主席团会议<2次>。", NOT_COMPARED),
    (MEETINGS, "2024年，召开主席团会议<2次>。", NOT_COMPARED),
    (MEETINGS, "去年召开主席团会议<2次>。", NOT_COMPARED),
    (MEETINGS, "截至12月底，召开主席团会议<2次>。", AGREES),
    (MEETINGS, "截至<12月>底，召开主席团会议2次。", AGREES),
    (TOURS, "组织代表视察至少<5次>。", AGREES),
    (TOURS, "组织代表视察<4次>。", DIFFERS),
    (TOURS, "组织代表视察<5次>。", NOT_COMPARED),
    (TOURS, "组织代表视察<7次>。", NOT_COMPARED),
    (VISITORS, "接待群众<280余人次>。", AGREES),
    (VISITORS, "接待群众超过<280人次>。", AGREES),
    (VISITORS, "接待群众<300余人次>。", DIFFERS),
    (VISITORS, "接待群众<283人>。", AGREES),
    (VISITORS, "接待群众<250人>。", NOT_COMPARED),
    (VISITORS, "接待群众<300人>。", DIFFERS),
    (VISITORS, "接待群众<数百人次>。", NOT_COMPARED),
    (VISITORS, "慰问困难群众<283人次>。", NOT_COMPARED),
    (TURNOUT, "参选率为<83%>。", AGREES),
    (TURNOUT, "参选率为<百分之八十三点二>。", AGREES),
    (TURNOUT, "参选率为<85%>。", DIFFERS),
    (TURNOUT, "参选率为<九成>。", NOT_COMPARED),
    (BUDGET, "计划投资<134万元>。", AGREES),
    (BUDGET, "计划投资<134亿元>。", DIFFERS),
    (MAINS, "更换主管道<3200米>。", AGREES),
    (MAINS, "更换主管道<3.2里>。", DIFFERS),
    (MAINS, "更换主管道<3.2吨>。", DIFFERS),
    (MAINS, "管网改造<8月>完工。", AGREES),
    (MAINS, "管网改造<三季度>完工。", AGREES),
    (MAINS, "管网改造<4月>完工。", NOT_COMPARED),
    (MAINS, "管网改造<一季度>完工。", DIFFERS),
    (MAINS, "管网改造<去年8月>完工。", DIFFERS),
    (MAINS, "管网改造<8月14日>完工。", AGREES),
    (MAINS, "管网改造<8月15日>完工。", DIFFERS),
    ((record("王建国代表建议改造管网"),), "<王建>代表建议改造管网。", DIFFERS),
    (MAINS, "管网改造<8月32日>完工。", DIFFERS),
    (MAINS, "<朱茅川>代表建议改造管网。", DIFFERS),
    (MAINS, "<谢槐刚>建议改造管网。", DIFFERS),
    (MAINS, "改造<双峪村>管网。", DIFFERS),
    (WORKS, "文化广场改造、太阳能路灯安装进度分别为<80%>和50%。", AGREES),
    (WORKS, "文化广场改造、太阳能路灯安装进度分别为<50%>和80%。", DIFFERS),
    (WORKS, "看了广场、路灯、水渠<3个>工地。", AGREES),
    (RECEPTION, "<40多名>代表接待选民。", AGREES),
    (RECEPTION, "<40名>代表接待选民。", DIFFERS),
    (RECEPTION, "今年9月，代表们共收集意见<12条>。", AGREES),
    (RECEPTION, "全年共收集意见<12条>。", NOT_COMPARED),
    (RECEPTION, "一年来累计收集意见<10余条>。", NOT_COMPARED),
    (RECEPTION, "一年来，收集意见<12条>。", NOT_COMPARED),
    (RECEPTION, "全年多次接待选民，其中一次收集意见<12条>。", AGREES),
    (RECEPTION, "全年共走访<80户>。", AGREES),
    ((record("接待选民，收集意见12条"),), "全年收集意见<12条>。", DIFFERS),
    (RECEPTION, "共收集意见<12条>，全年接待工作有序。", AGREES),
    (
        (record("接待选民", "今年以来已走访80户。共收集意见12条。"),),
        "全年共收集意见<12条>。",
        NOT_COMPARED,
    ),
    (MEETINGS, "上半年召开主席团会议<2次>，全年依法履职。", NOT_COMPARED),
    (SUGGESTIONS, "3月5日，收到代表建议<8件>。", AGREES),
    (DEPUTIES, "上半年有镇人大代表<13名>。", AGREES),
    ((total("deputies.party_members", "党员代表#名", "23"),), "非党员代表<17名>。", NOT_COMPARED),
    ((total("deputies.party_members", "党员代表#名", "23"),), "非党员代表<23名>。", NOT_COMPARED),
    ((total("elections.non_party", "非党员代表#名", "17"),), "非党员代表<17名>。", AGREES),
    ((total("elections.non_party", "非党员代表#名", "17"),), "非党员代表<19名>。", DIFFERS),
    (PROJECTS, "票决确定民生实事<3项>、已完工4项。", DIFFERS),
    (UNSOLVED, "正在解决、列入计划各<1件>。", NOT_COMPARED),
    (UNSOLVED, "正在解决、列入计划各<2件>。", NOT_COMPARED),
    (BRIDGE, "项目于<9月>获批并开工，代表10月到现场调研。", AGREES),
    (BRIDGE, "项目于<11月>获批并开工。", DIFFERS),
    (BRIDGE, "承诺<2026年3月>通车。", AGREES),
    (BRIDGE, "承诺<2025年3月>通车。", DIFFERS),
    (ELECTION, "差额选举<余军红>为镇人大副主席。", AGREES),
    (ELECTION, "差额选举<郭占魁>为镇人大副主席。", NOT_COMPARED),
    (ROUTE, "到<柳湾村>看甘蔗叶回收，到双峪村看旱改水基地。", AGREES),
    (ROUTE, "到<双峪村>看甘蔗叶回收，到柳湾村看旱改水基地。", NOT_COMPARED),
]


@pytest.mark.parametrize(("facts", "text", "verdict"), CASES)
def test_the_words_choose_among_the_cited_values(
    facts: tuple[Fact, ...], text: str, verdict: ValueVerdict
) -> None:
    assert compared(facts, text).verdict is verdict


@pytest.mark.parametrize(("facts", "text", "verdict"), CASES)
def test_like_words_alone_raise_no_alarm_and_confirm_no_total(
    facts: tuple[Fact, ...], text: str, verdict: ValueVerdict
) -> None:
    unmarked = compared(facts, text, is_cited=False)
    may_agree = verdict is AGREES and not (facts[0].total and unmarked.kind == "amount")
    assert unmarked.verdict is (AGREES if may_agree else NOT_COMPARED)


OPINIONS = (
    total("opinions.received", "收集群众意见#条", "14"),
    total("opinions.received@village=柳湾村", "柳湾村收集群众意见#条", "5"),
)
DROPPED = (
    total("suggestions.refused", "不予立案#件", "1"),
    total("suggestions.withdrawn", "撤回#件", "1"),
)
LAMPS = (record("柳湾村安装路灯20盏"), record("双峪村安装路灯15盏"))
HALF_YEAR = Period(date(2025, 1, 1), date(2025, 6, 30))
UNCITED, PLAN = {"is_cited": False}, {"is_cited": False, "is_plan": True}
AS_MEETINGS = UNCITED | {"named": MEETINGS}
# facts, sentence, what else is known, verdict, words of the message
HINTED_CASES = [
    ((record("主管道已经用了十八年"),), "用了<18年>的主管道。", {}, NOT_COMPARED, ""),
    (
        (OPINIONS[0], *RECEPTION),
        "收集群众意见14条，另收集意见<12条>。",
        {"named": OPINIONS[:1]},
        ASKED,
        "",
    ),
    (
        PROJECTS,
        "<4项>民生实事完工3项。",
        {"named": PROJECTS[1:], "is_certain": False},
        NOT_COMPARED,
        "",
    ),
    (SUGGESTIONS[:1], "<两次>会议共收到代表建议。", UNCITED, NOT_COMPARED, ""),
    (TURNOUT, "参选率达<82%以上>。", UNCITED | {"named": TURNOUT}, AGREES, ""),
    (TURNOUT, "参选率达<84%以上>。", {}, DIFFERS, "83.2%"),
    (RECEPTION, "惠及<300盏>。", {}, ASKED, "依据里没有"),
    (RECEPTION, "<2026年>，我们还把接待放在心上。", {}, NOT_COMPARED, ""),
    ((record("马成栋向36名选民述职"),), "马成栋等<2名>代表向选民述职。", UNCITED, NOT_COMPARED, ""),
    (SUGGESTIONS, "问题已经解决<5件>。", UNCITED | {"named": SUGGESTIONS[2:]}, DIFFERS, "6件"),
    (SUGGESTIONS, "问题已经解决<5件>。", UNCITED, NOT_COMPARED, ""),
    (MEETINGS, "<2025年>，主席团依法履职。", UNCITED, AGREES, ""),
    (MEETINGS, "<2026年>，要加强监督。", UNCITED, AGREES, ""),
    (MEETINGS, "<2026年>的主要任务", PLAN, AGREES, ""),
    (MEETINGS, "<2026年>，主席团依法履职。", UNCITED, NOT_COMPARED, ""),
    (MEETINGS, "<2027年>的主要任务", PLAN, NOT_COMPARED, "今后的打算"),
    (MEETINGS, "截至<6月>底，主席团依法履职。", UNCITED, NOT_COMPARED, ""),
    (MEETINGS, "<上半年>，主席团依法履职。", UNCITED | {"period": HALF_YEAR}, AGREES, ""),
    (MEETINGS, "<下半年>的打算", PLAN | {"period": HALF_YEAR}, AGREES, ""),
    (MEETINGS, "<7月>组织培训。", PLAN | {"period": HALF_YEAR}, NOT_COMPARED, ""),
    (MEETINGS, "<下半年>，主席团依法履职。", UNCITED | {"period": HALF_YEAR}, NOT_COMPARED, ""),
    (MEETINGS, "召开主席团会议<4次>。", PLAN, NOT_COMPARED, "今后的打算"),
    (MEETINGS, "召开主席团会议<4次>。", {"is_plan": True}, NOT_COMPARED, "今后的打算"),
    (MEETINGS, "召开主席团会议<4次>。", AS_MEETINGS, DIFFERS, "会议2次"),
    (MEETINGS, "去年召开主席团会议<2次>。", {}, NOT_COMPARED, "是2025年的"),
    (MEETINGS, "3月召开主席团会议<2次>。", {}, NOT_COMPARED, ""),
    (MEETINGS, "上半年换届，全年召开主席团会议<2次>。", {}, AGREES, ""),
    (MEETINGS, "2025年召开主席团会议<2次>。", {}, AGREES, ""),
    (MEETINGS, "班子碰头议事<2次>。", UNCITED | {"named": MEETINGS}, AGREES, ""),
    (MEETINGS, "班子碰头议事<5次>。", AS_MEETINGS | {"is_certain": False}, ASKED, "会议2次"),
    (OPINIONS, "柳湾村收集群众意见<5条>。", UNCITED | {"named": OPINIONS[1:]}, AGREES, ""),
    (OPINIONS, "柳湾村收集群众意见<6条>。", UNCITED | {"named": OPINIONS[1:]}, DIFFERS, "5条"),
    (OPINIONS, "柳湾村收集群众意见<14条>。", UNCITED | {"named": OPINIONS[1:]}, DIFFERS, "5条"),
    (OPINIONS, "收集群众意见<14条>。", UNCITED | {"named": OPINIONS[::-1]}, AGREES, ""),
    (OPINIONS, "道路方面收集群众意见<3条>。", UNCITED, NOT_COMPARED, ""),
    (
        (*OPINIONS, *RECEPTION),
        "接待选民，共收集意见<12条>。",
        {"cited": RECEPTION, "named": OPINIONS[:1]},
        AGREES,
        "",
    ),
    (DROPPED, "不予立案、撤回各<1件>。", {}, NOT_COMPARED, ""),
    ((*DROPPED, UNSOLVED[1]), "不予立案、撤回、列入计划各<1件>。", {}, NOT_COMPARED, ""),
    (RECEPTION, "全年收集意见至少<12条>。", {}, AGREES, ""),
    (RECEPTION, "全年接待选民，收集意见<12条>。", {}, NOT_COMPARED, "不是全年总数"),
    (RECEPTION, "一年来接待选民，收集意见<12条>。", {}, AGREES, ""),
    (MEETINGS, "镇人大上半年召开主席团会议<2次>。", {}, NOT_COMPARED, ""),
    (MEETINGS, "对照2024年的安排召开主席团会议<2次>。", {"named": MEETINGS}, AGREES, ""),
    (WORKS, "看了广场、路灯、水渠<3个>。", UNCITED, NOT_COMPARED, ""),
    (MAINS, "柳湾村管网改造更换主管道<3.2吨>。", {}, DIFFERS, "依据里是"),
    (MAINS, "柳湾村管网改造更换鱼塘果园大棚主管道<5公里>。", UNCITED, NOT_COMPARED, ""),
    (MAINS, "谢槐岗代表建议改造柳湾村管网，<4月28日>完工。", UNCITED, NOT_COMPARED, ""),
    (
        (
            total("suggestions.received", "收到代表建议#件", "8", is_lower_bound=True),
            SUGGESTIONS[1],
        ),
        "代表建议<全部>答复。",
        {},
        NOT_COMPARED,
        "",
    ),
    ((record("发现的隐患全部整改"),), "发现的隐患<全部>移交。", {}, NOT_COMPARED, ""),
    (DROPPED, "不予立案、撤回各<3件>。", {}, NOT_COMPARED, ""),
    (LAMPS, "两个村安装路灯<35盏>。", {}, NOT_COMPARED, "几个数的合计"),
    (LAMPS, "柳湾村安装路灯<36盏>。", {}, DIFFERS, "20盏"),
    (LAMPS, "办成了<2件>实事。", {}, AGREES, ""),
    (LAMPS, "全年办成了<2件>实事。", {}, NOT_COMPARED, ""),
    (LAMPS, "在柳湾村、<柳湾村>安装路灯。", {}, NOT_COMPARED, "写了两遍"),
    (LAMPS, "惠及<300户>。", {}, DIFFERS, "依据里没有"),
    (LAMPS, "惠及<300户>。", {"is_plan": True}, NOT_COMPARED, ""),
    (LAMPS, "路灯由<镇水利站>安装。", {}, NOT_COMPARED, ""),
    (WORKS, "看了广场、路灯和水渠<3个>工地。", UNCITED, AGREES, ""),
    (WORKS, "看了广场、路灯和水渠<4个>工地。", UNCITED, NOT_COMPARED, ""),
    (WORKS, "提出<3条>意见：修路、架桥、通水。", UNCITED, AGREES, ""),
    (WORKS, "提出<2条>意见：修路、架桥；通水、通电。", UNCITED, AGREES, ""),
    (
        (SUGGESTIONS[0], total("suggestions.replied", "代表建议已答复#件", "6")),
        "代表建议<全部>答复。",
        {},
        NOT_COMPARED,
        "台账里共8件",
    ),
    (SUGGESTIONS[1:], "代表建议<全部>答复。", {}, NOT_COMPARED, ""),
    ((record("发现的隐患全部整改"),), "隐患已<全部>整改。", {}, AGREES, ""),
    ((record("发放资料数百份"),), "发放资料<数百份>。", {}, AGREES, ""),
    ((record("发放资料数百份"),), "发放资料<300份>。", {}, NOT_COMPARED, ""),
    (BUDGET, "完成投资<134万元>。", {}, NOT_COMPARED, "记录里只是“计划投资"),
    (RECEPTION, "一年来，收集意见<12条>。", {}, NOT_COMPARED, "不是全年总数"),
    ((record("村道硬化7月完工"),), "村道硬化<7月24日>完工。", {}, NOT_COMPARED, ""),
    (MAINS, "柳湾村管网改造更换主管道<5公里>。", {}, DIFFERS, "3.2公里"),
    ((record("马秀莲代表向52名选民述职"),), "组织<52名>代表接待选民。", UNCITED, NOT_COMPARED, ""),
    (MAINS, "全年更换主管道<5公里>。", UNCITED, NOT_COMPARED, ""),
    (MAINS, "柳湾村管网改造更换主管道<5公里>。", UNCITED, ASKED, "3.2公里"),
    (MAINS, "谢槐岗代表建议改造柳湾村管网，<8月15日>完工。", {}, DIFFERS, "8月14日"),
    (MAINS, "柳湾村改造管网，铺设<3.2公里>。", {}, AGREES, ""),
    (MEETINGS + TRAININGS, "召开主席团会议<5次>。", AS_MEETINGS, DIFFERS, "会议2次"),
    (MEETINGS + TRAININGS, "举办培训<5次>。", {"cited": TRAININGS, "named": MEETINGS}, ASKED, ""),
]


@pytest.mark.parametrize(("facts", "text", "hints", "verdict", "words"), HINTED_CASES)
def test_marks_plans_and_the_binder_bear_on_the_verdict(
    facts: tuple[Fact, ...], text: str, hints: dict[str, Any], verdict: str, words: str
) -> None:
    value = compared(facts, text, **hints)
    result = ASKED if value.is_question else value.verdict
    assert (result, words in value.message) == (verdict, True), (text, value.message)
    assert not (value.is_question and value.correction)


def test_a_verdict_names_its_counterpart_or_the_likely_ones() -> None:
    assert compared(PROJECTS, "已完工<3项>。").counterpart == PROJECTS[1]
    assert compared(PROJECTS, "民生实事已完工<4项>。").counterpart == PROJECTS[1]
    assert compared(SUGGESTIONS, "代表建议<全部>答复。").counterpart == SUGGESTIONS[1]
    assert compared(TOURS, "组织代表视察<7次>。").likely == TOURS
    hazards = record("发现的隐患全部整改")
    assert compared((hazards,), "隐患已<全部>整改。").counterpart == hazards


@pytest.mark.parametrize(
    ("facts", "text", "correction"),
    [
        (PROJECTS, "民生实事已完工<4项>。", "3项"),
        (PROJECTS, "民生实事已完工<4件>。", "3件"),
        (MAINS, "管网改造<7月>完工。", "8月"),
        (MAINS, "管网改造<7月2日>完工。", "8月14日"),
        (MAINS, "<朱茅川>代表建议改造管网。", "谢槐岗"),
        (TOURS, "组织代表视察<4次>。", ""),
        (MAINS, "管网改造<2025年7月2号>完工。", "2025年8月14日"),
        (MAINS, "更换主管道<500米>。", "3.2公里"),
        (UNSOLVED, "正在解决、列入计划各<5件>。", ""),
        (BRIDGE, "承诺<5月>通车。", ""),  # told by a news item
        ((record("大桥承诺2026年3月通车"),), "承诺<5月>通车。", "2026年3月"),
    ],
)
def test_the_correction_is_as_exact_as_the_sentence(
    facts: tuple[Fact, ...], text: str, correction: str
) -> None:
    assert compared(facts, text).correction == correction


@pytest.mark.parametrize(
    ("facts", "text"),
    [
        (
            (record("召开人民代表大会，50名代表出席"),),
            "召开人民代表大会，应到代表<56名>，实到代表50名。",
        ),
        ((total("deputies.township", "有镇人大代表#名", "13"),), "4月22日，有镇人大代表<14名>。"),
        ((record("开展联系选民联络员活动2次"),), "联系选民联络员活动\t<50>"),
    ],
)
def test_what_was_never_entered_is_not_called_wrong(facts: tuple[Fact, ...], text: str) -> None:
    assert not compared(facts, text, is_cited=False).is_error


@pytest.mark.parametrize(
    "text",
    [
        "我受上一届主席团委托。",
        "贯彻党的二十届三中全会精神和中央八项规定。",
        "十字街的材料人手一份。",
        "每一次会议都第一时间通知到千家万户。",
        "开展“三个一”活动，接听12345热线。",
        "三轮车开进了偏远村组，壮大村集体经济。",
    ],
)
def test_a_turn_of_speech_is_no_value(text: str) -> None:
    assert [mention.words for mention in READER.read(text)] == []


@pytest.mark.parametrize(
    ("text", "verdict"),
    [
        ("全镇<56名>代表，请假6人。", NOT_COMPARED),
        ("全镇共有<56名>代表，请假6人。", NOT_COMPARED),
        ("全镇<50名>代表出席。", AGREES),
        ("共有<56名>代表出席。", DIFFERS),
    ],
)
def test_the_towns_roster_is_not_held_against_a_sessions_roll(
    text: str, verdict: ValueVerdict
) -> None:
    session = Fact(key="session", text="召开人民代表大会，50名代表出席", address=("sessions", 1))
    event = NamedEvent((session,), since=0)
    assert compared((session,), text, is_cited=False, event=event).verdict is verdict


@pytest.mark.parametrize(
    ("text", "verdict"),
    [
        ("群众反映的路灯已<全部>修复。", AGREES),
        ("各村<全部>建立代表联系群众的活动室。", NOT_COMPARED),
    ],
)
def test_all_is_confirmed_only_by_a_record_of_the_same_matter(
    text: str, verdict: ValueVerdict
) -> None:
    lamps = record("群众反映的路灯已全部修复")
    assert compared((lamps,), text, is_cited=False).verdict is verdict


def test_an_uncited_sum_of_two_records_is_not_called_wrong() -> None:
    assert compared(LAMPS, "两个村安装路灯<35盏>。", is_cited=False).verdict is NOT_COMPARED


COUNTED = re.compile(r"<(\d+)(?=[^<>\d年月季]*>)")
AGREEING = [
    (facts, text, hints)
    for facts, text, hints, verdict, _ in (
        *((facts, text, {}, verdict, "") for facts, text, verdict in CASES),
        *HINTED_CASES,
    )
    if verdict is AGREES and COUNTED.search(text) and facts != TOURS  # a lower bound leaves room
]


@pytest.mark.parametrize(("facts", "text", "hints"), AGREEING)
def test_where_a_named_number_agrees_another_is_at_least_a_question(
    facts: tuple[Fact, ...], text: str, hints: dict[str, Any]
) -> None:
    recorded = compared(facts, text, **hints).counterpart
    other = COUNTED.sub(lambda number: f"<{int(number[1]) * 7}", text)
    # Without a counterpart it counted a list beside it.
    assert compared(facts, other, **hints).verdict is DIFFERS or recorded is None
