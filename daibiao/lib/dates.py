"""Parse the dates of a cell, where 3.4, 3-4 and 20250304 are days too.

`read(value)` returns a `ParsedDates` with the days and months in a cell. A missing year stays None
for the caller to resolve.
"""

import datetime as dt
import re
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, NamedTuple

from daibiao.lib.cell_text import half_width, is_nothing
from daibiao.lib.date_ranges import Month
from daibiao.lib.date_tokens import (
    ANY_DAY,
    ANY_MONTH,
    ANY_YEAR_NUMBER,
    CLOCK,
    DAY_IN_CELL,
    DAY_NUMBER,
    ENGLISH_MONTH,
    MONTH_NUMBER,
    PART_OF_MONTH,
    RANGE_MARK,
    WEEKDAY,
    DateForms,
    parse_numeral,
)
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN
from daibiao.lib.periods import Period

EPOCH = dt.date(1899, 12, 30)
MONTHS = 12
OLDEST_SERIAL = 7300
LATEST_SERIAL = 73050


class PartialDate(NamedTuple):
    """A day, month or year as written; None where it is left out."""

    year: int | None
    month: int | None = None
    day: int | None = None
    part: str = ""

    @property
    def in_words(self) -> str:
        """The numbers that are known, as 2025年3月4日 or 3月, which reads back as the same."""
        year, month, day, _ = self
        words = f"{year}年" if year else ""
        words += f"{month}月" if month else ""
        return f"{words}{day}日" if day else words

    def period(self, default_year: int) -> Period:
        """Return the days that it stands for: one, the ten of a 旬, a month or a year.

        29 February is the month's last day in any year.
        """
        year = self.year or default_year
        if self.month is None:
            return Period.year(year)
        month = Month(year, self.month, self.part)
        if self.day:
            day = month.first.replace(day=min(self.day, month.last.day))
            return Period(day, day)
        days = month.as_span() or month
        return Period(days.first, days.last)


@dataclass(frozen=True, slots=True)
class ParsedDates:
    """The parsed `days`, in order; `span` means that they are the two ends of a range.

    `turned` marks an ambiguous date such as 1/8/2021, read with the month first.
    """

    days: tuple[PartialDate, ...] = ()
    span: bool = False
    serial: bool = False
    unclear: bool = False
    turned: bool = False
    rest: str = ""

    @property
    def impossible(self) -> PartialDate | None:
        return next((day for day in self.days if not _exists(day)), None)


NOTHING = ParsedDates()
_CHINESE = lazy_re(
    r"[〇○零一二三四五六七八九十廿]+(?=\s*[年月日号])|(?<=月)[一二三四五六七八九十廿]+"
)
_DONE_ON = lazy_re(r"(已[^\d（()）]{1,8})[（(]([^（()）]*\d[^（()）]*)[)）]")  # 已反馈（4月15日）
_BRACKET = lazy_re(r"[（(\[【][^）)\]】]*[）)\]】]")
_NOISE = lazy_re(
    f"{WEEKDAY}|[上下中]午|早上|晚上|晚|凌晨|{CLOCK}|"
    r"^(?:准备|计划|预计|打算|拟|定)[于在]?(?=[\d元])|(?<=[日号月\d])(?:召?开|举[行办])$|"
    r"左右|前后|以前|之前|开始|当天|(?<=[日号月\d])[前起止]$"
)
_SEP = r"\s*[年./\-—–·、,，。]\s*"
_PART = rf"\s*(?P<part>{PART_OF_MONTH}|[上下]半月)?"
_COMPACT = r"(?P<year>(?:19|20)\d{2})(?P<month>0[1-9]|1[0-2])"
# as spreadsheets in English write it
_YEAR_LAST = lazy_re(r"(\d{1,2})([./\-])(\d{1,2})\2((?:19|20)\d{2})(?!\d)")
_FORMS = DateForms(
    rf"(?P<year>\d{{4}}){_SEP}(?P<month>\d{{1,2}})"
    r"(?:\s*[月./\-—–·、,，。]\s*|\s+(?=\d+\s*[日号]))(?P<day>\d{1,2})(?!\d|\s*月)(?:\s*[日号])?",
    rf"{_COMPACT}(?P<day>[0-3]\d)(?!\d)",
    # 23.5.6 is a day, 12.1-12.3 are two
    r"(?P<year>\d{2})\s*(?:年\s*|([./\-、])(?=\d{1,2}\2))(?P<month>\d{1,2})\s*[月./\-、]\s*"
    r"(?P<day>\d{1,2})(?!\d|\s*月)(?:\s*[日号])?",
    # 24年3月份; 2年3个月 is how long something takes
    rf"(?<!\d)(?P<year>[0-3]\d)\s*年\s*(?P<month>\d{{1,2}})\s*月份?{_PART}",
    rf"(?P<year>\d{{4}})\s*[年./\-—·]\s*(?P<month>\d{{1,2}})(?!\d)\s*月?份?{_PART}",
    rf"{_COMPACT}(?!\d)",
    r"(?P<month>\d{1,2})\s*[月./\-·]\s*(?P<day>\d{1,2})(?!\d)(?:\s*[日号])?(?!月)",
    rf"(?P<month>\d{{1,2}})\s*月份?{_PART}",
)
_FURTHER_DAY = DateForms(r"(?P<day>\d{1,2})(?!\d|\s*[人名位户条个件份次元])(?:\s*[日号])?(?!月|年)")
_YEAR_ALONE = DateForms(r"(?P<year>(?:19|20)\d{2})\s*年?度?$")
_MONTH_ALONE = DateForms(
    rf"(?:(?P<year>\d{{4}})年)?(?P<month>{MONTH_NUMBER}|十[一二]|[{ONE_TO_TEN}元])月份?"
)
_BETWEEN = lazy_re(rf"\s*{RANGE_MARK}+\s*|\s*[、,，;；和及与&\s/+]\s*|(?<=[日号])(?=\d)")
_RANGE = lazy_re(RANGE_MARK)
_THIS_YEAR = lazy_re(r"^(?:今年|本年度?|当年|公元|['’‘](?=\d))")
_LUNAR = lazy_re(rf"农历|阴历|旧历|[正腊冬]月|闰.月|月初[{ONE_TO_TEN}]")
_NUMERALS = lazy_re(r"[〇零一二三四五六七八九十廿]+")
_ALL_NUMERALS = lazy_re(r"[〇零一二三四五六七八九十廿]+([./\-][〇零一二三四五六七八九十廿]+){1,2}")
_SPACED = lazy_re(r"(?<=\d{4}) +(\d{1,2}) +(?=\d{1,2}$)")
_ENGLISH = lazy_re(
    rf"(?P<a>\d{{1,2}})?[\s-]*(?P<m>{ENGLISH_MONTH})[a-z]*[.\s-]*"
    r"(?P<b>\d{1,2}(?!\d))?,?[\s-]*(?P<y>\d{4}|\d{2})?$",
    re.IGNORECASE,
)

