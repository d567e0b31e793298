"""Detect numbers that a sentence gives for a subset, where the figure counts the whole town."""

from __future__ import annotations

import re

from daibiao.figures.comparisons import AGAINST
from daibiao.prose.lexicon.vocabulary import KNOWN, THINGS
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.renewing.matching.objections import UNKNOWN_WORDS
from daibiao.reports.renewing.matching.reasons import Evidence, Reason
from daibiao.reports.renewing.matching.result import Binding

APPRAISALS = "appraisals."
DEPUTIES = "deputies."
# 对镇派出所开展评议; 对站所工作进行评议 means them all
_STATION = re.compile(
    r"(?:对|给|评议了?|测评了?)(?![^，。；]{0,8}(?:站所|单位|部门|两个|个))"
    r"[^，。；、：\d]{1,10}(?:所|站|院|校|小学|中学|办|中心|庭)(?![所站等、和及])"
    r"|^[^，。；、：\d]{2,8}(?:[所站院办]|中心)[^。；\d]*得了?$"
)
# 邀请县人大代表5名参加座谈
_INVITED = re.compile("(?:邀请|特邀|抽调|抽取|选派|派出|随机)[^，。；]*$")
# 有2名代表因迁出本乡，资格终止
_ROLLS = ("deputies.persons", "deputies.township")
_FOR_A_REASON = re.compile("[^，。；]{0,6}代表(?:因|由于)")
_OF_THE_COUNTY = re.compile(r"[，、；][市县区](?:级|人大)?代表(?:述职)?\d")
# 组织12名镇人大代表和3名县人大代表述职
_ORGANISED = re.compile("(?:组织|安排)了?(?:[^，。；全辖补]*[和及、])?$")
# 有12条转化成了代表建议
RECEIVED = "suggestions.received"
_CONVERTED = re.compile("[^，。；\\d]{0,4}(?:转|变|上升|升级|整理)")
# 去年群众提的312条意见，到现在还有37条没有办完
_LAST_YEARS = re.compile(
    r"(?:去年|上年)[^。；，\d比]{1,10}(\d+)([条件起])(?![^。；]*(?:今年|本年|全年))"
)
# 新建一个代表之家约需1.5万元
_COSTS = re.compile(r"[^，。；\d]{0,10}(?:约需|需要?花?|得花|要花|大约要)[^，。；\d]{0,4}\d")
# 有一位老代表，一年跑了48户次
_SOMEBODY = re.compile(
    "(?:^|[，。；]|有)(?:一|某|那么一)?(?:位|名)[^，。；\\d镇]{0,5}(?:代表|村民|群众|乡亲|选民|组长)(?![之家建议])"
)
# 表彰代表6名，他们联系群众48户
_THEY = re.compile(r"(?:^|[，。；])(?:他|她)们?(?:(?!全[镇乡]|主席团|[镇乡]人大|政府)[^。；])*$")
# 走访慰问困难群众45户、老党员12名
_VISITED = re.compile("(?:慰问|看望|探望|走访|帮扶|资助|救助|关爱|关心)(?!的代表)[^。；]*$")
# 上滩村“小院议事”每月两次，收集意见36条
_MATTER_PREFIXES = ("opinions.", "reception.", "suggestions.", "disputes.")
_BY_ITS_NAME = re.compile(
    r"(?:^|[，。；：]|村的?|依托|通过|利用|借助|推行|搭建|打造)“(?P<name>[^”，。\d]{2,12})”"
    r"(?!的?(?:标准|要求|制度|模式|做法|办法|理念|精神|原则|方针|思路|工作法|活动为))[^。；]*$"
)
# 听取计划执行情况、财政预算执行情况2个专项报告: one of them alone has a name
_MATTER = "@topic="
_SEVERAL = re.compile("、[^，。；、\\d]*$")
# 收集意见最多的三个村是…
_NOT_PLACES = ("opinions.", "suggestions.", "findings.", "special_reports.")
_PLACES = re.compile("(?:行政)?(?:村|社区|代表之家|代表小组|小组|单位|部门|站所)")
# 调解纠纷104起，成功79起
_OF_THEM_DONE = re.compile(r"[，、；]?(?:其中)?(?:调解|调处|化解)?成功[^率，。；]{0,4}\d")
_ALL = re.compile("全镇|全乡|合计|总共")
_MAX_LOOKAHEAD = 8
# 全镇代表共化解纠纷26起
SETTLED = "disputes.settled"
_BY_DEPUTIES = re.compile(
    r"代表们?[^，。；\d]{0,6}(?:化解|调解|调处|调成|劝开|劝和|说和|平息|谈成)[^，。；\d]*$"
)
# 代表建议中有3件很管用
_SOME_OF = re.compile("[中里]，?[就还已仅只也]?有$")
_TOPICS = "opinions.category."
_WHOLES = (
    *("opinions.received", "suggestions.received", "disputes.found"),
    *("homes.built", "deputies.persons", "deputies.township", "households.linked", "plan.items"),
    *("livelihood.chosen", "assistance.measures", "assistance.plans", "boards.up", "groups.count"),
)
# 8次会议中，有3次是为筹备人代会召开的
_MEETING_CODES = ("sessions.held", "presidium.meetings")
_OF_THE_POOR = re.compile(r"(?:脱贫|监测|低保|困难|贫困|五保)户\d+[多余]?户，其中有?$")
# 从排查情况看，山林纠纷最多，有24起
_AS_FOUND = re.compile("从(?:排查|摸排)(?:(?!化解|调[解处成]|解决|成功).)*")
_MEASURED = ("元", "%", "‰", "百分点")


