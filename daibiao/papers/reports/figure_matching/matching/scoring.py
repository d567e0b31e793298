"""Score how well each figure fits the words of a claim."""

from __future__ import annotations

from collections.abc import Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from functools import lru_cache

from daibiao.papers.reports.figure_matching.matching.figure_words import (
    KINDS,
    WORDINGS,
    Wording,
    unit_score,
    wordings_for_unit,
)
from daibiao.text.prose.claims.claim import UNCLEAR, Claim
from daibiao.text.prose.lexicon.vocabulary import THINGS

Words = frozenset[str]
OWN_TERM_SCORE = 3.0
NEAR_TERM_SCORE = 2.0
HINT_SCORE = 1.5
CONTEXT_SCORE = 1.0
MISSING_PENALTY = 2.5
UNEXPECTED_PENALTY = 1.5
EXACT_UNIT_SCORE = 3.0
# Too general to identify a register on their own.
_VAGUE = frozenset(
    [
        *(
            "会议",
            "召开",
            "活动",
            "占",
            "覆盖",
            "完成",
            "建成",
            "新建",
            "验收",
            "配齐",
            "筛选",
            "推选",
        ),
        *(
            "制定",
            "落实",
            "提出",
            "收到",
            "收集",
            "参加",
            "发放",
            "投入",
            "拨付",
            "支出",
            "结余",
            "解决",
        ),
        *("办理", "办结", "整改", "答复", "研究", "听取", "意见", "建议", "问题", "资料"),
        *("脱贫户", "监测户", "一般户", "困难户", "行政村", "代表总数", "满意率"),
    ]
)
_ACTORS = frozenset({"代表", "镇代表"})
RECENT_CONTEXTS = 3
CACHE_SIZE = 4000
ACTING = frozenset({"主席团", "党委"})


@dataclass(frozen=True, order=True)
class Fit:
    """A scored figure, with its count of `missing` terms and the claim's `unexpected` ones."""

    score: float
    code: str
    missing: int = 0
    unexpected: tuple[str, ...] = ()

    @property
    def is_whole(self) -> bool:
        return not (self.missing or self.unexpected)


@dataclass(frozen=True)
class ClaimWords:
    """The words of a claim, as `Claim` has them."""

    meanings: Words
    near: Words
    hints: Words
    earlier: tuple[Words, ...]
    picked: Words


def fits_of(claim: Claim) -> tuple[Fit, ...]:
    """Score every figure that shares a term with the claim."""
    return _fits_of(claim.slot.unit, _words_of(claim))


def fits_without_context(claim: Claim) -> list[Fit]:
    """Return the one figure whose terms are at the number, with no unexpected term: 接待17人次.

    Within a register the first line of `figure_words.txt` wins: 女代表 are those of all levels.
    """
    claim_words = _words_of(claim)
    is_unclear = UNCLEAR in frozenset[str]().union(*claim_words.earlier[:1])
    is_vague = (claim_words.meanings - _ACTORS or claim_words.meanings) <= _VAGUE
    if is_unclear or (is_vague and not (claim.names and claim_words.meanings - THINGS)):
        return []
    codes = _codes_by_own_terms(claim)
    if codes and codes[0].startswith("deputies.") and "代表" not in claim.content:
        return []  # 全镇有党员1260名
    return [Fit(OWN_TERM_SCORE, codes[0])] if len(_registers(codes)) == 1 else []


def matches_several_registers(claim: Claim) -> bool:
    """Whether figures of several registers match the claim: 有代表146人次参加."""
    return len(_registers(_codes_by_own_terms(claim))) > 1


def _registers(codes: Sequence[str]) -> set[str]:
    return {code.partition(".")[0] for code in codes}


def _codes_by_own_terms(claim: Claim) -> list[str]:
    claim_words = _words_of(claim)
    recent = claim_words.meanings.union(*claim_words.earlier[:RECENT_CONTEXTS])
    return [
        wording.code
        for wording, measure in wordings_for_unit(claim.slot.unit)
        if measure == EXACT_UNIT_SCORE
        and wording.near
        and all(words & recent for words in wording.recent)
        and all(words & claim_words.meanings for words in wording.near)
        and not _last_subject(claim_words, wording)
        and not _unexpected_terms(wording, claim_words, frozenset())
    ]


