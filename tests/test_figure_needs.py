"""Take each register and counted column out of a full town: what is still exact has not changed."""

from collections.abc import Callable, Collection, Iterator
from functools import partial
from typing import Any

import pytest
from django.apps import apps
from django.db import connection, transaction
from django.db.models import BooleanField, DateField, Field, Model
from django.test.utils import CaptureQueriesContext

from daibiao.core.places.models import Township
from daibiao.core.registers.register import Register
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.count import Counts, count, sum_values
from daibiao.figures.figure import Figure, Kind
from daibiao.lib.periods import Period
from daibiao.papers.reports.totals.count_assessment import as_totals
from daibiao.records.catalogue import BY_SLUG

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.usefixtures("story"),
    pytest.mark.today("2025-11-20"),
    pytest.mark.only_on("sqlite"),
]
YEAR = Period.year(2025)
NUMBERS = [figure for figure in FIGURES if figure.kind is not Kind.NAME]
# Columns that are stored as rows of another table: the table, and which of its rows.
CHILD_COLUMNS: dict[str, tuple[str, dict[str, str]]] = {
    "leader": ("people.GroupRole", {"part": "leader"}),
    "vice": ("people.GroupRole", {"part": "vice"}),
    "members": ("people.GroupRole", {"part": "member"}),
    "resolutions": ("congress.Resolution", {}),
    "elected": ("congress.ElectionResult", {}),
    "officials": ("congress.Official", {}),
    "topics": ("congress.PresidiumTopic", {}),
    "received_by": ("homes.Reception_received_by", {}),
    "deputies": ("matters.Dispute_deputies", {}),
    "deputy": ("households.Pairing", {}),
    "income": ("households.IncomeSurvey", {}),
    "measures": ("households.PlanMeasure", {}),
    "standard": ("homes.StandardItem", {}),
}
# Where the column is in use, a blank cell in it means none, or not yet.
BLANK_IS_A_VALUE = {
    "AssistancePlan.measures_done",
    "BudgetLine.home",
    "Dispute.outcome",
    "Household.skill",
    "Opinion.result",
    "Opinion.route",
    "Opinion.satisfaction",
    "Session.present",  # 应到 is that of the sessions whose 实到 is known
    "Suggestion.satisfaction",
    "SupervisedProject.problems",
    "Training.materials",
}


def totals() -> Counts:
    towns = Township.objects.all()
    return as_totals(count(towns, YEAR, NUMBERS), towns.get(), YEAR)


def optional_for(figure: Figure) -> Collection[str]:
    if figure.kind is Kind.RATE:
        return BY_CODE[figure.numerator].needs.optional | BY_CODE[figure.denominator].needs.optional
    return figure.needs.optional


def wrong_without(name: str, remove: Callable[[], object], full: Counts) -> list[str]:
    """Return the figures that are then exact but changed, or a lower bound that is too high."""
    with transaction.atomic():
        remove()
        after = totals()
        transaction.set_rollback(True)
    wrong = []
    for code, total in after.items():
        if name in optional_for(total.figure) or full[code].basis is Basis.UNKNOWN:
            continue
        has_changed = total.basis is Basis.COUNTED and total.value != full[code].value
        if has_changed or sum_values([total.value]) > sum_values([full[code].value]):
            wrong.append(f"{code} without {name}")
    return wrong


def delete_rows(model: type[Model], **lookups: str) -> None:
    """Links to the rows are left dangling until the rollback."""
    model._base_manager.filter(**lookups)._raw_delete("default")


def stored_columns(register: Register) -> Iterator[tuple[str, Field[Any, Any]]]:
    """Yield the columns that a row may lack, with their fields."""
    for column in register.columns:
        model: Any = register.model
        field = None
        for name in column.field.split("__"):
            field = next((one for one in model._meta.fields if one.name == name), None)
            if field is None:
                break
            model = field.related_model
        if field and not column.required and column.field != register.day:
            yield column.field, field


def empty_column(field: Field[Any, Any]) -> None:
    field.model._base_manager.update(**{field.name: None if field.null else field.get_default()})


def empty_every_other_cell(field: Field[Any, Any]) -> None:
    rows = field.model._base_manager.order_by("pk")
    keys = list(rows.values_list("pk", flat=True))[1::2]
    rows.filter(pk__in=keys).update(**{field.name: None if field.null else field.get_default()})


def counted_columns() -> list[tuple[str, Field[Any, Any]]]:
    """Return the stored columns that occur in the statements of the figures."""
    with CaptureQueriesContext(connection) as queries:
        totals()
    statements = [query["sql"] for query in queries]
    counted = []
    for name, field in dict.fromkeys(p for one in BY_SLUG.values() for p in stored_columns(one)):
        table, column = f'"{field.model._meta.db_table}"', f'."{field.column}"'
        if any(table in sql and column in sql for sql in statements):
            counted.append((name, field))
    return counted


def test_the_figures_of_a_full_town_are_exact() -> None:
    inexact = {code: total.note for code, total in totals().items() if total.basis.is_partial}
    assert {code: why for code, why in inexact.items() if not BY_CODE[code].without_rows} == {}


def test_without_a_register() -> None:
    full, wrong = totals(), []
    for slug, register in BY_SLUG.items():
        wrong += wrong_without(slug, partial(delete_rows, register.model), full)
    assert not wrong, "\n".join(wrong)


def test_without_a_column_of_child_rows() -> None:
    full, wrong = totals(), []
    for name, (table, lookups) in CHILD_COLUMNS.items():
        wrong += wrong_without(name, partial(delete_rows, apps.get_model(table), **lookups), full)
    assert not wrong, "\n".join(wrong)


def test_without_a_counted_column() -> None:
    full, wrong, columns = totals(), [], counted_columns()
    for name, field in columns:
        wrong += wrong_without(name, partial(empty_column, field), full)
    assert len(columns) > 100
    assert not wrong, "\n".join(wrong)


def test_with_a_counted_column_half_filled() -> None:
    """A blank date means that the step is still to come, and a blank tick means no."""
    full, wrong = totals(), []
    for name, field in counted_columns():
        is_step_or_tick = isinstance(field, DateField | BooleanField)
        if not is_step_or_tick and f"{field.model.__name__}.{name}" not in BLANK_IS_A_VALUE:
            wrong += wrong_without(name, partial(empty_every_other_cell, field), full)
    assert not wrong, "\n".join(wrong)
