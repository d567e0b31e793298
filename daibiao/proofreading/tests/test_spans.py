"""Where a clause begins and ends."""

from __future__ import annotations

import pytest

from daibiao.prose.spans import clause_around


@pytest.mark.parametrize(
    ("text", "clause"),
    [
        ("第一句。办结占9成，很好；下一句", "办结占9成，很好"),
        ("上一行！不算\n办结占9成\n下一行。", "办结占9成"),
        ("办结占9成", "办结占9成"),
    ],
)
def test_a_clause_ends_at_punctuation_or_a_line_break(text: str, clause: str) -> None:
    at = text.index("9成")
    begin, end = clause_around(text, at, at + 2)
    assert text[begin:end] == clause
