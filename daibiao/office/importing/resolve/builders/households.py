"""Build household visits, households and assistance plans; one row may name several households."""

import re
from dataclasses import replace
from typing import Any, cast

from daibiao.core.registers.standing import Standing
from daibiao.lib import amounts
from daibiao.lib.date_ranges import Month
from daibiao.lib.names import households_in
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.resolve.builders.common import (
    ResolvedLine,
    attach_related,
    build_linked_row,
    build_row,
    field_values,
    new_row,
)
from daibiao.office.parsing.lines import ITEM_INDEX_FACT
from daibiao.office.parsing.values import as_month_only, as_text
from daibiao.records.households.models.assistance_plans import AssistancePlan
from daibiao.records.households.models.households import Household, IncomeSurvey
from daibiao.records.households.models.pairings import Pairing
from daibiao.records.households.models.visits import Visit

SHORTEST_MONTH_DAYS = 28
INCOME = "income__"
_AND_MORE = re.compile(r"等\s*(\d{1,2}|[一二两三四五六七八九十]{1,3})\s*户")
CONFIRMED = Standing.CONFIRMED


def head_of(value: Any) -> str:
    """Return a household head's name, without any note that follows it in the cell."""
    return value.text if hasattr(value, "text") else as_text(value)


def heads_of(value: Any) -> list[str]:
    return [head_of(head) for head in (value if _is_name_list(value) else (value,)) if head]


def _placeholder_names(value: Any) -> list[str]:
    """Return placeholder names for the households that a list counts but does not name."""
    names = value if _is_name_list(value) else (value,)
    last = names[-1] if names else None
    match = _AND_MORE.search(getattr(last, "note", ""))
    number = amounts.read_text(match[1]).value if match else None
    first = head_of(names[0]) if names else ""
    return [f"{first}等{number}户之{i}" for i in range(len(names) + 1, int(number or 0) + 1)]


def _is_name_list(value: Any) -> bool:
    return isinstance(value, tuple | list) and not hasattr(value, "text")


def _expand_count(name: str) -> list[str]:
    """Return a placeholder name for each household, where the text gives only their number."""
    number = households_in(name)
    return [name] if number == 1 else [f"{name}之{i}" for i in range(1, number + 1)]


def build_visits(resolved: ResolvedLine) -> list[RowDraft]:
    head = resolved.get("head")
    heads = [
        single for name in heads_of(head) for single in _expand_count(name)
    ] + _placeholder_names(head)
    return [
        attach_related(resolved, resolved.draft(_build_visit(resolved, head))) for head in heads
    ]


def _build_visit(resolved: ResolvedLine, head: str) -> Visit:
    """Return a visit; undated visits within one month get distinct days."""
    row = cast(Visit, build_linked_row(resolved, Visit, head=head))
    nth = resolved.facts.get(ITEM_INDEX_FACT, 1)
    if row.month_only and row.visited_on and 1 < nth <= SHORTEST_MONTH_DAYS:
        row.visited_on = row.visited_on.replace(day=nth)
    return row


def build_households(resolved: ResolvedLine) -> list[RowDraft]:
    """Return drafts for each household named."""
    heads = heads_of(resolved.get("head")) or [""]
    each = (replace(resolved, values=resolved.values | {"head": h}) for h in heads)
    return [draft for household in each for draft in _draft_household_rows(household)]


def _draft_household_rows(resolved: ResolvedLine) -> list[RowDraft]:
    household, draft = _draft_household(resolved)
    drafts = [draft]
    named = (resolved.get("deputy"), *(resolved.get("other_deputies") or ()))
    for index, deputy in enumerate(filter(None, named)):
        values = {"household": household, "deputy": deputy, "beside": index > 0}
        since = resolved.get("since")
        values["since"] = (
            as_month_only(since, "since") if isinstance(since, Month) else resolved.day("since")
        )
        drafts.append(resolved.draft(new_row(Pairing, values)))
        resolved.context.in_charge.setdefault(
            (household.head, resolved.context.uid(deputy)), household
        )
    if income := field_values(resolved, IncomeSurvey, INCOME):
        values = income | {"household": household, "year": resolved.context.year}
        drafts.append(resolved.draft(new_row(IncomeSurvey, values)))
    return drafts


def _draft_household(resolved: ResolvedLine) -> tuple[Household, RowDraft]:
    village = resolved.get("village")
    head = (heads_of(resolved.get("head")) or [""])[0]
    key = (head, village.pk if village else None)
    row = cast(Household, build_row(resolved, Household, head=head))
    known = resolved.context.household(head, village, resolved.get("deputy"))
    namesakes = resolved.context.household_namesakes[key]
    if len(namesakes) > 1 or resolved.taken:
        free = [
            namesake
            for namesake in namesakes
            if resolved.context.uid(namesake) not in resolved.taken
        ]
        known = max(free, key=lambda namesake: _likeness(namesake, row), default=None)
    if known is None and (pk := resolved.corrected(row)):
        known = resolved.context.households[key] = Household.objects.get(pk=pk)
    sheets = resolved.context.household_sheets
    if known is None and village and not resolved.taken:
        known = _give_village(resolved, key)
    same_list = known is not None and sheets.get(id(known)) == resolved.source[:2]
    if known is not None and same_list and is_new(known) and known.standing != resolved.standing:
        known = None  # a cancelled and a valid line of one list are two households
    sheets.setdefault(id(known or row), resolved.source[:2])
    if known is None and (key not in resolved.context.households or resolved.standing == CONFIRMED):
        resolved.context.households[key] = row
    if known is None:
        namesakes.append(row)
    may_overwrite = known is None or known.standing == CONFIRMED or resolved.standing != CONFIRMED
    # a list of visits that names a household says nothing of whether it is still linked
    return known or row, resolved.draft(row, known, fills=not may_overwrite)


def _give_village(resolved: ResolvedLine, key: tuple[str, int | None]) -> Household | None:
    """Return the household that another sheet gave without a village, and re-key it to `key`."""
    context = resolved.context
    known = context.households.get((key[0], None))
    if known is None or context.household_sheets.get(id(known)) == resolved.source[:2]:
        return None
    context.households[key] = context.households.pop((key[0], None))
    return known


def _likeness(known: Household, row: Household) -> tuple[bool, int]:
    """Score a stored household by the values it shares with the row, to choose among namesakes."""
    stored = vars(known)
    equal = sum(stored[f.attname] == vars(row)[f.attname] for f in row._meta.concrete_fields)
    return known.standing == row.standing, equal


def is_new(row: Household) -> bool:
    """Whether the household is new in this import and not yet saved."""
    return row._state.adding


def build_assistance_plans(resolved: ResolvedLine) -> list[RowDraft]:
    head = (heads_of(resolved.get("head")) or [""])[0]
    return [
        attach_related(
            resolved, resolved.draft(build_linked_row(resolved, AssistancePlan, head=head))
        )
    ]
