"""A report started from an earlier one keeps the bindings that users made."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.core.registers.author import NotAllowed
from daibiao.lib.periods import Period
from daibiao.papers.reports.actions import add_chart, save_text
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import quarter
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import signed
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_report, a_township, a_training, some_opinions
from tests.support.renewal import renew_text
from tests.support.token_lines import from_token_lines, tokens_of

pytestmark = pytest.mark.slow

LAST, THIS = Period.year(2025), Period.year(2026)
TITLE = "青山镇2025年人大工作报告"
CHOSEN = "“红土课堂”开讲【2#training.sessions】回。"


@pytest.fixture
def town(db: None) -> Township:
    """Two courses in 2025, three in 2026."""
    town = a_township()
    a_training(town, date(2025, 3, 12), "宪法学习")
    a_training(town, date(2025, 5, 6), "果树修剪")
    a_training(town, date(2026, 2, 3), "档案管理")
    a_training(town, date(2026, 4, 7), "茶园管护")
    a_training(town, date(2026, 8, 9), "代表法学习")
    return town


def written(town: Township, *lines: str, period: Period = LAST) -> Report:
    report = start_report(start=ReportStart(township=town, year=2025, period=period), by=OPERATOR)
    draft = from_token_lines("\n".join(lines), draft_of_report(report))
    return save_text(report=report, version=report.version, draft=draft, by=OPERATOR)


def again(earlier: Report, period: Period = THIS) -> Report:
    start = ReportStart(
        township=earlier.township, year=period.last.year, period=period, earlier=earlier
    )
    return start_report(start=start, by=OPERATOR)


def lines_of(report: Report) -> list[str]:
    return [tokens_of(paragraph) for paragraph in draft_of_report(report).paragraphs]


@pytest.mark.parametrize(
    ("last_year", "this_year"),
    [
        (CHOSEN, "“红土课堂”开讲【3#training.sessions】回。"),
        ("收集意见【2#training.sessions】条。", "收集意见【3#training.sessions】条。"),
        ("学习\t【2#training.sessions】", "学习\t【3#training.sessions】"),
        ("春季开课【1#training.sessions@in=1-3】次。",
         "春季开课【1#training.sessions@in=1-3】次。"),
        ("举办培训5场次。", "举办培训5场次【待核】。"),
        ("举办培训5场次【待核】。", "举办培训5场次【待核】。"),
        ("举办培训XX场次。", "举办培训【3#training.sessions】场次。"),
        (
            "先后在【3月12日、5月6日#training.sessions@as=days】办班。",
            "先后在【2月3日、4月7日、8月9日#training.sessions@as=days】办班。",
        ),
        ("3月12日，代表集中植树。", "3月12日，代表集中植树。"),
        ("6月9日，代表视察了粮库。", "6月9日，代表视察了粮库【去年的事，请核】。"),
        ("6月9日，视察了粮库【去年的事，请核】。", "6月9日，视察了粮库【去年的事，请核】。"),
        ("截至2025年12月31日，工作顺利。", "截至2026年12月31日，工作顺利【去年的事，请核】。"),
    ],
)  # fmt: skip
def test_sentence_is_renewed_with_its_bindings(
    town: Township, last_year: str, this_year: str
) -> None:
    new = again(written(town, TITLE, last_year, "请予审议。"))
    assert lines_of(new)[:2] == ["青山镇2026年人大工作报告", this_year]


def test_values_missing_from_the_new_year_are_flagged(town: Township) -> None:
    passage = "在【3月12日、5月6日#training.sessions@as=days】办班【2#training.sessions】期。"
    new = again(written(town, TITLE, passage), Period.year(2027))
    assert lines_of(new)[1] == "在3月12日、5月6日【待核】办班2期【待核】。"
    assert len(review_of(new).open) == 2


@pytest.mark.parametrize("form", sorted(BY_SLUG.keys() - {"inspection", "deputy", "county"}))
def test_renewed_form_equals_the_new_years_form(town: Township, form: str) -> None:
    def begun(period: Period) -> Report:
        start = ReportStart(township=town, year=period.last.year, period=period, form=form)
        return start_report(start=start, by=OPERATOR)

    last, this = Period(LAST.first, date(2025, 11, 20)), Period(THIS.first, date(2026, 12, 5))
    new = again(begun(last), this)
    assert "日【待核】" not in draft_of_report(new).text
    text = draft_of_report(new).text.replace("【待核】", "")
    assert (new.form, text) == (form, draft_of_report(begun(this)).text)
    kinds = [[p.kind for p in draft_of_report(one).paragraphs] for one in (new, begun(this))]
    assert kinds[0] == kinds[1]


Q1, Q2, Q4 = quarter(2025, 0), quarter(2025, 1), quarter(2025, 3)
HALF, UNTIL_AUGUST = Period(LAST.first, date(2025, 6, 30)), Period(THIS.first, date(2026, 8, 31))
UNTIL_NOVEMBER = Period(LAST.first, date(2025, 11, 20))
FROM_2023 = Period(date(2023, 1, 1), LAST.last), Period(date(2023, 1, 1), THIS.last)


@pytest.mark.parametrize(
    ("periods", "before", "after"),
    [
        ((Q1, Q2), "一季度办班【1#training.sessions@in=1-3】期。",
         "第二季度办班【1#training.sessions】期。"),
        ((Q1, Q2), "第1季度工作顺利，二季度继续。", "第二季度工作顺利，二季度【待核】继续。"),
        ((Q1, Q2), "1月以来，工作顺利。", "1月以来【待核】，工作顺利。"),
        ((Q1, Q2), "2月9日，代表视察了粮库。", "2月9日，代表视察了粮库【去年的事，请核】。"),
        ((quarter(2025, 2), Q4), "前三季度工作顺利。", "前三季度【待核】工作顺利。"),
        ((Q4, quarter(2026, 0)), "2025年第四季度，工作顺利。", "2026年第一季度，工作顺利。"),
        ((Q1, LAST), "一季度办班【1#training.sessions】期。",
         "一季度【待核】办班【2#training.sessions】期。"),
        ((HALF, UNTIL_AUGUST), "上半年工作顺利。", "上半年【待核】工作顺利。"),
        ((LAST, Q1), "今年以来，工作顺利。", "今年以来【待核】，工作顺利。"),
        ((UNTIL_NOVEMBER, THIS), "截至11月20日，全年工作顺利。",
         "截至11月20日【待核】，全年工作顺利。"),
        ((LAST, THIS), "2025年，工作顺利。", "2026年，工作顺利【去年的事，请核】。"),
        (FROM_2023, "2023年以来，工作顺利。", "2023年以来【待核】，工作顺利。"),
    ],
)  # fmt: skip
def test_time_expressions_are_renewed_or_asked_about(
    town: Township, periods: tuple[Period, Period], before: str, after: str
) -> None:
    new = again(written(town, "青山镇人大工作简报", before, period=periods[0]), periods[1])
    assert lines_of(new)[1] == after
    assert all("时间" in place.why for place in review_of(new).open)


def test_a_title_of_a_year_is_asked_about_in_the_report_of_a_quarter(town: Township) -> None:
    new = again(written(town, TITLE, "2025年12月20日"), Q2)
    assert lines_of(new) == ["青山镇2025年【待核】人大工作报告", "2025年12月20日【待核】"]
    assert again(written(town, TITLE), Q2).name == TITLE


def test_claim_about_all_items_is_flagged_on_renewal(town: Township) -> None:
    new = again(written(town, TITLE, "【2#training.sessions】期培训全部办到村里。"))
    assert lines_of(new)[1] == "2期【待核】培训全部办到村里。"


def test_a_cell_stays_in_the_measure_of_its_column(town: Township) -> None:
    old = written(town, TITLE, "项目\t数量（万）", "学习\t【0.0002#training.sessions/万】")
    assert lines_of(again(old))[2] == "学习\t【0.0003#training.sessions/万】"


def test_a_chart_gets_the_bars_of_the_new_year(town: Township) -> None:
    Opinion.objects.filter(pk__in=[o.pk for o in some_opinions(town, 2)]).update(topic="roads")
    now = some_opinions(town, 3, date(2026, 3, 5))
    Opinion.objects.filter(pk__in=[o.pk for o in now]).update(topic="water")
    old = written(town, TITLE, "一、联系群众")
    add_chart(report=old, version=old.version, slug="opinions", after=1, by=OPERATOR)
    old.refresh_from_db()
    assert lines_of(again(old))[2:] == [
        "群众意见分类（条）",
        "饮水水利\t【3#opinions.category.water】",
    ]


def test_another_towns_report_cannot_be_reused(town: Township) -> None:
    theirs = a_report(a_township(name="望龙镇", code="wanglong"))
    with pytest.raises(NotAllowed):
        start_report(
            start=ReportStart(township=town, year=2026, period=THIS, earlier=theirs), by=OPERATOR
        )


def test_a_file_keeps_the_figures_of_the_sentences_that_were_signed(town: Township) -> None:
    old = written(town, TITLE, "一、学习", CHOSEN + "举办培训2场次，效果良好。")
    text = draft_of_report(old).text
    assert "开讲3回" not in renew_text(town, 2026, THIS, text)[0].text
    signed(old, source="会议记录")
    changed = text.replace("“红土", "　　“红土") + "“庭院课堂”开讲2回。"
    assert renew_text(town, 2026, THIS, changed)[0].text.splitlines()[2] == (
        "“红土课堂”开讲3回。举办培训2场次【待核】，效果良好。“庭院课堂”开讲2回【待核】。"
    )
    for other, period in ((text.replace("一、学习", "一、柳湾村"), THIS), (text, quarter(2026, 1))):
        assert "回【待核】" in renew_text(town, 2026, period, other)[0].text