def fits_in_register(claim: Claim, register: str, context: Words) -> list[Fit]:
    """Match within the previous number's register: 群众反映问题71条，座谈会上提21条.

    `context` holds the nouns of that number.
    """
    claim_words = _words_of(claim)
    here = claim_words.meanings | claim_words.hints
    recent = claim_words.meanings.union(*claim_words.earlier[:RECENT_CONTEXTS])
    hits_by_code: dict[str, int] = {}
    never = {other.code for other in WORDINGS if other.never & claim_words.meanings}
    for wording, measure in wordings_for_unit(claim.slot.unit):
        is_known = all(words & (here | context) for words in wording.near)
        hits = sum(bool(words & here) for words in wording.near)
        if (
            wording.code.startswith(f"{register}.")
            and wording.code not in never
            and measure == EXACT_UNIT_SCORE
            and is_known
            and all(words & recent for words in wording.recent)
            and (hits >= max(1, len(wording.near) - 1) or not claim_words.meanings)
            and not any(words & KINDS and not words & context for words in wording.context)
            and not _unexpected_terms(wording, claim_words, frozenset())
        ):
            hits_by_code[wording.code] = max(hits, hits_by_code.get(wording.code, 0))
    best = [code for code, hits in hits_by_code.items() if hits == max(hits_by_code.values())]
    return [Fit(OWN_TERM_SCORE, code) for code in best] if len(best) == 1 else []


def _words_of(claim: Claim) -> ClaimWords:
    return ClaimWords(
        claim.meanings, claim.later_meanings, claim.hints, claim.earlier_topics, claim.subset_verbs
    )


@lru_cache(CACHE_SIZE)
def _fits_of(unit: str, claim_words: ClaimWords) -> tuple[Fit, ...]:
    here = claim_words.meanings | claim_words.near | claim_words.hints
    near = (both for both in wordings_for_unit(unit) if both[0].required & here)
    fits = ((_fit(wording, claim_words, measure), measure) for wording, measure in near)
    return tuple(fit for fit, measure in fits if fit.score > measure)


def _fit(wording: Wording, claim_words: ClaimWords, measure: float) -> Fit:
    context = _last_subject(claim_words, wording)
    scores = [_term_score(words, claim_words) for words in wording.near]
    scores += [_term_score(w, claim_words) or _context_score(w, context) for w in wording.context]
    recent = claim_words.meanings.union(*claim_words.earlier[:RECENT_CONTEXTS])
    scores += [_context_score(words, recent) for words in wording.recent]
    lacks_own_term = not any(
        words & (claim_words.meanings | claim_words.hints) for words in wording.near
    )
    missing = scores.count(0) + lacks_own_term
    unexpected = _unexpected_terms(wording, claim_words, context)
    score = (
        measure / 2 + sum(scores) - MISSING_PENALTY * missing - UNEXPECTED_PENALTY * len(unexpected)
    )
    return Fit(round(score, 2), wording.code, missing, tuple(sorted(unexpected)))


def _unexpected_terms(wording: Wording, claim_words: ClaimWords, context: Words) -> Words:
    """Words near the number that the figure does not know.

    Behind 实用技术培训9期, 参训560人次 are those of that kind of course alone.
    """
    unexpected = (claim_words.meanings | claim_words.near) - wording.allowed
    unexpected |= (claim_words.meanings | claim_words.hints) & wording.never
    required = wording.required.union(*wording.context, *wording.recent)
    if not claim_words.picked & required:
        unexpected |= claim_words.picked
    is_carried = any(not words & claim_words.meanings for words in wording.context)
    is_of_all = "全镇" in claim_words.hints  # 今年全镇化解21起 is no longer of those before
    if (is_carried or context in claim_words.earlier[:1]) and not (
        claim_words.meanings & KINDS or is_of_all
    ):
        unexpected |= (context & KINDS) - wording.allowed
    return unexpected | (context & {UNCLEAR} if is_carried else frozenset())


def _context_score(words: AbstractSet[str], said: AbstractSet[str]) -> float:
    return CONTEXT_SCORE if words & said else 0


def _term_score(words: Words, claim_words: ClaimWords) -> float:
    weights = (
        (claim_words.meanings, OWN_TERM_SCORE),
        (claim_words.near, NEAR_TERM_SCORE),
        (claim_words.hints, HINT_SCORE),
    )
    return next((score for where, score in weights if words & where), 0.0)


def _last_subject(claim_words: ClaimWords, wording: Wording) -> Words:
    """Return the latest context with a subject that is counted in the wording's unit.

    An actor is a subject only for figures that require it: 主席团逐件交办，已答复9件.
    """
    required = frozenset[str]().union(*wording.context)
    subjects = SUBJECTS[wording.units[0]] - (ACTING - required)
    return next((words for words in claim_words.earlier if words & subjects), frozenset())


def _subjects(unit: str) -> Words:
    near = (wording for wording in WORDINGS if unit_score(unit, wording.units))
    return frozenset(word for wording in near for words in wording.context for word in words)


SUBJECTS = {unit: _subjects(unit) for unit in {wording.units[0] for wording in WORDINGS}}
