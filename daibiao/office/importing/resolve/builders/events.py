"""Find a parsed row's event among those of other registers and earlier imports, or create it."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from daibiao.core.people.models import Person
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_ranges import YearOnly
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.execute.choices import parse_value
from daibiao.office.importing.layouts.parsers.event_rows import EVENT_TYPE, RESIDENTS
from daibiao.office.importing.layouts.parsers.written_texts import (
    ATTENDEES,
    COUNTED_ITEMS,
    GENERAL_CHOICES,
    ON_LEAVE,
    STORY,
)
from daibiao.office.importing.merge.agreement import agree, value_as_known
from daibiao.office.importing.merge.totals import PARTS
from daibiao.office.importing.resolve.builders.common import (
    OTHERS,
    ResolvedLine,
    attach_related,
    field_values,
    new_row,
)
from daibiao.office.importing.resolve.builders.roll_calls import (
    find_earlier_event,
    find_roll_call_event,
    is_unrecorded,
)
from daibiao.office.parsing.defaults import propose_values
from daibiao.office.parsing.formatting import format_suggestion
from daibiao.office.parsing.lines import PROPOSED, LineProblem, ProblemSeverity
from daibiao.office.parsing.lookups.events import (
    EventLookup,
    are_similar_titles,
    is_congress,
    session_number,
)
from daibiao.office.parsing.lookups.spelling import plain
from daibiao.office.parsing.origins import WHOLE_CELL
from daibiao.office.parsing.time_slots import PARTS_OF_DAY, parse_slot, slots_overlap
from daibiao.office.parsing.values import as_text, last_of
from daibiao.records.activities.models import Activity
from daibiao.records.catalogue import BY_SLUG, EVENT_REGISTERS
from daibiao.records.events.models import Attendance, Event, EventKind, Presence, Way
from daibiao.records.events.standing import is_the_same, standing_on

ALSO_AN_ACTIVITY = (EventKind.TRAINING, EventKind.INSPECTION)
SUMMED_FIELDS = (
    "deputies",
    "residents",
    "materials",
    "attended",
    "present",
    "due",
    "leave",
    "visitors",
)
MEETING_COUNT_FIELDS = {*SUMMED_FIELDS, "voters"}
_OWN_REGISTERS = {
    register.general_register.kind: register
    for register in EVENT_REGISTERS.values()
    if register.general_register
}
MAX_ALIKE = 500  # beyond it only the day itself is searched, which keeps the cost linear
SUMMED_REMARK = "人数为几场合计，记在第一场"


def build_event_rows(resolved: ResolvedLine) -> list[RowDraft]:
    """Return drafts of the event and the register's own row, for each day and person."""
    table = BY_SLUG[resolved.register].model
    drafts = []
    for occurrence in (
        detail for day in split_by_day(resolved) for detail in _split_by_person(day)
    ):
        event, draft = event_of(occurrence)
        detail = occurrence.draft(
            new_row(table, {"event": event, **field_values(occurrence, table)})
        )
        detail.story = occurrence.facts.get(STORY)
        detail.total = _undivided_total(occurrence)
        detail.minimums = occurrence.facts.get(COUNTED_ITEMS, ())
        detail.general = occurrence.facts.get(GENERAL_CHOICES, ())
        drafts += [draft, attach_related(occurrence, detail), *_draft_attendees(occurrence, event)]
        if _has_only_rota(occurrence):
            detail.inferred += ("received_by",)
        if vars(draft.row)["standing"] == Standing.PLANNED:
            _put_on_rota(detail)
    return drafts


def _undivided_total(resolved: ResolvedLine) -> int | None:
    """Return a training's total attendance if it was put whole into deputies or residents.

    None if a cell states that count itself.
    """
    total = resolved.get("attended")
    given = [name for name in PARTS if resolved.get(name) is not None]
    if not isinstance(total, int) or len(given) != 1 or resolved.get(given[0]) != total:
        return None
    is_stated = given[0] in resolved.context.headings and resolved.origin(given[0]) is WHOLE_CELL
    return None if is_stated else total


