"""Round live numbers (chips) for a speech, and keep that rounding when they are recounted."""

from collections import defaultdict
from dataclasses import replace
from decimal import Decimal

from daibiao.lib.numerals import to_number
from daibiao.lib.round_numbers import QUANTITY, is_rounded, is_true_form, round_for_speech
from daibiao.papers.reports.drafts.draft import Chip, Draft, Paragraph, Piece
from daibiao.papers.reports.values import format_number


def spoken(chip: Chip) -> Chip:
    """Return the live number rounded for a speech (298 as 近300), or else unchanged.

    Only whole numbers from 100 are rounded. The caller decides whether the number is a count.
    """
    is_whole = chip.is_number and chip.text.isdecimal() and not chip.per
    return replace(chip, text=round_for_speech(int(chip.text))) if is_whole else chip


def says_truly(words: str, exact: Chip) -> bool:
    """Whether `words` equal the exact value's text or round its number correctly: 近300 for 298."""
    return words == exact.text or (exact.is_number and is_true_form(words, Decimal(exact.text)))


def following(old: Chip, text: str) -> Chip:
    """Return the live value with a new `text`, rounded again if the old text was rounded."""
    new = replace(old, text=text)
    return spoken(new) if is_rounded(old.text) else new


def with_forms_of(old: Paragraph, new: Paragraph) -> Paragraph:
    """Return the regenerated paragraph, keeping the rounding that its numbers had in `old`."""
    earlier: dict[str, list[Chip]] = defaultdict(list)
    for piece in old.pieces:
        if isinstance(piece, Chip) and piece.is_quantity:
            earlier[piece.code].append(piece)

    def keep_form(piece: Piece) -> Piece:
        if not isinstance(piece, Chip) or not earlier[piece.code]:
            return piece
        was = earlier[piece.code].pop(0)
        are_rounded = is_rounded(was.text) and is_rounded(piece.text)
        is_same = are_rounded or says_truly(was.text, piece) or says_truly(piece.text, was)
        return was if is_same and was.per == piece.per else piece

    return replace(new, pieces=tuple(map(keep_form, new.pieces)))


def with_bare_numbers(draft: Draft) -> Draft:
    """Return the draft with rounded live numbers as plain digits (近300 as 300), for updating."""

    def bare(piece: Piece) -> Piece:
        if not isinstance(piece, Chip) or piece.is_number or piece.cites_record:
            return piece
        match = QUANTITY.fullmatch(piece.text)
        number = to_number(match["number"]) if match else None
        return piece if number is None else replace(piece, text=format_number(Decimal(str(number))))

    return Draft(tuple(replace(p, pieces=tuple(map(bare, p.pieces))) for p in draft.paragraphs))
