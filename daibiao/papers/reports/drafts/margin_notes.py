"""Notes beside a draft's text: comments from a Word file, and the facts of written sentences.

They are stored with the paragraphs but never travel through the editor, which could lose them.
A comment is settled like any finding, under its `identity`.
"""

from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass
from enum import StrEnum
from hashlib import sha256
from typing import Any


class NoteKind(StrEnum):
    COMMENT = "comment"
    OWN = "own"  # a sentence that a person or a model wrote
    ORIGINAL = "original"  # a sentence that left the text; what replaces it takes over its facts


@dataclass(frozen=True)
class MarginNote:
    """`text` is the comment, or an original with its chips as tokens.

    `facts` are the keys of a sentence's facts, each with the digest that its writer saw, if one is
    known. They are None in a comment, and in an original that was nobody's own.
    `model` names the model that drafted the sentence; it `is_edited` if a person changed it since.
    """

    kind: str
    identity: str
    paragraph: int
    text: str
    facts: tuple[tuple[str, str], ...] | None = None
    model: str = ""
    is_edited: bool = False

    @property
    def is_by_person(self) -> bool:
        return self.is_edited or not self.model


def identity_of(*parts: str) -> str:
    return sha256("\x1f".join(parts).encode()).hexdigest()[:32]


def stored_notes(paragraphs: Iterable[dict[str, Any]]) -> list[MarginNote]:
    """Return the notes in a report's stored paragraphs."""
    return [
        _read_note(note | {"paragraph": index})
        for index, paragraph in enumerate(paragraphs)
        for note in paragraph.get("margin", ())
    ]


def _read_note(fields: dict[str, Any]) -> MarginNote:
    if fields.get("facts") is not None:
        fields["facts"] = tuple((key, digest) for key, digest in fields["facts"])
    return MarginNote(**fields)


def with_notes(
    paragraphs: Sequence[dict[str, Any]], notes: Iterable[MarginNote]
) -> list[dict[str, Any]]:
    """Return the stored paragraphs with the notes added."""
    noted = [dict(paragraph) for paragraph in paragraphs]
    for note in notes:
        fields = {name: value for name, value in asdict(note).items() if value is not None}
        paragraph = noted[fields.pop("paragraph")]
        if note.facts is not None:
            fields["facts"] = [[*pair] for pair in note.facts]
        paragraph["margin"] = [*paragraph.get("margin", ()), fields]
    return noted
