"""Turn the classifier's label for a number into the statistics that it may mean in its clause.

A label is a statistic, a breakdown of a register whose category the clause names, or a share of an
earlier number. The codes are the town's, for the paper's whole period; `selection.py` narrows them.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache, partial

from daibiao.core.people.models.mandates import GRASSROOTS, Category, Level, Party, Sex
from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.codes import (
    AND,
    EXCEPT,
    figure_of,
    filters_of,
    require_figure,
    with_filter,
)
from daibiao.figures.comparisons import AGAINST, DROP, FEWER, GROWTH, MORE, SHARE_OF
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.label_classifier import CHARS_AFTER, CHARS_BEFORE, rank_labels
from daibiao.figures.register_queries import roster
from daibiao.figures.register_queries.query import Query, is_query, parse_code
from daibiao.figures.register_queries.registers import POSTS, QUERY_REGISTERS
from daibiao.figures.subperiods import TIME
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.topics import topics_named_in
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.records.matters.models.opinion_choices import Topic
from daibiao.text.prose.quantities.slots import Slot

CHANGE, SHARE = "change", "share"
UNRECORDED = frozenset({"none", "plan"})
# Of held-out examples whose first label had this probability, about nine in ten were right.
LIKELY_PROBABILITY = 0.5
MAX_LABELS = 4
MIN_PROBABILITY = 0.01
Labels = Sequence[tuple[str, float]]  # the likeliest first, each with its probability
_ALL_LEVELS, _IN_SESSION = "deputies.persons", "suggestions.in_session"
_LEVELS = {
    "deputies.township": Level.TOWNSHIP,
    "deputies.quota": Level.TOWNSHIP,
    "elections.elected": Level.TOWNSHIP,
    "deputies.county": Level.COUNTY,
    "deputies.city": Level.CITY,
}
_NO_COUNT_OF_A_LEVEL = frozenset({"deputies.quota", "elections.elected"})
_LEVEL_OF_CODE = {"deputies.city": Level.CITY, "deputies.county": Level.COUNTY}
_LEVEL_OF_WORD = {"市": Level.CITY, "县": Level.COUNTY, "镇": Level.TOWNSHIP, "乡": Level.TOWNSHIP}
_NAMES_LEVELS = lazy_re("(?<![省全我本])(?:[市县镇乡][、和]?){1,3}(?=[两三]?级?(?:人大)?代表)")
_TWO = 2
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
_REVIEW_MARK = lazy_re("【[^】]{1,10}】")
_TOPIC = lazy_re(r"(?:@topic=|category\.)(\w+)")
_PERSONS = lazy_re("[名人位]")
_FELL = lazy_re("减|降|少")
_WITH_ANOTHER_TIME = lazy_re("[比较].{0,4}(?:季|届|次|月|半年)|环比")


@dataclass(frozen=True)
class BlankContext:
    """The text around a number or blank, used to turn a classifier label into statistic codes.

    `clause` runs from the previous number or comma to the next, without the number. `earlier` are
    the statistic codes of the paper's previous numbers, the nearest first.
    """

    clause: str
    unit: str
    earlier: Sequence[str] = ()

    def latest_of(self, codes: Sequence[str]) -> str:
        return next((code for code in self.earlier if code in codes), "")


def labels_at(text: str, slot: Slot, paragraph: int, previous: str) -> Labels:
    """Return the classifier's labels for a number; `paragraph` is its paragraph's offset."""
    first = max(text.rfind("\n", 0, paragraph) + 1, slot.start - CHARS_BEFORE)
    after = text[slot.end : slot.end + CHARS_AFTER].partition("\n")[0]
    title = text[:CHARS_BEFORE].partition("\n")[0]
    return likely_labels(text[first : slot.start], slot.unit, after, title, previous)


@lru_cache(maxsize=4096)  # each edit reads the whole paper again, of which little has changed
def likely_labels(before: str, unit: str, after: str, title: str, previous: str) -> Labels:
    """Return the classifier's top labels that fit the unit, each with its probability."""
    before, after = _REVIEW_MARK.sub("", before), unit + _REVIEW_MARK.sub("", after)
    ranked = rank_labels(before, after, title=title, previous=previous)
    fitting = [
        scored
        for scored in ranked
        if scored[0] not in BY_CODE or _has_unit(BY_CODE[scored[0]].unit, unit)
    ]
    first, *others = (fitting or ranked)[:MAX_LABELS]
    return (first, *(scored for scored in others if scored[1] >= MIN_PROBABILITY))


