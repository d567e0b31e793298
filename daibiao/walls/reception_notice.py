"""Build the notice of reception days (接待日公告): dates, hours and deputies on duty."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from daibiao.documents import pdf
from daibiao.documents.paper import Block, Kind, Paper, body, line
from daibiao.homes.models import Reception
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.places.models import Home
from daibiao.walls.queries import is_private

WEEKDAYS = "一二三四五六日"
INVITATION = (
    "为方便群众反映意见建议，{home}安排人大代表接待群众，时间和代表如下。欢迎前来，不用预约。"
)
CHANGE_NOTE = "时间如有变动，以扫描代表之家门前二维码显示的安排为准。"


def build_reception_notice(home: Home, days: Sequence[Reception], ahead: int) -> bytes:
    """`ahead`: how many days before the first one the notice is dated."""
    held = [day.event.held_on for day in days if day.event.held_on]
    rows = [("日期", "时间", "接待代表")] + [
        (_format_with_weekday(day.event.held_on), day.hours, "、".join(map(str, day.on_duty.all())))
        for day in days
    ]
    table = Block(Kind.TABLE, rows=tuple(tuple(line(cell) for cell in row) for row in rows))
    more = [f"地点：{home.address}。"] if home.address else []
    if home.phone and not is_private(home.phone):
        more.append(f"电话：{home.phone}。")
    return pdf.write(
        Paper(
            title=line(f"{home}\n接待日公告"),
            blocks=(body(INVITATION.format(home=home)), table, *map(body, [*more, CHANGE_NOTE])),
            issuer=line(f"{home.township}人民代表大会主席团"),
            issued_on=line(format_day(min(held) - timedelta(days=ahead))),
        )
    )


def _format_with_weekday(day: date | None) -> str:
    return f"{format_month_day(day)} 星期{WEEKDAYS[day.weekday()]}" if day else ""
