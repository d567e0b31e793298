"""Write a table's rows from the records into a draft; typed cells stay with their record."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from hashlib import sha256
from itertools import accumulate, pairwise
from typing import NamedTuple

from daibiao.core.places.models import Township
from daibiao.papers.reports.drafts.draft import Draft, Paragraph, chip
from daibiao.papers.reports.drafts.list_rows import (
    COVERED_CELL,
    MERGED_CELL,
    CellPieces,
    cell_text,
    code_of_row,
    find_header,
    is_written,
    join_cells,
    row_code,
    split_cells,
)
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.cells import ListCells
from daibiao.papers.reports.filling.lists.reading import FoundList
from daibiao.papers.reports.filling.lists.records import ListedRecord, bare_name
from daibiao.papers.reports.filling.lists.settings import (
    BY_HAND,
    FIGURE,
    NOTHING,
    SERIAL,
    ListPage,
    ListSettings,
    rows_of_pages,
)
from daibiao.papers.reports.filling.lists.totals import with_totals
from daibiao.text.documents.blanks import BLANK, is_spare_row
from daibiao.text.documents.parsed_document import Origin
from daibiao.text.prose.cells import is_blank_cell

Row = list[CellPieces]


class OldRow(NamedTuple):
    """A table row before it is rewritten; `origin` is its position in the file, if preprinted."""

    record: ListedRecord | None
    cells: Row
    origin: Origin | None = None


@dataclass(frozen=True)
class WrittenList:
    """A table of records as written into a draft, with its `pages` and its rows' `records`.

    `not_found` are the typed names that match no record, by row.
    """

    settings: ListSettings
    cells: ListCells
    pages: Sequence[ListPage]
    records: Sequence[ListedRecord] = ()
    not_found: Mapping[int, str] = field(default_factory=dict)

    @property
    def rows(self) -> list[int]:
        """The paragraph indexes of the list's rows."""
        return rows_of_pages(self.pages)

    @property
    def added_rows(self) -> int:
        """How many more rows the list has than the form provides."""
        is_typed = self.settings.name_column is not None
        return 0 if is_typed else max(0, len(self.rows) - self.settings.spare_rows)


def with_own_rows(draft: Draft, found: Sequence[FoundList]) -> Draft:
    """Return the draft with the form's preprinted rows and totals put back under each header."""
    start = 0
    for found_list in found:
        start = max(start, found_list.settings.header_index(draft) or 0)
        for own_rows in found_list.own_rows:
            if (header := find_header(draft, found_list.settings.header, start)) is not None:
                start = header + 1
                draft = draft.spliced(start, start, own_rows)
    return draft


def write_lists(
    draft: Draft, lists: Sequence[ListSettings], scope: ReportScope
) -> tuple[Draft, list[WrittenList]]:
    """Return the draft with its tables of records up to date, and each such table it still has.

    A list whose records and settings have not changed since it was written is left as it is.
    Raises TooManyRows.
    """
    written, start = [], 0
    for settings in lists:
        if scope.town and (pages := settings.pages_in(draft, start)):
            draft, table = _ListWriter(settings, scope, scope.town).write(draft, pages)
            written.append(table)
            start = table.pages[-1].rows.stop
    return draft, written


def typed_rows(draft: Draft) -> set[str]:
    """Return the codes of the listed records in whose rows somebody has typed."""
    rows = ((code_of_row(row), row) for row in draft.paragraphs)
    return {code for code, row in rows if code and any(map(is_written, split_cells(row)))}


