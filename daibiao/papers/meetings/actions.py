"""Save a meeting's wordings, minutes and reports, and issue or sign its documents."""

from collections.abc import Iterator
from dataclasses import asdict, replace
from datetime import date

from django.db import transaction

from daibiao.core.registers.actions import delete, save
from daibiao.core.registers.author import Author
from daibiao.core.registers.related_rows import save_if_changed
from daibiao.core.registers.rules import Question, require_confirmation
from daibiao.lib.refusal import Refused
from daibiao.office.entries.attendance_counts import (
    describe_count_differences,
    take_counts_from_roll,
)
from daibiao.office.entries.roll import tally_of
from daibiao.papers.meetings import written_reports
from daibiao.papers.meetings.catalogue import Section
from daibiao.papers.meetings.drafts import MeetingDraft, day_or_blank
from daibiao.papers.meetings.facts import MeetingFacts, load_meeting_facts
from daibiao.papers.meetings.minutes import find_blanks, find_contradictions, generated_minutes
from daibiao.papers.meetings.reviews import budgets
from daibiao.papers.meetings.standing_texts import DEFAULTS, validate
from daibiao.papers.meetings.versions import NUMBERED_ON_ISSUE, WORDING, PaperState, paper_states
from daibiao.records.congress.document_numbers import free_numbers
from daibiao.records.congress.models import AgendaItem, IssuedPaper, StandingText
from daibiao.records.congress.models.agenda import Disposition, Topic
from daibiao.records.congress.nominations import incompatible_winners
from daibiao.records.congress.preparation import save_sitting
from daibiao.records.events.actions import note_correction
from daibiao.records.events.models import Event, EventKind


def save_text(*, township: int, key: str, text: str, by: Author) -> None:
    """Save an office's own wording of a built-in text; "" resets it. Raises ValidationError."""
    rows = StandingText.objects.filter(township=township, key=key)
    if text in {"", DEFAULTS[key]}:
        delete(rows=rows, township=township, by=by, verb="drop")
        return
    validate(key, text)
    row = rows.first() or StandingText(township_id=township, key=key)
    row.text = text
    save_if_changed(row, township, by)


def save_minutes(*, facts: MeetingFacts, text: str, by: Author) -> None:
    """Store the clerk's edited minutes with their generated original; "" discards the edits."""
    generated, sitting = generated_minutes(facts), facts.sitting
    sitting.minutes, sitting.minutes_base = (
        ("", "") if text in {"", generated} else (text, generated)
    )
    save_sitting(sitting=sitting, by=by)


@transaction.atomic
def keep_reports_as_heard(*, event: Event, by: Author) -> None:
    """At a session's close, store each report's text on its agenda item. Raises NotAllowed."""
    facts = load_meeting_facts(event)
    states = paper_states(facts)
    for result in written_reports.report_items(facts):
        item, state = result.item, states.get(result.item.topic)
        if item.report_text or state is None or state.paper is None:
            continue
        is_empty = item.topic == Topic.SUGGESTIONS and written_reports.lacks_suggestions(facts)
        if is_empty or not isinstance(draft := state.content(), MeetingDraft):
            continue
        if not state.versions:  # issuing has named the report
            _point_to_report(facts, item, by)
        item.report_text = asdict(draft)
        save(row=item, township=event.township_id, by=by)


def _point_to_report(facts: MeetingFacts, item: AgendaItem, by: Author) -> None:
    if report := written_reports.find_report(facts, item):
        item.report = report.pk
        save_if_changed(item, facts.event.township_id, by)


@transaction.atomic
def choose_report(*, item: AgendaItem, report: int, reason: str, by: Author) -> None:
    """Link an agenda item to a report from `list_reports`.

    Once the session has opened, the report's text is copied to the item. After the close this is
    logged as a correction. Raises Refused, MissingReason, NotAllowed.
    """
    facts = load_meeting_facts(item.event)
    result = next((r for r in written_reports.report_items(facts) if r.item == item), None)
    offered = {row.pk: row for row in written_reports.list_reports(facts, item.topic)}
    if result is None or report not in offered:
        raise Refused("这一项不能用这份报告，请刷新后重新选择。")
    item, old = result.item, written_reports.find_report(facts, result.item)
    item.report, item.report_text = report, {}
    if facts.sitting.opened_at:
        item.report_text = asdict(written_reports.build_report(facts, result))
    save(row=item, township=facts.event.township_id, by=by, why=reason)
    if facts.sitting.closed_at:
        new = written_reports.describe_report(offered[report])
        subject = item.get_topic_display()
        note_correction(facts.event, subject, old=str(old or "未选"), new=new, reason=reason, by=by)


