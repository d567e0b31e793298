"""Find the tables of a form that list records, and propose their register and column sources."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.lazy_regex import lazy_re
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft, DraftInset, Paragraph
from daibiao.papers.reports.drafts.list_rows import find_headers, join_cells, with_blanked_rows
from daibiao.papers.reports.facts.own_columns import only_offered_columns
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import frame_of
from daibiao.papers.reports.filling.lists.cells import ListCells
from daibiao.papers.reports.filling.lists.columns import columns_for, naming_columns
from daibiao.papers.reports.filling.lists.headings import HeadingReader
from daibiao.papers.reports.filling.lists.layout import (
    continues,
    money_unit_above,
    without_side_label,
)
from daibiao.papers.reports.filling.lists.notes import note_below, with_note
from daibiao.papers.reports.filling.lists.records import bare_name, follows_subject
from daibiao.papers.reports.filling.lists.registers import (
    DEPUTIES,
    EVENTS,
    ListedRegister,
    listed_registers,
)
from daibiao.papers.reports.filling.lists.settings import (
    COLUMN,
    NOTHING,
    OPEN,
    SERIAL,
    ListSettings,
)
from daibiao.papers.reports.filling.lists.titles import read_title, title_among
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.tables.cross_cells import read_cross_cell
from daibiao.papers.reports.reader.tables.form_cells import form_cells
from daibiao.papers.reports.reader.tables.list_shapes import ListShape, Row, find_list_shapes
from daibiao.papers.reports.reader.tables.time_headings import period_of_form
from daibiao.text.documents.blanks import BLANK
from daibiao.text.prose.cells import is_blank_cell, is_number
from daibiao.text.prose.normalization.tidy import tidy_text
from daibiao.text.prose.periods import read_period

_ZERO = lazy_re(r"0(?:\.0+)?")
ACTIVITIES = "activities"
MIN_OWN_COLUMNS = 2
MAX_REGISTERS_TRIED = 3  # for typed names, besides those that have counts
_OF_ANY_PERSON = frozenset(
    {f"{COLUMN}{name}" for name in ("person", "age", "is_party_member")}
    | {f"{COLUMN}person__{name}" for name in ("name", "sex", "birth", "ethnicity", "party")}
    | {f"{COLUMN}person__{name}" for name in ("education", "post", "phone", "village")}
)


@dataclass(frozen=True)
class FoundList:
    """A list found in a form: the `shape` of its first page, and its proposed `settings`.

    `own_rows` has, for each page, the rows that the form prints itself, including its total.
    """

    shape: ListShape
    settings: ListSettings
    own_rows: Sequence[Sequence[Paragraph]] = ()

    def with_page(self, page: ListShape, own_rows: Sequence[Paragraph]) -> FoundList:
        """Return the list with a further page."""
        settings = self.settings
        longer = settings.changed(
            page_rows=(*settings.page_rows, settings.spare_rows - sum(settings.page_rows)),
            spare_rows=settings.spare_rows + len(page.rows),
        )
        return FoundList(self.shape, longer, (*self.own_rows, own_rows))


@dataclass(frozen=True)
class FormLists:
    """The tables of records `found` in a form, and its `document` with their rows blanked out.

    Offsets are kept. The rest of the form is filled like any template, and does not have to read
    those rows.
    """

    document: Document
    found: Sequence[FoundList] = ()


def read_lists(document: Document, scope: ReportScope, by: Author) -> FormLists:
    """Find the tables of a form that list records; none for a county's or one event's paper."""
    town, found, pages = scope.town, list[FoundList](), list[ListShape]()
    if town is None or scope.is_of_event:
        return FormLists(document)
    draft, text = document.draft, document.draft.text
    joins = {at: inset.joins for at, inset in draft.insets if inset.joins}
    for given in find_list_shapes(text):
        shape, label = without_side_label(given, joins)
        own_rows = [*_own_rows(shape, draft, joins)]
        if pages and label == found[-1].settings.side_label and continues(shape, pages[-1], text):
            found[-1] = found[-1].with_page(shape, own_rows)
        elif settings := _ShapeReader(shape, text, scope, town, by).settings(label):
            sides = _joins_in(shape.rows[0], joins).items()
            first_row = draft.paragraph_at(shape.start)
            headers = [at for at in find_headers(draft, shape.header) if at < first_row]
            settings = settings.changed(
                merged=tuple(at for at, side in sides if side == "left"),
                header_origin=draft.paragraphs[headers[-1]].origin if headers else None,
                like_tables_above=len(headers[:-1]),
            )
            found.append(FoundList(shape, settings, [own_rows]))
        else:
            continue
        noted = with_note(found[-1].settings, note_below(text, shape.end))
        found[-1] = replace(found[-1], settings=noted)
        pages.append(shape)
    for shape in pages:
        rows = range(draft.paragraph_at(shape.start), draft.paragraph_at(shape.end) + 1)
        draft = with_blanked_rows(draft, rows)
    return FormLists(replace(document, draft=draft), found)


def heading_reader(
    listed: ListedRegister, scope: ReportScope, by: Author, title: str
) -> HeadingReader:
    columns = columns_for(listed, by, scope.key_origin)
    only_offered = only_offered_columns(scope) if listed.slug == DEPUTIES else frozenset()
    return HeadingReader(listed, columns, frame_of(scope), title, only_offered)


def propose_links(reader: HeadingReader, headings: Sequence[Sequence[str]]) -> tuple[str, ...]:
    """Return each column's source; a second heading for the same record column is left OPEN."""
    links = [*map(reader.link, headings)]
    return tuple(
        OPEN if link.startswith(COLUMN) and link in links[:at] else link
        for at, link in enumerate(links)
    )


