"""What a person has said of the columns of a table stands, whatever their cells say."""

from __future__ import annotations

from collections.abc import Mapping

from daibiao.exchange.columns.match import Match
from daibiao.reading.headings import Heading
from daibiao.reading.hints import LEFT_OUT, words_of


def restore_user_columns(result: Match) -> None:
    """Give back each column that a person named and a second look gave away."""
    for name, heading in result.user_columns.items():
        field = result.kind.field(name)
        if field is None or result.columns.get(name) == heading.column:
            continue
        holding = [f for f, column in result.columns.items() if column == heading.column]
        for other in {name, *holding} & result.columns.keys():
            result.free(other)
        result.rest = [h for h in result.rest if h.column != heading.column]
        result.assign(field, heading, 0.0)


def index_by_heading(columns: Mapping[Heading, str]) -> dict[str, str]:
    """Headings as they are remembered; of two with the same words the one that is read counts."""
    said: dict[str, str] = {}
    for heading, field in columns.items():
        words = words_of(heading)
        if words and said.get(words, LEFT_OUT) == LEFT_OUT:
            said[words] = field
    return said
