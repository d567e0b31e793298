"""Gather the records and documents that prove each inspection checklist item, and find gaps."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, cached_property
from typing import Any

from django.db.models import Exists, Max, OuterRef, Q, QuerySet

from daibiao.core.files.models import SIGN_IN_SHEET, Attachment
from daibiao.core.files.rules import FileKind
from daibiao.core.places.models import Home, Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.past_view import past_day, rows_begun_by
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.figures.catalogue.bulletins import NEWS_ITEMS
from daibiao.figures.written_up import find_written_up
from daibiao.lib.date_ranges import day_as_known
from daibiao.lib.numerals import in_chinese
from daibiao.lib.periods import Period
from daibiao.office.dossier.overview import seats_in
from daibiao.papers.binder.books import BOOKS_BY_SLUG, FURTHER_REGISTERS
from daibiao.papers.binder.checklist import DOSSIERS, FOLLOW_UPS, PAPERS, PROOF_NAMES, Item
from daibiao.papers.binder.home_rows import HomeRows
from daibiao.papers.binder.loose_news import (
    BULLETINS,
    find_withheld_news,
    loose_notes,
    texts_by_proof,
)
from daibiao.papers.binder.news import mask_for_headings
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.writing.sheet.public_gate import PublicGate
from daibiao.records.activities.models.activities import REPORT_MEETING, NamedKind
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.catalogue.follow_ups import ledger_of
from daibiao.records.events.models import Attendance, Event, EventKind, Way

ACTIVITIES = "activities"
PLAN = "plan-items"
REPORTS = "deputy-reports"
OTHER_NEWS = Item("附录", "信息稿", (BULLETINS,))  # for a checklist that has no place for them
# The activities that are bound with another register: a check with the inspections.
BOUND_WITH = {
    NamedKind.HANDOVER: "suggestions",
    NamedKind.FOLLOW_UP: "suggestions",
    NamedKind.APPRAISAL: "appraisals",
    NamedKind.CHECK: "inspections",
    NamedKind.LIVELIHOOD: "livelihood-projects",
}
# The registers of the work among residents, whose typed texts may tell of one.
AMONG_RESIDENTS = {"plan-items", *BOOKS_BY_SLUG} - {"deputies"}
# The days between which a row of a permanent list holds.
LIFETIMES = {
    "deputies": ("started_on", "ended_on"),
    "homes": ("opened_on", ""),
    "equipment": ("bought_on", ""),
    "groups": ("founded_on", "dissolved_on"),
    "wall-boards": ("put_up_on", "taken_down_on"),
    "house-rules": ("valid_from", "replaced_on"),
    "campaigns": ("began_on", "ended_on"),
    "posts": ("started_on", "ended_on"),
}
# These name their deputies in their own columns, and are seldom photographed.
ROUTINE_EVENTS = (EventKind.RECEPTION, EventKind.DEPUTY_REPORT)


@dataclass(frozen=True)
class Scope:
    """What an inspection volume covers: a town's year up to `today`, or one home's part of it."""

    township: Township
    year: int
    today: date
    home: Home | None = None

    @cached_property
    def period(self) -> Period:
        return period_of(self.township, self.year).until(self.today)

    @cached_property
    def share(self) -> HomeRows:
        """The filters that select the home's rows. Raises ValueError without a home."""
        if self.home is None:
            raise ValueError(self)
        return HomeRows(self.home, self.period)

    @cached_property
    def mask_headings(self) -> Callable[[str], str]:
        years = (self.period.first.year, self.period.last.year)
        events = Event.objects.filter(township=self.township, held_on__year__range=years)
        return mask_for_headings(self.township, events.values_list("pk", flat=True))

    @cached_property
    def clear(self) -> Callable[[str], str]:
        """A function that redacts free text as public pages do; a town's may name officials."""
        gate = PublicGate(self.township)
        clear = gate.clear if self.home else gate.clear_notice
        return cache(lambda text: clear(self.mask_headings(text)))

    def filter_for(self, register: Register) -> Callable[[str], str]:
        """Return the redaction for a register's text; none for a town's without resident data."""
        return self.clear if self.home or register.slug in AMONG_RESIDENTS else str

    @property
    def early_year_warning(self) -> str:
        """A warning for the clerk if the year lies before the home's opening, else ""."""
        if not (self.home and self.home.opened_on and self.home.opened_on.year > self.year):
            return ""
        opened = f"{self.home}是{self.home.opened_on.year}年挂牌的"
        return f"{opened}，{self.year}年的记录在这以前，请核对年度。"

    @property
    def owner(self) -> str:
        return self.home.name if self.home else f"{self.township.name}人大"


