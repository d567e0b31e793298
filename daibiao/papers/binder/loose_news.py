"""Find and print the news items of the inspection volume that belong to no event's sheet."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from typing import Any

from django.db.models import Q, QuerySet

from daibiao.core.places.models import Township
from daibiao.lib.news_layout import split_headline
from daibiao.papers.reports.facts.cleared_news import ClearedNews
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import UNSORTED_NEWS, RecordNote, StoryPart, towns_of
from daibiao.text.documents.paper import Paper, body, line

BULLETINS = "bulletins"
UNTITLED = "信息稿"
PROOF_OF_PART: dict[str, str] = {
    StoryPart.SUGGESTIONS: "suggestions",
    StoryPart.PROJECTS: "livelihood-projects",
    StoryPart.SUPERVISION: "inspections",
    StoryPart.CONTACT: "visits",
    StoryPart.DEPUTIES: "activities",
}


def loose_notes(town: Township, year: int, bulletins: QuerySet[Any, Any]) -> list[RecordNote]:
    """Return the notes with the year's unrecorded news items or the texts of these bulletins."""
    is_loose = Q(book=UNSORTED_NEWS, year=year) | Q(book=BULLETINS, row__in=bulletins)
    return [*RecordNote.objects.filter(is_loose, township=town).exclude(material="")]


def find_withheld_news(town: Township, notes: Iterable[RecordNote]) -> list[RecordNote]:
    """Return the reviewed notes whose news item has every sentence withheld."""
    released = [note for note in notes if note.is_released]
    if not released:
        return []
    residents = ResidentNames(towns_of(town))
    return [note for note in released if ClearedNews.of(note, residents).is_all_struck]


def texts_by_proof(
    town: Township, notes: Collection[RecordNote], proofs: Collection[str]
) -> dict[str, list[int]]:
    """Map a section code to the keys of the reviewed news notes that are printed in it.

    The section follows the subject that the clerk chose, and is otherwise 简报.
    """
    keys, struck = defaultdict(list), find_withheld_news(town, notes)
    for note in (note for note in notes if note.is_released and note not in struck):
        proof = PROOF_OF_PART.get(note.part, "")
        keys[proof if proof in proofs else BULLETINS].append(note.pk)
    return keys


def build_texts(town: Township, keys: Collection[int]) -> Iterator[tuple[str, Paper]]:
    """Yield (name in the table of contents, redacted paper) for each note's news item."""
    residents = ResidentNames(towns_of(town))
    for note in RecordNote.objects.filter(pk__in=keys):
        if text := ClearedNews.of(note, residents).text:
            headline, paragraphs = split_headline(text)
            paper = Paper(line(headline), tuple(map(body, paragraphs)), corner=(line(UNTITLED),))
            yield headline or UNTITLED, paper
