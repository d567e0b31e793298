"""Validate the fields and check constraints of many rows in Python, without a query each.

Cheap tests on whole columns come first; `Field.clean` runs only for values that fail them.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from functools import lru_cache
from itertools import filterfalse
from operator import itemgetter
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import (
    BooleanField,
    CharField,
    CheckConstraint,
    DateField,
    DateTimeField,
    DecimalField,
    F,
    Field,
    ForeignKey,
    JSONField,
    Model,
    PositiveIntegerField,
    PositiveSmallIntegerField,
    Q,
    TextField,
)

MESSAGE_BY_CODE: dict[str, Callable[[str, Any, Any], str]] = {
    "max_length": lambda name, value, most: f"“{name}”最多{most}个字，现在是{len(str(value))}个字",
    "min_length": lambda name, value, least: (
        f"“{name}”至少{least}个字，现在是{len(str(value))}个字"
    ),
    "max_value": lambda name, _, most: f"“{name}”不能大于{most}",
    "min_value": lambda name, _, least: f"“{name}”不能小于{least}",
    "max_digits": lambda name, *_: f"“{name}”的数太大，请核对单位",
    "max_whole_digits": lambda name, *_: f"“{name}”的数太大，请核对单位",
    "max_decimal_places": lambda name, _, most: f"“{name}”最多保留{most}位小数",
    "blank": lambda name, *_: f"{name}不能为空",
    "null": lambda name, *_: f"{name}不能为空",
    "invalid_choice": lambda name, value, _: f"“{name}”没有“{value}”这一项",
}
UNREADABLE_CODES = ("invalid", "invalid_date", "invalid_datetime", "invalid_time")

Check = Callable[[Model], None]
FieldCheck = tuple[str, frozenset[Any], Callable[[Any], bool], Check]
ColumnTest = Callable[[Sequence[Any]], bool]
MAX_VALUE_BY_FIELD: dict[Any, int] = {
    PositiveSmallIntegerField: 32767,
    PositiveIntegerField: 2147483647,
}


# Check constraints, evaluated in Python.


@dataclass(frozen=True, slots=True)
class Constraint:
    """A check constraint with the columns that it reads."""

    definition: CheckConstraint
    columns: tuple[str, ...]

    @classmethod
    def of(cls, definition: CheckConstraint, table: type[Model]) -> Constraint:
        fields = _referenced_fields(definition.condition)
        return cls(
            definition, tuple(f.attname for f in table._meta.concrete_fields if f.name in fields)
        )

    def __call__(self, row: Model) -> None:
        """Raises ValidationError."""
        if not satisfies_condition(self.definition.condition, row):
            raise ValidationError(self.definition.get_violation_error_message())


def _referenced_fields(condition: Any) -> set[str]:
    if isinstance(condition, Q):
        return set[str]().union(*map(_referenced_fields, condition.children))
    name, other = condition
    return {name.partition("__")[0], *([_name_of(other)] if isinstance(other, F) else [])}


def _name_of(column: F) -> str:
    return str(column.deconstruct()[1][0])


def satisfies_condition(condition: Any, row: Model) -> bool:
    """Return whether the row satisfies a Q over its own columns; NULL passes, as in SQL."""
    answer = _evaluate(condition, row)
    return answer is None or answer


def _evaluate(condition: Any, row: Model) -> bool | None:
    if not isinstance(condition, Q):
        return _lookup(condition, row)
    answers = [_evaluate(child, row) for child in condition.children]
    answer = _all(answers) if condition.connector == Q.AND else _any(answers)
    return not answer if condition.negated and answer is not None else answer


def _all(answers: Iterable[bool | None]) -> bool | None:
    truths = list(answers)
    return False if False in truths else None if None in truths else True


def _any(answers: Iterable[bool | None]) -> bool | None:
    truths = list(answers)
    return True if True in truths else None if None in truths else False


COMPARE: dict[str, Callable[[Any, Any], bool]] = {
    "exact": lambda a, b: bool(a == b),
    "gte": lambda a, b: bool(a >= b),
    "lte": lambda a, b: bool(a <= b),
    "gt": lambda a, b: bool(a > b),
    "lt": lambda a, b: bool(a < b),
    "in": lambda a, b: a in b,
    "range": lambda a, b: bool(b[0] <= a <= b[1]),
}


def _lookup(pair: tuple[str, Any], row: Model) -> bool | None:
    name, _, lookup = pair[0].partition("__")
    value, other = _value(name, row), pair[1]
    if isinstance(other, F):
        other = _value(_name_of(other), row)
    if lookup == "isnull":
        return (value is None) is bool(other)
    if value is None or other is None:
        return None
    return COMPARE[lookup or "exact"](value, other)


def _value(name: str, row: Model) -> Any:
    field = row._meta.get_field(name)
    return getattr(row, field.attname if isinstance(field, Field) else name)


# Field validation.


def describe_errors(field: Field[Any, Any], value: Any, error: ValidationError) -> list[str]:
    """Return a message in the product's wording for each of Django's errors about a value."""
    name = str(field.verbose_name)
    return [_describe_error(name, value, fault) for fault in error.error_list]


def _describe_error(name: str, value: Any, error: ValidationError) -> str:
    if template := MESSAGE_BY_CODE.get(error.code or ""):
        params = error.params or {}
        return template(name, value, params.get("limit_value", params.get("max")))
    if error.code in UNREADABLE_CODES:
        return f"“{name}”写的是“{value}”，读不出来"
    return "；".join(error.messages)


def validate_row(row: Model) -> None:
    """Raise ValidationError for an invalid field or a violated check constraint.

    Required foreign keys must be set; the database checks that their rows exist.
    """
    fields, constraints = _checks(type(row))
    values = vars(row)
    for name, allowed, quick_test, validate in fields:
        value = values[name]
        if value not in allowed and not quick_test(value):
            validate(row)
    for constraint in constraints:
        constraint(row)


def validate_rows(rows: Sequence[Model]) -> None:
    """Do as `validate_row` for rows of one model, testing each distinct value once."""
    fields, constraints = _checks(type(rows[0]))
    names = [name for name, *_ in fields]
    values = map(itemgetter(*names), map(vars, rows))
    columns = dict(zip(names, zip(*values, strict=True), strict=True))
    suspect_fields = [*_find_suspect_fields(type(rows[0]), columns)]
    if not suspect_fields:
        _check_constraints(constraints, rows)
        return
    try:
        for name, allowed, quick_test, validate in suspect_fields:
            for row, value in zip(rows, columns[name], strict=True):
                if value not in allowed and not quick_test(value):
                    validate(row)
        _check_constraints(constraints, rows)
    except ValidationError:
        for row in rows:  # report the first invalid row
            validate_row(row)


def _check_constraints(constraints: Iterable[Constraint], rows: Sequence[Model]) -> None:
    """Check each constraint once for each distinct combination of its columns."""
    for constraint in constraints:
        values = map(itemgetter(*constraint.columns), map(vars, rows))
        for row in dict(zip(values, rows, strict=True)).values():
            constraint(row)


def _find_suspect_fields(
    table: type[Model], columns: Mapping[str, Sequence[Any]]
) -> Iterator[FieldCheck]:
    """Yield the checks of fields that have a value which needs full validation."""
    for field, is_valid in zip(_checks(table)[0], _column_tests(table), strict=True):
        name, allowed, quick_test, _ = field
        column = columns[name]
        if is_valid(column):
            continue
        if not all(map(quick_test, filterfalse(allowed.__contains__, _distinct_values(column)))):
            yield field


def _distinct_values(column: Sequence[Any]) -> Iterable[Any]:
    """Return each value once, keeping 1 and True apart."""
    if len({*map(type, column)} - {type(None)}) <= 1:
        return set(column)
    return dict(zip(zip(map(type, column), column, strict=True), column, strict=True)).values()


@lru_cache(maxsize=256)
def _checks(table: type[Model]) -> tuple[tuple[FieldCheck, ...], tuple[Constraint, ...]]:
    own = [f for f in table._meta.concrete_fields if not f.primary_key and _needs_validation(f)]
    constraints = [c for c in table._meta.constraints if isinstance(c, CheckConstraint)]
    return tuple(_build_field_check(f) for f in own), tuple(
        Constraint.of(c, table) for c in constraints
    )


@lru_cache(maxsize=256)
def _column_tests(table: type[Model]) -> tuple[ColumnTest, ...]:
    """Return a cheap whole-column test for each validated field."""
    own = (field for field in table._meta.concrete_fields if not field.primary_key)
    return tuple(_build_column_test(field) for field in own if _needs_validation(field))


def _build_column_test(field: Field[Any, Any]) -> ColumnTest:
    if type(field) is DateField:
        kinds = {date, type(None)} if field.null else {date}
        return lambda column: kinds.issuperset(map(type, column))
    if not isinstance(field, CharField | TextField) or field.choices or _has_validators(field):
        return lambda _: False
    longest = (field.max_length or 0) if isinstance(field, CharField) else sys.maxsize

    def is_valid(column: Sequence[Any]) -> bool:
        if {*map(type, column)} != {str} or max(map(len, column)) > longest:
            return False
        return field.blank or "" not in column

    return is_valid


def _needs_validation(field: Field[Any, Any]) -> bool:
    if isinstance(field, ForeignKey) and field.null:
        return False
    stamped = getattr(field, "auto_now_add", False) or getattr(field, "auto_now", False)
    return not stamped and not isinstance(field, BooleanField | JSONField)


def _build_field_check(field: Field[Any, Any]) -> FieldCheck:
    """Return the column name, always-valid values, a cheap test and the full check."""
    if isinstance(field, ForeignKey):
        return (
            field.attname,
            frozenset(),
            lambda value: value is not None,
            _build_relation_check(field),
        )

    def check_row(row: Model) -> None:
        value = getattr(row, field.attname)
        # The field would silently truncate 1.5 to 1.
        if type(field) in MAX_VALUE_BY_FIELD and isinstance(value, Decimal | float) and value % 1:
            raise ValidationError({field.name: f"{field.verbose_name}要写整数"})
        try:
            setattr(row, field.attname, field.clean(value, row))
        except ValidationError as error:
            raise ValidationError({field.name: describe_errors(field, value, error)}) from error

    return field.attname, _always_valid_values(field), _build_quick_test(field), check_row


def _always_valid_values(field: Field[Any, Any]) -> frozenset[Any]:
    allowed: set[Any] = {None} if field.null else set()
    if isinstance(field, CharField | TextField) and field.blank:
        allowed.add("")
    if isinstance(field, CharField) and field.choices and not _has_validators(field):
        allowed |= {value for value, _ in field.flatchoices if value != ""}
    return frozenset(allowed)


def _build_relation_check(field: ForeignKey[Any, Any]) -> Check:
    def check_row(row: Model) -> None:
        if not field.is_cached(row):
            raise ValidationError({field.name: f"缺少{field.verbose_name}"})

    return check_row


def _build_quick_test(field: Field[Any, Any]) -> Callable[[Any], bool]:
    """Return a test that is True only for values that are certainly valid."""
    if isinstance(field, CharField):
        longest = 0 if field.choices or _has_validators(field) else field.max_length or 0
        return lambda value: isinstance(value, str) and 0 < len(value) <= longest
    if isinstance(field, TextField):
        return lambda value: isinstance(value, str) and value != ""
    if isinstance(field, DateField):
        day = datetime if isinstance(field, DateTimeField) else date
        return lambda value: type(value) is day
    if isinstance(field, DecimalField):
        return lambda value: type(value) is Decimal and _cleans_unchanged(field, value)
    if type(field) in MAX_VALUE_BY_FIELD:
        largest = MAX_VALUE_BY_FIELD[type(field)]
        return lambda value: type(value) is int and 0 <= value <= largest
    return lambda _: False


def _cleans_unchanged(field: Field[Any, Any], value: Any) -> bool:
    try:
        return bool(field.clean(value, None) == value)
    except ValidationError:
        return False


def _has_validators(field: Field[Any, Any]) -> bool:
    return bool(field._validators)  # type: ignore[attr-defined]  # noqa: SLF001 - Django has no public way
