"""Write changes into somebody's Word file, each in the format of its place, and nothing else."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from copy import deepcopy
from dataclasses import replace
from functools import lru_cache
from io import BytesIO
from typing import NamedTuple
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, ZipInfo
from zlib import error as ZlibError  # noqa: N812 - it is a class

from lxml import etree

from daibiao.lib.word_changes import starts_of
from daibiao.text.documents.blanks import Source
from daibiao.text.documents.file_changes import AddedLine, ListRows, NotFillable, Replacement
from daibiao.text.documents.ooxml import Node, children, local_name
from daibiao.text.documents.parsed_document import document_from_lines
from daibiao.text.documents.read_back import Cells, edited_lines, expected_lines, require_same_cells
from daibiao.text.documents.reader_docx import MAX_UNPACKED_BYTES, docx_lines
from daibiao.text.documents.reader_insets import INSET_MARK, WordLine
from daibiao.text.documents.word_lines import Character, LineElements, add_lines
from daibiao.text.documents.word_rows import renumber_shapes, write_in_column, write_list
from daibiao.text.documents.word_runs import (
    PARAGRAPH_BREAK,
    release_control,
    split_at_breaks,
    writable_words,
    write_words,
)

# Other parts of the file refer to these, or they hold more than words.
_ANCHORED = frozenset(
    {"sectPr", "drawing", "pict", "object", "fldChar", "vMerge", "footnoteReference"}
    | {"bookmarkStart", "bookmarkEnd", "commentRangeStart", "commentRangeEnd", "endnoteReference"}
)


class _ReadFile(NamedTuple):
    """A Word file's `text` and `lines`, the source of each character, and its `parts` by name."""

    text: str
    lines: Sequence[str]
    characters: Sequence[Character | None]
    parts: Mapping[str, Node]


def replace_words(
    package: bytes,
    replacements: Sequence[Replacement],
    lists: Sequence[ListRows] = (),
    added: Sequence[AddedLine] = (),
) -> bytes:
    """Return the file with the replacements, the rows of its lists and the added lines.

    Replacements do not overlap. The result is read again, so that a file never shows anything but
    what was asked for. Raises NotFillable, UnreadableDocument.
    """
    if not (replacements or lists or added):
        return package
    text, read, origins, parts = _editable_copy(_read_once(package))
    lines = text.split("\n")
    elements, starts = LineElements(read, origins), starts_of(lines)
    document = next(iter(parts.values()))
    changed: dict[int, Sequence[Cells]] = {
        number: [cells] for number, cells in edited_lines(lines, replacements).items()
    }
    first_rows = [_first_row(one, origins) for one in lists]
    add_lines(added, elements, children(document, "body")[0])
    in_place = []
    for one in replacements:
        row = None if one.column is None else elements.row(bisect_right(starts, one.start) - 1)
        if row is None or one.column is None:
            in_place.append(one)
        else:
            write_in_column(
                row, one.column, writable_words(one.text, is_highlighted=one.is_highlighted)
            )
    roots = {document, *_replace_in_place(in_place, text, origins)}
    for listed, row in zip(lists, first_rows, strict=True):
        first = bisect_right(starts, listed.start) - 1
        changed |= dict.fromkeys(range(first, first + write_list(row, listed)), ())
        changed[first] = listed.rows
    if lists or added:
        renumber_shapes(document)
    filled = pack(package, {name: root for name, root in parts.items() if root in roots})
    read_again = document_from_lines(*docx_lines(filled, with_blanks=True)).text
    require_same_cells([*expected_lines(lines, changed, added)], read_again)
    return filled


@lru_cache(maxsize=1)
def _read_once(package: bytes) -> _ReadFile:
    """Return the parsed file, which nobody may change: all copies of a template share it."""
    lines, collector = docx_lines(package, with_blanks=True)
    text = document_from_lines(lines, collector).text
    return _ReadFile(text, lines, locate_characters(text, collector.sources), collector.roots)


