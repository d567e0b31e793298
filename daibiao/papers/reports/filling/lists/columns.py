"""The values of a record that a form's list can show as columns, and their text."""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cache, cached_property, partial
from typing import Any

from daibiao.core.people.models.mandates import Level, Party
from daibiao.core.people.visibility import may_see
from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.personal_data import PersonalData
from daibiao.core.registers.register import Register
from daibiao.lib.date_text import format_day
from daibiao.lib.sheets.table import Cell
from daibiao.office.exports.cell_formatter import NOBODY, CellFormatter, yes_or_no
from daibiao.office.exports.cells import follow_path, make_text_reader, shown_columns
from daibiao.papers.reports.facts.own_columns import DISTRICT_LABEL
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.records import ListedRecord, selected_rows
from daibiao.papers.reports.filling.lists.registers import (
    DEPUTIES,
    EVENTS,
    ListedRegister,
    listed_registers,
    wordings_of,
)
from daibiao.papers.reports.values import format_number

NAME = "name"
# A reader who may not see these gets them masked in any text. Other restricted columns have no
# mask, so they go into no paper.
_MASKED_KINDS = frozenset({Kind.PHONE, Kind.NAMES})
_DAY_LABELS = ("时间", "日期")
_VILLAGE_LABELS = ("所在村", "所属村", "村", "村别", "村名", "所在村社区")
_OF_EVENTS = ("activities", "receptions")
_NAME_ENDINGS = {Kind.PERSONS: "姓名", Kind.HOME: "名称"}
_COUNT = "__count"  # behind the name of a column of persons, for how many they are
_OF_A_SPEAKER = frozenset({"village", "home"})  # they would tell who asked for secrecy


@dataclass(frozen=True)
class CellWording:
    """The context for formatting list cells: a formatter, and the `scope` with its cut-off day."""

    formatter: CellFormatter
    scope: ReportScope

    @cached_property
    def cosponsored(self) -> Counter[int]:
        """How many of the period's suggestions each person has co-signed (附议), by person id."""
        town = replace(self.scope, register_slug="", row=None)
        suggestions = selected_rows(listed_registers()["suggestions"], {}, town)
        return Counter(filter(None, suggestions.values_list("cosponsors", flat=True)))


Read = Callable[[ListedRecord, CellWording], Cell]


@dataclass(frozen=True)
class ListColumn:
    """A value of a record that a list can show, and the function to `read` it.

    `labels` are the headings that forms use for it, its own first. Only a user who may see its
    `personal_data` can link it. `choices` are its possible values. A yes/no column has its wordings
    in `answers`, under "yes" and "no".
    """

    labels: tuple[str, ...]
    read: Read
    kind: Kind = Kind.TEXT
    unit: str = ""
    choices: tuple[str, ...] = ()
    personal_data: PersonalData | None = None
    answers: Mapping[str, str] = field(default_factory=dict)

    @property
    def is_number(self) -> bool:
        return self.kind in {Kind.NUMBER, Kind.MONEY}

    def words(self, record: ListedRecord, showing: CellWording) -> str:
        value = self.read(record, showing)
        if isinstance(value, date):
            return format_day(value)
        if isinstance(value, int | Decimal):
            return format_number(value)
        return "" if value is None or value == NOBODY else str(value)


@cache
def columns_of(listed: ListedRegister) -> Mapping[str, ListColumn]:
    """Return a register's listable columns by name; never an identity number or a remark."""
    if listed.slug == EVENTS:
        return _event_columns()
    if listed.register is None:
        return {NAME: ListColumn(("村（社区）", *wordings_of(listed.slug, NAME)), _own_name)}
    own = dict(_register_columns(listed, listed.register))
    counts = {
        f"{name}{_COUNT}": _count_of(column)
        for name, column in own.items()
        if column.kind is Kind.PERSONS
    }
    return own | _FURTHER_COLUMNS.get(listed.slug, {}) | counts


def _event_columns() -> dict[str, ListColumn]:
    activities, receptions = (columns_of(listed_registers()[slug]) for slug in _OF_EVENTS)
    title = activities["event__title"]

    def title_or_kind(record: ListedRecord, showing: CellWording) -> Cell:
        return title.read(record, showing) or _kind_of_event(record, showing)

    return {name: activities[name] for name in ("event__held_on", "event__place")} | {
        "event__title": replace(title, read=title_or_kind),
        "event__home": receptions["event__home"],
        "kind": ListColumn(activities["kind"].labels, _kind_of_event),
    }


def _kind_of_event(record: ListedRecord, _: CellWording) -> Cell:
    return str(record.row.event.get_kind_display())


def columns_for(listed: ListedRegister, viewer: Author, town: int) -> dict[str, ListColumn]:
    """Return, by name, the register's columns that the viewer may put into a paper."""
    return {
        name: column
        for name, column in columns_of(listed).items()
        if column.personal_data is None or may_see(viewer, column.personal_data, town)
    }


def naming_columns(listed: ListedRegister) -> list[str]:
    """Return the columns by which a form may name a row: its name or title, and its number."""
    title = listed.register.title if listed.register else NAME
    names = (title, title.removesuffix("__name"), "number")
    return [name for name in dict.fromkeys(names) if name in columns_of(listed)]


def names_of(record: ListedRecord, listed: ListedRegister, words: str) -> Sequence[str]:
    """Return what a form may call the record whose naming column has these words."""
    if listed.slug == DEPUTIES:
        person = record.row.person
        return person.name, f"{person.name}（{person.village or ''}）"
    if listed.slug == "homes":
        place = words.removesuffix("代表之家")
        return words, place, f"{place}联络站", f"{place}代表联络站", f"{place}人大代表联络站"
    if listed.slug == "groups":
        return words, words.replace("代表小组", "小组"), words.replace("小组", "代表小组")
    return (words,)


