"""Query a register's rows for one town and year, in a constant number of queries."""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

from django.db.models import Count, F, Manager, Model, Q, QuerySet

from daibiao.core.people.models import Person
from daibiao.core.people.visibility import may_see
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Kind
from daibiao.core.registers.number_reading import Unsealer
from daibiao.core.registers.past_view import rows_begun_by
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.register import Register
from daibiao.lib.periods import Period

CHUNK_SIZE = 2000


def stream(register: Register, rows: QuerySet[Model]) -> Iterable[Model]:
    """Iterate in chunks, unless the register needs prefetching."""
    _, fetched = _joins(register)
    return rows if fetched else rows.iterator(chunk_size=CHUNK_SIZE)


def unseal_rows(register: Register, rows: Iterable[Model]) -> Iterator[Model]:
    """Yield the rows of `rows_of` with the numbers in their texts, except confidential ones.

    Their events, persons, list items and later rounds are unsealed too.
    """
    unseal = Unsealer().unseal
    joined, fetched = _joins(register)
    links = {path.partition("__")[0] for path in joined | fetched} & {"event", "person"}
    own_lists = _first_steps(fetched, "")
    linked_lists = {link: _first_steps(fetched, f"{link}__") for link in links}
    for row in rows:
        if not getattr(row, "secret", False):
            parts = [*_with_items(row, own_lists), *getattr(row, "loaded_reworks", ())]
            for link, lists in linked_lists.items():
                if linked := getattr(row, link):
                    parts += _with_items(linked, lists)
            for part in parts:
                unseal(part)
        yield row


def _first_steps(paths: Iterable[str], prefix: str) -> set[str]:
    """Return the name that follows the prefix in each path that has it."""
    rests = (path.removeprefix(prefix) for path in paths if path.startswith(prefix))
    return {rest.partition("__")[0] for rest in rests}


def _with_items(owner: Model, relations: Iterable[str]) -> Iterator[Model]:
    """Yield the owner, and the items of those prefetched relations that are lists."""
    yield owner
    for name in relations:
        if isinstance(items := getattr(owner, name), Manager):
            yield from items.all()


def rows_of(
    register: Register, township: Township, year: int | None, day: date | None = None
) -> QuerySet[Model]:
    """Return the year's rows in order, or all rows if `year` is None or the register is undated.

    With a past `day`, what began later is left out; pass the rows through `past_view.rewind` too.
    """
    rows: QuerySet[Model] = register.model._default_manager.filter(**{register.township: township})
    rows = rows.filter(rows_begun_by(register.past_view, day))
    if year is None:
        pass
    elif register.day:
        rows = rows.filter(_in_year(register, period_of(township, year), year))
    elif "year" in {field.name for field in register.model._meta.concrete_fields}:
        rows = rows.filter(year=year)
    joined, fetched = _joins(register)
    rows = rows.select_related(*joined or [None]).prefetch_related(*sorted(fetched))
    rows = rows.annotate(**{c.field: c.running_total for c in register.columns if c.running_total})
    first = [F(register.day).asc(nulls_first=True)] if register.day else []
    return rows.order_by(*first, "pk")


def _in_year(register: Register, period: Period, year: int) -> Q:
    """A row whose own day or any later step falls into the year; undated rows are never lost."""
    first = min(period.first, date(year, 1, 1))
    last = max(period.last, date(year, 12, 31))
    condition = Q(**{f"{register.day}__isnull": True})
    for column in register.columns:
        if column.kind is Kind.DATE and not column.is_computed:
            condition |= Q(**{f"{column.field}__range": (first, last)})
    return condition


def _joins(register: Register) -> tuple[set[str], set[str]]:
    """Return the paths for `select_related` and `prefetch_related`."""
    joined: set[str] = set()
    computed = [column for column in register.columns if column.is_computed]
    fetched = {_to_village(register.model, path) for c in computed for path in c.prefetch}
    plain = [
        c
        for c in register.columns
        if not (c.import_hints.import_only or c.is_computed or c.running_total)
    ]
    for path in (*(column.field for column in plain), register.standing):
        _join(register.model, path, joined, fetched)
    return joined, fetched


def _to_village(model: type[Model], path: str) -> str:
    """A person is written with the village where two of the town share a name."""
    for name in path.split("__"):
        back = {link.get_accessor_name(): link for link in model._meta.related_objects}
        relation: Any = back.get(name) or model._meta.get_field(name)
        model = relation.related_model
    return f"{path}__village" if model is Person else path


def _join(model: type[Model], path: str, joined: set[str], fetched: set[str]) -> None:
    walked: list[str] = []
    for name in path.split("__"):
        field: Any = model._meta.get_field(name)
        if not field.is_relation:
            return
        walked.append(name)
        model = field.related_model
        village = ["village"] if model is Person else []
        (joined if field.many_to_one or field.one_to_one else fetched).add(
            "__".join([*walked, *village])
        )


def namesakes(township: Township) -> frozenset[str]:
    """Names that several deputies of the town share."""
    named = Person.objects.filter(township=township).order_by().values("name")
    shared = named.annotate(holders=Count("pk")).filter(holders__gt=1)
    return frozenset(shared.values_list("name", flat=True))


def hide_confidential(rows: Iterable[Model], viewer: Author, township: int) -> Iterator[Model]:
    """Yield the rows; a confidential one keeps its remark only if the viewer may know who spoke."""
    is_allowed = may_see(viewer, PersonalData.CONFIDENTIAL_SPEAKER, township)
    for row in rows:
        if not is_allowed and getattr(row, "secret", False):
            vars(row)["remark"] = ""
        yield row
