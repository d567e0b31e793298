"""The forms that save a report's whole text and settle a conflict between two writers."""

from dataclasses import replace
from typing import Any

from django import forms

from daibiao.papers.reports.assistant.revisions.draft_merge import MergeSide
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.drafts.typed_text import MAX_TREE_BYTES, from_lines, from_page
from daibiao.web.desk.report.edit_forms import VersionForm, hidden_number
from daibiao.web.desk.report.editor_payload import editor_tree, restore_hidden_people
from daibiao.web.form_input import PresenceField

KEEP_LABELS = {
    MergeSide.OURS: "用我写的",
    MergeSide.THEIRS: "用对方的",
    MergeSide.BOTH: "两段都保留",
}


class EditLockForm(forms.Form):
    leave = PresenceField()
    take = PresenceField()


class TreeInput(forms.HiddenInput):
    """A hidden input that also accepts its JSON as a file, to pass the size limit of forms."""

    def value_from_datadict(self, data: Any, files: Any, name: str) -> Any:
        if file := files.get(name):
            file.seek(0)
            return file.read(MAX_TREE_BYTES + 1).decode(errors="replace")
        return data.get(name)


class ReportTextForm(VersionForm):
    """A report's whole text: JSON in `draft` from the editor, or plain `text` from a text box.

    `base` is the text of `version`, in the format of `draft`. Without it nothing can be merged.
    The editor `holds_base` until it is asked for that.
    """

    base = forms.CharField(required=False, widget=TreeInput)
    holds_base = PresenceField()
    draft = forms.CharField(required=False, widget=TreeInput)
    text = forms.CharField(label="正文", required=False, strip=False)

    def base_draft(self, current: Draft) -> Draft | None:
        """Return the text that the edits began from, if it was sent. Raises NoDraft."""
        sent = self.cleaned_data["base"]
        return restore_hidden_people(from_page(sent).draft, current) if sent else None

    def edited(self, current: Draft) -> Document:
        """Return the posted document, with masked words restored. Raises NoDraft."""
        if self.cleaned_data["draft"]:
            sent = from_page(self.cleaned_data["draft"])
        else:
            known = Document(self.base_draft(current) or current)
            shown = load_document(editor_tree(known)).draft  # with the masks that the box had
            sent = Document(from_lines(self.cleaned_data["text"], shown))
        return replace(sent, draft=restore_hidden_people(sent.draft, current))


class ComparedVersionForm(forms.Form):
    """The version of the other writer's text that the conflict page showed (`compared`)."""

    compared = hidden_number()


class ClashChoicesForm(forms.Form):
    """Asks which version to keep of each passage that two writers both changed."""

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
