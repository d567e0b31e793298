"""The tokenizer for dates: the words of a date as patterns, and the numbers that they stand for.

Each kind of text lists the forms that it allows as `DateForms`: a cell in `dates.py`, a typed
field in `typed_dates.py`, running text in `text/prose/dates.py`. A pattern that has a date among
other words is composed of the constants here, which capture nothing, or of the `…_group` patterns.
"""

import re
from datetime import date
from typing import NamedTuple

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_chinese

WEEKDAYS = "一二三四五六日"
_ENGLISH_MONTHS = "jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec"

# Numbers
YEAR_NUMBER = r"(?:(?:19|20)\d\d|二[〇○零][〇○零一二三四五六七八九]{2})"
MONTH_NUMBER = "(?:1[0-2]|0?[1-9])"
DAY_NUMBER = "(?:3[01]|[12][0-9]|0?[1-9])"
ANY_YEAR_NUMBER = "[0-9〇○零一二三四五六七八九]{4}"
ANY_NUMBER = rf"(?:\d{{1,2}}|[{ONE_TO_TEN}廿]{{1,3}})"

# Words. Those named ANY also take Chinese numerals, which are slower to compile.
MONTH = r"\d{1,2}月"
DAY = r"\d{1,2}[日号]"
MONTH_AND_DAY = MONTH + DAY
MONTH_OR_DAY = f"{MONTH}(?:{DAY})?"
ANY_MONTH = rf"(?:\d{{1,2}}|[{ONE_TO_TEN}]{{1,2}}|元)月"
ANY_DAY = f"{ANY_NUMBER}[日号]"
ENGLISH_MONTH = f"(?i:{_ENGLISH_MONTHS})"
PART_OF_MONTH = "(?:[上中下]旬|[初底末])"
QUARTER = "第?[一二三四1-4]季度"
WEEKDAY = f"(?:星期|礼拜|周)[{WEEKDAYS}天]"
CLOCK = r"\d{1,2}(?:[:：]\d{2}(?::\d{2})?|[时点](?:\d{1,2}分|整|半)?)"
RANGE_MARK = "[-—–―－~～至到]"
DATE_CHARACTERS = r"\d年月日号./\-"  # for character classes

# In a cell, unlike running text, 3.4 and 3-4 are days wherever they stand.
YEAR_IN_CELL = r"(?:\d{4}[年./-])"
DAY_WITHOUT_YEAR = r"(?:\d{1,2}[月./-]|元月)\d{1,2}[日号]?"
DAY_IN_CELL = f"{YEAR_IN_CELL}?{DAY_WITHOUT_YEAR}"
DAY_OR_MONTH_IN_CELL = f"{YEAR_IN_CELL}?(?:{DAY_WITHOUT_YEAR}|{MONTH})"
SPACED_DAY_IN_CELL = r"(?:\d{4}\s*[年./-]\s*)?\d{1,2}\s*[月./-]\s*\d{1,2}\s*[日号]?"

_NAMED_MONTHS = {name: number for number, name in enumerate(_ENGLISH_MONTHS.split("|"), 1)}
_NAMED_MONTHS |= {"元": 1}
_TO_USUAL_NUMERALS = str.maketrans("○O0123456789", "〇〇〇一二三四五六七八九") | {ord("廿"): "二十"}


def month_group(name: str = "month") -> str:
    """Return a pattern for 1月 to 12月 that captures the digits."""
    return rf"(?<!\d)(?P<{name}>{MONTH_NUMBER})月"


def day_group(name: str = "day") -> str:
    """Return a pattern for 5日 that captures the digits. 5号 needs its month: 3号楼 is no day."""
    return rf"(?P<{name}>\d{{1,2}})(?:日|号(?:(?<=月\d号)|(?<=月\d\d号)))"


def clock_group(name: str) -> str:
    """Return a pattern for 9时, 9:30 or 9点半 that captures the hour; see `read_clock`."""
    minute = rf"(?P<{name}_minute>\d{{2}})分?|(?P<{name}_half>半)"
    return rf"(?P<{name}>\d{{1,2}})[:：时点](?:{minute})?"


def read_clock(match: re.Match[str], name: str) -> tuple[int, int]:
    """Return the hour and the minute that `clock_group(name)` matched."""
    return int(match[name]), 30 if match[f"{name}_half"] else int(match[f"{name}_minute"] or 0)


def parse_weekday(character: str) -> int:
    """Return 0 for the 一 of 周一, and 6 for 日 or 天."""
    return WEEKDAYS.index(character.replace("天", "日"))


def parse_numeral(words: str) -> int:
    """Return the year, month or day that is written 03, 二〇二五, 廿三, 元 or Oct; else 0."""
    if words.isdecimal():
        return int(words)
    return _NAMED_MONTHS.get(words.lower()) or to_chinese(words.translate(_TO_USUAL_NUMERALS)) or 0


class DateToken(NamedTuple):
    """A date at `text[start:end]`. A number is None where it is left out; `part` is 上旬 or 底."""

    start: int
    end: int
    year: int | None
    month: int | None
    day: int | None
    part: str

    def to_date(self, default_year: int = 0) -> date | None:
        """Return the day, or the first of a bare month; None if the calendar has no such day."""
        day = 1 if self.day is None else self.day
        try:
            return date(self.year or default_year, self.month or 0, day)
        except ValueError:
            return None


def read_token(match: re.Match[str]) -> DateToken:
    """Return the date in the match's groups `year`, `month`, `day` and `part`, if it has them.

    A year of two digits is of this century.
    """
    group = match.groupdict().get
    year, month, day = group("year"), group("month"), group("day")
    return DateToken(
        *match.span(),
        parse_numeral(year) + (2000 if len(year) == 2 else 0) if year else None,
        parse_numeral(month) if month else None,
        parse_numeral(day) if day else None,
        group("part") or "",
    )


class DateForms:
    """The ways in which one kind of text writes a date, as patterns with `read_token`'s groups.

    Where several forms fit, the first in the list wins.
    """

    def __init__(self, *forms: str) -> None:
        self._forms = tuple(map(lazy_re, forms))

    def match(self, text: str, at: int = 0) -> DateToken | None:
        """Return the date that begins at the offset, or None."""
        for form in self._forms:
            if match := form.match(text, at):
                return read_token(match)
        return None

    def fullmatch(self, text: str) -> DateToken | None:
        """Return the date that is the whole text, or None."""
        for form in self._forms:
            if match := form.fullmatch(text):
                return read_token(match)
        return None

    def search(self, text: str) -> DateToken | None:
        """Return a date anywhere in the text, or None."""
        for form in self._forms:
            if match := form.search(text):
                return read_token(match)
        return None
