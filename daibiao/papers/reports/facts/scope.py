"""The scope of a paper: whose records it is written from, and for which period."""

import re
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property

from django.db.models import QuerySet
from django.utils import timezone

from daibiao.core.people.models import Group, Person
from daibiao.core.places.models import County, Home, Township, TownshipKind
from daibiao.core.places.queries import period_of
from daibiao.core.registers.standing import Standing
from daibiao.figures.codes import require_figure
from daibiao.figures.cut_off import counted_until
from daibiao.figures.subjects import KINDS_BY_SLUG, Subject, SubjectKind
from daibiao.lib.office_wording import Wording
from daibiao.lib.periods import Period
from daibiao.papers.reports.models import Edition, Report, StatedFact, towns_of
from daibiao.papers.reports.periods import first_half
from daibiao.records.congress.models import Session
from daibiao.records.events.models import Event
from daibiao.records.supervision.models import FollowUp, FollowUpStep
from daibiao.records.supervision.replay import History, history_of

DEPUTY = SubjectKind.DEPUTY.register_slug
SUBJECT_MODELS: dict[SubjectKind, type[Person | Group | Home]] = {
    SubjectKind.DEPUTY: Person,
    SubjectKind.GROUP: Group,
    SubjectKind.HOME: Home,
}
MAX_WAIT_FOR_SESSION = timedelta(days=200)
# A report that closes its books at the end of November is still the report of the year.
MAX_CUT_OFF_SHIFT = timedelta(days=31)


