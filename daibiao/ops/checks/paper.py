"""Check that a Chinese font is available for PDFs."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.documents.pdf import NoChineseFont, available_families, system_fonts


def check_pdf_font() -> Iterator[str]:
    try:
        available_families(system_fonts())
    except NoChineseFont as error:
        yield str(error)
