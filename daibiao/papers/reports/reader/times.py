"""Turn the words that name a time or a congress session into record filters."""

import re
from dataclasses import replace
from datetime import date

from daibiao.figures.register_queries.notation import days_written
from daibiao.figures.subjects import SubjectKind
from daibiao.figures.subperiods import (
    PARTS_OF_A_YEAR,
    SINCE,
    THIS_YEAR,
    is_range_of_months,
    is_stretch,
    stretch_between,
)
from daibiao.lib.dates import read_text
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.papers.reports.reader.selection import RowSelection
from daibiao.papers.reports.reader.session_names import find_session_names, is_same_session
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.sittings import NamedSession, resolve_sitting
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import Word, words_of
from daibiao.text.prose.outline import first_of_years, is_several_years, names_term, names_years
from daibiao.text.prose.periods import read_period
from daibiao.text.prose.reported_year import Basis

OUTSET = "年初"
# Meanings of `text/prose/words/roles/times.txt`.
_WHOLE_PERIOD = frozenset({"year", "sofar"})
_SAME_TIME = frozenset({"then", "quarter", "sameyear", "now"})
_ALWAYS_PASSING = frozenset({"formerly", "outset"})
_OTHER_YEARS = lazy_re(r"past|years|\d{4}-?")
_A_YEAR = lazy_re(r"(?:\d{4}|去|前)年$")
_UNTIL = lazy_re("以来$|至今$|[至到—–~～-]+")

_SAME_DAY = lazy_re("当[天日晚]|[这那]一?天|[本此这该]次|[上下]午|会[前中]|会上的")
_FIRST_MONTHS = range(1, 5)
_THIS_SESSION = lazy_re("[本此这该那]一?次(?:人代会|大会|会议)$")
_SESSION_NUMBER = lazy_re("[0-9一二三四五六七八九十]{1,3}次(?=会议以来$)")
_MAX_POINTING_CHARS = 3  # 那一次


def span_of(words: str, year: int, today: date | None = None) -> Period | None:
    """Return the period that words like 去年上半年 name, with `year` as 今年, or None."""
    several = f"{words}来" if words.endswith("年") else words
    read = words_of(several, 0, len(several))
    is_several = len(read) == 1 and not _A_YEAR.match(words)
    if is_several and (first := first_of_years(read[0], several, year)):
        return Period(date(first, 1, 1), Period.year(year).last)
    named = read_period(words, today)
    is_open = words.endswith(("以来", "至今")) and named.year_from(year) != year
    if named.words and not (named.rest or named.is_unclear or is_open):
        own_year = named.year_from(year)
        return named.part_of(own_year) or Period.year(own_year)
    if len(written := days_written(read_text(words), year)) == 1:
        return written[0]
    since, *until = _UNTIL.split(words, maxsplit=1)
    if not (until and read_period(since).names_a_year):
        return None
    start, end = (span_of(bound or "今年", year) for bound in (since, until[0]))
    return Period(start.first, end.last) if start and end and start.first <= end.last else None


