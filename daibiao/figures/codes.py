"""Parse figure codes, and filter a figure to one village, home, kind or quarter.

`opinions.received@village=清水村` counts the rows of `opinions.received` in that village, by the
same definition. `@topic=except.roads.water` counts any other choice (其他方面). A list form
(`list_figures.py`) may follow: `training.sessions@category=law@as=days`. `+` adds figures of one
register: `inspections.tours+inspections.studies`. `@among=groups` names one of `subsets.py`.
`@of=deputy.12` comes last, and narrows it to the subject of a paper (`subjects.py`). A code that
begins with `query.` is one of `register_queries/`, and takes no filter but that one.
`@township=青山镇` is one township's share of a county's figure. `@within=suggestions.key` keeps the
rows that another figure counts too, and `@within=not.suggestions.concluded` those that it does not.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from urllib.parse import quote, unquote

from django.db.models import Model

from daibiao.core.places.models import Township
from daibiao.core.registers.columns import Column
from daibiao.core.registers.columns import Kind as Holds
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.catalogue.deputies import MANDATES, PARTY_KNOWN, SEX_KNOWN
from daibiao.figures.catalogue.places import UNLISTED
from daibiao.figures.catalogue.suggestions import PAPERS, TOPICS_CONFIRMED
from daibiao.figures.comparisons import (
    AGAINST,
    SHARE_OF,
    YEAR_COMPARISONS,
    comparison_figure,
    counted_in_stretch,
    counted_over,
)
from daibiao.figures.conditions import PeriodCondition, has, held, linked_to
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.list_figures import forms_of, list_figure
from daibiao.figures.needs import Needs, column_in_use, none_blank, or_unknown, somebody_named
from daibiao.figures.register_queries.query import is_query, parse_code, query_figure
from daibiao.figures.series import LINK_KINDS, PERSON_KINDS, columns_of, date_path_of
from daibiao.figures.subjects import OF, Narrowing, Subject, SubjectKind, narrowing_of
from daibiao.figures.subperiods import (
    THIS_YEAR,
    TIME,
    days_of_stretch,
    is_counted_apart,
    is_stretch,
    stretch_label,
    within,
)
from daibiao.figures.subsets import AMONG, SUBSETS, has_subset
from daibiao.lib.lazy_regex import lazy_re
from daibiao.records.catalogue.personal_texts import is_personal_column
from daibiao.records.events.columns import CAMPAIGN
from daibiao.records.events.models import Attendance

# Not filterable: these change over time, so today's value would be counted for a past day.
MUTABLE_FIELDS = frozenset(
    {
        "state",
        "result",
        "result_class",
        "outcome",
        "satisfaction",
        "told_by",
        "confirmation",
        "performed",
    }
)
FILTERABLE_KINDS = (*LINK_KINDS, Holds.CHOICE)
# People who appear in a row without being its subject.
SECONDARY_PERSON_FIELDS = frozenset({"cosponsors", "on_duty", "companions"})
COMPANION_FIELDS = frozenset({"companions"})  # counted like the person named first
NAMED_IN_TEXTS = frozenset({"matter", "unit", "campaign", "industry"})
# Free-text columns whose values recur, and so serve as categories.
FREE_TEXT_CATEGORIES = frozenset({"teacher", "board", "schooling", "nation", "origin"})
AS = "@as="
AND = "+"
EXCEPT = "except."
# The base of these rates is all deputies, whichever events are counted above the line.
FIXED_BASE_RATES = frozenset({"attendance.participation"})
CACHE_SIZE = 2000
TOWNSHIP = Column(field="township", heading="乡镇", kind=Holds.TEXT)
WITHIN = Column(field="within", heading="范围", kind=Holds.TEXT)
NOT = "not."
_TOWNSHIP_FILTER = lazy_re(rf"@{TOWNSHIP.field}=([^@+]*)")
_OF = f"@{OF.field}="
_SUBJECT_FILTER = lazy_re(rf"{_OF}([a-z]+\.-?[0-9]+)")
_NOT_IN_A_CODE = re.compile(r"[\s\x00-\x1f【】#/@=%?]")
# Every row has a true value in these, so a blank one may belong to any part.
SORTING_FIELDS = frozenset(
    {"category", "channel", "education", "ethnicity", "form", "kind", "level", "status"}
)
MARKED_COLUMNS = {"person__sex": SEX_KNOWN, "person__party": PARTY_KNOWN}


@dataclass(frozen=True)
class Filter:
    """A column and its required value: a choice, or the name of a village, home or unit."""

    column: Column
    value: str

    @property
    def label(self) -> str:
        """What people call it."""
        if subject := self.subject:
            return subject.kind.pronoun
        if self.excluded:
            return "、".join(map(self.column.label, self.excluded)) + "以外"
        if self.column == TIME:
            return stretch_label(self.value)
        if self.column == WITHIN:
            name = BY_CODE[self.value.removeprefix(NOT)].name
            return f"不计{name}" if self.value.startswith(NOT) else name
        return self.column.label(self.value)

    @property
    def subject(self) -> Subject | None:
        return Subject.parse(self.value) if self.column == OF else None

    @property
    def excluded(self) -> list[str]:
        """The choices that an `except.` value leaves out; empty for any other value."""
        is_except = self.column.choices and self.column != TIME and self.value.startswith(EXCEPT)
        return self.value.removeprefix(EXCEPT).split(".") if is_except else []

    def where(self, figure: Figure) -> PeriodCondition:
        if self.column != WITHIN:
            return self._where_in_column(figure)
        rows = BY_CODE[self.value.removeprefix(NOT)].where
        return ~rows if self.value.startswith(NOT) else rows

    def _where_in_column(self, figure: Figure) -> PeriodCondition:
        if self.column == AMONG:
            return SUBSETS[figure.source, self.value].where
        if self.column == TOWNSHIP:
            named = Township.objects.filter(name=self.value)
            return has(**{f"{figure.source.township}__in": named})
        register = figure.source.register
        if register and self.column.field in register.dated_columns:
            if self.column.kind in LINK_KINDS:
                return linked_to(register.model, self.column.field, self.value)
            if self.excluded:
                return ~held(register.model, self.column.field, ["", *self.excluded])
            return held(register.model, self.column.field, [self.value])
        if self.excluded:
            return ~has(**{f"{self.column.field}__in": ["", *self.excluded]})
        if self.column == TIME:
            return _dated_within(figure, self.value)
        if self.column.kind is Holds.PERSONS:
            return self._with_person(figure, self.column.field)
        is_named = self.column.kind in (*LINK_KINDS, Holds.PERSON)
        if self.column.import_hints.overflow_field in COMPANION_FIELDS:
            return has(**{f"{self.column.field}__name": self.value}) | self._with_person(
                figure, self.column.import_hints.overflow_field
            )
        return has(**{f"{self.column.field}__name" if is_named else self.column.field: self.value})

    def needs(self, figure: Figure) -> Needs:
        """What the filtered figure needs beyond the whole one: its column is filled."""
        if self.column == AMONG:
            return SUBSETS[figure.source, self.value].needs(figure)
        if self.column == WITHIN:
            needs = replace(BY_CODE[self.value.removeprefix(NOT)].needs, closed_by_zero=frozenset())
            return or_unknown(needs) if self.value.startswith(NOT) else needs
        if figure.source is PAPERS and self.column.field == "topic":
            return TOPICS_CONFIRMED
        if self.column in {TIME, TOWNSHIP}:
            return Needs()
        if self.column.kind is Holds.PERSONS:
            return somebody_named(figure.source, self.column.field)
        source, field, heading = figure.source, self.column.field, self.column.heading
        if source is MANDATES and field in MARKED_COLUMNS:
            return MARKED_COLUMNS[field]
        if field.rpartition("__")[2] in SORTING_FIELDS:
            unsorted = none_blank(source, field, heading, figure.where)
            return column_in_use(source, field, heading) + unsorted
        return column_in_use(source, field, heading)

    def _with_person(self, figure: Figure, links: str) -> PeriodCondition:
        """By the rows' keys: to join several persons to a row would count it several times."""
        register = figure.source.register
        if register is None:
            raise ValueError(figure.code)
        rows = register.model._default_manager
        theirs = rows.filter(**{f"{links}__name": self.value}).values("pk")
        return has(pk__in=theirs)


