"""Who has answered the notice of a planned event. Signing up is not attending."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass

from django.db import transaction
from django.utils import timezone

from daibiao.core.people.models import Person
from daibiao.core.people.queries import mandates_in_office
from daibiao.core.registers.actions import delete, save, save_new
from daibiao.core.registers.author import Author
from daibiao.lib.personal_numbers import PHONE_KINDS, replace_numbers
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.roll import expected_of, presences
from daibiao.office.entries.roll_call import SubmittedRoll, save_roll
from daibiao.office.entries.sign_up_chains import (
    ChainMatch,
    ChainQuestion,
    match_chain,
    read_in_order,
    remember_nicknames,
)
from daibiao.records.events.actions import Mark
from daibiao.records.events.models import (
    ON_LEAVE,
    Attendance,
    Event,
    Presence,
    SignUp,
    UnclearReply,
    Way,
)


@dataclass(frozen=True)
class OpenLine:
    """An unclear line that waits for the clerk, with the persons whom it may mean."""

    reply: UnclearReply
    candidates: Sequence[Person]
    is_likely_leave: bool = False


@dataclass(frozen=True)
class Replies:
    """The answers to a notice; persons are in the order of the roster.

    Whoever may have written an `unclear` line is not `silent`, and whom it names not `signed_up`.
    """

    signed_up: Sequence[Person]
    on_leave: Sequence[Person]
    silent: Sequence[Person]
    unclear: Sequence[OpenLine] = ()


def replies_to(event: Event, known: TownLookups) -> Replies:
    """An event without a group or a rota of its own asks all deputies who are in office then."""
    seats = mandates_in_office(event.held_on or timezone.localdate())
    asked = expected_of(event) or set(
        seats.filter(person__township=event.township_id).values_list("person", flat=True)
    )
    waiting = event.unclear_replies.filter(is_settled=False).select_related("person__village")
    unclear = [_open_line(reply, known) for reply in waiting]
    excused = {person for person, presence in presences(event).items() if presence in ON_LEAVE}
    coming = set(event.sign_ups.values_list("person", flat=True)) - excused
    coming -= {line.reply.person_id for line in unclear}
    heard = {person.pk for line in unclear for person in line.candidates}
    signed_up, on_leave, silent = (
        [one for one in known.persons if one.pk in keys]
        for keys in (coming, excused, asked - coming - excused - heard)
    )
    return Replies(signed_up, on_leave, silent, unclear)


def _open_line(reply: UnclearReply, known: TownLookups) -> OpenLine:
    questions = _questions_of(reply, known)
    offered = [match.person for asked in questions for match in asked.may_be]
    is_likely_leave = any(asked.is_likely for asked in questions)
    return OpenLine(reply, [reply.person] if reply.person else offered, is_likely_leave)


def _questions_of(reply: UnclearReply, known: TownLookups) -> Sequence[ChainQuestion]:
    return match_chain(reply.line, known).asked


@transaction.atomic
def record_chain(*, event: Event, text: str, known: TownLookups, by: Author) -> None:
    """Store the replies of a pasted chain, and keep its unclear lines. Raises NotAllowed.

    A person's last line counts. A line that was settled before says what the clerk made of it.
    """
    by.must_write(event.township_id)
    Event.objects.select_for_update().get(pk=event.pk)
    stored = list(event.unclear_replies.select_related("person"))
    clear: dict[int, ChainMatch] = {}
    unclear: list[UnclearReply] = []
    for reading in _with_stored_lines(read_in_order(text, known), event, stored, known):
        if isinstance(reading, ChainMatch):
            clear[reading.person.pk] = reading
            unclear = [line for line in unclear if line.person_id != reading.person.pk]
        elif not any(line is reading for line in unclear):
            unclear.append(reading)
    still_open = {line.person_id for line in unclear}
    _store_replies(event, list(clear.values()), (), by)
    _set_aside_lines(event, clear.keys() - still_open, by)
    save_new(rows=[line for line in unclear if not line.pk], township=event.township_id, by=by)


def _with_stored_lines(
    readings: Iterable[ChainMatch | ChainQuestion],
    event: Event,
    stored: list[UnclearReply],
    known: TownLookups,
) -> Iterator[ChainMatch | UnclearReply]:
    """Replace each question by the clerk's answer, or by its open line, which may be new."""
    longest = UnclearReply._meta.get_field("line").max_length
    for reading in readings:
        if isinstance(reading, ChainMatch):
            yield reading
            continue
        # A telephone number says nothing of who comes, and is not kept.
        text = replace_numbers(reading.line, PHONE_KINDS, lambda _: "")
        text = " ".join(text.split())[:longest]
        for person in _named_in(reading, known) or [None]:
            same = (one for one in stored if one.line == text and person in {None, one.person})
            line = next(same, None)
            if line is None:
                line = UnclearReply(event=event, line=text, person=person)
                stored.append(line)
            if not line.is_settled:
                yield line
            elif line.person and line.presence:
                yield ChainMatch(line.person, line.presence)


