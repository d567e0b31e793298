"""P104 单位前面没有数：厚度在厘米以上，清淤约公里。"""

from __future__ import annotations

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.checks.patterns import every
from daibiao.proofreading.rule import Level, Rule

_UNIT = "(?:厘米|毫米|公里|千米|公斤|千克|平方米|立方米|平方公里|万元|公顷|毫升)"

RULE = Rule(
    code="P104",
    kind="missing_number",
    name="单位前面没有数",
    level=Level.WARNING,
    message="“{quote}”前面少了数字",
    why="等着填数的地方空着，印出来单位还在，数没有了。",
    authority="公开报告中的实例：删去数字后单位留在原处",
    check=by_line(
        every(
            rf"(?<=[\u4e00-\u9fff])(?:(?<=[在达约超近共至到过有])|(?<=不足)|(?<=大约)|(?<=将近))"
            # 收入都在万元以上: 万 is a number
            rf"(?!(?<=[在达超过近到至])万元){_UNIT}(?=以上|以下|以内|左右|[，。；]|\s*(?:\n|$))"
        )
    ),
    bad=("黑土层厚度在厘米以上的有27个。", "去冬今春清淤渠道约公里，更换闸门19扇。"),
    good=("黑土层厚度在30厘米以上的有27个，收入都在万元以上。", "长度以公里计，重量以公斤计。"),
)
