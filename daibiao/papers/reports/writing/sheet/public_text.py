"""Mask the doubtful names of a paper for the public, until the clerk clears them.

The guesses and her answers are those of a news item (`cleared_news.py`). The residents of the
records are left to `Reader.clear`.
"""

from collections.abc import Collection
from dataclasses import replace
from functools import cached_property

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.name_finder import NameFinder, replace_spans
from daibiao.office.entries.hidden_names import remember_answers
from daibiao.papers.reports.writing.facts.privacy import ResidentNames
from daibiao.papers.reports.writing.sheet.cleared_news import (
    MAX_WORD_LENGTH,
    ClearedNews,
    NewsPassage,
)
from daibiao.papers.reports.writing.sheet.doubts import DoubtfulWord, context_of
from daibiao.text.prose.segmentation import SENTENCE


class PublicText(ClearedNews):
    """A name that is recognised once is masked throughout. Raises TaggerUnavailable when read."""

    def __init__(self, text: str, residents: ResidentNames) -> None:
        # Line breaks would be closed up, and a name would run into the next paragraph.
        super().__init__(text.replace("\n", "。"), residents)

    def _name(self, name: str, doubt: str) -> NewsPassage:
        """A paper has no corrections of its own, so the town's answer settles any unsure guess."""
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
        """The words that the clerk may clear, or has cleared. A resident's name is not one."""
        sentences = SENTENCE.findall(self.original)
        return [
            DoubtfulWord(one.text, *context_of(one.text, sentences), one.is_held, one.is_answered)
            for one in self.names
            if not one.is_resident and len(one.text) <= MAX_WORD_LENGTH
        ]

    def store_answers(
        self, *, town: Township, listed: Collection[str], masked: Collection[str], by: Author
    ) -> None:
        """Store for the town the changed ticks of the `listed` words. Raises NotAllowed.

        A tick that was merely left is no answer, or every false guess would become a known name.
        """
        answers = {
            word.text: not word.is_masked
            for word in self.words
            if word.text in listed and word.is_masked != (word.text in masked)
        }
        if answers:
            remember_answers(town=town, answers=answers, by=by)
