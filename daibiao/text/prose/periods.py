"""Read the period that a short text names: a question, the title of a form, a due time.

`lexicon/times.py` finds the phrases and `lib/dates.py` reads their days. A phrase that is
understood only in part is marked unclear, so that the caller asks instead of counting.
"""

import re
from dataclasses import dataclass, replace
from datetime import date
from functools import cache

from daibiao.lib.dates import MONTHS, PartialDate, read_text
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.text.prose.lexicon.times import find_times, year_of
from daibiao.text.prose.words import families

MONTHS_IN_QUARTER = 3
_YEARS_BACK = {
    **dict.fromkeys(("今年", "今年以来", "本年", "本年度", "现在", "目前", "截至目前"), 0),
    **dict.fromkeys(("去年", "上年", "上年度"), 1),
    "前年": 2,
}
# How many months the stretch has, and how many such stretches it lies before today's.
_NEAR_TODAY = {
    **dict.fromkeys(("本月", "这个月"), (1, 0)),
    **dict.fromkeys(("上月", "上个月"), (1, 1)),
    **dict.fromkeys(("本季度", "这个季度"), (MONTHS_IN_QUARTER, 0)),
    **dict.fromkeys(("上季度", "上个季度"), (MONTHS_IN_QUARTER, 1)),
}
_WHOLE_YEAR = "全年"
_OPEN_ENDS = ("以来", "今", "现在", "目前")
# The meanings in `words/roles/times.txt` that name days which no calendar gives.
_VAGUE_MEANINGS = frozenset({"years", "event", "harvest", "season", "unclear"})
_OTHER_TIMES = ("今天", "昨天", "本周", "这周", "上周", "明年", "同期")
_NOT_VAGUE = frozenset({"换届", "年终", "本次", "此次", "这次", "会中", "会前", "会上的"})
_YEAR = lazy_re("(?:20[0-9]{2}|二[〇○零][〇一二三四五六七八九]{2})年度?")
_YEAR_WITHOUT_WORD = lazy_re(
    "^20[0-9]{2}(?![-–—~～至到./0-9年])|(?<![0-9])20[0-9]{2}(?= ?(?:[上下]半年|[第前]?.季度))"
)
_HALF_WIDTH = str.maketrans("０１２３４５６７８９－―", "0123456789--")
_MONTHS_CODE = lazy_re("([0-9]{1,2})(?:-([0-9]{1,2}))?")
_UNTIL = lazy_re("^(?:截[至止]到?|到|至)|为?止$")
_HAS_DAY = lazy_re("[日号旬]")
_UNTIL_NOW = lazy_re("[至到](?:今(?!年)|现在|目前)")
# What touches a phrase and changes its meaning: 1、2月, 2025—2026年, 6月以前.
_JOINED_BEFORE = lazy_re("[0-9一二三四五六七八九十]+[-—–~～至到、和及.]+$")
# 三、2026年 and 二、上半年 are numbered headings, but 一、二季度 names two quarters.
_NUMBER_OF_A_HEADING = lazy_re(
    f"[0-9一二三四五六七八九十]{{1,3}}[、.](?={_YEAR.pattern}|[^0-9一二三四五六七八九十])"
)
_JOINED_AFTER = lazy_re("[之以]?[前后](?!往)|[-—–~～至](?!少)")
_LEFT_OVER = lazy_re(
    "半年|[0-9一二三四五六七八九十]+个?(?:月|季度)|20[0-9]{2}[./-][0-9]{1,2}[-./0-9]*"
)


@dataclass(frozen=True)
class NamedPeriod:
    """What a text says about its time.

    `words` say it, and `rest` is the text without them. `year` is one that is written, and
    `years_back` is 0 for 今年 and 1 for 去年. `ends` are the first and last month or day, where a
    part of the year is named. Nothing may be counted for a phrase that `is_unclear`.
    """

    rest: str
    words: str = ""
    year: int | None = None
    years_back: int | None = None
    ends: tuple[PartialDate, PartialDate] | None = None
    is_unclear: bool = False

    @property
    def names_a_year(self) -> bool:
        return self.year is not None or self.years_back is not None

    @property
    def months(self) -> str:
        """The part of the year as `1-9` or `11`; empty unless it consists of whole months."""
        if self.ends is None or any(end.day or end.part for end in self.ends):
            return ""
        first, last = self.ends
        if first.year != last.year:
            return ""
        return str(first.month) if first.month == last.month else f"{first.month}-{last.month}"

    def year_from(self, this_year: int) -> int:
        """Return the year that is meant when `this_year` is 今年."""
        return self.year or this_year - (self.years_back or 0)

    def part_of(self, year: int) -> Period | None:
        """Return the named days in `year`, or None where no part of a year is named."""
        if self.ends is None:
            return None
        first, last = (end.period(year) for end in self.ends)
        return Period(first.first, last.last)


@dataclass(frozen=True, order=True)
class _Phrase:
    """`code` is that of `find_times`; it is empty for a word that this module knows."""

    start: int
    end: int
    code: str


