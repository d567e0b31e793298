"""The chairperson's remarks and decision hold for the text that was read."""

import pytest

from daibiao.core.people.models import Role
from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import NotAllowed
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import take_back
from daibiao.papers.reports.assistant.returned_texts import apply_changes
from daibiao.papers.reports.assistant.revisions.comparison import ParagraphChange
from daibiao.papers.reports.models import ApprovalStep
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.approval import (
    add_remark,
    decide_on,
    open_remarks,
    withdraw_remark,
)
from daibiao.papers.reports.signing.caveats import caveats_of
from daibiao.papers.reports.tests.drafting import drafted, retype
from tests.support.builders import OPERATOR, a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_only_the_presidium_agrees_and_only_to_the_text_that_it_read() -> None:
    town = a_township()
    report = drafted(town)
    agreement = {
        "report": report,
        "version": report.version,
        "step": ApprovalStep.AGREED,
        "words": "",
    }
    chair = author_of(an_account(Role.PRESIDIUM, town, "zhuxi"))
    with pytest.raises(NotAllowed):
        decide_on(**agreement, by=author_of(an_account(Role.CLERK, town, "ganshi")))
    decide_on(**agreement, by=chair)
    assert caveats_of(report, review_of(report)) == []
    retype(report, "各位代表：", "各位代表、同志们：")
    (caveat,) = caveats_of(report, review_of(report))
    assert "已同意，此后正文改过" in caveat.message
    with pytest.raises(Refused, match="又改过"):
        decide_on(**agreement, by=chair)


def test_a_remark_is_withdrawn_by_its_writer_and_a_return_needs_one() -> None:
    town = a_township()
    report, chair = drafted(town), author_of(an_account(Role.PRESIDIUM, town, "zhuxi"))
    add_remark(report=report, paragraph=2, words="再短些", by=chair)
    (remark,) = open_remarks(report)
    with pytest.raises(NotAllowed):
        withdraw_remark(report=report, identity=remark.identity, by=OPERATOR)
    withdraw_remark(report=report, identity=remark.identity, by=chair)
    report.refresh_from_db()
    with pytest.raises(Refused, match="要改什么"):
        decide_on(
            report=report, version=report.version, step=ApprovalStep.RETURNED, words="", by=chair
        )


def test_an_undo_puts_a_remark_back_at_its_paragraph() -> None:
    report = drafted(a_township())
    add_remark(report=report, paragraph=4, words="再短些", by=OPERATOR)
    apply_changes(
        report=report,
        version=report.version,
        changes=[ParagraphChange(index=4, text="")],
        by=OPERATOR,
    )
    take_back(report=report, version=report.version, by=OPERATOR)
    assert [note.paragraph for note in open_remarks(report)] == [4]