@dataclass(frozen=True)
class Proof:
    """The documents of one type that prove a checklist item; `code` is a key of PROOF_NAMES.

    `keys` are the primary keys of its rows, signed reports or deputies, and `meetings` those of the
    activities that belong to it, such as a 述职会. With `is_written_up` the rows come mostly from
    news items, and may be fewer than the events held. `texts` are keys of the notes whose news
    items are included here without a record sheet.
    """

    code: str
    keys: frozenset[int]
    unsigned: int = 0
    meetings: frozenset[int] = frozenset()
    is_written_up: bool = False
    news: int = 0  # of 简报信息: the items that are counted from their events
    texts: tuple[int, ...] = ()
    year: int = 0  # of its rows, if that is not the volume's

    @property
    def name(self) -> str:
        return PROOF_NAMES[self.code]

    @property
    def is_of_deputies(self) -> bool:
        return self.code == DOSSIERS

    @property
    def register(self) -> Register | None:
        return BY_SLUG.get(self.code)


@dataclass(frozen=True)
class Evidence:
    """A checklist item with the records and papers that prove it."""

    item: Item
    proofs: tuple[Proof, ...]

    @property
    def count(self) -> int:
        return sum(len(proof.keys) + proof.news for proof in self.proofs)

    @property
    def gap(self) -> str:
        """A message on what the checklist item still lacks, or "" if its records suffice."""
        least, unit = self.item.least, self.item.unit
        if not self.proofs:
            return "没有指定台账，请另备材料"
        if self.count >= max(least, 1):
            return ""
        if self.count and any(proof.is_written_up for proof in self.proofs):
            return f"信息稿里只有{self.count}{unit}，要求至少{least}{unit}；没有写信息稿的请补登"
        if self.count:
            return f"现有{self.count}{unit}，要求至少{least}{unit}，还差{least - self.count}{unit}"
        if meetings := sum(len(proof.meetings) for proof in self.proofs):
            if REPORTS in self.item.proofs:
                return f"有{meetings}次述职会，没有记谁述职"
            return f"有{meetings}次活动的记录，没有台账"
        if texts := sum(len(proof.texts) for proof in self.proofs):
            return f"有{texts}篇信息稿，没有台账"
        if any(proof.unsigned for proof in self.proofs):
            return "只有草稿，定稿后才装订"
        return f"没有记录，要求至少{least}{unit}" if least else "没有记录"


@dataclass(frozen=True)
class IncompleteEvent:
    """An event whose record sheet `lacks` photographs or names."""

    slug: str
    row: int
    title: str
    day: date
    lacks: tuple[str, ...]


def gather_evidence(scope: Scope, items: Sequence[Item]) -> list[Evidence]:
    """Return the records and papers that prove each checklist item, with one query per register.

    For a home, `items` is ignored and its numbered record books are used.
    """
    if scope.home:
        return _home_evidence(scope)
    codes = dict.fromkeys(code for item in items for code in item.proofs)
    proofs = {code: Proof(code, _keys(rows)) for code, rows in _rows_by_code(scope, codes).items()}
    proofs[DOSSIERS] = deputies_proof(scope)
    meetings = _meetings_by_proof(scope)
    written_up = find_written_up(Township.objects.filter(pk=scope.township.pk), scope.period)
    for code, proof in proofs.items():
        is_written_up = written_up.covers(proof.register)
        proofs[code] = replace(
            proof, meetings=frozenset(meetings[code]), is_written_up=is_written_up
        )
    if BULLETINS in proofs:
        proofs[BULLETINS] = replace(proofs[BULLETINS], news=events_with_news(scope).count())
    proofs |= _paper_proofs(scope)
    if FOLLOW_UPS in codes:
        proofs[FOLLOW_UPS] = follow_ups_proof(scope)
    for code, texts in texts_by_proof(scope.township, _loose_notes(scope), proofs).items():
        if code not in proofs:
            items = [*items, OTHER_NEWS]
        proofs[code] = replace(proofs.get(code, Proof(code, frozenset())), texts=tuple(texts))
    return [
        Evidence(item, tuple(proofs[code] for code in item.proofs if code in proofs))
        for item in items
    ]


