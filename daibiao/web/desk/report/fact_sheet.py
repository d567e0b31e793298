"""The dialog (请大模型起草) that previews and sends a drafting request, and takes the reply."""

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from itertools import groupby
from typing import Any

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.model_service.models import ModelRequest, State
from daibiao.core.model_service.queries import configured_service
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.papers.binder.sheets import describe_day
from daibiao.papers.reports.assistant.fact_sheets import (
    PASTED,
    CurrentFactSheet,
    clear_news,
    describe_again,
    make_sheet,
)
from daibiao.papers.reports.assistant.request_choices import (
    ListedItem,
    RequestChoices,
    list_items,
    list_words,
    save_choices,
)
from daibiao.papers.reports.assistant.returned_texts import (
    TextOrigin,
    adopt_answer,
    apply_changes,
    compare_pasted,
    has_own_words,
    is_as_drafted,
)
from daibiao.papers.reports.assistant.revisions.comparison import DraftComparison
from daibiao.papers.reports.assistant.revisions.text_comparison import NotPlaced
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.facts.cleared_news import OMISSION
from daibiao.papers.reports.model_requests import request_of, send_request
from daibiao.papers.reports.models import (
    UNSORTED_NEWS,
    RecordNote,
    Report,
    RequestPurpose,
    StoryPart,
)
from daibiao.papers.reports.writing.sheet.answer import require_paper
from daibiao.papers.reports.writing.sheet.chat_remarks import LineVoice
from daibiao.papers.reports.writing.sheet.incoming import (
    MAX_ANSWER_CHARS,
    IncomingLine,
    parse_lines,
)
from daibiao.papers.reports.writing.sheet.selection import OfferedFact
from daibiao.records.catalogue import BY_SLUG as REGISTERS
from daibiao.web.desk.access import Desk
from daibiao.web.desk.model_requests import get_own_request
from daibiao.web.desk.picking import highlighted
from daibiao.web.desk.report.access import get_writable_report
from daibiao.web.desk.report.edit_forms import IncomingForm, hidden_number
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.revisions import finish_request, reply_to, show_changes
from daibiao.web.form_input import ListField, PresenceField, describe_errors, status_of

SAVED = "saved"
_PART = rf"^[0-9]{{1,15}}:(?:{'|'.join(StoryPart.values)})?$"


class FactSheetForm(forms.Form):
    """The choice of facts for a chat model to draft from, and the model's reply (`answer`).

    `do` is the pressed button, and says which other fields count. `shown` is the digest of the
    request that the clerk read, and `sent` the id of the request that `answer` replies to. Without
    `review`, which programs do not send, proposed changes are applied at once unless a person has
    written in the report. `whole` says that the entire form was posted; programs may post its parts
    singly.
    """

    do = forms.ChoiceField(
        choices=lambda: [(step, step) for step in _STEPS],
        widget=forms.HiddenInput,
    )
    fact = ListField(forms.CharField(max_length=300), label="依据", required=False)
    case = ListField(forms.CharField(max_length=300), label="事例", required=False)
    proposed = ListField(forms.CharField(max_length=300), label="推荐的事例", required=False)
    news = ListField(hidden_number(), label="信息稿", required=False)
    whole = PresenceField()
    item = ListField(forms.CharField(max_length=40), label="信息稿", required=False)
    part = ListField(forms.RegexField(_PART), label="写在哪一部分", required=False)
    past = PresenceField()
    all_proposed = PresenceField()
    word = ListField(forms.CharField(max_length=400), label="像姓名的词", required=False)
    masked = ListField(forms.CharField(max_length=400), label="遮去的词语", required=False)
    more = forms.CharField(
        label="还要遮去的词语",
        required=False,
        max_length=400,
        help_text="照原文写，例如小名、住址；几个之间用顿号或空格隔开。",
    )
    about = forms.CharField(label="要写什么", required=False)
    requirement = forms.CharField(label="上级的通知", required=False)
    shown = forms.CharField(required=False, widget=forms.HiddenInput)
    version = hidden_number(required=False)
    sent = hidden_number(required=False)
    review = PresenceField()
    answer = forms.CharField(
        label="大模型的答复",
        required=False,
        max_length=MAX_ANSWER_CHARS,
        error_messages={"max_length": f"超过{MAX_ANSWER_CHARS // 10_000}万字，请只粘贴文稿。"},
    )


