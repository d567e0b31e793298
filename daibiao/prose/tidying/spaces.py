"""Spaces that say nothing: indents, and those that a converter left (接待选民 45 人次).

Others mean something: a blank (缺席 名), the columns of a table, the end of a heading, the number
of a page (都 6 开展了活动).
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.prose.tidying.change import HAN, Change

_SPACE = "[ \xa0]"
_UNIT = (
    "[年月日时点号届次名位人个件条项户起场家天周份期批篇万亿元余多分岁亩米吨斤座所处盏台辆张套本册票]"
    "|[趟轮门堂节种类间只头株棵支道段遍章版]|公[里顷斤]|[平立]方|小时|千米"
)
_SPACED = re.compile(
    rf"(?:(?<=[{HAN}，。；：、（“）”—]){_SPACE})?(?<![\d.])\d+(?:[.,]\d+)*"
    rf"(?:(?P<share>{_SPACE}?[%％](?:{_SPACE}(?=[{HAN}，。；、）]))?)|{_SPACE}(?={_UNIT}))"
)
_BESIDE_A_NUMBER = re.compile(rf"{_SPACE}(?:\d|(?<=[\d%％].))")
_A_SENTENCE = re.compile("[，。；]")
_LAST = re.compile(r"\S{1,2}(?: |$)|[个次件条名]")  # a measure word, and no next column
# before 年 they may be a year that was left out
_INDENT = re.compile(r"^[ \xa0\u3000]++(?![年\n\t]|[^\n]*\t)|\r(?=\n)", re.MULTILINE)
_SPREAD = re.compile(rf" [{HAN}，。；、](?: [{HAN}，。；、]){{7}}")
# far from any other, as the ends of lines are; before a measure word it may be a blank
_FORMER_END = re.compile(
    rf" (?<=\S{{12}} )(?<=[{HAN}，、] )(?=[{HAN}]\S{{11}}|[{HAN}]\S*。$)"
    "(?![名人个件条次项年月日户起场万元届])",
    re.MULTILINE,
)
_FEWEST = 5


def spread(text: str) -> Iterator[Change]:
    """A line that was stretched to the edge of its page: 代 表 们 认 真."""
    begins = {text.rfind("\n", 0, match.start()) + 1 for match in _SPREAD.finditer(text)}
    for begin in begins:
        line = text[begin:].partition("\n")[0]
        if _A_SENTENCE.search(line):
            gaps = re.finditer(r"(?<=\S) (?=\S)", line)
            yield from (Change(begin + gap.start(), begin + gap.end()) for gap in gaps)


def former_ends(text: str) -> list[Change]:
    """What is left of the line ends of a page; a few may be meant."""
    found = [Change(*match.span()) for match in _FORMER_END.finditer(text)]
    return found if len(found) >= _FEWEST else []


def indents(text: str) -> Iterator[Change]:
    return (Change(*match.span()) for match in _INDENT.finditer(text))


def needless(text: str) -> Iterator[Change]:
    """Those around a number whose measure word stands apart from it."""
    at = 0
    for line in text.split("\n") if _BESIDE_A_NUMBER.search(text) else ():
        if "\t" not in line and _BESIDE_A_NUMBER.search(line):
            yield from _of_a_line(line, at)
        at += len(line) + 1


def _of_a_line(line: str, at: int) -> Iterator[Change]:
    """Without a sentence it may be a row, whose numbers count no next word: 3 人大代表培训."""
    is_running = bool(_A_SENTENCE.search(line))
    for match in _SPACED.finditer(line):
        is_a_count = not match["share"] and match.start() and _LAST.match(line, match.end())
        if is_running or is_a_count or line.startswith(("年", "月", "日", "届"), match.end()):
            for space in re.finditer(_SPACE, match[0]):
                yield Change(at + match.start() + space.start(), at + match.start() + space.end())
