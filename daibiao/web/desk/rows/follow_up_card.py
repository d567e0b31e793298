"""A source's follow-ups as its pages show them, and what is offered for handing over."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.urls import reverse

from daibiao.core.places.limits import limits_of
from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_day, format_month
from daibiao.lib.months import months_after
from daibiao.lib.numbered_items import listed, split
from daibiao.office.entries.queries import standing_of
from daibiao.office.entries.register_row import RegisterRow
from daibiao.papers.meetings.follow_up_letters import UnitLetters, letters_by_unit
from daibiao.papers.reports.facts.material import note_of
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.catalogue.follow_ups import WITHDRAWN
from daibiao.records.supervision.models import FollowUp, LivelihoodProject
from daibiao.records.supervision.sources import (
    MOVED_TO,
    SOURCES,
    SourceKind,
    items_of,
    source_kind,
    stated_day,
)
from daibiao.records.supervision.steps import ASKED, OWED, TO_CHECK, State
from daibiao.web.date_fields import likely_today

OFTEN_WITHOUT_ITEMS = ("sessions", "presidium-meetings", "livelihood-projects")
A_YEAR = timedelta(days=366)
REPORT_MONTHS = "report.follow_up_months"


@dataclass(frozen=True)
class SourceCard:
    entry: RegisterRow
    kind: SourceKind
    items: Sequence[FollowUp]

    @property
    def is_valid(self) -> bool:
        return standing_of(self.entry) not in WITHDRAWN

    @property
    def waiting(self) -> list[FollowUp]:
        return [item for item in self.items if item.state is State.WAITING]

    @property
    def letters(self) -> list[UnitLetters]:
        return list(letters_by_unit(self.items).values())

    @property
    def url(self) -> str:
        return reverse("follow-ups", args=[self.entry.slug, self.entry.row.pk])

    @property
    def next_step(self) -> tuple[str, str] | None:
        """The label and the address of the source's main button; None if nothing is to do."""
        is_settled = self.entry.slug in OFTEN_WITHOUT_ITEMS or getattr(
            self.entry.row, self.kind.answered, None
        )
        if self.waiting or not (self.items or is_settled):
            return "交办", self.url
        for states, label in ((ASKED, "答复申请"), (TO_CHECK, "验收"), (OWED, "登记答复")):
            due = [item for item in self.items if item.state in states]
            if due:
                return label, reverse("follow-up", args=[due[0].pk]) if len(due) == 1 else self.url
        return None


def build_source_card(entry: RegisterRow) -> SourceCard | None:
    """Return None for a record that neither has follow-ups nor can get any."""
    if entry.slug not in {*SOURCES, *MOVED_TO}:
        return None
    items = items_of((entry.township, entry.slug, entry.row.pk))
    takes_items = entry.slug in SOURCES and getattr(entry.row, "chosen", True)
    return SourceCard(entry, source_kind(entry.slug), items) if items or takes_items else None


def propose_hand_over(card: SourceCard, today: date) -> dict[str, Any]:
    """Return the initial values of `HandOverForm`: what the source already says."""
    row, kind = card.entry.row, card.kind
    stated = stated_day(row, kind.forwarded, card.items)
    on = stated or today
    until = getattr(row, kind.due, None)
    if kind.due and not until and (months := limits_of(card.entry.township, on).get(REPORT_MONTHS)):
        until = months_after(on, months.number)
    typed, known = _typed_lines(card.entry), {item.text for item in card.items}
    # With as many items as lines, a line that differs was reworded and is not offered again.
    unlisted = [text for text in typed if text not in known] if len(typed) > len(known) else []
    return {
        "texts": "\n".join(unlisted),
        "unit": getattr(row, kind.unit, ""),
        "on": stated or likely_today(),
        "until": format_day(until) if until and until >= on else "",
    }


def _typed_lines(entry: RegisterRow) -> Sequence[str]:
    if entry.slug == "presidium-meetings":
        return split(entry.row.decision)
    if entry.slug == "supervised-projects":
        return split(entry.row.problems)
    note = note_of(entry)
    return listed(note.problems or note.proposals) if entry.slug == "inspections" else ()


def sources_near(town: Township, day: date) -> list[tuple[str, str]]:
    """Return the choices of a source within a year of the day, the nearest first."""
    found = []
    for slug in SOURCES:
        register = BY_SLUG[slug]
        rows = register.model._default_manager.filter(
            **{
                register.township: town,
                register.standing: Standing.CONFIRMED,
                f"{register.day}__range": (day - A_YEAR, day + A_YEAR),
            }
        )
        if register.model is LivelihoodProject:
            rows = rows.filter(chosen=True)
        found += [
            (abs(held - day), f"{slug}:{key}", f"{format_month(held)} {register.label}：{title}")
            for key, held, title in rows.values_list("pk", register.day, register.title)
        ]
    return [(key, label) for _, key, label in sorted(found)]
