"""N118 每份乘起来不符：12个村每村4次，全年却是46次。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.numbers.products import ill_multiplied
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import when_used

# 应选3名代表的9个，应选2名的8个，共应选代表49名
_SEATS = when_used(
    r"应选(?P<each>\d{1,2})[名人](?:代表)?的(?:选区)?(?:有|为|共)?(?P<many>\d{1,3})个"
)
_ALL_SEATS = when_used(r"(?:共|合计|总共)(?:应选)?(?:代表)?(?P<at>(?P<said>\d{1,4})[名人])")


def check(page: Page) -> Iterator[Hit]:
    yield from _seats(page)
    for sentence in page.sentences:
        if "每" in sentence.text:
            inside = page.quantities_in(sentence.start, sentence.end)
            for product in ill_multiplied(page.text, inside):
                right = f"{plain(product.right)}{product.told.unit}"
                quote = page.text[product.told.start : product.told.end]
                says = {"quote": quote, "right": right}
                yield Hit(product.told.start, product.told.end, says)


def _seats(page: Page) -> Iterator[Hit]:
    for sentence in page.sentences_with(_SEATS):
        parts = [*_SEATS.finditer(sentence.text)]
        said = _ALL_SEATS.search(sentence.text, parts[-1].end()) if len(parts) > 1 else None
        right = sum(int(part["each"]) * int(part["many"]) for part in parts)
        if said and int(said["said"]) != right:
            start, end = (sentence.start + place for place in said.span("at"))
            yield Hit(start, end, {"quote": said["at"], "right": f"{right}名"})


RULE = Rule(
    code="N118",
    kind="sum_mismatch",
    name="每份乘起来不符",
    level=Level.WARNING,
    message="“{quote}”按每份的数算应为{right}",
    why="份数、每份、总数写在一句里，乘一下就知道对不对。",
    authority="算术；约定：平均数与总数出自同一口径",
    check=check,
    bad=(
        "应选3名代表的9个，应选2名的8个，应选1名的4个，共应选代表49名。",
        "12个村每村安排接待日4次，全年共46次。",
        "为8户困难家庭每户送去慰问金500元，共计4500元。",
        "全年共接待选民360人次，平均每月35人次。",
        "误工补贴每人100元，32人共发放3300元。",
        "10月8日至28日，每天安排6名代表参加巡查，共出动代表216人次。",
        "每村安装路灯8盏，6个村共安装路灯46盏。",
        "4个代表小组每组15人，共65名代表参加。",
    ),
    good=(
        "12个村每村安排接待日4次，全年共48次。",
        "每名代表联系选民不少于10户，62名代表共联系700户。",
        "10月8日至28日，每天安排6名代表参加巡查，共劝导群众216人次。",
        "全年共接待选民365人次，平均每月30人次。",
        "发现问题18个，对每个项目查看4次，共查看24次。",
        "每村推荐2人，9个村共推荐16人，有两个村只推荐了1人。",
    ),
)
