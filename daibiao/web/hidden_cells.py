"""Name the hidden cells that must stay in a workbook, before it is sent to another office."""

from collections.abc import Iterable

from django import forms

from daibiao.text.documents.file_cleaning import clean_any_file, describe_kept

SEEN = "hidden_seen"


def confirm_hidden_cells(form: forms.BaseForm, files: Iterable[bytes], asked: bytes = b"") -> bool:
    """Return whether the files may go; otherwise the form has a tick box that names the sheets.

    The sheets of the form that was `asked` for are the receiver's own.
    """
    known = clean_any_file(asked).kept
    kept = [sheet for file in files for sheet in clean_any_file(file).kept if sheet not in known]
    if not kept or form.data.get(SEEN):
        return True
    form.fields[SEEN] = forms.BooleanField(label="隐藏的内容已核对，可以发出", required=False)
    form.add_error(SEEN, describe_kept(kept))
    return False
