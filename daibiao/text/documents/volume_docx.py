"""Write a bound volume as a Word file, with page references in its contents."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from io import BytesIO
from itertools import count

import docx
from docx.document import Document
from docx.oxml.ns import qn

from daibiao.lib.text_filter import filter_content
from daibiao.text.documents import (
    form_docx,
    printed_form,
    printed_register,
    record_sheet,
    volume_pdf,
    word_register,
)
from daibiao.text.documents.docx import bound_elements
from daibiao.text.documents.form_docx import line, twips
from daibiao.text.documents.page_standard import (
    HEI_FONT,
    SONG_FONT,
    TITLE_FONT,
    TWIPS_PER_POINT,
    Font,
)
from daibiao.text.documents.paper import Paper, Picture, Run
from daibiao.text.documents.paper_style import COMPACT
from daibiao.text.documents.pdf import NoChineseFont
from daibiao.text.documents.printed_form import FormCell, PrintedForm
from daibiao.text.documents.printed_register import PrintedRegister
from daibiao.text.documents.record_sheet import Photo, RecordSheet
from daibiao.text.documents.volume import Content, ContentsLine, Cover, Volume
from daibiao.text.documents.word_insets import Insets
from daibiao.text.documents.word_page import blank_document
from daibiao.text.documents.word_xml import Element, clean, el, field, fonts, off, text, val

FOOTER_SIZE = 9.0
FOOTER_RISE = 7.0  # mm
# By level: the font, its size, and the points above the line.
CONTENTS_STYLES = {1: (HEI_FONT, 13.0, 10), 2: (SONG_FONT, 12.0, 4), 3: (SONG_FONT, 10.5, 0)}
CONTENTS_INDENT = 7.0  # mm for each level


def write(volume: Volume) -> bytes:
    """Each leaf is a section, so it begins a page and has its own orientation and footer."""
    volume = filter_content(volume)
    document = docx.Document(BytesIO(blank_document(COMPACT)))
    document.settings.odd_and_even_pages_header_footer = False
    body = document.element.body
    body.clear()
    insets, charts = Insets(document.part), count(1)
    parts = dict.fromkeys(leaf.part for leaf in volume.leaves if volume.cover)
    footers = {part: _add_footer(document, part) for part in parts}
    sections: list[tuple[list[Element], Element]] = []
    if volume.cover:
        sections.append((list(_cover(volume.cover)), _section()))
    if volume.cover and volume.contents:
        sections.append((list(_contents(volume)), _section()))
        # Word breaks pages by its own fonts, so it is asked to count them again on opening.
        document.settings.element.find(qn("w:compat")).addprevious(val("updateFields", "true"))
    for at, leaf in enumerate(volume.leaves):
        elements = list(_content(leaf.content, insets, charts))
        elements[0].insert(1, el("bookmarkStart", id=at, name=_bookmark(at)))
        elements[0].append(el("bookmarkEnd", id=at))
        is_wide = isinstance(leaf.content, PrintedRegister)
        section = _section(footers.get(leaf.part), is_wide=is_wide, is_first=at == 0)
        sections.append((elements, section))
    for elements, section in sections:
        # A paragraph carries the section; a thin one cannot make an empty page.
        end = el("p", el("pPr", _spacing(1)))
        body.extend([*elements, end])
        (body if section is sections[-1][1] else end[0]).append(section)
    insets.finish()
    document.core_properties.title = clean(volume.title)
    buffer = BytesIO()
    document.save(buffer)
    return buffer.getvalue()


def _section(
    footer: str | None = None, *, is_wide: bool = False, is_first: bool = False
) -> Element:
    section = el("sectPr")
    if footer:
        section.append(el("footerReference", type="default"))
        section[0].set(qn("r:id"), footer)
    short, long = twips(printed_register.HEIGHT), twips(printed_register.WIDTH)
    size = el("pgSz", w=long, h=short, orient="landscape")
    page = printed_register if is_wide else printed_form
    side, top = twips(page.SIDE), twips(page.TOP)
    margins = {"top": top, "right": side, "bottom": top, "left": side}
    section.append(size if is_wide else el("pgSz", w=short, h=long))
    section.append(el("pgMar", **margins, header=0, footer=twips(FOOTER_RISE), gutter=0))
    section.extend([el("pgNumType", start=1)] if is_first else [])
    return section


def _add_footer(document: Document, part: str) -> str:
    """Add a footer with the part's name and the page number, and return its relation."""
    footer, relation = document.part.add_footer_part()  # type: ignore[no-untyped-call]
    pieces = (text(clean(f"{part}　　— ")), *field("PAGE"), text(" —"))
    runs = _runs(pieces, SONG_FONT, FOOTER_SIZE)
    footer.element.clear()
    footer.element.append(el("p", el("pPr", _spacing(12), val("jc", "center")), *runs))
    return str(relation)


def _spacing(pitch: float, above: float = 0) -> Element:
    before, height = round(above * TWIPS_PER_POINT), round(pitch * TWIPS_PER_POINT)
    return el("spacing", before=before, after=0, line=height, lineRule="exact")


