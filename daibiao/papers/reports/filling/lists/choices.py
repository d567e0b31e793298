"""Show a paper's tables of records on its page, and change their filters, order and columns."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property

from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of
from daibiao.figures.register_queries.columns import ChoiceColumn
from daibiao.figures.register_queries.roster import LEVEL
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.draft import piece_text
from daibiao.papers.reports.editing.storage import DraftConflict
from daibiao.papers.reports.facts.owner_codes import (
    code_for,
    figures_countable_for,
    sample_owner,
)
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.lists.cells import TooManyRows
from daibiao.papers.reports.filling.lists.following import store_lists
from daibiao.papers.reports.filling.lists.headings import HeadingReader, link_name
from daibiao.papers.reports.filling.lists.reading import heading_reader, propose_links
from daibiao.papers.reports.filling.lists.records import (
    ListedRecord,
    follows_subject,
    selected_rows,
)
from daibiao.papers.reports.filling.lists.registers import (
    DEPUTIES,
    ListedRegister,
    listed_registers,
)
from daibiao.papers.reports.filling.lists.rows import WrittenList, write_lists
from daibiao.papers.reports.filling.lists.settings import (
    BY_HAND,
    COLUMN,
    FIGURE,
    NOTHING,
    OPEN,
    SERIAL,
    TICK,
    TOWN,
    WHETHER,
    ListSettings,
    load_lists,
)
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report

MAX_SAMPLES = 3
SAMPLED_RECORDS = 8
MAX_NAMES_OFFERED = 60  # of one column's values, as conditions
Choice = tuple[str, str]  # a value and its label


class ChoiceGone(Refused):
    def __init__(self) -> None:
        super().__init__("所选的内容不能用在这张表里，没有改动。请看过现在的表再选一次。")


@dataclass(frozen=True)
class ColumnOffer:
    """A suggested source for a list column, with a few sample values."""

    link: str
    name: str
    samples: tuple[str, ...]


@dataclass(frozen=True)
class ShownColumn:
    """A list's column on the page: its source's `name`, or suggested sources (`offers`).

    `notice` says why some of its cells are empty.
    """

    index: int
    heading: str
    link: str
    name: str
    offers: Sequence[ColumnOffer] = ()
    notice: str = ""


class ShownList:
    """A form's table of records as its page shows it, with row filters and column sources."""

    def __init__(self, index: int, written: WrittenList, viewer: Author) -> None:
        self.index, self.written, self.settings = index, written, written.settings
        self.listed, self._scope = written.cells.listed, written.cells.scope
        self._reader = heading_reader(self.listed, self._scope, viewer, "")

    @cached_property
    def records(self) -> Sequence[ListedRecord]:
        """The records in the list's rows, or those proposed if it is not confirmed yet."""
        return self.written.records if self.settings.is_settled else self.written.cells.selected

    @property
    def doubt(self) -> str:
        """The message on why the list's rows need the clerk's confirmation."""
        if self.settings.unread:
            return f"看不出“{self.settings.unread}”要的是哪些记录"
        if not self.records:
            return f"“{self.listed.name}”里没有符合条件的记录"
        return f"看不出这张表要的是不是“{self.listed.name}”里的记录"

    @property
    def is_typed(self) -> bool:
        return self.settings.name_column is not None

    @property
    def deleted_rows(self) -> int:
        """How many of the selected records a person has taken out of the list."""
        return 0 if self.is_typed else len(self.written.cells.selected) - len(self.records)

    @property
    def conditions(self) -> list[Choice]:
        """The list's filters, each as (`key=value`, label)."""
        pairs = ((key, one) for key, values in self.settings.conditions.items() for one in values)
        return [(f"{key}={one}", _condition_name(self.listed, key, one)) for key, one in pairs]

    @cached_property
    def condition_choices(self) -> list[tuple[str, list[Choice]]]:
        """The conditions that can be added, under the headings of their columns."""
        taken = dict(self.conditions)
        groups = (
            (heading, [choice for choice in choices if choice[0] not in taken])
            for heading, choices in _condition_choices(self.listed, self._scope)
        )
        return [group for group in groups if group[1]]

    @cached_property
    def columns(self) -> list[ShownColumn]:
        """The columns that can be filled from the records, from the left."""
        columns = range(len(self.settings.links))
        return [self._column(at) for at in columns if self.settings.is_linkable(at)]

    @cached_property
    def link_choices(self) -> list[tuple[str, list[Choice]]]:
        """Every source that a column can be filled from, as (group title, choices)."""
        return link_choices(self._reader)

    @property
    def order_choices(self) -> list[Choice]:
        linked = (one for one in self.columns if one.link.startswith((COLUMN, FIGURE)))
        return [("", self.listed.default_order), *((one.link, one.heading) for one in linked)]

    @property
    def order_name(self) -> str:
        return dict(self.order_choices).get(self.settings.order) or self._name(self.settings.order)

    def offers_for(self, at: int) -> ShownColumn:
        """Return column `at` without a source, and with the sources that its heading suggests."""
        offers = (self.offer(link, at) for link in self._reader.offers(self.settings.headings[at]))
        return ShownColumn(at, self.settings.heading(at), OPEN, "", [*offers])

    def _name(self, link: str) -> str:
        return link_name(link, self.written.cells.columns, self.listed.subject_kind)

    def _column(self, at: int) -> ShownColumn:
        link, heading = self.settings.links[at], self.settings.heading(at)
        if link == OPEN:
            return self.offers_for(at)
        return ShownColumn(at, heading, link, self._name(link), notice=self._notice(link))

    def may_take(self, link: str) -> bool:
        return is_possible_link(link, self._reader)

    def offer(self, link: str, at: int) -> ColumnOffer:
        records = self.records[:SAMPLED_RECORDS]
        cells = self.written.cells.column(link, records, self.settings.unit_words(at))
        words = dict.fromkeys("".join(map(piece_text, cell)) for cell in cells if cell)
        return ColumnOffer(link, self._name(link), tuple(words)[:MAX_SAMPLES])

    def _notice(self, link: str) -> str:
        if not link.startswith((COLUMN, FIGURE, WHETHER)):
            return ""
        empty = sum(not cell for cell in self.written.cells.column(link, self.records))
        why = self.written.cells.why_unknown(link, self.records) or "台账里没有登记"
        return f"{empty}行空着：{why}" if empty else ""


