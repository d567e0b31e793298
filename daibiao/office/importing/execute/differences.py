"""Measure the effect of a rule or column by parsing the table with it and without it."""

from collections import Counter
from collections.abc import Collection, Iterable
from dataclasses import replace
from typing import Any

from daibiao.office.importing.execute.choices import cell_text
from daibiao.office.importing.execute.rewrites import PreparedSheet
from daibiao.office.importing.execute.table_shape import ShapedTable
from daibiao.office.importing.execute.tables import execute
from daibiao.office.importing.plan.model import EXTRA, REMARK, TablePlan
from daibiao.office.parsing.lines import FILLED_DOWN, POSSIBLY_UNREAD_FACT, ImportPage

MAX_ROWS = 500  # the table is read once for each part that is tried

# By register, row and place in the row: a line's values, and all else that it says.
Lines = dict[tuple[str, int, int], tuple[dict[str, Any], list[Any]]]


def collect_lines(pages: Iterable[ImportPage], *, with_remarks: bool = True) -> Lines:
    lines: Lines = {}
    seen = Counter[tuple[str, int]]()
    for line in (line for page in pages for line in page.lines):
        place = (line.register, line.row)
        seen[place] += 1
        # The notice of a rule is no further cell that it changes.
        codes = [problem.code for problem in line.problems if problem.code != FILLED_DOWN]
        facts = {name: fact for name, fact in line.facts.items() if name != POSSIBLY_UNREAD_FACT}
        values = {n: v for n, v in line.values.items() if with_remarks or not n.endswith("remark")}
        lines[*place, seen[place]] = values, [line.standing, facts, codes if with_remarks else ()]
    return lines


def count_differences(one: Lines, other: Lines) -> int:
    """Count the values that differ between two readings of a table.

    A record that differs only in status, facts or problems counts as one.
    """
    cells = 0
    for key in one.keys() | other.keys():
        (values, rest), (others, other_rest) = one.get(key, ({}, [])), other.get(key, ({}, []))
        differing = sum(values.get(name) != others.get(name) for name in {*values, *others})
        cells += differing or rest != other_rest
    return cells


def find_consulted(source: PreparedSheet, plan: TablePlan, table: ShapedTable) -> set[str]:
    """Return the names of the unmapped columns whose cells still affect a record's values.

    Of a long table only the first rows are tried.
    """
    place, headings = table.place, table.columns(plan.blocks)
    table = replace(table, place=replace(place, end=min(place.end, place.header.row + MAX_ROWS)))
    extra = (c.name for c in plan.columns if c.use == EXTRA and c.name in headings)
    body = table.place.body
    names = [name for name in extra if any(cell_text(row, headings[name].column) for row in body)]

    def read_without(withheld: Collection[str]) -> Lines:
        columns = [replace(c, use=REMARK) if c.name in withheld else c for c in plan.columns]
        pages = execute(source, replace(plan, columns=columns), table)
        return collect_lines(pages, with_remarks=False)

    if not names or (whole := read_without(())) == (bare := read_without(names)):
        return set()
    if len(names) == 1:
        return {*names}
    # Either of two columns may say the same; each then shows only without the other.
    return {
        name
        for name in names
        if read_without([name]) != whole or read_without({*names} - {name}) != bare
    }
