"""N111 办结多于收到：同一句里，办完的比收到的还多。"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import pairwise

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.numbers.totals import added, parts_after
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import Quantity, one_kind, plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import A_DIGIT, compiled, when_used
from daibiao.proofreading.words import lines

_CAME_IN = when_used(
    r"收到|收集|受理|承办|交办|立案|排查|提出|征集|接到|登记|查摆|发现|发出|发放|印发|应到|报名|邀请|候选"
    r"|票决|确定|承诺|成员|现有|共有|辖|全[镇乡村县市]|[本我][镇乡村届]|培训|印制|印刷|推荐|上报|报送|推选|栽植|种植|安排|争取"
    r"|通知|配备|购置|计划|实施|列入|选派|转交|梳理"
)
_FILLING = (
    r"(?:其中|其余|已经|已|现在|现|目前|截至目前|(?:截至|截止|到)[\u4e00-\u9fff\d]{1,5}[底末前日]|均|都|全部|共|及时|依法|成功|按期|当年|当场|办理|调解"
    r"|完成|推动|督促|并|有|被|由|经|实际|最终|最后|后来|会后|结果|先后|陆续|如期|顺利|就|才|能|可|仅|只)*"
)
# 发到选民手中230本, 选民领取180本
_WHOSE = r"(?:选民|群众|代表|村民|部门|单位|县人大|上级)?(?:手中|手里)?"
# a stock carried over, a second counting, or another thing altogether
_OTHERWISE = when_used(
    r"去年|上年|往年|历年|结转|遗留|积案|累计|以来|以前|平均|每|本届|不少于|其[他它]|另|兼任"
)
_NOTHING_LEFT = when_used("(?:去年|上年|往年)?(?:没有|无|未)(?:遗留|结转|积案)")


@cache
def _outcome() -> str:
    words = {word for line in lines("outcomes") for word in line.split()}
    return "|".join(sorted(words, key=len, reverse=True))


@cache
def _done() -> re.Pattern[str]:
    """The words that lead up to the number say only what became of it."""
    things = "(?:有效)?(?:选票|测评票|票|问卷|代表|人员)?"
    return compiled(f"{_FILLING}{_WHOSE}{_FILLING}(?:{_outcome()})(?:到位|了)?{_WHOSE}{things}")


@cache
def _done_behind() -> re.Pattern[str]:
    """22件已经办结, 13个村建起了代表之家."""
    return compiled(f"[\u4e00-\u9fff]{{0,4}}?{_FILLING}(?:{_outcome()})")


_OTHERS = when_used("群众|选民|村民")
_FOR_EACH = when_used("每|各|人均|平均")  # 人均提出3条，其中60条被采纳
# 比上年多3名，其中辞职6名: the whole stands before the change
_NO_WHOLE = when_used("(?:[多少均]|净增|增加|减少)了?$")
_NO_PART = when_used("^(?:为(?:群众|民|选民|村民)|占|[低高少多]于|预计)")
_BEYOND = when_used("，(?:超额|超出|超过|比计划)")
_OF_THESE = when_used(r"^[，（。；]其中|^[^，。；]{0,8}中，")


def check(page: Page) -> Iterator[Hit]:
    for sentence in page.sentences:
        inside = page.quantities_in(sentence.start, sentence.end)
        # something is more than what was told before it
        rises = any(later.value > before.value for before, later in pairwise(inside))
        if rises and not _OTHERWISE.search(_NOTHING_LEFT.sub("", sentence.text)):
            hits = [*_more_done(page.text, inside, sentence.start)]
            yield from hits or _part_over_whole(page.text, inside)
            yield from _picked_out(page.text, inside)


def _picked_out(text: str, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """征集28条，从中选出32项: whatever they are counted by."""
    for before, picked in pairwise(inside):
        between = text[before.end : picked.start]
        is_a_time = before.unit in {"个月", "天", "小时"}
        if (
            picked.value > before.value
            and not is_a_time
            and re.search(r"，从中[^，。；]{0,12}$", between)
        ):
            yield Hit(picked.start, picked.end, {"done": plain(picked.value)})


def _part_over_whole(text: str, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """全镇代表60名，其中女代表21名、党员代表65名."""
    if "中" not in text[inside[0].end : inside[-1].start]:
        return
    for index, total in enumerate(inside):
        parts = parts_after(text, total, inside[index + 1 :])
        if _FOR_EACH.search(total.noun) or _NO_WHOLE.search(total.noun):
            continue
        if not parts or not _OF_THESE.search(text[total.end : parts[0].start]):
            continue
        for part in parts:
            is_same = "；" not in text[total.end : part.start]
            is_same &= text[total.end] != "（" or "）" not in text[total.end : part.start]
            is_same &= not _NO_PART.search(part.noun)
            is_same &= "选民" in total.noun + total.thing or "选民" not in part.noun + part.thing
            if is_same and part.value > total.value and part.is_exact and total.is_exact:
                start = part.start - min(len(part.noun), 6)
                yield Hit(start, part.end, {"done": plain(part.value)})


def _more_done(text: str, inside: Sequence[Quantity], begin: int) -> Iterator[Hit]:
    """An outcome without a noun of its own speaks of what came in before it."""
    if not _CAME_IN.search(text, begin, inside[-1].start):
        return
    came: list[Quantity] = []
    has_come_in = False
    for quantity in inside:
        words = re.split(r"[，；：、]", text[begin : quantity.start])[-1]
        begin = quantity.end
        if _FOR_EACH.search(words):
            continue
        if not _says_outcome(text, words, quantity):
            came.append(quantity)
            has_come_in = has_come_in or bool(_CAME_IN.search(words))
        elif has_come_in and _is_more(quantity, came) and not _BEYOND.match(text, quantity.end):
            start = quantity.start - len(words)
            yield Hit(start, quantity.end, {"done": plain(quantity.value)})


def _says_outcome(text: str, words: str, quantity: Quantity) -> bool:
    if _done().fullmatch(words):
        return True
    is_bare = compiled(_FILLING).fullmatch(words)
    return bool(is_bare and _done_behind().match(text, quantity.end))


def _is_more(done: Quantity, came: Sequence[Quantity]) -> bool:
    """More than all together that came in of its kind, and of nothing else."""
    alike = [quantity for quantity in came if one_kind(quantity.unit, done.unit)]
    is_exact = done.is_exact and all(quantity.is_exact for quantity in alike)
    # 邀请代表20名，回访群众190名: others, by their name and by their number
    is_of_others = _OTHERS.search(done.noun + done.thing[:2]) and done.value > 2 * added(alike)
    return bool(alike) and is_exact and done.value > added(alike) and not is_of_others


RULE = Rule(
    code="N111",
    kind="part_over_whole",
    name="办结多于收到",
    level=Level.WARNING,
    message="这里的{done}比前面的总数还多；含往年结转的，请写明",
    why="两个数挨在一起，代表一眼就能看出多出来的从哪里来说不清。",
    authority="约定：当期办结数不多于当期收到数，结转的另行写明",
    check=by_line(check, A_DIGIT),
    bad=(
        "收到代表建议20件，已办结21件。",
        "全年排查矛盾纠纷30起，化解32起。",
        "会议期间提出建议12件，闭会期间提出5件，已答复18件。",
        "全镇现有代表60名，其中女代表21名、党员代表65名。",
        "今年共收到代表建议17件，其中已经办结19件，其余正在办理。",
        "测评当场进行，发出测评票56张，收回58张，全部有效。",
        "确定民生实事10件，截至11月底完工12件。",
        "上年没有遗留纠纷，今年排查纠纷24起，化解27起。",
        "全镇有代表小组6个，8个小组开展了活动。",
    ),
    good=(
        "收到代表建议21件，已办结20件。",
        "收到代表建议20件，办结21件（含去年结转3件）。",
        "提出意见建议12条，走访选民330户，解决困难15件。",
        "会议期间提出建议12件，闭会期间提出5件，已答复17件。",
        "视察提出意见11条，督办代表建议24件，办结19件。",
    ),
)
