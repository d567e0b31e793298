"""Follow-up rows of one matter, with each further step and its outcome."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from daibiao.exchange.tables.fitting import is_date
from daibiao.exchange.tables.headers import Header
from daibiao.exchange.tables.rowkinds import RowClassifier
from daibiao.lib.sheets import Sheet
from daibiao.lib.tidy import remove_spaces
from daibiao.reading.headings import Heading
from daibiao.reading.lines import RowKind
from daibiao.reading.spelling import plain

_PROGRESS = re.compile(
    r"经过|过程|进展|进度|跟进|跟踪|后续|记录$|(?:办理|处理|调解|化解|整改|落实|工作)(?:情况|措施|内容|做法)"
)
_OUTCOME = re.compile(r"结果|状态|是否|完成|办结|答复|反馈|满意|备注|说明|责任人|经办|调解员|谁")
_TIME = re.compile(r"时间|日期|日子|哪天")
_STEP_WORD = re.compile(r"调解|办理|处理|化解|办结|整改|完成|落实|答复|反馈|跟进|走访|上门")
MIN_COLUMNS = 2


def join_follow_up_rows(sheet: Sheet, header: Header, end: int) -> tuple[Sheet, Header]:
    """Merge rows that hold only progress into the record above."""
    progress_columns = {
        h.column: h for h in header.headings if _PROGRESS.search(remove_spaces(h.text))
    }
    identifying = [h for h in header.headings if not _is_update_column(h) and plain(h.text)]
    if not progress_columns or len(identifying) < MIN_COLUMNS:
        return sheet, header
    body = sheet.rows[header.row + header.height : end]
    first = identifying[0].column
    if all(first < len(row) and row[first] not in ("", None) for row in body):
        return sheet, header  # as nearly every table: each line names its matter
    classifier, rows = RowClassifier(header), list(sheet.rows)
    update_columns = {
        heading.column: heading for heading in header.headings if _is_update_column(heading)
    }
    record_row, joined = -1, False
    for at in range(header.row + header.height, min(end, len(rows))):
        filled = {column for column, cell in enumerate(rows[at]) if cell not in ("", None)}
        named = sum(heading.column in filled for heading in identifying)
        if named or not filled & progress_columns.keys() or record_row < 0:
            record_row = at if named >= MIN_COLUMNS else -1 if filled else record_row
        elif filled <= update_columns.keys() and classifier.kind(rows[at]) in (
            RowKind.DATA,
            RowKind.SECTION,
        ):
            rows[record_row], rows[at], joined = (
                _merge_rows(rows[record_row], rows[at], update_columns),
                [],
                True,
            )
    return (replace(sheet, rows=rows) if joined else sheet), header


def _is_update_column(heading: Heading) -> bool:
    text = remove_spaces(heading.text)
    return any(pattern.search(text) for pattern in (_PROGRESS, _OUTCOME, _TIME))


def _merge_rows(
    first: Sequence[Any], later: Sequence[Any], update_columns: dict[int, Heading]
) -> list[Any]:
    """Join the progress texts; keep the latest outcome and step date, and the first own date."""
    row = [*first, *[""] * (len(later) - len(first))]
    for column, heading in update_columns.items():
        new = later[column] if column < len(later) else ""
        if new in ("", None):
            continue
        old, text = row[column], remove_spaces(heading.text)
        if old in ("", None):
            row[column] = new
        elif _PROGRESS.search(text) and not is_date(new):
            row[column] = f"{old}；{new}"
        elif not _TIME.search(text) or _STEP_WORD.search(text):
            row[column] = new
    return row
