"""Cache values computed from the registers until the next write.

Every write extends the audit chain in the same transaction, so an unchanged last digest means
unchanged rows, whichever process wrote them.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable
from typing import TypeVar, cast

from daibiao.audit.queries import newest_digest
from daibiao.lib.kept import LruCache

Made = TypeVar("Made")
MAX_CACHED_PAGES = 64  # pages of some 100 KB, in each process

_pages: LruCache[object] = LruCache(MAX_CACHED_PAGES)


def cached_until_write(key: Hashable, make: Callable[[], Made]) -> Made:
    """Return `make()`, cached until the next write. `key` must cover its other inputs."""
    digest = newest_digest()
    return cast(Made, _pages.get((digest, key), make)) if digest else make()