OF_THIS_YEAR = Filter(TIME, THIS_YEAR)


def filter_columns(figure: Figure) -> list[Column]:
    """Return the columns that can filter the figure; for a rate, those of both parts.

    None is personal: a code stands in addresses and requests, and leads to the rows that it counts.
    """
    if is_query(figure.code):
        return []
    if figure.kind is Kind.RATE:
        above, below = (BY_CODE[code] for code in (figure.numerator, figure.denominator))
        return [
            c
            for c in filter_columns(above)
            if c in filter_columns(below) or _has_fixed_base(figure, c)
        ]
    columns = (
        column
        for column in columns_of(figure)
        if column.kind in FILTERABLE_KINDS and column.field not in MUTABLE_FIELDS
    )
    register = figure.source.register
    own = [
        column
        for column in (*columns, *_name_columns(figure))
        if register and not is_personal_column(register, column)
    ]
    return [*own, TIME] if date_path_of(figure) else own


def _has_fixed_base(rate: Figure, column: Column) -> bool:
    return rate.code in FIXED_BASE_RATES and column.name_of == "campaign"


def _name_columns(figure: Figure) -> list[Column]:
    """Persons, and what is named in words: a project, a group, the home of a course."""
    register = figure.source.register
    if register is None or figure.kind not in {Kind.FLOW, Kind.STOCK}:
        return []
    if figure.source.name != register.slug:
        return []  # several things on one line: the columns belong to the line
    people = (
        c
        for c in register.columns
        if c.kind in PERSON_KINDS and c.field not in SECONDARY_PERSON_FIELDS
    )
    theirs = [column for column in people if _is_linked(register.model, column.field)]
    of_event = [CAMPAIGN] if register.model is Attendance else []
    return [
        *theirs,
        *of_event,
        *(c for c in register.columns if c.name_of),
    ]


