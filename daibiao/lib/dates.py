"""Parse dates as people write them.

`read(value)` returns a `ParsedDates` with the days and months in a cell. A missing year stays None
for the caller to resolve.
"""

import datetime as dt
import re
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, NamedTuple

from daibiao.lib.cell_text import half_width, is_nothing
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, to_chinese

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
    r"(星期|礼拜|周)[一二三四五六日天]|(上|下|中)午|早上|晚上|晚|凌晨|\d{1,2}[:：]\d{2}(:\d{2})?|"
    r"^(?:准备|计划|预计|打算|拟|定)[于在]?(?=[\d元])|(?<=[日号月\d])(?:召?开|举[行办])$|"
    r"\d{1,2}[时点](\d{1,2}分|整|半)?|左右|前后|以前|之前|开始|当天|(?<=[日号月\d])[前起止]$"
)
_SEP = r"\s*[年./\-—–·、,，。]\s*"
_PART = r"\s*(?P<part>上旬|中旬|下旬|底|末|初|上半月|下半月)?"
_COMPACT = r"(?P<year>(?:19|20)\d{2})(?P<month>0[1-9]|1[0-2])"
# as spreadsheets in English write it
_YEAR_LAST = lazy_re(r"(\d{1,2})([./\-])(\d{1,2})\2((?:19|20)\d{2})(?!\d)")
# The forms of a date in a cell. The first that matches wins.
_CELL_FORMS = (
    lazy_re(
        rf"(?P<year>\d{{4}}){_SEP}(?P<month>\d{{1,2}})"
        r"(?:\s*[月./\-—–·、,，。]\s*|\s+(?=\d+\s*[日号]))(?P<day>\d{1,2})(?!\d|\s*月)(?:\s*[日号])?"
    ),
    lazy_re(rf"{_COMPACT}(?P<day>[0-3]\d)(?!\d)"),
    lazy_re(  # 23.5.6 is a day, 12.1-12.3 are two
        r"(?P<year>\d{2})\s*(?:年\s*|([./\-、])(?=\d{1,2}\2))(?P<month>\d{1,2})\s*[月./\-、]\s*"
        r"(?P<day>\d{1,2})(?!\d|\s*月)(?:\s*[日号])?"
    ),
    # 24年3月份; 2年3个月 is how long something takes
    lazy_re(rf"(?<!\d)(?P<year>[0-3]\d)\s*年\s*(?P<month>\d{{1,2}})\s*月份?{_PART}"),
    lazy_re(rf"(?P<year>\d{{4}})\s*[年./\-—·]\s*(?P<month>\d{{1,2}})(?!\d)\s*月?份?{_PART}"),
    lazy_re(rf"{_COMPACT}(?!\d)"),
    lazy_re(r"(?P<month>\d{1,2})\s*[月./\-·]\s*(?P<day>\d{1,2})(?!\d)(?:\s*[日号])?(?!月)"),
    lazy_re(rf"(?P<month>\d{{1,2}})\s*月份?{_PART}"),
)
_DAY = lazy_re(r"(?P<day>\d{1,2})(?!\d|\s*[人名位户条个件份次元])(?:\s*[日号])?(?!月|年)")
_YEAR = lazy_re(r"(?P<year>(?:19|20)\d{2})\s*年?度?$")
_BETWEEN = lazy_re(r"\s*(--|[-—–―~～－至到])+\s*|\s*[、,，;；和及与&\s/+]\s*|(?<=[日号])(?=\d)")
_RANGE = lazy_re(r"[-—–―~～－至到]")
_THIS_YEAR = lazy_re(r"^(?:今年|本年度?|当年|公元|['’‘](?=\d))")
_LUNAR = lazy_re(rf"农历|阴历|旧历|[正腊冬]月|闰.月|月初[{ONE_TO_TEN}]")
_NUMERALS = lazy_re(r"[〇零一二三四五六七八九十廿]+")
_ALL_NUMERALS = lazy_re(r"[〇零一二三四五六七八九十廿]+([./\-][〇零一二三四五六七八九十廿]+){1,2}")
_SPACED = lazy_re(r"(?<=\d{4}) +(\d{1,2}) +(?=\d{1,2}$)")
_ENGLISH = lazy_re(
    r"(?P<a>\d{1,2})?[\s-]*(?P<m>jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[.\s-]*"
    r"(?P<b>\d{1,2}(?!\d))?,?[\s-]*(?P<y>\d{4}|\d{2})?$",
    re.IGNORECASE,
)
_ENGLISH_MONTHS = "janfebmaraprmayjunjulaugsepoctnovdec"

# One day in running text, from its first word: cutting 前年11月18日 short would change its year.
_IN_A_DATE = "[0-9〇○零一二三四五六七八九十廿]"
DAY_PHRASE = (
    rf"(?:[农阴旧]历)?(?:(?:{_IN_A_DATE}{{4}}|[0-9]{{2}}|[前去今明后])年的? ?)?(?:[农阴旧]历)?"
    rf"(?:{_IN_A_DATE}{{1,3}}|元)月{_IN_A_DATE}{{1,3}}[日号]"
    r"|20[0-9]{2}[/.-][0-9]{1,2}[/.-][0-9]{1,2}"
    r"|^(?:1[0-2]|0?[1-9])\.(?:[12][0-9]|3[01]|0?[1-9])(?=[，,日号晚]|[上中下]午)[日号]?"
)

# In a cell, unlike running text, 3.4 and 3-4 are days wherever they stand.
DAY_IN_CELL = r"(?:\d{4}[年./-])?\d{1,2}[月./-]\d{1,2}[日号]?"
_DAY_AMONG_WORDS = lazy_re(rf"(?<!\d){DAY_IN_CELL}|20\d{{6}}(?!\d)")

# Fast path for nearly all dates: 2025.3.4, 2025-03-04, 2025年3月4日, 3月4日.
_COMMON_FORMAT = lazy_re(
    r"(?:(20[0-4][0-9])[年./-]|(?=[0-9]+月))(0?[1-9]|1[0-2])[月./-](0?[1-9]|[12][0-9]|3[01])日?"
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
    month = _ENGLISH_MONTHS.index(match["m"].lower()) // 3 + 1
    year = match["y"] or (match["b"] if match["a"] else "") or ""
    year = f"20{year}" if len(year) == 2 else year
    return ".".join(str(part) for part in (year, month, match["a"] or match["b"]) if part)


def _in_digits(numeral: re.Match[str]) -> str:
    return str(to_chinese(numeral[0].replace("廿", "二十")) or numeral[0])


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
    last = before[-1] if before else None
    alone = (_YEAR,) if last is None else (_DAY,) if last.day else ()
    match = next(filter(None, (form.match(text, at) for form in (*_CELL_FORMS, *alone))), None)
    if match is None:
        return None
    written = match.groupdict()
    numbers = {name: int(written[name]) for name in ("year", "month", "day") if name in written}
    if len(written.get("year", "")) == 2:
        numbers["year"] += 2000
    # 3月4日、5日: a later date takes what it leaves out from the one before.
    implied = last or PartialDate(None)
    when = numbers.get("year", implied.year), numbers.get("month", implied.month)
    return PartialDate(*when, numbers.get("day"), written.get("part") or ""), match.end()


def _exists(day: PartialDate) -> bool:
    if day.month is None:
        return True
    try:
        dt.date(day.year or 2024, day.month, day.day or 1)
    except ValueError:
        return False
    return True
