"""Opening up the words: ``{接待,反映}{时间,日期}`` as four, and headings made comparable."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import lru_cache
from itertools import chain, product

from daibiao.lib.tidy import squeezed

_PART = re.compile(r"\{([^{}]*)\}")
_UNIT = re.compile(r"[（(\[【]([^）)\]】]*)[）)\]】]")
_AFTER_A_STROKE = re.compile(r"(?<=.{2})[/／](万?元|亩|㎡|平方米|公里)$")  # 金额/元
_DRESSED = re.compile(r"[√✓✔☑]?\s*[（(\[【“\"「]?([一-鿿][一-鿿，,、]+)[）)\]】”\"」]?[。；;.]?")
# 1.姓名 has its number before it, 2024.8.1 is a day
_EDGE = re.compile(r"^(?![\d.、．]+[日号]?$)(?:\d+[.、．]\s*|[*＊※★])+|[*＊:：。\s]+$")


def spelled(words: str) -> frozenset[str]:
    """All words of a line of words parted by spaces; braces may hold no space."""
    return frozenset(chain.from_iterable(map(_spell, words.split()))) - {""}


def names_a_column(word: str) -> bool:
    """Above a column a single sign names nothing, but for these few."""
    return len(word) > 1 or word in "注序族价数村号收支余借贷类种养"


def _spell(word: str) -> Iterable[str]:
    parts = _PART.split(word)
    choices = [part.split(",") if i % 2 else [part] for i, part in enumerate(parts)]
    spellings = map("".join, product(*choices))
    bare = "".join(map("".join, choices))
    # nothing in the pattern need be made plain: then nothing in its words
    return spellings if plain(bare) == bare and bare.isalnum() else map(plain, spellings)


@lru_cache(maxsize=65536)
def plain(word: str) -> str:
    """A heading as it is compared: no spaces, no unit in brackets, one kind of sign."""
    bare = squeezed(word)
    if bare.isalnum():
        return bare  # most are: no bracket, no sign
    bare = _AFTER_A_STROKE.sub("", bare)
    if not bare.startswith(("（", "(", "[", "【")):
        bare = _UNIT.sub("", bare) or bare
    elif bare[0] in "[【":  # 【后台】承办
        bare = _UNIT.sub("", bare, count=1) or bare
    return _EDGE.sub("", bare).replace("：", "").replace(":", "")


def undressed(text: str) -> str:
    """A word without the signs around it: 未列候选 of 【未列候选】, √未列候选 and 未列候选。."""
    dressed = _DRESSED.fullmatch(text.strip())
    return dressed[1] if dressed else text


@lru_cache(maxsize=4096)
def unit_of(heading: str) -> str:
    """What stands in brackets in a heading: 计划投资（万元） → 万元."""
    match = _UNIT.search(squeezed(heading)) or _AFTER_A_STROKE.search(squeezed(heading))
    return match[1].removeprefix("单位").lstrip("：:") if match else ""
