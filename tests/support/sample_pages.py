"""Load a sample town's sheets as the importer reads them, with their expected values."""

from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

from daibiao.lib.sheets import read
from daibiao.office.importing.layouts.splitters.logbook import LOG
from daibiao.office.importing.tests.samples import town
from daibiao.office.parsing.lines import ImportPage
from tests.support.single_sheets import sheet_pages


@cache
def pages_of(folder: Path) -> list[tuple[str, dict[str, Any], list[ImportPage]]]:
    """Return each sheet's file, truth and pages; a town is read once."""
    return list(_pages_of(folder))


def _pages_of(folder: Path) -> Iterator[tuple[str, dict[str, Any], list[ImportPage]]]:
    book, manifest = town(folder)
    for file in manifest["files"]:
        workbook = read(folder / "registers" / file["file"])
        for sheet, sheet_truth in zip(workbook.sheets, file["sheets"], strict=True):
            pages = [p for p in sheet_pages(sheet, book, named=workbook.named) if p.layout != LOG]
            for page in pages:
                page.source = list(page.lines)
            yield file["file"], sheet_truth, pages
