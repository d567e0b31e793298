"""Sentences of another paper, which speak of nothing that a people's congress has to do with.

Told by three things at once: two words of one other world (本品、服用), none of our own
(代表、村、主席团), and a text that speaks of that world in no other paragraph.
"""

from __future__ import annotations

import re
from bisect import bisect
from collections.abc import Iterator
from functools import cache

from daibiao.proofreading.page import Page
from daibiao.proofreading.parts.spans import Span
from daibiao.proofreading.searching.when_used import when_used
from daibiao.proofreading.words import rows

_OURS = when_used(
    "代表(?!大会的主要任务)|人大|主席团|选民|选举|选区|村[民委里干组的口]|[本全我各]村|[本全我各][镇乡县]|乡亲|[镇乡]政府|政府|群众|视察|调研|(?<=[表出办的])建议|建议[0-9]|审议|议案|民生|走访|监督|接待|联络站|履职|卫生院|派出所|供电所|开展|举办|组织|发放|秩序|整治|镇里|村里|集体|上门|惠农|惠民|第.小组|协调|帮助|安排|志愿者|议事|协商|加装|居民|社区|街道|工委|自查"
)
_OF_US = when_used("人大|主席团|选民|代表|[全本我][镇乡]")
_WE_ACT = when_used(
    "[^。]{0,8}(?:主席团|代表|人大)[^。]{0,12}(?:查看|协调|督促|得知|了解|建议|反映)"
)
_WE_SAY = when_used("[^，。\n]{0,8}(?:代表们?|[研察查议]组|为此)(?:建议|提出|认为|反映)[，：]")
_COUNTS = when_used(r"\d[%％]")
_FEWEST, _SPREAD, _LONGEST = 2, 3, 90


@cache
def _worlds() -> tuple[re.Pattern[str], dict[str, frozenset[int]]]:
    worlds: dict[str, set[int]] = {}
    for number, (words, _) in enumerate(rows("worlds")):
        for word in words.split():
            worlds.setdefault(word, set()).add(number)
    pattern = when_used("|".join(sorted(worlds, key=len, reverse=True)))
    return pattern, {word: frozenset(found) for word, found in worlds.items()}


def of_other_worlds(page: Page) -> Iterator[tuple[Span, str]]:
    """Such sentences, and the paper that each may come from."""
    pattern, worlds = _worlds()
    told: dict[int, dict[int, set[str]]] = {}
    for match in pattern.finditer(page.text):
        sentence = page.sentences[bisect(page.sentences, (match.start() + 1,)) - 1]
        for world in worlds[match[0]]:
            told.setdefault(world, {}).setdefault(sentence.start, set()).add(match[0])
    strange = {
        start: world
        for world, places in told.items()
        if "\n" not in page.text[min(places) : max(places)]
        for start, words in places.items()
        if len(words) >= _FEWEST + _is_taken_up(page.text, start)
        and not _is_proposed(page.text, start)
    }
    if not strange or len(page.lines) < _SPREAD:
        return
    last = -1
    for sentence in page.sentences:
        is_short = sentence.start in strange and len(sentence.text) <= _LONGEST
        is_short = is_short and not _is_embedded(page.text, sentence)
        if is_short and not _OURS.search(sentence.text) and _OF_US.search(page.text):
            if last == strange[sentence.start]:
                continue  # one paragraph is told once
            last = strange[sentence.start]
            yield sentence, rows("worlds")[strange[sentence.start]][1]


def _is_embedded(text: str, sentence: Span) -> bool:
    """What is pasted in stands at an end of its paragraph, and carries on no account."""
    before = text[text.rfind("\n", 0, sentence.start) + 1 : sentence.start]
    behind = text[sentence.end :].partition("\n")[0]
    goes_on = _COUNTS.search(sentence.text) and re.search(r"\d|调研|视察|检查", before)
    return bool(goes_on or (_OURS.search(before) and _OURS.search(behind)))


def _is_taken_up(text: str, start: int) -> bool:
    """学生洗不上热水澡，家长有意见。主席团到校查看: the paragraph goes on with what we did."""
    _, _, behind = text[start:].partition("\n")[0].partition("。")
    return bool(_WE_ACT.match(behind))


def _is_proposed(text: str, start: int) -> bool:
    """代表们建议，……: the rest of such a paragraph may speak of anything."""
    return bool(_WE_SAY.match(text, text.rfind("\n", 0, start) + 1))