@dataclass(frozen=True)
class ListedFact:
    """A fact that can be sent to the chat model as `text`; `number` is None unless selected."""

    offer: OfferedFact
    number: int | None
    text: str


@require_http_methods(["GET", "HEAD", "POST"])
def edit_sheet(request: HttpRequest, report: int) -> HttpResponse:
    desk, row = get_writable_report(request, report)
    form = FactSheetForm(request.POST if request.method == "POST" else None)
    if form.is_valid():
        try:
            return _STEPS[form.cleaned_data["do"]](request, desk, row, form.cleaned_data)
        except Refused as error:
            form.add_error(None, str(error))
    return _page(request, desk, row, form, request_of(row, RequestPurpose.DRAFT, desk.author))


@require_safe
def show_reply(request: HttpRequest, report: int, pk: int) -> HttpResponse:
    """Show the chat model's draft while it arrives, and then offer it to be checked."""
    desk, row = get_writable_report(request, report)
    sent = get_own_request(desk, pk)
    if sent.report not in {row.pk, None}:
        raise Http404
    return _page(request, desk, row, FactSheetForm(), sent)


def _make(request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]) -> HttpResponse:
    del request
    if sent["about"]:
        line, requirement = sent["about"], sent["requirement"]
        describe_again(report=report, line=line, requirement=requirement, by=desk.author)
    else:
        make_sheet(sheet=CurrentFactSheet.of_report(report), by=desk.author)
    return redirect("report-sheet", report.pk)


def _save(request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]) -> HttpResponse:
    del request
    _save_whole_form(desk, report, sent, *_sheet_as_shown(report, sent))
    return redirect(reverse("report-sheet", args=[report.pk], query={SAVED: 1}))


def _sheet_as_shown(
    report: Report, sent: dict[str, Any]
) -> tuple[CurrentFactSheet, list[OfferedFact]]:
    """Return the report's list of facts for the chat model, and the candidates for that list.

    Raises Refused if the request has changed since the page showed it.
    """
    sheet = CurrentFactSheet.of_report(report)
    offers = sheet.offers(with_others=True)
    if not sheet.is_current(offers) or identity_of(sheet.request(offers)) != sent["shown"]:
        raise Refused("台账刚有改动，没有保存，也没有发送。请看过现在的清单再按一次。")
    return sheet, offers


def _save_whole_form(
    desk: Desk,
    report: Report,
    sent: dict[str, Any],
    sheet: CurrentFactSheet,
    offers: list[OfferedFact],
) -> None:
    parts = (choice.partition(":") for choice in sent["part"])
    choices = RequestChoices(
        line=sent["about"],
        requirement=sent["requirement"],
        items=set(sent["item"]),
        facts=set(sent["fact"]),
        cases={*sent["case"], *(sent["proposed"] if sent["all_proposed"] else ())},
        listed_words=set(sent["word"]),
        masked_words=set(sent["masked"]),
        more_words=re.findall(r"[^\s、，,；;]+", sent["more"]),
        parts={int(key): part for key, _, part in parts},
        with_past_report=sent["past"],
    )
    save_choices(report=report, sheet=sheet, offers=offers, choices=choices, by=desk.author)


def _choose(request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]) -> HttpResponse:
    make_sheet(sheet=CurrentFactSheet.of_report(report), by=desk.author, ticked=set(sent["fact"]))
    messages.success(request, "清单已保存，请重新复制或发送。")
    return redirect("report-sheet", report.pk)


def _cases(request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]) -> HttpResponse:
    make_sheet(sheet=CurrentFactSheet.of_report(report), by=desk.author, cases=set(sent["case"]))
    messages.success(request, f"已选用{len(sent['case'])}个事例，请重新复制或发送。")
    return redirect("report-sheet", report.pk)


def _proposed(
    request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]
) -> HttpResponse:
    return _cases(request, desk, report, sent | {"case": {*sent["case"], *sent["proposed"]}})


def _describe(
    request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]
) -> HttpResponse:
    line, requirement = sent["about"], sent["requirement"]
    describe_again(report=report, line=line, requirement=requirement, by=desk.author)
    messages.success(request, "已保存，请重新复制或发送。")
    return redirect("report-sheet", report.pk)


