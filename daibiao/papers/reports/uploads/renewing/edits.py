"""Apply a batch of edits to a text, and map offsets back to the original."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

UNCHECKED = "【待核】"


@dataclass(frozen=True, kw_only=True)
class TextEdit:
    """A replacement of `start:end` by `text`, which may be the value of `figure` over `per`.

    `is_open` means that it is left for the clerk to fill or confirm, and `why` gives the reason.
    """

    start: int
    end: int
    text: str
    figure: str | None = None
    per: str = ""
    is_open: bool = False
    why: str = ""


@dataclass(frozen=True)
class TextPiece:
    """A stretch of the new text and where it stood in the old one."""

    old_start: int
    old_end: int
    start: int
    end: int
    edit: TextEdit | None = None


@dataclass(frozen=True)
class EditedText:
    text: str
    pieces: tuple[TextPiece, ...]

    def back(self, start: int, end: int) -> tuple[int, int]:
        """Where `start:end` of the new text stood in the old one."""
        return self._old_offset(start, last=False), self._old_offset(max(start, end - 1), last=True)

    def _old_offset(self, place: int, *, last: bool) -> int:
        piece = next((p for p in self.pieces if p.start <= place < p.end), self.pieces[-1])
        if piece.edit is None:
            return min(piece.old_start + place - piece.start + int(last), piece.old_end)
        return piece.old_end if last else piece.old_start


def apply_edits(text: str, edits: Sequence[TextEdit]) -> EditedText:
    """The text with all edits made. Of two that overlap the one that begins first is made."""
    pieces: list[TextPiece] = []
    parts: list[str] = []
    done = length = 0
    for edit in sorted(edits, key=lambda e: (e.start, -e.end)):
        if edit.start < done:
            continue
        for part, end, change in (
            (text[done : edit.start], edit.start, None),
            (edit.text, edit.end, edit),
        ):
            pieces.append(TextPiece(done, end, length, length + len(part), change))
            parts.append(part)
            done, length = end, length + len(part)
    pieces.append(TextPiece(done, len(text), length, length + len(text) - done))
    parts.append(text[done:])
    return EditedText("".join(parts), tuple(pieces))


def mask_edited(text: str, edits: Iterable[TextEdit]) -> str:
    """Return the text with each edited range overwritten by □, keeping offsets."""
    covered = (TextEdit(start=e.start, end=e.end, text="□" * (e.end - e.start)) for e in edits)
    return apply_edits(text, [*covered]).text
