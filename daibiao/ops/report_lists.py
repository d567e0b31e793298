"""The lists of a form for `report`: filling them, and what the command says of them."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of, filters_of
from daibiao.lib.word_changes import find_text_changes, follow_span
from daibiao.ops.output import print_line, progress
from daibiao.papers.reports.drafts.draft import Chip, Draft
from daibiao.papers.reports.drafts.list_rows import split_cells
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.choices import ShownColumn, ShownList
from daibiao.papers.reports.filling.lists.notes import note_on
from daibiao.papers.reports.filling.lists.reading import FoundList, heading_reader
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.settings import ListSettings
from daibiao.papers.reports.filling.opened_form import OpenedForm
from daibiao.papers.reports.values import MULTIPLES, as_json
from daibiao.text.documents.file_changes import Spans

_NO_COLUMN = "看不出这一列填台账的哪一栏"


@dataclass(frozen=True)
class FilledList:
    """A list as it was `found` in the form, and as it is `shown` in the filled paper."""

    found: FoundList
    shown: ShownList

    @property
    def is_offered(self) -> bool:
        return not self.found.settings.is_settled

    @property
    def open_columns(self) -> list[ShownColumn]:
        """Those that no heading settled, with their offers, even where the first was written."""
        own = self.found.settings.open_columns
        return [self.shown.offers_for(column) for column in own]

    def is_written(self, column: int) -> bool:
        return bool(self.shown.settings.links[column]) and self.shown.settings.is_settled

    def span_of(self, row: int, column: int) -> dict[str, int]:
        """Return the offsets of a cell in the form; an added row has those of the first."""
        rows = self.found.shape.rows
        cells = rows[row] if self.found.shape.is_typed and row < len(rows) else rows[0]
        cell = cells[min(column, len(cells) - 1)]
        return {"start": cell.start, "end": cell.start + len(cell.text)}


@dataclass(frozen=True)
class FilledLists:
    """A `draft` with its lists, and the spans of all that is `highlighted` in it."""

    draft: Draft
    highlighted: Spans
    lists: Sequence[FilledList]

    @classmethod
    def of(
        cls,
        form: OpenedForm,
        rest: Draft,
        highlighted: Spans,
        scope: ReportScope,
        *,
        takes_offers: bool,
    ) -> FilledLists:
        """Add the lists to the `rest` of a form. Raises TooManyRows."""
        if not form.lists:
            return cls(rest, highlighted, ())
        own = [one.settings for one in form.lists]
        taken = [_with_first_offers(one, scope) for one in own] if takes_offers else own
        draft, written = form.with_settings(taken).with_lists(rest, scope)
        found = {id(settings): one for settings, one in zip(taken, form.lists, strict=True)}
        lists = [
            FilledList(found[id(one.cells.settings)], ShownList(at, one, Author.operator()))
            for at, one in enumerate(written)
        ]
        changes = [*find_text_changes(rest.text, draft.text)] if highlighted else []
        spans = [follow_span(start, end, changes) for start, end in highlighted]
        spans += (span for one in lists if takes_offers for span in _guessed_cells(draft, one))
        return cls(draft, spans, lists)

    @property
    def open_count(self) -> int:
        return sum(1 for _ in self._open())

    @property
    def filled_count(self) -> int:
        rows = (self.draft.paragraphs[at] for one in self.lists for at in one.shown.written.rows)
        return sum(isinstance(piece, Chip) for row in rows for piece in row.pieces)

    def add_to(self, document: dict[str, Any]) -> dict[str, Any]:
        """Return the command's JSON with the lists, their counts, and their open places."""
        return document | {
            "bound": sorted([*document["bound"], *self._bound()], key=lambda one: one["start"]),
            "open": sorted([*document["open"], *self._open()], key=lambda one: one["start"]),
            "lists": [_list_json(one.shown) for one in self.lists],
        }

    def print(self) -> None:
        for shown in (one.shown for one in self.lists):
            if shown.settings.is_settled:
                conditions = "".join(f"，{words}" for _, words in shown.conditions)
                added = f"，加了{shown.written.added_rows}行" if shown.written.added_rows else ""
                print_line(
                    f"一行是{shown.listed.row_name}{conditions}：共{len(shown.records)}行{added}"
                )
            for column in (one for one in shown.columns if one.notice):
                progress(f"“{column.heading}”一列  {column.notice}")
        for place in self._open():
            offers = "；".join(offer["text"] for offer in place["offers"])
            if place["is_written"]:
                progress(f"待核  {place['text']}  已按“{place['offers'][0]['text']}”写上，标黄")
            else:
                progress(f"空着  {place['text']}  {place['why']}{offers and f'。可能是：{offers}'}")

    def _open(self) -> Iterator[dict[str, Any]]:
        """Yield one place for rows that are only offered, an unlinked column or an unknown name."""
        for one in self.lists:
            shown = one.shown
            if one.is_offered:
                offer = {"value": len(shown.records), "text": f"一行是{shown.listed.row_name}"}
                place = _open_json(
                    "这张表的各行", shown.doubt, [offer], is_written=shown.settings.is_settled
                )
                yield one.span_of(0, 0) | place
            for column in one.open_columns:
                offers = [{"value": None, "text": offer.name} for offer in column.offers]
                name, is_written = f"“{column.heading}”一列", one.is_written(column.index)
                why = (
                    f"表上写着：{note}"
                    if (note := note_on(shown.settings, column.index).rstrip("。"))
                    else _NO_COLUMN
                )
                place = _open_json(name, why, offers, is_written=is_written)
                yield one.span_of(0, column.index) | place
            for row, name in shown.written.not_found.items():
                why = f"“{shown.listed.name}”里没有它，或者有重名的"
                place = _open_json(name, why, [], is_written=False)
                yield one.span_of(row, shown.settings.name_column or 0) | place

    def _bound(self) -> Iterator[dict[str, Any]]:
        for one in self.lists:
            guessed = one.found.settings.open_columns
            for row, at in enumerate(() if one.is_offered else one.shown.written.rows):
                for column, cell in enumerate(split_cells(self.draft.paragraphs[at])):
                    is_chip = cell and isinstance(cell[0], Chip) and column not in guessed
                    if is_chip and (entry := _bound_json(cell[0])):
                        yield one.span_of(row, column) | entry