def _editable_copy(file: _ReadFile) -> _ReadFile:
    parts = {name: deepcopy(root.getroottree()).getroot() for name, root in file.parts.items()}
    twins: dict[Node | None, Node] = {}
    for name, root in file.parts.items():
        twins |= zip(root.iter(), parts[name].iter(), strict=True)
    read = {character[0] for character in file.characters if character}
    sources = {source: replace(source, node=twins.get(source.node)) for source in read}
    lines = [
        WordLine(line, twins.get(line.paragraph)) if isinstance(line, WordLine) else line
        for line in file.lines
    ]
    characters = [one and (sources[one[0]], one[1]) for one in file.characters]
    return _ReadFile(file.text, lines, characters, parts)


def _first_row(listed: ListRows, origins: Sequence[Character | None]) -> Node:
    """Return the table row in which a list begins. Raises NotFillable."""
    origin = origins[listed.start]
    node = origin[0].node if origin else None
    row = None if node is None else next(node.iterancestors("{*}tr"), None)
    if row is None:
        raise NotFillable
    return row


def _replace_in_place(
    replacements: Sequence[Replacement], text: str, origins: Sequence[Character | None]
) -> set[Node]:
    """Write the replacements into the runs that they cover, and return the parts that changed."""
    edits: dict[Source, list[str]] = {}
    for one in replacements:
        _note_edit(one, text, origins, edits)
    nodes = [source.node for source in edits if source.node is not None]
    roots = {node.getroottree().getroot() for node in nodes}
    boxes = {box for node in nodes for box in node.iterancestors("{*}AlternateContent")}
    lines_gone = (origins[one.start : one.end] for one in replacements if one.drops_line)
    dropped = [_line_of(line) for line in lines_gone if not _is_unwritten(line)]
    for node in nodes:
        release_control(node)
    for source, characters in edits.items():
        if source.node is not None and (words := "".join(characters)) != source.text:
            write_words(source.node, words)
    for source, characters in edits.items():
        if source.node is not None and PARAGRAPH_BREAK in "".join(characters):
            is_paragraph = local_name(source.node) == "p"
            split_at_breaks(
                source.node if is_paragraph else next(source.node.iterancestors("{*}p"))
            )
    for line in dropped:
        _remove_line(line)
    for box in boxes:
        _copy_to_fallback(box)
    return roots


def locate_characters(text: str, sources: Iterable[Source]) -> list[Character | None]:
    """Return where each character of the text was read.

    The text has the characters of its sources in their order. Only white space differs: the reader
    adds some between paragraphs and cells, and drops some.
    """
    read = [
        (source, index)
        for source in sources
        for index, character in enumerate(source.text)
        if character != INSET_MARK
    ]
    origins: list[Character | None] = []
    at = 0
    for character in text:
        while at < len(read) and _sign(read[at]).isspace() and not character.isspace():
            at += 1
        is_read = at < len(read) and (not character.isspace() or _sign(read[at]) == character)
        origins.append(read[at] if is_read else None)
        at += is_read
    return origins


def _sign(origin: Character) -> str:
    return origin[0].text[origin[1]]


