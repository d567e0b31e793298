"""A template as a form: its lists, and the links that it had when it was last filled."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of, of_subject, subject_of
from daibiao.figures.comparisons import AGAINST, LAST_YEAR
from daibiao.figures.subjects import Subject
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import frame_of
from daibiao.papers.reports.filling.lists.columns import columns_for
from daibiao.papers.reports.filling.lists.form_key import form_key, only_letters
from daibiao.papers.reports.filling.lists.reading import FoundList, read_lists
from daibiao.papers.reports.filling.lists.records import selected_rows
from daibiao.papers.reports.filling.lists.registers import listed_registers
from daibiao.papers.reports.filling.lists.rows import WrittenList, with_own_rows, write_lists
from daibiao.papers.reports.filling.lists.settings import (
    OPEN,
    ListSettings,
    column_of_link,
    load_lists,
)
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.periods import ReportSpan
from daibiao.papers.reports.queries import draft_of_report, period_of
from daibiao.papers.reports.reader.selection import in_days
from daibiao.papers.reports.reader.tables.form_cells import form_cells
from daibiao.papers.reports.reader.tables.time_headings import period_of_form, split_time
from daibiao.papers.reports.uploads.renewing.prior_bindings import ChosenFigure
from daibiao.papers.reports.uploads.structure import SourceStructure
from daibiao.text.prose.cells import Cell, cells_of, is_number

CellKey = tuple[str, int, int]  # the label before it, its column, and how many such came before
CellLink = tuple[str, str]  # a figure, and the 万 that divides it


@dataclass(frozen=True)
class OpenedForm:
    """A template ready to fill: its `lists`, and its `text` and `structure` without their rows.

    `chosen` are the figures remembered for its cells. `key` is the same for each issue of a form,
    whatever its period; "" for a text that is no form.
    """

    text: str
    structure: SourceStructure
    key: str = ""
    lists: Sequence[FoundList] = ()
    chosen: tuple[ChosenFigure, ...] = ()

    def with_lists(self, draft: Draft, scope: ReportScope) -> tuple[Draft, list[WrittenList]]:
        """Return the draft of its `text` with the rows of the lists. Raises TooManyRows."""
        settings = [one.settings for one in self.lists]
        return write_lists(with_own_rows(draft, self.lists), settings, scope)

    def with_settings(self, settings: Iterable[ListSettings]) -> OpenedForm:
        pairs = zip(self.lists, settings, strict=True)
        return replace(self, lists=[replace(one, settings=new) for one, new in pairs])


def open_form(text: str, structure: SourceStructure, scope: ReportScope, by: Author) -> OpenedForm:
    """Parse a template's lists and cells, reusing the links last chosen for the same form.

    The town's last paper on the form takes precedence over its county's links.
    """
    key, town = form_key(text), scope.town
    if not (key and town):
        return OpenedForm(text, structure)
    read = read_lists(text, structure, scope, by)
    form = OpenedForm(read.text, read.structure, key, read.found)
    earlier = Report.objects.filter(township=town, form_key=key).order_by("-edited_at").first()
    sent = Template.objects.filter(county=town.county_id or 0, form_key=key).first()
    for known in (load_lists(source.lists) for source in (sent, earlier) if source):
        form = form.with_settings(_as_known(one.settings, known, scope, by) for one in form.lists)
    form = form.with_settings(_offered_if_empty(one.settings, scope) for one in form.lists)
    links = {
        (label, column, count): (_moved(code, None, scope.subject), "")
        for label, column, count, code in (sent.cells if sent else ())
    }
    links |= _links_in(earlier, scope) if earlier else {}
    return replace(form, chosen=tuple(_chosen_cells(links, form.text, scope)))


def with_period_in_title(
    text: str, structure: SourceStructure, span: ReportSpan
) -> tuple[str, SourceStructure]:
    """Return a form whose title names this span, if it named another part of a year."""
    named = period_of_form(text)
    start = text.find(named.words) if named.ends else -1
    if start < 0:
        return text, structure
    end, shift = start + len(named.words), len(span.title) - len(named.words)
    held = (replace(one, at=one.at + shift) if one.at >= end else one for one in structure.held)
    return text[:start] + span.title + text[end:], replace(structure, held=tuple(held))


def _offered_if_empty(settings: ListSettings, scope: ReportScope) -> ListSettings:
    """Return a list's settings as unconfirmed if it selects no record; it may be misread."""
    if settings.name_column is not None or not settings.is_settled:
        return settings
    rows = selected_rows(listed_registers()[settings.register_slug], settings.conditions, scope)
    return settings if rows.exists() else settings.changed(is_settled=False)


