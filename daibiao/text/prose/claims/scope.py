"""The context of a number: its owner, its time, and whether it is done or planned.

A sentence inherits these from the previous sentence, its paragraph and its heading. New information
replaces them, and an inherited value that would be a guess is marked as unclear.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from daibiao.text.prose.claims.subjects import Subject
from daibiao.text.prose.lexicon.vocabulary import Role, Word


class Time(StrEnum):
    """`PART` is a part of the report's year whose months are known."""

    YEAR = "全年"
    PART = "一年里的一段"
    PAST = "往年"
    YEARS = "几年合计"
    ONE_YEAR = "几年里的一年"
    EVENT = "某一天或某次活动"
    UNCLEAR = "一年里的一段，没说清哪几个月"
    OUTSET = "年初"


class Mood(StrEnum):
    DONE = "已做"
    PLAN = "打算"
    AIM = "目标"
    RULE = "要求"


class Against(StrEnum):
    """The basis of a number that is not a plain count."""

    NOTHING = ""
    EACH = "每一个的数"
    AVERAGE = "平均数"
    CHANGE = "比较的数"
    LEAST = "至少或至多的数"
    SHARE = "一部分"
    REST = "余下的一部分"


# The `months` of 今年 in a paper on a term, and the meaning of its words there.
THIS_YEAR = "this_year"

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
_SENTENCE_MOODS = frozenset({Mood.AIM, Mood.RULE})
_RELATIVE_TIMES = frozenset({"then", "quarter", "really", "now", "sameyear"})
_QUARTER_SPAN = 2  # from its first month to its last
_NEARLY_WHOLE_YEAR = frozenset({"1-10", "1-11"})  # 截至11月底 is the day of the report
_SEASONS = frozenset({"harvest", "season"})
_PERSISTENT_BASES = frozenset({Against.EACH})
_MONTHS = re.compile(r"\d{1,2}(?:-\d{1,2})?")
_YEAR = re.compile(r"(20\d\d)(-?)")


