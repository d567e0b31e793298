"""Build a record that an import overwrote with another."""

from pathlib import Path
from unittest.mock import MagicMock, patch

from django.db.models import Model

from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.review.recovery.detection import find_overwrites
from daibiao.office.importing.tests.correction_samples import (
    OPINIONS,
    THREE,
    import_sheet,
)
from daibiao.office.importing.write import import_run
from daibiao.office.importing.write.rows.writer import BatchWriter
from daibiao.records.matters.models import Opinion

OTHER = "2025.12.8,马兰,东坡村,垃圾乱倒"


def overwrite(row: Model, folder: Path, sheet: str, line: str) -> None:
    """Import `line` over `row`, as the releases that paired rows by position did."""
    pairs = MagicMock(get=lambda key, default=None: row.pk if key[0] is type(row) else default)

    def by_position(_: object, context: ImportContext, __: object) -> None:
        context.corrections = pairs
        context.paired_lines = MagicMock(__contains__=lambda *_: True)

    with (
        patch.object(import_run, "settle_pairings", by_position),
        patch.object(BatchWriter, "_note_deliberate"),
    ):
        assert import_sheet(folder, sheet, line) == {"changed": 1}
    row.refresh_from_db()


def an_overwritten_opinion(folder: Path) -> int:
    """Overwrite 高田's opinion with 马兰's and return the number of the finding."""
    import_sheet(folder, OPINIONS, THREE[0])
    overwrite(Opinion.objects.get(speaker="高田"), folder, OPINIONS, OTHER)
    (number,) = numbers()
    return number


def numbers() -> list[int]:
    return [found.note.pk for found in find_overwrites()]
