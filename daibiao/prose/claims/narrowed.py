"""Headings under which no number is the town's of the year: 五年工作回顾, 镇政府工作, 考核标准."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.prose.claims.scope import ClaimScope, Mood, Time

_HEADING_TIMES = (
    (
        re.compile(
            "换届以来|本届(?:以来|工作|任期)|历年|任期(?:工作|回顾)|近年来"
            "|(?<![〇○零一二])[两三四五]年(?:来|间|的?(?:主要)?工作|回顾)"
            "|20\\d\\d年?[—－–~～至-]{1,2}20\\d\\d年"
        ),
        Time.YEARS,
    ),
    (re.compile("往年"), Time.PAST),
    (re.compile("(?<![上下前后])半年|年中(?:工作)?(?:小结|总结|汇报|盘点)|阶段性"), Time.UNCLEAR),
    (re.compile("春节|元旦|中秋|国庆|重阳|七一|(?:活动|宣传|走访|接待)[月周]"), Time.EVENT),
)
_OTHER_BODY = re.compile(
    "(?:^|[、）).．\\s])(?:驻[镇乡])?"
    "([镇乡](?:人民)?政府|[省市县区]、?[县区]?级?人大(?:代表|常委会)|兄弟乡镇|外地|女代表|党员代表|政协)"
    "(?:的?(?:主要)?(?:工作|做法|经验|履职|活动)(?!报告)[^，]*|(?<=人大代表))$"
)
_REQUIREMENTS = re.compile("(?:考核|工作|建设|具体|基本|有关)(?:标准|要求|指标|细则)[：:]?\\s*$")


def narrow_by_heading(heading: str, scope: ClaimScope) -> ClaimScope:
    """Apply a heading that excludes the town's annual totals: 五年工作回顾, 镇政府工作, 考核标准.

    Months already in the scope are kept.
    """
    time = next((time for pattern, time in _HEADING_TIMES if pattern.search(heading)), None)
    if time and scope.time is Time.YEAR:
        scope = replace(scope, time=time)
    if others := _OTHER_BODY.search(heading):
        scope = replace(scope, body=others[1])
    is_requirement = _REQUIREMENTS.search(heading) and "，" not in heading
    return replace(scope, mood=Mood.RULE) if is_requirement else scope