def _is_linked(model: type[Model], field: str) -> bool:
    """Whether the table itself holds who it is."""
    return any(column.name == field and column.is_relation for column in model._meta.get_fields())


def name_kind_of(figure: Figure, column: Column) -> str:
    """What a name in that column is the name of: village, home, unit, person, group or matter."""
    if column.kind in PERSON_KINDS:
        return str(Holds.PERSON)
    return column.name_of or str(column.kind)


@lru_cache(CACHE_SIZE)
def figure_of(code: str) -> Figure | None:
    """Return the figure for a plain, filtered, list, sum or comparison code, or None."""
    if code in UNLISTED:
        return UNLISTED[code]
    compared, sign, other = code.partition(AGAINST)
    if sign:
        whole = figure_of(compared)
        return comparison_figure(whole, other, figure_of) if whole else None
    if is_query(code):
        whole_code, _, value = code.partition(_OF)
        query = query_figure(whole_code)
        return _subject_figure(query, code, Subject.parse(value)) if query and value else query
    number, form = as_number(code), code.partition(AS)[2]
    addends = parts_of(code)
    if len(addends) > 1:
        return _sum_figure(code, [figure_of(part) for part in addends])
    figure, filters = BY_CODE.get(base_of(code)), filters_of(code)
    if figure is None or code_of(figure.code, filters) != number:
        return None
    part = _filtered_figure(figure, filters) if filters else figure
    if number == code:
        return part
    return list_figure(part, form) if form in forms_of(part) else None


