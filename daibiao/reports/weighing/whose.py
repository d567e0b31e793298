"""Clues to whose a number is from beyond its clause: heading, sentences before and behind it.

The patterns only sort words into kinds; what a kind means at each place is learnt.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from daibiao.reports.weighing.around import NumberContext, ngram_features

_DOER = re.compile("主席团|[全我][镇乡]|[镇乡]人大|我们|各")
_BACK = re.compile("[^，]{0,3}(?:这|以上|上述|该|他|她)")
_NARROWER = {
    kind: re.compile(words)
    for kind, words in {
        "place": "[^各每进入驻个到行下乡农逐全、和走包联]村|[^各每个、（村]社区|片区|园区|选区",
        "home": "[村区这该](?:人大)?(?:代表)?(?:之家|联络站)|[该本][家站]|这里",
        "group": "[^各个0](?:代表)?小组|该组",
        "office": "[^场]所(?![有以需在])|[^家络]站(?![在点])"
        "|[卫法]生?院|中心(?!工作)|考核组|[该邻外][镇乡县]",
        "person": "[他她](?!们)|同志|代表[^，。、]{2,3}(?:是|在|今年)",
        "some": "[女员年任]代表|[他她]们|这部分|这类|这些|这[两几0]",
        "above": "[省市县区]人大|全[省市县区]|上级",
        "years": "本届|届内|以来|[两三四五]年|自0年|0年起|历年|多年",
        "season": "[上下]半年|[春夏秋冬]季|季度|0月|期间|集中|专项|专题|这次|此次|本次|首先|次会议",
        "plan": "计划|安排|任务|目标|要点|打算|拟|明年|提出",
        "earlier": "去年|上年|往年|遗留|过去|原",
        "all": "全[镇乡]|各[村家代小]|全体|所有|总体|汇总",
    }.items()
}


def owner_features(context: NumberContext) -> Iterator[str]:
    """The wording of other sentences counts only where the number's own names no doer."""
    lacks_actor = not _DOER.search(context.sentence)
    earlier = context.paragraph.removesuffix(context.sentence)
    if lacks_actor:
        yield from ngram_features("f", earlier[-80:], 2)
        yield from ngram_features("g", context.closing[:30], 2)
        if "0" not in context.following:
            yield from ngram_features("n", context.following[:24], 2)
    yield from ("N" + context.following[:n] for n in (1, 2, 3))
    places = {
        "h": context.heading,
        "o": context.opening,
        "p": "".join(earlier.split("。")[-2:]),
        "s": context.sentence,
        "c": context.closing,
        "n": context.following.partition("0")[0] if _BACK.match(context.following) else "",
    }
    for place, words in places.items():
        for kind, pattern in _NARROWER.items():
            if pattern.search(words):
                yield f"H{place}{kind}{lacks_actor}"
