"""Measure words that nobody writes there without a number: 共帮工天, 为老艺人名, 奖励万元给.

No list of verbs and things can be whole. How characters follow one another tells it for any:
where a number before the measure makes the stretch far likelier, it has fallen out.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from math import log

from daibiao.proofreading.language.lexicon import rarity
from daibiao.proofreading.language.neighbours import A_NUMBER, BEGIN, END, as_numbers, share
from daibiao.proofreading.searching.when_used import much_used, when_used

_HAN = "\u4e00-\u9fff"
NUMERAL = (
    "一二两三四五六七八九十百千万亿零〇几数多余来半双整单每各该本此另某第首末"
    "这那哪逐近上下全同前后当隔"
)
# 有名代表, 下了场大雪: one may be left out there
_MAY_BE_ONE = "有了着过是看开来去说谈做吃喝想找打收提写讲问聊见"
_LONG = (
    "人次|户次|场次|万元|亿元|万人|万亩|平方米|立方米|立方|平方公里|公里|公斤|公顷"
    "|分钟|小时|个月|厘米|毫升|个百分点|周岁"
)
_MEASURE = much_used(
    rf"(?<=[{_HAN}”》])(?<![{NUMERAL}])(?P<at>(?<![达近过超])[万亿]元|(?![万亿]元)(?:{_LONG})|(?<![天状公多欧日美港])元|天|年(?=[，。；了]|当选|被评|获得|未|没|坚持|无|为村|担任)"
    rf"|(?<![{_MAY_BE_ONE}])(?:(?:(?<=走访)|(?<=慰问)|(?<=帮扶)|(?<=惠及)|(?<=新增)|(?<=带动)|(?<=整治)|(?<=改造)|(?<=涉及))户|(?<![村地姓署点批为])名(?![、优特])|(?<![人户件场批台班家])次|(?:个(?!位数)|(?<![到的])家|[件条处项份张篇台辆亩米吨斤场株盏棵箱册座根届]|[期本部盘桶](?=[，。；]))))"
    rf"(?P<after>[{_HAN}]?)"
)
# 万元以上, 万亩茶园
_TENS_OF_THOUSANDS = when_used(rf"万[亩人][{_HAN}]|万元(?:以[上内]|为单位)")
_PEOPLE = "代表|委员|老人|党员|选民|村民|群众"
# what no other word can stand for
_PERCENT = when_used(rf"(?<=[{_HAN}])[%％](?=[，。；、{_HAN}])")
_BARE = when_used(
    r"(?<=[在从自])年月日(?=[，召举在经由起])|[自从]日(?=起|开始)|从年(?=开始|起)|(?<=[于在定至到从自])月\d{1,2}日|(?<=[自从在到至于])月[上中下]旬|年月(?=[底初]|[上中下]旬)"
    r"|(?<=[^等及门次])第[天年位名个场站课页组](?=[，、就又才起\u4e00-\u9fff])"
    r"|[由从](?:%|[名人户件条个家元天亩米盏座辆台所场份处只间]|万元|公里)(?:增加?|提[高升]|上升|减少?|下降|降低?|扩大|发展|缩短|压缩|[改调]整?)[到至为]"
    r"|每(?:公里|平方米|[亩人户吨斤名天年次])元(?=提高|增加|降|减|调|上涨)|先后次(?!序)|[开忙干谈讲议学]到点[才多钟]|走了?里(?=山路|路[，。才])"
    r"|(?<=[^每隔次当同今昨即])[于在]日(?=[上下]午|晚上?|召开|举行|闭幕|开幕)|占成(?=[，。；])|(?:平均分|得分|总分)[是为达]?分(?=[，。；])"
    rf"|(?:{_PEOPLE})位(?=[，。；])|(?:至少|分别|平均)(?:联系|走访|接待|帮扶)[户名人](?=[{_HAN}])"
    rf"|(?<=[{_HAN}])(?<![{NUMERAL}今明昨白当整成青少老中去厘毫方千分海])(?:[天年米亩趟]|公里|小时|个月|平方米)以[上内下](?=[，。；的])"
    r"|(?:全长|总长|长|宽|高|深|重|[走跑修花共])多(?=[米吨元里亩斤棵][，。；]|公里|平方米|万元)|(?<!投)票票(?=[，。；])"
    r"|(?:队员|委员|学员|社员|会员|党员|职工|民兵|学生)人(?=[，。；])|(?:经过|历经)(?=[轮次][\u4e00-\u9fff，])|(?:历时|用时|耗时|为期)个"
    r"|(?<=[^千数成上几过近])(?<![\d一二两三四五六七八九十百余多])万(?=(?:[份张棵尾羽袋条件]|人次|平方米|立方米)[，。；])"
    r"|(?<=纠纷|意见|建议|问题|群众|代表|村民|选民|党员|学生|隐患|线索|诉求|树木)余(?=[件条起人户名份场次个处棵株])|(?<=[会节汛])前日(?=[，把将])"
    r"|来信封(?=[，。])|(?:群众|代表|村民|选民|党员)人(?=左右|以[上下])|每隔(?:分钟|小时|[天米年]|公里|个月)(?=[一安设就便，])"
    r"|(?:共有|列有)(?:项(?!目)|条(?!件|款|例)|件(?!数)|场(?!地|所|馆)|处(?!室|所|理))(?=[\u4e00-\u9fff])|(?<=[款金资投费])万(?=[，。])|有件(?=列入|办结|转为|得到|需要|被)"
    r"|共[^，。；\d一二两三四五六七八九十百千多几]{1,12}(?:居民|村民|住户|农户)户(?=[，。])"
    rf"|的(?:[份件条户项](?=问卷|选票|意见|建议|选民|农户|村民)|名(?={_PEOPLE}))"
)
_STRETCH = re.compile(rf"[{_HAN}0]+")
_LEADS = when_used(
    "共|总|累计|先后|历时|耗时|达|仅|只有|约|不足|超过|多达|至少|平均|每|[由从].*|增加|减少|到|至|为"
)
# 逐件督办, 件件有着落, 重点督办件, 联系户
_A_NAME = when_used(r"[逐联点办急信要邮来期难专收圾]$|单位[为是]?$")
_LIKELIER, _LED_TO, _NEAR, _BEHIND = 3.0, -1.6, 10, 2


def unnumbered(text: str) -> Iterator[tuple[int, int]]:
    for match in (*_PERCENT.finditer(text), *_BARE.finditer(text)):
        # the line may begin with it
        yield max(text.rfind("\n", 0, match.start()) + 1, match.start() - 2), match.end()
    for match in _MEASURE.finditer(text):
        start, end = match.span("at")
        if text[end - 1] in {text[start - 1], match["after"]}:
            continue  # 件件, 年年
        is_word = match["after"] and text[end - 1 : end + 1] in rarity()
        if (
            is_word
            or _A_NAME.search(text, max(0, start - 3), start)
            or _TENS_OF_THOUSANDS.match(text, start)
        ):
            continue
        before = as_numbers(text[max(0, start - _NEAR) : start])
        lead = BEGIN + (_STRETCH.findall(before) or [""])[-1]
        follows = _STRETCH.match(as_numbers(text[end : end + _NEAR]))
        rest = match["at"] + (follows[0] if follows else "") + END
        gain = _cost(lead, rest, len(match["at"])) - _cost(
            lead, A_NUMBER + rest, len(match["at"]) + 1
        )
        least = _LED_TO if follows is None and _LEADS.search(lead) else _LIKELIER
        if gain > least:
            yield max(text.rfind("\n", 0, start) + 1, start - 2), end


def _cost(lead: str, rest: str, size: int) -> float:
    """Of the measure and what comes right behind it."""
    whole, begin = lead + rest, len(lead)
    stop = min(begin + size + _BEHIND, len(whole))
    return -sum(log(share(whole[max(0, at - 2) : at], whole[at])) for at in range(begin, stop))
