"""Load a report's pictures, which are attached to its database row and shared by its editions."""

from collections.abc import Iterable, Mapping
from contextlib import suppress

from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import content_of, files_of
from daibiao.papers.reports.drafts.draft import PICTURE_KEY_CHARS, Draft
from daibiao.papers.reports.models import Report
from daibiao.text.documents.paper import Picture


def picture_files(report: Report) -> dict[str, Attachment]:
    """Return a report's picture attachments, by the key that its text uses for each."""
    pictures = (file for file in files_of(report) if file.is_picture)
    return {file.brought[:PICTURE_KEY_CHARS]: file for file in pictures}


def pictures_of(report: Report, draft: Draft) -> Mapping[str, Picture]:
    """Return the pictures that the draft shows, with sizes in pixels."""
    files = picture_files(report) if draft.pictures else {}
    return read_pictures(file for key, file in files.items() if key in draft.pictures)


def read_pictures(files: Iterable[Attachment]) -> dict[str, Picture]:
    pictures = {}
    for file in files:
        with suppress(FileNotFoundError):  # doctor names it, and the paper says that it is missing
            pictures[file.brought[:PICTURE_KEY_CHARS]] = Picture(
                content_of(file), file.width, file.height
            )
    return pictures
