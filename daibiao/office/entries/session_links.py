"""Link each suggestion to its session, from which it takes 会上 and a day that it lacks.

Saving a suggestion applies `FROM_SESSION`. After an import or a change of the sessions the same
rules run in bulk. The log then has one entry without a row, by which kept counts are renewed.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.db.models import Q

from daibiao.core.audit.actions import Note, note
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.core.registers.derived_columns import (
    Derived,
    apply_rules,
    fill,
    is_filled,
    note_filled,
    typed_value,
)
from daibiao.core.registers.query_helpers import Keys
from daibiao.core.registers.rules import Question
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_ranges import YearOnly, is_before, is_month_only, is_year_only, known_day
from daibiao.lib.numerals import NUMERAL, to_number
from daibiao.office.parsing.lookups.events import session_number
from daibiao.records.congress.models import Session
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Suggestion
from daibiao.records.matters.session_suggestions import ACTIVE_STANDINGS

SUGGESTION_COLUMNS = ("received_on", "in_session", "session_named", "session_id")
_FOLLOWING = ("session_id", "in_session", "received_on", "year_only", "filled")
EVENT_COLUMNS = ("held_on", "ended_on", "title", "standing")
_ORDINAL = re.compile(rf"([{NUMERAL}]+|\d+)次")


def find_session(row: Suggestion, sessions: Sequence[Event]) -> Event | None:
    """Return the one of `sessions` that the suggestion belongs to, or None.

    That is the session that it names, or else the one on whose days it was received. A suggestion
    that is only marked 会上 belongs to the year's only session, and stays there when another
    follows.
    """
    day, in_session = _stated_day(row), typed_value(row, "in_session")
    if in_session is False or day is None:
        return None
    of_year = [one for one in sessions if one.held_on and one.held_on.year == day.year]
    if _ordinal(row.session_named):
        if named := _find_named(row.session_named, sessions, of_year):
            return named
        of_year = [one for one in of_year if not _ordinal(one.title)]
    if not (is_year_only(day) or is_month_only(day)):
        for one in sessions:
            if one.held_on and one.held_on <= day <= (one.ended_on or one.held_on):
                return one
    if not (in_session or row.session_named):
        return None
    held = [one for one in of_year if one.standing == Standing.CONFIRMED] or of_year
    if len(held) == 1:
        return held[0]
    return next((one for one in held if one.pk == row.session_id), None)


def _stated_day(row: Suggestion) -> date | None:
    """Return the day as a person gave it: only its year, if a session supplied the rest."""
    day = row.received_on
    return YearOnly.of(day.year) if day and is_filled(row, "received_on") else day


def _sessions_of(township: int) -> list[Event]:
    active = Event.objects.filter(kind=EventKind.SESSION, standing__in=ACTIVE_STANDINGS)
    return list(active.filter(township=township))


def _day_of_session(row: Suggestion) -> date | None:
    """Return the session's first day, unless the row's own year or its steps speak against it."""
    stated, session = _stated_day(row), row.session
    if not (stated and session and session.held_on) or session.month_only:
        return stated
    is_contradicted = _has_step_before(row, session.held_on)
    return stated if is_contradicted or session.held_on.year != stated.year else session.held_on


def _has_step_before(row: Suggestion, day: date) -> bool:
    steps = (row.handed_over_on, row.consulted_on, row.replied_on, row.concluded_on)
    return any(step and is_before(step, day) for step in steps)


def ask_about_moved_session(event: object) -> list[Question]:
    """Return a question if a session is moved past its suggestions' steps, or to another year."""
    if not isinstance(event, Event) or event.kind != EventKind.SESSION or not event.pk:
        return []
    day = event.held_on
    former = Event.objects.filter(pk=event.pk).values_list("held_on", flat=True).first()
    if day is None or former is None or day == former:
        return []
    papers = [*Suggestion.objects.counted().filter(session=event)]
    is_other_year = day.year != former.year
    if late := sum(_has_step_before(paper, day) for paper in papers):
        message = f"这次会议的{late}件建议在新的日期以前已经交办或答复，请核对日期"
        message += "；照此保存，它们不再算作这次会议的" if is_other_year else ""
    elif papers and is_other_year:
        message = f"会议改到{day.year}年，会上提出的{len(papers)}件建议随之计入那一年，请核对年份"
    else:
        return []
    return [Question("session_moved", message, "event__held_on")]


