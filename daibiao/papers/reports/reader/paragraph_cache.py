"""Cache the statistics found in each paragraph, so that only edited paragraphs are read again."""

from collections.abc import Callable, Hashable, Sequence
from dataclasses import replace

from daibiao.lib.cache import LruCache
from daibiao.papers.reports.reader.binding import NumberBinding
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.text.prose.lexicon.vocabulary import Names

MAX_PARAGRAPHS = 2048
Reading = tuple[Sequence[NumberBinding], Sequence[str]]  # with the codes that it hands on
# Each entry holds its town's names, so that no other object can take the `id` in its key.
_readings: LruCache[tuple[Names, int, Reading]] = LruCache(MAX_PARAGRAPHS)


class ParagraphCache:
    """Caches each paragraph's numbers with their statistics; `context` is part of every key."""

    def __init__(self, town: TownSetting, context: Hashable) -> None:
        self._names = town.names
        self._paper = id(town.names), repr(replace(town, names={})), context

    def get(self, paragraph: Hashable, start: int, read: Callable[[], Reading]) -> Reading:
        """Return a paragraph's cached numbers, moved to offset `start`; call `read` on a miss."""
        key = self._paper, paragraph
        _, then, (bindings, codes) = _readings.get(key, lambda: (self._names, start, read()))
        return [_moved(one, start - then) for one in bindings], codes


def _moved(binding: NumberBinding, by: int) -> NumberBinding:
    if not by:
        return binding
    compared = binding.compared_slot and binding.compared_slot.moved(by)
    return replace(binding, slot=binding.slot.moved(by), compared_slot=compared)
