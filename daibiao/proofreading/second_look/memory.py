"""What was said of each paragraph, and which ones wait to be read: one small file for all.

Pages ask and the worker reads, each in its own process. A paragraph is kept as a digest; its words
lie here only until they are read.
"""

from __future__ import annotations

import json
import sqlite3
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from hashlib import sha256
from pathlib import Path

from daibiao.proofreading.second_look.judging import Slip

_TABLES = """
create table if not exists said (paragraph blob primary key, slips text not null);
create table if not exists waiting (paragraph text primary key);
"""
_MOST = 50_000  # paragraphs that are remembered
_SECONDS = 10
_AT_ONCE = 500  # that one question may name

Said = Mapping[str, tuple[Slip, ...]]


@dataclass(frozen=True)
class Memory:
    path: Path

    def said(self, paragraphs: Sequence[str]) -> dict[str, tuple[Slip, ...]]:
        """Of those that were read."""
        by_digest = {_digest(paragraph): paragraph for paragraph in paragraphs}
        digests, found = list(by_digest), {}
        with self._open() as opened:
            for begin in range(0, len(digests), _AT_ONCE):
                some = digests[begin : begin + _AT_ONCE]
                marks = ",".join("?" * len(some))
                asked = f"select paragraph, slips from said where paragraph in ({marks})"  # noqa: S608 - only question marks
                for digest, slips in opened.execute(asked, some):
                    found[by_digest[digest]] = tuple(Slip(*slip) for slip in json.loads(slips))
        return found

    def keep(self, said: Said) -> None:
        rows = [
            (_digest(paragraph), json.dumps([(s.start, s.end, s.right, s.margin) for s in slips]))
            for paragraph, slips in said.items()
        ]
        with self._open() as opened:
            opened.executemany("insert or replace into said values (?, ?)", rows)
            opened.executemany("delete from waiting where paragraph = ?", [(p,) for p in said])
            last = "delete from said where rowid <= (select max(rowid) from said) - ?"
            opened.execute(last, [_MOST])

    def ask(self, paragraphs: Sequence[str]) -> None:
        """They are read as soon as the worker comes to it."""
        with self._open() as opened:
            rows = [(paragraph,) for paragraph in paragraphs]
            opened.executemany("insert or ignore into waiting values (?)", rows)

    def waiting(self, most: int) -> list[str]:
        """The latest first: somebody is looking at them."""
        if not self.path.is_file():
            return []
        with self._open() as opened:
            asked = "select paragraph from waiting order by rowid desc limit ?"
            return [paragraph for (paragraph,) in opened.execute(asked, [most])]

    def forget(self) -> None:
        """Another model may say something else."""
        if self.path.is_file():
            with self._open() as opened:
                opened.executescript("delete from said; delete from waiting;")

    @contextmanager
    def _open(self) -> Iterator[sqlite3.Connection]:
        with closing(sqlite3.connect(self.path, timeout=_SECONDS)) as opened, opened:
            opened.executescript(_TABLES)
            yield opened


def _digest(paragraph: str) -> bytes:
    return sha256(paragraph.encode()).digest()
