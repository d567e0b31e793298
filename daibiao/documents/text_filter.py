"""A filter for all text that goes into a Word file or a PDF, set once for a whole request."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from daibiao.lib.nested_texts import map_texts

Filter = Callable[[str], str]
_get_filter: ContextVar[Callable[[], Filter | None]] = ContextVar(
    "text_filter", default=lambda: None
)


@contextmanager
def filtering_text(get_filter: Callable[[], Filter | None]) -> Iterator[None]:
    """Filter the documents written in the block. The reader may become known only inside it."""
    token = _get_filter.set(get_filter)
    try:
        yield
    finally:
        _get_filter.reset(token)


def filter_texts(value: Any) -> Any:
    """Return a text, or JSON with its texts, as the current reader may see it."""
    active = _get_filter.get()()
    return value if active is None else map_texts(active, value)
