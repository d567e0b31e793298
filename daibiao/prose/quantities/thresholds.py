"""Numbers that a rule sets, a deadline, or a price on a paywall."""

from __future__ import annotations

import re

from daibiao.prose.quantities.spot import Candidate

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
