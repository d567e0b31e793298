"""How much of a paper is still the text that it was started from."""

import pytest

from daibiao.papers.reports.checking.borrowing.source import PaperSource

TEMPLATE = "收到建议XX多条，化解纠纷XX起。\n开展夜访活动。"


@pytest.mark.parametrize(
    ("paper", "share"),
    [
        ("收到建议37条，化解纠纷5起。\n开展夜访活动。", 1),
        ("收到建议30余条【待核】，开展夜访活动【去年的事，请核】。", 1),
        ("收到建议37条，走访了群众。", 0.5),
        ("走访了群众。", 0),
        ("", 0),
    ],
)
def test_the_share_counts_clauses_without_their_numbers(paper: str, share: float) -> None:
    assert PaperSource.of_text(TEMPLATE).share_of(paper) == share


@pytest.mark.parametrize(
    ("before", "number", "is_lent"),
    [
        ("全年，代表捐款", "10万元", True),
        ("代表捐款", "12万元", False),
        ("支出经费", "10万元", False),
        ("走访群众", "20户", False),
    ],
)
def test_a_lent_number_has_its_words(before: str, number: str, *, is_lent: bool) -> None:
    source = PaperSource.of_text("走访群众XX户，代表捐款10万元。", is_borrowed=True)
    assert source.lent_number(before + number, len(before), len(before + number)) is is_lent


def test_a_stored_source_has_no_words() -> None:
    source = PaperSource.of_text(TEMPLATE, is_borrowed=True)
    assert PaperSource.load(source.dump()) == source
    assert repr(source.dump()).isascii()
    assert PaperSource.load({}) == PaperSource()
    assert PaperSource.of_text("").dump() == {}