def parts_of(code: str) -> list[str]:
    """The codes that `a+b` adds up; a name may hold a + of its own."""
    parts = code.split(AND)
    return parts if all(base_of(part) in BY_CODE for part in parts) else [code]


def _sum_figure(code: str, figures: Sequence[Figure | None]) -> Figure | None:
    """Return the union of the figures, or None if source, measure, unit or date differ."""
    known = [figure for figure in figures if figure and figure.kind in {Kind.FLOW, Kind.STOCK}]
    alike = {(figure.source, figure.measure, figure.unit, figure.day) for figure in known}
    if len(known) != len(figures) or len(alike) != 1:
        return None
    where, needs = known[0].where, known[0].needs
    for other in known[1:]:
        where |= other.where
        needs += other.needs
    name = "、".join(figure.name for figure in known)
    counts = "；".join(figure.counts for figure in known)
    return replace(
        known[0], code=code, name=f"{name}合计", counts=counts, where=where, needs=needs, also=None
    )


def of_subject(code: str, subject: Subject) -> str:
    """Return the code narrowed to the subject in place of any other; "" if it cannot be.

    A session has no roster or homes of its own, so for it a stock stays the town's.
    """
    if subject.kind is SubjectKind.SESSION and is_of_stocks(without_subject(code)):
        return without_subject(code)
    compared, sign, other = without_subject(code).partition(AGAINST)
    number, is_list, form = compared.partition(AS)
    addends = (f"{part}{_OF}{subject.value}" for part in parts_of(number))
    narrowed = AND.join(addends) + is_list + form
    if sign and other not in YEAR_COMPARISONS:
        base = other.removeprefix(SHARE_OF)
        other = other.removesuffix(base) + of_subject(base, subject)
    return narrowed + sign + other if code and figure_of(narrowed + sign + other) else ""


def is_of_stocks(code: str) -> bool:
    """Whether it counts only what there is on the cut-off day; for a rate, both of its parts."""
    figure = figure_of(code)
    if figure and figure.kind is Kind.RATE:
        return is_of_stocks(figure.numerator) and is_of_stocks(figure.denominator)
    return figure is not None and figure.kind is Kind.STOCK


def without_subject(code: str) -> str:
    """Return the town's code for a code of a subject's."""
    return _SUBJECT_FILTER.sub("", code)


def without_township(code: str) -> tuple[str, str]:
    """Return a county's code for one township's, and that township's name; else it and ""."""
    names = {unquote(name) for name in _TOWNSHIP_FILTER.findall(code)}
    is_of_one = len(names) == 1 and AGAINST not in code and AS not in code
    return (_TOWNSHIP_FILTER.sub("", code), names.pop()) if is_of_one else (code, "")


def without_this_year(code: str) -> str:
    """Return the code that counts, for a term's last year as the period, the same as this one."""
    return code.replace(code_of("", [OF_THIS_YEAR]), "")


def subject_of(code: str) -> Subject | None:
    """Return the session, deputy, group or home to which the code is narrowed, if any."""
    match = _SUBJECT_FILTER.search(code)
    return Subject.parse(match[1]) if match else None


def require_figure(code: str) -> Figure:
    """Raises KeyError for a code that no figure has."""
    figure = figure_of(code)
    if figure is None:
        raise KeyError(code)
    return figure


def base_of(code: str) -> str:
    """The code of the whole figure."""
    return code if is_query(code) else code.partition("@")[0]


def measure_of(code: str) -> str:
    """Return the code without any condition on its rows; "" if nothing is counted without them."""
    counted, sign, other = without_subject(code).partition(AGAINST)
    if query := parse_code(counted) if is_query(counted) else None:
        measure = replace(query, conditions={}, days="").code
    else:
        number, is_list, form = counted.partition(AS)
        measure = AND.join(dict.fromkeys(map(base_of, parts_of(number)))) + is_list + form
    if other.startswith(SHARE_OF):
        whole = measure_of(other.removeprefix(SHARE_OF))
        if whole == measure:
            return ""
        other = SHARE_OF + whole
    return measure + sign + other if figure_of(measure + sign + other) else ""


