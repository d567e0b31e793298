"""Find and build the reports that a session hears on the presidium's work and on suggestions."""

import re
from dataclasses import replace
from datetime import date, timedelta

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from daibiao.lib.date_text import format_month_day
from daibiao.lib.periods import Period
from daibiao.papers.meetings.drafts import MeetingDraft, day_or_blank
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.papers.reports.drafts.draft import Draft as ReportText
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.editing.from_records.first_draft import draft_paper
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.time_words import years_in_words
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.totals.reporting_year import year_heard_at_session
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.records.congress.models import AgendaItem
from daibiao.records.congress.models.agenda import Topic
from daibiao.records.congress.results import VoteResult
from daibiao.records.matters.models import Suggestion
from daibiao.text.documents.paper import Kind, Paper, text_of

# How far from the session a report's cut-off day may lie. One on the year may end after a session
# in December.
MAX_AGE = timedelta(days=150)
MAX_LEAD = timedelta(days=31)
VENUE_LINE = re.compile("——.*在.*上")
BY_GOVERNMENT = re.compile("政府关于")
WRITTEN_TOPICS = (Topic.OWN_WORK, Topic.SUGGESTIONS)


def _candidates(facts: MeetingFacts) -> QuerySet[Report]:
    signed = Exists(Edition.objects.filter(report=OuterRef("pk")))
    rows = Report.objects.filter(township=facts.event.township_id).defer("document", "pressed")
    return rows.annotate(is_signed=signed).order_by("-is_signed", "-edited_at", "-pk")


def list_reports(facts: MeetingFacts, topic: str) -> list[Report]:
    """Return the office's reports on a topic that a session may hear, the likeliest first.

    Their period must end near the session, and signed ones come before drafts. The work report of a
    first session must cover several years.
    """
    kind = Q(form="suggestions")
    if topic == Topic.OWN_WORK:
        kind = Q(form="presidium") | Q(form="", name__regex="(人大|主席团).*工作报告")
        if facts.opens_term:
            kind |= Q(form="term")
    day = facts.days[0]
    rows = _candidates(facts).filter(kind, last__range=(day - MAX_AGE, day + MAX_LEAD))
    is_on_term = topic == Topic.OWN_WORK and facts.opens_term
    fitting = (row for row in rows if not is_on_term or _is_of_several_years(row))
    return sorted(fitting, key=lambda row: (not _is_signed(row), row.form != "term"))


def _is_of_several_years(report: Report) -> bool:
    first, last = Period(report.first, report.last).book_years
    return first < last


def _is_signed(report: Report) -> bool:
    return bool(getattr(report, "is_signed", False))


def describe_report(report: Report) -> str:
    """Return a report's name with its state and edit date, to tell it from others of that name."""
    edited_on = format_month_day(timezone.localdate(report.edited_at))
    return f"{report}（{'已定稿' if _is_signed(report) else '草稿'}，{edited_on}修改）"


def report_items(facts: MeetingFacts) -> list[VoteResult]:
    """Return the first agenda item for the presidium's work report and for that on suggestions."""
    own = (r for r in reversed(facts.results) if not _is_from_government(facts, r.item))
    first = {result.item.topic: result for result in own}
    return [first[topic] for topic in WRITTEN_TOPICS if topic in first]


def _is_from_government(facts: MeetingFacts, item: AgendaItem) -> bool:
    """Whether an item is the government's report on suggestions, not written by this office."""
    if item.report or item.report_text or facts.has_former_wording:
        return False
    return item.topic == Topic.SUGGESTIONS and bool(BY_GOVERNMENT.search(item.title))


def find_report(facts: MeetingFacts, item: AgendaItem) -> Report | None:
    """Return the report linked to an agenda item, else the likeliest one made in time, or None."""
    if item.report:
        return _candidates(facts).filter(pk=item.report).first()
    if item.report_text:
        return None
    closed_at = facts.sitting.closed_at
    reports = list_reports(facts, item.topic)
    return next((row for row in reports if not closed_at or row.made_at <= closed_at), None)


