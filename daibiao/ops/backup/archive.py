"""The backup format: a zip with one member per table and upload, and a manifest.

`manifest.json` has each member's SHA-256, each table's row count and each app's latest migration,
so a damaged, truncated or foreign file is detected before anything is written.

Format 1 holds everything. Format 2 only lists the attachments with their digests; their content is
in a pool beside the file (see `pool.py`).
"""

import hashlib
import json
import lzma
import struct
import zipfile
import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, field
from functools import cached_property
from pathlib import Path, PurePosixPath
from typing import IO, Any

from daibiao.lib.atomic_write import atomic_file, delete_temporary_files
from daibiao.lib.refusal import Refused

KIND = "daibiao-backup"
FORMAT = 1
LISTING_FORMAT = 2
LISTING = "attachments.json"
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


class MissingAttachments(Refused):
    """The backup is whole, but some attachments that it lists were not found."""


# Yields the content of a listed attachment, given its member name and its digest.
AttachmentSource = Callable[[str, str], Iterator[bytes]]


def read_chunks(stream: IO[bytes]) -> Iterator[bytes]:
    return iter(lambda: stream.read(CHUNK_BYTES), b"")


def digest_of(chunks: Iterable[bytes]) -> str:
    digest = hashlib.sha256()
    for chunk in chunks:
        digest.update(chunk)
    return digest.hexdigest()


@dataclass(kw_only=True)
class Manifest:
    """`migrations` has each app's latest migration, `rows` each table's row count.

    `number` orders an installation's backups; it is 0 in those of earlier releases.
    """

    kind: str = KIND
    format: int = FORMAT
    version: str
    made_at: str
    migrations: dict[str, str]
    rows: dict[str, int] = field(default_factory=dict)
    digests: dict[str, str] = field(default_factory=dict)
    number: int = 0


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
        self._member(name, read_chunks(stream))

    def listing(self, digests: Mapping[str, str]) -> None:
        """List attachments by member name instead of holding them."""
        if digests:
            self.manifest.format = LISTING_FORMAT
            self._member(LISTING, [json.dumps(digests).encode()])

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
def write_to(target: Path | IO[bytes], manifest: Manifest) -> Iterator[BackupWriter]:
    """Yield a writer, and add the manifest when it is done."""
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, compresslevel=6) as zipped:
        yield BackupWriter(zipped, manifest)
        zipped.writestr(MANIFEST, json.dumps(asdict(manifest), ensure_ascii=False, indent=1))


@contextmanager
def open_writer(path: Path, manifest: Manifest) -> Iterator[BackupWriter]:
    """Yield a writer; the private file gets its name only after it has been verified.

    Removes leftovers of interrupted backups. Raises NotABackup if `path` is some other file.
    """
    if path.exists():
        read_manifest(path)  # only an older backup may be replaced
    delete_temporary_files(path.parent)
    with atomic_file(path) as temporary:
        with write_to(temporary, manifest) as writer:
            yield writer
        with open_reader(temporary) as written:
            written.check_members()


