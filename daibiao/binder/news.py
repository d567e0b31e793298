"""An event's story and news item, as they were stored."""

from __future__ import annotations

import re
from dataclasses import dataclass

from daibiao.catalogue import BY_SLUG
from daibiao.entries.register_row import RegisterRow
from daibiao.reports.drafting import news_body
from daibiao.reports.drafts.draft import MARKS
from daibiao.reports.material import note_of
from daibiao.reports.models import RecordNote, Report
from daibiao.reports.queries import draft_of_report
from daibiao.reports.stories.story import story_of

LABELS = {
    "situation": "基本情况",
    "problem": "了解的情况",
    "action": "意见和做法",
    "result": "结果和打算",
}
_HEADLINE = re.compile("[^。；：]{4,50}")
_BLANK = re.compile("[XxＸ×]{2,}")


@dataclass(frozen=True)
class Narrative:
    """`story` has labels and texts; `headline` and the paragraphs of `news` may be empty.

    A pasted item (`is_pasted`) may name residents and their troubles, so it is never printed.
    """

    story: tuple[tuple[str, str], ...]
    headline: str
    news: tuple[str, ...]
    is_pasted: bool


def narrative_of(entry: RegisterRow) -> Narrative:
    """Return the confirmed story, and the newest complete drafted news item or the pasted one."""
    note = note_of(entry)
    own_row = getattr(entry.shared, BY_SLUG[note.book].event_relation)
    confirmed = story_of(own_row, note).confirmed
    story = tuple((label, confirmed[part]) for part, label in LABELS.items() if confirmed[part])
    drafted = _drafted_news(note)
    return Narrative(story, *(drafted or _pasted_news(note.material)), is_pasted=not drafted)


def _pasted_news(material: str) -> tuple[str, tuple[str, ...]]:
    lines = tuple(filter(None, map(str.strip, material.splitlines())))
    has_headline = len(lines) > 1 and _HEADLINE.fullmatch(lines[0])
    return (lines[0], lines[1:]) if has_headline else ("", lines)


def _drafted_news(note: RecordNote) -> tuple[str, tuple[str, ...]] | None:
    reports = Report.objects.filter(
        township=note.township_id, form="bulletin", book=note.book, row=note.row
    )
    for report in reports:
        draft = draft_of_report(report)
        title, body = draft.title, news_body(draft)
        if body and not any(_BLANK.search(text) or MARKS.search(text) for text in (title, *body)):
            return title, body
    return None
