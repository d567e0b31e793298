"""Write a one-page form as PDF."""

from __future__ import annotations

from dataclasses import asdict

from daibiao.documents import form
from daibiao.documents.form import PrintedForm
from daibiao.documents.pdf import available_families, system_fonts, typeset
from daibiao.documents.pdf_data import Json


def write(*forms: PrintedForm) -> bytes:
    """Each form on a page of its own. Raises NoChineseFont."""
    fonts = system_fonts()
    sheet = {
        "columns": form.COLUMNS,
        "side": form.SIDE,
        "top": form.TOP,
        "size": form.SIZE,
        "pitch": form.PITCH,
        "inset": form.INSET,
    }
    data = {
        "pages": [_page(printed) for printed in forms],
        "sheet": sheet,
        "fonts": available_families(fonts),
    }
    return typeset("form.typ", {"form": data}, fonts)


def _page(printed: PrintedForm) -> dict[str, Json]:
    return asdict(printed) | {
        "rows": [{**asdict(row), "points": row.points} for row in printed.rows]
    }
