"""Collect the personal texts of the records, to recognise them where somebody has retyped them.

A chip says which record it quotes. A typed sentence, an instruction or an outside paper does not.
"""

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any

from django.db.models import QuerySet

from daibiao.core.registers.town_texts import township_path
from daibiao.lib.private_matters import is_private_matter
from daibiao.papers.reports.facts.contents import contents
from daibiao.papers.reports.facts.details import QuotingKind
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.matters import WORDINGS
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.stories.repeats import COPY, QUOTATION, RepeatFinder
from daibiao.papers.reports.stories.story import COLUMNS, MATTERS
from daibiao.papers.reports.writing.sheet.cases import is_visit, is_written_for_papers
from daibiao.records.catalogue.personal_texts import texts_of_tables
from daibiao.records.matters.models import Opinion, Suggestion


def held_texts(book: FactBook) -> RepeatFinder:
    """Return a finder for the records' personal texts of any year and withheld news text.

    A few words of a resident's text count as a match. The office's own wording, such as a plan or a
    finding, is included only if it seems private, and only a longer copy of it matches.
    """
    facts, held = book.facts, RepeatFinder()
    towns = [*facts.scope.towns.values_list("pk", flat=True)]
    for one in texts_of_tables():
        rows = one.table._default_manager.filter(**{f"{township_path(one.table)}__in": towns})
        held.add(_texts(rows, one.personal), QUOTATION)
        held.add(filter(is_private_matter, set(_texts(rows, one.other))), COPY)
    # A result is meant for papers, although the answer to a resident says it too.
    opinions = Opinion.objects.filter(township__in=towns)
    results = set(_texts(opinions.filter(secret=False), ["outcome_line"]))
    results.update(_texts(Suggestion.objects.filter(township__in=towns), ["outcome_line"]))
    held.allow("\n".join(result for result in results if not is_private_matter(result)))
    held.add(_texts(opinions.filter(secret=True), ["content", "answer", "outcome_line"]), QUOTATION)
    for note in facts.notes.values():
        if not is_written_for_papers(note):
            parts = {part: getattr(note, column) for part, column in COLUMNS.items()}
            if note.book in MATTERS and not is_private_matter(parts["result"]):
                del parts["result"]
            held.add(parts.values(), QUOTATION)
        if note.material:
            news = book.news_of(note)
            held.add((one.text for one in news.sentences if one.is_held), QUOTATION)
            held.add_phrases(name.text for name in news.names if name.is_held)
    return held


def visit_titles(facts: ReportFacts) -> set[str]:
    """Return the titles of the period's visits to people in need."""
    activities = facts.rows("activity").prefetch_related(None).select_related("event")
    return {activity.event.title for activity in activities if is_visit(activity)}


def declared_titles(facts: ReportFacts) -> Iterator[str]:
    """Yield the period's titles and topics that a fact may quote."""
    for name in (*WORDINGS, *contents().lines):
        details = (one for one in KINDS[name].details.values() if one.path)
        paths = {
            one.path for one in details if one.quoting in {QuotingKind.TITLE, QuotingKind.TOPIC}
        }
        yield from _texts(facts.rows(name).prefetch_related(None), [*paths])


def _texts(rows: QuerySet[Any], columns: Sequence[str]) -> Iterator[str]:
    cells = chain.from_iterable(rows.order_by().values_list(*columns)) if columns else ()
    return (cell for cell in cells if cell and isinstance(cell, str))
