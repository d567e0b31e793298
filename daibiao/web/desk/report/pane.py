"""The editor's side pane: a paper's to-do list, and the text spans to highlight for it."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.template.loader import render_to_string
from django.views.decorators.http import require_POST, require_safe

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.excerpts import excerpt
from daibiao.papers.reports.assistant.revisions.outline import describe_length
from daibiao.papers.reports.checking.borrowing.source import PaperSource, prose_of
from daibiao.papers.reports.drafts.draft import MARKS, Draft
from daibiao.papers.reports.drafts.findings import NOT_RECORDED
from daibiao.papers.reports.drafts.language_model import queue_model_check
from daibiao.papers.reports.export.formula_cells import formula_cells
from daibiao.papers.reports.export.templates import text_of_template
from daibiao.papers.reports.facts.earlier_texts import digest_of
from daibiao.papers.reports.filling.papers_for_each import changed_copies
from daibiao.papers.reports.following import follow_records
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report, templates_of
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.review.todo_list import TodoItem, TodoKind, list_hints, value_key
from daibiao.papers.reports.signing.approval import describe_approval
from daibiao.papers.reports.signing.caveats import caveats_of
from daibiao.papers.reports.signing.changes_since import todos_of
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.titles import kind_of_paper
from daibiao.web.desk.access import Desk
from daibiao.web.desk.report.access import get_desk_and_report, get_writable_report
from daibiao.web.desk.report.cards import CardAction
from daibiao.web.desk.report.draft_html import chip_label
from daibiao.web.desk.report.page import render_page
from daibiao.web.desk.report.paper_scope import lacks_scope, needs_quarter
from daibiao.web.desk.report.paragraphs import gaps_context
from daibiao.web.desk.report_notices import request_notices
from daibiao.web.office_wording import worded
from daibiao.web.readers import current_reader

MAX_QUOTE_CHARS = 24
MAX_ERRORS_NAMED = 3
MOSTLY_BORROWED = 0.5
GROUP_NAMES = {
    TodoKind.ERROR: "要改正的",
    TodoKind.QUESTION: "待确认的数",
    TodoKind.BLANK: "空着的",
    TodoKind.OUTDATED: "去年的内容",
    TodoKind.BORROWED: "台账里没有或已过时的",
    TodoKind.CASE: "待核对的事例",
    TodoKind.SENTENCE: "要看一看的句子",
    TodoKind.PROPOSAL: "待审定的段落",
    TodoKind.COMMENT: "批注",
    TodoKind.REMINDER: "提醒",
    TodoKind.SPELLING: "字词",
}


@dataclass(frozen=True)
class TodoLine:
    """A line of the side pane that links to a to-do `item`; `action` resolves its whole group."""

    item: TodoItem
    words: str
    action: CardAction | None = None


@require_safe
def show_pane(request: HttpRequest, report: int) -> HttpResponse:
    """Render the pane for the page's script, or else the whole page with it."""
    desk, row = get_desk_and_report(request, report)
    is_whole_page = "HX-Request" not in request.headers
    html = render_to_string("desk/report/pane.html", _pane_context(desk, row), request)
    return render_page(request, desk, row, {"pane": html}) if is_whole_page else HttpResponse(html)


@require_POST
def follow_draft(request: HttpRequest, report: int) -> HttpResponse:
    """Update and save the draft from the current records; the editor calls this when idle."""
    _, row = get_writable_report(request, report)
    follow_records(Report.objects.get(pk=row.pk))  # the row may be masked for this reader
    return HttpResponse(status=HTTPStatus.NO_CONTENT)


@require_safe
def show_count(request: HttpRequest, report: int) -> HttpResponse:
    """Render a report's number of to-do items, for the list of reports."""
    desk, row = get_desk_and_report(request, report, with_records=True)
    context = {"report": row, "todos": visible_todos(desk, row)}
    return render(request, "desk/report/todo_count.html", context)


@require_safe
def show_caveats(request: HttpRequest, report: int) -> HttpResponse:
    """List what the signer will have to accept. It is slow, so the pane asks after a pause."""
    desk, row = get_writable_report(request, report)
    context = {
        "report": row,
        "caveats": caveats_of(row, review_of(row)),
        "sees_confidential": desk.may_see(PersonalData.CONFIDENTIAL_SPEAKER),
    }
    return render(request, "desk/report/caveats.html", context)


@require_safe
def show_formula_results(request: HttpRequest, report: int) -> JsonResponse:
    """Return as JSON the results of the formulas in a report's Excel form; this is slow."""
    _, row = get_writable_report(request, report)
    # A formula may repeat a cell that is masked for this reader.
    cells = formula_cells(row, draft_of_report(row)) if current_reader().sees_everything else []
    return JsonResponse({"version": row.version, "cells": cells})


def visible_todos(desk: Desk, report: Report) -> list[TodoItem]:
    """Return a report's to-do items, without reviewers' comments unless the user is a writer."""
    may_write = report.is_written_by(desk.author)
    return [one for one in todos_of(report) if may_write or one.kind is not TodoKind.COMMENT]


def list_lines(todos: Sequence[TodoItem], draft: Draft) -> list[TodoLine]:
    """Return a display line for each to-do item: the quoted words and what is wrong with them."""
    text = current_reader().star(draft.text)  # first, since half a name is not recognised
    return [TodoLine(item, _describe(item, draft, text)) for item in todos]


