"""Every pattern reads as a sentence whichever of its facts are missing."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations

from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.facts.patterns import parse, placeholders
from daibiao.papers.reports.facts.rendering import Filled, PatternRenderer
from daibiao.papers.reports.writing.sentences.catalogue import subjects

FACT = "□"
BROKEN = re.compile(
    f"[，、；：。][，、；：。]|^[，、；：。等]|[^。！]$|{FACT}%[^，；。的]|[，、；：]等|的的|了了"
)
NOT_SENTENCES = {"occasion", "speaker"}


@dataclass
class Blanks(PatternRenderer):
    """Fills each placeholder with one sign, except the `unknown` ones."""

    unknown: frozenset[str] = frozenset()

    def in_office_words(self, pattern: str) -> str:
        return pattern

    def placeholder(self, name: str) -> Filled:
        if name in self.unknown:
            return None
        return [] if name[0] in "?!" else ["等"] if name == "等" else [Chip("a.b", FACT)]


def readings(pattern: str) -> Iterator[str]:
    """Yield the pattern with up to three facts missing, and with up to three known.

    Without 等, a list stands as one of a single item does.
    """
    names = {name for name in placeholders(parse(pattern)) if not name.startswith("$")}
    for size in range(4):
        for some in map(frozenset, combinations(sorted(names), size)):
            for unknown in (some, frozenset(names - some)):
                pieces = Blanks(None, unknown=unknown).render(pattern)
                if any(isinstance(piece, Chip) for piece in pieces):
                    yield plain_text(pieces)


def test_no_missing_part_breaks_a_sentence() -> None:
    patterns = {
        wording
        for key, subject in subjects().items()
        for sentence in subject.sentences.values()
        for wording in sentence.all_wordings
        if key not in NOT_SENTENCES
    }
    broken = {p: text for p in patterns for text in readings(p) if BROKEN.search(text)}
    assert broken == {}


def test_two_stops_that_meet_become_the_heavier_one() -> None:
    renderer = Blanks(None, unknown=frozenset({"b"}))
    assert plain_text(renderer.render("占{a}%；[有{b}件][，另有{c}件]，。")) == "占□%；另有□件。"
