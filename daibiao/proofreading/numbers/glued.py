"""Two round numbers with nothing between them, where a rule or a habit is told: 控制在8001000字.

What is counted may be any number; what is asked for, or usual, is a round one or a range.
"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.searching.when_used import when_used

_ASKED_FOR = when_used(
    r"(?:控制在|保持在|一般|通常|应当?|须|需要?|原则上|每[次场期天名位人年月季个]|大约|约)"
    r"(?:(?!共|累计|合计|总|达|已|了|平均|实际)[^，。；\d]){0,10}(?P<digits>[1-9]\d{2,7})(?P<unit>公里|分钟|[字户人名天件条米])(?!次)"
)
_TIMES, _SMALL = 2.5, 12


def glued_ranges(text: str) -> Iterator[tuple[int, int, str]]:
    """Where each stands, and the range that it was."""
    for match in _ASKED_FOR.finditer(text):
        digits = match["digits"]
        ends = ((digits[:cut], digits[cut:]) for cut in range(1, len(digits)))
        low, high = next((pair for pair in ends if _are_ends(*pair)), ("", ""))
        if low:
            yield match.start("digits"), match.end(), f"{low}—{high}{match['unit']}"


def _are_ends(low: str, high: str) -> bool:
    is_round = all(int(end) <= _SMALL or int(end) % 5 == 0 for end in (low, high))
    return is_round and high[0] != "0" and int(low) < int(high) <= _TIMES * int(low)