def _note_edit(
    one: Replacement, text: str, origins: Sequence[Character | None], edits: dict[Source, list[str]]
) -> None:
    """Note the new characters of each source that the replacement touches. Raises NotFillable."""
    one = _behind_its_label(one, text, origins)
    covered = [origin for origin in origins[one.start : one.end] if origin]
    if one.drops_line:  # its automatic number goes with the paragraph
        covered = [origin for origin in covered if origin[0].node is not None]
    if any(source.node is None for source, _ in covered):
        raise NotFillable
    words = writable_words(one.text)
    if covered and not words.strip() and "\n" not in words and _is_unwritten(covered):
        return
    for source, index in covered:
        characters = edits.setdefault(source, [*source.text])
        characters[index] = characters[index][1:]
    if not words:
        return
    words = writable_words(words, is_highlighted=one.is_highlighted).replace("\n", PARAGRAPH_BREAK)
    if covered:
        # Of a blank and the words beside it, the blank has the format that is meant.
        source, index = next((o for o in covered if o[0].is_underlined), covered[0])
        edits[source][index] = words + edits[source][index]
        return
    before = origins[one.start - 1] if one.start and text[one.start - 1] not in "\t\n" else None
    after = origins[one.start] if one.start < len(text) else None
    if before and before[0].node is not None:
        edits.setdefault(before[0], [*before[0].text])[before[1]] += words
    elif after and after[0].node is not None:
        characters = edits.setdefault(after[0], [*after[0].text])
        characters[after[1]] = words + characters[after[1]]
    else:
        raise NotFillable


def _is_unwritten(origins: Iterable[Character | None]) -> bool:
    """Whether these are only gaps and empty cells. A draft of an earlier release may lack them."""
    return all(origin[0].is_blank for origin in origins if origin)


def _behind_its_label(
    one: Replacement, text: str, origins: Sequence[Character | None]
) -> Replacement:
    """An automatic 1. and the 52 behind it look like one number, but only the 52 is written."""
    start, words = one.start, one.text
    while start < one.end and words.startswith(text[start]):
        origin = origins[start]
        if origin is None or origin[0].node is not None:
            break
        start, words = start + 1, words[1:]
    return replace(one, start=start, text=words)


def _line_of(origins: Iterable[Character | None]) -> list[Node]:
    """Return the paragraphs that hold these characters, or their row if they are all of its."""
    nodes = (origin[0].node for origin in origins if origin and origin[0].node is not None)
    paragraphs = defaultdict(list)
    for node in nodes:
        paragraph = node if local_name(node) == "p" else next(node.iterancestors("{*}p"))
        paragraphs[next(paragraph.iterancestors("{*}tr"), None)].append(paragraph)
    rows = [row for row in paragraphs if row is not None]
    return [*dict.fromkeys(paragraphs[None]), *rows]


def _remove_line(elements: Iterable[Node]) -> None:
    """Remove the emptied paragraphs and rows; one that anchors something else stays, empty."""
    for element in elements:
        parent = element.getparent()
        has_words = any((node.text or "").strip() for node in element.iter("{*}t"))
        if parent is None or has_words or _ANCHORED & set(map(local_name, element.iter())):
            continue
        if len(children(parent, local_name(element))) > 1:
            parent.remove(element)


def _copy_to_fallback(alternatives: Node) -> None:
    """A text box stands in the file twice, the second time for older programs."""
    boxes = [
        [box for part in children(alternatives, name)[:1] for box in part.iter("{*}txbxContent")]
        for name in ("Choice", "Fallback")
    ]
    for shown, older in zip(*boxes, strict=False):
        older[:] = [deepcopy(block) for block in shown]


def pack(package: bytes, changed: dict[str, Node]) -> bytes:
    """Return the package with these parts written anew, and the others byte for byte."""
    file = BytesIO()
    try:
        with ZipFile(BytesIO(package)) as given, ZipFile(file, "w") as archive:
            if sum(part.file_size for part in given.infolist()) > MAX_UNPACKED_BYTES:
                raise NotFillable
            for name in dict.fromkeys(given.namelist()):
                content = _serialize(changed[name]) if name in changed else given.read(name)
                archive.writestr(ZipInfo(name), content, ZIP_DEFLATED, compresslevel=1)
    except (BadZipFile, EOFError, NotImplementedError, OSError, ZlibError) as error:
        raise NotFillable from error
    return file.getvalue()


def _serialize(root: Node) -> bytes:
    return etree.tostring(
        root.getroottree(), xml_declaration=True, encoding="UTF-8", standalone=True
    )