class _ListWriter:
    def __init__(self, settings: ListSettings, scope: ReportScope, town: Township) -> None:
        self.settings, self.cells = settings, ListCells(settings, scope, town)

    def write(self, draft: Draft, pages: Sequence[ListPage]) -> tuple[Draft, WrittenList]:
        settings, old = self.settings, [draft.paragraphs[at] for at in rows_of_pages(pages)]
        pairs, not_found = (self._typed if settings.name_column is not None else self._selected)(
            old
        )
        records = [row.record for row in pairs if row.record]
        listed = self.cells.in_order() if self._selects_rows else records
        fresh = self._fresh_cells(listed)
        paper = self.cells.scope.period, self.cells.scope.subject
        digest = sha256(
            repr((settings.links, settings.is_settled, paper, fresh)).encode()
        ).hexdigest()
        if digest != settings.digest:
            rows = self._with_open_places([*self._merged(pairs, fresh)], pairs)
            origins = [None] * (len(rows) - len(pairs)) + [row.origin for row in pairs]
            draft, pages = self._with_rows(draft, pages, rows, origins)
            codes = tuple(row_code(record.key) for record in listed) if self._selects_rows else ()
            counted = (at for at, link in enumerate(settings.links) if link.startswith(FIGURE))
            settings = settings.changed(digest=digest, listed=codes, counted=tuple(counted))
        draft = with_totals(draft, pages, self.cells)
        return draft, WrittenList(settings, self.cells, pages, records, not_found)

    def _with_rows(
        self,
        draft: Draft,
        pages: Sequence[ListPage],
        rows: Sequence[Row],
        origins: Sequence[Origin | None],
    ) -> tuple[Draft, list[ListPage]]:
        """Return the draft with the rows spread over the pages; the last takes all that remain."""
        bounds = [*accumulate(self.settings.page_rows[: len(pages) - 1], initial=0), len(rows)]
        written, shift = [], 0
        for page, (first, end) in zip(pages, pairwise(bounds), strict=True):
            own, start = self._with_side_label(rows[first:end]), page.rows.start + shift
            joined = map(join_cells, own, [*origins[first:end], None], strict=False)
            draft = draft.spliced(start, start + len(page.rows), joined)
            written.append(ListPage(page.header + shift, range(start, start + len(own))))
            shift += len(own) - len(page.rows)
        return draft, written

    def _with_side_label(self, rows: Sequence[Row]) -> Sequence[Row]:
        """Return a page's rows with any side label merged down them, even if there is no record."""
        if not self.settings.side_label:
            return rows
        first, *others = rows or [self._cells_of(None)]
        labelled: Row = [(self.settings.side_label,), *first[1:]]
        return [labelled, *([COVERED_CELL, *row[1:]] for row in others)]

    @property
    def _selects_rows(self) -> bool:
        return self.settings.name_column is None and self.settings.is_settled

    def _cells_of(self, row: Paragraph | None) -> Row:
        """Return a row's cells without the side label, which belongs to no record."""
        cells = split_cells(row) if row else []
        if cells and self.settings.side_label:
            cells[0] = ()
        return cells + [()] * (len(self.settings.links) - len(cells))

    def _typed(self, old: Sequence[Paragraph]) -> tuple[list[OldRow], dict[int, str]]:
        """Return each row with the record that it names, and the names that are no record's."""
        rows = [*map(self._cells_of, old)]
        names = [cell_text(row[self.settings.name_column or 0]) for row in rows]
        records = [self.cells.by_name.get(bare_name(name)) for name in names]
        unknown = {
            at: name for at, name in enumerate(names) if is_written((name,)) and not records[at]
        }
        return [*map(OldRow, records, rows, (row.origin for row in old), strict=True)], unknown

    def _selected(self, old: Sequence[Paragraph]) -> tuple[list[OldRow], dict[int, str]]:
        """Return (rows, {}): a row for each record not deleted by hand, then hand-added rows."""
        present = {code: row for row in old if (code := code_of_row(row))}
        deleted = {*self.settings.listed} - present.keys() if present else set()
        records = self.cells.in_order() if self.settings.is_settled else []
        kept = (record for record in records if row_code(record.key) not in deleted)
        own = (OldRow(None, self._cells_of(row), row.origin) for row in old if not code_of_row(row))
        return [
            *(OldRow(record, self._cells_of(present.get(row_code(record.key)))) for record in kept),
            *(row for row in own if not is_spare_row([*map(cell_text, row.cells)])),
        ], {}

    def _fresh_cells(self, records: Sequence[ListedRecord]) -> dict[int, Row]:
        columns = [
            self.cells.column(link, records, self.settings.unit_words(at))
            for at, link in enumerate(self.settings.links)
        ]
        return {record.key: [column[at] for column in columns] for at, record in enumerate(records)}

    def _merged(self, pairs: Sequence[OldRow], fresh: dict[int, Row]) -> Iterator[Row]:
        for number, (record, old, _) in enumerate(pairs, 1):
            row, is_spare = [*old], is_spare_row([*map(cell_text, old)])
            for at, link in enumerate(self.settings.links):
                if at in self.settings.merged and not is_written(old[at]):
                    row[at] = MERGED_CELL
                elif record is None:
                    has_blank = any(is_blank_cell(cell_text(cell)) for cell in row[:at])
                    # A name that is not found is one open place, and a spare row is none.
                    is_typed = self.settings.name_column is not None
                    if is_typed and (has_blank or is_spare) and is_blank_cell(cell_text(row[at])):
                        row[at] = ()
                elif link == BY_HAND:
                    was_count = at in self.settings.counted and not is_written(old[at])
                    is_listed = was_count or bool(code_of_row(join_cells([old[at]])))
                    row[at] = (BLANK,) if is_listed or not old[at] else old[at]
                elif not is_written(old[at]):
                    is_serial = link == SERIAL
                    serial = (chip(row_code(record.key), str(number)),)
                    row[at] = serial if is_serial else fresh[record.key][at]
            yield row

    def _with_open_places(self, rows: list[Row], pairs: Sequence[OldRow]) -> list[Row]:
        """Return the rows with a blank to prompt the clerk in each column that has no source.

        A list whose rows are not confirmed gets a single blank in a new first row instead.
        """
        links = self.settings.links
        if not self.settings.is_settled:
            first = next((at for at, link in enumerate(links) if link not in {SERIAL, NOTHING}), 0)
            return [[(BLANK,) if at == first else () for at in range(len(links))], *rows]
        listed = [row for row, old in zip(rows, pairs, strict=True) if old.record]
        for at in self.settings.open_columns:
            if listed and not any(row[at] for row in listed):
                listed[0][at] = (BLANK,)
        return rows
