"""Parse a row or column heading that names a period: 本季度, 本年累计, 上年同期, 二季度."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import takewhile

from daibiao.figures.codes import figure_of, is_of_stocks
from daibiao.figures.comparisons import AGAINST, LAST_YEAR
from daibiao.figures.subperiods import YEAR_TO_DATE, is_range_of_months
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.reader.selection import in_days
from daibiao.papers.reports.reader.setting import CountedYears
from daibiao.text.prose.lexicon.vocabulary import Role, words_of
from daibiao.text.prose.periods import NamedPeriod, read_period
from daibiao.text.prose.quantities.blanks import BLANK_QUARTER

_ENDING = "(?:数|数量|完成|完成数|完成情况|情况)?"
_THIS_PERIOD = lazy_re(f"(?:本期|当期){_ENDING}")
_THIS_QUARTER = lazy_re(f"(?:本季度?|当季度?){_ENDING}")
_YEAR_SO_FAR = lazy_re(
    f"(?:(?:本年度?|今年|当年|年度|年初以来|年初至今)累计|今年以来|累计){_ENDING}"
)
_WHOLE_YEAR = lazy_re("(?:全年|年度)(?:[合累总]计)")
_LAST_YEAR = lazy_re("(?:去年|上年度?)同期(?P<so_far>累计)?数?")
_LABELLED_TIME = lazy_re("(统计|截止)(?:时间|期间|时段|区间|日期)[：:]([^：:]*)")
_IS_TITLE = lazy_re("表|情况|统计|台账|数据")
_QUARTERS = frozenset({"1-3", "4-6", "7-9", "10-12"})


@dataclass(frozen=True)
class HeadingTime:
    """The days that a cell's headings name: a `stretch` of the year, perhaps of last year.

    By default they are the paper's period. Days that lie outside it are not `is_countable`.
    """

    stretch: str = ""
    is_of_last_year: bool = False
    is_countable: bool = True

    def narrow(self, code: str) -> str:
        """Return the statistic code limited to these days; "" if that is not possible."""
        if not self.is_countable:
            return ""
        # What there is on the cut-off day is the same for the year so far, but for no other part.
        if self.stretch and not (self.stretch == YEAR_TO_DATE and is_of_stocks(code)):
            code = in_days(code, self.stretch, None)
        code += f"{AGAINST}{LAST_YEAR}" if self.is_of_last_year else ""
        return code if figure_of(code) else ""


def period_lines(lines: Iterable[str]) -> Iterator[NamedPeriod]:
    """Yield the period that each title, 统计时间： line or bare period line names."""
    for line in lines:
        if labelled := _LABELLED_TIME.search(line.replace("\t", "")):
            named = read_period(labelled[1] + labelled[2] if labelled[1] == "截止" else labelled[2])
        elif "\t" in line or "：" in line:
            continue
        else:
            named = read_period(line)
        if named.words and (labelled or named.ends or _IS_TITLE.search(line)):
            yield named


def period_of_form(text: str) -> NamedPeriod:
    """Return the time that the lines above a form's first table name; without `words` if none.

    2026年人大工作统计表 may have 统计时间：1至9月 below it.
    """
    head = takewhile(lambda line: line.count("\t") < 1 + ("：" in line), text.split("\n"))
    named = [*period_lines(line for line in head if "。" not in line)] if "\t" in text else []
    if not named:
        return NamedPeriod(rest="")
    part = next((period for period in named if period.ends or period.is_unclear), named[0])
    return part if part.names_a_year else replace(part, year=named[0].year)


def lacks_quarter(text: str, frame: CountedYears) -> bool:
    """Return whether a form's title leaves its quarter blank, and the paper counts no quarter."""
    head = text.partition("\t")[0]
    is_form = "\t" in text and "。" not in head
    return is_form and frame.months not in _QUARTERS and bool(BLANK_QUARTER.search(head))


def split_time(labels: Sequence[str], frame: CountedYears) -> tuple[list[str], HeadingTime]:
    """Return the labels that are no period, and the days that the others name together."""
    times = {label: _time_of(label, frame) for label in labels} if not frame.years else {}
    named = [time for time in times.values() if time]
    stretches = {time.stretch for time in named} - {""}
    return [label for label in labels if not times.get(label)], HeadingTime(
        stretch=min(stretches, default=""),
        is_of_last_year=any(time.is_of_last_year for time in named),
        is_countable=len(stretches) <= 1 and all(time.is_countable for time in named),
    )


def is_running_total(label: str) -> bool:
    """Whether a heading asks for the year so far, which in its first quarter is that quarter."""
    return bool(_YEAR_SO_FAR.fullmatch(label) or _WHOLE_YEAR.fullmatch(label))


def _time_of(label: str, frame: CountedYears) -> HeadingTime | None:
    so_far = YEAR_TO_DATE if frame.begins_late else ""
    if _THIS_PERIOD.fullmatch(label):
        return HeadingTime()
    if _THIS_QUARTER.fullmatch(label):
        return HeadingTime(is_countable=frame.months in _QUARTERS)
    # In a year's form, 累计 alone may reach back over the whole term.
    if _YEAR_SO_FAR.fullmatch(label) and (frame.months or not label.startswith("累计")):
        return HeadingTime(so_far)
    if _WHOLE_YEAR.fullmatch(label):
        return HeadingTime(so_far, is_countable=not frame.months or frame.months.endswith("-12"))
    if match := _LAST_YEAR.fullmatch(label):
        return HeadingTime(so_far if match["so_far"] else "", is_of_last_year=True)
    return _part_of_year(label, frame)


def _part_of_year(label: str, frame: CountedYears) -> HeadingTime | None:
    """Return the months that a heading such as 二季度 names; None for any other heading.

    Months outside the paper's period are marked as not countable.
    """
    words = words_of(label, 0, len(label))
    if (
        len(words) != 1
        or words[0].role is not Role.WHEN
        or not is_range_of_months(words[0].meaning)
    ):
        return None
    months = words[0].meaning
    if months == frame.months:
        return HeadingTime()
    return HeadingTime(months, is_countable={*_months_of(months)} <= {*_months_of(frame.months)})


def _months_of(stretch: str) -> range:
    first, _, last = (stretch or "1-12").partition("-")
    return range(int(first), int(last or first) + 1)
