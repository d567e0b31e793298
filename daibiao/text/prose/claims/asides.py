"""Remove words that do not restrict a count: manner, purpose, follow-up and examples."""

from __future__ import annotations

import re
from collections.abc import Sequence

from daibiao.text.prose.lexicon.vocabulary import Role, Word

# 围绕饮水安全开展活动3次: what it was for narrows nothing
_PURPOSE_MARKERS = frozenset({"围绕", "聚焦", "紧扣", "紧紧围绕"})
ACTION_VERBS = frozenset(
    {
        "开展",
        "组织",
        "举办",
        "进行",
        "组织开展",
        "召开",
        "听取",
        "收集",
        "集中",
        "研究",
        "审议",
        "讨论",
        "制定",
        "制订",
        "提出",
    }
)
_MANNER_MARKERS = frozenset(
    {
        *"按因凭靠用以",
        "按照",
        "因为",
        "由于",
        "凭着",
        "靠着",
        "顶着",
        "冒着",
        "踏着",
        "迎着",
        "趁着",
    }
)
_PREPOSITIONS = frozenset({*"就对在把将", "通过", "利用", "采取", "依托", "结合", "针对", "邀请"})
_MAX_TIME_EXAMPLE_WORDS = 3
_CAUSES = frozenset({"引发", "引起", "造成", "产生", "导致", "发生", "形成"})  # a kind of its own
_NEGATION = re.compile("[未没][^，]?$")  # 因故未参加
_EVENTS = frozenset({"培训", "活动", "视察", "调研", "执法检查", "查摆", "走访", "座谈", "征求"})
COURSE_KINDS = frozenset({"实用技术", "法律法规", "惠农政策", "代表之家制度", "党建"})
# 走访慰问、座谈等活动46次 are all there were
_ACTIVITY_KINDS = frozenset(
    {"代表", "走访慰问", "座谈", "志愿服务", "政策宣传", "纠纷排查", "学习"}
)
_ACTIVITY_KINDS |= {"小组", "镇代表", "培训", "视察", "调研"}
# 对政府工作的监督由程序性向实质性转变
_CHANGE_PREDICATE = re.compile(
    "的[^，。；]+(?:转[变化型向]|延伸|拓展|提高|提升|增强|加强|深化|[更越]来?越?[^，。；的]{1,3})$"
)
_EXAMPLES = frozenset({"等", "等重点"})
_ABOUT = "有关"
_UNSETTLED = frozenset(
    {
        "正在办理",
        "正在整改",
        "正在调解",
        "调解不成",
        "不满意",
        "逾期",
        "不予立案",
        "未交办",
        "不属受理",
    }
    | {"缺席", "请假", "未编组", "上报县级", "转介", "列入计划", "正在解决"}
)
_FOLLOW_UP_OPENERS = (*"已均都也正将", "继续", "全部", "一律", "逐", "予以", "及时", "分别", "依法")
# 政府工作报告等决议6项: whatever stands before 等 is one of them
_UMBRELLA_NOUNS = frozenset({"决议", "学习资料", "议题", "专项工作报告", "民生实事", "帮扶措施"})
_UMBRELLA_NOUNS |= {"志愿服务", "政策宣传"}
_PLACES = frozenset({"政府", "行政村", "专业技术人员"})


def is_statement(text: str, words: Sequence[Word]) -> bool:
    """Return whether the clause is a full statement: 代表们把板凳搬到院坝里, 对…的监督更实."""
    has_object_marker = any(text[word.start : word.end] == "把" for word in words)
    return has_object_marker or bool(_CHANGE_PREDICATE.search(text, words[0].start, words[-1].end))


def without_manner(text: str, words: list[Word]) -> list[Word]:
    """Drop unknown words of manner or cause: 按居住地编入小组 restricts nothing."""
    remaining: list[Word] = []
    is_manner = False
    for number, word in enumerate(words):
        if text[word.start : word.end] in _MANNER_MARKERS:
            is_manner = not any(text[w.start : w.end] in _CAUSES for w in words[number:])
        elif word.role not in {Role.UNKNOWN, Role.IDLE}:
            is_manner = False
        if not (is_manner and word.role is Role.UNKNOWN) or _NEGATION.search(word.meaning):
            remaining.append(word)
    return remaining


def without_follow_up(text: str, before: Sequence[Word], after: list[Word]) -> list[Word]:
    """Drop the words after a number that say what happens next: 未办完的46条继续挂账督办."""
    acts = [word.meaning for word in before if word.role is Role.ACT]
    if not (
        acts and acts[-1] in _UNSETTLED and text[before[-1].start : before[-1].end][-1] == "的"
    ):
        return after
    head = next((n for n, word in enumerate(after) if word.role is not Role.THING), len(after))
    return (
        after[:head]
        if after[head:] and text.startswith(_FOLLOW_UP_OPENERS, after[head].start)
        else after
    )


