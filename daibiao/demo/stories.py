"""The stories of the main town's events, and its answers to the yearly questions."""

import tomllib
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

from daibiao.core.registers.actions import save
from daibiao.demo.builder import DemoBuilder
from daibiao.demo.dates import demo_date, shifted_year
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.material import state_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.models import RecordNote
from daibiao.records.activities.models import Activity, Training
from daibiao.records.events.models import EventKind
from daibiao.records.supervision.models import Inspection


@cache
def _texts() -> dict[str, Any]:
    return tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))


def generate_stories(builder: DemoBuilder, year: int) -> None:
    """Draws no random numbers."""
    days = (demo_date(year, 1, 1), demo_date(year, 12, 31))
    of_year = {"event__township": builder.town, "event__held_on__range": days}
    for note in (*_of_inspections(of_year), *_of_other_events(of_year)):
        note.township, note.year, note.is_starred = builder.town, shifted_year(year), False
        save(row=note, township=builder.town.pk, by=builder.by)
    scope = ReportScope(builder.town, Period.year(shifted_year(year)))
    state_facts(scope=scope, values=_texts()["answers"], by=builder.by)


def _of_inspections(of_year: dict[str, object]) -> Iterator[RecordNote]:
    """A story lists no more than its record counts, and has a result only after the feedback."""
    for row in Inspection.objects.filter(**of_year).select_related("event"):
        if story := _texts()["inspections"].get(row.event.title):
            yield RecordNote(
                book="inspections",
                row=row.pk,
                situation=story["situation"],
                problems="\n".join(story["problems"][: row.problems]),
                proposals="\n".join(story["proposals"][: row.opinions]),
                outcome=story["outcome"] if row.fed_back_on else "",
            )


def _of_other_events(of_year: dict[str, object]) -> Iterator[RecordNote]:
    """Each story is told of the latest event that it fits."""
    activities = Activity.objects.filter(event__kind=EventKind.ACTIVITY, **of_year)
    for slug, rows in (
        ("activities", activities),
        ("trainings", Training.objects.filter(**of_year)),
    ):
        titles = dict(rows.order_by("event__held_on", "pk").values_list("pk", "event__title"))
        for word, story in _texts()["events"].items():
            if fitting := [key for key, title in titles.items() if word in title]:
                yield RecordNote(book=slug, row=fitting[-1], **story)
