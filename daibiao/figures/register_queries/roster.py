"""The columns by which a query splits the deputies who are in office on the cut-off day."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from django.db.models import CharField, Exists, IntegerField, OuterRef, Q, QuerySet, Value
from django.db.models.functions import Cast, Concat, Left, NullIf, Substr
from django.db.models.lookups import LessThanOrEqual

from daibiao.core.people.models.mandates import Category, Level, Mandate, Party, Person, Sex
from daibiao.figures.catalogue.deputies import (
    HIGHER_LEVELS,
    IN_OFFICE,
    MANDATES,
    PARTY,
    PARTY_KNOWN,
    ROSTER,
    SEX_KNOWN,
    TOWNSHIP,
)
from daibiao.figures.conditions import PeriodCondition, exists, has, held
from daibiao.figures.cut_off import counted_until
from daibiao.figures.needs import Needs, Probe, classified, no_row, or_unknown, some_row
from daibiao.figures.register_queries.columns import (
    ChoiceColumn,
    NameColumn,
    QueryColumn,
    Selection,
)
from daibiao.figures.source import Source, register_source
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.records.congress.models import posts
from daibiao.records.congress.queries import office_holders

KEY, OWN_LEVEL = "deputies", Level.TOWNSHIP.value
LEVEL, SEX, PARTY_KEY, CATEGORY = "level", "sex", "party", "category"
OTHER_LEVEL = "also"
ETHNICITY, EDUCATION, AGE, PRESIDIUM = "ethnicity", "education", "age", "presidium"
NON_PARTY, MINORITY = "other", "minority"
# In ascending order, each with the words that a roster has for it.
SCHOOLING = {
    "primary": "小学",
    "junior": "初中",
    "senior": "高中|中专|中技|职高",
    "college": "大专|专科",
    "bachelor": "本科|大学",
    "graduate": "研究生|硕士|博士",
}
# 中专 is no alias: a form that names it apart from 高中 wants two counts.
_SCHOOLING_ALIASES = {
    "senior": ("高中中专", "高中（中专）"),
    "college": ("专科", "大学专科"),
    "bachelor": ("大学本科",),
}
MAX_AGE = 120
_AGE_VALUE = lazy_re(r"(0|[1-9][0-9]{0,2})-([1-9][0-9]{0,2})")
AGE_WORDS = lazy_re(
    r"(?P<low>[0-9]{2})周?岁?[-—–~～至到](?P<high>[0-9]{2})周?岁?"
    r"|(?P<limit>[0-9]{2})周?岁(?:[（(]含[^）)]*[）)])?及?以(?P<side>[上下])"
)
_POSTS = register_source(posts.REGISTER)


@dataclass(frozen=True, eq=False)
class AgeColumn(ChoiceColumn):
    """The value is any range of full years on the cut-off day, both ends included: 36-55."""

    def select(self, value: str) -> Selection | None:
        return _aged(value)


def parse_age_range(words: str) -> str:
    """Return the value for the last range in the words, as 0-35 for 35岁以下; "" without one."""
    for match in reversed([*AGE_WORDS.finditer(words)]):
        if match["low"]:
            return f"{match['low']}-{match['high']}"
        return f"0-{match['limit']}" if match["side"] == "下" else f"{match['limit']}-{MAX_AGE}"
    return ""


def _aged(value: str) -> Selection | None:
    match = _AGE_VALUE.fullmatch(value)
    if match is None or not int(match[1]) <= int(match[2]) <= MAX_AGE:
        return None
    low, high = int(match[1]), int(match[2])
    label = (
        f"{low}岁及以上" if high == MAX_AGE else f"{low}至{high}岁" if low else f"{high}岁及以下"
    )
    where = ~has(person__birth="") & _has_turned(low) & ~_has_turned(high + 1)
    return Selection(label, where, _known("person__birth"))


def _has_turned(age: int) -> PeriodCondition:
    """A birth is stored as 1968-05 or 1968-05-12, so the birthday is compared as text."""
    year = Cast(NullIf(Left("person__birth", 4), Value("")), IntegerField()) + age
    birthday = Concat(Cast(year, CharField()), Substr("person__birth", 5), output_field=CharField())
    return PeriodCondition(
        lambda period: Q(LessThanOrEqual(birthday, Cast(Value(counted_until(period)), CharField())))
    )


def _known(field: str) -> Needs:
    return classified(MANDATES, field, IN_OFFICE)


def _schooling(key: str) -> Selection:
    """大学专科 is no bachelor's degree, and 大学（研究生） is more than one."""
    others = ("college", "graduate") if key == "bachelor" else ()
    where = has(person__education__regex=SCHOOLING[key])
    for other in others:
        where &= ~has(person__education__regex=SCHOOLING[other])
    label = SCHOOLING[key].partition("|")[0]
    return Selection(label, where, _known("person__education"), _SCHOOLING_ALIASES.get(key, ()))


def _presidium(township: Any, period: Period) -> QuerySet[Any]:
    holders = office_holders(township, counted_until(period))
    return holders.filter(post__startswith="主席团")


def _is_in_presidium(period: Period) -> Exists:
    """A post names its holder in words, and a namesake with the village: 张三（清水村）."""
    name, village = OuterRef("person__name"), OuterRef("person__village__name")
    with_village = Concat(name, Value("（"), village, Value("）"), output_field=CharField())
    members = _presidium(OuterRef("person__township"), period)
    return Exists(members.filter(Q(name=name) | Q(name=with_village)))


