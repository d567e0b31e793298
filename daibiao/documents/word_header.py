"""版头 for Word: the red mark, the document number, the red rule."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.documents import sheet, signature
from daibiao.documents.paper import Header, Run, line, text_of
from daibiao.documents.word_xml import Element, clean, el, fonts, paragraph, run, text, val

_EIGHTHS_OF_A_POINT = 8


def build_header(content: Header | None) -> Iterator[Element]:
    if content is None:
        return
    yield _mark(content.mark)
    for _ in range(2):
        yield paragraph("Salutation")
    yield _number(content)
    for _ in range(2):
        yield paragraph("Salutation")


def _mark(mark: str) -> Element:
    size = signature.mark_size(mark)
    spacing = el(
        "spacing", before=sheet.MARK_DROP.twips, line=round(size * 1.2 * 20), lineRule="exact"
    )
    formatting = el(
        "rPr", fonts(sheet.TITLE_FONT), val("color", sheet.RED), val("sz", round(size * 2))
    )
    return paragraph("Title", el("r", formatting, text(clean(mark))), properties=(spacing,))


def _number(content: Header) -> Element:
    """The number stands in the middle; with a signer it goes left and the signer right."""
    thickness = round(sheet.RULE_WIDTH.points * _EIGHTHS_OF_A_POINT)
    space = round(sheet.RULE_DROP.points)
    rule = el("bottom", val="single", sz=thickness, space=space, color=sheet.RED)
    words = [run(piece, sheet.BODY_FONT) for piece in line(content.number)]
    if content.signer:
        words = _with_signer(content)
    where = val("jc", "left" if content.signer else "center")
    return paragraph("Salutation", *words, properties=(el("pBdr", rule), where))


def _with_signer(content: Header) -> list[Element]:
    used = signature.text_width(f"{text_of(line(content.number))}签发人：{content.signer}") + 2
    gap = "\u3000" * max(int(sheet.COLUMNS.amount - used), 1)
    label = (Run("\u3000"), *line(content.number), Run(f"{gap}签发人："))
    return [
        *(run(piece, sheet.BODY_FONT) for piece in label),
        run(Run(content.signer), sheet.KAI_FONT),
    ]
