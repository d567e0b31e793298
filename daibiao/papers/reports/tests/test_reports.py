from datetime import date

import pytest
from django.core.exceptions import ValidationError

from daibiao.core.audit.models import Entry
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.lib.periods import Period
from daibiao.papers.reports import actions
from daibiao.papers.reports.actions import NoNumber, TargetGone, VersionedSpan
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.draft import Chip, Draft, Paragraph
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.typed_text import NoDraft
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import KeptFinding, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import choose_figure
from tests.support.builders import OPERATOR, a_township, a_training

pytestmark = pytest.mark.django_db

PAST = "XXX镇2024年人大工作报告\n一、学习\n布署学习。组织培训XX场次。编发简报XX期。\n"
STRANGER = Author(user=7, name="邻镇干事")


@pytest.fixture
def town() -> Township:
    town = a_township()
    a_training(town)
    return town


@pytest.fixture
def report(town: Township) -> Report:
    period = Period(date(2025, 1, 1), date(2025, 11, 20))
    start = ReportStart(township=town, year=2025, period=period, template=plain_document(PAST))
    return start_report(start=start, by=OPERATOR)


def text(report: Report) -> str:
    return draft_of_report(Report.objects.get(pk=report.pk)).text


def place(report: Report, words: str) -> VersionedSpan:
    start = text(report).index(words)
    return VersionedSpan(Report.objects.get(pk=report.pk).version, start, start + len(words))


def fresh(report: Report) -> Report:
    return Report.objects.get(pk=report.pk)


def test_a_past_report_becomes_this_years(report: Report) -> None:
    assert report.name == "青山镇2025年人大工作报告"
    assert "组织培训1场次" in text(report)
    assert [p.text for p in review_of(report).open] == ["XX期"]
    entry = Entry.objects.get(table="reports.Report")
    assert (entry.verb, entry.township) == ("add", report.township_id)


def test_report_actions_need_write_permission(report: Report) -> None:
    draft, by = draft_of_report(report), STRANGER
    here = place(report, "XX期")
    for write in (
        lambda: actions.save_text(report=report, version=1, draft=draft, by=by),
        lambda: refresh(report=report, version=1, by=by),
        lambda: actions.keep_finding(report=report, identity="x", reason="r", by=by),
        lambda: actions.heed_finding(report=report, identity="x", by=by),
        lambda: actions.bind_place(report=report, place=here, code="training.sessions", by=by),
    ):
        with pytest.raises(NotAllowed):
            write()
    assert fresh(report).version == 1
    period = Period(date(2025, 1, 1), date(2025, 11, 20))
    start = ReportStart(
        township=report.township, year=2025, period=period, template=plain_document(PAST)
    )
    with pytest.raises(NotAllowed):
        start_report(start=start, by=STRANGER)


def test_concurrent_write_raises_a_conflict(report: Report) -> None:
    mine, theirs = fresh(report), fresh(report)
    first = Draft((Paragraph("title", ("甲",)),))
    actions.save_text(report=theirs, version=1, draft=first, by=OPERATOR)
    with pytest.raises(DraftConflict, match="改过这份报告"):
        actions.save_text(report=mine, version=1, draft=first, by=OPERATOR)
    with pytest.raises(DraftConflict):
        actions.save_text(report=fresh(report), version=1, draft=first, by=OPERATOR)
    assert text(report) == "甲"
    assert fresh(report).name == "甲"


def test_a_text_that_was_emptied_is_not_stored(report: Report) -> None:
    with pytest.raises(NoDraft, match="撤销"):
        actions.save_text(report=report, version=1, draft=Draft(()), by=OPERATOR)
    assert "组织培训" in text(report)


def test_a_code_that_is_no_figure_is_refused(report: Report) -> None:
    draft = Draft((Paragraph("body", (Chip("nix.nix", "3"),)),))
    with pytest.raises(NoDraft, match=r"nix\.nix"):
        actions.save_text(report=report, version=1, draft=draft, by=OPERATOR)
    assert fresh(report).version == 1


@pytest.mark.slow
def test_a_number_that_was_typed_into_a_chip_is_not_believed(report: Report) -> None:
    draft = Draft((Paragraph("body", ("培训", Chip("training.sessions", "99"), "场")),))
    actions.save_text(report=report, version=1, draft=draft, by=OPERATOR)
    assert text(report) == "培训1场"