def _runs(pieces: Sequence[Element], font: Font, size: float) -> list[Element]:
    half_points = round(size * 2)
    return [
        el("r", el("rPr", fonts(font), val("spacing", 0), val("sz", half_points)), piece)
        for piece in pieces
    ]


def _centred(words: str, font: Font, size: float, above: float = 0) -> Element:
    formatting = el("pPr", _spacing(size * 1.6, above), val("jc", "center"))
    return el("p", formatting, *_runs([text(clean(words))], font, size))


def _cover(cover: Cover) -> Iterator[Element]:
    for number, words in enumerate(cover.owner.split("\n")):
        yield _centred(words, TITLE_FONT, 26, above=4 if number else 150)
    yield _centred(cover.title, TITLE_FONT, 42, above=24)
    yield _centred(cover.subtitle, HEI_FONT, 20, above=20)
    for number, words in enumerate(cover.lines):
        yield _centred(words, SONG_FONT, 15, above=4 if number else 230)


def _bookmark(leaf: int) -> str:
    return f"leaf{leaf}"


def _contents(volume: Volume) -> Iterator[Element]:
    """Until a program counts the pages itself, the references show those of the PDF."""
    pages: list[int] = []
    with suppress(NoChineseFont):
        pages = volume_pdf.first_pages(volume)
    yield _centred("目　录", TITLE_FONT, 20)
    yield from (_contents_line(entry, pages) for entry in volume.contents)


def _contents_line(entry: ContentsLine, pages: Sequence[int]) -> Element:
    font, size, above = CONTENTS_STYLES[entry.level]
    if entry.leaf is None:
        leader, end = "none", [text(entry.note)]
    else:
        shown = str(pages[entry.leaf]) if pages else ""
        leader, end = "dot", field(f"PAGEREF {_bookmark(entry.leaf)} \\h", shown)
    formatting = el(
        "pPr",
        el("tabs", el("tab", val="right", leader=leader, pos=twips(printed_form.WIDTH))),
        _spacing(18, above),
        el("ind", left=twips(CONTENTS_INDENT * (entry.level - 1))),
    )
    return el("p", formatting, *_runs([text(clean(entry.text)), el("tab"), *end], font, size))


def _content(content: Content, insets: Insets, charts: Iterator[int]) -> Iterator[Element]:
    if isinstance(content, PrintedRegister):
        return word_register.elements_of(printed_register.build_register_data(content))
    if isinstance(content, PrintedForm):
        return form_docx.page_elements(content, is_first=True)
    if isinstance(content, RecordSheet):
        return _sheet(content, insets, charts)
    return _text(content, insets, charts)


def _sheet(sheet: RecordSheet, insets: Insets, charts: Iterator[int]) -> Iterator[Element]:
    yield from form_docx.head(sheet.title, sheet.under)
    yield _growing_table([record_sheet.cells_of(row) for row in sheet.rows])
    for row in record_sheet.lay_out_photos(sheet):
        yield el("p", el("pPr", _spacing(record_sheet.PHOTO_GAP / printed_form.MM_PER_POINT)))
        yield _photo_row(row, record_sheet.photos_per_row(len(sheet.photos)), insets)
    if sheet.news:
        start = (el("pageBreakBefore"), _spacing(1)) if sheet.photos else (_spacing(18),)
        yield el("p", el("pPr", *start))
        yield from _text(sheet.news, insets, charts)
    for scan in record_sheet.lay_out_scans(sheet):
        yield line(scan.caption, HEI_FONT, 12, el("pageBreakBefore"))
        yield _picture(scan.picture, insets)


def _growing_table(rows: Sequence[Sequence[FormCell]]) -> Element:
    """A form's table whose rows are as high as their text."""
    table = form_docx.table([printed_form.FormRow(tuple(cells)) for cells in rows])
    for height in table.iter(qn("w:trHeight")):
        height.set(qn("w:hRule"), "atLeast")
    return table


def _photo_row(row: Sequence[Photo], across: int, insets: Insets) -> Element:
    width = twips(printed_form.WIDTH) // across
    margins = el("tblCellMar", el("left", w=0, type="dxa"), el("right", w=0, type="dxa"))
    cells = (
        el(
            "tc",
            el("tcPr", el("tcW", w=width, type="dxa")),
            _picture(photo.picture, insets),
            _centred(photo.caption, SONG_FONT, record_sheet.CAPTION_SIZE),
        )
        for photo in row
    )
    return el(
        "tbl",
        el("tblPr", val("jc", "center"), el("tblLayout", type="fixed"), margins),
        el("tblGrid", *(el("gridCol", w=width) for _ in row)),
        el("tr", el("trPr", el("cantSplit")), *cells),
    )


def _picture(picture: Picture, insets: Insets) -> Element:
    spacing = el("spacing", before=0, after=0, line=240, lineRule="auto")
    formatting = el("pPr", off("snapToGrid"), spacing, val("jc", "center"))
    return el("p", formatting, *insets.runs((Run("", picture=picture),)))


def _text(paper: Paper, insets: Insets, charts: Iterator[int]) -> Iterator[Element]:
    yield el("p", el("pPr", _spacing(1)))  # takes the bookmark, which a table cannot
    yield from bound_elements(paper, insets, charts)
