"""Load an event's write-up and news item for printing, and mask the residents in them."""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from daibiao.core.people.visibility import may_see
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.news_layout import split_headline
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.reports.drafts.draft import MARKS
from daibiao.papers.reports.editing.from_records.first_draft import news_body
from daibiao.papers.reports.facts.cleared_news import OMISSION, ClearedNews
from daibiao.papers.reports.facts.material import note_of
from daibiao.papers.reports.facts.noted_stories import story_of
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import Edition, RecordNote, Report, towns_of
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.signing.confidential import edition_for_others
from daibiao.records.catalogue import BY_SLUG, EVENT_REGISTERS
from daibiao.records.catalogue.reader import mask_for_outside
from daibiao.records.events.models import Event

LABELS = {
    "situation": "基本情况",
    "problem": "了解的情况",
    "action": "意见和做法",
    "result": "结果和打算",
}
_BLANK = re.compile("[XxＸ×]{2,}")

SOME_LEFT_OUT = "（涉及个人情况的内容和名单从略。）"


@dataclass(frozen=True)
class Narrative:
    """An event's write-up: (label, text) pairs in `story`, and a news item that may be empty.

    A pasted item (`is_pasted`) may name residents and their troubles. The news `is_bound` (goes in
    the volume) only if a person approved it: by reviewing the pasted item, or by signing the
    drafted one.
    """

    story: tuple[tuple[str, str], ...]
    headline: str
    news: tuple[str, ...]
    is_pasted: bool
    is_bound: bool = False


def narrative_of(entry: RegisterRow) -> Narrative:
    """Return an event's confirmed problem, action and result, with its best news item.

    The preference is: the pasted item once reviewed and redacted; a signed one; a complete draft;
    the pasted text as it is.
    """
    note = note_of(entry)
    own_row = getattr(entry.shared, BY_SLUG[note.book].event_relation)
    confirmed = story_of(own_row, note).confirmed
    story = tuple((label, confirmed[part]) for part, label in LABELS.items() if confirmed[part])
    if note.material and note.is_released:
        news = ClearedNews.of(note, ResidentNames(towns_of(entry.township)))
        story = tuple(
            (label, news.clear_excerpt(text))
            for label, text in story
            if note.without_withheld(text)
        )
        return Narrative(
            story, *split_headline(news.text), is_pasted=True, is_bound=bool(news.text)
        )
    if note.passage_for(entry.shared):
        story = (("概况", note.passage), *story)
    reports = Report.objects.filter(
        township=note.township_id, form="bulletin", book=note.book, row=note.row
    )
    if edition := Edition.objects.filter(report__in=reports).order_by("pk").last():
        signed = edition_for_others(edition)
        return Narrative(story, signed.title, news_body(signed), is_pasted=False, is_bound=True)
    drafted = _drafted_news(reports)
    return Narrative(story, *(drafted or split_headline(note.material)), is_pasted=not drafted)


def unreviewed_paragraphs(entry: RegisterRow, viewer: Author) -> tuple[str, ...]:
    """Return the paragraphs of an event's unreviewed pasted text, with residents masked.

    Return () if an approved news item exists, or if the viewer may not read pasted originals.
    """
    note = note_of(entry)
    if not (note.material and may_see(viewer, PersonalData.WORKBOOK, entry.township.pk)):
        return ()
    if narrative_of(entry).is_bound:
        return ()
    text = ClearedNews.of(note, ResidentNames(towns_of(entry.township))).text
    # Marks in the middle would break up the account, so one line at its end stands for all gaps.
    paragraphs = (paragraph.replace(OMISSION, "") for paragraph in split_headline(text)[1])
    return (*filter(None, paragraphs), *([SOME_LEFT_OUT] if OMISSION in text else []))


def mask_for_events(town: Township, events: Iterable[int]) -> Callable[[str], str]:
    """Return a function that masks residents, and names in these events' titles and places."""
    of_headings, of_residents = mask_for_headings(town, events), mask_for_outside(town)
    return lambda text: of_residents(of_headings(text))


def mask_for_headings(town: Township, events: Iterable[int]) -> Callable[[str], str]:
    """Return a function that masks, in events' titles and places, the names their news masks.

    Titles and places are read from the news item, and so repeat its words. The function matches
    them by their whole text, so it must run before any other masking.
    """
    titles: dict[str, str] = {}
    places: dict[str, str] = {}
    for event, news in _released_news(town, events):
        for changed, words in ((titles, event.title), (places, event.place)):
            if any(name.is_held and name.text in words for name in news.names):
                changed[words] = news.mask(changed.get(words, words))
    longest_first = sorted(titles, key=len, reverse=True)

    def clear(text: str) -> str:
        for title in longest_first:
            text = text.replace(title, titles[title])
        return places.get(text, text)

    return clear


def _released_news(town: Township, events: Iterable[int]) -> Iterator[tuple[Event, ClearedNews]]:
    stored = RecordNote.objects.filter(township=town, book__in=EVENT_REGISTERS).exclude(material="")
    notes = {(note.book, note.row): note for note in stored if note.is_released}
    if not notes:
        return
    residents = ResidentNames(towns_of(town))
    for slug in sorted({slug for slug, _ in notes}):
        rows: Any = BY_SLUG[slug].model._default_manager.filter(event__in=events)
        for row in rows.select_related("event"):
            if note := notes.get((slug, row.pk)):
                yield row.event, ClearedNews.of(note, residents)


def _drafted_news(reports: Iterable[Report]) -> tuple[str, tuple[str, ...]] | None:
    for report in reports:
        draft = draft_of_report(report)
        title, body = draft.title, news_body(draft)
        if body and not any(_BLANK.search(text) or MARKS.search(text) for text in (title, *body)):
            return title, body
    return None
