"""Papers counted by their topics: 乡村道路21件、农业生产18件、教育医疗9件.

A row of three and more with one measure word says how many suggestions there were about each;
the roads themselves are not counted.
"""

from __future__ import annotations

import re

_MEASURES = "件条项份篇起宗桩例"
_BEFORE_IT = re.compile(
    rf"(?:[\u4e00-\u9fff]{{2,8}}\d{{1,4}}(?P<unit>[{_MEASURES}])(?:[，（(]占[^，；、。]{{1,12}})?[、，；和])+"
    r"[\u4e00-\u9fff]{2,8}$"
)
_BEHIND_IT = re.compile(
    rf"(?:(?:[，（(]占[^，；、。]{{1,12}})?[、，；和][\u4e00-\u9fff]{{2,8}}\d{{1,4}}(?P<unit>[{_MEASURES}]))+"
)
_NUMBER = re.compile(r"\d{1,4}$")
_REACH, _OTHERS = 60, 2


def is_a_topic(text: str, end: int) -> bool:
    """Whether the quantity that ends here stands in such a row."""
    unit = text[end - 1]
    if unit not in _MEASURES:
        return False
    before = _BEFORE_IT.search(_NUMBER.sub("", text[max(0, end - _REACH) : end - 1]))
    behind = _BEHIND_IT.match(text, end)
    rows = [match[0] for match in (before, behind) if match and match["unit"] == unit]
    return sum(len(re.findall(rf"\d{unit}", row)) for row in rows) >= _OTHERS
