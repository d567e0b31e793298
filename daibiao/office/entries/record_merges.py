"""Merge two records of one event or matter into one, as a single act that can be taken back."""

from collections.abc import Iterator
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import CASCADE, Model

from daibiao.core.audit.acts import undoable
from daibiao.core.files.actions import copy_attachments
from daibiao.core.files.queries import files_of
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.undoing import links_to
from daibiao.lib.date_ranges import is_coarser
from daibiao.lib.refusal import Refused
from daibiao.office.entries.actions import lock, void_row
from daibiao.office.entries.attendance_counts import event_register_rows, sync_counts
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.roll import tally_of
from daibiao.office.entries.row_moves import move_references
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Attendance, Event, Invitation, SignUp
from daibiao.records.matters.models import Opinion

MERGE = "merge"
MATTERS = frozenset({"opinions", "suggestions", "bills", "disputes"})
_DAY_EXTENT = ("ended_on", "month_only")
# These say how a row came about, or how exact its other columns are.
_NOT_COPIED = frozenset(
    {"filled", "year_only", "known_by_month", "is_from_news", "more_than", "remark", *_DAY_EXTENT}
)
_LISTS_OF_PEOPLE = (Invitation, SignUp)


class NotMerged(Refused):
    """The two records cannot be one; nothing was written."""


def may_be_merged(register: Register) -> bool:
    return bool(register.event_kind) or register.slug in MATTERS


def merge_records(*, kept: RegisterRow, dropped: RegisterRow, by: Author) -> None:
    """Give `kept` what only `dropped` has, and void `dropped`.

    That is its values for empty columns, a more exact day, and its people, files, pay and links.
    Where both have a value, that of `kept` stands and the other stays readable in the void record.
    Raises NotMerged or NotAllowed; then nothing is written.
    """
    by.must_write(kept.township.pk)
    try:
        with undoable():
            kept, dropped = lock(kept), lock(dropped)
            if obstacle := find_obstacle(kept, dropped):
                raise NotMerged(obstacle)
            _merge(kept, dropped, by.asked_already())
    except ValidationError as error:
        raise NotMerged(f"没有合并：{'；'.join(error.messages)}。请先改正其中一条。") from error


def find_obstacle(kept: RegisterRow, dropped: RegisterRow) -> str:
    """Return why these two cannot be merged, or ""."""
    if kept.slug != dropped.slug or kept.row.pk == dropped.row.pk:
        return "请选同一本台账里的另一条记录。"
    if {kept.standing_row.standing, dropped.standing_row.standing} != {Standing.CONFIRMED}:
        return "作废、取消或者还是计划的记录不能合并。"
    if isinstance(kept.shared, Event) and kept.shared.kind != dropped.shared.kind:
        return "两条的类型不同。请先在其中一条的“更多”里更改类型。"
    if kept.slug == "deputy-reports" and kept.row.deputy_id != dropped.row.deputy_id:
        return "这是两位代表的述职，不能合并。"
    is_secret = any(_is_confidential(entry.row) for entry in (kept, dropped))
    if is_secret or hasattr(dropped.row, "slip"):
        return "保密的或者给过回执的，不能这样合并。请用“找相像的意见和建议”里的“并进去”。"
    return ""


def _is_confidential(row: Any) -> bool:
    return bool(row.secret if isinstance(row, Opinion) else getattr(row, "hidden_content", ""))


def _merge(kept: RegisterRow, dropped: RegisterRow, by: Author) -> None:
    town, why = kept.township.pk, f"并入记录号{dropped.row.pk}"
    # First, so that no rule takes the two for rivals.
    void_row(entry=dropped, reason=f"与记录号{kept.row.pk}是同一件事，已合并", by=by)
    _take_exact_day(kept, dropped)
    holder, other = kept.standing_row, dropped.standing_row
    holder.remark = "；".join(dict.fromkeys(filter(None, (holder.remark, other.remark))))
    if isinstance(holder, Event):
        holder.is_from_news = holder.is_from_news and other.is_from_news
    _fill_empty(holder, other)
    save(row=holder, township=town, by=by, verb=MERGE, why=why)
    _move_links(holder, other, town, by)
    _copy_files(holder, other, town, by)
    if isinstance(holder, Event):
        _merge_event_rows(holder, other, by)
    else:
        move_references((kept.slug, other.pk), (kept.slug, holder.pk), town, by, why)