def _clear(request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]) -> HttpResponse:
    if not sent["news"]:
        raise Refused("没有勾选信息稿，清单没有改动。")
    clear_news(sheet=CurrentFactSheet.of_report(report), keys=sent["news"], by=desk.author)
    make_sheet(sheet=CurrentFactSheet.of_report(report), by=desk.author)
    messages.success(request, f"已确认{len(sent['news'])}篇信息稿，请重新复制或发送。")
    return redirect("report-sheet", report.pk)


def _send(request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]) -> HttpResponse:
    del request
    sheet, offers = _sheet_as_shown(report, sent)
    if sent["whole"]:
        _save_whole_form(desk, report, sent, sheet, offers)
        sheet = CurrentFactSheet.of_report(report)
        offers = sheet.offers(with_others=True)
    text = sheet.request(offers)
    started = send_request(report, RequestPurpose.DRAFT, text, desk.author)
    return redirect("report-sheet-reply", report.pk, started.pk)


def _answer(request: HttpRequest, desk: Desk, report: Report, sent: dict[str, Any]) -> HttpResponse:
    """Take a chat model's draft into the report, or show it as changes to review.

    A complete reply replaces an unedited generated draft at once.
    """
    by, text = desk.author, sent["answer"]
    reply = reply_to(report, sent["sent"], by)
    model, lines = reply.model_name if reply else PASTED, parse_lines(text)
    version = report.version if sent["version"] is None else sent["version"]
    require_paper(lines)
    comparison = None
    with suppress(NotPlaced):
        comparison = compare_pasted(report, text, TextOrigin(model=model))
    if is_as_drafted(report) and _is_whole(report, lines, comparison):
        paper = adopt_answer(report=report, version=version, text=text, model=model, by=by)
        remarks = [
            *(f"像是大模型对您说的话，没有写入：{line}" for line in paper.left_out),
            *paper.remarks,
        ]
    else:
        changes = (
            [change for change in comparison.changes if change.is_ticked] if comparison else []
        )
        if comparison is None or has_own_words(report) or not changes or sent["review"]:
            form = IncomingForm({"text": text, "sent": sent["sent"]})
            return show_changes(request, desk, report, form, comparison)
        apply_changes(report=report, version=version, changes=changes, by=by)
        left_out = len(comparison.changes) - len(changes)
        remarks = [f"另有{left_out}处拿不准的改动没有采用。" if left_out else "", comparison.doubt]
    for remark in filter(None, remarks):
        messages.warning(request, remark)
    finish_request(report, reply, by)
    return redirect("report-page", report.pk)


def _is_whole(
    report: Report, lines: list[IncomingLine], comparison: DraftComparison | None
) -> bool:
    """Whether the chat model's reply is a complete draft, and not only some rewritten parts."""
    if any(line.voice is LineVoice.OMISSION for line in lines):
        return False
    is_framed = {line.kind for line in lines} >= {"title", "issued_on"}
    return report.is_described or is_framed or comparison is None or comparison.is_whole


_STEPS: dict[str, Callable[[HttpRequest, Desk, Report, dict[str, Any]], HttpResponse]] = {
    "make": _make,
    "save": _save,
    "choose": _choose,
    "cases": _cases,
    "proposed": _proposed,
    "describe": _describe,
    "clear": _clear,
    "send": _send,
    "answer": _answer,
}


def _page(
    request: HttpRequest, desk: Desk, report: Report, form: FactSheetForm, sent: ModelRequest | None
) -> HttpResponse:
    if sent and sent.state == State.DONE:
        form.initial["answer"] = sent.text
    context = {"desk": desk, "report": report, "form": form, "why": describe_errors(form)}
    try:
        context |= _sheet_context(CurrentFactSheet.of_report(report), desk, form)
    except Refused as error:
        context |= {"why": str(error), "is_refused": True}
    context |= {
        "service": configured_service(report.township),
        "line": form["about"].value() or context.get("line", report.about),
        "requirement": form["requirement"].value() or report.requirement,
        "is_saved": SAVED in request.GET,
        "model_request": sent,
        "next_url": sent and reverse("report-sheet-reply", args=[report.pk, sent.pk]),
        "is_as_drafted": is_as_drafted(report),
    }
    return render_part(request, "fact_sheet", context, status_of(form))


