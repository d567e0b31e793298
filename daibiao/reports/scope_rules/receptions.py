"""Opinions mentioned beside reception days: those raised there, or the whole year's."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.prose.claims.scope import Time
from daibiao.reports.matching.antecedents import TOTAL_HINTS
from daibiao.reports.matching.reasons import Evidence, Reason
from daibiao.reports.matching.result import Binding
from daibiao.reports.scope_rules.position import NumberInPlace

OPINIONS = "opinions.received"
AT_RECEPTION = "opinions.at_reception"
_DAYS = "reception.days"
_VISITORS = "reception.visitors"
_RECEIVERS = "reception.deputies"
_RECEPTION_FILTER = "@channel=reception"
_DAY = re.compile("接待日")
_YEAR = re.compile("全年|今年|一年|本年|累计")
_DURING = re.compile("(?<![和及与、])(?<!走访)接待(?:过程)?[中时]")
_ON_THE_SPOT = re.compile("现场|当场|当面")
RECEPTION_OR_YEAR = Evidence(
    Reason.NARROWED_EARLIER, "前面说的是接待日，没有说清是接待日收集的还是全年的"
)


def resolve_reception_opinions(place: NumberInPlace) -> Binding | None:
    """Opinions as those heard at receptions, or asked about: 29名代表轮流值班，听到意见117条."""
    binding, before, code = place.binding, place.previous, place.binding.figure or ""
    clause = place.lead.rpartition("；")[2]
    last_words = re.split("[，：]", clause)[-1]
    if code.endswith(_RECEPTION_FILTER) and "接待" not in last_words and "其中" not in last_words:
        # 接待日收集意见110条，当场答复52条: of those, or of the year's
        return _reject(binding, code, code.removesuffix(_RECEPTION_FILTER))
    if code == OPINIONS and _DURING.search(last_words):
        return replace(binding, figure=AT_RECEPTION, alternatives=(OPINIONS,))
    if code.partition("@")[0] != OPINIONS or before is None:
        return None
    is_part = before.claim is not None and before.claim.scope.time is Time.PART
    base = (before.figure or "").partition("@")[0]
    if base == _RECEIVERS or (is_part and base == _DAYS):
        return _reject(binding, AT_RECEPTION, OPINIONS)
    hints = binding.claim.hints if binding.claim else frozenset[str]()
    is_whole = "@" in code or bool(hints & TOTAL_HINTS)
    is_of_them = not _YEAR.search(clause) or _ON_THE_SPOT.search(last_words)
    is_there = _DAY.search(clause) or (base == _VISITORS and is_of_them)
    if is_whole or not is_there:
        return None
    # 开展接待日62场，接待群众357人次，收集意见267条: asked where the two differ
    return replace(binding, second_reading=AT_RECEPTION, alternatives=(AT_RECEPTION,))


def _reject(binding: Binding, *codes: str) -> Binding:
    return binding.rejected(RECEPTION_OR_YEAR, alternatives=codes)
