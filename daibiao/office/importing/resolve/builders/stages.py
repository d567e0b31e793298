"""Merge the rows of one matter that several sheets list at different stages of its progress."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace

from daibiao.core.registers.columns import Kind
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.resolve.builders.common import ResolvedLine
from daibiao.office.parsing.lines import ImportPage
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.records.catalogue import BY_SLUG

MIN_SHARED_NAMES = 3
MIN_SHARED_NAME_SHARE = 0.6


def detect_stages(context: ImportContext, pages: Iterable[tuple[str, str, ImportPage]]) -> None:
    """Record in the context the registers whose matters recur in later sheets of a file."""
    sheets: dict[tuple[str, str], list[ImportPage]] = defaultdict(list)
    for file, slug, page in pages:
        if BY_SLUG[slug].title in page.headings and _has_unique_titles(slug):
            sheets[file, slug].append(page)
    for (_, slug), group in sheets.items():
        undated = [page for page in group if BY_SLUG[slug].day not in page.headings]
        is_split = undated and (len(undated) < len(group) or _share_most_titles(group, slug))
        if is_split or (BY_SLUG[slug].state and _share_any_title(group, slug)):
            context.stages[slug] = {}


def _has_unique_titles(slug: str) -> bool:
    """Whether a title identifies one record of the register.

    It does not for events (学习 is held often) or a home's things (接待制度 hangs in every home).
    """
    register = BY_SLUG[slug]
    in_a_home = any(column.required and column.kind is Kind.HOME for column in register.columns)
    return not (register.event_kind or in_a_home)


def _share_most_titles(pages: list[ImportPage], slug: str) -> bool:
    seen: set[str] = set()
    for page in pages:
        table = page.source
        if not isinstance(table, TableParser):
            continue
        column = table.match.columns[BY_SLUG[slug].title]
        names = {plain(str(raw)) for _, raw in table.body.cells(column) if raw not in ("", None)}
        if len(names & seen) >= max(MIN_SHARED_NAMES, MIN_SHARED_NAME_SHARE * len(names)):
            return True
        seen |= names
    return False


def _share_any_title(pages: list[ImportPage], slug: str) -> bool:
    seen: set[str] = set()
    if len(pages) > 1:
        for page in pages:
            table = page.source
            column = (
                table.match.columns.get(BY_SLUG[slug].title)
                if isinstance(table, TableParser)
                else None
            )
            if not isinstance(table, TableParser) or column is None:
                continue
            titles = {raw for raw in {*table.body.column(column)} if isinstance(raw, str) and raw}
            if not seen.isdisjoint(titles):
                return True
            seen |= titles
    return False


def merge_later_stage(resolved: ResolvedLine, draft: RowDraft) -> RowDraft:
    """Return the draft, as an update if an earlier sheet had a matter with the same key."""
    matters = resolved.context.stages.get(resolved.register)
    if matters is None or draft.known is not None:
        return draft
    earlier = matters.setdefault(repr(draft.key), draft)
    if earlier.source.sheet == draft.source.sheet:
        draft.may_grow = True
        return draft
    return resolved.draft(draft.row, earlier.target)


def find_earlier_stage(resolved: ResolvedLine) -> tuple[ResolvedLine, RowDraft | None]:
    """Return the row and, if it is undated, an earlier draft with its title, or None.

    If a draft is found, the row is returned without its assumed date.
    """
    matters = resolved.context.stages.get(resolved.register)
    day = BY_SLUG[resolved.register].day
    name = plain(resolved.text(BY_SLUG[resolved.register].title)) if matters is not None else ""
    earlier = matters.get(name) if matters and "undated" in resolved.facts else None
    if earlier is None:
        return resolved, None
    return replace(resolved, values={n: v for n, v in resolved.values.items() if n != day}), earlier


def remember_stage(resolved: ResolvedLine, draft: RowDraft) -> RowDraft:
    """Record the draft for later sheets to add to, and return it."""
    matters = resolved.context.stages.get(resolved.register)
    if matters is not None:
        draft.may_grow = True
        matters.setdefault(plain(resolved.text(BY_SLUG[resolved.register].title)), draft)
    return draft
