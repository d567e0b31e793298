"""Handle lines that hold several events or opinions: split them, or ask."""

from __future__ import annotations

import datetime as dt

from daibiao.lib.when import is_consecutive
from daibiao.reading.lines import Line
from daibiao.registers.register import Register

OPINIONS = "G13"


def check_multiple_entries(line: Line, day: str, register: Register, remark: str) -> None:
    """Flag several dates or opinions in one line; `day` is the field of its main date."""
    days, content = line.values.get(day), line.values.get("content")
    if type(days) is dt.date and (type(content) is not tuple or len(content) == 1):
        return  # fast path
    if register.event_kind == "session" and is_consecutive(days):
        line.values[day] = days = days[0]  # one session of two days
    if isinstance(days, tuple) and len(days) > 1:
        _report_several_days(line, day, len(days), register, remark)
    if register.code == OPINIONS and isinstance(content, tuple) and len(content) > 1:
        line.doubt(
            "several_items_in_one_cell",
            f"一格里写了{len(content)}条意见，应分别统计。",
            field="content",
            suggestion=len(content),
            evidence="内容栏里分条写的",
        )


def _report_several_days(line: Line, day: str, times: int, register: Register, remark: str) -> None:
    without_numbers = day == "event__held_on" and int not in map(type, line.values.values())
    if without_numbers or register.import_hints.row_per_date:
        line.repair("several_days", f"一行写了{times}个日期，按{times}次分别登记", field=day)
        return
    line.doubt(
        "several_sessions_on_one_line",
        f"一行写了{times}个日期，应算{times}次，人数是几次的合计。",
        field=day,
        suggestion=times,
        evidence=f"备注：{remark}" if remark else "日期栏写了几个日期",
    )
