"""Build the review reports to a session on deputies' credentials, on bills and on the budget."""

from collections.abc import Mapping, Sequence
from datetime import date, timedelta

from django.db.models import Q, QuerySet
from django.utils import timezone

from daibiao.core.people.models import Mandate
from daibiao.core.people.models.mandates import EndReason, Level
from daibiao.lib.numerals import in_chinese
from daibiao.lib.strokes import sort_by_strokes
from daibiao.office.entries.first_session import election_before
from daibiao.papers.meetings.drafts import (
    BLANK,
    MeetingDraft,
    day_or_blank,
    format_span,
    in_ten_thousands,
    sections,
    table,
)
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.records.congress.models import AgendaItem
from daibiao.records.congress.models.agenda import Topic
from daibiao.records.congress.models.fiscal import STAGES, Budget, Side, budget_of
from daibiao.records.congress.results import VoteResult
from daibiao.records.elections.models import Election
from daibiao.records.elections.models.candidates import Opinion
from daibiao.records.elections.records import ElectionRecords
from daibiao.records.elections.seating import confirmed_winners
from daibiao.records.elections.statistics import (
    compute_statistics,
    describe_composition,
    sum_statistics,
)
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Bill
from daibiao.records.matters.models.bills import BillDecision, BillKind, BillResult
from daibiao.records.matters.session_suggestions import suggestions_of_session

PLANNED = {stage: STAGES[stage] for stage in ("approved", "adjusted")}
END_CAUSES: dict[str, str] = {
    EndReason.MOVED: "因离开本行政区域",
    EndReason.RESIGNED: "因辞职被接受",
    EndReason.ABSENT: "因未经批准两次不出席本级人民代表大会会议",
    EndReason.RECALLED: "因被罢免",
    EndReason.NATIONALITY: "因丧失国籍",
    EndReason.RIGHTS: "因被依法剥夺政治权利",
    EndReason.CAPACITY: "因丧失行为能力",
    EndReason.DIED: "因去世",
}


def _report(
    facts: MeetingFacts, result: VoteResult | None, subject: str, body: str, issuer: str = ""
) -> MeetingDraft:
    return MeetingDraft(
        title=f"关于{subject}的报告",
        subtitle=f"——在{facts.name}上",
        addressee="各位代表：",
        body=body,
        issuer=issuer or facts.issuer,
        dated=day_or_blank(facts.timetable.decided_on(result) if result else facts.days[-1]),
    )


def _since_last_session(event: Event) -> tuple[date, date]:
    """Return the span from after the previous session, or a year back, to this one's last day."""
    first = event.held_on or timezone.localdate()
    last = (
        Event.objects.counted()
        .filter(township=event.township_id, kind=EventKind.SESSION, held_on__lt=first)
        .last()
    )
    ended = (last.ended_on or last.held_on) if last else None
    since = ended + timedelta(days=1) if ended else first - timedelta(days=365)
    return since, event.ended_on or first


def build_credentials_report(facts: MeetingFacts, result: VoteResult) -> MeetingDraft:
    election = election_before(facts.event)
    changes = _describe_election(facts, election) if election else _describe_changes(facts)
    body = facts.text("credentials", {"变动情况": changes, "代表数": facts.due})
    return _report(facts, result, "代表资格审查情况", body, f"{facts.town}人大代表资格审查委员会")


def _describe_election(facts: MeetingFacts, election: Election) -> str:
    records = ElectionRecords(election)
    numbers = sum_statistics(compute_statistics(records).values())
    turnout = (
        f"，参加投票{numbers.took_part}人，参选率{numbers.turnout}%" if numbers.turnout else ""
    )
    further = numbers.further_elections
    counted = (
        f"{facts.town}第{in_chinese(election.term)}届人民代表大会代表选举于"
        f"{format_span(election.day, records.last_day)}举行。"
        f"共划分{numbers.districts}个选区，登记选民{numbers.voters}人{turnout}。"
        + (f"{further}个选区进行了另行选举。" if further else "")
        + f"应选代表{numbers.seats}名，选出{numbers.elected}名"
        + (f"，缺额{numbers.vacant}名。" if numbers.vacant else "。")
    )
    composition = describe_composition(numbers)
    doubted = [
        f"{contest}{row}：{checked.get_opinion_display()}。{checked.why}"
        for contest, row in records.every_elected
        if (checked := records.credentials.get(row.pk)) and checked.opinion != Opinion.VALID
    ]
    examined = (
        "依照《中华人民共和国全国人民代表大会和地方各级人民代表大会选举法》第四十七条的规定，"
        "代表资格审查委员会对当选代表是否符合代表的基本条件、选举是否符合法定程序、"
        "是否存在破坏选举和其他当选无效的违法行为进行了审查。"
        f"经审查并报主席团确认，{len(confirmed_winners(records))}名代表的当选有效。"
    )
    return sections(
        {
            "选举情况": counted,
            "代表构成": composition and f"当选代表中，{composition}。",
            "审查意见": "\n".join([examined, *doubted]),
        }
    )


