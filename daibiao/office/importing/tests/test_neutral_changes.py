"""A change to a table's form alone does not change the values that are read from it."""

from collections import Counter
from collections.abc import Iterator
from datetime import date
from random import Random

import pytest

from daibiao.lib.sheets import Sheet, Workbook, read
from daibiao.lib.sheets.model import trim_rows
from daibiao.office.importing.layouts.tables.boundaries import find_headers
from daibiao.office.importing.pipeline import pages
from daibiao.office.parsing.lines import ImportPage, RowKind, WorkbookContext
from daibiao.office.parsing.schemas import schemas_by_code
from tests.support import truth
from tests.support.table_variants import VARIANTS, Rows, Table

SAMPLE_ROWS = 24
MIN_RECORDS = 3


def parse(name: str, rows: Rows, context: WorkbookContext) -> list[ImportPage]:
    return list(pages(Workbook([Sheet(name, trim_rows(rows))], "xlsx"), context))


def count_values(parsed: list[ImportPage]) -> Counter[tuple[str, str, str]]:
    return Counter(
        (line.register, field, str(value))
        for page in parsed
        for line in page.lines
        for field, value in (*line.values.items(), ("standing", line.standing))
        if not field.endswith(("remark", "seq"))
    )


def sample_table(sheet: Sheet, context: WorkbookContext) -> Table | None:
    """Return the top of a sheet that starts with a single table, or None."""
    top = sheet.rows[:SAMPLE_ROWS]
    headers = [] if sheet.hidden else find_headers(top)
    if len(headers) != 1:
        return None
    width = max(map(len, top))
    rows = [[*row, *[""] * (width - len(row))] for row in top]
    page = parse(sheet.name, rows, context)[0]
    lines = page.lines if page.layout in ("table", "matrix") else ()
    records = tuple(sorted({line.row - 1 for line in lines if line.kind is RowKind.DATA}))
    if len(records) < MIN_RECORDS:
        return None
    kinds = {
        page.places.get(f.name, width): f.kind for f in schemas_by_code()[page.register].fields
    }
    return Table(rows, headers[0], records, {c: kind for c, kind in kinds.items() if c < width})


def distinct_tables(town: str) -> Iterator[tuple[str, Table, WorkbookContext]]:
    about = truth.read(town, "town.json")
    first, last = map(date.fromisoformat, about["period"])
    villages, seen = tuple(about["villages"]), set()
    for path in sorted((truth.folder(town) / "registers").rglob("*.*")):
        context = WorkbookContext(
            about["year"], about["town"], villages, first, last, called=path.stem
        )
        for sheet in read(path):
            if (table := sample_table(sheet, context)) and table.header.texts not in seen:
                seen.add(table.header.texts)
                yield sheet.name, table, context


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("town", "variants"),
    [
        *((town, ("column more", "group")) for town in ("qingsui", "wanglong", "yannao")),
        *((town, ("days", "numbers", "sums")) for town in ("qingsui", "weihe", "jiyuan")),
    ],
)
def test_variants_are_read_like_the_original(town: str, variants: tuple[str, ...]) -> None:
    tried, differences = set(), []
    for name, table, context in distinct_tables(town):
        expected = count_values(parse(name, table.rows, context))
        for variant in variants:
            if changed := VARIANTS[variant](table, Random(f"0 {variant} {town}/{name}")):  # noqa: S311
                tried.add(variant)
                actual = count_values(parse(name, changed[1], context))
                if actual != expected:
                    differences.append((name, changed[0], expected - actual, actual - expected))
    assert tried == set(variants)
    assert differences == []
