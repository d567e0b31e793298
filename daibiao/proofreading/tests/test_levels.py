"""An error is proven; a guess is at most a warning."""

from __future__ import annotations

import pytest

from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Level
from daibiao.proofreading.rules import RULES

BY_CODE = {rule.code: rule for rule in RULES}
MAY_REPORT_ERRORS = {"D101", "D104", "N101", "N103", "N108", "N109", "P101", "R106"}


def test_only_rules_that_can_prove_a_fault_report_errors() -> None:
    assert {rule.code for rule in RULES if rule.level is Level.ERROR} == MAY_REPORT_ERRORS
    reported = {
        finding.code
        for rule in RULES
        for example in rule.bad
        for finding in rule.findings(example if isinstance(example, Page) else Page(example))
        if finding.level == Level.ERROR
    }
    assert reported == MAY_REPORT_ERRORS


@pytest.mark.parametrize(
    ("code", "text", "level"),
    [
        ("P101", "建成代表之家XX个。", "error"),
        ("P101", "走访群众×户。", "error"),
        ("P101", "办结建议{{数量}}件。", "error"),
        ("P101", "推行“1+X”联系机制。", "warning"),
        ("P101", "代表九时报到（请携带代表证）。", "warning"),
        ("D101", "开展##paidbegin##创建活动。", "error"),
        ("D101", "群众可以免费下载办事指南。", "warning"),
        ("D104", "全镇代表\ufffd\ufffd58名。", "error"),
        ("D104", "代表王\ue5e5参加了视察。", "warning"),
        ("N103", "选出代表60名，其中男代表42名、女代表20名。", "error"),
        ("N103", "收到意见36条。经归并：道路13条，环境9条，养老6条，其他3条。", "warning"),
        ("N108", "应到代表68名，请假6名，实到61人。", "error"),
        ("N108", "应到委员9名，实到5名，符合法定人数。", "warning"),
    ],
)
def test_a_rule_separates_proof_from_guess(code: str, text: str, level: str) -> None:
    assert {finding.level for finding in BY_CODE[code].findings(Page(text))} == {level}
