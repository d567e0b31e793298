"""`daibiao figures`: the figures of a town's year."""

import argparse
from collections.abc import Iterable, Mapping
from decimal import Decimal
from typing import Any

from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.certainty import incomplete_notes, unfilled_notes
from daibiao.figures.count import Counts, FigureResult, Value, count
from daibiao.figures.figure import Figure, Kind
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.office.importing.queries import UnwrittenWork, left_in
from daibiao.ops.output import print_json, print_line
from daibiao.ops.text_table import align_columns
from daibiao.ops.town_arguments import add_town_year, find_town, period_from_args
from daibiao.papers.reports.totals.count_assessment import as_totals

NONE = "—"
RIGHT = frozenset({2})
HEADINGS = ("代码", "指标", "数值", "单位", "行数", "口径")


class UnknownFigure(Refused):
    """The catalogue has no figure of that code."""


def add_arguments(parser: argparse.ArgumentParser) -> None:
    add_town_year(parser)
    which = parser.add_mutually_exclusive_group()
    which.add_argument(
        "--code", nargs="+", action="extend", default=[], metavar="CODE", help="只要这些指标"
    )
    which.add_argument(
        "--ask",
        metavar="WORDS",
        help="用话问一个数，如“女代表 占比”“水利站 满意”“去年 议案”；最像的排在前面，问不出返回 1",
    )
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def run(args: argparse.Namespace) -> int:
    wanted = [find_figure(code) for code in args.code] or list(FIGURES)
    town = find_town(args.town)
    days = period_from_args(town, args)
    if args.ask is not None:
        return _answer(args.ask, town, days, wants_json=args.json)
    towns = Township.objects.filter(pk=town.pk)
    counts = count(towns, days, wanted)
    totals = as_totals(counts, town, days)
    empty = unfilled_notes(totals.values())
    incomplete = incomplete_notes(totals.values())
    unwritten = left_in(town, args.year)
    if args.json:
        more = {"incomplete": incomplete, "unwritten": unwritten.as_json()}
        print_json(document(town, args.year, days, counts, empty, totals=totals) | more)
    else:
        print_figures(town, days, totals.values(), incomplete | empty)
        warn_of_unwritten(unwritten)
    # Unlike `report`, 0 even with unwritten rows: existing scripts take any other code as failure.
    return 0


def _answer(words: str, town: Township, days: Period, *, wants_json: bool) -> int:
    """Print what the words may mean, and return the exit code."""
    # The reader of prose takes longer to load than all figures take to count.
    from daibiao.papers.reports.figure_answers import count_asked  # noqa: PLC0415

    period, totals = count_asked(words, town, days)
    if wants_json:
        span = {"from": period.first.isoformat(), "as_of": period.last.isoformat()}
        print_json({"town": town.code, **span, "answers": [*map(_answer_entry, totals.values())]})
    elif totals:
        print_figures(town, period, totals.values(), {})
    else:
        print_line(f"看不出“{words}”问的是哪个数。请用台账里的栏目和选项来说，如“建议 教育 满意”。")
    return 0 if totals else 1


def _answer_entry(total: FigureResult) -> dict[str, Any]:
    figure = total.figure
    return {
        "code": figure.code,
        "name": figure.name,
        "value": as_json(total.value),
        "unit": figure.unit,
        "basis": total.basis.value,
        "rule": figure.counts,
    }


def warn_of_unwritten(unwritten: UnwrittenWork) -> None:
    """Print how many imported rows and sheets the figures lack; nothing if there are none."""
    if unwritten:
        print_line(f"导入的台账还有 {unwritten.words}没有写入（{unwritten.files}），数字可能少了")


def find_figure(code: str) -> Figure:
    """Return the figure, or raise UnknownFigure listing similar codes."""
    if code in BY_CODE:
        return BY_CODE[code]
    similar = [known for known in BY_CODE if known.partition(".")[0] == code.partition(".")[0]]
    hint = f"相近的有：{'、'.join(similar[:6])}" if similar else "全部代码见 daibiao figures"
    raise UnknownFigure(f"没有代码为“{code}”的指标。{hint}。")


def document(
    town: Township,
    year: int,
    days: Period,
    counts: Counts,
    empty: Mapping[str, str],
    *,
    totals: Counts,
) -> dict[str, Any]:
    return {
        "town": town.code,
        "name": town.name,
        "year": year,
        "from": days.first.isoformat(),
        "as_of": days.last.isoformat(),
        "figures": [_entry(counted, totals[code]) for code, counted in counts.items()],
        "unfilled": dict(empty),
    }


def _entry(counted: FigureResult, total: FigureResult) -> dict[str, Any]:
    figure = counted.figure
    return {
        "code": figure.code,
        "name": figure.name,
        "unit": figure.unit,
        "kind": figure.kind.value,
        "value": as_json(counted.value),
        "numerator": as_json(counted.numerator),
        "denominator": as_json(counted.denominator),
        "rows": counted.rows,
        "rule": figure.counts,
        "total": as_json(total.value),
        "basis": total.basis.value,
    }


def print_figures(
    town: Township, days: Period, counts: Iterable[FigureResult], empty: Mapping[str, str]
) -> None:
    print_line(f"{town.name}  {days.first} 至 {days.last}")
    rows = [(c.figure.code, c.figure.name, *_cells(c), _rule(c, empty)) for c in counts]
    for line in align_columns([HEADINGS, *rows], right=RIGHT):
        print_line(line)


def _rule(counted: FigureResult, empty: Mapping[str, str]) -> str:
    why = counted.why_none or empty.get(counted.figure.code) or counted.basis.note
    return f"{why}；{counted.figure.counts}" if why else counted.figure.counts


def _cells(counted: FigureResult) -> tuple[str, str, str]:
    unit = "" if counted.figure.kind is Kind.NAME else counted.figure.unit
    return counted.basis.prefix + format_value(counted.value), unit, str(counted.rows)


def format_value(value: Value) -> str:
    if value is None:
        return NONE
    return "、".join(value) if isinstance(value, list) else str(value)


def as_json(value: Value) -> Any:
    """Convert a Decimal to float; return other values unchanged."""
    if isinstance(value, Decimal):
        return float(value)
    return value