def lists_of(report: Report, viewer: Author) -> list[ShownList]:
    """Return the lists of records in a report, as its page shows them. Raises TooManyRows."""
    lists = load_lists(report.lists)
    _, written = write_lists(draft_of_report(report), lists, ReportScope.of_report(report))
    indexes = {id(settings): index for index, settings in enumerate(lists)}
    return [ShownList(indexes[id(one.cells.settings)], one, viewer) for one in written]


def open_place_at(
    report: Report, offset: int, viewer: Author
) -> tuple[ShownList | None, ShownColumn | None]:
    """Return the list and the column without a source that the blank at `offset` belongs to.

    The column is None if the list's rows are not confirmed yet; both are None for any other blank.
    """
    draft = draft_of_report(report)
    index = draft.paragraph_at(offset)
    at = draft.text.count("\t", draft.starts[index], offset)
    with suppress(TooManyRows):
        for shown in (
            candidate for candidate in lists_of(report, viewer) if index in candidate.written.rows
        ):
            if not shown.settings.is_settled:
                return shown, None
            if at in shown.settings.open_columns:
                return shown, shown.offers_for(at)
    return None, None


def link_choices(reader: HeadingReader) -> list[tuple[str, list[Choice]]]:
    """Return every source that a column of this register can have, as (group title, choices)."""
    listed, columns = reader.listed, reader.columns
    owner = sample_owner(listed.subject_kind)
    counts = (
        [FIGURE + figure.code for figure in figures_countable_for(owner)]
        if listed.has_counts
        else []
    )
    ticks = [
        f"{TICK}{name}={choice}"
        for name, column in columns.items()
        for choice in (*column.choices, *column.answers.values())
    ]
    groups = {
        "其他": [NOTHING, BY_HAND, SERIAL, TOWN],
        listed.name: [COLUMN + name for name in columns],
        "每一行各自的数": counts,
        "符合的打√": ticks,
        "写“是”或“否”": [WHETHER + link for link in (*ticks, *counts)],
    }
    return [
        (title, [(link, link_name(link, columns, listed.subject_kind)) for link in links])
        for title, links in groups.items()
        if links
    ]


def is_possible_link(link: str, reader: HeadingReader) -> bool:
    if link.startswith(FIGURE):
        code, listed = link.removeprefix(FIGURE), reader.listed
        is_figure = listed.has_counts and figure_of(code) is not None
        return is_figure and bool(code_for(sample_owner(listed.subject_kind), code))
    return any(link in dict(choices) for _, choices in link_choices(reader))


