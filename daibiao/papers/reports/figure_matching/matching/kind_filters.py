"""Filter a figure by a named kind: 道路类意见办结30条, 口头述职12人次, 打电话的7条.

Any choice column of a register can filter its figures. The terms are the `by` lines of
`figure_words.txt`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import takewhile

from daibiao.figures.codes import figure_of, filter_columns, filtered_code, require_figure
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.figure_matching.matching.figure_words import APART, CHOICE_TERMS, TOTALS
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.papers.reports.figure_matching.matching.scoring import RECENT_CONTEXTS, Fit
from daibiao.text.prose.claims.claim import UNCLEAR, Claim
from daibiao.text.prose.claims.scope import Against
from daibiao.text.prose.lexicon.vocabulary import KNOWN, THINGS, Names, Role

Words = frozenset[str]
_KIND_TERMS = frozenset(word for values in CHOICE_TERMS.values() for word in values.values())
# 女代表15名，少数民族代表3名 are both of all deputies
TRAITS = frozenset({"女代表", "男代表"})
_TRAIT_COLUMNS = frozenset({"nation", "schooling"})
_OF_WOMEN = lazy_re("[女妇]")
_OF_THOSE = lazy_re("其中|当中|里面")
_SUCH = lazy_re(
    r"(?:这|此|该|上述)一?(?:类|方面)的?[^，。；：\d]{0,6}$"
    r"|(?:[。；\n]|其中)[^，。；：\d]{2,8}(?:方面|类)，[^，。；：\d]{0,10}$"
)
_MAX_LOOKBACK = 26
_THAT = ("这", "此", "该", "上述")
_PERSONS = frozenset({"名", "人", "位"})
_STOP = lazy_re("[，。；：、（(,;:]")
_AMONG_THEM = lazy_re("代表(?:当中|之中|中|里)，")  # 镇人大代表中，农民26名
_AROUND = lazy_re("^(?:其中|来自|包括|含|有)+|(?:的|有|为|共|达|是)+$")
CACHE_SIZE = 2000


def kinds_of(claim: Claim) -> Words:
    """Return the claim's terms that name a value of a choice column."""
    return (claim.meanings | claim.later_meanings) & _KIND_TERMS


def is_of_another_kind(claim: Claim) -> bool:
    """Whether the claim names a kind not mentioned recently: 另举办法律法规培训3场."""
    recent = Words().union(*claim.earlier_topics[:RECENT_CONTEXTS])
    kinds = claim.meanings & (_KIND_TERMS | APART)
    return bool(kinds) and not kinds & recent


def expand_deputy_category(text: str, claim: Claim, before: Binding | None) -> Claim:
    """Read a bare category as one of deputies: 全镇108名镇人大代表，工人5名."""
    if "占" in claim.meanings and not claim.slot.unit.endswith("%"):
        claim = replace(claim, meanings=claim.meanings - {"占"})  # 联系户里脱贫户占64户
    if claim.slot.unit not in _PERSONS:
        return claim
    start = text.rfind("。", 0, claim.slot.start) + 1
    is_of_them = before is not None and (before.figure or "").startswith("deputies.")
    if not (is_of_them or _AMONG_THEM.search(text, start, claim.slot.start)):
        return claim
    words_before = _STOP.split(text[start : claim.slot.start])[-1]
    role, means = KNOWN.get(_AROUND.sub("", words_before) + "代表", (None, ""))
    if role is not Role.THING or means not in _KIND_TERMS:
        return claim
    return replace(
        claim, meanings=frozenset({means}), unknown_words=(), scope=replace(claim.scope, body="")
    )


def has_trait(claim: Claim, names: Names) -> bool:
    """Whether the claim names an ethnicity or a level of education: 少数民族."""
    meant = (named for name in claim.names for named in names.get(name, ()))
    return any(named.kind in _TRAIT_COLUMNS for named in meant)


def drop_inherited_traits(text: str, claim: Claim, names: Names) -> Claim:
    """The claim without traits named before it: 女同志15名，少数民族代表3名 are of all deputies."""
    context = claim.earlier_topics[0] if claim.earlier_topics else Words()
    comma = text.rfind("，", 0, claim.slot.start) + 1
    is_theirs = _OF_THOSE.match(text, comma) or _OF_WOMEN.search(text, comma, claim.slot.start)
    if has_trait(claim, names) and not is_theirs:
        claim = replace(claim, meanings=claim.meanings - TRAITS)
    if not context & TRAITS or _OF_THOSE.match(text, comma):
        return claim
    return replace(
        claim, earlier_topics=tuple(words for words in claim.earlier_topics if not words & TRAITS)
    )


