"""Find the names of single congress sessions in a text: 四次会议, 十八届人大七次会议."""

import re
from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.prose.lexicon.times import SESSION

_N = "[一二三四五六七八九十]{1,3}"
_NAMED = lazy_re(
    rf"{SESSION}|{_N}届(?:人大)?第?{_N}次(?:会议|人代会)|(?<![开了行共的两一二三四五六七八九十])第?(?!一次){_N}次(?:会议|人代会)"
)
# 五次、六次会议 are two; a presidium numbers its meetings too
_NOT_ALONE = lazy_re(r"(?:次(?:会议)?(?:【待核】)?[、和与及]|主席团|[市县区省国])$")
# the session only tells since when, or who decided
_AS_A_TIME = lazy_re(
    "(?:【待核】)?(?:以来|[之以]?[后前]|闭[会幕]|结束|召开以来|精神|确定|[、和与及])"
)
_ORDINAL = lazy_re(rf"({_N}|[0-9]{{1,2}})(?=[届次])")
_MAX_LOOKBACK = 12


def find_session_names(text: str, start: int, end: int) -> Iterator[re.Match[str]]:
    """Yield each name of one of the town's sessions, unless it is only a point in time."""
    for named in _NAMED.finditer(text, start, end):
        listed = _NOT_ALONE.search(text[max(0, named.start() - _MAX_LOOKBACK) : named.start()])
        is_ours = not listed or (named[0][0] in "镇乡" and listed[0] in "市县区省国")
        if is_ours and not (named["earlier"] or _AS_A_TIME.match(text, named.end())):
            yield named


def sessions_named_in(text: str) -> list[str]:
    return [named[0] for named in find_session_names(text, 0, len(text))]


def is_same_session(words: str, title: str) -> bool:
    """Whether a session's short name (七次会议) has the same ordinals as the end of `title`."""
    numbers, own = ([*map(to_number, _ORDINAL.findall(one))] for one in (words, title))
    return bool(numbers) and own[-len(numbers) :] == numbers
