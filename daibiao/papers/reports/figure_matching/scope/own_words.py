"""Judge a number by its own claim: its time, mood, basis, owner, subject and unknown words."""

from __future__ import annotations

from dataclasses import replace

from daibiao.papers.reports.figure_matching.matching.candidates import candidates
from daibiao.papers.reports.figure_matching.matching.figure_words import CHOICE_TERMS, LEFT_OVER
from daibiao.papers.reports.figure_matching.matching.kind_filters import is_of_another_kind
from daibiao.papers.reports.figure_matching.matching.matcher import body_label, choose_figure
from daibiao.papers.reports.figure_matching.matching.name_filters import (
    apply_filters,
    prefer_filterable,
)
from daibiao.papers.reports.figure_matching.matching.reasons import (
    OUT_OF_SCOPE,
    SOME_PART,
    UNKNOWN_WORDS,
    Evidence,
    Reason,
)
from daibiao.papers.reports.figure_matching.matching.result import Binding, register_of
from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.frame import MYSELF
from daibiao.text.prose.claims.scope import Against, Mood, Time
from daibiao.text.prose.claims.subjects import (
    BODIES,
    CHANNELS,
    MATTERS,
    PLACES,
    SOME,
    TIMES,
    Subject,
)
from daibiao.text.prose.lexicon.vocabulary import Names

_MOODS = {
    Mood.PLAN: Evidence(Reason.PLAN, "写在下一步打算里，是计划数，不从台账取"),
    Mood.AIM: Evidence(Reason.TARGET, "说的是目标，不是做了多少"),
    Mood.RULE: Evidence(Reason.REQUIREMENT, "是要求做到的数，不是做了多少"),
}
_TIMES = {
    Time.PAST: Evidence(Reason.EARLIER_YEAR, "说的是往年，本年台账里没有"),
    Time.YEARS: Evidence(Reason.SEVERAL_YEARS, "说的是几年合计，统计期间不是这几年"),
    Time.ONE_YEAR: Evidence(Reason.ONE_OF_THE_YEARS, "说的是其中一年，统计期间是几年合计"),
    Time.EVENT: Evidence(Reason.ONE_DAY, "说的是某一天的事，不是全年的数"),
    Time.UNCLEAR: Evidence(Reason.UNCLEAR_MONTHS, "没有说清是哪几个月"),
    Time.OUTSET: Evidence(Reason.UNCLEAR_MONTHS, "没有说清是哪几个月"),
}
_AGAINST = {
    Against.EACH: Evidence(Reason.PER_UNIT, "是每一个的定额，不是全镇的数"),
    Against.AVERAGE: Evidence(Reason.AVERAGE, "是平均数，不是合计数"),
    Against.CHANGE: Evidence(Reason.COMPARISON, "是与其他数字比较得出的，需要两年的数据"),
    Against.LEAST: Evidence(Reason.INEXACT, "写的是超过、不到或者至少多少，不是准确的数"),
    Against.SHARE: SOME_PART,
    Against.REST: SOME_PART,
}
# Counts of the whole town whatever a paragraph's topic: under 助力秸秆禁烧, 代表65名 is still 65.
_TOWN_WIDE_REGISTERS = frozenset(
    {"deputies", "groups", "villages", "town", "homes", "boards", "sessions", "attendance"}
    | {"elections", "party", "plan", "livelihood", "appraisals"}
)
# A contact channel, such as 微信群 or 热线, does not narrow the counts of these registers.
_CHANNEL_FREE_REGISTERS = frozenset({"suggestions", "presidium", "special_reports", "funds"})
# All reception days may fall on market days, so these do not narrow them.
_MARKET_DAYS = frozenset({"赶集", "赶场", "赶圩", "赶街", "逢集", "逢场", "圩日", "墟日", "街天"})
_RECEIVING = frozenset({"接待", "接待日"})
_KINDS = frozenset(
    word for field in ("topic", "kind", "category") for word in CHOICE_TERMS[field].values()
)
_ONE_OFF_PREFIXES = ("appraisals.", "inspections.", "special_reports.")
_PRESIDIUM = "主席团"
_OCCASIONS = frozenset({"matter", "unit"})
# These are decided when the year begins, so with 年初 they are still the year's totals.
_YEAR_START_PREFIXES = (
    "plan.",
    *(f"livelihood.{k}" for k in ("collected", "candidates", "chosen", "budget")),
)


def bind_claim(claim: Claim, names: Names, before: Binding | None = None) -> Binding:
    """Match a claim and judge it by its own words. `before` is the last bound number, if any."""
    fits = prefer_filterable(candidates(claim, before), claim, names)
    if fits:
        claim = _widen(claim, fits[0].code, names)
    if objection := claim_objection(claim):
        best = [] if objection.reason in OUT_OF_SCOPE else fits[:1]
        offered = tuple(apply_filters(fit.code, claim, names)[0] or fit.code for fit in best)
        return Binding(slot=claim.slot, figure=None, claim=claim).rejected(objection, offered)
    binding = choose_figure(claim, fits, names)
    objection = _subject_objection(claim, binding.code) if binding.figure else None
    return binding.rejected(objection, (binding.code,)) if objection else binding


