"""Edit the text of a notice or form before it is issued."""

from __future__ import annotations

from datetime import date

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.dateparse import parse_date
from django.views.decorators.http import require_http_methods

from daibiao.documents.paper import Paper
from daibiao.election_papers.template import Occasion
from daibiao.election_papers.wording import lapsed, paragraphs
from daibiao.elections.actions import reword
from daibiao.web.desk.elections.access import here_to_write
from daibiao.web.desk.elections.papers import template_called
from daibiao.web.kept import sent_or_typed

LINE_LENGTH = 46  # characters


@require_http_methods(["GET", "HEAD", "POST"])
def words(request: HttpRequest, election: int, code: str) -> HttpResponse:
    """`?on=` is the day of issue, on which some of the text depends."""
    access, template = here_to_write(request, election), template_called(code)
    paper = template.make(Occasion(book=access.book, on=_day(request)))
    if not isinstance(paper, Paper):
        raise Http404
    originals, changed = paragraphs(paper), access.book.rewritten.get(code, {})
    if request.method == "POST":
        edits = dict(
            zip(request.POST.getlist("before"), request.POST.getlist("after"), strict=False)
        )
        rewritten = {
            before: "\n".join(edits[before].split("\r\n"))
            for before in originals
            if before in edits
        }
        number = reword(
            election=access.election, paper=code, texts=rewritten, by=access.desk.author
        )
        messages.success(
            request, f"{template.name}：改了{number}段。" if number else "已恢复原文。"
        )
        return redirect(
            "election-notice" if template.is_notice else "election-words", election, code
        )
    posted = sent_or_typed(request)
    typed_before = (
        dict(zip(posted.getlist("before"), posted.getlist("after"), strict=False)) if posted else {}
    )
    context = {
        "desk": access.desk,
        "election": access.election,
        "template": template,
        "lines": [
            (
                before,
                wording,
                before in changed,
                len(wording) // LINE_LENGTH + wording.count("\n") + 1,
            )
            for before in originals
            for wording in [typed_before.get(before, changed.get(before, before))]
        ],
        "lapsed": lapsed(paper, changed),
    }
    return render(request, "desk/elections/edit_notice.html", context)


def _day(request: HttpRequest) -> date:
    try:
        return parse_date(request.GET.get("on", "")) or timezone.localdate()
    except ValueError:
        return timezone.localdate()
