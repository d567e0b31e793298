"""Sentences that came from elsewhere, told by their characters and pairs of characters.

The weights are learnt by `bench/strangers.py`. They are a guess beside the rules that know their
words, so what they find is shown to the clerk and never cut out unasked.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from itertools import zip_longest
from operator import add

from daibiao.proofreading.debris.weighing import ALWAYS, weight
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import MAY_BELONG, Hit
from daibiao.proofreading.searching.when_used import when_used

IS_STRANGE = "strangers"
KINDS = ("paywall_marker", "injected_ad", "web_residue", "wrong_document")
SENTENCE = when_used(r"[^。！？\s][^。！？\n]*[。！？]?[”）]?")
_NUMBER, _SPACE = when_used(r"\d+"), when_used(r"\s+")
SHORTEST, LONGEST, _STEP = 5, 60, 10
# logarithms of odds: what is pasted in mostly fills a line, or ends one
LIKELY, _AT_THE_END, _INSIDE = 1.0, 1.9, 2.5
_UNLIKELY = -3.0
_FEWEST_LINES, _LINES = 3, 5_000
_OF_US = when_used("人大|主席团|选民|代表|群众|[全本我][镇乡]")


def strangers(page: Page, kind: str) -> Iterator[Hit]:
    """Only within a paper of ours: a sentence alone is strange to nothing."""
    for start, end, told in _in_a_paper(page.text):
        if told == kind:
            yield Hit.cutting(start, end, {"quote": page.text[start:end]}, MAY_BELONG)


@lru_cache(2)
def _in_a_paper(text: str) -> tuple[tuple[int, int, str], ...]:
    lines = text.split("\n")
    if len(lines) < _FEWEST_LINES or not _OF_US.search(text):
        return ()
    found, begin = [], 0
    for line, below in zip_longest(lines, lines[1:], fillvalue=""):
        told = _in_a_line(line)
        if told and not _heads_a_table(line, below):
            found += [(begin + start, begin + end, kind) for start, end, kind in told]
        begin += len(line) + 1
    return tuple(found)


def _heads_a_table(line: str, below: str) -> bool:
    cells = below.split()
    return len(line.split()) == len(cells) > 1 and cells[-1][0].isdigit()


@lru_cache(_LINES)
def _in_a_line(line: str) -> tuple[tuple[int, int, str], ...]:
    """Those that follow one another are one."""
    spans: list[tuple[int, int]] = []
    for match in SENTENCE.finditer(line):
        if not SHORTEST <= len(match[0]) <= LONGEST or _OF_US.search(match[0]):
            continue
        least = _INSIDE if line[match.end() :].strip() else _AT_THE_END if match.start() else LIKELY
        if weight(IS_STRANGE, clues(match[0])) > least:
            goes_on = spans and spans[-1][1] == match.start()
            spans.append((spans.pop()[0] if goes_on else match.start(), match.end()))
    return tuple((start, end, kind_of(line[start:end])) for start, end in spans)


def reads_like_ours(sentence: str) -> bool:
    """What a rule suspects by a weak sign is then left alone."""
    return weight(IS_STRANGE, clues(sentence)) < _UNLIKELY


def kind_of(sentence: str) -> str:
    seen = clues(sentence)
    return max(KINDS, key=lambda kind: weight(f"{IS_STRANGE}_{kind}", seen))


def clues(sentence: str) -> set[str]:
    """Every number is one 0; ^ and $ stand for the two ends."""
    told = _SPACE.sub("_", _NUMBER.sub("0", sentence)).replace("#", "＃")
    pairs = map(add, f"^{told}", f"{told}$")
    return {f"{ALWAYS}is", f"{ALWAYS}of{len(told) // _STEP}", *told, *pairs}
