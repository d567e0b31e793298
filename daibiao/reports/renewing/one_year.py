"""Sentences that read like one year's own, told by their characters and pairs of characters.

No list can name every project, place and story. The weights are learnt by `bench/one_year.py`;
they only ever put a question to the clerk.
"""

from __future__ import annotations

import re
from pathlib import Path

from daibiao.proofreading.debris.strangers import clues
from daibiao.proofreading.debris.weighing import weight

WEIGHTS = Path(__file__).with_name("one_year.txt")
LIKELY = 0.5  # the logarithm of the odds
NAMED = "像是一件具体的事"
_SHORTEST = 10
# a form with blanks was nobody's year
_A_BLANK = re.compile("[xX×＊*_＿]")
_MARK = re.compile("【[^【】]*】")


def reads_like_one_year(sentence: str) -> bool:
    told = _MARK.sub("", sentence)
    if (
        len(told) < _SHORTEST
        or _A_BLANK.search(told)
        or not told.rstrip("”’」").endswith(tuple("。！？"))
    ):
        return False
    return weight(WEIGHTS, clues(told)) > LIKELY
