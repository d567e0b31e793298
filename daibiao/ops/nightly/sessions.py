"""Delete expired login sessions and old archives."""

from __future__ import annotations

from datetime import date

from django.contrib.sessions.models import Session
from django.utils import timezone

from daibiao.ops.packing import delete_old_archives


def delete_expired_data(today: date) -> str:
    del today
    sessions, _ = Session.objects.filter(expire_date__lt=timezone.now()).delete()
    archives = delete_old_archives()
    parts = [f"移走 {sessions} 个"] * bool(sessions) + [f"删掉过期的全部资料 {archives} 份"] * bool(
        archives
    )
    return "，".join(parts)
