"""Pages that stand and pages that lie in one Word file: each stretch of them is a section."""

from __future__ import annotations

from collections.abc import Iterable
from copy import deepcopy

from docx.oxml.ns import qn

from daibiao.documents.word_page import page
from daibiao.documents.word_xml import Element, el, paragraph


class Sections:
    """Writes before `end`, the body's last child, which describes the last section."""

    def __init__(self, end: Element, *, is_landscape: bool) -> None:
        self.end = end
        self._set(is_landscape=is_landscape)

    def add(self, elements: Iterable[Element]) -> None:
        for element in elements:
            self.end.addprevious(element)

    def turn(self, *, is_landscape: bool) -> bool:
        """Start a section if the orientation changes, and return whether it did."""
        if is_landscape == self.is_landscape:
            return False
        # the last paragraph carries its section: one more could make an empty page
        last = self.end.getprevious()
        if last is None or last.tag != qn("w:p"):
            last = paragraph("Salutation", properties=(el("spacing", line=20, lineRule="exact"),))
            self.add([last])
        last[0].append(deepcopy(self.end))
        self._set(is_landscape=is_landscape)
        return True

    def _set(self, *, is_landscape: bool) -> None:
        self.is_landscape = is_landscape
        for new in page(is_landscape=is_landscape):
            self.end.replace(next(self.end.iterchildren(new.tag)), new)
