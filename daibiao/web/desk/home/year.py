"""The side of the first page: the year's figures by month, and how far the plan is."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal

from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.figure import Figure
from daibiao.figures.measure import Number, normalize_number
from daibiao.figures.series import MonthValue, by_months
from daibiao.lib.periods import Period
from daibiao.places.models import Township
from daibiao.plans.queries import Planned, Progress

# flows that add up by month, with the short words of a narrow table
SHOWN_FIGURES = (
    ("opinions.received", "群众意见"),
    ("opinions.concluded", "已办结"),
    ("suggestions.received", "代表建议"),
    ("training.sessions", "培训"),
    ("reception.visitors", "接待选民"),
    ("visits.household_visits", "走访"),
    ("disputes.settled", "化解纠纷"),
    ("activities.held", "代表活动"),
)
PROGRESS = (
    (Progress.DONE, "完成", "done", "done"),
    (Progress.DOING, "进行中", "doing", "doing"),
    (Progress.TODO, "未到期", "todo", "faint"),
    (Progress.LATE, "逾期", "late", "late"),
)
Points = Sequence[MonthValue]
QUARTERS = ("一季度", "二季度", "三季度", "四季度")


@dataclass(frozen=True)
class YearLine:
    """`before` is None if the town has no records of the previous year."""

    figure: Figure
    name: str
    value: Number
    before: Number | None
    now: Sequence[Number]
    then: Sequence[Number]
    months: str

    @property
    def more(self) -> Number:
        return (
            0 if self.before is None else normalize_number(abs(Decimal(self.value) - self.before))
        )

    @property
    def way(self) -> str:
        if self.before is None or self.value == self.before:
            return "same"
        return "rise" if self.value > self.before else "fall"


def year_lines(town: Township, period: Period, before: Period | None) -> list[YearLine]:
    """One query for each source: this year's months and last year's."""
    figures = [BY_CODE[code] for code, _ in SHOWN_FIGURES]
    towns = Township.objects.filter(pk=town.pk)
    current, *last = by_months(figures, towns, [period, before] if before else [period])
    previous = last[0] if last else {}
    return [
        _line(BY_CODE[code], name, current[code], previous.get(code))
        for code, name in SHOWN_FIGURES
    ]


def _line(figure: Figure, name: str, current: Points, previous: Points | None) -> YearLine:
    months = "，".join(f"{point.month.month}月{point.value}" for point in current)
    return YearLine(
        figure=figure,
        name=name,
        value=_sum(current),
        before=None if previous is None else _sum(previous),
        now=[p.value for p in current],
        then=[p.value for p in previous or ()],
        months=months,
    )


def _sum(points: Sequence[MonthValue]) -> Number:
    return normalize_number(sum(point.value for point in points))


@dataclass(frozen=True)
class Quarter:
    name: str
    marks: Sequence[tuple[str, str, str]]  # icon, class, words


@dataclass(frozen=True)
class PlanProgress:
    quarters: Sequence[Quarter]
    legend: Sequence[tuple[str, str, str, int]]  # icon, class, words, how many
    total: int


def plan_progress(plan: Sequence[Planned]) -> PlanProgress:
    """Items by the quarter in which they end; those without a time have a column of their own."""
    styles = {progress: (icon, css, label) for progress, label, icon, css in PROGRESS}
    columns: dict[str, list[tuple[str, str, str]]] = {name: [] for name in (*QUARTERS, "未写时间")}
    for planned in plan:
        name = QUARTERS[(planned.when.last.month - 1) // 3] if planned.when else "未写时间"
        icon, css, label = styles[planned.progress]
        columns[name].append((icon, css, f"{planned.item.content}：{label}"))
    counted = Counter(planned.progress for planned in plan)
    quarters = [Quarter(name, marks) for name, marks in columns.items() if marks]
    legend = [(icon, css, label, counted[p]) for p, label, icon, css in PROGRESS if counted[p]]
    return PlanProgress(quarters, legend, len(plan))
