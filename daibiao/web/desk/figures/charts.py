"""Declare and compute the charts of each topic, each with a table and a one-sentence summary."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from django.db.models import QuerySet
from django.utils import timezone

from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column
from daibiao.figures import count
from daibiao.figures.basis import Basis
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import FigureResult, rate, sum_values
from daibiao.figures.figure import Figure
from daibiao.figures.measure import Number
from daibiao.figures.series import by_months, by_part
from daibiao.figures.states import by_state, is_state
from daibiao.lib.date_text import format_month_day
from daibiao.lib.periods import Period
from daibiao.papers.reports.figure_answers import AnsweredValue
from daibiao.web.desk.figures.comparison import FigureComparison, compare_figures

MAX_BARS = 12
NO_MONTH = "月份不详"
# The figure's value in the period, and in last year's if that can be compared.
Totals = dict[Period, count.Value]
TOP_BARS = 3  # named in the summary sentence


class Shape(StrEnum):
    LINE = "line"
    BAR = "bar"
    STACK = "stack"


@dataclass(frozen=True)
class Chart:
    """`columns` are the register columns by which the figure is broken down."""

    title: str
    code: str
    columns: tuple[str, ...] = ()

    @property
    def shape(self) -> Shape:
        return (Shape.LINE, Shape.BAR, Shape.STACK)[len(self.columns)]


@dataclass(frozen=True)
class Topic:
    slug: str
    name: str
    charts: tuple[Chart, ...]


@dataclass(frozen=True)
class ChartTable:
    """What a chart is drawn from: heads over the columns, a label before each row."""

    heads: Sequence[str]
    rows: Sequence[tuple[str, Sequence[Number]]]

    @property
    def empty(self) -> bool:
        return not any(value for _, values in self.rows for value in values)


@dataclass(frozen=True)
class ChartResult:
    chart: Chart
    figure: Figure
    table: ChartTable
    finding: str


TOPICS = (
    Topic(
        "opinions",
        "群众意见",
        (
            Chart("每月收集意见", "opinions.received"),
            Chart("意见类别", "opinions.received", ("topic",)),
            Chart("各村意见", "opinions.received", ("village",)),
            Chart("办理去向和结果", "opinions.received", ("route", "result")),
        ),
    ),
    Topic(
        "suggestions",
        "代表建议",
        (
            Chart("每月收到建议", "suggestions.received"),
            Chart("建议领域", "suggestions.received", ("topic",)),
            Chart("各承办单位", "suggestions.assigned", ("lead_unit",)),
            Chart("办理结果", "suggestions.replied", ("result_class",)),
            Chart("办理结果和代表评价", "suggestions.replied", ("result_class", "satisfaction")),
        ),
    ),
    Topic(
        "activities",
        "活动培训",
        (
            Chart("每月开展活动", "activities.held"),
            Chart("活动类型", "activities.held", ("kind",)),
            Chart("每月举办培训", "training.sessions"),
            Chart("培训内容", "training.sessions", ("category",)),
        ),
    ),
    Topic(
        "contact",
        "联系群众",
        (
            Chart("每月走访", "visits.household_visits"),
            Chart("各村走访", "visits.household_visits", ("village",)),
            Chart("每月接待选民", "reception.visitors"),
            Chart("各代表之家接待", "reception.visitors", ("event__home",)),
        ),
    ),
    Topic(
        "disputes",
        "纠纷化解",
        (
            Chart("每月化解纠纷", "disputes.settled"),
            Chart("纠纷类型", "disputes.found", ("kind",)),
            Chart("各村纠纷", "disputes.found", ("village",)),
            Chart("发现渠道和处理结果", "disputes.found", ("source", "outcome")),
        ),
    ),
)
BY_SLUG = {topic.slug: topic for topic in TOPICS}
USUAL = tuple(BY_SLUG[slug].charts[0] for slug in ("opinions", "activities", "contact"))


def compute_charts(
    topic: Topic, town: Township, period: Period, before: Period | None
) -> list[ChartResult]:
    """Compute the topic's charts. One whose records are not the total says so, and no more."""
    figures = [BY_CODE[chart.code] for chart in topic.charts]
    return _draw(topic.charts, town, period, before, compare_figures(town, period, before, figures))


def usual_charts(
    town: Township, period: Period, before: Period | None, figures: Sequence[FigureComparison]
) -> list[ChartResult]:
    """Return the monthly charts that 统计数据 opens on, without those that have no records."""
    return [one for one in _draw(USUAL, town, period, before, figures) if not one.table.empty]


def _draw(
    charts: Sequence[Chart],
    town: Township,
    period: Period,
    before: Period | None,
    figures: Sequence[FigureComparison],
) -> list[ChartResult]:
    towns = Township.objects.filter(pk=town.pk)
    lines = {line.figure.code: line for line in figures}
    results = []
    for chart in charts:
        line = lines[chart.code]
        totals = {period: line.counted.value}
        if before and line.before and line.before.basis is Basis.COUNTED:
            totals[before] = line.before.value
        result = _compute_chart(chart, towns, totals)
        if line.now.basis is not Basis.COUNTED and not line.now.is_unrecorded:
            result = replace(result, finding=_describe_total(line.now))
        results.append(result)
    return results


