"""Find the redaction signs (某某) that a chat model has copied from its request into a paper.

The program does not restore the masked words: they may name a road, or somebody in need.
"""

from collections.abc import Iterable, Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import Fact, ProblemCause, ProblemLevel, SentenceProblem

_MASK = lazy_re(r"\w?某某|（略）|（号码）")


def mask_problems(sentence: str, facts: Iterable[Fact]) -> Iterator[SentenceProblem]:
    """Yield an error for each redaction sign (某某, （略）) in a sentence that no source has."""
    originals = "\n".join(fact.source or fact.text for fact in facts)
    for mask in _MASK.finditer(sentence):
        if mask[0] not in originals:
            message = f"“{mask[0]}”是发出时遮去的字，请改回原来的名称，或者改成“一位村民”等说法"
            yield SentenceProblem(ProblemLevel.ERROR, ProblemCause.RESIDENT, message, *mask.span())
