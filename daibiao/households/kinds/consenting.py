"""G24's column for the date on which a household consented to the storing of its income."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from daibiao.registers.author import Author
from daibiao.registers.columns import Column, Kind
from daibiao.registers.rules import ConfirmationNeeded, Question

CONSENT = "income__consented_on"
NOT_ASKED = "收入是个人信息，要本人同意才能登记。请填“本人同意登记”的日期；以后补问的，请确认"


def make_survey_getter(kind: str) -> Callable[[Any, int | None], Any]:
    """Return a getter for a survey field of the given year, or of the latest survey for None."""

    def value_of(household: Any, year: int | None) -> Any:
        surveys = [survey for survey in household.surveys.all() if year in {None, survey.year}]
        return getattr(surveys[-1], kind) if surveys else None

    return value_of


CONSENTED = Column(
    field=CONSENT,
    heading="本人同意登记",
    kind=Kind.DATE,
    aliases=("同意登记日期",),
    help="口头同意也算；不填收入就不用填",
    compute_for_year=make_survey_getter("consented_on"),
    prefetch=("surveys",),
    hidden_in_list=True,
)


def require_consent(by: Author) -> None:
    """Raise Doubtful if the author has still to confirm saving an income without consent."""
    question = Question("income_consent", NOT_ASKED, CONSENT)
    if by.confirmed is not None and question.mark not in by.confirmed:
        raise ConfirmationNeeded([question])
