"""Numbers that belong together but stand apart are read again as the one sentence that they mean.

Each sign keeps its place, so what is found there is told where it stands in the text.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache

from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.replacements import difference
from daibiao.proofreading.rule import Check, Hit
from daibiao.proofreading.searching.when_used import when_used

_LABELLED = r"[\u4e00-\u9fff]{2,8}：\d[\d.]{0,8}(?:[件条名人个张票份%％]|万?元)"
_COUNT = r"\d{1,6}(?:[件条名人个起项]|万?元)"
_WORDS = r"[^。\n]"
# 建议总数：45件, 已办结：41件, 办结率：91%, each on its line
_LINES = when_used(rf"(?<![^\n]){_LABELLED}(?:\n{_LABELLED}){{2,11}}(?![^\n])")
# 收到建议48件。经审查，立案45件…; 收到建议48件。一是农业类20件；…
_GOES_ON = when_used(
    rf"[\u4e00-\u9fff]{{2,12}}{_COUNT}。"
    rf"(?:(?:经审[查核议]|截至目前|目前|至今)，|一是(?=[\u4e00-\u9fff]{{2,6}}类\d)){_WORDS}{{8,120}}。"
)
# 收到建议48件，比上年增加5件，其中…
_ASIDE = when_used(
    rf"[\u4e00-\u9fff]{{2,12}}{_COUNT}，[比较](?:上|去)年度?(?:增加|减少|[多少])了?{_COUNT}，其中{_WORDS}{{8,120}}。"
)
_AS_A_SENTENCE = str.maketrans("：\n", "为，")
_COMPARED = re.compile(r"(?<=，)[比较][^，]+")


def also_in_one_sentence(check: Check) -> Check:
    """The same check, which is asked about such stretches too."""

    def checked(page: Page) -> Iterator[Hit]:
        found = [*check(page)]
        yield from found
        for start, sentence in _sentences(page.text):
            end = start + len(sentence.text)
            if not any(hit.start < end and start < hit.end for hit in found):
                typed = page.text[start:end]
                yield from (
                    _as_typed(h, sentence.text, typed).moved(start) for h in check(sentence)
                )

    return checked


def _as_typed(hit: Hit, sentence: str, typed: str) -> Hit:
    """The signs that were exchanged for reading do not get into the replacement."""
    if not hit.replacement:
        return hit
    head, new, tail = difference(sentence[hit.start : hit.end], hit.replacement)
    whole = typed[hit.start : hit.start + head] + new + typed[hit.end - tail : hit.end]
    return replace(hit, replacement=whole)


@lru_cache(2)
def _sentences(text: str) -> list[tuple[int, Page]]:
    told = [(m.start(), m[0].translate(_AS_A_SENTENCE)) for m in _LINES.finditer(text)]
    told += [(m.start(), _joined(m[0])) for m in _GOES_ON.finditer(text)]
    told += [(m.start(), _COMPARED.sub(_blank, m[0], 1)) for m in _ASIDE.finditer(text)]
    return [(start, Page(sentence)) for start, sentence in told]


def _joined(told: str) -> str:
    return told.replace("。一是", "，其中").replace("。", "，", told.count("。一是") == 0)


def _blank(aside: re.Match[str]) -> str:
    return "这" * len(aside[0])
