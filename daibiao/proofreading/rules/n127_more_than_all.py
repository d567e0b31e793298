"""N127 分项多于总数：60件建议中，解决39件、正在办15件、暂不能办8件。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

# each part is told in the same words: a thing that may be two of them at once is rarely told so
_AMONG = when_used(
    r"(?:^|(?<=[，。；：\n]))(?:在|这|上述)?(?P<all>\d{1,6})(?P<unit>[个名位户件条项处份起])[\u4e00-\u9fff]{1,8}[中里]，"
    r"(?P<parts>(?:[^，。；\d]{1,18}(?:有|为)?\d{1,6}(?P=unit)[，；、]?){2,6})(?=[。；\n]|$)"
)
_PART = when_used(r"(?P<words>[^，。；、\d]*)(?P<number>\d{1,6})(?P<unit>[个名位户件条项处份起])")
_OVERLAPS = when_used("其中|也|又|还|同时|既|兼|参加|涉及|比|增|减")


def check(page: Page) -> Iterator[Hit]:
    for match in _AMONG.finditer(page.text):
        parts = [int(part["number"]) for part in _PART.finditer(match["parts"])]
        whole = int(match["all"])
        if sum(parts) > whole and max(parts) <= whole and not _OVERLAPS.search(match["parts"]):
            says = {"sum": sum(parts), "whole": f"{whole}{match['unit']}"}
            yield Hit(match.start("all"), match.end("parts"), says)


RULE = Rule(
    code="N127",
    kind="sum_mismatch",
    name="分项多于总数",
    level=Level.WARNING,
    message="各项相加是{sum}，比总数{whole}还多",
    why="改了总数，分项忘了跟着改；念出来台下一加就知道。",
    authority="约定 C1：分项之和不多于总数",
    check=by_line(check, _AMONG),
    bad=("60件建议中，已经解决的39件，正在解决的15件，暂时不能解决的8件。",),
    good=(
        "60件建议中，已经解决的39件，正在解决的15件，暂时不能解决的6件。",
        "60名代表中，党员41名，妇女22名，同时是县代表的5名。",
    ),
)
