"""Suggest text to add to a draft: last year's wording, kept bulletins and unused sentences."""

from __future__ import annotations

import re

from daibiao.reports.drafts.draft import BODY, MARKS, Draft, Paragraph
from daibiao.reports.drafts.recipe import Length
from daibiao.reports.drafts.sentences import chips_of, plain_text, split_sentences
from daibiao.reports.facts.store import Facts
from daibiao.reports.models import RecordNote, Report
from daibiao.reports.queries import draft_of_report, reports_until
from daibiao.reports.sentences.catalogue import offered_subjects, subject_of_register
from daibiao.reports.sentences.paragraphs import new_recipe, own_sentences
from daibiao.reports.sentences.planning import plan_sentences

MAX_EARLIER_REPORTS = 5
MAX_OFFERS = 12
_AHEAD = re.compile("明年|下一步|来年|下半年的?(?:工作|计划)")


def last_years_words(report: Report, draft: Draft, paragraph: Paragraph) -> list[str]:
    """Return what she wrote on these subjects last year, unless it stated that year's facts."""
    wanted = set(paragraph.recipe.subjects if paragraph.recipe else ())
    earlier = reports_until(report.place, report.year - 1).filter(book=report.book, row=report.row)
    found = []
    for old in earlier.filter(year=report.year - 1).defer(None)[:MAX_EARLIER_REPORTS]:
        subjects: set[str] = set()  # a paragraph of her own goes with the written one above it
        for other in draft_of_report(old).paragraphs:
            if other.recipe or other.kind != BODY:
                subjects = set(other.recipe.subjects if other.recipe else ())
            found += own_sentences(other) if subjects & wanted else []
    texts = (plain_text(sentence) for sentence in found if not chips_of(sentence))
    return [t for t in dict.fromkeys(texts) if t not in draft.text and not MARKS.search(t)][
        :MAX_OFFERS
    ]


def bulletin_sentences(paragraph: Paragraph, facts: Facts) -> list[str]:
    """Return the sentences of bulletins kept with records on these subjects."""
    wanted = paragraph.recipe.subjects if paragraph.recipe else ()
    own = (facts.scope.register_slug, facts.scope.row)
    texts = (
        plain_text(sentence).strip()
        for address, note in facts.notes.items()
        if address == own or subject_of_register(note.book) in wanted
        for line in note.material.splitlines()
        for sentence in split_sentences([line])
    )
    return [
        text
        for text in dict.fromkeys(texts)
        if text.endswith("。") and text not in paragraph.text and not facts.residents.find(text)
    ][: 2 * MAX_OFFERS]


def sentences_about(note: RecordNote, facts: Facts) -> str:
    """Return what a report says of a starred record; empty if it can say nothing."""
    recipe = new_recipe([subject_of_register(note.book)])
    return "".join(
        plain_text(sentence.pieces)
        for sentence in plan_sentences(recipe, facts)
        if (note.book, note.row) in facts.cited_addresses(chips_of(sentence.pieces))
    )


def sentences_for(words: str, draft: Draft, facts: Facts) -> list[tuple[str, Paragraph]]:
    """Return unused sentences on the subjects that the words name, each with its subject's name."""
    keys = [
        key
        for key, subject in offered_subjects().items()
        if facts.scope.town and not facts.scope.register_slug and len(words) > 1
        if words in subject.name
        or words in subject.keywords
        or (key.endswith("_ahead") and _AHEAD.search(words))
    ]
    found = (
        (offered_subjects()[key].name, Paragraph(BODY, sentence.pieces))
        for key in keys
        for sentence in plan_sentences(new_recipe([key], Length.LONG), facts)
        if not sentence.is_lead
    )
    return [(name, new) for name, new in found if new.text not in draft.text][:MAX_OFFERS]
