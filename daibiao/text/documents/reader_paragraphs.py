"""Convert the paragraphs and tables of WordprocessingML to lines of text."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from itertools import islice

from daibiao.text.documents.blanks import Source, mark_gaps
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.ooxml import Node, attribute, child, children, local_name
from daibiao.text.documents.reader_html import html_lines, is_html
from daibiao.text.documents.reader_insets import (
    INLINE_TAGS,
    INSET_MARK,
    InsetCollector,
    Omission,
    WordLine,
)
from daibiao.text.documents.reader_numbering import ListNumbering
from daibiao.text.documents.reader_runs import to_superscript
from daibiao.text.documents.reader_tables import is_frame, rows
from daibiao.text.documents.title_wrapping import unbreak_subtitle

MAX_FIELD_RUNS = 12  # from the beginning of a form field to the last of its spaces
# words that are struck out, moved away, or shown a second time for old programs
_SKIPPED = {"del", "moveFrom", "Fallback", "pPr", "rPr", "instrText", "delText"}
_SIGNS = {"tab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-", "softHyphen": ""}


def lines(node: Node, numbering: ListNumbering, collector: InsetCollector) -> Iterator[str]:
    inner = partial(lines, numbering=numbering, collector=collector)
    joined: list[Node] = []
    for each in node:
        name = local_name(each)
        if name == "p" and _runs_on(each):
            joined.append(each)
        elif name == "p":
            yield from _paragraph([*joined, each], numbering, collector)
            joined = []
            yield from collector.flush(inner)
        elif name == "altChunk":
            yield from _embedded(each, collector)
        elif name == "tbl" and not is_frame(each, with_blanks=collector.with_blanks):
            collector.depth += 1
            yield from rows(each, collector, inner)
            collector.depth -= 1
            yield from collector.flush(inner)
        elif name not in _SKIPPED:
            yield from inner(each)


def _runs_on(paragraph: Node) -> bool:
    """Whether its mark is a tracked deletion, so that its text runs on into the next paragraph."""
    if all(child(paragraph, "pPr", "rPr", change) is None for change in ("del", "moveFrom")):
        return False
    following = next(paragraph.itersiblings("{*}p", "{*}tbl"), None)
    return following is not None and local_name(following) == "p"


def _embedded(chunk: Node, collector: InsetCollector) -> list[str]:
    """Return the lines of embedded HTML; any other embedded text is recorded as not read."""
    data = collector.chunks.get(attribute(chunk, "id") or "", b"")
    if is_html(data):
        with suppress(UnreadableDocument):
            text, lost = html_lines(data)
            collector.lost += lost
            collector.sources += (Source(None, line) for line in text)
            return text
    collector.lost.append(Omission("嵌入的正文", near=collector.near, is_body=True))
    return []


def _paragraph(
    nodes: Sequence[Node], numbering: ListNumbering, collector: InsetCollector
) -> Iterator[str]:
    """A line break typed within a paragraph ends the line, as it does for the reader.

    The last of the `nodes` has the paragraph's mark, and with it its style.
    """
    collector.begin(nodes[-1])
    sources = [source for node in nodes for source in read_sources(node, collector)]
    words = unbreak_subtitle(words_of(sources, collector).strip("\n"))
    is_empty = not words.replace(INSET_MARK, "").strip()
    label = "" if is_empty else numbering.label(nodes[-1])
    level = 0 if is_empty else numbering.level(nodes[-1])
    collector.sources += [Source(None, label), *sources]
    for line in f"{label}{words}".split("\n"):
        yield WordLine(line, nodes[-1], level)


def words_of(sources: Sequence[Source], collector: InsetCollector) -> str:
    return "".join(mark_gaps(sources) if collector.with_blanks else (one.text for one in sources))


def read_sources(node: Node, collector: InsetCollector) -> Iterator[Source]:
    """Yield the words of a paragraph, piece by piece."""
    for each in node:
        name = local_name(each)
        if name == "t":
            yield Source(each, (each.text or "").replace(INSET_MARK, ""))
        elif name == "br" and attribute(each, "type") in {"page", "column"}:
            continue
        elif name in _SIGNS:
            yield Source(each, _SIGNS[name])
        elif name in INLINE_TAGS:
            yield Source(None, collector.collect(each))
        elif name == "r":
            yield from _run(each, collector)
        elif name not in _SKIPPED:
            yield from read_sources(each, collector)


def _shows_text_field(run: Node) -> bool:
    """Whether the run has only spaces, and is what a text form field shows."""
    if not "".join(text.text or "" for text in children(run, "t")).isspace():
        return False
    earlier = islice(run.itersiblings("{*}r", preceding=True), MAX_FIELD_RUNS)
    for mark in (mark for one in earlier for mark in children(one, "fldChar")):
        if attribute(mark, "fldCharType") != "separate":
            return child(mark, "ffData", "textInput") is not None
    return False


def _run(node: Node, collector: InsetCollector) -> list[Source]:
    if kind := collector.styles.skip_reason(node, collector.style):
        collector.leave_out(node, kind)
        return []
    sources = [*read_sources(node, collector)]
    is_in_field = collector.with_blanks and _shows_text_field(node)
    is_superscript = collector.styles.is_superscript(node)
    is_underlined = collector.with_blanks and collector.styles.is_underlined(node, collector.style)
    for source in sources:
        source.is_underlined, source.is_in_field = is_underlined, is_in_field
        if is_superscript:
            source.text = to_superscript(source.text)
    return sources