def _widen(claim: Claim, code: str, names: Names) -> Claim:
    """Drop an owner, body or time that cannot narrow the figure `code`.

    A matter is inspected, or a station appraised, once: its name identifies the occasion.
    """
    is_inherited = not claim.scope.is_owner_clear and all(name in names for name in claim.names)
    if is_inherited and not apply_filters(code, claim, names)[0]:
        claim = as_town_wide(claim)
    scope, topics = claim.scope, (claim.meanings, *claim.earlier_topics)
    if code.startswith("findings.") and any({_PRESIDIUM, scope.body} <= words for words in topics):
        scope = replace(scope, body="")
    kinds = {named.kind for name in claim.names for named in names.get(name, ())}
    is_one_off = (
        scope.time is Time.UNCLEAR and code.startswith(_ONE_OFF_PREFIXES) and kinds & _OCCASIONS
    )
    if is_one_off or (scope.time is Time.OUTSET and code.startswith(_YEAR_START_PREFIXES)):
        scope = replace(scope, time=Time.YEAR, months="", is_time_clear=True)
    return claim if scope is claim.scope else replace(claim, scope=scope)


def claim_objection(claim: Claim) -> Evidence | None:
    """Return the objection raised by the claim's scope or unknown words, or None."""
    scope = claim.scope
    is_whole = claim.meanings & LEFT_OVER or is_of_another_kind(claim)
    against = "" if is_whole and scope.against is Against.REST else scope.against
    objection = _MOODS.get(scope.mood) or _TIMES.get(scope.time) or _AGAINST.get(Against(against))
    if objection:
        return objection
    if not scope.is_time_clear:
        return Evidence(Reason.INHERITED_PERIOD, "前一句说的不是全年，这一句没有说清是哪段时间")
    if not scope.is_owner_clear:
        return Evidence(
            Reason.INHERITED_OWNER, f"前一句说的是{'、'.join(claim.names)}，这一句没有说清是不是"
        )
    if MYSELF in claim.names:
        return Evidence(Reason.OTHER_SUBJECT, "说的是一位代表自己的数，请先选定写的是谁")
    if scope.body and scope.body not in claim.meanings:
        return Evidence(Reason.OTHER_BODY, f"做这件事的是{body_label(scope.body)}，不是本镇人大")
    return UNKNOWN_WORDS if claim.unknown_words else None


def _subject_objection(claim: Claim, code: str) -> Evidence | None:
    """A subject may narrow a number: under 助力秸秆禁烧, 走访群众150户次 is not all visits."""
    subject = claim.subject
    if subject and subject.words == MYSELF and claim.is_own:
        subject = claim.scope.subject  # it is whom the whole paper is counted for
    if subject is None or (subject.words == MYSELF and claim.is_own):
        return None
    if subject.kind == BODIES and not (claim.names or claim.is_own):
        return Evidence(
            Reason.OTHER_BODY, f"前面说的是“{subject.words}”，这个数可能不是全镇人大工作的"
        )
    if not _may_narrow(subject, register_of(code)) or _overrides_subject(claim, subject):
        return None
    question = f"“{subject.words}”，没有说清是只数这一项，还是全部的"
    if subject.is_a_label:
        return Evidence(Reason.UNDER_HEADING, f"小标题是{question}")
    return Evidence(Reason.INHERITED_SUBJECT, f"前面有{question}")


def _may_narrow(subject: Subject, register: str) -> bool:
    if subject.kind == SOME:
        return True
    return register not in _TOWN_WIDE_REGISTERS and (
        subject.kind != CHANNELS or register not in _CHANNEL_FREE_REGISTERS
    )


def _overrides_subject(claim: Claim, subject: Subject) -> bool:
    """Whether the number names its own kind, or the subject only describes its place or time."""
    if subject.kind == TIMES and claim.scope.time is Time.PART:
        return True  # 第二季度正值农忙，代表仍走访群众33户次
    if (
        subject.words in _MARKET_DAYS
        and claim.meanings.union(*claim.earlier_topics[:2]) & _RECEIVING
    ):
        return bool(claim.hints & {"今年"}) or claim.scope.subject != subject
    if subject.kind in {PLACES, BODIES} and (claim.names or claim.is_own):
        return True  # 沙坝村代表之家设在村文化大院。今年开展接待日6次
    is_a_heading = subject == claim.scope.subject
    return subject.kind in {MATTERS, SOME} and not is_a_heading and bool(claim.meanings & _KINDS)


def as_town_wide(claim: Claim) -> Claim:
    """The claim as one of the whole town, unless its sentence says whose it is."""
    if claim.scope.is_owner_clear:
        return claim
    return replace(claim, names=(), scope=replace(claim.scope, owner=(), is_owner_clear=True))


def is_of_town_and_year(claim: Claim, clause: str) -> bool:
    """Whether nothing outside the clause narrows the number to a name, subject or time."""
    outside = tuple(name for name in claim.names if name not in clause)
    has_subject = claim.subject is not None and claim.subject.words not in clause
    return (
        not has_subject and replace(claim, names=outside, unknown_words=()).is_of_the_town_and_year
    )