@dataclass(frozen=True)
class ClaimScope:
    """The context in force at one point of a text.

    `months` is a part of the year (`1-6`), `owner` the latest names, and `body` another office that
    acts. `is_time_clear` is false if the time comes from an earlier sentence; `is_owner_clear` is
    false if the owner does, and had numbers there. `subject` is a heading's particular subject.
    """

    time: Time = Time.YEAR
    months: str = ""
    mood: Mood = Mood.DONE
    against: Against = Against.NOTHING
    owner: tuple[str, ...] = ()
    body: str = ""
    is_time_clear: bool = True
    is_owner_clear: bool = True
    subject: Subject | None = None

    def after(self, word: Word, year: int | None) -> ClaimScope:
        """Return the scope after one word; `year` is the reported year, if known."""
        if word.role is Role.WHEN:
            return self._with_time(word.meaning, year)
        if word.role is Role.MOOD:
            # an aim ends with its sentence, and the plan that it is part of goes on
            return self if self.mood is Mood.PLAN else replace(self, mood=_MOODS[word.meaning])
        if word.role is Role.AGAINST and word.meaning in _AGAINST:
            return replace(self, against=_AGAINST[word.meaning])
        if word.role is Role.TOWN:
            nothing = Against.NOTHING
            return replace(self, owner=(), against=nothing, is_owner_clear=True)
        return self

    def _with_time(self, meaning: str, year: int | None) -> ClaimScope:
        if _MONTHS.fullmatch(meaning):
            return self._in_months(meaning)
        if meaning == THIS_YEAR:
            return replace(self._with_time("year", year), time=Time.PART, months=THIS_YEAR)
        if meaning in _TIMES:
            is_known = meaning in _SEASONS and self._has_explicit_month
            return (
                self
                if is_known
                else replace(self, time=_TIMES[meaning], months="", is_time_clear=True)
            )
        if meaning == "sofar":
            return replace(self._with_time("year", year), mood=Mood.DONE)
        if meaning in _RELATIVE_TIMES:
            return self._with_relative_time(meaning)
        if match := _YEAR.fullmatch(meaning):
            return self._in_year(int(match[1]), year, is_since=bool(match[2]))
        against = Against.NOTHING if self.against in _PERSISTENT_BASES else self.against
        mood = Mood.DONE if self.mood is Mood.RULE else self.mood
        return replace(
            self, time=Time.YEAR, months="", mood=mood, against=against, is_time_clear=True
        )

    @property
    def _has_explicit_month(self) -> bool:
        """Whether this sentence, or the heading, says in which month."""
        return self.time is Time.PART and self.months.isdigit() and self.is_time_clear

    def _with_relative_time(self, meaning: str) -> ClaimScope:
        if meaning == "then":
            is_known = self.time is Time.PART and self.months.isdigit()
            return (
                self if is_known else replace(self, time=Time.EVENT, months="", is_time_clear=True)
            )
        if meaning == "sameyear":  # 截至三季度末，当年代表建议…
            return self if self.time is Time.PART else self._with_time("year", None)
        if meaning == "quarter":
            first, last = _month_range(self.months) if _MONTHS.fullmatch(self.months) else (0, 0)
            is_known = last - first == _QUARTER_SPAN
            return (
                self
                if is_known
                else replace(self, time=Time.UNCLEAR, months="", is_time_clear=True)
            )
        if meaning == "really":
            time = Time.YEAR if self.time is Time.OUTSET else self.time
            return replace(self, time=time, mood=Mood.DONE)
        is_before = self.time in {Time.PAST, Time.YEARS}
        return replace(self, time=Time.YEAR, months="") if is_before else self

    def _in_months(self, months: str) -> ClaimScope:
        """Return the scope narrowed to these months; 去年上半年 is no part of this year."""
        if self.time is Time.PAST:
            return replace(self, is_time_clear=True)
        return replace(self, time=Time.PART, months=months, is_time_clear=True)

    def _in_year(self, named_year: int, year: int | None, *, is_since: bool) -> ClaimScope:
        """Return the scope of a year that is named; one after the report's is its outlook."""
        if named_year == year or (year is None and not is_since):
            return self._with_time("year", year)
        if year is not None and named_year > year:
            return replace(self, mood=Mood.PLAN)
        return replace(
            self, time=Time.YEARS if is_since else Time.PAST, months="", is_time_clear=True
        )

    def next_clause(self) -> ClaimScope:
        """Return the next clause's scope; of the bases, only "each" carries over."""
        persists = self.against in _PERSISTENT_BASES or self.against is Against.NOTHING
        return self if persists else replace(self, against=Against.NOTHING)

    def next_sentence(self, above: ClaimScope, *, keeps_owner: bool, is_clear: bool) -> ClaimScope:
        """Return the next sentence's scope; `above` is the heading's.

        A plan lasts to the end of its paragraph. A look back under a plan heading (比今年实际的多)
        ends with its sentence.
        """
        is_over = self.mood in _SENTENCE_MOODS or above.mood is Mood.PLAN
        return replace(
            self,
            against=Against.NOTHING,
            mood=above.mood if is_over else self.mood,
            owner=self.owner if keeps_owner else above.owner,
            body=above.body,
            is_owner_clear=is_clear or not keeps_owner or self.owner == above.owner,
            is_time_clear=(self.time, self.months) == (above.time, above.months)
            or self.months in _NEARLY_WHOLE_YEAR,
        )


def apply_words(scope: ClaimScope, words: Sequence[Word], year: int | None) -> ClaimScope:
    """Return the scope after the words, joining 一季度和二季度 into one period.

    A time does not end "each": 每名代表全年走访12户次.
    """
    months, is_each = "", False
    for word in words:
        scope = scope.after(word, year)
        is_each = is_each or (word.role is Role.AGAINST and scope.against is Against.EACH)
        if is_each and word.role is Role.WHEN:
            scope = replace(scope, against=Against.EACH)
        if word.role is Role.WHEN and _MONTHS.fullmatch(word.meaning):
            scope = _join_periods(scope, months) if months and scope.time is Time.PART else scope
            months = scope.months
        elif word.role not in {Role.IDLE, Role.LIST}:
            months = ""
    return scope


def _join_periods(scope: ClaimScope, before: str) -> ClaimScope:
    """Combine two periods: 上半年6月 is June, and periods with a gap are unclear."""
    (first, last), (start, end) = (_month_range(months) for months in (before, scope.months))
    if first <= start and end <= last:
        return scope
    if start == last + 1:
        return replace(scope, months=f"{first}-{end}")
    return replace(scope, time=Time.UNCLEAR, months="")


def _month_range(months: str) -> tuple[int, int]:
    first, _, last = months.partition("-")
    return int(first), int(last or first)


def apply_partner_body(scope: ClaimScope, words: Sequence[Word]) -> ClaimScope:
    """Add the body that the work was done with: 配合县人大开展视察2次、调研1次."""
    bodies = [word.meaning for word in words if word.role is Role.BODY]
    return replace(scope, body=bodies[0]) if bodies and not scope.body else scope