def years_reported(facts: MeetingFacts) -> str:
    """Return in words how many years the presidium's work report covers; "" without a report."""
    items = (r.item for r in report_items(facts) if r.item.topic == Topic.OWN_WORK)
    report = next(filter(None, (find_report(facts, item) for item in items)), None)
    return years_in_words(Period(report.first, report.last)) if report else ""


def describe_source(facts: MeetingFacts, item: AgendaItem) -> str:
    """Return a sentence that tells the clerk where an agenda item's report text comes from."""
    report = find_report(facts, item)
    if item.report_text:
        return f"取自{report or '代表建议台账'}，文字已留存。"
    return f"取自{describe_report(report)}。" if report else "按代表建议台账起草。"


def has_text(facts: MeetingFacts, item: AgendaItem) -> bool:
    """Whether an agenda item has a report to print; that on suggestions can always be drafted."""
    return item.topic == Topic.SUGGESTIONS or bool(item.report_text or find_report(facts, item))


def build_report(facts: MeetingFacts, result: VoteResult) -> MeetingDraft:
    """Return an item's report: as stored at the session, else the office's, else a new draft."""
    item = result.item
    if item.report_text:
        return MeetingDraft(**item.report_text)
    if report := find_report(facts, item):
        return _build_own_report(facts, report)
    return _draft_on_suggestions(facts, result)


def reported_year(facts: MeetingFacts) -> int:
    """Return the year that the session's reports look back on."""
    return year_heard_at_session(facts.event.township_id, facts.days[0])


def _build_own_report(facts: MeetingFacts, report: Report) -> MeetingDraft:
    """Return the report's last signed edition, or else its current text labelled as a draft."""
    edition = report.editions.order_by("number").last()
    draft = _as_draft(
        facts, from_stored(edition.paragraphs) if edition else draft_of_report(report)
    )
    if edition:
        return draft
    # The writer can only guess which session will hear it.
    others = (text for text in draft.subtitle.splitlines() if not VENUE_LINE.fullmatch(text))
    lines = (f"——在{facts.name}上", *others, "（草稿，尚未定稿）")
    return replace(draft, subtitle="\n".join(lines))


def _reported_period(facts: MeetingFacts) -> Period:
    first, year = facts.days[0], reported_year(facts)
    return Period.year(year) if year < first.year else Period(date(year, 1, 1), first)


def lacks_suggestions(facts: MeetingFacts) -> bool:
    """Whether the report on suggestions has neither records nor the office's own text."""
    period = _reported_period(facts)
    received = Suggestion.objects.filter(
        township=facts.event.township_id, received_on__range=(period.first, period.last)
    )
    items = [r.item for r in report_items(facts) if r.item.topic == Topic.SUGGESTIONS]
    if not items or received.exists():
        return False
    return not any(find_report(facts, item) for item in items)


def _draft_on_suggestions(facts: MeetingFacts, result: VoteResult) -> MeetingDraft:
    scope = ReportScope(facts.event.township, _reported_period(facts))
    draft = _as_draft(facts, draft_paper(BY_SLUG["suggestions"], scope, is_final=True).draft)
    return replace(
        draft,
        body=facts.text("suggestions", {"办理情况": draft.body}),
        issuer=facts.issuer,
        dated=day_or_blank(facts.timetable.decided_on(result)),
    )


def _lines(paper: Paper) -> list[str]:
    return [block.text for block in paper.blocks if block.kind is not Kind.PICTURE]


def _as_draft(facts: MeetingFacts, text: ReportText) -> MeetingDraft:
    """Return a report's text and tables as a meeting document, without its pictures."""
    paper = paper_of(text)
    lines = _lines(paper)
    for annex in paper.annexes:
        lines += [f"附件：{annex.title_text}", *_lines(annex)]
    return MeetingDraft(
        title=text_of(paper.title),
        subtitle="\n".join(map(text_of, paper.subtitles)) or f"——在{facts.name}上",
        addressee=text_of(paper.addressee),
        body="\n".join(lines),
        issuer=text_of(paper.issuer),
        dated=text_of(paper.issued_on),
    )
