"""Clear the Word and Excel files that earlier releases stored with words that they do not show.

A signed edition keeps its bytes, and is cleaned when it leaves.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress

from daibiao.core.files.actions import replace_content
from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import content_of
from daibiao.core.files.rules import FileKind
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.papers.reports.export.templates import mask_for_all_towns
from daibiao.papers.reports.export.word_files import clear_for_storage
from daibiao.papers.reports.models import Report, Template
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.file_changes import NotFillable


def clear_stored_files() -> None:
    """Clear the files of templates and drafts; one that is lost or damaged stays as it is."""
    tables = (Template._meta.label, Report._meta.label)
    files = Attachment.objects.filter(table__in=tables, kind__in=(FileKind.WORD, FileKind.SHEET))
    # A draft that began from a county's template has the same bytes, and gets the same mask.
    counties = dict(_counties_by_digest())
    copies: dict[str, list[Attachment]] = {}
    for file in files:
        copies.setdefault(file.digest, []).append(file)
    for digest, same in copies.items():
        with suppress(FileNotFoundError, NotFillable, UnreadableDocument):
            stored = content_of(same[0])
            cleared = clear_for_storage(stored, _mask(stored, counties.get(digest)))
            if cleared != stored:
                replace_content(attachments=same, content=cleared, by=Author.operator())


def _counties_by_digest() -> Iterator[tuple[str, int]]:
    counties = dict(Template.objects.exclude(county=None).values_list("pk", "county"))
    files = Attachment.objects.filter(table=Template._meta.label, row__in=counties)
    return ((digest, counties[row]) for digest, row in files.values_list("digest", "row"))


def _mask(package: bytes, county: int | None) -> Callable[[str], str] | None:
    if county is None:
        return None
    towns = Township.objects.filter(county=county).values_list("pk", flat=True)
    return mask_for_all_towns(package, [*towns])
