"""Write the rows of a list into a draft. What a person typed into them stays with its record."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from hashlib import sha256

from daibiao.core.places.models import Township
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import Draft, DraftInset, Paragraph, chip, piece_text
from daibiao.papers.reports.drafts.list_rows import (
    LIST_TOTAL,
    MERGED_CELL,
    CellPieces,
    code_of_row,
    find_header,
    join_cells,
    row_code,
    rows_below,
    split_cells,
)
from daibiao.papers.reports.filling.lists.cells import ListCells
from daibiao.papers.reports.filling.lists.reading import FoundList
from daibiao.papers.reports.filling.lists.records import ListedRecord, bare_name
from daibiao.papers.reports.filling.lists.settings import (
    BY_HAND,
    COLUMN,
    FIGURE,
    NOTHING,
    OPEN,
    SERIAL,
    TICK,
    ListSettings,
)
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM, adds_up
from daibiao.papers.reports.reader.tables.form_cells import CellKind, kind_of, names_total
from daibiao.papers.reports.values import format_number
from daibiao.papers.reports.writing.facts.scope import ReportScope
from daibiao.text.documents.blanks import BLANK, is_spare_row
from daibiao.text.prose.cells import is_blank_cell

_NUMBER = lazy_re(r"[0-9]{1,12}(?:\.[0-9]{1,4})?")
Row = list[CellPieces]
Pair = tuple[ListedRecord | None, Row]


@dataclass(frozen=True)
class WrittenList:
    """A list as it stands in the paragraphs `rows` of a draft.

    `records` are those of its rows, and `not_found` the typed names that are no record's, by row.
    """

    settings: ListSettings
    cells: ListCells
    rows: range
    records: Sequence[ListedRecord] = ()
    not_found: Mapping[int, str] = field(default_factory=dict)

    @property
    def added_rows(self) -> int:
        """How many rows the form's file gets beyond its own."""
        is_typed = self.settings.name_column is not None
        return 0 if is_typed else max(0, len(self.rows) - self.settings.spare_rows)


def with_own_rows(draft: Draft, found: Sequence[FoundList]) -> Draft:
    """Return the draft of a form with its named rows and its totals back under their headings."""
    start = 0
    for one in found:
        if (header := find_header(draft, one.settings.header, start)) is not None:
            start = header + 1
            draft = draft.spliced(start, start, one.own_rows)
    return draft


def write_lists(
    draft: Draft, lists: Sequence[ListSettings], scope: ReportScope
) -> tuple[Draft, list[WrittenList]]:
    """Return the draft with its lists by today's records, and each list that it still has.

    A list whose records and settings have not changed since it was written is left as it is.
    Raises TooManyRows.
    """
    written, start = [], 0
    for settings in lists:
        header = find_header(draft, settings.header, start)
        if scope.town and header is not None:
            draft, one = _ListWriter(settings, scope, scope.town).write(draft, header)
            written.append(one)
            start = one.rows.stop
    return draft, written


def typed_rows(draft: Draft) -> set[str]:
    """Return the codes of the listed records in whose rows somebody has typed."""
    rows = ((code_of_row(row), row) for row in draft.paragraphs)
    return {code for code, row in rows if code and any(map(_is_written, split_cells(row)))}


