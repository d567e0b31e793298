"""A number is not put in where its sentence, or its table, tells of something else."""

from __future__ import annotations

import pytest

from daibiao.papers.reports.tests.bound_figures import bound_figures


@pytest.mark.parametrize(
    ("asked", "alike", "figure"),
    [
        ("依法补选副镇长1名、镇人大代表2名", "现有行政村8个、镇人大代表52名", "deputies.township"),
        (
            "按照每年至少召开2次人代会、4次主席团会议的要求开展工作",
            "按照法律的要求，召开4次主席团会议",
            "presidium.meetings",
        ),
        (
            "召开院坝会10场，收集意见30条，解决问题20个",
            "收集意见30条，解决问题20个",
            "opinions.concluded",
        ),
        (
            "收到建议32件，其中交通方面10件，已办结8件",
            "收到建议32件，其中交通方面10件，已办结28件",
            "suggestions.concluded",
        ),
        (
            "收到建议32件，其中重点建议5件，办结率100%",
            "收到建议32件，办结率100%",
            "suggestions.conclusion_rate",
        ),
        ("分组审议时，代表提出意见20条", "收集群众意见20条", "opinions.received"),
        ("配合省市人大开展“环保行”等活动3次", "开展代表活动23次", "activities.held"),
        ("进站的镇人大代表48名", "现有镇人大代表48名", "deputies.township"),
        ("收到建议22件，解决或取得进展的19件", "收到建议22件，已解决19件", "suggestions.class_a"),
        ("全镇共有县、镇两级人大代表60名", "全镇共有各级人大代表60名", "deputies.persons"),
        (
            "主席团提出意见建议12条",
            "主席团组织视察调研5次，提出意见建议12条",
            "inspections.opinions",
        ),
        (
            "召开选民座谈会3次，接待选民40人次",
            "召开选民座谈会3次，全年接待选民140人次",
            "reception.visitors",
        ),
        (
            "审查批准预算调整方案1个，作出决定1项",
            "召开人代会2次，作出决议6项",
            "sessions.resolutions",
        ),
        ("讨论决定重大事项3项", "主席团会议审议议题13项", "presidium.topics"),
        ("召开人代会2次，审议议题10项", "召开主席团会议5次，审议议题10项", "presidium.topics"),
        ("代表联名提出建议10件，单独提出建议22件", "代表提出建议22件", "suggestions.received"),
        ("主席团开展集中学习6次", "主席团组织代表培训6次", "training.sessions"),
        ("投资10万元建成代表之家1个", "建成代表之家6个", "homes.built"),
        ("各代表小组开展活动4次", "各代表小组共开展活动24次", "activities.held"),
        (
            "对政府工作报告进行测评，满意率98%",
            "对站所开展工作评议，满意率98%",
            "appraisals.satisfaction_rate",
        ),
    ],
)
def test_scoped_number_stays_open_while_its_lookalike_is_filled(
    asked: str, alike: str, figure: str
) -> None:
    assert (bound_figures(f"{asked}。")[-1], bound_figures(f"{alike}。")[-1]) == (None, figure)


def test_attendance_at_deputy_courses_counts_deputies() -> None:
    assert bound_figures("举办代表培训班2期，参训110人次。")[-1] == "training.attendances_deputies"
    assert bound_figures("举办培训班2期，参训110人次。")[-1] == "training.attendances"


@pytest.mark.parametrize(
    "table",
    [
        "类别\t男\t女\n镇人大代表\t40\t15",
        "年度\t视察（次）\n2023\t4\n2024\t4",
        "附表2：上滩村代表之家工作统计表\n项目\t数量\n接待选民\t30人次",
        "指标\t数量\t备注\n代表建议\t5件\t闭会期间\n视察\t2\t县人大组织",
        "村名\t建议数\t办结数\n上滩村\t5\t4",
        "会议\t应到\t实到\n三次会议\t55\t50",
        "考核内容\t考核标准\n代表培训\t1期",
        "序号\t时间\t活动内容\t参加人数\n1\t3月\t代表培训\t50",
    ],
)
def test_table_contradicting_the_binding_stays_open(table: str) -> None:
    assert set(bound_figures(table)) == {None}


