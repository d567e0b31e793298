"""Reject numbers that are not quantities: ordinals, codes, names, sayings and clock times."""

import re
from collections.abc import Callable

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import NUMERAL
from daibiao.text.prose.quantities.candidate import Candidate
from daibiao.text.prose.quantities.list_counts import (
    announces_a_list,
    counts_the_list_before,
    is_blank_for_a_repeat,
)
from daibiao.text.prose.quantities.measures import NOT_AFTER_A_MARK, is_another_word
from daibiao.text.prose.quantities.notation import Writing
from daibiao.text.prose.quantities.numerals import (
    follows_verb,
    is_adverbial_frequency,
    is_indefinite,
)

_GLUED = lazy_re(r"[0-9０-９A-Za-z.+/@¥￥$#&]$|(?<!\d)[0-9]-$")
_FAMOUS = lazy_re(
    r"八项规定|六项纪律|三个代表(?!之家|小组|联络|团|工作|活动)|四个全面|四项基本原则|两个文明|四套班子|三个百分之百"
)
# 一个项目、一个小组、一抓到底 describes a way of working.
_ONE = "一[个名位套](?:项目|问题|建议|小组|专班|领导|班子|方案|台账|清单)"
_ONE_NEXT = lazy_re(f"(?:项目|问题|建议)[、，]?{_ONE}")
_ONE_BEFORE = lazy_re(f"一[个件项条](?:项目|问题|建议)(?:、{_ONE})*、?$")
_REPEATED = frozenset("一三两五十千百万")
_QUOTE_PAIRS = (("“", "”"), ("《", "》"), ("〈", "〉"), ("「", "」"), ("‘", "’"))
_MAX_NAME_LENGTH = 14
_CLOSES = lazy_re("[”》〉」’]")

_NUM = rf"[0-9０-９{NUMERAL}xX\u00d7]"
_ORDINAL = lazy_re(rf"(?:第|其)(?:{_NUM}+[、，至到和]第?)*(?:{_NUM}+[条项次款]?[、，至到和])*\s?$")
_REFERENCE_PREFIX = lazy_re(
    r"(?:(?<![目当会此年])前|(?:^|[，。；、：:为将对])以[上下]|上述|下列|每|这|那|逐)$"
)
_DETERMINER = lazy_re(
    r"(?:[同某每逐各这那哪另首头任再半整全唯统]|(?<![线网会余剩留])[上下]|(?<!先)后|(?<![目当会此])前)$"
)
_SESSION = lazy_re(
    r"(?:会议|全会|全体|人代会|党代会|全委会|主席团会议|常委会会议|代表大会|人民代表大会)"
)
_TERM = lazy_re(r"(?:届|人大|代表大会|全委会?|中央)(?:第?[一二三四五六七八九十0-9、]+次、)*$")
# 三次、四次会议; 三次会议和四次会议
_FIRST_OF_TWO = lazy_re("[、和与及]第?[一二三四五六七八九十]{1,3}次会议")
_SECOND_OF_TWO = lazy_re("(?:届|人大)第?[一二三四五六七八九十]{1,3}次(?:会议)?[、和与及]$")
_NAMED_PHASE = lazy_re(r"(?:工程|项目|建设|改造)")

_EVERY = lazy_re(
    r"每[一1]?[名位个][^，。；]{0,6}(?:代表|委员)[^。；]*(?:不少于|不低于|不得[少低]于)$"
)
_FEWER = lazy_re(r"(?:少于|不足|低于|不满|未满|缺席|超过|多于|高于)$")
_DEADLINE = lazy_re(r"^[ ]?(?:以|之)?(?:内|后|前)(?![后来往])")
_JOINT = lazy_re(r"^[^，。；\n]{0,8}(?:联名|附议|联署|签名)")
_PAYWALL = lazy_re(
    r"付费|登录后|会员[专免下价优]|下载|VIP|vip|范文|每日更新|更多[资材]料|开通(?:会员|VIP|vip|下载)|关注公众号"
)


# Numbers inside fixed expressions: codes, names in quotes, sayings, clock times.


def starts_another_word(candidate: Candidate) -> bool:
    """Return whether the measure word is the start of another word: XX个体户, 三条例."""
    digits = candidate.writing is Writing.ARABIC
    is_bare_mark = candidate.writing is Writing.MARK and not candidate.is_rounded
    named = is_bare_mark and candidate.measure in NOT_AFTER_A_MARK
    return named or is_another_word(candidate.measure, candidate.after[:3], digits=digits)


def is_in_code(candidate: Candidate) -> bool:
    """Return whether the number is part of a code, a price or a longer number."""
    return bool(_GLUED.search(candidate.before[-3:]))


def is_non_score_fen(candidate: Candidate) -> bool:
    """Return whether 分 means something other than points: 十分重要, 三分之二, 九时三十分."""
    if not candidate.measure.startswith("分"):
        return False
    if candidate.before.endswith(("时", "点", ":")):
        return True
    scored = candidate.before.endswith(tuple("得扣加计达高低满共"))
    return candidate.is_numeral and not scored


