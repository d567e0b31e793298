"""A name beside a post is proposed to stay in the office's own paper; a resident's is not."""

import pytest

from daibiao.papers.reports.stories.name_signs import is_official


@pytest.mark.parametrize(
    ("text", "stays"),
    [
        ("邀请县果业中心高级农艺师任宏斌授课。", True),
        ("任宏斌教授到果园讲课。", True),
        ("副镇长任宏斌到会。", True),
        ("村里的土专家任宏斌说好。", False),
        ("脱贫户代表任宏斌发言。", False),
    ],
)
def test_who_is_named_with_a_post(text: str, *, stays: bool) -> None:
    start = text.index("任宏斌")
    assert is_official(text, (start, start + 3)) is stays
