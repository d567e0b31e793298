"""N126 算不出这个数：编制5人，在岗3人，空编3人。"""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.numbers.totals import make_what_was_told
from daibiao.proofreading.numbers.worked_out import ill_worked_out
from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.quantities import plain
from daibiao.proofreading.rule import Hit, Level, Rule
from daibiao.proofreading.searching.when_used import A_DIGIT


def check(page: Page) -> Iterator[Hit]:
    for sentence in page.sentences:
        inside = page.quantities_in(sentence.start, sentence.end)
        if len(inside) <= len("ab") or make_what_was_told(page, inside):
            continue
        for wrong in ill_worked_out(page.text, inside):
            told = wrong.told
            if page.text[told.end : told.end + 1].isdigit():
                continue  # 1分50秒 is one time
            says = {"quote": page.text[told.start : told.end], "right": plain(wrong.right)}
            yield Hit(told.start, told.end, says)


RULE = Rule(
    code="N126",
    kind="sum_mismatch",
    name="由别的数算不出",
    level=Level.WARNING,
    message="由这句里别的数算，“{quote}”应为{right}",
    why="剩多少、缺多少、多出多少，听的人当场就能算出来。",
    authority="算术",
    check=by_line(check, A_DIGIT),
    bad=(
        "编制5人，在岗3人，空编3人。",
        "工期原定90天，实际用了75天，提前20天完工。",
        "原有路灯60盏，新装20盏，现有路灯85盏。",
        "报名的有50人，来了46人，5人缺席。",
    ),
    good=(
        "编制5人，在岗3人，空编2人。",
        "全镇有党员30名，今年发展2名，比去年多1名。",
        "原有路灯60盏，新装20盏，现有路灯80盏。",
        "修路3公里，每公里30万元，节省了5万元。",
        "上次用了6分10秒，这次用了4分20秒，快了1分50秒。",
    ),
)
