"""C103 标点用错：叠用的，。、第一、……，列举末尾多出的顿号。"""

from __future__ import annotations

from daibiao.proofreading.checks.wordlists import listed
from daibiao.proofreading.rule import Level, Rule

RULE = Rule(
    code="C103",
    kind="punctuation",
    name="标点用错",
    level=Level.WARNING,
    message="“{quote}”标点有误：{reason}",
    why="删改之后常剩下两个标点；序数词后面该停顿多长，读的人要靠标点。",
    authority="GB/T 15834—2011 标点符号用法",
    check=listed("punctuation"),
    bad=(
        "组织视察3次，。提出意见。",
        "提出意见20条。。",
        "预祝培训班圆满成功！！",
        "学习、，培训。",
        "要把握好三点。第一、坚持党的领导；第二，服务大局。",
        "（一）、加强学习",
        "走访了东河、西河、等村。",
    ),
    good=(
        "组织视察3次，提出意见。",
        "等等。。。。。。",
        "他说：“好。”",
        "第一、二、三产业，第一、第二小组。",
        "走访了东河、西河等村。",
    ),
)