def _is_unclear_member(period: Period) -> Exists:
    """Match a member's post whose name no deputy has, or two have."""
    with_village = Concat("name", Value("（"), "village__name", Value("）"))
    persons = Person.objects.alias(with_village=with_village).filter(township=OuterRef("township"))
    named = persons.filter(Q(name=OuterRef("name")) | Q(with_village=OuterRef("name")))
    namesakes = persons.filter(name=OuterRef("name")).exclude(pk=OuterRef("pk"))
    is_ambiguous = Exists(persons.filter(Exists(namesakes), name=OuterRef("name")))
    members = _presidium(OuterRef("township"), period).filter(pk=OuterRef("pk"))
    return Exists(members.filter(~Exists(named) | is_ambiguous))


def _choice(
    key: str, heading: str, options: Mapping[str, Selection], *aliases: str
) -> ChoiceColumn:
    return ChoiceColumn(key, heading, key, MANDATES, options, is_state=True, aliases=aliases)


def _level_aliases(level: Level) -> tuple[str, ...]:
    names = ("镇", "乡", "乡镇") if level is Level.TOWNSHIP else (str(level.label),)
    endings = ("级", "代表", "级代表", "人大代表", "级人大代表")
    return tuple(name + ending for name in names for ending in endings)


def _has_seat(level: Level, period: Period) -> Exists:
    """The same person is a deputy of that level too on the cut-off day."""
    seats = Mandate.objects.counted().filter(IN_OFFICE(period), level=level)
    return Exists(seats.filter(person=OuterRef("person")).exclude(pk=OuterRef("pk")))


def _has_seat_on_the_day(level: Level, person: str, day: str, _: Period) -> Exists:
    seats = Mandate.objects.counted().filter(person=OuterRef(person), level=level)
    return Exists(seats.exclude(started_on__gt=OuterRef(day)).exclude(ended_on__lt=OuterRef(day)))


def level_column(source: Source, person: str) -> ChoiceColumn:
    """Return the level of the deputy whom a row links as `person`, on the row's day.

    A deputy of two congresses is of both levels.
    """
    levels = {
        level.value: Selection(
            level.label,
            exists(partial(_has_seat_on_the_day, level, person, source.day)),
            ROSTER if level is Level.TOWNSHIP else HIGHER_LEVELS,
            _level_aliases(level),
        )
        for level in Level
    }
    return ChoiceColumn(LEVEL, "代表层级", LEVEL, source, levels, is_state=True)


def roster_columns() -> tuple[QueryColumn, ...]:
    """Return the columns, the level first: a town's papers mostly speak of its own deputies."""
    levels = {
        level.value: Selection(
            level.label,
            has(level=level),
            ROSTER if level is Level.TOWNSHIP else HIGHER_LEVELS,
            _level_aliases(level),
        )
        for level in Level
    }
    other_levels = {
        level.value: Selection(level.label, exists(partial(_has_seat, level)), HIGHER_LEVELS)
        for level in Level
    }
    is_woman, is_han = has(person__sex=Sex.FEMALE), has(person__ethnicity__startswith="汉")
    sexes = {
        Sex.FEMALE.value: Selection("女", is_woman, SEX_KNOWN, ("女性", "妇女")),
        Sex.MALE.value: Selection("男", ~is_woman, or_unknown(SEX_KNOWN), ("男性",)),
    }
    parties = {
        Party.CPC.value: Selection(Party.CPC.label, PARTY, PARTY_KNOWN, ("党员", "中共")),
        NON_PARTY: Selection(
            "非中共党员", ~PARTY, or_unknown(PARTY_KNOWN), ("非党员", "非党", "非中共", "非党人士")
        ),
    }
    categories = {
        one.value: Selection(
            one.label, held(Mandate, "person__category", [one]), _known("person__category")
        )
        for one in Category
    }
    is_minority = ~is_han & ~has(person__ethnicity="")
    ethnicities = {
        "han": Selection("汉族", is_han, _known("person__ethnicity")),
        MINORITY: Selection("少数民族", is_minority, _known("person__ethnicity")),
    }
    ages = {value: one for value in ("0-35", "36-55", "56-120") if (one := _aged(value))}
    is_member = TOWNSHIP & exists(_is_in_presidium)
    unclear = Probe(_POSTS, exists(_is_unclear_member))
    members_known = some_row(MANDATES, "还没有登记主席团成员", is_member) + or_unknown(
        no_row("有{rows}名主席团成员在名册里对不上人", unclear)
    )
    members = Selection("是", is_member, members_known)
    schooling = {key: _schooling(key) for key in SCHOOLING}
    return (
        _choice(LEVEL, "代表层级", levels, "层级", "级别"),
        _choice(OTHER_LEVEL, "同时担任", other_levels),
        _choice(SEX, "性别", sexes),
        _choice(PARTY_KEY, "政治面貌", parties, "党派"),
        replace(_choice(EDUCATION, "文化程度", schooling, "学历", "文化"), is_ordered=True),
        AgeColumn(AGE, "年龄", AGE, MANDATES, ages, is_state=True),
        _choice(CATEGORY, "代表类别", categories, "类别", "职业", "身份"),
        _choice(ETHNICITY, "民族", ethnicities),
        _choice(PRESIDIUM, "主席团成员", {"yes": members}),
        NameColumn("person__village", "所在村", "person__village__name", MANDATES),
    )