def _from_session(sessions_of: Callable[[int], Sequence[Event]]) -> tuple[Derived, ...]:
    def link(row: Suggestion) -> int | None:
        row.session = find_session(row, sessions_of(row.township_id))  # the next rules read it
        return row.session_id

    return (
        Derived("session_id", SUGGESTION_COLUMNS, link, can_be_typed=False, is_recognised=False),
        Derived(
            "in_session",
            ("session_id",),
            lambda row: bool(row.session_id) or None,
            is_recognised=False,
        ),
        Derived(
            "received_on",
            ("session_id", "handed_over_on", "replied_on"),
            _day_of_session,
            is_open=is_year_only,
            is_recognised=False,
        ),
    )


FROM_SESSION = _from_session(_sessions_of)


def _ordinal(title: str) -> int | None:
    match = _ORDINAL.search(title)
    return int(to_number(match[1]) or 0) if match else None


def _find_named(name: str, sessions: Sequence[Event], of_year: Sequence[Event]) -> Event | None:
    """十九届七次 names one session of any year; without the term, 第七次 names one of that year."""
    number = session_number(name)
    same = [one for one in sessions if number and session_number(one.title) == number] or [
        one
        for one in of_year
        if _ordinal(one.title) == _ordinal(name) and not (number and session_number(one.title))
    ]
    return same[0] if len(same) == 1 else None


def follow_suggestion(row: Suggestion, before: Mapping[str, Any], _: Author) -> None:
    """Link a suggestion that an import wrote; any other save has done so itself."""
    is_changed = any(before.get(name) != getattr(row, name) for name in SUGGESTION_COLUMNS)
    if is_changed and not is_filled(row, "session_id"):
        _store_links([row], row.township_id)


def follow_session(row: Event, before: Mapping[str, Any], by: Author) -> None:
    """A new, renamed or voided session takes or gives up suggestions; a moved one keeps its own."""
    is_changed = any(before.get(name) != getattr(row, name) for name in EVENT_COLUMNS)
    if row.kind == EventKind.SESSION and is_changed:
        if before and row.standing in ACTIVE_STANDINGS:
            _move_suggestions(row, before, by)
            _keep_suggestions(row)
        _link_around([row], row.township_id)


def _move_suggestions(session: Event, before: Mapping[str, Any], by: Author) -> None:
    """Give the session's new day to those received on its former days, unless a step is earlier."""
    first, day = before["held_on"], session.held_on
    if not (first and day) or first == day or session.month_only:
        return
    papers = Suggestion.objects.filter(
        session=session, received_on__range=(first, before["ended_on"] or first)
    )
    last = session.ended_on or day
    for paper in papers.exclude(received_on__range=(day, last)).order_by("pk"):
        received = known_day(paper.received_on)
        if received is None or is_month_only(received):
            continue
        moved = min(day + (received - first), last)
        if not _has_step_before(paper, moved):
            change = fill if is_filled(paper, "received_on") else setattr
            change(paper, "received_on", moved)
            save(row=paper, township=session.township_id, by=by.asked_already())


def _keep_suggestions(session: Event) -> None:
    """Make 会上 their own word in those that only its former days tied to the session."""
    for paper in Suggestion.objects.filter(session=session):
        if is_filled(paper, "in_session") and find_session(paper, [session]) is None:
            note_filled(paper, "in_session", None)
            Suggestion.objects.filter(pk=paper.pk).update(filled=paper.filled)


def follow_new_sessions(rows: Sequence[Session], township: int) -> None:
    _link_around([row.event for row in rows], township)


def _link_around(events: Sequence[Event], township: int) -> None:
    years = {day.year for event in events for day in (event.held_on, event.ended_on) if day}
    concerned = Q(received_on__year__in=years) | Q(session__in=events) | ~Q(session_named="")
    link_to_sessions(Suggestion.objects.filter(concerned, township=township), township)


def link_to_sessions(rows: Iterable[Suggestion], township: int) -> None:
    """Store the session of each of these stored suggestions, and what they take from it."""
    if _store_links(rows, township):
        entry = Note(verb="follow", table=Suggestion._meta.label, row=None, township=township)
        note(actor=None, actor_name="", notes=[entry])


def _store_links(rows: Iterable[Suggestion], township: int) -> bool:
    """Return whether any row changed."""
    sessions = _sessions_of(township)
    columns, changed = _from_session(lambda _: sessions), defaultdict(list)
    for row in rows:
        stored, notes = dict(vars(row)), row.filled
        apply_rules(row, columns, SUGGESTION_COLUMNS)
        if any(stored[name] != getattr(row, name) for name in SUGGESTION_COLUMNS):
            values = {name: getattr(row, name) for name in _FOLLOWING}
            changed[repr(values)].append(row)
        else:
            row.filled = notes
    for alike in changed.values():
        values = {name: getattr(alike[0], name) for name in _FOLLOWING}
        Suggestion.objects.filter(pk__in=Keys(row.pk for row in alike)).update(**values)
    return bool(changed)
