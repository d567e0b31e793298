"""Mask the possible names in a paper for the public, until the clerk decides to show them.

Names are guessed and decided on as in a news item (`facts/cleared_news.py`). The residents whom the
records name are left to `Reader.clear`.
"""

from collections.abc import Collection
from dataclasses import replace
from functools import cached_property

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.name_finder import NameFinder, replace_spans
from daibiao.office.entries.hidden_names import remember_answers
from daibiao.papers.reports.facts.cleared_news import (
    MAX_WORD_LENGTH,
    ClearedNews,
    NewsPassage,
)
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.writing.sheet.doubts import DoubtfulWord, context_of
from daibiao.text.prose.segmentation import SENTENCE


class PublicText(ClearedNews):
    """Masks possible names throughout a text for the public. Raises TaggerUnavailable when read."""

    def __init__(self, text: str, residents: ResidentNames) -> None:
        # Line breaks would be closed up, and a name would run into the next paragraph.
        super().__init__(text.replace("\n", "。"), residents)

    def _name(self, name: str, doubt: str) -> NewsPassage:
        """Return a name with whether to mask it; the town's choice to show it beats a guess."""
        passage = super()._name(name, doubt)
        if name in self._residents.people.shown_words and not passage.is_resident:
            return replace(passage, is_held=False, is_answered=True)
        return passage

    @cached_property
    def _finder(self) -> NameFinder:
        held = (name.text for name in self.names if name.is_held)
        return NameFinder(held, self._public, allow_spaces=True)

    @property
    def held_names(self) -> set[str]:
        """The masked names as they are written, with any spaces."""
        return {self.original[start:end] for start, end in self._finder.spans(self.original)}

    def star(self, text: str) -> str:
        """Return any part of the paper with only the first character of each masked name."""
        spans = self._finder.spans(text)
        return replace_spans(text, spans, lambda name: name[0].ljust(len(name), "*"))

    @cached_property
    def words(self) -> list[DoubtfulWord]:
        """The possible names that the clerk may unmask or has unmasked; never a resident's."""
        sentences = SENTENCE.findall(self.original)
        return [
            DoubtfulWord(
                name.text, *context_of(name.text, sentences), name.is_held, name.is_answered
            )
            for name in self.names
            if not name.is_resident and len(name.text) <= MAX_WORD_LENGTH
        ]

    def store_answers(
        self, *, town: Township, listed: Collection[str], masked: Collection[str], by: Author
    ) -> None:
        """Save for the town each of the `listed` words whose mask changed. Raises NotAllowed.

        An unchanged checkbox is not saved, or every false guess would become a known name.
        """
        answers = {
            word.text: not word.is_masked
            for word in self.words
            if word.text in listed and word.is_masked != (word.text in masked)
        }
        if answers:
            remember_answers(town=town, answers=answers, by=by)
