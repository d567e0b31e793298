"""Renewal updates or marks stale statements, and leaves those that still hold."""

import pytest

from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.tests.bound_figures import bound_figures
from daibiao.papers.reports.tests.renewal_helpers import sample_context
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.uploads.renewing.years import NO_YEAR
from daibiao.text.prose.document import parse

TITLE = "青山镇2024年人大工作总结\n"


def renewed(words: str, title: str = TITLE) -> str:
    return compose(plain_document(title + words), sample_context()).text


@pytest.mark.parametrize(
    "opening",
    [
        "青山镇人大主席团工作报告\n（2025年3月15日）\n过去一年，召开主席团会议4次。",
        "青山镇人大工作总结\n召开主席团会议4次。\n青山镇人大主席团\n二〇二四年十二月十日",
        "青山镇人大工作汇报\n（2024年11月）\n2025年，力争再建2个代表之家。",
        "青山镇人民政府\n关于2024年代表建议\n办理情况的报告\n各位代表：",
        "青山镇人大主席团文件\n青人发〔2025〕1号\n青山镇2024年人大工作总结\n正文。",
        "关于代表建议办理情况的报告\n——2024年12月20日在主席团第六次会议上\n各位代表：",
    ],
)
def test_the_year_is_found_below_a_letterhead_and_by_the_day(opening: str) -> None:
    assert parse(opening).reported_year() == 2024


def test_a_report_that_only_bears_a_day_is_moved_and_still_asked_for_its_year() -> None:
    past = "主席团工作报告\n——在镇第九届人民代表大会第三次会议上\n（2025年3月15日）\n各位代表："
    report = compose(plain_document(past), sample_context())
    assert f"第三次会议{UNCHECKED}上\n（2026年3月15日{UNCHECKED}）" in report.text
    assert NO_YEAR in {finding.message for finding in report.findings}


@pytest.mark.parametrize("line", ["——{}在主席团第六次会议上", "填报日期：{}"])
def test_the_day_of_a_speech_or_a_form_is_asked_for(line: str) -> None:
    marked = line.replace("次会议", f"次会议{UNCHECKED}")
    assert marked.format(f"2025年12月20日{UNCHECKED}") in renewed(line.format("2024年12月20日"))


@pytest.mark.parametrize(
    ("passage", "intended"),
    [
        ("代表之家实现了全覆盖。", "力争实现代表之家全覆盖。"),
        ("所有建议均在法定期限内答复。", "所有建议均应当在法定期限内答复。"),
        ("代表建议件件有答复。", "确保代表建议件件有答复。"),
        ("每名代表都向选民进行了述职。", "每名代表都要向选民述职。"),
        ("年初确定的工作计划全面完成。", "努力使工作计划全面完成。"),
        ("各村均建成了代表之家。", "各村均要建成代表之家。"),
        ("代表满意13件，无不满意件。", "努力做到无不满意件。"),
        ("喜迎党的二十大，开展主题宣讲。", "贯彻党的二十大精神。"),
    ],
)
def test_claim_about_all_of_last_year_is_marked(passage: str, intended: str) -> None:
    assert MARK in renewed(passage)
    assert MARK not in renewed(intended)


def test_a_row_with_a_day_is_last_years_but_the_day_of_a_founding_stays() -> None:
    assert MARK in renewed("会次\t时间\t议题\n第三次\t3月10日\t研究视察方案")
    homes = "名称\t建成时间\n柳湾村代表之家\t2024年5月"
    assert renewed(homes).endswith(homes)


def test_merged_heading_applies_to_both_columns() -> None:
    heads = "项目\t上年\t\t本年\t\n" + "\t收到代表建议（件）\t化解纠纷（起）" * 2
    figures = bound_figures(f"{heads}\n全镇\t10\t30\t12\t33")
    assert [(figure or "").partition("@")[0] for figure in figures] == [
        "suggestions.received",
        "disputes.settled",
    ] * 2
    assert ["@" in (figure or "") for figure in figures] == [True, True, False, False]


def test_none_in_a_figure_column_is_treated_as_a_number() -> None:
    table = "收到代表建议（件）\t逾期未答复建议（件）\t备注\n14\t无\t无"
    assert bound_figures(table) == ["suggestions.received", "suggestions.overdue"]


