"""Withhold from a signed text the words of a matter that has since become confidential.

An edition keeps its bytes. Only the copy that somebody reads is changed.
"""

from collections.abc import Iterator, Mapping, Sequence, Set
from dataclasses import replace

from django.db.models import Q

from daibiao.core.registers.columns import Kind
from daibiao.papers.reports.drafts.draft import Chip, Draft, Paragraph
from daibiao.papers.reports.drafts.list_rows import (
    code_of_row,
    join_cells,
    row_code,
    split_cells,
)
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import NOTE, ReportFacts, valid_citation
from daibiao.papers.reports.filling.lists.cells import ListCells
from daibiao.papers.reports.filling.lists.settings import (
    ListSettings,
    column_of_link,
    load_lists,
)
from daibiao.papers.reports.models import Edition, RecordNote, Report
from daibiao.records.matters.models import Opinion, Suggestion

WITHHELD = "（已保密）"
OPINIONS, SUGGESTIONS = "opinions", "suggestions"
# A cell of these kinds tells neither who spoke nor what was said.
_HARMLESS_KINDS = frozenset({Kind.DATE, Kind.CHOICE, Kind.YES_NO, Kind.NUMBER, Kind.UNIT})
KeysByRegister = Mapping[str, Set[int]]


def edition_for_others(edition: Edition) -> Draft:
    """Return an edition's text for a reader who may not see confidential opinions."""
    return withhold_confidential(from_stored(edition.paragraphs), edition.report)


def withhold_confidential(draft: Draft, report: Report) -> Draft:
    """Return the draft with values from now-confidential records replaced by （已保密）.

    A row that was written from the clerk's summary stays as it is.
    """
    all_lists = load_lists(report.lists)
    lists = [stored for stored in all_lists if stored.register_slug in {OPINIONS, SUGGESTIONS}]
    if not (lists or any(placed.chip.cites_record for placed in draft.chips)):
        return draft
    scope = ReportScope.of_report(report)
    confidential = _confidential_keys(scope)
    for settings in lists:
        rows = _possible_rows(draft, settings, all_lists)
        draft = _withhold_rows(draft, rows, settings, scope, confidential[settings.register_slug])
    return _withhold_quotations(draft, scope, confidential)


def _confidential_keys(scope: ReportScope) -> KeysByRegister:
    """Return the confidential opinions and the suggestions made from them, by primary key."""
    opinions = Opinion.objects.filter(township__in=scope.towns, secret=True)
    keys = {*opinions.values_list("pk", flat=True)}
    derived = Suggestion.objects.filter(township__in=scope.towns, opinion__secret=True)
    return {OPINIONS: keys, SUGGESTIONS: {*derived.values_list("pk", flat=True)} if keys else set()}


def _possible_rows(draft: Draft, settings: ListSettings, lists: Sequence[ListSettings]) -> set[int]:
    """Return the paragraphs that may be a list's rows: all but those that are another list's.

    Its header may have been rewritten, so that its rows cannot be found by that.
    """
    others = {index for other in lists for index in other.rows_under_header(draft)}
    return {*range(len(draft.paragraphs))} - others | {*settings.rows_under_header(draft)}


def _withhold_rows(
    draft: Draft, rows: Set[int], settings: ListSettings, scope: ReportScope, keys: Set[int]
) -> Draft:
    codes = {row_code(key - scope.key_origin) for key in keys}
    affected = [index for index in rows if code_of_row(draft.paragraphs[index]) in codes]
    if not affected or scope.town is None:
        return draft
    cells = ListCells(settings.changed(conditions={}), scope, scope.town)
    for index in affected:
        draft = draft.spliced(index, index + 1, [_withhold_cells(draft.paragraphs[index], cells)])
    return draft


def _withhold_cells(row: Paragraph, cells: ListCells) -> Paragraph:
    code, signed = code_of_row(row), split_cells(row)
    records = [record for record in cells.selected if row_code(record.key) == code]
    for index, link in enumerate(cells.settings.links[: len(signed)]):
        column = cells.columns.get(column_of_link(link))
        if column and column.kind not in _HARMLESS_KINDS and signed[index]:
            today = cells.column(link, records, cells.settings.unit_words(index))
            if signed[index] not in today:
                signed[index] = (Chip(code, WITHHELD),)
    return join_cells(signed)


def _withhold_quotations(draft: Draft, scope: ReportScope, confidential: KeysByRegister) -> Draft:
    codes = {*_codes_that_cite(draft, scope, confidential)}
    if not codes:
        return draft
    today = ReportFacts(scope).current_words(codes)
    for placed in reversed(draft.chips):
        if placed.chip.code in codes and today.get(placed.chip.code) != placed.chip.text:
            draft = draft.changed(placed.start, placed.end, [replace(placed.chip, text=WITHHELD)])
    return draft


def _codes_that_cite(
    draft: Draft, scope: ReportScope, confidential: KeysByRegister
) -> Iterator[str]:
    """Yield the codes of the draft's quotations of a confidential record or of the note on it."""
    if not confidential[OPINIONS]:
        return
    on_them = Q(book=OPINIONS, row__in=confidential[OPINIONS])
    on_them |= Q(book=SUGGESTIONS, row__in=confidential[SUGGESTIONS])
    notes = RecordNote.objects.filter(on_them, township__in=scope.towns)
    note_keys = {*notes.values_list("pk", flat=True)}
    for placed in draft.chips:
        citation = valid_citation(placed.chip.code)
        if citation and citation.key is not None:
            register = KINDS[citation.kind].register_slug
            keys = note_keys if citation.kind == NOTE else confidential.get(register, set())
            if citation.key + scope.key_origin in keys:
                yield placed.chip.code
