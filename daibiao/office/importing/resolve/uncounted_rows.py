"""Count the imported rows that no statistic includes, and say what each lacks."""

from collections import Counter
from collections.abc import Iterable, Sequence

from daibiao.core.registers.incomplete_rows import find_missing_headings
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.resolve.verdicts import SheetVerdict, UncountedRows
from daibiao.records.catalogue import BY_SLUG


def note_uncounted(verdict: SheetVerdict, slug: str, row: int, drafts: Sequence[RowDraft]) -> None:
    """Note on `verdict` a row that no statistic will count: unconfirmed, or missing a value."""
    standings = (vars(draft.row).get("standing") for draft in drafts)
    if standing := next(
        (standing for standing in standings if standing and standing != Standing.CONFIRMED), None
    ):
        verdict.set_aside[row] = Standing(standing).label
    if drafts and (why := _describe_lacking(slug, drafts)):
        verdict.lacking[why] += 1


def _describe_lacking(slug: str, drafts: Iterable[RowDraft]) -> str:
    """Return the headings of the missing values that keep a row out of all statistics, or ""."""
    register = BY_SLUG[slug]
    headings: tuple[str, ...] = ()
    for draft in drafts:
        if type(draft.row) is register.model:
            if not (lacks := find_missing_headings(register, draft.target)):
                return ""  # as nearly every line
            headings = headings or lacks
    return "、".join(f"“{heading}”" for heading in headings)


def summarize_uncounted(reasons: Counter[str]) -> UncountedRows | None:
    """Return how many of a sheet's rows no statistic counts and why; None if there are none."""
    if not reasons:
        return None
    if len(reasons) == 1:
        why = f"没有{next(iter(reasons))}，补上后即计入"
    else:
        parts = (f"{rows}行没有{headings}" for headings, rows in reasons.most_common())
        why = f"{'，'.join(parts)}，补上后即计入"
    return UncountedRows(reasons.total(), why)
