"""Write the volume or one record sheet as PDF or Word, for a reader outside the office."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from functools import cache

from daibiao.binder.assembly import Progress, assemble_volume
from daibiao.binder.evidence import Evidence, Scope
from daibiao.binder.sheets import build_record_sheet
from daibiao.binder.tables import READER
from daibiao.documents import volume_docx, volume_pdf
from daibiao.documents.text_filter import filtering_text
from daibiao.documents.volume import Leaf, Volume
from daibiao.entries.register_row import RegisterRow
from daibiao.exports.cell_formatter import CellFormatter
from daibiao.exports.rows import namesakes
from daibiao.lib.masks import mask_name
from daibiao.lib.refusal import Refused
from daibiao.people.models import Person
from daibiao.people.visibility import mask_text
from daibiao.places.models import Township, Village
from daibiao.reports.facts.privacy import ResidentNames
from daibiao.reports.models import towns_of

WRITERS = {"pdf": volume_pdf.write, "docx": volume_docx.write}


class NothingToBind(Refused):
    def __init__(self, scope: Scope) -> None:
        super().__init__(f"{scope.owner}{scope.year}年没有可以装订的记录。请先登记，或换一个年度。")


def write_volume(
    scope: Scope, evidence: Sequence[Evidence], ending: str, progress: Progress
) -> bytes:
    """Return the file; `ending` is a key of WRITERS. Raises NothingToBind, PdfUnavailable."""
    if scope.period.first > scope.today:
        raise NothingToBind(scope)
    volume = assemble_volume(scope, evidence, progress)
    if not volume.leaves:
        raise NothingToBind(scope)
    return _write(volume, scope.township, ending)


def write_record_sheet(entry: RegisterRow, ending: str) -> bytes:
    """Return an event's sheet as the volume binds it. Raises PdfUnavailable."""
    showing = CellFormatter(year=entry.year, namesakes=namesakes(entry.township))
    sheet = build_record_sheet(entry, showing)
    return _write(Volume(entry.shared.title, (Leaf(sheet),)), entry.township, ending)


def _write(volume: Volume, town: Township, ending: str) -> bytes:
    mask = _build_mask(town)
    with filtering_text(lambda: mask):
        return WRITERS[ending](volume)


def _build_mask(town: Township) -> Callable[[str], str]:
    """Return a filter for free text, which may hold a number or the name of a known resident."""
    residents = ResidentNames(towns_of(town))
    public = [
        name
        for model in (Person, Village)
        for name in model.objects.filter(township=town).values_list("name", flat=True)
    ]
    # Longest first, so that the deputy 王建国 is not taken for the resident 王建.
    names = sorted(filter(None, {*residents.names, *public}), key=len, reverse=True)
    any_name = re.compile("|".join(map(re.escape, names)))

    def hide(match: re.Match[str]) -> str:
        return mask_name(match[0]) if match[0] in residents.names else match[0]

    @cache
    def mask(text: str) -> str:
        text = mask_text(text, READER, town.pk)
        return any_name.sub(hide, text) if residents.find(text) else text

    return mask
