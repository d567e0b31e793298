"""A number in a sentence that no measure word follows: it has lost one, or is that of a page.

Both are weighed: whether something is wrong there, and then which of the two it is. 票决的8实事
wants a number there, 全体代表5共同努力 reads well without.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from typing import NamedTuple

from daibiao.proofreading.debris.weighing import (
    ALWAYS,
    clause_before,
    clause_behind,
    in_steps,
    weight,
)
from daibiao.proofreading.language.lexicon import rarity
from daibiao.proofreading.language.neighbours import A_NUMBER, END, likelier_with
from daibiao.proofreading.searching.when_used import much_used, when_used

_HAN = "\u4e00-\u9fff"
MEASURES = (
    "年月日时分点个名人位件条次户起项元份万亿亩公平米吨斤座所家处场期间盏台辆张只头多余岁周天"
    "届倍套本册村镇乡县号楼路组票批级类层道轮部篇章节段口眼株棵支队班站线步种成折角块片根把包"
    "袋箱桶车船门课讲页行排列栋幢室区方度秒克里尺寸千百遍趟回对双副面幅首封宗例笔款套代大星"
)
_RARER = (
    "床堂则卷枚艘匹粒颗束串盒瓶罐盆筐捆桩集季版档等席强字桌顶稿单环晚夜茬任省市国句声餐顿尾羽"
    "峰孔洞堵扇架卡码升磅毛旬岔社寨屯来圈局盘壶杯碗锅担挑垄畦坰垧窝群伙拨波重针剂人员丈吋瓦伏"
)
_LONGER = (
    "小时|学[时分期年]|工作?[日时作]|工位|厘米|毫[米升克]|立方|延长?米|世纪|摄氏|美[元金分]|英[里寸尺镑]"
    "|欧元|港[元币]|加元|马[力克]|法郎|兆|昼夜|选区|热线|网格|标段|单元|左右(?=的?[条件名人个户])|[至到和或与及比][\\d第]"
)
# words that begin like a measure word, and are none
_NO_MEASURES = (
    "代表|组[成织]|行政|部门(?!的)|大[会家力量]|公[示开告布益司众共]|分[别为配管布解成发析]|成[员立功为效]|对(?![新夫父母的，。])"
    "|根据|重[点大要新视]|市[场民、]|县[、级人]|村[级民联卫委]|镇[人级政直]|乡[亲级人村]|区[级人]|社[区会]|群众|任[务何]"
    "|人大|专项|年轻|时间|小学|船员|班子|餐饮|项目|集[中体镇]|卡[通片]|来[自访]|路灯|站所|单位|升级|席团|列[入为席]|回[复访]|平[台安时均]|面[对向临]|方[案式法便]"
)
_FOLLOWS = when_used(f"{_LONGER}|(?!{_NO_MEASURES})[{MEASURES}{_RARER}]")
BARE = much_used(
    rf"(?:^|(?<=[{_HAN}，。；）”》]))\d{{1,7}}(?:\.\d{{1,3}})?(?![\d.])[余多]?+(?![个名件条户次年月日万元项起份])"
    rf"(?!方面|[百千]|县[都的，。])(?=[{_HAN}；？]|。(?!\d)|，(?![\d.]+[，。；、])|、(?!\d)|（(?![{MEASURES}]{{1,2}}）))"
)
# what has a number of its own, or is reckoned with
_NUMBERED = when_used(
    r"(?:[第乘除周]|(?<![增参追])加|减|不满|年[近过满逾]|\d比|\d[号栋幢楼室层区期年日时点]|单元|附[件表录图]|(?<![代发])表|[图注例]|方案|议题|选项"
    r"|[编序型尾区学账卡代号]号|[编代密号]码|邮编|电话|热线|手机|拨[打通]|短信|发送|回复|输入|版本|比分|[指系基分]数|[得评满积均]分|分值|[镇乡县省国]道|级别"
    r"|[Hh]值|比值|比例|视力|震级|军区|秒)[为是]?$"
)
# telephones and years
_CALLED = when_used(
    r"(?:(?<=[打叫报由了的和，；])1[12]0|1[12]0(?=急救|[报接火]警|指挥|电话)|119|123[1-9]\d|(?:19|20)\d\d|0\d*)(?![\d.])"
)
_IN_A_ROW = when_used(rf"[{_HAN}]\d[{_HAN}](?!\d*[{MEASURES}])")  # 1主2副, 3看3比
_HAS_ITS_MEASURE = when_used(
    "[片堂盒面具把宿回问班道棚](?:[，。；、]|次|课|待|汇报)|单元|课时|金币|天[才就]|分(?=[为之])|场[^，。；]{0,6}会|海里|人(?:口头|补发|大多)|分[，。；]"
)
_WANTS_ONE = when_used("(?:[历耗用]时|为期|经费|资金|(?:收到|提出|收集)(?:建议|意见))$")
_COUNTED = tuple(A_NUMBER + measure for measure in "个名件条户人次")
_LEAD, _LAST_PAGE = 8, 40
IS_WRONG, IS_A_QUANTITY = "bare_numbers", "lost_measures"
# logarithms of odds
LIKELY, RATHER = 2.0, -0.5


class BareNumber(NamedTuple):
    start: int
    end: int
    is_a_quantity: bool


def numbers(text: str) -> Iterator[tuple[int, int]]:
    """Those that may count something, and have none of the commonest measure words."""
    for match in BARE.finditer(text):
        start, end = match.span()
        before = text[max(0, start - _LEAD) : start]
        is_a_mark = not before[-1:].isalpha() and text[end] in "、，"  # of an item
        is_in_a_row = _IN_A_ROW.match(text, end) or _IN_A_ROW.fullmatch(before[-2:] + match[0])
        if not (is_a_mark or is_in_a_row or _CALLED.match(text, start) or _NUMBERED.search(before)):
            yield start, end


@lru_cache(2000)
def bare_numbers(line: str) -> tuple[BareNumber, ...]:
    """Two rules ask about the same lines."""
    return tuple(_wrong(line))


def _wrong(text: str) -> Iterator[BareNumber]:
    for start, end in numbers(text):
        if _HAS_ITS_MEASURE.match(text, end):
            continue
        seen = clues(text, start, end)
        if weight(IS_WRONG, seen) > LIKELY:
            is_led_to = bool(_WANTS_ONE.search(text, max(0, start - _LEAD), start))
            yield BareNumber(start, end, is_led_to or weight(IS_A_QUANTITY, seen) > RATHER)


def clues(text: str, start: int, end: int) -> tuple[str, ...]:
    before, behind = clause_before(text, start, 2), clause_behind(text, end, 3)
    last, first = before[1], behind[0]
    follows = f"{bool(_FOLLOWS.match(text, end)):d}"
    is_small = text[start:end].isdecimal() and int(text[start:end]) <= _LAST_PAGE
    counted = in_steps(likelier_with(text, start, end, _COUNTED))
    alone = in_steps(likelier_with(text, start, end, (A_NUMBER,)))
    beside = (last + first, before + first, last + behind[:2], before, behind[:2], behind[1:])
    shape = "".join(f"{told in rarity():d}" for told in beside)
    return (
        ALWAYS, f"a{last}", f"b{before}", f"c{first}", f"d{behind[:2]}", f"e{behind}",
        f"f{last}{first}", f"g{before}{first}", f"h{last}{behind[:2]}", f"m{follows}",
        f"C{counted}", f"A{alone}:{follows}", f"D{counted - alone}", f"S{shape}{follows}",
        f"T{shape[0]}{shape[4]}{alone}", f"N{is_small:d}{min(end - start, 2)}",
        f"E{first == END:d}",
    )  # fmt: skip
