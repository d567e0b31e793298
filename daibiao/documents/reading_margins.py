"""The text of a Word file's headers and footers, without page numbers."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.documents.ooxml import Node, attribute, local_name
from daibiao.documents.reading_insets import Omission

MARGIN_KINDS = {"hdr": "页眉文字", "ftr": "页脚文字"}
_PAGE = "\ue000"  # stands for what a field that counts pages shows
_COUNTS_PAGES = re.compile(r"\b(?:NUM|SECTION)?PAGES?\b", re.IGNORECASE)
_FOLIO = re.compile(
    rf"[第共]\s*[\d{_PAGE}]+\s*页[，,/\s]*|(?:页码[：:]?)?[-—–－·/\s]*{_PAGE}[-—–－·/\s]*"
)
_NO_WORDS = re.compile(r"[\W_]*(?:\d{1,3}[\W_]*){0,2}")


def margin_omissions(part: Node) -> Iterator[Omission]:
    """Yield one omission per paragraph with text; compatibility fallbacks give duplicates."""
    for paragraph in (each for each in part.iter() if local_name(each) == "p"):
        words = " ".join(_FOLIO.sub(" ", "".join(_margin_texts(paragraph))).split())
        if not _NO_WORDS.fullmatch(words):
            yield Omission(MARGIN_KINDS[local_name(part)], words)


def _margin_texts(paragraph: Node) -> Iterator[str]:
    is_page = False
    for each in _own_nodes(paragraph):
        name = local_name(each)
        if name == "fldSimple":
            yield _PAGE
        elif name == "instrText" and _COUNTS_PAGES.search(each.text or ""):
            is_page = True
            yield _PAGE
        elif name == "fldChar" and attribute(each, "fldCharType") == "end":
            is_page = False
        elif name in {"t", "tab", "br"} and not is_page:
            yield each.text or " "
        elif name == "textpath":  # a watermark
            yield str(each.get("string") or "")


def _own_nodes(node: Node) -> Iterator[Node]:
    """Without the paragraphs of boxes; a simple field is given only where it counts pages."""
    for each in node:
        if local_name(each) == "fldSimple":
            is_page = _COUNTS_PAGES.search(attribute(each, "instr") or "")
            yield from [each] if is_page else _own_nodes(each)
        elif local_name(each) not in {"p", "pPr"}:
            yield each
            yield from _own_nodes(each)