def _named_in(question: ChainQuestion, known: TownLookups) -> list[Person | None]:
    """Return those of the persons on offer whom the line names beyond doubt."""
    offered = [match.person for match in question.may_be]
    return [
        person
        for person in offered
        if person.name in question.line
        and (person.name not in known.namesakes or len(offered) == 1)
    ]


@transaction.atomic
def settle_line(
    *, line: UnclearReply, person: Person | None, presence: str, known: TownLookups, by: Author
) -> None:
    """Store that the line means this of this person; without a presence, it is set aside.

    An unknown name that turns out to be theirs is remembered. Raises NotAllowed.
    """
    event = line.event
    by.must_write(event.township_id)
    if person and presence:
        questions = _questions_of(line, known)
        if line.person is None:
            # Where the clerk read the line otherwise, its words hold more than a name.
            alike = (
                one for one in questions if (one.presence in ON_LEAVE) == (presence in ON_LEAVE)
            )
            nicknames = {asked.nickname: person for asked in alike if asked.nickname}
            remember_nicknames(nicknames, known.township, by)
        reason = next((match.reason for asked in questions for match in asked.may_be), "")
        stated = (match.presence for asked in questions for match in asked.may_be)
        if presence == Presence.LEAVE:  # 病假 stays 病假
            presence = next((one for one in stated if one in ON_LEAVE), presence)
        record_replies(event=event, replies=[ChainMatch(person, presence, reason)], by=by)
        line.refresh_from_db()
        line.person, line.presence = person, presence
    line.is_settled = True
    save(row=line, township=event.township_id, by=by)


def _set_aside_lines(event: Event, persons: Collection[int], by: Author) -> None:
    """Close the open lines of those who have since answered clearly."""
    for line in event.unclear_replies.filter(is_settled=False, person__in=persons):
        line.is_settled = True
        save(row=line, township=event.township_id, by=by)


@transaction.atomic
def record_replies(
    *, event: Event, replies: Sequence[ChainMatch], withdrawn: Collection[int] = (), by: Author
) -> None:
    """Store who comes and who asks leave; a later reply replaces an earlier one.

    The sign-ups of the persons `withdrawn` are taken back. Anybody else's reply stays, and so does
    the approval of a leave that is asked for again. Raises NotAllowed.
    """
    by.must_write(event.township_id)
    Event.objects.select_for_update().get(pk=event.pk)
    _store_replies(event, replies, withdrawn, by)
    _set_aside_lines(event, [one.person.pk for one in replies], by)


def _store_replies(
    event: Event, replies: Sequence[ChainMatch], withdrawn: Collection[int], by: Author
) -> None:
    seen, longest = presences(event), Attendance._meta.get_field("reason").max_length
    coming = {one.person.pk for one in replies if one.presence == Presence.PRESENT}
    away = {one.person.pk: one for one in replies if one.person.pk not in coming}
    marks: dict[int, Mark | None] = {key: None for key in coming if seen.get(key) in ON_LEAVE}
    for key, one in away.items():
        if seen.get(key) != one.presence:
            marks[key] = Mark(presence=one.presence, reason=one.reason[:longest], way=Way.PASTED)
    if marks:
        save_roll(event=event, roll=SubmittedRoll(marks=marks, seen=seen), by=by)
    gone = event.sign_ups.filter(person__in={*away, *withdrawn} - coming)
    delete(rows=gone, township=event.township_id, by=by, verb="drop")
    new = sorted(coming.difference(event.sign_ups.values_list("person", flat=True)))
    rows = [SignUp(event=event, person_id=person) for person in new]
    save_new(rows=rows, township=event.township_id, by=by)
