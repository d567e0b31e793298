"""The everyday names of figures: 进站多少人次, 妇女代表, 收了多少条."""

import re
from collections import Counter
from functools import cache

from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.figure import Figure, Kind

# The figures that counties ask for.
_COMMON = (
    "reception.turns",
    "reception.visitors",
    "opinions.received",
    "opinions.concluded",
    "suggestions.received",
    "suggestions.replied",
    "suggestions.concluded",
    "deputies.persons",
    "deputies.women",
    "homes.built",
    "sessions.held",
    "presidium.meetings",
    "special_reports.heard",
    "inspections.tours",
    "inspections.studies",
    "inspections.enforcement",
    "training.sessions",
    "activities.held",
    "visits.household_visits",
    "disputes.settled",
)
HOW_MANY = re.compile("多少|几(?![乎何])|[XＸx×_＿]{2,}")
_SAME_THING = {"联络站": "代表之家", "选民": "群众", "村民": "群众", "人大代表": "代表"}
# What people say for a figure's own measure word.
_SAID_FOR = {
    "人": {"人", "名", "人次"}, "位": {"名"}, "名": {"名", "人"}, "场": {"场次", "次"},
    "次": {"次", "场次", "户次"}, "期": {"期", "场次"}, "户": {"户", "户次"},
    "个": {"个", "项", "名"}, "件": {"件", "起"},
}  # fmt: skip
UNITS = frozenset(
    {figure.unit for figure in FIGURES if figure.kind is not Kind.NAME} | {*_SAID_FOR}
)
_UNIT = "|".join(sorted(UNITS, key=lambda unit: (-len(unit), unit)))
_ASKED_UNIT = re.compile(
    f"(?:{HOW_MANY.pattern})({_UNIT})?|[（(]({_UNIT})[）)]|({_UNIT})?数量?$|(人次)$"
)
_IDLE = re.compile(
    "一?共|总共|累计|我们|咱们|你们|[全本我你][镇乡]|分别|已经?|现有|开展|请问|[有是了的吗呢\\s]"
)


@cache
def _by_name() -> dict[str, list[Figure]]:
    """An everyday name hides the same word as a catalogue name, such as the three called 办结."""
    official: dict[str, list[Figure]] = {}
    everyday: dict[str, list[Figure]] = {}
    for figure in (figure for figure in FIGURES if figure.kind is not Kind.NAME):
        official.setdefault(_bare(figure.name), []).append(figure)
    for figure in dict.fromkeys((*common_figures(), *FIGURES)):
        for name in dict.fromkeys(map(_bare, figure.words.called)):
            everyday.setdefault(name, []).append(figure)
    return official | everyday


def _bare(words: str) -> str:
    for word, usual in _SAME_THING.items():
        words = words.replace(word, usual)
    return _IDLE.sub("", words)


@cache
def _by_own_name() -> dict[str, Figure]:
    """Names that several figures share, such as 办结, are left out."""
    uses = Counter(figure.name for figure in FIGURES)
    return {f.name: f for f in FIGURES if uses[f.name] == 1 and f.kind is not Kind.NAME}


def split_unit(words: str) -> tuple[str, str]:
    """Split 培训多少场 or 培训（场） into 培训 and 场; the unit is empty if none is asked for."""
    asked = _ASKED_UNIT.search(words)
    if asked is None:
        return words, ""
    return words[: asked.start()] + words[asked.end() :], next(filter(None, asked.groups()), "")


def fits_unit(figure: Figure, unit: str) -> bool:
    """Whether the figure answers a question in that unit; any does where none is asked for."""
    return not unit or figure.unit in _SAID_FOR.get(unit, {unit})


def figure_with_own_name(words: str) -> Figure | None:
    """Return the one figure whose name in the catalogue the words are, with or without its unit."""
    if words in _by_own_name():
        return _by_own_name()[words]
    name, unit = split_unit(words)
    figure = _by_own_name().get(name)
    return figure if figure and fits_unit(figure, unit) else None


def figures_called(words: str) -> list[Figure]:
    """Return the figures that the whole of the words name, in a unit that fits the one asked for.

    A figure's own name wins over everyday names. Any word that is left over, such as a village or
    a month, gives none.
    """
    if own := figure_with_own_name(words):
        return [own]
    if exact := _by_name().get(_bare(words)):
        return exact
    name, unit = split_unit(words)
    fitting = [figure for figure in _by_name().get(_bare(name), []) if fits_unit(figure, unit)]
    return [figure for figure in fitting if figure.unit == unit] or fitting


def everyday_label(figure: Figure) -> str:
    """Return a name that is clear without the heading under which the catalogue lists it."""
    return (figure.code in BY_CODE and figure.words.label) or figure.name


def common_figures() -> list[Figure]:
    return [BY_CODE[code] for code in _COMMON]
