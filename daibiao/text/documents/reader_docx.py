"""Read the text, headers and footers of an untrusted .docx file from its XML parts."""

import re
import zipfile
import zlib
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import lru_cache
from io import BytesIO
from itertools import islice
from posixpath import normpath

from lxml import etree

from daibiao.text.documents.errors import UnreadableDocument
from daibiao.text.documents.ooxml import Node, attribute, children, local_name
from daibiao.text.documents.reader_comments import Comment, comments_in
from daibiao.text.documents.reader_insets import InsetCollector, Margin, Omission
from daibiao.text.documents.reader_numbering import ListNumbering
from daibiao.text.documents.reader_paragraphs import lines, read_sources, words_of
from daibiao.text.documents.reader_runs import RunStyles

MARGIN_KINDS = {"hdr": "页眉文字", "ftr": "页脚文字"}
_PAGE = "\ue000"  # stands for what a field that counts pages shows
_COUNTS_PAGES = re.compile(r"\b(?:NUM|SECTION)?PAGES?\b", re.IGNORECASE)
_FOLIO = re.compile(
    rf"[第共]\s*[\d{_PAGE}]+\s*页[，,/\s]*|(?:页码[：:]?)?[-—–－·/\s]*{_PAGE}[-—–－·/\s]*"
)
_NO_WORDS = re.compile(r"[\W_]*(?:\d{1,3}[\W_]*){0,2}")

# In proportion to the 100,000 characters that are read; a parsed tag takes some 150 bytes.
MAX_PART_BYTES = 30_000_000
MAX_UNPACKED_BYTES = 200_000_000  # of a file that is written again, with all its parts
MAX_TAGS = 1_200_000
MAX_PARAGRAPHS = 50_000
_PARAGRAPH = re.compile(rb"<(?:\w+:)?p[\s/>]")
MAX_PICTURE_BYTES = 30_000_000
_DAMAGED = "文件已损坏，打不开。请用 Word 或 WPS 打开修复后另存为 .docx，再重试。"
_HUGE = "文件解开后大得不正常，为安全起见没有读取。请检查文件来源，或把正文另存为 .txt 后再试。"
_LOCKED = "压缩包加了密码，读不了。请先解压，再选择里面的 .docx 或 .txt 文件。"
_FOREIGN = (
    ("xl/", "这是 Excel 表格，不是报告。表格请从“导入台账”进入；报告请用 .docx 或 .txt。"),
    ("ppt/", "这是演示文稿，不是报告。请把文字另存为 .docx 或 .txt 后再试。"),
    ("content.xml", "这是 OpenDocument 文件。请打开后另存为 .docx 再试。"),
    ("OFD.xml", "这是 OFD 版式文件。请找出它的 Word 原稿，用 .docx 再试。"),
)
_NOTES = ("footnotes", "endnotes")
_PLAIN_ZIP = "这是压缩包，不是 Word 文件。请先解压，再选择里面的 .docx 或 .txt 文件。"


def margin_omissions(part: Node) -> Iterator[Omission]:
    """Yield one omission per paragraph with text; compatibility fallbacks give duplicates."""
    return (Omission(MARGIN_KINDS[local_name(part)], words) for _, words in _worded(part))


def _worded(part: Node) -> Iterator[tuple[Node, str]]:
    """Yield the paragraphs of a header or footer that say more than the page's number."""
    for paragraph in part.iter("{*}p"):
        words = " ".join(_FOLIO.sub(" ", "".join(_margin_texts(paragraph))).split())
        if not _NO_WORDS.fullmatch(words):
            yield paragraph, words


def _margin_lines(part: Node, collector: InsetCollector) -> Iterator[Margin]:
    collector.is_in_margin = True
    for paragraph, _ in _worded(part):
        if next(paragraph.iterancestors("{*}Fallback"), None) is None:
            collector.begin(paragraph)
            sources = [*read_sources(paragraph, collector)]
            collector.sources += sources
            yield Margin(re.sub("[\t\n]", " ", words_of(sources, collector)), paragraph)


def _margin_texts(paragraph: Node) -> Iterator[str]:
    is_page = False
    for each in _own_nodes(paragraph):
        name = local_name(each)
        if name == "fldSimple":
            yield _PAGE
        elif name == "instrText" and _COUNTS_PAGES.search(each.text or ""):
            is_page = True
            yield _PAGE
        elif name == "fldChar" and attribute(each, "fldCharType") == "end":
            is_page = False
        elif name in {"t", "tab", "br"} and not is_page:
            yield each.text or " "
        elif name == "textpath":  # a watermark
            yield str(each.get("string") or "")


def _own_nodes(node: Node) -> Iterator[Node]:
    """Without the paragraphs of boxes; a simple field is given only where it counts pages."""
    for each in node:
        if local_name(each) == "fldSimple":
            is_page = _COUNTS_PAGES.search(attribute(each, "instr") or "")
            yield from [each] if is_page else _own_nodes(each)
        elif local_name(each) not in {"p", "pPr"}:
            yield each
            yield from _own_nodes(each)