def as_number(code: str) -> str:
    """The code of what is counted, where `code` asks for its names or days."""
    return code.partition(AS)[0]


def filters_of(code: str) -> list[Filter]:
    """Return the code's filters; for a sum, those common to all addends."""
    first, *others = (_parse_filters(part) for part in parts_of(code))
    return [condition for condition in first if all(condition in other for other in others)]


def _parse_filters(part: str) -> list[Filter]:
    pairs = (pair.partition("=") for pair in part.partition(AGAINST)[0].split("@")[1:])
    return _build_filters(base_of(part), {field: unquote(value) for field, _, value in pairs})


def filtered_code(code: str, values: Mapping[str, str]) -> str:
    """Return the code with these filters, ignoring empty values and unknown columns."""
    _, sign, form = code.partition(AS)
    return code_of(base_of(code), _build_filters(base_of(code), values)) + sign + form


def with_filter(code: str, field: str, value: str) -> str:
    """Return a figure's or a sum's code with this filter; "" if one of its parts cannot have it.

    An empty value takes the filter away.
    """
    parts = []
    for part in parts_of(code):
        values = {one.column.field: one.value for one in filters_of(part)} | {field: value}
        parts.append(filtered_code(part, values))
        if any(one.column.field == field for one in filters_of(parts[-1])) != bool(value):
            return ""
    return AND.join(parts)


def code_of(base: str, filters: Sequence[Filter]) -> str:
    parts = (f"@{condition.column.field}={_escape(condition.value)}" for condition in filters)
    return base + "".join(parts)


def _escape(value: str) -> str:
    return _NOT_IN_A_CODE.sub(lambda match: quote(match[0], safe=""), value)


def _build_filters(base: str, values: Mapping[str, str]) -> list[Filter]:
    """In the order of the register's columns, so that a part has one code."""
    if not values or base not in BY_CODE:
        return []
    pairs = ((column, values.get(column.field, "")) for column in filter_columns(BY_CODE[base]))
    filters = [
        Filter(column, value) for column, value in pairs if value and _is_valid_value(column, value)
    ]
    among = values.get(AMONG.field, "")
    if has_subset(BY_CODE[base], among):
        filters.append(Filter(AMONG, among))
    other = values.get(WITHIN.field, "")
    if other and _has_rows_of(BY_CODE[base], BY_CODE.get(other.removeprefix(NOT))):
        filters.append(Filter(WITHIN, other))
    if (name := values.get(TOWNSHIP.field)) and BY_CODE[base].kind is not Kind.NAME:
        filters.append(Filter(TOWNSHIP, name))
    subject = Subject.parse(values.get(OF.field, ""))
    if subject and narrowing_of(BY_CODE[base], subject):
        filters.append(Filter(OF, subject.value))
    return filters


def _has_rows_of(figure: Figure, other: Figure | None) -> bool:
    """Whether both count rows of one table; for a rate, both of its parts do."""
    if other is None or other.kind not in {Kind.FLOW, Kind.STOCK}:
        return False
    is_rate = figure.kind is Kind.RATE
    parts = [BY_CODE[figure.numerator], BY_CODE[figure.denominator]] if is_rate else [figure]
    return all(part.source is other.source and part.kind is other.kind for part in parts)


def _is_valid_value(column: Column, value: str) -> bool:
    if column == TIME:
        return is_stretch(value)
    named = Filter(column, value).excluded or [value]
    return column.choices is None or set(named) <= set(column.choices.values)


def _subject_figure(figure: Figure, code: str, subject: Subject | None) -> Figure | None:
    narrowing = narrowing_of(figure, subject) if subject else None
    if subject is None or narrowing is None:
        return None
    return _with_narrowing(figure, code, subject, narrowing)


