"""The interface through which an import handles the news items uploaded with its tables.

They must be recorded after the tables and in the same transaction, so the import calls that layer
through this interface. The setting IMPORT_COMPANION names the module that implements it.
"""

from importlib import import_module
from typing import Protocol, cast

from django.conf import settings

from daibiao.core.registers.author import Author
from daibiao.office.importing.models import ImportBatch, ImportJob


class Companion(Protocol):
    def preview_items(self, job: ImportJob) -> None:
        """Preview the job's news items after the trial write of its rows; all is rolled back."""

    def write_items(self, job: ImportJob, batch: ImportBatch, by: Author) -> None:
        """Save the job's news items and list them in `batch.told`, which the caller saves."""

    def undo_items(self, batch: ImportBatch, by: Author) -> None:
        """Undo the batch's news items; called before its rows are undone. Raises Refused."""


def load_companion() -> Companion:
    return cast(Companion, import_module(settings.IMPORT_COMPANION))
