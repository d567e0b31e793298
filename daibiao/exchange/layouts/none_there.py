"""Lines that only say that there was nothing: no home in a village, nobody who came to speak."""

from __future__ import annotations

import re

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.claims import Match
from daibiao.exchange.layouts.body import Body
from daibiao.reading.choosing import yes_no
from daibiao.reading.lines import RowKind

_SHORT = 8
_SPOKEN = "opinions"
_NOBODY = re.compile(
    r"(?:当[天日]|全天)?(?:无|没有?)(?:人|群众|选民)?(?:来访|反映|到访|来人|来)[了者人]?"
)


def none_there(match: Match, body: Body) -> dict[int, RowKind]:
    """Rows without a name, where an unread column says yes beside every name and never there."""
    title = match.columns.get(BY_CODE[match.kind.code].title, -1)
    if title < 0 or match.matrix or not body.empty(title):
        return {}
    named = {at: raw not in ("", None) for at, raw in body.cells(title)}
    without = [at for at, is_named in named.items() if not is_named]
    if not without or len(without) == len(named):
        return {}
    if match.kind.slug == _SPOKEN:
        silent = [at for at in without if any(map(_nobody_came, body.rows[at]))]
        return dict.fromkeys(silent, RowKind.NOTE)
    for heading in match.rest:
        says = {at: _says_yes(raw) for at, raw in body.cells(heading.column)}
        if all(says[at] is is_named for at, is_named in named.items()):
            return dict.fromkeys(without, RowKind.NOTE)
    return {}


def _nobody_came(raw: object) -> bool:
    return isinstance(raw, str) and _NOBODY.fullmatch(raw.strip()) is not None


def _says_yes(raw: object) -> bool | None:
    """None where nothing is said at all."""
    text = raw.strip() if isinstance(raw, str) else ""
    return yes_no(text) is True if 0 < len(text) <= _SHORT else None
