"""Preload fonts and word lists in the background."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from threading import Thread, Timer

from daibiao.documents.paper import Block, Kind, Paper, line
from daibiao.documents.pdf import write
from daibiao.lib.refusal import Refused

# In seconds; delayed so as not to slow the first page.
FONT_DELAY = 10
PROOFREADING_DELAY = 30


def preload_fonts() -> None:
    """Typeset a small document in the background, to load the template and fonts."""
    Thread(target=_typeset_sample, name="warm", daemon=True).start()


def schedule_preload() -> None:
    """Schedule the loading of fonts, then of the proofreader's word lists and patterns."""
    _after(FONT_DELAY, _typeset_sample)
    _after(PROOFREADING_DELAY, _load_proofreader)


def preload_proofreader() -> None:
    """Read the proofreader's word lists in the background, once the current page has been sent."""
    _after(1, _load_proofreader)


def _after(seconds: float, work: Callable[[], None]) -> None:
    timer = Timer(seconds, work)
    timer.daemon = True
    timer.start()


def _typeset_sample() -> None:
    sample_block = Block(Kind.BODY, line("预热，不保存。第1次。"))
    headings = (Block(Kind.HEADING_1, line("一、预热")), Block(Kind.HEADING_2, line("（一）预热")))
    with suppress(Refused):
        write(Paper(title=line("预热"), blocks=(*headings, sample_block), issuer=line("本机")))


def _load_proofreader() -> None:
    from daibiao.proofreading.run import warm_up  # noqa: PLC0415 - it takes a third of a second

    warm_up()


def build_vocabulary_caches() -> None:
    """Build the vocabulary caches ahead of time, for users who cannot write to their folder."""
    # the registers can be read only after Django is set up, and a server loads this file before
    from daibiao.reading.schemas import choice_words, register_schemas  # noqa: PLC0415
    from daibiao.reading.similarity import known_skeletons  # noqa: PLC0415

    known_skeletons()
    for name in {
        field.choices for kind in register_schemas() for field in kind.fields if field.choices
    }:
        choice_words(name)