class _ListWriter:
    def __init__(self, settings: ListSettings, scope: ReportScope, town: Township) -> None:
        self.settings, self.cells = settings, ListCells(settings, scope, town)

    def write(self, draft: Draft, header: int) -> tuple[Draft, WrittenList]:
        span, settings = rows_below(draft, header), self.settings
        old = draft.paragraphs[span.start : span.stop]
        pairs, not_found = (self._typed if settings.name_column is not None else self._selected)(
            old
        )
        records = [record for record, _ in pairs if record]
        listed = self.cells.in_order() if self._selects_rows else records
        fresh = self._fresh_cells(listed)
        paper = self.cells.scope.period, self.cells.scope.subject
        digest = sha256(
            repr((settings.links, settings.is_settled, paper, fresh)).encode()
        ).hexdigest()
        rows = [*map(self._cells_of, old)]
        if digest != settings.digest:
            rows = self._with_open_places([*self._merged(pairs, fresh)], pairs)
            draft = draft.spliced(span.start, span.stop, map(join_cells, rows))
            span = range(span.start, span.start + len(rows))
            codes = tuple(row_code(one.key) for one in listed) if self._selects_rows else ()
            counted = (at for at, link in enumerate(settings.links) if link.startswith(FIGURE))
            settings = settings.changed(digest=digest, listed=codes, counted=tuple(counted))
        for total in self._total_row(draft.paragraphs[span.stop : span.stop + 1], rows):
            if total.text.rstrip("\t") != draft.paragraphs[span.stop].text.rstrip("\t"):
                draft = draft.spliced(span.stop, span.stop + 1, [total])
        return draft, WrittenList(settings, self.cells, span, records, not_found)

    @property
    def _selects_rows(self) -> bool:
        return self.settings.name_column is None and self.settings.is_settled

    def _cells_of(self, row: Paragraph | None) -> Row:
        cells = split_cells(row) if row else []
        return cells + [()] * (len(self.settings.links) - len(cells))

    def _typed(self, old: Sequence[Paragraph]) -> tuple[list[Pair], dict[int, str]]:
        """Return each row with the record that it names, and the names that are no record's."""
        rows = [*map(self._cells_of, old)]
        names = [_text_of(row[self.settings.name_column or 0]) for row in rows]
        records = [self.cells.by_name.get(bare_name(name)) for name in names]
        unknown = {
            at: one for at, one in enumerate(names) if _is_written((one,)) and not records[at]
        }
        return [*zip(records, rows, strict=True)], unknown

    def _selected(self, old: Sequence[Paragraph]) -> tuple[list[Pair], dict[int, str]]:
        """Return each record with its row so far unless that was deleted, then the added rows."""
        present = {code: row for row in old if (code := code_of_row(row))}
        deleted = {*self.settings.listed} - present.keys() if present else set()
        records = self.cells.in_order() if self.settings.is_settled else []
        kept = (one for one in records if row_code(one.key) not in deleted)
        own = (row for row in old if not (code_of_row(row) or is_spare_row(row.text.split("\t"))))
        return [
            *((one, self._cells_of(present.get(row_code(one.key)))) for one in kept),
            *((None, self._cells_of(row)) for row in own),
        ], {}

    def _fresh_cells(self, records: Sequence[ListedRecord]) -> dict[int, Row]:
        columns = [
            self.cells.column(link, records, self.settings.heading(at))
            for at, link in enumerate(self.settings.links)
        ]
        return {one.key: [column[at] for column in columns] for at, one in enumerate(records)}

    def _merged(self, pairs: Sequence[Pair], fresh: dict[int, Row]) -> Iterator[Row]:
        for number, (record, old) in enumerate(pairs, 1):
            row, is_spare = [*old], is_spare_row([*map(_text_of, old)])
            for at, link in enumerate(self.settings.links):
                if at in self.settings.merged and not _is_written(old[at]):
                    row[at] = MERGED_CELL
                elif record is None:
                    has_blank = any(is_blank_cell(_text_of(cell)) for cell in row[:at])
                    # A name that is not found is one open place, and a spare row is none.
                    is_typed = self.settings.name_column is not None
                    if is_typed and (has_blank or is_spare) and is_blank_cell(_text_of(row[at])):
                        row[at] = ()
                elif link == BY_HAND:
                    was_count = at in self.settings.counted and not _is_written(old[at])
                    is_listed = was_count or bool(code_of_row(join_cells([old[at]])))
                    row[at] = (BLANK,) if is_listed or not old[at] else old[at]
                elif not _is_written(old[at]):
                    is_serial = link == SERIAL
                    serial = (chip(row_code(record.key), str(number)),)
                    row[at] = serial if is_serial else fresh[record.key][at]
            yield row

    def _with_open_places(self, rows: list[Row], pairs: Sequence[Pair]) -> list[Row]:
        """Give each unlinked column one blank, and one to a list whose rows are only offered."""
        links = self.settings.links
        if not self.settings.is_settled:
            first = next((at for at, link in enumerate(links) if link not in {SERIAL, NOTHING}), 0)
            return [[(BLANK,) if at == first else () for at in range(len(links))], *rows]
        listed = [row for row, (record, _) in zip(rows, pairs, strict=True) if record]
        for at in self.settings.open_columns:
            if listed and not any(row[at] for row in listed):
                listed[0][at] = (BLANK,)
        return rows

    def _total_row(self, below: Sequence[Paragraph], rows: Sequence[Row]) -> Iterator[Paragraph]:
        """Yield the 合计 row under the list, if there is one, with its columns' sums."""
        for paragraph in below:
            if "\t" in paragraph.text and any(map(names_total, paragraph.text.split("\t"))):
                cells = self._cells_of(paragraph)
                rows = [row for row in rows if not is_spare_row([*map(_text_of, row)])]
                for at in range(len(self.settings.links)):
                    is_merged = any(isinstance(piece, DraftInset) for piece in cells[at])
                    if not (is_merged or _is_written(cells[at])):
                        total = self._sum(at, [_text_of(row[at]) for row in rows])
                        # Typing into a blank renews the ordinary sum of its column at once.
                        is_typed = self.settings.links[at] == BY_HAND
                        code = COLUMN_SUM if is_typed else LIST_TOTAL
                        cells[at] = (chip(code, total),) if total else self._unknown_total(at)
                yield join_cells(cells)

    def _unknown_total(self, at: int) -> CellPieces:
        headings = self.settings.headings[at]
        is_count = bool(headings) and kind_of(headings[-1]) is CellKind.NUMBER and adds_up(headings)
        return (BLANK,) if is_count and self.settings.links[at] == BY_HAND else ()

    def _sum(self, at: int, texts: Sequence[str]) -> str:
        """Return "" unless the column has a sum, and each row its number."""
        link, column = self.settings.links[at], self.settings.links[at].removeprefix(COLUMN)
        if link.startswith(TICK):
            return str(sum(map(bool, texts)))
        is_number = column in self.cells.columns and self.cells.columns[column].is_number
        has_sum = (
            is_number or link.startswith(FIGURE) or link in {OPEN, BY_HAND}
        ) and column != "number"
        if has_sum and texts and adds_up(self.settings.headings[at]):
            return (
                format_number(sum(map(Decimal, texts)))
                if all(map(_NUMBER.fullmatch, texts))
                else ""
            )
        return ""


def _text_of(cell: CellPieces) -> str:
    return "".join(map(piece_text, cell)).strip()


def _is_written(cell: CellPieces) -> bool:
    """Whether a person or the form put words there; a count's chip may have a % behind it."""
    words = "".join(piece for piece in cell if isinstance(piece, str)).strip().removesuffix("%")
    return bool(words) and not is_blank_cell(words)
