"""The attributes of a deputy, group or deputies' home that a form may ask for, such as sex."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import cache, partial
from typing import Any

from daibiao.core.people.queries import seats_held
from daibiao.core.places.models import District
from daibiao.core.registers.columns import Column, Kind
from daibiao.core.registers.past_view import rewind
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.date_ranges import is_year_only
from daibiao.lib.date_text import format_day
from daibiao.papers.reports.facts import queries
from daibiao.papers.reports.facts.citations import COUNT
from daibiao.papers.reports.facts.details import RecordDetail, event_day, value_at
from daibiao.papers.reports.facts.scope import SUBJECT_MODELS, ReportScope
from daibiao.papers.reports.values import format_number
from daibiao.records.catalogue import BY_SLUG

NAME, PHONE = "name", "phone"
DISTRICT_LABEL = "选区，没有登记的写所在村"
# A remark is the office's own. A stored text keeps no identity number (decision 0030).
_NOT_FOR_PAPERS = frozenset({"remark", "person__id_number"})
_NAMES_PEOPLE = frozenset({Kind.PERSON, Kind.PERSONS, Kind.NAMES})
_MORE_LABELS = {
    "post": ("单位及职务", "现任职务"),
    "phone": ("手机", "手机号", "联系电话", "联系方式"),
    "category": ("代表构成",),
    "address": ("详细地址",),
}
Write = Callable[[Any, ReportScope], str]


@dataclass(frozen=True)
class OwnColumn:
    """A stored attribute of a deputy, group or deputies' home that a form may ask for.

    `labels` are the names that forms use for it (性别); `write` formats it from the database row.
    """

    labels: tuple[str, ...]
    write: Write
    is_person: bool = False
    is_restricted: bool = False

    @property
    def detail(self) -> RecordDetail:
        return RecordDetail("", self.write, is_person=self.is_person)


def record_kind_of(kind: SubjectKind) -> str:
    """Return the `RecordKind` name for a deputy's, group's or home's attributes: `own_deputy`."""
    return f"own_{kind}"


def rows_of(kind: SubjectKind, scope: ReportScope) -> queries.Rows:
    return SUBJECT_MODELS[kind]._default_manager.filter(township__in=scope.towns)


@cache
def own_columns(kind: SubjectKind) -> Mapping[str, OwnColumn]:
    """Return the attributes that forms may ask of a deputy, group or home, by detail name."""
    columns = dict(_register_columns(kind)) if kind in SUBJECT_MODELS else {}
    if kind is SubjectKind.DEPUTY:
        village = columns["village"]
        labels = tuple(label for label in village.labels if label != "选区")
        name = replace(columns[NAME], labels=(*columns[NAME].labels, "述职人", "述职代表"))
        columns |= {NAME: name, "village": OwnColumn(labels, village.write), **_OF_A_DEPUTY}
    if kind is SubjectKind.HOME:
        labels = (*columns[NAME].labels, "联络站名称", "代表联络站名称", "站点名称")
        columns[NAME] = replace(columns[NAME], labels=labels)
    return columns


def _register_columns(kind: SubjectKind) -> Iterator[tuple[str, OwnColumn]]:
    for column in BY_SLUG[kind.register_slug].columns:
        if not (column.field in _NOT_FOR_PAPERS or column.import_hints.import_only):
            name = column.field.removeprefix("person__")
            name = (
                "size" if name == COUNT else name
            )  # a citation's own word for a number of records
            labels = (column.heading, *column.aliases, *_MORE_LABELS.get(name, ()))
            write = partial(_write_column, kind, column)
            yield name, OwnColumn(labels, write, column.kind in _NAMES_PEOPLE, column.restricted)


def _register_row(kind: SubjectKind, row: Any, scope: ReportScope) -> Any:
    """Return the row as its register had it on the cut-off day; for a deputy, the seat."""
    if "as_registered" not in vars(row):
        is_deputy = kind is SubjectKind.DEPUTY
        rows = seats_held(row.mandates.all(), scope.period) if is_deputy else [row]
        rewound = rewind(BY_SLUG[kind.register_slug].past_view, rows, scope.cut_off)
        vars(row)["as_registered"] = next(rewound, None)
    return vars(row)["as_registered"]


def _write_column(kind: SubjectKind, column: Column, row: Any, scope: ReportScope) -> str:
    if column.field == "person__name":
        return str(row.name)
    registered = _register_row(kind, row, scope)
    if registered is None:
        return ""
    if column.is_computed:
        return _words(column, column.computed_value(registered, scope.year))
    return _words(column, value_at(registered, column.field))


def _words(column: Column, value: Any) -> str:
    if isinstance(value, list):
        return "、".join(_words(column, item) for item in value)
    if isinstance(value, bool):
        return column.yes_no_label("yes" if value else "no")
    if isinstance(value, date):
        return f"{value.year}年" if is_year_only(value) else format_day(value)
    if isinstance(value, int | Decimal):
        return format_number(value)
    if column.kind is Kind.MONTH and value:
        parts = zip(value.split("-"), "年月", strict=False)
        return "".join(f"{int(number)}{unit}" for number, unit in parts)
    return column.label(value)


def only_offered_columns(scope: ReportScope) -> frozenset[str]:
    """Return the attributes that are only suggested, never filled in automatically.

    That is `district` where no districts are recorded: the village is only a guess at it.
    """
    has_districts = District.objects.filter(township__in=scope.towns).exists()
    return frozenset() if has_districts else frozenset({"district"})


def _district(person: Any, scope: ReportScope) -> str:
    """Return a deputy's electoral district (选区), or the village if none is recorded."""
    seat = _register_row(SubjectKind.DEPUTY, person, scope)
    return str((seat and seat.district) or person.village or "")


def _birth_part(index: int, person: Any, _: ReportScope) -> str:
    return "".join(str(int(part)) for part in person.birth.split("-")[index : index + 1] if part)


def _reports(person: Any, scope: ReportScope) -> queries.Rows:
    return queries.counted("deputy_reports.reports", scope).filter(deputy=person)


def _report_days(person: Any, scope: ReportScope) -> str:
    write = event_day(with_year=True).write
    return "、".join(filter(None, (write(one, scope) for one in _reports(person, scope))))


def _report_sum(field: str, person: Any, scope: ReportScope) -> str:
    numbers = [*_reports(person, scope).values_list(field, flat=True)]
    return str(sum(numbers)) if numbers and None not in numbers else ""


def _suggestion_titles(person: Any, scope: ReportScope) -> str:
    led = queries.counted("suggestions.received", scope).filter(lead=person).order_by("pk")
    return "；".join(led.values_list("title", flat=True))


_OF_A_DEPUTY = {
    "district": OwnColumn((DISTRICT_LABEL, "选区", "所在选区"), _district),
    "birth_year": OwnColumn(("出生年份",), partial(_birth_part, 0)),
    "birth_month": OwnColumn(("出生月份",), partial(_birth_part, 1)),
    "suggestions": OwnColumn(("提出的建议", "建议标题", "建议题目"), _suggestion_titles),
    "reported_on": OwnColumn(("述职时间", "述职日期"), _report_days),
    "voters": OwnColumn(("参加述职会选民", "参加测评选民"), partial(_report_sum, "voters")),
    "satisfied": OwnColumn(("满意票",), partial(_report_sum, "satisfied")),
    "basically": OwnColumn(("基本满意票",), partial(_report_sum, "basically")),
    "dissatisfied": OwnColumn(("不满意票",), partial(_report_sum, "dissatisfied")),
}
