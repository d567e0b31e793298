"""Load the names that a town's reports may mention: places, people, groups, offices and projects.

The values of free-text columns (缺劳力, 想学果树修剪, 律师) get aliases too: clerks reuse a few
such values, and a report words them slightly differently.
"""

import re
from collections.abc import Iterable, Iterator

from django.db.models import F, Value

from daibiao.core.people.models import Group, Person
from daibiao.core.people.models.units import HandlingUnit
from daibiao.core.places.models import County, Home, Township, Village
from daibiao.core.registers.columns import Column
from daibiao.figures.catalogue import FIGURES
from daibiao.figures.codes import AND, FREE_TEXT_CATEGORIES, NAMED_IN_TEXTS, TOWNSHIP
from daibiao.figures.register_queries.roster import SCHOOLING
from daibiao.figures.source import Source
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.text.prose.lexicon.vocabulary import TOWN, Named, NameIndex
from daibiao.text.prose.segmentation import rarity

MIN_ALIAS_CHARS = 2
_WISHING = lazy_re("^(?:希望|想要|想|愿意|打算)")
_DOING = lazy_re("^(?:搭|学|扩大|办理|发展|制作)(?=..)")
_FROM = lazy_re("^[省市县区镇乡]委?(?=..)")
_HOW_MUCH = lazy_re(r"(?:\d.*|情况|大|小)$")
_LACKS = lazy_re("^缺[少乏]?(?=.)")
_VERB_OBJECT_CHARS = 4
# 上级点明 is also written 上级点出.
_SYNONYMS = (("点明", "点出"), ("点明", "指出"), ("自查", "自己查出"), ("自查", "自己找出"))
# In ascending order: 大专以上 covers 大专, 本科 and 研究生.
_LEVELS = tuple(SCHOOLING.values())
_MAJORITY = "汉"
_MINORITIES = ("少数民族", "少数民族代表", "少数民族人大代表")

HOME = "代表之家"
_OFFICE = "机关"
SHORT_NAME_CHARS = 2  # such a name may be a common word, and then needs 代表 beside it
_TITLES = ("代表", "人大代表", "镇人大代表", "县人大代表", "乡人大代表")
_AREAS = ("片区", "片", "片组", "组团")
_MIN_MATTER_CHARS = 4
_REGISTER_NAMES = frozenset(f.source.register.name for f in FIGURES if f.source.register)
_NOT_SPENT = lazy_re("经费|拨付|结转|补助")
_LAW = lazy_re("《([^《》]{4,})》")  # 《农产品质量安全法》贯彻实施
_QUOTED_CAMPAIGN = lazy_re("“[^”]{4,}”.+")
_ADDED_SUFFIXES = ("费", "工程")  # 代表活动误餐费, 河堤加固工程
_DROPPED_SUFFIXES = ("项目", "工程", "情况", "工作")


def value_aliases(kind: str, values: Iterable[str]) -> Iterator[tuple[str, Named]]:
    """Yield (alias, meaning) for the values of a free-text column, except ambiguous aliases."""
    known = {value.strip(): None for value in values if value and len(value) >= MIN_ALIAS_CHARS}
    if kind == "nation":
        yield from _ethnicity_aliases(known)
        return
    if kind == "schooling":
        yield from _education_aliases(known)
        return
    meanings: dict[str, set[str]] = {}
    for value in known:
        for alias in _variants(value):
            meanings.setdefault(alias, set()).add(value)
    for alias, meant in meanings.items():
        if alias in known or len(meant) == 1:
            yield alias, Named(kind, alias if alias in known else min(meant))


def _variants(value: str) -> set[str]:
    """Return the ways to write a free-text value: 改造房屋 and 房屋改造 for 希望改造房屋."""
    variants = {value, _HOW_MUCH.sub("", value)}
    for shorter in (_WISHING, _FROM):
        variants |= {shorter.sub("", variant) for variant in variants}
    variants |= {
        variant[2:] + variant[:2] for variant in variants if len(variant) == _VERB_OBJECT_CHARS
    }
    variants |= {
        _DOING.sub("", variant) for variant in variants if len(variant) > _VERB_OBJECT_CHARS
    }
    variants |= {variant.replace(word, other) for variant in variants for word, other in _SYNONYMS}
    for variant in [variant for variant in variants if _LACKS.match(variant)]:
        what = _LACKS.sub("", variant)
        variants |= {f"缺{what}", f"缺少{what}", f"缺乏{what}", f"{what}不足", f"{what}短缺"}
    return {variant for variant in variants if len(variant) >= MIN_ALIAS_CHARS}


def _ethnicity_aliases(known: Iterable[str]) -> Iterator[tuple[str, Named]]:
    others = [value for value in known if not value.startswith(_MAJORITY)]
    for value in known:
        yield from ((value + of, Named("nation", value)) for of in ("", "代表"))
    yield from ((name, Named("nation", AND.join(others))) for name in _MINORITIES if others)


def _education_aliases(known: Iterable[str]) -> Iterator[tuple[str, Named]]:
    levels = [[v for v in known if re.search(level, v)] for level in _LEVELS]
    for number, level in enumerate(levels):
        above = AND.join(value for higher in levels[number:] for value in higher)
        for value in level:
            yield from ((value + of, Named("schooling", value)) for of in ("", "文化"))
        if above:
            for name in _LEVELS[number].split("|"):
                yield from ((name + more, Named("schooling", above)) for more in ("以上", "及以上"))


# Loading the names.


