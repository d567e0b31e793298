"""What a pasted text says about one event, for the clerk to confirm."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date

from daibiao.entries.lookups import TownLookups
from daibiao.entries.sign_up_chains import ChainMatch, MatchedChain
from daibiao.events.models import Presence
from daibiao.pasting.attendees import find_attendees
from daibiao.pasting.days import FoundDay, find_day
from daibiao.pasting.description import Description, describe
from daibiao.pasting.event_types import EVENT_TYPES, EventType
from daibiao.pasting.queries import RecordedEvent, events_on
from daibiao.pasting.source import split_source

MAX_CHARACTERS = 10_000


@dataclass(frozen=True, kw_only=True)
class Proposal:
    """`alike` are the recorded events of that day and register; `same` is the one that fits."""

    text: str
    description: Description
    found: FoundDay
    attendees: MatchedChain
    is_planned: bool
    is_news: bool
    alike: tuple[RecordedEvent, ...] = ()
    same: RecordedEvent | None = None

    @property
    def type(self) -> EventType | None:
        return EVENT_TYPES.get(self.description.type)

    @property
    def signed_up(self) -> list[ChainMatch]:
        return [match for match in self.attendees.meant if match.presence == Presence.PRESENT]

    @property
    def present(self) -> list[ChainMatch]:
        """Who signed up for a day still to come is not yet present."""
        return [] if self.is_planned else self.signed_up

    @property
    def excused(self) -> list[ChainMatch]:
        return [match for match in self.attendees.meant if match.presence != Presence.PRESENT]

    @property
    def questions(self) -> list[str]:
        """What a person must settle before the event can be recorded."""
        kind, is_new = self.type, self.same is None
        lacks_subject = kind and kind.has_subject and not self.description.subject
        open_points = {
            "看不出是哪一类活动。": is_new and kind is None,
            self.found.doubt or "文中没有写是哪一天。": self.found.day is None,
            "看不出活动的主题。": is_new and lacks_subject,
            "这一天已有同类记录，是不是同一件事？": is_new and self.alike,
        }
        names = [f"“{asked.line}”：{asked.why}" for asked in self.attendees.asked]
        return [question for question, is_open in open_points.items() if is_open] + names


def propose(text: str, known: TownLookups, today: date) -> Proposal:
    """Return what the text says, as read on `today`. Nothing is written."""
    source = split_source(text, frozenset(person.name for person in known.persons))
    found = find_day(source, today, known.year)
    description = describe(source, found.sentence, [village.name for village in known.villages])
    attendees = find_attendees(source, known)
    if not (description.type or description.place or source.chain or source.chat):
        found, attendees = FoundDay(), MatchedChain((), ())  # its days and names may be of anything
    proposal = Proposal(
        text=text,
        description=description,
        found=found,
        attendees=attendees,
        is_planned=found.day is not None and found.day > today,
        is_news=source.is_news,
    )
    recorded = events_on(known.township, found.day, found.former)
    register = proposal.type.register if proposal.type else ""
    named = [one for one in recorded if "".join(one.event.title.split()) in "".join(text.split())]
    alike = [one for one in recorded if one.register == register] or named
    fitting = [one for one in alike if one in named] or [o for o in alike if _fits(o, description)]
    return replace(proposal, alike=tuple(alike), same=fitting[0] if len(fitting) == 1 else None)


def _fits(recorded: RecordedEvent, description: Description) -> bool:
    """Return whether the subjects agree or, for an event without one, the places do."""
    event = recorded.event
    if description.subject:
        return description.subject in event.title or event.title in description.subject
    if EVENT_TYPES[description.type].has_subject and not description.place:
        return False
    where = f"{event.place}{event.home or ''}"
    return not (description.place and where) or description.place in where
