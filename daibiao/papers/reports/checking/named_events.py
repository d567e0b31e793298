"""Follow which event a paragraph speaks of: that of the day or the session that it named last."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.papers.reports.check_results import CheckedValue, Fact
from daibiao.papers.reports.checking.fact_index import FactIndex
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.reader.binding import register_of

AS_OF = ("截至", "截止", "截止到", "截至到", "到")
_ENDS_EVENT = lazy_re(
    "全年|一年[以下]?来|过去的?一年|这一年|今年|本年度|年内|任期内|累计|先后|截[至止]|目前|现[有共]"
    f"|闭会期间|此外|[{ONE_TO_TEN}]是"
)
_REFERS_TO_EVENT = lazy_re(
    "当[天日场]|会上|与会|会议期间|[这此本该]一?[次场期]|(?:视察|调研|检查|活动|培训|会议)(?:中|期间)"
)
_BOUNDS_A_PERIOD = lazy_re("(?:会议|[底末])?(?:[以之]?[前后来]|起|开始|至)")
# The register of each kind of event, with those of the figures that add such events up.
_SUMMED_IN = {
    "sessions": ("sessions", "suggestions"),
    "presidium-meetings": ("presidium",),
    "inspections": ("inspections", "suggestions"),
    "receptions": (),
    "trainings": ("training",),
    "activities": (),
    "special-reports": ("special_reports",),
    "deputy-reports": ("deputy_reports",),
}
# Any event has deputies, and may hear opinions.
_OF_ANY_EVENT = ("deputies", "activities", "attendance", "reception", "opinions")
_DECIDED_IN_SESSION = ("livelihood.chosen", "livelihood.candidates", "livelihood.budget")


@dataclass(frozen=True)
class NamedEvent:
    """The event that a text last named by a day or a session, with its `records`, if any.

    `since` is the offset after its naming. `is_earlier` means that an earlier sentence named it.
    """

    records: tuple[Fact, ...]
    since: int
    is_earlier: bool = False

    def carried_past(self, text: str) -> NamedEvent | None:
        """Return the event as context for the next sentence; None if `text` leaves it (全年)."""
        if _ENDS_EVENT.search(text, self.since):
            return None
        return replace(self, since=0, is_earlier=True)

    def owns(self, amount: ValueMention, text: str, meant: Fact | None) -> bool:
        """Whether an amount belongs to this event; `meant` is the evidence its words suggest.

        Not if the text has moved on to another matter, or to a total that no such event adds to.
        """
        if _ENDS_EVENT.search(text, self.since, amount.start):
            return False
        registers = _registers(self.records)
        if meant and "sessions" in registers and meant.key in _DECIDED_IN_SESSION:
            return False
        if meant is None or is_event(meant) or refers_to_event(text, amount):
            return True
        if meant.total is None:
            return False
        summed = {
            *_OF_ANY_EVENT,
            *(register for slug in registers for register in _SUMMED_IN.get(slug, ())),
        }
        return not self.is_earlier or register_of(meant.key) in summed


def event_after(
    mention: ValueMention,
    value: CheckedValue,
    read: ReadText,
    before: NamedEvent | None,
    index: FactIndex,
) -> NamedEvent | None:
    """Return the event that the text is about after `mention`, whose verdict is `value`; or None.

    A day names an event even if no record has it. A month or a session's number does so only where
    its record was found.
    """
    is_session = mention.family == "session"
    if not (is_session or mention.time):
        return before
    text, found = read.text, tuple(fact for fact in value.facts if is_event(fact))
    is_bound = _BOUNDS_A_PERIOD.match(text, mention.end) or text.endswith(AS_OF, 0, mention.start)
    if is_bound or len(read.list_of(mention)) > 1:
        return None
    if not mention.words.endswith(("日", "号")):
        is_of_one = is_session or (mention.time is not None and mention.time.is_within_month)
        if found and is_of_one:
            return NamedEvent(found, mention.end)
        return before if is_session else None
    # The deputies who report at one meeting have a record each, and the day names them all.
    of_day = filter(is_event, index.facts_on(mention))
    alike = (fact for fact in of_day if not found or _registers([fact]) <= _registers(found))
    records = tuple(dict.fromkeys((*found, *alike)))
    is_step_of_matter = value.facts and not records  # the day on which a project was finished
    return None if is_step_of_matter else NamedEvent(records, mention.end)


def refers_to_event(text: str, amount: ValueMention) -> bool:
    """Whether words such as "that day" (当天, 与会) tie the amount to an event named before."""
    return _REFERS_TO_EVENT.search(text, 0, amount.start) is not None


def _registers(records: Iterable[Fact]) -> set[str]:
    return {fact.address[0] for fact in records if fact.address}


def is_event(fact: Fact) -> bool:
    return fact.address is not None and fact.address[0] in _SUMMED_IN
