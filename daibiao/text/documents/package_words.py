"""Read and mask the words in all parts of a Word or Excel file, shown or not."""

from collections.abc import Callable, Iterator
from urllib.parse import unquote

from daibiao.text.documents.file_changes import NotFillable
from daibiao.text.documents.header_codes import HEADER_ELEMENTS, readings_of
from daibiao.text.documents.ooxml import Node, local_name
from daibiao.text.documents.package_parts import PackageParts

# A paragraph, a cell's string and a comment are split into runs, wherever the format changes.
_BLOCKS = frozenset({"p", "si", "is", "text"})
_RUNS = frozenset({"t", "delText", "instrText"})
# Masking these would break a formula or a link, so they are only read.
_CODES = frozenset({"f", "formula", "formula1", "formula2", "definedName"})
_DESCRIPTIONS = frozenset(
    {"descr", "title", "alt", "string", "tooltip", "display", "author", "displayText"}
    | {"prompt", "promptTitle", "error", "errorTitle"}
)
_VALUE_HOLDERS = frozenset({"docVar", "alias", "tag", "listEntry", "default", "docPr", "cNvPr"})
_NAMED = frozenset({"sheet", "definedName", "tableColumn", "bookmarkStart"})
_MIN_DIGITS = 11  # a shorter number in a cell is an amount, or the index of a string
_MAX_DEPTH = 2  # a chart's workbook inside a Word file

Slot = tuple[Node, str | None]  # an element's attribute, or else its text


def words_of_package(package: bytes, depth: int = 0) -> str | None:
    """Return all words of a file and of those it embeds, one passage a line.

    None stands for a file that is damaged, or embeds something whose words are not known.
    """
    try:
        parts = PackageParts(package)
        roots = [parts.root(name) for name in parts.xml_names()]
    except NotFillable:
        return None
    lines = ["".join(map(_read, passage)) for root in roots for passage in _passages(root)]
    lines += (words for root in roots for words in _fixed_words(root))
    for header in (node.text or "" for root in roots for node in _headers(root)):
        lines += ("".join(header[at] for at in places) for places in readings_of(header))
    for name, blob in parts.contents.items():
        if blob and ("/embeddings/" in name or name.endswith((".mht", ".htm", ".html"))):
            inner = words_of_package(blob, depth + 1) if depth < _MAX_DEPTH else None
            if inner is None:
                return None
            lines.append(inner)
    return "\n".join(lines)


def mask_package(package: bytes, hide: Callable[[str], str]) -> bytes:
    """Return the file with each passage changed by `hide`, which keeps its length.

    Formulas, links, the names of sheets and embedded files stay. Raises NotFillable.
    """
    parts = PackageParts(package)
    for name in parts.xml_names():
        for passage in _passages(parts.root(name)):
            text = "".join(map(_read, passage))
            if (hidden := hide(text)) != text:
                _write(passage, hidden)
        for node in _headers(parts.root(name)):
            node.text = _mask_header(node.text or "", hide)
    return parts.pack()


def _headers(root: Node) -> Iterator[Node]:
    nodes = root.iter(*(f"{{*}}{name}" for name in HEADER_ELEMENTS))
    return (node for node in nodes if node.text)


def _mask_header(header: str, hide: Callable[[str], str]) -> str:
    signs = list(header)
    for places in readings_of(header):
        hidden = hide("".join(header[at] for at in places))
        for at, sign in zip(places, hidden, strict=True):
            if sign != header[at]:
                signs[at] = sign
    return "".join(signs)


def _passages(root: Node) -> Iterator[list[Slot]]:
    blocks: dict[Node, list[Slot]] = {}
    for node in root.iter("*"):
        name = local_name(node)
        if name in HEADER_ELEMENTS:
            continue
        for key in map(str, node.attrib):
            own = key.rpartition("}")[2]
            if own in _DESCRIPTIONS or (name in _VALUE_HOLDERS and own in {"val", "name"}):
                yield [(node, key)]
        if node.text and name in _RUNS:
            holders = (one for one in node.iterancestors() if local_name(one) in _BLOCKS)
            blocks.setdefault(next(holders, node), []).append((node, None))
        elif node.text and name not in _CODES and _is_worded(name, node.text.strip()):
            yield [(node, None)]
    yield from blocks.values()


def _is_worded(element: str, text: str) -> bool:
    """A drawing's offsets and a cell's fraction would look like long numbers."""
    if element == "v" and text.isdecimal():
        return len(text) >= _MIN_DIGITS
    return bool(text.strip("0123456789.-+Ee, \n"))


def _fixed_words(root: Node) -> Iterator[str]:
    for node in root.iter("*"):
        name = local_name(node)
        if name in _CODES:
            yield node.text or ""
        if name in _NAMED:
            yield from (str(text) for key, text in node.items() if str(key).endswith("name"))
        if node.get("TargetMode") == "External":
            yield unquote(node.get("Target", ""))


def _read(slot: Slot) -> str:
    node, key = slot
    return (node.get(key) if key else node.text) or ""


def _write(passage: list[Slot], hidden: str) -> None:
    at = 0
    for node, key in passage:
        start, at = at, at + len(_read((node, key)))
        if key:
            node.set(key, hidden[start:at])
            continue
        node.text, cell = hidden[start:at], node.getparent()
        if local_name(node) == "v" and cell is not None and local_name(cell) == "c":
            cell.set("t", "str")  # a masked number is a text
