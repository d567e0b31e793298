"""What a pasted text says about one event, for the clerk to confirm."""

import re
from dataclasses import dataclass, replace
from datetime import date
from difflib import SequenceMatcher

from daibiao.core.registers.rules import describe_excess
from daibiao.core.registers.standing import Standing
from daibiao.lib.other_towns import find_other_town
from daibiao.lib.periods import Period
from daibiao.news.attendees import find_attendees
from daibiao.news.days import Filing, FoundDay, find_day
from daibiao.news.description import Description, describe
from daibiao.news.event_types import columns_of
from daibiao.news.findings import Finding
from daibiao.news.headlines import tells_of_dispute
from daibiao.news.organiser import find_organiser
from daibiao.news.own_news import may_be_copied
from daibiao.news.queries import (
    RecordedEvent,
    events_around,
    events_holding,
    events_on,
    material_of,
)
from daibiao.news.source import Source, split_source
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.sign_up_chains import ChainMatch, MatchedChain
from daibiao.office.parsing.defaults import propose_values
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.records.activities.event_types import (
    EVENT_TYPES,
    KIND_NAMES,
    REPORT,
    SESSION,
    EventType,
)
from daibiao.records.activities.models.activities import REPORT_MEETING
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.bounds import count_in_office
from daibiao.records.events.models import Presence

MAX_CHARACTERS = 10_000
MIN_SHARED_CHARACTERS = 4  # of a headline and a ledger's title for the same event
UNFILED = Filing()


@dataclass(frozen=True, kw_only=True)
class Proposal:
    """`alike` are the recorded events of that day, and the `holders`, which keep this very text.

    `same` is the one that fits. `other_town` is another township whose news it seems to be, and
    `excess` the question about a count of more deputies than were in office.
    """

    text: str
    source: Source
    description: Description
    found: FoundDay
    attendees: MatchedChain
    is_planned: bool
    alike: tuple[RecordedEvent, ...] = ()
    holders: tuple[RecordedEvent, ...] = ()
    same: RecordedEvent | None = None
    other_town: str = ""
    excess: str = ""

    @property
    def is_news(self) -> bool:
        return self.source.is_news

    @property
    def is_roll(self) -> bool:
        """Whether the names are all who came. Prose names some, for reasons of its own."""
        return not self.is_news or self.source.lists_everybody

    @property
    def findings(self) -> tuple[Finding, ...]:
        return (*self.found.findings, *self.description.findings)

    @property
    def type(self) -> EventType | None:
        return EVENT_TYPES.get(self.description.type)

    @property
    def category(self) -> str:
        """The 培训类别 that the subject proposes for a training, or ""."""
        if self.type is None:
            return ""
        texts = {"event__title": self.description.subject, "event__place": self.description.place}
        return propose_values(BY_SLUG[self.type.event_register], texts).get("category", "")

    @property
    def organiser(self) -> str:
        """The group that the text plainly names, or ""."""
        return next(
            (f.value for f in self.findings if f.field == "organiser" and not f.is_offer), ""
        )

    @property
    def notice(self) -> str:
        """The words to keep as the notice. What comes back above the replies is no new one."""
        source = self.source
        is_repeated = bool(self.alike) and bool(source.chain or source.chat)
        return source.lead if source.is_notice and not is_repeated else ""

    @property
    def has_listed_roll(self) -> bool:
        """Whether it lists who came, as the office's own record does and a news item does not."""
        return self.source.lists_everybody and bool(self.present)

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
    def likely_excused(self) -> list[ChainMatch]:
        """Those whose leave is asked about, and preselected."""
        return [asked.may_be[0] for asked in self.attendees.asked if asked.is_likely]

    @property
    def questions(self) -> list[str]:
        """What a person must settle before the event can be recorded."""
        kind, is_new = self.type, self.same is None
        lacks_name = self.description.type == SESSION and not self.description.subject
        offered = {finding.field for finding in self.findings if finding.is_offer}
        if kind:
            offered &= columns_of(kind.event_register).keys()
        no_day = "请选日期。" if self.found.findings else "文中没有写是哪一天。"
        open_points = {
            f"文中写的是{self.other_town}人大，是不是本单位的活动？": is_new and self.other_town,
            f"{self.excess}。": self.excess,
            "请选是哪一类活动。": is_new and kind is None,
            "是不是人代会本身？": is_new and self.description.type == SESSION and not self.is_news,
            self.found.doubt or no_day: self.found.day is None,
            "是第几届第几次会议？": is_new and lacks_name,
            "参加的代表是几名？": "deputies" in offered,
            "是哪几位代表述职？": self.description.type == REPORT and not self.is_planned,
            "这段文字已经登记过，是不是同一件事？": is_new and self.holders,
            "这一天已有别的记录，是不是同一件事？": is_new and self.alike and not self.holders,
        }
        names = [f"“{asked.line}”：{asked.why}" for asked in self.attendees.asked]
        return [question for question, is_open in open_points.items() if is_open] + names


