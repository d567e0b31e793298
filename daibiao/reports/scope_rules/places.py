"""Numbers in a paragraph that begins with one place: 荷塘村代表之家挂牌。……接待83人次."""

from __future__ import annotations

import re

from daibiao.reports.matching.reasons import Evidence, Reason
from daibiao.reports.matching.result import Binding
from daibiao.reports.scope_rules.position import NumberInPlace

_A_HOME = "(?:人大)?(?:代表之家|代表联络站|联络站)"
_OPENING = re.compile(
    r"\s*(?:[（(]?[一二三四五六七八九十\d]{1,2}[、．.）)是])?"
    rf"(?P<place>(?:(?![我本])[^\W\d各全每个的在进建好级镇乡和与]{{2,3}}(?:村|社区)|[镇乡]?中心){_A_HOME})(?![、和与及等])"
)
# the paragraph has turned to the town, or to another place
_SCOPE_CHANGE = re.compile(
    "[全我本][镇乡]|[镇乡]人大|主席团|各(?:个|村|站|代表|家)|其[他余]|像这样|缩影|之一|[这那]样的|所有|\\d个(?:村级)?"
    + _A_HOME
)
# counted of the town alone, whichever home was spoken of
_OF_THE_TOWN = (
    "homes.",
    "villages.",
    "suggestions.",
    "sessions.",
    "presidium.",
    "special_reports.",
)
_MAX_LOOKBACK = 300


def reject_after_opening_place(place: NumberInPlace) -> Binding | None:
    text, binding = place.text, place.binding
    if "@" in (binding.figure or "") or place.base.startswith(_OF_THE_TOWN):
        return None
    at = binding.slot.start
    line = text.rfind("\n", 0, at) + 1
    opening = _OPENING.match(text, line, at) if at - line < _MAX_LOOKBACK else None
    opening = opening or _OPENING.match(text, place.sentence, at)
    if opening is None or _SCOPE_CHANGE.search(text, opening.end(), at):
        return None
    return place.reject(
        Evidence(
            Reason.NARROWED_EARLIER, f"这一段说的是{opening['place']}，没有说清是不是只数那里的"
        )
    )
