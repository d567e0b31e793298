"""Parts whose whole was told in the sentence before: 收到意见36条。其中…，其余10条."""

from __future__ import annotations

from collections.abc import Sequence

from daibiao.proofreading.numbers.totals import A_DIGIT, FEW, added
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import Quantity, one_kind
from daibiao.proofreading.parts.spans import Span
from daibiao.proofreading.searching.when_used import when_used

_SORTED = when_used(
    r"按[\u4e00-\u9fff]{2,6}(?:来?分|划分|归类)，|从[\u4e00-\u9fff]{2,6}看，|这些[\u4e00-\u9fff]{2,4}中，(?=[\u4e00-\u9fff]{2,4}类)"
)
_OF_THEM = when_used("其中，?")
_CLOSES = when_used("其余|剩余|余下")
_OVERLAP = when_used("女|党员|少数民族|学历|一线|基层|岁|重点|连任|等|兼")
_REACH = 24
_OF_OLD = when_used("去年|上年|同期")


def whole_that_differs(page: Page, sentence: Span, parts: Sequence[Quantity]) -> Quantity | None:
    """The last number before the sentence, where the parts must make it and nearly do."""
    if len(parts) < FEW:
        return None
    before = page.quantities_in(max(0, sentence.start - _REACH), sentence.start)
    if not before or "\n" in page.text[before[-1].end : sentence.start]:
        return None
    whole = before[-1]
    if any(q.value == added(parts) for q in before) and _OF_OLD.search(whole.noun):
        return None  # 43件，比去年的50件下降14%。从内容上看，…
    are_alike = all(q.is_exact and one_kind(q.unit, whole.unit) for q in (whole, *parts))
    if not are_alike or _OVERLAP.search(sentence.text) or not _leave_nothing(sentence, parts):
        return None
    sums = {added(parts[:size]) for size in range(2, len(parts) + 1)}
    is_near = abs(added(parts) - whole.value) <= whole.value * A_DIGIT
    return whole if is_near and whole.value not in sums else None


def _leave_nothing(sentence: Span, parts: Sequence[Quantity]) -> bool:
    """They are sorted by one measure, end with the rest, or are marks."""
    if not _OF_THEM.match(sentence.text):
        return bool(_SORTED.match(sentence.text))
    return bool(_CLOSES.search(parts[-1].noun)) or parts[0].unit == "分"
