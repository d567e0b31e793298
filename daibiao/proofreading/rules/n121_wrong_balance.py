"""N121 收支算不平：结转0.8万元、拨入6万元、支出4.9万元，结余应为1.9万元。"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from decimal import Decimal

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import Quantity, plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

_MONEY = "元"
_IN = when_used(
    r"(?:结转(?!下|到|至|明|次)|转入(?!下|明|次)|拨入|拨付|拨款|拨来|下拨|到账|收入|安排|预算|筹集|筹措|筹资|争取|捐款|年初(?:结余|余额)|上年(?:结余|节余))"
    r"[\u4e00-\u9fff]{0,6}$"
)
_OUT = when_used(r"(?:支出|支付|开支|花去?|花费|使用|用去|用掉|列支|发放)[\u4e00-\u9fff]{0,4}$")
_LEFT = when_used(
    r"(?<!上年)(?<!年初)(?:结转[到至]?[下明次]年|结余|节余|余额|剩余|结存|还剩|余下|剩下)[\u4e00-\u9fff]{0,3}$"
)
_SPENDS = when_used("[支花用].*元|元.*[支花用]")
_OTHERWISE = when_used("其中|每[人名户]|人均|平均|收回|退回|追加|缺口|垫付|欠")
_A_BASE = when_used(r"的\d")  # 为预算1200万元的105%
_FAR = 20  # 安排5万元, 支出38600万元


def check(page: Page) -> Iterator[Hit]:
    for sentence in page.sentences:
        if "支" not in sentence.text and "花" not in sentence.text and "用" not in sentence.text:
            continue
        inside = page.quantities_in(sentence.start, sentence.end)
        money = [q for q in inside if q.unit == _MONEY and not _A_BASE.match(page.text, q.end)]
        if len(money) > 1 and not _OTHERWISE.search(sentence.text):
            yield from _compared(money)


def _compared(money: Sequence[Quantity]) -> Iterator[Hit]:
    went = [q for q in money if _OUT.search(q.noun)]
    came = [q for q in money if _IN.search(q.noun) and q not in went]
    left = [q for q in money if _LEFT.search(q.noun)]
    if not came or not went or not all(q.is_exact for q in money):
        return
    had, spent = _sum(came), _sum(went)
    if spent > had * _FAR:
        yield _hit(went[-1], f"比拿到的{plain(had)}元多出太多，请核对单位")
    elif len(left) == 1 and len(came) + len(went) + 1 == len(money):
        rest = had - spent
        is_older = left[0].value > rest and "末" in left[0].noun and not _carried(came)
        if is_older:  # 年末结余 holds what earlier years left
            return
        if left[0] is money[-1] and len(money) > len("收支") and left[0].value != rest:
            yield _hit(left[0], f"收入减去支出是{plain(rest)}元")


def _carried(came: Sequence[Quantity]) -> bool:
    return any(re.search("上年|结转|年初", q.noun) for q in came)


def _sum(money: Sequence[Quantity]) -> Decimal:
    return sum((q.value for q in money), Decimal(0))


def _hit(quantity: Quantity, why: str) -> Hit:
    return Hit(quantity.start, quantity.end, {"why": why})


RULE = Rule(
    code="N121",
    kind="sum_mismatch",
    name="收支算不平",
    level=Level.WARNING,
    message="收支对不上：{why}",
    why="经费要向代表公开，收、支、余三个数一减就知道对不对。",
    authority="《预算法》关于决算的规定：收支数字应当准确、完整",
    check=by_line(check, _SPENDS),
    bad=(
        "活动经费上年结转0.8万元，当年拨入6万元，支出4.9万元，年末结余2.1万元。",
        "年初安排代表活动经费5万元，到年底实际支出38600万元。",
        "收入完成1360万元，为预算1300万元的104.6%；一般公共预算支出1335万元，收支相抵，结余35万元。",
    ),
    good=(
        "全年支出3120万元，收支相抵，结转下年80万元。",
        "活动经费上年结转0.8万元，当年拨入6万元，支出4.9万元，年末结余1.9万元。",
        "年初安排代表活动经费5万元，到年底实际支出38600元。",
        "拨入6万元，支出4.9万元，其中培训1.2万元，结余1.1万元。",
        "收入完成1360万元，为预算1300万元的104.6%；支出1335万元，收支相抵，结余25万元。",
    ),
)
