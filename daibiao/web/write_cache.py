"""Cache values that are computed from the registers, until the next write."""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import TypeVar, cast

from daibiao.audit.queries import newest_digest
from daibiao.lib.cache import LruCache

Made = TypeVar("Made")

MAX_VALUES = 64  # of some 100 KB, in each process

_values: LruCache[object] = LruCache(MAX_VALUES)


def cached_until_write(key: Hashable, make: Callable[[], Made]) -> Made:
    """Return `make()`, cached until the next write. `key` must cover its other inputs."""
    digest = newest_digest()
    return cast(Made, _values.get((digest, key), make)) if digest else make()
