"""List the names or dates of a figure's rows instead of counting them.

`training.sessions@as=names` reads 宪法学习、果树修剪, `sessions.held@as=days` reads 3月12日, and
`@as=first` or `@as=last` only the earliest or the latest day. Rows, period and rule are the
figure's own.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from django.db.models import DateField, Expression, F, QuerySet
from django.db.models import Value as Constant
from django.db.models.functions import Coalesce

from daibiao.core.places.models import Township
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import COUNT, Aggregation
from daibiao.figures.row_days import day_columns, own_day
from daibiao.figures.series import date_path_of
from daibiao.figures.source import Rows
from daibiao.lib.date_ranges import MonthOnly, day_as_known, is_month_only, is_year_only
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.periods import Period

NAMES = "names"
DAYS = "days"
FIRST_DAY = "first"
LAST_DAY = "last"
FORMS = {NAMES: "名单", DAYS: "日期", FIRST_DAY: "最早日期", LAST_DAY: "最晚日期"}


def forms_of(figure: Figure) -> set[str]:
    """Return the list forms that the figure supports; a sum or a rate has none."""
    if not figure.source.by_name or figure.kind not in {Kind.STOCK, Kind.FLOW}:
        return set()
    has_days = date_path_of(figure) != "" and figure.measure is COUNT
    day_forms = {DAYS, FIRST_DAY, LAST_DAY} if has_days else set()
    return day_forms | {NAMES} if _has_listable_names(figure) else day_forms


def _has_listable_names(figure: Figure) -> bool:
    """Whether the names of its rows are the names of what it counts."""
    thing = figure.measure.of
    if figure.measure.how is Aggregation.DISTINCT and isinstance(thing, F):
        return figure.source.title.startswith(f"{thing.name}__")  # type: ignore[attr-defined]
    return figure.measure is COUNT


def list_figure(figure: Figure, form: str) -> Figure:
    """Return a figure that lists the rows in date order, without duplicates."""
    order = "按日期先后" if figure.source.day else "按登记先后"
    written = {
        NAMES: f"{order}写出名称，一样的写一次",
        DAYS: f"{order}写出日子，一样的写一次",
        FIRST_DAY: "写出其中最早的日子",
        LAST_DAY: "写出其中最晚的日子",
    }
    path = date_path_of(figure)
    step = "" if path == figure.source.day else path
    return replace(
        figure,
        code=f"{figure.code}@as={form}",
        name=f"{figure.name}的{FORMS[form]}",
        unit="—",
        kind=Kind.NAME,
        counts=f"{figure.counts}；{written[form]}",
        example="",
        source=replace(figure.source, rows=_annotated(figure)),
        read=_names if form == NAMES else partial(_days, form, step),
    )


def _annotated(figure: Figure) -> Rows:
    """The source's rows with what a list says of them."""
    source, day = figure.source, date_path_of(figure) or figure.source.day

    def rows(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
        found = source.rows(townships, period)
        rows: QuerySet[Any] = found.annotate(
            **day_columns(source, found.model),
            of_name=F(source.title),
            of_day=_day_of_row(day, source.day),
            of_year=Constant(period.last.year),
        )
        return rows.order_by(*(["of_day", "pk"] if day else ["pk"]))

    return rows


def _day_of_row(path: str, own: str) -> F | Expression:
    """As in `series.py`, a step without a date takes that of its row."""
    if not path:
        return Constant(None, DateField())
    return F(path) if own in ("", path) else Coalesce(path, own)


def _names(rows: Iterable[Any]) -> list[str]:
    names = (str(row.of_name or "").strip() for row in rows)
    return [name for name in dict.fromkeys(names) if name]


def _days(form: str, step: str, rows: Iterable[Any]) -> list[str]:
    """Return the days as they are known, with the year only if it is not that of the period's end.

    `step` is the field of the figure's date, if that is not the row's own day.
    """
    listed = [*rows]
    days = [day for row in listed if (day := _known_day(row, step))]
    if form != DAYS:
        days = _day_at_end(days, is_first=form == FIRST_DAY)
    written = (format_month_day(d) if d.year == listed[0].of_year else format_day(d) for d in days)
    return [*dict.fromkeys(written)]


def _known_day(row: Any, step: str) -> date | None:
    # A model loads its own dates as YearOnly or MonthOnly; an annotation loses that.
    day = (getattr(row, step) if step else None) or own_day(vars(row))
    return day_as_known(day, month_only=isinstance(day, MonthOnly))


def _day_at_end(days: Sequence[date], *, is_first: bool) -> list[date]:
    """Return the earliest or the latest day, or its month if a row has only that.

    A row that has only its year could be either, so then nothing is returned.
    """
    if not days or any(map(is_year_only, days)):
        return []
    end = min(days) if is_first else max(days)
    months = (day for day in days if is_month_only(day) and day == end.replace(day=1))
    return [next(months, end)]
