"""Shares and growth that the number before them nearly gives, with one told earlier."""

from __future__ import annotations

import re
from collections.abc import Iterator
from decimal import Decimal
from itertools import combinations, pairwise
from typing import NamedTuple

from daibiao.proofreading.numbers.far.rows import rows_of
from daibiao.proofreading.parts.amounts import (
    MOST,
    REACH,
    Amount,
    Amounts,
    Row,
    between,
    pairs_in,
    total,
)
from daibiao.proofreading.searching.when_used import much_used

_PERCENT = much_used(r"(?<![\d.—~-])\d{1,2}(?:\.(?P<places>\d{1,2}))?[%％](?![以左—~-]|至\d)")
_LEAD = re.compile(r"[^，。；：、\n（）]*")
_NO_FACT = re.compile(
    "目标|力争|确保|争取|[低高少多]于|超过?|不[到足]|约|近|要|须|应|按|每|由|从|平均|分别"
)
_GROWS = re.compile("(?:增[长加幅]|减少|下降|降低|上升|提高)[了为达]?$")
_SHARES = re.compile("(?P<rate>..)?(?:率|比例|比重|进度)|占|的$")
# rates whose name is not that of what they count
_OF_ANY = frozenset({"覆盖", "执行", "完成", "", "参选", "出席", "到会"})
_THE_SAME = {"得票": "赞成", "使用": "支出", "执行": "支出"}
_FILLS = re.compile("其中|全部|全体|[总人]数|总[量额]|全[镇乡]|[的了约就达到为]")
_OPPOSITE = re.compile("[未不缺漏损空剩余]|请假")
_BETWEEN = re.compile("[。%％\n]")
_OF_OLD = re.compile("去年|上年|上季度|前年|同期|原[有来]|年初|上一?届")
_NO_SUBJECT = ("同比", "比", "较", "增")
_ONE_EACH = ("人", "票", "份")
_RIGHT_BEFORE, _ITS_OWN = 26, 4
_OF_WHAT = re.compile("占[^，]{2,8}的$|执行率")  # its whole is named, so it may be farther off
_POINTS, _FAR, _ROUNDED = Decimal(5), Decimal(12), Decimal("0.6")
ALL = 100
Pairs = list[tuple[Decimal, Decimal]]  # parts with their wholes


class Misshared(NamedTuple):
    start: int
    end: int
    said: Decimal
    part: Decimal
    whole: Decimal

    @property
    def right(self) -> Decimal:
        return self.part * ALL / self.whole

    @property
    def off(self) -> Decimal:
        return abs(self.right - self.said)


def misshared(amounts: Amounts) -> Iterator[Misshared]:
    text = amounts.text
    for match in _PERCENT.finditer(text):
        backwards = _LEAD.match(text[max(0, match.start() - _RIGHT_BEFORE) : match.start()][::-1])
        lead = backwards[0][::-1] if backwards else ""
        near = between(amounts.all, match.start() - REACH, match.start())
        if len(near) <= 1 or _NO_FACT.search(lead):
            continue
        pairs = _of_growth if _GROWS.search(lead) else _of_a_share
        meant, possible = pairs(amounts, near, match.start(), lead)
        said, last = Decimal(match[0][:-1]), Decimal(1).scaleb(-len(match["places"] or ""))
        ways = (Misshared(*match.span(), said, *pair) for pair in meant)
        wrong = min(ways, key=lambda way: way.off, default=None)
        is_given = (abs(part * ALL / whole - said) < last * _ROUNDED for part, whole in possible)
        most = _FAR if _OF_WHAT.search(lead) else _POINTS
        if wrong and last <= wrong.off <= most and not any(is_given):
            yield wrong


