"""Find the year of a work plan whose items are dated in another year than the import's."""

from collections.abc import Iterator
from typing import Any

from daibiao.lib import dates
from daibiao.office.importing.plan.guesses import GuessKind, SettledBy, TableGuess, guess_key
from daibiao.office.parsing.lines import ImportPage, RowKind
from daibiao.office.parsing.values import as_text, first_of
from daibiao.text.prose.periods import read_period

PLAN_SLUG = "plan-items"


def find_plan_year(page: ImportPage, year: int) -> Iterator[TableGuess]:
    """Yield a question about a work plan's year, if all its dates are in one other year."""
    lines = [line for line in page.lines if line.kind is RowKind.DATA]
    dated = [(line, named) for line in lines if (named := _year_of(line.values.get("due")))]
    years = {named for _, named in dated}
    if len(years) != 1 or year in years:
        return
    first, other = dated[0]
    is_minority = len(dated) * 2 <= len(lines)
    if is_minority and first.stated_year != other:
        return  # among 全年 and 第三季度, an item of next January is the plan's tail
    contents = [as_text(line.values.get("content")) for line in lines]
    guess = TableGuess(
        GuessKind.PLAN_YEAR,
        guess_key(GuessKind.PLAN_YEAR, year, other, contents),
        f"表里的时间都在{other}年，导入的年度是{year}年。这是哪一年的计划",
        (str(other), str(year)),
        first.cell("due"),
        subject="year",
    )
    if first.stated_year in (None, other):  # a title that says otherwise leaves it to the user
        guess.sentence = f"表里的时间都在{other}年，登记为{other}年的计划，不计入{year}年"
        guess.answer, guess.settled_by = str(other), SettledBy.DEFAULT
    yield guess


def _year_of(due: Any) -> int | None:
    if day := first_of(due):
        return day.year
    text = as_text(due)
    if days := dates.read_text(text).days:
        return days[0].year
    return read_period(text).year  # 2027年第一季度
