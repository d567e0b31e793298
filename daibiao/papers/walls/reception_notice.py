"""Build the notice of reception days (接待日公告): dates, hours and deputies on duty."""

from collections.abc import Sequence
from datetime import date, timedelta

from django.utils import timezone

from daibiao.core.places.models import Home
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.date_tokens import WEEKDAYS
from daibiao.papers.walls.queries import is_private
from daibiao.records.homes.models import Reception
from daibiao.text.documents import pdf
from daibiao.text.documents.paper import Block, Kind, Paper, body, line

COLUMN_SHARES = (8, 5, 7)
INVITATION = (
    "为方便群众反映意见建议，{home}安排人大代表接待群众，时间和代表如下。欢迎前来，不用预约。"
)
VACANT = "待定"
CHANGE_NOTE = "时间如有变动，另行公告。"


def build_reception_notice(home: Home, days: Sequence[Reception], ahead: int) -> bytes:
    """Return a home's notice of reception days as a PDF.

    It is dated today, or `ahead` days before the first reception day if that is earlier.
    """
    held = [day.event.held_on for day in days if day.event.held_on]
    issued_on = min(min(held) - timedelta(days=ahead), timezone.localdate())
    table = build_rota_table(days, issued_on.year)
    more = [f"地点：{home.address}。"] if home.address else []
    if home.phone and not is_private(home.phone):
        more.append(f"电话：{home.phone}。")
    more.append(CHANGE_NOTE)
    return pdf.write(
        Paper(
            title=line(f"{home}\n接待日公告"),
            blocks=(body(INVITATION.format(home=home)), table, *map(body, more)),
            issuer=line(home.township.issuer),
            issued_on=line(format_day(issued_on)),
        )
    )


def build_rota_table(days: Sequence[Reception], year: int | None = None) -> Block:
    """Return the table of days, hours and deputies; dates in `year` are written without it."""
    rows = [("日期", "时间", "接待代表")] + [
        (_format_date(day.event.held_on, year), day.hours, _name_deputies(day)) for day in days
    ]
    cells = tuple(tuple(line(cell) for cell in row) for row in rows)
    return Block(Kind.TABLE, rows=cells, widths=COLUMN_SHARES)


def _name_deputies(day: Reception) -> str:
    return VACANT if day.is_vacant else "、".join(map(str, day.serving))


def _format_date(day: date | None, year: int | None) -> str:
    if day is None:
        return ""
    text = format_month_day(day) if day.year == year else format_day(day)
    return f"{text} 星期{WEEKDAYS[day.weekday()]}"