def _register_columns(
    listed: ListedRegister, register: Register
) -> Iterator[tuple[str, ListColumn]]:
    villages = [shown for shown in shown_columns(register) if shown.kind is Kind.VILLAGE]
    for column in shown_columns(register):
        is_masked = column.kind in _MASKED_KINDS
        if column.field.endswith("remark") or (column.restricted and not is_masked):
            continue
        taken = {
            label
            for further in _FURTHER_COLUMNS.get(listed.slug, {}).values()
            for label in further.labels
        }
        others = (*column.aliases, *wordings_of(listed.slug, column.field))
        others += _DAY_LABELS if column.field == register.day else ()
        others += _VILLAGE_LABELS if [column] == villages and listed.slug != "homes" else ()
        if ending := _NAME_ENDINGS.get(column.kind):
            others += tuple(label + ending for label in (column.heading, *others))
        both = {"yes": True, "no": False} if column.kind is Kind.YES_NO else {}
        yield (
            column.field,
            ListColumn(
                labels=(column.heading, *(label for label in others if label not in taken)),
                read=partial(_read_column, register, column),
                kind=column.kind,
                unit=column.unit or ("元" if column.kind is Kind.MONEY else ""),
                choices=tuple(map(str, column.choices.labels)) if column.choices else (),
                personal_data=register.personal_data if column.restricted else None,
                answers={key: yes_or_no(column, answer=answer) for key, answer in both.items()},
            ),
        )


def _read_column(
    register: Register, column: Column, record: ListedRecord, showing: CellWording
) -> Cell:
    row = record.row
    if getattr(row, "secret", False) and (column.restricted or column.field in _OF_A_SPEAKER):
        return None
    if record.seats and column.field == "level":
        return "、".join(dict.fromkeys(column.label(seat.level) for seat in record.seats))
    if column.kind is Kind.NAMES and isinstance(names := follow_path(row, [column.field]), str):
        return names
    return make_text_reader(register, column, showing.formatter)(row)


def _count_of(persons: ListColumn) -> ListColumn:
    """Return a column that counts the names in `persons`; without any, the count is unknown."""

    def count(record: ListedRecord, showing: CellWording) -> Cell:
        names = persons.words(record, showing)
        return len(names.split("、")) if names else None

    labels = (label for label in persons.labels if not label.endswith("姓名"))
    return ListColumn(
        tuple(f"{label.removesuffix('人')}人数" for label in labels), count, Kind.NUMBER, "名"
    )


def _own_name(record: ListedRecord, _: CellWording) -> Cell:
    return str(record.row.name)


def _district(record: ListedRecord, _: CellWording) -> Cell:
    """Return a deputy's electoral district (选区), or else the deputy's village."""
    return str(record.row.district or record.row.person.village or "")


def _age(record: ListedRecord, showing: CellWording) -> Cell:
    born = [int(part) for part in record.row.person.birth.split("-") if part]
    day = showing.scope.cut_off
    return day.year - born[0] - ([day.month, day.day] < born[1:]) if born else None


def _is_party_member(record: ListedRecord, _: CellWording) -> Cell:
    party = record.row.person.party
    return None if not party else "是" if party == Party.CPC else "否"


def _is_of_higher_congress(record: ListedRecord, _: CellWording) -> Cell:
    return "是" if any(seat.level != Level.TOWNSHIP for seat in record.seats) else "否"


def _cosponsored(record: ListedRecord, showing: CellWording) -> Cell:
    """Return how many suggestions a deputy co-signed; None if the office records no co-signers."""
    return showing.cosponsored[record.row.person_id] if showing.cosponsored else None


def _has_day(name: str, record: ListedRecord, _: CellWording) -> Cell:
    """Return 是 (yes) if the date `name` is recorded, else 否; None if only a later step is."""
    row = record.row
    is_unclear = name != "concluded_on" and (row.result_class or row.concluded_on)
    return "是" if getattr(row, name) else None if is_unclear else "否"


def _of_lead(name: str, record: ListedRecord, _: CellWording) -> Cell:
    value: Any = follow_path(record.row, ["lead", name])
    return str(value) if value else None


_FURTHER_COLUMNS = {
    DEPUTIES: {
        "district": ListColumn(
            (DISTRICT_LABEL, "选区", "所在选区", "所属选区", "选区名称", "当选选区"), _district
        ),
        "age": ListColumn(("年龄",), _age, Kind.NUMBER, "岁"),
        "is_party_member": ListColumn(("是否党员", "是否中共党员"), _is_party_member),
        "is_of_higher_congress": ListColumn(
            ("是否县级以上代表", "是否县级以上人大代表", "是否上级人大代表"), _is_of_higher_congress
        ),
        "cosponsored": ListColumn(
            ("附议建议", "建议附议", "附议", "联名建议", "建议联名"),
            _cosponsored,
            Kind.NUMBER,
            "件",
        ),
    },
    "suggestions": {
        "is_handed_over": ListColumn(("是否交办",), partial(_has_day, "handed_over_on")),
        "is_replied": ListColumn(("是否答复",), partial(_has_day, "replied_on")),
        "is_concluded": ListColumn(("是否办结",), partial(_has_day, "concluded_on")),
        "lead_village": ListColumn(("代表所在村",), partial(_of_lead, "village")),
    },
}
