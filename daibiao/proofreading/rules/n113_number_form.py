"""N113 数字写法：30几户、三、四百人、二0二三年、减少一倍。"""

from __future__ import annotations

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.checks.wordlists import listed
from daibiao.proofreading.rule import Level, Rule

RULE = Rule(
    code="N113",
    kind="number_form",
    name="数字写法",
    level=Level.WARNING,
    message="“{quote}”应为“{right}”：{reason}",
    why="数字写法不合规范，读出来会变成另一个数。",
    authority="GB/T 15835—2011 出版物上数字用法",
    check=by_line(listed("number_forms")),
    bad=(
        "又找到30几户没有参保的群众。",
        "田里有三、四百人同时抢收。",
        "于二0二三年十二月通过。",
        "办理时间减少了2倍。",
        "走访了2、3个村。",
        "组织培训12.5次，参加代表30.5名。",
        "25年3月2日召开会议。",
    ),
    good=(
        "走访三十几户、30多户，三四百人参加。",
        "第三、四季度各召开1次，第二、三产业稳步发展，一、二年级开学。",
        "二〇二三年十二月，减少30%，增加2倍，平均每村12.5户。",
        "二、三个不足\n一、两个成绩",
    ),
)