class TimeReader:
    """Applies the dates and session names of one text to record filters (`RowSelection`).

    `session_names` maps the end offset of each session name to its match.
    """

    def __init__(self, text: str, town: TownSetting) -> None:
        self._text, self._town = text, town
        self.year = town.frame.year or parse(text).reported_year(Basis.MENTIONED)
        self.session_names = {one.end(): one for one in find_session_names(text, 0, len(text))}

    def after_time(self, selection: RowSelection, word: Word) -> RowSelection:
        written = self._text[word.start : word.end]
        if word.meaning == "really":
            return replace(selection, plan="")
        if word.meaning in _SAME_TIME or (_SAME_DAY.fullmatch(written) and selection.narrows):
            return selection
        days, earlier = self._days_named(word, written), selection.other_time
        if earlier and self._text.endswith((earlier, f"{earlier}的"), 0, word.start):
            # 去年上半年, 2025年11月至2026年3月
            if span := self._other_days(earlier + written):
                return replace(_of_another_time(selection, earlier + written), days=span)
            if days:
                return replace(selection, days="")
        names_year = _A_YEAR.match(earlier) or selection.days == THIS_YEAR
        if written.startswith("全年") and names_year and not selection.is_guessed:
            return selection  # 2025年，依法履职，全年
        selection = replace(selection, is_dated_in_passing=self._is_passing(word, days))
        if days is not None:
            return self._in_days(selection, word, days)
        if word.meaning.isdigit() and self.year and int(word.meaning) > self.year:
            return replace(selection, plan=written)
        # Other years may have no ledgers, so that their counts are offers and prove nothing.
        return replace(_of_another_time(selection, written), days=self._other_days(written))

    def _other_days(self, written: str) -> str:
        """Return the range of days for a time outside the paper's period; "" if it is not known."""
        year = self._town.frame.year
        days = span_of(written, year) if year else None
        # In a paper on several years, 上半年 may be that of any.
        if year is None or days is None or (days.first.year == year and str(year) not in written):
            return ""
        is_up_to_now = days.first.year < year and days.last == Period.year(year).last
        return f"{SINCE}{days.first}" if is_up_to_now else stretch_between(days)

    def _in_days(self, selection: RowSelection, word: Word, days: str) -> RowSelection:
        written, is_now = self._text[word.start : word.end], word.meaning == "sofar"
        whole = "" if "全年" in written else selection.heading_days
        opens_clause = self._text.endswith(("，", "；"), 0, word.start)
        is_still_guessed = selection.is_guessed and bool(selection.names)
        return replace(
            selection,
            days="" if days and days == self._town.frame.months else days or whole,
            session=None,
            # The earlier years of a term may have no ledgers.
            other_time=written if days.startswith(SINCE) else "",
            plan="" if is_now else selection.plan,
            part="" if opens_clause and not days else selection.part,
            is_guessed=is_still_guessed or (is_now and bool(selection.other_time)),
        )

    def _is_passing(self, word: Word, days: str | None) -> bool:
        """Whether a time applies only until the end of its sentence.

        That holds for a day, a month or a vague time, unless the sentence opens a paragraph, and
        for any time after 其中.
        """
        if self._text.endswith(("其中", "其中，"), 0, word.start):
            return True
        if days == "" or days in PARTS_OF_A_YEAR or _OTHER_YEARS.fullmatch(word.meaning):
            return False
        is_later = self._text.rfind("。", 0, word.start) > self._text.rfind("\n", 0, word.start)
        return is_later or word.meaning in _ALWAYS_PASSING

    def _days_named(self, word: Word, written: str) -> str | None:
        """Return the days that a word names; "" for the paper's period, None for another time."""
        frame, meaning = self._town.frame, word.meaning
        if frame.years:
            return self._days_in_term(word, written, frame.years)
        if number := _SESSION_NUMBER.search(written):
            return self._since_session(number[0])
        if meaning in {*_WHOLE_PERIOD, str(self.year), f"{self.year}-"}:
            return ""
        if is_range_of_months(meaning):
            return meaning
        if is_several_years(word):
            began = self._town.term_began if names_term(self._text, word) else None
            return f"{SINCE}{began}" if began else None
        if meaning.isdigit():
            return None if self.year else ""
        return self._day_named(written) if frame.year else None

    def _days_in_term(self, word: Word, written: str, years: tuple[int, int]) -> str | None:
        """Return the days that a word names in a paper on several years.

        That is "" for all the years, THIS_YEAR for the last, or else None. The last year has to be
        named: 全年 may mean any of them.
        """
        is_term = is_several_years(word) and names_years(self._text, word, years)
        is_term = is_term or first_of_years(word, written, years[1]) == years[0]
        if is_term or word.meaning == "sofar":
            return ""
        is_an_end = self._text.endswith(("至", "到", "止"), 0, word.start)
        is_last_year = written.startswith(("今年", str(years[1]))) and not is_an_end
        return THIS_YEAR if is_last_year else None

    def _day_named(self, written: str) -> str | None:
        """Return a written date or range as month.day (3月4日至5日 as 3.4-3.5), or None."""
        parsed = read_text(written)
        if parsed.rest or any(day.year not in {None, self.year} for day in parsed.days):
            return None
        days = "-".join(f"{day.month}.{day.day}" for day in parsed.days)
        return days if is_stretch(days) else None

    def _since_session(self, number: str) -> str | None:
        """Return the days meant by "since session N": "" for the paper's period, None if unknown.

        A report's year runs from session to session, so only a session over a year before the
        period gives a longer range.
        """
        period = self._town.period
        days = [
            sitting.day
            for sitting in self._town.sittings
            if is_same_session(number, f"{sitting.number}次")
        ]
        if days and period and days[-1] < period.a_year_earlier.first:
            return f"{SINCE}{days[-1]}"
        is_of_period = bool(days and period and days[-1] in period)
        return None if is_same_session(number, "一次") and not is_of_period else ""

    def after_session(self, selection: RowSelection, word: Word) -> RowSelection:
        """Return the record filters limited to the congress session that a word refers to.

        The session is identified by its number, by its month, or as the one named last.
        """
        if named := self.session_names.get(word.end):
            return self._in_session(selection, self._sittings_named(named), named[0])
        held, month = self._town.sittings_of_period, selection.days.partition(".")[0]
        if selection.other_time == OUTSET:
            early = [sitting for sitting in held if sitting.day.month in _FIRST_MONTHS]
            return self._in_session(selection, early, OUTSET)
        if len(of_month := [sitting for sitting in held if str(sitting.day.month) == month]) == 1:
            return self._in_session(selection, of_month, "")
        this = _THIS_SESSION.search(self._text, max(0, word.start - _MAX_POINTING_CHARS), word.end)
        if selection.session or this is None:
            return selection
        earlier = [name for end, name in self.session_names.items() if end < word.start]
        meant = self._sittings_named(earlier[-1]) if earlier else held
        return self._in_session(selection, meant, this[0])

    def _sittings_named(self, named: re.Match[str]) -> list[NamedSession]:
        """Return the sessions of the paper's period that a session name may mean.

        In last year's paper, a full name stands for the session held one year later.
        """
        town, held = self._town, self._town.sittings_of_period
        if named["term"] and town.period:
            sitting = resolve_sitting(named, town.sittings, town.period.last)
            return [recorded for recorded in held if recorded == sitting]
        held = held if town.frame.year else []
        return [
            recorded
            for recorded in held
            if is_same_session(named[0], f"{recorded.term}届{recorded.number}次")
        ]

    def _in_session(
        self, selection: RowSelection, meant: list[NamedSession], words: str
    ) -> RowSelection:
        town = self._town
        if len(meant) == 1:
            session = town.subject_for(SubjectKind.SESSION, meant[0].key)
            return replace(selection, session=session, other_time="")
        is_papers_own = town.owner is None and is_same_session(words, town.subject_name)
        return selection if is_papers_own else _of_another_time(selection, words)


def _of_another_time(selection: RowSelection, words: str) -> RowSelection:
    return replace(selection, days="", session=None, other_time=words)
