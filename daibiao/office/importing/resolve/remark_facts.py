"""Apply what a row's remark says: a mandate's end, a by-election, a suggestion's outcome."""

from collections.abc import Callable, Mapping
from typing import Any

from daibiao.core.people.models.mandates import EndReason
from daibiao.core.registers.standing import Standing
from daibiao.lib.dates import PartialDate
from daibiao.office.importing.resolve.builders.common import ResolvedLine
from daibiao.office.parsing.origins import FROM_TITLE
from daibiao.office.parsing.years import to_date_or_month

ROSTER_SLUG = "deputies"


def add_facts(resolved: ResolvedLine, facts: Mapping[str, Any]) -> None:
    for name, value in facts.items():
        if name in FACT_HANDLERS:
            FACT_HANDLERS[name](resolved, value)
        else:
            resolved.facts.setdefault(name, value)


_HANDLING_DATES = frozenset({"handed_over_on", "due_on", "replied_on"})


def _apply_ended(resolved: ResolvedLine, value: Any) -> None:
    """Apply a remark that a mandate, a group membership or a household link has ended.

    A mandate ends on the remark's date; without a date it is stored as cancelled.
    """
    resolved.facts["ended"] = True
    if resolved.register in (ROSTER_SLUG, "groups"):
        resolved.facts["ended_on"] = complete_date(value, resolved.context.year)
    ended_undated = resolved.register == ROSTER_SLUG and resolved.facts["ended_on"] is None
    if ended_undated or resolved.register == "households":
        resolved.standing = Standing.CANCELLED


def _apply_dissolved(resolved: ResolvedLine, value: Any) -> None:
    if resolved.register != "groups" or resolved.get("member") is not None:
        resolved.facts["dissolved"] = complete_date(value, resolved.context.year)
        return
    day = complete_date(value, resolved.context.year)
    resolved.values.setdefault("dissolved_on", day)
    if day is None:
        resolved.standing = Standing.CANCELLED


def _apply_taken_down(resolved: ResolvedLine, value: Any) -> None:
    """Set a wall board's removal date from its remark; without a date, cancel the record."""
    if resolved.register != "wall-boards" or resolved.get("taken_down_on") is not None:
        return
    resolved.values["taken_down_on"] = day = complete_date(value, resolved.context.year)
    if day is None:
        resolved.standing = Standing.CANCELLED


def _apply_end_reason(resolved: ResolvedLine, value: Any) -> None:
    resolved.facts["end_reason"] = value or EndReason.OTHER


def _apply_fate(resolved: ResolvedLine, value: Any) -> None:
    if resolved.register == "suggestions":
        resolved.values.setdefault("fate", value)
        for name in _HANDLING_DATES:
            if resolved.origin(name) is FROM_TITLE:  # 都是3月20日交办的: not what was sent back
                resolved.values.pop(name, None)


def _apply_by_election(resolved: ResolvedLine, value: Any) -> None:
    """Mark a mandate as won in a by-election; the remark's date fills a missing start."""
    resolved.facts["by_election"] = True
    if resolved.register == ROSTER_SLUG and (day := complete_date(value, resolved.context.year)):
        resolved.values.setdefault("started_on", day)


def complete_date(value: Any, year: int) -> Any:
    """Return a remark's date, in `year` if it names none; None without a month."""
    if not isinstance(value, PartialDate) or value.month is None:
        return None
    return to_date_or_month(value, value.year or year)


def _apply_extension(resolved: ResolvedLine, value: Any) -> None:
    """Set a suggestion's deadline to the date that its remark gives."""
    if resolved.register == "suggestions" and (day := complete_date(value, resolved.context.year)):
        resolved.values["due_on"] = day


FACT_HANDLERS: dict[str, Callable[[ResolvedLine, Any], None]] = {
    "ended": _apply_ended,
    "dissolved": _apply_dissolved,
    "taken_down": _apply_taken_down,
    "why": _apply_end_reason,
    "fate": _apply_fate,
    "longer": _apply_extension,
    "by_election": _apply_by_election,
}
