"""Find the words that surround the clerk's answer in a speech, to show them beside the input."""

from dataclasses import dataclass

from daibiao.papers.reports.drafts.recipe import Readership
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import StatedFact
from daibiao.papers.reports.writing.sentences.catalogue import subjects

_STAND_IN = "〓〓"


@dataclass(frozen=True)
class AnswerFrame:
    before: str
    after: str


def answer_frames(scope: ReportScope, codes: list[str]) -> dict[str, AnswerFrame]:
    """Map each yearly question's code to the text before and after its reply in a speech."""
    facts, frames = ReportFacts(scope), {}
    answers = dict(facts.stated)
    for number, code in enumerate(codes, 1):
        # Each stand-in has a key of its own, under which its words are cached.
        stand_in = StatedFact(pk=-number, code=code, value=_STAND_IN)
        facts.stated = answers | {code: stand_in}
        for wording in _wordings_with(code):
            before, found, after = plain_text(PatternRenderer(facts).render(wording)).partition(
                _STAND_IN
            )
            if found:
                frames[code] = AnswerFrame(before, after)
                break
    return frames


def _wordings_with(code: str) -> list[str]:
    patterns = [
        pattern for subject in subjects().values() for pattern in subject.sentences.values()
    ]
    return [
        wording
        for pattern in patterns
        for wording in (*(pattern.spoken or ()), *pattern.wordings)
        if Readership.HALL in pattern.readers and f" {code}}}" in wording
    ]