def _sheet_context(sheet: CurrentFactSheet, desk: Desk, form: FactSheetForm) -> dict[str, Any]:
    if not sheet.stored.pk:
        return {"is_made": False}
    offers = sheet.offers(with_others=True)
    context: dict[str, Any] = {"is_made": True}
    if not sheet.is_current(offers):
        return context
    numbers = {entry.key: entry.number for entry in sheet.entries if entry.is_sent}
    sections, leaving = [], sheet.outgoing
    items = list_items(sheet, offers, desk.author)
    item_keys = {item.key for item in items}
    others = (offer for offer in offers if offer.fact.key not in item_keys)
    for name, of_section in groupby(others, key=lambda offer: offer.section):
        listed = [
            ListedFact(offer, numbers.get(offer.fact.key), leaving.text_of(offer.fact))
            for offer in of_section
        ]
        taken = [fact for fact in listed if fact.number]
        sections.append((name, taken, [fact for fact in listed if not fact.number]))
    outgoing = sheet.request(offers)
    proposed = sheet.proposed_cases(offers)
    cases = [
        (case, leaving.is_chosen(case) and case.key in numbers) for case in sheet.cases(offers)
    ]
    first = [(case, is_chosen) for case, is_chosen in cases if is_chosen or case in proposed]
    return context | {
        "line": sheet.opening_line(offers),
        "cases": first,
        "unchosen_proposals": [case for case, is_chosen in first if not is_chosen],
        "other_cases": [pair for pair in cases if pair not in first],
        "held": sheet.held_back(offers, desk.author),
        "outgoing": outgoing,
        "shown": identity_of(outgoing),
        "count": len(sheet.numbered(offers)),
        "sections": sections,
        "crowded_out": sum(o.is_crowded_out and o.fact.key not in numbers for o in offers),
        "fact_count": sum(len(taken) for _, taken, _ in sections),
        **_texts_context(sheet, offers, items, desk, form),
    }


def _texts_context(
    sheet: CurrentFactSheet,
    offers: list[OfferedFact],
    items: list[ListedItem],
    desk: Desk,
    form: FactSheetForm,
) -> dict[str, Any]:
    """Return the template context for the news items and past report to send, with their names.

    After a rejected post, the checkboxes stay as they were posted.
    """
    book, past = sheet.book, sheet.past_report
    words = list_words(sheet, offers, items, desk.author)
    is_past_unread = past is not None and "is_ticked" not in sheet.stored.past_report
    is_past_ticked = is_past_unread or bool(past and past.is_ticked)
    sent = form.cleaned_data if form.is_bound else {}
    if sent.get("whole"):
        is_past_ticked, listed = sent["past"], sent.get("word", ())
        items = [replace(item, is_ticked=item.mark in sent.get("item", ())) for item in items]
        words = [
            replace(word, is_masked=word.text in sent.get("masked", ()))
            if word.text in listed
            else word
            for word in words
        ]
    return {
        "items": [
            (
                item,
                *_label_and_page(item.note),
                highlighted(book.cleared(item.note) or OMISSION, book.facts),
            )
            for item in items
        ],
        "past": past,
        "past_text": "\n".join(past.cleared(sheet.outgoing)) if past else "",
        "is_past_ticked": is_past_ticked,
        "text_count": len(items) + (past is not None),
        "has_unread": is_past_unread or any(not item.key for item in items),
        "asked": [word for word in words if not word.is_answered],
        "answered": [word for word in words if word.is_answered],
        "may_correct": desk.may_see(PersonalData.WORKBOOK),
        "parts": StoryPart.choices,
    }


def _label_and_page(note: RecordNote) -> tuple[str, str]:
    """Return a label for a note's news item, and the URL of the page that corrects it."""
    if note.book == UNSORTED_NEWS:
        query = {"year": note.year, "item": note.row}
        return "还没有登记的信息稿", reverse("news-items", query=query)
    register = REGISTERS[note.book]
    row = register.model._default_manager.filter(pk=note.row).first()
    event = getattr(row, "event", None)
    label = f"{describe_day(event)} {event.title}" if event else register.name
    return label, reverse("row-cleared-news", args=[note.book, note.row])
