"""View, export and publish a signed edition of a report."""

from contextlib import suppress

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.safestring import SafeString
from django.views.decorators.http import require_POST, require_safe

from daibiao.core.people.queries import author_of
from daibiao.core.registers.author import NotAllowed
from daibiao.core.registers.personal_data import PersonalData
from daibiao.figures.codes import figure_of
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import note_export
from daibiao.papers.reports.assistant.returned_texts import remember_export
from daibiao.papers.reports.drafts.diff import diff_drafts
from daibiao.papers.reports.drafts.draft import Draft, PlacedChip
from daibiao.papers.reports.drafts.list_rows import is_of_table
from daibiao.papers.reports.drafts.margin_notes import NoteKind
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.export.exporting import WRITERS
from daibiao.papers.reports.export.masking import hide_in_draft
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.export.word_files import (
    filled_file,
    read_word_file,
    word_file_of,
)
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts, valid_citation
from daibiao.papers.reports.filling.lists.cells import TooManyRows
from daibiao.papers.reports.filling.lists.following import ListDrift, find_list_drifts
from daibiao.papers.reports.models import Edition, Publication
from daibiao.papers.reports.queries import document_of, dress_of
from daibiao.papers.reports.signing.caveats import residents_of
from daibiao.papers.reports.signing.editions import (
    changed_figures,
    find_drifts,
    frozen_figures_of,
    is_seal_intact,
    rows_since,
    signed_sentences,
)
from daibiao.papers.reports.signing.publishing import publish, text_of_edition, unpublish
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.text.documents.file_cleaning import clean_any_file
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import (
    get_desk_and_report,
    hide_list_cells,
    readable_text,
    require_writer,
)
from daibiao.web.desk.report.citations import citation_context, table_cell_context
from daibiao.web.desk.report.draft_html import render_copy
from daibiao.web.desk.report.exports import (
    ARCHIVE,
    can_export,
    export_kinds,
    file_response,
    offer_standard_layout,
    own_file_response,
    wants_own_file,
)
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.papers_for_each import archive_response
from daibiao.web.desk.report.public_names import PublicNamesForm, words_to_clear
from daibiao.web.desk.report.sentence_checks import ShownFact, shown_fact
from daibiao.web.form_input import (
    describe_errors,
)
from daibiao.web.readers import current_reader

MAX_ROWS_SHOWN = 200


class PublishEditionForm(forms.Form):
    """Publishes a signed edition, or withdraws it if the button `do` is "back"."""

    do = forms.ChoiceField(choices=[("back", "撤回")], required=False, widget=forms.HiddenInput)


def get_edition(request: HttpRequest, report: int, edition: int) -> tuple[Desk, Edition]:
    """Return the desk and a signed edition. Raises NotLoggedIn, PermissionDenied, Http404."""
    desk, row = get_desk_and_report(request, report)
    stored = row.editions.filter(number=edition).first()
    if stored is None:
        raise Http404
    stored.report = row
    if row.lists:
        hide_list_cells(row, from_stored(stored.paragraphs))
    return desk, stored


@require_safe
def show_edition(request: HttpRequest, report: int, edition: int) -> HttpResponse:
    desk, row = get_edition(request, report, edition)
    before = row.report.editions.filter(number=row.number - 1).first()
    draft, figures = readable_text(desk, row.report, row.paragraphs), frozen_figures_of(row)
    now = {drift.figure.code: drift.now for drift in find_drifts(row)}
    now |= _changed_records(row, draft)
    earlier = readable_text(desk, row.report, before.paragraphs) if before else None
    facts = ReportFacts(ReportScope.of_report(row.report))
    doubtful = words_to_clear(desk, row.report, PublicText(text_of_edition(row), facts.residents))
    context = {
        "desk": desk,
        "report": row.report,
        "edition": row,
        "editions": row.report.editions.only("number", "signed_at"),
        "findings": _findings_for(desk, row),
        "is_whole": is_seal_intact(row),
        "publication": Publication.objects.filter(edition=row).first(),
        "sheet": _sheet(row, draft, now),
        "figures": [(figure, now.get(figure.code)) for figure in figures],
        "now": now,
        "list_drifts": _list_drifts(row),
        "cited": _signed_facts(row),
        "residents": residents_of(draft, facts),
        "doubtful": doubtful,
        "has_new_words": not all(word.is_answered for word in doubtful),
        "sees_confidential": desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER),
        "kinds": export_kinds(row),
        "has_own_file": word_file_of(row) is not None,
        "before": before,
        "changes": list(changed_figures(frozen_figures_of(before), figures)) if before else [],
        "words": diff_drafts(earlier, draft) if earlier else [],
    }
    return render_part(request, "edition", context)


def _findings_for(desk: Desk, edition: Edition) -> list[dict[str, str]]:
    """Return an edition's findings, without reviewers' comments unless the user is a writer."""
    if edition.report.is_written_by(desk.author):
        return list(edition.findings)
    notes = document_of(edition.report).notes
    remarks = [note.text for note in notes if note.kind == NoteKind.COMMENT]
    return [
        finding
        for finding in edition.findings
        if not any(text in finding["message"] for text in remarks)
    ]