# One day in running text, from its first word: cutting 前年11月18日 short would change its year.
DAY_PHRASE = (
    f"(?:[农阴旧]历)?(?:(?:{ANY_YEAR_NUMBER}|[0-9]{{2}}|[前去今明后])年的? ?)?(?:[农阴旧]历)?"
    f"{ANY_MONTH}{ANY_DAY}"
    r"|20[0-9]{2}[/.-][0-9]{1,2}[/.-][0-9]{1,2}"
    rf"|^{MONTH_NUMBER}\.{DAY_NUMBER}(?=[，,日号晚]|[上中下]午)[日号]?"
)
_DAY_AMONG_WORDS = lazy_re(rf"(?<!\d){DAY_IN_CELL}|20\d{{6}}(?!\d)")

# Fast path for nearly all dates: 2025.3.4, 2025-03-04, 2025年3月4日, 3月4日.
_COMMON_FORMAT = lazy_re(
    f"(?:(20[0-4][0-9])[年./-]|(?=[0-9]+月))({MONTH_NUMBER})[月./-]({DAY_NUMBER})日?"
)


def read(value: Any) -> ParsedDates:
    """Parse a cell value: a date, a serial number or text."""
    if isinstance(value, dt.date):
        return ParsedDates((PartialDate(value.year, value.month, value.day),))
    if isinstance(value, bool) or value is None or value == "":
        return NOTHING
    if isinstance(value, int | float):
        return _parse_number(float(value))
    return read_text(str(value))


@lru_cache(maxsize=16384)
def read_text(text: str) -> ParsedDates:
    """Parse text holding one or more dates, a range, a month or a serial number."""
    if usual := _COMMON_FORMAT.fullmatch(text):
        year, month, day = (int(part) if part else None for part in usual.groups())
        return ParsedDates((PartialDate(year, month, day),))
    return _read_any(text)


def _read_any(text: str) -> ParsedDates:
    plain = _normalize(text)
    if not plain or is_nothing(plain):
        return NOTHING
    if plain.isdigit() and len(plain) == 5 and OLDEST_SERIAL < int(plain) < LATEST_SERIAL:
        return _parse_number(float(plain))
    days, span, at = _scan(plain)
    if not days:
        when = _DONE_ON.fullmatch(text.strip())
        return replace(read_text(when[2]), rest=when[1]) if when else ParsedDates(rest=plain)
    turned = any(_is_order_ambiguous(match) for match in _YEAR_LAST.finditer(plain))
    rest = plain[at:].strip(" 。，,;；、前起止的")
    return ParsedDates(tuple(days), span=span, turned=turned, rest=rest)


def read_month(text: str) -> PartialDate | None:
    """Return the month that is the whole of a heading, or None: 3月份, 2025年十二月."""
    token = _MONTH_ALONE.fullmatch(text)
    return PartialDate(token.year, token.month) if token else None


def find_day_in_cell(text: str) -> str:
    """Return the first day among a cell's words as it is written, or "": 已完成（7.7）."""
    match = _DAY_AMONG_WORDS.search(text)
    return match[0] if match else ""


