"""Write the sums and rates in the total (合计) rows of a table of records."""

from collections.abc import Sequence
from decimal import Decimal

from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.draft import Draft, DraftInset, Paragraph, chip
from daibiao.papers.reports.drafts.list_rows import (
    LIST_TOTAL,
    CellPieces,
    cell_text,
    is_written,
    join_cells,
    split_cells,
)
from daibiao.papers.reports.filling.lists.cells import ListCells
from daibiao.papers.reports.filling.lists.settings import (
    BY_HAND,
    COLUMN,
    FIGURE,
    OPEN,
    TICK,
    ListPage,
    rows_of_pages,
)
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM, adds_up
from daibiao.papers.reports.reader.tables.form_cells import CellKind, kind_of, names_total
from daibiao.papers.reports.reader.tables.row_rates import rate_columns, rate_words
from daibiao.papers.reports.values import format_number
from daibiao.text.documents.blanks import BLANK, is_spare_row, is_total_row

_NUMBER = lazy_re(r"[0-9]{1,12}(?:\.[0-9]{1,4})?")
_OF_ALL_PAGES = "总"


def with_totals(draft: Draft, pages: Sequence[ListPage], cells: ListCells) -> Draft:
    """Return the draft with the list's total rows recalculated; a typed total stays.

    If several pages have a total, each sums its own page, unless it is called a grand total (总计).
    """
    found = [(page, _total_of(page, draft, cells)) for page in pages]
    totals = [(page, index) for page, index in found if index is not None]
    for page, index in totals:
        old = draft.paragraphs[index]
        is_of_page = len(totals) > 1 and _OF_ALL_PAGES not in old.text
        rows = (draft.paragraphs[at] for at in (page.rows if is_of_page else rows_of_pages(pages)))
        new = _total_row(old, [[*map(cell_text, split_cells(row))] for row in rows], cells)
        if new.text.rstrip("\t") != old.text.rstrip("\t"):
            draft = draft.spliced(index, index + 1, [new])
    return draft


def _total_of(page: ListPage, draft: Draft, cells: ListCells) -> int | None:
    """Return the paragraph index of a page's total row, or None."""
    index = page.rows.start - 1 if cells.settings.has_total_above else page.rows.stop
    texts = draft.paragraphs[index].text.split("\t") if index < len(draft.paragraphs) else []
    is_total = is_total_row(texts) or any(map(names_total, texts))
    return index if texts[1:] and is_total and index != page.header else None


def _total_row(old: Paragraph, rows: Sequence[Sequence[str]], cells: ListCells) -> Paragraph:
    settings, total = cells.settings, split_cells(old)
    total += [()] * (len(settings.links) - len(total))
    rows = [row for row in rows if not is_spare_row(row[bool(settings.side_label) :])]
    free = [
        at
        for at, cell in enumerate(total[: len(settings.links)])
        if not (is_written(cell) or any(isinstance(piece, DraftInset) for piece in cell))
    ]
    for at in free:
        words = _column_sum(at, ["".join(row[at : at + 1]) for row in rows], cells)
        # Typing into a blank renews the ordinary sum of its column at once.
        code = COLUMN_SUM if settings.links[at] == BY_HAND else LIST_TOTAL
        total[at] = (chip(code, words),) if words else _unknown_total(at, cells)
    for at, (part, whole) in rate_columns(settings.headings).items():
        rate = rate_words(cell_text(total[part]), cell_text(total[whole]), settings.heading(at))
        if rate and at in free:
            total[at] = (chip(LIST_TOTAL, rate),)
    return join_cells(total, old.origin)


def _unknown_total(at: int, cells: ListCells) -> CellPieces:
    headings = cells.settings.headings[at]
    is_count = bool(headings) and kind_of(headings[-1]) is CellKind.NUMBER and adds_up(headings)
    return (BLANK,) if is_count and cells.settings.links[at] == BY_HAND else ()


def _column_sum(at: int, texts: Sequence[str], cells: ListCells) -> str:
    """Return a column's sum or count of √ as text; "" if it is not summable or has a gap."""
    link = cells.settings.links[at]
    if link.startswith(TICK):
        return str(sum(map(bool, texts)))
    name = link.removeprefix(COLUMN)
    is_number = name in cells.columns and cells.columns[name].is_number and name != "number"
    has_sum = is_number or link.startswith(FIGURE) or link in {OPEN, BY_HAND}
    if has_sum and texts and adds_up(cells.settings.headings[at]):
        is_known = all(map(_NUMBER.fullmatch, texts))
        return format_number(sum(map(Decimal, texts))) if is_known else ""
    return ""
