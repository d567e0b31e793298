"""Find the sentences that quote a record's words which nobody has confirmed yet."""

from collections.abc import Collection
from dataclasses import dataclass

from daibiao.papers.reports.drafts.draft import Chip, Draft
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.drafts.sentences import DraftSentence, sentences_of


@dataclass(frozen=True)
class UnseenCase:
    """A sentence that quotes a record's free text (in `chips`) which nobody has confirmed yet."""

    sentence: DraftSentence
    chips: tuple[Chip, ...]

    @property
    def identity(self) -> str:
        """A digest of the sentence, so that a click confirms only the words that were shown."""
        return identity_of(self.sentence.text, *(chip.code for chip in self.chips))


def unseen_cases(draft: Draft, codes: Collection[str]) -> tuple[UnseenCase, ...]:
    """Return the sentences that quote unconfirmed record text, given the `codes` of such quotes."""
    cases = (
        UnseenCase(sentence, tuple(chip for chip in sentence.chips if chip.code in codes))
        for sentence in sentences_of(draft)
    )
    return tuple(case for case in cases if case.chips)
