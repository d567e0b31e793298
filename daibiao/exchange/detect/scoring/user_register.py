"""Chooses a table's register, giving a user's earlier choice precedence."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from daibiao.exchange.detect.scoring.matching import Choice, choose, match_as
from daibiao.reading.headings import Heading
from daibiao.reading.hints import LEFT_OUT, Hints
from daibiao.reading.schemas import RegisterSchema, schemas_by_code


def resolve_register(
    kind: RegisterSchema | None,
    heads: Sequence[Sequence[Heading]],
    rows: Sequence[Sequence[Any]],
    name: str,
    hints: Hints,
) -> Choice:
    """Return the user's register, else `kind`, else the best-scoring one.

    `heads` holds the original headings, which users see, and last the reshaped ones, which are
    matched.
    """
    user_code = next((code for head in heads if (code := hints.register(head)) is not None), None)
    if user_code == LEFT_OUT:
        return Choice(None)
    kind = schemas_by_code()[user_code] if user_code else kind
    if kind is None:
        return choose(heads[-1], rows, name, hints)
    return Choice(match_as(kind, heads[-1], rows, hints))
