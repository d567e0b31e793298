"""Ignore kinds that are named only as examples and filter nothing: 化解邻里、赡养等纠纷36起."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.figure_words import FILTER_KINDS
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.lexicon.vocabulary import words_of

_CLAUSE_ENDS = "，。；：\n"
_WORDS = r"[^，。；：\n\d]"
_AND_OTHERS = re.compile(rf"{_WORDS}*?等(?![待候级于])")
# what says outright that there are others beside them
_AMONG_OTHERS = lazy_re(
    rf"{_WORDS}*?(?:[及和与或]者?其[他它]|为主(?![要线题])|在内)|{_WORDS}*?（(?:含|包括|主要|多[为是]){_WORDS}*）"
)
_AND = lazy_re("、|..[和及]..")
_A_DIGIT = lazy_re(r"\d")


def without_examples(text: str, claim: Claim) -> Claim:
    """Remove the kinds that are only examples from the claim.

    Several examples stand for the whole. A single one, or examples within a part, leave the claim
    unexplained.
    """
    examples = _find_examples(text, claim.slot.start, claim.slot.end)
    if examples is None:
        return claim
    claimed_kinds = FILTER_KINDS & (claim.meanings | claim.later_meanings)
    kinds = claimed_kinds & {word.meaning for word in words_of(text, *examples.span())}
    kinds -= {word.meaning for word in words_of(text, examples.end(), claim.slot.start)}
    if not kinds or kinds != claimed_kinds:
        return claim  # 惠农政策、果树管理等实用技术培训 has a kind of its own
    is_alone = examples.re is _AND_OTHERS and not _AND.search(examples[0])
    is_alone &= examples.end() != claim.slot.start  # 农技站等3个站所 says how many there are
    if claim.is_part or is_alone:
        return replace(
            claim, unknown_words=(*claim.unknown_words, "等" if examples[0][-1] == "等" else "其他")
        )
    return replace(
        claim, meanings=claim.meanings - kinds, later_meanings=claim.later_meanings - kinds
    )


def _find_examples(text: str, start: int, end: int) -> re.Match[str] | None:
    """Find a list of examples between the previous number and this one, or right after it."""
    begin = max(text.rfind(mark, 0, start) for mark in _CLAUSE_ENDS) + 1
    begin = max([begin, *(digit.end() for digit in _A_DIGIT.finditer(text, begin, start))])
    before = _AMONG_OTHERS.match(text, begin, start) or _AND_OTHERS.match(text, begin, start)
    if before and "、" not in text[before.end() : start]:
        return before
    return None if text.startswith("、", end) else _AND_OTHERS.match(text, end)
