"""Put the clerk's write-up of an event into its bulletin (简报), and keep the two in step."""

from dataclasses import replace
from difflib import SequenceMatcher

from daibiao.core.registers.author import Author
from daibiao.lib.news_layout import is_author_line, is_furniture, split_headline
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.editing.storage import UndoableAction, write_draft
from daibiao.papers.reports.facts.cleared_news import OMISSION, ClearedNews
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import RecordNote, Report, towns_of
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.writing.sheet.doubts import MaskingDoubts
from daibiao.text.prose.name_tagger.names import is_tagger_available

FORM = "bulletin"


def account_of(report: Report) -> RecordNote | None:
    """Return the record note with the clerk's write-up that a bulletin prints, or None."""
    if report.form != FORM or report.row is None:
        return None
    notes = RecordNote.objects.filter(township=report.township, book=report.book, row=report.row)
    return notes.exclude(material="").first()


def has_unanswered_masks(report: Report) -> bool:
    """Whether a bulletin's write-up has masked names or omissions that the clerk has not seen."""
    note = account_of(report)
    if note is None or not (note.is_released and is_tagger_available()):
        return False
    return bool(MaskingDoubts(note.township, [note]))


def with_account(piece: Draft, news: ClearedNews) -> Draft:
    """Return the bulletin with the clerk's write-up in place of its title and generated text.

    Masthead, photographs and signature stay. Nothing changes if none of the write-up may be
    printed.
    """
    headline, body = _headline_and_body(news)
    if not body:
        return piece
    paragraphs: list[Paragraph] = []
    for paragraph in piece.paragraphs:
        if paragraph.kind == "title":
            paragraphs.append(Paragraph("title", (headline,)) if headline else paragraph)
            paragraphs += (Paragraph(BODY, (line,)) for line in body)
        elif paragraph.recipe is None:
            paragraphs.append(paragraph)
    return Draft(tuple(paragraphs))


def take_in_account(*, report: Report, by: Author) -> bool:
    """Put an event's approved write-up into its bulletin, if that has only generated text.

    Return whether the report is a bulletin with such a write-up. Raises NotAllowed, DraftConflict.
    """
    note = account_of(report)
    if note is None or not note.is_released:
        return False
    old = draft_of_report(report)
    if not any(paragraph.recipe is None and "。" in paragraph.text for paragraph in old.paragraphs):
        _write(report, old, with_account(old, cleared_account(note)), by)
    return True


def follow_account(*, note: RecordNote, before: ClearedNews, by: Author) -> None:
    """Update, line by line, the bulletins of a write-up whose text or masking has changed.

    Reworded paragraphs stay, as do signed editions. Raises NotAllowed, DraftConflict.
    """
    pieces = Report.objects.filter(township=note.township, form=FORM, book=note.book, row=note.row)
    for report in pieces if note.is_released and is_tagger_available() else ():
        old = draft_of_report(report)
        changed = _changed_lines(_lines(before), _lines(cleared_account(note)))
        paragraphs: list[Paragraph] = []
        for paragraph in old.paragraphs:
            lines = changed.get(paragraph.text)
            if lines is None:
                paragraphs.append(paragraph)
            elif paragraph.kind == BODY:
                paragraphs += (Paragraph(BODY, (line,)) for line in lines)
            else:
                paragraphs.append(replace(paragraph, pieces=(lines[0],)) if lines else paragraph)
                paragraphs += (Paragraph(BODY, (line,)) for line in lines[1:])
        _write(report, old, Draft(tuple(paragraphs)), by)


def cleared_account(note: RecordNote) -> ClearedNews:
    return ClearedNews.of(note, ResidentNames(towns_of(note.township)))


def _write(report: Report, old: Draft, new: Draft, by: Author) -> None:
    if new != old:
        action = UndoableAction(words="照原文写入了正文")
        write_draft(report, report.version, new, by, action, is_verified=True, is_by_hand=True)


def _changed_lines(old: list[str], new: list[str]) -> dict[str, list[str]]:
    """Map each changed old line to the lines that replace it; an insertion joins the line above."""
    changed: dict[str, list[str]] = {}
    for verb, first, last, start, end in SequenceMatcher(None, old, new).get_opcodes():
        if verb == "insert" and first:
            changed[old[first - 1]] = [old[first - 1], *new[start:end]]
        elif verb in {"replace", "delete"}:
            rest = new[start:end]
            for line in old[first : last - 1]:
                changed[line], rest = rest[:1], rest[1:]
            changed[old[last - 1]] = rest
    return changed


def _lines(news: ClearedNews) -> list[str]:
    headline, body = _headline_and_body(news)
    return [headline, *body] if headline else body


def _headline_and_body(news: ClearedNews) -> tuple[str, list[str]]:
    """Return a news item's headline and lines, with its byline but no web clutter or masthead."""
    headline, lines = split_headline(news.text.replace(OMISSION, ""))
    return headline, [
        line for line in lines if "。" in line or is_author_line(line) or not is_furniture(line)
    ]
