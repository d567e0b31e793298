"""What a report has said so far: whose numbers it gives, of which time, and whether they were done.

A sentence leaves out what the one before it, its paragraph or its heading has said. What is said
anew takes its place; what the next sentence would have to guess is marked as unclear.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from daibiao.prose.claims.subjects import Subject
from daibiao.prose.lexicon.vocabulary import Role, Word


class Time(StrEnum):
    """`PART` is a part of the report's year whose months are known."""

    YEAR = "全年"
    PART = "一年里的一段"
    PAST = "往年"
    YEARS = "几年合计"
    EVENT = "某一天或某次活动"
    UNCLEAR = "一年里的一段，没说清哪几个月"
    OUTSET = "年初"


class Mood(StrEnum):
    DONE = "已做"
    PLAN = "打算"
    AIM = "目标"
    RULE = "要求"


class Against(StrEnum):
    """What the number is measured by, where it is no count of its own."""

    NOTHING = ""
    EACH = "每一个的数"
    AVERAGE = "平均数"
    CHANGE = "比较的数"
    LEAST = "至少或至多的数"
    SHARE = "一部分"
    REST = "余下的一部分"


_TIMES = {
    "past": Time.PAST,
    "years": Time.YEARS,
    "event": Time.EVENT,
    "unclear": Time.UNCLEAR,
    "outset": Time.OUTSET,
    "harvest": Time.EVENT,
    "season": Time.UNCLEAR,
}
_AGAINST = {
    "each": Against.EACH,
    "average": Against.AVERAGE,
    "change": Against.CHANGE,
    "least": Against.LEAST,
    "share": Against.SHARE,
    "rest": Against.REST,
    "sum": Against.NOTHING,
}
_MOODS = {"plan": Mood.PLAN, "aim": Mood.AIM, "rule": Mood.RULE}
_OF_ONE_SENTENCE = frozenset({Mood.AIM, Mood.RULE})
_BY_THE_ONE_BEFORE = frozenset({"then", "quarter", "really", "now", "sameyear"})
_QUARTER = 2  # from its first month to its last
_NEARLY_ALL = frozenset({"1-10", "1-11"})  # 截至11月底 is the day of the report
_SEASONS = frozenset({"harvest", "season"})
_LASTS = frozenset({Against.EACH})
_MONTHS = re.compile(r"\d{1,2}(?:-\d{1,2})?")
_YEAR = re.compile(r"(20\d\d)(-?)")