def month_first(text: str) -> bool | None:
    """Whether a date that ends in its year has the month first; None if that is unclear."""
    match = _YEAR_LAST.search(text)
    if match is None or max(int(match[1]), int(match[3])) <= MONTHS:
        return None
    return int(match[1]) <= MONTHS


def day_first(written: ParsedDates) -> ParsedDates:
    """Return `written` with day and month swapped."""
    days = tuple(day._replace(month=day.day, day=day.month) for day in written.days)
    return replace(written, days=days, turned=False)


def _is_order_ambiguous(match: re.Match[str]) -> bool:
    first, other = int(match[1]), int(match[3])
    return first != other and max(first, other) <= MONTHS


_YEAR_END = lazy_re(r"年(?:底|末|内|终)(?:之?前|以前)?")


def _normalize(text: str) -> str:
    plain = _THIS_YEAR.sub("", half_width(text).strip().replace("元月", "1月").replace("○", "〇"))
    if _YEAR_END.fullmatch(plain):
        return "12月31日" if plain[-1] in "前内" else "12月底"
    if plain.isascii() and (match := _ENGLISH.fullmatch(plain)):
        return _from_english(match)
    if _LUNAR.search(_BRACKET.sub("", plain)):
        return plain.replace("月", "")  # leave lunar dates unparsed, for the user to convert
    if _ALL_NUMERALS.fullmatch(plain):
        plain = _NUMERALS.sub(_in_digits, plain)
    plain = _SPACED.sub(r".\1.", plain.replace("..", "."))
    plain = _CHINESE.sub(_in_digits, plain)
    if not plain.isdigit():
        plain = _NOISE.sub(" ", _BRACKET.sub("", plain))
    return plain.strip(" \n\t。；;，,")


def _from_english(match: re.Match[str]) -> str:
    """An English date in digits: 6-May-25 and May 6, 2025 as 2025.5.6."""
    month = parse_numeral(match["m"])
    year = match["y"] or (match["b"] if match["a"] else "") or ""
    year = f"20{year}" if len(year) == 2 else year
    return ".".join(str(part) for part in (year, month, match["a"] or match["b"]) if part)


def _in_digits(numeral: re.Match[str]) -> str:
    return str(parse_numeral(numeral[0]) or numeral[0])


@lru_cache(maxsize=4096)
def _parse_number(number: float) -> ParsedDates:
    whole = int(number)
    if number != whole:
        return _parse_fraction(number)
    text = str(whole)
    if len(text) in (6, 8):
        return read_text(text)
    if OLDEST_SERIAL < whole < LATEST_SERIAL:
        day = EPOCH + dt.timedelta(days=whole)
        return ParsedDates((PartialDate(day.year, day.month, day.day),), serial=True)
    if 1900 < whole < 2100:
        return ParsedDates((PartialDate(whole),))
    return ParsedDates(rest=text)


def _parse_fraction(number: float) -> ParsedDates:
    """The day that was typed as a number: 7.3 is 3 July, or 30 July that lost its zero."""
    if OLDEST_SERIAL < number < LATEST_SERIAL:
        return _parse_number(float(int(number)))
    text = f"{number:.2f}".rstrip("0")
    written = read_text(text)
    last = text.partition(".")[2]
    return ParsedDates(written.days, unclear=len(last) == 1 and last in "123", rest=written.rest)


def _scan(text: str) -> tuple[list[PartialDate], bool, int]:
    days: list[PartialDate] = []
    at, span = len(text) - len(text.lstrip("于自从在约截至定")), False
    while at < len(text):
        next_day = _next_day(text, at, days)
        if next_day is None:
            break
        days.append(next_day[0])
        at = next_day[1]
        between = _BETWEEN.match(text, at)
        if between is None or between.end() >= len(text):
            break
        if _next_day(text, between.end(), days) is None:
            break
        span = span or bool(_RANGE.search(between[0]))
        at = between.end()
    return days, span and len(days) == 2, at


def _next_day(text: str, at: int, before: list[PartialDate]) -> tuple[PartialDate, int] | None:
    if match := _YEAR_LAST.match(text, at):
        month, day = int(match[1]), int(match[3])
        if month > MONTHS:
            month, day = day, month
        return PartialDate(int(match[4]), month, day), match.end()
    last = before[-1] if before else PartialDate(None)
    token = _FORMS.match(text, at)
    if token is None and (last.day or not before):
        token = (_FURTHER_DAY if before else _YEAR_ALONE).match(text, at)
    if token is None:
        return None
    # 3月4日、5日: a later date takes what it leaves out from the one before.
    when = (
        last.year if token.year is None else token.year,
        last.month if token.month is None else token.month,
    )
    return PartialDate(*when, token.day, token.part), token.end


def _exists(day: PartialDate) -> bool:
    if day.month is None:
        return True
    try:
        dt.date(day.year or 2024, day.month, day.day or 1)
    except ValueError:
        return False
    return True