def _describe_changes(facts: MeetingFacts) -> str:
    span = _since_last_session(facts.event)
    mandates = Mandate.objects.counted().filter(
        person__township=facts.event.township_id, level=Level.TOWNSHIP
    )
    ended = mandates.filter(ended_on__range=span).exclude(end_reason=EndReason.TERM)
    lines = [
        facts.names[row.person_id]
        + (f"{END_CAUSES[row.end_reason]}，其" if row.end_reason in END_CAUSES else "的")
        + f"代表资格于{day_or_blank(row.known_end)}终止。"
        for row in ended
    ]
    if new := [facts.names[row.person_id] for row in mandates.filter(started_on__range=span)]:
        lines.append(
            f"上次会议以来，有关选区依法选出代表{len(new)}名：{'、'.join(sort_by_strokes(new))}。"
            "经代表资格审查委员会审查，当选人符合代表的基本条件，选举符合法定程序，当选有效。"
        )
    return "\n".join(lines) or "上次会议以来，代表没有变动。"


def _bills_of(event: Event, items: Sequence[AgendaItem]) -> QuerySet[Bill]:
    listed = [item.row for item in items if item.book == "bills"]
    return Bill.objects.counted().filter(
        Q(received_on__range=_since_last_session(event)) | Q(pk__in=listed),
        township=event.township_id,
        kind=BillKind.BILL,
    )


def check_listed_bills(event: Event, items: Sequence[AgendaItem]) -> list[str]:
    """Return a warning for each bill accepted for the agenda that has no agenda item yet."""
    if event.kind != EventKind.SESSION:
        return []
    linked = [item.row for item in items if item.book == "bills"]
    bills = _bills_of(event, items).filter(decision=BillDecision.LISTED)
    return [
        f"“{bill.title}”已决定列入议程，议程里还没有这一项。请加一项表决，在“结果写回哪一件”里选它。"
        for bill in bills.exclude(result=BillResult.WITHDRAWN)
        if bill.pk not in linked and not any(bill.title in item.title for item in items)
    ]


def build_bills_report(facts: MeetingFacts, result: VoteResult) -> MeetingDraft:
    received = _bills_of(facts.event, [each.item for each in facts.results])
    listed = [] if facts.has_former_wording else list(facts.bills.values())
    rows = [
        (
            bill.title,
            bill.lead or "",
            bill.get_decision_display() or ("列入议程" if bill in listed else "待主席团决定"),
        )
        for bill in received.select_related("lead")
    ]
    text = "本次会议没有收到代表联名提出的议案。"
    if not facts.sitting.opened_at:  # bills can still come
        text = f"本次会议收到代表议案{BLANK}件。"
    if rows:
        text = f"本次会议收到代表议案{len(rows)}件，处理意见如下：\n" + table(
            ("议案", "领衔代表", "处理意见"), rows
        )
    if suggestions := suggestions_of_session(facts.event).count():
        text += f"\n会议期间收到代表建议{suggestions}件。"
    return _report(facts, result, "代表议案审查情况", facts.text("bills", {"议案": text}))


def budgets(facts: MeetingFacts) -> list[Budget]:
    """Return the recorded budgets of the year before the session and of the session's year."""
    year = facts.days[0].year
    return [
        budget
        for fiscal_year in (year - 1, year)
        if (budget := budget_of(facts.event.township_id, fiscal_year)).lines
    ]


def _budget_table(budget: Budget, headings: Mapping[str, str]) -> str:
    stages = [
        stage
        for stage in headings
        if any(getattr(line, stage) is not None for line in budget.lines)
    ]
    rows: list[Sequence[str]] = []
    for side in Side:
        rows += [
            (line.name, *(in_ten_thousands(line.amount(stage)) for stage in stages))
            for line in budget.lines
            if line.side == side and not line.is_total
        ]
        rows.append(
            (
                f"{side.label}合计",
                *(in_ten_thousands(budget.total(side, stage)) for stage in stages),
            )
        )
    return table(("科目（万元）", *(headings[stage] for stage in stages)), rows)


