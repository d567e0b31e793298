"""A cached date cell gives the same result as a fresh one."""

from datetime import date

import pytest

from daibiao.office.parsing.date_cells import DateCellReader
from daibiao.office.parsing.lines import ImportLine
from daibiao.office.parsing.origins import WHOLE_CELL, LineValues
from daibiao.office.parsing.schemas import register_schema
from daibiao.office.parsing.validation import ValueFlaw
from daibiao.office.parsing.years import YearGuide


@pytest.mark.parametrize("raw", ["3月5日", "2025.3.5", "2月29日", "3月", date(2025, 3, 5), "待定"])
@pytest.mark.parametrize("name", ["received_on", "resulted_on"])
def test_a_repeated_cell_gives_the_same_date(name: str, raw: object) -> None:
    days, field = DateCellReader("received_on", YearGuide(2025)), register_schema("G13").field(name)
    assert field is not None
    first, second = (ImportLine("G13", row, LineValues({}, WHOLE_CELL), {}) for row in (4, 5))
    flaw = days.read(first, field, raw, {})
    flaws: list[ValueFlaw] = []
    if days.again(second, name, raw, flaws):
        assert (second.values, flaws) == (first.values, [flaw] if flaw else [])
    else:
        assert flaw is not None or not isinstance(first.values.get(name), date)
