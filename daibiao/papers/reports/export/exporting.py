"""Write a paper in the format that the file's suffix names."""

from collections.abc import Callable
from pathlib import Path

from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.refusal import Refused
from daibiao.text.documents import docx, html, pdf, txt
from daibiao.text.documents.paper import Paper

WRITERS: dict[str, Callable[[Paper], bytes]] = {
    ".docx": docx.write,
    ".pdf": pdf.write,
    ".html": lambda paper: html.write(paper).encode(),
    ".txt": lambda paper: txt.write(paper).encode(),
}


class UnknownFormat(Refused):
    """The file's suffix is not a supported format."""


def writer_for(path: Path) -> Callable[[Paper], bytes]:
    """Return the writer for the path's suffix. Raises UnknownFormat."""
    if path.suffix.lower() not in WRITERS:
        kinds = "、".join(WRITERS)
        raise UnknownFormat(f"不知道要写成什么格式：{path.name}。文件名请以 {kinds} 结尾。")
    return WRITERS[path.suffix.lower()]


def export(paper: Paper, path: Path) -> None:
    """Write the file atomically. Raises UnknownFormat, OSError or PdfUnavailable."""
    write_atomically(path, writer_for(path)(paper))