def fits_unit(link: Link, unit: str) -> bool:
    return _has_unit("%" if link.formula else require_figure(link.operands[0].key).unit, unit)


def _has_unit(own: str, written: str) -> bool:
    """Whether the `written` measure word fits a statistic whose unit is `own`.

    Counts accept many measure words; rates, money and people only their specific ones.
    """
    said = written.lstrip("余多")
    if not said or (said in {"万", "亿"} and own in {"元", "人"}):
        return True
    if own in {"%", "元"} or said.endswith(("%", "％", "元")):
        return said.replace("％", "%").endswith(own)
    if said.startswith("户"):
        return own.startswith("户")
    if _PERSONS.search(said):
        return bool(_PERSONS.search(own)) or own.startswith("户")
    return not _PERSONS.search(own) or said in {"个", "票"}


def links_of_label(label: str, blank: BlankContext) -> list[Link]:
    """Return the statistics that a classifier label may mean here, as links, the likeliest first.

    The labels `none` and `plan` give [].
    """
    if any(code.startswith("deputy_reports.") for code in blank.earlier[:1]):
        label = _OF_REPORTS_TO_VOTERS.get(label, label)
    if pattern := _SATISFACTION_RATES.get(label):
        operands = tuple(Operand(pattern.format(rating)) for rating in _RATINGS)
        return [Link(LinkAuthor.PROGRAM, operands, "(v0+v1)/(v0+v1+v2)")]
    find_codes = _BY_LABEL.get(label)
    codes = find_codes(blank) if find_codes else _codes_of_figure(label, blank)
    return [Link(LinkAuthor.PROGRAM, (Operand(code),)) for code in codes if figure_of(code)]


def _codes_of_figure(label: str, blank: BlankContext) -> Iterator[str]:
    if label in {*_LEVELS, _ALL_LEVELS} - _NO_COUNT_OF_A_LEVEL:
        yield from _level_named(blank)
    elif label in _ROSTER_SPLITS:
        yield from _of_roster(_ROSTER_SPLITS[label], blank)
    yield from _FIXED_CODES.get(label, (label,))


def _level_named(blank: BlankContext) -> list[str]:
    """Return [code] for the deputies of the congress levels that the clause names, or [].

    Examples: 市级人大代表, 市、县两级代表.
    """
    levels = _levels_in(blank.clause)
    if len(levels) == 1:
        return [code for code, level in _LEVEL_OF_CODE.items() if level == levels[0]]
    return [_query("deputies", {roster.LEVEL: levels})] if len(levels) == _TWO else []


def _levels_in(clause: str) -> list[str]:
    named = "".join(_NAMES_LEVELS.findall(clause))
    return [*dict.fromkeys(_LEVEL_OF_WORD[sign] for sign in named if sign in _LEVEL_OF_WORD)]


def _dual(blank: BlankContext) -> list[str]:
    levels = _levels_in(blank.clause)
    both = {roster.LEVEL: levels[:1], roster.OTHER_LEVEL: levels[1:]}
    return [_query("deputies", both)] * (len(levels) == _TWO) + ["deputies.dual"]


def _elected(blank: BlankContext) -> list[str]:
    posts = [key for key, (_, pattern) in POSTS.items() if re.search(pattern, blank.clause)]
    return [_query("elected", {"post": posts})] * bool(posts) + ["sessions.elected"]


def _query(register: str, conditions: Mapping[str, Sequence[str]]) -> str:
    return Query(QUERY_REGISTERS[register], conditions).code


def _of_roster(split: Mapping[str, Sequence[str]], blank: BlankContext) -> Iterator[str]:
    """Yield two query codes for the deputies who match `split`: at one level, and at all levels.

    The level is the one last counted in the text, or else the township's. The all-levels code comes
    first if the text last counted all levels.
    """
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


