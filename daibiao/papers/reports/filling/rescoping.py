"""Refill a stored paper for another deputy, group, home, session or period."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from django.db import transaction

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.figures.codes import figure_of, of_subject, require_figure, subject_of, without_subject
from daibiao.figures.figure import Figure, Kind
from daibiao.lib.periods import HALF_A_YEAR, Period
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.checking.linked_values import resolve
from daibiao.papers.reports.checking.linking import with_links, with_values
from daibiao.papers.reports.checking.reading import PaperReader, read_paper
from daibiao.papers.reports.drafts.blanks import COLUMN, FOR_ALL, TemplateBlanks
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.fields import follow_fields
from daibiao.papers.reports.editing.fillings import (
    fill_as_chosen,
    fill_from_links,
    without_fillings,
)
from daibiao.papers.reports.editing.storage import (
    DraftConflict,
    annotate,
    changed_links,
    store_fields,
    store_links,
    write_draft,
)
from daibiao.papers.reports.facts.own_columns import NAME, PHONE
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.lists.following import follow_lists
from daibiao.papers.reports.links import Link, LinkAuthor, Links, Operand
from daibiao.papers.reports.models import Report, StatedFact
from daibiao.papers.reports.queries import document_of, draft_of_report
from daibiao.papers.reports.reader.binding import link_to
from daibiao.papers.reports.review.ranked_counts import CountRanker
from daibiao.papers.reports.review.value_rows import RowGone
from daibiao.papers.reports.scopes.paragraph_scope import (
    ParagraphScope,
    scopes_of,
)
from daibiao.papers.reports.scopes.subject_columns import SubjectColumns, cited_column
from daibiao.papers.reports.scopes.title_quarter import with_quarter
from daibiao.papers.reports.totals.term_totals import (
    NOTHING_ELSE,
    YearOfTotal,
    adds_up_by_year,
    statement_of,
    years_in,
)
from daibiao.papers.reports.uploads.renewing.proposed_edit import UNCHECKED
from daibiao.papers.reports.values import format_number

_NAME_BLANKS = {"deputies": "XXX", "groups": "XX代表小组", "homes": "XX代表之家"}


def may_rescope(report: Report) -> bool:
    """Whether a report may be refilled for another deputy, group, home, session or period.

    Not a county's or one event's, a signed one, or a generated one, whose wording would not fit.
    """
    scope = ReportScope.of_report(report)
    return bool(scope.town) and not (report.form or scope.is_of_event or report.editions.exists())


def rescope_report(*, report: Report, version: int, scope: ReportScope, by: Author) -> None:
    """Change whom and which period a report is about, refill its values, and save it.

    What somebody wrote stays. A filled value is filled anew or becomes a blank again. What was
    typed into a blank for the former scope is flagged as unchecked (【待核】). Raises Refused,
    NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    if report.version != version:
        raise DraftConflict(report)
    if not may_rescope(report):
        raise Refused("照台账起草的和定过稿的，不能再改写谁和统计期间，请另填一份。")
    before = ReportScope.of_report(report)
    with snapshot():
        refilled = _refilled(report, scope, by)
    with transaction.atomic():
        did = "改了写谁和统计期间"
        annotate(report, lambda old: replace(old, fields=(*old.places,), scopes={}), by, did)
        store_fields(
            report,
            by,
            did,
            book=scope.register_slug,
            row=scope.row,
            first=scope.period.first,
            last=scope.period.last,
            year=report.year if scope.period == before.period else scope.year,
            is_for_each=report.is_for_each and scope.register_slug == before.register_slug,
        )
        # No undo: it would bring back the numbers without their scope.
        draft, notes, links = refilled.draft, refilled.notes, refilled.linked_values
        write_draft(report, version, draft, by, None, is_verified=True, own=notes, links=links)
        follow_lists(report, by)


def _refilled(report: Report, scope: ReportScope, by: Author) -> Document:
    """Return the report's document with its values filled anew for another ReportScope."""
    before, facts = ReportScope.of_report(report), ReportFacts(scope)
    document = without_fillings(document_of(report), recent_facts(before))
    typed = _typed_for_one(document) if before != scope else {}
    links = links_for(document.links, before, scope)
    document = with_links(replace(document, fields=(*document.places,)), links, facts)
    if before.subject != scope.subject:
        # First, since a blank behind the former's name would get the former's number.
        document = with_values(document, _without_name(document, before), facts)
    titled = with_quarter(document.draft, before.period, scope.period)
    document = _filled(with_values(document, titled, facts), facts)
    if before.subject != scope.subject:
        own = _with_columns_of(document, before, SubjectColumns(facts, by))
        document = with_values(document, own, facts)
    return with_values(document, _with_typed_marked(document, typed), facts)


