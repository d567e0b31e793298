"""Keep the totals and rates of a draft's tables equal to what their other cells give."""

from collections.abc import Iterator
from decimal import Decimal

from daibiao.papers.reports.drafts.draft import Draft, chip
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM, adds_up, column_sums
from daibiao.text.documents.blanks import BLANK
from daibiao.text.proofreading.rule import Finding

WRONG_TOTAL, WRONG_RATE = "column_sum", "row_rate"


def with_column_sums(draft: Draft) -> Draft:
    """Return the draft with blank and computed table totals recalculated; typed ones stay."""
    changed = draft
    for cell, total in reversed([*column_sums(draft.text)]):
        placed = draft.chip_at(cell.start, cell.end)
        is_sum = placed and (placed.chip.code == COLUMN_SUM or "+" in placed.chip.code)
        if (is_sum and total != cell.text) or (cell.is_blank and total):
            piece = chip(COLUMN_SUM, total) if total else BLANK
            changed = changed.changed(cell.start, cell.end, (piece,))
    return changed


def with_sums_after_typing(draft: Draft, before: Draft) -> Draft:
    """Return an edited draft with its totals recalculated, if the edit changed what they come to.

    So a total that was just emptied stays empty, for the clerk to type another.
    """
    old, new = ([total for _, total in column_sums(one.text)] for one in (before, draft))
    return draft if old == new else with_column_sums(draft)


def wrong_totals(draft: Draft) -> Iterator[Finding]:
    """Yield a finding for each written total or rate that the table's other cells contradict."""
    for cell, total in column_sums(draft.text):
        written = cell.text.rstrip("%％")
        is_number = written.replace(".", "", 1).isdecimal()
        if not (is_number and total) or draft.chips_in(cell.start, cell.end):
            continue
        place = (cell.start, cell.end)
        if adds_up(cell.above) and Decimal(written) != Decimal(total):
            message = f"合计不符：{'这一列' if cell.is_total else '它的各项'}加起来是{total}"
            yield Finding(*place, WRONG_TOTAL, "R019", "error", cell.text, message, total, total)
        elif not adds_up(cell.above) and _differs_as_rate(written, total):
            # Its whole may be another number than the one that the table shows.
            message = f"照这一行的两个数算是{total}，请核对"
            yield Finding(*place, WRONG_RATE, "R019", "warning", cell.text, message, total, total)


def _differs_as_rate(written: str, rate: str) -> bool:
    """Whether a written percentage differs from `rate` (one decimal) by more than rounding."""
    allowed = Decimal("0.1") if "." in written else Decimal("0.5")
    return abs(Decimal(written) - Decimal(rate.removesuffix("%"))) > allowed
