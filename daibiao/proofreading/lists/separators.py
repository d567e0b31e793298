"""Where a list changes its separator half-way, told by what stands on both sides.

Words of one kind (书记、镇长，主席), names, and clauses built alike (看了现场、听了汇报，提了意见)
belong together and take one sign; and a 、 joins no new clause to a list.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import cache

from daibiao.lib.numerals import to_number
from daibiao.proofreading.searching.when_used import much_used, when_used
from daibiao.proofreading.words import column

_HAN = "\u4e00-\u9fff"
_N = "[两二三四五六七八九十]|\\d{1,2}"
# 、 and another sign between the words of one row
_ODD = r"(?:[+＋/／\\＼|｜·•;]|[ ]?,[ ]?|[.．](?!\d)|-{2,}|－)"
_BESIDE = when_used(
    rf"、[{_HAN}]{{1,8}}(?P<at>[，。…](?=[{_HAN}]{{2,5}}等(?:[，。；]|[{_HAN}]{{2,4}}[，。；])))|、[{_HAN}]{{1,8}}(?P<at_>{_ODD})(?=[{_HAN}]{{1,8}}(?:[、，。；等]|[和及与][{_HAN}]{{1,8}}[，。；等]|$))(?![{_HAN}]{{1,8}}：)"
    rf"|(?<=[{_HAN}])(?P<too>{_ODD})(?=[{_HAN}]{{1,6}}、[{_HAN}]{{1,8}}(?:[、，。；等]|$))"
)
# 环境16件、建设13件/保障9件
_OF_COUNTS = when_used(
    rf"\d(?P<unit>[件条名个项次户])(?:、[{_HAN}]{{2,8}}\d+(?P=unit)(?P<at>[/／\\＼|｜])(?=[{_HAN}]{{2,8}}\d+(?P=unit))"
    rf"|(?P<too>[/／\\＼|｜])(?=[{_HAN}]{{2,8}}\d+[件条名个项次户台辆套]、))"
)
# 较多的是充电难、楼道堆物，绿地失管、井盖破损等问题: one row from its lead to its 等
_LED_ROW = when_used(
    rf"(?:的是|主要[有是]|包括|涉及|集中在)(?:[{_HAN}]{{2,9}}、)+[{_HAN}]{{2,6}}(?P<at>[，；])"
    rf"(?![以还也并又而其对在为把从向与有是要需]|[{_HAN}]{{0,3}}(?:涉及|围绕|解决|推动|提出|反映|包括|针对|存在|[了有是]))"
    rf"(?:[{_HAN}]{{2,5}}、)+[{_HAN}]{{2,6}}(?:等|[四五六]类)(?:问题|方面|领域|内容|事项)"
)
# 配有电脑、打印机，投影仪、档案柜等设备: short names on both sides
_SHORT_ROW = when_used(
    rf"(?:有|涵盖|包括|涉及|配备|添置)了?(?:[{_HAN}]{{2,4}}、)+[{_HAN}]{{2,4}}(?P<at>，)"
    rf"(?![{_HAN}]{{0,2}}[以还也并又而其对在为把从向与有是要需了就及绕])[{_HAN}]{{2,5}}(?:、[{_HAN}]{{2,4}})+等"
    rf"(?=[，。；]|[{_HAN}]{{2}}[，。；])"
)
# 围绕河蟹养殖、冷链物流，乡村旅游、养老服务等: four names of one length
_IN_FOURS = when_used(
    rf"(?:围绕|[就对在])[{_HAN}]{{4}}、[{_HAN}]{{4}}(?P<at>[，；])(?![就对在围以还也并])[{_HAN}]{{4}}、[{_HAN}]{{4}}等"
    rf"|[\u4e00-\u9fff]》、《[^》\n]{{2,20}}》(?P<too>[，；])(?=《[^》\n]{{2,20}}》[等、])"
)
# 张伟、李强，王芳三名代表: the number counts what stands behind the comma, too
_COUNTED = when_used(
    rf"(?P<items>[{_HAN}]{{1,16}}(?:[、，,;][{_HAN}]{{1,5}}?){{1,8}})(?<![一二两三四五六七八九十\d])(?P<n>{_N})(?=个(?!月)|[名位项件条种处所]|方面)"
)
_NEW_CLAUSE = when_used(
    rf"(?<=[{_HAN}\d）”]{{2}})、(?=并(?!列|购|轨|网|重|存|肩|排|行)[{_HAN}]{{2}}|但(?!求)|而且|(?:全长|总投资|占地|历时)(?![^，。；、\n]{{0,20}}的)|预计|受益(?=农|群|面积)|惠及(?!一方|[^，。；、\d]{{2}}[、。])|从而|以便|然后|同时|因此|所以|其中|把[\u4e00-\u9fff]{{3}}|(?:上午|下午|晚上|随后|接着|最后|\d{{1,2}}月(?![和及与、]))[^、，。\n]{{4}}"
    r"|(?:时间|地点|人数|主题|方式|对象|费用)(?:初?定[在于为]|设[在为]|为|安排在))"
)
_PRESENT = when_used(
    rf"(?:出席|列席|参加|参会人员|成员|缺席|请假)[{_HAN}]{{0,4}}：(?=[^\n]*、)(?:[{_HAN}]{{2,10}}、)*[{_HAN}]{{2,10}}"
    rf"(?P<at>，)(?=(?:[{_HAN}]{{2,10}}、)*[{_HAN}]{{2,10}}(?:\n|$))"
)
_AND_SO_ON = when_used(rf"(?:、[{_HAN}]{{2,5}})+等(?:方面|领域|问题|[^，。；]{{0,4}}[，。；])")
_OF_ALL_THESE = when_used(rf"(?:、[{_HAN}]{{2}})+的")
_SENTENCE = when_used(r"[^。！？；\n]+")
_SEGMENT = re.compile(r"[^、，]+")
_DID = re.compile(rf"(?:[{_HAN}]{{2,4}})?[{_HAN}]了[{_HAN}\d].*")
_NO_ITEM = re.compile(
    ".*的$|其中|第|有|共|各|为|设|分|了|.?$|.*(?:[有共为了各设选出]|以下|下列|如下)$"
)
_WHEN, _JOINED = re.compile("[年月日旬底初末时天后前中午来间]$"), re.compile(".[和与及].")
_FEWEST, _LONGEST, _SHORT = 3, 14, 4
_CLAUSE_END, _REACH, _TIMES = re.compile("[，。；：\n]"), 40, frozenset("月日旦节午")
_ON_A_DAY = re.compile(r"\d日[\u4e00-\u9fff]{2}$")  # 7月10日开工、8月20日完工
_BEGINS_A_VERB = re.compile("把[稳牢好准严握]")
_DOTS, _MOST_OF_FOUR = frozenset("·•・"), 3
# names of other languages are written with these
_SOUNDS = frozenset(
    "阿艾安巴白拜贝比毕卜布达德迪丁杜多尔法菲弗夫盖格古哈海汉胡霍吉加贾江杰卡凯坎科克库拉莱兰朗勒雷里力利丽列林鲁卢伦罗洛"
    "马麦曼买米密明莫穆木那纳乃内尼涅诺帕派佩皮普奇恰乔热若萨赛沙什史斯苏索塔泰坦特提铁图吐托瓦万旺威维韦翁沃乌西希夏谢辛雅"
    "亚扬耶叶伊依英尤于玉约扎泽兹孜晋美司义福鼎木仁其其巴音格日勒图雅斯琴娜仓央才让卓玛次仁扎西多吉平措央金旦增合"
)
_HANS = re.compile(rf"[{_HAN}]+")


@cache
def _fellows() -> tuple[re.Pattern[str], dict[str, frozenset[int]]]:
    kinds: dict[str, set[int]] = {}
    for number, row in enumerate(column("fellows")):
        for word in row.split():
            kinds.setdefault(word, set()).add(number)
    words = "|".join(sorted(kinds, key=len, reverse=True))
    pattern = when_used(
        rf"(?P<one>{words})(?P<at>[，；/／ ])(?P<other>{words})"
        rf"(?=(?P<next>[、和及与]|等|(?:{_N})[个名项]|[。；\n都均也]|$))"
    )
    return pattern, {word: frozenset(found) for word, found in kinds.items()}


@cache
def _names() -> re.Pattern[str]:
    name = rf"(?:{'|'.join(sorted(column('surnames'), key=len, reverse=True))})[{_HAN}]{{1,2}}"
    return much_used(
        rf"(?<=[：、，，是有由])(?:{name}、{name}(?P<at>，){name}(?=[、，。\n]|等|$)|{name}(?P<too>，){name}、{name}(?=[、，。\n]|等|$))"
    )


def changed_separators(text: str) -> Iterator[tuple[int, int]]:
    for pattern in (_BESIDE, _LED_ROW, _SHORT_ROW, _IN_FOURS, _OF_COUNTS, _names()):
        for match in pattern.finditer(text):
            group = match.lastgroup or 0
            if not is_in_a_name(text, match.start(group)):
                yield match.start(group) - 1, match.end(group) + 1
    for match in _NEW_CLAUSE.finditer(text):
        if not _goes_on_with_a_row(text, match.end()):
            yield match.start() - 1, match.end() + 1
    yield from _of_one_kind(text)
    yield from _behind_a_label(text)
    yield from _as_counted(text)
    for match in _SENTENCE.finditer(text):
        if "、" in match[0] and "，" in match[0]:
            yield from _built_alike(match[0], match.start())
            yield from _alike_by_a_character(match[0], match.start())


def _goes_on_with_a_row(text: str, at: int) -> bool:
    """在5月、8月、11月督办; 把情况摸准、把道理讲清."""
    clause = _CLAUSE_END.split(text[max(0, at - _REACH) : at - 1])[-1]
    if text.startswith(("下午", "晚上"), at):
        return "白天" in clause  # 白天下地、晚上讲课
    if text[at] == "把":
        return "把" in clause or bool(_BEGINS_A_VERB.match(text, at))
    return text[at].isdigit() and (
        "月" in clause or clause[-1:] in _TIMES or bool(_ON_A_DAY.search(clause))
    )


def is_in_a_name(text: str, at: int) -> bool:
    """艾力·买买提: a dot between characters that write sounds."""
    around = text[max(0, at - 2) : at] + text[at + 1 : at + 3]
    return text[at] in _DOTS and sum(sign in _SOUNDS for sign in around) >= _MOST_OF_FOUR


def _behind_a_label(text: str) -> Iterator[tuple[int, int]]:
    """列席：镇农办主任，财政所所长、水利站站长."""
    for match in _PRESENT.finditer(text):
        at = match.start("at")
        yield at - 1, at + 2


def _of_one_kind(text: str) -> Iterator[tuple[int, int]]:
    pattern, kinds = _fellows()
    for match in pattern.finditer(text):
        # 主席、副主席，乡长、副乡长 are two rows
        row = text[max(0, match.start() - 1) : match.start()] == "、"
        is_open = _AND_SO_ON.match(text, match.end()) or _OF_ALL_THESE.match(
            text, match.end()
        )  # 交通、水利，教育、卫生等方面
        is_listed = row != (match["next"] == "、") or (row and bool(is_open))
        is_listed = is_listed and not (match["one"].startswith("副") and match["next"] == "、")
        if is_listed and kinds[match["one"]] & kinds[match["other"]]:
            yield match.start("at") - 1, match.end("at") + 1


def _as_counted(text: str) -> Iterator[tuple[int, int]]:
    for match in _COUNTED.finditer(text):
        items = match["items"]
        signs = re.findall("[、，,;]", items)
        odd = [sign for sign in signs if sign != "、"]
        first, *_, last = re.split("[、，,;]", items)
        if first.endswith(("会", "会议")) and signs[0] != "、":
            continue  # 召开评议大会，对派出所、卫生院等三个单位
        if _NO_ITEM.match(last) or _WHEN.search(first) or _JOINED.search(last):
            continue  # 10月下旬，组织东沟、西沟和南沟3个村
        if odd and (items.endswith("等") and items.partition(odd[0])[2][:1] in "从对就在向是"):
            continue  # 对照评议表，从程序、能力、礼仪等四个方面
        if odd and "了" in items.partition(odd[0])[2]:
            continue  # 到8月结束，经过了动员、调查两个阶段
        if len(odd) == 1 and "、" in signs and to_number(match["n"]) == len(signs) + 1:
            at = match.start() + items.index(odd[0])
            yield at - 1, at + 2


def _built_alike(sentence: str, begin: int) -> Iterator[tuple[int, int]]:
    """Three clauses and more in a row that have one form, and two signs between them."""
    if sentence.count("了") < _FEWEST:
        return
    row: list[re.Match[str]] = []
    shape = ""
    for segment in (*_SEGMENT.finditer(sentence), None):
        told = _shape(segment[0]) if segment else ""
        if told and told == shape and segment:
            row.append(segment)
            continue
        signs = [sentence[one.end()] for one in row[:-1]]
        if len(row) >= _FEWEST and len(set(signs)) > 1:
            # where there are as many of each, a row has no use for the comma
            rare = min(signs, key=lambda sign: (signs.count(sign), sign != "，"))
            at = begin + row[signs.index(rare)].end()
            yield at - 1, at + 2
        row, shape = ([segment], told) if segment and told else ([], "")


def _shape(segment: str) -> str:
    """看了现场, 有计划, 看病难: what its neighbours may be built like."""
    if _DID.fullmatch(segment) and len(segment) <= _LONGEST:
        return "了"
    return ""


def _alike_by_a_character(sentence: str, begin: int) -> Iterator[tuple[int, int]]:
    """早安排、早部署，早落实; 吃水难，行路难、看病难; the first may have words before it."""
    parts = [*_SEGMENT.finditer(sentence)]
    for one, two, three in zip(parts, parts[1:], parts[2:], strict=False):
        signs = sentence[one.end()], sentence[two.end()]
        size = len(two[0])
        if (
            signs[0] == signs[1]
            or not 1 < size <= _SHORT
            or not size <= len(three[0]) <= size + _SHORT
        ):
            continue
        tail = one[0][-size:]
        last = three[0][:size]
        same_begin = tail[:1] == two[0][0] == last[0]
        same_end = size < _SHORT and tail[-1:] == two[0][-1] == last[-1]
        if signs[0] == "、" and len(three[0]) > size:
            continue  # 做深、做细，做到村: the row has ended, and a longer clause begins
        if last in (tail, two[0]) or tail.endswith("”"):
            continue
        if len(tail) == size and (same_begin or same_end) and _HANS.fullmatch(two[0] + three[0]):
            at = begin + (one.end() if signs[0] == "，" else two.end())
            yield at - 1, at + 2
