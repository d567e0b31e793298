"""Keeps the columns that a user mapped, whatever their cells contain."""

from __future__ import annotations

from collections.abc import Mapping

from daibiao.exchange.layouts.columns.match import Match
from daibiao.reading.headings import Heading
from daibiao.reading.hints import LEFT_OUT, hint_key


def restore_user_columns(match: Match) -> None:
    """Restore each user-mapped column that the checks on cells reassigned."""
    for name, heading in match.user_columns.items():
        field = match.kind.field(name)
        if field is None or match.columns.get(name) == heading.column:
            continue
        holding = [f for f, column in match.columns.items() if column == heading.column]
        for other in {name, *holding} & match.columns.keys():
            match.free(other)
        match.rest = [h for h in match.rest if h.column != heading.column]
        match.assign(field, heading, 0.0)


def index_by_heading(columns: Mapping[Heading, str]) -> dict[str, str]:
    """Return the fields by heading key; of two equal headings the imported one wins."""
    fields: dict[str, str] = {}
    for heading, field in columns.items():
        words = hint_key(heading)
        if words and fields.get(words, LEFT_OUT) == LEFT_OUT:
            fields[words] = field
    return fields
