"""Choose among the tagger's overlapping readings, and settle where each name begins and ends.

A character too many is a word that the clerk corrects; one too few is half a name that leaves.
"""

from collections.abc import Mapping
from itertools import pairwise
from typing import NamedTuple

from daibiao.lib.name_finder import MIN_NAME_LENGTH, Span
from daibiao.lib.surnames import COMMON, DOUBLE, SURNAMES, is_named_like_them, may_be_a_name
from daibiao.text.prose.segmentation import MAX_WORD_LENGTH, UNKNOWN_COST, rarity, segment

# `tools/evaluate/names.py` measures these limits. The second is for words with a name's shape,
# and the third for a further character of a name that is found anyway.
MIN_PROBABILITY = 0.5
MIN_PROBABILITY_WITH_SURNAME = 0.02
MIN_PROBABILITY_OF_EDGE = 0.003
MAX_PROBABILITY_OF_A_THING = 0.1
MAX_PROBABILITY_OF_A_FRAGMENT = 0.2
MAX_USUAL_LENGTH = 3
MAX_EVERYDAY_COST = 9.0
MAX_COMMON_WORD_COST = 10.0
PLACE_ENDINGS = frozenset("寨楼庄湾屯沟坝坪桥塘岗垸亭")
_HOUSEHOLD = frozenset("家户")
# These follow a name far more often than they end one.
_AFTER_A_NAME = frozenset("的了说讲称等在与及是也都就还又已将把被对给从到一两这那老回摄")
# The countryside's words that end in a surname, and that the dictionary lacks.
_RURAL_WORDS = frozenset(
    {"灌渠", "干渠", "支渠", "斗渠", "沟渠", "村路", "助农", "惠农", "兴农", "支农"}
)

Readings = Mapping[Span, float]


class TaggedName(NamedTuple):
    """A possible name. Up to `likely_end` it has no character that was added only for safety."""

    start: int
    end: int
    likely_end: int
    probability: float


def choose_names(sentence: str, readings: Readings) -> list[TaggedName]:
    """Return the names in order, given each stretch's probability of being a person."""
    persons = [span for span in readings if _may_be_a_person(sentence, span, readings[span])]
    trimmed = {span: _without_next_word(sentence, span, readings) for span in persons}
    rests = ((kept[1], span[1]) for span, kept in trimmed.items())
    cut_off = {rest for rest in rests if _cost(sentence[slice(*rest)]) <= MAX_COMMON_WORD_COST}
    persons = [span for span in persons if span not in cut_off or readings[span] >= MIN_PROBABILITY]
    chosen: list[Span] = []
    for start, end in map(trimmed.__getitem__, sorted(persons, key=lambda one: -readings[one])):
        if all(end <= other_start or other_end <= start for other_start, other_end in chosen):
            chosen.append((start, max(last for first, last in trimmed.values() if first == start)))
    starts = {start for start, _ in chosen}
    names: list[TaggedName] = []
    for start, end in sorted(chosen):
        probability = sum(p for (first, last), p in readings.items() if first <= start + 1 < last)
        first, last = start, end
        if end - start == MIN_NAME_LENGTH:
            has_room = not names or names[-1].end < start
            if has_room and _follows_its_surname(sentence, (start, end), readings):
                first -= 1
            elif end not in starts and _may_go_on(sentence, (start, end), readings):
                last += 1
        names.append(TaggedName(first, last, end, probability))
    return names


def _may_be_a_person(sentence: str, span: Span, probability: float) -> bool:
    word = sentence[slice(*span)]
    if len(word) < MIN_NAME_LENGTH or probability < MIN_PROBABILITY_WITH_SURNAME:
        return False
    has_name_shape = is_named_like_them if len(word) <= MAX_USUAL_LENGTH else may_be_a_name
    if not has_name_shape(word):
        return probability >= MIN_PROBABILITY and not _is_everyday(word)  # 镇人大
    if probability >= MIN_PROBABILITY or word[0] in COMMON:
        return True
    if probability < MAX_PROBABILITY_OF_A_FRAGMENT and _is_a_fragment(sentence, span):
        return False
    if probability < MAX_PROBABILITY_OF_A_THING and word[0] not in SURNAMES:
        is_a_place = len(word) == MIN_NAME_LENGTH and word[-1] in PLACE_ENDINGS  # 漫水桥
        if is_a_place or _is_inside_a_word(sentence, span):  # 握手言和
            return False
    # The dictionary has names such as 李强, but a word with a rarer surname is a word: 路灯.
    return word not in rarity()


def _is_a_fragment(sentence: str, span: Span) -> bool:
    """Whether the surname ends a known word, or is rare and precedes one: 修路钱, 助农活动."""
    start, end = span
    if end - start > MIN_NAME_LENGTH:
        return sentence[start] not in SURNAMES and _is_everyday(sentence[start + 1 : end])
    before = sentence[start - 1 : start + 1] if start else ""
    return before in rarity() or before in _RURAL_WORDS


def _is_everyday(word: str) -> bool:
    return _cost(word) <= MAX_EVERYDAY_COST


def _cost(word: str) -> float:
    return rarity().get(word, UNKNOWN_COST)


def _is_inside_a_word(sentence: str, span: Span) -> bool:
    offset = max(0, span[0] - MAX_WORD_LENGTH)
    words = pairwise(segment(sentence[offset : span[1] + MAX_WORD_LENGTH])[1])
    return any(offset + first <= span[0] and span[1] <= offset + last for first, last in words)


def _without_next_word(sentence: str, span: Span, readings: Readings) -> Span:
    """Cut off a word that a reading runs into: 王建国创办, 董明高兴, 李兵家."""
    start, end = span
    word = sentence[start:end]
    if DOUBLE.match(word) or word[0] not in SURNAMES:
        return span
    for length in (MAX_USUAL_LENGTH, MIN_NAME_LENGTH):
        name, rest = (start, start + length), word[length:]
        if readings.get(name, 0) < MIN_PROBABILITY_WITH_SURNAME:
            continue
        if len(rest) > 1 and rest in rarity():
            return name
        if rest in _HOUSEHOLD | _AFTER_A_NAME and readings[name] > readings[span]:
            return name
    return span


def _follows_its_surname(sentence: str, span: Span, readings: Readings) -> bool:
    """Whether two characters are a given name whose surname is a common word: 向春梅."""
    start, end = span
    is_read = readings.get((start - 1, end), 0) >= MIN_PROBABILITY_WITH_SURNAME
    return is_read and sentence[start] not in COMMON and may_be_a_name(sentence[start - 1 : end])


def _may_go_on(sentence: str, span: Span, readings: Readings) -> bool:
    """Whether the next character may end the name: 韩德才说, 罗学名家, 尚兴中户."""
    start, end = span
    last, following = sentence[end : end + 1], sentence[end + 1 : end + 2]
    if last + following in {"全家", "全户"}:
        return False
    if last in _HOUSEHOLD | _AFTER_A_NAME or not is_named_like_them(sentence[start : end + 1]):
        return False
    if following in _HOUSEHOLD:
        return True
    return (start, end + 1) in readings and not (following and last + following in rarity())
