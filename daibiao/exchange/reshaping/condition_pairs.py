"""实有 and 完好 under the name of each home: how many there are, and how many of them are good."""

from __future__ import annotations

import itertools
from dataclasses import replace

from daibiao.exchange.tables.headers import Header
from daibiao.lib.sheets import Sheet
from daibiao.reading.headings import Heading
from daibiao.reading.spelling import plain

_GOOD = frozenset({"完好", "完好数", "完好数量", "可用", "能用", "正常", "正常使用", "在用"})
MIN_PAIRS = 2


def keep_usable_counts(sheet: Sheet, header: Header, _: int) -> tuple[Sheet, Header]:
    """Keep the 完好 column of each pair, renamed after the pair's parent heading."""
    runs = [[*run] for _, run in itertools.groupby(header.headings, lambda heading: heading.parent)]
    pairs = [run for run in runs if run[0].parent and len(run) > 1]
    words = {tuple(plain(heading.text) for heading in run) for run in pairs}
    if len(pairs) < MIN_PAIRS or len(words) != 1 or len(_GOOD & {*words.pop()}) != 1:
        return sheet, header
    good = {
        h.column: Heading(h.column, h.parent) for r in pairs for h in r if plain(h.text) in _GOOD
    }
    others = {heading.column for run in pairs for heading in run} - good.keys()
    headings = (good.get(h.column, h) for h in header.headings if h.column not in others)
    return sheet, replace(
        header, headings=tuple(headings), apart=header.apart | others, discarded=frozenset(others)
    )