@pytest.mark.parametrize(
    ("table", "figures"),
    [
        ("项目\t上半年\t下半年\n接待选民\t30人次\t40人次",
         "reception.visitors@in=1-6 reception.visitors@in=7-12"),
        ("项目\t去年\t今年\n接待选民\t30人次\t40人次",
         "reception.visitors@against=last_year reception.visitors"),
        ("项目\t收到\t办结率\n代表建议\t20件\t90%",
         "suggestions.received suggestions.conclusion_rate"),
        ("项目\t计划\n接待选民\t300人次", "None"),
        ("项目\t单位\t数量\n建议答复率\t%\t100",
         "suggestions.reply_rate"),
    ],
)  # fmt: skip
def test_a_cell_with_its_measure_word_is_read_by_its_column(table: str, figures: str) -> None:
    assert " ".join(map(str, bound_figures(table))) == figures


def test_masses_column_beside_party_members_is_not_bound() -> None:
    assert bound_figures("项目\t党员\t群众\n镇人大代表\t35\t20") == [
        "deputies.township_party_members",
        None,
    ]


def test_a_remark_that_limits_nothing_and_a_cell_over_several_rows() -> None:
    remarks = "项目\t单位\t数量\t备注\n接待选民\t人次\t120\t\n视察\t次\t2\t—"
    assert bound_figures(remarks) == ["reception.visitors", "inspections.tours"]
    spanning = "类别\t项目\t数量\n代表建议\t收到\t32\n\t办结\t28\n群众意见\t收集\t60\n\t办结\t50"
    assert bound_figures(spanning)[1::2] == ["suggestions.concluded", "opinions.concluded"]


def test_last_years_change_does_not_stay_in_a_table_unasked() -> None:
    table = "项目\t数量\t同比\n接待选民\t120\t+20%\n代表建议\t32\t持平"
    assert bound_figures(table) == ["reception.visitors", None, "suggestions.received", None]


def test_women_after_a_list_of_levels_counts_all_deputies() -> None:
    levels = "现有各级人大代表68名，其中县人大代表8名、镇人大代表60名"
    assert bound_figures(f"{levels}，女代表20名。")[-1] == "deputies.women"
    assert (
        bound_figures("镇人大代表60名，女代表20名。")[-1] == "deputies.township@person__sex=female"
    )


@pytest.mark.parametrize(
    ("passage", "figure"),
    [
        ("镇十九届人大共有代表52名", "deputies.township"),
        ("建议水管站公开配水计划和收费明细。全年开展视察6次", "inspections.tours"),
        ("明年计划加强监督。全年开展视察6次", None),
        ("举办履职能力培训班2期", "training.sessions"),
        ("主席团共召集代表大会2次", "sessions.held"),
        ("收到建议44件。截至本次会议召开前，已经办结37件", "suggestions.concluded"),
        ("年初对代表情况作了摸底，现有镇人大代表57名", "deputies.township"),
        ("年初有镇人大代表57名", None),
    ],
)
def test_time_or_plan_word_has_limited_scope(passage: str, figure: str | None) -> None:
    assert bound_figures(f"{passage}。")[-1] == figure


def test_total_is_annual_only_if_its_columns_cover_the_year() -> None:
    row = "\t合计\n接待选民（人次）\t50\t70\t120"
    assert bound_figures(f"项目\t上半年\t下半年{row}")[-1] == "reception.visitors"
    assert bound_figures(f"项目\t一季度\t二季度{row}")[-1] is None


def test_done_column_is_filled_and_planned_column_is_not() -> None:
    table = "项目\t2024年完成\t2025年计划\n视察（次）\t3\t4"
    assert bound_figures(table) == ["inspections.tours", None]
