"""Prepare a form for filling: find its lists, and reuse the sources chosen for it last time."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of, of_subject, subject_of
from daibiao.figures.comparisons import AGAINST, LAST_YEAR
from daibiao.figures.subjects import Subject
from daibiao.papers.reports.drafts.cell_links import (
    CellKey,
    cells_by_key,
    linked_cells,
    with_linked_cells,
)
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Chip, Draft
from daibiao.papers.reports.drafts.edits import Edit, apply_edits
from daibiao.papers.reports.drafts.list_rows import with_blanked_rows
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.town_setting import frame_of
from daibiao.papers.reports.filling.lists.columns import columns_for
from daibiao.papers.reports.filling.lists.form_key import form_key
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
from daibiao.papers.reports.queries import period_of
from daibiao.papers.reports.reader.selection import in_days
from daibiao.papers.reports.reader.tables.form_cells import form_cells
from daibiao.papers.reports.reader.tables.time_headings import period_of_form, split_time


@dataclass(frozen=True)
class OpenedForm:
    """A template ready to fill: its tables of records (`lists`), and its `document` without them.

    A cell whose statistic is remembered holds a live number (chip). `key` is the same for each
    issue of a form, whatever its period; "" for a text that is no form.
    """

    document: Document
    key: str = ""
    lists: Sequence[FoundList] = ()

    @property
    def text(self) -> str:
        return self.document.draft.text

    def with_lists(self, draft: Draft, scope: ReportScope) -> tuple[Draft, list[WrittenList]]:
        """Return the filled `draft` with the lists' rows written in, and those lists.

        Raises TooManyRows.
        """
        settings = [one.settings for one in self.lists]
        return write_lists(with_own_rows(draft, self.lists), settings, scope)

    def with_settings(self, settings: Iterable[ListSettings]) -> OpenedForm:
        pairs = zip(self.lists, settings, strict=True)
        return replace(self, lists=[replace(one, settings=new) for one, new in pairs])


def open_form(document: Document, scope: ReportScope, by: Author) -> OpenedForm:
    """Parse a template's lists and cells, reusing the sources last chosen for the same form.

    The town's last paper on the form takes precedence over its county's choices.
    """
    key, town = form_key(document.draft.text), scope.town
    if not (key and town):
        return OpenedForm(document)
    read = read_lists(document, scope, by)
    form = OpenedForm(read.document, key, read.found)
    earlier = Report.objects.filter(township=town, form_key=key).order_by("-edited_at").first()
    sent = Template.objects.filter(county=town.county_id or 0, form_key=key).first()
    for known in (load_lists(source.lists) for source in (sent, earlier) if source):
        form = form.with_settings(
            _as_known(found.settings, known, scope, by) for found in form.lists
        )
    form = form.with_settings(_offered_if_empty(found.settings, scope) for found in form.lists)
    links = _links_of(sent, None, scope) if sent else {}
    links |= _links_in(earlier, scope) if earlier else {}
    chosen = dict(_chosen_cells(links, form.text, scope))
    return replace(form, document=with_linked_cells(form.document, chosen))


def with_period_in_title(form: Document, span: ReportSpan) -> Document:
    """Return the form with `span` as the period in its title, if that named a part of a year."""
    named = period_of_form(form.draft.text)
    start = form.draft.text.find(named.words) if named.ends else -1
    if start < 0:
        return form
    return apply_edits(form, [Edit(start, start + len(named.words), (span.title,))])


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
    same = (settings for settings in known if settings.headings == own.headings)
    earlier = next((settings for settings in same if settings.name_column == own.name_column), None)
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


def _links_in(earlier: Report, scope: ReportScope) -> dict[CellKey, Chip]:
    """Return the statistic of each cell in an earlier paper on the form, for reuse in `scope`.

    {} if the two papers differ in their period's length or in the kind of record they are about.
    """
    before = ReportScope.of_report(earlier)
    is_alike = period_of(earlier).is_about_as_long_as(scope.period)
    if not is_alike or before.register_slug != scope.register_slug:
        return {}
    return _links_of(earlier, before.subject, scope)


def _links_of(
    source: Report | Template, subject: Subject | None, scope: ReportScope
) -> dict[CellKey, Chip]:
    """Return the statistic of each cell outside the lists of `source`, retargeted to `scope`.

    Those counted for the deputy, group or home `subject` are counted for the scope's instead.
    """
    draft = without_lists(load_document(source.document).draft, load_lists(source.lists))
    return {
        key: replace(chip, code=_moved(chip.code, subject, scope.subject))
        for key, chip in linked_cells(draft).items()
        if figure_of(chip.code)
    }


def _moved(code: str, before: Subject | None, subject: Subject | None) -> str:
    return of_subject(code, subject) if subject and subject_of(code) == before else code


def _chosen_cells(
    links: Mapping[CellKey, Chip], text: str, scope: ReportScope
) -> Iterator[tuple[CellKey, Chip]]:
    """Yield the remembered statistic of each blank cell, limited to the time its headings name."""
    blanks = {slot.start: slot for table in form_cells(text) for slot in table if slot.is_blank}
    for key, cell in cells_by_key(text):
        if key not in links or cell.start not in blanks:
            continue
        code, per, blank = links[key].code, links[key].per, blanks[cell.start]
        # 本年累计 is the period itself in the first quarter, and more than that in the second.
        others, time = split_time((*blank.beside, *blank.above), frame_of(scope))
        if code and len(others) < len(blank.beside) + len(blank.above):
            code = time.narrow(_without_time(code))
        if figure := figure_of(code):
            per = "万" if figure.unit == "元" and "万元" in blank.name else per
            yield key, Chip(code, cell.text, per)


def _without_time(code: str) -> str:
    own = code.removesuffix(f"{AGAINST}{LAST_YEAR}")
    return in_days(own, "", None) or own


def without_lists(draft: Draft, lists: Sequence[ListSettings]) -> Draft:
    """Return the draft with spaces in place of its lists' rows, offsets kept."""
    for settings in lists:
        for page in settings.pages_in(draft):
            draft = with_blanked_rows(draft, page.rows)
    return draft