@dataclass(frozen=True)
class ReportScope:
    """The town or county and the period that a paper covers, and any one record it is about.

    `register_slug` and `row` name an event, group or home, or with DEPUTY a person.
    """

    place: Township | County
    period: Period
    register_slug: str = ""
    row: int | None = None
    signed_on: date | None = None

    @classmethod
    def of_report(cls, report: Report) -> ReportScope:
        return cls(report.place, Period(report.first, report.last), report.book, report.row)

    @classmethod
    def of_edition(cls, edition: Edition) -> ReportScope:
        """Return a signed edition's scope, which ignores work finished after the signing day."""
        signed_on = timezone.localdate(edition.signed_at)
        return replace(cls.of_report(edition.report), signed_on=signed_on)

    @property
    def towns(self) -> QuerySet[Township]:
        return towns_of(self.place)

    @property
    def town(self) -> Township | None:
        return self.place if isinstance(self.place, Township) else None

    @property
    def subject(self) -> Subject | None:
        """The deputy, group, home or session that the paper is about; None for a town or event."""
        kind = KINDS_BY_SLUG.get(self.register_slug)
        return Subject(kind, self.row - self.key_origin) if kind and self.row else None

    @property
    def is_of_event(self) -> bool:
        return bool(self.register_slug) and self.register_slug not in KINDS_BY_SLUG

    @cached_property
    def subject_name(self) -> str:
        """The name of the deputy, group, home or session the paper is about; "" if none exists."""
        if self.subject is None:
            return ""
        if self.subject.kind is SubjectKind.SESSION:
            titles = Event.objects.filter(pk=self.row or 0).values_list("title", flat=True)
            return titles.first() or ""
        rows = SUBJECT_MODELS[self.subject.kind]._default_manager.filter(pk=self.row or 0)
        return rows.values_list("name", flat=True).first() or ""

    @cached_property
    def places_above(self) -> str:
        """The names of the county and its city; for a county's paper, also of its towns."""
        if self.town is None:
            return " ".join([getattr(self.place, "city", ""), *map(str, self.towns)])
        return f"{county.name} {county.city}" if (county := self.town.county) else ""

    @property
    def place_word(self) -> str:
        return self.wording.place

    @cached_property
    def wording(self) -> Wording:
        return self.town.wording if self.town else Wording()

    @cached_property
    def includes_streets(self) -> bool:
        """Whether this is a county's paper and the county has street offices (街道) as well."""
        return self.town is None and self.towns.filter(kind=TownshipKind.STREET).exists()

    @property
    def year(self) -> int:
        return self.period.book_year

    @property
    def cut_off(self) -> date:
        return counted_until(self.period)

    @property
    def coming_sessions(self) -> QuerySet[Session]:
        """The sessions from the cut-off day on; the first one hears the report."""
        return Session.objects.filter(
            event__township__in=self.towns,
            event__standing__in=(Standing.PLANNED, Standing.CONFIRMED),
            event__held_on__range=(self.cut_off, self.period.last + MAX_WAIT_FOR_SESSION),
        ).order_by("event__held_on")

    @cached_property
    def speech_day(self) -> date:
        """The day on which the paper is read out, which decides what work is still unfinished.

        Totals end on `cut_off` instead. It is the day that the clerk stated, or else that of the
        session, or else the latest day on which that session can be. For a half-year's paper it is
        the cut-off day, and for a signed one no later than the signing.
        """
        return min(self._find_reading_day(), self.signed_on or date.max)

    def _find_reading_day(self) -> date:
        if self.town is None or self.is_half_year:
            return self.cut_off
        stated = StatedFact.objects.filter(township=self.town, year=self.year, code="speech.day")
        for text in stated.filter(is_half_year=False).values_list("value", flat=True):
            with suppress(TypeError, ValueError):
                return max(self.cut_off, date(*map(int, re.findall("[0-9]{1,4}", text))))
        held_on: date | None = self.coming_sessions.values_list("event__held_on", flat=True).first()
        return held_on or self.period.last + MAX_WAIT_FOR_SESSION

    @cached_property
    def follow_ups(self) -> dict[tuple[str, int], list[History]]:
        """The follow-up tasks as of the cut-off day, by (register slug, id) of their record."""
        rows = FollowUp.objects.filter(township__in=self.towns).exclude(
            handed_over_on__lt=self.period.first
        )
        by_source: dict[tuple[str, int], list[History]] = {}
        for item in rows.prefetch_related("steps"):
            by_source.setdefault((item.book, item.row), []).append(history_of(item, self.cut_off))
        return by_source

    @cached_property
    def moved_follow_ups(self) -> list[FollowUp]:
        """The period's follow-ups that changed after the cut-off day, as of `speech_day`."""
        steps = FollowUpStep.objects.filter(
            follow_up__township__in=self.towns,
            taken_on__gt=self.cut_off,
            taken_on__lte=self.speech_day,
        )
        then = {task.item.pk for source in self.follow_ups for task in self.handed_over(source)}
        rows = FollowUp.objects.filter(pk__in=steps.values("follow_up"))
        return [history_of(item, self.speech_day).item for item in rows if item.pk in then]

    def handed_over(self, source: tuple[str, int]) -> list[History]:
        """Return the follow-ups of a record (register slug, key) handed over in the period."""
        return [one for one in self.follow_ups.get(source, ()) if one.item.handed_over_on]

    @cached_property
    def _keys_by_figure(self) -> dict[str, frozenset[int]]:
        return {}

    def counts(self, code: str, key: int) -> bool:
        """Whether the statistic `code` counts the row with id `key`. The ids are read only once."""
        if code not in self._keys_by_figure:
            rows = require_figure(code).rows(self.towns, self.period)
            self._keys_by_figure[code] = frozenset(rows.values_list("pk", flat=True))
        return key in self._keys_by_figure[code]

    @property
    def is_several_years(self) -> bool:
        return self.period.book_years[0] != self.year

    @property
    def is_year(self) -> bool:
        return self.period.is_about_as_long_as(Period.year(self.year))

    @property
    def is_half_year(self) -> bool:
        half = first_half(self.year)
        is_from_january = self.period.first == half.first
        return is_from_january and not self.is_year and self.period.is_about_as_long_as(half)

    @property
    def takes_statements(self) -> bool:
        """Whether totals typed by the clerk apply: only to a whole town's year or half-year.

        They cannot be split or added up.
        """
        return (
            self.town is not None and not self.register_slug and (self.is_year or self.is_half_year)
        )

    def takes_total(self, stated_on: date) -> bool:
        """Whether a year's or half-year's total, typed on `stated_on`, is valid for this period.

        A total typed in December is not valid for the first nine months. A period that begins on
        another day, such as that between two sessions, counts as its year.
        """
        whole = self._period_of_statements
        if self.period.first != whole.first:
            return True
        if self.is_half_year and self.period.last > whole.last + MAX_CUT_OFF_SHIFT:
            return False
        return self.period.last >= min(whole.last, stated_on) - MAX_CUT_OFF_SHIFT

    @cached_property
    def _period_of_statements(self) -> Period:
        if self.is_half_year:
            return first_half(self.year)
        if self.town is None or self.period == Period.year(self.year):
            return self.period
        return period_of(self.town, self.year)

    @property
    def deputy_prefix(self) -> str:
        """The prefix of the codes of the answers typed for this deputy's report: `deputy.12.`."""
        return f"deputy.{(self.row or 0) - self.key_origin}."

    @property
    def choice_code(self) -> str:
        """The code of the `StatedFact` that records the clerk's choice of examples to cite."""
        return f"{self.deputy_prefix}cases" if self.register_slug == DEPUTY else "speech.cases"

    def sentence_code(self, case_key: str) -> str:
        """Return the `StatedFact` code for the sentence that the deputy wrote on one example."""
        return f"{self.choice_code}.{case_key}"

    @property
    def key_origin(self) -> int:
        """The offset subtracted from record ids in citations: the town's id, or 0 for a county.

        When a town joins a county's database, all its ids, and its own, shift by one amount, so ids
        relative to the town's stay valid, also inside sealed editions.
        """
        return self.town.pk if self.town else 0