@pytest.mark.slow
def test_one_click_fix_can_be_applied_and_undone(report: Report) -> None:
    remark = next(r for r in review_of(report).remarks if r.finding.quote == "布署")
    actions.mend(report=report, version=1, identity=remark.identity, by=OPERATOR)
    assert "部署学习" in text(report)
    with pytest.raises(TargetGone):
        actions.mend(report=fresh(report), version=2, identity=remark.identity, by=OPERATOR)
    actions.take_back(report=fresh(report), version=2, by=OPERATOR)
    assert "布署学习" in text(report)
    with pytest.raises(TargetGone):
        actions.take_back(report=fresh(report), version=3, by=OPERATOR)


@pytest.mark.slow
def test_fix_from_a_stale_page_changes_nothing(report: Report) -> None:
    remark = next(r for r in review_of(report).remarks if r.finding.quote == "布署")
    actions.save_text(report=report, version=1, draft=draft_of_report(report), by=OPERATOR)
    with pytest.raises(DraftConflict):
        actions.mend(report=fresh(report), version=1, identity=remark.identity, by=OPERATOR)


@pytest.mark.slow
def test_an_open_place_is_filled_with_a_figure_and_its_own_measure_word(report: Report) -> None:
    choose_figure(report, "XX期", "training.sessions")
    assert draft_of_report(report).chips[-1].chip == Chip("training.sessions", "1")
    assert "编发简报1期" in text(report)
    assert not review_of(fresh(report)).open


@pytest.mark.slow
def test_a_chip_is_given_another_figure_or_none(report: Report) -> None:
    start = text(report).index("1场次")
    here = VersionedSpan(1, start, start + 1)
    actions.bind_place(report=report, place=here, code="training.attendances", by=OPERATOR)
    draft = draft_of_report(fresh(report))
    assert "training.attendances" in {p.chip.code for p in draft.chips}
    held = next(p for p in draft.chips if p.chip.code == "training.attendances")
    actions.unbind(report=fresh(report), place=VersionedSpan(2, held.start, held.end), by=OPERATOR)
    assert f"{held.chip.text}场次【待核】" in text(report)
    assert "training.attendances" not in {p.chip.code for p in draft_of_report(fresh(report)).chips}


def test_a_rate_without_a_base_fills_nothing(report: Report) -> None:
    start = text(report).index("1场次")
    with pytest.raises(NoNumber):
        actions.bind_place(
            report=report,
            place=VersionedSpan(1, start, start + 1),
            code="suggestions.satisfaction_rate",
            by=OPERATOR,
        )


@pytest.mark.slow
def test_a_place_that_is_not_there_is_not_bound(report: Report) -> None:
    with pytest.raises(TargetGone):
        actions.bind_place(
            report=report, place=VersionedSpan(1, 0, 2), code="training.sessions", by=OPERATOR
        )
    with pytest.raises(TargetGone):
        actions.unbind(report=report, place=VersionedSpan(1, -1, -1), by=OPERATOR)


@pytest.mark.slow
def test_numbers_are_counted_again_and_the_difference_is_kept(
    report: Report, town: Township
) -> None:
    assert refresh(report=report, version=1, by=OPERATOR) == 0
    assert fresh(report).version == 1
    a_training(town, date(2025, 5, 1), "惠农政策")
    assert refresh(report=fresh(report), version=1, by=OPERATOR) == 1
    assert "组织培训2场次" in text(report)
    change = fresh(report).pressed["changes"][0]
    assert (change["old"], change["new"], change["unit"]) == ("1", "2", "场次")


def test_a_finding_is_kept_with_a_reason_only(report: Report) -> None:
    remark = next(r for r in review_of(report).remarks if r.finding.quote == "布署")
    with pytest.raises(ValidationError):
        actions.keep_finding(report=report, identity=remark.identity, reason="  ", by=OPERATOR)
    for reason in ("原文如此", "县里的写法"):
        actions.keep_finding(report=report, identity=remark.identity, reason=reason, by=OPERATOR)
    assert KeptFinding.objects.get().reason == "县里的写法"
    assert remark.identity not in {r.identity for r in review_of(report).heeded}
    actions.heed_finding(report=report, identity=remark.identity, by=OPERATOR)
    assert remark.identity in {r.identity for r in review_of(report).heeded}
    with pytest.raises(TargetGone):
        actions.keep_finding(report=report, identity="nix", reason="因为", by=OPERATOR)


def test_the_audit_log_says_what_was_done_without_the_whole_text(report: Report) -> None:
    actions.save_text(report=report, version=1, draft=draft_of_report(report), by=OPERATOR)
    entry = Entry.objects.filter(table="reports.Report").latest("pk")
    assert entry.change == {"version": 2, "did": "改正文"}


def test_a_period_that_ends_before_it_begins_is_refused(report: Report) -> None:
    report.first, report.last = report.last, report.first
    with pytest.raises(ValidationError):
        report.full_clean()
