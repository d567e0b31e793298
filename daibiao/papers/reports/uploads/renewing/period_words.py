"""Update the time expressions of a report that is recounted for another period.

Dates and quarters that the product wrote are replaced. Other expressions are flagged unless they
still hold, as 全年 does a year later.
"""

import re
from collections.abc import Iterator

from daibiao.lib.date_text import format_day
from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.periods import Period
from daibiao.papers.reports.periods import QUARTERS, quarter_of
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED, TextEdit
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.times import SESSION
from daibiao.text.prose.reported_year import YEAR

OTHER_PERIOD_MESSAGE = "原来那份写的是另一段时间，请核对这里说的时间"
_N = "[0-9一二三四五六七八九十两]{1,3}"
_A_QUARTER = lazy_re(r"(?<![前后头至到、\d一二三四])第?([一二三四1-4])季度")
# where a stretch ends
UNTIL = (
    rf"(?:截至|截止到?)(?:20\d\d年)?(?:{_N}月(?:{_N}日|[底末])?|年[底末])|{_N}月?[至到—－~-]{_N}月份?"
    rf"|[前头]{_N}(?:个月|个?季度)"
)
ANY_TIME = (
    rf"{UNTIL}|(?:今年|本届|上次会议|(?:20\d\d年)?{_N}月(?:{_N}日)?|20\d\d年)以来|{_N}年来|半年来|全年|[上下]半年"
    rf"|(?:第?{_N}[至到、])?第?{_N}季度|20\d\d年{_N}月{_N}日(?=在|\s*\Z)|{SESSION}"
)
_UNTIL = lazy_re(UNTIL)
_ANY_TIME = lazy_re(ANY_TIME)
_NINE_MONTHS = 274  # days


def is_same_part_of_year(old: Period, new: Period) -> bool:
    """Whether two periods cover the same part of their years, apart from the cut-off day.

    A year may be counted until November or to its end, but January to August is not 上半年.
    """
    is_same_day = (old.first.month, old.first.day) == (new.first.month, new.first.day)
    is_of_a_year = new.book_years[0] == new.book_years[1]
    are_years = all((period.last - period.first).days > _NINE_MONTHS for period in (old, new))
    ends_alike = are_years or old.last.month == new.last.month
    return is_same_day and is_of_a_year and ends_alike and old.is_about_as_long_as(new)


def time_edits(text: str, old: Period, new: Period) -> Iterator[TextEdit]:
    """Yield non-overlapping edits that update or flag a text's dates for the new period."""
    taken: set[int] = set()
    for edit in (
        *_date_edits(text, old, new),
        *_quarter_edits(text, old, new),
        *_flag_times(text, old, new),
    ):
        if taken.isdisjoint(places := range(edit.start, edit.end)):
            taken.update(places)
            yield edit


def find_stale_times(text: str, old: Period, new: Period) -> Iterator[re.Match[str]]:
    """Yield the time expressions that may not hold for the new period."""
    if not is_same_part_of_year(old, new):
        yield from _ANY_TIME.finditer(text)
    elif (old.last.month, old.last.day) != (new.last.month, new.last.day):
        yield from _UNTIL.finditer(text)


def _date_edits(text: str, old: Period, new: Period) -> Iterator[TextEdit]:
    """Yield edits that replace the old period's first and last day with the new period's."""
    first, last = format_day(old.first), format_day(old.last)
    for pattern, words in (
        (f"{first}至{last}", f"{format_day(new.first)}至{format_day(new.last)}"),
        (f"{first}以来", f"{format_day(new.first)}以来"),
        (f"截至{last}", f"截至{format_day(new.last)}"),
        (f"(?:^|(?<=日期：)){last}$", format_day(new.last)),
    ):
        for match in re.finditer(pattern, text, re.MULTILINE):
            yield TextEdit(start=match.start(), end=match.end(), text=words)


def _quarter_edits(text: str, old: Period, new: Period) -> Iterator[TextEdit]:
    was, now = quarter_of(old), quarter_of(new)
    year = f"{old.last.year}年"
    if not (was and now):
        return
    for match in _A_QUARTER.finditer(text):
        if match[1] in {was[1], str(QUARTERS.index(was) + 1)}:
            has_year = text.endswith(year, 0, match.start())
            if has_year:
                start, new_words = match.start() - len(year), f"{new.last.year}年{now}"
            else:
                start, new_words = match.start(), now
            yield TextEdit(start=start, end=match.end(), text=new_words)


def _flag_times(text: str, old: Period, new: Period) -> Iterator[TextEdit]:
    yield from (_open_edit(text, *match.span()) for match in find_stale_times(text, old, new))
    # Years move by the title's. Where that is not the old report's own year, none can be moved.
    is_moved = parse(text).reported_year() == old.last.year
    title = len(text.partition("\n")[0])
    for match in YEAR.finditer(text):
        start, end = match.start(), match.end() + 1
        is_its_own = match[1] in {str(old.last.year), str(old.last.year + 1)}
        if not is_moved and is_its_own and old.last.year != new.last.year:
            yield _open_edit(text, start, end)
        elif not is_moved:
            yield TextEdit(start=start, end=end, text=text[start:end])
        elif start < title and not old.is_about_as_long_as(new):
            yield _open_edit(text, start, end, f"{new.last.year}年")


def _open_edit(text: str, start: int, end: int, words: str = "") -> TextEdit:
    marked = (words or text[start:end]) + UNCHECKED
    return TextEdit(start=start, end=end, text=marked, is_open=True, why=OTHER_PERIOD_MESSAGE)
