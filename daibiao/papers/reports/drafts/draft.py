"""The data model of a draft: paragraphs of text and chips (live values linked to the records).

A chip is one counted number, or one list of names or days, and is never cut. Pictures, footnote
references and the signs of merged cells stand between the words and have no length.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import accumulate
from typing import ClassVar

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.lib.round_numbers import QUANTITY
from daibiao.papers.reports.drafts.recipe import ParagraphRecipe
from daibiao.text.documents.parsed_document import Origin

# A code may carry filters: opinions.received@village=清水村
_SINGLE_CODE = r"[a-z0-9_]+(?:\.[a-z0-9_]+)+(?:@[a-z0-9_]+=[^\s【】#/@=]++)*"
CODE = rf"{_SINGLE_CODE}(?:\+{_SINGLE_CODE})*"  # a sum of figures
_NUMBER = lazy_re(r"\d+(?:\.\d+)?")
MARKS = lazy_re(r"【(?:去年的事，请核|待核)】")
_BREAKS = lazy_re(r"[\t\n\r\u2028\u2029]+")
_CONTROL = lazy_re(r"[\x00-\x08\x0b-\x1f\x7f\u200b\u2028\u2029\ufeff\ufffe\uffff\ud800-\udfff]")
PICTURE_KEY_CHARS = 16  # a digest prefix, unique within one report
RECORD_PREFIX = "record."
BODY = "body"
NOTE = "note"
MARGIN = "margin"
ROWS = frozenset({"row", "bar"})
KINDS = {
    "title": "标题",
    "subtitle": "副标题、署名",
    "addressee": "主送机关",
    "heading1": "一级标题　一、",
    "heading2": "二级标题（一）",
    "heading3": "三级标题　1.",
    "heading4": "四级标题（1）",
    BODY: "正文",
    NOTE: "脚注",
    "row": "表格的一行",
    "bar": "图的一行",
    "attachment": "附件说明",
    "issuer": "落款单位",
    "issued_on": "成文日期",
    "postscript": "附注",
    "annex": "附件序号（另起一页）",
    "annex_title": "附件标题",
    "corner": "左上角标注",
    "mark": "发文机关标志",
    "number": "发文字号",
    "imprint": "版记",
    MARGIN: "原文件的页眉页脚",
}


class CutsAChip(Refused):
    """The edit would split a linked value, or span two paragraphs."""

    def __init__(self) -> None:
        super().__init__("这一处跨着台账数字或者跨着两段，不能一次改好，请到正文里改。")


@dataclass(frozen=True)
class Chip:
    """A live value in the text, tied to the statistic or record `code`; shown in `per` (万, 亿)."""

    code: str
    text: str
    per: str = ""

    @property
    def cites_record(self) -> bool:
        """Whether the value quotes one record (`facts/citations.py`) rather than a statistic."""
        return self.code.startswith(RECORD_PREFIX)

    @property
    def is_number(self) -> bool:
        return _NUMBER.fullmatch(self.text) is not None

    @property
    def is_quantity(self) -> bool:
        """Whether the text is a number, even if rounded or in words: 298, 近300, 两."""
        return QUANTITY.fullmatch(self.text) is not None


@dataclass(frozen=True)
class DraftInset:
    """An element of a paragraph that has no text: a picture, a footnote reference or a cell merge.

    A picture has a `key` and a `width` in mm. With `joins`, the element merges its empty cell with
    the neighbour to the "left" or "up". With neither, it is a footnote reference.
    """

    key: str = ""
    width: int = 0
    joins: str = ""
    text: ClassVar[str] = ""


Piece = str | Chip | DraftInset


def chip(code: str, text: str, per: str = "") -> Chip:
    """Build a live value (chip), with a space for each line break or tab in its text."""
    return Chip(code, _CONTROL.sub("", _BREAKS.sub(" ", text)).strip(), per)


def chip_and_unit(code: str, number_and_unit: str) -> tuple[Piece, ...]:
    """Split a number with its unit (14场次) into a live value (chip) and plain text.

    For 2.5万元 the chip also records the 万.
    """
    match = _NUMBER.match(number_and_unit)
    if not match:
        return (number_and_unit,)
    unit = number_and_unit[match.end() :]
    return merge_text([chip(code, match[0], unit[0] if unit[:1] in {"万", "亿"} else ""), unit])


def without_controls(text: str) -> str:
    """Return the text without the characters that no paper can show."""
    return _CONTROL.sub("", text)


def piece_text(piece: Piece) -> str:
    return piece if isinstance(piece, str) else piece.text


@dataclass(frozen=True)
class Paragraph:
    """One paragraph or table row of a draft; a generated one has its settings in `recipe`.

    `origin` is its position in the Word or Excel file that it was read from. A cell is found by its
    row's origin and its column.
    """

    kind: str
    pieces: tuple[Piece, ...]
    recipe: ParagraphRecipe | None = None
    origin: Origin | None = field(default=None, compare=False)

    @cached_property
    def text(self) -> str:
        return "".join(piece_text(piece) for piece in self.pieces)

    @property
    def pictures(self) -> list[str]:
        """The keys of the paragraph's pictures."""
        return [piece.key for piece in self.pieces if isinstance(piece, DraftInset) and piece.key]

    @property
    def is_pictured(self) -> bool:
        """Whether the paragraph holds only pictures and review marks."""
        return bool(self.pictures) and not MARKS.sub("", self.text).strip()

    @property
    def level(self) -> int | None:
        """The level of a heading, 1 to 4; None for other paragraphs."""
        return int(self.kind[-1]) if self.kind.startswith("heading") else None


