"""Whether an end is only wanted, awaited or under way: 准备办结, 争取年底完成, 改正中."""

from __future__ import annotations

import re

# Not future: 按要求完成, anything after 后, 将路灯修好 (an object) and 协调解决 (a manner).
_FUTURE_PREFIX = re.compile(
    r"(?:正在|[还仍尚]在|着手|准备|打算|即将|尽快|尽早|争取|力争|有望|可望"
    r"|(?<![按依照如经])(?:要求|计划|预计|预期|约定|承诺)|(?<![招接对看期])待|等待"
    r"|(?:^|[还仍正在])等|拟|明年|来年|下一?个?[年月周季]度?|下半年|[月年季]底?[之以]?前"
    r")[^，,。；;、已经后了完]{0,6}$"
    r"|(?:^|[仍尚还])[需须]要?$|将[于在]?$"
)
_PROGRESSIVE_SUFFIX = re.compile(r"(?:过程|当)?中|着呢?|进行中")
# 月底前已整改, 尽快解决了; 已要求月底前办结 is not done
_COMPLETED = re.compile(
    r"已经?(?!要求|计划|准备|安排|预计|列入|责令|限期|通知|承诺)|了(?:$|[，,。；;])|完毕"
)


def is_still_to_come(text: str, word: str) -> bool:
    """Return whether the word is only intended, awaited or under way: 准备办结, 争取年底完成,
    改正中.
    """
    at = text.find(word)
    if at < 0:
        return False
    if _PROGRESSIVE_SUFFIX.fullmatch(text[at + len(word) :]):
        return True
    return not _COMPLETED.search(text) and bool(_FUTURE_PREFIX.search(text[:at]))