def load_town_names(township: Township, period: Period) -> NameIndex:
    """Map each name or alias that a town's papers may use to the people or things it denotes.

    Two people of one name give two entries.
    """
    by_name: dict[str, list[Named]] = {}
    for name, named in _all_aliases(township, period):
        if named.kind == "person" or named not in by_name.get(name, ()):
            by_name.setdefault(name, []).append(named)
    return NameIndex({name: tuple(named) for name, named in by_name.items()})


def load_place_names(place: Township | County, period: Period) -> NameIndex:
    """Return the names that a paper may use: a town's name index, or a county's townships."""
    if isinstance(place, Township):
        return load_town_names(place, period)
    names = Township.objects.filter(county=place).values_list("name", flat=True)
    return NameIndex({name: (Named(TOWNSHIP.field, name),) for name in names})


def _all_aliases(township: Township, period: Period) -> Iterator[tuple[str, Named]]:
    yield township.name, Named(TOWN, township.name)
    for _, name in _stored_names(Village, township):
        yield name, Named("village", name)
    for key, name in _stored_names(Home, township):
        yield from ((alias, Named("home", name, key)) for alias in _home_aliases(name))
    for key, name in _stored_names(Group, township):
        yield from ((alias, Named("group", name, key)) for alias in _group_aliases(name))
    for _, name in _stored_names(HandlingUnit, township):
        yield name, Named("unit", name)
    for key, name in _stored_names(Person, township):
        yield from ((alias, Named("person", name, key)) for alias in _person_aliases(name))
    yield from dict.fromkeys(_column_aliases(township, period))


def _stored_names(
    model: type[Village | Home | Group | HandlingUnit | Person], town: Township
) -> list[tuple[int, str]]:
    return list(model._default_manager.filter(township=town).values_list("pk", "name"))


def _home_aliases(home: str) -> Iterable[str]:
    """Return the names that a text may use for a deputies' home: 下滩村代表之家, 下滩村."""
    short = home.removesuffix(HOME).removesuffix("人大")
    if not short:
        return (home,)
    stem = short.removesuffix("村")  # 柳墩代表之家
    names = (home, *(short + of + HOME for of in ("", "人大", "的", "的人大")), short)
    if short.endswith(_OFFICE):  # 镇政府机关代表之家
        names += tuple(of + HOME for of in ("镇政府机关", "乡政府机关", "镇政府", "乡政府", "机关"))
    return dict.fromkeys((*names, stem + HOME, f"{stem}人大{HOME}") if stem else names)


def _group_aliases(name: str) -> Iterator[str]:
    """Yield the names that a text may use for a deputies' group: 桐峪片区代表小组, 桐峪片区."""
    yield from dict.fromkeys((name, name.replace("代表小组", "小组")))
    short = name.removesuffix("小组").removesuffix("代表").removesuffix("人大")
    if short.endswith(_AREAS) and len(short) > SHORT_NAME_CHARS:
        yield short
        area = next(short.removesuffix(end) for end in _AREAS if short.endswith(end))
        yield from (area + of for of in ("小组", "代表小组") if len(area) >= SHORT_NAME_CHARS)


def _person_aliases(name: str) -> Iterator[str]:
    if len(name) > SHORT_NAME_CHARS or name not in rarity():
        yield name
    yield from (title + name for title in _TITLES)
    yield name + "代表"


def _column_aliases(township: Township, period: Period) -> Iterator[tuple[str, Named]]:
    """Yield aliases of what was inspected, reported on, appraised or paid for, and categories."""
    by_kind: dict[str, list[str]] = {}
    for kind, name in _column_values(township, period):
        by_kind.setdefault(kind, []).append(name or "")
    for kind, names in by_kind.items():
        if kind in FREE_TEXT_CATEGORIES:
            yield from value_aliases(kind, names)
            continue
        for name in names:
            yield from ((alias, Named(kind, name)) for alias in aliases_of(kind, name))


def aliases_of(kind: str, name: str) -> list[str]:
    """Return the ways in which a text may write a name from a column of that kind."""
    if kind in {"matter", "unit"}:
        return list(_matter_aliases(name))
    if kind == "campaign" and (quoted := _QUOTED_CAMPAIGN.search(name)):
        return [name, quoted[0]]
    return [name] if name else []


def _column_values(township: Township, period: Period) -> Iterator[tuple[str, str | None]]:
    """Yield (kind, value) from the name columns of all registers, in one query."""
    here = Township.objects.filter(pk=township.pk)
    first, *others = [
        source.rows(here, period)
        .order_by()
        .values(kind_of_name=Value(column.name_of), name_told=F(column.field))
        for source in dict.fromkeys(figure.source for figure in FIGURES)
        for column in _name_columns(source)
    ]
    for row in first.union(*others).order_by():
        yield row["kind_of_name"], row["name_told"]


def _name_columns(source: Source) -> list[Column]:
    """Return the columns whose values texts mention; none unless the source is a whole register."""
    if source.register is None or source.name != source.register.slug:
        return []
    return [
        column
        for column in source.register.columns
        if column.name_of in NAMED_IN_TEXTS | FREE_TEXT_CATEGORIES
    ]


def _matter_aliases(matter: str) -> Iterator[str]:
    if matter in _REGISTER_NAMES:  # an inspection of 民生实事项目 does not make those words a name
        return
    if len(matter) >= _MIN_MATTER_CHARS and not _NOT_SPENT.search(matter):
        yield matter
        yield matter.removeprefix("代表").removeprefix("培训")
        yield from (
            matter.removesuffix(end) for end in _DROPPED_SUFFIXES if len(matter) >= len(end) + 5
        )
        yield from (matter + end for end in _ADDED_SUFFIXES if not matter.endswith(end))
        yield from _LAW.findall(matter)