def read_period(text: str, today: date | None = None) -> NamedPeriod:
    """Return the time that the text names, and the remaining words.

    Without `today`, words such as 上个月 are unclear.
    """
    text = _YEAR_WITHOUT_WORD.sub(r"\g<0>年", text.translate(_HALF_WIDTH))
    phrases = _find_phrases(text)
    rest = _without(text, phrases)
    if left_over := _LEFT_OVER.search(rest):
        words = "".join(text[phrase.start : phrase.end] for phrase in phrases) + left_over[0]
        return NamedPeriod(rest=rest, words=words, is_unclear=True)
    if not phrases:
        return NamedPeriod(rest=text)
    start, end = phrases[0].start, phrases[-1].end
    unread = NamedPeriod(rest=rest, words=text[start:end], is_unclear=True)
    number = _NUMBER_OF_A_HEADING.match(text)
    if before := _JOINED_BEFORE.search(text, number.end() if number else 0, start):
        return replace(unread, words=text[before.start() : end])
    if after := _JOINED_AFTER.match(text, end):
        return replace(unread, words=text[start : after.end()])
    if dated := _read_range(text[start:end], text[:start] + text[end:]):
        return dated
    named = _combine(text, phrases, replace(unread, is_unclear=False), today)
    if named is None or _runs_into_another_year(named, today):
        return unread
    return named


def _runs_into_another_year(named: NamedPeriod, today: date | None) -> bool:
    """去年11月以来 does not end with last year."""
    if not (named.ends and named.words.endswith(_OPEN_ENDS)):
        return False
    return today is not None and named.year_from(today.year) != today.year


@cache
def _time_words() -> re.Pattern[str]:
    meanings = families("roles/times")
    vague = {word for word in meanings if meanings[word] in _VAGUE_MEANINGS} - _NOT_VAGUE
    words = {*_YEARS_BACK, *_NEAR_TODAY, _WHOLE_YEAR, *_OTHER_TIMES, *vague - _VAGUE_MEANINGS}
    return re.compile("|".join((_UNTIL_NOW.pattern, *sorted(words, key=len, reverse=True))))


def _find_phrases(text: str) -> list[_Phrase]:
    """Of two that overlap, the earlier wins, and then the longer."""
    found = [_Phrase(*word.span(), "") for word in _time_words().finditer(text)]
    # 会上 is the code of a session's name, which is no period.
    found += [_Phrase(*time) for time in find_times(text, 0, len(text)) if time[2] != "会上"]
    phrases: list[_Phrase] = []
    for phrase in sorted(found, key=lambda one: (one.start, -one.end, one.code)):
        if not phrases or phrase.start >= phrases[-1].end:
            phrases.append(phrase)
    return phrases


def _without(text: str, phrases: list[_Phrase]) -> str:
    for phrase in reversed(phrases):
        text = text[: phrase.start] + text[phrase.end :]
    return text


def _read_range(words: str, rest: str) -> NamedPeriod | None:
    """Read two dates with their days or years: 3月1日至4月15日, 2025年11月至2026年10月."""
    written = read_text(words)
    if not written.span or written.rest or written.impossible:
        return None
    first, last = written.days
    if first.month is None or last.month is None or (first.year is None) != (last.year is None):
        return None
    if not _are_in_order(first, last):
        return None
    return NamedPeriod(rest=rest, words=words, year=last.year, ends=(first, last))


def _combine(
    text: str, phrases: list[_Phrase], named: NamedPeriod, today: date | None
) -> NamedPeriod | None:
    """Join at most one year and one part of it; None if there is more, or anything unclear."""
    years: set[tuple[int | None, int | None]] = set()
    ends = None
    for phrase in phrases:
        words = text[phrase.start : phrase.end]
        if written := _YEAR.search(words):
            years.add((year_of(written[0]), None))
        if words in _YEARS_BACK:
            years.add((None, _YEARS_BACK[words]))
        elif ends and _UNTIL_NOW.fullmatch(words):
            ends = ends[0], PartialDate(None, MONTHS)
        elif not _is_whole_year(words):
            part = _read_part(words, phrase.code, today)
            if part is None or ends is not None:
                return None
            ends = part
            if ends[1].year:
                years.add((ends[1].year, None))
    if len(years) > 1:
        return None
    year, years_back = years.pop() if years else (None, None)
    return replace(named, year=year, years_back=years_back, ends=ends)


def _is_whole_year(words: str) -> bool:
    return not _YEAR.sub("", words, count=1).removesuffix(_WHOLE_YEAR)


def _read_part(words: str, code: str, today: date | None) -> tuple[PartialDate, PartialDate] | None:
    """Return the first and last month or day of one phrase, or None if it is unclear."""
    january = PartialDate(None, 1)
    if words in _NEAR_TODAY:
        return _near_today(words, today) if today else None
    if months := _MONTHS_CODE.fullmatch(code):
        first, last = PartialDate(None, int(months[1])), PartialDate(None, int(months[2] or code))
        is_real = all(1 <= (end.month or 0) <= MONTHS for end in (first, last))
        return (first, last) if is_real and _are_in_order(first, last) else None
    if _HAS_DAY.search(words):
        written = read_text(_UNTIL.sub("", words))
        if len(written.days) != 1 or written.rest or written.impossible:
            return None
        last = written.days[0]._replace(year=None)
        if _UNTIL.search(words):
            return january, last
        # A single day in a title may be the day counted, the cut-off day or the day of writing.
        return (last, last) if last.part else None
    if code == "year" and "会议" not in words:  # 1至12月, 截至12月底
        return january, PartialDate(None, MONTHS)
    return None


def _near_today(words: str, today: date) -> tuple[PartialDate, PartialDate]:
    length, back = _NEAR_TODAY[words]
    months_so_far = today.year * MONTHS + today.month - 1
    year, before = divmod((months_so_far // length - back) * length, MONTHS)
    return PartialDate(year, before + 1), PartialDate(year, before + length)


def _are_in_order(first: PartialDate, last: PartialDate) -> bool:
    leap_year = 2024
    return first.period(leap_year).first <= last.period(leap_year).last