def _by_topic(total: str, blank: BlankContext) -> list[str]:
    """Return the code of `total` filtered by the clause's topics; 其他 means all not yet listed."""
    short = "".join(_SHORT_TOPIC_LIST.findall(blank.clause))
    named = [
        *topics_named_in(blank.clause),
        *(topic for sign, topic in _SHORT_TOPICS.items() if sign in short),
    ]
    topics = sorted({topic for topic in named if topic in Topic.values})
    if re.search("其[他它余]", blank.clause):
        listed = sorted({*_topics_counted(blank.earlier, total)})
        topics = [EXCEPT + ".".join(listed)] if listed else [Topic.OTHER]
    return [AND.join(with_filter(total, "topic", topic) for topic in topics)]


def _topics_counted(codes: Sequence[str], total: str) -> Iterator[str]:
    register = total.partition(".")[0]
    for code in (code for code in codes if code.startswith(register) and AGAINST not in code):
        yield from (topic for topic in _TOPIC.findall(code) if topic in Topic.values)


def _villages(blank: BlankContext) -> list[str]:
    has_villages, has_communities = (
        "行政村" in blank.clause,
        bool(re.search("社区|居", blank.clause)),
    )
    if has_villages == has_communities or (not has_villages and "村" in blank.clause):
        return ["villages.total", "villages.administrative"]
    return ["villages.administrative" if has_villages else "villages.communities", "villages.total"]


def _all_inspections(blank: BlankContext) -> list[str]:
    codes = [f"inspections.tours{AND}inspections.studies", "query.inspections"]
    return codes[::-1] if "检查" in blank.clause else codes


def share_code_in(part: str, stated: Sequence[str]) -> str:
    """Return the code of the statistic `part` as a share of the first fitting `stated` total.

    The total of its register is the fallback. Return "" for a rate or an unknown code.
    """
    figure = figure_of(part)
    if figure is None or figure.kind is Kind.RATE:
        return ""
    fitting = (code for code in stated if code != part and _is_whole_of(figure_of(code), figure))
    whole = next(fitting, "") or _usual_whole(figure)
    return f"{part}{AGAINST}{SHARE_OF}{whole}"


def _is_whole_of(whole: Figure | None, part: Figure) -> bool:
    return whole is not None and (whole.source, whole.unit) == (part.source, part.unit)


def _usual_whole(part: Figure) -> str:
    """Return the code of the total that includes `part`, for the same people, session and days."""
    if query := parse_code(part.code) if is_query(part.code) else None:
        kept = {key: values for key, values in query.conditions.items() if key == roster.LEVEL}
        return replace(query, conditions=kept).code
    if part.code.startswith("elections."):
        return "elections.elected" if part.unit == "名" else "elections.voters"
    # The catalogue lists a register's whole before its parts.
    whole = next((figure.code for figure in FIGURES if _is_whole_of(figure, part)), "")
    for condition in filters_of(part.code):
        if whole and (condition.subject or condition.column == TIME):
            whole = with_filter(whole, condition.column.field, condition.value)
    return whole


def change_code(code: str, clause: str, unit: str) -> str:
    """Return the code of a statistic's change from last year; "" if compared with another time."""
    ways = (FEWER, DROP) if _FELL.search(clause) else (MORE, GROWTH)
    return (
        "" if _WITH_ANOTHER_TIME.search(clause) else f"{code}{AGAINST}{ways[unit in {'%', '％'}]}"
    )


_BY_LABEL: dict[str, Callable[[BlankContext], Iterator[str] | list[str]]] = {
    "deputies.by_education": _by_education,
    "deputies.by_age": _by_age,
    "deputies.by_category": _by_category,
    "suggestions.by_field": partial(_by_topic, "suggestions.received"),
    "opinions.by_field": partial(_by_topic, "opinions.received"),
    "deputies.dual": _dual,
    "sessions.elected": _elected,
    "villages.total": _villages,
    "inspections.all": _all_inspections,
}
