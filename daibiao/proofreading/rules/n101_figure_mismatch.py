"""Rule N101: a number differs from the figure that the registers give for it."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from daibiao.lib.round_numbers import QUANTITY, is_rounded, is_true_form
from daibiao.proofreading.facts import BoundNumber, Facts
from daibiao.proofreading.helpers.printed_numbers import PrintedNumber, parse_printed_number
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.words import rows
from daibiao.prose.quantities.values import format_number


def check(page: Page) -> Iterator[Hit]:
    for bound in page.facts.numbers:
        number = parse_printed_number(page.text, bound)
        if number and not number.agrees(Decimal(str(bound.value))) and not _is_near(page, bound):
            fact = f"{format_number(Decimal(str(bound.value)))}{bound.unit}"
            params = {
                "name": bound.name,
                "fact": fact,
                "taken_for": _explain_mix_up(page, bound, number),
            }
            yield Hit.replacing(bound.start, bound.end, params, fact)


def _is_near(page: Page, bound: BoundNumber) -> bool:
    """Whether the text rounds the figure truly: 近300 for 298, 800多 for 834."""
    forms = (
        match[0]
        for match in QUANTITY.finditer(page.text, max(0, bound.start - 1), bound.end)
        if not page.text.startswith(("万", "亿"), match.end())
    )
    return any(is_rounded(f) and is_true_form(f, Decimal(str(bound.value))) for f in forms)


def _explain_mix_up(page: Page, bound: BoundNumber, printed: PrintedNumber) -> str:
    """Name the figure whose value was used instead: 已完成32项, with 32 planned and 29 done."""
    for code, other, name, _ in rows("mixed_up"):
        fact = page.facts.counted.get(other)
        if code == bound.code and fact is not None and printed.agrees(Decimal(str(fact))):
            return f"（文中写的是{name}）"
    return ""


def _plan_example(text: str, quote: str) -> Page:
    start = text.index(quote)
    bound = BoundNumber(start, start + len(quote), "plan.done", "已完成计划事项", 29, "项")
    return Page(text, Facts(numbers=(bound,), counted={"plan.items": 32, "plan.done": 29}))


def _example(text: str, value: float, unit: str, quote: str) -> Page:
    start = text.index(quote)
    bound = BoundNumber(start, start + len(quote), "training.sessions", "培训场次", value, unit)
    return Page(text, Facts(numbers=(bound,)))


RULE = Rule(
    code="N101",
    kind="figure_mismatch",
    name="与台账不符",
    level=Level.ERROR,
    message="台账中“{name}”为{fact}，文中不是这个数{taken_for}",
    why="报告里的数字由台账计数得出；手改一处，数文就不再一致。",
    authority="本系统：数字出自台账",
    check=check,
    bad=(
        _example("组织代表培训21场次。", 12, "场次", "21场次"),
        _example("组织代表培训112场次。", 12, "场次", "112场次"),
        _example("提出意见200多条。", 190, "条", "200多条"),
        _example("开了十五次会议。", 14, "次", "十五次"),
        _plan_example("年度计划已完成32项。", "32项"),
    ),
    good=(
        _example("组织代表培训12场次。", 12, "场次", "12场次"),
        _example("提出意见190多条。", 196, "条", "190多条"),
        _example("接待选民近300人次。", 298, "人次", "300人次"),
        _example("开了十五次会议。", 15, "次", "十五次"),
        _example("筹资2.5万元。", 25000, "元", "2.5万元"),
        _example("筹资2.5万元。", 2.5, "万元", "2.5万元"),
    ),
)
