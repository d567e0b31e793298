"""Replace words in somebody's Word file, each in the format of its place, and nothing else."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import replace
from io import BytesIO
from unicodedata import normalize
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, ZipInfo
from zlib import error as ZlibError  # noqa: N812 - it is a class

from lxml import etree

from daibiao.text.documents.blanks import Source
from daibiao.text.documents.file_changes import ListRows, NotFillable, Replacement
from daibiao.text.documents.ooxml import Node, child, children, local_name
from daibiao.text.documents.parsed_document import document_from_lines
from daibiao.text.documents.reader_docx import MAX_UNPACKED_BYTES, docx_lines
from daibiao.text.documents.reader_insets import INSET_MARK
from daibiao.text.documents.word_rows import is_covered, rows_for_list, words_in
from daibiao.text.documents.word_xml import OPEN_COLOUR

_SPACE = "{http://www.w3.org/XML/1998/namespace}space"
_NO_WORDS = re.compile(r"[\s_]+")
_NOT_IN_XML = re.compile(r"[\x00-\x08\x0b-\x1f\ud800-\udfff\ufdd0\ufffe\uffff]")
_REVISIONS = frozenset({"ins", "del", "moveFrom", "moveTo", "rPrChange"})
# Other parts of the file refer to these, or they hold more than words.
_ANCHORED = frozenset(
    {"sectPr", "drawing", "pict", "object", "fldChar", "vMerge", "footnoteReference"}
    | {"bookmarkStart", "bookmarkEnd", "commentRangeStart", "commentRangeEnd", "endnoteReference"}
)
_HIGHLIGHT = "\ufdd0"  # a noncharacter; it stands around such words until their run is split
# The schema fixes the order of a run's properties.
_AFTER_HIGHLIGHT = frozenset(
    {"u", "effect", "bdr", "shd", "fitText", "vertAlign", "rtl", "cs", "em", "lang"}
    | {"eastAsianLayout", "specVanish", "oMath", "rPrChange"}
)
Origin = tuple[Source, int]  # with the character's index in its text


def replace_words(
    package: bytes, replacements: Sequence[Replacement], lists: Sequence[ListRows] = ()
) -> bytes:
    """Return the file with the replacements, in order and apart, and with the rows of its lists.

    Their offsets are in its text as read `with_blanks`. The result is read again, so that a file
    never says anything but what was asked for. Raises NotFillable, UnreadableDocument.
    """
    if not (replacements or lists):
        return package
    lines, collector = docx_lines(package, with_blanks=True)
    text = document_from_lines(lines, collector).text
    origins = find_origins(text, collector.sources)
    edits: dict[Source, list[str]] = {}
    for one in replacements:
        _note_edit(one, text, origins, edits)
    nodes = [source.node for source in edits if source.node is not None]
    roots = {node.getroottree().getroot() for node in nodes}
    boxes = {box for node in nodes for box in node.iterancestors("{*}AlternateContent")}
    lines_gone = (origins[one.start : one.end] for one in replacements if one.drops_line)
    dropped = [_line_of(line) for line in lines_gone if not _is_unwritten(line)]
    for node in nodes:
        _release_control(node)
    for source, characters in edits.items():
        _write(source, "".join(characters))
    for line in dropped:
        _remove_line(line)
    for box in boxes:
        _copy_to_fallback(box)
    filled = pack(package, {name: root for name, root in collector.roots.items() if root in roots})
    read_again = document_from_lines(*docx_lines(filled, with_blanks=True)).text
    if _bare(read_again) != _bare(_replaced(text, replacements)):
        raise NotFillable
    if not lists:
        return filled
    roots |= {_write_rows(one, origins[one.start]).getroottree().getroot() for one in lists}
    return pack(package, {name: root for name, root in collector.roots.items() if root in roots})


def _write_rows(listed: ListRows, origin: Origin | None) -> Node:
    """Write a list from the row that holds `origin` on, and return that row. Raises NotFillable."""
    node = origin[0].node if origin else None
    first = None if node is None else next(node.iterancestors("{*}tr"), None)
    if first is None:
        raise NotFillable
    rows = rows_for_list(first, len(listed.rows))
    for number, (cells, texts) in enumerate(zip(rows, listed.rows, strict=True)):
        for column, text in enumerate(texts):
            cell, words = cells.get(column), _NOT_IN_XML.sub("", text)
            if cell is not None and words != words_in(cell).strip() and not is_covered(cell):
                is_marked = words and listed.is_highlighted(number, column)
                _write_cell(cell, f"{_HIGHLIGHT}{words}{_HIGHLIGHT}" if is_marked else words)
    return first


def _write_cell(cell: Node, words: str) -> None:
    """Put words in place of all that a cell says. One that Word numbers itself stays empty."""
    texts, paragraph = [*cell.iter("{*}t")], next(cell.iter("{*}p"), None)
    if paragraph is None or (words.isdecimal() and child(paragraph, "pPr", "numPr") is not None):
        return
    for text in texts:
        text.text = ""
        _release_control(text)
    _write(Source(texts[0] if texts else paragraph, ""), words)


def find_origins(text: str, sources: Iterable[Source]) -> list[Origin | None]:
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
    origins: list[Origin | None] = []
    at = 0
    for character in text:
        while at < len(read) and _sign(read[at]).isspace() and not character.isspace():
            at += 1
        is_read = at < len(read) and (not character.isspace() or _sign(read[at]) == character)
        origins.append(read[at] if is_read else None)
        at += is_read
    return origins


def _sign(origin: Origin) -> str:
    return origin[0].text[origin[1]]


def _note_edit(
    one: Replacement, text: str, origins: Sequence[Origin | None], edits: dict[Source, list[str]]
) -> None:
    """Note the new characters of each source that the replacement touches. Raises NotFillable."""
    one = _behind_its_label(one, text, origins)
    covered = [origin for origin in origins[one.start : one.end] if origin]
    if one.drops_line:  # its automatic number goes with the paragraph
        covered = [origin for origin in covered if origin[0].node is not None]
    if any(source.node is None for source, _ in covered):
        raise NotFillable
    words = _NOT_IN_XML.sub("", one.text)
    if covered and not words.strip() and _is_unwritten(covered):
        return
    for source, index in covered:
        characters = edits.setdefault(source, [*source.text])
        characters[index] = characters[index][1:]
    if not words:
        return
    words = f"{_HIGHLIGHT}{words}{_HIGHLIGHT}" if one.is_highlighted else words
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


def _is_unwritten(origins: Iterable[Origin | None]) -> bool:
    """Whether these are only gaps and empty cells. A draft of an earlier release may lack them."""
    return all(origin[0].is_blank for origin in origins if origin)


def _behind_its_label(one: Replacement, text: str, origins: Sequence[Origin | None]) -> Replacement:
    """An automatic 1. and the 52 behind it look like one number, but only the 52 is written."""
    start, words = one.start, one.text
    while start < one.end and words.startswith(text[start]):
        origin = origins[start]
        if origin is None or origin[0].node is not None:
            break
        start, words = start + 1, words[1:]
    return replace(one, start=start, text=words)


def _write(source: Source, words: str) -> None:
    node = source.node
    if node is None or words == source.text:
        return
    namespace = str(node.tag).removesuffix(local_name(node))
    if local_name(node) == "p":
        if not words:
            return
        node = etree.SubElement(_add_run(node, namespace), f"{namespace}t")
    elif local_name(node) != "t":  # a tab or a break
        node.tag = f"{namespace}t"
        node.attrib.clear()
    node.text = words
    if words != words.strip():
        node.set(_SPACE, "preserve")
    if _HIGHLIGHT in words:
        _split_at_highlights(node, namespace)


def _split_at_highlights(text: Node, namespace: str) -> None:
    """Give the words between each pair of marks a yellow run of their own."""
    run = last = next(text.iterancestors("{*}r"))
    text.text, *stretches = (text.text or "").split(_HIGHLIGHT)
    text.set(_SPACE, "preserve")
    following = [*text.itersiblings()]
    for number, words in enumerate(stretches):
        new = etree.Element(f"{namespace}r")
        new.extend(deepcopy(one) for one in children(run, "rPr"))
        if number % 2 == 0:
            _highlight(new, namespace)
        etree.SubElement(new, f"{namespace}t", {_SPACE: "preserve"}).text = words
        last.addnext(new)
        last = new
    last.extend(following)


def _highlight(run: Node, namespace: str) -> None:
    properties = child(run, "rPr")
    if properties is None:
        properties = etree.SubElement(run, f"{namespace}rPr")
    for earlier in children(properties, "highlight"):
        properties.remove(earlier)
    later = (n for n, one in enumerate(properties) if local_name(one) in _AFTER_HIGHLIGHT)
    mark = etree.Element(f"{namespace}highlight", {f"{namespace}val": OPEN_COLOUR})
    properties.insert(next(later, len(properties)), mark)


def _add_run(paragraph: Node, namespace: str) -> Node:
    """Add a run in the format that typing into the empty paragraph would get."""
    runs = children(paragraph, "r")
    formats = (child(paragraph, "pPr", "rPr"), *(child(run, "rPr") for run in runs))
    run = etree.SubElement(paragraph, f"{namespace}r")
    for own in formats:
        if own is not None:
            copy = etree.SubElement(run, f"{namespace}rPr")
            copy.extend(deepcopy(one) for one in own if local_name(one) not in _REVISIONS)
            break
    return run


def _release_control(node: Node) -> None:
    """Word would put a content control's prompt or bound value back in place of the new words."""
    for control in node.iterancestors("{*}sdt"):
        settings = child(control, "sdtPr")
        if settings is not None:
            for one in (*children(settings, "showingPlcHdr"), *children(settings, "dataBinding")):
                settings.remove(one)


def _line_of(origins: Iterable[Origin | None]) -> list[Node]:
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
                archive.writestr(ZipInfo(name), content, ZIP_DEFLATED)
    except (BadZipFile, EOFError, NotImplementedError, OSError, ZlibError) as error:
        raise NotFillable from error
    return file.getvalue()


def _serialize(root: Node) -> bytes:
    return etree.tostring(
        root.getroottree(), xml_declaration=True, encoding="UTF-8", standalone=True
    )


def _replaced(text: str, replacements: Sequence[Replacement]) -> str:
    def parts() -> Iterator[str]:
        done = 0
        for one in replacements:
            yield text[done : one.start] + _NOT_IN_XML.sub("", one.text)
            done = one.end
        yield text[done:]

    return "".join(parts())


def _bare(text: str) -> str:
    return _NO_WORDS.sub("", normalize("NFKC", text))
