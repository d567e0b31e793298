"""The form of one waiting news item, for what the import's page cannot settle with a press."""

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.news import filed, news_items
from daibiao.news.event_types import DISPUTE
from daibiao.news.import_jobs import leave_out
from daibiao.news.models import NewsItem
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.importing.models.jobs import IN_REVIEW, ImportJob
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.form_fields import KeyField, YearField
from daibiao.web.desk.pasting.folders import import_file, import_items, year_of_news
from daibiao.web.desk.pasting.forms import TextForm
from daibiao.web.desk.pasting.outcome import describe_recorded, dispute_address
from daibiao.web.desk.pasting.pasted_event import PastedEvent
from daibiao.web.desk.pasting.recording import record_pasted
from daibiao.web.desk.pasting.uploads import PastedText
from daibiao.web.form_input import PresenceField, describe_errors


class ItemForm(forms.Form):
    """The `item`, the import `job` from whose page it was opened, and the pressed button."""

    year = YearField(required=False)
    item = KeyField(required=False)
    job = KeyField(required=False)
    further = PresenceField()
    set_aside = PresenceField()
    is_table = PresenceField()
    is_report = PresenceField()
    together = PresenceField()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def review_item(request: HttpRequest) -> HttpResponse:
    """Show a pending news item, the requested or the next; a POST records or reclassifies it."""
    desk = get_desk(request)
    must_write(desk)
    desk.must_see(PersonalData.WORKBOOK)
    form = ItemForm(request.POST if request.method == "POST" else request.GET)
    if not form.is_valid():
        messages.error(request, describe_errors(form))
        return redirect("news-items")
    waiting = news_items.waiting_items(desk.town)
    item = waiting.filter(pk=form.cleaned_data["item"]).first()
    if request.method != "POST":
        year = form.cleaned_data["year"]
        item = item or waiting.filter(year=year).first() or waiting.first()
        return _render(request, desk, form, item, _propose(request, desk, item) if item else None)
    if item is None:
        messages.info(request, "这份信息稿已经处理过了。")
        return redirect("news-items")
    try:
        return _change(request, desk, form, item)
    except Refused as error:
        messages.error(request, str(error))
        return redirect(_address_of(item, form))


def _change(request: HttpRequest, desk: Desk, form: ItemForm, item: NewsItem) -> HttpResponse:
    if form.cleaned_data["together"]:
        return import_items(desk, item.year)
    if form.cleaned_data["is_table"]:
        answer = import_file(desk, filed.content_of_row(item), item.year)
        filed.take_for_table(row=item, by=desk.author)
        _go_on(desk, form, item)
        return answer
    if form.cleaned_data["is_report"]:
        filed.keep_as_report(row=item, content=filed.content_of_row(item).content, by=desk.author)
        messages.success(request, f"“{item.name}”{item.outcome}")
    elif form.cleaned_data["set_aside"]:
        news_items.set_aside(item=item, by=desk.author)
    else:
        return _record(request, desk, form, item)
    return _go_on(desk, form, item)


def _record(request: HttpRequest, desk: Desk, form: ItemForm, item: NewsItem) -> HttpResponse:
    known, has_more = TownLookups(desk.town, item.year), form.cleaned_data["further"]
    pasted = PastedEvent.posted(TextForm(request.POST, prefix="e0", known=known))
    with transaction.atomic():
        entry = record_pasted(pasted, desk.author)
        if entry:
            news_items.mark_recorded(
                item=item, event=entry.shared or entry.row, has_more=has_more, by=desk.author
            )
    if entry is None:
        return _render(request, desk, form, item, pasted)
    messages.success(request, describe_recorded(pasted, entry))
    onward = _go_on(desk, form, item)
    if has_more:
        return redirect(_address_of(item, form))
    return redirect(dispute_address(entry)) if pasted.kind == DISPUTE else onward


def _go_on(desk: Desk, form: ItemForm, item: NewsItem) -> HttpResponse:
    """Take the item out of the import that opened it and redirect there, else to the next item."""
    jobs = ImportJob.objects.filter(township=desk.town, state__in=IN_REVIEW)
    if job := jobs.filter(pk=form.cleaned_data["job"]).first():
        leave_out(job=job, item=item.pk, by=desk.author)
        return redirect("import-job", pk=job.pk)
    return redirect(reverse("news-items", query={"year": item.year}))


def _address_of(item: NewsItem, form: ItemForm) -> str:
    return reverse("news-items", query={"item": item.pk, "job": form.cleaned_data["job"] or ""})


def _render(
    request: HttpRequest,
    desk: Desk,
    form: ItemForm,
    item: NewsItem | None,
    pasted: PastedEvent | None,
) -> HttpResponse:
    context = {
        "desk": desk,
        "item": item,
        "job": form.cleaned_data["job"],
        "year": item.year if item else form.cleaned_data["year"] or year_of_news(desk),
        "unsettled": news_items.waiting_items(desk.town).count(),
    }
    if pasted:
        context = pasted.context(request, desk) | context
    status = pasted.status if pasted else None
    return render(request, "desk/pasting/waiting_item.html", context, status=status)


def _propose(request: HttpRequest, desk: Desk, item: NewsItem) -> PastedEvent:
    pasted = PastedText(item.text, item.name, year=item.year, is_further=bool(item.record))
    if not pasted.is_further:
        pictures = news_items.photos_of(item)
        pasted.photos, pasted.guessed = pictures.stored, news_items.unplaced_photos(item)
        for warning in pictures.warnings:
            messages.warning(request, warning)
    return PastedEvent.proposed(pasted, TownLookups(desk.town, item.year))
