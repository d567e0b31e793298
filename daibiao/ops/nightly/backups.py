"""A backup of each day, older ones thinned out."""

from __future__ import annotations

from datetime import date

from daibiao.ops.backup import second_copy
from daibiao.ops.backup.shelf import create_daily_backup, prune


def make_daily_backup(today: date) -> str:
    backup = create_daily_backup(today)
    removed = prune()
    parts = [f"已写 {backup.name}"] if backup else []
    if removed:
        parts.append(f"移走旧备份 {len(removed)} 份")
    if problem := second_copy.synchronize().problem:
        parts.append(f"第二份没有存成：{problem}")
    return "，".join(parts)
