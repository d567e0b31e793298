"""Tell the clerk what an erasure would rewrite, what it did, and what is left to decide."""

from django import forms
from django.contrib import messages
from django.db.models import Model
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.html import format_html, format_html_join

from daibiao.core.people.visibility import may_see_all
from daibiao.office.entries.row_places import place_of
from daibiao.ops.text_erasure import Erasure, Mention, Review
from daibiao.papers.reports.models import Edition, Publication, Report
from daibiao.records.catalogue import BY_SLUG
from daibiao.web.desk.access import Desk
from daibiao.web.form_input import ListField, cleaned_or_refused

MAX_LISTED = 30
WHAT_STAYS = "操作记录、以前的备份和已经导出、上报的文件里仍有原文；其他记录的照片和附件没有查。"


class ReviewForm(forms.Form):
    """A page sends `review`; a script that does not gets only the sure places rewritten."""

    review = forms.CharField(required=False, widget=forms.HiddenInput)
    rewrite = ListField(forms.CharField(max_length=100), label="记录", required=False)


class CarriedForm(forms.Form):
    """The fields of all the forms that erase, which the review page sends again."""

    act = ListField(forms.CharField(), required=False)
    category = ListField(forms.CharField(), required=False)
    row = ListField(forms.CharField(), required=False)
    reason = ListField(forms.CharField(), required=False)


def review_of(request: HttpRequest, desk: Desk) -> Review | None:
    """Only the clerk reviews, since the list may lead to a confidential record."""
    sent = cleaned_or_refused(ReviewForm(request.POST))
    if not sent["review"] or not may_see_all(desk.author, desk.town.pk):
        return None
    return Review(sent["rewrite"] if sent["review"] == "done" else None)


def render_review(request: HttpRequest, desk: Desk, mentions: list[Mention]) -> HttpResponse:
    """Ask which other records to rewrite; the page sends the erasure's form again."""
    sent = cleaned_or_refused(CarriedForm(request.POST)).items()
    context = {
        "desk": desk,
        "carried": [(name, value) for name, values in sent for value in values],
        "mentions": [(mention, *_describe(mention.row)) for mention in mentions],
    }
    return render(request, "desk/rows/erasure_review.html", context)


def report_erasure(request: HttpRequest, desk: Desk, done: str, outcome: Erasure) -> None:
    """`done` says what went from the person's own records."""
    if outcome.rewritten:
        done += f"另从{outcome.rewritten}处文字里删除了姓名或电话。"
    messages.success(request, done + WHAT_STAYS)
    if not may_see_all(desk.author, desk.town.pk):  # the list may lead to a confidential record
        messages.info(request, "别处可能还有同名的记录，请人大干事按姓名再查一遍。")
        return
    places = list(dict.fromkeys(map(_describe, outcome.left)))
    if not places:
        return
    links = (
        (format_html('<a href="{}" target="_blank">{}</a>', address, name) if address else name,)
        for name, address in places[:MAX_LISTED]
    )
    listed = format_html_join("、", "{}", links)
    more = "等" if len(places) > MAX_LISTED else ""
    text = (
        "还有{}处写着相同的姓名或号码，可能是别人，或者已经定稿、印发，没有改动。请逐一查看：{}{}。"
    )
    messages.warning(request, format_html(text, len(places), listed, more))


def _describe(row: Model) -> tuple[str, str]:
    """Return a name that tells nothing of the person, and the address of a page or ""."""
    kind = str(row._meta.verbose_name)
    if isinstance(row, Edition):
        is_public = Publication.objects.filter(edition=row).exists()
        note = "（已公开，群众看到的页面上已遮去）" if is_public else ""
        address = reverse("report-edition", args=[row.report_id, row.number])
        return f"{kind}第{row.number}版{note}", address
    if isinstance(row, Report):
        return f"{row.year}年{kind}", reverse("report-page", args=[row.pk])
    if place := place_of(row):
        return f"{BY_SLUG[place[0]].label}第{place[1]}号", reverse("row", args=place)
    return kind, ""
