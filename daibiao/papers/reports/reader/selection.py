"""The record filters that a text implies at one point, and how they narrow a statistic's code."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from daibiao.figures.codes import (
    AND,
    TOWNSHIP,
    base_of,
    figure_of,
    filter_columns,
    filters_of,
    is_of_stocks,
    name_kind_of,
    of_subject,
    parts_of,
    require_figure,
    subject_of,
    with_filter,
    without_subject,
)
from daibiao.figures.comparisons import AGAINST, SHARE_OF
from daibiao.figures.register_queries.columns import UNTIL
from daibiao.figures.register_queries.query import is_query, parse_code
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.figures.subperiods import (
    BETWEEN,
    THIS_YEAR,
    TIME,
    days_of,
    is_counted_apart,
    parse_iso_day,
)
from daibiao.lib.periods import Period
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.text.prose.lexicon.vocabulary import Named

# The kinds of names whose numbers are their own, and never the town's.
OWNERS = frozenset({"person", "group", "home", "village", TOWNSHIP.field})
SUBJECT_KINDS = {"person": SubjectKind.DEPUTY, "group": SubjectKind.GROUP, "home": SubjectKind.HOME}
SESSIONS_HELD = "sessions.held"
_SUBMITTED_IN_SESSION = "@in_session=yes"
# A deputy's record counts courses and inspections apart from the other activities.
OF_A_DEPUTY = {"activities.held": "activities.own"}

Name = tuple[Named, ...]  # what one word may stand for, such as a village and its home


@dataclass(frozen=True, kw_only=True)
class RowSelection:
    """The filters (days, session, person, place) that a text implies at one point.

    The default selects all records of the paper's period. `days` is a range in the format of
    `figures/subperiods.py`. `subject` is a deputy, a group or a home, and `names` are those that
    the text has named since. With `is_guessed` a filter comes from an earlier sentence and may no
    longer apply. `plan`, `other_time`, `other_actor` and `part` hold the words that suggest that no
    recorded number is meant.
    """

    days: str = ""
    session: Subject | None = None
    subject: Subject | None = None
    names: tuple[Name, ...] = ()
    is_guessed: bool = False
    heading_days: str = ""  # to which it returns
    is_dated_in_passing: bool = False  # so that its time ends with the sentence
    is_placed_in_passing: bool = False  # its village or home is only where something happened
    plan: str = ""
    other_time: str = ""
    other_actor: str = ""
    part: str = ""

    @property
    def doubt(self) -> str:
        """A warning for the clerk that no recorded number may be meant here, or ""."""
        reasons = (
            (self.plan, "说的可能是打算或要求"),
            (self.other_time, "说的可能不是这段时间的数"),
            (self.other_actor, "说的可能是别处或别人的数"),
            (self.part, "说的可能不是总数"),
        )
        return next((f"前面写着“{words}”，{why}" for words, why in reasons if words), "")

    @property
    def narrows(self) -> bool:
        """Whether the text adds any filter or doubt to those of the paper as a whole."""
        return bool(self.days or self.session or self.names or self.doubt)

    @property
    def is_of_a_day(self) -> bool:
        return "." in self.days and not is_counted_apart(self.days)

    def narrow(self, code: str, town: TownSetting) -> tuple[str, str]:
        """Return the statistic code with these filters, and the name of any that did not apply."""
        counted, sign, other = code.partition(AGAINST)
        if sign:
            counted, left = self.narrow(counted, town)
            if other.startswith(SHARE_OF):
                other = SHARE_OF + self.narrow(other.removeprefix(SHARE_OF), town)[0]
            return counted + sign + other, left
        code, of_time = self._in_its_time(code, town)
        code, of_names = self._with_names(code, town)
        if self.subject is None or subject_of(code):
            return code, of_names or of_time
        if self.subject.kind is SubjectKind.DEPUTY:
            code = OF_A_DEPUTY.get(code, code)
        own = of_subject(code, self.subject)
        return own or code, of_names or of_time if own else self.subject.kind.pronoun

    def _in_its_time(self, code: str, town: TownSetting) -> tuple[str, str]:
        """Return the code limited to the session or days, and words for a time that failed, or "".

        The session takes precedence, since not all of its records carry its date.
        """
        if is_of_stocks(code):
            return code, ""
        if self.session and base_of(code) != SESSIONS_HELD:
            is_only_one = len(town.sittings_of_period) == 1 and self.session != town.subject
            if is_only_one and code.startswith("sessions."):
                return code, ""
            if own := for_session(code, self.session):
                return own, ""
        if self.days:
            own = in_days(code, self.days, town.period)
            return own or code, "" if own else "这段时间"
        return code, ""

    def _with_names(self, code: str, town: TownSetting) -> tuple[str, str]:
        """Return the code filtered by the names, and a name that could not be applied, or "".

        Several names in one column give the sum of their figures.
        """
        by_field: dict[str, list[str]] = {}
        left = ""
        for name in self.names:
            has_namesake = len(set(name)) < len(name)
            field, value = next(_filters_for(code, name), ("", ""))
            if field and not has_namesake:
                by_field.setdefault(field, []).append(value)
            elif (own := _for_named_subject(code, name, town)) and len(self.names) == 1:
                code = own
            elif any(named.kind in OWNERS for named in name):
                left = name[0].value
        for field, values in by_field.items():
            parts = AND.join(with_filter(code, field, value) for value in dict.fromkeys(values))
            code, left = (parts, left) if figure_of(parts) else (code, values[0])
        return code, left

    def as_chosen(self, code: str, town: TownSetting) -> RowSelection:
        """Return the filters of the statistic `code`, which somebody chose for a number."""
        code, subject = code.partition(AGAINST)[0], subject_of(code)
        if figure_of(code) is None or is_of_stocks(code):
            return self
        filters = [] if is_query(code) else filters_of(code)
        whole = require_figure(base_of(parts_of(code)[0]))
        named = (
            Named(name_kind_of(whole, condition.column), condition.value) for condition in filters
        )
        is_session = subject is not None and subject.kind is SubjectKind.SESSION
        return RowSelection(
            days=_days_of_code(code, town),
            session=subject if is_session else None,
            subject=None if is_session else subject,
            names=tuple((name,) for name in named if name.kind in OWNERS),
            is_guessed=self.is_guessed,
            heading_days=self.heading_days,
        )


def _filters_for(code: str, name: Name) -> Iterator[tuple[str, str]]:
    """Yield (column, value) for each column by which the statistic can be filtered to this name."""
    if is_query(code):
        return
    figure = require_figure(base_of(parts_of(code)[0]))
    for named in name:
        if named.kind == TOWNSHIP.field:
            yield TOWNSHIP.field, named.value
        columns = (
            column
            for column in filter_columns(figure)
            if name_kind_of(figure, column) == named.kind
        )
        yield from ((column.field, named.value) for column in columns)


def _for_named_subject(code: str, name: Name, town: TownSetting) -> str:
    """Return the statistic code limited to the one deputy, group or home that `name` means, or "".

    This also works for statistics that have no column for the name.
    """
    records = [named for named in name if named.kind in SUBJECT_KINDS and named.key]
    if len(records) != 1:
        return ""
    return of_subject(code, town.subject_for(SUBJECT_KINDS[records[0].kind], records[0].key))


def _days_of_code(code: str, town: TownSetting) -> str:
    """Return the range of days to which a statistic code is limited; "" for the whole period."""
    query = parse_code(without_subject(code)) if is_query(code) else None
    if query is None:
        return next(
            (condition.value for condition in filters_of(code) if condition.column == TIME), ""
        )
    if query.days:
        return query.days
    ranges = query.conditions.get(query.register.source.day, ())
    days = [*filter(None, map(parse_iso_day, ranges[0].split(UNTIL)))] if len(ranges) == 1 else []
    if not days or not all(town.period and day in town.period for day in days):
        return ""
    return "-".join(dict.fromkeys(f"{day.month}.{day.day}" for day in days))


def for_session(code: str, session: Subject) -> str:
    """Return the statistic code limited to one congress session; "" if its records have none."""
    return of_subject(code.replace(_SUBMITTED_IN_SESSION, ""), session)


def in_days(code: str, stretch: str, period: Period | None) -> str:
    """Return the statistic code with `stretch` as its range of days; "" if it has no dates."""
    counted, sign, other = code.partition(AGAINST)
    if other.startswith(SHARE_OF):
        other = SHARE_OF + in_days(other.removeprefix(SHARE_OF), stretch, period)
    if is_query(counted):
        counted = _query_in_days(counted, stretch, period) if period else ""
    else:
        counted = with_filter(counted, TIME.field, stretch)
    return counted + sign + other if figure_of(counted + sign + other) else ""


def _query_in_days(code: str, stretch: str, period: Period) -> str:
    query = parse_code(code)
    if query and stretch.startswith(BETWEEN):
        return replace(query, days=stretch).code
    day = query.register.source.day if query else ""
    if query is None or day not in query.register.columns:
        return "" if stretch else code
    conditions = {key: values for key, values in query.conditions.items() if key != day}
    if stretch:
        days = Period.year(period.book_year) if stretch == THIS_YEAR else days_of(stretch, period)
        conditions[day] = [f"{days.first}{UNTIL}{days.last}"]
    return replace(query, conditions=conditions, days="").code
