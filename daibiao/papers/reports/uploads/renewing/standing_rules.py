"""Recognise numbers in standing rules, which do not change: 每组设组长1名, 每季度至少活动1次.

They count nothing that was done, so nobody is asked about them.
"""

import re

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.quantities.slots import Slot

_POST = "副?组长"
_POSTS = lazy_re(rf"每个?(?:代表)?小?组各?设{_POST}(?:\d名、{_POST})?$")
_HOW_OFTEN = lazy_re(
    r"每(?:个?月|个?季度|半年|年|周)[^，。；\d]{0,6}(?:至少|不少于|不得少于)[^，。；\d]{0,10}$"
)
# 做到了每月至少1次 says what was done
_DONE = lazy_re("[了均都有]|实际|平均|做到|达到|坚持|全年|今年")
_MAX_LOOKBACK = 40


def is_standing_rule(text: str, slot: Slot) -> bool:
    before = re.split("[，。；\n]", text[max(0, slot.start - _MAX_LOOKBACK) : slot.start])[-1]
    match = _POSTS.search(before) or (slot.unit == "次" and _HOW_OFTEN.search(before))
    return bool(match) and not slot.is_placeholder and not _DONE.search(before)
