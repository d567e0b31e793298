"""Where a slip of the hand stands in a text, told with the word that it spoils."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator
from itertools import islice

from daibiao.proofreading.language.lexicon import rarity
from daibiao.proofreading.language.names import may_be_a_name
from daibiao.proofreading.language.neighbours import BEGIN, END, as_numbers
from daibiao.proofreading.searching.holding import Lines
from daibiao.proofreading.searching.literals import LONG
from daibiao.proofreading.searching.when_used import when_used
from daibiao.proofreading.typos.likelier import Change, changes
from daibiao.proofreading.typos.odd_places import all_odd_places, odd_places
from daibiao.proofreading.typos.sieve import sifted

_STRETCH = when_used(r"[\u4e00-\u9fff\d.,]{3,}")
_RUN = when_used("[\u4e00-\u9fff0]{3,}")
_SIGN = when_used(r"\d[\d.,]*|[^\d]")
# 1.老楼加装电梯 is no number of 老
_LIST_MARK = when_used(r"(?m)^[ \u3000]*\d{1,2}[.．](?=\D)")
_PAIR = 2
A_NAME = 1.4  # how much surer it must be where a name may stand


def heard(text: str, doubted: Container[str] | None = None) -> Iterator[tuple[int, int, str]]:
    """Start, end and what was meant; where stretches are `doubted`, the others have nothing."""
    for stretch in _STRETCH.finditer(_LIST_MARK.sub(_blank, text)):
        for run in _RUN.finditer(as_numbers(stretch[0])):
            whole = f"{BEGIN}{run[0]}{END}"
            if doubted is not None and whole not in doubted:
                continue
            for start, end, right in _told(run[0], changes(whole, odd_places(whole))):
                first = _place(stretch[0], run.start() + start)
                last = _place(stretch[0], run.start() + end - 1)
                yield stretch.start() + first, stretch.start() + last + 1, right


def _blank(mark: re.Match[str]) -> str:
    return " " * len(mark[0])


def with_slips(lines: Lines) -> tuple[set[str], set[int]]:
    """The stretches in which `heard` may find something, and their lines; each different one is
    looked at once.
    """
    numbers: dict[str, list[int]] = defaultdict(list)
    for number, line in enumerate(as_numbers(_LIST_MARK.sub(_blank, lines.text)).split("\n")):
        for run in _RUN.findall(line):
            numbers[f"{BEGIN}{run}{END}"].append(number)
    if len(lines.text) > LONG:
        doubted = sifted([*numbers])
    else:
        doubted = {whole for whole, odd in all_odd_places(numbers) if changes(whole, odd)}
    return doubted, {number for whole in doubted for number in numbers[whole]}


def _told(run: str, found: Iterable[Change]) -> Iterator[tuple[int, int, str]]:
    """The likeliest change of each place."""
    taken: set[int] = set()
    for change in found:
        around = range(change.start - 1, change.end + 1)
        is_sure = change.score > A_NAME or not may_be_a_name(run, change.start)
        if is_sure and taken.isdisjoint(around) and not _is_terse(run, change):
            taken.update(around)
            yield _as_word(run, change)


def _is_terse(run: str, change: Change) -> bool:
    """看预算、审报告: a clause may begin with a verb of one character."""
    is_behind_the_first = change.start == change.end == 1 and run[0] + change.right in rarity()
    return is_behind_the_first and run[1 : 1 + _PAIR] in rarity()


def _as_word(run: str, change: Change) -> tuple[int, int, str]:
    """审了 is told as 审议了, not as a missing 议."""
    start, end, right = change.start, change.end, change.right
    if not right:  # 公斤斤 has one 斤 too many
        return start, end + 1, run[end]
    before, behind = run[start - 1] if start else "", run[end : end + 1]
    if before and (before + right in rarity() or not behind):
        return start - 1, end, before + right
    if behind and len(right) < _PAIR:
        return start, end + 1, right + behind
    return start, end, right


def _place(stretch: str, at: int) -> int:
    """Where in the text the character stands that is the `at`th with numbers as one sign."""
    signs = _SIGN.finditer(stretch)
    return next(islice((sign.start() for sign in signs), at, None), len(stretch))
