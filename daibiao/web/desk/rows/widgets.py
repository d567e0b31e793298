"""The data that templates need to render each field of a row's form."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from daibiao.entries.blanks import Blank, How, blanks_of
from daibiao.entries.cleaning import Wrong
from daibiao.entries.known import Known
from daibiao.lib.names import read_names
from daibiao.registers.columns import Kind
from daibiao.registers.rules import Question

MAX_RADIO_CHOICES = 8  # more become a drop-down
TICKED = "__ticked"
EMPTY_CHOICE = ("", "不填")
HELPS = {
    How.DAY: "可写 1118、11月18日、2025-11-18、昨天",
    How.PERSON: "写姓名，从名册里选",
    How.VILLAGES: "几个村用顿号隔开",
    How.ITEMS: "几项分行写，或编号 1、2、",
    How.GROUPS: "几个小组用顿号隔开",
    How.UNIT: "没有登记过的单位会随这一条登记",
}
HALF_WIDTH_INPUTS = frozenset(
    {How.DAY, How.PERSON, How.VILLAGE, How.HOME, How.UNIT, How.YES_NO, How.LINE}
)


@dataclass(frozen=True)
class Tick:
    value: str
    checked: bool


@dataclass(frozen=True)
class Team:
    name: str
    ticks: tuple[Tick, ...]

    @property
    def ticked(self) -> int:
        return sum(tick.checked for tick in self.ticks)

    @property
    def whole(self) -> bool:
        return bool(self.ticks) and self.ticked == len(self.ticks)


@dataclass(frozen=True)
class Clash:
    """Another user's concurrent value for a field: `words` to display, `text` as input."""

    words: str
    text: str
    who: str


@dataclass(frozen=True)
class Widget:
    blank: Blank
    text: str
    wrong: Wrong | None = None
    hidden: str = ""
    clash: Clash | None = None
    options: tuple[tuple[str, str], ...] = ()
    list_id: str = ""
    teams: tuple[Team, ...] = field(default=())
    others: str = ""

    @property
    def name(self) -> str:
        return self.blank.name

    @property
    def id(self) -> str:
        return f"b-{self.name}"

    @property
    def how(self) -> str:
        return self.blank.how.value

    @property
    def help(self) -> str:
        return self.blank.column.help or HELPS.get(self.blank.how, "")

    @property
    def picks(self) -> bool:
        return self.blank.how is How.YES_NO or len(self.options) <= MAX_RADIO_CHOICES + 1

    @property
    def width(self) -> str:
        if self.blank.how is How.NUMBER:
            return "c3"
        if self.blank.how in HALF_WIDTH_INPUTS and not self.is_title:
            return "c6"
        return "c12"

    @property
    def is_title(self) -> bool:
        longest = self.blank.how is How.LINE and self.blank.column.kind is Kind.TEXT
        return longest and self.blank.required

    @property
    def described(self) -> str:
        """The value of aria-describedby."""
        parts = [f"{self.id}-err"] if self.wrong else []
        return " ".join([*parts, f"{self.id}-help"]) if self.help or self.hidden else "".join(parts)


@dataclass(frozen=True)
class FormSheet:
    """Everything that a form shows besides its texts.

    `questions` wait for a tick; `confirmed` are the marks of those that have theirs.
    """

    wrong: Mapping[str, Wrong] = field(default_factory=dict)
    hidden: Mapping[str, str] = field(default_factory=dict)
    clashes: Mapping[str, Clash] = field(default_factory=dict)
    questions: tuple[Question, ...] = ()
    confirmed: frozenset[str] = frozenset()


def widgets_of(slug: str, texts: Mapping[str, str], known: Known, sheet: FormSheet) -> list[Widget]:
    return widgets_for(blanks_of(slug), texts, known, sheet)