def _has_only_rota(resolved: ResolvedLine) -> bool:
    """Whether a reception's attending deputies were only copied from those on duty."""
    came = resolved.get("received_by")
    is_stated = "received_by" in resolved.context.headings
    return bool(came) and not is_stated and came == resolved.get("on_duty")


def _put_on_rota(draft: RowDraft) -> None:
    """Record a planned reception's deputies as on duty, not as present, and add a notice."""
    if draft.many.get("received_by") and not draft.many.get("on_duty"):
        draft.many["on_duty"] = draft.many.pop("received_by")
        message = "尚未举行的接待日，所列代表记为轮值代表，不记到岗"
        draft.problems += (
            LineProblem(ProblemSeverity.REPAIRED, "only_on_duty", message, "received_by"),
        )


def _draft_attendees(resolved: ResolvedLine, event: Event) -> Iterator[RowDraft]:
    """Yield the attendance of each named deputy. A name that is not certain stays in the remark."""
    if ATTENDEES not in resolved.facts or event.standing != Standing.CONFIRMED:
        return
    presences = dict.fromkeys(resolved.facts[ATTENDEES], Presence.PRESENT)
    presences |= dict.fromkeys(resolved.facts.get(ON_LEAVE, ()), Presence.LEAVE)
    count = resolved.get(BY_SLUG[resolved.register].head_count_field)
    way = "" if count == len(resolved.facts[ATTENDEES]) else Way.MENTIONED
    for name, presence in presences.items():
        if found := resolved.context.people.only(name):
            row = Attendance(event=event, person=found.person, presence=presence, way=way)
            # It only fills: a leave that somebody recorded says more than a list of names.
            yield resolved.draft(row, fills=True)
        elif name in resolved.context.awaited:
            resolved.lost = True  # the line is read again once the roster has this deputy


def build_activities(resolved: ResolvedLine) -> list[RowDraft]:
    """Return drafts for the general activity register, which may repeat other registers."""
    drafts = []
    for occurrence in split_by_day(resolved):
        if register := _own_register(occurrence):
            drafts += _build_in_both(occurrence, register)
            continue
        event, draft, is_repeat = activity_event(occurrence)
        activity = occurrence.draft(Activity(event=event, **field_values(occurrence, Activity)))
        activity.is_repeat = is_repeat
        drafts += [draft, activity, *_draft_attendees(occurrence, event)]
    return drafts


def _own_register(resolved: ResolvedLine) -> Register | None:
    """Return the training or inspection register in which a log row also gets a record.

    None for any other activity, and if that register already has the event.
    """
    kind, event_lookup = resolved.text("kind"), resolved.context.event_lookup
    if kind not in _OWN_REGISTERS or EVENT_TYPE not in resolved.facts:
        return None
    row = build_event(resolved, EventKind(kind), resolved.text("event__title"))
    other = _find_training_or_inspection(event_lookup, row, kind)
    if other is None:
        return _OWN_REGISTERS[kind]
    is_its_own = other.pk in resolved.context.logged_events
    is_free = (id(other), kind) not in event_lookup.already_recorded
    return _OWN_REGISTERS[kind] if is_its_own and is_free else None


def _build_in_both(resolved: ResolvedLine, register: Register) -> list[RowDraft]:
    """Return drafts of an event, its activity and its row in `register`, as a form saves them."""
    shared = {name: value for name, value in resolved.values.items() if name.startswith("event__")}
    numbers = register.general_register.numbers if register.general_register else ()
    proposed = propose_values(register, {name: resolved.text(name) for name in shared})
    if (named := resolved.facts[EVENT_TYPE]) and named.kind and named.register == register.slug:
        proposed["kind"] = parse_value(register.code, "kind", named.kind, resolved.context.year)
    values = shared | proposed | {here: resolved.get(there) for here, there in numbers}
    values[RESIDENTS] = resolved.facts.get(RESIDENTS)
    draft, own, *attendees = build_event_rows(
        replace(resolved, register=register.slug, values=values)
    )
    own.inferred += tuple(proposed)
    if category := proposed.get("category"):
        label = format_suggestion(register.code, "category", category)
        words = f"{resolved.text('event__title')} → {label}"
        own.problems += (
            LineProblem(ProblemSeverity.REPAIRED, PROPOSED, f"按主题推定类别：{words}", text=words),
        )
    resolved.context.event_lookup.already_recorded.add((id(draft.target), "activity"))
    activity = Activity(event=own.row.event, **field_values(resolved, Activity))  # type: ignore[attr-defined]
    return [draft, resolved.draft(activity), own, *attendees]


