"""Tell whether the code that opens old data has changed since every release was last opened.

`script/generate opened` opens them all and then records the digest. Until it has, every run opens
them all.
"""

import hashlib
from functools import cache
from pathlib import Path

PROJECT = Path(__file__).parents[2]
RECORDED = PROJECT / "tests/samples/releases/opened.txt"
UPGRADE_CODE = (
    "daibiao/**/migrations/*.py",
    "daibiao/ops/backup/*.py",
    "daibiao/ops/id_key.py",
    "daibiao/ops/migration_state.py",
    "daibiao/ops/missing_origins.py",
    "daibiao/ops/repairs.py",
    "daibiao/ops/schema_*.py",
    "daibiao/ops/stored_keys.py",
    "daibiao/ops/unplaced_links.py",
    "daibiao/ops/upgrade.py",
    "requirements/base.txt",
    "tests/samples/releases/*/data.tar.xz",
)


def current_digest() -> str:
    digest = hashlib.sha256()
    for pattern in UPGRADE_CODE:
        for path in sorted(PROJECT.glob(pattern)):
            digest.update(path.relative_to(PROJECT).as_posix().encode() + path.read_bytes())
    return digest.hexdigest()


@cache
def has_upgrade_code_changed() -> bool:
    return RECORDED.read_text(encoding="utf-8").strip() != current_digest()


if __name__ == "__main__":
    RECORDED.write_text(f"{current_digest()}\n", encoding="utf-8")