def widgets_for(
    blanks: Iterable[Blank], texts: Mapping[str, str], known: Known, sheet: FormSheet
) -> list[Widget]:
    return [_widget(blank, texts.get(blank.name, ""), known, sheet) for blank in blanks]


def _widget(blank: Blank, text: str, known: Known, sheet: FormSheet) -> Widget:
    more: dict[str, Any] = {}
    if blank.how is How.PERSONS:
        more["teams"], more["others"] = _teams(text, known)
    return Widget(
        blank,
        text,
        sheet.wrong.get(blank.name),
        sheet.hidden.get(blank.name, ""),
        sheet.clashes.get(blank.name),
        tuple(_options(blank, text, known)),
        DATALIST_IDS.get(blank.how, "") or _history_list_id(blank),
        **more,
    )


def _options(blank: Blank, text: str, known: Known) -> Iterable[tuple[str, str]]:
    empty = (EMPTY_CHOICE,) if not (blank.required or blank.settled) else ()
    if blank.how is How.YES_NO:
        labels = {meaning: word for word, meaning in reversed(blank.column.words)}
        return (("yes", labels.get("yes", "是")), ("no", labels.get("no", "否")), *empty)
    if blank.how is How.ONE and blank.column.choices is not None:
        return (*((str(v), str(w)) for v, w in blank.column.choices.choices), *empty)
    if blank.how is How.HOME:
        return (("", "—"), *((home.name, home.name) for home in known.homes))
    if blank.how is How.EVENT:
        return (("", "请选择"), *((str(event.pk), str(event)) for event in known.events))
    return ()


RECALLED = "written-"
DATALIST_IDS = {
    How.PERSON: "known-persons",
    How.VILLAGE: "known-villages",
    How.UNIT: "known-units",
    How.GROUPS: "known-groups",
}


def lists_of(slug: str, known: Known) -> dict[str, list[str]]:
    """Return the autocomplete suggestions by datalist id."""
    hows = {blank.how for blank in blanks_of(slug)}
    loaders: dict[How, Any] = {
        How.PERSON: lambda: [known.called(person) for person in known.persons],
        How.VILLAGE: lambda: [village.name for village in known.villages],
        How.UNIT: lambda: [unit.name for unit in known.units],
        How.GROUPS: lambda: [group.name for group in known.groups],
    }
    lists = {DATALIST_IDS[how]: load() for how, load in loaders.items() if how in hows}
    recalled = {blank.column.recalled for blank in blanks_of(slug)} - {""}
    return lists | {RECALLED + name: known.written(name) for name in sorted(recalled)}


def _history_list_id(blank: Blank) -> str:
    return RECALLED + blank.column.recalled if blank.column.recalled else ""


def _teams(text: str, known: Known) -> tuple[tuple[Team, ...], str]:
    """Return the groups with their checkboxes, and the typed names that match no deputy."""
    by_label = {known.called(person): person for team in known.teams for person in team.persons}
    unique = {name: p for name, p in by_label.items() if p.name not in known.namesakes}
    plain = {person.name: name for name, person in unique.items()}
    ticked, others = set(), []
    for name in read_names(text):
        typed = f"{name.text}（{name.note}）" if name.note else name.text
        deputy = typed if typed in by_label else plain.get(typed, "")
        if deputy:
            ticked.add(deputy)
        else:
            others.append(typed)
    teams = []
    for team in known.teams:
        ticks = (Tick(name, name in ticked) for name in map(known.called, team.persons))
        teams.append(Team(team.name, tuple(ticks)))
    return tuple(teams), "、".join(others)


def sent_texts(slug: str, sent: Any) -> dict[str, str]:
    """Return the posted texts by field, joining ticked and typed names into one list."""
    texts = {}
    for blank in blanks_of(slug):
        ticks = sent.getlist(blank.name + TICKED)
        if blank.name in sent or ticks:
            typed = sent.get(blank.name, "")
            texts[blank.name] = "、".join([*ticks, *([typed] if typed.strip() else [])])
    return texts