def split_by_day(resolved: ResolvedLine) -> Iterator[ResolvedLine]:
    """Yield a copy of the row for each of its dates; only the first keeps the head counts."""
    when = resolved.get("event__held_on")
    if not isinstance(when, tuple):
        yield resolved
        return
    for index, day in enumerate(when):
        values = resolved.values | {"event__held_on": day}
        if index:
            without_totals = {
                name: value for name, value in values.items() if name not in SUMMED_FIELDS
            }
            remark = as_text(values.get("event__remark"))
            if len(without_totals) < len(values):
                without_totals["event__remark"] = (
                    f"{remark}；{SUMMED_REMARK}" if remark else SUMMED_REMARK
                )
            values = without_totals
        yield replace(resolved, values=values)


def _split_by_person(resolved: ResolvedLine) -> Iterator[ResolvedLine]:
    """Yield a copy of the row for each deputy who reported; only the first keeps the counts."""
    yield resolved
    field, others = resolved.facts.get(OTHERS, ("", ()))
    for person in others:
        values = {n: value for n, value in resolved.values.items() if n not in MEETING_COUNT_FIELDS}
        yield replace(resolved, values=values | {field: person})


def title_of(resolved: ResolvedLine) -> str:
    entitled = BY_SLUG[resolved.register].default_title
    return entitled(resolved.get) if entitled else resolved.text("event__title")


def event_of(resolved: ResolvedLine) -> tuple[Event, RowDraft]:
    """Return the row's event, found or new, and its draft; not for activities or attendance."""
    kind, deputy = EventKind(BY_SLUG[resolved.register].event_kind), resolved.get("deputy")
    row = build_event(resolved, kind, title_of(resolved))
    event_lookup = resolved.context.event_lookup
    existing = _find_duplicate(event_lookup, row, resolved, deputy)
    if existing is None and kind in ALSO_AN_ACTIVITY:
        existing = _find_activity(event_lookup, row)
    if existing is None:
        existing = _find_attendance_event(event_lookup, row) or _find_corrected(resolved, row)
    existing = existing or _find_agreeing(resolved, row, deputy)
    event, draft = _draft_event(resolved, row, existing)
    event_lookup.already_recorded.add((id(event), kind))
    if deputy is not None:
        resolved.context.reporters[resolved.context.uid(event) or 0] = (
            resolved.context.uid(deputy) or 0
        )
    return event, draft


def activity_event(resolved: ResolvedLine) -> tuple[Event, RowDraft, bool]:
    """Return an activity's event, its draft, and whether another register already has it."""
    kind = resolved.text("kind")
    row = build_event(resolved, EventKind.ACTIVITY, resolved.text("event__title"))
    event_lookup = resolved.context.event_lookup
    other = (
        _find_training_or_inspection(event_lookup, row, kind) if kind in ALSO_AN_ACTIVITY else None
    )
    existing = (
        other
        or _find_duplicate(event_lookup, row, resolved, None)
        or _find_corrected(resolved, row)
    )
    existing = (
        existing or find_roll_call_event(resolved, row) or _find_agreeing(resolved, row, None)
    )
    event, draft = _draft_event(resolved, row, existing, fills=other is not None)
    event_lookup.already_recorded.add((id(event), "activity"))
    resolved.context.organisers.setdefault(
        resolved.context.uid(event) or 0, resolved.text("organiser")
    )
    return event, draft, other is not None


