"""Build the word frequencies, the homophone groups and the idioms from jieba's dictionary (MIT).

Words of the sample reports weigh more. `new_words.txt` adds recent words, and `rare_readings.txt`
removes readings that nobody types. Run it with `script/generate weights`.
"""

import json
import logging
import math
import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import pairwise
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


WORDS = ROOT / "daibiao" / "text" / "proofreading" / "words"
SAMPLES = ROOT / "tests" / "samples"
FEWEST, LONGEST, LONGEST_PHRASE = 30, 4, 6
A_WORD_OF_REPORTS, SEEN_AT_MOST = 400, 60
A_PHRASE, SEEN_TWICE = 1200, 2
COMMON_CHARACTERS = 4000
RARE_READINGS = ROOT / "tools" / "train" / "rare_readings.txt"
NEW_WORDS = Path(__file__).with_name("new_words.txt")
FREQUENCIES = ROOT / "daibiao" / "text" / "prose" / "words" / "frequencies.txt"
JIEBA = "dict.txt of jieba 0.42.1", "2013 Sun Junyi"
HEADER = """\
# {what}
# Made by tools/train/lexicon.py from {source}:
#
# The MIT License (MIT). Copyright (c) {owner}
# Permission is hereby granted, free of charge, to any person obtaining a copy of this software and
# associated documentation files (the "Software"), to deal in the Software without restriction,
# including without limitation the rights to use, copy, modify, merge, publish, distribute,
# sublicense, and/or sell copies of the Software, and to permit persons to whom the Software is
# furnished to do so, subject to the following conditions: The above copyright notice and this
# permission notice shall be included in all copies or substantial portions of the Software.
# THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR IMPLIED, INCLUDING BUT
# NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY, FITNESS FOR A PARTICULAR PURPOSE AND
# NONINFRINGEMENT. IN NO EVENT SHALL THE AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM,
# DAMAGES OR OTHER LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM, OUT
# OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE SOFTWARE.
"""


def main() -> None:
    import jieba  # type: ignore[import-not-found]  # noqa: PLC0415 - only to make the list

    jieba.setLogLevel(logging.ERROR)
    listed = (Path(jieba.__file__).parent / "dict.txt").read_text(encoding="utf-8").splitlines()
    common = {word: int(often) for word, often, *_ in map(str.split, listed)}
    idioms(listed)
    new = NEW_WORDS.read_text("utf-8").partition("\n")[2].split()
    for word in new:
        jieba.add_word(word, A_PHRASE)
    cut = [list(jieba.cut(text, HMM=False)) for text in texts()]
    own = Counter(word for words in cut for word in words if 1 < len(word) <= LONGEST)
    often = {w: n for w, n in common.items() if n >= FEWEST and len(w) <= LONGEST}
    for word, seen in own.items():
        often[word] = often.get(word, 0) + A_WORD_OF_REPORTS * min(seen, SEEN_AT_MOST)
    total = sum(often.values())
    often |= dict.fromkeys(sorted(set(new) - often.keys()), A_PHRASE)
    often |= {phrase: times for phrase, times in _phrases(cut) if phrase not in often}
    by_weight: dict[str, list[str]] = defaultdict(list)
    for word, times in often.items():
        if re.fullmatch("[\u4e00-\u9fff]+", word):
            by_weight[f"{-math.log(times / total):.1f}"].append(word)
    rows = sorted(by_weight.items(), key=lambda row: float(row[0]))
    _write(FREQUENCIES, "How rare words are: -ln of their share", rows)
    _write(WORDS / "same_sound.txt", "Common characters by their sound", list(_sounds(often)))


def idioms(listed: list[str]) -> None:
    """Fixed expressions of four characters that are not too rare."""
    rows = (line.split() for line in listed)
    kept = (word for word, often, kind in rows if _is_idiom(word, kind) and int(often) >= 5)
    _write(
        WORDS / "idioms.tsv", "Fixed expressions of four characters", [(word, []) for word in kept]
    )


def _is_idiom(word: str, kind: str) -> bool:
    return len(word) == LONGEST and kind[0] in "ilz"


def texts() -> Iterator[str]:
    """The sample reports and passages, and the phrases that reports repeat."""
    for path in sorted((SAMPLES / "corpus" / "dev").glob("*.txt")):
        yield from path.read_text(encoding="utf-8").splitlines()
    for line in (SAMPLES / "reading" / "passages.jsonl").read_text("utf-8").splitlines():
        yield json.loads(line)["text"]
    for path in sorted((SAMPLES / "prose").glob("*.txt")):
        yield from path.read_text(encoding="utf-8").splitlines()
    yield from (WORDS / "collocations.tsv").read_text(encoding="utf-8").splitlines()


def _phrases(cut: list[list[str]]) -> Iterator[tuple[str, int]]:
    """Words that stand side by side more than once, and every fixed phrase."""
    pairs = Counter(a + b for words in cut for a, b in pairwise(words))
    for phrase, seen in pairs.items():
        if seen >= SEEN_TWICE and LONGEST_PHRASE >= len(phrase) > SEEN_TWICE:
            yield phrase, A_WORD_OF_REPORTS * min(seen, SEEN_AT_MOST)
    for phrase in (WORDS / "collocations.tsv").read_text(encoding="utf-8").splitlines():
        if len(phrase) <= LONGEST_PHRASE:
            yield phrase, A_PHRASE


def _sounds(often: dict[str, int]) -> Iterator[tuple[str, list[str]]]:
    """Characters that an input method offers for the same letters, the tone left out."""
    from pypinyin.constants import PINYIN_DICT  # noqa: PLC0415

    seen: Counter[str] = Counter()
    for word, times in often.items():
        seen.update(dict.fromkeys(word, times))
    alike: dict[str, list[str]] = defaultdict(list)
    rare = set(_rare_readings())
    for character, _ in seen.most_common(COMMON_CHARACTERS):
        for reading in PINYIN_DICT.get(ord(character), "").split(",")[:2]:
            letters = unicodedata.normalize("NFD", reading)
            sound = "".join(sign for sign in letters if sign.isascii())
            if sound and character not in alike[sound] and (sound, character) not in rare:
                alike[sound].append(character)
    yield from sorted((sound, signs) for sound, signs in alike.items() if signs)


def _rare_readings() -> Iterator[tuple[str, str]]:
    """Each sound with a character that hardly anybody reads so."""
    for line in RARE_READINGS.read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            sound, characters = line.split()
            yield from ((sound, character) for character in characters)


def _write(
    path: Path, what: str, rows: list[tuple[str, list[str]]], source: tuple[str, str] = JIEBA
) -> None:
    body = "".join(f"{' '.join([key, *words])}\n" for key, words in rows)
    head = HEADER.format(what=what, source=source[0], owner=source[1])
    path.write_text(head + body, encoding="utf-8")


if __name__ == "__main__":
    main()