@dataclass(frozen=True)
class PlacedChip:
    """A live value (chip) with its offsets in the draft's text."""

    chip: Chip
    start: int
    end: int
    paragraph: int


@dataclass(frozen=True)
class Draft:
    """A paper's text as paragraphs. Offsets index `text`, which joins them with newlines."""

    paragraphs: tuple[Paragraph, ...]

    @cached_property
    def text(self) -> str:
        return "\n".join(paragraph.text for paragraph in self.paragraphs)

    @cached_property
    def starts(self) -> tuple[int, ...]:
        lengths = (len(paragraph.text) + 1 for paragraph in self.paragraphs)
        return tuple(accumulate(lengths, initial=0))[:-1]

    @cached_property
    def chips(self) -> tuple[PlacedChip, ...]:
        return tuple(self._locate_chips())

    def _locate_chips(self) -> Iterator[PlacedChip]:
        for number, paragraph in enumerate(self.paragraphs):
            at = self.starts[number]
            for piece in paragraph.pieces:
                start, at = at, at + len(piece_text(piece))
                if isinstance(piece, Chip):
                    yield PlacedChip(piece, start, at, number)

    @property
    def pictures(self) -> frozenset[str]:
        return frozenset(key for paragraph in self.paragraphs for key in paragraph.pictures)

    @cached_property
    def insets(self) -> tuple[tuple[int, DraftInset], ...]:
        """Each picture, footnote reference and cell merge, with its offset in the text."""
        insets: list[tuple[int, DraftInset]] = []
        for at, paragraph in zip(self.starts, self.paragraphs, strict=True):
            for piece in paragraph.pieces:
                if isinstance(piece, DraftInset):
                    insets.append((at, piece))
                at += len(piece_text(piece))  # noqa: PLW2901
        return tuple(insets)

    @cached_property
    def title(self) -> str:
        return "".join(p.text for p in self.paragraphs if p.kind == "title")

    def paragraph_at(self, place: int) -> int:
        return max(0, bisect_right(self.starts, place) - 1)

    def chip_at(self, start: int, end: int) -> PlacedChip | None:
        return next(
            (p for p in self._chips_near(start, end) if (p.start, p.end) == (start, end)), None
        )

    def chips_over(self, start: int, end: int) -> list[PlacedChip]:
        """Return the live values (chips) that overlap or contain the range."""
        return [p for p in self._chips_near(start, end) if p.start < end and start < p.end]

    def _chips_near(self, start: int, end: int) -> tuple[PlacedChip, ...]:
        first = bisect_left(self.chips, start, key=lambda placed: placed.end)
        return self.chips[first : bisect_right(self.chips, end, key=lambda placed: placed.start)]

    def changed(self, start: int, end: int, pieces: Sequence[Piece]) -> Draft:
        """Return a copy with a range replaced by `pieces`. Raises CutsAChip.

        Pictures and footnotes in the range stay, and an emptied paragraph is dropped.
        """
        number = self.paragraph_at(start)
        paragraph, at = self.paragraphs[number], self.starts[number]
        if not at <= start <= end <= at + len(paragraph.text):
            raise CutsAChip
        before, inside, after = split_pieces(paragraph.pieces, start - at, end - at)
        insets = [piece for piece in inside if isinstance(piece, DraftInset)]
        return self._replace_pieces(number, [*before, *pieces, *insets, *after])

    def without(self, start: int, end: int) -> Draft:
        """Delete a range together with its pictures and footnotes."""
        number = self.paragraph_at(start)
        at, pieces = self.starts[number], self.paragraphs[number].pieces
        before, _, after = split_pieces(pieces, start - at, end - at)
        while before and isinstance(before[-1], DraftInset) and before[-1].key:
            before.pop()
        while after and isinstance(after[0], DraftInset):
            after.pop(0)
        shortened = self._replace_pieces(number, [*before, *after])
        marks = [piece for piece in pieces if piece == DraftInset()]
        first = sum(piece == DraftInset() for piece in before)
        removed_notes = range(first, len(marks) - sum(piece == DraftInset() for piece in after))
        first_note = number + 1 + len(shortened.paragraphs) - len(self.paragraphs)
        remaining = (
            paragraph
            for n, paragraph in enumerate(shortened.paragraphs)
            if paragraph.kind != NOTE or n - first_note not in removed_notes
        )
        return Draft(tuple(remaining))

    def _replace_pieces(self, number: int, pieces: Iterable[Piece]) -> Draft:
        """Return a copy with new content in paragraph `number`, which is dropped if empty."""
        paragraph = replace(self.paragraphs[number], pieces=merge_text(pieces))
        replacement = (paragraph,) if paragraph.text.strip() or paragraph.pictures else ()
        return Draft((*self.paragraphs[:number], *replacement, *self.paragraphs[number + 1 :]))

    def with_words(self, text: str) -> Draft:
        """Return a copy that reads as the equally long `text`, keeping live values and pictures."""
        paragraphs = []
        for start, paragraph in zip(self.starts, self.paragraphs, strict=True):
            pieces: list[Piece] = []
            end = start
            for piece in paragraph.pieces:
                words = text[end : end + len(piece_text(piece))]
                end += len(words)
                if isinstance(piece, DraftInset):
                    pieces.append(piece)
                else:
                    pieces.append(words if isinstance(piece, str) else replace(piece, text=words))
            paragraphs.append(replace(paragraph, pieces=tuple(pieces)))
        return Draft(tuple(paragraphs))

    def without_chips(self) -> Draft:
        """Return a copy in which each live value (chip) is plain text."""

        def plain(paragraph: Paragraph) -> Paragraph:
            pieces = (one.text if isinstance(one, Chip) else one for one in paragraph.pieces)
            return replace(paragraph, pieces=merge_text(pieces))

        return Draft(tuple(map(plain, self.paragraphs))) if self.chips else self

    def spliced(self, start: int, end: int, paragraphs: Iterable[Paragraph]) -> Draft:
        """Return the draft with the paragraphs from `start` up to `end` replaced."""
        return Draft((*self.paragraphs[:start], *paragraphs, *self.paragraphs[end:]))

    def chips_in(self, start: int, end: int) -> tuple[Chip, ...]:
        near = self._chips_near(start, end)
        return tuple(p.chip for p in near if start <= p.start and p.end <= end)


def split_pieces(pieces: Sequence[Piece], start: int, end: int) -> tuple[list[Piece], ...]:
    """Split a paragraph's content into what is before, inside and after a range.

    Raises CutsAChip if an end of the range lies inside a live value.
    """
    parts: tuple[list[Piece], ...] = ([], [], [])
    at = 0
    for piece in pieces:
        first, at = at, at + len(piece_text(piece))
        if isinstance(piece, Chip):
            if first < start < at or first < end < at:
                raise CutsAChip
            parts[0 if at <= start else 1 if at <= end else 2].append(piece)
            continue
        if isinstance(piece, DraftInset):
            parts[0 if at <= start else 1 if at < end else 2].append(piece)
            continue
        low, high = max(0, start - first), max(0, end - first)
        for part, text in zip(parts, (piece[:low], piece[low:high], piece[high:]), strict=True):
            part.extend([text] if text else [])
    return parts


def merge_text(pieces: Iterable[Piece]) -> tuple[Piece, ...]:
    """Join adjacent strings and drop empty ones."""
    merged: list[Piece] = []
    for piece in pieces:
        if isinstance(piece, str) and merged and isinstance(merged[-1], str):
            merged[-1] += piece
        elif piece != "":
            merged.append(piece)
    return tuple(merged)