def fits_by_kind(claim: Claim, find_fits: Callable[[Claim], Iterable[Fit]]) -> list[Fit]:
    """Match the claim without its kinds, then filter the figures by them."""
    kinds = kinds_of(claim)
    if not kinds:
        return []
    plain = replace(
        claim, meanings=claim.meanings - kinds, later_meanings=claim.later_meanings - kinds
    )
    if not plain.meanings:  # 群众反映问题：打电话的7条 says of the whole list what was done
        subjects = (words - _KIND_TERMS - TRAITS for words in claim.earlier_topics)
        before = next(filter(None, subjects), Words())
        if not before or UNCLEAR in before:
            return []
        plain = replace(plain, meanings=before)
    named = (
        (fit, filter_by_kinds(fit.code, kinds)) for fit in find_fits(plain) or total_fits(plain)
    )
    return [Fit(fit.score, code) for fit, code in named if code]


def total_fits(claim: Claim) -> list[Fit]:
    """Return the total for a claim with only a noun: 朱茅川代表经手意见14条."""
    codes = (
        code
        for code, units, things in TOTALS
        if claim.slot.unit in units and claim.meanings and claim.meanings <= things
    )
    return [Fit(1, code) for code in codes]


@lru_cache(CACHE_SIZE)
def filter_by_kinds(code: str, kinds: Words) -> str:
    """Return the filtered code, or "" if the register has no such filter."""
    base, _, filters = code.partition("@")
    columns = {column.field: column for column in filter_columns(require_figure(base))}
    fields = dict(pair.split("=") for pair in filters.split("@") if pair)
    for kind in kinds:
        choices = [
            (field, value)
            for field, values in CHOICE_TERMS.items()
            for value, word in values.items()
            if word == kind
            and field in columns
            and value in getattr(columns[field].choices, "values", ())
        ]
        if len(choices) != 1 or choices[0][0] in fields:
            return ""
        fields[choices[0][0]] = choices[0][1]
    part = filtered_code(base, fields)
    return part if figure_of(part) else ""


def continue_list_figure(code: str, claim: Claim, earlier: Sequence[Binding]) -> str:
    """The figure with which a list began, for its next kind: 婚姻纠纷9起，化解8起；邻里的13起.

    `earlier` are the numbers before it in the same sentence or list.
    """
    base, sign, kind = code.partition("@")
    if not sign or claim.meanings - _KIND_TERMS - THINGS or not earlier:
        return code
    before = (earlier[-1].figure or "").partition("@")
    last = earlier[-1].claim
    is_next = before[2] != kind and before[2].partition("=")[0] == kind.partition("=")[0]
    if is_next and last is not None and not last.meanings - _KIND_TERMS - THINGS:
        # 化解72起。从类型看，婚姻家庭类15起，宅基地类10起: all of them of those 72
        part = code.replace(base, before[0], 1)
        is_alike = before[0].partition(".")[0] == base.partition(".")[0]
        return part if is_alike and figure_of(part) else code
    if before[0] != base or not before[1] or code.endswith(before[2]):
        return code
    near = takewhile(lambda other: (other.figure or "").endswith(before[2]), reversed(earlier))
    alike = [other for other in near if other.slot.unit == claim.slot.unit]
    if not alike:
        return code
    first = (alike[-1].figure or "").partition("@")[0]
    part = code.replace(base, first, 1)
    is_same_register = first.partition(".")[0] == base.partition(".")[0]
    return part if is_same_register and figure_of(part) else code


def resolve_kind_reference(text: str, claim: Claim) -> Claim:
    """The claim with the kind to which 这类 points, the last that was named.

    So it is with 其中婚姻家庭方面，全年共化解4起.
    """
    reference = _SUCH.search(text, max(0, claim.slot.start - _MAX_LOOKBACK), claim.slot.start)
    if reference is None:
        return claim
    kinds = next(
        (words & _KIND_TERMS for words in claim.earlier_topics if words & _KIND_TERMS), Words()
    )
    if len(kinds) != 1:
        is_explicit = reference[0].startswith(_THAT)  # 群众盼的就是路。这方面意见19条
        return (
            replace(claim, unknown_words=(*claim.unknown_words, reference[0][:2]))
            if is_explicit
            else claim
        )
    scope = replace(claim.scope, against=Against.NOTHING)
    return replace(claim, meanings=claim.meanings | kinds, scope=scope)
