"""Divide a table's rows between its main register and the further registers that it fills."""

from collections.abc import Callable

from daibiao.lib.rows import word_at
from daibiao.office.importing.execute.mixed_log import sort_by_kind
from daibiao.office.importing.execute.mixed_matters import sort_matters
from daibiao.office.importing.execute.pages import PageBuilder
from daibiao.office.importing.layouts.columns.headcounts import headcount_page, is_only_attendance
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.splitters.equipment_lists import with_equipment
from daibiao.office.importing.layouts.splitters.home_budgets import build_budget_page
from daibiao.office.importing.layouts.splitters.logbook import (
    LOG,
    OPINIONS,
    OpenDays,
)
from daibiao.office.importing.layouts.splitters.registry import apply_splitters
from daibiao.office.importing.layouts.splitters.selection import (
    SESSIONS,
    TITLE,
    NamedLines,
    SelectedLines,
    is_session,
)
from daibiao.office.importing.layouts.splitters.shared_rows import (
    WithoutCopies,
    WithoutHouseholdDetails,
    WithoutSecretMatters,
)
from daibiao.office.importing.layouts.splitters.signed_activities import with_activities
from daibiao.office.importing.layouts.splitters.visit_days import with_visits
from daibiao.office.importing.plan.model import RelatedPlan
from daibiao.office.parsing.lines import ImportLine, ImportPage
from daibiao.office.parsing.lookups.events import is_congress
from daibiao.office.parsing.values import as_text
from daibiao.office.parsing.yes_or_no import SECRET


def build_pages(builder: PageBuilder) -> list[ImportPage]:
    """Return the table's parsed records as one page for each register that they go to."""
    own, rules, name = builder.match(), builder.rules, builder.table.name
    if not builder.plan.related:
        page = apply_splitters(builder.page(own), own)
        return [page, *_sorted_out(builder, page, own)]
    feeds = [feed for feed in builder.plan.feeds if rules.allows(f"related:{feed.register}")]
    if log := next((feed for feed in feeds if feed.rows in ("log", "visitor_log")), None):
        return _log_pages(builder, own, log)
    page = builder.page(own)
    only_roll = is_only_attendance(name)
    is_mixed = any(feed.rows == "moved" for feed in feeds)
    pages = _attendance_pages(builder, page, own) if only_roll or not is_mixed else []
    if pages and only_roll:
        return pages  # the events themselves have their own registers
    moved = [feed for feed in feeds if feed.rows in ("moved", "by_title")]
    pages += [_move_rows(builder, page, feed) for feed in moved]
    budgets = build_budget_page(page, own) if rules.allows("budgets") else None
    pages += _derived_pages(builder, apply_splitters(page, own), own)
    pages += [budgets] if budgets and rules.use("budgets") else []
    pages += [_copy_rows(builder, page, feed) for feed in feeds if feed not in moved]
    return pages if moved else [*pages, *_sorted_out(builder, page, own)]


def _sorted_out(builder: PageBuilder, page: ImportPage, own: RegisterMatch) -> list[ImportPage]:
    """Remove from `page` the rows worded for another register; return those, by register."""
    return [*sort_by_kind(builder, page, own), *sort_matters(builder, page, own)]


def _attendance_pages(
    builder: PageBuilder, page: ImportPage, own: RegisterMatch
) -> list[ImportPage]:
    if builder.table.forms or not builder.rules.allows("roll"):
        return []
    roll = headcount_page(page, own, builder.place.sheet.rows, builder.table.name)
    return [roll] if roll and builder.rules.use("roll") else []


def _derived_pages(builder: PageBuilder, page: ImportPage, own: RegisterMatch) -> list[ImportPage]:
    """Return the parsed table `page`, and any visits, equipment or activities its cells list.

    At most one of the three applies.
    """
    generators = {
        "visits": with_visits(page, own, builder.workbook),
        "equipment": with_equipment(page, own),
        "activities": with_activities(page, own),
    }
    for name in filter(builder.rules.allows, generators):
        pages = list(generators[name])
        if pages[-1] is not page:
            builder.rules.use(name)
            return pages
    return [page]


