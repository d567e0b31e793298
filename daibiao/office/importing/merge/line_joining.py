"""Compare and merge what two rows of one import say about the same record."""

from collections import Counter
from collections.abc import Collection, Sequence
from typing import Any

from django.db.models import Field, ForeignKey, Model

from daibiao.core.registers.standing import Row
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.drafts.identity_keys import LOOKED_UP, identity_of
from daibiao.office.importing.merge.fields import is_blank_or_default, is_less_exact
from daibiao.office.importing.merge.questions import MAX_SHOWN, describe_field
from daibiao.office.importing.merge.remarks import append_remark
from daibiao.office.importing.merge.totals import divide_total
from daibiao.office.parsing.lines import ImportLine

_REMARK = "remark"
# What a builder finds a looked-up row by; a line may spell these differently.
_LOOKED_UP_BY = ("name", "title", "place", "home", "kind", "standing")
_NOT_COMPARED = ("township", "month_only", "year_only", "known_by_month", "filled", _REMARK)
_PRIVATE = ("phone", "id_number")


def compare_drafts(
    context: ImportContext, first: tuple[ImportLine, RowDraft], later: tuple[ImportLine, RowDraft]
) -> tuple[list[str], list[str]]:
    """Return the fields in which two drafts conflict, and those that only `later` fills."""
    conflicts, additions = [], []
    for field in _compared_fields(type(later[1].row)):
        old, new = (_value(context, draft.row, field) for _, draft in (first, later))
        if old == new or not _is_stated(later[0], field, new) or is_less_exact(field, new, old):
            continue
        if _is_stated(first[0], field, old) and not is_less_exact(field, old, new):
            conflicts.append(field.name)
        else:
            additions.append(field.name)
    for name, rows in _lists(later[1]).items():
        before = _lists(first[1]).get(name)
        if rows and not before:
            additions.append(name)
        elif rows and before and _listed(rows) != _listed(before):
            conflicts.append(name)
    return conflicts, additions


def join_drafts(
    first: RowDraft,
    later: RowDraft,
    open_drafts: Sequence[RowDraft],
    conflicts: Collection[str],
    *,
    later_wins: bool,
) -> bool:
    """Give `later` and `open_drafts` the merged values of both rows; return whether any changed."""
    everyone, is_changed = (*open_drafts, later), False
    divide_total(first, later)
    for field in _compared_fields(type(later.row)):
        old, new = getattr(first.row, field.name, None), getattr(later.row, field.name, None)
        if old is new or old == new:
            continue
        is_better = is_blank_or_default(field, old) or is_less_exact(field, old, new)
        takes_later = later_wins if field.name in conflicts else is_better and new not in (None, "")
        is_changed = True
        for draft in everyone:
            setattr(draft.row, field.name, new if takes_later else old)
    for name, rows in _lists(later).items():
        before = _lists(first).get(name) or ()
        takes_later = later_wins if name in conflicts else not before
        for draft in everyone:
            lists = draft.many if name in later.many else draft.parts
            lists[name] = rows if takes_later else before
    remarks = [vars(draft.row).get(_REMARK) or "" for draft in (first, later)]
    if remarks[0] != remarks[1]:
        is_changed = True
        for draft in everyone:
            vars(draft.row)[_REMARK] = append_remark(*remarks)
    for draft in everyone:
        if is_changed and isinstance(draft.row, Row):
            vars(draft.row).update(draft.row.precision_marks())
    return is_changed


def unite_lists(
    context: ImportContext, first: RowDraft, later: RowDraft, names: Sequence[str]
) -> None:
    """Add to the named lists of `first` the members that only `later` has."""
    for name in names:
        members = {context.uid(row): row for row in (*first.many[name], *later.many[name])}
        first.many[name] = list(members.values())


def describe_difference(first: RowDraft, later: RowDraft, name: str) -> str:
    """Return how two drafts differ in one field: 报告单位不同（“卫生院”和“派出所”）."""
    field: Any = later.row._meta.get_field(name)
    label = getattr(field, "verbose_name", "") or field.related_model._meta.verbose_name
    if name in _PRIVATE:
        return f"{label}不同"
    if name in _lists(later):
        values = ["、".join(map(str, _lists(side).get(name) or "空")) for side in (first, later)]
    else:
        values = [describe_field(side.row, field) for side in (first, later)]
    return f"{label}不同（“{values[0][:MAX_SHOWN]}”和“{values[1][:MAX_SHOWN]}”）"


def _compared_fields(table: type[Model]) -> list[Field[Any, Any]]:
    skipped = (*_NOT_COMPARED, *(_LOOKED_UP_BY if table in LOOKED_UP else identity_of(table)))
    return [f for f in table._meta.concrete_fields if not f.primary_key and f.name not in skipped]


def _value(context: ImportContext, row: Model, field: Field[Any, Any]) -> Any:
    if isinstance(field, ForeignKey) and field.is_cached(row):
        return context.uid(getattr(row, field.name))
    return getattr(row, field.attname)


def _is_stated(line: ImportLine, field: Field[Any, Any], value: Any) -> bool:
    """Whether the row itself gives the value; a default such as 整改中 counts if written."""
    if value in (None, ""):
        return False
    is_written = any(name.rpartition("__")[2] == field.name for name in line.values)
    return is_written or not is_blank_or_default(field, value)


def _lists(draft: RowDraft) -> dict[str, Sequence[Model]]:
    return draft.many | draft.parts


def _listed(rows: Sequence[Model]) -> Counter[str]:
    texts = ([value for value in vars(row).values() if isinstance(value, str)] for row in rows)
    return Counter(map(repr, texts))
