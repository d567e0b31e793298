"""API endpoints for a town's figures and the rows that each figure counts."""

from datetime import date
from typing import Annotated, Any

from django.core.exceptions import ValidationError
from django.http import HttpRequest
from ninja import Field, Query, Router, Schema

from daibiao.api.access import require_token
from daibiao.api.models import Scope
from daibiao.api.schemas import ERROR_RESPONSES, Paging, Year, not_found
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.certainty import incomplete_notes, unfilled_notes
from daibiao.figures.count import count
from daibiao.figures.rows import list_counted_rows
from daibiao.lib.nested_texts import map_texts
from daibiao.lib.periods import Period
from daibiao.ops.commands.figures import as_json, document
from daibiao.ops.commands.rows import weight
from daibiao.ops.row_origins import find_origins
from daibiao.papers.reports.totals.count_assessment import as_totals
from daibiao.records.catalogue.reader import OTHER_OFFICE, Reader

router = Router(tags=["figures"])


class FigureOut(Schema):
    code: str = Field(description="Stable; see the manual's list of figures")
    name: str = Field(description="Its title")
    unit: str = Field(description="Its measure word")
    kind: str = Field(description="The kind of figure")
    value: int | float | str | list[str] | None = Field(description="As counted from the rows")
    numerator: int | float | None = Field(description="Of a rate")
    denominator: int | float | None = Field(description="Of a rate")
    rows: int = Field(description="How many rows it counts")
    rule: str = Field(description="Its definition")
    total: int | float | str | list[str] | None = Field(
        description="As pages show it; null if unknown"
    )
    basis: str = Field(description="Of `total`: counted, confirmed, at_least or unknown")


class FiguresOut(Schema):
    town: str = Field(description="The town's code")
    name: str = Field(description="The town's name")
    year: int = Field(description="As asked")
    as_of: date = Field(description="The last day counted")
    figures: list[FigureOut] = Field(description="All figures")
    unfilled: dict[str, str] = Field(description="By figure code: the empty column that it needs")
    incomplete: dict[str, str] = Field(description="By figure code: why else it may be too low")


class SourceOut(Schema):
    file: str = Field(description="The imported file")
    sheet: str = Field(description="Its sheet")
    row: int = Field(description="The row in that sheet")


class FigureRow(Schema):
    id: int = Field(description="The row's key")
    slug: str | None = Field(description="Its register")
    date: Annotated[date | None, Field(description="The day by which it is counted")]
    counts: int | float | str | None = Field(description="What it adds to the figure")
    source: SourceOut | None = Field(description="Null unless it was imported")


class FigureRows(Schema):
    code: str = Field(description="The figure")
    name: str = Field(description="Its title")
    value: int | float | str | list[str] | None = Field(description="As counted from the rows")
    total: int = Field(description="Rows on all pages")
    page: int = Field(description="As asked")
    rows: list[FigureRow] = Field(description="The rows of this page")


@router.get(
    "/figures",
    response={200: FiguresOut, **ERROR_RESPONSES},
    operation_id="list_figures",
    summary="All figures of a year",
)
def figures(request: HttpRequest, year: Year, as_of: date | None = None) -> dict[str, Any]:
    """每个指标的代码、名称、单位、数值和口径。率带分子分母；基数为 0 时 value 为 null。

    台账里某一栏全空着而数不出来的，unfilled 按指标代码说明是哪一栏。
    因别的原因偏少或不详的（台账没有登记、活动没有记人数），incomplete 按指标代码说明。

    value 是台账里数出来的数，total 是页面上显示的总数。basis 说明 total 的来历：
    counted 由台账统计，confirmed 人工确认，at_least 至少这么多，unknown 不详（total 为 null）。
    """
    town = require_token(request, Scope.READ).township
    period = _period(town, year, as_of)
    alone = Township.objects.filter(pk=town.pk)
    counts = count(alone, period, FIGURES)
    totals = as_totals(counts, town, period)
    unfilled = unfilled_notes(totals.values())
    figures = document(town, year, period, counts, unfilled, totals=totals)
    incomplete = incomplete_notes(totals.values())
    return _cleared(figures | {"incomplete": incomplete}, town)


@router.get(
    "/figures/{code}/rows",
    response={200: FigureRows, **ERROR_RESPONSES},
    operation_id="list_figure_rows",
    summary="The rows behind a figure",
)
def rows(
    request: HttpRequest, code: str, year: Year, paging: Query[Paging], as_of: date | None = None
) -> dict[str, Any]:
    """每行的编号、台账、日期、计入多少和出处；内容用 /registers/{slug}/rows 读。"""
    town = require_token(request, Scope.READ).township
    if code not in BY_CODE:
        raise not_found(f"没有代码为“{code}”的指标。")
    figure, alone = BY_CODE[code], Township.objects.filter(pk=town.pk)
    period = _period(town, year, as_of)
    counted = count(alone, period, [figure])[code]
    shown = list(list_counted_rows(figure, alone, period, slice(*paging.stretch)))
    came_from = find_origins(shown)
    answer = {
        "code": code,
        "name": figure.name,
        "value": as_json(counted.value),
        "total": counted.rows,
        "page": paging.page,
        "rows": [
            {
                "id": row.id,
                "slug": row.register or None,
                "date": row.date,
                "counts": weight(row, figure),
                "source": came_from.get(row.id),
            }
            for row in shown
        ],
    }
    return _cleared(answer, town)


def _cleared(answer: dict[str, Any], town: Township) -> dict[str, Any]:
    """A list of names, or the name of an imported file, may hold anything."""
    cleared: dict[str, Any] = map_texts(Reader(OTHER_OFFICE, [town.pk]).clear, answer)
    return cleared


def _period(town: Township, year: int, as_of: date | None) -> Period:
    try:
        return period_of(town, year, as_of=as_of)
    except ValueError as error:
        raise ValidationError({"as_of": "截至日早于统计期的第一天。"}) from error