def _as_known(
    own: ListSettings, known: Sequence[ListSettings], scope: ReportScope, by: Author
) -> ListSettings:
    """Return a list's settings with earlier choices applied, except columns hidden from `by`."""
    same = (one for one in known if one.headings == own.headings)
    earlier = next((one for one in same if one.name_column == own.name_column), None)
    if earlier is None:
        return own
    columns = columns_for(listed_registers()[earlier.register_slug], by, scope.key_origin)
    is_same_register = earlier.register_slug == own.register_slug

    def allowed(link: str) -> str:
        return link if column_of_link(link) in {"", *columns} else OPEN

    # What the heading settles today stands: 本年累计 is another figure in another period.
    links = (
        now if is_same_register and at not in earlier.chosen else allowed(link)
        for at, (now, link) in enumerate(zip(own.links, earlier.links, strict=True))
    )
    chosen = earlier.model_dump(include={"register_slug", "is_descending"})
    chosen["chosen"] = tuple(sorted({*earlier.chosen, *(own.chosen if is_same_register else ())}))
    if earlier.is_settled:
        chosen |= {"conditions": earlier.conditions, "is_settled": True, "unread": ""}
    return own.changed(**chosen | {"links": tuple(links), "order": allowed(earlier.order)})


def _links_in(earlier: Report, scope: ReportScope) -> dict[CellKey, CellLink]:
    """Return each linked cell's figure in an earlier paper; {} if its scope is not comparable."""
    before = ReportScope.of_report(earlier)
    is_alike = period_of(earlier).is_about_as_long_as(scope.period)
    if not is_alike or before.register_slug != scope.register_slug:
        return {}
    draft = _without_lists(draft_of_report(earlier), load_lists(earlier.lists))
    chips = {placed.start: placed.chip for placed in draft.chips if figure_of(placed.chip.code)}
    linked = ((key, chips.get(cell.start)) for key, cell in cells_by_key(draft.text))
    return {
        key: (_moved(value.code, before.subject, scope.subject), value.per)
        for key, value in linked
        if value and value.is_number
    }


def _moved(code: str, before: Subject | None, subject: Subject | None) -> str:
    return of_subject(code, subject) if subject and subject_of(code) == before else code


def _chosen_cells(
    links: Mapping[CellKey, CellLink], text: str, scope: ReportScope
) -> Iterator[ChosenFigure]:
    """Yield the figure of each linked blank cell, limited to the time that its headings name."""
    blanks = {one.start: one for table in form_cells(text) for one in table if one.is_blank}
    for key, cell in cells_by_key(text):
        if key not in links or cell.start not in blanks:
            continue
        (code, per), blank = links[key], blanks[cell.start]
        # 本年累计 is the period itself in the first quarter, and more than that in the second.
        others, time = split_time((*blank.beside, *blank.above), frame_of(scope))
        if code and len(others) < len(blank.beside) + len(blank.above):
            code = time.narrow(_without_time(code))
        if figure := figure_of(code):
            per = "万" if figure.unit == "元" and "万元" in blank.name else per
            yield ChosenFigure(cell.start, cell.start + len(cell.text), code, per)


def _without_time(code: str) -> str:
    own = code.removesuffix(f"{AGAINST}{LAST_YEAR}")
    return in_days(own, "", None) or own


def _without_lists(draft: Draft, lists: Sequence[ListSettings]) -> Draft:
    for settings in lists:
        for page in reversed(settings.pages_in(draft)):
            draft = draft.spliced(page.rows.start, page.rows.stop, ())
    return draft


def cells_by_key(text: str) -> Iterator[tuple[CellKey, Cell]]:
    """Yield each blank and number of the tables, with a key that filling does not change."""
    seen, at = Counter[tuple[str, int]](), 0
    for line in text.split("\n"):
        label = ""
        for column, cell in enumerate(cells_of(line, at) if "\t" in line else ()):
            if is_number(cell.text):
                yield (label, column, seen[label, column]), cell
                seen[label, column] += 1
            elif cell.text:
                label = only_letters(cell.text)
        at += len(line) + 1
