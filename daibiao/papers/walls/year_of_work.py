"""Build the wall board on the deputies' year of work: its statistics and solved matters."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import date
from functools import cached_property
from itertools import chain

from django.db.models import Q

from daibiao.core.places.models import Home
from daibiao.core.places.queries import period_of
from daibiao.figures.codes import AND, of_subject, require_figure
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.noted_stories import story_of
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.stories.sources import result_in_remark, result_of_work
from daibiao.papers.reports.totals.counting import totals_of
from daibiao.papers.reports.writing.sheet.public_gate import PublicGate
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Event
from daibiao.records.homes.membership import Member, members_during, serves_whole_office
from daibiao.records.matters.models import Suggestion
from daibiao.records.matters.models.satisfaction import Satisfaction
from daibiao.records.supervision.models import LivelihoodProject
from daibiao.text.documents.boards import Count, Deed, Work

MAX_COUNTS = 6
MAX_DEEDS = 4
SOLVED = "A"
MAX_DEED_CHARS = 80
WITH_RESULTS = ("inspections", "activities")
TOURS = "inspections.tours"  # a group's are those that name it, whoever took part
REPORTERS = "deputy_reports.deputies"
REPORTS = "deputy_reports.reports"
# In the order of preference: a figure, its words, and whether a village's home counts its deputies'
# rows rather than those held in it.
FIGURES = (
    ("training.sessions", "学习培训", False),
    (TOURS, "组织视察", True),
    ("reception.visitors", "接待群众", False),
    ("visits.household_visits", "上门走访", True),
    ("suggestions.received", "提出建议", True),
    ("disputes.settled_with_deputies", "参与化解纠纷", True),
    ("opinions.received", "收集群众意见", False),
    (REPORTERS, "代表向选民述职", True),
    ("activities.own", "开展代表活动", False),
)
_SUGGESTION_TITLE = re.compile(r"关于(.{4,}?)的(?:建议|意见|议案)")


class YearOfWork:
    """Collects a home's work in a year up to `today`; the town's own home covers the whole town."""

    def __init__(self, home: Home, year: int, today: date, gate: PublicGate) -> None:
        self._home, self._year, self._today, self._gate = home, year, today, gate
        self._whole_year = period_of(home.township, year)
        self._period = self._whole_year.until(today)
        self._is_for_town = serves_whole_office(home, today)

    @cached_property
    def _deputies(self) -> tuple[list[Member], list[Member]]:
        """The home's deputies on the period's last day, and those who left before it."""
        present, former = members_during(self._home, self._period)
        return present[self._home.pk], former[self._home.pk]

    def build(self, titles: Collection[str] | None) -> Work | None:
        """Return the board's content, or None if nothing is known of the year.

        `titles` chooses among the `deeds`; None takes the first that are recorded as solved.
        """
        if self._whole_year.first > self._today:
            return None
        home, year, period = self._home, self._year, self._period
        labels = {self._narrow(code, by_deputy=by): label for code, label, by in FIGURES}
        counts = count_known(home, period, labels)[:MAX_COUNTS]
        deeds = [
            deed
            for deed, is_solved in self.deeds.items()
            if (is_solved if titles is None else deed.title in titles)
        ]
        when = f"{year}年" if period == self._whole_year else f"{year}年截至{period.last.month}月"
        heading = f"{home.township.wording('全镇') if self._is_for_town else ''}{when}做了什么"
        return Work(year, heading, counts, tuple(deeds[:MAX_DEEDS])) if counts or deeds else None

    def _narrow(self, code: str, *, by_deputy: bool) -> str:
        if self._is_for_town:
            return code
        if not by_deputy:
            return of_subject(
                code, Subject(SubjectKind.HOME, self._home.pk - self._home.township_id)
            )
        narrowed = of_members(code, *self._deputies)
        # Persons cannot be counted deputy by deputy, but their reports can.
        return narrowed or (of_members(REPORTS, *self._deputies) if code == REPORTERS else "")

    @cached_property
    def deeds(self) -> dict[Deed, bool]:
        """Map each achievement that the board may show to whether the records prove it solved.

        For a concluded suggestion without a class or a result, only the clerk can tell. Anything
        that names a resident or a private matter is left out.
        """
        deeds: dict[str, tuple[Deed, bool]] = {}
        found = chain(self._concluded_suggestions(), self._event_results(), self._project_results())
        for deed, words, is_solved in found:
            if len(words) <= MAX_DEED_CHARS and self._gate.clear(words) == words:
                deeds.setdefault(deed.title, (deed, is_solved))
        return dict(deeds.values())

    def _concluded_suggestions(self) -> Iterator[tuple[Deed, str, bool]]:
        """Yield (achievement, its free text, is solved) for concluded suggestions, best first."""
        rows = Suggestion.objects.counted().filter(
            Q(result_class=SOLVED) | Q(result_class="", concluded_on__isnull=False),
            township=self._home.township_id,
            received_on__range=(self._period.first, self._period.last),
        )
        rows = rows.exclude(satisfaction=Satisfaction.DISSATISFIED).exclude(opinion__secret=True)
        if not self._is_for_town:
            rows = rows.filter(lead__in=[member.person for member in chain(*self._deputies)])
        results = {
            row: row.outcome_line.rstrip("。") or result_in_remark(row, self._today)
            for row in rows.select_related("lead", "opinion").order_by("pk")
        }
        for row in sorted(results, key=lambda row: (row.result_class != SOLVED, not results[row])):
            title = found[1] if (found := _SUGGESTION_TITLE.fullmatch(row.title)) else row.title
            detail = (results[row], f"{row.lead}代表提出" if row.lead else "")
            is_solved = row.result_class == SOLVED or bool(result_in_remark(row, self._today))
            deed = Deed(title, "　·　".join(filter(None, detail)))
            yield deed, f"{row.title}。{results[row]}", is_solved

    def _event_results(self) -> Iterator[tuple[Deed, str, bool]]:
        """Yield the results that the clerk has confirmed, then those in the remarks of events."""
        notes = RecordNote.objects.filter(township=self._home.township_id, book__in=WITH_RESULTS)
        events = Event.objects.counted().filter(
            held_on__range=(self._period.first, self._period.last)
        )
        events = events if self._is_for_town else events.filter(home=self._home)
        for note in notes.exclude(outcome="").filter(year=self._year):
            result = note.without_withheld(story_of(None, note).confirmed["result"]).rstrip("。")
            own = events.filter(**{BY_SLUG[note.book].event_relation: note.row})
            if result and (event := own.first()):
                yield Deed(event.title, result), f"{event.title}。{result}", True
        remarked = events.exclude(remark="").order_by("held_on", "pk")
        yield from _remarked_deeds(remarked.values_list("title", "remark"))

    def _project_results(self) -> Iterator[tuple[Deed, str, bool]]:
        """Yield the results in the remarks of the finished projects, on the town's own board."""
        if self._is_for_town:
            finished = LivelihoodProject.objects.counted().filter(
                township=self._home.township_id,
                chosen=True,
                completed_on__range=(self._period.first, self._period.last),
            )
            yield from _remarked_deeds(finished.order_by("pk").values_list("name", "remark"))


