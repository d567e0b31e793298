"""Shorten headings written as phrases: 交给哪个单位办理 → 办理单位, 家里一共几口人 → 几口人."""

from __future__ import annotations

import re

_FILLERS = re.compile(
    r"^(?:现在|目前|当时|平时|家里的?|本人的?|具体|需要|是在)(?=..)|(?:一共|总共)(?=.)"
)
MIN_PHRASE_LENGTH = 4
_PHRASES: tuple[tuple[re.Pattern[str], str], ...] = (
    (re.compile(r"^(?:属于|归|算|是)(?=哪)"), ""),
    (
        re.compile(r"^哪一?(?:类|种|方面的?)(?:学习|人员|活动|事情?|问题|情况|纠纷|矛盾)$"),
        "类别",
    ),
    (re.compile(r"^是不是(.+)$"), r"是否\1"),
    (re.compile(r"^(代表|群众)(?:到场|到会|参加|出席|参训|参与)$"), r"\1人数"),
    (
        re.compile(r"^(?:打算|计划|准备|预计)在?(?:几月份?|哪天|什么时候)[做办开]?展?的?$"),
        "计划时间",
    ),
    (re.compile(r"^最[晚迟]应?当?(.+)$"), r"应\1"),
    (re.compile(r"^应[当该]?(?:到会?|出席|参加|来)的?(?:代表|人员|成员|人)?$"), "应到人数"),
    (re.compile(r"^没有?请假[也就]?没有?[来到]的?(?:代表|人员|人)?$"), "缺席"),
    (re.compile(r"^听取?了?哪些(报告|议题|汇报)$"), r"听取的\1"),
    (
        re.compile(
            r"^(?:[交转派报]给)?(?:由)?(?:哪个?|什么)(?:单位|部门)(?:来|去)?(办理|负责|承办)的?$"
        ),
        r"\1单位",
    ),
    (re.compile(r"^由谁(?:来|去)?(办理|负责|承办|整改|落实)的?$"), r"\1单位"),
    (re.compile(r"^由谁(?:来|去)?改正?的?$"), "责任单位"),
    (re.compile(r"^[到去走看]过哪些(?:村|地方|单位|点)$"), "地点"),
    (re.compile(r"^(?:[设挂建开放]|住)?在(?:什么地方|哪里|哪儿|何处)$"), "地点"),
    (re.compile(r"^.{0,4}在?哪个((?:人大)?代表之家|联络站|家站)$"), r"\1"),
    (re.compile(r"^[记收听提][下到了出]*(?:多少|几)条(?:意见|建议|问题)?$"), "意见条数"),
    (re.compile(r"^意见(?:有)?(?:多少|几)条$"), "意见条数"),
    (re.compile(r"^[发补领得]了?(?:多少|几)钱?$"), "发放金额"),
    (re.compile(r"^[每一][天日](?:补[助贴]?)?(?:多少|几)钱?$"), "补贴标准"),
    (re.compile(r"^(?:哪天|什么时候|何时)挂(?:上去|上墙|出来?)的?$"), "上墙时间"),
    (re.compile(r"^(?:哪天|什么时候|何时)[摘取撤换拆]下?[来掉]?的?$"), "撤下时间"),
    (re.compile(r"^(?:.{0,4}上)写的?是?什么(?:内容)?$"), "内容"),
    (re.compile(r"^[办做干改]到什么程度了?$"), "办理结果"),
    (re.compile(r"^(?:代表|群众|选民|本人)对?.{0,6}是否满意$"), "是否满意"),
    (re.compile(r"^(?:怎样|怎么)(?:处理|办)的?$"), "处理方式"),
    (re.compile(r"^(?:通过|经)什么(?:途径|渠道|方式)(?:听到|收到|反映|知道)?的?$"), "收集方式"),
    (re.compile(r"^.{0,4}其他(成员|组员|代表)$"), r"\1"),
    (re.compile(r"^(?:包括|包含|管)哪些村(?:和单位|组)?$"), "所辖村"),
    (re.compile(r"^(?:要求|最晚|最迟)(?:哪天|什么时候)(?:以?前)?(.{2,4}?)的?$"), r"要求\1时间"),
    (re.compile(r"^钱?从哪里来.{0,2}用在什么地方$"), "摘要"),
)

_ANY_PHRASE = re.compile("|".join(pattern.pattern for pattern, _ in _PHRASES))


def shorten_heading(heading: str) -> str:
    """Return the heading's short form; a short heading is returned unchanged."""
    if len(heading) < MIN_PHRASE_LENGTH:
        return heading
    heading = _FILLERS.sub("", heading)
    if not _ANY_PHRASE.search(heading):
        return heading  # the usual case: one search instead of thirty
    for pattern, replacement in _PHRASES:
        reworded, times = pattern.subn(replacement, heading, count=1)
        if times and reworded:
            return reworded if replacement else shorten_heading(reworded)
    return heading
