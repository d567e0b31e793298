"""Reasons to reject a candidate as a quantity slot; the first that applies is reported."""

from __future__ import annotations

import re
from collections.abc import Callable

from daibiao.prose.quantities.candidate import Candidate
from daibiao.prose.quantities.expressions import (
    is_in_code,
    is_in_idiom,
    is_in_quoted_name,
    is_in_slogan,
    is_non_score_fen,
    starts_another_word,
)
from daibiao.prose.quantities.list_counts import announces_a_list, counts_the_list_before
from daibiao.prose.quantities.numerals import is_adverbial_frequency, is_indefinite
from daibiao.prose.quantities.ordinals import is_ordinal, is_phase_number, is_session_number

_EVERY = re.compile(
    r"每[一1]?[名位个][^，。；]{0,6}(?:代表|委员)[^。；]*(?:不少于|不低于|不得[少低]于)$"
)
_FEWER = re.compile(r"(?:少于|不足|低于|不满|未满|缺席|超过|多于|高于)$")
_DEADLINE = re.compile(r"^[ ]?(?:以|之)?(?:内|后|前)(?![后来往])")
_JOINT = re.compile(r"^[^，。；\n]{0,8}(?:联名|附议|联署|签名)")
_PAYWALL = re.compile(
    r"付费|登录后|会员[专免下价优]|下载|VIP|vip|范文|每日更新|更多[资材]料|开通(?:会员|VIP|vip|下载)|关注公众号"
)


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