def without_purpose(text: str, words: list[Word], *, keeps_names: bool = False) -> list[Word]:
    begins = next(
        (n for n, word in enumerate(words) if text[word.start : word.end] in _PURPOSE_MARKERS), None
    )
    if begins is None:
        return words
    doing = (
        n
        for n, w in enumerate(words)
        if n > begins and (text[w.start : w.end] in ACTION_VERBS or w.meaning in _EVENTS)
    )
    ends = next(doing, len(words))
    purpose = words[begins:ends]
    event = next((word.meaning for word in words[ends:] if word.role is Role.THING), "")
    if event == "培训" and (kinds := _kinds_of_course(text, purpose)):
        return words[:begins] + kinds + words[ends:]
    # 围绕产业发展、村集体经济等课题: of several things some are named, all are examples
    items: list[list[Word]] = [[]]
    for word in purpose:
        items = [*items, []] if word.role is Role.LIST else [*items[:-1], [*items[-1], word]]
    are_named = all(any(word.role is Role.NAME for word in item) for item in items)
    is_named = keeps_names and (len(items) == 1 or are_named)
    is_named &= not any(text[word.start : word.end] in _EXAMPLES for word in purpose)
    names = [word for word in purpose if is_named and word.role is Role.NAME]
    return words[:begins] + names + words[ends:]


def _kinds_of_course(text: str, purpose: list[Word]) -> list[Word]:
    """Return the kind that a course is of: 围绕果树修剪、肉牛育肥等实用技术开课8场."""
    markers = [n for n, word in enumerate(purpose) if text[word.start : word.end] in _EXAMPLES]
    after = purpose[markers[-1] :] if markers else purpose
    kinds = [word for word in after if word.meaning in COURSE_KINDS or word.role is Role.LIST]
    return kinds if any(word.role is not Role.LIST for word in kinds) else []


def without_examples(text: str, words: list[Word]) -> list[Word]:
    """Return the words without examples before 等: 果树管理、肉牛养殖等实用技术培训."""
    at = next((n for n, word in enumerate(words) if text[word.start : word.end] in _EXAMPLES), -1)
    items: list[list[Word]] = [[]]
    for word in words[: max(at, 0)]:
        items[-1].append(word)
        if word.role is Role.LIST:
            items.append([])
    first, *others = items
    if context := _leading_times_and_names(text, first):
        return context + without_examples(text, [word for word in words if word not in context])
    following = next((w.meaning for w in words[max(at, 0) :] if w.role is not Role.IDLE), "")
    if (
        following == "活动"
        and {w.meaning for w in words[:at] if w.role is Role.THING} <= _ACTIVITY_KINDS
    ):
        return [w for w in words[:at] if w.role in {Role.NAME, Role.WHEN}] + words[at:]
    if at > 0 and following in _UMBRELLA_NOUNS:
        return [*_before_examples(first), *words[at:]]
    # The examples begin behind 有关, so the unknown verb of 解答有关医保、养老等问题 is none.
    begins = next((n for n, w in enumerate(first) if text[w.start : w.end] == _ABOUT), 0)
    remaining = [word for n, word in enumerate(first) if n < begins or not _is_example(word)]
    remaining += [word for item in others if not any(map(_is_example, item)) for word in item]
    return remaining + words[max(at, 0) :]


def _leading_times_and_names(text: str, words: Sequence[Word]) -> list[Word]:
    """Return times and names before the verb: 3月举办果树、养殖等培训, 柳湾村通过走访等渠道."""
    verbs = (
        n
        for n, word in enumerate(words)
        if word.role is Role.ACT
        or text[word.start : word.end] in ACTION_VERBS | _MANNER_MARKERS | _PREPOSITIONS
    )
    # 11月的恳谈会邀请企业主、居民等: a time that goes on is no example
    leads = int(len(words) > _MAX_TIME_EXAMPLE_WORDS and words[0].role is Role.WHEN)
    return [word for word in words[: next(verbs, leads)] if word.role in {Role.WHEN, Role.NAME}]


def _is_example(word: Word) -> bool:
    return word.role in {Role.UNKNOWN, Role.BODY, Role.NAME, Role.WHEN} or word.meaning in _PLACES


def _before_examples(words: Sequence[Word]) -> list[Word]:
    """Return the words up to the last verb, and those behind it that name nothing:
    大会通过了政府报告.
    """
    verb = max((n for n, word in enumerate(words) if word.role is Role.ACT), default=len(words))
    return [
        word
        for n, word in enumerate(words)
        if not _is_example(word) and (n <= verb or word.role is not Role.THING)
    ]
