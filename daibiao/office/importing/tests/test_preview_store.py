"""Choices offered beside an import question."""

from daibiao.office.importing.review.questions.preview_store import serialize_problem
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity

MESSAGE = "“日期”写的是“{}”，说不清。"


def offered(code: str, written: str) -> list[str]:
    asked = LineProblem(
        ProblemSeverity.DOUBTFUL, code, MESSAGE.format(written), "received_on", "B3"
    )
    choices: list[str] = serialize_problem("G13", asked, answered=False)["choices"]
    return choices


def test_date_with_trailing_year_offers_both_readings() -> None:
    assert offered("day_or_month", "3/4/2025") == ["2025年3月4日", "2025年4月3日"]


def test_impossible_date_offers_neighbouring_dates() -> None:
    assert offered("impossible_date", "2025年9月31日") == ["2025年9月30日", "2025年10月1日"]
