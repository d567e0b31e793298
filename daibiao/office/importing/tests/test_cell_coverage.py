"""Every cell ends in a field, a remark or a question, unless it is a serial number or the like."""

from collections.abc import Iterator
from typing import Any

import pytest

from daibiao.lib.cell_text import is_ditto, is_nothing
from daibiao.lib.sheets import read
from daibiao.office.importing.layouts.parsers.unmapped_columns import is_auxiliary_heading
from daibiao.office.importing.pipeline import pages
from daibiao.office.importing.tests.samples import TOWNS, lines, page, town
from daibiao.office.parsing.cells import as_text
from daibiao.office.parsing.lines import ImportLine, ImportPage, UnreadColumn
from tests.support.shared_samples import shared

ROWS = [
    ["反映时间", "反映人", "反映内容", "户口本页", "天气", "签字"],
    ["3月1日", "王一", "路坏了", "第三页", "晴", "王一"],
    ["3月2日", "王二", "灯坏了", "", "", "王二"],
]


def test_an_unmapped_column_stays_in_the_remark() -> None:
    assert [line.unmapped_cells for line in lines(ROWS)] == [("户口本页：第三页", "天气：晴"), ()]
    assert page(ROWS).unread == [UnreadColumn("户口本页", 1)]  # 天气 is known as needless


@pytest.mark.slow
@pytest.mark.parametrize("name", TOWNS)
@pytest.mark.sweep(1)
def test_every_filled_cell_is_accounted_for(name: str) -> None:
    folder = shared() / "registers" / "dev" / name
    context, _ = town(folder)
    lost = []
    for path in sorted((folder / "registers").iterdir()):
        workbook = read(path)
        rows = {sheet.name: sheet.rows for sheet in workbook}
        for read_page in pages(workbook, context):
            if read_page.register and read_page.layout == "table":
                lost += [(path.name, *cell) for cell in _lost(read_page, rows[read_page.sheet])]
    assert lost == []


def _lost(read_page: ImportPage, rows: list[list[Any]]) -> Iterator[tuple[int, str, Any]]:
    table: Any = read_page.source
    headings = {heading.column: heading for heading in table.header.headings}
    for line in read_page.lines:
        fields = {column: name for name, column in line.columns.items()}
        for column, value in enumerate(rows[line.row - 1]):
            if value in ("", None) or (isinstance(value, str) and _is_mark(value)):
                continue
            heading = headings.get(column)
            word = heading.spellings[-1] if heading else ""
            kept = _ends(line, fields[column]) if column in fields else _stays(line, value)
            if not (kept or is_auxiliary_heading(word)):
                yield line.row, word, value


def _is_mark(text: str) -> bool:
    return is_nothing(text) or is_ditto(text)


def _ends(line: ImportLine, name: str) -> bool:
    """In its field, or in a question."""
    return name in line.values or any(problem.field == name for problem in line.problems)


def _stays(line: ImportLine, value: Any) -> bool:
    return any(text.endswith(f"：{as_text(value)}") for text in line.unmapped_cells)


def test_only_serial_signature_and_total_headings_are_auxiliary() -> None:
    words = ["序号", "领取人签名", "满意率", "合计收入"]
    assert all(map(is_auxiliary_heading, words))
    assert not any(map(is_auxiliary_heading, ["联系电话", "天气", "经办人", "概率"]))
