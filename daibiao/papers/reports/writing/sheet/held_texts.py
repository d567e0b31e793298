"""Collect the personal texts of the records, to recognise them where somebody has retyped them.

Unlike a live value (chip), a typed sentence or an outside paper does not say which record it
quotes.
"""

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any

from django.db.models import QuerySet

from daibiao.core.registers.town_texts import township_path
from daibiao.lib.private_matters import is_private_matter
from daibiao.papers.reports.facts.details import DetailPrivacy
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.kinds import KINDS, MATTERS, WORDED_KINDS, wording_of
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.stories.repeats import COPY, QUOTATION, RepeatFinder
from daibiao.papers.reports.stories.story import COLUMNS
from daibiao.papers.reports.writing.sheet.cases import is_written_for_papers
from daibiao.records.catalogue.personal_texts import texts_of_tables
from daibiao.records.matters.models import Opinion, Suggestion

_TITLES = frozenset({DetailPrivacy.PUBLIC_TITLE, DetailPrivacy.PERSONAL_TITLE})


def held_texts(book: FactBook) -> RepeatFinder:
    """Return a finder for the records' personal texts of any year and withheld news text.

    A few words of a resident's text count as a match. The office's wording, such as a planned task
    or a finding, is included only if it seems private, and only a longer copy of it matches.
    """
    facts, held = book.facts, RepeatFinder()
    towns = [*facts.scope.towns.values_list("pk", flat=True)]
    for texts in texts_of_tables():
        rows = texts.table._default_manager.filter(**{f"{township_path(texts.table)}__in": towns})
        held.add(_texts(rows, texts.personal), QUOTATION)
        held.add(filter(is_private_matter, set(_texts(rows, texts.other))), COPY)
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
            held.add((sentence.text for sentence in news.sentences if sentence.is_held), QUOTATION)
            held.add_phrases(name.text for name in news.names if name.is_held)
    return held


def visit_titles(facts: ReportFacts) -> set[str]:
    """Return the titles of the period's visits to people in need."""
    return {
        row.event.title
        for name in WORDED_KINDS
        if (is_home_visit := wording_of(KINDS[name].register_slug).is_home_visit)
        for row in facts.rows(name).prefetch_related(None).select_related("event")
        if is_home_visit(row)
    }


def declared_titles(facts: ReportFacts) -> Iterator[str]:
    """Yield the titles and topics of the period's records that a paper may quote."""
    for name in WORDED_KINDS:
        details = (detail for detail in KINDS[name].details.values() if detail.path)
        paths = {detail.path for detail in details if detail.privacy in _TITLES}
        yield from _texts(facts.rows(name).prefetch_related(None), [*paths])


def _texts(rows: QuerySet[Any], columns: Sequence[str]) -> Iterator[str]:
    cells = chain.from_iterable(rows.order_by().values_list(*columns)) if columns else ()
    return (cell for cell in cells if cell and isinstance(cell, str))
