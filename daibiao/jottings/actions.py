"""Store a quick note (随手记) from a deputy's phone, once however often it is sent."""

from __future__ import annotations

from dataclasses import dataclass

from django.db import IntegrityError, transaction
from django.db.models import Model

from daibiao.activities.models import Activity
from daibiao.events.models import Attendance, Event, Presence
from daibiao.files.actions import IncomingFile, link_attachment, store_file
from daibiao.files.pictures import PHONE_SIDE
from daibiao.files.rules import FileKind, FileRejected, kind_of
from daibiao.households.models import Visit
from daibiao.jottings.models import Jotting
from daibiao.matters.models import Opinion
from daibiao.matters.notifications import notify_holder
from daibiao.people.models import Person
from daibiao.registers.author import Author
from daibiao.registers.row_creation import record

ACCEPTED_FILE_KINDS = (FileKind.PICTURE, FileKind.VOICE)


@dataclass(frozen=True, kw_only=True)
class JottingInput:
    """A note with the unsaved rows that it becomes; `key` is the phone's idempotency key.

    `companions` are other deputies at the visit or activity. `files` are attached to every row.
    """

    person: Person
    key: str
    visit: Visit | None = None
    activity: Activity | None = None
    companions: tuple[Person, ...] = ()
    opinion: Opinion | None = None
    files: tuple[IncomingFile, ...] = ()


def save_jotting(*, noted: JottingInput, by: Author) -> Jotting:
    """Store the note and its files atomically; a repeat returns the first jotting.

    Raises ValidationError, FileRejected or NotAllowed.
    """
    existing = _find_existing(noted)
    if existing is not None:
        return existing
    for file in noted.files:
        if kind_of(file.content) not in ACCEPTED_FILE_KINDS:
            raise FileRejected("不是照片或录音，请重新选")
    try:
        return _store(noted, by)
    except IntegrityError:  # a concurrent request stored the same note
        existing = _find_existing(noted)
        if existing is None:
            raise
        return existing


def _find_existing(noted: JottingInput) -> Jotting | None:
    return Jotting.objects.filter(person=noted.person, key=noted.key).first()


@transaction.atomic
def _store(noted: JottingInput, by: Author) -> Jotting:
    rows: list[Model] = []
    if noted.visit is not None:
        rows.append(record(row=noted.visit, companions=noted.companions, by=by))
    if noted.activity is not None:
        rows.append(_store_activity(noted, noted.activity, by))
    if noted.opinion is not None:
        rows.append(record(row=noted.opinion, by=by))
        notify_holder(noted.opinion, by)
    first, town = rows[0], noted.person.township_id
    for row in rows:
        files = [store_file(file, PHONE_SIDE) for file in noted.files]
        for file in {file.digest: file for file in files}.values():  # without duplicates
            link_attachment(attachment=file, row=row, township=town, by=by)
    # Saved directly, because the idempotency key does not belong in the audit log.
    return Jotting.objects.create(
        person=noted.person, key=noted.key, table=first._meta.label, row=first.pk
    )


def _store_activity(noted: JottingInput, activity: Activity, by: Author) -> Event:
    """Store the activity with its attendance; return its event, which holds the attachments."""
    participants = dict.fromkeys((noted.person, *noted.companions))
    activity.present = len(participants)
    lines = [
        Attendance(event=activity.event, person=person, presence=Presence.PRESENT)
        for person in participants
    ]
    return record(row=activity, attendances=lines, by=by).event


# Names of earlier releases.
Noted = JottingInput
take_down = save_jotting
