"""N104 百分比算错：占比、比率、增幅按文中的数重算一遍。"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from decimal import Decimal

from daibiao.proofreading.checks.one_sentence import also_in_one_sentence
from daibiao.proofreading.facts import BoundNumber, Facts
from daibiao.proofreading.numbers.another import may_be_a_slip_in_percent, stand_alone
from daibiao.proofreading.numbers.any_share import wrong_shares
from daibiao.proofreading.numbers.named_shares import ill_shared
from daibiao.proofreading.numbers.shares import ALL, Share, find_shares
from daibiao.proofreading.numbers.stated import stated
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.parts.replacements import exchanged
from daibiao.proofreading.parts.spans import clause_around
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

# worked out from what was due, not from all that is named beside them
_OWN_BASE = frozenset({"答复", "化解"})
_REACH = 40
_BRACKET = when_used(r"[（(][^（()）\n]{0,120}[)）]")
_NEVER_MORE = when_used(
    r"(?:(?:满意|办结|办复|答复|参选|投票|出席|到会|参会|参训|签到|化解|整改|落实|覆盖|见面|面商|反馈|回访"
    r"|合格|达标|知晓|普及|参与|到位|履约|调解成功|登记)率|占(?![^，。]{0,10}(?:预算|计划|任务|目标|上年|去年))[\u4e00-\u9fff]{0,10})(?:均|都)?(?:高?达到?了?|为|是|超过)?"
    r"(?P<said>\d{3,4}(?:\.\d{1,3})?)[ ]?[%％]"
)
# answers of which everybody gives one
_P = r"[^，、；。\d]{0,8}?(\d{1,3}(?:\.\d{1,2})?)[%％]"
_ANSWERS = when_used(
    rf"(?<![本不])满意{_P}[，、；]基本满意{_P}[，、；](?:不满意|不够满意|较?不满意){_P}"
    rf"|赞成{_P}[，、；]反对{_P}[，、；]弃权{_P}|A类{_P}[，、；]B类{_P}[，、；]C类{_P}(?![，、；]D类)"
)
_WITH_THE_REST = when_used(
    rf"(?:^|(?<=[。：\n])|(?<=中，))(?:[^，、；。\d\n]{{2,14}}占{_P}[，、；]){{2,8}}其[他它余]{_P}(?=。)"
)
_PERCENT = when_used(r"([\d.]+)[%％]")
_NUMBER = r"\d{1,9}(?:\.\d{1,3})?"
_SAID = r"(?P<at>(?P<said>\d{1,3}(?:\.\d{1,2})?)[%％])"
# a rate that follows from two numbers, though they are not counted alike; and what they are
_OF_TWO = {
    # 预算6万元，实际支出4.5万元，执行率为75%
    "预算和支出": when_used(
        rf"预算(?:资金|安排)?(?:为|共)?(?P<all>{_NUMBER})(?P<unit>万?元)[，\u3000 ]"
        rf"[^。\d]{{0,8}}?(?:支出|支付|使用|执行|拨付)"
        rf"(?P<part>{_NUMBER})(?P=unit)[，\u3000 ][^。\d]{{0,8}}率(?:达到?|为|是)?{_SAID}"
    ),
    # 床位80张，入住老人52位，入住率65%
    "前面两个数": when_used(
        rf"(?:床位|学位|托位|车位|摊位|岗位)(?:增[至到]|达到?|共有?|有)?(?P<all>\d+)[张个]，[^，。；\d]{{0,6}}?(?P<verb>入住|入园|入托|使用|出租|到岗)"
        rf"[^，。；\d]{{0,4}}(?P<part>\d+)[名人位个张]，(?P=verb)率(?:达到?|仅?为|是|只有)?{_SAID}"
    ),
    # 8个项目已完工6个，完工率75%
    "两个件数": when_used(
        rf"(?<![\d.])(?P<all>\d+)(?P<unit>[个件项条户处起名])[^，。；、\d]{{1,8}}?中?，?已?经?(?P<verb>完工|完成|办结|整改|开工|解决|建成|落实|化解)"
        rf"了?(?P<part>\d+)(?P=unit)，(?P=verb)率(?:达到?|为|是)?{_SAID}"
    ),
    # 赞成63票，占69张有效票的91.3%
    "票数": when_used(rf"(?P<part>\d+)票，占(?P<all>\d+)[张名位][^，。；\d]{{1,6}}的{_SAID}"),
}
# 全部答复，答复率98%
_ALL_DONE = when_used(
    r"(?:全部|均已?|都已?)(?P<done>办结|答复|办复|整改|化解|落实)(?:完毕|到位|完成)?，(?P=done)率(?:达到?|为|是)?"
    r"(?P<at>(?P<said>\d{1,2}(?:\.\d{1,2})?)[%％])"
)
# 代表11名，活动3次，参加30人次，参加率90.9%
_TURNOUT = when_used(
    r"(?P<all>\d{1,3})[名人][^。\n\d]{0,16}(?:活动|会议|学习|培训|集中|视察)[^。\n\d]{0,4}(?P<times>\d{1,2})次"
    r"[^。\n\d]{0,10}(?P<came>\d{1,4})人次[^。\n\d]{0,6}(?:参加|出席|到会|参与|参学|出勤)率(?:达到?|为|是)?"
    r"(?P<at>(?P<said>\d{1,3}(?:\.\d{1,2})?)[%％])"
)
_OF_SOME = when_used(r"(?:其余|有|其中)\d+[^，。；]{1,6}$")
_IN_A_ROW = when_used(r"[、和]\d")
_ROUNDED, _MANY_ROUNDED = Decimal("0.2"), Decimal(1)


def check(page: Page) -> Iterator[Hit]:
    """A rate that is wrong by two ways of reckoning is told once."""
    by_its_end: dict[int, Hit] = {}
    for hit in _wrong(page):
        by_its_end.setdefault(hit.end, hit)
    yield from by_its_end.values()


def _wrong(page: Page) -> Iterator[Hit]:
    shares = {share.end: share for share in find_shares(page)}
    for share in shares.values():
        begin, _ = clause_around(page.text, share.start, share.end)
        if "分别" in page.text[share.start : share.end] or (
            "分别" in page.text[begin : share.start] and _IN_A_ROW.match(page.text, share.end)
        ):
            continue  # 8件、3件、2件，分别占61.5%、23.1%和15.4%
        is_wrong = share.said not in share.roundings()
        is_wrong = is_wrong and (_is_plain(page, share) or _may_be_meant(share))
        if is_wrong and not _says_its_base(page, share):
            yield _miscounted(page, share)
    for match in _NEVER_MORE.finditer(page.text):
        rate = Decimal(match["said"])
        if rate > ALL and match.end() not in shares:
            says = {"why": "这样的比率不会超过100%", "said": plain(rate)}
            yield Hit(*match.span(), says)
    yield from _spent(page.text)
    yield from _beside_their_numbers(page, shares)
    for match in (*_ANSWERS.finditer(page.text), *_WITH_THE_REST.finditer(page.text)):
        total = sum(map(Decimal, _PERCENT.findall(match[0])), Decimal(0))
        if abs(total - ALL) > (_ROUNDED if "其" not in match[0] else _MANY_ROUNDED):
            says = {"why": "几项加起来应为100%", "said": plain(total)}
            yield Hit(*match.span(), says)


def _is_plain(page: Page, share: Share) -> bool:
    """Its sentence has the whole, the part and the share, in this order, and no other number."""
    begin = max(page.text.rfind(mark, 0, share.start) for mark in "。\n") + 1
    told = tuple(q.value for q in page.quantities_in(begin, share.end))
    return told == share.bases[0][::-1] and stand_alone(page.text, share.start, len(told) + 1)


def _may_be_meant(share: Share) -> bool:
    """Near what its numbers give; or a growth worked out from the new number, or the wrong way."""
    part, whole = share.bases[0]
    mistaken = ((part, part + whole), (part + whole, whole), (part, abs(whole - part) or whole))
    is_near = may_be_a_slip_in_percent(share.said, share.rounded((part, whole)))
    return is_near or share.said in map(share.rounded, mistaken)


def _beside_their_numbers(page: Page, known: Collection[int]) -> Iterator[Hit]:
    for wrong in wrong_shares(page):
        if wrong.said[-1] in "%％" and wrong.end not in known:
            part, whole = wrong.part.value, wrong.whole.value
            why = f"{plain(part)}÷{plain(whole)}，应为{plain(round(part * ALL / whole, 1))}%"
            yield Hit(wrong.start, wrong.end, {"why": why, "said": wrong.said[:-1]})
    for start, end, part, whole in ill_shared(page):
        if end not in known:
            why = f"{plain(part)}÷{plain(whole)}，应为{plain(round(part * ALL / whole, 1))}%"
            yield Hit(start, end, {"why": why, "said": page.text[start : end - 1]})


def _spent(text: str) -> Iterator[Hit]:
    for match in _ALL_DONE.finditer(text):
        if _OF_SOME.search(text, max(0, match.start() - _REACH), match.start()):
            continue
        says = {"why": "前面说全部都办了，应为100%", "said": match["said"]}
        yield Hit.replacing(*match.span("at"), says, "100%")
    for match in _TURNOUT.finditer(text):
        due = int(match["all"]) * int(match["times"])
        right = (Decimal(match["came"]) * ALL / due).quantize(Decimal("0.1")) if due else ALL
        if abs(right - Decimal(match["said"])) >= 1:
            says = {"why": f"应到{due}人次，是{plain(Decimal(right))}%", "said": match["said"]}
            yield Hit(*match.span("at"), says)
    rates = ((what, told) for what, pattern in _OF_TWO.items() for told in pattern.finditer(text))
    for what, match in (rate for rate in rates if Decimal(rate[1]["all"])):
        right = Decimal(match["part"]) * ALL / Decimal(match["all"])
        if abs(right - Decimal(match["said"])) >= 1:
            right = right.quantize(Decimal("0.1"))
            says = {"why": f"按{what}算是{plain(right)}%", "said": match["said"]}
            yield Hit(*match.span("at"), says)


def _says_its_base(page: Page, share: Share) -> bool:
    """答复率85.7%（到期应答复7件，到期已答复6件）, or only （应答复7件）."""
    if not page.text.startswith(("（", "("), share.end):
        return False
    inside = _BRACKET.match(page.text, share.end)
    end = inside.end() if inside else share.end + _REACH
    wholes = [q.value for q in page.quantities_in(share.end, end) if q.value]
    parts = {*wholes, *(part for part, _ in (*share.bases, *share.candidates))}
    pairs = ((part, whole) for whole in wholes for part in parts if part <= whole)
    return any(share.rounded(pair) == share.said for pair in pairs if pair[0] != pair[1])


def _miscounted(page: Page, share: Share) -> Hit:
    right = plain(share.rounded(share.bases[0]))
    if share.said <= ALL and (share.rate in _OWN_BASE or _is_counted(page, share)):
        says = {"why": f"{share.how()}得{right}%，另有分母的请写明", "said": plain(share.said)}
        return Hit(share.start, share.end, says, level=Level.HINT)
    says = {"why": f"{share.how()}，应为{right}%", "said": plain(share.said)}
    whole = exchanged(page.text, (share.start, share.end), share.said_at, right)
    return Hit(share.start, share.end, says, f"{right}%", replacement=whole)


def _is_counted(page: Page, share: Share) -> bool:
    """Whether the registers give this very rate: then it has a base that the sentence hides."""
    ends = (number for number in page.facts.numbers if share.start < number.end <= share.end)
    last = max(ends, key=lambda number: number.end, default=None)
    rate = stated(page.text, last) if last and last.unit in {"%", "％"} else None
    return bool(last and rate and rate.agrees(Decimal(str(last.value))))


def _counted() -> Page:
    text = "立案45件，办结41件，办结率95.3%。"
    start = text.index("95.3")
    rate = BoundNumber(start, start + 5, "suggestions.conclusion_rate", "办结率", 95.3, "%")
    return Page(text, Facts(numbers=(rate,)))


RULE = Rule(
    code="N104",
    kind="percent_mismatch",
    name="百分比算错",
    level=Level.WARNING,
    message="{why}；文中是{said}%",
    why="百分比人人会重算；算错一个，别的数也没人信了。",
    authority="约定 C7：四舍五入到写出的位数，不为凑足100%而调整；公开实例：392名中15名写作3.38%",
    check=also_in_one_sentence(check),
    bad=(
        "测评结果中，满意占70%，基本满意占25%，不满意占10%。",
        "小组现有代表11名，上半年集中活动3次，参加活动30人次，参加率为81.8%。",
        "立案45件。其中农业16件，占35.6%；交通12件，占26.7%；社会6件，占16.7%。",
        "交办建议112件。工业18件，占16.0%；农业31件，占27.6%；其他63件，占56.2%。",
        "立案建议45件。到年底，办结41件，办结率95.3%。",
        "今年建议291件，比去年增加17件，增长16.2%。",
        "企业由2016年的20家增加到2021年的52家，增长61.5%。",
        "与去年受理的40件相比，今年立案45件，增长11.1%。",
        "全县代表392名，其中35岁以下15名，占3.38%。",
        "受理建议63件，办结61件，办结率106.8%。",
        "办结38件，占建议总数40件的90%。",
        "选民总数12000人，参加投票11400人，参选率96%。",
        "组织12名代表述职，占58名代表的25%。",
        "代表满意率102%。",
        "共调解纠纷20起，其中鱼塘11起、桑园6起、菜地3起。鱼塘纠纷占65%。",
        "9个渡口配齐了救生衣，占80%；其余3个渡口正在配。",
        "提出建议25件，全部答复，答复率98%。",
        "活动经费预算6万元，实际支出4.5万元，执行率为85%。",
        "60名代表中，有45名参加了述职，占比70%。",
        "去年接待选民200人次，今年接待260人次，同比增长25%。",
        "收入完成1360万元，为预算1300万元的114.6%。",
        "排查纠纷40起，经过调解，达成协议36起，调解成功率为95%。",
        "收回评议表20张，满意14张，基本满意4张，不满意2张，满意和基本满意率为95%。",
        "全村200户，参加合作医疗190户，参合率96%。",
        _counted(),
    ),
    good=(
        "13件建议中，A类8件、B类3件、C类2件，分别占61.5%、23.1%和15.4%。",
        "测评结果中，满意占70%，基本满意占25%，不满意占5%。",
        "问题清单28条，已整改26条，整改率92.9%。",
        "今年建议291件，比去年增加17件，增长6.2%。",
        "今年立案46件，比去年的40件增长15%。",
        "选出县代表211名，其中妇女52名、占24.6%。",
        "活动经费预算6万元，实际支出4.5万元，执行率为75%。",
        "满意率达95%以上，回访率不低于50%。",
        "共调解纠纷20起，其中鱼塘11起、桑园6起、菜地3起。鱼塘纠纷占55%。",
        "9个渡口配齐了救生衣，占75%；其余3个渡口正在配。",
        "办结率100%，满意率98.9%。",
        "全镇共有代表49名，有46名参加过小组活动，占93.9%。",
        "收到建议14件，已答复6件，答复率85.7%（到期应答复7件，到期已答复6件）。",
        "收到建议24件，已答复17件，答复率89.5%（应答复19件）。",
        "收到建议0件，办结0件，办结率0%；去年0件，今年比去年的0件增长12%。",
        "建议办成率由52%提高到71.5%。",
        "收入完成1360万元，为预算1300万元的104.6%。",
        "收回评议表20张，满意14张，基本满意4张，不满意2张，满意和基本满意率为90%。",
        "发放满意度测评表112份，收回109份，满意101份，满意率92.7%。",
        "表示满意和基本满意的11件，不满意的1件，满意率91.7%。",
        "支出安排3230万元，比去年的3050万元增加180万元，增长5.9%。",
        "站所由过去的14个减至目前的9个，人员减少了15%。",
        "全年销售1200万元，占23户合作社总收入的60%。",
        "收入完成预算的102.3%，占年初预算的102.3%，产值增长150%。",
        "参选率97.3%，比上届提高2.1个百分点。",
        "49件建议全部办结。代表表示满意的47件、基本满意的2件，满意和基本满意率100%。",
    ),
)
