"""Write the inspection volume or one event's record sheet as PDF or Word, masked for outsiders."""

from collections.abc import Callable, Sequence
from functools import cache

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.lib.text_filter import filtering_text
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.exports.cell_formatter import CellFormatter
from daibiao.office.exports.rows import namesakes
from daibiao.papers.binder.assembly import Progress, assemble_volume
from daibiao.papers.binder.evidence import Evidence, Scope
from daibiao.papers.binder.news import mask_for_events, unreviewed_paragraphs
from daibiao.papers.binder.sheets import build_record_sheet
from daibiao.papers.binder.story_names import mask_for_stories
from daibiao.records.catalogue.reader import mask_for_outside
from daibiao.text.documents import volume_docx, volume_pdf
from daibiao.text.documents.record_sheet import RecordSheet
from daibiao.text.documents.volume import Leaf, Volume

WRITERS = {"pdf": volume_pdf.write, "docx": volume_docx.write}


class NothingToBind(Refused):
    def __init__(self, scope: Scope) -> None:
        super().__init__(f"{scope.owner}{scope.year}年没有可以装订的记录。请先登记，或换一个年度。")


def write_volume(
    scope: Scope, evidence: Sequence[Evidence], ending: str, progress: Progress
) -> bytes:
    """Return the inspection volume as PDF or Word. Raises NothingToBind, PdfUnavailable.

    `ending` is the file extension, a key of WRITERS.
    """
    if scope.period.first > scope.today:
        raise NothingToBind(scope)
    volume = assemble_volume(scope, evidence, progress)
    if not volume.leaves:
        raise NothingToBind(scope)
    return _write(volume, ending, mask_for_volume(scope, evidence))


def mask_for_volume(scope: Scope, evidence: Sequence[Evidence]) -> Callable[[str], str]:
    """Return a function that masks residents and private matters in the volume's text."""
    of_stories, of_residents = mask_for_stories(scope, evidence), mask_for_outside(scope.township)
    return cache(lambda text: of_residents(of_stories(scope.mask_headings(text))))


def write_record_sheet(entry: RegisterRow, ending: str, viewer: Author | None = None) -> bytes:
    """Return an event's record sheet (活动记录表) as a PDF or Word file. Raises PdfUnavailable.

    A `viewer` who may read pasted text also gets the pasted account that is not yet reviewed.
    """
    showing = CellFormatter(year=entry.year, namesakes=namesakes(entry.township))
    sheet = build_record_sheet(
        entry, showing, unreviewed_paragraphs(entry, viewer) if viewer else ()
    )
    volume = Volume(entry.shared.title, (Leaf(sheet),))
    return _write(volume, ending, mask_for_events(entry.township, [entry.shared.pk]))


def write_sheet(sheet: RecordSheet, town: Township, ending: str) -> bytes:
    """Return any one record sheet as a file. Raises PdfUnavailable."""
    return _write(Volume(sheet.title, (Leaf(sheet),)), ending, mask_for_events(town, ()))


def _write(volume: Volume, ending: str, mask: Callable[[str], str]) -> bytes:
    with filtering_text(lambda: mask):
        return WRITERS[ending](volume)
