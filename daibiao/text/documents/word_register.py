"""Write a register as a Word file: landscape A4, with the headings on every page."""

from collections.abc import Iterator
from copy import deepcopy
from io import BytesIO
from typing import Any

import docx
from docx.oxml.section import CT_SectPr

from daibiao.lib.text_filter import filter_content
from daibiao.text.documents import page_standard
from daibiao.text.documents.page_standard import POINTS_PER_MM, TWIPS_PER_POINT, Font
from daibiao.text.documents.printed_register import PrintedRegister, build_register_data
from daibiao.text.documents.word_page import blank_document
from daibiao.text.documents.word_xml import Element, clean, el, field, fonts, off, text, val

_SIDES = ("top", "left", "bottom", "right", "insideH", "insideV")
_FOOTER_SIZE = 9.0
_CELL_PITCH = 1.22  # of the size
_CELL_GAP = 42  # twips above and below a cell's lines


def write(register: PrintedRegister) -> bytes:
    register = filter_content(register)
    data = build_register_data(register)
    document = docx.Document(BytesIO(blank_document()))
    end = document.element.body.sectPr
    for element in elements_of(data):
        end.addprevious(element)
    _set_page(end, data)
    section = document.sections[0]
    document.settings.odd_and_even_pages_header_footer = False
    footer = section.footer._element  # noqa: SLF001 -- a footer has no public element
    footer.clear()
    footer.append(_folio())
    document.core_properties.title = clean(register.title)
    buffer = BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def elements_of(data: dict[str, Any]) -> Iterator[Element]:
    for number, table in enumerate(data["tables"]):
        title = f"{data['title']}{table['part']}"
        fresh = (el("pageBreakBefore"),) if number else ()
        yield _line(title, page_standard.TITLE_FONT, 18, "center", *fresh)
        yield _line("　　".join(data["lines"]), page_standard.SONG_FONT, 10.5, "left")
        yield _table(table)
    if data["signed"]:
        yield _line("", page_standard.SONG_FONT, 10.5, "left")
        yield _line("　　　　　　　　".join(data["signed"]), page_standard.SONG_FONT, 10.5, "left")


def _set_page(properties: CT_SectPr, data: dict[str, Any]) -> None:
    footers = [child for child in properties if child.tag.endswith("footerReference")]
    width, height, side, top, bottom = (
        round(data[name] * POINTS_PER_MM * TWIPS_PER_POINT)
        for name in ("width", "height", "side", "top", "bottom")
    )
    properties.clear()
    properties.extend(footers[:1])
    properties.append(el("pgSz", w=width, h=height, orient="landscape"))
    properties.append(
        el("pgMar", top=top, right=side, bottom=bottom, left=side, header=400, footer=400, gutter=0)
    )


def _line(words: str, font: Font, size: float, align: str, *first: Element) -> Element:
    return el("p", _paragraph(align, *first), _run(words, font, size))


def _paragraph(align: str, *first: Element) -> Element:
    spacing = el("spacing", before=20, after=20, line=240, lineRule="auto")
    return el("pPr", *first, off("snapToGrid"), spacing, val("jc", align))


def _cell_paragraph(size: float, align: str) -> Element:
    """Rows are as high as in the PDF, whatever font stands in, so that the pages break alike."""
    pitch = round(size * _CELL_PITCH * TWIPS_PER_POINT)
    spacing = el("spacing", before=_CELL_GAP, after=_CELL_GAP, line=pitch, lineRule="exact")
    return el("pPr", off("snapToGrid"), spacing, val("jc", align))


def _run(words: str, font: Font, size: float) -> Element:
    return el("r", _run_properties(font, size), *_lines(words))


def _lines(words: str) -> Iterator[Element]:
    """Lines within a cell stay lines."""
    for number, part in enumerate(words.splitlines() or [""]):
        if number:
            yield el("br")
        yield text(clean(part))


def _run_properties(font: Font, size: float) -> Element:
    half = round(size * 2)
    return el("rPr", fonts(font), val("spacing", 0), val("sz", half), val("szCs", half))


def _table(values: dict[str, Any]) -> Element:
    columns = values["columns"]
    widths = [round(column["width"] * TWIPS_PER_POINT) for column in columns]
    lines = (el(side, val="single", sz=4, space=0, color="000000") for side in _SIDES)
    margins = el("tblCellMar", el("left", w=32, type="dxa"), el("right", w=32, type="dxa"))
    properties = el(
        "tblPr",
        el("tblW", w=sum(widths), type="dxa"),
        el("tblBorders", *lines),
        el("tblLayout", type="fixed"),
        margins,
    )
    size, aligns = values["size"], ["center" if one["centred"] else "left" for one in columns]
    head = [_empty_cell(width, page_standard.HEI_FONT, size, "center") for width in widths]
    body = [
        _empty_cell(width, page_standard.SONG_FONT, size, align)
        for width, align in zip(widths, aligns, strict=True)
    ]
    heading = _row([column["heading"] for column in columns], head, is_head=True)
    rows = (_row(row["cells"], body, breaks=row["breaks"]) for row in values["rows"])
    return el(
        "tbl", properties, el("tblGrid", *(el("gridCol", w=w) for w in widths)), heading, *rows
    )


def _row(
    texts: list[str], empty: list[Element], *, is_head: bool = False, breaks: bool = False
) -> Element:
    """Fill copies of the `empty` cells, which is much quicker than building each."""
    no_split = [] if breaks else [el("cantSplit")]
    repeated = [el("tblHeader")] if is_head else []
    cells = [deepcopy(cell) for cell in empty]
    for words, cell in zip(texts, cells, strict=True):
        cell[-1][-1].extend(_lines(words))
    return el("tr", el("trPr", *no_split, *repeated), *cells)


def _empty_cell(width: int, font: Font, size: float, align: str) -> Element:
    place = el("tcPr", el("tcW", w=width, type="dxa"), val("vAlign", "center"))
    run = el("r", _run_properties(font, size))
    return el("tc", place, el("p", _cell_paragraph(size, align), run))


def _folio() -> Element:
    """第 x 页　共 y 页."""
    look = (page_standard.SONG_FONT, _FOOTER_SIZE)
    parts = [_run("第 ", *look), *_field("PAGE"), _run(" 页　共 ", *look), *_field("NUMPAGES")]
    return el("p", _paragraph("center"), *parts, _run(" 页", *look))


def _field(instruction: str) -> list[Element]:
    return [
        el("r", _run_properties(page_standard.SONG_FONT, _FOOTER_SIZE), part)
        for part in field(instruction)
    ]
