"""Find the paragraph or row that each line of a Word file was read from, and add new ones."""

from collections.abc import Iterator, Sequence

from daibiao.lib.word_changes import starts_of
from daibiao.text.documents.blanks import Source
from daibiao.text.documents.file_changes import AddedLine, NotFillable
from daibiao.text.documents.ooxml import Node, local_name
from daibiao.text.documents.reader_insets import INSET_MARK, WordLine
from daibiao.text.documents.word_rows import new_row_like, row_around, table_of
from daibiao.text.documents.word_runs import (
    new_paragraph_like,
    stop_numbering,
    words_with_highlights,
)

Character = tuple[Source, int]  # a source, and the index of a character in its text


class LineElements:
    """The elements behind the lines `read` from a file, given the source of each character."""

    def __init__(self, read: Sequence[str], origins: Sequence[Character | None]) -> None:
        self._read, self._origins = read, origins
        self._lines = [line.replace(INSET_MARK, "") for line in read]
        self._starts = starts_of(self._lines)

    def _sources(self, line: int) -> Iterator[Source]:
        start = self._starts[line]
        origins = self._origins[start : start + len(self._lines[line])]
        return (origin[0] for origin in origins if origin)

    def paragraph(self, line: int) -> Node | None:
        """Return the first paragraph that has a character of the line, or else the line's own."""
        node = next((one.node for one in self._sources(line) if one.node is not None), None)
        if node is None:
            own = self._read[line]
            return own.paragraph if isinstance(own, WordLine) else None
        if local_name(node) == "p":
            return node
        return next(node.iterancestors("{*}p"), None)

    def row(self, line: int) -> Node | None:
        """Return the table row of a line; None for a paragraph, even if it has tabs."""
        paragraph = self.paragraph(line)
        return None if paragraph is None else row_around(paragraph)

    def is_numbered(self, line: int) -> bool:
        return any(source.node is None and source.text for source in self._sources(line))

    def block_before(self, line: int) -> Node | None:
        """Return the body's last paragraph or row up to this line, passing notes and boxes."""
        for paragraph in (self.paragraph(number) for number in range(line, -1, -1)):
            ancestors = (
                set() if paragraph is None else {*map(local_name, paragraph.iterancestors())}
            )
            if paragraph is not None and "body" in ancestors and "txbxContent" not in ancestors:
                row = row_around(paragraph)
                return paragraph if row is None else row
        return None


def add_lines(added: Sequence[AddedLine], origins: LineElements, body: Node) -> None:
    """Put the new and the moved lines into the file, in their order. Raises NotFillable."""
    anchors = {one.after: origins.block_before(one.after) for one in added}
    elements = [_element_for(one, origins) for one in added]
    for one, element in zip(added, elements, strict=True):
        anchor = anchors[one.after]
        if one.is_row:
            _insert_row(element, anchor, origins.row(one.model))
        elif anchor is None:
            body.insert(0, element)
        else:
            block = table_of(anchor) if local_name(anchor) == "tr" else anchor
            block.addnext(element)
        anchors[one.after] = element


def _element_for(line: AddedLine, origins: LineElements) -> Node:
    model = origins.row(line.model) if line.is_row else origins.paragraph(line.model)
    if model is None:
        raise NotFillable
    if line.is_moved:
        return model
    if line.is_row:
        return new_row_like(model, line)
    paragraph = new_paragraph_like(model, words_with_highlights(line.text, line.highlighted))
    if origins.is_numbered(line.model):
        stop_numbering(paragraph)
    return paragraph


def _insert_row(row: Node, anchor: Node | None, model: Node | None) -> None:
    """A row that follows no other row is the first of its model's table."""
    if anchor is not None and local_name(anchor) == "tr":
        anchor.addnext(row)
    elif model is not None and (first := next(table_of(model).iter("{*}tr"))) is not row:
        first.addprevious(row)
