"""Read cells which say that a mandate has ended, a row is void or money was returned."""

import re
from collections.abc import Iterable
from typing import Any

from daibiao.lib import dates
from daibiao.lib.date_tokens import DATE_CHARACTERS, SPACED_DAY_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing import remarks
from daibiao.office.parsing.departed_people import DIED

_END_DATE_HEADING = re.compile(
    r"(?:终止|离任|卸任|免职|退出|结束|离职|截止|届满|止)(?:时间|日期|年月|日)?$"
)
_END_REASON_HEADING = re.compile(
    r"(?:终止|离任|卸任|免职|退出|变动|离职|出缺|减少)(?:原因|事由|情形|说明)$"
)
_CHANGED = re.compile(r"(?:变[动更化]|调整|减少|^)(?:时间|日期|年月)$")  # left of the reason
_BY_ELECTION = re.compile(r"(?:届[中内]|中途|依法)?补选(?:产生|当选)?")  # under any heading
_BARE_REASON_HEADINGS = ("原因", "事由")  # right of the day on which it ended
_ELECTION_METHOD_HEADING = re.compile(r"(?:^|产生|当选|选举|当选代表|任职)(?:方式|途径|类型|形式)$")
_GONE = lazy_re(
    rf"[{DATE_CHARACTERS}\s]*+[，,\s]*"
    r"(?:已经?|因[^，,。；;]{1,6}[，,]?|本人|主动|申请|被|于){0,6}"
    rf"(?:{DIED}|辞[职去]|调[离出走]|迁出|外迁|罢免|终止|不再担任|代表资格)"
)
VOID = "作废"
_LEADING_DATE = lazy_re(rf"\s*{SPACED_DAY_IN_CELL}")
_RETURNED = re.compile(
    r"(?:^|[，,。；;\s])(?:本人|钱)?已?经?(?:自愿)?(?:退回|退还|退款)(?:来|去)?了?(?:[，,、]?(?:未|没有?)领取?)?$"
)
_VOID = re.compile(r"(?:^|[\s（(，,；;。、【\[])(?:已|此[条行笔])?作废(?=$|[)）】\]，,；;。])")


def has_dated_outcomes(body: TableBody, match: RegisterMatch, state: str) -> bool:
    """Whether most outcome cells begin with a date: 2025-1-8签订书面协议."""
    cells = body.column(match.columns[state]) if state in match.columns else []
    texts = [cell for cell in cells if isinstance(cell, str) and cell.strip()]
    return sum(bool(_LEADING_DATE.match(cell)) for cell in texts) * 2 > len(texts)


def extract_ending(unmapped_cells: Iterable[str], year: int) -> str:
    """Return a remark on how a deputy's mandate ended (2025-03-27去世), or "".

    It is built from unmapped cells such as 任职终止日期：2025-03-27 and 终止原因：去世. A date
    after `year` is ignored. 补选 is added for a by-elected deputy.
    """
    day = reason = method = before = ""
    for heading, _, text in (note.partition("：") for note in unmapped_cells):
        # the day right behind the reason is that of the end, whatever stands over it
        if (_END_DATE_HEADING.search(heading) or (reason and not day)) and (
            days := dates.read_text(text).days
        ):
            day = day if (days[0].year or year) > year else text
        elif (
            _END_REASON_HEADING.search(heading)
            or (day and heading in _BARE_REASON_HEADINGS)
            or _is_ended_state(heading, text)
        ):
            reason = text if "ended" in remarks.parse_remark(text).facts else f"终止（{text}）"
            day = day or before
        elif _BY_ELECTION.fullmatch(text) or (
            _ELECTION_METHOD_HEADING.search(heading) and "补选" in text
        ):
            method = "补选"
        before = text if _CHANGED.search(heading) and dates.read_text(text).days else ""
    ended = f"{day}{reason or '终止'}" if day or reason else ""
    return "；".join(filter(None, (ended, method)))


def is_ending_heading(heading: str) -> bool:
    """Whether a heading asks when or why a mandate ended, or how the deputy was elected."""
    return any(
        pattern.search(heading)
        for pattern in (_END_DATE_HEADING, _END_REASON_HEADING, _ELECTION_METHOD_HEADING)
    )


def _is_ended_state(heading: str, text: str) -> bool:
    """Whether a status cell says that a mandate ended: 已减少（辞职） under 当前状态."""
    return heading.endswith("状态") and "ended" in remarks.parse_remark(text).facts


def is_gone(raw: Any) -> bool:
    """Whether the cell says that a person has left office."""
    if not isinstance(raw, str) or not _GONE.match(raw.strip()):
        return False
    return "ended" in remarks.parse_remark(raw).facts


def is_void(raw: Any) -> bool:
    """Whether the cell declares its whole row void (作废)."""
    return isinstance(raw, str) and VOID in raw and bool(_VOID.search(raw))


def was_returned(raw: Any) -> bool:
    """Whether the cell says that the money was given back."""
    return isinstance(raw, str) and bool(_RETURNED.search(raw))