def rescope_paragraph(*, report: Report, index: int, scope: ParagraphScope, by: Author) -> None:
    """Limit one paragraph's statistics to the owner and months in `scope`, and save the report.

    Each linked number is refilled or compared for that scope. If its statistic cannot be limited
    so, it becomes a blank again or, if somebody wrote it, is no longer compared. Raises Refused,
    NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    paper = ReportScope.of_report(report)
    with snapshot():
        reader = read_paper(draft_of_report(report), recent_facts(paper))
        earlier, scopes = document_of(report).links, scopes_of(document_of(report))
        ranker = CountRanker(reader, earlier, scopes)
        places = [span for span in reader.places.values() if span.sentence.paragraph == index]
        if not places:
            raise RowGone
        chosen = {}
        for place in (span for span in places if not span.is_blank):
            if link := ranker.whole_link_at(place):
                narrowed = scope.narrow_link(link, paper.period)
                if narrowed and resolve(narrowed, place.mention, reader.period.records):
                    chosen[place.key] = replace(narrowed, linker=LinkAuthor.CLERK, is_in_bulk=True)
                else:
                    chosen[place.key] = Link(LinkAuthor.CLERK, is_in_bulk=True)
        filled = fill_as_chosen(document_of(report), reader.period.book.facts, chosen).document
        # A blank with the clerk's "no record" would get no offers.
        after = read_paper(filled.draft, reader.period.book.facts).places
        emptied = {key for key in chosen if key in after and after[key].is_blank}
        links = [
            replace(value, link=Link(LinkAuthor.PROGRAM)) if value.key in emptied else value
            for value in changed_links(document_of(report), filled)
        ]
    words, stored = "改了一段的统计范围", {index: scope.stored}
    with transaction.atomic():
        annotate(report, lambda old: replace(old, scopes={**old.scopes, **stored}), by, words)
        if filled.draft != reader.draft:  # no undo: it would bring back the numbers alone
            write_draft(
                report, report.version, filled.draft, by, None, is_verified=True, own=filled.notes
            )
        store_links(report, links, by, words)


def _without_name(document: Document, former: ReportScope) -> Draft:
    """Return the draft with blanks again for the name of the former deputy, group or home."""
    draft, name = document.draft, former.subject_name
    if former.register_slug not in _NAME_BLANKS:
        return draft
    for blank in reversed(_template_of(document).blanks):
        if blank.chip and cited_column(blank.chip.code) == (former.subject, NAME):
            draft = draft.changed(blank.start, blank.end, [blank.mark])
    places = follow_fields(document.places, document.draft.text, draft.text)
    blanks = (place for place in sorted(places, reverse=True) if place.blank and name)
    for place in blanks:
        start = draft.text.find(
            name, max(0, place.start - len(name) + 1), place.end + len(name) - 1
        )
        if start >= 0 and not draft.chips_in(start, start + len(name)):
            draft = draft.changed(start, start + len(name), [_NAME_BLANKS[former.register_slug]])
    return draft


def _template_of(document: Document) -> TemplateBlanks:
    return TemplateBlanks(document.draft, document.places, ())


def _typed_for_one(unfilled: Document) -> dict[tuple[int, int], str]:
    """Return the text typed into blanks not shared by all copies, by span in the template."""
    blanks = (one for one in _template_of(unfilled).blanks if one.link != FOR_ALL)
    return {one.in_template: one.words for one in blanks if not (one.chip or one.is_empty)}


def _with_typed_marked(document: Document, typed: Mapping[tuple[int, int], str]) -> Draft:
    draft = document.draft
    for blank in reversed(_template_of(document).blanks):
        is_marked = UNCHECKED in blank.words or draft.text.startswith(UNCHECKED, blank.end)
        if typed.get(blank.in_template) == blank.words and not is_marked:
            draft = draft.changed(blank.end, blank.end, [UNCHECKED])
    return draft


def _with_columns_of(document: Document, before: ReportScope, columns: SubjectColumns) -> Draft:
    """Return the draft with the new deputy's, group's or home's details in place of the old."""
    former, subject = before.subject, columns.scope.subject
    draft, template = document.draft, _template_of(document)
    readers = (SubjectColumns(recent_facts(before)), columns)
    found = (entry for reader in readers for entry in reader.labelled_blanks(template.draft.text))
    labelled = {entry[0]: entry[2:] for entry in found}
    for blank in reversed(template.blanks):
        cited = cited_column(blank.chip.code) if blank.chip else None
        whose, column = cited or labelled.get(blank.in_template[0]) or (None, "")
        if blank.link.startswith(COLUMN):
            column = blank.link.removeprefix(COLUMN)
        was_copied = whose in {former, subject, None} and column == PHONE
        is_due = was_copied or (blank.is_empty and column and whose in {subject, None})
        if (cited and whose == former) or is_due:
            value = columns.chip(subject, column) if subject else None
            draft = draft.changed(blank.start, blank.end, blank.filled_with(value) or [blank.mark])
    return draft


