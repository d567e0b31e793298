"""The step before a record's sheet or news piece: its doubtful words, if it has any."""

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.reports.editing.from_records.news_piece import FORM, follow_account
from daibiao.papers.reports.facts.material import note_of
from daibiao.papers.reports.writing.sheet.doubts import MaskingAnswers, MaskingDoubts, text_mark
from daibiao.text.prose.name_tagger.names import TaggerUnavailable, is_tagger_available
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.rows.access import get_row
from daibiao.web.desk.rows.report_note import paper_about
from daibiao.web.form_input import ListField, describe_errors, posted_data, status_of

# What may follow the step, with the words of its button.
PAPERS = {
    "pdf": "确认并打印",
    "docx": "确认并下载",
    FORM: "确认并写简报",
    "platform": "确认",
}


class AnswersForm(forms.Form):
    """The ticks of `desk/rows/doubts_list.html`; `asked` is the digest of the list shown."""

    asked = forms.CharField(max_length=64, label="待确认的词语")
    masked = ListField(forms.CharField(max_length=400), label="遮去的词语", required=False)
    struck = ListField(forms.CharField(max_length=40), label="略去的句子", required=False)
    released = ListField(forms.CharField(max_length=40), label="装订的信息稿", required=False)

    def answers(self, *released: str) -> MaskingAnswers:
        """Return what the clerk sent, and these further texts as passed. Raises Refused."""
        if not self.is_valid():
            raise Refused(describe_errors(self))
        sent = self.cleaned_data
        return MaskingAnswers(
            digest=sent["asked"],
            masked=sent["masked"],
            struck=sent["struck"],
            released=[*sent["released"], *released],
        )


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def confirm_doubts(request: HttpRequest, slug: str, pk: int, paper: str) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    entry = get_row(desk, slug, pk)
    desk.must_see(PersonalData.WORKBOOK)
    if paper not in PAPERS:
        raise Http404
    if not is_tagger_available():
        messages.error(request, str(TaggerUnavailable()))
        return redirect("row", slug, pk)
    note, form = note_of(entry), AnswersForm(posted_data(request))
    doubts = MaskingDoubts(desk.town, [note])
    if not form.is_bound and paper != FORM and not doubts:
        return _go_on(desk, entry, paper)
    if form.is_bound:
        try:
            # Whoever reads the news piece reads the clerk's text, so writing it passes that text.
            answers = form.answers(*([text_mark(note)] if paper == FORM else []))
            with transaction.atomic():
                doubts.store(answers, desk.author)
                for stored, before in doubts.items:
                    follow_account(note=stored, before=before, by=desk.author)
            return _go_on(desk, entry, paper)
        except Refused as error:
            messages.error(request, str(error))
            return redirect(request.path)
    context = {"desk": desk, "entry": entry, "doubts": doubts, "button": PAPERS[paper]}
    context["other_day"] = note.other_day(entry.shared)
    return render(request, "desk/rows/doubts.html", context, status=status_of(form))


def _go_on(desk: Desk, entry: RegisterRow, paper: str) -> HttpResponse:
    if paper == FORM:
        return redirect("report-page", paper_about(entry, FORM, desk).pk)
    if paper == "platform":
        return redirect("row-platform", entry.slug, entry.row.pk)
    return redirect("row-sheet", entry.slug, entry.row.pk, paper)