@dataclass(frozen=True)
class ClaimScope:
    """`months` says which part of the year (`1-6`); `owner` are the names last spoken of, `body`
    another office that acts. `is_said` is false where the time was said in an earlier sentence,
    `is_owner_clear` where the owner was, and gave its own numbers there; `subject` is what a
    heading is about, where that is something particular.
    """

    time: Time = Time.YEAR
    months: str = ""
    mood: Mood = Mood.DONE
    against: Against = Against.NOTHING
    owner: tuple[str, ...] = ()
    body: str = ""
    is_said: bool = True
    is_owner_clear: bool = True
    subject: Subject | None = None

    def after(self, word: Word, year: int | None) -> ClaimScope:
        """`year` is the year that the text speaks of, where that is known."""
        if word.role is Role.WHEN:
            return self._timed(word.means, year)
        if word.role is Role.MOOD:
            # an aim ends with its sentence, and the plan that it is part of goes on
            return self if self.mood is Mood.PLAN else replace(self, mood=_MOODS[word.means])
        if word.role is Role.AGAINST and word.means in _AGAINST:
            return replace(self, against=_AGAINST[word.means])
        if word.role is Role.TOWN:
            nothing = Against.NOTHING
            return replace(self, owner=(), against=nothing, is_owner_clear=True)
        return self

    def _timed(self, means: str, year: int | None) -> ClaimScope:
        if _MONTHS.fullmatch(means):
            return self._in_months(means)
        if means in _TIMES:
            is_known = means in _SEASONS and self._is_of_a_month
            return self if is_known else replace(self, time=_TIMES[means], months="", is_said=True)
        if means == "sofar":
            return replace(self._timed("year", year), mood=Mood.DONE)
        if means in _BY_THE_ONE_BEFORE:
            return self._by_the_time_before(means)
        if match := _YEAR.fullmatch(means):
            return self._in_year(int(match[1]), year, is_since=bool(match[2]))
        against = Against.NOTHING if self.against in _LASTS else self.against
        mood = Mood.DONE if self.mood is Mood.RULE else self.mood
        return replace(self, time=Time.YEAR, months="", mood=mood, against=against, is_said=True)

    @property
    def _is_of_a_month(self) -> bool:
        """Whether this sentence, or the heading, says in which month."""
        return self.time is Time.PART and self.months.isdigit() and self.is_said

    def _by_the_time_before(self, means: str) -> ClaimScope:
        if means == "then":
            is_known = self.time is Time.PART and self.months.isdigit()
            return self if is_known else replace(self, time=Time.EVENT, months="", is_said=True)
        if means == "sameyear":  # 截至三季度末，当年代表建议…
            return self if self.time is Time.PART else self._timed("year", None)
        if means == "quarter":
            first, last = _ends(self.months) if self.time is Time.PART else (0, 0)
            is_known = last - first == _QUARTER
            return self if is_known else replace(self, time=Time.UNCLEAR, months="", is_said=True)
        if means == "really":
            time = Time.YEAR if self.time is Time.OUTSET else self.time
            return replace(self, time=time, mood=Mood.DONE)
        is_before = self.time in {Time.PAST, Time.YEARS}
        return replace(self, time=Time.YEAR, months="") if is_before else self

    def _in_months(self, months: str) -> ClaimScope:
        """The scope narrowed to these months; 去年上半年 is no part of this year."""
        if self.time is Time.PAST:
            return replace(self, is_said=True)
        return replace(self, time=Time.PART, months=months, is_said=True)

    def _in_year(self, year_said: int, year: int | None, *, is_since: bool) -> ClaimScope:
        """The scope of a year that is named; one after the report's is its outlook."""
        if year_said == year or (year is None and not is_since):
            return self._timed("year", year)
        if year is not None and year_said > year:
            return replace(self, mood=Mood.PLAN)
        return replace(self, time=Time.YEARS if is_since else Time.PAST, months="", is_said=True)

    def next_clause(self) -> ClaimScope:
        """An average or a difference is said at its own number."""
        is_kept = self.against in _LASTS or self.against is Against.NOTHING
        return self if is_kept else replace(self, against=Against.NOTHING)

    def next_sentence(self, above: ClaimScope, *, keeps_owner: bool, is_clear: bool) -> ClaimScope:
        """`above` is what the heading says. A plan lasts to the end of its paragraph, and a look
        back under its heading (比今年实际的多) to the end of the sentence.
        """
        is_over = self.mood in _OF_ONE_SENTENCE or above.mood is Mood.PLAN
        return replace(
            self,
            against=Against.NOTHING,
            mood=above.mood if is_over else self.mood,
            owner=self.owner if keeps_owner else above.owner,
            body=above.body,
            is_owner_clear=is_clear or not keeps_owner or self.owner == above.owner,
            is_said=(self.time, self.months) == (above.time, above.months)
            or self.months in _NEARLY_ALL,
        )


def heard(scope: ClaimScope, words: Sequence[Word], year: int | None) -> ClaimScope:
    """The scope behind these words; 一季度和二季度 are one stretch of the year.

    每名代表全年走访12户次 is still the number of each.
    """
    months, is_each = "", False
    for word in words:
        scope = scope.after(word, year)
        is_each = is_each or (word.role is Role.AGAINST and scope.against is Against.EACH)
        if is_each and word.role is Role.WHEN:
            scope = replace(scope, against=Against.EACH)
        if word.role is Role.WHEN and _MONTHS.fullmatch(word.means):
            scope = _joined(scope, months) if months and scope.time is Time.PART else scope
            months = scope.months
        elif word.role not in {Role.IDLE, Role.LIST}:
            months = ""
    return scope


def _joined(scope: ClaimScope, before: str) -> ClaimScope:
    """The scope of both stretches: 上半年6月 is June; with a gap between them it is unclear."""
    (first, last), (start, end) = (_ends(months) for months in (before, scope.months))
    if first <= start and end <= last:
        return scope
    if start == last + 1:
        return replace(scope, months=f"{first}-{end}")
    return replace(scope, time=Time.UNCLEAR, months="")


def _ends(months: str) -> tuple[int, int]:
    first, _, last = months.partition("-")
    return int(first), int(last or first)


def with_whom(scope: ClaimScope, words: Sequence[Word]) -> ClaimScope:
    """The scope of the body with whom it was done: 配合县人大开展视察2次、调研1次."""
    bodies = [word.means for word in words if word.role is Role.BODY]
    return replace(scope, body=bodies[0]) if bodies and not scope.body else scope
