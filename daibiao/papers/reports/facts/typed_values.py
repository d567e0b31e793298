"""Store each number typed into a paper's blank, keyed by the phrase around the number.

Later papers on that period get the number as a suggestion, and are compared with it. The stored
number is corrected or deleted whenever it is in the paper that it was typed into.
"""

from collections import Counter
from collections.abc import Collection, Iterable
from typing import Any

from daibiao.core.registers.author import Author
from daibiao.papers.reports.check_results import Fact, FactTotal
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import Report, StatedFact
from daibiao.papers.reports.reader.phrases import phrases_of
from daibiao.papers.reports.values import format_number
from daibiao.text.prose.document import parse
from daibiao.text.prose.quantities.amounts import Bound, find_amounts

TYPED = "typed."  # before the words around the number, which have □ in its place
_NAME = "人工填报：#{unit}"
StatedRow = tuple[Any, ...]
TypedFacts = dict[str, tuple[Fact, str]]


def keep_typed_values(report: Report, text: str, by: Author, new: Collection[str] = ()) -> None:
    """Save the numbers typed into a report's blanks as `StatedFact` rows, keyed by their phrase.

    The `new` phrases are added; those saved earlier are updated or deleted to match `text`. The
    report's own entry in the log covers these writes.
    """
    if report.township_id is None:
        return
    own, scope = StatedFact.objects.filter(report=report), ReportScope.of_report(report)
    stored = {row.code.removeprefix(TYPED): row for row in own}
    if not (stored or new):
        return
    numbers = {} if report.book else _numbers_by_phrase(text)
    for phrase in {*stored, *new}:
        row, number = stored.get(phrase), numbers.get(phrase)
        if row and (row.value, row.first, row.last) == (number, report.first, report.last):
            continue
        own.filter(code=TYPED + phrase).delete()
        if number:
            StatedFact.objects.update_or_create(
                township_id=report.township_id,
                code=TYPED + phrase,
                year=scope.year,
                first=report.first,
                last=report.last,
                defaults={"value": number, "report": report, "stated_by": by.name},
            )


def _numbers_by_phrase(text: str) -> dict[str, str]:
    """Map each phrase to its number (硬化道路□公里 → 8.5公里), omitting phrases that recur."""
    slots = parse(text).slots
    phrases = phrases_of(text, slots)
    times = Counter(phrases)
    return {
        phrase: slot.text
        for slot, phrase in zip(slots, phrases, strict=True)
        if phrase and times[phrase] == 1 and not slot.is_placeholder
    }


def stated_rows(scope: ReportScope) -> list[StatedRow]:
    """Return, as tuples, all the totals and answers typed in for the paper's towns."""
    rows = StatedFact.objects.filter(township__in=scope.towns, report__deleted_at=None).order_by(
        "pk"
    )
    fields = ("code", "first", "last", "value", "report__name", "pk", "stated_at")
    return [*rows.values_list(*fields)]


def typed_facts(scope: ReportScope, rows: Iterable[StatedRow]) -> TypedFacts:
    """Map the code of each exact number typed for this period to (fact, name of its paper).

    The surrounding phrase stays out of the fact's text: it is the clerk's, and may name somebody.
    """
    facts = {}
    for code, first, last, words, paper, *_ in rows if scope.town and not scope.row else ():
        if not code.startswith(TYPED) or (first, last) != (scope.period.first, scope.period.last):
            continue
        for amount in (found for found in find_amounts(words)[:1] if found.bound is Bound.EXACT):
            said, name = format_number(amount.value), _NAME.format(unit=amount.unit)
            total = FactTotal(code="", name=name, value=amount.value, unit=amount.unit, said=said)
            facts[code] = Fact(key=code, text=f"以前人工填报过：{words}", total=total), paper
    return facts
