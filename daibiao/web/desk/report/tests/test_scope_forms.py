"""写谁 and 统计期间, of a whole paper and of each paragraph, and what a term still lacks."""

from datetime import date
from typing import Any

import pytest
from django.test import Client

from daibiao.core.people.models import Term
from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.scopes.paragraph_scope import ParagraphScope
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import (
    YEAR,
    of_deputy,
    recorded_town,
    tabbed,
    template,
    town,
)
from daibiao.web.desk.report.paper_scope import ScopeChoices, TermStartForm
from daibiao.web.desk.report.paragraph_scopes import ParagraphScopes
from daibiao.web.desk.report.tests.test_linked_blanks import clerk, post
from tests.support.paper_page import PaperPage

__all__ = ["clerk", "recorded_town", "town"]
pytestmark = pytest.mark.django_db
OWN_REPORT = "{}代表述职报告\n我领衔提出建议{}件。"


def asked(clerk: Client, report: Report) -> Any:
    return PaperPage(clerk, report).part("scope/").context


@pytest.mark.slow
def test_another_subject_than_the_text_names_is_warned_of(clerk: Client, town: Township) -> None:
    report = template(of_deputy(town, "周林"), OWN_REPORT.format("周林", "XX"))
    other = f"deputies:{of_deputy(town, '郑兰').row}"
    assert post(clerk, report, "scope", subject=other, span="h2") == [
        "已按郑兰、下半年重新填写、核对。",
        "稿子里写的是周林，现在填的是郑兰的数，请核对。",
    ]
    assert text_of(report) == OWN_REPORT.format("周林", 1)
    context = asked(clerk, report)
    assert (context["chosen_subject"], context["chosen_span"]) == (other, "h2")


@pytest.mark.slow
def test_a_term_asks_for_its_first_day_and_then_for_its_missing_year(
    clerk: Client, town: Township
) -> None:
    Term.objects.filter(township=town).update(began_on=None)
    text = "工作报告\n本届以来，共收到代表建议{}件。"
    report = template(ReportScope(town, YEAR), text.format("XX"))
    context = asked(clerk, report)
    assert (context["undated_term"].number, context["lacks_years"]) == (18, True)

    post(clerk, report, "scope/term", number=18, began_on="2023年1月10日")
    assert ReportScope.of_report(report).period == Period(date(2023, 1, 10), YEAR.last)
    context = asked(clerk, report)
    assert (context["undated_term"], context["lacks_years"]) == (None, False)
    ((_, [(year, box)]),) = context["stated_years"].lines
    assert (year, box.label, box.value()) == (2023, "2023年收到代表建议（件）", "")
    assert not context["stated_years"].is_complete

    post(clerk, report, "scope/years", **{box.name: "10"})
    assert text_of(report) == text.format(16)
    stated = asked(clerk, report)["stated_years"]
    assert (stated.is_complete, stated[box.name].value()) == (True, "10")


@pytest.mark.slow
def test_each_paragraph_says_whose_numbers_it_counts(town: Township) -> None:
    text = "总结/收到代表建议XX件。召开人代会XX次。/上半年收到代表建议XX件。/村|甲项/柳湾村|__"
    table = review_of(template(ReportScope(town, YEAR), tabbed(text)))
    scopes = ParagraphScopes(table)
    blanks = sorted(table.rows, key=lambda row: row.start)
    first, half, cell = (scopes.shown(row) for row in blanks if row.words in {"4件", "3件", "__"})
    assert first
    assert half
    assert cell is None
    assert [(one.subject_name, one.months_name) for one in (first, half)] == [
        ("青山镇", "全年"),
        ("青山镇", "上半年"),
    ]
    assert dict(half.parts) == {
        "": "全年",
        "1-6": "上半年",
        "7-12": "下半年",
        "1-3": "第一季度",
        "4-6": "第二季度",
        "7-9": "第三季度",
        "10-12": "第四季度",
    }
    choices = {label: key for key, label in half.subjects}
    subject = of_deputy(town, "吴梅").subject
    assert scopes.chosen(choices["吴梅"], "7-12") == ParagraphScope(subject, "7-12")
    for sent in (("deputy.999", ""), ("", "2-5")):
        with pytest.raises(Refused, match="请重新选"):
            scopes.chosen(*sent)


@pytest.mark.slow
def test_a_condition_is_added_to_a_paragraph_and_taken_off(clerk: Client, town: Township) -> None:
    page = PaperPage(clerk, template(ReportScope(town, YEAR), "总结\n收到代表建议XX件。"))
    page.press("4件", "这一段照此重填", subject="", months="1-6")
    assert page.text.endswith("建议3件。")
    page.press("3件", "上半年 ×")
    assert page.text.endswith("建议4件。")


def test_her_choice_of_subject_and_span_comes_before_the_texts(town: Township) -> None:
    choices, text = ScopeChoices.of(town, 2025), "周林代表上半年述职报告\n我认真履职。"
    assert [choices.span_for(key, text).key for key in ("", "q3")] == ["h1", "q3"]
    keys = "", f"deputies:{of_deputy(town, '吴梅').row}", "town"
    subjects = (choices.subject_for(key, text, YEAR) for key in keys)
    assert [one and one.name for one in subjects] == ["周林", "吴梅", None]


@pytest.mark.parametrize(
    ("number", "day", "wrong"),
    [
        (1, "2023年1月10日", []),
        (99, "2023.1.10", []),
        (0, "2023年1月10日", ["number"]),
        (100, "2023年1月10日", ["number"]),
        (18, "1月10日", ["began_on"]),
    ],
)
def test_a_terms_first_day_needs_its_year(number: int, day: str, wrong: list[str]) -> None:
    assert [*TermStartForm({"version": 1, "number": number, "began_on": day}).errors] == wrong


def test_an_unknown_subject_is_refused_and_changes_nothing(clerk: Client, town: Township) -> None:
    report = template(ReportScope(town, YEAR), "总结\n收到代表建议XX件。")
    sent = {"version": report.version, "subject": "deputies:0", "span": "h1"}
    assert clerk.post(f"/report/{report.pk}/scope/", sent).status_code == 422
    assert text_of(report) == "总结\n收到代表建议4件。"