def _of_a_share(amounts: Amounts, near: Row, at: int, lead: str) -> tuple[Pairs, Pairs]:
    """The parts and wholes that may be meant, and all that would make it right."""
    part = _its_part(amounts.text, near, at, lead)
    if part is None:
        return [], []
    kinds = _ONE_EACH if part.kind in _ONE_EACH else (part.kind,)
    alike = [a for a in between(amounts.all, at - REACH, at + REACH // 4) if a.kind in kinds]
    own = [a for a in near if a.sentence == part.sentence and a.kind == part.kind][-_ITS_OWN:]
    meant = [a.value for a in alike if a.start < at and _may_be_its_whole(a, lead)]
    rows = [*rows_of(amounts.text, alike)]
    wholes = {*(a.value for a in alike), *(total(row[first:]) for row in rows for first in (0, 1))}
    parts = {a.value for a in (part, *own)} | {
        one.value + other.value for one, other in pairwise(own)
    }
    parts |= {a.value for a in alike if a.start > at and a.sentence == part.sentence and not a.lead}
    possible = [(one, whole) for one in parts for whole in wholes]
    if _OPPOSITE.search(lead + part.words):
        possible += [(whole - part.value, whole) for whole in wholes]
    return [(part.value, whole) for whole in meant if part.value < whole > MOST], possible


def _its_part(text: str, near: Row, at: int, lead: str) -> Amount | None:
    """The number that has its name, in this sentence or the last, or the one right before it."""
    said = _SHARES.search(lead)
    if said is None or (said[0] == "的" and re.search(r"\d", lead)):
        return None  # 其余1件完成工程量的80%
    name = _THE_SAME.get(said["rate"], said["rate"]) or _FILLS.sub("", lead[: said.start()])
    pairs = pairs_in(name) if said[0] != "的" else []
    own = [a for a in near if a.end <= at - len(lead) and text.count("。", a.end, at) <= 1]
    named = [
        (sum(_says(a, pair) for pair in pairs), a.start, a)
        for a in own
        if a.line > text.rfind("\n", 0, at)
    ]
    if named and max(named)[0]:
        return max(named)[2]
    if not own or _BETWEEN.search(text, own[-1].end, at) or at - own[-1].end > _RIGHT_BEFORE:
        return None
    return own[-1] if name in _OF_ANY or said[0] == "的" else None


def _says(amount: Amount, word: str) -> bool:
    """基本满意 and 不满意 are not 满意."""
    at = amount.words.find(word)
    return at >= 0 and not amount.words[:at].endswith(("基本", "不", "未", "不能", "较"))


def _may_be_its_whole(whole: Amount, lead: str) -> bool:
    """占全体代表的 is no share of the ballots."""
    base = _FILLS.sub("", lead.partition("占")[2])
    pairs = pairs_in(base)
    return not pairs or any(pair in whole.words for pair in pairs) or whole.kind == "元"


def _of_growth(amounts: Amounts, near: Row, at: int, lead: str) -> tuple[Pairs, Pairs]:
    """One of the two numbers stands right before it, and one is of an earlier time."""
    last = near[-1]
    is_of_another = "。" in amounts.text[last.end : at] and not lead.startswith(_NO_SUBJECT)
    if at - last.end > _RIGHT_BEFORE or "%" in amounts.text[last.end : at] or is_of_another:
        return [], []
    alike = [a for a in near if a.kind == last.kind][-MOST:]
    is_old = _OF_OLD.search(last.lead)
    others = [a for a in alike[:-1] if bool(_OF_OLD.search(a.lead)) != bool(is_old)]
    pairs = ((last, other) if is_old else (other, last) for other in others)
    falls = bool(re.search("[减降]", lead))
    meant = [
        (abs(new.value - old.value), old.value)
        for old, new in pairs
        if (new.value < old.value) == falls and new.value != old.value
    ]
    values = [a.value for a in alike] + [total(row) for row in rows_of(amounts.text, alike)]
    possible = [
        (abs(one - other), max(one, other) if falls else min(one, other))
        for one, other in combinations(values, 2)
    ]
    possible += [(last.value, other) for other in values]
    return meant, possible
