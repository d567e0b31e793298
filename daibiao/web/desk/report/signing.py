"""The sign-off dialog (定稿), which takes the signer's confirmations and freezes an edition."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.export.word_files import layout_notice
from daibiao.papers.reports.filling.papers_for_each import papers_of
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import list_todos
from daibiao.papers.reports.review.value_rows import ValueState
from daibiao.papers.reports.signing.caveats import caveats_of
from daibiao.papers.reports.signing.repetition import repetitions_of
from daibiao.papers.reports.signing.sign_off import (
    MAX_NOTE_CHARS,
    AlreadySigned,
    SignOff,
    digest_of_copies,
    sign_off,
)
from daibiao.papers.reports.signing.typed_numbers import numbers_needing_source
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_desk_and_report
from daibiao.web.desk.report.edit_forms import VersionForm
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.pane import list_lines
from daibiao.web.desk.report.papers_for_each import named_copies
from daibiao.web.desk.report.sentence_checks import sentences_to_confirm
from daibiao.web.form_input import ListField, describe_errors, posted_data


class SignOffForm(VersionForm):
    """The signer's confirmations, and the sources of the numbers that were typed by hand.

    `own` has one source for each such number; `source` is used for those left empty. One checkbox
    in `accepted` may list the identities of several sentences.
    """

    source = forms.CharField(label="来源", max_length=MAX_NOTE_CHARS, required=False)
    own = ListField(
        forms.CharField(max_length=MAX_NOTE_CHARS, required=False),
        label="各数的来源",
        required=False,
    )
    why = forms.CharField(label="修改内容和原因", max_length=MAX_NOTE_CHARS, required=False)
    accepted = ListField(forms.CharField(), label="已知悉的事项", required=False)
    seen_copies = forms.CharField(required=False, widget=forms.HiddenInput)


@require_http_methods(["GET", "HEAD", "POST"])
def sign_off_report(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_desk_and_report(request, report, with_records=True)
    if not row.is_written_by(desk.author):
        raise PermissionDenied("您的账号只能看，不能定稿。")
    form = SignOffForm(posted_data(request))
    if form.is_valid():
        try:
            edition = sign_off(report=row, wish=_submission(form, desk, row), by=desk.author)
        except AlreadySigned as error:
            messages.info(request, str(error))
            return redirect("report-page", row.pk)
        except Refused as error:
            form.add_error(None, str(error))
        else:
            return redirect("report-edition", row.pk, edition.number)
    if form.is_bound:  # so that the signer sees what has moved
        follow_records(row)
    context = {"desk": desk, "report": row, "form": form}
    context |= {"why": describe_errors(form) if form.is_bound else "", **_checks(desk, row, form)}
    return render_part(request, "signing", context)


def _submission(form: SignOffForm, desk: Desk, report: Report) -> SignOff:
    """Return the valid form's data as a `SignOff`. Raises Refused."""
    cleaned = form.cleaned_data
    return SignOff(
        version=cleaned["version"],
        source=cleaned["source"],
        sources=cleaned["own"],
        why=cleaned["why"],
        accepted=[identity for ticked in cleaned["accepted"] for identity in ticked.split()],
        copies=named_copies(papers_of(report, desk.author)) if report.is_for_each else (),
        seen_copies=cleaned["seen_copies"],
    )


def _checks(desk: Desk, report: Report, form: SignOffForm) -> dict[str, Any]:
    """Return the sign-off dialog's context: to-do items, and if none blocks, what to confirm."""
    before = report.editions.only("number", "version").first()
    if before and before.version == report.version:
        return {"before": before}
    review = review_of(report)
    todos = list_todos(review)
    context = {"before": before, "lines": list_lines(todos, review.draft)}
    if any(item.kind.blocks_signing for item in todos):
        return context
    typed = numbers_needing_source(review, PaperSource.load(report.source))
    sources = form["own"].value() or []
    papers = papers_of(report, desk.author) if report.is_for_each else []
    return context | {
        "is_ready": True,
        "counts": review.counts,
        "reviewed": review,
        "sentences": sentences_to_confirm(review, report),
        "uncompared": [row for row in review.rows if row.state is ValueState.NOT_COMPARED],
        "layout_notice": layout_notice(report, review.draft),
        "caveats": caveats_of(report, review),
        "sees_confidential": desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER),
        "repetitions": repetitions_of(report),
        "typed": [
            (number, sources[n] if n < len(sources) else "") for n, number in enumerate(typed)
        ],
        "typed_count": sum(not (number.sentence or number.is_lent) for number in typed),
        "lent_count": sum(number.is_lent for number in typed),
        "copies": len(papers),
        "seen_copies": digest_of_copies(named_copies(papers)),
        "unfinished_copies": sum(bool(paper.open) for paper in papers),
    }
