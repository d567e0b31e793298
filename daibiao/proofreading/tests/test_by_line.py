"""Lines that were read before are known, and told where they stand now."""

from __future__ import annotations

from collections.abc import Iterator

from daibiao.proofreading.checks.by_line import by_line
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Hit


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
