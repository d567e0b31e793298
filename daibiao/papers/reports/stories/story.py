"""The `Story` class: a record's situation, problem, action and result, as quotable texts.

The `situation` of an opinion or a suggestion is its whole sentence, as the clerk worded it.
"""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace

from daibiao.lib.lazy_regex import lazy_re

# The column of `RecordNote` for each part.
COLUMNS = {
    "situation": "situation",
    "problem": "problems",
    "action": "proposals",
    "result": "outcome",
}
WHOLE = "situation"
UNSEEN = "?"  # in `RecordNote.verdicts`: the words were imported, and nobody has read them
_IN_PERSON = lazy_re("[我您你]")


@dataclass(frozen=True)
class Story:
    """A record's situation, problem, action and result, as texts that a paper may quote.

    `parts` holds the non-empty texts; nobody has confirmed those in `proposed`. A result that
    `is_answer` is what the unit said, not what it did, and is written as a quotation. A problem
    that `is_quotation` is in the speaker's own words; the clerk's get no quotation marks.
    """

    parts: Mapping[str, str] = field(default_factory=dict)
    proposed: frozenset[str] = frozenset()
    is_answer: bool = False
    is_quotation: bool = False

    def __getitem__(self, part: str) -> str:
        if part not in COLUMNS:
            raise KeyError(part)
        return self.parts.get(part, "")

    @property
    def confirmed(self) -> Story:
        return self.without(self.proposed)

    def with_whole(self, sentence: str) -> Story:
        """Return a copy whose ready-made sentence (`situation`) is replaced; "" removes it."""
        story = self.without({WHOLE})
        return replace(story, parts={**story.parts, WHOLE: sentence}) if sentence else story

    def without(self, parts: Collection[str]) -> Story:
        kept = {part: text for part, text in self.parts.items() if part not in parts}
        return replace(self, parts=kept, proposed=self.proposed.difference(parts))


def speaks_in_person(text: str) -> bool:
    """Whether a text says "I" or "you" (我, 你, 您), which would mislead if read in a speech."""
    return _IN_PERSON.search(text) is not None
