"""Behind each sentence stands a figure, or it is marked as what nobody counted."""

from daibiao.figures.catalogue import BY_CODE
from daibiao.papers.reports.drafts.evidence.proofs import (
    SentenceGround,
    _subjects,
    assess_sentences,
)
from daibiao.papers.reports.values import FigureValue

TEXT = """一、工作情况
党委召开专题会议研究人大工作。组织培训12场次。代表工作责任感明显增强。会风很好。
二、下一步打算
继续走访联系户。
"""
NUMBERS = {"party.special_meetings": 2, "training.sessions": 12, "visits.household_visits": 0}
VALUES = {
    code: FigureValue(code=code, name=code, unit="次", value=number)
    for code, number in NUMBERS.items()
}


def test_a_sentence_is_proved_or_marked() -> None:
    proved = list(assess_sentences(TEXT, [(TEXT.index("12"), "training.sessions")], VALUES))
    assert [(sentence.quote[:4], sentence.ground, sentence.figures) for sentence in proved] == [
        ("党委召开", SentenceGround.RELATED, ("party.special_meetings",)),
        ("组织培训", SentenceGround.PROVED, ("training.sessions",)),
        ("代表工作", SentenceGround.CLAIM, ("training.sessions",)),
        ("会风很好", SentenceGround.CLAIM, ()),
        ("继续走访", SentenceGround.PLAN, ("visits.household_visits",)),
    ]


def test_every_offered_figure_exists() -> None:
    assert {code for _, codes, _ in _subjects() for code in codes} <= BY_CODE.keys()
