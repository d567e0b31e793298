"""Function words that make a number distributive, one-off or hypothetical."""

from __future__ import annotations

import re
from functools import cache
from importlib.resources import files

from daibiao.prose.quantities.slots import Slot
from daibiao.reports.renewing.matching.reasons import Evidence, Reason

# the number's own clause may take it back: 只要有事就上门，全年走访200户
_IN_ALL = re.compile("全年(?!只)|今年|本年|年内|一年[下来]|共|(?<![年期])累计")
_NEVER_OVERRIDDEN = re.compile("为例|最[多少]的|人大代表")
_MAX_LOOKBACK = 160


def function_word_objection(text: str, slot: Slot) -> Evidence | None:
    """Return an objection if a pattern of `small_words.tsv` precedes the slot, else None."""
    line = text[max(text.rfind("\n", 0, slot.start) + 1, slot.start - _MAX_LOOKBACK) : slot.start]
    last_sentences = "。".join(line.split("。")[-2:])
    sentence = re.split(r"[。；！？]|\d[^，、。；]*", line)[-1]
    clause = re.split("[，：、]", sentence)[-1]
    stretches = {"clause": clause, "sentence": sentence, "before": last_sentences}
    for where, pattern, reason in _load_patterns():
        match = pattern.search(stretches[where])
        is_overridden = _IN_ALL.search(clause) and not (
            match and _NEVER_OVERRIDDEN.search(match[0])
        )
        if match and not is_overridden:
            return Evidence(Reason.QUALIFIED, f"有“{match[0][-8:]}”，{reason}")
    return None


@cache
def _load_patterns() -> tuple[tuple[str, re.Pattern[str], str], ...]:
    lines = files(__package__).joinpath("small_words.tsv").read_text("utf-8").splitlines()
    rows = (line.split("\t") for line in lines if not line.startswith("#"))
    return tuple((where, re.compile(pattern), reason) for where, pattern, reason in rows)
