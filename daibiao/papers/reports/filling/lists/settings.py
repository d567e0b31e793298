"""The stored settings of a form's table of records: register, filters and column sources."""

from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Any, NamedTuple, Self

from pydantic import BaseModel, ConfigDict

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.list_rows import (
    code_of_row,
    find_header,
    find_headers,
    rows_below,
)
from daibiao.text.documents.parsed_document import Origin

# A column's link is one of these, or one of the prefixes with a column's name or a figure's code.
OPEN, SERIAL, TOWN, NOTHING, BY_HAND = "", "serial", "town", "nothing", "hand"
COLUMN, TICK, FIGURE = "column:", "tick:", "figure:"
WHETHER = "whether:"  # before a TICK or a FIGURE, for 是 where that gives a tick or a count above 0


class ListPage(NamedTuple):
    """One page of a table of records: the paragraph indexes of its `header` and its `rows`."""

    header: int
    rows: range


def rows_of_pages(pages: Iterable[ListPage]) -> list[int]:
    return [index for page in pages for index in page.rows]


class ListSettings(BaseModel):
    """How one list of a form is filled: its register, filters, order and column sources.

    `links` has a source for each of the `headings`; a person picked those of the `chosen` columns.
    The list is found by its `header_origin` in the uploaded file; in a text without origins, by
    its `header`, after `like_tables_above` with the same one.
    `conditions` are the accepted values by the key of a query's column. Without `is_settled` the
    rows await confirmation: there are none, nothing names their register, or the title or the
    form's `note` has `unread` words.

    With a `name_column` the form names its rows, and each is matched to its record. Otherwise it
    had `spare_rows` empty ones. `merged` are the columns that their left neighbour covers. `listed`
    are the codes of the records when the rows were last written, `counted` the columns that held
    counts then, and `digest` a hash of their content. A list on several pages has the `page_rows`
    of each but the last. Its first column may be one `side_label`, and `money_unit` is from
    单位：万元 above it.
    """

    model_config = ConfigDict(frozen=True)

    header: str
    header_origin: Origin | None = None
    like_tables_above: int = 0
    headings: tuple[tuple[str, ...], ...]
    register_slug: str
    links: tuple[str, ...]
    chosen: tuple[int, ...] = ()
    conditions: dict[str, tuple[str, ...]] = {}
    order: str = ""
    is_descending: bool = False
    is_settled: bool = True
    unread: str = ""
    note: str = ""
    name_column: int | None = None
    spare_rows: int = 0
    page_rows: tuple[int, ...] = ()
    has_total_above: bool = False
    side_label: str = ""
    money_unit: str = ""
    merged: tuple[int, ...] = ()
    listed: tuple[str, ...] = ()
    counted: tuple[int, ...] = ()
    digest: str = ""

    def changed(self, **changes: object) -> Self:
        return self.model_copy(update=changes)

    def with_link(self, column: int, link: str) -> Self:
        return self.changed(links=(*self.links[:column], link, *self.links[column + 1 :]))

    def heading(self, column: int) -> str:
        return " · ".join(self.headings[column])

    def unit_words(self, column: int) -> str:
        """Return the words that say in which unit a column is written."""
        heading = self.heading(column)
        return heading if "元" in heading else heading + self.money_unit

    def is_linkable(self, column: int) -> bool:
        """Whether a column can be filled from records; not the name column or a side label."""
        is_own = column == self.name_column or (column == 0 and self.side_label)
        return column in range(len(self.links)) and bool(self.headings[column]) and not is_own

    def header_index(self, draft: Draft) -> int | None:
        """Return the paragraph index of the list's first header; None if the list is gone.

        A like table may have been pasted or deleted above it, so its own records count first.
        """
        origins = [paragraph.origin for paragraph in draft.paragraphs]
        if self.header_origin and self.header_origin in origins:
            return origins.index(self.header_origin)
        headers = [*find_headers(draft, self.header)]
        if self.header_origin and not self.page_rows:  # those of other origins are other tables
            headers = [at for at in headers if origins[at] is None]
        expected = headers[self.like_tables_above : self.like_tables_above + 1]
        own = (at for at in (*expected, *headers) if self._has_own_records(draft, at))
        return next(chain(own, expected), None)

    def _has_own_records(self, draft: Draft, header: int) -> bool:
        rows = rows_below(draft, header, has_total_above=self.has_total_above)
        codes = (code_of_row(draft.paragraphs[index]) for index in rows)
        if self.name_column is None:
            return not {*self.listed}.isdisjoint(codes)
        return bool(self.digest) and any(codes)

    def pages_in(self, draft: Draft, start: int = 0) -> list[ListPage]:
        """Return where each page of the list is, from paragraph `start` on; [] if deleted."""
        pages: list[ListPage] = []
        header = self.header_index(draft)
        if header is not None and header < start:
            header = find_header(draft, self.header, start)
        while header is not None and len(pages) <= len(self.page_rows):
            rows = rows_below(draft, header, has_total_above=self.has_total_above)
            pages.append(ListPage(header, rows))
            header = find_header(draft, self.header, rows.stop)
        return pages

    def rows_under_header(self, draft: Draft) -> Iterator[int]:
        """Yield the rows of every table with the list's header, whether the list's own or not."""
        for header in {self.header_index(draft), *find_headers(draft, self.header)}:
            if header is not None:
                yield from rows_below(draft, header, has_total_above=self.has_total_above)

    @property
    def open_columns(self) -> list[int]:
        return [column for column, link in enumerate(self.links) if link == OPEN]


def column_of_link(link: str) -> str:
    """Return the name of the record column that a list column's source reads; "" if none."""
    link = link.removeprefix(WHETHER)
    return link.partition(":")[2].partition("=")[0] if link.startswith((COLUMN, TICK)) else ""


def load_lists(stored: Iterable[Any]) -> list[ListSettings]:
    return [ListSettings.model_validate(one) for one in stored]


def dump_lists(lists: Iterable[ListSettings]) -> list[Any]:
    return [one.model_dump(mode="json", exclude_defaults=True) for one in lists]
