"""Let a county choose what fills each column and cell of a form before sending it to its towns."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from django.db import transaction

from daibiao.core.places.models import Township
from daibiao.core.places.shared_rows import save_shared
from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.cell_links import cells_by_key, with_linked_cells
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Chip
from daibiao.papers.reports.drafts.tree import dump_document, load_document
from daibiao.papers.reports.export.templates import document_to_fill
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import frame_of
from daibiao.papers.reports.filling.lists.choices import (
    Choice,
    ChoiceGone,
    is_possible_link,
    link_choices,
)
from daibiao.papers.reports.filling.lists.form_key import form_key
from daibiao.papers.reports.filling.lists.headings import HeadingReader, link_name
from daibiao.papers.reports.filling.lists.reading import heading_reader, read_lists
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.settings import OPEN, ListSettings, dump_lists, load_lists
from daibiao.papers.reports.models import Template
from daibiao.papers.reports.reader.tables.form_cells import CellKind, form_cells
from daibiao.papers.reports.reader.tables.headings import figure_for_headings
from daibiao.papers.reports.reader.tables.time_headings import split_time

MAX_LINKED_CELLS = 200


@dataclass(frozen=True)
class LinkedColumn:
    """A form's list column: `link` is the county's chosen source, `settled` the default's name.

    The default is the source that the column's heading implies.
    """

    key: str
    heading: str
    link: str
    settled: str
    choices: Sequence[tuple[str, list[Choice]]]


@dataclass(frozen=True)
class LinkedCell:
    """A form's number cell: `code` is the county's chosen statistic, `settled` the default's name.

    The default is the statistic that the cell's headings imply.
    """

    key: int  # its offset in the template
    name: str
    code: str
    settled: str


class CountyTemplate:
    """The columns and cells of a county's form, for the county to choose their sources.

    The form is parsed as for one of the county's towns, but no record is shown.
    """

    def __init__(self, template: Template, town: Township, year: int, by: Author) -> None:
        self.template, self._by = template, by
        self._scope = ReportScope(town, Period.year(year))
        self._stored = load_document(template.document)
        self._read = read_lists(Document(self._stored.draft.without_chips()), self._scope, by)
        self._lists = [found.settings for found in self._read.found]

    def _reader(self, settings: ListSettings) -> HeadingReader:
        return heading_reader(listed_registers()[settings.register_slug], self._scope, self._by, "")

    @cached_property
    def columns(self) -> list[LinkedColumn]:
        stored = {saved.headings: saved for saved in load_lists(self.template.lists)}
        columns = []
        for number, settings in enumerate(self._lists):
            reader, known = self._reader(settings), stored.get(settings.headings)
            choices = link_choices(reader)
            for at, link in enumerate(settings.links):
                if settings.is_linkable(at):
                    own = known.links[at] if known and at in known.chosen else OPEN
                    name = link_name(link, reader.columns, reader.listed.subject_kind)
                    heading = settings.heading(at)
                    columns.append(LinkedColumn(f"{number}-{at}", heading, own, name, choices))
        return columns

    @cached_property
    def cells(self) -> list[LinkedCell]:
        text = self._read.document.draft.text
        stored = {placed.start: placed.chip.code for placed in self._stored.draft.chips}
        asked = {slot.start: slot for table in form_cells(text) for slot in table if slot.is_blank}
        cells = []
        for _, place in cells_by_key(text):
            cell = asked.get(place.start)
            if cell and cell.kind is CellKind.NUMBER and not (cell.is_total or cell.is_spare):
                labels, _ = split_time((*cell.beside, *cell.above), frame_of(self._scope))
                figure = figure_of(figure_for_headings(labels)[0])
                name = figure.name if figure else ""
                cells.append(LinkedCell(place.start, cell.name, stored.get(place.start, ""), name))
        return cells[:MAX_LINKED_CELLS]

    @transaction.atomic
    def store(self, columns: Mapping[str, str], cells: Mapping[int, str]) -> None:
        """Store the county's sources for columns and cells; an empty one lets the heading decide.

        Raises NotAllowed, ChoiceGone.
        """
        self._by.must_write_county(self.template.county_id or 0)
        lists = []
        for number, settings in enumerate(self._lists):
            given = {at: columns.get(f"{number}-{at}", "") for at in range(len(settings.links))}
            if not all(
                is_possible_link(link, self._reader(settings)) for link in given.values() if link
            ):
                raise ChoiceGone
            chosen = tuple(at for at, link in given.items() if link)
            # Which rows are meant is still read from the title, in each town.
            lists.append(
                settings.changed(links=(*given.values(),), chosen=chosen, is_settled=False)
            )
        if not all(map(figure_of, filter(None, cells.values()))):
            raise ChoiceGone
        plain = Document(self._stored.draft.without_chips())
        places = cells_by_key(plain.draft.text)
        links = {key: Chip(code, "") for key, place in places if (code := cells.get(place.start))}
        self.template.document = dump_document(with_linked_cells(plain, links))
        # A town knows the form by its file, in which a county's own telephone is not masked.
        self.template.form_key = form_key(document_to_fill(self.template).draft.text)
        self.template.lists = dump_lists(lists)
        save_shared(row=self.template, by=self._by)