def read_text(text: str, known: TownLookups, today: date, filing: Filing = UNFILED) -> Proposal:
    """Return what the text says, as read on `today`, without looking at recorded events."""
    source = split_source(text, frozenset(person.name for person in known.persons))
    found = find_day(source, today, known.year, filing)
    description = describe(source, found.sentence, known_places(known), filing.name)
    attendees = find_attendees(source, known)
    names_a_type = any(finding.field == "type" for finding in description.findings)
    names_a_type |= source.is_news and tells_of_dispute(source.headline)
    is_filed = bool(filing.name) and source.is_news
    lists_people = source.chain or source.chat or source.lists_everybody
    if not (names_a_type or is_filed or description.place or lists_people):
        # Its days and names may be of anything.
        offers = tuple(replace(finding, is_offer=True) for finding in found.findings)
        found, attendees = FoundDay(findings=offers), MatchedChain((), ())
    other_town = _find_other_host(source, found.sentence, known.township.name)
    if other_town:  # its kind is only offered, so that nothing is recorded by one press
        findings = (
            replace(f, is_offer=f.is_offer or f.field == "type") for f in description.findings
        )
        description = replace(description, type="", prose_type="", findings=tuple(findings))
    groups = find_organiser(source, attendees, known)
    description = replace(description, findings=(*description.findings, *groups))
    return Proposal(
        text=text,
        source=source,
        description=description,
        found=found,
        attendees=attendees,
        is_planned=found.day is not None and found.day > today,
        other_town=other_town,
    )


def _find_other_host(source: Source, dated_sentence: str, town: str) -> str:
    """Return another township that opens the headline or the lead, unless ours opens one too."""
    openings = (source.headline, dated_sentence)
    others = [other for text in openings if (other := find_other_town(text, town))]
    ours = re.compile(f"(?:^|[，、和与同合]){re.escape(town)}人大")
    is_joint = any(map(ours.search, openings))
    return others[0] if others and not is_joint else ""


def _describe_excess(proposal: Proposal, known: TownLookups) -> str:
    """Return the register's question about the count of deputies, which a command cannot ask."""
    count, day = proposal.description.deputies, proposal.found.day
    return describe_excess(count, count_in_office(known.township.pk, day)) if count else ""


def propose(text: str, known: TownLookups, today: date, filing: Filing = UNFILED) -> Proposal:
    """Return what the text says, and which recorded event it may be about. Nothing is written."""
    proposal = read_text(text, known, today, filing)
    proposal = replace(proposal, description=_without_private_words(proposal.description, known))
    recorded = events_on(known.township, proposal.found.day, proposal.found.former)
    kinds = [EVENT_TYPES[f.value] for f in proposal.findings if f.field == "type"]
    words = "".join(text.split())
    named = [
        one
        for one in recorded
        if one.event.title not in KIND_NAMES and "".join(one.event.title.split()) in words
    ]
    registers = {kind.event_register for kind in kinds}
    likely = [one for one in recorded if one.register in registers] or named
    if proposal.is_news:  # a notice may move its event; a report of another place is of another
        likely = [one for one in likely if _may_be_at(one, proposal.description.place)]
    fitting = [one for one in likely if one in named]
    fitting = fitting or [one for one in likely if _fits(one, proposal)]
    # The day of an event may have been corrected since its text was pasted.
    holders = events_holding(known.township, text) if proposal.is_news else []
    # Without its day, no event is taken for the same unasked.
    vague = [
        one
        for one in events_around(known.township, proposal.found.day)
        if one.register in registers or _shares_words(one.event.title, proposal.description.subject)
    ]
    return replace(
        proposal,
        alike=tuple(dict.fromkeys([*recorded, *vague, *holders])),
        holders=tuple(holders),
        excess=_describe_excess(proposal, known),
        same=fitting[0] if len(fitting) == 1 else None,
    )


def _without_private_words(description: Description, known: TownLookups) -> Description:
    """Everybody reads a title and a place, so none that may expose somebody is proposed."""
    facts = ReportFacts(ReportScope(known.township, Period.year(known.year)))
    findings = [
        finding
        for finding in description.findings
        if finding.field not in {"title", "place"}
        or finding.value in known_places(known)
        or may_be_copied(finding.value, facts)
    ]
    kept = {"", *(finding.value for finding in findings)}
    return replace(
        description,
        subject=description.subject if description.subject in kept else "",
        place=description.place if description.place in kept else "",
        findings=tuple(findings),
    )


def known_places(known: TownLookups) -> list[str]:
    return [*(village.name for village in known.villages), *(home.name for home in known.homes)]


def _fits(recorded: RecordedEvent, proposal: Proposal) -> bool:
    """Return whether nothing speaks against its being the same event of that day and register."""
    event, subject = recorded.event, proposal.description.subject
    if proposal.description.type == REPORT and event.title != REPORT_MEETING:
        return False
    if proposal.is_news and (kept := material_of(recorded)):
        return "\n".join(proposal.text.splitlines()) in kept  # two items are mostly two events
    if subject and event.title not in KIND_NAMES:
        return _shares_words(event.title, subject)
    place = proposal.description.place
    if _has_subject(recorded) and not (place or event.title in KIND_NAMES):
        return False
    return recorded.event.standing == Standing.PLANNED or _may_be_at(recorded, place)


def _shares_words(title: str, subject: str) -> bool:
    shared = SequenceMatcher(None, subject, title).find_longest_match().size
    return bool(shared) and shared >= min(MIN_SHARED_CHARACTERS, len(subject), len(title))


def _has_subject(recorded: RecordedEvent) -> bool:
    kinds = (kind for kind in EVENT_TYPES.values() if kind.register == recorded.register)
    return any(kind.has_subject for kind in kinds)


def _may_be_at(recorded: RecordedEvent, place: str) -> bool:
    where = f"{recorded.event.place}{recorded.event.home or ''}"
    return not (place and where) or place in where or where in place