def subset_objection(binding: Binding, before: str, rest: str) -> Evidence | None:
    """Return an objection if the number is not the whole town's, otherwise None.

    `before` is the sentence up to the number, `rest` what follows.
    """
    figure, slot = binding.figure or "", binding.slot
    near = before + slot.text + rest[:_MAX_LOOKAHEAD]
    reasons = (
        (
            Evidence(Reason.NARROWED_EARLIER, "前面说的是一个站所，台账里没有这个名称"),
            figure.startswith(APPRAISALS) and "@" not in figure and _STATION.search(before),
        ),
        (
            Evidence(Reason.DIFFERENT_MEASURE, "数的是请来的几位，不是全镇的代表"),
            figure.startswith(DEPUTIES) and (_INVITED.search(before) or _ORGANISED.search(before)),
        ),
        (
            Evidence(Reason.DIFFERENT_MEASURE, "数的是走访慰问的人，不是代表"),
            figure.startswith(DEPUTIES)
            and "代表" not in (binding.claim.content if binding.claim else "")
            and _VISITED.search(before),
        ),
        (
            Evidence(Reason.DIFFERENT_MEASURE, "数的是其中几位，不是全镇的代表"),
            figure in _ROLLS and _FOR_A_REASON.match(rest),
        ),
        (
            Evidence(Reason.DIFFERENT_MEASURE, "镇代表和县代表分开写了，台账里是合在一起数的"),
            figure == "deputy_reports.deputies" and _OF_THE_COUNTY.match(rest),
        ),
        (
            Evidence(Reason.DIFFERENT_MEASURE, "数的是看过的事，不是去了几次"),
            figure.startswith("inspections.") and before.endswith("其中"),
        ),
        (
            Evidence(Reason.DIFFERENT_MEASURE, "说的是意见转成的建议"),
            figure == RECEIVED and _CONVERTED.match(rest),
        ),
        (
            Evidence(Reason.AMBIGUOUS, "没有说清是代表参与的，还是全镇的"),
            figure == SETTLED and _BY_DEPUTIES.search(before),
        ),
        (Evidence(Reason.DIFFERENT_MEASURE, "说的是要花多少，不是做了多少"), _COSTS.match(rest)),
        (
            Evidence(Reason.PART_ONLY, "说的是其中一位（一个），没有说清是谁"),
            _SOMEBODY.search(near) and not _ALL.search(before),
        ),
        (
            Evidence(Reason.DIFFERENT_MEASURE, "数的是几个地方或单位"),
            figure.startswith(_NOT_PLACES) and slot.unit in {"个", "家"} and _PLACES.match(rest),
        ),
        (
            Evidence(Reason.AMBIGUOUS, "没有说清是调解了多少，还是调成了多少"),
            figure == SETTLED and _OF_THEM_DONE.match(rest),
        ),
        (
            Evidence(Reason.AMBIGUOUS, "说了几件事，没有说清是哪一件的"),
            _MATTER in figure and _SEVERAL.search(before),
        ),
        (
            Evidence(
                Reason.NARROWED_EARLIER, "前面说的是一项有自己名称的工作，这个数可能只是那项工作的"
            ),
            figure.startswith(_MATTER_PREFIXES) and _has_its_own_name(before),
        ),
        (
            Evidence(Reason.PART_ONLY, "说的是前面那几位，不是全镇的"),
            _THEY.search(before) and "@" not in figure,
        ),
        (
            Evidence(Reason.NARROWED_EARLIER, "前面说的是去年的，这个数可能只是那一部分的"),
            _is_of_last_years(slot, before),
        ),
        (
            Evidence(Reason.DIFFERENT_MEASURE, "数的是前面那些里的几个"),
            figure in _MEETING_CODES and _SOME_OF.search(before),
        ),
        (
            Evidence(Reason.NARROWED_EARLIER, "前面说的是脱贫户等一部分农户"),
            figure == "households.linked" and _OF_THE_POOR.search(before),
        ),
        (
            Evidence(Reason.AMBIGUOUS, "没有说清是排查出的，还是化解了的"),
            figure.startswith(SETTLED) and _AS_FOUND.fullmatch(before),
        ),
        (
            Evidence(Reason.PART_ONLY, "只是一部分，没有说清是哪一部分"),
            figure in _WHOLES and _is_bare(binding) and _SOME_OF.search(before),
        ),
        (UNKNOWN_WORDS, _ignored_words(binding)),
        (
            Evidence(Reason.AVERAGE, "是平均数，不是合计数"),
            _is_fractional_count(slot) and AGAINST not in figure,
        ),
    )
    return next((objection for objection, applies in reasons if applies), None)


