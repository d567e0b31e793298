"""N134 差数算错：由8个增加到13个，新增4个。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.numbers.wrong_changes import wrong_changes
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import A_DIGIT


def check(page: Page) -> Iterator[Hit]:
    return (hit for hit, is_a_count in wrong_changes(page.text) if is_a_count)


RULE = Rule(
    code="N134",
    kind="sum_mismatch",
    name="差数算错",
    level=Level.WARNING,
    message="“{quote}”：{why}",
    why="原来多少、现在多少、差多少写在一起，代表心算就能对上。",
    authority="算术",
    check=by_line(check, A_DIGIT),
    bad=(
        "代表之家由去年的8个增加到13个，新增4个。",
        "今年接待选民450人次，比去年的400人次多40人次。",
        "办理时间从45天缩短到30天，缩短了20天。",
        "走访选民减少到500户，去年是420户。",
        "今年比去年多开展视察2次，去年开展7次，今年开展6次。",
    ),
    good=(
        "代表之家由去年的8个增加到13个，新增5个。",
        "去年接待选民400人次，今年450人次，增加50人次。",
        "办理时间从45天缩短到30天，缩短了15天。",
        "今年新增代表之家3个，去年新增2个。",
    ),
)
