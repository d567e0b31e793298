"""Find the statistics that are incomplete because imported rows still await the clerk's answer."""

from collections import Counter
from collections.abc import Iterator, Sequence

from daibiao.figures.codes import require_figure
from daibiao.figures.comparisons import AGAINST, LAST_YEAR
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import Cause, Gap
from daibiao.lib.periods import Period
from daibiao.office.importing.queries import WaitingRows
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.plans.models import PlanItem


def unwritten_gaps(
    figure: Figure, period: Period, waiting: Sequence[WaitingRows]
) -> tuple[Gap, ...]:
    """Return a gap for each register that a figure uses and that has rows awaiting import.

    A waiting row may also close a stored one, so a remainder such as 未办结 is no lower bound.
    """
    if figure.kind is Kind.RATE:
        parts = map(require_figure, (figure.numerator, figure.denominator))
        gaps = (gap for part in parts for gap in unwritten_gaps(part, period, waiting))
        return tuple(dict.fromkeys(gaps))
    if figure.code.endswith(AGAINST + LAST_YEAR):
        period = period.a_year_earlier
    slugs = {*_registers_of(figure)}
    rows = Counter[tuple[str, bool]]()
    for batch in waiting:
        if batch.register in slugs and _counts_in(period, batch, figure):
            rows[batch.register, batch.written] += batch.rows
    is_remainder = any(need.gap.may_overstate for need in figure.needs.required)
    return tuple(
        Gap(Cause.UNWRITTEN, _reason(slug, number, is_written=written), is_remainder)
        for (slug, written), number in rows.items()
    )


def _registers_of(figure: Figure) -> Iterator[str]:
    probed = (probe.source for need in figure.needs.required for probe in need.probes)
    for source in (figure.source, *probed):
        if source.register:
            yield source.register.slug
    if figure.also:
        yield from _registers_of(figure.also)


def _counts_in(period: Period, waiting: WaitingRows, figure: Figure) -> bool:
    """Whether rows awaiting import affect the period; undated lists affect later years too.

    That applies to the roster, for example, but not to a plan.
    """
    first, last = period.book_years
    register = BY_SLUG[waiting.register]
    if figure.kind is Kind.STOCK and not register.day and register.model is not PlanItem:
        return waiting.year <= last
    return first <= waiting.year <= last


def _reason(slug: str, rows: int, *, is_written: bool) -> str:
    what = "里有存疑的格" if is_written else "没有写入"
    return f"导入的{BY_SLUG[slug].name}还有{rows}行{what}"