def _with_narrowing(figure: Figure, code: str, subject: Subject, narrowing: Narrowing) -> Figure:
    whose = subject.kind.pronoun + narrowing.relation
    named = replace(
        figure, code=code, name=f"{figure.name}（{whose}）", counts=f"{figure.counts}；只数{whose}"
    )
    if subject.kind is SubjectKind.SESSION and figure.unit == "人次":  # nobody comes twice
        named = replace(named, unit="名")
    if figure.kind is Kind.RATE:
        above, below = (of_subject(one, subject) for one in (figure.numerator, figure.denominator))
        return replace(named, numerator=above, denominator=below)
    where = figure.where & narrowing.where(figure.source, subject)
    # The rows of a second table belong to the whole town.
    needs = _needs_of_any_subject(figure, narrowing) + narrowing.needs_of_subject(subject)
    return replace(named, where=where, needs=needs, also=None)


@lru_cache(CACHE_SIZE)
def _needs_of_any_subject(figure: Figure, narrowing: Narrowing) -> Needs:
    """Return the same conditions for each subject, so that a query for many counts them once."""
    return figure.needs + narrowing.needs(figure)


def _filtered_figure(figure: Figure, filters: Sequence[Filter]) -> Figure:
    for time in (one for one in filters if one.column == TIME and is_counted_apart(one.value)):
        return _over_other_days(figure, filters, time)
    *others, last = filters
    if last.subject and (narrowing := narrowing_of(figure, last.subject)):
        part = _filtered_figure(figure, others) if others else figure
        return _with_narrowing(part, code_of(figure.code, filters), last.subject, narrowing)
    label = "、".join(condition.label for condition in filters)
    counted = "、".join(f"{condition.column.heading}为“{condition.label}”" for condition in filters)
    of_base = [condition for condition in filters if not _has_fixed_base(figure, condition.column)]
    # No other table has its columns.
    is_by_time = all(only.column in {TIME, TOWNSHIP} for only in filters)
    where, needs = figure.where, figure.needs
    if figure.kind is not Kind.RATE:
        for only in filters:
            # A subset comes last, and is unclear only for the rows that the other filters leave.
            needs += only.needs(replace(figure, where=where) if only.column == AMONG else figure)
            where &= only.where(figure)
    return replace(
        figure,
        code=code_of(figure.code, filters),
        name=f"{figure.name}（{label}）",
        counts=f"{figure.counts}；只数{counted}的",
        where=where,
        needs=needs,
        also=_filtered_figure(figure.also, filters) if figure.also and is_by_time else None,
        numerator=code_of(figure.numerator, filters) if figure.numerator else "",
        denominator=code_of(figure.denominator, of_base) if figure.denominator else "",
    )


def _over_other_days(figure: Figure, filters: Sequence[Filter], time: Filter) -> Figure:
    others = [one for one in filters if one != time]
    part = _filtered_figure(figure, others) if others else figure
    days = days_of_stretch(time.value)

    def in_those_days(code: str) -> str:
        values = {one.column.field: one.value for one in (*filters_of(code), time)}
        return filtered_code(code, values) if code else ""

    return replace(
        counted_in_stretch(part, time.value),
        code=code_of(figure.code, filters),
        name=f"{time.label}{part.name}",
        counts=f"{part.counts}；只数{'最后一年' if time == OF_THIS_YEAR else time.label}的",
        also=part.also
        and replace(counted_over(part.also, days), code=code_of(part.also.code, [time])),
        numerator=in_those_days(part.numerator),
        denominator=in_those_days(part.denominator),
    )


def _dated_within(figure: Figure, stretch: str) -> PeriodCondition:
    """As in `series.py`, a step without a date takes that of its row."""
    path, own = date_path_of(figure), figure.source.day
    if own in ("", path):
        return within(path, stretch)
    return within(path, stretch) | (has(**{path: None}) & within(own, stretch))
