"""The reports to a session on credentials, bills, the budget and suggestions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from decimal import Decimal

from django.db.models import Q

from daibiao.congress.kinds.fiscal import STAGES, Budget, Side, budget_of
from daibiao.congress.results import VoteResult
from daibiao.events.models import Event, EventKind
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.lib.strokes import sort_by_strokes
from daibiao.matters.kinds.bills import BillKind
from daibiao.matters.models import Bill
from daibiao.matters.session_suggestions import suggestions_of_session
from daibiao.people.kinds.mandates import EndReason, Level
from daibiao.people.models import Mandate
from daibiao.places.models import Township
from daibiao.registers.standing import Standing
from daibiao.session_papers.drafts import (
    BLANK,
    Draft,
    day_or_blank,
    format_span,
    table,
)
from daibiao.session_papers.facts import MeetingFacts

LAST_MONTH_REPORTING_ON_PAST_YEAR = 4
SUGGESTION_FIGURES = ("received", "assigned", "replied", "concluded")


def _report(
    facts: MeetingFacts, result: VoteResult, subject: str, body: str, issuer: str = ""
) -> Draft:
    return Draft(
        title=f"关于{subject}的报告",
        subtitle=f"——在{facts.name}上",
        addressee="各位代表：",
        body=body,
        issuer=issuer or facts.issuer,
        dated=day_or_blank(facts.timetable.decided_on(result)),
    )


def _since_last_session(facts: MeetingFacts) -> date:
    """The day after the session before; a year back if none is registered."""
    last = Event.objects.filter(
        township=facts.event.township_id,
        kind=EventKind.SESSION,
        standing=Standing.CONFIRMED,
        held_on__lt=facts.days[0],
    ).last()
    ended = (last.ended_on or last.held_on) if last else None
    return ended + timedelta(days=1) if ended else facts.days[0] - timedelta(days=365)


def build_credentials_report(facts: MeetingFacts, result: VoteResult) -> Draft:
    span = (_since_last_session(facts), facts.days[1])
    mandates = Mandate.objects.filter(
        person__township=facts.event.township_id, level=Level.TOWNSHIP, standing=Standing.CONFIRMED
    )
    ended = mandates.filter(ended_on__range=span).exclude(end_reason=EndReason.TERM)
    lines = [
        f"{facts.names[row.person_id]}的代表资格于{day_or_blank(row.ended_on)}终止"
        + (f"（{row.get_end_reason_display()}）。" if row.end_reason else "。")
        for row in ended
    ]
    if new := [facts.names[row.person_id] for row in mandates.filter(started_on__range=span)]:
        lines.append(
            f"上次会议以来，有关选区依法选出代表{len(new)}名：{'、'.join(sort_by_strokes(new))}。"
        )
    body = facts.text(
        "credentials",
        {"变动情况": "\n".join(lines) or "上次会议以来，代表没有变动。", "代表数": facts.due},
    )
    return _report(facts, result, "代表资格审查情况", body, f"{facts.town}人大代表资格审查委员会")


def build_bills_report(facts: MeetingFacts, result: VoteResult) -> Draft:
    listed = [r.item.row for r in facts.results if r.item.book == "bills"]
    received = Bill.objects.filter(
        Q(received_on__range=(_since_last_session(facts), facts.days[1])) | Q(pk__in=listed),
        township=facts.event.township_id,
        kind=BillKind.BILL,
        standing=Standing.CONFIRMED,
    )
    rows = [
        (bill.title, bill.lead or "", bill.get_decision_display() or "待主席团决定")
        for bill in received.select_related("lead")
    ]
    text = "本次会议没有收到代表联名提出的议案。"
    if rows:
        text = f"本次会议收到代表议案{len(rows)}件，处理意见如下：\n" + table(
            ("议案", "领衔代表", "处理意见"), rows
        )
    if suggestions := suggestions_of_session(facts.event).count():
        text += f"\n会议期间收到代表建议{suggestions}件。"
    return _report(facts, result, "代表议案审查情况", facts.text("bills", {"议案": text}))


def budgets(facts: MeetingFacts) -> list[Budget]:
    """The registered budgets of the session's year and the year before."""
    year = facts.days[0].year
    return [
        budget
        for fiscal_year in (year - 1, year)
        if (budget := budget_of(facts.event.township_id, fiscal_year)).lines
    ]


def _ten_thousands(amount: Decimal | None) -> str:
    return "" if amount is None else f"{amount.scaleb(-4).normalize():f}"


def _budget_table(budget: Budget) -> str:
    stages = [
        stage for stage in STAGES if any(getattr(line, stage) is not None for line in budget.lines)
    ]
    rows: list[Sequence[str]] = []
    for side in Side:
        rows += [
            (line.name, *(_ten_thousands(line.amount(stage)) for stage in stages))
            for line in budget.lines
            if line.side == side and not line.is_total
        ]
        rows.append(
            (f"{side.label}合计", *(_ten_thousands(budget.total(side, stage)) for stage in stages))
        )
    return f"{budget.year}年收支如下（单位：万元）：\n" + table(
        ("科目", *(STAGES[stage] for stage in stages)), rows
    )


def build_budget_review(facts: MeetingFacts, result: VoteResult) -> Draft:
    tables = "\n".join(map(_budget_table, budgets(facts))) or f"收入{BLANK}万元，支出{BLANK}万元。"
    return _report(
        facts, result, "财政预决算审查结果", facts.text("budget_review", {"收支情况": tables})
    )


def suggestions(facts: MeetingFacts, result: VoteResult) -> Draft:
    first = facts.days[0]
    is_early = first.month <= LAST_MONTH_REPORTING_ON_PAST_YEAR
    start, end = date(first.year - is_early, 1, 1), first - timedelta(days=1)
    figures = [BY_CODE[f"suggestions.{name}"] for name in SUGGESTION_FIGURES]
    counts = count(Township.objects.filter(pk=facts.event.township_id), Period(start, end), figures)
    values = [(figure.name, counts[figure.code].value) for figure in figures]
    has_records = any(value for _, value in values)  # an empty register does not mean none
    numbers = "，".join(
        f"{name}{value if has_records and value is not None else BLANK}件" for name, value in values
    )
    return _report(
        facts,
        result,
        "代表建议办理情况",
        facts.text("suggestions", {"办理情况": f"{format_span(start, end)}，共{numbers}。"}),
    )
