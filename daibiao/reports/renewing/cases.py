"""Detect sentences about one case that have no date or number: 通往卫生院的翻浆路段也已修复.

They name something specific, and report what happened rather than what is always done.
"""

from __future__ import annotations

import re

from daibiao.lib.lazy_regex import lazy_re
from daibiao.prose.claims.subjects import BODIES, mentioned_subjects

_MIN_SENTENCE_CHARS = 14  # 一是盯住“水缸子”。 is a heading
# 岭脚村, 小河口便民桥
_A_PLACE = lazy_re(
    "(?![各全每本该我农乡镇山新进到驻下入走包联个一政然])[\u4e00-\u9fff](?<![政各全每本该我农乡镇山进到驻入走包联个一的在和对到为与把等])"
    "(?:村(?![民干级组里委集容庄务屯寨落社居口头镇入串两规])|[便小大]民?桥|路段|工业区|项目区)"
)
_HAPPENED = lazy_re(
    "[^为除]了(?!解)|已|后[，又]|随后|当即|当年|终于|最终|再也?不|不再|不[必用]再|得[到以]|促[成使]|专门|建成|打通"
    "|反映|发现|针对|担心|投诉|提出|建议[将把镇由]|要求|责成|督促|约请|协调|帮助|推动(?:订立|落实|解决)|面对|期间|结合[^，]*[研查治]，"
)
_ALWAYS = lazy_re(
    "^[^，]{0,8}(?:坚持|实行|始终|严格|一贯|每[年月周季]|定期|充分|积极|切实|不断|进一步|紧紧|通过|引导)|思想为指导"
    "|^针对(?:上述|以上|这些)"
    "|^[我全][镇乡](?:是|地处|位于)|是[我全][镇乡]的"
)
# 又回访了管水员 continues a story.
_NEXT_STEP = lazy_re("^[^，]{0,10}(?:接到[^，]*后|随后|又|还趁)|^[^，]{1,6}后，[^，]{0,4}又")
_AN_ODD_YEAR = lazy_re("不平[常凡]的一年|一年[很极]为?不平[常凡]")
# what is wrong, and what is planned, follow the account
_ACCOUNT_ENDS = lazy_re(
    r"(?:^|\n)[^。，；\n]{0,8}(?:存在的?|主要)(?:主要)?(?:问题|不足|困难)[^。，；\n]{0,12}(?:\n|$)"
    r"|清醒地?(?:认识|看)到|(?:仍|还)(?:存在|有)[^。，]{0,6}(?:差距|不足)"
)


def end_of_account(text: str, outlook: int) -> int:
    """Return the offset where the account of work ends, at `outlook` at the latest."""
    match = _ACCOUNT_ENDS.search(text, 0, outlook)
    return max(text.rfind(stop, 0, match.start() + 1) for stop in "。\n") if match else outlook


def find_case(sentence: str) -> str:
    """Return the words that make a sentence without numbers a single case, or ""."""
    if odd := _AN_ODD_YEAR.search(sentence):
        return odd[0]
    if len(sentence) < _MIN_SENTENCE_CHARS or re.search(r"\d(?!\d{0,3}年)|[xX×]", sentence):
        return ""
    if not _HAPPENED.search(sentence) or _ALWAYS.search(sentence):
        return ""
    named = [subject.words for subject in mentioned_subjects(sentence) if subject.kind != BODIES]
    if not named and (place := _A_PLACE.search(sentence)):
        return sentence[max(0, place.start() - 1) : place.end()]
    return named[0] if named else "接着前面的事说的" * bool(_NEXT_STEP.search(sentence))