def _home_evidence(scope: Scope) -> list[Evidence]:
    rows = _rows_by_code(scope, [*BOOKS_BY_SLUG, *FURTHER_REGISTERS])
    proofs = [
        *(Proof(code, _keys(its_rows)) for code, its_rows in rows.items()),
        deputies_proof(scope),
    ]
    if scope.year < scope.today.year and not rows[PLAN].exists():  # bind the plan on the wall
        present = replace(scope, year=scope.today.year)
        plan = Proof(PLAN, _keys(rows_in_volume(BY_SLUG[PLAN], present)), year=present.year)
        proofs = [plan if proof.code == PLAN else proof for proof in proofs]
    bound = [proof for proof in proofs if proof.keys or proof.code in BOOKS_BY_SLUG]
    evidence = []
    for number, proof in enumerate(bound, 1):
        book = BOOKS_BY_SLUG.get(proof.code)
        name = book.title if book else scope.township.wording(proof.name)
        evidence.append(
            Evidence(Item("", f"{in_chinese(number)}、{name}", (proof.code,)), (proof,))
        )
    return evidence


def news_notes(scope: Scope, evidence: Sequence[Evidence]) -> list[RecordNote]:
    """Return the notes whose news items go in the volume, including those awaiting review."""
    of_records = Q(pk__in=[])
    for proof in (proof for found in evidence for proof in found.proofs):
        if proof.register and proof.register.event_kind:
            of_records |= Q(book=proof.code, row__in=proof.keys)
    notes = RecordNote.objects.filter(of_records, township=scope.township).exclude(material="")
    loose = [] if scope.home else _loose_notes(scope)
    return [*notes, *loose]


def count_withheld_news(scope: Scope) -> int:
    """Return how many stand-alone news items are omitted because all their text is withheld."""
    return 0 if scope.home else len(find_withheld_news(scope.township, _loose_notes(scope)))


def _loose_notes(scope: Scope) -> list[RecordNote]:
    bulletins = rows_in_volume(BY_SLUG[BULLETINS], scope).values("pk")
    return loose_notes(scope.township, scope.year, bulletins)


def _meetings_by_proof(scope: Scope) -> dict[str, set[int]]:
    activities = rows_in_volume(BY_SLUG[ACTIVITIES], scope).filter(
        Q(event__title=REPORT_MEETING) | Q(local_kind__in=BOUND_WITH)
    )
    meetings: dict[str, set[int]] = defaultdict(set)
    for key, kind in activities.values_list("pk", "local_kind"):
        meetings[BOUND_WITH.get(kind, REPORTS)].add(key)
    return meetings


