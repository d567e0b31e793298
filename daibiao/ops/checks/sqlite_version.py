"""Whether this SQLite has the WAL-reset bug: https://sqlite.org/wal.html#walresetbug."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator

from django.db import connection

FIXED_IN = (3, 51, 3)
BACKPORTS = ((3, 44, 6), (3, 50, 7))


def is_affected(version: tuple[int, int, int]) -> bool:
    has_backport = any(version[:2] == fix[:2] and version >= fix for fix in BACKPORTS)
    return version < FIXED_IN and not has_backport


def check_sqlite_version() -> Iterator[str]:
    if connection.vendor == "sqlite" and is_affected(sqlite3.sqlite_version_info):
        yield (
            f"SQLite {sqlite3.sqlite_version} 在几个进程同时写入时，极少数情况下会损坏数据库"
            "（操作系统另行修补过的除外）。请改用安装包，或者把 SQLite 升级到 3.51.3 以上。"
        )
