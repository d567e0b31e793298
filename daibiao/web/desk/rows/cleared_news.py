"""The page on which the clerk masks words of a news item, and strikes or restores its sentences."""

import re

from django import forms
from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.editing.from_records.news_piece import follow_account
from daibiao.papers.reports.facts.cleared_news import ClearedNews, correct_news
from daibiao.papers.reports.facts.material import note_of
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import towns_of
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.rows.access import get_row
from daibiao.web.form_input import ListField, describe_errors, posted_data, status_of


class ClearingForm(forms.Form):
    """`shown` is the digest of the original whose sentences are `kept` by their index."""

    shown = forms.CharField(widget=forms.HiddenInput)
    masked = ListField(forms.CharField(max_length=400), label="遮去的词语", required=False)
    kept = ListField(forms.IntegerField(min_value=0), label="保留的句子", required=False)
    more = forms.CharField(
        label="还要遮去的词语",
        required=False,
        max_length=400,
        help_text="照原文写，例如小名、住址；几个之间用顿号或空格隔开。",
    )

    def __init__(self, data: QueryDict | None, original: str) -> None:
        super().__init__(data)
        self._original = original

    def clean_more(self) -> list[str]:
        words: list[str] = []
        for typed in self.cleaned_data["more"].replace("、", " ").split():
            # A comma separates words too, unless it was copied with them.
            words += [typed] if typed in self._original else re.findall("[^，,；;]+", typed)
        if absent := [word for word in words if word not in self._original]:
            raise forms.ValidationError(f"原文里没有“{absent[0]}”，请照原文写。")
        return words


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def edit_cleared_news(request: HttpRequest, slug: str, pk: int) -> HttpResponse:
    desk = get_desk(request)
    entry = get_row(desk, slug, pk)
    desk.must_see(PersonalData.WORKBOOK)
    note, residents = note_of(entry), ResidentNames(towns_of(desk.town))
    news = ticked = ClearedNews.of(note, residents)
    form = ClearingForm(posted_data(request), note.material)
    if form.is_bound:
        is_valid, sent = form.is_valid(), form.cleaned_data
        try:
            if sent.get("shown") != note.material_digest:
                raise Refused("原文刚有改动，没有保存。请重新核对。")
            masked = {*sent.get("masked", ()), *sent.get("more", ())}
            corrections = news.corrected(masked, sent.get("kept", ()))
            ticked = ClearedNews(note.material, residents, corrections)
            if is_valid:
                with transaction.atomic():
                    correct_news(note=note, news=ticked, by=desk.author)
                    follow_account(note=note, before=news, by=desk.author)
                messages.success(request, "已保存，依据清单和迎检台账都用这份文字。")
                return redirect(request.path)
        except Refused as error:
            form.add_error(None, str(error))
    context = {
        "desk": desk,
        "entry": entry,
        "note": note,
        "news": ticked,
        "form": form,
        "trouble": describe_errors(form),
    }
    return render(request, "desk/rows/cleared_news.html", context, status=status_of(form))