@transaction.atomic
def issue_paper(*, facts: MeetingFacts, key: str, on: date, by: Author) -> IssuedPaper:
    """Store a meeting document as its next version, or return the last if nothing differs.

    Issuing the minutes records their signature. Raises Refused, NotAllowed, or
    ConfirmationNeeded for minutes with blanks.
    """
    event = Event.objects.select_for_update().get(pk=facts.event.pk)
    state = paper_states(facts).get(key)
    draft = state.paper.build() if state and state.paper and state.paper.is_issuable else None
    if state is None or not isinstance(draft, MeetingDraft):
        raise Refused("没有这份可以印发的文件，请刷新页面。")
    if problems := _find_issue_blockers(state):
        raise Refused("".join(problems))
    if key == "minutes":
        require_confirmation(_questions_before_signing(event, facts), by)
        take_counts_from_roll(event=event, by=by, replace_typed=True)
        # What is signed for a meeting that was never opened states no decisions of the presidium.
        facts.sitting.has_brief_minutes |= not facts.is_held
        facts.sitting.signed_on = on
        save_sitting(sitting=facts.sitting, by=by)
    if state.versions and not state.is_outdated and state.versions[-1].texts == facts.texts:
        return state.versions[-1]
    if state.item and key in written_reports.WRITTEN_TOPICS:
        _point_to_report(facts, state.item, by)
    version = len(state.versions) + 1
    if key == "notice" and not event.invitations.exists():
        draft = replace(draft, dated=day_or_blank(min(on, facts.days[0])))
    if key == "notice" and draft.letterhead:
        draft = replace(draft, number=facts.text("number_prefix") + _number_notice(facts, on, by))
    kind, _, subject = key.rpartition("-")
    row = IssuedPaper(
        event=event,
        kind=kind if subject.isdecimal() else key,
        row=int(subject) if subject.isdecimal() else None,
        name=state.name,
        version=version,
        issued_on=on,
        content=asdict(_stamp_version(draft, key, version, on)),
        texts=dict(facts.texts),
        wording=WORDING,
    )
    save(row=row, township=event.township_id, by=by, verb="publish")
    return row


def _number_notice(facts: MeetingFacts, on: date, by: Author) -> str:
    """Return the notice's serial number, assigning and saving the year's next if it has none."""
    sitting = facts.sitting
    if not sitting.notice_number:
        sitting.notice_number = next(free_numbers(facts.event.township_id, on.year))
        save_sitting(sitting=sitting, by=by)
    return sitting.notice_number


def _questions_before_signing(event: Event, facts: MeetingFacts) -> Iterator[Question]:
    """Ask about the minutes' blanks, and about typed counts that signing would replace."""
    if blanks := find_blanks(facts):
        listed = "".join(f"“{text}”" for text in blanks)
        yield Question(
            "blank_minutes",
            f"会议记录有{len(blanks)}处还空着：{listed}。请补写后保存；不用补的，勾选后再登记签字",
        )
    if event.kind == EventKind.SESSION and (
        listed := describe_count_differences(event, tally_of(event))
    ):
        yield Question(
            "typed_counts", f"台账里{listed}。点名有误的请先更正；勾选后登记签字，台账改成点名的数"
        )


def _stamp_version(draft: MeetingDraft, key: str, version: int, on: date) -> MeetingDraft:
    if key == "announcement":
        draft = replace(draft, number=f"第{version}号")
    if version == 1:
        return draft
    what = f"第{version}版，{day_or_blank(on)}更正"
    if key == "announcement":
        what = f"本公告更正第{version - 1}号公告"
    draft = replace(draft, note=f"（{what}，以此件为准）")
    return replace(draft, dated=day_or_blank(on)) if key in NUMBERED_ON_ISSUE else draft


def _find_issue_blockers(state: PaperState) -> list[str]:
    facts = state.facts
    if state.key == "minutes":
        return [*_find_missing_records(facts), *find_contradictions(facts)]
    if state.key == Topic.BUDGET_REVIEW:
        return [text for budget in budgets(facts) for text in budget.problems()]
    if state.section is not Section.MATERIALS and not facts.sitting.closed_at:
        return ["闭会以后才能登记印发，现在可以先下载打印。"]
    if state.section is Section.RESOLUTIONS and state.has_blanks:
        return ["正文还有空着的地方，请打开那一项议程补写。"]
    names_winners = state.key.startswith(("announcement", "certificate"))
    return incompatible_winners(facts.results) if names_winners else []


def _find_missing_records(facts: MeetingFacts) -> list[str]:
    problems = [
        f"“{result.item}”的票数还没有补录。"
        for result in facts.results
        if result.is_open and result.item.disposition == Disposition.PENDING
    ]
    if facts.roll and (names := facts.unexplained):
        problems.append(
            f"还有{len(names)}人没有说明是否到会：{'、'.join(names)}。请先登记请假、缺席，再登记签字。"
        )
    return problems
