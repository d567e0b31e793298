"""Check one parsed line for contradictions, wrong sums and several entries in one."""

import datetime as dt
import re
from decimal import Decimal
from typing import Any, NamedTuple

from daibiao.core.registers.register import Register
from daibiao.core.registers.rules import ProposedValues, Sum
from daibiao.lib import numbered_items
from daibiao.lib.date_ranges import is_before, is_consecutive
from daibiao.office.parsing.evidence import LineEvidence
from daibiao.office.parsing.formatting import format_for_message
from daibiao.office.parsing.lines import ImportLine

OPINIONS = "G13"
_ALLOWANCE = re.compile(r"(?:交通|车|路|伙食|食宿|住宿|误?餐)[费补][^：]*：(\d+(?:\.\d+)?)元?")


# Find cells of one line that contradict each other: a wrong product, or an end before its
# start.


def check_contradictions(register: Register, line: ImportLine, names: dict[str, str]) -> None:
    """Add a question for each contradiction, suggesting the value that the other cells imply."""
    doubted = {problem.field for problem in line.problems}
    if register.import_hints.product_fields and doubted.isdisjoint(
        register.import_hints.product_fields
    ):
        _check_product(line, names, *register.import_hints.product_fields)
    if register.import_hints.ordered_dates and doubted.isdisjoint(
        register.import_hints.ordered_dates
    ):
        _check_date_order(line, names, *register.import_hints.ordered_dates)


def _check_product(
    line: ImportLine, names: dict[str, str], total: str, quantity: str, each: str
) -> None:
    amount, number, rate = (line.values.get(name) for name in (total, quantity, each))
    if amount is None or number is None or rate is None:
        return
    if amount and not (number and rate):
        return  # 无 or a stroke for the days does not undo what was paid
    if not amount:  # 本人自愿不领
        line.facts["returned"] = True
        return
    product = Decimal(str(number)) * Decimal(str(rate))
    # A fare or the like, in a column of its own, may be paid with the amount or beside it.
    extras = [found[1] for cell in line.unmapped_cells if (found := _ALLOWANCE.fullmatch(cell))]
    right = product + sum(map(Decimal, extras))
    if all(abs(due - Decimal(str(amount))) >= 1 for due in (product, right)):  # less is rounded
        working = "＋".join([f"{number}×{rate}", *extras])
        line.doubt(
            "product_mismatch",
            f"“{names[total]}”写的是{amount}，{working}是{right.normalize():f}，对不上",
            field=total,
            suggestion=int(right) if right == int(right) else right,
            # A rate from above the table is no evidence: either the days or the amount may be
            # wrong.
            evidence=f"{names[quantity]}{number}，{names[each]}{rate}" if each in names else None,
        )


def _check_date_order(line: ImportLine, names: dict[str, str], first: str, later: str) -> None:
    begun, ended = line.values.get(first), line.values.get(later)
    if isinstance(begun, dt.date) and isinstance(ended, dt.date) and is_before(ended, begun):
        line.doubt(
            "before_its_beginning",
            f"“{names[later]}”写的是{format_for_message(ended)}，比“{names[first]}”{format_for_message(begun)}还早",
            field=later,
        )


# Check the numbers of a line that must add up, and suggest a correction.


def check_sums(line: ImportLine, sums: list[Sum], evidence: LineEvidence) -> None:
    """Ask about each sum that does not hold, unless one of its numbers is asked about already."""
    doubted = {problem.field for problem in line.problems}
    row = ProposedValues(line.values.as_dict())
    for rule in sums:
        if doubted.isdisjoint(rule.fields) and not rule.holds(row):
            answer, source = _find_correction(rule, evidence)
            line.doubt(
                rule.code,
                rule.describe(row),
                field=rule.fields[0],
                suggestion=answer,
                evidence=source or None,
            )


def _find_correction(rule: Sum, evidence: LineEvidence) -> tuple[Any, str]:
    for remark, source in evidence.on(rule.fields[0]):
        if remark.number is not None:
            return remark.number, f"{source}：{remark.text}"
    return None, ""


# Handle lines that hold several events or opinions: split them, or ask.


SEVERAL_OPINIONS = "several_items_in_one_cell"
LISTED_OPINIONS = "listed_opinions"  # key of a line's facts


class ListedOpinions(NamedTuple):
    """A cell that looks like a list: as it was written, and cut into its items."""

    whole: str
    items: tuple[str, ...]


def check_multiple_entries(line: ImportLine, day: str, register: Register, remark: str) -> None:
    """Flag several dates or opinions in one line; `day` is the field of its main date."""
    days, content = line.values.get(day), line.values.get("content")
    if type(days) is dt.date and (type(content) is not tuple or len(content) == 1):
        return  # fast path
    if register.event_kind == "session" and is_consecutive(days):
        days = days[0]  # one session of two days
        line.values.set(day, days, line.values.origin(day))
    if isinstance(days, tuple) and len(days) > 1:
        _report_several_days(line, day, len(days), register, remark)
    if register.code == OPINIONS and isinstance(content, tuple) and len(content) > 1:
        _ask_about_several_opinions(line, len(content))


def _ask_about_several_opinions(line: ImportLine, count: int) -> None:
    """A letter numbers its reasons too; then a single reply shows that it is one opinion."""
    answer = line.values.get("answer")
    has_one_reply = isinstance(answer, str) and len(numbered_items.numbered(answer)) != count
    if has_one_reply and LISTED_OPINIONS in line.facts:
        line.doubt(
            SEVERAL_OPINIONS,
            f"内容分{count}点写，只有一个答复，算作1条意见。要分开统计的，请填“{count}”。",
            field="content",
            suggestion=1,
            evidence="只有一个答复和一个结果",
        )
        return
    line.doubt(
        SEVERAL_OPINIONS,
        f"一格里写了{count}条意见，应分别统计。",
        field="content",
        suggestion=count,
        evidence="内容栏里分条写的",
    )


def _report_several_days(
    line: ImportLine, day: str, times: int, register: Register, remark: str
) -> None:
    without_numbers = day == "event__held_on" and int not in map(type, line.values.values())
    if without_numbers or register.import_hints.row_per_date:
        line.repair("several_days", f"一行写了{times}个日期，按{times}次分别登记", field=day)
        return
    line.doubt(
        "several_sessions_on_one_line",
        f"一行写了{times}个日期，应算{times}次，人数是几次的合计。",
        field=day,
        suggestion=times,
        evidence=f"备注：{remark}" if remark else "日期栏写了几个日期",
    )
