"""Compute the changes to a record's many-to-many links and child rows."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from operator import attrgetter
from typing import Any

from django.db.models import ManyToManyField, Model

from daibiao.core.registers.actions import values_of
from daibiao.core.registers.child_rows import details_of, inherit_details, pair_parts
from daibiao.core.registers.number_reading import Unsealer
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.models import Did
from daibiao.office.importing.resolve.builders.common import new_row
from daibiao.records.matters.models import Letter


@dataclass(slots=True)
class RelatedChange:
    """The rows to add to (`new`) and remove from (`gone`) one relation of an imported record."""

    draft: RowDraft
    name: str
    new: list[Model] = field(default_factory=list)
    gone: list[Model] = field(default_factory=list)

    def __bool__(self) -> bool:
        return bool(self.new or self.gone)


def diff_related(table: type[Model], drafts: Sequence[RowDraft]) -> Iterator[RelatedChange]:
    """Yield the change for each relation that each draft specifies."""
    unique = [draft for draft in drafts if draft.twin is None]
    for name in sorted({name for draft in unique for name in draft.many}):
        yield from _diff_links(
            table, name, [draft for draft in unique if _specifies(draft, draft.many, name)]
        )
    for name in sorted({name for draft in unique for name in draft.parts}):
        yield from _diff_parts(
            table, name, [draft for draft in unique if _specifies(draft, draft.parts, name)]
        )


def _specifies(draft: RowDraft, lists: dict[str, Sequence[Model]], name: str) -> bool:
    """Whether the draft sets the list; an empty one counts only if cleared on purpose."""
    stored = draft.known is not None and draft.known.pk is not None
    return name in lists and bool(lists[name] or (stored and name in draft.clears))


def _diff_links(
    table: type[Model], name: str, drafts: Sequence[RowDraft]
) -> Iterator[RelatedChange]:
    relation = table._meta.get_field(name)
    if not isinstance(relation, ManyToManyField) or not drafts:
        return
    through: Any = relation.remote_field.through
    owner_field, target_field = relation.m2m_field_name(), relation.m2m_reverse_field_name()
    stored = _by_owner(through, owner_field, drafts)
    added: set[tuple[int, int]] = set()  # several lines may each add a link to one row
    for draft in drafts:
        links = stored.get(draft.target.pk, [])
        wanted = {id(row): row for row in draft.many[name]}
        keys = {row.pk for row in wanted.values()}
        existing = {getattr(link, f"{target_field}_id") for link in links}
        difference = RelatedChange(draft, name)
        for row in wanted.values():
            link = (id(draft.target), row.pk or id(row))
            if (row.pk is None or row.pk not in existing) and link not in added:
                added.add(link)
                difference.new.append(
                    new_row(through, {owner_field: draft.target, target_field: row})
                )
        if not draft.fills:
            difference.gone = [
                link for link in links if getattr(link, f"{target_field}_id") not in keys
            ]
        yield difference


def _diff_parts(
    table: type[Model], name: str, drafts: Sequence[RowDraft]
) -> Iterator[RelatedChange]:
    relation: Any = table._meta.get_field(name)
    owner: str = relation.field.name
    stored = _by_owner(relation.related_model, owner, drafts)
    for draft in drafts:
        existing = stored.get(draft.target.pk, [])
        wanted = list(draft.parts[name])
        if relation.related_model is Letter and wanted and existing:
            wanted = _with_latest_words(existing, wanted[0])
        for part, old in zip(wanted, pair_parts(existing, wanted), strict=True):
            setattr(part, owner, draft.target)
            vars(part).update(details_of(old) if old else {})
            inherit_details(part, existing)
        same = [values_of(part) for part in existing] == [values_of(part) for part in wanted]
        yield RelatedChange(draft, name) if same else RelatedChange(draft, name, wanted, existing)


def _with_latest_words(letters: Sequence[Any], reply: Any) -> list[Model]:
    """Return copies of a suggestion's reply letters, the latest with the imported text."""
    copies = [Letter(**values_of(letter)) for letter in sorted(letters, key=attrgetter("round"))]
    if reply.words not in (copy.words for copy in copies):  # an older table repeats an earlier one
        copies[-1].words = reply.words
    return list(copies)


def _by_owner(table: type[Model], owner: str, drafts: Sequence[RowDraft]) -> dict[Any, list[Model]]:
    old = [d.target.pk for d in drafts if d.did is not Did.ADDED and d.target.pk is not None]
    by_owner: dict[Any, list[Model]] = defaultdict(list)
    if old:
        rows = table._default_manager.filter(**{f"{owner}__in": old}).order_by("pk")
        for row in map(Unsealer().unseal, rows):
            by_owner[getattr(row, f"{owner}_id")].append(row)
    return by_owner
