"""Flags rosters whose unread text mentions another level, so that no default is assumed."""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.body import Body
from daibiao.reading.lines import POSSIBLY_UNREAD_FACT, RowKind

_LEVEL = "level"
_ANOTHER_LEVEL = re.compile(r"^[^县市区州]{0,4}[县市区州].{0,3}(?:级|代表|人大)|^.?[县市区州]$")
SAMPLE_ROWS = 500


def flag_unread_levels(match: Match, body: Body) -> dict[str, tuple[str, ...]]:
    """Return the fact for every line if unread text mentions a county or city, else {}."""
    is_open = any(field.name == _LEVEL and field.required for field in match.open)
    mentions_level = is_open and any(map(_ANOTHER_LEVEL.search, _unread_texts(match, body)))
    return {POSSIBLY_UNREAD_FACT: (_LEVEL,)} if mentions_level else {}


def _unread_texts(match: Match, body: Body) -> Iterator[str]:
    yield body.sheet.name
    for heading in match.rest:
        yield heading.text.strip()
        yield from (str(raw).strip() for raw in {*body.column(heading.column)[:SAMPLE_ROWS]})
    between = (body.rows[at] for at, kind in body.kinds.items() if kind is RowKind.SECTION)
    yield from (str(raw).strip() for row in between for raw in row)
