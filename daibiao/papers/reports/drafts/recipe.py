"""The settings from which a paragraph was generated, kept so that it can be generated again."""

from enum import IntEnum, StrEnum
from typing import Any, Self

from pydantic import BaseModel, ConfigDict, Field

MAX_SUBJECTS = 40


class ParagraphLength(IntEnum):
    SHORT = 0
    USUAL = 1
    LONG = 2
    FULL = 3  # only single paragraphs are made this long


class Readership(StrEnum):
    """A paragraph's audience, which decides what it includes; the file copy has everything."""

    FILE = "file"
    HALL = "hall"
    COUNTY = "county"


class ParagraphRecipe(BaseModel):
    """The settings for generating one paragraph, validated because the editor sends them back.

    A *slot* names one sentence pattern, and for an example also its record. `written` pairs each
    slot with the fingerprint of its sentence: a sentence with another fingerprint is the clerk's
    own. `pinned` slots are written at any length; `skipped` examples are chosen last. `highlights`
    are the subjects with their own heading in the paper, whose content is not repeated here.
    """

    model_config = ConfigDict(frozen=True)

    subjects: tuple[str, ...] = Field(max_length=MAX_SUBJECTS)
    length: ParagraphLength = ParagraphLength.USUAL
    wording: int = 0
    written: tuple[tuple[str, str], ...] = ()
    pinned: tuple[str, ...] = ()
    skipped: tuple[str, ...] = ()
    has_lead: bool = True  # not where the clerk's own opening stands
    is_embedded: bool = False  # in the office's own text, whose 一是 and 二是 are not ours
    topics: tuple[tuple[str, str], ...] = ()  # a subject, and what its cases must be about
    is_proposal: bool = False
    continues: bool = False  # a later part of a paragraph that was too long to read aloud
    reader: Readership = Readership.FILE
    highlights: tuple[str, ...] = Field(default=(), max_length=MAX_SUBJECTS)

    @property
    def slots(self) -> list[str]:
        return [slot for slot, _ in self.written]

    def changed(self, **changes: object) -> Self:
        return self.model_copy(update=changes)

    def as_json(self) -> dict[str, Any]:
        return self.model_dump(mode="json", exclude_defaults=True)
