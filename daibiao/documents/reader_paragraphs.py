"""Convert the paragraphs and tables of WordprocessingML to lines of text."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from functools import partial

from daibiao.documents.errors import UnreadableDocument
from daibiao.documents.ooxml import Node, attribute, child, children, local_name
from daibiao.documents.reader_html import html_lines, is_html
from daibiao.documents.reader_insets import INLINE_TAGS, INSET_MARK, InsetCollector, Omission
from daibiao.documents.reader_numbering import ListNumbering
from daibiao.documents.reader_runs import to_superscript
from daibiao.documents.reader_tables import is_frame, rows
from daibiao.documents.title_wrapping import unbreak_subtitle

# words that are struck out, moved away, or shown a second time for old programs
_SKIPPED = {"del", "moveFrom", "Fallback", "pPr", "rPr", "instrText", "delText"}
_SIGNS = {"tab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-", "softHyphen": ""}


class OutlineHeading(str):
    """A line that Word shows in its outline, at `level` 1 to 4, whatever its words look like."""

    __slots__ = ("level",)

    def __new__(cls, words: str, level: int) -> OutlineHeading:
        heading = super().__new__(cls, words)
        heading.level = level
        return heading

    level: int


def lines(node: Node, numbering: ListNumbering, collector: InsetCollector) -> Iterator[str]:
    inner = partial(lines, numbering=numbering, collector=collector)
    _join_at_deleted_marks(node)
    for each in node:
        name = local_name(each)
        if name == "p":
            yield from _paragraph(each, numbering, collector)
            yield from collector.flush(inner)
        elif name == "altChunk":
            yield from _embedded(each, collector)
        elif name == "tbl" and not is_frame(each):
            collector.depth += 1
            yield from rows(each, collector, inner)
            collector.depth -= 1
            yield from collector.flush(inner)
        elif name not in _SKIPPED:
            yield from inner(each)


def _join_at_deleted_marks(parent: Node) -> None:
    """Accept tracked deletions of paragraph marks: the text runs on into the next paragraph."""
    for paragraph in children(parent, "p"):
        following = next(paragraph.itersiblings("{*}p", "{*}tbl"), None)
        marks = (child(paragraph, "pPr", "rPr", change) for change in ("del", "moveFrom"))
        if (
            any(m is not None for m in marks)
            and following is not None
            and local_name(following) == "p"
        ):
            for content in reversed([each for each in paragraph if local_name(each) != "pPr"]):
                following.insert(0, content)
            parent.remove(paragraph)


def _embedded(chunk: Node, collector: InsetCollector) -> list[str]:
    """Return the lines of embedded HTML; any other embedded text is recorded as not read."""
    data = collector.chunks.get(attribute(chunk, "id") or "", b"")
    if is_html(data):
        with suppress(UnreadableDocument):
            text, lost = html_lines(data)
            collector.lost += lost
            return text
    collector.lost.append(Omission("嵌入的正文", near=collector.near, is_body=True))
    return []


def _paragraph(node: Node, numbering: ListNumbering, collector: InsetCollector) -> Iterator[str]:
    """A line break typed within a paragraph ends the line, as it does for the reader."""
    collector.begin(node)
    words = unbreak_subtitle("".join(_words(node, collector)).strip("\n"))
    is_empty = not words.replace(INSET_MARK, "").strip()
    label = "" if is_empty else numbering.label(node)
    level = 0 if is_empty else numbering.level(node)
    for line in f"{label}{words}".split("\n"):
        yield OutlineHeading(line, level) if level else line


def _words(node: Node, collector: InsetCollector) -> Iterator[str]:
    for each in node:
        name = local_name(each)
        if name == "t":
            yield (each.text or "").replace(INSET_MARK, "")
        elif name == "br" and attribute(each, "type") in {"page", "column"}:
            continue
        elif name in _SIGNS:
            yield _SIGNS[name]
        elif name in INLINE_TAGS:
            yield collector.collect(each)
        elif name == "r":
            yield _run(each, collector)
        elif name not in _SKIPPED:
            yield from _words(each, collector)


def _run(node: Node, collector: InsetCollector) -> str:
    if kind := collector.styles.skip_reason(node, collector.style):
        collector.leave_out(node, kind)
        return ""
    words = "".join(_words(node, collector))
    return to_superscript(words) if collector.styles.is_superscript(node) else words
