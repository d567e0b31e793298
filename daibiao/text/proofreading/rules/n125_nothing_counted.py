"""Rule N125: the report says that something was done 0 times, which nobody has confirmed."""

from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.proofreading.facts import BoundNumber, Facts
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule


def check(page: Page) -> Iterator[Hit]:
    """Report zero activities; a zero rate or remainder is good news: 未办结0件."""
    for number in page.facts.numbers:
        if number.code in page.facts.confirmed:
            continue
        printed = page.text[number.start : number.end]
        # In a table a 0 is an answer, and there is no sentence to delete.
        is_cell = page.text[: number.start].endswith("\t")
        if number.value == 0 and not is_cell and printed[:1] == "0" and _is_of_work_done(number):
            yield Hit(number.start, number.end, {"quote": f"{number.name}{printed}"})


_ACTIVITY_UNITS = frozenset({"次", "场次", "场", "项", "个", "份", "户次", "人次"})
_REMAINDER = lazy_re("未|不|正在|逾期|撤回|缺席|请假")


def _is_of_work_done(number: BoundNumber) -> bool:
    is_of_matters = number.unit in {"条", "件", "起"} and not _REMAINDER.search(number.name)
    return is_of_matters or number.unit in _ACTIVITY_UNITS


def _example(text: str, value: int) -> Page:
    at = text.index(f"{value}次")
    number = BoundNumber(at, at + 2, "presidium.meetings", "主席团会议", value, "次")
    return Page(text, Facts(numbers=(number,)))


RULE = Rule(
    code="N125",
    kind="nothing_counted",
    name="写着0",
    level=Level.WARNING,
    message="“{quote}”：台账里一条也没有。办过的请补登，没有办的请删去这半句",
    why="报告里说做了0次，念出来像是漏了登记。",
    authority="本系统：数字出自台账",
    check=check,
    bad=(_example("召开主席团会议0次，研究议题6个。", 0),),
    good=(_example("召开主席团会议4次。", 4), "没有接上台账时，召开主席团会议0次。"),
)
