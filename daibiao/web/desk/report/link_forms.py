"""The form and context of the dialog (请大模型复核) that has a chat model check a report."""

from contextlib import suppress
from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest
from pydantic import ValidationError

from daibiao.core.model_service.queries import configured_service
from daibiao.core.places.models import Township
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.assistant.linking.request import LinkQuestions, LinkRequest
from daibiao.papers.reports.assistant.linking.typed_words import NO_CHOICE, LinkChoice
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.writing.sheet.incoming import MAX_ANSWER_CHARS
from daibiao.web.form_input import ListField, PresenceField

MAX_KEYS_CHARS = 500_000


class LinkingForm(forms.Form):
    """A request that a chat model match a report's values to records, and the model's reply.

    `keys` are the questions as they were copied, so a later edit cannot shift a match to another
    value. `shown` is the digest of the request that the clerk read. Of the records that were
    `listed`, those in `fact` are selected. `choose` is the button that rebuilds the request; "all"
    also selects the `proposed` example cases.
    """

    send = PresenceField()
    shown = forms.CharField(max_length=40, required=False, widget=forms.HiddenInput)
    keys = forms.CharField(max_length=MAX_KEYS_CHARS, required=False, widget=forms.HiddenInput)
    answer = forms.CharField(label="复核的答复", max_length=MAX_ANSWER_CHARS, required=False)
    choose = forms.ChoiceField(choices=[(one, one) for one in ("ticked", "all")], required=False)
    case = ListField(forms.CharField(max_length=300), label="事例", required=False)
    fact = ListField(forms.CharField(max_length=300), label="依据", required=False)
    listed = forms.CharField(max_length=MAX_KEYS_CHARS, required=False, widget=forms.HiddenInput)
    proposed = forms.CharField(max_length=MAX_KEYS_CHARS, required=False, widget=forms.HiddenInput)

    @property
    def choice(self) -> LinkChoice:
        if not self.is_bound:
            return NO_CHOICE
        sent = self.cleaned_data
        proposed = sent.get("proposed", "").split() if sent.get("choose") == "all" else []
        left_out = frozenset(sent.get("listed", "").split()).difference(sent.get("fact", ()))
        return LinkChoice(frozenset([*sent.get("case", ()), *proposed]), left_out)

    @property
    def questions(self) -> LinkQuestions | None:
        with suppress(ValidationError):
            return LinkQuestions.model_validate_json(self.cleaned_data["keys"])
        return None

    def as_read(self, outgoing: LinkRequest | None) -> LinkRequest | None:
        """Return the request if it is the one that the page showed. Raises Refused."""
        shown = self.cleaned_data["shown"]
        if outgoing and shown and shown != identity_of(outgoing.text):
            raise Refused("正文、台账或勾选刚有改动，没有发送。请看过现在要发出的文字再发送。")
        return outgoing


def linking_context(
    outgoing: LinkRequest | None, town: Township | None, form: LinkingForm
) -> dict[str, Any]:
    """Return the template context that previews a request to match a report's values to records."""
    if outgoing is None:
        return {}
    answer = form["answer"].value() or ""
    typed = outgoing.typed
    first = [
        (case, is_chosen) for case, is_chosen in typed.cases if is_chosen or case in typed.proposed
    ]
    return {
        "cases": first,
        "other_cases": [pair for pair in typed.cases if pair not in first],
        "proposed": " ".join(case.mark for case, is_chosen in first if not is_chosen),
        "records": typed.records,
        "listed": " ".join(record.key for record in typed.records),
        "outgoing": outgoing.text,
        "blanks": len(outgoing.questions.places),
        "abridged": outgoing.notice,
        "shown": identity_of(outgoing.text),
        "keys": outgoing.questions.model_dump_json(),
        "answer": answer,
        "service": configured_service(town),
    }


def report_outcome(request: HttpRequest, lines: list[str]) -> None:
    """Show the first line, what the chat model's reply changed, and the others as warnings."""
    messages.success(request, lines[0])
    for line in lines[1:]:
        messages.warning(request, line)
