"""S105 前后不配对：虽然……所以……，只有……就……，被得到了解决。"""

from __future__ import annotations

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.checks.wordlists import listed
from daibiao.proofreading.rule import Level, Rule

RULE = Rule(
    code="S105",
    kind="redundant",
    name="前后不配对",
    level=Level.WARNING,
    message="“{quote}”与前面不相配，可改为“{right}”：{reason}",
    why="半句改过、半句没改，前后的关联词语就接不上。",
    authority="《现代汉语》语法：关联词语成对使用",
    check=by_line(listed("pairings")),
    bad=(
        "虽然路途遥远，所以代表们还是准时到会。",
        "只有走到群众中去，就能听到真心话。",
        "代表不仅要会提意见，而是要会想办法。",
        "吃水难的问题被得到了解决。",
        "建议能否办好，取决于承办单位重视。",
    ),
    good=(
        "虽然路途遥远，但是代表们准时到会。",
        "只有走到群众中去，才能听到真心话。",
        "不是不办，而是先办急的。",
        "建议能否办好，取决于承办单位是否重视。",
        "家里只有两位老人，就近安排人照看。",
    ),
)
