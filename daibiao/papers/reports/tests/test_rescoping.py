"""A stored paper is filled again for another subject or period, and for each of its kind."""

from datetime import date

import pytest

from daibiao.core.people.models import Group
from daibiao.core.places.models import Home, Township
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.papers_for_each import SettledPaper, subjects_in
from daibiao.papers.reports.filling.rescoping import (
    links_for,
    rescope_report,
)
from daibiao.papers.reports.filling.value_answers import TableAnswers, take_answers
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import first_half
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.value_rows import SUGGESTED
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.small_town import YEAR, of_deputy, recorded_town, template, town
from tests.support.builders import OPERATOR

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db
RECEIVED = "suggestions.received"
OWN_REPORT = "述职报告\n报告人：{}\n我领衔提出建议{}件。全镇共有镇人大代表{}名。我捐款XX元。"


def rescoped(report: Report, scope: ReportScope) -> str:
    rescope_report(report=report, version=report.version, scope=scope, by=OPERATOR)
    return text_of(report)


@pytest.mark.slow
def test_another_period_fills_the_blanks_anew_and_leaves_what_was_written(town: Township) -> None:
    text = "总结\n收到代表建议{}件。召开人代会2次。"
    report = template(ReportScope(town, YEAR), text.format("XX"))
    assert text_of(report) == text.format(4)
    assert rescoped(report, ReportScope(town, first_half(2025))) == text.format(3)
    assert rescoped(report, ReportScope(town, Period.year(2024))) == text.format(2)
    assert (report.year, ReportScope.of_report(report).period) == (2024, Period.year(2024))
    with pytest.raises(DraftConflict):
        rescope_report(report=report, version=0, scope=ReportScope(town, YEAR), by=OPERATOR)
    report.form = "presidium"
    with pytest.raises(Refused, match="另填一份"):
        rescoped(report, ReportScope(town, YEAR))


@pytest.mark.slow
def test_another_deputy_gets_her_numbers_and_is_offered_her_name(town: Township) -> None:
    report = template(of_deputy(town, "周林"), OWN_REPORT.format("XXX", "XX", "XX"))
    row = review_of(report).rows[0]
    assert row.suggestion == "周林"
    answers = TableAnswers(version=report.version, chosen={row.span: row.first_key})
    take_answers(report=report, answers=answers, by=OPERATOR)
    assert text_of(report) == OWN_REPORT.format("周林", 2, 3)
    assert rescoped(report, of_deputy(town, "吴梅")) == OWN_REPORT.format("XXX", 1, 3)
    assert review_of(report).rows[0].suggestion == "吴梅"


def test_each_deputy_gets_a_paper_with_the_unknown_left_open(town: Township) -> None:
    scope = of_deputy(town, "周林")
    report = template(scope, OWN_REPORT.format("XXX", "XX", "XX"))
    stored = document_of(report).links, document_of(report).places
    papers = SettledPaper(draft_of_report(report), ReportFacts(scope), *stored).papers()
    assert {one.file_name: (one.draft.text, one.open_words()) for one in papers} == {
        name: (OWN_REPORT.format(name, count, 3), ["我捐款XX元"])
        for name, count in (("周林", 2), ("吴梅", 1), ("郑兰", 1))
    }
    with pytest.raises(Refused, match="写谁"):
        SettledPaper(draft_of_report(report), ReportFacts(ReportScope(town, YEAR)))


@pytest.mark.slow
def test_a_groups_name_is_a_blank_again_for_the_next_group(town: Township) -> None:
    first, second = Group.objects.filter(township=town).order_by("pk")
    report = template(ReportScope(town, YEAR, "groups", first.pk), "XX代表小组总结\n提出建议XX件。")
    answers = TableAnswers(
        version=report.version, chosen={review_of(report).rows[0].span: SUGGESTED}
    )
    take_answers(report=report, answers=answers, by=OPERATOR)
    assert text_of(report) == "第一代表小组总结\n提出建议3件。"
    assert (
        rescoped(report, ReportScope(town, YEAR, "groups", second.pk))
        == "XX代表小组总结\n提出建议1件。"
    )


def test_the_former_deputys_name_brings_none_of_his_numbers(town: Township) -> None:
    text = "履职情况\n{}代表提出建议{}件，好点子有{}件。"
    scope = of_deputy(town, "周林")
    report = template(scope, text.format("XXX", "XX", "XX"))
    name, ideas, _ = review_of(report).rows
    chosen = {name.span: SUGGESTED, ideas.span: f"={RECEIVED}@of={scope.subject.value}"}
    take_answers(
        report=report, answers=TableAnswers(version=report.version, chosen=chosen), by=OPERATOR
    )
    assert text_of(report) == text.format("周林", 2, 2)
    assert rescoped(report, of_deputy(town, "吴梅")) == text.format("XXX", 1, 1)


def test_a_blank_that_one_deputy_leaves_open_is_counted_for_each(town: Township) -> None:
    draft = as_written(plain_document("述职报告\n我领衔提出建议XX件。"))
    papers = SettledPaper(draft, ReportFacts(of_deputy(town, "周林"))).papers()
    assert [one.draft.text.rpartition("建议")[2] for one in papers] == ["XX件。", "1件。", "1件。"]


def test_only_groups_and_homes_of_the_period_get_a_paper(town: Township) -> None:
    for name, days in {
        "早撤的": {"dissolved_on": date(2024, 12, 31)},
        "年初撤的": {"dissolved_on": YEAR.first},
        "年底建的": {"founded_on": YEAR.last},
        "晚建的": {"founded_on": date(2026, 1, 1)},
    }.items():
        Group.objects.create(township=town, name=name, **days)
    names = {one.name for one in subjects_in(town, YEAR, SubjectKind.GROUP)}
    assert names == {"第一代表小组", "第二代表小组", "年初撤的", "年底建的"}

    Home.objects.filter(township=town).update(closed_on=YEAR.first)
    assert [one.name for one in subjects_in(town, YEAR, SubjectKind.HOME)] == ["柳湾村代表之家"]
    with pytest.raises(Refused, match="还没有登记代表之家"):
        subjects_in(town, Period.year(2026), SubjectKind.HOME)


@pytest.mark.parametrize(
    ("before", "after", "key", "moved"),
    [
        (3, 5, f"{RECEIVED}@of=deputy.3", f"{RECEIVED}@of=deputy.5"),
        (3, None, f"{RECEIVED}@of=deputy.3", RECEIVED),
        (None, 5, RECEIVED, f"{RECEIVED}@of=deputy.5"),
        (3, 5, RECEIVED, RECEIVED),
        (None, 5, "presidium.topics", None),
        (3, 5, "one record", None),
        (3, 3, "one record", "one record"),
    ],
)
def test_a_link_follows_the_subject_or_lapses(
    before: int | None, after: int | None, key: str, moved: str | None
) -> None:
    scopes = (
        ReportScope(Township(pk=100), YEAR, *(("deputies", 100 + row) if row else ()))
        for row in (before, after)
    )
    links = {"value": Link(LinkAuthor.MODEL, (Operand(key),)), "no record": Link(LinkAuthor.CLERK)}
    followed = {"value": Link(LinkAuthor.MODEL, (Operand(moved),))} if moved else {}
    assert links_for(links, *scopes) == followed | {"no record": Link(LinkAuthor.CLERK)}
