"""Take out of a Word file what its pages do not show, before copies of it are handed out."""

from collections.abc import Iterator
from dataclasses import dataclass

from daibiao.text.documents.ooxml import Node, child, children, local_name, value
from daibiao.text.documents.reader_docx import docx_lines, parts_named
from daibiao.text.documents.reader_runs import HIDDEN, RunStyles
from daibiao.text.documents.word_filling import pack

REVISIONS = "修订记录"
COMMENTS = "批注"
_DELETIONS = ("{*}del", "{*}moveFrom")
_INSERTIONS = ("{*}ins", "{*}moveTo")
# These hold a former format, or the ends of a move; each names who made the change.
_REVISION_NOTES = tuple(
    f"{{*}}{name}"
    for name in (
        *(f"{part}Change" for part in ("rPr", "pPr", "sectPr", "tblPr", "tblPrEx", "tblGrid")),
        *("trPrChange", "tcPrChange", "numberingChange", "cellIns", "cellDel", "cellMerge"),
        *(f"move{side}Range{end}" for side in ("From", "To") for end in ("Start", "End")),
    )
)
_COMMENT_ANCHORS = ("{*}commentRangeStart", "{*}commentRangeEnd", "{*}commentReference")
_COMMENT_PARTS = r"word/(?:comments\w*|people)\.xml"
_PROPERTY_PARTS = r"docProps/(?:core|app)\.xml"
PEOPLE = ("{*}creator", "{*}lastModifiedBy", "{*}Manager", "{*}Company")
_FIELD_CODES = frozenset({"rPr", "fldChar", "instrText"})  # a field must keep both its ends


@dataclass(frozen=True)
class CleanedFile:
    """`removed` names the kinds of content that were found; the authors go without saying.

    `kept` names the sheets whose hidden cells had to stay.
    """

    package: bytes
    removed: tuple[str, ...]
    kept: tuple[str, ...] = ()


def without_hidden_content(package: bytes) -> CleanedFile:
    """Remove hidden text, comments and the file's authors, and accept its tracked changes.

    The other parts stay byte for byte. Raises NotFillable, UnreadableDocument.
    """
    _, collector = docx_lines(package)
    read = {source.node for source in collector.sources}
    changed: dict[str, Node] = {}
    removed: dict[str, None] = {}
    for name, root in collector.roots.items():
        found = {
            REVISIONS: _accept_revisions(root),
            HIDDEN: _remove([*_hidden_nodes(root, collector.styles, read)]),
            COMMENTS: _remove([*root.iter(*_COMMENT_ANCHORS)]),
        }
        if kinds := [kind for kind, is_found in found.items() if is_found]:
            changed[name] = root
            removed |= dict.fromkeys(kinds)
    comments = parts_named(package, _COMMENT_PARTS)
    changed |= {name: root for name, root in comments.items() if _remove([*root])}
    for name, root in parts_named(package, _PROPERTY_PARTS).items():
        for person in (one for one in root.iter(*PEOPLE) if one.text):
            person.text, changed[name] = None, root
    return CleanedFile(pack(package, changed) if changed else package, tuple(removed))


def _hidden_nodes(root: Node, styles: RunStyles, read: set[Node | None]) -> Iterator[Node]:
    """Yield what is hidden; a row whose words were `read` into the text stays."""
    for row in root.iter("{*}tr"):
        if child(row, "trPr", "hidden") is not None and read.isdisjoint(row.iter("{*}t")):
            yield row
    for run in root.iter("{*}r"):
        paragraph = next(run.iterancestors("{*}p"), None)
        if styles.skip_reason(run, value(paragraph, "pPr", "pStyle") or "") == HIDDEN:
            yield from (node for node in run if local_name(node) not in _FIELD_CODES)


def _accept_revisions(root: Node) -> bool:
    """Leave the text as it reads with every change accepted; return whether there was any."""
    is_revised = _remove([*root.iter(*_REVISION_NOTES)])
    for change in [*root.iter(*_DELETIONS, *_INSERTIONS)]:
        is_revised, holder = True, change.getparent()
        if local_name(change) in {"ins", "moveTo"}:
            for node in [*change]:
                change.addprevious(node)
        elif holder is not None and local_name(holder) == "trPr":
            _remove([*change.iterancestors("{*}tr")][:1])
        elif holder is not None and local_name(holder) == "rPr":
            _join_with_next(next(change.iterancestors("{*}p"), None))
        _remove([change])
    return is_revised


def _join_with_next(paragraph: Node | None) -> None:
    """The mark at its end was deleted, so its words begin the following paragraph."""
    following = None if paragraph is None else next(paragraph.itersiblings("{*}p", "{*}tbl"), None)
    if paragraph is None or following is None or local_name(following) != "p":
        return
    start = len(children(following, "pPr"))
    following[start:start] = [node for node in paragraph if local_name(node) != "pPr"]
    _remove([paragraph])


def _remove(nodes: list[Node]) -> bool:
    """Return whether there was anything to remove. A table goes with its last row."""
    for node in nodes:
        if (parent := node.getparent()) is not None:
            parent.remove(node)
            if local_name(parent) == "tbl" and next(parent.iter("{*}tr"), None) is None:
                _remove([parent])
    return bool(nodes)
