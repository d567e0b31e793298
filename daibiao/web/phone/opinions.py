"""The opinions that a deputy received or passed on, and their outcome."""

from __future__ import annotations

from dataclasses import dataclass

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.lib.refusal import Refused
from daibiao.matters.models import Opinion
from daibiao.matters.resident_letters import answer_letter, pass_letter_on
from daibiao.matters.selectors import opinions_of_deputy
from daibiao.matters.status import status_of
from daibiao.registers.status import Party, Status
from daibiao.web import form_input
from daibiao.web.form_input import PresenceField, posted_data
from daibiao.web.lenient_fields import PastedTextField
from daibiao.web.opinion_files import serve_file, visible_files
from daibiao.web.phone.access import DeputyContext, get_deputy_context


@dataclass(frozen=True)
class HeardOpinion:
    opinion: Opinion
    status: Status

    @property
    def is_mine(self) -> bool:
        """Whether the deputy has to answer it or pass it on."""
        return self.status.is_with(Party.DEPUTY, self.opinion.deputy_id)


def build_heard_opinion(seat: DeputyContext, opinion: Opinion) -> HeardOpinion:
    return HeardOpinion(opinion, status_of(opinion, seat.terms))


class LetterAnswerForm(forms.Form):
    """The answer to a resident, unless the letter is passed on to the office."""

    answer = PastedTextField(
        label="答复内容",
        widget=forms.Textarea({"rows": 4, "maxlength": 500}),
        error_messages={"required": "请填写答复内容。"},
    )

    def __init__(self, data: QueryDict | None) -> None:
        super().__init__(data)
        self.fields["pass-on"] = PresenceField()
        self.is_passed_on: bool = self["pass-on"].data
        self.fields["answer"].required = not self.is_passed_on


@require_http_methods(["GET", "HEAD", "POST"])
def show_opinion(request: HttpRequest, pk: int) -> HttpResponse:
    """Show, answer or pass on an opinion. Raises Http404 for another deputy's."""
    seat = get_deputy_context(request)
    opinion = get_object_or_404(opinions_of_deputy(seat.person), pk=pk)
    form = LetterAnswerForm(posted_data(request))
    if form.is_valid():
        try:
            if form.is_passed_on:
                pass_letter_on(opinion=opinion, on=seat.today, by=seat.author)
                messages.success(request, "已转交镇人大。")
            else:
                answer = form.cleaned_data["answer"]
                answer_letter(opinion=opinion, answer=answer, on=seat.today, by=seat.author)
                messages.success(request, "已答复，反映人凭回执可以看到。")
        except Refused as error:
            form.add_error(None, str(error))
        else:
            return redirect("my-word", pk)
    context = {
        "form": form,
        "latest": opinion.latest_round(),
        "seat": seat,
        "here": seat,
        "word": build_heard_opinion(seat, opinion),
        "files": visible_files(opinion, seat.author),
    }
    return render(request, "phone/opinion.html", context, status=form_input.status_of(form))


@require_safe
def serve_attachment(request: HttpRequest, pk: int, file: int) -> HttpResponse:
    """Serve an attachment of this opinion. Raises Http404 for any other."""
    seat = get_deputy_context(request)
    opinion = get_object_or_404(opinions_of_deputy(seat.person), pk=pk)
    return serve_file(request, opinion, file, seat.author)
