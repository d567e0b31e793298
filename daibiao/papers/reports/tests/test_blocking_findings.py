"""Which proofreading findings stand in the way of a sign-off."""

import pytest

from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.signing.editions import sign_off_blockers
from daibiao.papers.reports.tests.review_context import review


@pytest.mark.parametrize(
    ("code", "text", "blocks"),
    [
        ("P102", "全年收到建议件。", False),
        ("W103", "组织学习《组织法》。", False),
        ("D102", "某某娱乐城注册送彩金！", False),
        ("D105", "镇人大- 5 -主席团召开会议。", False),
        ("P101", "联系人：X。", False),
        ("N103", "栽树60棵，其中上半年42棵、下半年20棵。", True),
        ("D101", "开展##paidbegin##创建活动。", True),
    ],
)
@pytest.mark.django_db
def test_only_a_proven_fault_blocks_a_sign_off(code: str, text: str, *, blocks: bool) -> None:
    reviewed = review(Draft((Paragraph("body", (text,)),)))
    assert code in {remark.finding.code for remark in reviewed.heeded}
    assert bool(sign_off_blockers(reviewed)) is blocks
