"""The backup format: a zip with one member per table and upload, and a manifest.

`manifest.json` has each member's SHA-256, each table's row count and each app's latest migration,
so a damaged, truncated or foreign file is detected before anything is written.
"""

from __future__ import annotations

import hashlib
import json
import lzma
import struct
import zipfile
import zlib
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import IO

from daibiao.lib.atomic_write import atomic_file, delete_temporary_files
from daibiao.lib.refusal import Refused

KIND = "daibiao-backup"
FORMAT = 1
ENCRYPTED_MAGIC = b"daibiao-encrypted-backup 1\n"
MANIFEST = "manifest.json"
CHUNK_BYTES = 1 << 20
# what the zip library raises for bytes that are not as they were written
ZIP_ERRORS = (
    zipfile.BadZipFile,
    zlib.error,
    lzma.LZMAError,
    struct.error,
    OSError,
    EOFError,
    RuntimeError,
    ValueError,
    LookupError,
    TypeError,
    OverflowError,
)


class NotABackup(Refused):
    """The file is no backup of this program, or it is damaged."""


@dataclass(kw_only=True)
class Manifest:
    """`migrations` has each app's latest migration, `rows` each table's row count."""

    kind: str = KIND
    format: int = FORMAT
    version: str
    made_at: str
    migrations: dict[str, str]
    rows: dict[str, int] = field(default_factory=dict)
    digests: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class BackupWriter:
    """A backup that is being written."""

    zip: zipfile.ZipFile
    manifest: Manifest

    def table(self, name: str, lines: Iterable[bytes]) -> int:
        """Write the lines of one table; the first is its heading. Returns the number of rows."""
        self.manifest.rows[name] = self._member(f"tables/{name}.jsonl", lines) - 1
        return self.manifest.rows[name]

    def file(self, name: str, stream: IO[bytes]) -> None:
        self._member(name, iter(lambda: stream.read(CHUNK_BYTES), b""))

    def _member(self, name: str, pieces: Iterable[bytes]) -> int:
        digest, count = hashlib.sha256(), 0
        with self.zip.open(name, "w", force_zip64=True) as member:
            for piece in pieces:
                member.write(piece)
                digest.update(piece)
                count += 1
        self.manifest.digests[name] = digest.hexdigest()
        return count


@contextmanager
def open_writer(path: Path, manifest: Manifest) -> Iterator[BackupWriter]:
    """Yield a writer; the private file gets its name only after it has been verified.

    Removes leftovers of interrupted backups. Raises NotABackup if `path` is some other file.
    """
    if path.exists():
        read_manifest(path)  # only an older backup may be replaced
    delete_temporary_files(path.parent)
    with atomic_file(path) as temporary:
        with zipfile.ZipFile(temporary, "w", zipfile.ZIP_DEFLATED, compresslevel=6) as zipped:
            yield BackupWriter(zipped, manifest)
            zipped.writestr(MANIFEST, json.dumps(asdict(manifest), ensure_ascii=False, indent=1))
        with open_reader(temporary) as written:
            written.check()


@dataclass(frozen=True)
class BackupReader:
    """A backup that is being read."""

    zip: zipfile.ZipFile
    manifest: Manifest

    def check(self) -> None:
        """Raises NotABackup where a member is missing, added or not as it was written."""
        members = set(self.zip.namelist()) - {MANIFEST}
        if members != set(self.manifest.digests):
            raise NotABackup(_DAMAGED)
        for name, digest in self.manifest.digests.items():
            if self._digest(name) != digest:
                raise NotABackup(_DAMAGED)

    def _digest(self, name: str) -> str:
        digest = hashlib.sha256()
        try:
            with self.zip.open(name) as member:
                while piece := member.read(CHUNK_BYTES):
                    digest.update(piece)
        except ZIP_ERRORS as error:
            raise NotABackup(_DAMAGED) from error
        return digest.hexdigest()

    @contextmanager
    def table(self, name: str) -> Iterator[IO[bytes]]:
        with self.zip.open(f"tables/{name}.jsonl") as lines:
            yield lines

    def files(self, folder: str) -> list[str]:
        return [name for name in self.manifest.digests if name.startswith(f"{folder}/")]


@contextmanager
def open_reader(path: Path) -> Iterator[BackupReader]:
    """Yield a reader. Raises NotABackup for an invalid file, OSError for an unreadable one."""
    with path.open("rb") as stream, _open_zip(stream, path) as zipped:
        yield BackupReader(zipped, _parse_manifest(zipped, path))


def read_manifest(path: Path) -> Manifest:
    with open_reader(path) as backup:
        return backup.manifest


def _open_zip(stream: IO[bytes], path: Path) -> zipfile.ZipFile:
    if stream.read(len(ENCRYPTED_MAGIC)) == ENCRYPTED_MAGIC:
        raise NotABackup(f"{path.name} 是加密的第二份备份，只能用来恢复。请另外下载一份备份。")
    try:
        return zipfile.ZipFile(stream)
    except ZIP_ERRORS as error:
        raise NotABackup(f"{path} 不是本系统的备份，或者已经损坏。请换一份备份。") from error


def _parse_manifest(zipped: zipfile.ZipFile, path: Path) -> Manifest:
    try:
        manifest = Manifest(**json.loads(zipped.read(MANIFEST)))
    except ZIP_ERRORS as error:
        raise NotABackup(f"{path} 不是本系统的备份，请核对文件。") from error
    if manifest.kind != KIND:
        raise NotABackup(f"{path} 不是本系统的备份，请核对文件。")
    if manifest.format > FORMAT:
        raise NotABackup("这份备份是更新的版本做的，请先升级程序再恢复。")
    return manifest


_DAMAGED = "这份备份已经损坏或被改动，没有恢复任何内容。请换一份备份。"
