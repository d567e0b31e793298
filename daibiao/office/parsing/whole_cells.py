"""Tell a cell that is understood as a whole from one of which only some words are."""

import re
from functools import lru_cache

from daibiao.lib.date_tokens import DAY_OR_MONTH_IN_CELL
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing.choice_matching import match_choice_codes, without_incidentals
from daibiao.office.parsing.origins import WHOLE_CELL, ValueOrigin, part_of
from daibiao.office.parsing.schemas import choice_words, unsure_words
from daibiao.office.parsing.synonyms import find_known_variant
from daibiao.office.parsing.words import plain_cell

# Choices that say how far something has come. Other choices name a kind, which more words
# describe but do not take back.
_STATES = frozenset(
    {
        *("Result", "ResultClass", "Outcome", "PlanState", "FindingState", "HomeState"),
        *("Condition", "Fate", "Presence", "Performed", "Satisfaction"),
    }
)
# What may stand beside a state without changing it: 已办结，群众满意.
_COMPANIONS = ("Satisfaction",)
_TENTATIVE = re.compile(r"拟|部分|一半|大半|(?<![接招对])待|预计|预算|计划|准备|打算|争取|暂")
_QUALIFIER = re.compile(rf"{_TENTATIVE.pattern}|[未没不退欠]")
_CLAUSES = re.compile(r"[，,；;。、（）()\[\]【】:：\-—\s]+|并且?")
_WHEN = lazy_re(f"于?{DAY_OR_MONTH_IN_CELL}份?[底初]?")
_UNFINISHED = re.compile(
    r"(?:[还尚暂]?(?:未|没有?)|[正还]在|预计|计划|即将|明年|继续|拟|待)[^已了]{1,10}"
    r"|[^已了]{2,6}中|在建|已?[开动停]工|缓建|停建"
)
_EMPHASIS = re.compile(r"^(?:现在?|目前|均|都|问题|群众|本人|代表|双方)+|全部|全面|彻底|按[时期]")


def is_qualified(text: str) -> bool:
    """Whether a text has a word that may take back the rest of it: 拟, 未, 部分."""
    return _QUALIFIER.search(text) is not None


def is_tentative(text: str) -> bool:
    """Whether a text may speak of what is only intended, or done in part."""
    return _TENTATIVE.search(text) is not None


def undated_clauses(text: str) -> list[str]:
    """Return the clauses of a text without their dates."""
    return [clause for clause in _CLAUSES.split(_WHEN.sub("", text)) if clause]


def says_only_unfinished(text: str) -> bool:
    """Whether every clause says that something is not done, or under way: 还在装修."""
    clauses = undated_clauses(text)
    return bool(clauses) and all(map(_UNFINISHED.fullmatch, clauses))


def origin_of_words(text: str) -> ValueOrigin:
    """Return the origin of a day or number that stands in a text beside its label."""
    return part_of(text) if is_qualified(text) else WHOLE_CELL


def origin_of_choice(choices: str, text: str) -> ValueOrigin:
    """Return the origin of a choice that was read from this text."""
    return WHOLE_CELL if is_understood(choices, text) else part_of(text)


@lru_cache(maxsize=8192)
def is_understood(choices: str, text: str) -> bool:
    """Whether every clause of the text is a listed word, and they agree."""
    if is_listed(choices, text):
        return True
    if choices not in _STATES:
        return not is_tentative(text)
    if says_only_unfinished(text):
        return match_choice_codes(choices, text) == ("open",)
    clauses = undated_clauses(without_incidentals(choices, text))
    own = [clause for clause in clauses if is_listed(choices, clause)]
    are_known = all(
        clause in own or any(is_listed(other, clause) for other in _COMPANIONS)
        for clause in clauses
    )
    meanings = {match_choice_codes(choices, clause) for clause in own} - {()}
    return are_known and bool(own) and len(meanings) <= 1


def is_listed(choices: str, text: str) -> bool:
    """Whether the text is one word of the vocabulary, in any of its usual spellings."""
    words = choice_words(choices)
    bare = plain_cell(without_incidentals(choices, text))
    short = _EMPHASIS.sub("", bare).replace("已经", "已").removesuffix("了")
    spellings = (plain_cell(text), bare, short, short.removeprefix("已"), f"{short}类")
    if any(word in words or word in unsure_words(choices) for word in spellings):
        return True
    # One more character cannot say anything else, unless it is a qualifier: 不成功 beside 不成.
    is_longer_form = len(short) > 2 and short[:-1] in words and not is_qualified(short[-1])
    return (is_longer_form and short[-1] != "中") or find_known_variant(short, words) in words
