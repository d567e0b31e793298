"""The boilerplate words of any report (praise, transitions, thanks), which need no evidence."""

from functools import cache, lru_cache
from pathlib import Path


@cache
def stock_words() -> frozenset[str]:
    lines = Path(__file__).with_name("stock_words.txt").read_text("utf-8").splitlines()
    return frozenset(word for line in lines if not line.startswith("#") for word in line.split())


@lru_cache(maxsize=4096)
def is_stock(word: str) -> bool:
    """Whether the word is in the list of boilerplate words, or is a compound of those."""
    known = stock_words()
    cuts = range(1, len(word))
    return word in known or any(word[:at] in known and is_stock(word[at:]) for at in cuts)
