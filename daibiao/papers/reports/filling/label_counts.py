"""Turn a label of the classifier into the counts that it may mean in a clause.

A label is a figure, a split of a register whose choice the clause names, or a share of an earlier
number. The codes are the town's, for the paper's whole period; `paragraph_scope.py` narrows them.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from daibiao.core.people.models.mandates import GRASSROOTS, Category, Level, Party, Sex
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import AND, base_of, figure_of
from daibiao.figures.comparisons import AGAINST, DROP, FEWER, GROWTH, MORE, SHARE_OF
from daibiao.figures.figure import Kind
from daibiao.figures.register_queries import roster
from daibiao.figures.register_queries.query import ANY_BUT, Query, is_query, parse_code
from daibiao.figures.register_queries.registers import QUERY_REGISTERS
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.topics import topics_named_in
from daibiao.papers.reports.links import Link, Linker, Operand
from daibiao.records.matters.models.opinion_choices import Topic

CHANGE = "change"
_ALL_LEVELS, _IN_SESSION = "deputies.persons", "suggestions.in_session"
_LEVELS = {
    "deputies.township": Level.TOWNSHIP,
    "deputies.quota": Level.TOWNSHIP,
    "elections.elected": Level.TOWNSHIP,
    "deputies.county": Level.COUNTY,
    "deputies.city": Level.CITY,
}
_NO_COUNT_OF_A_LEVEL = frozenset({"deputies.quota", "elections.elected"})
_LEVEL_OF_WORD = {"市": "deputies.city", "县": "deputies.county"}
_NAMES_A_LEVEL = lazy_re("(?<![省市县区、])([市县])级?(?:人大)?代表")
_ALL_SUGGESTIONS = ("suggestions.received", _IN_SESSION, "suggestions.intersession")
_ROSTER_SPLITS: dict[str, dict[str, Sequence[str]]] = {
    "deputies.women": {roster.SEX: [Sex.FEMALE]},
    "deputies.men": {roster.SEX: [Sex.MALE]},
    "deputies.party_members": {roster.PARTY_KEY: [Party.CPC]},
    "deputies.non_party": {roster.PARTY_KEY: [roster.NON_PARTY]},
    "deputies.minorities": {roster.ETHNICITY: [roster.MINORITY]},
    "deputies.grassroots": {roster.CATEGORY: GRASSROOTS},
}
_CATEGORY_WORDS = {
    Category.VILLAGE_CADRE: "村干部|两委",
    Category.CADRE: "(?<!村)干部",
    Category.FARMER: "农民",
    Category.WORKER: "工人",
    Category.TECH: "技术|知识分子|教师|医",
    Category.BUSINESS: "企业|经营",
    Category.OTHER: "其[他它]",
}
_FIXED_CODES = {
    "elections.districts": ("elections.districts", "town.districts"),
    "suggestions.received": ("suggestions.received", _IN_SESSION),
    "suggestions.fields": ("query.suggestions@distinct=topic",),
    "suggestions.units": ("query.suggestions@distinct=lead_unit@handed_over=assigned",),
    "presidium.members": ("query.deputies@presidium=yes",),
    "inspections.problems": ("query.inspections@sum=problems",),
    "deputy_reports.opinions": ("query.deputy_reports@sum=opinions",),
    "homes.area": ("query.homes@sum=area@level=township", "query.homes@sum=area"),
}
_RATINGS = ("satisfied", "basically", "dissatisfied")
_SATISFACTION_RATES = {
    "opinions.satisfaction_rate": "opinions.{}",
    "deputy_reports.satisfaction_rate": "query.deputy_reports@sum={}",
}
# Voters rate a deputy in the words in which deputies rate an office.
_OF_REPORTS_TO_VOTERS = {
    "appraisals.issued": "deputy_reports.voters",
    "appraisals.returned": "deputy_reports.voters",
    "appraisals.satisfaction_rate": "deputy_reports.satisfaction_rate",
}
# 科教文卫 is short for three of the register's topics.
_SHORT_TOPICS = {"教": Topic.EDUCATION, "文": Topic.CULTURE, "卫": Topic.HEALTH}
_SHORT_TOPIC_LIST = lazy_re("[科教文卫体]{3,}|文教|文卫|教卫")
_FELL = lazy_re("减|降|少")
_WITH_ANOTHER_TIME = lazy_re("[比较].{0,4}(?:季|届|次|月|半年)|环比")


@dataclass(frozen=True)
class BlankContext:
    """`clause` are the words from the last number or comma up to the next, without the number.

    `earlier` are the codes of the paper's numbers before it, the nearest first.
    """

    clause: str
    unit: str
    earlier: Sequence[str] = ()

    def latest_of(self, codes: Sequence[str]) -> str:
        return next((code for code in self.earlier if code in codes), "")


def links_of_label(label: str, blank: BlankContext) -> list[Link]:
    """Return what the label may count here, the likeliest first; nothing for `none` and `plan`."""
    if any(code.startswith("deputy_reports.") for code in blank.earlier[:1]):
        label = _OF_REPORTS_TO_VOTERS.get(label, label)
    if pattern := _SATISFACTION_RATES.get(label):
        operands = tuple(Operand(pattern.format(rating)) for rating in _RATINGS)
        return [Link(Linker.PROGRAM, operands, "(v0+v1)/(v0+v1+v2)")]
    find_codes = _BY_LABEL.get(label)
    codes = find_codes(blank) if find_codes else _codes_of_figure(label, blank)
    return [Link(Linker.PROGRAM, (Operand(code),)) for code in codes if figure_of(code)]


def _codes_of_figure(label: str, blank: BlankContext) -> Iterator[str]:
    if label in {*_LEVELS, _ALL_LEVELS} - _NO_COUNT_OF_A_LEVEL:
        yield from _level_named(blank)
    elif label in _ROSTER_SPLITS:
        yield from _of_roster(_ROSTER_SPLITS[label], blank)
    elif label.startswith("suggestions.") and (state := _state_named(label)):
        yield from _of_session_suggestions(state, blank)
    yield from _FIXED_CODES.get(label, (label,))


def _level_named(blank: BlankContext) -> list[str]:
    """Return the figure of the one level that the clause names, as 市级人大代表 does."""
    named = {*_NAMES_A_LEVEL.findall(blank.clause)}
    return [_LEVEL_OF_WORD[named.pop()]] if len(named) == 1 else []


def _query(register: str, conditions: Mapping[str, Sequence[str]]) -> str:
    return Query(QUERY_REGISTERS[register], conditions).code


def _of_roster(split: Mapping[str, Sequence[str]], blank: BlankContext) -> Iterator[str]:
    """Yield the split of the level last spoken of, or else of the town's own; then the other."""
    whole = blank.latest_of([*_LEVELS, _ALL_LEVELS])
    of_level = {roster.LEVEL: [_LEVELS.get(whole, Level.TOWNSHIP)], **split}
    both = (split, of_level) if whole == _ALL_LEVELS else (of_level, split)
    if all(split.values()):
        yield from (_query("deputies", conditions) for conditions in both)


