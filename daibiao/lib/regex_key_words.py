"""Tell from its literal words that a regular expression cannot match a text, without compiling it.

Whatever is not understood asks for no word, so a text may pass that does not match, but never the
reverse.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TypeAlias

# A text needs every item of the list: a word, one of a set of characters, or one of several lists.
KeyWords: TypeAlias = list["str | frozenset[str] | tuple[KeyWords, ...]"]

_REPEAT = r"(?:[*+?]|\{\d*,?\d*\})"
_LITERAL = r"[^][(){}|\\.^$*+?]"
_TOKEN = re.compile(
    rf"""(?P<open>\((?:\?(?:[:=>]|<=|P<\w+>)|(?!\?)))
    | (?P<negated>\(\?<?!)
    | (?P<unknown>\(\?(?!P=)|\\N)
    | (?P<bar>\|)
    | (?: (?P<close>\))
        | (?P<word>{_LITERAL}+(?!{_REPEAT})|{_LITERAL})
        | \\(?P<escaped>\W)
        | \[(?P<signs>[^]\\^-]+)\]
        | \[\^?\]?(?:\\.|[^]\\])*\]
        | \(\?P=\w+\)
        | \\(?:x..|u.{{4}}|U.{{8}}|\d+|.)
        | .
      ) (?P<repeat>{_REPEAT}*)""",
    re.VERBOSE | re.DOTALL,
)
_OPTIONAL = ("*", "?", "{0", "{,")


def find_key_words(pattern: str, flags: int = 0) -> KeyWords:
    """Return what a text must hold for `pattern` to match anywhere in it."""
    tokens = list(_TOKEN.finditer(pattern))
    if flags & (re.IGNORECASE | re.VERBOSE) or any(token["unknown"] for token in tokens):
        return []
    return _read_group(iter(tokens))


def has_key_words(text: str, key_words: KeyWords) -> bool:
    for needed in key_words:
        if isinstance(needed, str):
            is_there = needed in text
        elif isinstance(needed, frozenset):
            is_there = any(map(text.__contains__, needed))
        else:
            is_there = any(has_key_words(text, branch) for branch in needed)
        if not is_there:
            return False
    return True


def _read_group(tokens: Iterator[re.Match[str]]) -> KeyWords:
    """Read up to the closing bracket, or to the end."""
    branches: list[KeyWords] = [[]]
    for token in tokens:
        is_optional = (token["repeat"] or "").startswith(_OPTIONAL)
        if token["close"]:
            return [] if is_optional else _either(branches)
        if token["bar"]:
            branches.append([])
        elif token["negated"]:
            _read_group(tokens)
        elif token["open"]:
            branches[-1] += _read_group(tokens)
        elif not is_optional and (needed := _literal_of(token)):
            branches[-1].append(needed)
    return _either(branches)


def _literal_of(token: re.Match[str]) -> str | frozenset[str]:
    return token["word"] or token["escaped"] or frozenset(token["signs"] or "")


def _either(branches: list[KeyWords]) -> KeyWords:
    if len(branches) == 1:
        return branches[0]
    return [tuple(branches)] if all(branches) else []