def _describe_totals(budget: Budget, stage: str, verb: str, base: Budget, than: str) -> str:
    """Return a sentence on revenue and spending at a stage, as a share of `base`'s budget."""
    clauses = []
    for side in Side:
        amount, planned = budget.total(side, stage), base.total(side, "adjusted")
        clause = f"{side.label}{verb}{in_ten_thousands(amount) or BLANK}万元"
        if amount is not None and planned:
            clause += f"，为{than}的{amount * 100 / planned:.1f}%"
        clauses.append(clause)
    return f"{budget.year}年，{'；'.join(clauses)}。"


def _describe_balance(budget: Budget, stage: str, subject: str) -> str:
    revenue, spending = (budget.total(side, stage) for side in Side)
    if revenue is None or spending is None:
        return ""
    if revenue == spending:
        return f"{budget.year}年{subject}收支平衡。"
    sign = "收大于支" if revenue > spending else "支大于收"
    return f"{budget.year}年{subject}{sign}{in_ten_thousands(abs(revenue - spending))}万元。"


def _review_past_year(
    last: Budget, stage: str, outcome: str, heading: str
) -> tuple[list[str], str]:
    """Return lines on a year's revenue and spending at `stage`, and a sentence on its balance."""
    lines = [_describe_totals(last, stage, "完成", last, _budget_in_force(last))]
    if last.lines:
        lines.append(_budget_table(last, PLANNED | {stage: heading}))
    return lines, _describe_balance(last, stage, outcome)


def _outturn_stage(facts: MeetingFacts, last: Budget) -> str:
    """Return the column with last year's outturn: "executed", or "settled" for old meetings.

    Before 执行数 had a column, an office typed it as 决算数.
    """
    has_executed = any(line.executed is not None for line in last.lines)
    return "settled" if facts.has_former_wording and not has_executed else "executed"


def missing_budget_figures(facts: MeetingFacts) -> list[tuple[int, str]]:
    """Return (year, column heading) for each budget number that the review needs and lacks."""
    year, asked = facts.days[0].year, facts.fiscal_topics or {Topic.BUDGET}
    last, this = (budget_of(facts.event.township_id, each) for each in (year - 1, year))
    needed = []
    if Topic.ACCOUNTS in asked:
        needed.append((last, "settled"))
    elif Topic.BUDGET in asked:
        needed.append((last, _outturn_stage(facts, last)))
    if Topic.BUDGET in asked:
        needed.append((this, "approved"))
    if Topic.ADJUSTMENT in asked:
        needed.append((this, "adjusted"))
    return [
        (budget.year, STAGES[stage])
        for budget, stage in needed
        if any(budget.total(side, stage) is None for side in Side)
    ]


def _budget_in_force(budget: Budget) -> str:
    is_adjusted = any(line.adjusted not in {None, line.approved} for line in budget.lines)
    return "调整预算" if is_adjusted else "预算"


def build_budget_review(facts: MeetingFacts, result: VoteResult | None = None) -> MeetingDraft:
    """Return the review report on the budget, adjustment or final accounts before the session.

    `result` is the report's item on the agenda; without one it is dated on the last day.
    """
    year = facts.days[0].year
    last, this = (budget_of(facts.event.township_id, each) for each in (year - 1, year))
    asked = facts.fiscal_topics or {Topic.BUDGET}
    lines: list[str] = []
    subjects, opinion = [], ""
    if Topic.ACCOUNTS in asked:
        subjects.append(f"{year - 1}年决算")
        lines, opinion = _review_past_year(last, "settled", "决算", "决算数")
    if Topic.BUDGET in asked:
        if not subjects:
            subjects.append(f"{year - 1}年预算执行情况")
            stage = _outturn_stage(facts, last)
            lines, opinion = _review_past_year(last, stage, "预算执行", "执行数")
        subjects.append(f"{year}年预算")
        than = f"上年{_budget_in_force(last)}"
        lines.append(_describe_totals(this, "approved", "预算安排", last, than))
        if this.lines:
            lines.append(_budget_table(this, {"approved": "预算草案数"}))
        opinion += _describe_balance(this, "approved", "预算草案")
    if Topic.ADJUSTMENT in asked:
        subjects.append(f"{year}年预算调整方案")
        lines += [f"{year}年预算调整如下：", _budget_table(this, PLANNED)]
        opinion += _describe_balance(this, "adjusted", "调整后的预算")
    subject = "和".join(subjects)
    values = {"收支情况": "\n".join(lines), "收支结果": opinion, "事项": subject}
    text = facts.text("accounts_review" if facts.reviews_only_accounts else "budget_review", values)
    return _report(facts, result, f"{subject}草案审查结果", text)