def docx_lines(data: bytes, *, with_blanks: bool = False) -> tuple[list[str], InsetCollector]:
    """Return one line per paragraph, and the collected insets.

    Raises UnreadableDocument. A line that has a paragraph is a `WordLine`, a footnote a `Note`.
    `with_blanks`, gaps and empty cells read as underscores, and each `Margin` follows the text.
    """
    try:
        with zipfile.ZipFile(BytesIO(data)) as archive:
            return _lines(archive, with_blanks=with_blanks)
    except (zipfile.BadZipFile, zlib.error, etree.XMLSyntaxError, EOFError, OSError) as error:
        raise UnreadableDocument(_DAMAGED) from error
    except (NotImplementedError, UnicodeDecodeError, ValueError) as error:
        raise UnreadableDocument(_DAMAGED) from error


def docx_comments(data: bytes) -> list[Comment]:
    """Return the comments of a readable .docx file. Raises UnreadableDocument if damaged."""
    try:
        with zipfile.ZipFile(BytesIO(data)) as archive:
            name = _main_part(archive)
            part = _optional(archive, f"{name.rpartition('/')[0]}/comments.xml")
            return [] if part is None else list(comments_in(_parse(archive, name), part))
    except (zipfile.BadZipFile, zlib.error, etree.XMLSyntaxError, EOFError, OSError) as error:
        raise UnreadableDocument(_DAMAGED) from error


def all_words(data: bytes) -> str | None:
    """Return every text of a readable file, with its comments, deletions and properties.

    None stands for a file that embeds another, whose words are not known.
    """
    try:
        with zipfile.ZipFile(BytesIO(data)) as archive:
            names = archive.namelist()
            if any(
                "/embeddings/" in name or name.endswith((".mht", ".htm", ".html")) for name in names
            ):
                return None
            parts = [_parse_xml(archive, name) for name in names if name.endswith(".xml")]
    except UnreadableDocument, zipfile.BadZipFile, zlib.error, etree.XMLSyntaxError, EOFError:
        return None
    blocks = (block for part in parts for block in [*part.iter("{*}p")] or part.iterchildren("*"))
    return "\n".join("".join(_texts_in(block)) for block in blocks)


def parts_named(data: bytes, pattern: str) -> dict[str, Node]:
    """Return the XML parts whose names match. Raises UnreadableDocument if one is damaged."""
    try:
        with zipfile.ZipFile(BytesIO(data)) as archive:
            names = (name for name in archive.namelist() if re.fullmatch(pattern, name))
            return {name: _parse_xml(archive, name) for name in names}
    except (zipfile.BadZipFile, zlib.error, etree.XMLSyntaxError, EOFError, OSError) as error:
        raise UnreadableDocument(_DAMAGED) from error


def _texts_in(block: Node) -> Iterator[str]:
    """Of a paragraph only the words count: a drawing's offsets would look like long numbers."""
    if local_name(block) != "p":
        return (str(text) for text in block.itertext())
    return (node.text or "" for node in block.iter("{*}t", "{*}delText", "{*}instrText"))


def read_picture_part(data: bytes, name: str) -> bytes:
    """The bytes of a picture of a readable file; empty for one that is too large or damaged."""
    try:
        with zipfile.ZipFile(BytesIO(data)) as archive, archive.open(name) as part:
            content = part.read(MAX_PICTURE_BYTES + 1)
    except zipfile.BadZipFile, zlib.error, KeyError, EOFError, OSError, NotImplementedError:
        return b""
    return content if len(content) <= MAX_PICTURE_BYTES else b""


def _lines(archive: zipfile.ZipFile, *, with_blanks: bool) -> tuple[list[str], InsetCollector]:
    if any(info.flag_bits & 1 for info in archive.infolist()):
        raise UnreadableDocument(_LOCKED)
    name = _main_part(archive)
    folder, _, file = name.rpartition("/")
    document = _parse(archive, name)
    styles = _styles(archive, f"{folder}/styles.xml")
    numbers = ListNumbering(_optional(archive, f"{folder}/numbering.xml"), styles)
    body = next(iter(children(document, "body")), None)
    if body is None:
        raise UnreadableDocument(_DAMAGED)
    notes = {each: _optional(archive, f"{folder}/{each}.xml") for each in _NOTES}
    known = {name: part for name, part in notes.items() if part is not None}
    parts = dict(_related_parts(archive, folder, f"{folder}/_rels/{file}.rels"))
    collector = InsetCollector(known, parts, RunStyles(styles))
    collector.chunks = _chunks(archive, body, parts)
    collector.with_blanks = with_blanks
    read = list(lines(body, numbers, collector))
    margins = dict(_margin_parts(archive, body, parts))
    collector.lost += dict.fromkeys(o for part in margins.values() for o in margin_omissions(part))
    if with_blanks:
        read += (line for part in margins.values() for line in _margin_lines(part, collector))
    collector.roots = {name: document, **margins}
    collector.roots |= {f"{folder}/{kind}.xml": part for kind, part in known.items()}
    return read, collector


