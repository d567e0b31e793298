"""Load once all the records of one meeting that its documents need."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from django.utils import timezone

from daibiao.core.people.models import Term
from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import TownshipKind
from daibiao.lib.numerals import in_chinese
from daibiao.office.entries.attendance_counts import event_register_rows, main_register_slug
from daibiao.office.entries.bill_resolutions import resolution_title
from daibiao.office.entries.live_attendance import members_of
from daibiao.office.entries.lookups import TownLookups
from daibiao.papers.meetings import former_wording
from daibiao.papers.meetings.drafts import BLANK, format_span
from daibiao.papers.meetings.standing_texts import DEFAULTS, fill, own_texts
from daibiao.records.congress.actions import sitting_of
from daibiao.records.congress.models import AgendaItem, PresidiumMeeting, SessionSitting, Sitting
from daibiao.records.congress.models.agenda import FISCAL_TOPICS, Topic
from daibiao.records.congress.models.sessions import without_answer_mark
from daibiao.records.congress.models.sittings import SittingKind
from daibiao.records.congress.oaths import sworn_of
from daibiao.records.congress.results import VoteResult, results_of, round_after
from daibiao.records.congress.rules import Turn
from daibiao.records.congress.timetable import Timetable
from daibiao.records.events.models import Attendance, Event, EventKind, Presence
from daibiao.records.matters.models import Bill

# Minutes of a later wording state only those decisions of the presidium that were recorded.
LAST_WORDING_WITH_ASSUMED_DECISIONS = 4
# Papers of a later wording name a presidium's meeting with its congress and term.
LAST_WORDING_WITH_SHORT_NAME = 5
# Minutes of a later wording print what was only typed into the presidium's register.
LAST_WORDING_WITHOUT_TYPED_ROW = 6
_SHORT_NAME = re.compile(r"(\d{4}年)?(?:第([1-9]\d?|[一二三四五六七八九十]+)次)?主席团会议")


@dataclass(frozen=True, kw_only=True)
class MeetingFacts:
    """The records of one meeting, loaded once for all its papers.

    `names` maps person keys to display names that distinguish namesakes. `texts` are the office's
    replacements for built-in wordings.
    """

    event: Event
    sitting: Sitting
    timetable: Timetable
    results: Sequence[VoteResult]
    host: str
    members: frozenset[int]
    roll: Sequence[Attendance]
    names: Mapping[int, str]
    texts: Mapping[str, str]

    @property
    def is_session(self) -> bool:
        return self.event.kind == EventKind.SESSION

    @property
    def town(self) -> str:
        return self.event.township.name

    @cached_property
    def name(self) -> str:
        """The meeting's title, beginning with the town; 第1次主席团会议 is written out in full."""
        title = self.event.title.removeprefix(self.town)
        short = _SHORT_NAME.fullmatch(title)
        if short is None or self._keeps_short_name():
            return self.town + title
        year, number = short.groups("")
        if number.isdecimal():
            number = in_chinese(int(number))
        ordinal = f"第{number}次" if number else ""
        term = term_name(self.event.township_id, self.days[0])
        return f"{self.town}{term}人大主席团{year}{ordinal}会议"

    def _keeps_short_name(self) -> bool:
        """Whether a title such as 第1次主席团会议 must not be expanded to the full name.

        A street has no congress, and what was issued under the short name must stay valid.
        """
        if self.event.township.kind == TownshipKind.STREET:
            return True
        wordings = list(self.event.issued_papers.values_list("wording", flat=True))
        if wordings:
            return min(wordings) <= LAST_WORDING_WITH_SHORT_NAME
        return bool(self.sitting.signed_on)

    @property
    def issuer(self) -> str:
        return f"{self.town}人民代表大会主席团"

    @property
    def who(self) -> str:
        return "代表" if self.is_session else "成员"

    @property
    def days(self) -> tuple[date, date]:
        """The meeting's first and last day; today for a meeting without a date."""
        first = self.event.held_on or timezone.localdate()
        return first, self.event.ended_on or first

    @property
    def span(self) -> str:
        return format_span(self.event.held_on, self.event.ended_on)

    @property
    def due(self) -> int:
        return self.sitting.deputies or len(self.members)

    @property
    def guests(self) -> list[str]:
        return list(filter(None, map(without_answer_mark, self.sitting.guests.splitlines())))

    @property
    def opens_term(self) -> bool:
        return self.name.endswith("届人民代表大会第一次会议")

    @property
    def elections(self) -> list[AgendaItem]:
        return [result.item for result in self.results if result.item.post]

    @property
    def counter_lists(self) -> list[str]:
        """A line of names for each vote-counting duty, blank if unfilled; none if all are."""
        sitting = self.sitting
        lists = {
            "总监票人": sitting.chief_scrutineer,
            "监票人": sitting.scrutineers,
            "计票人": sitting.tellers,
        }
        if any(lists.values()):
            lists["计票人"] = sitting.tellers or BLANK
            lists["监票人"] = sitting.scrutineers or ("" if sitting.chief_scrutineer else BLANK)
        return [f"{role}：{names}" for role, names in lists.items() if names]

    @property
    def counters(self) -> str:
        """The scrutineers and tellers with their roles, from their lists or as typed; or ""."""
        typed = self.sitting.counters
        has_roles = typed.startswith(("总监票", "监票", "总计票", "计票"))
        return "；".join(self.counter_lists) or (
            f"监票人、计票人：{typed}" if typed and not has_roles else typed
        )

    @property
    def agenda(self) -> list[AgendaItem]:
        return [result.item for result in self.results]

    @property
    def has_former_wording(self) -> bool:
        return self.sitting.has_former_wording

    @cached_property
    def has_assumed_decisions(self) -> bool:
        """Whether the minutes were signed in an old wording that assumes presidium decisions."""
        if not self.sitting.signed_on:
            return False
        signed = self.event.issued_papers.filter(kind="minutes")
        return signed.filter(wording__lte=LAST_WORDING_WITH_ASSUMED_DECISIONS).exists()

    @cached_property
    def typed_row(self) -> PresidiumMeeting | None:
        """A presidium meeting's register row; None if its signed minutes predate its use."""
        if self.is_session:
            return None
        if self.sitting.signed_on:
            signed = self.event.issued_papers.filter(kind="minutes")
            wordings = signed.values_list("wording", flat=True)
            if min(wordings, default=0) <= LAST_WORDING_WITHOUT_TYPED_ROW:
                return None
        return PresidiumMeeting.objects.filter(event=self.event).first()

    @property
    def was_held_on_paper(self) -> bool:
        """Whether the meeting is past and has attendance or a decision, but was not run here."""
        if self.sitting.opened_at or self.days[1] >= timezone.localdate():
            return False
        row = self.typed_row
        return bool(self.present_at(None) or (row and (row.present or row.decision)))

    def has_draft(self, item: AgendaItem) -> bool:
        """Whether an agenda item votes on a draft resolution, not on candidates or a bill."""
        if not item.decision or item.chooses:
            return False
        return item.pk not in self.bills or item.decision != resolution_title(self.bills[item.pk])

    def says_by_election(self, item: AgendaItem) -> bool:
        """Whether the papers call the item a by-election."""
        return bool(item.post) and item.is_by_election and not self.has_former_wording

    def needs_show_of_hands(self, result: VoteResult, index: int) -> bool:
        """Whether round `index` is a further election, which the congress must first decide on.

        See 地方组织法 29. A round that repeats a void one was decided on already.
        """
        item, earlier = result.item, result.votes[:index]
        if not item.post or not earlier or earlier[-1].ballots.is_void:
            return False
        if self.has_former_wording and not any(vote.hands_for_round for vote in result.votes):
            return False
        due = round_after(item, earlier)
        return due is not None and due.turn is Turn.FURTHER

    @cached_property
    def bills(self) -> dict[int, Bill]:
        """The bills that are on the agenda, by item key."""
        keys = {item.pk: item.row for item in self.agenda if item.book == "bills" and item.row}
        rows = Bill.objects.filter(township=self.event.township_id).select_related("lead")
        found = rows.in_bulk(keys.values())
        return {item: found[key] for item, key in keys.items() if key in found}

    def bill_title(self, item: AgendaItem) -> str:
        if self.has_former_wording:
            return former_wording.bill_title(item)
        return self.bills[item.pk].title if item.pk in self.bills else BLANK * 2

    @property
    def fiscal_topics(self) -> set[str]:
        """Which of budget, adjustment and final accounts the session is asked to approve."""
        topics = {item.topic for item in self.agenda if item.topic in FISCAL_TOPICS}
        if self.has_former_wording:
            return (topics - {Topic.BUDGET}) | former_wording.fiscal_topics(self.agenda)
        return topics

    @property
    def reviews_only_accounts(self) -> bool:
        return self.fiscal_topics == {Topic.ACCOUNTS} and not self.has_former_wording

    def paper_name(self, item: AgendaItem) -> str:
        """Return the name of the paper for an agenda item's topic, such as 决算审查报告."""
        if item.topic == Topic.BUDGET_REVIEW and self.reviews_only_accounts:
            return "决算审查报告"
        return item.get_topic_display()

    @property
    def oath_leader(self) -> str:
        """The name of whoever was chosen to lead the oath of office, or else takes it first."""
        sworn = (row.name for result in self.results for row in sworn_of(result))
        return self.sitting.oath_leader or next(sworn, "")

    @property
    def swears_alone(self) -> bool:
        """Whether one person takes the oath, and nobody else was named to lead it."""
        names = [row.name for result in self.results for row in sworn_of(result)]
        awaited = sum(r.item.places or 1 for r in self.results if r.item.post and not r.votes)
        is_led = bool(names) and self.oath_leader not in names
        return len(names) + awaited == 1 and not is_led and not self.has_former_wording

    def describe_sworn(self) -> str:
        """Return the posts and names of those who take the oath of office; "" if nobody does."""
        return "，".join(
            result.item.post + "、".join(map(str, sworn))
            for result in self.results
            if (sworn := sworn_of(result))
        )

    def full_post(self, post: str) -> str:
        """Return a post's title with the name of its congress or government before it."""
        town = self.town
        bare = post.removeprefix(town).removeprefix(f"{town[-1]}人大").removeprefix("人大")
        if bare in {"主席", "副主席"}:
            return f"{town}人民代表大会{bare}"
        if post.startswith(town):
            return post
        is_bare = post.removeprefix("副") in {"镇长", "乡长"}
        return town + (f"人民政府{post}" if is_bare else post.removeprefix(town[-1]))

    def host_of(self, sitting: SessionSitting | None) -> str:
        if sitting is None:
            return self.host
        return sitting.host or ("各组召集人" if sitting.kind == SittingKind.GROUPS else self.host)

    def is_host(self, sitting: SessionSitting | None, who: str) -> bool:
        """Whether `who`, with or without a post before the name, chairs the sitting."""
        host = self.host_of(sitting)
        return bool(host and who) and (who.endswith(host) or host.endswith(who))

    @property
    def is_held(self) -> bool:
        """Whether the meeting was declared open in the program, or has signed minutes."""
        return bool(self.sitting.opened_at or self.sitting.signed_on)

    @property
    def unexplained(self) -> list[str]:
        """The names of the members who are not marked as present, on leave or absent."""
        return [self.names[pk] for pk in sorted(self.members - {row.who for row in self.roll})]

    @property
    def parts(self) -> list[tuple[SessionSitting | None, list[VoteResult]]]:
        """Each sitting with its agenda items' results; items without a sitting come last."""
        parts = [
            (sitting, [result for result in self.results if result.item.sitting == sitting])
            for sitting in (*self.timetable.sittings, None)
        ]
        return parts if parts[-1][1] or len(parts) == 1 else parts[:-1]

    def marked(self, *presences: str) -> list[str]:
        return [self.names[row.who] for row in self.roll if row.presence in presences]

    def present_at(self, sitting: SessionSitting | None) -> int:
        if sitting is None:
            return len(self.marked(Presence.PRESENT))
        return len(self.timetable.rolls[sitting.pk] & self.members)

    def title(self, subject: str) -> str:
        """Return a document title of the meeting's name and `subject`, on two lines."""
        congress, mark, meeting = self.name.partition("人民代表大会")
        return f"{congress}{mark}\n{meeting}{subject}"

    def text(self, key: str, values: Mapping[str, object] | None = None) -> str:
        """Return the office's or else the default text template `key`, with values filled in."""
        common = {"会议": self.name, "乡镇": self.town}
        return fill(self.texts.get(key, DEFAULTS[key]), {**common, **(values or {})})