def _merge_event_rows(kept: Event, dropped: Event, by: Author) -> None:
    """Merge the two events' rows in each register, and then their rolls."""
    town, why = kept.township_id, "合并记录"
    for slug, other in event_register_rows(dropped).items():
        # Saving one register's row may change the event's row in another.
        if row := event_register_rows(kept).get(slug):
            if _fill_empty(row, other):
                save(row=row, township=town, by=by, verb=MERGE)
            _move_links(row, other, town, by)
            move_references((slug, other.pk), (slug, row.pk), town, by, why)
    before = tally_of(kept)
    _move_roll(kept, dropped, by)
    after = tally_of(kept)
    if after != before:
        counts = (
            getattr(row, BY_SLUG[slug].head_count_field or "present", None)
            for slug, row in event_register_rows(kept).items()
        )
        is_outgrown = any(count is not None and count < after.present for count in counts)
        sync_counts(event=kept, before=before, after=after, by=by, everywhere=is_outgrown)


def _take_exact_day(kept: RegisterRow, dropped: RegisterRow) -> None:
    (row, name), (other, _) = (entry.owner(entry.register.day) for entry in (kept, dropped))
    own_day, other_day = getattr(row, name), getattr(other, name)
    is_vague, is_other_vague = (getattr(one, "month_only", False) for one in (row, other))
    if other_day is None:
        return
    if own_day is None or is_coarser(own_day, other_day) or (is_vague and not is_other_vague):
        for column in (name, *(extent for extent in _DAY_EXTENT if hasattr(row, extent))):
            setattr(row, column, getattr(other, column))


def _fill_empty(row: Any, other: Any) -> bool:
    """Copy the values for which `row` has none; return whether there were any."""
    fields = (one for one in row._meta.concrete_fields if one.name not in _NOT_COPIED)
    empty = [one.attname for one in fields if getattr(row, one.attname) in (None, "")]
    values = {
        name: getattr(other, name) for name in empty if getattr(other, name) not in (None, "")
    }
    for name, value in values.items():
        setattr(row, name, value)
    if hasattr(row, "precision_marks"):
        vars(row).update(row.precision_marks())
    return bool(values)


def _move_links(kept: Model, dropped: Model, town: int, by: Author) -> None:
    """Point the rows that refer to `dropped` at `kept`, unless `kept` has their equal."""
    for field, row in _movable_rows(kept, dropped):
        setattr(row, field, kept)
        try:
            row.validate_unique()
            row.validate_constraints()
        except ValidationError:
            continue
        save(row=row, township=town, by=by, as_stated=True)


def _movable_rows(kept: Model, dropped: Model) -> Iterator[tuple[str, Model]]:
    """Yield each referring row with its field. Parts, such as an agenda, are never mixed."""
    for link in links_to(type(kept)):
        table, field = link.related_model, link.field.name
        if table is Attendance:
            continue
        is_list = table._meta.auto_created or table in _LISTS_OF_PEOPLE
        is_part = link.one_to_one or (link.on_delete is CASCADE and not is_list)
        if not (is_part and table._default_manager.filter(**{field: kept}).exists()):
            rows = table._default_manager.filter(**{field: dropped})
            yield from ((field, row) for row in rows if row != kept)


def _move_roll(kept: Event, dropped: Event, by: Author) -> None:
    """Add the deputies whom only `dropped` names; each replaces one of those counted unnamed."""
    town, own = kept.township_id, [*Attendance.everybody.filter(event=kept)]
    marked = {row.person_id for row in own}
    unnamed = {row.presence: row for row in own if row.person_id is None}
    for row in Attendance.everybody.filter(event=dropped):
        if own and (row.person_id is None or row.person_id in marked):
            continue
        if rest := unnamed.get(row.presence):
            rest.heads -= 1
            if rest.heads:
                save(row=rest, township=town, by=by, as_stated=True)
            else:
                rest.heads = 1
                delete(rows=[unnamed.pop(row.presence)], township=town, by=by, verb="drop")
        row.event = kept
        save(row=row, township=town, by=by, as_stated=True)


def _copy_files(kept: Model, dropped: Model, town: int, by: Author) -> None:
    there = {file.digest for file in files_of(kept)}
    files = [file for file in files_of(dropped) if file.digest not in there]
    copy_attachments(files=files, row=kept, township=town, by=by)
