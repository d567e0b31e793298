"""Add comments (批注) to somebody's Word file, and change nothing else that can be seen."""

from collections.abc import Collection, Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass
from io import BytesIO
from typing import Any
from zipfile import BadZipFile, ZipFile
from zlib import error as ZlibError  # noqa: N812 - it is a class

import docx
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.exceptions import OpcError
from docx.oxml.ns import qn
from docx.text.run import Run
from lxml.etree import XMLSyntaxError

from daibiao.lib.text_alignment import Alignment
from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.parsed_document import document_from_lines
from daibiao.text.documents.reader_docx import MAX_UNPACKED_BYTES, docx_lines
from daibiao.text.documents.word_filling import locate_characters

AUTHOR = "代表之家"
_ANCHORS = ".//w:commentRangeStart | .//w:commentRangeEnd | .//w:commentReference"


class NotCommentable(Exception):
    """The file can be read but not written: a template, Strict Open XML, or a damaged part."""


@dataclass(frozen=True)
class Annotation:
    start: int
    end: int
    message: str


def add_comments(package: bytes, text: str, annotations: Sequence[Annotation]) -> bytes:
    """Return the file with a comment at each annotation. Raises NotCommentable.

    Their offsets are in `text`, which is the file's as it was read and tidied. The comments of
    an earlier check go.
    """
    document = _open(package)
    if not _remove_own_comments(document) and not annotations:
        return package
    nodes, read, offsets = _places_in(package, document)
    alignment = Alignment(text, read)
    found = (alignment.span(one.start, one.end) for one in annotations)
    spans = [(offsets[start], max(offsets[start], offsets[end - 1]) + 1) for start, end in found]
    pieces = [*_split_at(nodes, {offset for span in spans for offset in span})]
    first = dict(pieces)
    last = {start + len(node.text): node for start, node in pieces}
    for annotation, (start, end) in zip(annotations, spans, strict=True):
        runs = [Run(_run_in_body(node), document) for node in (first[start], last[end])]
        is_in_box = runs[0].element is not first[start].getparent()
        quote = f"文本框里的“{text[annotation.start : annotation.end]}”：" if is_in_box else ""
        document.add_comment(runs, text=quote + annotation.message, author=AUTHOR)
    file = BytesIO()
    document.save(file)
    return file.getvalue()


def _places_in(package: bytes, document: Any) -> tuple[list[Any], str, list[int]]:
    """Return the body's text nodes, their words as read, and each one's offset in the nodes.

    The places are those that filling finds. Raises NotCommentable.
    """
    try:
        lines, collector = docx_lines(package)
    except UnreadableDocument as error:
        raise NotCommentable from error
    text, body = document_from_lines(lines, collector).text, next(iter(collector.roots.values()))
    twins = dict(zip(body.iter("{*}t"), document.element.iter("{*}t"), strict=True))
    starts: dict[Any, int] = {}
    read, offsets, size = [], [], 0
    for character, origin in zip(text, locate_characters(text, collector.sources), strict=True):
        node = twins.get(origin[0].node) if origin and origin[0].node is not None else None
        if origin and node is not None and node.text:
            if node not in starts:
                starts[node], size = size, size + len(node.text)
            read.append(character)
            offsets.append(starts[node] + min(origin[1], len(node.text) - 1))
    if not read:
        raise NotCommentable
    return [*starts], "".join(read), offsets


def _run_in_body(node: Any) -> Any:
    """Word takes no comment in a text box, so it goes to the run that holds the box."""
    return [*node.iterancestors(qn("w:r"))][-1]


def _open(package: bytes) -> Any:
    try:
        with ZipFile(BytesIO(package)) as archive:
            if sum(part.file_size for part in archive.infolist()) > MAX_UNPACKED_BYTES:
                raise NotCommentable
        return docx.Document(BytesIO(package))
    except (BadZipFile, KeyError, OpcError, ValueError, XMLSyntaxError, ZlibError) as error:
        raise NotCommentable from error


def _remove_own_comments(document: Any) -> bool:
    """Return whether there were any."""
    own = {str(one.comment_id) for one in document.comments if one.author == AUTHOR}
    comments = document.part.part_related_by(RELATIONSHIP_TYPE.COMMENTS).element
    for node in (*comments, *document.element.xpath(_ANCHORS)):
        if node.get(qn("w:id")) in own:
            node.getparent().remove(node)
    return bool(own)


def _split_at(nodes: Sequence[Any], cuts: Collection[int]) -> Iterator[tuple[int, Any]]:
    """Yield each text node with its offset, after splitting its run at the cuts inside it."""
    end = 0
    for whole in nodes:
        node, start, end = whole, end, end + len(whole.text)
        for cut in [offset for offset in range(start + 1, end) if offset in cuts]:
            node.set(qn("xml:space"), "preserve")
            rest = deepcopy(node)
            node.text, rest.text = node.text[: cut - start], node.text[cut - start :]
            node.addnext(rest)
            _end_run_after(node)
            yield start, node
            node, start = rest, cut
        if end in cuts and node.getnext() is not None:
            _end_run_after(node)
        yield start, node


def _end_run_after(node: Any) -> None:
    """Move what follows the node into a new run of the same format."""
    run = node.getparent()
    following = run.makeelement(run.tag, run.attrib)
    following.extend([*map(deepcopy, run.findall(qn("w:rPr"))), *node.itersiblings()])
    run.addnext(following)
