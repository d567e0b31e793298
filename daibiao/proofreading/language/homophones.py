"""Common words that are typed by the same letters: 练习 and 联系, 意愿 and 医院."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from functools import cache, lru_cache
from itertools import permutations, product

from daibiao.proofreading.language.word_pairs import pairs, rarity_of_words
from daibiao.proofreading.words import lines

PAIR = 2
KNOWN = 14.5
# particles, and numbers with their measure words
_LEFT_ALONE = frozenset("的地得了着过一二两三四五六七八九十几0")
_SILENT: tuple[str, ...] = ()
_SYNONYMS = (
    "查看 察看", "制订 制定", "渡过 度过", "做好 作好", "它们 他们 她们", "做为 作为", "订立 定立",
    "纪录 记录", "报到 报道", "考查 考察", "检查 监察", "询查 巡查", "启用 起用", "一起 一齐",
    "必需 必须", "界限 界线", "化妆 化装", "片段 片断", "部署 布署", "交代 交待", "树立 竖立",
)  # fmt: skip
ALIKE_IN_MEANING = frozenset(
    (one, other) for group in _SYNONYMS for one, other in permutations(group.split(), 2)
)


@cache
def _sounds() -> Mapping[str, tuple[str, ...]]:
    told: dict[str, list[str]] = defaultdict(list)
    for sound, *characters in (line.split(" ") for line in lines("same_sound")):
        for character in characters:
            told[character].append(sound)
    return {character: tuple(sounds) for character, sounds in told.items()}


def sound_the_same(one: str, other: str) -> bool:
    sounds = _sounds()
    return not set(sounds.get(one, _SILENT)).isdisjoint(sounds.get(other, _SILENT))


def homophones(word: str) -> Iterator[str]:
    """The common words that an input method offers beside it, another in both characters."""
    return (other for other in typed_alike(word) if other[0] != word[0] and other[1] != word[1])


@cache
def of_reports() -> Mapping[str, int]:
    """How often the reports behind the lists have each word of up to two characters."""
    rows = (line.split(" ") for line in lines("of_reports"))
    return {word: int(times) for times, *words in rows for word in words}


@lru_cache(20_000)
def typed_alike(word: str) -> tuple[str, ...]:
    """Those common words; what sounds alike only in the south (寄宿, 技术) is mostly no slip."""
    known = rarity_of_words()
    if len(word) != PAIR or known.get(word, KNOWN) >= KNOWN or not _LEFT_ALONE.isdisjoint(word):
        return ()
    index = _common_by_sound()
    others = {other for sounds in _typed(word) for other in index.get(sounds, ())}
    return tuple(o for o in sorted(others) if o != word and (word, o) not in ALIKE_IN_MEANING)


def _typed(word: str) -> Iterator[tuple[str, str]]:
    return product(_sounds().get(word[0], _SILENT), _sounds().get(word[1], _SILENT))


@cache
def _common_by_sound() -> Mapping[tuple[str, str], list[str]]:
    """The common words by how both characters are typed."""
    told: dict[tuple[str, str], list[str]] = defaultdict(list)
    for word, _ in pairs():
        if _LEFT_ALONE.isdisjoint(word):
            for sounds in _typed(word):
                told[sounds].append(word)
    return dict(told)
