"""Build one database row from one parsed row, with the variations that some registers need."""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache

from daibiao.core.places.models import District, Home
from daibiao.core.registers.columns import Kind
from daibiao.core.registers.standing import Standing
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.layouts.parsers.several_numbers import NUMBERS
from daibiao.office.importing.resolve.builders.common import (
    ResolvedLine,
    attach_related,
    build_linked_row,
    build_row,
    field_values,
)
from daibiao.office.importing.resolve.builders.stages import (
    find_earlier_stage,
    merge_later_stage,
    remember_stage,
)
from daibiao.office.parsing.undated_steps import STATES_ITS_STAGE
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.models import Letter, Opinion
from daibiao.records.money.models import FundEntry, Subsidy

REPLY = "reply"
_TITLE_SEPARATOR = re.compile(r"\s*[；;\n]\s*")


def build_default(resolved: ResolvedLine) -> list[RowDraft]:
    """Return the drafts of a parsed row whose register needs no special builder."""
    if not all(resolved.get(name) for name in _required_home_fields(resolved.register)):
        return []
    return [
        draft
        for day in _split_by_day(resolved)
        for paper in _split_by_number(day)
        for draft in _draft_row(paper)
    ]


def _split_by_day(resolved: ResolvedLine) -> Iterator[ResolvedLine]:
    """Yield a copy of the row for each date (9月9日、9月23日) if its register splits by date."""
    register = BY_SLUG[resolved.register]
    days = resolved.values.get(register.day)
    if not register.import_hints.row_per_date or not isinstance(days, tuple):
        yield resolved
        return
    yield from (replace(resolved, values=resolved.values | {register.day: day}) for day in days)


def _split_by_number(resolved: ResolvedLine) -> Iterator[ResolvedLine]:
    """Yield the row, or a copy for each serial number in it with its part of the title."""
    numbers, title = resolved.facts.get(NUMBERS, ()), BY_SLUG[resolved.register].title
    titles = _TITLE_SEPARATOR.split(resolved.text(title)) if numbers else []
    if not numbers:
        yield resolved
    for at, number in enumerate(numbers):
        own_title = {title: titles[at]} if len(titles) == len(numbers) else {}
        yield replace(resolved, values=resolved.values | {"number": number} | own_title)


def _draft_row(resolved: ResolvedLine) -> list[RowDraft]:
    resolved, earlier = find_earlier_stage(resolved)
    row = build_linked_row(resolved, BY_SLUG[resolved.register].model)
    draft = resolved.draft(row, earlier.target if earlier else None)
    return [remember_stage(resolved, attach_related(resolved, merge_later_stage(resolved, draft)))]


@lru_cache(maxsize=64)
def _required_home_fields(slug: str) -> tuple[str, ...]:
    columns = BY_SLUG[slug].columns
    return tuple(c.field for c in columns if c.required and c.kind is Kind.HOME)


def build_opinions(resolved: ResolvedLine) -> list[RowDraft]:
    """Return a draft for each opinion listed in the row's content cell."""
    content = resolved.get("content")
    items = content if isinstance(content, tuple) else (content,)
    if len(items) == 1 and items[0] and isinstance(items[0], str):
        return [merge_later_stage(resolved, resolved.draft(build_row(resolved, Opinion)))]
    rows = (build_row(resolved, Opinion, content=str(item)) for item in items if item)
    return [*map(resolved.draft, rows)]


def build_suggestions(resolved: ResolvedLine) -> list[RowDraft]:
    """Return the suggestion's drafts, with the text of its reply as a reply letter."""
    drafts = build_default(resolved)
    for draft in drafts:
        draft.leaves_closing_open = not resolved.facts.get(STATES_ITS_STAGE)
        if reply := resolved.text(REPLY):
            draft.parts["letters"] = [Letter(words=reply)]
    return drafts


def build_funds(resolved: ResolvedLine) -> list[RowDraft]:
    """Return the entry's draft; a carry-over without an amount takes its balance as income."""
    row = build_row(resolved, FundEntry)
    if isinstance(row, FundEntry) and row.opening and row.income is None and row.expense is None:
        row.income = resolved.get("balance")
    return [resolved.draft(row)]


def build_subsidies(resolved: ResolvedLine) -> list[RowDraft]:
    row = build_linked_row(resolved, Subsidy)
    if isinstance(row, Subsidy):
        resolved.lost |= bool(row.occasion) and row.event is None
        if row.amount == 0:
            row.standing = (
                Standing.CANCELLED
            )  # 有固定工资，不发 stands on the list, and gets nothing
    return [resolved.draft(row)]


def build_districts(resolved: ResolvedLine) -> list[RowDraft]:
    draft = resolved.draft(build_row(resolved, District))
    draft.many["villages"] = resolved.get("villages", ())
    resolved.context.elected.append((draft, resolved.get("elected", ())))
    return [draft]


def build_homes(resolved: ResolvedLine) -> list[RowDraft]:
    values = field_values(resolved, Home)
    resolved.context.has_homes = True
    villages = resolved.context.villages.named_in(values["name"])
    if len(villages) == 1:
        values.setdefault("village", villages[0])
    known = resolved.context.homes.named(values["name"])
    row = Home(township=resolved.context.township, standing=resolved.standing, **values)
    if known is not None:
        row.name = known.name
        return [resolved.draft(row, known)]
    if pk := resolved.corrected(row):
        return [resolved.draft(row, next(h for h in resolved.context.homes.all if h.pk == pk))]
    resolved.context.homes.add(row)
    return [resolved.draft(row)]
