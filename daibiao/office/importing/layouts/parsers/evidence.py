"""Collect the remarks and cell comments that may show a row to be void, cancelled or ended."""

from collections.abc import Sequence
from typing import Any

from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.ending_columns import (
    VOID,
    extract_ending,
    is_gone,
    is_void,
    was_returned,
)
from daibiao.office.importing.layouts.parsers.table_body import TableBody
from daibiao.office.importing.layouts.parsers.unmapped_columns import (
    extract_cancellation,
    extract_lone_note,
    extract_not_held,
    extract_postponement,
    extract_state,
    parse_informal_remark,
    was_not_opened,
)
from daibiao.office.parsing import remarks
from daibiao.office.parsing.evidence import (
    NO_EVIDENCE,
    LineEvidence,
    comments_of,
    remarks_in_date_cells,
)
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.remarks import ParsedRemark
from daibiao.records.catalogue import BY_CODE, EVENT_REGISTERS

NAME_AND_REASON_CELLS = 2  # values
STATES = ("state", "outcome", "result", "fate")


class EvidenceCollector:
    """Collects a row's remarks and comments that may show it void, cancelled or ended.

    `by_index` maps column indexes to fields.
    """

    def __init__(
        self, body: TableBody, match: RegisterMatch, by_index: dict[int, str], year: int
    ) -> None:
        self.sheet, self.by_index, self.year = body.sheet, by_index, year
        self.mentions_void = body.mentions(VOID)
        self.span = sorted({*match.columns.values(), *(h.column for h in match.rest)})
        self.day = match.columns.get(match.kind.day)
        self.title = match.columns.get(BY_CODE[match.kind.code].title)
        event_kind = EVENT_REGISTERS.get(match.kind.slug)
        self.is_event = event_kind is not None
        roll = event_kind.attendance_fields if event_kind else ()
        self.headcount_fields = [name for name, _ in roll if name in match.columns]
        # where 处理结果 says how far a matter has come, 状态 says what became of its line
        self.ends = BY_CODE[match.kind.code].import_hints.ignore_other_remarks and bool(
            BY_CODE[match.kind.code].import_hints.excluding_facts
        )
        self.may_end = "ended" in BY_CODE[match.kind.code].import_hints.excluding_facts
        self.may_return = "returned" in BY_CODE[match.kind.code].import_hints.excluding_facts
        self.has_state = self.ends or any(field.name in STATES for field in match.kind.inferable)
        named = any(name in match.columns for name in STATES)
        self.only_asked = self.has_state and not self.ends and not named
        needs_checks = (
            self.mentions_void,
            self.may_return,
            self.may_end,
            self.is_event,
            self.headcount_fields,
        )
        self.has_fast_path = not (any(needs_checks) or self.sheet.comments)
        days = {*body.column(self.day)} if self.day is not None and self.has_fast_path else ()
        self.annotated_dates = frozenset(raw for raw in days if remarks_in_date_cells([raw]))

    def of(
        self, line: ImportLine, at: int, row: Sequence[Any], known_remarks: list[ParsedRemark]
    ) -> LineEvidence:
        """Return the parsed remarks and comments on the row's status, with `known_remarks`."""
        if (
            self.has_fast_path
            and not (known_remarks or line.unmapped_cells)
            and self._has_no_evidence(line, row)
        ):
            return NO_EVIDENCE
        text = self._remark_with_ending(line, row)
        no_attendees = self.headcount_fields and not any(
            name in line.values for name in self.headcount_fields
        )
        if line.unmapped_cells:
            known = {"only_asked": self.only_asked, "has_state": self.has_state}
            states = [extract_state(note, **known) for note in line.unmapped_cells]
            # with its day first: 去世 alone may stand in another cell of the line
            end = extract_ending(line.unmapped_cells, self.year) if self.ends else ""
            held = map(extract_cancellation, line.unmapped_cells) if no_attendees else ()
            text = "；".join(filter(None, (end, str(text), *states, *held)))
        if self.may_return and (refund := next(filter(was_returned, self._table_cells(row)), "")):
            text = f"{text}；{refund}"
        if self.mentions_void and any(map(is_void, self._table_cells(row))):
            text = f"{text}；作废" if text else "作废"
        if no_attendees and not text:
            cells = (raw for column, raw in enumerate(row) if column != self.title)
            reasons = (*map(extract_not_held, row), *map(extract_postponement, cells))
            text = next(filter(None, reasons), "")
        if self.is_event and any(map(was_not_opened, row)):
            text = f"{text}；没有举行" if text else "没有举行"
        remark = parse_informal_remark(str(text)) if text else remarks.EMPTY_REMARK
        loose_remarks = known_remarks + (
            remarks_in_date_cells(row[self.day : self.day + 1]) if self.day is not None else []
        )
        if not self.sheet.comments:
            return (
                LineEvidence(remark, loose=loose_remarks) if text or loose_remarks else NO_EVIDENCE
            )
        comments = {c: words for (r, c), words in self.sheet.comments.items() if r == at}
        named, loose = comments_of(comments, self.by_index)
        return LineEvidence(remark, named, loose_remarks + loose)

    def _has_no_evidence(self, line: ImportLine, row: Sequence[Any]) -> bool:
        """Whether the row has no remark and no text beside its date: the common case."""
        values = line.values
        if len(values) <= NAME_AND_REASON_CELLS and extract_lone_note(row):
            return False
        if values.get("remark") or values.get("event__remark"):
            return False
        return not self.annotated_dates or self.annotated_dates.isdisjoint(row)

    def _remark_with_ending(self, line: ImportLine, row: Sequence[Any]) -> str:
        """Return the line's remark, plus any cell saying that the person left office.

        Such text (辞去代表 under 职务) is removed from the field that it was read into.
        """
        text = str(line.values.get("remark") or line.values.get("event__remark") or "")
        if not text and len(line.values) <= NAME_AND_REASON_CELLS:
            text = extract_lone_note(row)
        if not self.may_end:
            return text
        gone = next(filter(is_gone, self._table_cells(row)), "")
        for name in [name for name, value in line.values.items() if gone and value == gone]:
            if not name.endswith("remark"):
                line.values.remove(name)
        return text if gone in text else f"{text}；{gone}".strip("；")

    def _table_cells(self, row: Sequence[Any]) -> Sequence[Any]:
        """Return the row's cells within this table's columns; another table may be beside it."""
        return row[self.span[0] : self.span[-1] + 1] if self.span else row