def term_name(township: int, day: date) -> str:
    """Return the name of the town's congress term on that day; "" if its dates do not tell."""
    terms = Term.objects.filter(township=township, level=Level.TOWNSHIP, number__range=(1, 99))
    possible = list(terms.exclude(began_on__gt=day).exclude(ended_on__lte=day))
    if len(possible) > 1:
        possible = [term for term in possible if term.began_on]
    return f"第{in_chinese(possible[0].number)}届" if possible else ""


def is_bill_vote(item: AgendaItem) -> bool:
    """Whether the vote is on a bill itself, rather than on a resolution about it."""
    return item.book == "bills" and not item.decision


def load_meeting_facts(event: Event, known: TownLookups | None = None) -> MeetingFacts:
    members = members_of(event)
    known = known or TownLookups(event.township, event.held_on.year if event.held_on else 0)
    rows = Attendance.objects.counted().filter(event=event, person__in=members)
    return MeetingFacts(
        event=event,
        sitting=sitting_of(event),
        timetable=Timetable(event),
        results=results_of(event),
        host=getattr(event_register_rows(event).get(main_register_slug(event)), "host", ""),
        members=members,
        roll=list(rows.prefetch_related("outings").order_by("person")),
        names={person.pk: known.called(person) for person in known.persons},
        texts=own_texts(event.township_id),
    )
