"""Choose the records to cite as examples: important ones that differ from each other."""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from rapidfuzz import fuzz

from daibiao.papers.reports.facts.details import value_at
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.store import CitableRecord, ReportFacts

MIN_ALIKE_RATIO = 55
MIN_FUZZY_LENGTH = 5
_VILLAGE = re.compile(".{2}(?:村|社区)")


def most_varied(
    records: Iterable[CitableRecord], facts: ReportFacts, chosen: Iterable[CitableRecord] = ()
) -> Iterator[CitableRecord]:
    """Yield the records, each the least like those before it; ties keep the given order."""
    likeness = dict.fromkeys(records, 0)
    latest = list(chosen)
    while likeness:
        for record in likeness:
            likeness[record] += sum(_likeness(record, other, facts) for other in latest)
        best = min(likeness, key=likeness.__getitem__)
        del likeness[best]
        latest = [best]
        yield best


def rank_by_story(
    records: Sequence[CitableRecord],
    facts: ReportFacts,
    chosen: Sequence[CitableRecord],
    problems: Sequence[str],
) -> Iterator[CitableRecord]:
    """Yield the records with the fullest problem and result text first, then the most varied.

    A record is skipped if its problem resembles an earlier record's or one of `problems`.
    """
    fullness = {record: _fullness(record, facts) for record in records}
    earlier, quoted = [*chosen], [*problems, *(facts.story(r)["problem"] for r in chosen)]
    for level in sorted({*fullness.values()}, reverse=True):
        for record in most_varied((r for r in records if fullness[r] == level), facts, earlier):
            problem = facts.story(record)["problem"]
            if not (problem and any(_is_alike(problem, other) for other in quoted)):
                earlier.append(record)
                quoted.append(problem)
                yield record


def _fullness(record: CitableRecord, facts: ReportFacts) -> int:
    """Score from 0 to 5 how much can be quoted from a record.

    Handed-over follow-ups score highest, then a problem with its result (more if confirmed), then a
    problem alone, then a result alone.
    """
    if facts.has_follow_ups(record):
        return 5
    problem, result = (
        facts.words(record, f"story_{part}")
        if f"story_{part}" in KINDS[record.kind].details
        else facts.story(record)[part]
        for part in ("problem", "result")
    )
    if not problem:
        return 1 if result or facts.result_of(record) else 0
    if not result:
        return 2
    return 3 if facts.story(record).proposed else 4


def _likeness(first: CitableRecord, second: CitableRecord, facts: ReportFacts) -> int:
    """Score how similar two records are in the details that should vary between examples.

    The first such detail weighs most; in a county's paper the town weighs more still.
    """
    kind = KINDS[first.kind]
    by_town = ("town",) if facts.scope.town is None and "town" in kind.details else ()
    return sum(
        2**rank
        for rank, detail in enumerate(reversed((*by_town, *kind.varied)))
        if _is_alike(facts.words(first, detail), facts.words(second, detail))
    )


def _is_alike(first: str, second: str) -> bool:
    """Whether two texts are similar, ignoring village names; short texts must be equal."""
    if min(len(first), len(second)) < MIN_FUZZY_LENGTH:
        return first == second
    return fuzz.ratio(_VILLAGE.sub("", first), _VILLAGE.sub("", second)) >= MIN_ALIKE_RATIO


def day_of(record: CitableRecord) -> date:
    """Return the date by which a record is sorted among examples; `date.max` if it has none."""
    detail = KINDS[record.kind].details.get("month")
    return (value_at(record.row, detail.path) if detail else None) or date.max
