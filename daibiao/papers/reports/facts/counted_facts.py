"""Word a total as one line: a statistic, a number of records, or a total less its parts."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from daibiao.figures.basis import Basis
from daibiao.figures.codes import require_figure, without_this_year
from daibiao.figures.count import sum_values
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.register_queries.query import is_query
from daibiao.figures.rounding import scale_amount
from daibiao.papers.reports.check_results import Fact, FactTotal
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.facts.citations import Citation
from daibiao.papers.reports.facts.contents import NUMBER, contents
from daibiao.papers.reports.facts.details import MYRIAD
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import UNSORTED_NEWS
from daibiao.papers.reports.values import format_number, format_value

MIN_SPOKEN_BOUND = 31  # 30余人次 can be said; nobody says 至少1次


def figure_fact(figure: Figure, facts: ReportFacts) -> Fact | None:
    """Return a line of text that states the statistic's value; None if the value is unknown.

    The value is the clerk's confirmed total, the count, or a lower bound.
    """
    if figure.kind is Kind.NAME and is_query(figure.code):
        return _earliest_day_fact(figure, facts)
    total = _figure_total(figure, facts)
    if total is None:
        return None
    return _fact(figure.code, total, facts)


def _earliest_day_fact(figure: Figure, facts: ReportFacts) -> Fact | None:
    """Return the fact for a query whose value is a date; None if it has no value.

    The date is written first, since the query's name may contain other dates.
    """
    days = format_value(facts.assessed(figure.code).value)
    return Fact(key=figure.code, text=f"{days}：{figure.name}") if days else None


def count_fact(citation: Citation, facts: ReportFacts) -> Fact | None:
    """Return the fact of how many records a `RecordKind` has; None if 0 or incomplete."""
    said = _words(f"{{{citation.kind}:count}}", facts)
    if not said:
        return None
    name = _own_words(citation.code, facts) or f"{KINDS[citation.kind].label}共有{NUMBER}"
    unit = name.partition(NUMBER)[2]
    total = FactTotal(code=citation.code, name=name, value=Decimal(said), unit=unit, said=said)
    return Fact(key=citation.code, text=name.replace(NUMBER, said, 1), total=total)


def remainder_fact(key: str, facts: ReportFacts) -> Fact | None:
    """Return a line that states a total less its parts; None unless all are known exactly."""
    codes, name = contents().remainders[key], _own_words(key, facts)
    totals = [_figure_total(require_figure(code), facts) for code in codes]
    exact = [total for total in totals if total and not total.is_lower_bound]
    if not name or len(exact) < len(codes):
        return None
    whole, *parts = exact
    value = whole.value - sum(part.value for part in parts)
    if value < 0:
        return None
    total = replace(whole, code="", name=name, value=value, said=format_number(value))
    return _fact(key, total, facts)


def can_be_read_aloud(fact: Fact, facts: ReportFacts) -> bool:
    """Whether to list a total for a chat model: it has a wording and is not 0 or a weak minimum.

    A sum over only the events that news items report would be mistaken for the year's total.
    """
    total = fact.total
    if total is None or not total.value or not _own_words(fact.key, facts):
        return False
    if not total.is_lower_bound:
        return True
    has_waiting_items = any(n.book == UNSORTED_NEWS and n.material for n in facts.notes.values())
    return _is_spoken_bound(total) and not (has_waiting_items or facts.is_floor(fact.key))


def with_parts(totals: Sequence[Fact]) -> list[Fact]:
    """Return the totals with each subtotal's text merged into the text of its parent total.

    Given separate facts, a writer would mention only some parts, which would not add up.
    """
    by_key, parts = {fact.key: fact for fact in totals}, contents().parts
    inside = {
        key for whole in parts.keys() & by_key for key in (*parts[whole].main, *parts[whole].small)
    }
    return [
        replace(fact, text="。".join([fact.text, *_tell_parts(fact, by_key)]))
        for fact in totals
        if fact.key not in inside
    ]


def _tell_parts(whole: Fact, by_key: Mapping[str, Fact]) -> Iterator[str]:
    """Yield a sentence on the subtotals of `whole`, then sentences on their subtotals."""
    parts = contents().parts.get(whole.key)
    if parts is None or whole.total is None:
        return
    main, small = ([by_key[k] for k in keys if k in by_key] for keys in (parts.main, parts.small))
    period = whole.text[whole.text.rindex("（") :]
    clauses, rest = ([fact.text.removesuffix(period) for fact in group] for group in (main, small))
    told, left = (sum(f.total.value for f in group if f.total) for group in (main, small))
    if main and len(small) > 1 and told + left == whole.total.value:
        rest = [f"其余{format_number(left)}{whole.total.unit}（{'；'.join(rest)}）"]
    if clauses or rest:
        yield "；".join([*clauses, *rest])
    for part in main:
        yield from _tell_parts(part, by_key)


def _figure_total(figure: Figure, facts: ReportFacts) -> FactTotal | None:
    code = figure.code
    if figure.kind is Kind.NAME:
        return None
    known = facts.assessed(code)
    is_lower_bound = known.basis is Basis.AT_LEAST
    value = Decimal(sum_values([known.value])) if is_lower_bound else facts.number(code)
    if value is None:
        return None
    unit, register = figure.unit.strip("—"), figure.source.register
    name = f"{figure.name}{NUMBER}{unit}"
    if register:
        name = f"{register.name}：{name}"
    is_large_sum = unit == "元" and value >= MYRIAD
    is_of_other_days = code in facts.stated and code not in facts.confirmed_totals
    return FactTotal(
        code="" if is_of_other_days else code,
        name=_own_words(code, facts) or name,
        value=value,
        unit=unit,
        said=format_number(scale_amount(value, MYRIAD) if is_large_sum else value),
        per="万" if is_large_sum else "",
        is_lower_bound=is_lower_bound,
        is_stock=figure.kind is Kind.STOCK,
        note=known.note_on_years,
    )


def _is_spoken_bound(total: FactTotal) -> bool:
    return total.value >= MIN_SPOKEN_BOUND and not total.per


def _fact(key: str, total: FactTotal, facts: ReportFacts) -> Fact:
    number = total.said + total.per
    # At least 270 may be just 270, which is not 270余.
    if total.is_lower_bound and _is_spoken_bound(total) and total.value % 10:
        number = f"{int(total.value) // 10 * 10}余"
    elif total.is_lower_bound:
        number = f"至少{number}"
    period = _words("{$as_of}" if total.is_stock else "{$title}", facts)
    if without_this_year(key) != key:
        period = f"{facts.scope.year}年"
    period = "，".join(filter(None, (period, total.note)))
    return Fact(key=key, text=f"{total.name.replace(NUMBER, number, 1)}（{period}）", total=total)


def _own_words(key: str, facts: ReportFacts) -> str:
    return _words(contents().totals.get(key, ""), facts)


def _words(pattern: str, facts: ReportFacts) -> str:
    return plain_text(PatternRenderer(facts).render(pattern))