@dataclass
class BackupReader:
    """A backup that is being read. Listed attachments are looked for in `sources`, in order."""

    zip: zipfile.ZipFile
    manifest: Manifest
    sources: Sequence[AttachmentSource] = ()
    _found: dict[str, AttachmentSource] = field(default_factory=dict)

    @cached_property
    def listed(self) -> dict[str, str]:
        """The digests of the attachments that are not in the file itself, by member name."""
        if LISTING not in self.manifest.digests:
            return {}
        try:
            return dict(json.loads(self.zip.read(LISTING)))
        except ZIP_ERRORS as error:
            raise NotABackup(_DAMAGED) from error

    def check(self, *, allow_missing: bool = False) -> int:
        """Verify the file and find its listed attachments; return how many were not found.

        Raises NotABackup, and MissingAttachments unless `allow_missing`.
        """
        self.check_members()
        absent = (name for name in self.listed if not self._find(name))
        missing = len({PurePosixPath(name).stem for name in absent})  # a thumbnail counts with it
        if missing and not allow_missing:
            raise MissingAttachments(_MISSING.format(count=missing))
        return missing

    def check_members(self) -> None:
        """Raises NotABackup where a member is missing, added or not as it was written."""
        if set(self.zip.namelist()) - {MANIFEST} != set(self.manifest.digests):
            raise NotABackup(_DAMAGED)
        for name, digest in self.manifest.digests.items():
            try:
                is_intact = digest_of(self.read(name)) == digest
            except ZIP_ERRORS as error:
                raise NotABackup(_DAMAGED) from error
            if not is_intact:
                raise NotABackup(_DAMAGED)

    def _find(self, name: str) -> bool:
        digest = self.listed[name]
        for source in self.sources:
            with suppress(OSError, NotABackup):
                if digest_of(source(name, digest)) == digest:
                    self._found[name] = source
                    return True
        return False

    @contextmanager
    def table(self, name: str) -> Iterator[IO[bytes]]:
        with self.zip.open(f"tables/{name}.jsonl") as lines:
            yield lines

    def files(self, folder: str) -> list[str]:
        """Return the names of the members, and of the listed files that `check` has found."""
        names = (*self.manifest.digests, *self._found)
        return [name for name in names if name.startswith(f"{folder}/")]

    def read(self, name: str) -> Iterator[bytes]:
        if name in self._found:
            yield from self._found[name](name, self.listed[name])
        else:
            with self.zip.open(name) as member:
                yield from read_chunks(member)

    def extract(self, name: str, target: Path) -> None:
        """Write one file to `target`, atomically and for its owner alone."""
        target.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        with atomic_file(target) as temporary, temporary.open("wb") as copy:
            copy.writelines(self.read(name))


@contextmanager
def open_reader(path: Path, sources: Sequence[AttachmentSource] = ()) -> Iterator[BackupReader]:
    """Yield a reader. Raises NotABackup for an invalid file, OSError for an unreadable one."""
    with path.open("rb") as stream, _open_zip(stream, path) as zipped:
        yield BackupReader(zipped, _parse_manifest(zipped, path), sources)


def read_manifest(path: Path) -> Manifest:
    with open_reader(path) as backup:
        return backup.manifest


def read_table(backup: BackupReader, name: str) -> Iterator[dict[str, Any]]:
    """The rows of one table by their columns."""
    if name not in backup.manifest.rows:
        return
    with backup.table(name) as lines:
        names = json.loads(next(lines))
        for line in lines:
            yield dict(zip(names, json.loads(line), strict=True))


def _open_zip(stream: IO[bytes], path: Path) -> zipfile.ZipFile:
    if stream.read(len(ENCRYPTED_MAGIC)) == ENCRYPTED_MAGIC:
        raise NotABackup(f"{path.name} 是加密的第二份备份，只能用来恢复。请另外下载一份备份。")
    try:
        return zipfile.ZipFile(stream)
    except ZIP_ERRORS as error:
        raise NotABackup("所选的文件不是本系统的备份，或者已经损坏。请换一份备份。") from error


def _parse_manifest(zipped: zipfile.ZipFile, path: Path) -> Manifest:
    try:
        manifest = Manifest(**json.loads(zipped.read(MANIFEST)))
    except ZIP_ERRORS as error:
        raise NotABackup("所选的文件不是本系统的备份，请核对文件。") from error
    if manifest.kind != KIND:
        raise NotABackup("所选的文件不是本系统的备份，请核对文件。")
    if manifest.format > LISTING_FORMAT:
        raise NotABackup("这份备份是更新的版本做的，请先升级程序再恢复。")
    return manifest


_DAMAGED = "这份备份已经损坏或被改动，没有恢复任何内容。请换一份备份。"
_MISSING = (
    "这份备份有{count}个照片和附件没有找到，或者已经损坏。"
    "它们存在备份旁边的 attachments 文件夹里，请把整个文件夹一起带来。"
)