def is_in_idiom(candidate: Candidate) -> bool:
    """Return whether the numeral belongs to an idiom: 一件件, 一事一议, 千家万户."""
    if not candidate.is_numeral:
        return False
    if candidate.measure == "字" and candidate.before.endswith("”"):
        return True  # 突出“规范”二字
    if candidate.after.startswith(("一", "百分之")) or candidate.after.startswith(
        candidate.measure
    ):
        return True
    if candidate.number == "一" and (
        _ONE_NEXT.match(candidate.after) or _ONE_BEFORE.search(candidate.before)
    ):
        return True
    parallel = re.match("[一两三五千万百]([\u4e00-\u9fff])", candidate.after)
    return bool(parallel and candidate.number in _REPEATED and parallel[1] not in "名人次位")


def is_in_slogan(candidate: Candidate) -> bool:
    """Return whether the number belongs to a name that everybody knows: 八项规定, 三个代表."""
    return candidate.is_numeral and bool(
        _FAMOUS.match(candidate.number + candidate.measure + candidate.after[:4])
    )


def is_in_quoted_name(candidate: Candidate) -> bool:
    """Return whether the number stands in a quoted name: “十有”, “5个一”, 《三项规定》."""
    if not _CLOSES.search(candidate.after[: _MAX_NAME_LENGTH + 1]):
        return False
    for opening, closing in _QUOTE_PAIRS:
        inside = candidate.before.rfind(opening)
        if inside > candidate.before.rfind(closing):
            reach = candidate.after.find(closing)
            near = 0 <= reach <= _MAX_NAME_LENGTH >= len(candidate.before) - inside
            return near and (candidate.writing is not Writing.MARK or opening == "《")
    return False


# Ordinals: 第三次, 前3名, 十九届三次会议, 二期工程.


def is_ordinal(candidate: Candidate) -> bool:
    """Return whether the number gives a place in an order: 第三次, 前3名, 同一个."""
    if _ORDINAL.search(candidate.before[-24:]):
        return True
    if is_blank_for_a_repeat(candidate):
        return False
    if _REFERENCE_PREFIX.search(candidate.before[-3:]):
        return not candidate.measure.endswith(("元", "%", "％"))
    if candidate.measure == "天" and candidate.before.endswith("前"):
        return True
    return candidate.is_numeral and bool(_DETERMINER.search(candidate.before[-2:]))


def is_session_number(candidate: Candidate) -> bool:
    """Return whether the number names a session: 十九届三次会议; 召开三次会议 is a quantity."""
    if not candidate.measure.startswith("次"):
        return False
    if _TERM.search(candidate.before[-20:]) or _SECOND_OF_TWO.search(candidate.before[-20:]):
        is_named = _SESSION.match(candidate.after) or _FIRST_OF_TWO.match(candidate.after)
        return bool(is_named) or candidate.before.endswith("届")
    named = bool(_SESSION.match(candidate.after)) and candidate.writing is not Writing.ARABIC
    is_counted = candidate.before.endswith(("召开的", "举行的")) and candidate.after.startswith(
        "主席团"
    )
    return named and not (is_counted or follows_verb(candidate))


def is_phase_number(candidate: Candidate) -> bool:
    """Return whether the number names a phase: 二期工程."""
    return (
        candidate.is_numeral
        and candidate.measure == "期"
        and bool(_NAMED_PHASE.match(candidate.after))
    )


# Reasons to reject a candidate as a quantity slot; the first that applies is reported.


def is_threshold(candidate: Candidate) -> bool:
    """Return whether the number is a limit: 每名代表不少于3次, 10人以上联名, 15天内."""
    if candidate.measure == "天" and _DEADLINE.match(candidate.after):
        return True
    if _EVERY.search(candidate.sentence_before) and not candidate.measure.endswith("元"):
        return True
    if _FEWER.search(candidate.before) and re.match(r"(?:以上)?的", candidate.after):
        return True
    if candidate.at_least and (_JOINT.match(candidate.after) or candidate.measure == "岁"):
        return True
    return candidate.measure == "岁" and candidate.after.startswith(("以下", "的"))


def is_in_paywall(candidate: Candidate) -> bool:
    """Return whether the number belongs to an advertisement: 剩余60%, 会员专享 ¥5.00."""
    if not (_PAYWALL.search(candidate.before) or _PAYWALL.search(candidate.after)):
        return False
    before = re.split(r"[）)】，]", candidate.sentence_before)[-1][-24:]
    after = re.split(r"[，。；（(【】\n]", candidate.after)[0][:16]
    return bool(_PAYWALL.search(before) or _PAYWALL.search(after))


REASONS: tuple[tuple[str, Callable[[Candidate], bool]], ...] = (
    ("another_word", starts_another_word),
    ("ordinal", is_ordinal),
    ("code", is_in_code),
    ("session", is_session_number),
    ("heading_count", announces_a_list),
    ("list_count", counts_the_list_before),
    ("slogan", is_in_quoted_name),
    ("slogan", is_in_slogan),
    ("idiom", is_in_idiom),
    ("time", is_non_score_fen),
    ("rule_threshold", is_threshold),
    ("ordinal", is_phase_number),
    ("paywall", is_in_paywall),
    ("occurrence", is_adverbial_frequency),
    ("indefinite", is_indefinite),
)


def rejection_reason(candidate: Candidate) -> str | None:
    """Return why the candidate is not a quantity slot, or None if it is one."""
    for name, applies in REASONS:
        if applies(candidate):
            return name
    return None
