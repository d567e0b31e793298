"""Regular expressions that are compiled on first use, which keeps the program's start fast."""

from __future__ import annotations

import re
from functools import cached_property
from typing import Any, cast


class _LazyPattern:
    def __init__(self, pattern: str, flags: int) -> None:
        self._source = pattern, flags

    @cached_property
    def _compiled(self) -> re.Pattern[str]:
        return re.compile(*self._source)

    def __getattr__(self, name: str) -> Any:
        value = getattr(self._compiled, name)
        setattr(self, name, value)  # later calls go straight to the compiled pattern
        return value


def lazy_re(pattern: str, flags: int = 0) -> re.Pattern[str]:
    """Return a stand-in for `re.compile(...)`. Call its methods; `re.search` would reject it."""
    return cast("re.Pattern[str]", _LazyPattern(pattern, flags))
