"""Evaluate a model's check constraints in Python, without the database."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import CheckConstraint, F, Field, Model, Q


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
