"""The steps by which an event's row leaves its register without losing a value or a reference."""

import re
from collections.abc import Iterable, Iterator
from operator import attrgetter
from typing import Any

from django.apps import apps

from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.core.registers.derived_columns import FILLED
from daibiao.core.registers.register import Register
from daibiao.core.registers.removed_rows import MOVE_AWAY, find_removed
from daibiao.core.registers.rules import Question, require_confirmation

MOVED = "更改活动类型"
RegisterRowRef = tuple[str, int]  # a register's slug and a row's key


def describe_fields(row: Any) -> dict[str, str]:
    """Return 授课人：李明 for each filled field, by its name."""
    texts = {}
    for field in row._meta.concrete_fields:
        value = getattr(row, field.attname)
        is_bookkeeping = (
            field.primary_key or field.is_relation or field.name in {"position", FILLED}
        )
        if is_bookkeeping or value in (None, ""):
            continue
        if isinstance(value, bool):
            value = "是" if value else "否"
        texts[field.name] = f"{field.verbose_name}：{dict(field.flatchoices).get(value, value)}"
    return texts


def describe_parts(row: Any) -> list[str]:
    """Return one text for each child row."""
    return [_describe_part(part) for parts in _parts_of(row) for part in parts]


def _describe_part(part: Any) -> str:
    return " ".join(describe_fields(part).values())


def describe_links(field: Any, linked: Iterable[Any]) -> str:
    """Return 轮值代表：李明、王芳 for the rows of a many-to-many field, or "" for none."""
    names = "、".join(map(str, sorted(linked, key=attrgetter("pk"))))
    return f"{field.verbose_name}：{names}" if names else ""


def describe_leaving(register: Register, texts: list[str]) -> str:
    """Return the note that keeps a leaving row's values in the remark, or "" for none."""
    return f"{register.name}原有{'；'.join(texts)}。" if texts else ""


def ask_before_leaving(notes: list[str], by: Author) -> None:
    """Raise ConfirmationNeeded unless the author knows that these values go into the remark."""
    message = f"{''.join(notes)}更改类型后，这些内容转入备注，不再计入统计；改回来时恢复"
    if notes:
        require_confirmation([Question("leaves_register", message, "kind")], by)


def move_references(
    old: RegisterRowRef, new: RegisterRowRef, township: int, by: Author, why: str = MOVED
) -> None:
    """Point every row at `new` that names `old`.

    A model takes part by naming in `REGISTER_FIELD` the field that goes with its `row`. One that
    allows a single row for a record also has `absorb`.
    """
    if old == new:
        return
    for table in apps.get_models():
        name = getattr(table, "REGISTER_FIELD", "")
        if not name:
            continue
        rows: Any = table._default_manager
        for row in rows.filter(**{name: old[0], "row": old[1]}):
            if hasattr(row, "absorb"):
                for earlier in rows.filter(**{name: new[0], "row": new[1]}):
                    row.absorb(earlier)
                    delete(rows=[earlier], township=township, by=by)
            setattr(row, name, new[0])
            row.row = new[1]
            save(row=row, township=township, by=by, why=why)


def remove_row(row: Any, township: int, by: Author, verb: str = MOVE_AWAY) -> None:
    """Delete the row with its child rows and its links to deputies."""
    for parts in _parts_of(row):
        delete(rows=parts, township=township, by=by, verb=verb)
    for field in row._meta.many_to_many:
        links = field.remote_field.through.objects.filter(**{field.m2m_field_name(): row})
        delete(rows=links, township=township, by=by, verb=verb)
    delete(rows=[row], township=township, by=by, verb=verb)


def resume_former_row(row: Any, register: Register) -> list[Any]:
    """Let an unsaved row go on as the one that its event had in this register before, if any.

    It takes that row's key, so that links to it open again. While the event's remark holds the note
    of that row's values unedited, the values return and the note goes. Nothing is saved; returns
    the child rows to save after the row.
    """
    event = row.event
    removed = find_removed(type(row), event.township_id, MOVE_AWAY, event_id=event.pk)
    if not removed:
        return []
    former = removed[-1].row
    row.pk = former.pk
    fields, parts = describe_fields(former), [*_removed_parts(former, event.township_id)]
    listed = "|".join(map(re.escape, {*fields.values(), *(text for text, _ in parts)}))
    note = re.search(f" ?{register.name}原有(?:(?:{listed})余?；)*(?:{listed})余?。", event.remark)
    if note is None:
        return []
    event.remark = (event.remark[: note.start()] + event.remark[note.end() :]).strip()
    vars(row).update({name: vars(former)[name] for name, text in fields.items() if text in note[0]})
    return [part for text, part in parts if text in note[0]]


def _removed_parts(former: Any, township: int) -> Iterator[tuple[str, Any]]:
    """Yield the child rows and links that went with a row, each with its text in the note."""

    def find(table: Any, link: str) -> list[Any]:
        return [one.row for one in find_removed(table, township, MOVE_AWAY, **{link: former.pk})]

    for relation in former._meta.related_objects:
        parts = find(relation.related_model, relation.field.attname)
        yield from ((_describe_part(part), part) for part in parts)
    for field in former._meta.many_to_many:
        links = find(field.remote_field.through, field.m2m_column_name())
        linked = (getattr(link, field.m2m_reverse_field_name()) for link in links)
        text = describe_links(field, linked)
        yield from ((text, link) for link in links)


def _parts_of(row: Any) -> Iterator[list[Any]]:
    """Yield each list of child rows, such as an inspection's stops."""
    for relation in row._meta.related_objects:
        if parts := list(getattr(row, relation.get_accessor_name()).all()):
            yield parts