def _with_first_offers(settings: ListSettings, scope: ReportScope) -> ListSettings:
    listed = listed_registers()[settings.register_slug]
    reader = heading_reader(listed, scope, Author.operator(), "")
    for column in settings.open_columns:
        for link in reader.offers(settings.headings[column])[:1]:
            settings = settings.with_link(column, link)
    return settings.changed(is_settled=True)


def _guessed_cells(draft: Draft, filled: FilledList) -> Iterator[tuple[int, int]]:
    guessed = filled.found.settings.open_columns
    for index in filled.shown.written.rows:
        at = draft.starts[index]
        for column, cell in enumerate(draft.paragraphs[index].text.split("\t")):
            if cell and (filled.is_offered or column in guessed):
                yield at, at + len(cell)
            at += len(cell) + 1


def _open_json(
    text: str, why: str, offers: list[dict[str, Any]], *, is_written: bool
) -> dict[str, Any]:
    return {"text": text, "why": why, "beside": [], "offers": offers, "is_written": is_written}


def _bound_json(value: object) -> dict[str, Any] | None:
    figure = figure_of(value.code) if isinstance(value, Chip) else None
    if not (figure and isinstance(value, Chip)):
        return None
    return {
        "figure": figure.code,
        "value": as_json(Decimal(value.text) * dict(MULTIPLES).get(value.per, 1)),
        "unit": figure.unit,
        "claim": figure.name,
        "filter": {one.column.field: one.value for one in filters_of(figure.code)},
        "beside": [],
    }


def _list_json(shown: ShownList) -> dict[str, Any]:
    return {
        "register": shown.listed.slug,
        "conditions": {key: [*values] for key, values in shown.settings.conditions.items()},
        "rows": len(shown.written.records),
        "added_rows": shown.written.added_rows,
        "columns": [{"heading": one.heading, "link": one.link or None} for one in shown.columns],
    }
