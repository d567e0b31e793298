"""N103 分项与合计不符：各项相加不等于总数。"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal

from daibiao.proofreading.checks.one_sentence import also_in_one_sentence
from daibiao.proofreading.numbers.another import is_made_of, may_be_a_slip, stand_alone
from daibiao.proofreading.numbers.ballots import ill_counted
from daibiao.proofreading.numbers.left_out import are_not_all
from daibiao.proofreading.numbers.left_over import ill_closed
from daibiao.proofreading.numbers.roll import ill_kept
from daibiao.proofreading.numbers.told_before import whole_that_differs
from daibiao.proofreading.numbers.totals import (
    FEW,
    OUTCOME,
    added,
    make_what_was_told,
    must_add_up,
    parts_after,
    parts_before,
)
from daibiao.proofreading.numbers.worked_out import ill_divided
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import (
    Quantity,
    counted_in,
    is_inside_another,
    one_kind,
    plain,
)
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import A_DIGIT, when_used

_TOTAL_BEHIND = when_used(
    r"(?:合计|共计|总计|一共|总共|加起来|合起来|加在一起|相加"
    r"|(?<=[，；。、])(?:(?:以上)?[二两三四五六七八九全][个项次级处条批年期镇村乡县站组类户人者][\u4e00-\u9fff]{0,4})?(?:总共|共有|共)"
    r"|(?<=，)[两三四五]年(?:累计|合计|共计?)|(?<=[，；。、])总(?:长度?|投资|投入|面积|数|额|人数|里程|重|产量|支出|收入|经费))[：:]?[\u4e00-\u9fff“”]{0,6}$"
)
_HALVES = when_used(r"上半年.*下半年|一季度.*四季度", re.DOTALL)
_OF_THE_YEAR = when_used(r"(?<=[，；。])全年[\u4e00-\u9fff]{0,6}$")
_BARE_TOTAL = when_used(r"(?:合计|共计|总计)[：:]?\s*(\d+(?:\.\d+)?)(?=[。；，\s]|$)")
_ALL_THE_REST = when_used("还有|还剩|其余|剩余|剩下|余下|尚[有余]|仅剩|其中")
_DONE = when_used("完工|竣工|剩|其中|还有|尚有")
# 前三类合计60名; 加上镇级的，总数为10个: the words say which parts, and not the row
_OF_SOME = when_used(
    r"[前后][两二三四五][类项个][^，]*$|，满意[和与及]基本满意[^，]*$|[两三]级[^，]*$|(?:加上|连同)[^，\d]*，[^，]*$|连同[^，]*，[^，]*$"
)
_NO_ROW = when_used("其中|[增减升降][至到]|人均|平均|应到|两[项期地者区]|。|中，")
_ANOTHER_SIDE = when_used("支出")
_BIG = when_used(r"\d([万亿])")
_FOR_EACH = when_used("[每各][\u4e00-\u9fff]{1,6}$")
_REACH, _A_PAPER = 160, 1500
_LEAD = 8
_THEIR_SHARE = when_used(r"，[^，。\d]{0,4}[和与及两][^，。\d]{0,10}占\d")  # 两项合计占90%
_LONG_LEAD = 16
_SMALL = 10
_IN_A_ROW = "、"
_OWN_NOUN = 4  # 共有代表 says no more than 共


def check(page: Page) -> Iterator[Hit]:
    for hit in _ill_added(page):
        big = _BIG.search(page.text, hit.start, hit.end)
        yield replace(hit, says=counted_in(big[1], hit.says)) if big else hit


def _ill_added(page: Page) -> Iterator[Hit]:
    for line in page.lines_with(A_DIGIT):
        inside = page.quantities_in(line.start, line.end)
        yield from _totals_behind(page.text, inside)
        yield from _bare_totals(page.text, inside, line.end)
    for start, end, total, said in (*ill_counted(page), *ill_kept(page.text)):
        yield Hit(start, end, {"total": total, "said": said})
    for sentence in page.sentences_with(A_DIGIT):
        inside = page.quantities_in(sentence.start, sentence.end)
        inside = tuple(q for q in inside if not is_inside_another(page.text, q))
        ahead = [*_totals_ahead(page.text, inside)]
        found = ahead or [*_left_over(page.text, inside)] or [*_divided(page.text, inside)]
        if found and not make_what_was_told(page, inside):
            yield from found
        if not found and (whole := whole_that_differs(page, sentence, inside)):
            says = {"total": plain(added(inside)), "said": plain(whole.value)}
            yield Hit(sentence.start, inside[-1].end, says)
        else:
            yield from _total_a_sentence_ago(page, inside)


def _totals_behind(text: str, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """A3名、B12名，共24人."""
    for index, total in enumerate(inside):
        begin = max(0, total.start - _LONG_LEAD)
        lead = _TOTAL_BEHIND.search(text, begin, total.start)
        if lead is None and index and _HALVES.search(text, inside[0].start - _LEAD, total.start):
            lead = _OF_THE_YEAR.search(text, begin, total.start)
        if lead:
            clause = re.split("[，。；]", text[max(0, total.start - _REACH) : total.start])[-2:]
            if OUTCOME.search(lead[0]) or _OF_SOME.search("，".join(clause)):
                continue
            # 三个小组合起来38人: how many groups is no part
            pause = max(text.rfind(mark, 0, lead.start()) for mark in "，；。、")
            before = [q for q in inside[:index] if q.start < pause or pause < 0]
            parts = parts_before(text, before, lead.start(), total.unit)
            # 代表活动费69600元，按58名代表每人1200元计算: the parts reach further back
            has_a_price = any(_FOR_EACH.search(q.noun) for q in parts)
            # 2023年5项，完工4项，剩下的一项: what became of them is no part
            first = [q for q in parts if not (OUTCOME.search(q.noun) or _DONE.search(q.noun))]
            if added(first) == total.value or _is_added_to(parts, inside[:index], total):
                continue
            if _is_of_others(text, lead[0], parts, total):
                continue
            if not has_a_price and not _counts_another_thing(lead[0], parts, total):
                where = (lead.start(), total.end)
                yield from _compared(text, parts, total.value, where)


def _is_of_others(text: str, lead: str, parts: Sequence[Quantity], total: Quantity) -> bool:
    """Some of the numbers before it make it, and they are no plain row: 由246名减至228名."""
    if not parts or any(q.noun.endswith("共") for q in parts[1:]):
        return bool(parts)  # each is a total of its own
    if not parts[0].noun and text.endswith(_IN_A_ROW, 0, parts[0].start):
        return True  # 学校食堂、两家超市和三家卤菜店: one of the row has no number
    if _ANOTHER_SIDE.search(total.noun) and not any(_ANOTHER_SIDE.search(q.noun) for q in parts):
        return "收入" in text[parts[0].start - _LONG_LEAD : total.start]
    is_plain = not _NO_ROW.search(text, parts[0].start - len(parts[0].noun), total.start)
    sizes = (2,) if "两" in lead + total.noun else range(2, len(parts))
    return not is_plain and is_made_of(total.value, parts, sizes)


def _is_added_to(parts: Sequence[Quantity], before: Sequence[Quantity], total: Quantity) -> bool:
    """收入4620万元，…。加上补助1380万元，总计6000万元: to any number told before."""
    if not parts or "加上" not in parts[-1].noun:
        return False
    return total.value - parts[-1].value in {quantity.value for quantity in before}


def _counts_another_thing(lead: str, parts: Sequence[Quantity], total: Quantity) -> bool:
    """14个村、1个社区，共有村民小组97个: the total has a noun of its own, and is far off.

    So is 意见201条，解决168条。共收到代表建议24件, less than one of its parts.
    """
    is_far_off = total.value > 2 * added(parts) or any(q.value > total.value for q in parts)
    has_own_thing = total.thing and not any(q.thing[:2] == total.thing[:2] for q in parts)
    return bool(len(lead) > _OWN_NOUN or has_own_thing) and is_far_off


def _bare_totals(text: str, inside: Sequence[Quantity], end: int) -> Iterator[Hit]:
    """合计：2110 has no unit of its own; its parts say which."""
    if not inside:
        return
    for match in _BARE_TOTAL.finditer(text, inside[0].end, end):
        before = [q for q in inside if q.end <= match.start()]
        parts = parts_before(text, before, match.start(), before[-1].unit)
        yield from _compared(text, parts, Decimal(match[1]), match.span())


def _compared(
    text: str, parts: Sequence[Quantity], said: Decimal, where: tuple[int, int]
) -> Iterator[Hit]:
    """The nearest two, three or all parts may be meant, but none of a row with 、 is left out."""
    begins = [n for n in range(len(parts) - 1) if n == 0 or text[parts[n - 1].end] not in _IN_A_ROW]
    # 收到36件。按内容分，…: what stands in an earlier sentence is seldom a part
    begins.sort(key=lambda n: "。" in text[parts[n].end : parts[-1].start])
    sums = [added(parts[n:]) for n in begins]
    if not sums or said in sums or not all(part.is_exact for part in parts):
        return
    is_plain = stand_alone(text, where[0], len(parts) + 1)
    is_plain = is_plain and not _NO_ROW.search(text, parts[0].start, where[1])
    if is_plain or any(may_be_a_slip(said, total) for total in sums):
        yield Hit(*where, {"total": plain(sums[0]), "said": plain(said)})


def _totals_ahead(text: str, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """收到48件，立案45件，不予立案4件; 71名，其中市代表2名、县代表12名、镇代表57名."""
    for index, total in enumerate(inside[:-2]):
        parts = parts_after(text, total, inside[index + 1 :])
        is_exact = all(quantity.is_exact for quantity in (total, *parts))
        if len(parts) <= 1 or not is_exact or max(p.value for p in parts) > total.value:
            continue
        # 交办48件，按期答复46件，满意40件、基本满意7件: they are of the first
        is_outcome = index and OUTCOME.search(total.noun) and not parts[0].noun.startswith("其中")
        # 议案2件、建议46件，其中…: of both
        is_of_both = index and added(parts) == total.value + inside[index - 1].value
        if _come_out(parts, total.value) or is_outcome or is_of_both or are_not_all(total, parts):
            continue
        if must_add_up(text, total, parts) and not _THEIR_SHARE.match(text, parts[-1].end):
            start = total.start - min(len(total.noun), _LEAD)
            says = {"total": plain(added(parts)), "said": plain(total.value)}
            yield Hit(start, parts[-1].end, says)


def _come_out(parts: Sequence[Quantity], total: Decimal) -> bool:
    """收回61张，其中有效票60张、无效票1张，得赞成票57张: another list may follow them."""
    return any(added(parts[:size]) == total for size in range(2, len(parts) + 1))


def _left_over(text: str, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """收到31件，办结24件，还有8件正在办理."""
    for closed in ill_closed(text, inside):
        told = text[closed.whole.end : closed.parts[-1].end]
        if added(closed.parts) < closed.whole.value and not _ALL_THE_REST.search(told):
            continue  # some were answered on the spot, or went elsewhere
        if are_not_all(closed.whole, closed.parts):
            continue
        says = {"total": plain(added(closed.parts)), "said": plain(closed.whole.value)}
        start = closed.whole.start - min(len(closed.whole.noun), _LEAD)
        yield Hit(start, closed.parts[-1].end, says)


def _divided(text: str, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """排查隐患31处，立即整改22处，限期整改10处."""
    for wrong in ill_divided(text, inside):
        if are_not_all(inside[0], inside[1:]):
            continue
        says = {"total": plain(wrong.right), "said": plain(wrong.told.value)}
        start = wrong.told.start - min(len(wrong.told.noun), _LEAD)
        yield Hit(start, inside[-1].end, says)


def _total_a_sentence_ago(page: Page, inside: Sequence[Quantity]) -> Iterator[Hit]:
    """收到36件。经归并：道路13件，环境9件，…，其他3件."""
    if len(inside) < FEW:
        return
    rest = [i for i, q in enumerate(inside) if re.search("其[他它]", q.noun)]
    if not rest:
        return
    last = inside[rest[-1]]
    parts = parts_before(page.text, inside[: rest[-1] + 1], last.end, last.unit)
    before = page.quantities_in(max(0, inside[0].start - _REACH), inside[0].start)
    totals = [q for q in before if one_kind(q.unit, last.unit) and q.value >= _SMALL]
    tails = {added(parts[n:]) for n in range(len(parts) - 2)}
    told = page.quantities_in(max(0, inside[0].start - _A_PAPER), inside[-1].end)
    if len(parts) < FEW or not totals or any(q.value in tails for q in (*totals, *inside)):
        return
    if any(q.value == added(parts) and one_kind(q.unit, last.unit) for q in told):
        return
    nearest = min(totals, key=lambda q: abs(q.value - added(parts)))
    if abs(nearest.value - added(parts)) <= nearest.value / 5:
        start = parts[0].start - min(len(parts[0].noun), _LEAD)
        says = {"total": plain(added(parts)), "said": plain(nearest.value)}
        yield Hit(start, parts[-1].end, says)


RULE = Rule(
    code="N103",
    kind="sum_mismatch",
    name="分项与合计不符",
    level=Level.ERROR,
    message="各项相加得{total}，文中是{said}",
    why="分项相加不等于合计，是代表最先看出来的错。",
    authority="公开实例：某县调解报告合计2673件，十一类相加2672件",
    check=also_in_one_sentence(check),
    bad=(
        "镇人大代表54名，按片区分组，第一组19名、第二组18名、第三组16名。",
        "共走访农户96户，其中脱贫户41户、监测户12户、一般户33户。",
        "共收到建议48件，经主席团审查，立案45件，不予立案4件。",
        "租车900元；午餐24人×40元=960元；资料150元；不可预见200元。合计：2110",
        "入站代表71名，其中市代表2名、县代表12名、镇代表56名。",
        "县代表3名、镇代表12名、村干部4人，共20人。",
        "办结112件：A类69件，B类33件，C类11件。",
        "全年召开会议6次，其中上半年2次，下半年3次。",
        "选出代表60名，其中男代表42名、女代表20名。",
        "全镇设联络站15个，其中村级联络站12个、片区联络站4个。",
        "赞成52票，反对3票，弃权2票，共收回选票58张。",
        "45名代表参加了测评，每人一票，结果为满意36票、基本满意7票、不满意4票。",
        "共收到建议34件，分为三类：农业水利15件，道路交通9件，民生保障8件。",
        "共排查矛盾纠纷45起，其中已化解38起，正在调解9起。",
        "收到意见36只。经归并：道路停车13只，环境卫生9只，养老托幼6只，其他3只。",
        "代表提出意见21条，按内容分，水利9条、卫生7条、治安4条。",
        "对9个项目进行了评议，满意7个，基本满意3个。",
        "全镇共排查隐患31处，立即整改22处，限期整改10处。",
        "主席1名、副主席1名、组长7名、工作人员3名，共计11人。",
    ),
    good=(
        "收集群众意见建议235条，共办结192条，正在办理35条。",
        "共收到建议48件，立案44件，不予立案4件。",
        "入站代表71名，其中女代表20名、党员代表40名。",
        "县代表3名、镇代表12名、相关部门5人、村干部4人，共24人。",
        "安排经费6.5万元，其中活动费4.0万元、培训费1.5万元、办公费1.0万元。",
        "排查隐患73处，整改69处。",
        "全镇71名代表中，镇代表65名、县代表9名、市代表2名（5人兼任）。",
        "收到代表建议24件，其中大会期间18件、闭会期间6件，已答复17件，办结15件。",
        "收到代表建议24件，其中已答复17件、办结15件。",
        "共收到建议48件，其中A类20件、B类20件、C类8件，已答复45件。",
        "赞成52票，反对3票，弃权2票，收回选票58张，其中无效票1张。",
        "代表提出建议34件、闭会期间提出12件，合计46件。",
        "全镇辖14个村、1个社区，共有村民小组97个。",
        "全镇有11个村、2个社区，共152个村民小组。",
        "收到建议17件，加上上年结转的3件，共办结19件。",
        "全年接待群众312人次，其中上半年100人次。",
        "今年以来共化解矛盾纠纷32起，其中上年结转5起；当年排查30起，已化解27起。",
        "收集社情民意201条，推动解决168条。共收到代表建议24件。",
        "收到意见36只。经归并：道路停车18只，环境卫生9只，养老托幼6只，其他3只。",
        "收回选票61张，其中有效票60张、无效票1张，得赞成票57张，反对票2张，弃权票1张。",
        "对9个项目进行了评议，满意7个，基本满意2个；答复12件，满意9件，基本满意2件。",
    ),
)
