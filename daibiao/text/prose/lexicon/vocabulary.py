"""Split a sentence into words and give each a role: thing, act, owner, time, filler and so on.

The vocabulary is in `words/claims/`, one file per role. The caller supplies the names.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import cached_property
from itertools import zip_longest

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.lexicon.endings import expand_shared_endings
from daibiao.text.prose.lexicon.filler import find_comments, find_officialese
from daibiao.text.prose.lexicon.times import find_times
from daibiao.text.prose.words import families, inflected_verbs, rows

_CONTEXT_PATTERNS = tuple(
    (lazy_re(pattern), role, "".join(meaning)) for pattern, role, *meaning in rows("claims/there")
)


def find_contextual_meanings(
    text: str, start: int, end: int
) -> Iterator[tuple[int, int, str, str]]:
    """Yield (start, end, role, meaning) for words that depend on context: 多 in 培训多办了5场."""
    for pattern, role, meaning in _CONTEXT_PATTERNS:
        for match in pattern.finditer(text, start, end):
            yield *match.span(1), role, meaning


class Role(StrEnum):
    """How a word affects the number beside it. `IDLE` is filler."""

    THING = "things"
    ACT = "acts"
    BODY = "bodies"
    TOWN = "town"
    WHEN = "times"
    AGAINST = "against"
    MOOD = "mood"
    IDLE = "idle"
    NAME = "name"
    LIST = "、"
    CLAUSE = "，"
    SENTENCE = "。"
    UNKNOWN = "?"


STOPS = {
    **dict.fromkeys("、／/＼\\｜|", Role.LIST),
    **dict.fromkeys("，,：:（）()——\t", Role.CLAUSE),
    **dict.fromkeys("。！？!?；;\n", Role.SENTENCE),
}
# XX镇 is the town itself
_IGNORED_CHARACTER = lazy_re(
    r"[\s“”\"'‘’《》〈〉「」【】\[\]…·\-_*#＿0-9.%％]"
    r"|[xXｘＸ×](?=[xXｘＸ×]{0,9}[镇乡])"
)
# 两次评议共测评14个站所
_SEVERAL = lazy_re(
    "(?:这|上述|以上|分为?|分成)?[两二三四五六七八九十](?:个(?=(?:人大)?代表|小组)|个村|个社区|个家|个组|个站所|次|场|类|项|期|轮|批|种|大类|个方面)"
)
_SEVERAL_INITIALS = frozenset("两二三四五六七八九十这上以分")
_COMPARISON_VERBS = (
    "接近",
    "相当于",
    "高于",
    "低于",
    "超过",
    "多于",
    "少于",
    "居",
    "列",
    "排",
    "约占",
    "领先",
)
_TITLE = lazy_re("《([^《》\n]{4,40})》")
_CLASS = lazy_re("[A-D](?=(?:[、和及][A-D])+类)")
_OBJECTS = frozenset({Role.THING, Role.NAME, Role.TOWN, Role.CLAUSE})  # 多方争取，… plans nothing
_CLASSIFYING_FILLER = "常规"  # a line of `idle.txt`
# Two more of its lines: colloquial places and times.
_SETTINGS = frozenset({"院坝", "早上"})
_LOCATIVE_PREFIXES = (*"在到进入用于趁往来去上下",)
_CLASSIFIABLE_EVENTS = frozenset({"培训", "接待", "接待日", "走访", "视察", "活动", "化解", "述职"})
_ROLES_WITH_FILES = (
    Role.IDLE,
    Role.MOOD,
    Role.AGAINST,
    Role.TOWN,
    Role.BODY,
    Role.WHEN,
    Role.ACT,
    Role.THING,
)


@dataclass(frozen=True, slots=True)
class Word:
    """`meaning` is the canonical synonym (群众 for 选民); for a name it is the name itself."""

    start: int
    end: int
    role: Role
    meaning: str


@dataclass(frozen=True, slots=True)
class Named:
    """A named entity; `kind` is village, home and so on."""

    kind: str
    value: str


# by the name as texts write it; one name may stand for a village and for its home
Names = Mapping[str, tuple[Named, ...]]
NO_NAMES: Names = {}
TOWN = "town"  # the town's own name means 全镇

KNOWN: dict[str, tuple[Role, str]] = {
    word: (role, means)
    for read in (inflected_verbs, families)
    for role in _ROLES_WITH_FILES
    for word, means in read(f"claims/{role.value}").items()
}
# 交镇直单位 is 交乡直单位 in a 乡
KNOWN |= {
    other: known
    for word, known in KNOWN.items()
    if "镇" in word and "乡" not in word and (other := word.replace("镇", "乡")) not in KNOWN
}
THINGS = frozenset(means for role, means in KNOWN.values() if role is Role.THING)
Lengths = Mapping[str, tuple[int, ...]]


def lengths_of(words: Iterable[str]) -> Lengths:
    """Map each two-character prefix to the lengths of its words, longest first."""
    lengths: dict[str, set[int]] = {}
    for word in words:
        if len(word) > 1:
            lengths.setdefault(word[:2], set()).add(len(word))
    return {prefix: tuple(sorted(sizes, reverse=True)) for prefix, sizes in lengths.items()}


_LENGTHS = lengths_of(KNOWN)
_SHORTENED = frozenset({"市人大代表", "县人大代表", "镇人大代表", "乡人大代表"})


class NameIndex(dict[str, tuple[Named, ...]]):
    """Names with a prefix index, for lookup at every offset of a text."""

    @cached_property
    def lengths(self) -> Lengths:
        return lengths_of(name for name in self if len(name) > 1)


def words_of(text: str, start: int, end: int, names: Names = NO_NAMES) -> list[Word]:
    """Return the words of `text[start:end]`; adjacent unknown characters form one word."""
    lengths = (names if isinstance(names, NameIndex) else NameIndex(names)).lengths
    prematched = {word.start: word for word in _titles(text, start, end, names, lengths)}
    prematched |= {word.start: word for word in _remarks(text, start, end)}
    prematched |= {word.start: word for word in _expanded_names(text, start, end, names)}
    prematched |= {word.start: word for word in _times(text, start, end)}
    prematched |= {word.start: word for word in _contextual_words(text, start, end)}
    words: list[Word] = []
    at = start
    while at < end:
        word = prematched.get(at) or _best_at(text, at, end, names, lengths)
        if word is None:
            word = Word(at, at + 1, Role.UNKNOWN, text[at])
        at = word.end
        _append_word(words, word)
    known = [word for word in words if word.role is not Role.UNKNOWN or word.meaning]
    known = [_ignore_compared_town(text, word) for word in known]
    # a line may hold nothing but a space
    return [
        _disambiguate(text, word, after) for word, after in zip_longest(known, known[1:]) if word
    ]


def _ignore_compared_town(text: str, word: Word) -> Word:
    """Turn the town into filler where it is only the benchmark of a comparison."""
    is_benchmark = word.role is Role.TOWN and text.endswith(_COMPARISON_VERBS, 0, word.start)
    return replace(word, role=Role.IDLE, meaning="") if is_benchmark else word


def _disambiguate(text: str, word: Word, following: Word | None) -> Word:
    """Resolve a word by the next one: 将 marks an object (将代表编为六个小组) or a plan
    (将组织培训).

    常规 alone is filler, but 常规视察 is a subset, as are 夜间接待 and “院坝课堂”.
    """
    is_next = following is not None and following.start == word.end
    if is_next and following and _is_classifier(text, word, following):
        return replace(word, role=Role.UNKNOWN, meaning=text[word.start : word.end])
    if word.meaning != "will":
        return word
    is_object = following is not None and following.role in _OBJECTS
    return replace(word, role=Role.IDLE if is_object else Role.MOOD, meaning="plan")


def _is_classifier(text: str, word: Word, following: Word) -> bool:
    if word.meaning == _CLASSIFYING_FILLER:
        return following.role is Role.THING
    if word.meaning not in _SETTINGS or following.meaning not in _CLASSIFIABLE_EVENTS:
        return False
    return (
        not text.endswith(_LOCATIVE_PREFIXES, 0, word.start)
        and text[word.end - 1] not in "里上中下边"
    )


def _remarks(text: str, start: int, end: int) -> Iterator[Word]:
    for first, last in (*find_comments(text, start, end), *find_officialese(text, start, end)):
        yield Word(first, last, Role.IDLE, "")


def _titles(text: str, start: int, end: int, names: Names, lengths: Lengths) -> Iterator[Word]:
    """Yield each 《》 title as one word, so that a province in it is not taken for an actor."""
    for match in _TITLE.finditer(text, start, end):
        places = (
            (at, lengths.get(text[at : at + 2], ())) for at in (match.start(), match.start(1))
        )
        if not any(text[at : at + size] in names for at, sizes in places for size in sizes):
            yield Word(match.start(), match.end(), Role.UNKNOWN, match[0])


def _expanded_names(text: str, start: int, end: int, names: Names) -> Iterator[Word]:
    """Yield the full names that share an ending: 果品、蔬菜产业代表小组 are two groups."""

    def is_known(word: str) -> bool:
        return word in names or word in _SHORTENED

    for match in _CLASS.finditer(text, start, end):  # B、C类
        yield Word(match.start(), match.end(), *KNOWN[f"{match[0]}类"])
    for first, last, word in expand_shared_endings(text, start, end, is_known):
        role, meaning = (Role.NAME, word) if word in names else KNOWN.get(word, (Role.IDLE, ""))
        yield Word(first, last, role, meaning)


def _times(text: str, start: int, end: int) -> Iterator[Word]:
    for first, last, meaning in find_times(text, start, end):
        yield Word(first, last, *_role_of_time(meaning))


def _contextual_words(text: str, start: int, end: int) -> Iterator[Word]:
    for first, last, role, meaning in find_contextual_meanings(text, start, end):
        yield Word(first, last, Role(role), meaning)


def _role_of_time(meaning: str) -> tuple[Role, str]:
    """Return (role, meaning); a numbered session is an occasion, not a time."""
    return (Role.THING, meaning) if meaning == "会上" else (Role.WHEN, meaning)


def _best_at(text: str, at: int, end: int, names: Names, name_lengths: Lengths) -> Word | None:
    """Return the longest word, unless it cuts the next one in two: 已收集 is 已 and 收集, not
    已收.
    """
    word = _word_at(text, at, end, names, name_lengths)
    if word is None or word.role is Role.NAME or word.end == end:
        return word
    if _word_at(text, word.end, end, names, name_lengths):
        return word
    for cut in range(word.end - 1, at, -1):
        following = _word_at(text, cut, end, names, name_lengths)
        if following and following.end > word.end and text[at:cut] in KNOWN:
            return Word(at, cut, *KNOWN[text[at:cut]])
    return word


def _word_at(text: str, at: int, end: int, names: Names, name_lengths: Lengths) -> Word | None:
    character, prefix = text[at], text[at : at + 2]
    for size in name_lengths.get(prefix, ()):
        if at + size <= end and text[at : at + size] in names:
            name = text[at : at + size]
            is_town = names[name][0].kind == TOWN
            return Word(at, at + size, *((Role.TOWN, "") if is_town else (Role.NAME, name)))
    for size in _LENGTHS.get(prefix, ()):
        known = KNOWN.get(text[at : at + size]) if at + size <= end else None
        if known:
            return Word(at, at + size, *known)
    if known := KNOWN.get(character):
        return Word(at, at + 1, *known)
    if character in _SEVERAL_INITIALS and (counted := _SEVERAL.match(text, at, end)):
        return Word(at, counted.end(), Role.IDLE, "")
    if character in STOPS:
        return Word(at, at + 1, STOPS[character], character)
    return Word(at, at + 1, Role.UNKNOWN, "") if _IGNORED_CHARACTER.match(text, at) else None


def _append_word(words: list[Word], word: Word) -> None:
    """Append the word, merging adjacent unknown characters."""
    last = words[-1] if words else None
    if last and {word.role, last.role} == {Role.UNKNOWN} and last.meaning and word.meaning:
        words[-1] = Word(last.start, word.end, Role.UNKNOWN, last.meaning + word.meaning)
    else:
        words.append(word)
