"""Counts that announce a list: 以下四个方面, 三项制度（甲、乙、丙）, 有六项：."""

import re

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.prose.quantities.candidate import Candidate
from daibiao.text.prose.quantities.notation import Writing

POINTING_BACK = ("这", "上述", "前述", "以上")
_LIST_CUE = lazy_re(r"(?:以下|下列|如下|下述|下面|上述|这)$")
# the words of slogans and plans: 三个转变, 五个重点, 四个意识
_SLOGAN_NOUNS = lazy_re(
    r"(?:方面|环节|重点(?!项目|工程|件|建议|企业|单位)|转变|到位|结合|确保|坚持|强化|关键|原则|统一"
    r"|提升|突破|注重|抓手|层面|维度|特点|亮点|不足|误区|关系|优势|目标|定位|导向|同步|起来|严格|必须"
    r"|意识|自信|确立|维护|服从|全面|不|百分之百|务必|革命|从|更|新|进一步|文明)"
)
_ITEMS = lazy_re(
    r"(?:重点|主要|具体|中心|核心)?"
    r"(?:工作|任务|意见|要求|希望|措施|建议|问题|体会|打算|举措|议程|要点|想法|制度|机制)"
)
_LIST_VERBS = lazy_re(
    r"(?:做好|抓好|抓实|抓牢|突出|围绕|落实好|继续|强化|着力|重点|把握|讲|谈|(?<!所)提|注意|处理好|干好"
    r"|做到|紧扣|完成好|实现|等)$"
)
_FIRST_ITEM = lazy_re(r"\s*(?:一[是要、]|其一|首先|第一|[（(]一[）)]|1[、.．）)]|①|⑴|[—-]{2})")
_OPENING = lazy_re(r"([^，。；：:（(\d\n]{0,14})([：:（(])")
_COLLECTING_VERB = lazy_re(r"(?:提出|收集|查摆|梳理|归纳|反映|整改|征求|反馈|形成|汇总)(?:了|出)?$")
_COVERS = ("涉及", "涵盖", "覆盖", "分为", "等")
_BOUNDARY = lazy_re(r"[，。；：！？,;:\s\d]")
_TWO_DIGITS = 2
_AND = lazy_re("、|和|及|与")
_COLLECTED_NOUN = lazy_re("的?(?:问题|意见|建议)")


def counts_the_list_before(candidate: Candidate) -> bool:
    """Return whether the number only counts the list before it: 上滩村、杏墩村两个代表之家."""
    if (
        not candidate.is_numeral
        or candidate.measure not in {"个", "家", "类"}
        or candidate.at_clause_end
    ):
        return False
    items = _AND.split(_BOUNDARY.split(candidate.before)[-1])
    return len(items) > 1 and len(items) == to_number(candidate.number) and all(items)


def is_blank_for_a_repeat(candidate: Candidate) -> bool:
    """Return whether a blank asks for the number of things that were counted before: 这XX件."""
    return candidate.writing is Writing.MARK and candidate.before.endswith(POINTING_BACK)


def announces_a_list(candidate: Candidate) -> bool:
    """Return whether the number only says how many items the text goes on to list."""
    if candidate.measure.endswith("方面"):
        is_counted = candidate.writing is Writing.MARK and candidate.before.endswith(_COVERS)
        if is_counted or re.match(r"\d", candidate.after):
            return False
        return not (
            _COLLECTING_VERB.search(candidate.before) and _COLLECTED_NOUN.match(candidate.after)
        )
    if not candidate.measure.startswith(tuple("个项条本种类件")):
        return False
    if candidate.measure == "个" and _SLOGAN_NOUNS.match(candidate.after):
        return True
    if candidate.measure == "件" and re.match("事(?![项业故件])", candidate.after):
        return candidate.is_numeral or len(candidate.number) < _TWO_DIGITS  # nobody lists 19件事
    is_cued = _LIST_CUE.search(candidate.before) and not is_blank_for_a_repeat(candidate)
    return bool(is_cued) or _list_follows(candidate)


def _list_follows(candidate: Candidate) -> bool:
    noun, opening, rest = _split_at_opening(candidate.after)
    if opening == "：":
        return _items_follow(candidate, noun, rest)
    if opening == "（" and candidate.writing is not Writing.MARK:
        announced = candidate.is_numeral or _ITEMS.match(candidate.after)
        return bool(announced) and _is_listing(re.split("[）)]", rest)[0])
    return candidate.is_numeral and bool(
        _LIST_VERBS.search(candidate.before) and _ITEMS.match(candidate.after)
    )


def _items_follow(candidate: Candidate, noun: str, rest: str) -> bool:
    if _FIRST_ITEM.match(rest):
        return bool(noun) or candidate.is_numeral
    ends_here = not rest.partition("\n")[0].strip()
    return candidate.is_numeral and (
        ends_here or _matches_item_count(candidate, re.split("[。；]", rest)[0])
    )


def _split_at_opening(after: str) -> tuple[str, str, str]:
    match = _OPENING.match(after)
    if not match:
        return "", "", ""
    return match[1], "：" if match[2] in "：:" else "（", after[match.end() :]


def _matches_item_count(candidate: Candidate, listing: str) -> bool:
    return not re.search(r"\d", listing) and listing.count("、") + 1 == to_number(candidate.number)


def _is_listing(text: str) -> bool:
    return bool(re.search("[、，,]", text)) and not re.search(r"\d", text)
