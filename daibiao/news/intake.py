"""Record many waiting news items at once, each as far as its text or an answer leaves no doubt."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace

from django.core.exceptions import ValidationError
from django.utils import timezone

from daibiao.core.audit.acts import undoable
from daibiao.core.registers.author import Author
from daibiao.lib.date_text import format_month_day
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.news.actions import ConfirmedEvent, likely_home, record_event
from daibiao.news.days import Filing
from daibiao.news.event_types import DISPUTE
from daibiao.news.headlines import propose_from_headline
from daibiao.news.models import NewsItem
from daibiao.news.news_items import hold_back, mark_recorded, photos_of
from daibiao.news.own_news import OwnNews
from daibiao.news.own_work import tells_of_own_work
from daibiao.news.proposal import Proposal, propose
from daibiao.news.queries import RecordedEvent
from daibiao.news.results import find_result
from daibiao.office.entries.actions import InvalidForm
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.twins import tell_apart
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.records.activities.event_types import EVENT_TYPES, OTHER, REPORT

SEPARATE = "是两次"
OWN_WORK = "是本单位的，登记"
INCOMPLETE = "登记表里有要补填或者确认的。"


@dataclass(kw_only=True)
class ItemOutcome:
    """What becomes of one item: it `joins` a record, is new of a `kind`, or waits with a `doubt`.

    `choices` are the replies that settle the doubt. `result` is the sentence on offer for reports,
    and `act` the token under which the writes were logged.
    """

    item: int
    name: str
    label: str
    joins: str = ""
    kind: str = ""
    doubt: str = ""
    choices: list[str] = field(default_factory=list)
    result: str = ""
    act: str = ""


class ItemIntake:
    """One item as it reads against the present records, given the user's `replies` about it."""

    def __init__(self, item: NewsItem, known: TownLookups, replies: Collection[str] = ()) -> None:
        self._item, self._known, self._today = item, known, timezone.localdate()
        self._replies = replies
        self._proposal = proposal = propose(
            item.text, known, self._today, Filing(known.year, item.name)
        )
        self._twins = {f"合为一条：{_describe(one)}": one for one in proposal.alike}
        self._kinds = _offered_kinds(proposal)
        self._same = proposal.same or self._chosen(self._twins)
        kind = self._chosen(self._kinds)
        self._described = proposal.description.of_type(kind) if kind else proposal.description
        self._words = {}
        if not self._same:
            self._words = propose_from_headline(proposal.source.headline, self._described)
            self._described = replace(
                self._described, type=self._words.get("type", self._described.type)
            )
        self.outcome = self._foresee()

    def _chosen[T](self, options: Mapping[str, T]) -> T | None:
        return next((options[reply] for reply in self._replies if reply in options), None)

    def _foresee(self) -> ItemOutcome:
        proposal, item, kind = self._proposal, self._item, self._described.type
        day = format_month_day(proposal.found.day) if proposal.found.day else ""
        outcome = ItemOutcome(
            item=item.pk, name=item.name, label=f"{day} {self._described.subject}".strip()
        )
        outcome.doubt, outcome.choices = self._find_doubt()
        if outcome.doubt:
            return outcome
        if self._same:
            outcome.joins = _describe(self._same)
        else:
            outcome.kind = "事例" if kind == DISPUTE else EVENT_TYPES[kind].name
        facts = ReportFacts(ReportScope(self._known.township, Period.year(self._known.year)))
        outcome.result = find_result(proposal, facts)
        return outcome

    def _find_doubt(self) -> tuple[str, list[str]]:
        """Return why the item must wait and the replies that would settle it, or ("", [])."""
        proposal, day = self._proposal, self._proposal.found.day
        if not proposal.is_news:
            return "不像是信息稿。", []
        if day is None or proposal.found.doubt:
            return proposal.found.doubt or "没有写明是哪一天。", []
        obstacles = {
            f"文中写的是{proposal.other_town}人大。": proposal.other_town,
            f"{proposal.excess}。": proposal.excess,
            f"文中写的是{day.year}年。": day.year != self._known.year,
            "文中的日期还没有到。": proposal.is_planned,
            "要选是哪几位代表述职。": self._described.type == REPORT and not self._same,
        }
        if obstacle := next(filter(obstacles.get, obstacles), ""):
            return obstacle, []
        if self._same:
            return "", []
        if self._twins and SEPARATE not in self._replies:
            return "和已有的记录是同一次活动吗？", [*self._twins, SEPARATE]
        if not self._described.type:
            return "标题没有写明是哪一类活动。", [*self._kinds]
        is_vouched_for = not {OWN_WORK, *self._kinds}.isdisjoint(self._replies)
        if not (
            is_vouched_for
            or tells_of_own_work(proposal.source, proposal.found.sentence, self._known)
        ):
            return "写日期的那一句没有说是本单位或者代表办的。", [OWN_WORK]
        return "", []

    def record(self, by: Author, *, with_photos: bool = True) -> None:
        """Write the item, or hold it back as material for writing; update `outcome`.

        Raises NotAllowed.
        """
        outcome = self.outcome
        if not outcome.doubt:
            try:
                with undoable() as act:
                    entry = record_event(
                        self._as_event(with_photos=with_photos), self._known, self._today, by
                    )
            except InvalidForm, Refused, ValidationError:
                self.hold(INCOMPLETE)
            else:
                outcome.act = act
                if SEPARATE in self._replies and entry.shared and not self._same:
                    for twin in self._twins.values():
                        tell_apart(one=twin.event, other=entry.shared, by=by)
                mark_recorded(
                    item=self._item, event=entry.shared or entry.row, has_more=False, by=by
                )
                return
        hold_back(item=self._item, why=outcome.doubt, by=by)

    def hold(self, doubt: str) -> None:
        """Let the item wait, whatever it was found to be."""
        self.outcome.doubt = doubt
        self.outcome.joins = self.outcome.kind = self.outcome.result = ""

    def _as_event(self, *, with_photos: bool) -> ConfirmedEvent:
        """Return the event without what takes a person's look: its people, and binding its text."""
        proposal = replace(self._proposal, description=self._described)
        is_confirmed = self.outcome.result in self._replies
        result = self.outcome.result if is_confirmed else self._words.get("result", "")
        return ConfirmedEvent(
            description=self._described,
            day=proposal.found.day,
            home=likely_home(self._described.place, self._known),
            category=proposal.category,
            same=self._same,
            is_roll=False,
            reporters=(),
            news=self._item.text,
            own_news=OwnNews(topic=self._words.get("topic", ""), result=result, is_counted=True),
            photos=photos_of(self._item).stored if with_photos else (),
            organiser=proposal.organiser,
        )


def _describe(recorded: RecordedEvent) -> str:
    return f"{recorded.day} {recorded.event.title}"


def _offered_kinds(proposal: Proposal) -> dict[str, str]:
    """Return the keys of the kinds that the text mentions and of 其他, by their replies."""
    keys = [finding.value for finding in proposal.findings if finding.field == "type"]
    return {f"记为{EVENT_TYPES[key].name}": key for key in (*keys, OTHER) if key != REPORT}
