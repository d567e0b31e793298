"""A measure word that belongs to no word beside it and follows no number: 票决的件民生实事.

Each measure has its own limit: 名 hardly ever stands alone, 人 often does.
"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.debris.unnumbered import NUMERAL
from daibiao.proofreading.language.lexicon import rarity
from daibiao.proofreading.language.neighbours import A_NUMBER, likelier_with
from daibiao.proofreading.searching.when_used import much_used, when_used

# how much likelier a number before it must make the words, as a logarithm
_LEAST = {
    **dict.fromkeys(("人次", "场次", "公里", "盏", "份", "座", "位"), -3.5),
    **dict.fromkeys("个件", -1.5),
    **dict.fromkeys("条次期天元米户台", -0.5),
    "名": -6.5,
    "人": 1.5,
}
_COUNTS = NUMERAL.replace("近", "")  # 近名代表 has lost its number
_ALONE = much_used(
    rf"(?:^|(?<=[\u4e00-\u9fff，。；）”》]))(?<![{_COUNTS}])(?<![（\s]）)(?<![\d{_COUNTS}][人户件场批台家])"
    rf"(?:{'|'.join(_LEAST)})(?=[\u4e00-\u9fff，。；、])"
)
# 定了个规矩: one may be left out there. 落实到人, 点一次名, 延长米
_NEEDS_NONE = when_used(
    "[有了着过是看开去说谈做作吃喝想找打写讲问聊见带][个件位条份次座台天]|到[人户]"
    "|[次了]名|名[镇村乡、]|[延长]米|[户名件]数|[人场户]次[比同稳]"
    "|按[人户场]次|[类难]件[^，。；]|难件|个把"
)
# Words that lead to a number, whatever else they might make with the measure: 今年有名代表述职.
_LED_TO = when_used(
    r"(?:[已共各只仅另中度内]|[今全去]年)有(?=[名位](?:[镇乡县]?人大)?(?:代表|选民|干[部事]|参加)|[件条](?:建议|意见|代表))"
    r"|(?:其中|上述|[剩其]余|另外?|全部|目前)(?=[件条](?:[由已经转正未被，]|建议|意见)|[处户名][，。；]|次活动)"
    r"|(?:[的民表只共]有|[现共]为|[评选]出|满意的|稳定在|保持在)(?=[名位件条](?:[，。；、])|人(?:，(?:占|[\u4e00-\u9fff]{2}率|其中|内有)|左右))"
    r"|(?:超过|仅有|不足)(?=[次名件](?:的|[，。；]))|每[户次件条][记计加扣得](?=分[，。；])|[\u4e00-\u9fff](?<![业剩其残多富盈节结有百千十万])(?=余户)"
    r"|(?:结余|节余|[费贴助]：)(?=万?元[，。；])|(?:[隐问][患题]|[点处]|错误)(?=处[，。；])|(?:商户|单位)(?=家[，。；])"
    r"|(?:[述座恳]..?会|学习|讲座|举办|”)(?=场[，。；])|(?:[农牧商住]户)(?=户[，。；])|(?:联系|促成|带动|推动|帮助|走访)(?=户(?:群众|[农牧村居]民|妇女))"
)


def bare_measures(text: str) -> Iterator[tuple[int, int]]:
    for match in _LED_TO.finditer(text):
        yield match.start(), match.end() + 1
    for match in _ALONE.finditer(text):
        start, end = match.span()
        if _is_of_a_word(text, start, end) or _is_right(text, start, end):
            continue
        if (
            likelier_with(text, start, start, (A_NUMBER,), reach=len(match[0]) + 2)
            > _LEAST[match[0]]
        ):
            yield max(0, start - 2), end


def _is_of_a_word(text: str, start: int, end: int) -> bool:
    words = rarity()
    stretches = (
        text[first:last]
        for first in (start, start - 1, start - 2)
        for last in (end, end + 1, end + 2)
        if first >= 0 and last <= len(text) and (first, last) != (start, end)
    )
    return any(stretch in words for stretch in stretches)


def _is_right(text: str, start: int, end: int) -> bool:
    is_doubled = text[start] in {text[start - 1 : start], text[end : end + 1]}
    return is_doubled or any(_NEEDS_NONE.match(text, at) for at in (max(0, start - 1), start))
