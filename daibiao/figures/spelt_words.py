"""Read pinyin in a question as the words that figures are asked for with: yj is 意见."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache, lru_cache
from itertools import islice, product

from daibiao.figures.catalogue import FIGURES
from daibiao.figures.everyday import common_figures
from daibiao.figures.register_queries.registers import QUERY_REGISTERS
from daibiao.figures.register_queries.vocabulary import vocabulary_of
from daibiao.lib.pinyin import readings

MAX_SPELLINGS = 4
MAX_KEYS_OF_A_WORD = 16
_LETTERS = re.compile("(?<![A-Za-z])[a-z]{2,}(?![A-Za-z])")
_OTHER_WORDS = ("占比", "全镇", "全年", "去年", "上半年", "下半年", "两年", "本届", "比去年")
Index = Mapping[str, Sequence[str]]


def spelt_out(question: str, names: Iterable[str] = ()) -> list[str]:
    """Return the questions that its pinyin may stand for, likeliest first; without any, itself.

    `names` are the town's own words. Letters that spell no word give no question.
    """
    runs = _LETTERS.findall(question)
    if not runs:
        return [question]
    indexes = (_declared_index(), _index_of(tuple(names)))
    between = _LETTERS.split(question)
    choices = product(*(_words_spelt(run, indexes) for run in runs))
    return [
        "".join(before + word for before, word in zip(between, (*words, ""), strict=True))
        for words in islice(choices, MAX_SPELLINGS)
    ]


def _words_spelt(letters: str, indexes: Sequence[Index]) -> list[str]:
    """Return the words with these letters; else two words; else the words that begin so."""

    def whole(key: str) -> list[str]:
        return [word for index in indexes for word in index.get(key, ())]

    pairs = (
        f"{first} {second}"
        for cut in range(len(letters) - 2, 1, -1)
        for first, second in product(whole(letters[:cut]), whole(letters[cut:]))
    )
    begun = (word for one in indexes for key in one if key.startswith(letters) for word in one[key])
    return [*dict.fromkeys(whole(letters) or [*pairs] or begun)][:MAX_SPELLINGS]


@cache
def _declared_index() -> Index:
    """The words that are asked for most often come first."""
    registers = QUERY_REGISTERS.values()
    words = (
        *(noun for register in registers for noun in register.nouns),
        *_OTHER_WORDS,
        *(name for figure in (*common_figures(), *FIGURES) for name in figure.words.called),
        *(figure.name for figure in FIGURES),
        *(word for register in registers for word in vocabulary_of(register)),
    )
    return _index_of(tuple(dict.fromkeys(words)))


@lru_cache(32)
def _index_of(words: tuple[str, ...]) -> Index:
    index: dict[str, list[str]] = {}
    for word in words:
        for key in dict.fromkeys(_keys_of(word)):
            index.setdefault(key, []).append(word)
    return index


def _keys_of(word: str) -> Iterator[str]:
    """Yield a word's initials and its syllables, in each of its readings."""
    for syllables in islice(product(*readings(word)), MAX_KEYS_OF_A_WORD):
        yield "".join(syllable[:1] for syllable in syllables)
        yield "".join(syllables)
