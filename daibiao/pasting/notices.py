"""The notice of a planned event, which is sent to the chat group and pasted back with replies."""

from __future__ import annotations

from daibiao.entries.register_row import RegisterRow
from daibiao.lib.date_text import format_day
from daibiao.pasting.days import WEEKDAYS

# An inspection's subject is a bare noun, so its kind supplies the verb.
INSPECTION_WORDS = {"专题调研": "调研{}", "执法检查": "{}执法检查"}
ASK_FOR_REPLIES = "参加的请接龙写姓名；不能参加的，请在姓名后写“请假”。"


def write_notice(entry: RegisterRow) -> str:
    """Return the notice with the start of a sign-up list. What is not recorded is left out."""
    event = entry.shared
    hours = event.hours or getattr(entry.row, "hours", "")
    day = event.held_on
    facts = {
        "内容": _subject(entry),
        "时间": f"{format_day(day)}（周{WEEKDAYS[day.weekday()]}）{hours}" if day else "",
        "地点": event.place or str(event.home or ""),
    }
    lines = (f"{label}：{value}" for label, value in facts.items() if value)
    opening = f"{event.group or ''}各位代表：现将有关安排通知如下。"
    return "\n".join(["#接龙", opening, *lines, ASK_FOR_REPLIES, "", "1. "])


def _subject(entry: RegisterRow) -> str:
    title: str = entry.shared.title
    if entry.slug != "inspections" or any(word in title for word in ("视察", "调研", "检查")):
        return title
    return INSPECTION_WORDS.get(entry.row.get_kind_display(), "视察{}").format(title)