def links_for(links: Links, before: ReportScope, scope: ReportScope) -> dict[str, Link]:
    """Return a paper's links to totals, retargeted to the deputy, group or home of `scope`.

    A link to a total of the one that `before` is about moves, or is dropped if it cannot. Any other
    total stays. A link to a single record is dropped.
    """
    if before.subject == scope.subject:
        return dict(links)

    def moved(key: str) -> str:
        if figure_of(key) is None:
            return ""
        if subject_of(key) != before.subject:
            return key
        return of_subject(key, scope.subject) if scope.subject else without_subject(key)

    kept = {}
    for place, link in links.items():
        operands = tuple(Operand(moved(operand.key)) for operand in link.operands)
        is_by_clerk = link.linker is LinkAuthor.CLERK
        if (operands or is_by_clerk) and all(operand.key for operand in operands):
            kept[place] = replace(link, operands=operands)
    return kept


def _filled(document: Document, facts: ReportFacts) -> Document:
    """Return the document with each blank filled from its linked or certainly named statistic."""
    reader = read_paper(document.draft, facts)
    blanks = (place for place in reader.places.values() if place.is_blank)
    figures = {place.key: reader.figure_at(place) for place in blanks}
    certain = {
        key: link_to(figure.names[0].key)
        for key, figure in figures.items()
        if figure.is_certain and not figure.why
    }
    return fill_from_links(document, facts, certain=certain).document


@dataclass(frozen=True)
class IncompleteTotal:
    """A statistic in a paper on several years, with the `years` that the registers do not cover."""

    figure: Figure
    years: list[YearOfTotal]


def incomplete_totals(report: Report) -> list[IncompleteTotal]:
    """Return the totals in a paper on several years that have years the registers lack."""
    scope = ReportScope.of_report(report)
    if not (scope.town and scope.is_several_years):
        return []
    facts = recent_facts(scope)
    reader, links = read_paper(draft_of_report(report), facts), document_of(report).links
    codes = dict.fromkeys(_codes_in(reader, links))
    figures = (
        figure for code in codes for figure in _stated_parts(code) if adds_up_by_year(figure)
    )
    by_code = {
        figure.code: IncompleteTotal(figure, facts.years_of(figure.code)) for figure in figures
    }
    return [total for total in by_code.values() if total.years]


def _codes_in(reader: PaperReader, links: Links) -> Iterator[str]:
    for key, place in reader.places.items():
        if key in links:
            yield from (operand.key for operand in links[key].operands)
        else:
            yield from reader.figure_at(place).codes[:1]
    yield from (placed.chip.code for placed in reader.draft.chips)


def _stated_parts(code: str) -> list[Figure]:
    """Return the statistics that the clerk can type for a code: itself, or a rate's two parts."""
    figure = figure_of(code)
    if figure is None or figure.kind is not Kind.RATE:
        return [figure] if figure else []
    return [require_figure(figure.numerator), require_figure(figure.denominator)]


def short_parts(report: Report, totals: Sequence[IncompleteTotal]) -> dict[Period, bool]:
    """Return whether the clerk has declared complete each short part-year of a multi-year paper.

    These are the stretches under six months at the ends of its period. One that is not declared
    complete is a key only if one of the `totals` lacks it.
    """
    period = ReportScope.of_report(report).period
    lacking = {year.days for total in totals for year in total.years if year.stated is None}
    short = [days for days in years_in(period) if days.last - days.first < HALF_A_YEAR]
    if not short or period.first.year == period.last.year:
        return {}
    rows = StatedFact.objects.filter(township=report.township_id or 0, code=NOTHING_ELSE)
    stated = {*rows.values_list("first", "last")}
    is_stated = {days: (days.first, days.last) in stated for days in short}
    return {days: said for days, said in is_stated.items() if said or days in lacking}


def state_years(
    *, report: Report, version: int, totals: Mapping[tuple[str, Period], Decimal | None], by: Author
) -> None:
    """Store hand-entered totals for years without records, and refill the report.

    `totals` is keyed by statistic code and period; None deletes one. Raises NotAllowed,
    DraftConflict, ValidationError.
    """
    report.must_be_written_by(by)
    if report.version != version:
        raise DraftConflict(report)
    with transaction.atomic():
        for (code, days), value in totals.items():
            state_total(town=report.township_id or 0, code=code, days=days, value=value, by=by)
    if may_rescope(report):
        rescope_report(report=report, version=version, scope=ReportScope.of_report(report), by=by)


def state_total(*, town: int, code: str, days: Period, value: Decimal | None, by: Author) -> None:
    """Store a hand-entered total, or delete it for None. Raises NotAllowed, ValidationError."""
    new = statement_of(town, code, days)
    same = {name: getattr(new, name) for name in ("year", "is_half_year", "first", "last", "code")}
    stored = StatedFact.objects.filter(township=town, **same).first()
    if value is None:
        delete(rows=[stored] if stored else [], township=town, by=by, verb="withdraw")
    elif stored is None or Decimal(stored.value) != value:
        row = stored or new
        row.value, row.stated_by = format_number(value), by.name
        save(row=row, township=town, by=by)
