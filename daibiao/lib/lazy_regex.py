"""Regular expressions that are compiled on first use, which keeps the program's start fast.

Compiling is slow for Chinese: Python visits each of the twenty thousand members of a range. Most
patterns look for something rare, so each waits until it is given a text that holds its key words.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import cached_property
from typing import Any, cast

from daibiao.lib.regex_key_words import KeyWords, find_key_words, has_key_words

# After so many texts, looking for the key words has cost as much as compiling.
MAX_SKIPPED_TEXTS = 300
# By method: the position of the text among its arguments, and its result where nothing matches.
_WITHOUT_MATCH: dict[str, tuple[int, Callable[[str], object]]] = {
    "search": (0, lambda _: None),
    "match": (0, lambda _: None),
    "fullmatch": (0, lambda _: None),
    "findall": (0, lambda _: []),
    "finditer": (0, lambda _: iter(())),
    "split": (0, lambda text: [text]),
    "sub": (1, lambda text: text),
}


class LazyPattern:
    """What `lazy_re` returns."""

    def __init__(self, pattern: str, flags: int) -> None:
        self.pattern = pattern
        self._flags = flags
        self._skipped = 0

    @cached_property
    def compiled(self) -> re.Pattern[str]:
        vars(self).pop("_key_words", None)  # thousands of them are megabytes
        return re.compile(self.pattern, self._flags)

    @cached_property
    def _key_words(self) -> KeyWords:
        return find_key_words(self.pattern, self._flags)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):  # asked by `copy`, `inspect` and the like
            raise AttributeError(name)
        if name in _WITHOUT_MATCH and self._is_waiting():
            return lambda *args, **options: self._call(name, args, options)
        value = getattr(self.compiled, name)
        setattr(self, name, value)  # later calls go straight to the compiled pattern
        return value

    def _is_waiting(self) -> bool:
        if "compiled" in vars(self) or self._skipped >= MAX_SKIPPED_TEXTS:
            return False
        return bool(self._key_words)

    def _call(self, name: str, args: tuple[Any, ...], options: dict[str, Any]) -> Any:
        position, without_match = _WITHOUT_MATCH[name]
        if position < len(args) and self._is_waiting():
            text = args[position]
            if not has_key_words(text, self._key_words):
                self._skipped += 1
                return without_match(text)
        return getattr(self.compiled, name)(*args, **options)


def lazy_re(pattern: str, flags: int = 0) -> re.Pattern[str]:
    """Return a stand-in for `re.compile(...)`.

    Call its methods: `re.search` would reject it, and it is not the `re` of its matches.
    """
    return cast("re.Pattern[str]", LazyPattern(pattern, flags))
