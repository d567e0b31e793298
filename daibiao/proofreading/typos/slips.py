"""Names and fixed phrases with one slip: a character wrong, missing, too much, or two exchanged."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import cache, partial
from itertools import compress, count
from operator import add

from daibiao.lib.numerals import NUMERAL
from daibiao.proofreading.language.lexicon import confusables_of
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Check, Hit
from daibiao.proofreading.words import rows
from daibiao.prose.segmentation import rarity

_ANCHOR = 3
# 政府作工作报告, 践行好全过程人民民主, 群众反映最强烈的: put between its words, they spoil nothing
_PUT_BETWEEN = frozenset("作做了好着过最较等地不之性")
# 在市人大常委会的指导下, 向本选区选民
_IN_EACH_OTHERS_PLACE = (frozenset("省市州县区旗镇乡村"), frozenset("原本该"))
# phrases by three characters, and whether those are their last
Ends = Mapping[str, list[tuple[str, bool]]]
_SAID = "公文固定提法"  # the source of what is no name: a slip in it is a wrong character like any
# 第二十一次 is another number, 中国特色的 another phrase, and a mark may stand in quotes
_MAY_STAND = frozenset(NUMERAL) | frozenset(
    "的、，。”“』『《》（）\n 和与及从在对向由把将共均都已还再也各能所"
)


def one_slip(name: str, *, of_names: bool) -> Check:
    """A check for the names of `words/<name>.tsv`, or for its other phrases, with one slip."""

    ends = partial(_by_ends, name, of_names=of_names)

    def check(page: Page) -> Iterator[Hit]:
        text, sources = page.text, _sources(name)
        taken: set[int] = set()
        threes = map(add, map(add, text, text[1:]), text[2:])
        for start, size, phrase in _slips(
            text, compress(count(), map(ends().__contains__, threes)), ends()
        ):
            told = text[start : start + size]
            # 人大常委会副主任 is a name, too
            is_new = told not in sources and taken.isdisjoint(range(start, start + size))
            # 大会各项议程: what seems to lack a character begins in the word before
            is_new &= not (size < len(phrase) and text[max(start - 1, 0) : start + 1] in rarity())
            # 产城融合发展: a lone first character may end the word before it
            is_new &= told != phrase[0] + phrase[2:] or not _follows_a_fragment(page, start)
            if is_new and not _is_inside(text, start, told, sources):
                taken.update(range(start, start + size))
                says = {"quote": told, "right": phrase, "reason": sources[phrase]}
                yield Hit.replacing(start, start + size, says, phrase)

    return check


@cache
def _sources(name: str) -> Mapping[str, str]:
    return {row[0]: row[1] for row in rows(name)}


def _is_inside(text: str, start: int, told: str, names: Mapping[str, str]) -> bool:
    """农村综合服务中心 stands rightly at the end of 农业农村综合服务中心."""
    return any(
        text.startswith(name, start - name.index(told)) for name in names if told in name != told
    )


def _slips(text: str, places: Iterable[int], ends: Ends) -> Iterator[tuple[int, int, str]]:
    """Start, size and phrase; `places` are where one of the ends stands."""
    backwards = text[::-1]
    for at, phrase, is_reversed in _near(text, places, ends):
        whole, begin = (backwards, len(text) - at) if is_reversed else (text, at)
        meant = phrase[::-1] if is_reversed else phrase
        # after one slip it goes on to its end, or to that of a title
        near = whole[begin + _ANCHOR : begin + len(meant) + 1]
        may_end = meant[-1] in near or "》" in near or "《" in near
        if may_end and (size := _length_told(whole, begin, meant)):
            yield at - size if is_reversed else at, size, phrase


def _near(text: str, places: Iterable[int], ends: Ends) -> Iterator[tuple[int, str, bool]]:
    """Where a phrase begins, or ends, as it should."""
    for at in places:
        for phrase, is_reversed in ends[text[at : at + _ANCHOR]]:
            if is_reversed:
                if not text.endswith(phrase, 0, at + _ANCHOR):
                    yield at + _ANCHOR, phrase, True
            elif not text.startswith(phrase, at):
                yield at, phrase, False


@cache
def _by_ends(name: str, *, of_names: bool) -> Ends:
    """The phrases by their first and by their last characters, the longest first."""
    index: dict[str, list[tuple[str, bool]]] = defaultdict(list)
    phrases = [phrase for phrase, source in _sources(name).items() if (source != _SAID) == of_names]
    for phrase in sorted(phrases, key=len, reverse=True):
        index[phrase[:_ANCHOR]].append((phrase, False))
        index[phrase[-_ANCHOR:]].append((phrase, True))
    return dict(index)


def _length_told(text: str, at: int, phrase: str) -> int:
    """How long the phrase with its slip is in the text; 0 where it is no slip.

    由人民代表大会表决 lacks nothing: 表 begins another word.
    """
    same = 0
    while same < len(phrase) and text.startswith(phrase[same], at + same):
        same += 1
    rest, told = phrase[same:], at + same
    is_titled = len(rest) == 1 and text[told + 1 : told + 2] in {"》", "《"}
    if is_titled and text[told] in confusables_of(rest):
        return len(phrase)
    if len(rest) <= 1 or text[told : told + 1] in _MAY_STAND or rest[0] in _MAY_STAND:
        return 0
    slips = ((1, rest[1:]), (0, rest[1:]), (1, rest), (2, rest[2:]))
    for number, (skipped, follows) in enumerate(slips):
        is_swap = number == len(slips) - 1
        if is_swap and text[told : told + 2] != rest[1::-1]:
            continue
        is_between = follows == rest and _may_stand_between(text, told)
        if is_between or (not number and _is_another_word(text, told, rest[0])):
            continue
        begins_another = len(follows) == 1 and text[told : told + 2] in rarity()
        if follows and text.startswith(follows, told + skipped) and not begins_another:
            return same + skipped + len(follows)
    return 0


def _may_stand_between(text: str, at: int) -> bool:
    """农村饮用水安全 has no character too many, 农村饮饮水安全 has."""
    sign = text[at : at + 1]
    is_twice = sign in {text[at - 1 : at], text[at + 1 : at + 2]}
    three = text[at - 1 : at + 2]
    is_a_word = three in rarity() or three[::-1] in rarity()
    return not is_twice and (sign in _PUT_BETWEEN or is_a_word)


def _is_another_word(text: str, at: int, right: str) -> bool:
    """推进高质量发展 is no slip for 推动; the text may run backwards."""
    sign = text[at : at + 1]
    if any(sign in signs and right in signs for signs in _IN_EACH_OTHERS_PLACE):
        return True
    pairs = (text[at : at + 2], text[at - 1 : at + 1])
    words = {*pairs, *(pair[::-1] for pair in pairs)}
    return sign not in confusables_of(right) and not rarity().keys().isdisjoint(words)


def _follows_a_fragment(page: Page, start: int) -> bool:
    before = page.text[start - 1 : start]
    return (
        before.isalpha() and before not in _MAY_STAND and page.document.is_word_boundary(start - 1)
    )
