"""Days written once for each place: below the first line of a home the cell of the day is empty."""

from __future__ import annotations

import itertools
from collections.abc import Iterable

from daibiao.exchange.layouts.body import Body

MIN_BLANKS = 2
_EMPTY = ("", None)


def is_blank_within_groups(body: Body, index: int, groups: Iterable[int]) -> bool:
    """Whether a cell is empty just where the line above is of the same group.

    Single empty cells prove nothing: a board that does not hang yet has no day either.
    """
    column = body.column(index)
    if not column or column[0] in _EMPTY or column.count("") + column.count(None) < MIN_BLANKS:
        return False
    empty = [cell in _EMPTY for cell in column]
    for group in groups:
        names = body.column(group)
        continues_group = [False, *(a == b or b in _EMPTY for a, b in itertools.pairwise(names))]
        if continues_group == empty and continues_group.count(False) >= MIN_BLANKS:
            return True
    return False
