"""Detects events that did not take place, from a state column or from empty cells."""

import re
from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from daibiao.core.registers.columns import Kind
from daibiao.lib import amounts
from daibiao.lib.cell_text import is_nothing, remove_spaces
from daibiao.lib.date_ranges import Month
from daibiao.lib.rows import cell_at
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.parsing.lines import ImportLine, LineStanding
from daibiao.office.parsing.remarks import ParsedRemark, parse_remark
from daibiao.office.parsing.unclear_remarks import ask_whether_it_counts
from daibiao.records.catalogue import EVENT_REGISTERS

MIN_ROWS = 8
MAX_STATES = 6
MIN_ATTENDED_SHARE = 0.8
# so many columns of people are filled in most lines
MIN_OTHER_COLUMNS = 2
MIN_FILLED_SHARE = 0.5
# 效果很好 and 未统计人数 both imply that the event was held
_TOOK_PLACE = re.compile(r"\d|统计|清点|计数|记录|登记|签到|效果|反响|顺利|圆满|热烈|[很较良]好")
_CANCELLATION_REASON = re.compile(
    r"停|[未没不]|取消|推迟|延期|改[到至在于期]|冲突|撤|暴?[雨雪]|台风|疫情|防汛|抗旱|封路|断路"
)
_RECEPTIONS = "G14"
_NOBODY_CAME = re.compile(r"(?:当天|今天)?(?:没有?|无)(?:人|群众|选民)(?:来访?|上门|到访)。?")
_PEOPLE = (Kind.NUMBER, Kind.PERSONS, Kind.NAMES)
_WHERE = (Kind.HOME, Kind.VILLAGE)
_SCHEDULED_FIELDS = frozenset({"on_duty", "due"})  # whose turn it was says nothing of who came


class CancellationRule:
    """Marks events as cancelled if their status word never comes with attendees.

    For example 已撤销 and 待开展 beside 已归档. In a list with one row per month, it also marks the
    months without details.
    """

    def __init__(self, match: RegisterMatch, body: TableBody) -> None:
        self.states: set[tuple[int, str]] = set()
        self.day, self.detail_columns = match.kind.day, list[int]()
        people = [
            match.columns[field.name]
            for field in match.kind.fields
            if field.kind in _PEOPLE
            and field.name in match.columns
            and field.name not in _SCHEDULED_FIELDS
        ]
        if match.kind.slug not in EVENT_REGISTERS or match.matrix or not people:
            return
        if self.day in match.columns:
            usual = [column for column in people if _is_mostly_filled(body, column)]
            self.detail_columns = (
                self._find_detail_columns(match) if len(usual) >= MIN_OTHER_COLUMNS else []
            )
        for heading in match.rest:
            came: dict[str, list[bool]] = defaultdict(list)
            for _, row in body.data():
                word = cell_at(row, heading.column)
                if isinstance(word, str) and word.strip():
                    came[remove_spaces(word)].append(any(_has_attendees(row, c) for c in people))
            self._collect_states(heading.column, came)

    def _find_detail_columns(self, match: RegisterMatch) -> list[int]:
        """Return the columns that describe the event, other than date, place and remark."""
        context_fields = {self.day, "remark", "event__remark"}
        fields = [field for field in match.kind.fields if field.name in match.columns]
        details = [
            field
            for field in fields
            if field.kind not in _WHERE and field.name not in context_fields
        ]
        return [match.columns[field.name] for field in details]

    def _collect_states(self, column: int, came: dict[str, list[bool]]) -> None:
        lines = sum(map(len, came.values()))
        if not 1 < len(came) <= MAX_STATES or lines < MIN_ROWS:
            return
        usual = max(came, key=lambda word: len(came[word]))
        if sum(came[usual]) >= MIN_ATTENDED_SHARE * len(came[usual]):
            self.states |= {(column, word) for word, lines in came.items() if not any(lines)}

    @property
    def applies(self) -> bool:
        return bool(self.states or self.detail_columns)

    def of(self, line: ImportLine, row: Sequence[Any]) -> list[ParsedRemark]:
        for column, word in self.states:
            if (
                column < len(row)
                and isinstance(row[column], str)
                and remove_spaces(row[column]) == word
            ):
                line.repair("not_held", f"写的是“{word}”，也没有人参加，按没有举行登记")
                return [ParsedRemark(standing=LineStanding.CANCELLED)]
        month = isinstance(line.values.get(self.day), Month)
        if (
            month
            and self.detail_columns
            and all(_is_blank(row, column) for column in self.detail_columns)
        ):
            line.repair("not_held", "只有月份，谁参加、多少人都没有写，按没有举行登记")
            return [ParsedRemark(standing=LineStanding.CANCELLED)]
        return []


def _is_mostly_filled(body: TableBody, column: int) -> bool:
    filled = [raw not in ("", None) for _, raw in body.cells(column)]
    return sum(filled) > MIN_FILLED_SHARE * len(filled)


def _is_blank(row: Sequence[Any], column: int) -> bool:
    return cell_at(row, column) in ("", None)


def _has_attendees(row: Sequence[Any], column: int) -> bool:
    raw = cell_at(row, column)
    if raw in ("", None) or (isinstance(raw, str) and is_nothing(raw)):
        return False
    return amounts.read(raw).value != 0


def infer_cancellation(line: ImportLine, day: str) -> list[ParsedRemark]:
    """Return [remark] marking an event without headcounts as not held, or else [].

    It is only planned if it has no date, and cancelled if its remark gives a reason (停课). An
    unclear remark adds a question to the line.
    """
    if day not in line.values:
        line.repair("not_held", "没有写日子，也没有写人数，按没有举行登记", field=day)
        return [ParsedRemark(standing=LineStanding.PLANNED)]
    text = next((str(line.values[name]) for name in line.values if name.endswith("remark")), "")
    remark = parse_remark(text)
    if not text or _TOOK_PLACE.search(text) or remark.heads:
        return []
    if line.register == _RECEPTIONS and _NOBODY_CAME.fullmatch(text):
        return []  # the door was open all the same
    if remark.standing or remark.held_after_all or "not_done" in remark.facts:
        return []
    if not _CANCELLATION_REASON.search(text):
        ask_whether_it_counts(line, text, LineStanding.CANCELLED)
        return []
    line.repair("not_held", f"没有写人数，备注写“{text}”，按没有举行登记", field=day)
    return [ParsedRemark(standing=LineStanding.CANCELLED)]
