"""Check that every attachment exists and matches its digest."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.files.models import Attachment
from daibiao.files.store import is_intact


def check_attachments() -> Iterator[str]:
    checked: dict[str, bool] = {}
    rows = Attachment.objects.select_related("township").order_by("digest", "pk")
    for file in rows.iterator():
        if file.digest not in checked:
            checked = {file.digest: is_intact(file.digest)}  # in order: only the last need be known
        if not checked[file.digest]:
            yield (
                f"{file.township}的“{file.name}”丢失或损坏（{file.table} 第{file.row}号）。"
                "请从备份恢复，或移除后重新加。"
            )
