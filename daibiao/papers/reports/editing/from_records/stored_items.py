"""Quote stored news items in a bulletin or a deputy's report, or suggest them for a form's cell."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.editing.from_records.first_draft import DraftedPaper
from daibiao.papers.reports.editing.from_records.news_piece import with_account
from daibiao.papers.reports.facts.cleared_news import OMISSION, ClearedNews
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.stories.key_words import key_words
from daibiao.papers.reports.writing.outlines.form import PaperOutline
from daibiao.papers.reports.writing.outlines.headings import (
    FIRST_LABELS,
    heading_words,
    renumber_headings,
)
from daibiao.text.prose.segmentation import SENTENCE

MAX_ITEMS_ON_A_DEPUTY = 3
SENTENCES_OF_A_DEED = 2  # the one with the name, and the next, which mostly says what came of it
MAX_ANSWERS = 3
_DEEDS_HEADING = "为群众办的事"


def with_stored_items(form: PaperOutline, paper: DraftedPaper) -> DraftedPaper:
    """Return a bulletin or a deputy's report with text from its news items; others unchanged."""
    if form.slug == "bulletin" and paper.facts.scope.register_slug:
        return replace(paper, draft=_with_own_item(paper.draft, paper.facts))
    if form.slug == "deputy":
        return replace(paper, draft=_with_deeds(paper.draft, paper.facts))
    return paper


def quoted_notes(form: PaperOutline, facts: ReportFacts) -> list[RecordNote]:
    """Return the record notes whose approved news items a bulletin or a deputy's report quotes."""
    if form.slug == "deputy":
        notes = [*facts.items_on_deputy[:MAX_ITEMS_ON_A_DEPUTY]]
    else:
        own = facts.notes.get((facts.scope.register_slug, facts.scope.row or 0))
        notes = [own] if own and form.slug == "bulletin" else []
    return [note for note in notes if note.is_released]


def _with_own_item(bulletin: Draft, facts: ReportFacts) -> Draft:
    """Return a bulletin with its event's news item as its text, once that is approved."""
    note = facts.notes.get((facts.scope.register_slug, facts.scope.row or 0))
    if note is None or not (note.material and note.is_released):
        return bulletin
    return with_account(bulletin, ClearedNews.of(note, facts.residents))


def _with_deeds(report: Draft, facts: ReportFacts) -> Draft:
    """Return a deputy's report with quotations about the deputy from approved news items."""
    deeds = []
    for note in facts.items_on_deputy[:MAX_ITEMS_ON_A_DEPUTY]:
        sentences = SENTENCE.findall("".join(_prose(note, facts)))
        first = next((n for n, words in enumerate(sentences) if facts.deputy_name in words), None)
        if first is not None:
            quoted = "".join(sentences[first : first + SENTENCES_OF_A_DEED])
            deeds.append(Paragraph(BODY, (f"信息稿里这样记载：“{quoted}”",)))
    headings = [n for n, paragraph in enumerate(report.paragraphs) if paragraph.level]
    if not (deeds and headings):
        return report
    if all(heading_words(report.paragraphs[n]) != _DEEDS_HEADING for n in headings):
        deeds.insert(0, Paragraph("heading1", (FIRST_LABELS["heading1"] + _DEEDS_HEADING,)))
    return renumber_headings(report.spliced(headings[-1], headings[-1], deeds).paragraphs)


def sentences_that_may_answer(labels: Sequence[str], notes: Iterable[RecordNote]) -> list[str]:
    """Return the news sentences that best match a cell's headings, those with a number first."""
    words = key_words(" ".join(labels))
    sentences = (sentence.strip() for note in notes for sentence in SENTENCE.findall(note.material))
    ranks = {
        sentence: (-matches, not any(map(str.isdigit, sentence)))
        for sentence in sentences
        if sentence.endswith("。") and (matches := sum(word in sentence for word in words))
    }
    best = sorted(ranks, key=ranks.__getitem__)[:MAX_ANSWERS]
    return [sentence for sentence in best if ranks[sentence][0] == ranks[best[0]][0]]


def _prose(note: RecordNote, facts: ReportFacts) -> list[str]:
    """Return the paragraphs of an approved news item, without its headline, byline and date."""
    if not (note.material and note.is_released):
        return []
    lines = ClearedNews.of(note, facts.residents).text.replace(OMISSION, "").splitlines()
    return [line.strip() for line in lines if "。" in line or "！" in line]