def attendance_event(resolved: ResolvedLine) -> tuple[Event, RowDraft]:
    """Return the event that an attendance line refers to, and its draft."""
    title = resolved.text("event__title")
    row = build_event(resolved, EventKind.OTHER, title)
    if row.standing == Standing.VOID:
        row.standing = Standing.CONFIRMED
    existing = resolved.context.event_lookup.attended(row.held_on, title)
    if existing is None and row.held_on is None and session_number(title):
        # the year suffices until the session register gives the day
        row.held_on, row.month_only, row.year_only = YearOnly.of(resolved.context.year), True, True
        existing = resolved.context.event_lookup.attended(row.held_on, title)
    existing = existing or find_earlier_event(resolved, row)
    if existing is None and is_congress(title):
        row.kind = EventKind.SESSION
    if is_unrecorded(resolved, row, existing):
        row.kind = EventKind.ACTIVITY
        return _draft_event(resolved, row, existing)
    return _draft_event(resolved, row, existing, fills=True)


def build_event(resolved: ResolvedLine, kind: EventKind, title: str) -> Event:
    values: dict[str, Any] = field_values(resolved, Event, "event__")
    values |= {"kind": kind, "title": title, "township": resolved.context.township}
    values.setdefault("place", resolved.text("event__place"))
    values["standing"] = standing_on(
        resolved.context.today, resolved.standing, values.get("held_on")
    )
    values["ended_on"] = last_of(resolved.get("event__held_on"))
    place = values.get("place", "")
    if values.get("home") is None and place:
        values["home"] = resolved.context.homes.as_place(place)
    return new_row(Event, values)


def _find_duplicate(
    event_lookup: EventLookup, row: Event, resolved: ResolvedLine, deputy: Person | None
) -> Event | None:
    """Return the known event with the row's day, kind, title, place and holder, or None."""
    for event in event_lookup.on(row.held_on, EventKind(row.kind)):
        if resolved.context.uid(event) in resolved.taken:
            continue
        if plain(event.title) != plain(row.title) or not is_the_same(event.standing, row.standing):
            continue
        if _same_place(event, row) and _has_same_holder(event, resolved, deputy):
            return event
    return None


def _find_agreeing(resolved: ResolvedLine, row: Event, deputy: Person | None) -> Event | None:
    """Return the only event of another table that differs by a missing place or a coarser day."""
    context, day = resolved.context, value_as_known(row, "held_on")
    alike = context.event_lookup.alike(row)
    if len(alike) > MAX_ALIKE:
        alike = [e for e in context.event_lookup.on(row.held_on) if e.title == row.title]
    is_placed = bool(row.home or row.place)
    found = [
        event
        for event in alike
        if (
            (context.uid(event), *resolved.source[:2]) not in context.event_sheets
            or _adds_to_rota(resolved, row, event)
        )
        and event.kind == row.kind
        and (row.kind != EventKind.RECEPTION or may_share_hours(event, row))
        and agree(day or YearOnly.of(context.year), value_as_known(event, "held_on"))
        and _may_share_place(event, row)
        and (is_the_same(event.standing, row.standing) or is_the_same(row.standing, event.standing))
        and _has_same_holder(event, resolved, deputy)
    ]
    if len(found) != 1:
        return None
    event = found[0]
    if row.standing == Standing.PLANNED:
        row.standing = event.standing  # a rota says nothing against a day that was held
    has_times = row.kind == EventKind.RECEPTION and _hours_of(row) not in ("", *PARTS_OF_DAY)
    if not is_placed or (len(row.title) < len(event.title) and not has_times):
        row.title = event.title
    if event not in context.event_lookup.on(row.held_on) and not row.month_only:
        context.event_lookup.also_on(row.held_on, event)
    return event


def _adds_to_rota(resolved: ResolvedLine, row: Event, event: Event) -> bool:
    """Whether the row may add a deputy on duty to a stored reception of that day and place."""
    if row.kind != EventKind.RECEPTION or event.pk not in resolved.context.events:
        return False
    if resolved.get("visitors") is not None or resolved.get("items") is not None:
        return False
    return not row.month_only and row.held_on == event.held_on and _same_place(event, row)


def may_share_hours(event: Event, row: Event) -> bool:
    """Whether the times of two receptions overlap, or one has none."""
    # Earlier imports kept the slot beside a date in the remark.
    noted = event.remark.partition("时段：")[2].partition("；")[0]
    old, new = _hours_of(event) or (noted if parse_slot(noted) else ""), _hours_of(row)
    return agree(old, new) or slots_overlap(old, new)


