"""Read the date or month that a title, a sheet name or a label gives all rows of a table."""

import re
from collections.abc import Sequence
from datetime import date
from typing import Any

from daibiao.lib import dates
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.date_tokens import (
    DAY_WITHOUT_YEAR,
    MONTH,
    MONTH_AND_DAY,
    QUARTER,
    RANGE_MARK,
    YEAR_IN_CELL,
    month_group,
)
from daibiao.lib.dates import PartialDate
from daibiao.lib.lazy_regex import lazy_re
from daibiao.office.parsing.date_cells import as_value
from daibiao.office.parsing.defaults import last_day

_RANGE = re.compile(rf"{RANGE_MARK}\s*\d{{1,2}}\s*月|季度|半年|截至|截止")
_AS_OF = re.compile(r"截[至止]到?(?:日期|时间)?[:：]?")
_FILLED_IN = re.compile(r"(?:填[报表]|统计|制表)(?:日期|时间)[:：]?")
_BY_THEN = re.compile(r"[底末]?(?:之|以)?前")  # 均于3月底前答复 is when something else was done
_MONTH_OF_ALL = re.compile(
    rf"(?<![含括附及和加])20\d\d年{month_group()}份?(?=[）)]|$)"
)  # 民情记录（2023年12月）
_BY_COMMAS = re.compile(r"(20\d\d)、(\d{1,2})、(\d{1,2})(?!\d)")
_HALF = re.compile(f"[上下]半年|{QUARTER}")
_MONTH_TAB = re.compile(rf"^(?:20\d\d年)?{month_group()}份?")
_DAY_TAB = lazy_re(f"{YEAR_IN_CELL}{DAY_WITHOUT_YEAR}|{MONTH_AND_DAY}")
# It also stops at the 1. of a numbered line, whose later dates are not a title's.
_FIRST_DATE = lazy_re(rf"{YEAR_IN_CELL}?\d{{1,2}}[月./-](?:\d{{1,2}}[日号]?)?")
_OF_LAST_YEAR = re.compile(r"^(?:去年|上一?年度?)(?=\d)")
_SHORT_YEAR = lazy_re(
    rf"(?<![\d./-])[1-3]\d(?=年(?:度|{MONTH})|([./-])\d{{1,2}}\1\d{{1,2}}(?![\d./-]))|^[1-3]\d(?=年$)"
)
_NUMBERED = re.compile(
    r"(?:附?[表件册卷]\s*|^|(?<=\s))\d{1,2}-\d{1,2}(?=\s|[一-鿿])(?![日号])"
)  # 表3-2 决议


def with_whole_years(text: str) -> str:
    """Return the text with two-digit years expanded: 24年3月 → 2024年3月."""
    return _SHORT_YEAR.sub(r"20\g<0>", text)


def day_in(title: str, year: int) -> Any:
    """Return the date or month in a title (5月8日培训签到表); None for a range or deadline."""
    title = _BY_COMMAS.sub(r"\1.\2.\3", title.replace("元月", "1月"))
    title = _NUMBERED.sub("", with_whole_years(title))
    match = _FIRST_DATE.search(title)
    if match and match[0][-1] in "日号":  # 上半年（2025年6月20日）
        title = _HALF.sub("", title)
    if not match or _RANGE.search(title) or _BY_THEN.match(title[match.end() :]):
        return None
    return parse_date_text(match[0], year)


def day_of_state(above: Sequence[str], year: int, cutoff: date) -> date | None:
    """Return the "as of" date in the lines above a table (截至12月25日), or None.

    The date of filling in serves too, unless it is after `cutoff`, the end of the year reported on.
    """
    lines = [with_whole_years(remove_spaces(line)) for line in above]
    for value in _dates_after(_AS_OF, lines, year):
        if day := last_day(value):
            return day
    unlabelled = (day_in(line, year) for line in lines if "：" not in line)
    days = (*_dates_after(_FILLED_IN, lines, year), *unlabelled)
    return next((day for day in days if type(day) is date and day <= cutoff), None)


def _dates_after(label: re.Pattern[str], lines: Sequence[str], year: int) -> list[Any]:
    """Return the date that follows each occurrence of the label; None where none does."""
    return [parse_date_text(text, year) for line in lines for text in label.split(line)[1:]]


def default_month(tab: str, title: str, year: int) -> PartialDate | None:
    """Return the month in a tab or title (去年12月), used for dates that lack one; or None."""
    tab = _OF_LAST_YEAR.sub(f"{year - 1}年", with_whole_years(tab))
    month = _MONTH_TAB.match(tab) or _MONTH_OF_ALL.search(with_whole_years(title))
    return dates.read_month(month[0]) if month else None


def date_from_tab(tab: str, year: int) -> Any:
    """Return the date that is a tab's name, or the month that begins it; else None."""
    bare = with_whole_years(remove_spaces(tab))
    match = _DAY_TAB.fullmatch(bare) or _MONTH_TAB.match(bare)
    return parse_date_text(match[0], year) if match else None


def parse_date_text(text: Any, year: int) -> Any:
    written = dates.read(text)
    if not written.days or written.days[0].month is None or written.impossible or written.turned:
        return None
    return as_value(written, written.days[0].year or year)