def _log_pages(builder: PageBuilder, own: RegisterMatch, feed: RelatedPlan) -> list[ImportPage]:
    """Return a visitor log parsed twice: as reception days, and as the opinions raised."""
    builder.rules.use(f"related:{feed.register}")
    other = builder.match(feed)
    opinion_match, reception_match = (other, own) if feed.register == OPINIONS else (own, other)
    columns = [opinion_match.columns[name] for name in ("content", "speaker")]
    if feed.rows == "visitor_log":
        reception_match.content_columns = set(columns)
    opinions, days = (
        builder.page(m, None if m is own else feed) for m in (opinion_match, reception_match)
    )
    counted = days.headings.get("visitors", "")
    shares_remark = reception_match.columns.get("event__remark") in opinion_match.columns.values()
    days.source = OpenDays(
        WithoutCopies(days.source, reception_match, opinion_match),
        counted,
        builder.place.sheet.rows,
        content=columns[0],
        speaker=columns[1],
        shares_remark=shares_remark,
    )
    opinions.source = WithoutCopies(opinions.source, opinion_match, reception_match)
    opinions.unread = days.unread = [column for column in days.unread if column in opinions.unread]
    (opinions if feed.register == OPINIONS else days).layout = LOG
    return [days, opinions]


def _related_page(builder: PageBuilder, feed: RelatedPlan) -> ImportPage:
    builder.rules.use(f"related:{feed.register}")
    match = builder.match(feed)
    if field := match.kind.field(feed.word_field):
        match.assign(field, builder.columns[feed.column], 0.0)
    page = builder.page(match, feed)
    page.unread = []
    if feed.rows == "named" and feed.register == OPINIONS:
        page.source = SelectedLines(page.source, lambda line: "content" in line.values)
    elif feed.rows == "named":
        page.source = NamedLines(page.source, "name")
    else:
        page.source = SelectedLines(page.source, _row_test(builder, feed))
    return page


def _row_test(builder: PageBuilder, feed: RelatedPlan) -> Callable[[ImportLine], bool]:
    if feed.rows != "by_title":
        rows, column = builder.place.sheet.rows, builder.columns[feed.column].column
        return lambda line: word_at(rows[line.row - 1], column) in feed.words
    if feed.register == SESSIONS:
        return lambda line: is_congress(as_text(line.values.get(TITLE)))
    return lambda line: not is_session(as_text(line.values.get(TITLE)))


def _move_rows(builder: PageBuilder, own: ImportPage, feed: RelatedPlan) -> ImportPage:
    """Remove from `own` the rows for the second register of `feed`, and return them parsed.

    All other rows stay in `own`, so that none is lost.
    """
    own.source = SelectedLines(own.source, _row_test(builder, feed), wanted=False)
    return _related_page(builder, feed)


def _copy_rows(builder: PageBuilder, own: ImportPage, feed: RelatedPlan) -> ImportPage:
    page = _related_page(builder, feed)
    page.layout = LOG
    own_match, other = builder.match(), builder.match(feed)
    own.source = WithoutCopies(own.source, own_match, other, _copy_test(builder, feed, other))
    page.source = WithoutCopies(page.source, other, own_match)
    if own_match.kind.slug == "visits":
        page.source = WithoutHouseholdDetails(page.source, other)
    if SECRET in other.columns:
        own.source = WithoutSecretMatters(own.source, page.source)
    own.unread = [column for column in own.unread if column.heading not in page.headings.values()]
    return page


def _copy_test(
    builder: PageBuilder, feed: RelatedPlan, other: RegisterMatch
) -> Callable[[ImportLine], bool]:
    """Return a function that tells whether a row also gives a record to the register of `feed`."""
    if feed.rows != "named":
        return _row_test(builder, feed)
    rows = builder.place.sheet.rows
    column = other.columns.get("content" if feed.register == OPINIONS else "name")
    return lambda line: column is not None and bool(word_at(rows[line.row - 1], column))