def _remarked_deeds(rows: Iterable[tuple[str, str]]) -> Iterator[tuple[Deed, str, bool]]:
    for title, remark in rows:
        if result := result_of_work(remark):
            yield Deed(title, result), f"{title}。{result}", True


def of_members(code: str, members: Sequence[Member], former: Sequence[Member] = ()) -> str:
    """Return the code of a statistic restricted to these deputies, or "" if it cannot be.

    A group's figure counts only its present members, so the `former` ones are added singly.
    """
    groups, singly = set(), [*members, *former]
    if all(member.meets_here for member in singly):
        groups = {(m.group.pk - m.group.township_id) for m in singly if m.group}
        singly = [] if code == TOURS else [*former]
    persons = {member.person.pk - member.person.township_id for member in singly}
    subjects = [
        *(Subject(SubjectKind.GROUP, key) for key in sorted(groups)),
        *(Subject(SubjectKind.DEPUTY, key) for key in sorted(persons)),
    ]
    parts = [of_subject(code, subject) for subject in subjects]
    return AND.join(parts) if all(parts) else ""


def count_known(home: Home, period: Period, labels: dict[str, str]) -> tuple[Count, ...]:
    """Return the statistics in `labels` with their values, except zero and incomplete ones."""
    figures = [require_figure(code) for code in labels if code]
    totals = totals_of(home.township, period, figures)
    return tuple(
        Count(labels[figure.code], total.value, figure.unit, figure.code)
        for figure in figures
        if isinstance((total := totals[figure.code]).value, int)
        if total.value and not total.basis.is_partial
    )