def _condition_name(listed: ListedRegister, key: str, value: str) -> str:
    column = listed.conditions[key]
    selection = column.select(value)
    label = selection.label if selection else value
    return f"{label}级" if (listed.slug, key) == (DEPUTIES, LEVEL) else f"{column.heading}：{label}"


def _condition_choices(
    listed: ListedRegister, scope: ReportScope
) -> Iterator[tuple[str, list[Choice]]]:
    for key, column in listed.conditions.items():
        if isinstance(column, ChoiceColumn):
            labels = {value: option.label for value, option in column.options.items()}
        else:
            names = selected_rows(listed, {}, scope).order_by(column.path).distinct()
            used = filter(None, names.values_list(column.path, flat=True)[:MAX_NAMES_OFFERED])
            labels = {name: name for name in used}
        yield column.heading, [(f"{key}={value}", label) for value, label in labels.items()]


# Changes. Each takes a list's settings and the reader of its headings, and raises ChoiceGone.

Change = Callable[[ListSettings, HeadingReader, ReportScope], ListSettings]


def change_list(*, report: Report, version: int, index: int, change: Change, by: Author) -> None:
    """Change one list's settings and regenerate its rows; later papers on the form inherit it.

    Raises NotAllowed, DraftConflict, Refused; then nothing is written.
    """
    report.must_be_written_by(by)
    if report.version != version:
        raise DraftConflict(report)
    lists, scope = load_lists(report.lists), ReportScope.of_report(report)
    if index not in range(len(lists)):
        raise ChoiceGone
    reader = heading_reader(listed_registers()[lists[index].register_slug], scope, by, "")
    lists[index] = change(lists[index], reader, scope).changed(digest="")
    # No undo: it would bring back the rows without their settings.
    store_lists(report, version, lists, by, None)


def link_column(column: int, link: str) -> Change:
    def change(settings: ListSettings, reader: HeadingReader, _: ReportScope) -> ListSettings:
        if not (settings.is_linkable(column) and is_possible_link(link, reader)):
            raise ChoiceGone
        chosen = tuple(sorted({*settings.chosen, column}))
        return settings.with_link(column, link).changed(chosen=chosen)

    return change


def set_condition(condition: str, *, is_wanted: bool) -> Change:
    """Return a change that adds or removes the filter `key=value`; one key's values are ORed."""
    key, _, value = condition.partition("=")

    def change(settings: ListSettings, reader: HeadingReader, scope: ReportScope) -> ListSettings:
        offered = (
            choice for _, choices in _condition_choices(reader.listed, scope) for choice in choices
        )
        if settings.name_column is not None or (is_wanted and condition not in dict(offered)):
            raise ChoiceGone
        others = tuple(other for other in settings.conditions.get(key, ()) if other != value)
        conditions = settings.conditions | {key: (*others, value) if is_wanted else others}
        return settings.changed(conditions={k: v for k, v in conditions.items() if v}, listed=())

    return change


def set_order(link: str, *, is_descending: bool) -> Change:
    """Return a change that sorts a list by the column source `link`; "" is the register's order."""

    def change(settings: ListSettings, reader: HeadingReader, _: ReportScope) -> ListSettings:
        if link and not (link.startswith((COLUMN, FIGURE)) and is_possible_link(link, reader)):
            raise ChoiceGone
        return settings.changed(order=link, is_descending=is_descending)

    return change


def confirm_rows(
    settings: ListSettings, _reader: HeadingReader, _scope: ReportScope
) -> ListSettings:
    """Return the settings with the proposed rows accepted and any deleted ones restored."""
    return settings.changed(is_settled=True, unread="", listed=())


def choose_register(slug: str, by: Author) -> Change:
    """Return a change that lists another register's records, and matches the headings again."""

    def change(settings: ListSettings, _: HeadingReader, scope: ReportScope) -> ListSettings:
        listed = listed_registers().get(slug)
        if listed is None or settings.name_column is not None:
            raise ChoiceGone
        links = propose_links(heading_reader(listed, scope, by, ""), settings.headings)
        links = (NOTHING, *links[1:]) if settings.side_label else links
        is_settled = follows_subject(listed, scope)
        return settings.changed(
            register_slug=slug,
            links=links,
            chosen=(),
            conditions={},
            order="",
            listed=(),
            is_settled=is_settled,
            unread="" if is_settled else scope.subject_name,
        )

    return change
