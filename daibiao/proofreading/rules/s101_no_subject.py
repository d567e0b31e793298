"""S101 缺主语：通过……，使……；在……的领导下，使……。"""

from __future__ import annotations

from daibiao.proofreading.checks.patterns import every
from daibiao.proofreading.rule import Level, Rule

_MAKES = r"，(?:终于|从而|进而|就|才|也)?(?P<at>使得?|让)(?![用命者馆])"

RULE = Rule(
    code="S101",
    kind="no_subject",
    name="缺主语",
    level=Level.WARNING,
    message="前面有介词，后面的“{quote}”让句子没有了主语，应删去其中一个",
    why="“通过……使……”读着顺，却说不出是谁做的。",
    authority="《现代汉语》语法：介词结构不作主语",
    check=every(
        rf"(?:^|(?<=[。！？；\n，]))(?:(?:通过|经过|随着|由于|听了|看了|读了|学习了|参观了|走访了)[^。；！？，\n]{{3,60}}"
        rf"|在[^。；！？，\n]{{2,40}}(?:领导|指导|支持|帮助|努力|关心|推动|带动|监督|配合|督促|参与)下){_MAKES}"
    ),
    bad=(
        "通过每月一次的接待日，使群众反映问题的渠道更加畅通。",
        "在镇党委的领导下，使我镇人大工作迈上新台阶。",
    ),
    good=(
        "每月一次的接待日，使群众反映问题的渠道更加畅通。",
        "通过每月一次的接待日，群众反映问题的渠道更加畅通。",
        "在镇党委的领导下，主席团使接待日固定下来。",
    ),
)
