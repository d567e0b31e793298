"""The forms that save a report's whole text and settle a conflict between two writers."""

from typing import Any

from django import forms

from daibiao.papers.reports.assistant.revisions.draft_merge import MergeSide
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.serialization import from_lines, from_page
from daibiao.web.desk.report.edit_forms import VersionForm, hidden_number
from daibiao.web.form_input import PresenceField

KEEP_LABELS = {
    MergeSide.OURS: "用我写的",
    MergeSide.THEIRS: "用对方的",
    MergeSide.BOTH: "两段都保留",
}


class EditLockForm(forms.Form):
    leave = PresenceField()
    take = PresenceField()


class ReportTextForm(VersionForm):
    """The editor sends `draft`, the plain box `text`.

    `base` is the text of `version`, in the format of `draft`. Without it nothing can be merged.
    """

    base = forms.CharField(required=False, widget=forms.HiddenInput)
    draft = forms.CharField(required=False, widget=forms.HiddenInput)
    text = forms.CharField(label="正文", required=False, strip=False)

    def base_draft(self) -> Draft | None:
        """Raises NoDraft."""
        return from_page(self.cleaned_data["base"]) if self.cleaned_data["base"] else None

    def edited_draft(self, current: Draft) -> Draft:
        """Raises NoDraft."""
        if self.cleaned_data["draft"]:
            return from_page(self.cleaned_data["draft"])
        return from_lines(self.cleaned_data["text"], self.base_draft() or current)


class ComparedVersionForm(forms.Form):
    """`compared` is the other writer's version that the conflict page showed."""

    compared = hidden_number()


class ClashChoicesForm(forms.Form):
    """One choice for each place that both writers changed."""

    def __init__(self, *args: Any, clashes: int) -> None:
        super().__init__(*args)
        for number in range(clashes):
            self.fields[f"keep-{number}"] = forms.TypedChoiceField(
                label="保留哪一段",
                choices=list(KEEP_LABELS.items()),
                coerce=MergeSide,
                widget=forms.RadioSelect,
                error_messages={"required": "请选择保留哪一段。"},
            )