def _by_education(blank: BlankContext) -> Iterator[str]:
    levels = [*roster.SCHOOLING]
    words = blank.clause.replace("大学专科", "大专")
    named = [key for key, pattern in roster.SCHOOLING.items() if re.search(pattern, words)]
    if named and "以上" in words:
        named = levels[levels.index(named[0]) :]
    elif named and "以下" in words:
        named = levels[: levels.index(named[-1]) + 1]
    return _of_roster({roster.EDUCATION: named}, blank)


def _by_age(blank: BlankContext) -> Iterator[str]:
    return _of_roster({roster.AGE: [*filter(None, [roster.parse_age_range(blank.clause)])]}, blank)


def _by_category(blank: BlankContext) -> Iterator[str]:
    named = [one for one, pattern in _CATEGORY_WORDS.items() if re.search(pattern, blank.clause)]
    return _of_roster({roster.CATEGORY: named}, blank)


def _state_named(label: str) -> dict[str, list[str]]:
    """Return the condition of a query that counts as this figure does, if there is one."""
    value = label.rpartition(".")[2]
    states = QUERY_REGISTERS["suggestions"].states.items()
    return {key: [value] for key, (_, codes) in states if label in codes.values()}


def _of_session_suggestions(split: Mapping[str, list[str]], blank: BlankContext) -> Iterator[str]:
    if blank.latest_of(_ALL_SUGGESTIONS) == _IN_SESSION:
        yield _query("suggestions", {"in_session": ["yes"], **split})


