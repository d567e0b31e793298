"""Long work on a report reads without the write lock, and loses no write that came in between."""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from django.db import DatabaseError, connection

from daibiao.core.audit.reading import snapshot
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.standing import Standing
from daibiao.county.actions import SubmissionRequest, create_submission
from daibiao.county.submission_file import read
from daibiao.lib.periods import Period
from daibiao.papers.reports.actions import save_text
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.draft import Draft, Paragraph, chip
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.editing.storage import DraftConflict, add_notes, write_draft
from daibiao.papers.reports.following import refresh
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.signing.sign_off import NotReady, SignOff, sign_off
from daibiao.papers.reports.tests.drafting import drafted, text_of, ticks
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_township, some_opinions

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]
YEAR = Period.year(2025)
SECONDS_FOR_A_SAVE = 20


@pytest.fixture
def town() -> Township:
    town = a_township()
    some_opinions(town, 3)
    return town


@pytest.fixture
def report(town: Township) -> Report:
    report = start_report(start=ReportStart(township=town, year=2025, period=YEAR), by=OPERATOR)
    counted = Paragraph("body", ("收集群众意见", chip("opinions.received", "3"), "条。"))
    draft = Draft((*draft_of_report(report).paragraphs, counted))
    write_draft(report, report.version, draft, OPERATOR, None)
    return report


def void_an_opinion() -> None:
    opinion = Opinion.objects.filter(standing=Standing.CONFIRMED).earliest("pk")
    opinion.standing = Standing.VOID
    save(row=opinion, township=opinion.township_id, by=OPERATOR, why="重复登记")


@contextmanager
def meanwhile(write: Callable[[], object]) -> Iterator[None]:
    """Let a colleague finish `write` while the block first reads opinions."""
    outcomes = []

    def colleague() -> None:
        try:
            outcomes.append(write())
        finally:
            connection.close()

    thread = threading.Thread(target=colleague)

    def pause(execute: Callable[..., Any], sql: str, *more: Any) -> Any:
        if Opinion._meta.db_table in sql and thread.ident is None:
            thread.start()
            thread.join(SECONDS_FOR_A_SAVE)
            assert outcomes, "the colleague's save had to wait"
        return execute(sql, *more)

    with connection.execute_wrapper(pause):
        yield
    assert outcomes


def test_a_save_goes_through_during_a_draft_which_keeps_to_one_moment(town: Township) -> None:
    with meanwhile(void_an_opinion):
        report = drafted(town, "summary")
    assert "意见建议3条" in text_of(report)
    assert refresh(report=report, version=report.version, by=OPERATOR)
    assert "意见建议2条" in text_of(report)


def test_a_save_goes_through_while_the_countys_file_is_counted(town: Township) -> None:
    wish = SubmissionRequest(year=2025, period=YEAR, with_rows=True)
    with meanwhile(void_an_opinion):
        first = create_submission(township=town, wish=wish, by=OPERATOR)
    second = create_submission(township=town, wish=wish, by=OPERATOR)
    assert [read(bytes(file.content)).content.head.number for file in (first, second)] == [1, 2]


def test_a_refresh_does_not_overwrite_an_edit_that_came_in_between(report: Report) -> None:
    def edit() -> None:
        theirs = Report.objects.get()
        draft = draft_of_report(theirs)
        added = draft.spliced(1, 1, [Paragraph("body", ("各位代表辛苦了。",))])
        save_text(report=theirs, version=theirs.version, draft=added, by=OPERATOR)

    void_an_opinion()
    with meanwhile(edit), pytest.raises(DraftConflict):
        refresh(report=report, version=report.version, by=OPERATOR)
    assert "各位代表辛苦了" in text_of(Report.objects.get())


def test_a_refresh_keeps_a_comment_that_came_in_between(report: Report) -> None:
    comment = MarginNote(kind=NoteKind.COMMENT, paragraph=1, identity="c1", text="请写具体些")
    void_an_opinion()
    with meanwhile(lambda: add_notes(Report.objects.get(), [comment], OPERATOR)):
        refresh(report=report, version=report.version, by=OPERATOR)
    stored = Report.objects.get()
    assert "意见2条" in text_of(stored)
    assert [note.text for note in document_of(stored).notes] == ["请写具体些"]


def test_a_figure_that_changes_during_signing_is_not_signed(report: Report) -> None:
    wish = SignOff(version=report.version, accepted=ticks(report))
    with meanwhile(void_an_opinion), pytest.raises(NotReady, match="1 处与台账不符"):
        sign_off(report=report, wish=wish, by=OPERATOR)
    assert not Edition.objects.exists()


def test_a_write_inside_a_snapshot_fails_instead_of_vanishing(town: Township) -> None:
    with pytest.raises(DatabaseError), snapshot():
        Township.objects.update(name="红岩镇")
    assert Township.objects.update(name="红岩镇") == 1
