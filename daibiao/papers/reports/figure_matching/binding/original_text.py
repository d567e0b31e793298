"""Bind a normalised copy of a text and map the slots back to the original."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import NO_NAMES, Names
from daibiao.text.prose.normalization.tidy import Tidied, tidy_text


def bind_original(
    text: str, names: Names = NO_NAMES, normalize: Callable[[str], str] = str
) -> tuple[Binding, ...]:
    """Return one binding per slot, with offsets into `text`."""
    tidy = tidy_text(text)
    normalized = normalize(tidy.text)
    bindings = bind(normalized, parse(normalized).slots, names)
    return (
        bindings
        if tidy.is_as_given
        else tuple(_restore_offsets(binding, tidy) for binding in bindings)
    )


def _restore_offsets(binding: Binding, tidy: Tidied) -> Binding:
    start, end = tidy.back(binding.slot.start, binding.slot.end)
    slot = replace(binding.slot, start=start, end=end, text=tidy.given[start:end])
    return replace(binding, slot=slot)
