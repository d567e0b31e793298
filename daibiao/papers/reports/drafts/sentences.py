"""Split a draft into sentences without cutting a live value (chip), and give each a stable key."""

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property, lru_cache
from hashlib import sha256

from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.papers.reports.drafts.draft import MARKS, Chip, Draft, Piece, merge_text, piece_text
from daibiao.papers.reports.drafts.list_rows import is_as_listed

Pieces = tuple[Piece, ...]
FINGERPRINT_LENGTH = 10
MAX_SENTENCE_CHARS = 1000
_SENTENCE_END = re.compile("([。！？]+[”’」]?)")
_ITEM = re.compile(f"(?:^|[：；])[{ONE_TO_TEN}]是")


def split_sentences(pieces: Iterable[Piece]) -> list[Pieces]:
    """Split a paragraph's content into sentences, each with its full stop; nothing is lost."""
    sentences: list[list[Piece]] = [[]]
    for piece in pieces:
        parts = _SENTENCE_END.split(piece) if isinstance(piece, str) else [piece]
        for number, part in enumerate(parts):
            sentences[-1].append(part)
            if number % 2:
                sentences.append([])
    return [sentence for sentence in map(merge_text, sentences) if sentence]


def plain_text(pieces: Iterable[Piece]) -> str:
    return "".join(map(piece_text, pieces))


def opens_item(sentence: Pieces) -> bool:
    """Whether the sentence begins an enumerated item: 一是, 二是 (firstly, secondly) and so on."""
    return bool(_ITEM.search(plain_text(sentence)))


def chips_of(pieces: Iterable[Piece]) -> list[Chip]:
    return [piece for piece in pieces if isinstance(piece, Chip)]


def fingerprint(sentence: Pieces) -> str:
    """Return a digest of a sentence's wording; recounting its live values does not change it."""
    parts = map(_hashed_form, sentence)
    return sha256("\x1f".join(parts).encode()).hexdigest()[:FINGERPRINT_LENGTH]


def _hashed_form(piece: Piece) -> str:
    """Return the text that stands for one element of a sentence in its fingerprint.

    Stored notes and generation settings name sentences by fingerprint, so this must never change.
    """
    if isinstance(piece, str):
        return piece
    if isinstance(piece, Chip):
        return piece.code
    if piece.joins:
        return "【并左#】" if piece.joins == "left" else "【并上#】"
    return f"【图片#{piece.key}/{piece.width}】" if piece.key else "【注#】"


def written_spans(draft: Draft) -> tuple[tuple[int, int], ...]:
    """Return the spans of the generated sentences and list rows that nobody has edited."""
    # This is asked once for each chip, and a list has thousands: too often to compare drafts.
    if "written_spans" not in vars(draft):
        vars(draft)["written_spans"] = _find_written_spans(draft)
    spans: tuple[tuple[int, int], ...] = vars(draft)["written_spans"]
    return spans


@lru_cache(maxsize=8)
def _find_written_spans(draft: Draft) -> tuple[tuple[int, int], ...]:
    spans = []
    for paragraph, start in zip(draft.paragraphs, draft.starts, strict=True):
        marks = {mark for _, mark in paragraph.recipe.written} if paragraph.recipe else set()
        end = start
        if is_as_listed(paragraph):
            spans.append((start, start + len(paragraph.text)))
        if not marks:
            continue
        for sentence in split_sentences(paragraph.pieces):
            begin, end = end, end + len(plain_text(sentence))
            if fingerprint(sentence) in marks:
                spans.append((begin, end))
    return tuple(spans)


@dataclass(frozen=True)
class DraftSentence:
    """A sentence or table row of a draft; `is_written` means generated and not edited.

    `repeat` counts the sentences before it that have the same words.
    """

    pieces: Pieces
    paragraph: int
    start: int = 0
    end: int = 0
    is_written: bool = False
    repeat: int = 0

    @cached_property
    def text(self) -> str:
        return plain_text(self.pieces)

    @cached_property
    def fingerprint(self) -> str:
        return fingerprint(self.pieces)

    @property
    def identity(self) -> str:
        """A key that is unique in the draft; recounting its live values does not change it."""
        return f"{self.fingerprint}-{self.repeat}" if self.repeat else self.fingerprint

    @property
    def chips(self) -> list[Chip]:
        return chips_of(self.pieces)


@lru_cache(maxsize=8)
def sentences_of(draft: Draft) -> tuple[DraftSentence, ...]:
    """Return the draft's sentences in order, without review marks and pictures."""
    written = set(written_spans(draft))
    seen: Counter[str] = Counter()
    sentences = []
    for index, paragraph in enumerate(draft.paragraphs):
        end = draft.starts[index]
        for pieces in split_sentences(paragraph.pieces):
            start, end = end, end + len(plain_text(pieces))
            words = _without_marks(pieces)
            if plain_text(words).strip():
                mark, is_written = fingerprint(words), (start, end) in written
                sentences.append(DraftSentence(words, index, start, end, is_written, seen[mark]))
                seen[mark] += 1
    return tuple(sentences)


def _without_marks(pieces: Pieces) -> Pieces:
    words = (piece for piece in pieces if isinstance(piece, str | Chip))
    return merge_text(MARKS.sub("", piece) if isinstance(piece, str) else piece for piece in words)


def is_generated(draft: Draft, start: int, end: int) -> bool:
    """Whether the stretch lies in sentences that were written from the records and not changed."""
    spans = written_spans(draft)
    index = bisect_right(spans, start, key=lambda span: span[0])
    return any(end <= last for _, last in spans[max(0, index - 2) : index])
