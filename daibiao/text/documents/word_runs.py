"""Write words into the runs, paragraphs and cells of a Word file, in their own format."""

import re
from copy import deepcopy

from lxml import etree

from daibiao.text.documents.file_changes import Spans
from daibiao.text.documents.ooxml import Node, child, children, local_name
from daibiao.text.documents.word_xml import OPEN_COLOUR

_SPACE = "{http://www.w3.org/XML/1998/namespace}space"
_NOT_IN_XML = re.compile(r"[\x00-\x08\x0b-\x1f\ud800-\udfff\ufdd0\ufdd1\ufffe\uffff]")
_REVISIONS = frozenset({"ins", "del", "moveFrom", "moveTo", "rPrChange"})
_HIGHLIGHT = "\ufdd0"  # a noncharacter; it stands around such words until their run is split
PARAGRAPH_BREAK = "\ufdd1"  # another; it stands in the words until their paragraph is split
# The schema fixes the order of a run's properties, and of a paragraph's.
_AFTER_HIGHLIGHT = frozenset(
    {"u", "effect", "bdr", "shd", "fitText", "vertAlign", "rtl", "cs", "em", "lang"}
    | {"eastAsianLayout", "specVanish", "oMath", "rPrChange"}
)
_BEFORE_NUMBERING = frozenset(
    {"pStyle", "keepNext", "keepLines", "pageBreakBefore", "framePr", "widowControl"}
)


def writable_words(text: str, *, is_highlighted: bool = False) -> str:
    """Return the text as `write_words` takes it: without what XML forbids, and marked if yellow."""
    words = _NOT_IN_XML.sub("", text)
    return f"{_HIGHLIGHT}{words}{_HIGHLIGHT}" if words and is_highlighted else words


def words_with_highlights(text: str, highlighted: Spans) -> str:
    """Return the same for a text of which only some spans are yellow."""
    parts, done = [], 0
    for start, end in sorted(highlighted):
        parts.append(writable_words(text[done:start]))
        parts.append(writable_words(text[max(start, done) : end], is_highlighted=True))
        done = max(done, end)
    return "".join([*parts, writable_words(text[done:])])


def write_cell(cell: Node, words: str) -> None:
    """Put words in place of all that a cell says."""
    texts, paragraph = [*cell.iter("{*}t")], next(cell.iter("{*}p"), None)
    for text in texts:
        text.text = ""
        release_control(text)
    if paragraph is not None and words:
        write_words(texts[0] if texts else paragraph, words)


def write_words(node: Node, words: str) -> None:
    """Put words into a text, in place of a tab or a break, or at the end of a paragraph."""
    namespace = namespace_of(node)
    if local_name(node) == "p":
        if not words:
            return
        node = etree.SubElement(_add_run(node, namespace), f"{namespace}t")
    elif local_name(node) != "t":
        node.tag = f"{namespace}t"
        node.attrib.clear()
    node.text = words
    if words != words.strip():
        node.set(_SPACE, "preserve")
    if _HIGHLIGHT in words:
        _split_at_highlights(node, namespace)


def new_paragraph_like(model: Node, words: str) -> Node:
    """Return a paragraph with these words, in the format of most of the model's text."""
    namespace = namespace_of(model)
    paragraph = etree.Element(model.tag)
    for own in children(model, "pPr"):
        paragraph.append(properties := deepcopy(own))
        for once in [*properties.iter("{*}sectPr", "{*}pageBreakBefore", "{*}framePr")]:
            next(once.iterancestors()).remove(once)
    run = etree.SubElement(paragraph, f"{namespace}r")
    longest = max(model.iter("{*}t"), key=lambda text: len(text.text or ""), default=None)
    if longest is not None:
        _copy_format(child(longest.getparent(), "rPr"), run)
    write_words(etree.SubElement(run, f"{namespace}t"), words)
    return paragraph


def split_at_breaks(paragraph: Node) -> None:
    """Begin a new paragraph at each PARAGRAPH_BREAK. All words keep their format."""
    texts = (text for text in paragraph.iter("{*}t") if PARAGRAPH_BREAK in (text.text or ""))
    if (node := next(texts, None)) is None:
        return
    rest = etree.Element(node.tag, {_SPACE: "preserve"})
    node.text, _, rest.text = (node.text or "").partition(PARAGRAPH_BREAK)
    node.set(_SPACE, "preserve")
    while local_name(node) != "p":
        parent = next(node.iterancestors())
        twin = etree.Element(parent.tag)
        if local_name(parent) != "p":  # whose attributes are identifiers, not to be repeated
            twin.attrib.update(parent.attrib)
        twin.extend(deepcopy(own) for own in parent if local_name(own).endswith("Pr"))
        for once in [*twin.iter("{*}pageBreakBefore", "{*}id")]:
            next(once.iterancestors()).remove(once)
        twin.extend([rest, *node.itersiblings()])
        node, rest = parent, twin
    for section_end in [*node.iter("{*}sectPr")]:
        next(section_end.iterancestors()).remove(section_end)
    stop_numbering(rest)
    node.addnext(rest)
    split_at_breaks(rest)


def stop_numbering(paragraph: Node) -> None:
    """Switch off the automatic number that the paragraph has by itself or by its style."""
    namespace, properties = namespace_of(paragraph), child(paragraph, "pPr")
    if properties is None:
        return
    properties[:] = [one for one in properties if local_name(one) != "numPr"]
    numbering = etree.Element(f"{namespace}numPr")
    etree.SubElement(numbering, f"{namespace}numId", {f"{namespace}val": "0"})
    properties.insert(sum(local_name(one) in _BEFORE_NUMBERING for one in properties), numbering)


def release_control(node: Node) -> None:
    """Word would put a content control's prompt or bound value back in place of the new words."""
    for control in node.iterancestors("{*}sdt"):
        settings = child(control, "sdtPr")
        if settings is not None:
            for one in (*children(settings, "showingPlcHdr"), *children(settings, "dataBinding")):
                settings.remove(one)


def namespace_of(node: Node) -> str:
    return str(node.tag).removesuffix(local_name(node))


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
    _copy_format(next((own for own in formats if own is not None), None), run)
    return run


def _copy_format(properties: Node | None, run: Node) -> None:
    if properties is not None:
        copy = etree.SubElement(run, properties.tag)
        copy.extend(deepcopy(one) for one in properties if local_name(one) not in _REVISIONS)
