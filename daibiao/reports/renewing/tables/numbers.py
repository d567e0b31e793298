"""Numbers in the tables of a past report: row and heading of a cell are read as a sentence.

上滩村 under 接待选民（人次） asks what 上滩村接待选民XX人次 asks, so that no word is passed over.
"""

from __future__ import annotations

import re
from bisect import bisect
from collections.abc import Iterator, Sequence
from dataclasses import replace
from operator import itemgetter

from daibiao.figures.comparisons import AGAINST, MORE
from daibiao.prose.cells import (
    PLAIN_NUMBER,
    Cell,
    caption_of,
    is_number,
    lines_above_table,
    tables_in,
    with_tabs,
)
from daibiao.prose.claims.outline import lines_of
from daibiao.prose.claims.scope import ClaimScope, Mood, Time
from daibiao.prose.document import parse
from daibiao.prose.lexicon.vocabulary import NO_NAMES, Names
from daibiao.prose.quantities.slots import Slot
from daibiao.reports.gazetteer.index import as_town_names
from daibiao.reports.matching.reasons import Evidence, Reason
from daibiao.reports.matching.result import Binding
from daibiao.reports.renewing.tables.headings import MEASURES, figure_for_headings, nouns_in
from daibiao.reports.renewing.tables.labels import NIL_MARKS, is_among_numbers, labelled_numbers
from daibiao.reports.renewing.tables.measures import (
    apply_money_scale,
    in_yuan,
    measured_cells,
    unit_heading,
    without_measures,
)
from daibiao.reports.renewing.tables.sums import total_column_figures, total_row_figures

_SIGNS = frozenset("+-＋－−")  # before what changed since last year
_A_CHANGE = re.compile("^[+＋↑↓▲▼]|持平")
_COMPARED = "这是去年比出来的，请按今年的数改写"
_NOT_OF_THE_YEAR = "这张表说的不是全镇全年做了多少"


def with_cells(text: str, from_prose: Sequence[Binding], names: Names = NO_NAMES) -> list[Binding]:
    """Merge the bindings of prose and of cells; a cell's binding takes precedence."""
    cells = cell_bindings(text, [binding.slot for binding in from_prose], names)
    return [*{binding.slot.start: binding for binding in (*from_prose, *cells)}.values()]


def cell_bindings(text: str, slots: Sequence[Slot], names: Names = NO_NAMES) -> Iterator[Binding]:
    """A binding for each number that stands alone in a cell, and for each of `slots` that does so
    with its measure word, below a heading that says something of it.
    """
    tabbed = with_tabs(text)
    bindings = [*_cell_bindings(tabbed, slots, as_town_names(names))] if "\t" in tabbed else []
    slots_by_row = {
        (text.count("\n", 0, binding.slot.start), binding.figure): binding.slot
        for binding in bindings
    }
    for binding in bindings:
        figure, _, other = (binding.figure or "").partition(AGAINST)
        row = text.count("\n", 0, binding.slot.start)
        yield replace(binding, compared_slot=slots_by_row.get((row, figure))) if other else binding


def _cell_bindings(text: str, slots: Sequence[Slot], names: Names) -> Iterator[Binding]:
    measured = {slot.start: slot for slot in measured_cells(text, slots)}
    text = without_measures(text, measured.values())
    taken, year_words = {slot.start for slot in slots} - {*measured}, _year_words(text)
    above = [(-1, ClaimScope()), *((line.start, line.above) for line in lines_of(text, names))]
    problems = dict[int, str]()
    for rows in tables_in(text):
        scope = above[bisect(above, rows[0][0].start, key=itemgetter(0)) - 1][1]
        is_whole = (scope.time, scope.mood, scope.owner, scope.body) == (
            Time.YEAR,
            Mood.DONE,
            (),
            "",
        )
        subject, figures, text_above = (
            _table_subject(text, rows),
            dict[int, str](),
            lines_above_table(text, rows),
        )
        numbers = [
            read for read in labelled_numbers(rows, names) if taken.isdisjoint(read[0].places)
        ]
        for cell, labels in numbers if is_whole else ():
            read_labels = [year_words.get(label, in_yuan(label)) for label in labels]
            read_labels += [unit_heading(measured[cell.start])] if cell.start in measured else []
            match = figure_for_headings(read_labels, names)
            if subject and not match[0]:
                match = _match_with_subject(read_labels, subject, names) or match
            figures[cell.start], problems[cell.start] = match
        cells = [[(cell.start, cell.text) for cell in row] for row in rows]
        figures |= dict(total_column_figures(cells, figures))
        figures |= dict(total_row_figures(cells, figures))
        for cell, labels in numbers:
            figure = figures.get(cell.start, "")
            why = problems.get(cell.start, "") if is_whole else _NOT_OF_THE_YEAR
            if cell.text in NIL_MARKS and not (figure or is_among_numbers(cell, rows)):
                continue
            binding = _cell_binding(cell, (figure, "" if figure else why))
            slot = measured.get(cell.start)
            yield (
                replace(binding, slot=slot)
                if slot
                else apply_money_scale(binding, labels, text_above)
            )


def _year_words(text: str) -> dict[str, str]:
    """Headings that name the report's year, or the one before."""
    year = parse(text).reported_year() or 0
    return {
        f"{named_year}年{suffix}": words
        for named_year, words in ((year, "本年"), (year - 1, "上年"))
        for suffix in ("", "度", "完成", "完成数", "实际", "完成情况")
    }


def _table_subject(text: str, rows: Sequence[Sequence[Cell]]) -> list[str]:
    """What a table counts by the title over it, and the measure that a heading names."""
    things = nouns_in(caption_of(text, rows))
    if all(is_number(row[0].text) for row in rows[1:]):
        things = nouns_in(rows[0][0].text) or things  # 收到建议⇥已答复⇥已办结
    heads = "、".join(cell.text for cell in rows[0])
    measures = {unit for unit in MEASURES if re.search(f"{unit}数?(?:、|$|[)）])", heads)}
    return [*things[:1], *(measures if len(measures) == 1 else ())]


def _match_with_subject(
    labels: list[str], subject: list[str], names: Names
) -> tuple[str, str] | None:
    is_part = any(label.startswith("其中") for label in labels)
    match = ("", "") if is_part else figure_for_headings([*subject, *labels], names)
    return match if match[0] else None


def _cell_binding(cell: Cell, match: tuple[str, str]) -> Binding:
    """Build a cell's binding. `match` is the result of `figure_for_headings`."""
    comparison = match[0].partition(AGAINST)[2]
    words = (
        cell.text[1:]
        if comparison == MORE and cell.text[1:] and cell.text[:1] in _SIGNS
        else cell.text
    )
    words = "0" if words in NIL_MARKS else words
    is_plain = PLAIN_NUMBER.fullmatch(words)
    is_blank = is_plain is not None and not words[0].isdigit()
    slot = Slot(
        start=cell.start,
        end=cell.start + len(cell.text),
        text=cell.text,
        value=float(words) if is_plain and not is_blank else cell.text,
        approx=False,
        unit="",
        counted="",
        is_placeholder=is_blank,
        verb="",
    )
    why_not = _COMPARED if _A_CHANGE.search(cell.text) else "这一格的写法不是一个数"
    figure, why = match if is_plain else ("", why_not)
    return Binding(
        slot=slot,
        figure=figure or None,
        confidence=0.6 if figure else 0.0,
        objection=Evidence(Reason.TABLE_HEADINGS, why) if why else None,
    )