def _hours_of(reception: Event) -> str:
    """Return a reception's time slot: the part of its title after 接待日."""
    return reception.title.rpartition("接待日")[2]


def _has_same_holder(event: Event, resolved: ResolvedLine, deputy: Person | None) -> bool:
    """Whether the event has the row's deputy or organiser; two may hold like events at once."""
    if deputy is not None:
        return resolved.context.reporters.get(
            resolved.context.uid(event) or 0
        ) == resolved.context.uid(deputy)
    return event.kind != EventKind.ACTIVITY or _same_organiser(event, resolved)


def _same_organiser(event: Event, resolved: ResolvedLine) -> bool:
    held_by = resolved.context.organisers.get(resolved.context.uid(event) or 0, "")
    return not held_by or not resolved.text("organiser") or held_by == resolved.text("organiser")


def _find_corrected(resolved: ResolvedLine, row: Event) -> Event | None:
    """Return the stored event that this row corrects, if the first pass found one."""
    context = resolved.context
    event = context.events.get(resolved.corrected(row) or 0)
    if event is not None and event not in context.event_lookup.on(row.held_on):
        context.event_lookup.also_on(row.held_on, event)
    return event


def _may_share_place(event: Event, row: Event) -> bool:
    """Whether both name the same place, or one names none."""
    return not (row.home or row.place) or not (event.home or event.place) or _same_place(event, row)


def _same_place(event: Event, row: Event) -> bool:
    if event.home is not None and row.home is not None:
        return event.home == row.home
    return plain(event.place) == plain(row.place)


def _find_activity(event_lookup: EventLookup, row: Event) -> Event | None:
    """Return the activity with this training's or inspection's day and title, or None."""
    event = event_lookup.titled(row.held_on, row.title, EventKind.ACTIVITY)
    if event is None or event.standing != row.standing:
        return None
    return event


def _find_attendance_event(event_lookup: EventLookup, row: Event) -> Event | None:
    """Return an event known so far only from an attendance list, or None."""
    also = (EventKind.SESSION,) if row.kind == EventKind.SESSION else ()
    for event in event_lookup.on(row.held_on, EventKind.OTHER, *also):
        if are_similar_titles(event.title, row.title) or (
            is_congress(event.title) and is_congress(row.title)
        ):
            return event
    undated = event_lookup.numbered(row.title, EventKind.OTHER)
    if undated is None and also:
        undated = event_lookup.numbered(row.title, EventKind.SESSION)
    if undated is None or not has_no_day(undated):
        return None
    event_lookup.also_on(row.held_on, undated)
    return undated


def has_no_day(event: Event) -> bool:
    """Whether only the year of the event is known, or nothing."""
    day = event.held_on
    return day is None or (event.month_only and (day.month, day.day) == (1, 1))


def _find_training_or_inspection(event_lookup: EventLookup, row: Event, kind: str) -> Event | None:
    """Return that day's training or inspection which the activity `row` repeats, or None."""
    free = [
        event
        for event in event_lookup.on(row.held_on, EventKind(kind))
        if event.standing == row.standing
    ]
    titled = event_lookup.titled(row.held_on, row.title, EventKind(kind))
    if titled is not None and titled in free:
        return titled
    placed = [event for event in free if _same_place(event, row)]
    free = [e for e in placed if (id(e), "activity") not in event_lookup.already_recorded]
    return free[0] if len(free) == 1 and row.standing == Standing.CONFIRMED else None


def _draft_event(
    resolved: ResolvedLine, row: Event, existing: Event | None, *, fills: bool = False
) -> tuple[Event, RowDraft]:
    if existing is not None and resolved.context.uid(existing) in resolved.taken:
        existing, fills = None, False
    draft = resolved.draft(row, existing, fills=fills)
    resolved.context.event_sheets.add((resolved.context.uid(draft.target), *resolved.source[:2]))
    if existing is None:
        resolved.context.event_lookup.add(row)
        return row, draft
    return existing, draft
