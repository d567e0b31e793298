"""Find a statement that more deputies came to one event than the town has."""

from collections.abc import Iterator, Sequence

from daibiao.core.people.models import Mandate
from daibiao.core.registers.rules import describe_excess
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.check_results import ProblemCause, ProblemLevel, SentenceProblem
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.text.prose.quantities.amounts import Bound

_ATTENDING = lazy_re("(?:[镇乡]级?)?(?:人大)?代表(?:参加|出席|到会|参训|参会)")
# A sum counts a deputy once for each event, and other congresses have deputies of their own.
_NOT_ONE_OWN_EVENT = lazy_re(
    r"累计|先后|共计|全年|年来|分[批期]|多次|[\d两二三四五六七八九十][场期批]|(?<![第届\d十])(?:\d+|[两二三四五六七八九十]+)次"
    r"|[全省市][省市县区]|[省市县区](?:人大|级|、)|[各两三四五]级|[来到]我[镇乡]|[上往历]届|[上去前往]年"
)


def head_count_problems(
    text: str, mentions: Sequence[ValueMention], scope: ReportScope
) -> Iterator[SentenceProblem]:
    """Yield an error where more deputies attend an event (30名代表参加) than held a seat."""
    for mention in mentions:
        amount = mention.amount
        if not amount or amount.family != "名" or not _ATTENDING.match(text, mention.end):
            continue
        is_plain = amount.bound in {Bound.EXACT, Bound.AT_LEAST, Bound.ABOVE}
        if scope.town is None or not is_plain or _NOT_ONE_OWN_EVENT.search(text):
            continue
        if message := describe_excess(int(amount.value), _count_seated(scope)):
            yield SentenceProblem(
                ProblemLevel.ERROR, ProblemCause.NUMBER, message, mention.start, mention.end
            )


def _count_seated(scope: ReportScope) -> int:
    seats = Mandate.objects.counted().filter(person__township=scope.town)
    seats = seats.exclude(started_on__gt=scope.period.last).exclude(ended_on__lt=scope.period.first)
    return seats.values("person").distinct().count()
