"""Recognises a remark column by its cells: sparse text near the right edge."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.exchange.columns.match import Match
from daibiao.exchange.detect.scoring.matrices import names_home_or_thing
from daibiao.exchange.tables.fitting import Samples, is_date
from daibiao.lib import dates
from daibiao.reading.headings import Heading, is_auxiliary_heading
from daibiao.reading.schemas import Field
from daibiao.reading.unclear_remarks import may_retract_line
from daibiao.registers.columns import Kind

MIN_REMARK_LENGTH = 4  # characters on average
_RECLAIMABLE_KINDS = frozenset({Kind.YES_NO, Kind.TEXT})


def assign_remark(match: Match, cells: dict[int, Samples], unknown: Sequence[Heading]) -> None:
    """Assign the remark field the sole unknown column of sparse text: 届内变化."""
    field = next((f for f in match.open if f.name.endswith("remark")), None)
    if field is None or not match.headings:
        return
    middle = max(h.column for h in (*match.headings.values(), *match.rest)) / 2
    remarks = [
        heading
        for heading in unknown
        if heading.column > middle and not is_auxiliary_heading(heading.spellings[-1])
        if not heading.spellings[-1].endswith(("时间", "日期"))  # 部门回复日期
        if _looks_like_remarks(cells[heading.column]) and not names_home_or_thing(heading)
    ]
    if len(remarks) == 1:
        match.find(field, remarks[0])
    else:
        _reclaim_last_column(match, cells, field)


def _reclaim_last_column(match: Match, cells: dict[int, Samples], remark: Field) -> None:
    """Move a loosely matched last column to the remark if its cells cancel rows."""
    last = max(h.column for h in (*match.headings.values(), *match.rest))
    for field in match.kind.fields:
        heading = match.headings.get(field.name)
        if heading is None or heading.column != last or field.kind not in _RECLAIMABLE_KINDS:
            continue
        if heading.spellings[-1] in field.words or field.name in match.user_columns:
            continue
        sample = cells[last]
        if _looks_like_remarks(sample) and all(map(may_retract_line, sample.texts.cells)):
            match.find(remark, match.free(field.name))
            return


def _looks_like_remarks(sample: Samples) -> bool:
    """Whether few rows are filled, with text other than names and dates."""
    texts = sample.texts.cells
    few = 0 < len(texts) == len(sample.cells) < sample.blank_count + sample.denied
    if not few or sample.names_people or any(map(_is_bare_date, texts)):
        return False
    return sum(map(len, texts)) >= MIN_REMARK_LENGTH * len(texts)


def _is_bare_date(text: str) -> bool:
    """Whether it only says when: 2024-9-18去世 says more."""
    return is_date(text) and not dates.read(text).rest