def _chunks(archive: zipfile.ZipFile, body: Node, parts: Mapping[str, str]) -> dict[str, bytes]:
    """Return the files that Word merges into the text on opening, by their relation."""
    keys = (attribute(chunk, "id") or "" for chunk in body.iter("{*}altChunk"))
    names = [(key, parts[key]) for key in keys if key in parts]
    if sum(archive.getinfo(name).file_size for _, name in names) > MAX_PART_BYTES:
        raise UnreadableDocument(_HUGE)
    return {key: archive.read(name) for key, name in names}


def _margin_parts(
    archive: zipfile.ZipFile, body: Node, parts: Mapping[str, str]
) -> Iterator[tuple[str, Node]]:
    """Yield the headers and footers with their names, ignoring damaged ones."""
    references = body.iter("{*}headerReference", "{*}footerReference")
    names = (parts.get(attribute(reference, "id") or "") for reference in references)
    for name in dict.fromkeys(filter(None, names)):
        with suppress(UnreadableDocument, etree.XMLSyntaxError):
            part = _parse(archive, name)
            if local_name(part) in MARGIN_KINDS:
                yield name, part


def _related_parts(
    archive: zipfile.ZipFile, folder: str, relations: str
) -> Iterator[tuple[str, str]]:
    """Yield (relation id, part name), skipping external targets."""
    names, known = set(archive.namelist()), _optional(archive, relations)
    if known is None:
        return
    for relation in known:
        target = str(relation.get("Target"))
        name = normpath(target.lstrip("/") if target.startswith("/") else f"{folder}/{target}")
        if relation.get("TargetMode") != "External" and name in names:
            yield str(relation.get("Id")), name


def _main_part(archive: zipfile.ZipFile) -> str:
    """The part that the package calls its document; Word does not always name it document.xml."""
    names = set(archive.namelist())
    if "_rels/.rels" in names:
        for target in _targets(archive):
            if (
                target in names
                and target.endswith(".xml")
                and not target.startswith(("xl/", "ppt/"))
            ):
                return target
    for start, message in _FOREIGN:
        if any(name.startswith(start) for name in names):
            raise UnreadableDocument(message)
    raise UnreadableDocument(_DAMAGED if "[Content_Types].xml" in names else _PLAIN_ZIP)


def _targets(archive: zipfile.ZipFile) -> Iterator[str]:
    for relation in _parse(archive, "_rels/.rels"):
        if str(relation.get("Type")).endswith("/officeDocument"):
            yield normpath(str(relation.get("Target"))).lstrip("/")


def _optional(archive: zipfile.ZipFile, name: str) -> Node | None:
    return _parse(archive, name) if name in archive.namelist() else None


def _styles(archive: zipfile.ZipFile, name: str) -> Node | None:
    """Return the styles, which nobody may change: all copies of a template share them."""
    return _parse_styles(_read_part(archive, name)) if name in archive.namelist() else None


@lru_cache(maxsize=2)
def _parse_styles(blob: bytes) -> Node:
    styles = _parse_blob(blob)
    if local_name(styles) != "styles":
        raise UnreadableDocument(_DAMAGED)
    return styles


def _parse_xml(archive: zipfile.ZipFile, name: str) -> Node:
    return _parse_blob(_read_part(archive, name))


def _read_part(archive: zipfile.ZipFile, name: str) -> bytes:
    with archive.open(name) as part:
        return part.read(MAX_PART_BYTES + 1)


def _parse_blob(blob: bytes) -> Node:
    """Parse a part, refusing entities and oversized content."""
    if len(blob) > MAX_PART_BYTES or blob.count(b"<") > MAX_TAGS:
        raise UnreadableDocument(_HUGE)
    if next(islice(_PARAGRAPH.finditer(blob), MAX_PARAGRAPHS, None), None):
        raise UnreadableDocument(_HUGE)
    if b"<!DOCTYPE" in blob[:2000] or b"<!ENTITY" in blob:
        raise UnreadableDocument(_DAMAGED)
    parser = etree.XMLParser(resolve_entities=False, no_network=True, load_dtd=False)
    return etree.fromstring(blob, parser)


def _parse(archive: zipfile.ZipFile, name: str) -> Node:
    """Parse a part that must be one of Word's."""
    root = _parse_xml(archive, name)
    if local_name(root) not in {
        "document",
        "Relationships",
        "numbering",
        "comments",
        *_NOTES,
        *MARGIN_KINDS,
    }:
        raise UnreadableDocument(_DAMAGED)
    return root
