"""Later comments on the number itself: 这个数字只统计到10月, 那是估计数.

A comment keeps the number open, unless it only praises it, compares it or confirms its year.
"""

from __future__ import annotations

from daibiao.lib.lazy_regex import lazy_re

_NUMBER = "数(?:[字据目]|(?![量额十百千万次年月]))"
_ITS_SUBJECT = lazy_re(
    rf"[但而]?(?:不过)?(?:(?:[这那][一个些组]|这几个|该|此){_NUMBER}|数据(?=[截统仅只为是])"
    "|(?:[只仅]|暂时?)?统计[到至])"
)
_ITS_PREDICATE = lazy_re(rf"[但而]?(?:不过)?[这那]些?[还都也]?[只仅]?是.*[的计算步]{_NUMBER}$")
# these outweigh praise: 这个数字只反映了一个村
_LIMITS = lazy_re(
    r"本届|[两三四五]年|半年|季度|(?<!1)[02-9]月|(?<!\d)1[01]?月(?!\d*日?[至到])|[不没未](?:有?算|含|包)"
    "|[去上]年|[估预]计|目标|(?<!不)[只仅]|一个[村站组]|片区|来自"
)
_COMPARES = lazy_re("比(?!较)|较[去上往]|超过|最[多高好]|倍|新高|[增翻涨]")
_PRAISES = lazy_re(
    "^这(?:些|一?组|几个)数|背后|告诉|说明|表明|体现|反映|见证|记录|来之不易|凝[聚结]|分量|实打实|实实在在"
    "|了不起|沉甸甸|虽|看似|不算?[多少大小高低]|不满[意足]|不[只仅]|12月|年[底末]|全年|台账|核[对实]过"
)
# a speaker's pause behind the subject ends no clause: 这个数字，来之不易
_CLAUSE = lazy_re("((?:[这那][一个些组]数[字据]?，)?[^，。；：（）—【]+)(。?)")
_MAX_LOOKAHEAD = 200


def find_number_comment(text: str, at: int) -> str:
    """Return a limiting comment after `at`, up to the next sentence's first clause, or ""."""
    line = text[at : at + _MAX_LOOKAHEAD].partition("\n")[0]
    sentence_ended = line.startswith("。")
    for match in _CLAUSE.finditer(line):
        clause = match[1].strip()
        if _is_limiting_comment(clause):
            return clause
        if sentence_ended:
            break
        sentence_ended = bool(match[2]) or line.startswith("）。", match.end())
    return ""


def _is_limiting_comment(clause: str) -> bool:
    if not (_ITS_SUBJECT.match(clause) or _ITS_PREDICATE.match(clause)):
        return False
    if _COMPARES.search(clause):
        return False
    return bool(_LIMITS.search(clause) or not _PRAISES.search(clause))
