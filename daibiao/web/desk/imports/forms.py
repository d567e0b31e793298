"""The forms that upload workbooks, act on earlier imports and answer an import's questions."""

import secrets
from typing import Any
from urllib.parse import urlencode

from django import forms
from django.urls import reverse

from daibiao.office.importing.jobs.answers import MAX_REPLY_CHARS
from daibiao.office.importing.resolve.decisions import ALWAYS
from daibiao.web.desk.form_fields import TOO_LONG, KeyField, YearField
from daibiao.web.form_input import ListField, PresenceField
from daibiao.web.lenient_fields import FilesInput, PastedTextField

MAX_TICKET_LENGTH = 64
MAX_ANSWER_FILE_BYTES = 20 * 1024 * 1024
NO_ANSWER_FILE = "请选填好“答复”一栏的疑问表（不超过 20 MB）。"


def new_ticket() -> str:
    return secrets.token_urlsafe(24)


def _files_field() -> ListField:
    """Return a multiple-file field that accepts empty files, so that the import reports them."""
    return ListField(forms.FileField(allow_empty_file=True), required=False, widget=FilesInput)


class ImportUploadForm(forms.Form):
    year = YearField(label="台账的年度")
    files = _files_field()  # type: ignore[assignment]  # the metaclass moves it to `fields`
    folder = _files_field()
    ticket = PastedTextField(required=False, strip=False, initial=new_ticket)
    has_news = PresenceField()  # the news items among the files were sent ahead

    def clean_ticket(self) -> str:
        return str(self.cleaned_data["ticket"])[:MAX_TICKET_LENGTH] or new_ticket()


class UnwrittenRowsForm(forms.Form):
    """The form to import a year's unwritten rows again, or to `close` them for good."""

    year = YearField(required=False, widget=forms.HiddenInput)
    close = PresenceField()


class OverwrittenForm(forms.Form):
    number = ListField(KeyField(), required=False)
    dismiss = PresenceField()
    join_seats = PresenceField()


class SourcesForm(forms.Form):
    """The form to reopen the imported workbook `source`, or to `forget` a remembered answer."""

    source = KeyField(required=False)
    forget = forms.CharField(required=False, strip=False, widget=forms.HiddenInput)


class YearForm(forms.Form):
    year = YearField(label="年度")


class NewsAnswerForm(forms.Form):
    """The clerk's reply to a question about an uploaded news item; empty, it clears replies."""

    item = KeyField()
    pick = forms.CharField(required=False, strip=False, widget=forms.HiddenInput)


class AnswerFileForm(forms.Form):
    answers = forms.FileField(
        label="疑问表",
        error_messages=dict.fromkeys(("required", "invalid", "empty"), NO_ANSWER_FILE),
    )

    def clean_answers(self) -> Any:
        upload = self.cleaned_data["answers"]
        if upload.size > MAX_ANSWER_FILE_BYTES:
            raise forms.ValidationError(NO_ANSWER_FILE)
        return upload


class BulkAnswerForm(forms.Form):
    """The import preview's buttons that answer many questions at once.

    `backed` accepts the suggestions that have evidence. `missing` names a record that left its
    sheet ("" for all), to `void` or keep. With `guesses`, the table assumptions whose keys are in
    `guess` get the reply `pick`, or are confirmed. `results` confirms the result sentence of every
    news item.
    """

    backed = PresenceField()
    results = PresenceField()
    missing = forms.Field(required=False, widget=forms.HiddenInput)  # None if it was not sent
    void = PresenceField()
    guesses = PresenceField()
    guess = ListField(forms.SlugField(), required=False)
    pick = forms.CharField(required=False, widget=forms.HiddenInput)


class PreviewPositionForm(forms.Form):
    """The filter and page of the import preview, or its sheet `grid`, to return to afterwards."""

    state = forms.SlugField(required=False, widget=forms.HiddenInput)
    table = KeyField(required=False)
    page = KeyField(required=False)
    grid = KeyField(required=False)

    def return_url(self, job: int) -> str:
        """Return the URL of the preview page that the form was sent from, less any invalid part."""
        self.is_valid()
        place = {name: self.cleaned_data.get(name) for name in ("state", "table", "page")}
        query = urlencode({name: value for name, value in place.items() if value not in (None, "")})
        grid = self.cleaned_data.get("grid")
        path = (
            reverse("import-grid", args=[job, grid]) if grid else reverse("import-job", args=[job])
        )
        return f"{path}?{query}" if query else path


class ImportAnswerForm(PreviewPositionForm):
    """The clerk's reply to an import question, picked with a button or typed; the button wins."""

    pick = forms.CharField(required=False, widget=forms.HiddenInput)
    said = PastedTextField(
        label="正确的内容", required=False, widget=forms.TextInput({"autocomplete": "off"})
    )
    said.one_of_two = True  # type: ignore[attr-defined]  # read by parts/field.html

    always = PresenceField()

    @property
    def reply(self) -> str:
        reply = str(self.cleaned_data["pick"] or self.cleaned_data["said"])
        return f"{reply}，{ALWAYS}" if reply and self.cleaned_data["always"] else reply

    @property
    def is_typed(self) -> bool:
        return not self["pick"].data

    def clean_said(self) -> str:
        # Beside a pressed button the input still holds the cell's text, which may be longer.
        said: str = self.cleaned_data["said"]
        if self.is_typed and len(said) > MAX_REPLY_CHARS:
            lengths = {"limit_value": MAX_REPLY_CHARS, "show_value": len(said)}
            raise forms.ValidationError(TOO_LONG, params=lengths)
        return said


class QuestionAnswerForm(ImportAnswerForm):
    """A reply for all rows that raise `question`; with `alike`, for similar questions too."""

    question = forms.CharField(required=False, widget=forms.HiddenInput)
    alike = PresenceField()


class RowAnswerForm(ImportAnswerForm):
    """An answer for one row; `sheet` and `line` find the row again after a new preview."""

    sheet = KeyField(required=False)
    line = KeyField(required=False)
    cell = forms.CharField(required=False, widget=forms.HiddenInput)
    skip = PresenceField()
    alike = PresenceField()

    @property
    def is_typed(self) -> bool:
        return super().is_typed and not self["skip"].data