def _describe_total(total: FigureResult) -> str:
    if total.value is None:
        return f"{total.note}，总数不详。"
    return f"合计{AnsweredValue.of(total).amount}（{total.note}）；图中只有已登记的部分。"


def _compute_chart(chart: Chart, towns: QuerySet[Township], totals: Totals) -> ChartResult:
    figure, period = BY_CODE[chart.code], next(iter(totals))
    if chart.shape is Shape.LINE:
        table = _monthly_table(figure, towns, totals)
        return ChartResult(chart, figure, table, _summarise_months(figure, table, period))
    if chart.shape is Shape.BAR:
        table = _breakdown_table(chart, figure, towns, period)
        return ChartResult(chart, figure, table, _summarise_breakdown(figure, table))
    table = _cross_table(chart, figure, towns, period)
    return ChartResult(chart, figure, table, _summarise_cross_table(figure, table))


def _monthly_table(figure: Figure, towns: QuerySet[Township], totals: Totals) -> ChartTable:
    """Months to come are left out. What is counted without a day has a column after the others."""
    series = [one[figure.code] for one in by_months([figure], towns, [*totals])]
    today = timezone.localdate()
    due = [n for n, point in enumerate(series[0]) if point.month <= today or point.value]
    heads = [f"{point.month.month}月" for point in series[0][: max(due, default=0) + 1]]
    lines = [
        [points[n].value if n < len(points) else 0 for n in range(len(heads))] for points in series
    ]
    rests = [
        sum_values([total]) - sum(line) for total, line in zip(totals.values(), lines, strict=True)
    ]
    if any(rest > 0 for rest in rests):
        heads.append(NO_MONTH)
        lines = [[*line, max(rest, 0)] for line, rest in zip(lines, rests, strict=True)]
    return ChartTable(heads, [*zip(("今年", "去年同期"), lines, strict=False)])


def _breakdown_table(
    chart: Chart, figure: Figure, towns: QuerySet[Township], period: Period
) -> ChartTable:
    column = _register_column(figure, chart.columns[0])
    if is_state(figure, column):
        states = by_state(figure, towns, period, [column])
        labels = _largest_first(states, 0)
        return ChartTable([figure.unit], [(label, [states[label,]]) for label in labels])
    parts = by_part(figure, towns, period, column)
    rows = [(part.label, [part.value]) for part in parts[:MAX_BARS]]
    rest = sum(part.value for part in parts[MAX_BARS:])
    return ChartTable([figure.unit], [*rows, *([("其余", [rest])] if rest else [])])


def _cross_table(
    chart: Chart, figure: Figure, towns: QuerySet[Township], period: Period
) -> ChartTable:
    column, other = (_register_column(figure, name) for name in chart.columns)
    table = by_state(figure, towns, period, (column, other))
    heads = _largest_first(table, 1)
    labels = _largest_first(table, 0)
    rows = [(label, [table.get((label, head), 0) for head in heads]) for label in labels]
    return ChartTable(heads, rows)


def _largest_first(counts: dict[tuple[str, ...], Number], at: int) -> list[str]:
    sums: dict[str, Number] = {}
    for labels, value in counts.items():
        sums[labels[at]] = sums.get(labels[at], 0) + value
    return sorted(sums, key=lambda label: (-sums[label], label))


def _register_column(figure: Figure, name: str) -> Column:
    """Raises KeyError for a column that the figure's register has not."""
    if figure.source.register is None:
        raise KeyError(name)
    return figure.source.register.column(name)


def _summarise_months(figure: Figure, table: ChartTable, period: Period) -> str:
    now = table.rows[0][1]
    if table.empty or not any(now):
        return "这一年还没有登记。"
    tops = [head for head, value in zip(table.heads, now, strict=True) if value == max(now)]
    sentence = f"合计{sum(now)}{figure.unit}"
    if len(tops) <= TOP_BARS:
        each = "各" if len(tops) > 1 else ""
        sentence += f"，{'、'.join(tops)}最多，{each}{max(now)}{figure.unit}"
    if len(table.rows) == 1:
        return f"{sentence}；去年同期没有记录可比。"
    last = table.rows[1][1]
    change = sum(now) - sum(last)
    until = format_month_day(period.last)
    if not change:
        return f"{sentence}；与去年同期（截至{until}）持平。"
    more = "多" if change > 0 else "少"
    return f"{sentence}；比去年同期（截至{until}）{more}{abs(change)}{figure.unit}。"


def _summarise_breakdown(figure: Figure, table: ChartTable) -> str:
    total = sum(values[0] for _, values in table.rows)
    if not total:
        return "这一年还没有登记。"
    bars = [(label, values[0]) for label, values in table.rows if label != "其余"][:TOP_BARS]
    together = sum(value for _, value in bars)
    names = "、".join(label for label, _ in bars)
    return (
        f"{names}共{together}{figure.unit}，占{_share(together, total)}；合计{total}{figure.unit}。"
    )


def _summarise_cross_table(figure: Figure, table: ChartTable) -> str:
    if table.empty:
        return "这一年还没有登记。"
    total = sum(value for _, values in table.rows for value in values)
    sums = "＋".join(f"{label}{sum(values)}" for label, values in table.rows)
    return f"{total}{figure.unit}＝{sums}。"


def _share(part: Number, whole: Number) -> str:
    return f"{rate(part, whole)}%"
