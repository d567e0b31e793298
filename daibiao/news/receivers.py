"""Connect news items to the import's signals. Every command loads this, so the rest loads late."""

from typing import Any

from django.dispatch import receiver

from daibiao.office.importing import signals


@receiver(signals.job_tried)
def preview_items(**sent: Any) -> None:
    from daibiao.news import import_jobs  # noqa: PLC0415

    import_jobs.preview_items(sent["job"])


@receiver(signals.job_written)
def write_items(**sent: Any) -> None:
    from daibiao.news import import_jobs  # noqa: PLC0415

    import_jobs.write_items(sent["job"], sent["batch"], sent["by"])


@receiver(signals.batch_undoing)
def undo_items(**sent: Any) -> None:
    from daibiao.news import import_jobs  # noqa: PLC0415

    import_jobs.undo_items(sent["batch"], sent["by"])
