"""The fields ("blanks") of a register's form, derived from its columns."""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import StrEnum
from functools import cache
from typing import Any

from django.core.exceptions import FieldDoesNotExist
from django.db.models import CharField, Field, ForeignKey, Model, TextField

from daibiao.catalogue import BY_SLUG
from daibiao.registers.columns import Column, Kind
from daibiao.registers.register import Register


class How(StrEnum):
    """The input type of a form field."""

    LINE = "line"
    TEXT = "text"
    NUMBER = "number"
    DAY = "day"
    ONE = "one"
    YES_NO = "yes_no"
    ITEMS = "items"
    PERSON = "person"
    PERSONS = "persons"
    VILLAGE = "village"
    VILLAGES = "villages"
    HOME = "home"
    UNIT = "unit"
    GROUPS = "groups"
    EVENT = "event"


@dataclass(frozen=True)
class Blank:
    """One form field.

    `together`: its value is not stored in a single model field. `settled`: the model field is never
    empty, if only because of its default.
    """

    column: Column
    how: How
    required: bool
    together: bool = False
    settled: bool = False

    @property
    def name(self) -> str:
        return self.column.field


INPUT_BY_KIND: dict[Kind, How] = {
    Kind.TEXT: How.LINE,
    Kind.NUMBER: How.NUMBER,
    Kind.MONEY: How.NUMBER,
    Kind.DATE: How.DAY,
    Kind.MONTH: How.DAY,
    Kind.CHOICE: How.ONE,
    Kind.CHOICES: How.ONE,
    Kind.YES_NO: How.YES_NO,
    Kind.ITEMS: How.ITEMS,
    Kind.PERSON: How.PERSON,
    Kind.PERSONS: How.PERSONS,
    Kind.NAMES: How.LINE,
    Kind.VILLAGE: How.VILLAGE,
    Kind.VILLAGES: How.VILLAGES,
    Kind.HOME: How.HOME,
    Kind.UNIT: How.UNIT,
    Kind.PHONE: How.LINE,
    Kind.ID_NUMBER: How.LINE,
}
# A joined text column holds names of groups.
JOINED_INPUT_BY_KIND = INPUT_BY_KIND | {Kind.TEXT: How.GROUPS}
EVENT_COLUMN = Column(
    field="event", heading="会议或活动", required=True, help="从已登记的会议、培训、活动里选"
)
CAME = Column(
    field="attendances",
    heading="到场代表",
    kind=Kind.PERSONS,
    help="点组名全到，再点没来的人；有接龙、有人请假的，按“登记并点名”",
)


@cache
def blanks_of(slug: str) -> tuple[Blank, ...]:
    """Return the fields of the register's form, in column order."""
    register = BY_SLUG[slug]
    blanks = [
        _build_blank(register, column)
        for column in register.columns
        if _is_on_form(register, column)
    ]
    if register.is_roll:
        blanks.insert(0, Blank(EVENT_COLUMN, How.EVENT, required=True))
    if register.roll:
        index = next((n for n, b in enumerate(blanks) if b.name.endswith("remark")), len(blanks))
        blanks.insert(index, Blank(CAME, How.PERSONS, required=False, together=True))
    return tuple(blanks)


def blank_of(slug: str, name: str) -> Blank:
    """Return the form field with this name. Raises KeyError if there is none."""
    for blank in blanks_of(slug):
        if blank.name == name:
            return blank
    raise KeyError(name)


def _is_on_form(register: Register, column: Column) -> bool:
    if _is_joined(register, column):
        return True
    return not column.said_elsewhere and field_at(register.model, column.field) is not None


def _is_joined(register: Register, column: Column) -> bool:
    return register.joined is not None and column.field in register.joined.blanks


def _build_blank(register: Register, column: Column) -> Blank:
    if _is_joined(register, column):
        return Blank(column, JOINED_INPUT_BY_KIND[column.kind], required=False, together=True)
    field = field_at(register.model, column.field)
    how = _input_type(column, field)
    return Blank(
        replace(column, kind=Kind.CHOICE) if column.one_of else column,
        how,
        required=column.required or _is_required_by_model(field),
        settled=not (getattr(field, "blank", True) or getattr(field, "null", True)),
    )


def _input_type(column: Column, field: Any) -> How:
    how = INPUT_BY_KIND[column.kind]
    if isinstance(field, CharField | TextField) and not field.choices:
        return How.DAY if how is How.DAY else _text_input_type(field)
    return how


def _text_input_type(field: Any) -> How:
    return How.TEXT if isinstance(field, TextField) else How.LINE


def _is_required_by_model(field: Any) -> bool:
    """Return whether the model field refuses an empty value and has no default."""
    if not isinstance(field, Field) or isinstance(field, ForeignKey):
        return isinstance(field, ForeignKey) and not field.null
    return not field.blank and not field.has_default()


def field_at(model: type[Model], path: str) -> Any:
    """The field that a lookup path ends in; None where the tables have no such path."""
    table: Any = model
    field: Any = None
    for name in path.split("__"):
        try:
            field = table._meta.get_field(name)
        except (FieldDoesNotExist, AttributeError):
            return None
        table = field.related_model
    return field


@cache
def links_of(slug: str) -> tuple[str, ...]:
    """Return the `select_related` paths that the register's form needs."""
    model = BY_SLUG[slug].model
    paths: dict[str, None] = {}
    for blank in blanks_of(slug):
        link, _, rest = blank.name.partition("__")
        if rest and not blank.together and isinstance(field_at(model, link), ForeignKey):
            paths[link] = None
        field = None if blank.together else field_at(model, blank.name)
        if isinstance(field, ForeignKey):
            paths[blank.name] = None
            if any(column.name == "village" for column in field.related_model._meta.fields):
                paths[f"{blank.name}__village"] = None
    return tuple(paths)
