"""Demo trainings, inspections and activities. Rows in two registers share one event."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from daibiao.activities.kinds.activities import ActivityKind
from daibiao.activities.kinds.trainings import TrainingCategory
from daibiao.activities.models import Activity, Training
from daibiao.demo import words
from daibiao.demo.campaigns import ACTION
from daibiao.demo.days import demo_date
from daibiao.demo.rolls import build_full_roll, build_rotating_roll
from daibiao.demo.scale import Scale
from daibiao.demo.tale import DemoBuilder
from daibiao.events.models import Event, EventKind, Presence
from daibiao.places.models import Home
from daibiao.registers.recording import record
from daibiao.supervision.areas import Area
from daibiao.supervision.kinds.inspections import InspectionKind
from daibiao.supervision.models import Inspection

ACTIVITY_TITLES = {
    ActivityKind.VISIT: "走访慰问困难户",
    ActivityKind.FORUM: "选民代表座谈",
    ActivityKind.SERVICE: "人居环境整治志愿服务",
    ActivityKind.POLICY_TALK: "惠农政策进村宣讲",
    ActivityKind.MEDIATION: "矛盾纠纷集中排查",
}
HALL = "镇中学礼堂"


def generate_activities(builder: DemoBuilder, year: int, scale: Scale) -> None:
    add_trainings(builder, year, scale)
    add_inspections(builder, year, scale)
    counts = (scale.visit_activities, scale.forums, scale.services, scale.policy_talks)
    own = zip(ACTIVITY_TITLES, (*counts, scale.searches), strict=True)
    for kind in (kind for kind, count in own for _ in range(count)):
        event = _build_event(
            builder, EventKind.ACTIVITY, ACTIVITY_TITLES[kind], builder.days(year, 1)[0]
        )
        activity = _build_activity(builder, event, kind)
        roll = build_rotating_roll(builder, event, activity.present or 0, activity.leave or 0)
        record(row=activity, attendances=roll, by=builder.by)


def _build_event(
    builder: DemoBuilder, kind: EventKind, title: str, day: date, home: Home | None = None
) -> Event:
    group = None if home else builder.pick(builder.groups)
    return Event(
        township=builder.town,
        kind=kind,
        title=title,
        held_on=day,
        place=home.name if home else builder.pick(builder.villages).name,
        home=home,
        group=group,
        industry=next((trade for sign, trade in words.INDUSTRIES if sign in title), ""),
        campaign=ACTION if kind == EventKind.ACTIVITY else "",
    )


def _build_activity(
    builder: DemoBuilder, event: Event, kind: ActivityKind, present: int = 0
) -> Activity:
    due = max(present, builder.number(8, 14))
    attended = present or due - builder.number(0, 3)
    return Activity(
        event=event,
        kind=kind,
        organiser=f"{event.group or '人大主席团'}",
        due=due,
        present=attended,
        leave=due - attended,
        opinions=builder.number(0, 3),
        cost=builder.number(1, 8) * 50,
    )


def list_courses(scale: Scale) -> Iterable[tuple[TrainingCategory, str]]:
    """The year's trainings by category, with their subjects."""
    for category, count, titles in (
        (TrainingCategory.PRACTICAL, scale.practical, words.PRACTICAL),
        (TrainingCategory.POLICY, scale.policy, words.POLICY),
        (TrainingCategory.HOME_RULES, scale.home_rules, words.HOME_RULES),
        (TrainingCategory.LAW, scale.law, words.LAWS),
        (TrainingCategory.PARTY, scale.party, words.PARTY),
    ):
        for index in range(count):
            yield category, titles[index % len(titles)]


def add_trainings(builder: DemoBuilder, year: int, scale: Scale) -> None:
    """The homes take turns; the last course is held in a hall that is no home."""
    planned = list(list_courses(scale))
    hosts = builder.built_homes(demo_date(year, 1, 1))[: scale.training_homes]
    for index, (day, (category, title)) in enumerate(
        zip(builder.days(year, len(planned)), planned, strict=True)
    ):
        home = None if index == len(planned) - 1 else hosts[index % len(hosts)]
        event = _build_event(builder, EventKind.TRAINING, title, day, home)
        event.place = home.name if home else HALL
        deputies = builder.number(8, 20)
        training = Training(
            event=event,
            category=category,
            audience="党员代表" if category == TrainingCategory.PARTY else "",
            trainer="农技站技术员" if category == TrainingCategory.PRACTICAL else "人大主席",
            deputies=deputies,
            residents=builder.number(10, 40) if category == TrainingCategory.PRACTICAL else 3,
            materials=deputies * 2,
        )
        activity = _build_activity(builder, event, ActivityKind.TRAINING, deputies)
        roll = build_rotating_roll(builder, event, deputies)
        record(row=training, activity=activity, attendances=roll, by=builder.by)


def add_inspections(builder: DemoBuilder, year: int, scale: Scale) -> None:
    planned: list[tuple[InspectionKind, tuple[str, ...], int]]
    planned = [(InspectionKind.TOUR, words.TOURS, n) for n in range(scale.tours)]
    planned += [(InspectionKind.STUDY, words.STUDIES, n) for n in range(scale.studies)]
    planned += [(InspectionKind.ENFORCE, words.ENFORCEMENT, n) for n in range(scale.enforcement)]
    for index, (day, (kind, titles, number)) in enumerate(
        zip(builder.days(year, len(planned)), planned, strict=True)
    ):
        event = _build_event(builder, EventKind.INSPECTION, titles[number % len(titles)], day)
        # the first tour of a year is for all, with a roll; the others go in small parties
        roll = [] if index else build_full_roll(builder, event, (Presence.SICK, Presence.PRIVATE))
        deputies = len(roll) - 2 if roll else builder.number(6, 18)
        inspection = Inspection(
            event=event,
            kind=kind,
            leader="人大主席",
            deputies=deputies,
            problems=builder.number(1, 4),
            opinions=builder.number(2, 6),
            has_report=True,
            area=tuple(Area)[index % len(Area)],
            forwarded_on=builder.later(day, 3, 10),
            fed_back_on=builder.later(day, 25, 60) if index % 3 != 2 else None,  # noqa: PLR2004
        )
        roll = roll or build_rotating_roll(builder, event, deputies)
        activity = _build_activity(builder, event, ActivityKind.INSPECTION, deputies)
        record(row=inspection, activity=activity, attendances=roll, by=builder.by)
