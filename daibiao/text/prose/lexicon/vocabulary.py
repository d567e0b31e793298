"""Split a sentence into words and give each a role: thing, act, owner, time, filler and so on.

The vocabulary is in `words/roles/`, one file per role. The caller supplies the names.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from enum import StrEnum
from functools import cached_property
from itertools import zip_longest

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.lexicon.times import find_times
from daibiao.text.prose.words import families, inflected_verbs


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
_IGNORED_CHARACTER = lazy_re("[^A-D\u4e00-\u9fff]")
_TITLE = lazy_re("《([^《》\n]{4,40})》")
_OBJECTS = frozenset({Role.THING, Role.NAME, Role.TOWN, Role.CLAUSE})  # 多方争取，… plans nothing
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
    key: int = field(default=0, compare=False)  # of its record, where it has one


# by the name as texts write it; one name may stand for a village and for its home
Names = Mapping[str, tuple[Named, ...]]
NO_NAMES: Names = {}
TOWN = "town"  # the town's own name means 全镇

KNOWN: dict[str, tuple[Role, str]] = {
    word: (role, means)
    for read in (inflected_verbs, families)
    for role in _ROLES_WITH_FILES
    for word, means in read(f"roles/{role.value}").items()
}
# 交镇直单位 is 交乡直单位 in a 乡
KNOWN |= {
    other: known
    for word, known in KNOWN.items()
    if "镇" in word and "乡" not in word and (other := word.replace("镇", "乡")) not in KNOWN
}
Lengths = Mapping[str, tuple[int, ...]]


def lengths_of(words: Iterable[str]) -> Lengths:
    """Map each two-character prefix to the lengths of its words, longest first."""
    lengths: dict[str, set[int]] = {}
    for word in words:
        if len(word) > 1:
            lengths.setdefault(word[:2], set()).add(len(word))
    return {prefix: tuple(sorted(sizes, reverse=True)) for prefix, sizes in lengths.items()}


_LENGTHS = lengths_of(KNOWN)


class NameIndex(dict[str, tuple[Named, ...]]):
    """Names with a prefix index, for lookup at every offset of a text."""

    @cached_property
    def lengths(self) -> Lengths:
        return lengths_of(name for name in self if len(name) > 1)


def words_of(text: str, start: int, end: int, names: Names = NO_NAMES) -> list[Word]:
    """Return the words of `text[start:end]`; adjacent unknown characters form one word."""
    lengths = (names if isinstance(names, NameIndex) else NameIndex(names)).lengths
    prematched = {word.start: word for word in _titles(text, start, end, names, lengths)}
    prematched |= {word.start: word for word in _times(text, start, end)}
    words: list[Word] = []
    at = start
    while at < end:
        word = prematched.get(at) or _best_at(text, at, end, names, lengths)
        if word is None:
            word = Word(at, at + 1, Role.UNKNOWN, text[at])
        at = word.end
        _append_word(words, word)
    known = [word for word in words if word.role is not Role.UNKNOWN or word.meaning]
    return [_resolve_will(word, after) for word, after in zip_longest(known, known[1:]) if word]


def _resolve_will(word: Word, following: Word | None) -> Word:
    """Tell by the next word whether 将 marks an object (将代表编组) or a plan (将组织培训)."""
    if word.meaning != "will":
        return word
    if following and following.role in _OBJECTS:
        return replace(word, role=Role.IDLE, meaning="了")
    return replace(word, meaning="plan")


def _titles(text: str, start: int, end: int, names: Names, lengths: Lengths) -> Iterator[Word]:
    """Yield each 《》 title as one word, so that a province in it is not taken for an actor."""
    for match in _TITLE.finditer(text, start, end):
        places = (
            (at, lengths.get(text[at : at + 2], ())) for at in (match.start(), match.start(1))
        )
        if not any(text[at : at + size] in names for at, sizes in places for size in sizes):
            yield Word(match.start(), match.end(), Role.UNKNOWN, match[0])


def _times(text: str, start: int, end: int) -> Iterator[Word]:
    for first, last, meaning in find_times(text, start, end):
        yield Word(first, last, *_role_of_time(meaning))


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
    fitting = (size for size in _LENGTHS.get(prefix, ()) if at + size <= end)
    longest = next((size for size in fitting if text[at : at + size] in KNOWN), 0)
    for size in name_lengths.get(prefix, ()):
        # A name does not cut a longer word in two: a teacher 人大主席 is not in 人大主席团.
        if size >= longest and at + size <= end and text[at : at + size] in names:
            name = text[at : at + size]
            is_town = names[name][0].kind == TOWN
            return Word(at, at + size, *((Role.TOWN, "") if is_town else (Role.NAME, name)))
    if longest:
        return Word(at, at + longest, *KNOWN[text[at : at + longest]])
    if known := KNOWN.get(character):
        return Word(at, at + 1, *known)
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
