"""A migration that has landed is never renamed, renumbered or edited: offices have applied it."""

import hashlib
from pathlib import Path

PROJECT = Path(__file__).parent.parent
LIST = PROJECT / "tests/samples/releases/migrations.txt"


def listed() -> dict[str, str]:
    """The digest of each landed migration, by its path."""
    lines = LIST.read_text(encoding="utf-8").splitlines()
    return {path: digest for digest, path in (line.split("  ") for line in lines)}


def current_digests() -> dict[str, str]:
    return {
        path.relative_to(PROJECT).as_posix(): hashlib.sha256(path.read_bytes()).hexdigest()
        for path in (PROJECT / "daibiao").glob("**/migrations/[0-9]*.py")
    }


def land() -> None:
    """Add what is new; what is listed stays as it is. `script/generate landed` calls it."""
    lines = sorted((path, digest) for path, digest in {**current_digests(), **listed()}.items())
    LIST.write_text("".join(f"{digest}  {path}\n" for path, digest in lines), encoding="utf-8")


def test_no_landed_migration_was_changed() -> None:
    now = current_digests()
    changed = {path for path, digest in listed().items() if now.get(path) != digest}
    assert changed == set(), "put them back as they were, and write a new migration"


def test_every_migration_is_listed_as_landed() -> None:
    assert current_digests().keys() - listed().keys() == set(), "run: script/generate landed"
