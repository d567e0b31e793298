"""Past reports of other shapes: bound where the words are clear, else visibly open."""

from dataclasses import replace
from decimal import Decimal

import pytest

from daibiao.papers.reports.drafts.compose import compose
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.tests.renewal_helpers import renew, sample_context
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.values import FigureValue, format_number


def test_last_years_number_is_replaced_by_this_years() -> None:
    assert renew("全年召开主席团会议4次。").text == "全年召开主席团会议6次。"


def test_number_without_a_figure_stays_and_is_marked() -> None:
    report = renew("全镇新增车位410个。")
    assert report.text == f"全镇新增车位410个{UNCHECKED}。"
    assert [o.text for o in report.open] == ["410个"]


def test_empty_register_does_not_fill_in_zero() -> None:
    context = sample_context()
    days = replace(context.values["reception.days"], unfilled="接待日在这段时间还没有登记")
    context = replace(context, values={**context.values, days.code: days})
    report = compose(plain_document("开展接待日25次。"), context)
    assert report.text == f"开展接待日25次{UNCHECKED}。"
    assert "还没有登记" in report.open[0].why


def test_a_known_zero_is_filled_in() -> None:
    assert renew("开展接待日25次。").text == "开展接待日0次。"


def test_placeholder_without_a_figure_stays_open_and_is_listed() -> None:
    report = renew("争取项目XX个。")
    assert report.text == "争取项目XX个。"
    assert [o.why for o in report.open] == [""]


def test_each_of_three_levels_takes_its_own_number() -> None:
    report = renew("现有各级人大代表76名，其中市代表1名、县代表1名、镇代表1名。")
    assert "市代表2名、县代表9名、镇代表65名" in report.text


def test_leaders_and_deputy_leaders_are_not_mixed() -> None:
    assert renew("推选组长X名、副组长X名。").text == "推选组长8名、副组长9名。"


def test_yuan_become_ten_thousands_exactly() -> None:
    assert renew("拨付代表活动经费X万元。").text == "拨付代表活动经费4.5万元。"


def test_a_rate_without_base_stays_open() -> None:
    report = renew("收到代表建议X件，满意率X%。")
    assert report.text == "收到代表建议20件，满意率X%。"
    assert "分母为零" in report.open[0].why


def test_planned_number_is_not_bound_to_a_figure() -> None:
    report = renew("二、下一步工作打算\n召开主席团会议4次。")
    assert report.bound == ()
    assert "打算" in report.open[0].why


def test_number_about_last_year_is_not_bound_to_this_year() -> None:
    assert renew("去年召开主席团会议4次。").bound == ()


def test_found_count_is_not_bound_to_settled() -> None:
    assert renew("排查矛盾纠纷X起。").text == "排查矛盾纠纷41起。"
    assert renew("成功调处矛盾纠纷X起。").text == "成功调处矛盾纠纷37起。"


def test_negated_count_is_not_bound() -> None:
    assert renew("未召开主席团会议X次。").bound == ()


def test_the_day_of_delivery_is_not_the_reports_year() -> None:
    text = (
        "镇人大主席团工作报告\n——2024年1月9日在镇人大会议上\n一、2023年工作回顾\n二、2024年工作打算"
    )
    report = renew(text)
    assert "一、2025年工作回顾" in report.text
    assert "——2026年1月9日【待核】" in report.text
    assert "请写明是哪一天" in {place.why for place in report.open}


def test_a_blank_day_of_delivery_stays_open() -> None:
    report = renew("XX镇人大工作报告\n——XXXX年1月6日在会议上")
    assert report.text.startswith("青山镇人大工作报告\n——XXXX年")


def test_session_and_intersession_suggestions_are_distinguished() -> None:
    report = renew("在会议期间提出建议X件、闭会期间提出X件，合计X件。")
    assert [b.figure for b in report.bindings] == [
        "suggestions.in_session",
        "suggestions.intersession",
        "suggestions.received",
    ]


def test_count_for_one_post_is_not_bound_to_all_elected() -> None:
    assert renew("补选副镇长X名。").bound == ()


def test_an_empty_text_is_an_empty_report() -> None:
    assert renew("").text == ""


def test_digits_are_plain() -> None:
    assert [format_number(Decimal(v)) for v in ("58", "12.50", "0.3", "100", "1E+2")] == [
        "58",
        "12.5",
        "0.3",
        "100",
        "100",
    ]


@pytest.mark.parametrize(
    ("words", "is_filled"),
    [("当场答复XX条", True), ("现场解决XX条", False)],
)
def test_what_was_answered_on_the_spot_is_not_given_as_solved(
    words: str, *, is_filled: bool
) -> None:
    context = sample_context()
    values = {
        code: FigureValue(code=code, name=code, unit="条", value=value)
        for code, value in (("opinions.received", 30), ("opinions.on_spot", 7))
    }
    report = compose(
        plain_document(f"收集群众意见XX条，其中{words}。"), replace(context, values=values)
    )
    assert ("7条" in report.text) is is_filled
    assert is_filled or "台账记的是" in report.open[0].why


def test_the_people_of_households_are_not_filled_with_deputies() -> None:
    values = {
        code: FigureValue(code=code, name=code, unit=unit, value=value)
        for code, unit, value in (("households.linked", "户", 4), ("households.deputies", "名", 2))
    }
    report = compose(
        plain_document("代表共联系群众XX户XX人。"), replace(sample_context(), values=values)
    )
    assert report.text == "代表共联系群众XX户XX人。"
