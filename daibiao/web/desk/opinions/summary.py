"""The page on which the clerk words what others may read of a confidential opinion."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods

from daibiao.core.audit.acts import undoable
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.rules import Question
from daibiao.lib.name_finder import NameFinder, replace_spans
from daibiao.office.entries.record_steps import find_step
from daibiao.papers.reports.facts.cleared_news import (
    ClearedNews,
    UntaggedNews,
    without_numbers,
)
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import towns_of
from daibiao.records.matters.additions import parse_additions
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.secrecy import NO_SUMMARY, hide_speaker
from daibiao.records.matters.summaries import write_summary
from daibiao.text.prose.name_tagger.names import is_tagger_available
from daibiao.web.desk.access import get_desk, must_write
from daibiao.web.desk.opinions.views import REGISTER_SLUG, get_opinion
from daibiao.web.desk.rejected_forms import write_if_valid
from daibiao.web.form_input import posted_data, status_of

SOMEBODY = "某某"
UNCHANGED = "还是本人的原话，只遮了姓名和号码，别人都看得到。请确认凭住处、亲属等认不出本人"


class SummaryForm(forms.Form):
    """What has no summary yet starts from the speaker's words, masked.

    The form is not valid while such a text is unchanged and not confirmed.
    """

    own_words = forms.CharField(
        label="原话", widget=forms.Textarea({"rows": 3}), help_text="只有您能看；登记有误的才改"
    )
    summary = forms.CharField(
        label="摘要",
        widget=forms.Textarea({"rows": 3}),
        help_text="主席团、代表、承办单位和县里只看到摘要。写清要办的事，不写住处、亲属等能认出本人的话",
    )
    objection = forms.CharField(
        label="哪里不满意",
        widget=forms.Textarea({"rows": 2}),
        help_text="重新办理的承办方只看到这里写的话",
    )

    def __init__(self, data: QueryDict | None, opinion: Opinion) -> None:
        super().__init__(data)
        self.added = parse_additions(opinion)
        self.initial = {"own_words": opinion.own_words, "summary": opinion.content}
        self.proposed: dict[str, str] = {}
        self.confirmed = data.getlist("confirmed") if data else []
        if opinion.content == NO_SUMMARY:
            self.proposed["summary"] = _masked(opinion.own_words, opinion)
        rework = opinion.reworks.filter(resulted_on=None).first()
        if rework is None:
            del self.fields["objection"]
        elif rework.why != NO_SUMMARY:
            self.initial["objection"] = rework.why
        elif self.added:
            self.proposed["objection"] = _masked(self.added[-1][1], opinion)
        self.initial = {**self.initial, **self.proposed}

    def is_valid(self) -> bool:
        return super().is_valid() and not self.questions

    @property
    def questions(self) -> list[Question]:
        """The open question about texts that were sent back as they were proposed, if any."""
        labels = "和".join(
            f"“{self.fields[name].label}”"
            for name, text in self.proposed.items()
            if self.data.get(name, "").split() == text.split()
        )
        question = Question("summary_unchanged", labels + UNCHANGED)
        is_open = self.is_bound and labels and question.mark not in self.confirmed
        return [question] if is_open else []


def _masked(words: str, opinion: Opinion) -> str:
    """Return the words without numbers and possible names; a surname would tell too much."""
    text = without_numbers(hide_speaker(words, opinion))
    reading = ClearedNews if is_tagger_available() else UntaggedNews
    news = reading(text, ResidentNames(towns_of(opinion.township)))
    names = [*news.recorded, *(name.text for name in news.names if name.is_held)]
    return replace_spans(text, NameFinder(names, allow_spaces=True).spans(text), lambda _: SOMEBODY)


@require_http_methods(["GET", "HEAD", "POST"])
def summarise_opinion(request: HttpRequest, pk: int) -> HttpResponse:
    """Save the summary, and go on to the step that `then` names."""
    desk = get_desk(request)
    must_write(desk)
    desk.must_see(PersonalData.CONFIDENTIAL_SPEAKER)
    opinion, back = get_opinion(desk, pk), reverse("row", args=[REGISTER_SLUG, pk])
    if not opinion.secret:
        messages.info(request, "这条意见没有要求保密，不用写摘要。")
        return redirect(back)
    step = find_step(REGISTER_SLUG, request.GET.get("then", ""))
    form = SummaryForm(posted_data(request), opinion)

    @undoable()
    def write(cleaned: dict[str, Any]) -> None:
        write_summary(opinion=opinion, **cleaned, by=desk.author)

    if write_if_valid(form, write):
        messages.success(request, "摘要已保存。")
        return redirect(reverse("row-step", args=[REGISTER_SLUG, pk, step.verb]) if step else back)
    context = {"desk": desk, "form": form, "back": back, "step": step}
    return render(request, "desk/opinions/summary.html", context, status=status_of(form))