def _signed_facts(edition: Edition) -> list[tuple[str, list[ShownFact]]]:
    """Return each sentence with the facts that supported it at signing, linked to records.

    A fact that may no longer be shown, such as an opinion that has become confidential, is replaced
    by a notice.
    """
    sentences, report = signed_sentences(edition), edition.report
    book = FactBook(ReportFacts(ReportScope.of_edition(edition)))
    book.load(fact["key"] for sentence in sentences for fact in sentence["facts"])

    def shown(signed: dict[str, str], said: str) -> ShownFact:
        now = book.fact(signed["key"])
        if now is None:
            return ShownFact(signed["key"], "这条记录已作废、改过，或者不能再显示")
        return ShownFact(now.key, signed["text"], shown_fact(now, report).url, said)

    return [(s["text"], [shown(fact, s["text"]) for fact in s["facts"]]) for s in sentences]


def _list_drifts(edition: Edition) -> list[ListDrift] | None:
    """Return how an edition's lists of records differ from the current records.

    None if that cannot be determined: only the report holds the lists' settings, and it may have
    changed since signing.
    """
    if not edition.report.lists:
        return []
    with suppress(TooManyRows):
        if edition.report.version == edition.version:
            return find_list_drifts(edition.report)
    return None


def _changed_records(edition: Edition, draft: Draft) -> dict[str, str]:
    signed = {p.chip.code: p.chip.text for p in draft.chips if p.chip.cites_record}
    now = ReportFacts(ReportScope.of_edition(edition)).current_words(signed)
    return {code: now.get(code, "") for code, text in signed.items() if now.get(code) != text}


def _sheet(edition: Edition, draft: Draft, now: dict[str, str]) -> SafeString:
    """Render the signed text, with its values linked to their frozen rows and marked if stale."""

    def address(placed: PlacedChip) -> str:
        at = [edition.report_id, edition.number, placed.chip.code]
        return reverse("report-edition-figure", args=at)

    return render_copy(edition.report, draft, address, now)


@require_safe
def show_frozen_figure(request: HttpRequest, report: int, edition: int, code: str) -> HttpResponse:
    """Show the rows that a statistic counted at signing, and those changed since."""
    desk, row = get_edition(request, report, edition)
    signed = {
        p.chip.code: p.chip.text for p in readable_text(desk, row.report, row.paragraphs).chips
    }
    if code in signed and (citation := valid_citation(code)):
        cited = citation_context(citation, ReportFacts(ReportScope.of_edition(row)))
        return render_part(
            request,
            "citation",
            cited | {"desk": desk, "report": row.report, "written": signed[code]},
        )
    if code in signed and is_of_table(code):
        return render_part(request, "citation", table_cell_context(desk, row.report, code))
    frozen = next((figure for figure in frozen_figures_of(row) if figure.code == code), None)
    definition = figure_of(code)
    if frozen is None or definition is None:
        raise Http404
    since = rows_since(row, frozen)
    source = definition.source
    register = source.register if source.register and source.name == source.register.slug else None
    context = {
        "desk": desk,
        "report": row.report,
        "edition": row,
        "figure": frozen,
        "counts": definition.counts,
        "slug": register.slug if register else "",
        "since": since,
        "come": sorted(since.come)[:MAX_ROWS_SHOWN],
        "gone": sorted(since.gone)[:MAX_ROWS_SHOWN],
        "keys": sorted(frozen.keys)[:MAX_ROWS_SHOWN],
        "total": len(frozen.keys),
    }
    return render_part(request, "edition_figure", context)


@require_safe
def export_edition(
    request: HttpRequest, report: int, edition: int, ending: str
) -> HttpResponseBase:
    """Download the signed text or its copies, regardless of later changes to the draft."""
    desk, row = get_edition(request, report, edition)
    if ending == ARCHIVE and row.copies:
        require_writer(desk, row.report)
        copies = [(name, readable_text(desk, row.report, text)) for name, text in row.copies]
        return archive_response(row, copies, desk.author)
    if not can_export(row, ending):
        raise Http404
    draft = readable_text(desk, row.report, row.paragraphs)
    if wants_own_file(request, row, ending):
        try:
            own = read_word_file(row)
            if own and draft != from_stored(row.paragraphs):
                own = filled_file(row.report, draft)  # the signed file has the withheld words
            if own:
                own = clean_any_file(own).package  # an earlier release signed it uncleaned
                return own_file_response(
                    request, row.report, own, row.name, f"（第{row.number}版）"
                )
        except Refused as error:
            return offer_standard_layout(request, desk, row.report, error)
    draft = hide_in_draft(draft, current_reader().star)
    paper = paper_of(draft, (), dress_of(row), pictures_of(row.report, draft))
    data = WRITERS[f".{ending}"](paper)
    if ending == "docx":
        remember_export(row.report, data)
    note_export(
        report=row.report, ending=f"（第{row.number}版）.{ending}", by=author_of(request.user)
    )
    return file_response(data, f"{row.name}（第{row.number}版）", ending)


# Publish an edition behind the QR code on a home's wall, or withdraw it.


@require_POST
def publish_edition(request: HttpRequest, report: int, edition: int) -> HttpResponse:
    desk, row = get_edition(request, report, edition)
    form = PublishEditionForm(request.POST)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
        return redirect("report-edition", report, edition)
    is_withdrawal = form.cleaned_data["do"] == "back"
    try:
        if is_withdrawal:
            unpublish(edition=row, by=desk.author)
        else:
            text = PublicText(text_of_edition(row), ResidentNames(row.report.towns))
            PublicNamesForm(request.POST).store(desk, row.report, text)
            publish(edition=row, on=timezone.localdate(), by=desk.author)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    except Refused as error:
        messages.error(request, str(error))
        return redirect("report-edition", report, edition)
    message = "不再公开，群众看不到了。" if is_withdrawal else "已公开：扫代表之家的码就能看到。"
    messages.success(request, message)
    return redirect("report-edition", report, edition)
