"""An imported rating closes its suggestion, as a typed one does."""

from datetime import date
from typing import Any

import pytest

from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.merge.implied_closing import follow_rating
from daibiao.records.matters.models import Round, Suggestion

SOURCE, RATED = LineAddress("建议.xlsx", "表", 2), {"satisfaction": ""}


@pytest.mark.parametrize(
    ("before", "again", "is_open", "year"),
    [
        (None, None, True, 2024),
        (None, None, False, None),
        (RATED, None, True, 2024),
        ({"title": ""}, None, True, None),
        (RATED, date(2025, 1, 9), True, 2025),
    ],
)
def test_the_year_of_closing(before: Any, again: Any, year: Any, *, is_open: bool) -> None:
    paper = Suggestion(replied_on=date(2024, 5, 6), satisfaction="satisfied")
    draft = RowDraft(paper, (), SOURCE, known=before and paper, leaves_closing_open=is_open)
    draft.before = dict(before or {})
    draft.dependents = (RowDraft(Round(replied_on=again), (), SOURCE),) if again else ()
    follow_rating(draft)
    assert (paper.concluded_on and paper.concluded_on.year, paper.year_only) == (
        year,
        True if year else None,
    )
    assert ("concluded_on" in draft.before, "filled" in draft.before) == (
        bool(before and year),
        False,
    )
