"""Create each office's daily digest. External delivery waits for the end of quiet hours."""

from __future__ import annotations

from datetime import date

from daibiao.reminders.notifications import send_daily_digests


def create_daily_digests(today: date) -> str:
    towns = send_daily_digests(today)
    return f"告诉了 {towns} 个乡镇" if towns else ""
