"""Rule L106: the text refers to an attachment that is not listed, such as 附件3 of two."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import to_number
from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Hit, Level, Rule

_NUMBER = r"\d{1,2}|[一二三四五六七八九十]{1,2}"
_CITED = lazy_re(rf"(?:见|按|附|参照|填写|依照)(?P<at>附件(?P<number>{_NUMBER}))(?!\d)")
_LIST = lazy_re(
    r"(?:^|\n)[ \u3000]*附件?[：:](?P<list>[^\n]*(?:\n[ \u3000]*\d{1,2}[.．、][^\n]*)*)"
)
_ITEM = lazy_re(r"(?:^|\n)[ \u3000]*(?P<number>\d{1,2})[.．、]")


def check(page: Page) -> Iterator[Hit]:
    listed = _LIST.search(page.text)
    numbers = {int(item["number"]) for item in _ITEM.finditer(listed["list"])} if listed else set()
    if numbers:
        for match in _CITED.finditer(page.text):
            if to_number(match["number"]) not in numbers:
                yield Hit(*match.span("at"), {"quote": match["at"], "most": max(numbers)})


RULE = Rule(
    code="L106",
    kind="count_mismatch",
    name="没有这个附件",
    level=Level.WARNING,
    message="没有{quote}，只列到附件{most}",
    why="附件增减以后，正文里的编号往往忘了改。",
    authority="GB/T 9704-2012：附件序号和名称前后标注一致",
    check=check,
    bad=("办理情况详见附件3。\n附件：1.办理情况表\n　　　2.实事项目清单",),
    good=("办理情况详见附件2。\n附件：1.实事项目清单\n　　　2.办理情况表",),
)
