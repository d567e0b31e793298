"""Rule N115: a count changes when it is mentioned again: 召开会议6次，这5次会议……."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import combinations

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule
from daibiao.text.prose.quantities.values import Quantity, are_compatible_units, format_number
from daibiao.text.prose.spans import Span

_BACK_REFERENCE = lazy_re(
    r"(?:(?<![\u4e00-\u9fff])这|上述|以上|前述|该|(?<=[，。；的对在])这)(?P<number>\d{1,6}|[一二两三四五六七八九十百]{1,5})(?P<unit>[次件条名位个起项户处场期份所家座口间栋张本块台辆])"
    r"(?P<thing>[\u4e00-\u9fff]{2})"
)
# 9件实事全部完工 refers to all that were mentioned earlier
_ALL_OF_THEM = lazy_re(
    r"(?:^|(?<=[，。；]))(?P<number>\d{1,6}|[二两三四五六七八九十百]{1,5})(?P<unit>[次件条名位个起项户处场期份])"
    r"(?P<thing>[\u4e00-\u9fff]{2})[\u4e00-\u9fff]{0,4}?(?P<all>全部|都|(?<![平人户])均|共)"
)
_COMPARED = lazy_re("[比较增减升降由]|去年|上年|其中")
_PERSON_UNITS = frozenset("名位个人")
_GROUPS = frozenset({"选区", "小组", "片区", "单位", "部门", "站所"})
_GENERIC_PERSON_NOUNS = frozenset({"同志", "人员", "成员", "同事"})


def check(page: Page) -> Iterator[Hit]:
    for line in page.lines:
        yield from _check_totals(page, line)
        yield from _check_transposed_digits(page, line)
        for match in _BACK_REFERENCE.finditer(line.text):
            start = line.start + match.start()
            before = page.document.counts_in(line.start, start)
            antecedents = [
                q for q in before if _counts_same_thing(q, match["unit"], match["thing"])
            ]
            number = Decimal(str(to_number(match["number"]) or 0))
            # 46名代表中，住在渠边的有14名。这14名代表
            is_explained = any(q.value == number and q.unit == match["unit"] for q in before)
            is_explained |= number in _sums([q for q in before if q.unit == match["unit"]])
            if (
                antecedents
                and not is_explained
                and number not in _sums(antecedents)
                and all(q.is_exact for q in antecedents)
            ):
                last = f"{format_number(antecedents[-1].value)}{antecedents[-1].unit}"
                yield Hit(start, start + len(match[0]), {"quote": match[0], "before": last})


def _check_transposed_digits(page: Page, line: Span) -> Iterator[Hit]:
    """Report cases like 占地1.2亩……2.1亩占地: the same digits in another order."""
    decimals = [q for q in page.document.counts_in(line.start, line.end) if q.value != int(q.value)]
    for before, again in combinations(decimals, 2):
        first, second = f"{before.value}", f"{again.value}"
        between = page.text[before.end : again.start]
        if (
            before.unit == again.unit
            and first != second
            and sorted(first) == sorted(second)
            and again.thing[:2]
            and again.thing[:2] in before.noun
            and not _COMPARED.search(between)
        ):
            params = {"quote": f"{second}{again.unit}", "before": f"{first}{before.unit}"}
            yield Hit(again.start, again.end, params)


def _check_totals(page: Page, line: Span) -> Iterator[Hit]:
    """Report "all N" where N exceeds the sum of the earlier counts."""
    for match in _ALL_OF_THEM.finditer(line.text):
        start = line.start + match.start()
        before = page.document.counts_in(line.start, start)
        antecedents = [q for q in before if _counts_same_thing(q, match["unit"], match["thing"])]
        number = Decimal(str(to_number(match["number"]) or 0))
        # 提出32件，闭会期间8件，共40件。40件建议全部
        is_explained = any(q.value == number and q.unit == match["unit"] for q in before)
        is_explained |= any(
            "每" in q.noun or "各" in q.noun for q in antecedents
        )  # 22个选区各配3名
        if (
            antecedents
            and not is_explained
            and number > sum((q.value for q in antecedents), Decimal(0))
            and all(q.is_exact for q in antecedents)
        ):
            last = f"{format_number(antecedents[-1].value)}{antecedents[-1].unit}"
            yield Hit(start, start + len(match[0]), {"quote": match[0], "before": last})


def _counts_same_thing(quantity: Quantity, unit: str, thing: str) -> bool:
    """Return whether the quantity counts `thing`: 会议6次 and 6次会议 both match 这6次会议."""
    are_people = {quantity.unit, unit} <= _PERSON_UNITS and thing not in _GROUPS
    if are_people and "个" in {unit, quantity.unit} and unit != quantity.unit:
        # 每个项目明确牵头人1名 counts no projects
        return quantity.noun.endswith(thing) or quantity.thing.startswith(thing)
    is_same = are_compatible_units(quantity.unit, unit) or are_people
    is_anybody = unit in _PERSON_UNITS and thing in _GENERIC_PERSON_NOUNS
    return is_same and (is_anybody or thing in quantity.noun or quantity.thing.startswith(thing))


def _sums(quantities: Sequence[Quantity]) -> set[Decimal]:
    """Return the sums of all contiguous runs, including single values."""
    ends = range(1, len(quantities) + 1)
    return {
        sum((q.value for q in quantities[first:last]), Decimal(0))
        for last in ends
        for first in range(last)
    }


RULE = Rule(
    code="N115",
    kind="contradiction",
    name="再提时数变了",
    level=Level.WARNING,
    message="“{quote}”和前面说的{before}对不上",
    why="前一句改了数，后一句忘了跟着改。",
    authority="《党政机关公文处理工作条例》第十九条、第二十条（起草和审核的要求）",
    check=check,
    bad=(
        "视察组查看了三所小学的食堂，对这四所小学的做法给予肯定。",
        "今年主席团共召开会议6次。这5次会议都提前三天发出通知。",
        "收到代表建议17件。上述18件建议均已交办。",
        "修路占地1.2亩。代表上门谈了四次，2.1亩占地补偿全部谈妥。",
        "今年票决实事8件。截至12月，9件实事全部完工。",
    ),
    good=(
        "今年主席团共召开会议6次。这6次会议都提前三天发出通知。",
        "收到道路建议7件、水利建议10件，这17件建议均已交办。",
        "召开会议6次。这3个村都有代表之家。",
        "每个项目明确牵头人1名。4个项目共有牵头人4名。",
        "三个选区分别补选代表1名。3个选区共有选民3160人。",
    ),
)
