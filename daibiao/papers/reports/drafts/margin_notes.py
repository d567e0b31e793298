"""Notes beside a draft's text: comments from a Word file, and the sources of written sentences.

They are stored with the paragraphs but never travel through the editor, which could lose them. A
comment is dismissed like any finding, under its `identity`.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from hashlib import sha256
from typing import Any

from daibiao.papers.reports.drafts.draft import Piece


class NoteKind(StrEnum):
    COMMENT = "comment"
    OWN = "own"  # a sentence that a person or a model wrote
    ORIGINAL = "original"  # a sentence that left the text; what replaces it takes over its facts


@dataclass(frozen=True)
class MarginNote:
    """A note on a paragraph: a Word comment, a written sentence's sources, or a removed sentence.

    `text` is the comment, and `pieces` are the removed sentence. `facts` are the keys of the totals
    and records that a sentence rests on, each with the digest that its writer saw, if known. They
    are None for a comment, and for a removed sentence that no person or model wrote. `model` names
    the model that drafted the sentence; `is_edited` means that a person changed it since.
    """

    kind: str
    identity: str
    paragraph: int
    text: str
    facts: tuple[tuple[str, str], ...] | None = None
    model: str = ""
    is_edited: bool = False
    pieces: tuple[Piece, ...] = ()

    @property
    def is_by_person(self) -> bool:
        return self.is_edited or not self.model

    def as_json(self) -> dict[str, Any]:
        """Return the note as JSON for its paragraph's node, without `pieces` and `paragraph`."""
        facts = None if self.facts is None else [[*pair] for pair in self.facts]
        fields = vars(self) | {"facts": facts, "paragraph": None, "pieces": None}
        return {name: value for name, value in fields.items() if value is not None}


def identity_of(*parts: str) -> str:
    return sha256("\x1f".join(parts).encode()).hexdigest()[:32]


def read_note(stored: Mapping[str, Any], paragraph: int) -> MarginNote:
    """Return the note that `as_json` stored on this paragraph."""
    fields = {**stored, "paragraph": paragraph}
    if fields.get("facts") is not None:
        fields["facts"] = tuple((key, digest) for key, digest in fields["facts"])
    return MarginNote(**fields)