def find_incomplete_events(scope: Scope, evidence: Sequence[Evidence]) -> list[IncompleteEvent]:
    """Return the volume's events that lack photographs or an attendance list, by date."""
    registers = {
        proof.code: (proof.register, proof.keys)
        for found in evidence
        for proof in found.proofs
        if proof.keys and proof.register and proof.register.event_kind not in {"", *ROUTINE_EVENTS}
    }
    photos = Attachment.objects.filter(
        table=Event._meta.label, row=OuterRef("event"), kind=FileKind.PICTURE
    ).exclude(words__contains=SIGN_IN_SHEET)
    names = Attendance.objects.counted().filter(event=OuterRef("event"))
    names = names.exclude(way=Way.MENTIONED)
    thin: dict[int, IncompleteEvent] = {}
    for slug, (register, _) in registers.items():
        rows = rows_in_volume(register, scope).annotate(photos=Exists(photos), names=Exists(names))
        columns = ("pk", "event", "event__title", "event__held_on", "event__month_only")
        for key, event, title, held_on, month_only, has_photos, has_names in rows.values_list(
            *columns, "photos", "names"
        ):
            day = day_as_known(held_on, month_only=month_only) or held_on
            lacks = (*(() if has_photos else ("照片",)), *(() if has_names else ("参加人员名单",)))
            if lacks:
                thin.setdefault(event, IncompleteEvent(slug, key, title, day, lacks))
    return sorted(thin.values(), key=lambda event: event.day)


def deputies_proof(scope: Scope) -> Proof:
    """Return the deputies in office in the period, or a home's, as proof for a checklist item."""
    persons = {seat.person_id for seat in seats_in(scope.township, scope.period)}
    if scope.home:
        persons &= {member.person.pk for member in scope.share.members}
    return Proof(DOSSIERS, frozenset(persons))


def follow_ups_proof(scope: Scope) -> Proof:
    """Return the period's follow-up tasks as proof for a checklist item; a home has none."""
    ledger = [] if scope.home else ledger_of(scope.township, scope.period)
    return Proof(FOLLOW_UPS, frozenset(history.item.pk for history, _ in ledger))


def _keys(rows: QuerySet[Any]) -> frozenset[int]:
    return frozenset(rows.order_by().values_list("pk", flat=True))


def _rows_by_code(scope: Scope, codes: Iterable[str]) -> dict[str, QuerySet[Any]]:
    return {code: rows_in_volume(BY_SLUG[code], scope) for code in codes if code in BY_SLUG}


def rows_in_volume(register: Register, scope: Scope) -> QuerySet[Any]:
    conditions = {register.township: scope.township, register.standing: Standing.CONFIRMED}
    rows = register.model._default_manager.filter(_in_period(register, scope), **conditions)
    rows = rows.filter(rows_begun_by(register.past_view, past_day(scope.period.last)))
    return rows.filter(scope.share.condition(register)) if scope.home else rows


def _in_period(register: Register, scope: Scope) -> Q:
    """Return the filter for a register's rows in the period; rows missing their date fail it."""
    first, last = scope.period.first, scope.period.last
    if register.day:
        days = (register.day, *register.further_days)
        return Q(*((f"{day}__range", (first, last)) for day in days), _connector=Q.OR)
    if _has_field(register, "year"):
        return Q(year=scope.year)
    start, end = LIFETIMES.get(register.slug, ("", ""))
    began = ~Q(**{f"{start}__gt": last}) if start else Q()
    return began & ~Q(**{f"{end}__lt": first}) if end else began


def _has_field(register: Register, name: str) -> bool:
    return any(field.name == name for field in register.model._meta.concrete_fields)


def events_with_news(scope: Scope) -> QuerySet[Event]:
    """Return the period's events that count as having a news item of their own, by date."""
    towns = Township.objects.filter(pk=scope.township.pk)
    return NEWS_ITEMS.rows(towns, scope.period).order_by("held_on", "pk")


def _paper_proofs(scope: Scope) -> dict[str, Proof]:
    """Return, by type of report, the year's signed reports and the number of unsigned ones.

    A report made from last year's has no type, and is matched by its name.
    """
    reports = Report.objects.filter(township=scope.township, year=scope.year).order_by()
    rows = list(
        reports.annotate(signed=Max("editions__number")).values_list("pk", "form", "name", "signed")
    )
    proofs = {}
    for code, paper in PAPERS.items():
        is_signed = {
            key: bool(signed)
            for key, form, name, signed in rows
            if (code == f"paper:{form}" if form else paper.removeprefix("主席团") in name)
        }
        keys = frozenset(filter(is_signed.__getitem__, is_signed))
        proofs[code] = Proof(code, keys, unsigned=len(is_signed) - len(keys))
    return proofs