def _topics(register: str, blank: BlankContext) -> list[str]:
    """Return the clause's topics. 其他 means those that the list has not named."""
    short = "".join(_SHORT_TOPIC_LIST.findall(blank.clause))
    named = [
        *topics_named_in(blank.clause),
        *(topic for sign, topic in _SHORT_TOPICS.items() if sign in short),
    ]
    named = [topic for topic in named if topic in Topic.values]
    if not re.search("其[他它余]", blank.clause):
        return named
    queries = (parse_code(code) for code in blank.earlier if is_query(code) and AGAINST not in code)
    listed = (one for one in queries if one and one.register.key == register)
    before = {topic for one in listed for topic in one.conditions.get("topic", ())}
    return [ANY_BUT, *before] if before and ANY_BUT not in before else [Topic.OTHER]


def _suggestions_by_field(blank: BlankContext) -> Iterator[str]:
    if topics := _topics("suggestions", blank):
        yield from _of_session_suggestions({"topic": topics}, blank)
        yield _query("suggestions", {"topic": topics})


def _opinions_by_field(blank: BlankContext) -> Iterator[str]:
    if topics := _topics("opinions", blank):
        yield _query("opinions", {"topic": topics})


def _villages(blank: BlankContext) -> list[str]:
    has_villages, has_communities = "村" in blank.clause, bool(re.search("社区|居", blank.clause))
    if has_villages == has_communities:
        return ["villages.total", "villages.administrative"]
    return ["villages.administrative" if has_villages else "villages.communities", "villages.total"]


def _all_inspections(blank: BlankContext) -> list[str]:
    codes = [f"inspections.tours{AND}inspections.studies", "query.inspections"]
    return codes[::-1] if "检查" in blank.clause else codes


def _shares(blank: BlankContext) -> Iterator[str]:
    """Yield the share of the number before, in each whole that it may be a part of."""
    for part in blank.earlier[:1]:
        yield from (f"{part}{AGAINST}{SHARE_OF}{whole}" for whole in _wholes_of(part, blank))


def _wholes_of(code: str, blank: BlankContext) -> Iterator[str]:
    part, query = figure_of(code), parse_code(code) if is_query(code) else None
    if part is None or part.kind is Kind.RATE:
        return
    if query:
        kept = {k: v for k, v in query.conditions.items() if k in {roster.LEVEL, "in_session"}}
        yield replace(query, conditions=kept).code
    if part.source is BY_CODE[_IN_SESSION].source:
        yield from filter(None, [blank.latest_of(_ALL_SUGGESTIONS[:2])])
    if base_of(code).startswith("elections."):
        yield "elections.elected" if part.unit == "名" else "elections.voters"
    # The catalogue lists a register's whole before its parts.
    alike = (one.code for one in FIGURES if (one.source, one.unit) == (part.source, part.unit))
    yield from [*alike][:1]


def _changes(blank: BlankContext) -> Iterator[str]:
    """Yield the change of the number before against last year, unless another time is named."""
    if blank.earlier and not _WITH_ANOTHER_TIME.search(blank.clause):
        ways = (FEWER, DROP) if _FELL.search(blank.clause) else (MORE, GROWTH)
        yield f"{blank.earlier[0].partition(AGAINST)[0]}{AGAINST}{ways[blank.unit == '%']}"


_BY_LABEL: dict[str, Callable[[BlankContext], Iterator[str] | list[str]]] = {
    "deputies.by_education": _by_education,
    "deputies.by_age": _by_age,
    "deputies.by_category": _by_category,
    "suggestions.by_field": _suggestions_by_field,
    "opinions.by_field": _opinions_by_field,
    "villages.total": _villages,
    "inspections.all": _all_inspections,
    "share": _shares,
    CHANGE: _changes,
}
