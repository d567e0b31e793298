"""Determine a number's basis from nearby words: a rate (每天100元) or a total (共计1.08万元)."""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.prose.claims.clause import Clause, ClausePart
from daibiao.prose.claims.scope import Against, ClaimScope, Mood, Time, apply_words
from daibiao.prose.lexicon.vocabulary import Role

_BOUND_SUFFIXES = ("以上", "以下", "以内", "左右", "上下")
_TOTALS = frozenset({"累计", "合计"})
_TRAILING_BASES = {"share": Against.SHARE, "norm": Against.EACH}
_LOOKAHEAD_WORDS = 2
_SUPERLATIVES = ("最多", "最少", "最勤", "最好", "居首", "领先")
_BY_EACH = re.compile("(?:按|按照|以)每[^，。；、]*$")
_CONTEXT_LENGTH = 16
_WAS_MET = re.compile(r"[^，。；\d]{0,6}的要求，[^。；\d每]*(?:共|累计)")
_ONLY_ONE = re.compile("[仅单光][^，。；\\d]{2,10}就")  # 仅英买里村就收集34条
_CATEGORY_UNITS = frozenset("条件起项")  # 反映最多的是道路问题56条: a kind, not one person or place


def scope_at_number(scope: ClaimScope, part: ClausePart, year: int | None) -> ClaimScope:
    """Return the number's scope. A money total or a percentage ends an earlier "each"."""
    is_sum = part.slot.unit.endswith("元") and any(word.meaning in _TOTALS for word in part.before)
    if scope.against is Against.EACH and (is_sum or part.slot.unit == "%"):
        scope = replace(scope, against=Against.NOTHING)
    scope = apply_words(scope, part.before, year)
    if scope.against is Against.LEAST and _is_comparison_target(part):
        scope = replace(scope, against=Against.NOTHING)
    if part.slot.text.endswith(_BOUND_SUFFIXES):
        scope = replace(scope, against=Against.LEAST)
    trailing = [
        word for word in part.after if word.role is Role.AGAINST and word.meaning == "share"
    ]
    # 按800元的标准安排经费
    trailing += [
        word for word in (*part.after, *part.near)[:_LOOKAHEAD_WORDS] if word.meaning == "norm"
    ]
    # 有6名代表走访不足2户次 counts some of them
    if _is_unnamed_maximum(part, scope) or any(word.meaning == "least" for word in part.near):
        scope = replace(scope, against=Against.SHARE)
    if part.is_conditional:
        scope = replace(scope, against=Against.SHARE)
    if part.is_former:
        scope = replace(scope, time=Time.PAST, months="")
    return replace(scope, against=_TRAILING_BASES[trailing[0].meaning]) if trailing else scope


def names_top_performer(text: str, clause: Clause) -> bool:
    """Return whether the clause speaks of whoever has most: 最远的杏峪村走了19户次."""
    is_singled_out = not clause.parts and text.endswith(_SUPERLATIVES, 0, clause.end)
    is_singled_out |= bool(clause.words and _ONLY_ONE.match(text, clause.words[0].start))
    return is_singled_out or any(word.meaning == "top" for word in clause.words)


def scope_after_rate(text: str, scope: ClaimScope, part: ClausePart) -> ClaimScope:
    """Return the scope after a unit rate: in 按每人每天150元发放补贴1.08万元 the sum is a total."""
    if _BY_EACH.search(text, max(0, part.slot.start - _CONTEXT_LENGTH), part.slot.start):
        # 按每名代表联系5户的要求，共走访610户次: what follows was done
        is_met = scope.mood is Mood.RULE and _WAS_MET.match(text, part.slot.end)
        return replace(scope, against=Against.NOTHING, mood=Mood.DONE if is_met else scope.mood)
    return scope


def _is_comparison_target(part: ClausePart) -> bool:
    """Return whether the number belongs to the thing compared with: 55条，超过道路交通的48条."""
    words = part.before
    least = next((n for n, word in enumerate(words) if word.meaning == "least"), len(words))
    is_possessive = (
        len(words) > 1 and words[-1].role is Role.IDLE and words[-1].end == words[-1].start + 1
    )
    is_possessive = is_possessive and words[-1].meaning != "有"  # 接待超过30人次的代表之家有3个
    return is_possessive and any(word.role in {Role.THING, Role.NAME} for word in words[least:])


def _is_unnamed_maximum(part: ClausePart, scope: ClaimScope) -> bool:
    """Return whether the number is the greatest of some that nobody names: 走访最多的达36户次."""
    is_named = scope.owner or any(word.role is Role.NAME for word in part.own)
    is_top = any(word.meaning == "top" for word in part.before if word.role is Role.AGAINST)
    return is_top and not is_named and part.slot.unit not in _CATEGORY_UNITS
