"""Remove the clauses on one household's illness, income or telephone from a public text.

The detection is a guess, and a stricter one than `is_private_matter`, since neighbours know who is
meant.
"""

import re

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.private_matters import is_private_matter
from daibiao.papers.reports.writing.sheet.outgoing import LEFT_OUT
from daibiao.text.prose.introduced_names import NOT_A_NAME, SURNAME, is_ordinary_word

_SENTENCE = lazy_re(r"[^。！？!?\n]+")
_CLAUSE = lazy_re(r"[\w.%、*]+")
_PHONE = lazy_re(r"\d{3}\*{4,}|\*{7,}|我的?(?:电话|手机)号?码?[是为]?\d")
_ILLNESS = (
    "透析|[化放]疗|手术|住院|[服吃送]药|确诊|卧床|轮椅|失明|失聪|聋哑|智障|偏瘫|截肢|残疾(?![人儿])"
    "|精神分裂|抑郁|痴呆|脑[梗瘫]|中风(?![险貌景])|糖尿病|高血压|艾滋|白血病"
)
# 住院报销 and 透析中心 are everybody's matter.
_SERVICE = "费用?报销|报销|医保|补[贴助]|中心|设备|服务|防治|筛查|通道|[部室楼难]"
_AMOUNT = r"[约达仅为有只才不足到了]{0,3}[\d一二两三四五六七八九十几]"
_HARDSHIP = lazy_re(
    rf"(?:{_ILLNESS})(?!{_SERVICE})|得了\w{{0,4}}[病症]|(?<![尤与及])其[子女夫妻父母]"
    rf"|(?:人均|家庭|全家|[年月])纯?收入{_AMOUNT}|欠债|负债|外债|欠款{_AMOUNT}"
    r"|\*家?的?危房"
)
_COMMON_PURSE = lazy_re("集体|财政|合作社|企业|全[村乡镇县]")
_NAME = rf"(?!{NOT_A_NAME})(?P<name>{SURNAME}[\u4e00-\u9fff]{{1,2}}|\w\*+)"
_IN_NEED = "残疾人|患者|病人|孤儿|(?:低保|五保|脱贫|贫困|困难|监测|特困)(?:户|对象|群众|老人|人员)"
_ONE_HOUSEHOLD = (
    lazy_re(rf"(?:{_IN_NEED}){_NAME}"),
    lazy_re(rf"(?:村民|居民|农户|户主){_NAME}家(?![庭禽畜])"),
)


def leave_out_private(original: str, masked: str) -> str:
    """Return `masked` with its private clauses replaced by （略）.

    `original` is the same text before masking, at the same length. The rest of such a sentence goes
    too, since it goes on about the same person in words that no list knows. A clause with a masked
    number goes alone.
    """

    def shorten(sentence: re.Match[str]) -> str:
        for clause in _CLAUSE.finditer(masked, *sentence.span()):
            # A mask may have fallen on the very word that tells.
            if _is_private(clause[0]) or _is_private(original[slice(*clause.span())]):
                return masked[sentence.start() : clause.start()] + LEFT_OUT
        return sentence[0]

    shortened = _SENTENCE.sub(shorten, masked)
    return _CLAUSE.sub(
        lambda clause: LEFT_OUT if _PHONE.search(clause[0]) else clause[0], shortened
    )


def _is_private(clause: str) -> bool:
    names = (match["name"] for pattern in _ONE_HOUSEHOLD for match in pattern.finditer(clause))
    if is_private_matter(clause) or not all(map(is_ordinary_word, names)):
        return True
    return any(
        "收入" not in match[0] or not _COMMON_PURSE.search(clause, 0, match.start())
        for match in _HARDSHIP.finditer(clause)
    )
