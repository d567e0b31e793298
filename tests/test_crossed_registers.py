"""A law: a form may cross any register by two of its declared choices, and gets a plain count."""

from collections import Counter
from collections.abc import Iterator
from itertools import pairwise, product

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.codes import require_figure
from daibiao.figures.count import count
from daibiao.figures.register_queries.columns import ChoiceColumn
from daibiao.figures.register_queries.registers import QUERY_REGISTERS, QueryRegister, option_key
from daibiao.lib.periods import Period
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.tables.cross_cells import read_cross_cell

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("story")]
YEAR = Period.year(2025)
OPTIONS_TRIED = 2  # of each column, the commonest
MIN_CELLS = 20


def stored_choices(register: QueryRegister) -> list[ChoiceColumn]:
    """Return the columns whose options are stored as they are; a state depends on the day."""
    columns = (register.columns.get(field) for field in register.fixed)
    return [one for one in columns if isinstance(one, ChoiceColumn) and not one.is_state]


def heading_of(column: ChoiceColumn) -> str:
    """Return the heading as a question, if it has one: 会上会下 does not say what 是 means."""
    return next((one for one in column.aliases if one.startswith("是否")), column.heading)


def cells_of(register: QueryRegister) -> Iterator[tuple[list[str], int]]:
    """Yield the headings of each cell, and how many of the register's rows have both choices."""
    rows = register.source.rows(Township.objects.all(), YEAR).filter(register.where(YEAR))
    for columns in pairwise(stored_choices(register)):
        pairs = [
            tuple(map(option_key, row)) for row in rows.values_list(*(c.path for c in columns))
        ]
        common = [
            [value for value, _ in Counter(values).most_common() if value in column.options]
            for column, values in zip(columns, zip(*pairs, strict=True), strict=False)
        ]
        for values in product(*(one[:OPTIONS_TRIED] for one in common)) if pairs else ():
            headings = [
                words
                for column, value in zip(columns, values, strict=True)
                for words in (heading_of(column), column.options[value].label)
            ]
            yield headings, pairs.count(values)


def test_a_cell_under_two_choices_is_the_number_of_rows_that_have_both() -> None:
    compared, differing = 0, {}
    for register in QUERY_REGISTERS.values():
        for headings, expected in cells_of(register):
            readings = read_cross_cell(headings, f"2025年{register.subject}统计表", TownSetting())
            figures = [require_figure(reading.code) for reading in readings[:1]]
            counted = [one.value for one in count(Township.objects.all(), YEAR, figures).values()]
            compared += 1
            if counted != [expected]:
                differing[register.subject, *headings] = counted, expected
    assert differing == {}
    assert compared >= MIN_CELLS


@pytest.mark.parametrize(
    ("caption", "is_exact"),
    [("一、人大代表构成情况", True), ("（二）2025年代表结构表", True), ("一、优秀代表构成", False)],
)
def test_the_number_of_a_caption_is_no_unknown_filter(caption: str, *, is_exact: bool) -> None:
    (reading,) = read_cross_cell(["县人大代表", "代表人数", "男"], caption, TownSetting())
    assert (reading.code, reading.is_exact) == ("query.deputies@level=county@sex=male", is_exact)
