"""N103 分项与合计不符：各项相加不等于总数。"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal

from daibiao.proofreading.checks.one_sentence import also_in_one_sentence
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
from daibiao.proofreading.numbers.totals_behind import bare_totals, totals_behind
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

_ALL_THE_REST = when_used("还有|还剩|其余|剩余|剩下|余下|尚[有余]|仅剩|其中")
_BIG = when_used(r"\d([万亿])")
_REACH, _A_PAPER = 160, 1500
_LEAD = 8
_THEIR_SHARE = when_used(r"，[^，。\d]{0,4}[和与及两][^，。\d]{0,10}占\d")  # 两项合计占90%
_SMALL = 10


def check(page: Page) -> Iterator[Hit]:
    for hit in _ill_added(page):
        big = _BIG.search(page.text, hit.start, hit.end)
        yield replace(hit, says=counted_in(big[1], hit.says)) if big else hit


def _ill_added(page: Page) -> Iterator[Hit]:
    for line in page.lines_with(A_DIGIT):
        inside = page.quantities_in(line.start, line.end)
        yield from totals_behind(page.text, inside)
        yield from bare_totals(page.text, inside, line.end)
    for start, end, total, said in (*ill_counted(page), *ill_kept(page.text)):
        yield Hit(start, end, {"total": total, "said": said})
    for sentence in page.sentences_with(A_DIGIT):
        inside = page.quantities_in(sentence.start, sentence.end)
        if len(inside) <= 1:
            continue
        inside = tuple(q for q in inside if not is_inside_another(page.text, q))
        ahead = [*_totals_ahead(page.text, inside)]
        found = ahead or [*_left_over(page.text, inside)] or [*_divided(page.text, inside)]
        if found and not make_what_was_told(page, inside):
            yield from found
        if not found and (whole := whole_that_differs(page, sentence, inside)):
            says = {"total": plain(added(inside)), "said": plain(whole.value)}
            # That a number in another sentence is the total of these parts is a guess.
            yield Hit(sentence.start, inside[-1].end, says, level=Level.WARNING)
        else:
            yield from _total_a_sentence_ago(page, inside)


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
        # Nothing in the sentence states that the parts are complete.
        yield Hit(start, inside[-1].end, says, level=Level.WARNING)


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
        yield Hit(start, parts[-1].end, says, level=Level.WARNING)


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
