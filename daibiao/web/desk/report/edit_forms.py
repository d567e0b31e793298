"""The forms behind the editor's one-click actions and its previews of revised text."""

from typing import Any

import pydantic
from django import forms

from daibiao.figures.codes import filtered_code
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.actions import VersionedSpan
from daibiao.papers.reports.assistant.returned_texts import MAX_RETURNED_CHARACTERS
from daibiao.papers.reports.assistant.revisions.comparison import ParagraphChange
from daibiao.papers.reports.editing.paragraph_edits import ACTIONS, NOT_THERE, ParagraphDecision
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.web.form_input import ListField, PresenceField, cleaned_or_refused

FILTER_PREFIX = "only."
MAX_REASON_LENGTH = 200
MAX_INSTRUCTION_LENGTH = 3000
MAX_NUMBER = 999_999_999


def hidden_number(*, required: bool = True) -> forms.IntegerField:
    return forms.IntegerField(
        min_value=0, max_value=MAX_NUMBER, required=required, widget=forms.HiddenInput
    )


class AnchorForm(forms.Form):
    """The anchor (`at`) of the paragraph to return to after a post without JavaScript."""

    at = forms.RegexField(r"^p[0-9]+\Z", widget=forms.HiddenInput)


class VersionForm(forms.Form):
    """Base form with the `version` of the report that the user saw, to detect stale edits."""

    version = hidden_number()


class FindingForm(forms.Form):
    identity = forms.CharField(strip=False, widget=forms.HiddenInput)


class FixForm(VersionForm, FindingForm):
    """Applies one finding's correction; with `stays`, a marked sentence is kept and unmarked."""

    stays = forms.ChoiceField(choices=[("kept", "保留")], required=False, widget=forms.HiddenInput)


class DismissalForm(FindingForm):
    reason = forms.CharField(
        label="理由",
        max_length=MAX_REASON_LENGTH,
        error_messages={"required": "请写明保留原文的理由。"},
    )


class NotesForm(forms.Form):
    identity = ListField(forms.CharField(), label="要确认的内容")


class FixesForm(VersionForm, NotesForm):
    """Applies the corrections of several proofreading findings at once."""


class SpanForm(VersionForm):
    start = hidden_number()
    end = hidden_number()

    @property
    def span(self) -> VersionedSpan:
        return VersionedSpan(*(self.cleaned_data[name] for name in ("version", "start", "end")))


class FigureForm(SpanForm):
    """Makes a text span show a statistic, filtered by fields like `only.village` unless `whole`."""

    code = forms.CharField(
        label="指标", widget=forms.HiddenInput, error_messages={"required": "请从列表里选一个。"}
    )
    whole = PresenceField()

    def __init__(self, *args: Any) -> None:
        super().__init__(*args)
        self.filters = [name for name in self.data if name.startswith(FILTER_PREFIX)]
        for name in self.filters:
            self.fields[name] = forms.CharField(required=False, widget=forms.HiddenInput)

    def clean(self) -> None:
        if self.errors:
            return
        cleaned = self.cleaned_data
        values = {name.removeprefix(FILTER_PREFIX): cleaned[name] for name in self.filters}
        whole = filtered_code(cleaned["code"], {})
        if cleaned["whole"]:
            cleaned["code"] = whole
        elif any(v and filtered_code(whole, {column: v}) == whole for column, v in values.items()):
            raise forms.ValidationError("这个数不能按所选的条件统计，没有改动。请重新选择。")
        elif values:
            cleaned["code"] = filtered_code(cleaned["code"], values)


class ParagraphDecisionForm(VersionForm):
    """A `decision`, such as accept or remove, on the paragraph at `index` or the whole report."""

    decision = forms.ChoiceField(choices=[(key, key) for key in ACTIONS], widget=forms.HiddenInput)
    index = forms.IntegerField(min_value=-1, required=False, widget=forms.HiddenInput)
    value = ListField(forms.CharField(required=False, strip=False), required=False)

    @property
    def chosen(self) -> ParagraphDecision:
        cleaned = self.cleaned_data
        index = -1 if cleaned["index"] is None else cleaned["index"]
        return ParagraphDecision(cleaned["decision"], index, tuple(cleaned["value"]))


class PartForm(forms.Form):
    """The paragraphs to work on: `part` is a range such as 7-12 or "all", `index` a single one.

    Both refer to the report's text at `version`.
    """

    version = hidden_number(required=False)
    index = hidden_number(required=False)
    part = forms.RegexField(r"^(?:all|[0-9]{1,6}-[0-9]{1,6})\Z", label="范围", required=False)

    def chosen_part(self, report: Report) -> range | None:
        """Return the paragraphs, or None if none were chosen. Raises Refused."""
        cleaned, count = cleaned_or_refused(self), len(draft_of_report(report).paragraphs)
        if cleaned["part"] == "all":
            return range(count)
        if cleaned["part"]:
            part = range(*map(int, cleaned["part"].split("-")))
        elif cleaned["index"] is not None:
            part = range(cleaned["index"], cleaned["index"] + 1)
        else:
            return None
        if cleaned["version"] != report.version:
            raise DraftConflict(report)
        if not part or part.stop > count:
            raise Refused(NOT_THERE)
        return part


class IncomingForm(PartForm):
    """A revised `text` pasted back into a report.

    With `ordered` it is a chat model's reply to the last revision request; `sent` is the id of a
    request to the model service that it replies to.
    """

    text = forms.CharField(label="粘贴的文字", max_length=MAX_RETURNED_CHARACTERS, required=False)
    ordered = PresenceField()
    sent = hidden_number(required=False)


class OrderForm(PartForm):
    """A request that a chat model revise the report; the button `wish` adds to `instruction`.

    `shown` is the digest of the request as the user read it; posting it sends the request.
    """

    instruction = forms.CharField(
        label="修改要求", max_length=MAX_INSTRUCTION_LENGTH, required=False
    )
    wish = forms.ChoiceField(
        choices=[(key, key) for key in ("own", "polish", "shorten")], required=False
    )
    shown = forms.CharField(required=False, widget=forms.HiddenInput)


class RevisionForm(VersionForm):
    change = ListField(forms.CharField(), label="修改", required=False)
    remark = ListField(forms.CharField(), label="已处理的批注", required=False)
    sent = hidden_number(required=False)

    def clean_change(self) -> list[ParagraphChange]:
        if not self.cleaned_data["change"]:
            raise forms.ValidationError("没有勾选任何修改，正文没有改动。")
        try:
            return [
                ParagraphChange.model_validate_json(sent) for sent in self.cleaned_data["change"]
            ]
        except pydantic.ValidationError as error:
            raise forms.ValidationError("收到的修改不完整，没有采用。请重新上传。") from error
