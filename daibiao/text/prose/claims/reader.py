"""Read quantities as claims: what is counted, whose, when, on what basis, and done or planned.

Every word near a number fills one of these roles or is filler. Any other goes into
`Claim.unknown_words`, and the user must be asked before the number is compared with a register.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.text.prose.claims.claim import UNCLEAR, Claim, heading_claim
from daibiao.text.prose.claims.frame import NO_FRAME, Frame
from daibiao.text.prose.claims.lead_ins import attach_subjects
from daibiao.text.prose.claims.line_reader import LineReader
from daibiao.text.prose.claims.origins import without_origins
from daibiao.text.prose.claims.outline import lines_of
from daibiao.text.prose.claims.references import (
    resolve_first_person,
    resolve_former_latter,
    resolve_village_home,
)
from daibiao.text.prose.claims.scope import THIS_YEAR, ClaimScope
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import NO_NAMES, NameIndex, Names, Role, Word, words_of
from daibiao.text.prose.quantities.slots import Slot
from daibiao.text.prose.reported_year import Basis

# 接待日收集意见｜110条: the next row may be of these alone
_NARROWING = frozenset({"接待日", "走访", "座谈", "视察", "调研", "执法检查", "评议", "述职"})
_NARROWING |= {"结转", "会上", "闭会"}
# in such a paper 已答复67件 need not say of what
_ON_SUGGESTIONS = re.compile(
    r"\s*(?:[^\n。]{0,40}\n+)?[^\n。]{0,50}建议[^\n。]{0,10}[办督]理?[^\n。]{0,16}\n"
)
_A_YEAR = lazy_re(r"20\d\d")
_COUNTED = frozenset({"意见", "建议", "代表建议", "问题", "纠纷"})


def read_claims(
    text: str,
    slots: Sequence[Slot] | None = None,
    names: Names = NO_NAMES,
    frame: Frame = NO_FRAME,
) -> tuple[Claim, ...]:
    """Return the claim of each slot, in order; `names` are those of the town's places and
    people.
    """
    quantity_slots = parse(text).slots if slots is None else slots
    year = frame.year or parse(text).reported_year(Basis.MENTIONED)
    names = names if isinstance(names, NameIndex) else NameIndex(names)
    claims: dict[int, Claim] = {}
    row_topics: list[frozenset[str]] = []
    at = previous_start = 0
    title_topics = [frozenset({"代表建议"})] if is_on_suggestions(text) else []
    for line in lines_of(text, names, frame):
        line_slots = []
        while at < len(quantity_slots) and quantity_slots[at].start < line.end:
            if quantity_slots[at].start >= line.start:
                line_slots.append(quantity_slots[at])
            at += 1
        if line_slots:
            words = frame.apply(text, words_of(text, line.start, line.end, names))
            if not frame.owner:
                words = resolve_first_person(text, line.above.owner, words, names)
            words = [*without_origins(text, words, line.above.owner, names)]
            words = resolve_former_latter(
                resolve_village_home(text, words, line.above.owner, names)
            )
            words = [_limit_to_period(text, word, line.above) for word in words]
            words = [*_in_opening_year(text, words)]
            reader = LineReader(text, line.above, year, names, line.heading)
            reader.earlier_topics += title_topics
            if _is_next_row(text, previous_start, line.end):
                reader.earlier_topics[:0] = row_topics
            line_claims = list(reader.read(words, line_slots))
            line_claims = list(attach_subjects(text, line, words, line_claims))
            claims |= {claim.slot.start: claim for claim in line_claims}
            row_topics, previous_start = (
                [_row_topic(claim) for claim in line_claims[-1:]],
                line.start,
            )
    return tuple(claims.get(slot.start) or heading_claim(slot) for slot in quantity_slots)


def is_on_suggestions(text: str) -> bool:
    """Return whether its title says that the paper is on how the deputies' suggestions were
    handled.
    """
    return _ON_SUGGESTIONS.match(text) is not None


def _limit_to_period(text: str, word: Word, above: ClaimScope) -> Word:
    """In a report on three quarters, make 今年以来 those months, and 目前 not the year's end."""
    if not above.months.startswith("1-"):
        return word
    if text.startswith("今年以来", word.start):
        return replace(word, meaning=above.months)
    return replace(word, meaning="unclear") if word.meaning == "sofar" else word


def _in_opening_year(text: str, words: Sequence[Word]) -> Iterator[Word]:
    """Yield the words, with 全年 as the year that opens its sentence: 2025年，……，全年接待."""
    opening: Word | None = None
    for before, word, after in zip([None, *words], words, [*words[1:], None], strict=False):
        is_alone = after is not None and after.role is Role.CLAUSE
        if before is None or before.role is Role.SENTENCE:
            is_a_year = word.meaning in {"past", THIS_YEAR} or _A_YEAR.fullmatch(word.meaning)
            opening = word if word.role is Role.WHEN and is_a_year and is_alone else None
        elif opening and word.meaning == "year" and text.startswith("全年", word.start):
            yield replace(word, meaning=opening.meaning)
            continue
        elif word.role is Role.WHEN:
            opening = None
        yield word


def _is_next_row(text: str, start: int, end: int) -> bool:
    """Return whether two lines are rows of one table, so that 办结｜150条 are of the row above."""
    return text.count("\n", start, end) == 1 and text.find("。", start, end) < 0


def _row_topic(row: Claim) -> frozenset[str]:
    """Return the meanings that the next row inherits, marked unclear if this row is a subset."""
    is_subset = row.meanings & _NARROWING and row.meanings & _COUNTED
    return (
        row.meanings if row.is_of_the_town_and_year and not is_subset else row.meanings | {UNCLEAR}
    )
