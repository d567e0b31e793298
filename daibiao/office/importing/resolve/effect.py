"""Summarise the stored values that importing a table would replace or fill in."""

from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import dataclass, field

from django.db.models import Model

from daibiao.core.people.models import GroupRole
from daibiao.core.registers.register import Register
from daibiao.lib.date_ranges import is_coarser
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.drafts.identity_keys import HIDDEN
from daibiao.office.importing.merge.agreement import value_as_known
from daibiao.office.importing.merge.questions import MAX_SHOWN, describe_field
from daibiao.office.importing.models import Did
from daibiao.records.matters.models import Opinion

MAX_LISTED_CHANGES = 500
MAX_LISTED_ADDITIONS = 30
PRECISION_MARKS = ("year_only", "known_by_month", "month_only", "end_month_only", "filled")
_GROWING_TEXTS = ("remark", "birth")
_CONFIDENTIAL = "（保密）"


@dataclass(frozen=True)
class ValueChange:
    """One changed value of a record, as preview text; `replaces` if the old value is lost."""

    row: int
    record: str
    label: str
    old: str
    new: str
    replaces: bool

    def __str__(self) -> str:
        return f"第{self.row}行 {self.record} {self.label}：{self.old or '空'} → {self.new}"


@dataclass
class ChangeEffect:
    """How many stored values an imported table replaces and fills in, with the first of each.

    `additions` names the first new records.
    """

    replaced: int = 0
    filled: int = 0
    replacements: list[ValueChange] = field(default_factory=list)
    fillings: list[ValueChange] = field(default_factory=list)
    additions: list[str] = field(default_factory=list)

    def add_record(self, drafts: Sequence[RowDraft]) -> None:
        """Add a row's new record to `additions`, unless the row only extends a stored one."""
        if len(self.additions) < MAX_LISTED_ADDITIONS and drafts and drafts[0].did is Did.ADDED:
            record = str(drafts[0].target)[:MAX_SHOWN]
            self.additions.append(f"第{drafts[0].source.line}行 {record}")

    def add(self, drafts: Sequence[RowDraft]) -> None:
        """Count and list the changes that one row's merged drafts make to existing records."""
        for change in list_changes(drafts):
            self.add_change(change)

    def add_change(self, change: ValueChange) -> None:
        if change.replaces:
            self.replaced += 1
        else:
            self.filled += 1
        listed = self.replacements if change.replaces else self.fillings
        if len(listed) < MAX_LISTED_CHANGES:
            listed.append(change)


def name_addition(drafts: Sequence[RowDraft], model: type[Model]) -> str:
    """Return the kind of thing that a row adds to a stored record, such as 小组成员, or ""."""
    own = [draft for draft in drafts if type(draft.row) is model]
    if not own or any(draft.target._state.adding for draft in (drafts[0], *own)):
        return ""
    added = [draft for draft in drafts if draft.did is Did.ADDED]
    return str(added[-1].row._meta.verbose_name) if added else ""


def is_published_by(draft: RowDraft, register: Register) -> bool:
    """Whether a merged draft gives its record a publication date that it did not have."""
    if not isinstance(draft.target, register.model):
        return False
    names = (column.field for column in register.columns if column.import_hints.publishes)
    filled = (name for name in names if getattr(draft.target, name))
    return any(draft.did is Did.ADDED or draft.before.get(name, True) is None for name in filled)


def list_changes(drafts: Sequence[RowDraft]) -> Iterator[ValueChange]:
    """Yield each change that one row's merged drafts make to existing records."""
    for draft in drafts:
        if not (draft.before or draft.other_changes) or draft.is_disputed:
            continue
        row, record = draft.source.line, str(drafts[0].target)[:MAX_SHOWN]
        for label, old, new in draft.other_changes:
            yield ValueChange(row, record, label, old, new, replaces=bool(old))
        if not _only_makes_way(draft):
            yield from (ValueChange(row, record, *change) for change in _column_changes(draft))


def _only_makes_way(draft: RowDraft) -> bool:
    """Whether the draft only ends a group membership because the deputy moves to another."""
    return isinstance(draft.row, GroupRole) and bool(draft.other_changes)


def _column_changes(draft: RowDraft) -> Iterator[tuple[str, str, str, bool]]:
    former, now = copy(draft.target), draft.target
    former._state.fields_cache = {}
    vars(former).update(draft.before)
    for column in now._meta.concrete_fields:
        if column.attname not in draft.before or column.name in PRECISION_MARKS:
            continue
        old, new = (value_as_known(row, column.attname) for row in (former, now))
        texts = [describe_field(row, column) for row in (former, now)]
        if old == new and texts[0] == texts[1]:
            continue
        if getattr(now, "secret", False) and column.name.endswith(tuple(HIDDEN[Opinion])):
            texts = [_CONFIDENTIAL, _CONFIDENTIAL]
        is_kept = is_coarser(old, new) or (
            column.name in _GROWING_TEXTS and bool(new) and old in new
        )
        is_ending = column.name == "ended_on"  # an empty end said that it goes on
        replaces = is_ending or not (old in (None, "") or is_kept)
        yield str(column.verbose_name), texts[0], texts[1], replaces
