"""Claims of an effect are marked, with the figures nearest to them; wishes and counts are not."""

from daibiao.figures.catalogue import BY_CODE
from daibiao.papers.reports.drafts.evidence.effects import _subjects, find_effects

TEXT = """一、工作情况
通过查摆问题、整改提高，代表工作责任感明显增强。组织培训12场次。
蔬菜、畜牧已成为全镇群众致富的主导产业。
二、存在的问题和下一步打算
切实提高各级人大代表的认识。
"""


def test_only_achievements_are_claims() -> None:
    claims = list(find_effects(TEXT))
    assert [claim.quote[:4] for claim in claims] == ["通过查摆", "蔬菜、畜"]
    assert [claim.near[0] for claim in claims] == ["findings.listed", "leaders.deputies"]
    assert TEXT[claims[0].start : claims[0].end].strip() == claims[0].quote


def test_every_offered_figure_exists() -> None:
    assert {code for _, codes in _subjects() for code in codes} <= BY_CODE.keys()
