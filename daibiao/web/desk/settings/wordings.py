"""The page that lists what signed papers have taught about wordings, and forgets one."""

from django import forms
from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods

from daibiao.figures.codes import figure_of
from daibiao.papers.reports.facts.phrase_meanings import forget_phrase
from daibiao.papers.reports.models import Meaning
from daibiao.web.desk.access import get_desk, must_write

PAGE_SIZE = 50


class ForgetForm(forms.Form):
    forget = forms.CharField(strip=False)  # the phrase


@require_http_methods(["GET", "HEAD", "POST"])
def list_wordings(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    meanings = Meaning.objects.filter(township=desk.town).order_by("-said_at", "-pk")
    if request.method == "POST":
        must_write(desk)
        form = ForgetForm(request.POST)
        phrase = form.cleaned_data["forget"] if form.is_valid() else ""
        if meanings.filter(phrase=phrase).exists():
            forget_phrase(township=desk.town, phrase=phrase, by=desk.author)
            messages.success(request, f"已删除“{phrase}”。已有的文稿没有改动。")
        else:
            messages.info(request, "这个说法已经删除了。")
        return redirect(request.get_full_path())
    page = Paginator(meanings, PAGE_SIZE).get_page(request.GET.get("page"))
    wordings = [(meaning, figure_of(meaning.code)) for meaning in page]
    context = {"desk": desk, "page": page, "wordings": wordings}
    return render(request, "desk/settings/wordings.html", context)
