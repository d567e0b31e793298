"""W110 专名颠倒或错字：“三促三抓”应为“三抓三促”。"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import combinations

from daibiao.lib.lazy_regex import lazy_re
from daibiao.proofreading.language.lexicon import confusables_of
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.words import column, lines

_QUOTED = lazy_re("“(?P<said>[^“”\\n]{3,14})”")
# every office coins its own
_OF_ANY_NUMBER = lazy_re(".位一体|.下基层|.五普法|(?:要我|我要).+|感党恩、听党话、跟党走")
SHORTEST = 4
_PART = 2
_LONG = 12
_HAN = lazy_re("[\u4e00-\u9fff]{2}")
_WORD = lazy_re("[\u4e00-\u9fff]{2}")


def check(page: Page) -> Iterator[Hit]:
    own: dict[str, str] = {}
    for match in _QUOTED.finditer(page.text):
        quote = match["said"]
        if _OF_ANY_NUMBER.fullmatch(quote):
            continue
        # the text itself calls a thing by one name
        meant = _meant(quote) or own.setdefault("".join(sorted(quote)), quote)
        if meant != quote and len(quote) >= SHORTEST:
            yield Hit.replacing(*match.span("said"), {"quote": quote, "right": meant}, meant)
    yield from _said_otherwise(page.text)


def _said_otherwise(text: str) -> Iterator[Hit]:
    """牢记初心、不忘使命: two parts have changed places; 有机结合: the last word is another."""
    for wrong, right in _exchanged():
        at = text.find(wrong)
        if at >= 0:
            yield Hit.replacing(
                at, at + len(wrong), {"quote": wrong, "right": right}, right, Level.HINT
            )
    for phrase in lines("watchwords"):
        begins, ends = phrase[:-_PART], phrase[-_PART:]
        at = text.find(begins) if len(phrase) >= _LONG else -1
        told = text[at + len(begins) : at + len(phrase)]
        if at >= 0 and told != ends and len(told) == _PART and _HAN.fullmatch(told):
            start = at + len(begins)
            yield Hit.replacing(start, start + _PART, {"quote": told, "right": ends}, ends)


@cache
def _exchanged() -> tuple[tuple[str, str], ...]:
    """Each phrase with two of its words, of two characters each, in each other's place."""
    found: dict[str, str] = {}
    for phrase in lines("watchwords"):
        parts = [m.start() for m in _WORD.finditer(phrase)]
        for first, second in combinations(parts, 2):
            one, other = phrase[first : first + _PART], phrase[second : second + _PART]
            told = phrase[:first] + other + phrase[first + _PART : second] + one
            found.setdefault(told + phrase[second + _PART :], phrase)
    known = {*lines("watchwords")}
    return tuple((wrong, right) for wrong, right in found.items() if wrong not in known)


@cache
def _meant(said: str) -> str | None:
    """The known name that has the same characters in another order, or one that sounds alike."""
    names = column("slogans")
    if said in names:
        return said
    alike = (name for name in names if len(name) == len(said))
    slogans = [name for name in alike if sorted(name) == sorted(said) or _is_one_off(said, name)]
    return slogans[0] if len(slogans) == 1 else None


def _is_one_off(said: str, name: str) -> bool:
    if len(name) < SHORTEST:
        return False
    off = [(a, b) for a, b in zip(said, name, strict=True) if a != b]
    return len(off) == 1 and (off[0][0] in confusables_of(off[0][1]) or _is_a_number(*off[0]))


def _is_a_number(*characters: str) -> bool:
    return all(character in "一二两三四五六七八九十双" for character in characters)


RULE = Rule(
    code="W110",
    kind="wrong_name",
    name="专名颠倒或错字",
    level=Level.WARNING,
    message="“{quote}”应为“{right}”",
    why="行动、教育、机制的名称一字不能颠倒。",
    authority="有关文件的规范名称；同一篇里前后一致",
    check=check,
    bad=(
        "以“三促三抓”行动为契机。",
        "严格落实“三会二课”制度。",
        "开展“双联双帮”活动。深化“双帮双联”成果。",
    ),
    good=("以“三抓三促”行动为契机，落实“三会一课”。", "开展“五个一”活动，推行“三定”工作法。"),
)