class _ShapeReader:
    def __init__(
        self, shape: ListShape, text: str, scope: ReportScope, town: Township, by: Author
    ) -> None:
        self.shape, self.text, self.scope, self.town, self.by = shape, text, scope, town, by
        self.title = title_among(shape.above)

    def settings(self, side_label: str = "") -> ListSettings | None:
        """Return the proposed settings for the table, or None if it lists no records."""
        if self.shape.is_typed:
            # A list counts the paper's period. Read cell by cell, the table keeps its own.
            return None if self._other_period() else next(self._of_typed_names(), None)
        return next(self._of_spare_rows(side_label), None)

    def _ranked(self) -> list[tuple[HeadingReader, int, bool]]:
        """Return (HeadingReader, headings matched, named in the title) by register, best first."""
        ranked = []
        for listed in (
            register for register in listed_registers().values() if register.slug != EVENTS
        ):
            reader = heading_reader(listed, self.scope, self.by, self.title)
            own = {*map(reader.own_link, self.shape.headings)} - {OPEN}
            named = max((len(noun) for noun in listed.nouns if noun in self.title), default=0)
            has_name = any(COLUMN + name in own for name in naming_columns(listed)[:1])
            ranked.append(
                ((len(own) + bool(named) + has_name, named), (reader, len(own), bool(named)))
            )
        return [entry for _, entry in sorted(ranked, key=lambda pair: pair[0], reverse=True)]

    def _of_spare_rows(self, side_label: str) -> Iterator[ListSettings]:
        """Yield the settings for a table of empty rows, filtered by its title and side label."""
        reader, own, is_named = self._ranked()[0]
        listed, settings = reader.listed, self._settings(reader, side_label)
        has_name = any(COLUMN + name in settings.links for name in naming_columns(listed))
        is_list = own >= MIN_OWN_COLUMNS or (has_name and (is_named or listed.has_counts))
        # The only row of a paper on one deputy is that deputy's.
        is_subject = self.scope.subject and self.scope.subject.kind is listed.subject_kind
        # A town's row of totals has counts under headings that some register has as columns.
        is_one_row = len(self.shape.rows) == 1 and not (has_name or SERIAL in settings.links)
        if is_list and not (is_subject or is_one_row or self._lists_relatives(listed)):
            county = self.town.county.name if self.town.county else ""
            names = (self.town.name, county, self.scope.subject_name)
            title = read_title(self.title + side_label, listed, names)
            unread = title.unread if follows_subject(listed, self.scope) else names[-1]
            unread = unread or self._other_period()
            if listed.slug == ACTIVITIES and not title.conditions and self._is_of_a_home:
                yield self._of_all_events(side_label)
                return
            yield settings.changed(
                conditions=title.conditions,
                is_settled=not unread and (is_named or self._headings_name(listed, settings)),
                unread=unread,
                spare_rows=len(self.shape.rows),
            )

    def _other_period(self) -> str:
        """Return the period in the list's title, unless it is the form's own or the paper's."""
        named, of_form = read_period(self.title), period_of_form(self.text)
        if not named.words or named.words == of_form.words:
            return ""
        period = self.scope.period
        year = named.year_from(period.book_year)
        part = named.part_of(year)
        has_same_days = part is None or (part.first == period.first and period.last <= part.last)
        is_own = year == period.book_year and has_same_days and not self.scope.is_several_years
        return "" if is_own else named.words

    @property
    def _is_of_a_home(self) -> bool:
        return self.scope.register_slug == SubjectKind.HOME.register_slug

    def _of_all_events(self, side_label: str) -> ListSettings:
        """Return unconfirmed settings that list events of all kinds.

        In most forms, the activities (活动) of a deputies' home include its reception days.
        """
        reader = heading_reader(listed_registers()[EVENTS], self.scope, self.by, self.title)
        settings = self._settings(reader, side_label)
        return settings.changed(is_settled=False, spare_rows=len(self.shape.rows))

    def _lists_relatives(self, listed: ListedRegister) -> bool:
        """Return whether the table lists relatives in a personal form, and so not deputies."""
        cells = (cell for table in form_cells(self.text) for cell in table)
        own = (cell for cell in cells if self.shape.start <= cell.start <= self.shape.end)
        return listed.slug == DEPUTIES and any(cell.is_of_relative for cell in own)

    def _headings_name(self, listed: ListedRegister, settings: ListSettings) -> bool:
        """Whether the headings identify the register; name and sex head any list of people."""
        asked = [link for link in settings.links if link not in {SERIAL, NOTHING}]
        own = [link for link in asked if link != OPEN and link not in _OF_ANY_PERSON]
        words = "".join(heading for column in self.shape.headings for heading in column)
        return 2 * len(own) > len(asked) or any(noun in words for noun in listed.nouns)

    def _of_typed_names(self) -> Iterator[ListSettings]:
        ranked = self._ranked()
        likely = [reader for reader, own, _ in ranked[:MAX_REGISTERS_TRIED] if own]
        counted = [reader for reader, *_ in ranked if reader.listed.has_counts]
        for reader in {candidate.listed: candidate for candidate in (*likely, *counted)}.values():
            settings = self._settings(reader)
            for column in self._typed_columns(settings):
                named = settings.with_link(column, NOTHING).changed(name_column=column)
                if self._is_cross_table(named):
                    return
                if self._has_only_names(named) and self._names_records(named):
                    yield named

    def _is_cross_table(self, settings: ListSettings) -> bool:
        """Return whether the rows name places, and every other column a condition to count."""
        links = [link for link in settings.links if link not in {SERIAL, NOTHING}]
        if settings.register_slug == DEPUTIES or {*links} != {OPEN}:
            return False
        columns = zip(settings.links, self.shape.headings, strict=True)
        asked = (headings for link, headings in columns if link == OPEN)
        return all(read_cross_cell(headings, self.title, TownSetting()) for headings in asked)

    def _typed_columns(self, settings: ListSettings) -> list[int]:
        first = enumerate(self.shape.rows[0][: len(settings.links)])
        typed = (at for at, cell in first if cell.text and not is_blank_cell(cell.text))
        return [at for at in typed if settings.links[at] != SERIAL]

    def _has_only_names(self, settings: ListSettings) -> bool:
        """Whether no count is filled in yet; a table with counts is handled cell by cell."""
        return not any(
            is_number(cell.text) and not is_blank_cell(cell.text)
            for row in self.shape.rows
            for at, (cell, link) in enumerate(zip(row, settings.links, strict=False))
            if at != settings.name_column and not link.startswith((SERIAL, COLUMN, NOTHING))
        )

    def _names_records(self, settings: ListSettings) -> bool:
        """Whether at least half of the rows name a record, and most of the names are distinct."""
        column = settings.name_column or 0
        names = [bare_name(row[column].text) for row in self.shape.rows if row[column:]]
        if len({*names}) < len(self.shape.rows) / 2 + 0.5:
            return False
        known = ListCells(settings, self.scope, self.town).by_name
        return 2 * sum(name in known for name in names) >= len(self.shape.rows)

    def _settings(self, reader: HeadingReader, side_label: str = "") -> ListSettings:
        """Return the settings that fill the table from one register.

        An unmatched column without blanks is left alone: it holds a formula or the form's own
        words.
        """
        links, rows = propose_links(reader, self.shape.headings), self.shape.rows
        links = (NOTHING, *links[1:]) if side_label else links
        asked = {at for row in rows for at, cell in enumerate(row) if is_blank_cell(cell.text)}
        return ListSettings(
            header=self.shape.header,
            headings=self.shape.headings,
            register_slug=reader.listed.slug,
            side_label=side_label,
            has_total_above=self.shape.is_total_above,
            money_unit=money_unit_above(self.shape.above),
            links=tuple(
                link or (OPEN if at in asked else NOTHING) for at, link in enumerate(links)
            ),
        )


def _joins_in(row: Row, joins: Mapping[int, str]) -> dict[int, str]:
    """Return the side to which each merged cell of a row is joined, by column."""
    return {at: joins[cell.start] for at, cell in enumerate(row) if cell.start in joins}


def _own_rows(shape: ListShape, draft: Draft, joins: Mapping[int, str]) -> Iterator[Paragraph]:
    tidy = tidy_text(draft.text)
    numbered = (row for row in shape.spare_below if any(cell.text.strip("_") for cell in row))
    for row in filter(None, (*(shape.rows if shape.is_typed else ()), *numbered, shape.total)):
        merged = _joins_in(row, joins)
        spans = ((tidy.forth(cell.start), tidy.forth(cell.start + len(cell.text))) for cell in row)
        words = [tidy.text[start:end] for start, end in spans]
        if row is shape.total:  # Word shows 0 for the =SUM(ABOVE) of an empty list
            words = [BLANK if _ZERO.fullmatch(cell) else cell for cell in words]
        cells = (
            (DraftInset(joins=merged[at]) if at in merged else cell,)
            for at, cell in enumerate(words)
        )
        yield join_cells(cells, draft.paragraphs[draft.paragraph_at(row[0].start)].origin)
