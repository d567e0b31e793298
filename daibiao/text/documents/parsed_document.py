"""The result of reading a document: its plain text, with structure and omissions."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from typing import NamedTuple

from daibiao.text.documents.ooxml import Node
from daibiao.text.documents.paper import Join
from daibiao.text.documents.reader_insets import (
    INSET_MARK,
    EmbeddedPicture,
    InsetCollector,
    Margin,
    Note,
    Omission,
    WordLine,
)

MAX_QUOTE_CHARS = 30
_MEASURES = {
    "嵌入的正文": "处",
    "图片": "张",
    "隐藏文字": "处",
    "划掉的文字": "处",
    "页眉文字": "处",
    "页脚文字": "处",
}


class Origin(NamedTuple):
    """Where a line begins in a Word or Excel file.

    `part` names an XML file of the package: document, header1, sheet2. `element` counts its
    paragraphs or a sheet's rows from 0; a table row in Word has the number of its first paragraph.
    Where that element gives several lines, `offset` counts the characters before this one.
    """

    part: str
    element: int
    offset: int = 0


@dataclass(frozen=True)
class Inset:
    """A picture, a merged cell, or else the number of a note, before that character of the text."""

    at: int
    picture: EmbeddedPicture | None
    joins: Join | None = None


@dataclass(frozen=True)
class ParsedDocument:
    """`headings` are the levels that Word gave to lines, `notes` the lines that are footnotes;

    lines are counted from 0. The title is no heading, whatever its style. `margins` are the lines
    of headers and footers, which only a file that is read for filling has. Only a Word or Excel
    file has `origins`, one for each line.
    """

    text: str
    headings: Mapping[int, int] = field(default_factory=dict)
    notes: tuple[int, ...] = ()
    insets: tuple[Inset, ...] = ()
    lost: tuple[Omission, ...] = ()
    notice: str = ""  # what the format as a whole does not give
    package: bytes = field(default=b"", compare=False, repr=False)  # the .docx with the pictures
    margins: tuple[int, ...] = ()
    origins: tuple[Origin, ...] = ()

    @property
    def lacks_text(self) -> bool:
        """Whether a part of the body itself was not read."""
        return any(lost.is_body for lost in self.lost)


def document_from_lines(lines: Sequence[str], collector: InsetCollector) -> ParsedDocument:
    text = "".join(f"{line}\n" for line in lines)
    bare = [line.replace(INSET_MARK, "") for line in lines]
    first = next((number for number, line in enumerate(bare) if line.strip()), 0)
    return ParsedDocument(
        text=text.replace(INSET_MARK, ""),
        headings={
            number: line.level
            for number, line in enumerate(lines)
            if isinstance(line, WordLine) and line.level and number != first
        },
        notes=tuple(number for number, line in enumerate(lines) if isinstance(line, Note)),
        margins=tuple(number for number, line in enumerate(lines) if isinstance(line, Margin)),
        insets=tuple(_insets(text, collector.insets)),
        lost=tuple(collector.lost),
    )


def word_origins(lines: Sequence[str], roots: Mapping[str, Node]) -> tuple[Origin, ...]:
    """Return each line's origin. A floating picture or embedded HTML continues the line above."""
    numbers = {
        paragraph: (name, number)
        for name, root in roots.items()
        for number, paragraph in enumerate(root.iter("{*}p"))
    }
    elements, last = [], (next(iter(roots)), 0)
    for line in lines:
        if isinstance(line, WordLine) and line.paragraph is not None:
            last = numbers[line.paragraph]
        elements.append(last)
    return origins_of([line.replace(INSET_MARK, "") for line in lines], elements)


def origins_of(lines: Sequence[str], elements: Iterable[tuple[str, int]]) -> tuple[Origin, ...]:
    """Return each line's origin, given the path of its part and the number of its element."""
    origins, sizes = [], Counter[tuple[str, int]]()
    for line, (path, number) in zip(lines, elements, strict=True):
        part = path.rpartition("/")[2].removesuffix(".xml")
        origins.append(Origin(part, number, sizes[part, number]))
        sizes[part, number] += len(line) + 1
    return tuple(origins)


def _insets(text: str, items: Sequence[EmbeddedPicture | Join | None]) -> Iterator[Inset]:
    """Yield the insets, with offsets into the text after the marks are removed."""
    marks = (place for place, sign in enumerate(text) if sign == INSET_MARK)
    for number, (place, item) in enumerate(zip(marks, items, strict=True)):
        at = place - number
        yield Inset(at, None, item) if isinstance(item, Join) else Inset(at, item)


def describe_omissions(lost: Iterable[Omission]) -> tuple[str, ...]:
    """Return one phrase per kind, with locations: 图表1个（在“一、主要工作”处）."""
    kinds = groupby(sorted(lost, key=_kind), key=_kind)
    return tuple(_describe_kind(kind, list(items)) for kind, items in kinds)


def _kind(lost: Omission) -> str:
    return lost.kind


def _describe_kind(kind: str, items: Sequence[Omission]) -> str:
    named_places = [_location(item) for item in items]
    places = "、".join(dict.fromkeys(filter(None, named_places)))
    return f"{kind}{len(items)}{_MEASURES.get(kind, '个')}{f'（{places}）' if places else ''}"


def _location(item: Omission) -> str:
    if item.words:
        return f"“{item.words[:MAX_QUOTE_CHARS]}”"
    return f"在“{item.near[:MAX_QUOTE_CHARS]}”处" if item.near else ""
