"""Find near misses of government office names: 县应急处理局, 镇退役军人服务所."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import zip_longest

from daibiao.lib.lazy_regex import lazy_re
from daibiao.proofreading.words import column

# The shortest possible office name after a place name.
_OFFICE = lazy_re(
    "(?<=[县市区镇乡])(?![县区镇乡村])(?P<name>[\u4e00-\u9fff]{3,12}?(?:局|委员会|委会|[法察]院|中心|服务[站所]|执[法行]队|武装部))"
    "(?![长所站队])"
)
_MIN_NAME_LENGTH = 5


def find_misspelt_offices(text: str) -> Iterator[tuple[int, int, str]]:
    """Yield (start, end, correct name) for each near miss."""
    for match in _OFFICE.finditer(text):
        if correct := _nearest_office(match["name"]):
            yield *match.span("name"), correct


@cache
def _nearest_office(typed: str) -> str:
    """Return the only similar office name, or "" if there is none or `typed` is correct."""
    names = column("offices")
    if len(typed) < _MIN_NAME_LENGTH or typed in names:
        return ""
    sizes = range(max(_MIN_NAME_LENGTH, len(typed) - 1), len(typed) + 2)
    near = [name for name in names if len(name) in sizes and _is_near(typed, name)]
    return near[0] if len(near) == 1 else ""


def _is_near(typed: str, name: str) -> bool:
    """Return whether they differ in one character, or in order only."""
    if sorted(typed) == sorted(name):
        return True
    prefix = _common_prefix_length(typed, name)
    suffix = min(
        _common_prefix_length(typed[::-1], name[::-1]), min(len(typed), len(name)) - prefix
    )
    differing = max(len(typed), len(name)) - prefix - suffix
    return differing == 1


def _common_prefix_length(one: str, other: str) -> int:
    pairs = enumerate(zip_longest(one, other))
    return next((at for at, (a, b) in pairs if a != b), len(one))