def _pane_context(desk: Desk, report: Report) -> dict[str, Any]:
    draft, may_write = draft_of_report(report), report.is_written_by(desk.author)
    unread = queue_model_check(draft.text)  # first, so that late results show next time
    todos, edition = visible_todos(desk, report), report.editions.only("number", "version").first()
    is_signed = edition is not None and edition.version == report.version
    review, lines = None if is_signed else review_of(report), list_lines(todos, draft)
    context = {
        "desk": desk,
        "report": report,
        "may_write": may_write,
        "signed": edition if is_signed else None,
        "lines": lines,
        "changed_copies": changed_copies(report, desk.author) if may_write else [],
        "summary": [*_summary(lines, may_write=may_write)],
        "is_ready": not any(item.kind.blocks_signing for item in todos),
        "marks": [*_marks(report, todos, review if may_write else None)],
        "unread": unread,
        "length": describe_length(draft),
        "notices": request_notices(report, desk.author),
        "approval": "" if is_signed else describe_approval(report),
    }
    if review:
        context |= gaps_context(report, review) | {"counts": review.counts}
        context |= {"own_paper": _own_paper(report, draft), "lacks_scope": lacks_scope(report)}
        context["needs_quarter"] = context["lacks_scope"] and needs_quarter(report)
    return context


def _describe(item: TodoItem, draft: Draft, text: str) -> str:
    if item.chip:
        return f"{worded(chip_label(item.chip.placed.chip.code))}：{item.message}"
    if item.kind is TodoKind.ERROR and not item.spans and not item.remarks:
        return item.message
    first = draft.starts[item.paragraph]
    start, end = item.spans[0] if item.spans else (first, first + MAX_QUOTE_CHARS)
    if item.kind is TodoKind.BLANK:
        start = max(first, start - MAX_QUOTE_CHARS // 2)
    words = MARKS.sub("", text[start:end]).partition("\n")[0].replace("\t", " ").strip()
    quote = f"“{excerpt(words, MAX_QUOTE_CHARS)}”" if words else ""
    return quote + item.message if quote not in item.message else item.message


def _summary(lines: Sequence[TodoLine], *, may_write: bool) -> Iterator[TodoLine]:
    """Yield the pane's summary: a counted line per kind of to-do, but a few errors singly."""
    for kind, name in GROUP_NAMES.items():
        own = [line for line in lines if line.item.kind is kind]
        if kind is TodoKind.ERROR and len(own) <= MAX_ERRORS_NAMED:
            yield from own
        elif own:
            action = _bulk_action(kind, [line.item for line in own]) if may_write else None
            yield TodoLine(own[0].item, f"{name}{len(own)}处", action)


def _bulk_action(kind: TodoKind, items: Sequence[TodoItem]) -> CardAction | None:
    """Return a button that resolves the safe to-do items of one kind at once, or None.

    It never fills blanks, or confirms an example case or a doubtful sentence.
    """
    if kind is TodoKind.PROPOSAL:
        return CardAction("全部采用", "steer", {"decision": "accept_all"})
    if kind is TodoKind.SPELLING:
        label, verb = "照改", "mend-all"
        chosen = [item for item in items if item.has_sure_correction]
    elif kind is TodoKind.BORROWED:
        label, verb = "都确有其事", "ours"
        chosen = [
            item for item in items if all(r.finding.code == NOT_RECORDED for r in item.remarks)
        ]
    elif kind is TodoKind.SENTENCE:
        label, verb = "都属实", "settle"
        chosen = [item for item in items if item.sentence and item.sentence.lacks_only_source]
    else:
        return None
    if len(chosen) < len(items):
        label = f"{len(chosen)}处{label}"
    identities = [remark.identity for item in chosen for remark in item.remarks]
    return CardAction(label, verb, {"identity": identities}) if chosen else None


def _marks(
    report: Report, todos: Sequence[TodoItem], review: PaperReview | None
) -> Iterator[dict[str, Any]]:
    """Yield the spans to highlight: to-do items, with `review` hints and values, then updates."""
    for item in todos:
        offer = item.row.likely_offer if review and item.row else None
        yield _mark_of(item, item.kind) | {
            "isOpen": True,
            "blocks": item.kind.blocks_signing,
            "offer": offer.words if offer and item.kind is TodoKind.BLANK else "",
        }
    if review:
        yield from (_mark_of(item, "hint") for item in list_hints(review))
        chips = {placed.start: placed.end for placed in review.draft.chips}
        for row in (
            value for value in review.rows if not (value.state.needs_clerk or value.is_routine)
        ):
            spans = [(row.start, chips.get(row.start, row.end))]
            yield {"key": value_key(row), "kind": row.state, "spans": spans, "start": row.start}
    moved = {(change["code"], change["paragraph"]) for change in report.moved.get("changes", ())}
    for placed in draft_of_report(report).chips if moved else ():
        if (placed.chip.code, placed.paragraph) in moved:
            yield {"kind": "moved", "spans": [(placed.start, placed.end)]}


def _mark_of(item: TodoItem, kind: str) -> dict[str, Any]:
    names = ("key", "spans", "start", "paragraph")
    return {name: getattr(item, name) for name in names} | {"kind": kind}


def _own_paper(report: Report, draft: Draft) -> dict[str, Any] | None:
    """Return the built-in report to suggest if this one is mostly another office's text.

    The keys are "percent" (borrowed), "form" and "template". None if there is nothing to suggest.
    """
    source, town = PaperSource.load(report.source), report.township
    if not source.is_borrowed or town is None or report.form or report.book:
        return None
    share, kind = source.share_of(prose_of(draft)), kind_of_paper(draft.title, town)
    if share < MOSTLY_BORROWED or not kind:
        return None
    texts = ((saved.pk, text_of_template(saved)) for saved in templates_of(town).defer(None))
    template = next((key for key, text in texts if digest_of(text) == source.template), None)
    return {"percent": round(100 * share), "form": BY_SLUG[kind], "template": template}
