"""Bind numbers about completion: 收到的43件建议已全部答复; 要求走访200户次，完成255户次.

The first stands for two figures, and is filled only if they are equal this year too.
"""

from __future__ import annotations

import re
from dataclasses import replace

from daibiao.papers.reports.figure_matching.matching.reasons import Evidence, Reason
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.scope.own_words import bind_claim
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.content import meanings_of
from daibiao.text.prose.claims.scope import Against, Mood
from daibiao.text.prose.lexicon.vocabulary import THINGS, Names, words_of

_ALL = re.compile(r"[^，。；、\d]{0,8}?(?P<done>(?:已经?)?(?:全部|均已|都已)[^，。；、\d]{2,12})")
_ALREADY = re.compile(r"[^，。；、\d]{2,6}?(?P<done>已[^，。；、\d]{2,12})")  # 查摆的10个问题已整改
_ALL_WORDS = frozenset({"全部", "均已", "都已"})
NOT_VERIFIABLE = Evidence(Reason.ALL_DONE, "写的是全部都做到了，台账里对不出来，请核对")

_DONE = frozenset({"完成"})
_TARGET_MOODS = frozenset({Mood.RULE, Mood.AIM, Mood.PLAN})


def bind_all_done(text: str, binding: Binding, names: Names, before: Binding | None) -> Binding:
    """Bind the total, with the figure of the completed step as the one that it must equal."""
    claim, match = binding.claim, _ALL.match(text, binding.slot.end)
    match = match or (
        _ALREADY.match(text, binding.slot.end) if claim and claim.unknown_words else None
    )
    if claim is None or match is None or not _ALL_WORDS.issuperset(claim.unknown_words):
        return binding
    acts = meanings_of(words_of(text, *match.span("done"), names)) - THINGS
    plain = replace(claim, unknown_words=())
    whole = bind_claim(replace(plain, meanings=claim.meanings - acts), names, before)
    done = bind_claim(replace(plain, meanings=claim.meanings & THINGS | acts), names, before)
    codes = whole.figure or "", done.figure or ""
    registers = {code.partition(".")[0] for code in codes}
    if all(codes) and codes[0] != codes[1] and len(registers) == 1 and "@" not in "".join(codes):
        return replace(whole, second_reading=codes[1], alternatives=codes[1:], is_all_done=True)
    return (
        replace(binding, objection=NOT_VERIFIABLE)
        if binding.reason is Reason.UNKNOWN_WORDS
        else binding
    )


def inherit_target_terms(claim: Claim, last: Binding | None) -> Claim:
    """Give a bare 完成 claim the terms of the target before it."""
    target = last.claim if last else None
    if target is None or claim.meanings != _DONE or target.slot.unit != claim.slot.unit:
        return claim
    is_target = target.scope.mood in _TARGET_MOODS or target.scope.against is Against.LEAST
    return (
        replace(claim, meanings=target.meanings)
        if is_target and not target.unknown_words
        else claim
    )
