"""Delete attachment files that no row refers to."""

from __future__ import annotations

from datetime import date

from daibiao.files.actions import clean
from daibiao.places.models import Township
from daibiao.registers.author import Author


def delete_unused_attachments(today: date) -> str:
    del today
    if not Township.objects.exists():  # the files belong to a database that awaits its restore
        return ""
    removed = clean(by=Author.operator())
    return f"移走 {removed} 个没有人用的" if removed else ""
