"""Lines that were read before are known, and told where they stand now."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.checks.patterns import every
from daibiao.proofreading.debris.lost_numbers import clues
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit
from daibiao.proofreading.searching.literals import LONG


def test_a_line_is_read_once_and_found_wherever_it_stands() -> None:
    read = []

    def check(page: Page) -> Iterator[Hit]:
        read.append(page.text)
        if "错" in page.text:
            at = page.text.index("错")
            yield Hit(at, at + 1)

    checked = by_line(check)
    assert [hit.start for hit in checked(Page("有错\n没有\n有错"))] == [1, 7]
    assert [hit.start for hit in checked(Page("没有\n\n有错"))] == [5]
    assert read == ["有错", "没有", ""]


def test_what_speaks_for_a_lost_number_lies_in_its_own_line() -> None:
    line = "共投入万元。"
    among = f"整修道路3万元\n{line}\n另有5万元"
    at, there = line.index("万元"), among.index(line) + line.index("万元")
    assert clues(among, there, there + 2) == clues(f"\n{line}\n", at + 1, at + 3)


def test_a_line_that_stands_twice_in_a_long_new_text_is_told_once_in_each_place() -> None:
    text = "\n".join(["有错", *(f"第{number}行" for number in range(LONG // 4)), "有错"])
    assert [hit.start for hit in by_line(every("错"))(Page(text))] == [1, len(text) - 1]
