"""The page that lists the hidden names, and shows a paper as the county or the public gets it."""

from itertools import groupby

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.people.visibility import may_see_all
from daibiao.core.places.models import MaskAnswer, Township
from daibiao.lib.refusal import Refused
from daibiao.office.entries.hidden_names import (
    ONLY_THE_CLERK,
    list_hidden_names,
    remember_answers,
    rule_on_name,
)
from daibiao.papers.reports.facts.cleared_news import MAX_WORD_LENGTH
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.records.catalogue.reader import OTHER_OFFICE, OUTSIDER, Reader
from daibiao.text.prose.name_senses import Sense
from daibiao.web.desk.access import Desk, get_desk
from daibiao.web.form_input import PresenceField, cleaned_or_refused, describe_errors

PAGE_SIZE = 50
RULINGS = {"person": True, "word": False, "withdraw": None}
EFFECTS = {
    Sense.NAME: "一律遮去",
    Sense.MOSTLY_NAME: "遮去，夹在其他词语里的除外",
    Sense.NAME_OR_WORD: "也是常用词，像是指人时遮去",
    Sense.GUARDED_WORD: "也是常用词，像是指人时遮去",
    Sense.MOSTLY_WORD: "也是常用词，紧挨“村民”“反映”等字样时遮去",
    Sense.GROUP: "不是人名，不遮",
}


class RulingForm(forms.Form):
    name = forms.CharField(max_length=100, widget=forms.HiddenInput)
    ruling = forms.ChoiceField(choices=[(code, code) for code in RULINGS], widget=forms.HiddenInput)


class ClearingForm(forms.Form):
    """A word that only looks like a resident's name, such as a county leader's."""

    word = forms.CharField(label="姓名或词语", min_length=2, max_length=MAX_WORD_LENGTH)
    withdraw = PresenceField()


class FilterForm(forms.Form):
    q = forms.CharField(label="姓名", required=False, max_length=40)
    report = forms.ModelChoiceField(
        Report.objects.none(), label="文稿", required=False, empty_label="不看文稿，列出全部姓名"
    )
    reader = forms.ChoiceField(
        label="谁来看", required=False, choices=[("public", "群众"), ("county", "县人大")]
    )

    def __init__(self, request: HttpRequest, town: Township) -> None:
        super().__init__(request.GET)
        reports = Report.objects.filter(township=town).defer("document", "pressed")
        self.fields["report"].queryset = reports.order_by("-edited_at")  # type: ignore[attr-defined]


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def review_hidden_names(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    if not may_see_all(desk.author, desk.town.pk):
        raise PermissionDenied(ONLY_THE_CLERK)
    if (clearing := ClearingForm(request.POST))["word"].data is not None:
        return _clear_word(request, desk, clearing)
    if request.method == "POST":
        sent = cleaned_or_refused(RulingForm(request.POST))
        is_person = RULINGS[sent["ruling"]]
        try:
            rule_on_name(town=desk.town, name=sent["name"], is_person=is_person, by=desk.author)
        except Refused as error:
            messages.error(request, str(error))
        else:
            messages.success(request, "已保存，页面和以后导出的文件随即照此显示。")
        return redirect(request.get_full_path())
    form = FilterForm(request, desk.town)
    wanted = form.cleaned_data if form.is_valid() else {}
    names = [entry for entry in list_hidden_names(desk.town) if wanted.get("q", "") in entry.name]
    context: dict[str, object] = {"desk": desk, "form": form}
    cleared = MaskAnswer.objects.filter(township=desk.town, is_masked=False).order_by("word")
    context |= {"clearing": ClearingForm(), "cleared": cleared.values_list("word", flat=True)}
    if report := wanted.get("report"):
        draft, is_county = draft_of_report(report), wanted["reader"] == "county"
        reader = Reader(OTHER_OFFICE if is_county else OUTSIDER, [desk.town.pk])
        names = [entry for entry in names if entry.name in draft.text]
        context["report"], context["is_county"] = report, is_county
        texts = [reader.clear(p.text) for p in draft.paragraphs]
        if not is_county:
            texts = [*map(PublicText(draft.text, ResidentNames(report.towns)).star, texts)]
        context["paragraphs"] = [*map(_runs, texts)]
    page = Paginator(names, PAGE_SIZE).get_page(request.GET.get("page"))
    context |= {"page": page, "names": [(entry, EFFECTS[entry.sense]) for entry in page]}
    return render(request, "desk/settings/hidden_names.html", context)


def _clear_word(request: HttpRequest, desk: Desk, form: ClearingForm) -> HttpResponse:
    if form.is_valid():
        answer = None if form.cleaned_data["withdraw"] else False
        remember_answers(
            town=desk.town, answers={form.cleaned_data["word"]: answer}, by=desk.author
        )
        messages.success(request, "已保存。")
    else:
        messages.error(request, describe_errors(form))
    return redirect(request.get_full_path())


def _runs(text: str) -> list[tuple[bool, str]]:
    """Split a text into its stars and the words between them."""
    return [(is_mask, "".join(run)) for is_mask, run in groupby(text, lambda sign: sign == "*")]
