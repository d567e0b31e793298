"""Numbers that say which one, not how many: 第三次, 前3名, 十九届三次会议, 二期工程."""

from __future__ import annotations

import re

from daibiao.lib.numerals import NUMERAL
from daibiao.prose.quantities.candidate import Candidate
from daibiao.prose.quantities.notation import Writing
from daibiao.prose.quantities.numerals import follows_verb

_NUM = rf"[0-9０-９{NUMERAL}xX\u00d7]"
_ORDINAL = re.compile(
    rf"(?:第|其)(?:{_NUM}+[、，至到和]第?)*(?:{_NUM}+[条项次款]?[、，至到和])*\s?$"
)
_REFERENCE_PREFIX = re.compile(
    r"(?:(?<![目当会此年])前|(?:^|[，。；、：:为将对])以[上下]|上述|下列|每|这|那|逐)$"
)
_DETERMINER = re.compile(
    r"(?:[同某每逐各这那哪另首头任再半整全唯统]|(?<![线网会余剩留])[上下]|(?<!先)后|(?<![目当会此])前)$"
)
_SESSION = re.compile(
    r"(?:会议|全会|全体|人代会|党代会|全委会|主席团会议|常委会会议|代表大会|人民代表大会)"
)
_TERM = re.compile(r"(?:届|人大|代表大会|全委会?|中央)(?:第?[一二三四五六七八九十0-9、]+次、)*$")
# 三次、四次会议; 三次会议和四次会议
_FIRST_OF_TWO = re.compile("[、和与及]第?[一二三四五六七八九十]{1,3}次会议")
_SECOND_OF_TWO = re.compile("(?:届|人大)第?[一二三四五六七八九十]{1,3}次(?:会议)?[、和与及]$")
_NAMED_PHASE = re.compile(r"(?:工程|项目|建设|改造)")


def is_ordinal(candidate: Candidate) -> bool:
    """Return whether the number gives a place in an order: 第三次, 前3名, 同一个."""
    if _ORDINAL.search(candidate.before[-24:]):
        return True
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
