"""版记 for Word: who gets copies, who printed it and when, at the foot of the last page."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.documents import sheet
from daibiao.documents.paper import Imprint, Line, Run, line
from daibiao.documents.sheet import Measure
from daibiao.documents.word_xml import OPEN_COLOUR, Element, clean, el, fonts, paragraph, text, val

_EIGHTHS_OF_A_POINT = 8
_BLANK = "\u3000"
_COPIES = "抄送："


def build_imprint(content: Imprint | None) -> Iterator[Element]:
    """Yield a floating table at the bottom of the text area, as wide as the text."""
    if content is None:
        return
    right = sheet.TEXT_WIDTH.twips - sheet.IMPRINT_SIZE.twips
    stop = el("tabs", el("tab", val="right", pos=right))
    rows = [_row(words, _hanging()) for words in content.rows]
    if content.is_printed or not rows:
        rows.append(_row((Run(f"{_BLANK}{content.printed_by}\t"), *line(content.printed_on)), stop))
    width = sheet.TEXT_WIDTH.twips
    yield paragraph("Salutation")  # programs that let no table hang show it after the text
    yield el("tbl", _properties(), el("tblGrid", el("gridCol", w=width)), *rows)
    # a table must have a paragraph after it; this one takes no room that could be seen
    yield paragraph("Salutation", properties=(el("spacing", line=20, lineRule="exact"),))


def _hanging() -> Element:
    """One character free on both sides; further lines begin where the first copy's name does."""
    size = sheet.IMPRINT_SIZE.twips
    return el("ind", left=size * (1 + len(_COPIES)), right=size, hanging=size * len(_COPIES))


def _properties() -> Element:
    # measured from the edge of the page: LibreOffice lets a table as wide as the text hang only so
    place = el(
        "tblpPr",
        vertAnchor="margin",
        horzAnchor="page",
        tblpX=sheet.INNER.twips,
        tblpYSpec="bottom",
    )
    rules = (
        _rule("top", sheet.RULE_WIDTH),
        _rule("bottom", sheet.RULE_WIDTH),
        _rule("insideH", sheet.THIN_RULE_WIDTH),
    )
    edges = (el(side, w=0, type="dxa") for side in ("left", "right"))
    return el(
        "tblPr", place, el("tblW", w=sheet.TEXT_WIDTH.twips, type="dxa"),
        el("tblBorders", *rules), el("tblLayout", type="fixed"), el("tblCellMar", *edges),
    )  # fmt: skip


def _rule(side: str, width: Measure) -> Element:
    thickness = round(width.points * _EIGHTHS_OF_A_POINT)
    return el(side, val="single", sz=thickness, space=0, color="000000")


def _row(words: Line, *more: Element) -> Element:
    width = el("tcPr", el("tcW", w=sheet.TEXT_WIDTH.twips, type="dxa"))
    body = paragraph("Salutation", *_words(words), properties=(*more, val("jc", "left")))
    return el("tr", el("trPr", el("cantSplit")), el("tc", width, body))


def _words(words: Line) -> Iterator[Element]:
    """The words, set apart at the tab."""
    size = sheet.IMPRINT_SIZE.half_points
    for piece in words:
        for number, part in enumerate(piece.text.split("\t")):
            marks = [val("highlight", OPEN_COLOUR)] if piece.is_open else []
            formatting = el(
                "rPr", fonts(sheet.BODY_FONT), val("sz", size), val("szCs", size), *marks
            )
            gap = [el("tab")] if number else []
            yield el("r", formatting, *gap, text(clean(part)))