def test_standing_rule_is_unchanged_but_compliance_claim_is_flagged() -> None:
    rule = "每组设组长1名、副组长1至2名，每季度至少活动1次。"
    assert renewed(rule).endswith(rule)
    for counted in (
        "做到了每季度至少活动1次",
        "每组设组长1名、副组长共10名",
        "每月至少有35名群众来访",
    ):
        assert UNCHECKED in renewed(f"{counted}。")


@pytest.mark.parametrize(
    ("passage", "figure"),
    [
        ("第四季度接待选民79人次。组织专题调研3次。", None),
        ("全镇63名镇代表按片区编组。", "deputies.township"),
        ("闸北小组活动最为正常，全年接待选民67人次。", None),
        ("举办花椒修剪培训2期，培训群众80人次。", None),
        ("第二次人代会应到代表42名，作出决议2项。", None),
        ("重点建议办理方面，主席团跟踪督办。共办结3件。", None),
        ("例如，对卫生院建设进行视察，提出意见建议6条。", None),
        ("深入推进秸秆禁烧，全年共走访群众150户次。", None),
        ("开设夜间接待，全年共接待选民45人次。", None),
        ("连同镇信访办电话受理的，全年收集群众意见127条。", None),
        ("柳湾村代表之家举办花椒修剪培训2期，培训群众80人次。", None),
        ("代表之家共添置桌椅40套、档案柜6个。", None),
    ],
)
def test_passing_mention_narrows_nothing(passage: str, figure: str | None) -> None:
    assert bound_figures(passage)[-1] == figure


@pytest.mark.parametrize(
    ("table", "figures"),
    [
        ("人代会次数\t1\t主席团会议次数\t6", ["sessions.held", "presidium.meetings"]),
        ("项目\t数量\n代表小组\t5个\n视　察\t4", ["groups.count", "inspections.tours"]),
        ("收到建议（件）\t已答复（件）\n18\t16", ["suggestions.received", "suggestions.replied"]),
    ],
)
def test_forms_with_a_label_before_each_number_are_filled(table: str, figures: list[str]) -> None:
    assert bound_figures(table) == figures


def test_the_presidiums_sitting_in_a_subtitle_is_asked_about() -> None:
    report = renewed("——2024年12月20日在镇人大主席团第六次会议上\n各位代表：")
    assert f"主席团第六次会议{UNCHECKED}上" in report


def test_table_drawn_with_line_characters_keeps_its_headings() -> None:
    assert "\n收到建议|已答复|已办结\n" in renewed("收到建议|已答复|已办结\n40|38|30")


@pytest.mark.parametrize(
    ("table", "marks"),
    [
        ("项目\t是否完成\t备注\n村道硬化\t是\t\n路灯安装\t否\t资金未到位", 2),
        ("项目|进展|承办单位\n村道硬化|9月完工|交管站\n路灯安装|正在施工|村建办", 2),
        ("代表之家\t是否挂牌\n柳湾村\t是", 0),
        ("类别\t办理情况\t件数\n代表建议\t已办结\t12", 0),
    ],
)
def test_status_rows_are_marked_as_last_years(table: str, marks: int) -> None:
    assert renewed(table).count(MARK) == marks


@pytest.mark.parametrize(
    "head",
    [
        "小阵地连着大民生\n——勐桠镇人大代表之家2024年建设情况汇报\n",
        "郗家集镇第二十届人民代表大会第六次会议文件\n郗家集镇2024年人大主席团工作报告\n",
    ],
)
def test_a_neighbour_is_known_below_a_motto_and_by_its_session(head: str) -> None:
    assert not {"勐", "郗"} & {*renewed("各位代表：", head)}


def test_a_report_of_a_rural_township_speaks_of_our_offices() -> None:
    theirs = "全乡返乡代表在乡党委领导下，向副乡长和邻乡人大请教乡镇人大工作，乡亲们都说好。"
    ours = "全镇返乡代表在镇党委领导下，向副镇长和邻乡人大请教乡镇人大工作，乡亲们都说好。"
    assert ours in renewed(theirs, "白水乡2024年人大工作总结\n").replace(MARK, "")
    assert theirs in renewed(theirs).replace(MARK, "")
