"""Reads the State Council's yearly notice: which days are off, which weekend days are on duty."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta

from daibiao.lib.date_text import format_day
from daibiao.lib.date_tokens import RANGE_MARK, WEEKDAY, WEEKDAYS, parse_weekday

YEAR = re.compile(r"(\d{4})年部分节假日")
PART = re.compile(
    r"(?:^|\n|。)\s*[一二三四五六七八九十]+、\s*([^：:\n]{2,12})[：:](.*?)(?=(?:\n|。)\s*[一二三四五六七八九十]+、|\Z)",
    re.DOTALL,
)
DAY = r"(?:(?:(\d{4})年)?(\d{1,2})月)?(\d{1,2})日(?:[（(]([^）)]*)[）)])?"
_WEEKDAY = re.compile(WEEKDAY)
SPAN = re.compile(rf"{DAY}(?:\s*{RANGE_MARK}\s*{DAY})?")
COUNT = re.compile(r"共\s*(\d{1,2})\s*天")
MAX_HOLIDAY_DAYS = 30


@dataclass(frozen=True, order=True)
class NoticeDay:
    day: date
    name: str
    is_off: bool


@dataclass
class Notice:
    """A parsed notice; `doubts` are messages about inconsistencies in it."""

    year: int
    days: list[NoticeDay] = field(default_factory=list)
    doubts: list[str] = field(default_factory=list)


def read_notice(text: str, year: int) -> Notice:
    """Parse the notice, using `year` only if the text names none."""
    match = YEAR.search(text)
    notice = Notice(int(match[1]) if match else year)
    for name, section in PART.findall(f"{text}\n"):
        _read_part(notice, name.strip(), section)
    notice.days.sort()
    if not notice.days:
        notice.doubts.append("没有读出放假的日子。请贴上通知里“一、元旦：1月1日……放假……”这几段。")
    elif not any((d.day.month, d.day.day) == (10, 1) and d.is_off for d in notice.days):
        notice.doubts.append("没有读到国庆节，通知可能没有贴全。")
    return notice


def _read_part(notice: Notice, name: str, words: str) -> None:
    for sentence in re.split(r"[。；;\n]", words):
        off, on = "放假" in sentence or "休息" in sentence, "上班" in sentence
        if not (off or on):
            continue
        if off and on:  # 1月1日放假，1月4日上班
            head, _, tail = sentence.rpartition("，")
            _read_sentence(notice, name, head, is_off=True)
            _read_sentence(notice, name, tail, is_off=False)
        else:
            _read_sentence(notice, name, sentence, is_off=off)


def _read_sentence(notice: Notice, name: str, words: str, *, is_off: bool) -> None:
    days = list(_parse_days(notice, name, words))
    known = {entry.day for entry in notice.days}
    notice.days += [NoticeDay(day, name, is_off) for day in days if day not in known]
    count = COUNT.search(words)
    if is_off and count and int(count[1]) != len(days):
        notice.doubts.append(f"{name}：通知写共{count[1]}天，读出{len(days)}天，请核对。")
    if is_off and "连休" in words and not count:
        notice.doubts.append(f"{name}：与周末连休，周末本来就不上班，不另外登记。")


def _parse_days(notice: Notice, name: str, words: str) -> Iterator[date]:
    year, month = notice.year, 0
    for match in SPAN.finditer(words):
        ends = []
        for start in (1, 5):
            year_text, month_text, day_text, weekday = match.groups()[start - 1 : start + 3]
            if day_text is None:
                continue
            year = int(year_text) if year_text else year
            month = int(month_text) if month_text else month
            day = _date(notice, name, year, month, int(day_text))
            if day is None:
                return
            _check_weekday(notice, name, day, weekday)
            ends.append(day)
        yield from _expand_range(notice, name, ends[0], ends[-1])


def _date(notice: Notice, name: str, year: int, month: int, day: int) -> date | None:
    try:
        return date(year, month, day)
    except ValueError:
        notice.doubts.append(f"{name}：没有{year}年{month}月{day}日这一天，请核对。")
        return None


def _check_weekday(notice: Notice, name: str, day: date, remark: str | None) -> None:
    real, match = WEEKDAYS[day.weekday()], _WEEKDAY.search(remark or "")
    if match and parse_weekday(match[0][-1]) != day.weekday():
        words, written = format_day(day), match[0][-1]
        notice.doubts.append(f"{name}：{words}是周{real}，通知写的是周{written}，年份可能不对。")


def _expand_range(notice: Notice, name: str, first: date, last: date) -> Iterator[date]:
    length = (last - first).days
    if not 0 <= length < MAX_HOLIDAY_DAYS:
        notice.doubts.append(f"{name}：{first}至{last}不像一次放假，没有登记。")
        return
    yield from (first + timedelta(days=n) for n in range(length + 1))
