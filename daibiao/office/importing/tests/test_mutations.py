"""Other words, other orders, other names of sheets: the same columns must be found."""

import random
from pathlib import Path

import pytest

from daibiao.lib.sheets import Sheet, read
from daibiao.office.importing.detect.scoring.matching import choose
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.tables.boundaries import find_headers
from daibiao.office.importing.layouts.tables.headers import TableHeader
from daibiao.office.importing.tests.samples import TOWNS, town
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.schemas import ImportField
from tests.support.shared_samples import shared
from tests.support.single_sheets import sheet_pages

pytestmark = pytest.mark.slow


def tables(folder: Path) -> list[tuple[TableHeader, list[list[object]], RegisterMatch]]:
    read_tables = []
    for path in sorted((folder / "registers").iterdir()):
        for sheet in read(path):
            for header in find_headers(sheet.rows)[:1] if not sheet.hidden else ():
                body = sheet.rows[header.row + header.height :][:200]
                known = choose(header.headings, body).match
                if known and not known.matrix:
                    read_tables.append((header, body, known))
    return read_tables


def other_words(
    header: TableHeader, known: RegisterMatch, dice: random.Random
) -> list[ColumnHeading]:
    """Each heading replaced by a synonym that only its field has."""
    field_at = {column: name for name, column in known.columns.items()}
    return [
        _other(heading, known.kind.field(field_at.get(heading.column, "")), known, dice)
        for heading in header.headings
    ]


def _other(
    heading: ColumnHeading, field: ImportField | None, known: RegisterMatch, dice: random.Random
) -> ColumnHeading:
    if field is None or field.name.endswith("remark"):
        return heading
    words = [
        w for w in field.words if len(w) > 1 and sum(w in f.words for f in known.kind.fields) == 1
    ]
    unit = "（万元）" if "万" in heading.unit else ""
    return ColumnHeading(heading.column, dice.choice(sorted(words)) + unit) if words else heading


@pytest.mark.parametrize("name", TOWNS)
@pytest.mark.sweep(1)
def test_synonym_headings_map_to_the_same_columns(name: str) -> None:
    dice = random.Random(name)  # noqa: S311 - a test's dice
    wrong, tried = [], 0
    for header, body, known in tables(shared() / "registers" / "dev" / name):
        for _ in range(2):
            again = choose(other_words(header, known, dice), body).match
            tried += 1
            if again is None or again.kind != known.kind or again.columns != known.columns:
                wrong.append(known.kind.code)
    assert len(wrong) <= tried // 25, wrong


def other_order(sheet: Sheet) -> list[int]:
    """The columns shuffled; those under one heading stay together."""
    groups: list[list[int]] = []
    texts = find_headers(sheet.rows)[0].texts
    for column in range(max(map(len, sheet.rows))):
        if column < len(texts) and not texts[column] and groups:
            groups[-1].append(column)
        else:
            groups.append([column])
    random.Random(sheet.name).shuffle(groups)  # noqa: S311 - a test's dice
    return [column for group in groups for column in group]


@pytest.mark.parametrize("name", TOWNS)
def test_reordered_columns_and_renamed_sheet_give_the_same_result(name: str) -> None:
    folder = shared() / "registers" / "dev" / name
    context, _ = town(folder)
    for path in sorted((folder / "registers").glob("*.csv")):
        sheet = read(path).sheets[0]
        order = other_order(sheet)
        shuffled = Sheet(
            "表", [[row[c] if c < len(row) else "" for c in order] for row in sheet.rows]
        )
        before, after = (
            next(iter(sheet_pages(each, context, named=each is not sheet)))
            for each in (sheet, shuffled)
        )
        assert after.register == before.register
        before_by_row = {line.row: line.values for line in before.lines}
        assert {line.row: line.values for line in after.lines} == before_by_row
