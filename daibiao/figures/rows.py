"""List the register rows that a figure counts, and recount the figure from them."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import Any

from django.db.models import F, QuerySet

from daibiao.core.places.models import Township
from daibiao.figures.codes import require_figure
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import COUNT, Number
from daibiao.figures.row_days import day_columns, own_day
from daibiao.figures.source import Source
from daibiao.lib.periods import Period

Contribution = int | str | Decimal | None
ALL = slice(None)


@dataclass(frozen=True)
class CountedRow:
    """One row: `gives` is its weight in a sum, or the thing that is counted once.

    `noted_as` are the (table, key) pairs under which an import may have noted its line.
    """

    id: int
    register: str
    date: date | None
    title: str
    gives: Contribution
    noted_as: tuple[tuple[str, int], ...]


def counted_by(figure: Figure) -> Figure:
    """The figure whose rows are shown: of a rate its numerator."""
    return require_figure(figure.numerator) if figure.kind is Kind.RATE else figure


def list_counted_rows(
    figure: Figure, townships: QuerySet[Township], period: Period, stretch: slice = ALL
) -> Iterator[CountedRow]:
    """The rows by their day; `stretch` are those of one page."""
    shown = counted_by(figure)
    if shown.also:
        parts = (replace(shown, also=None), shown.also)
        both = [row for part in parts for row in list_counted_rows(part, townships, period)]
        yield from sorted(both, key=lambda row: row.date or date.max)[stretch]
        return
    source = shown.source
    rows = shown.rows(townships, period).order_by(*_order(source))
    if stretch != ALL:
        # found by their keys alone, so that the words of all others are not read
        page = rows.values("pk")[stretch]
        # an undated list may say what its rows held on the cut-off day
        whole = rows.model._default_manager if source.day else source.rows(townships, period)
        rows = whole.filter(pk__in=page).order_by(*_order(source))
    columns = _columns(shown) | day_columns(source, rows.model)
    for row in rows.values(**columns).iterator(chunk_size=2000):
        yield _build_row(source, row)


def recount_rows(figure: Figure, rows: Iterable[CountedRow]) -> Number:
    """Recompute the figure, or a rate's numerator, from its rows in Python."""
    return counted_by(figure).measure.of_rows(row.gives for row in rows)


def _order(source: Source) -> tuple[str, ...]:
    return (source.day, "pk") if source.day else ("pk",)


def _columns(figure: Figure) -> dict[str, Any]:
    source = figure.source
    columns: dict[str, Any] = {"key": F("pk"), "said": F(source.title)}
    if source.subtitle:
        columns["also_said"] = F(source.subtitle)
    if figure.measure is not COUNT:
        columns["gives"] = figure.measure.of
    noted = {f"noted{n}": F(path) for n, (_, path) in enumerate(source.noted_as)}
    return columns | noted


def _build_row(source: Source, row: dict[str, Any]) -> CountedRow:
    noted = tuple(
        (table, row[f"noted{n}"])
        for n, (table, _) in enumerate(source.noted_as)
        if row[f"noted{n}"] is not None
    )
    return CountedRow(
        id=row["key"] + source.key_base,
        register=source.register.slug if source.register else "",
        date=own_day(row),
        title=_title(source, row),
        gives=row.get("gives", row["key"]),
        noted_as=noted,
    )


def _title(source: Source, row: dict[str, Any]) -> str:
    titles = [source.title_words.format(row["said"] or "")]
    if source.register and source.subtitle:
        titles.append(source.register.column(source.subtitle).label(row["also_said"]))
    return " ".join(text for text in titles if text)