def _is_bare(binding: Binding) -> bool:
    """Whether it was matched to a total only because it has no verb."""
    claim, base = binding.claim, (binding.figure or "").partition("@")[0]
    is_whole = base in _WHOLES or base.startswith(_TOPICS)
    return claim is not None and claim.meanings <= THINGS and is_whole


def _ignored_words(binding: Binding) -> tuple[str, ...]:
    """Return the ignored words of a bare total: 回应群众意见30条 are not all those received."""
    return binding.claim.skipped_verbs if binding.claim and _is_bare(binding) else ()


def _has_its_own_name(before: str) -> bool:
    match = _BY_ITS_NAME.search(before)
    is_own = match is not None and match["name"] not in KNOWN
    return is_own and not _ALL.search(before, match.end("name") if match else 0)


def _is_of_last_years(slot: Slot, before: str) -> bool:
    match = _LAST_YEARS.search(before)
    of_it = int(match[1]) if match and match[2] == slot.unit else 0
    return isinstance(slot.value, int) and slot.value < of_it


def _is_fractional_count(slot: Slot) -> bool:
    """Whether the number is an average: nobody is visited 0.6 times."""
    is_count = not slot.unit.endswith(_MEASURED) and not slot.unit.startswith(("万", "亿"))
    return is_count and isinstance(slot.value, float) and not slot.value.is_integer()
