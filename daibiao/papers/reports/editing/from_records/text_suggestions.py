"""Suggest text to add to a draft: last year's wording, stored news items and unused sentences."""

import re
from collections.abc import Iterator

from daibiao.papers.reports.drafts.draft import BODY, MARKS, Draft, Paragraph
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sections import (
    fault_paragraphs,
    is_prose,
    outlook_start,
)
from daibiao.papers.reports.drafts.sentences import (
    Pieces,
    chips_of,
    opens_item,
    plain_text,
    split_sentences,
)
from daibiao.papers.reports.editing.from_records.past_texts import earlier_drafts, uploaded_texts
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.writing.outlines.standing import standing_part, tells_event
from daibiao.papers.reports.writing.sentences.catalogue import (
    covered_by,
    offered_subjects,
    subject_of_register,
    subjects,
    subjects_with_news,
)
from daibiao.papers.reports.writing.sentences.paragraphs import new_recipe, own_sentences
from daibiao.papers.reports.writing.sentences.planning import plan_sentences

MAX_OFFERS = 12
_AHEAD = re.compile("明年|下一步|来年|下半年的?(?:工作|计划)")


def last_years_words(draft: Draft, paragraph: Paragraph, facts: ReportFacts) -> list[str]:
    """Return reusable sentences on a paragraph's topics from earlier years; none tells an event."""
    scope, keys = facts.scope, paragraph.recipe.subjects if paragraph.recipe else ()
    wanted = {*keys, *covered_by(keys)} & subjects().keys()
    found = [s for old in earlier_drafts(scope, scope.year - 1) for s in _own_on(old, wanted)]
    if not scope.register_slug:
        for text in uploaded_texts(scope):
            lines = Draft(tuple(Paragraph(BODY, (line.strip(),)) for line in text.splitlines()))
            review = Draft(lines.paragraphs[: outlook_start(lines)])
            # No sentence of an upload is marked, so only what reads as a rule or a goal is offered.
            found += (standing_part(sentence, facts) for sentence in _own_on(review, wanted))
    texts = dict.fromkeys(plain_text(sentence) for sentence in found if not chips_of(sentence))
    unused = (text for text in texts if text and text not in draft.text)
    return [text for text in unused if not tells_event((text,), facts) and not MARKS.search(text)][
        :MAX_OFFERS
    ]


def _own_on(draft: Draft, wanted: set[str]) -> Iterator[Pieces]:
    """Yield the hand-written sentences on the `wanted` topics.

    A sentence has the topics of the generated paragraph that it is in or below, or of its keywords.
    """
    above: set[str] = set()
    outlook, faults = outlook_start(draft), {*fault_paragraphs(draft)}
    for index, paragraph in enumerate(draft.paragraphs):
        recipe = paragraph.recipe
        if recipe or paragraph.kind != BODY:
            above = set(recipe.subjects if recipe else ())
        timely = (
            subjects()[key] for key in wanted if subjects()[key].proposal == (index >= outlook)
        )
        words = [word for subject in timely for word in subject.keywords if index not in faults]
        if not is_prose(paragraph):
            continue
        for sentence in own_sentences(paragraph):
            text = plain_text(sentence)
            is_on_subject = above & wanted or any(word in text for word in words)
            if is_on_subject and text.endswith(("。", "！", "”")) and not opens_item(sentence):
                yield sentence


def bulletin_sentences(paragraph: Paragraph, facts: ReportFacts) -> list[str]:
    """Return unused sentences from the news items of records on the paragraph's topics."""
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


def sentences_about(note: RecordNote, facts: ReportFacts) -> str:
    """Return the sentences that a report would generate on the note's record; "" if none."""
    others = subjects_with_news() if note.material or note.passage or note.topic else ()
    recipe = new_recipe([note.part or subject_of_register(note.book), *others])
    return "".join(
        plain_text(sentence.pieces)
        for sentence in plan_sentences(recipe, facts)
        if (note.book, note.row) in facts.cited_addresses(chips_of(sentence.pieces))
    )


def sentences_for(words: str, draft: Draft, facts: ReportFacts) -> list[tuple[str, Paragraph]]:
    """Return (topic name, sentence) for unused generated sentences on topics matching `words`."""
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
        for sentence in plan_sentences(new_recipe([key], ParagraphLength.LONG), facts)
        if not sentence.is_lead
    )
    return [(name, new) for name, new in found if new.text not in draft.text][:MAX_OFFERS]
