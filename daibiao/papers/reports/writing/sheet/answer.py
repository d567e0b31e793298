"""Build a complete paper from a chat model's first reply, adding what the model does not write."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import takewhile

from daibiao.lib.excerpts import excerpt
from daibiao.papers.reports.drafts.draft import BODY, ROWS, Draft, Paragraph
from daibiao.papers.reports.drafts.margin_notes import MarginNote, NoteKind
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.writing.outlines.composer import table_start
from daibiao.papers.reports.writing.sheet.chat_remarks import LineVoice
from daibiao.papers.reports.writing.sheet.entries import FactSheetEntry
from daibiao.papers.reports.writing.sheet.incoming import (
    FOOT_KINDS,
    HEAD_KINDS,
    IncomingLine,
    UnusableAnswer,
    cited_facts,
    doubt_about_ending,
    parse_lines,
)

MIN_UNMARKED_CHARS = 100  # a shorter reply is a refusal or a question
MAX_QUOTE_CHARS = 30


@dataclass(frozen=True)
class AnsweredPaper:
    """A paper built from a chat model's reply, with a note of the facts each sentence cites.

    `left_out` are the lines in which the model addressed its user. `remarks` warn of a doubtful
    ending, and of lines that were kept although they may be such chatter.
    """

    draft: Draft
    notes: list[MarginNote]
    left_out: tuple[str, ...] = ()
    remarks: tuple[str, ...] = ()


def read_answer(
    answer: str, entries: Mapping[int, FactSheetEntry], offline: Draft, book: FactBook, model: str
) -> AnsweredPaper:
    """Build a whole paper from a chat model's reply. Raises UnusableAnswer.

    The `offline` draft gives what a model does not write: masthead, photographs, signature and the
    attached table, and the title if the reply has none.
    """
    parsed = parse_lines(answer)
    lines = [line for line in parsed if line.voice is not LineVoice.CHAT]
    require_paper(lines)
    if omitted := next((line for line in lines if line.voice is LineVoice.OMISSION), None):
        raise UnusableAnswer(f"答复里写着“{omitted.text}”，不是全文。请让大模型把全文写出来。")
    numbers = (number for line in lines for cited in line.cited for number in cited)
    book.load(entries[number].key for number in numbers if number in entries)
    ours = {p.text: p for p in offline.paragraphs if p.kind in HEAD_KINDS}
    is_signed = any(paragraph.kind in FOOT_KINDS for paragraph in offline.paragraphs)
    written: list[Paragraph] = []
    cited = {}
    for line in lines:
        if line.text in ours:
            written.append(ours[line.text])
        elif not (is_signed and line.kind in FOOT_KINDS):
            cited[len(written)] = line.cited
            written.append(Paragraph(line.kind, (line.text,)))
    before, after = _frame(offline, {paragraph.kind for paragraph in written})
    table = offline.paragraphs[table_start(offline) :]
    draft = Draft((*before, *written, *after, *table))
    placed = {len(before) + index: own for index, own in cited.items()}
    left_out = tuple(line.text for line in parsed if line.voice is LineVoice.CHAT)
    notes = [*citation_notes(draft, placed, entries, model)]
    return AnsweredPaper(draft, notes, left_out, tuple(filter(None, _remarks(lines))))


def _remarks(lines: Sequence[IncomingLine]) -> Iterator[str]:
    for line in lines:
        if line.voice is LineVoice.DOUBTFUL:
            yield f"“{excerpt(line.text, MAX_QUOTE_CHARS)}”已写入，请看是不是大模型对您说的话"
    yield doubt_about_ending(lines)


def require_paper(lines: Sequence[IncomingLine]) -> None:
    """Raise UnusableAnswer if a chat model's reply is so short that it cannot be a paper."""
    is_short = sum(len(line.text) for line in lines) < MIN_UNMARKED_CHARS
    if is_short and not any(line.has_mark or line.kind in FOOT_KINDS for line in lines):
        raise UnusableAnswer("答复太短，不像一份文稿，正文没有改动。请让大模型重新写一次。")


def citation_notes(
    draft: Draft,
    cited: Mapping[int, Sequence[Sequence[int]]],
    entries: Mapping[int, FactSheetEntry],
    model: str,
) -> Iterator[MarginNote]:
    """Yield, for each sentence of the paragraphs in `cited`, a note of the facts that it cites.

    `cited` maps a paragraph's index to the fact numbers of each of its sentences.
    """
    remaining = {index: iter(numbers) for index, numbers in cited.items()}
    for sentence in sentences_of(draft):
        if sentence.paragraph in remaining:
            facts = cited_facts(next(remaining[sentence.paragraph], ()), entries)
            yield MarginNote(
                NoteKind.OWN, sentence.identity, sentence.paragraph, "", facts=facts, model=model
            )


def _frame(offline: Draft, kinds: set[str]) -> tuple[list[Paragraph], list[Paragraph]]:
    """Return the offline draft's paragraphs to put before and after the chat model's text."""
    paragraphs = offline.paragraphs[: table_start(offline)]
    head = [*takewhile(lambda p: p.kind != BODY and not p.level, paragraphs)]
    before = [p for p in head if p.kind not in HEAD_KINDS]
    if "title" not in kinds:
        before += [p for p in head if p.kind in HEAD_KINDS - kinds]
    pictured = [n for n, paragraph in enumerate(paragraphs) if paragraph.pictures]
    photos = [p for n in pictured for p in paragraphs[n : n + 2] if p.kind in {BODY, *ROWS}]
    foot = [p for p in paragraphs if p.kind in FOOT_KINDS]
    return before, [*photos, *foot]
