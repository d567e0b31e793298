"""Find the sentence of a news item that most likely says what came of its event."""

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.news.own_news import as_result, may_be_copied, tells_of_plans
from daibiao.news.proposal import Proposal
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.text.prose.quantities.amounts import find_amounts

MAX_LENGTH = 80
_DONE = lazy_re(
    "已|完[工成]|建成|竣工|投用|通车|产生了|通过了|解决了|化解|当场|共计?(?:帮助|发放|收集)"
)
# What somebody said, wants or proposes has not happened.
_ONLY_SAID = lazy_re("(?:们|会议|他|她)(?:还|一致)?(?:建议|要求|希望|认为)|表示|强调|说[，：]")
_AS_OF_WRITING = lazy_re("^(?:截至)?目前，?")
_UNITS_OF_ATTENDANCE = frozenset({"", "名", "位", "人", "天", "年", "次", "号", "届"})


def find_result(proposal: Proposal, facts: ReportFacts) -> str:
    """Return the likeliest sentence, whole, or "" if none tells of work done or of a quantity.

    It is only an offer. One that may expose a resident is never returned.
    """
    sentences = [text for text in proposal.source.sentences if text != proposal.found.sentence]
    for sentence in sorted(filter(_score, reversed(sentences)), key=_score, reverse=True):
        try:
            result = as_result(_AS_OF_WRITING.sub("", sentence))
        except Refused:
            continue
        if not tells_of_plans(result) and may_be_copied(result, facts):
            return result
    return ""


def _score(sentence: str) -> int:
    """Return 2 for a word of completion plus 1 for a quantity, or 0 for an unfit sentence."""
    if len(sentence) > MAX_LENGTH or _ONLY_SAID.search(sentence):
        return 0
    units = {amount.unit for amount in find_amounts(sentence)}
    return 2 * bool(_DONE.search(sentence)) + bool(units - _UNITS_OF_ATTENDANCE)
