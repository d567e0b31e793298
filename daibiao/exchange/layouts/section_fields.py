"""Finds the field that section titles stand in for: a deputy or a category above each group."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence

from daibiao.catalogue import BY_CODE
from daibiao.exchange.columns.match import Match
from daibiao.lib.surnames import is_named_like_them, may_be_a_name
from daibiao.reading.cells import are_people
from daibiao.reading.choice_matching import match_choice_codes
from daibiao.reading.guessing import guess_choice
from daibiao.reading.schemas import Field
from daibiao.registers.columns import Kind

_A_PLACE = re.compile(r".+(?:[村庄屯沟湾寨坝坪堡岭塬峪洼滩营店组站家]|社区)")
_OCCASION = "occasion"
_AN_EVENT = re.compile(r"[^月:：]*(?:会议?|活动|培训班?|视察|调研|检查)")
_TIME_WORD = re.compile(r"[\d月]|季度|半年")
MIN_SECTIONS = 2
MAX_SECTION_LENGTH = 14
MIN_MATCHING_SHARE = 0.8


def infer_section_field(
    match: Match, words: Sequence[str], villages: Collection[str]
) -> Field | None:
    """Return the one field without a heading that most section titles fit, or None."""
    occasion = next((field for field in match.open if field.name == _OCCASION), None)
    if occasion and words and all(map(_AN_EVENT.fullmatch, words)):
        return occasion
    if not may_be_field_values(words, villages):
        return None
    free = [*match.open, *(field for field in match.kind.fields if field.name in match.guessed)]
    people = [field for field in match.open if field.kind is Kind.PERSON]
    if _are_names(words):
        deputies = [field for field in people if "代表" in field.heading] or people
        return deputies[0] if len(deputies) == 1 else None
    state = BY_CODE[match.kind.code].state
    choices = [field for field in free if field.kind is Kind.CHOICE and field.name != state]
    scores = {field.name: _score_choices(field, words) for field in choices}
    best, second = (*sorted(scores.values(), reverse=True), 0.0, 0.0)[:2]
    is_clear = best * 2 >= len(words) and best > second
    return next(field for field in choices if scores[field.name] == best) if is_clear else None


def may_be_field_values(words: Sequence[str], villages: Collection[str]) -> bool:
    """Whether there are several titles, and most are neither places nor times."""
    places = sum(
        bool(_A_PLACE.fullmatch(word)) or any(village.startswith(word) for village in villages)
        for word in words
    )
    others = sum(len(word) > MAX_SECTION_LENGTH or bool(_TIME_WORD.search(word)) for word in words)
    return len({*words}) >= MIN_SECTIONS and (places + others) * 2 < len(words)


def _are_names(words: Sequence[str]) -> bool:
    names = [word for word in words if are_people(word) or is_named_like_them(word)]
    return len(names) >= MIN_MATCHING_SHARE * len(words) and any(map(may_be_a_name, names))


def _score_choices(field: Field, words: Sequence[str]) -> float:
    """Return the number of choices that the words name; a near match counts half."""
    known = {code for word in words for code in match_choice_codes(field.choices, word)[:1]}
    alike = {guess_choice(field.choices, word) for word in words} - {None, *known}
    return len(known) + len(alike) / 2 if len(known) + len(alike) >= MIN_SECTIONS else 0.0
