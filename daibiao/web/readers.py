"""Who reads the answer to this request, and the texts of which towns it may hold."""

from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from daibiao.core.registers.author import Author
from daibiao.records.catalogue.reader import OUTSIDER, Reader

_reader: ContextVar[Reader | None] = ContextVar("reader", default=None)


@contextmanager
def reading() -> Iterator[None]:
    """Enclose a request. Its reader is an outsider of no town until the view learns better."""
    token = _reader.set(Reader(OUTSIDER, ()))
    try:
        yield
    finally:
        _reader.reset(token)


def current_reader() -> Reader:
    """Outside a request that is an outsider of no town, from whom only numbers are hidden."""
    return _reader.get() or Reader(OUTSIDER, ())


def set_reader(viewer: Author, towns: Collection[int], *, is_among_voters: bool = False) -> None:
    if _reader.get() is not None:
        cells = current_reader().cells
        _reader.set(Reader(viewer, towns, is_among_voters=is_among_voters, cells=cells))


def set_towns_shown(towns: Collection[int], *, is_among_voters: bool = False) -> None:
    """Say whose texts the answer holds, once the view knows more than the login tells."""
    set_reader(current_reader().viewer, towns, is_among_voters=is_among_voters)


def write_for_wall(township: int) -> None:
    """Make the answer a paper for passers-by, whoever downloads it."""
    set_reader(OUTSIDER, [township])


def show_households_in(handed_over: Iterable[str]) -> None:
    """Let a unit read the households that its items name, so that it knows which house is meant."""
    reader = current_reader()
    if _reader.get() is not None:
        _reader.set(Reader(reader.viewer, reader.towns, handed_over="\n".join(handed_over)))


def hide_cells(cells: Collection[str]) -> None:
    """Mask also these names and numbers, which a list holds in columns that the reader lacks."""
    reader = current_reader()
    if cells and _reader.get() is not None:
        _reader.set(Reader(reader.viewer, reader.towns, cells=reader.cells.union(cells)))


def show_own_text(text: str) -> None:
    """Let the answer repeat a text that the reader has just sent, with its names as they came."""
    reader = current_reader()
    if _reader.get() is not None:
        _reader.set(Reader(reader.viewer, reader.towns, own_text=text, cells=reader.cells))
