"""Write a bound volume as PDF, and find the page on which each of its leaves begins.

The engine holds all that it lays out, about 2 MiB a page. So the leaves are set in parts, then the
contents with their page numbers, and the parts are joined.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import asdict
from io import BytesIO
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from pypdf import PdfReader, PdfWriter
from pypdf.generic import ArrayObject, NameObject

from daibiao.lib.text_filter import filter_content
from daibiao.text.documents import form_pdf, pdf, record_sheet
from daibiao.text.documents.paper import Picture
from daibiao.text.documents.paper_style import COMPACT
from daibiao.text.documents.pdf_data import Json, build_sheet_data, wrap_in_svg
from daibiao.text.documents.pdf_process import end_idle_engines
from daibiao.text.documents.printed_form import GAP
from daibiao.text.documents.volume import Volume
from daibiao.text.documents.volume_parts import Part, split_into_parts

TEMPLATE = "volume.typ"
ITEM_LEVEL = 2
LEAF_LINK = "leaf:"  # how a line of the contents names its leaf, until the parts are joined


def write(volume: Volume) -> bytes:
    """Raises PdfUnavailable."""
    volume = filter_content(volume)
    # As files, hundreds of photographs are not copied with every copy of the data.
    with TemporaryDirectory(prefix="daibiao-volume-") as name:
        folder, numbers = Path(name), count()

        def store(picture: Picture) -> str:
            number = next(numbers)
            (folder / f"{number}.jpg").write_bytes(picture.content)
            (folder / f"{number}.svg").write_bytes(wrap_in_svg(picture, f"{number}.jpg").encode())
            return f"{number}.svg"

        parts = list(split_into_parts(volume, store))
        if len(parts) == 1 and not volume.contents:  # no page number is needed beforehand
            unmarked = [leaf | {"is_first": False} for leaf in parts[0]]
            data = _front_data(volume, ()) | {"leaves": unmarked}
            return pdf.typeset_in(folder, TEMPLATE, {"volume": data})
        readers: list[PdfReader] = []
        starts: list[int] = []
        for part in _one_by_one(parts):
            before = sum(len(reader.pages) for reader in readers)
            readers.append(_typeset(folder, _volume_data(volume, part, before)))
            starts += [before + page for page in _bookmarked_pages(readers[-1])]
        front = [_typeset(folder, _front_data(volume, starts))] if volume.cover else []
    return _join(volume, front, readers, starts)


def first_pages(volume: Volume) -> list[int]:
    """Return the number of each leaf's first page in the PDF. Raises PdfUnavailable."""
    starts: list[int] = []
    before = 0
    for part in _one_by_one(split_into_parts(volume, lambda _: None)):
        pages = pdf.query(TEMPLATE, {"volume": _volume_data(volume, part, before)}, "<pages>")
        starts += pages["first"]
        before = pages["last"]
    return starts


def _one_by_one(parts: Iterable[Part]) -> Iterator[Part]:
    """An engine keeps its layouts, so each further part gets a new one."""
    for number, part in enumerate(parts):
        if number:
            end_idle_engines()
        yield part


def _typeset(folder: Path, data: dict[str, Json]) -> PdfReader:
    return PdfReader(BytesIO(pdf.typeset_in(folder, TEMPLATE, {"volume": data})))


def _bookmarked_pages(reader: PdfReader) -> list[int]:
    """The template gives each leaf one bookmark; return their pages, counted from 1."""
    marks: list[Any] = reader.outline
    return [(reader.get_destination_page_number(mark) or 0) + 1 for mark in marks]


def _volume_data(volume: Volume, part: Part, pages_before: int) -> dict[str, Json]:
    return {
        "title": volume.title,
        "cover": None,
        "has_footer": volume.cover is not None,
        "pages_before": pages_before,
        "leaves": part,
        "sheet": form_pdf.SHEET
        | {
            "gap": GAP,
            "label": record_sheet.LABEL_WIDTH,
            "photo_gap": record_sheet.PHOTO_GAP,
            "caption": record_sheet.CAPTION_SIZE,
        },
        "paper_sheet": build_sheet_data(COMPACT),
        "fonts": pdf.available_families(),
    }


def _front_data(volume: Volume, starts: Sequence[int]) -> dict[str, Json]:
    contents = [asdict(line) for line in volume.contents]
    for line in contents:
        if line["leaf"] is not None:
            line |= {"page": starts[line["leaf"]], "link": f"{LEAF_LINK}{line['leaf']}"}
    cover = asdict(volume.cover) if volume.cover else None
    return _volume_data(volume, [], 0) | {"cover": cover, "contents": contents}


def _join(
    volume: Volume, front: Sequence[PdfReader], parts: Sequence[PdfReader], starts: Sequence[int]
) -> bytes:
    """Return one file, with the contents as its bookmarks and as links."""
    writer = PdfWriter()
    for reader in (*front, *parts):
        writer.append(reader, import_outline=False)
    unnumbered = sum(len(reader.pages) for reader in front)
    indexes = [unnumbered + start - 1 for start in starts]
    for page in writer.pages[:unnumbered]:
        for reference in page.annotations or ():
            link = reference.get_object()
            target = writer.pages[indexes[int(link.pop("/A")["/URI"].removeprefix(LEAF_LINK))]]
            link[NameObject("/Dest")] = ArrayObject([target.indirect_reference, NameObject("/Fit")])
    _add_bookmarks(writer, volume, indexes)
    writer.add_metadata({"/Title": volume.title})
    joined = BytesIO()
    writer.write(joined)
    return joined.getvalue()


def _add_bookmarks(writer: PdfWriter, volume: Volume, indexes: Sequence[int]) -> None:
    item = None
    for line in volume.contents:
        if line.leaf is None:
            continue
        is_item = line.level <= ITEM_LEVEL
        parent = None if is_item else item
        mark = writer.add_outline_item(
            title=line.text, page_number=indexes[line.leaf], parent=parent
        )
        if is_item:
            item = mark
