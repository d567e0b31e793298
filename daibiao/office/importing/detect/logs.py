"""Recognise a visitor log: one table that records both reception days and opinions."""

from collections.abc import Sequence
from copy import deepcopy
from typing import Any, Literal

from daibiao.lib import amounts
from daibiao.lib.rows import cell_at
from daibiao.office.importing.detect.scoring.matching import match_as
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.splitters.logbook import (
    ON_DUTY,
    OPINIONS,
    RECEPTIONS,
    VISITOR_COUNT_HEADING,
)
from daibiao.office.importing.layouts.tables.column_fit import sample_column
from daibiao.office.importing.plan.model import EXTRA, IGNORE, USES, TablePlan
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import schemas_by_code
from daibiao.office.parsing.subjects import registers_named_by

_DAY = "event__held_on"
_OPINION_FIELDS = {"received_on", "speaker", "content"}
_RECEPTION_FIELDS = {"event__held_on", "received_by", "visitors"}
MIN_ROW_SHARE = 0.4


def detect_log(
    match: RegisterMatch,
    headings: Sequence[ColumnHeading],
    rows: Sequence[Sequence[Any]],
    title: str,
) -> tuple[RegisterMatch, Literal["log", "visitor_log"]] | None:
    """Detect a table that records both reception days and the opinions raised on them.

    Returns the column mapping for the second register, with "visitor_log" for one row per visitor
    or "log" if a column counts the visitors. Returns None for any other table.
    """
    if match.kind.code not in (OPINIONS, RECEPTIONS) or _is_only_opinions(match, title):
        return None
    is_receptions = match.kind.code == RECEPTIONS
    other = match_as(schemas_by_code()[OPINIONS if is_receptions else RECEPTIONS], headings, rows)
    opinions, receptions = (other, match) if is_receptions else (match, other)
    has_fields = opinions.columns.keys() >= _OPINION_FIELDS and _DAY in receptions.columns
    if (
        not has_fields
        or not _holds_sentences(rows, opinions.columns["content"])
        or not _speakers_have_content(rows, opinions)
        or _counts_without_speakers(opinions, receptions)
    ):
        return None
    of_open_days = (
        match.kind.code == RECEPTIONS
        or receptions.kind.slug in registers_named_by(title)
        or _is_grouped_by_day(rows, receptions)
    )
    on_duty = of_open_days and ON_DUTY & receptions.columns.keys()
    if on_duty and _is_mostly_text(rows, opinions.columns["speaker"]):
        return other, "visitor_log"
    if not receptions.columns.keys() >= _RECEPTION_FIELDS:
        return None
    # a telephone number is a number, too: only what is called so counts visitors
    words = {heading.column: heading.text for heading in headings}
    counted = receptions.columns["visitors"]
    if counted in opinions.columns.values() or not VISITOR_COUNT_HEADING.search(
        words.get(counted, "")
    ):
        return None
    return other, "log"


def free_false_counts(plan: TablePlan) -> TablePlan:
    """Return the plan with false visitor and opinion counts unmapped in a log of visitors.

    Such a log has one row per visitor, so the counts come from its rows.
    """
    allowed = (feed for feed in plan.feeds if f"related:{feed.register}" not in plan.disabled)
    log = next((feed for feed in allowed if feed.rows == "visitor_log"), None)
    if log is None or not plan.related:
        return plan
    plan = deepcopy(plan)
    other = next(feed for feed in plan.feeds if feed == log).columns
    days, opinions = (plan.columns, other) if log.register == OPINIONS else (other, plan.columns)
    taken = {column.name for column in opinions if column.use not in USES}
    for column in days:
        # 条数 beside each voter numbers their opinions
        is_false = column.name in taken or not VISITOR_COUNT_HEADING.search(column.name)
        if column.use in ("visitors", "items") and column.origin != "user" and is_false:
            column.use, column.origin = IGNORE if column.name in taken else EXTRA, "content"
            column.confirmed = False
    return plan


def _counts_without_speakers(opinions: RegisterMatch, receptions: RegisterMatch) -> bool:
    """Whether a column counts the visitors, and the only names are those on duty."""
    duty_columns = {receptions.columns.get(name) for name in ON_DUTY}
    has_counts = "visitors" in receptions.columns
    return has_counts and opinions.columns["speaker"] in duty_columns


def _is_only_opinions(match: RegisterMatch, title: str) -> bool:
    """Whether the title and all headings are about opinions, and none counts visitors."""
    if (
        match.kind.code != OPINIONS
        or match.unknown_headings
        or registers_named_by(title) != {match.kind.slug}
    ):
        return False
    return not any(
        VISITOR_COUNT_HEADING.search(h.text) for h in (*match.headings.values(), *match.rest)
    )


def _is_grouped_by_day(rows: Sequence[Sequence[Any]], receptions: RegisterMatch) -> bool:
    """Whether the date and host are written once, with the opinions in the rows below."""
    once = [
        receptions.columns[name] for name in (_DAY, "received_by") if name in receptions.columns
    ]
    filled_rows = [row for row in rows if sum(value not in ("", None) for value in row) > 1]
    below = [row for row in filled_rows if all(cell_at(row, c) in ("", None) for c in once)]
    return len(once) > 1 and len(below) >= MIN_ROW_SHARE * len(filled_rows) > 0


def _holds_sentences(rows: Sequence[Sequence[Any]], column: int) -> bool:
    """Whether the column holds text, rather than numbers (提了几条) or names."""
    return _is_mostly_text(rows, column) and not sample_column(rows, column).names_people


def _speakers_have_content(rows: Sequence[Sequence[Any]], opinions: RegisterMatch) -> bool:
    """Whether enough speakers have an opinion beside them; a few remarks make no log."""
    speaker, content = opinions.columns["speaker"], opinions.columns["content"]
    named = [row for row in rows if cell_at(row, speaker) not in ("", None)]
    with_content = sum(cell_at(row, content) not in ("", None) for row in named)
    return with_content >= MIN_ROW_SHARE * len(named)


def _is_mostly_text(rows: Sequence[Sequence[Any]], column: int) -> bool:
    cells = [row[column] for row in rows if cell_at(row, column) not in ("", None)]
    return sum(amounts.read(raw).value is not None for raw in cells) * 2 < len(cells)
