from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.core.places.models import Township
from daibiao.core.places.parameter_values import ParameterInput, set_parameter
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.voiding import StandingChange, set_standing
from daibiao.lib.periods import Period
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.signing.editions import (
    changed_figures,
    find_drifts,
    format_ranges,
    frozen_figures_of,
    is_seal_intact,
    parse_ranges,
    rows_since,
    seal_of,
)
from daibiao.papers.reports.signing.sign_off import (
    SIGNERS_LIMIT,
    AlreadySigned,
    NeedsAnother,
    NoReason,
    NotReady,
    SignOff,
    sign_off,
)
from daibiao.papers.reports.tests.drafting import ticks
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.text.proofreading.run import proofread
from tests.support.builders import OPERATOR, a_report, a_township, a_training
from tests.support.token_lines import from_token_lines, tokens_of

pytestmark = pytest.mark.slow

WORDS = "青山镇2025年人大工作报告\n组织培训XX场次，现场观摩7次。"


@pytest.fixture
def town(db: None) -> Township:
    town = a_township()
    a_training(town)
    a_training(town, date(2025, 5, 1), "茶园管护")
    return town


@pytest.fixture
def report(town: Township) -> Report:
    """One number from the registers, and one that somebody checked by hand."""
    report = a_report(town, WORDS)
    rewrite(report, UNCHECKED, "")
    return report


def sign(report: Report, by: Author = OPERATOR, **request_fields: str) -> Edition:
    report.refresh_from_db()
    sign_off_request = SignOff(
        version=report.version,
        source=request_fields.pop("source", "镇农技站的记录"),
        accepted=ticks(report),
        **request_fields,
    )
    return sign_off(report=report, wish=sign_off_request, by=by)


def rewrite(report: Report, old: str, new: str) -> None:
    report.refresh_from_db()
    known = draft_of_report(report)
    lines = "\n".join(tokens_of(paragraph) for paragraph in known.paragraphs).replace(old, new)
    save_text(
        report=report, version=report.version, draft=from_token_lines(lines, known), by=OPERATOR
    )


def test_an_edition_holds_the_figures_with_their_rows(report: Report, town: Township) -> None:
    edition = sign(report)
    (figure,) = [f for f in frozen_figures_of(edition) if f.code == "training.sessions"]
    assert (edition.number, figure.value, len(figure.keys)) == (1, "2", 2)
    assert is_seal_intact(edition)
    assert not find_drifts(edition)


def test_an_edition_with_an_identity_number_keeps_its_seal(report: Report) -> None:
    edition, number = sign(report), "620102199001011234"
    # As an earlier release sealed it; storing it masks the number.
    edition.paragraphs[1]["pieces"][0] = f"身份证{number}"
    edition.seal = seal_of(edition)
    edition.save()
    edition.refresh_from_db()
    assert (number in str(edition.paragraphs), is_seal_intact(edition)) == (False, True)


def test_tampering_with_an_edition_breaks_its_seal(report: Report) -> None:
    edition = sign(report)
    edition.paragraphs[1]["pieces"][0] = "组织培训很多"
    assert not is_seal_intact(edition)


def test_a_row_that_comes_later_shows_as_drift_and_changes_nothing(
    report: Report, town: Township
) -> None:
    edition = sign(report)
    new = a_training(town, date(2025, 6, 1), "安全生产")
    (drift,) = find_drifts(edition)
    assert (drift.figure.value, drift.now) == ("2", "3")
    since = rows_since(edition, drift.figure)
    assert (len(since.come), since.gone) == (1, set())
    move = StandingChange(Standing.VOID, "void", "重复")
    set_standing(row=new.event, move=move, township=town.pk, by=OPERATOR)
    assert not find_drifts(edition)


def test_corrected_report_is_a_new_edition_with_a_diff(report: Report, town: Township) -> None:
    first = sign(report)
    with pytest.raises(AlreadySigned):
        sign(report)
    a_training(town, date(2025, 6, 1), "安全生产")
    report.refresh_from_db()
    refresh(report=report, version=report.version, by=OPERATOR)
    with pytest.raises(NoReason, match="改了什么"):
        sign(report)
    second = sign(report, why="补记六月的培训")
    changes = list(changed_figures(frozen_figures_of(first), frozen_figures_of(second)))
    assert (second.number, [change[2:] for change in changes]) == (2, [("2", "3")])


def test_open_or_stale_numbers_block_sign_off(town: Township) -> None:
    with pytest.raises(NotReady, match="1 处还没有数"):
        sign(a_report(town, "青山镇2025年工作报告\n编发简报XX期。"))
    changed = a_report(town, "青山镇2025年工作报告\n组织培训XX场次。")
    a_training(town, date(2025, 6, 1), "安全生产")
    with pytest.raises(NotReady, match="与台账不符，请先更正"):
        sign(changed)
    assert not Edition.objects.exists()


def test_typed_number_needs_a_source(report: Report) -> None:
    with pytest.raises(NoReason, match="7次"):
        sign(report, source=" ")
    assert sign(report).typed == [
        {"text": "7次", "line": "组织培训2场次，现场观摩7次。", "source": "镇农技站的记录"}
    ]


def test_last_editor_cannot_sign_when_two_signers_are_required(
    report: Report, town: Township
) -> None:
    two = ParameterInput(code=SIGNERS_LIMIT, value=2, source="主席团决定", since=date(2025, 1, 1))
    set_parameter(place=town, wanted=two, by=OPERATOR)
    rewrite(report, "工作报告", "工作总结")
    with pytest.raises(NeedsAnother):
        sign(report)
    other = Author(name="张主席", townships=None)
    assert sign(report, by=other).signed_by == "张主席"


def test_a_text_that_changed_meanwhile_is_not_signed_unseen(report: Report) -> None:
    seen = report.version
    rewrite(report, "现场观摩7次", "现场观摩8次")
    with pytest.raises(DraftConflict):
        sign_off(report=report, wish=SignOff(version=seen, source="记录"), by=OPERATOR)


def test_signing_needs_write_permission(report: Report) -> None:
    with pytest.raises(NotAllowed):
        sign(report, by=Author(name="外人"))


@given(st.sets(st.integers(min_value=1, max_value=500)))
def test_key_ranges_round_trip(keys: set[int]) -> None:
    assert set(parse_ranges(format_ranges(sorted(keys)))) == keys


def test_next_year_a_paragraph_that_did_not_change_is_pointed_out(town: Township) -> None:
    words = "组织代表到现场观摩产业项目7次，提出意见建议20条，镇政府已经全部采纳。"
    last = a_report(town, f"青山镇2025年人大工作报告\n{words}")
    for asked_for, typed in (
        (f"7次{UNCHECKED}", "0次"),
        (f"20条{UNCHECKED}", "0条"),
        (UNCHECKED, ""),
    ):
        rewrite(last, asked_for, typed)
    sign(last)
    text = draft_of_report(last).text.replace("2025", "2026")
    asked = load_context(
        ReportFacts(ReportScope(town, Period(date(2026, 1, 1), date(2026, 12, 31)))), 2026
    )
    findings = proofread(text, asked.facts(()))
    assert "same_as_last_year" in {finding.kind for finding in findings}
    Report.objects.update(book="activities", row=1)  # a bulletin is not last year's report
    assert not load_context(ReportFacts(ReportScope(town, Period.year(2026))), 2026).last_year
