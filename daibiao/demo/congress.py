"""Sessions with their rolls, presidium meetings, reports to voters, the Party's support."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal

from django.utils import timezone

from daibiao.congress.kinds.deputy_reports import ReportForm
from daibiao.congress.kinds.fiscal import STAGES, Side
from daibiao.congress.kinds.party_support import SupportKind
from daibiao.congress.models import (
    AgendaItem,
    DeputyReport,
    FiscalLine,
    Inquiry,
    PartySupport,
    PresidiumMeeting,
    Session,
    Tenure,
)
from daibiao.demo.days import on, written_year
from daibiao.demo.meetings import tell_votes
from daibiao.demo.rolls import roll_call
from daibiao.demo.scale import Scale
from daibiao.demo.tale import Tale
from daibiao.events.models import Event, EventKind, Presence
from daibiao.lib.numerals import in_chinese
from daibiao.registers.actions import save
from daibiao.registers.recording import record, record_all

SESSIONS = (
    ((1, 16), ("关于政府工作报告的决议", "关于财政预算的决议", "关于主席团工作报告的决议"), ()),
    ((7, 22), ("关于批准财政决算的决议", "关于票决民生实事项目的决定"), ("副镇长", "人大副主席")),
)
ABSENCES = (Presence.SICK, Presence.PRIVATE, Presence.PRIVATE, Presence.ABSENT)
TOPICS = ("研究年度工作计划", "听取建议办理情况汇报", "研究视察评议方案", "审议小组活动安排")
SUPPORT = (
    (SupportKind.SPECIAL, "镇党委会议", "专题研究人大工作", 2),
    (SupportKind.HEARING, "镇党委会议", "听取人大工作情况汇报", 2),
    (SupportKind.COMMITTEE, "镇党委会议", "人大主席列席", 6),
    (SupportKind.JOINT, "党政联席会议", "人大主席列席", 4),
)


def tell_congress(tale: Tale, year: int, scale: Scale) -> None:
    for number, (day, resolutions, posts) in enumerate(SESSIONS, start=1):
        add_session(tale, on(year, *day), resolutions, posts, number + 2 * (year - 2022))
    add_budget(tale, on(year, 1, 16))
    add_presidium_meetings(tale, year, scale)
    add_reports_to_voters(tale, year, scale)
    rows = [
        PartySupport(township=tale.town, held_on=day, kind=kind, body=body, topic=topic)
        for kind, body, topic, times in SUPPORT
        for day in tale.days(year, times)
    ]
    record_all(rows=rows, township=tale.town.pk, by=tale.by)


OFFICIALS = ("何志强（镇长）", "罗文斌（副镇长，答复询问）", "曹玉梅（财政所所长，答复询问）")


def add_session(
    tale: Tale, day: date, resolutions: tuple[str, ...], posts: tuple[str, ...], number: int
) -> None:
    event = Event(
        township=tale.town,
        kind=EventKind.SESSION,
        title=f"{tale.town.name}第十八届人民代表大会第{in_chinese(number)}次会议",
        held_on=day,
        place="镇政府会议室",
    )
    roll = roll_call(tale, event, ABSENCES if not posts else ABSENCES[:3])
    kinds = [row.presence for row in roll]
    session = Session(
        event=event,
        due=len(roll),
        present=kinds.count(Presence.PRESENT),
        absent=kinds.count(Presence.ABSENT),
        leave=len(roll) - kinds.count(Presence.PRESENT) - kinds.count(Presence.ABSENT),
        host="主席团常务主席",
    )
    elected = [f"{tale.name()}（{post}）" for post in posts]
    record(
        row=session,
        resolutions=resolutions,
        elected=elected,
        officials=OFFICIALS,
        attendances=roll,
        by=tale.by,
    )
    earlier_sessions = tale.sessions.setdefault(written_year(day), [])
    earlier_items = AgendaItem.objects.filter(event__in=earlier_sessions).count()
    tell_votes(tale, session, resolutions, earlier_items)
    earlier_sessions.append(event)

    tenures = [
        Tenure(township=tale.town, name=row.name, post=row.post, started_on=day, basis=event.title)
        for row in session.elected.all()
    ]
    for old in Tenure.objects.filter(
        township=tale.town, post__in=posts, ended_on=None, started_on__lt=day
    ):
        old.ended_on = day
        save(row=old, township=tale.town.pk, by=tale.by)
    record_all(rows=tenures, township=tale.town.pk, by=tale.by)
    asker = next(row.person for row in roll if row.presence == Presence.PRESENT)
    inquiry = Inquiry(
        township=tale.town,
        asked_on=day,
        deputy=asker,
        organ="财政所",
        question="村道养护资金如何安排",
        answered_by="曹玉梅",
        answered_on=day,
        answer="按里程分配到村，每季度拨付一次。",
    )
    record(row=inquiry, by=tale.by)


# Approved, adjusted and settled, in 万元.
BUDGET = (
    (Side.REVENUE, "本级收入", 620, 620, 634),
    (Side.REVENUE, "上级补助收入", 1480, 1560, 1560),
    (Side.SPENDING, "一般公共服务支出", 760, 760, 748),
    (Side.SPENDING, "农林水支出", 910, 990, 986),
    (Side.SPENDING, "社会保障和就业支出", 430, 430, 441),
)


def add_budget(tale: Tale, day: date) -> None:
    """The budget that is approved on `day`; only a past year has final accounts."""
    rows = [
        FiscalLine(
            township=tale.town,
            year=day.year,
            side=side,
            name=name,
            **{
                stage: Decimal(amount * 10_000)
                for stage, amount in zip(STAGES, amounts, strict=True)
            },
        )
        for side, name, *amounts in BUDGET
    ]
    for row in rows if day.year >= timezone.localdate().year else ():
        row.settled = None
    record_all(rows=rows, township=tale.town.pk, by=tale.by)


def add_presidium_meetings(tale: Tale, year: int, scale: Scale) -> None:
    for number in range(scale.presidium_meetings):
        day = on(year, 2 + 3 * number % 10, 20)
        event = Event(
            township=tale.town,
            kind=EventKind.PRESIDIUM,
            title=f"第{number + 1}次主席团会议",
            held_on=day,
            place="人大办公室",
        )
        meeting = PresidiumMeeting(event=event, number=number + 1, host="主席", due=9, present=8)
        topics = tale.some(TOPICS, 2 + number % 2)
        record(row=meeting, topics=topics, by=tale.by)


def add_reports_to_voters(tale: Tale, year: int, scale: Scale) -> None:
    """Four meetings; one deputy reports a second time."""
    deputies = tale.some(tale.deputies_on(on(year, 1, 31)), scale.reporting_deputies)
    days = [on(year, 9, 5) + timedelta(days=14 * step) for step in range(4)]
    for index, deputy in enumerate([*deputies, deputies[0]]):
        event = Event(
            township=tale.town,
            kind=EventKind.DEPUTY_REPORT,
            title=f"{deputy.name}述职",
            held_on=days[index % len(days)] if index < len(deputies) else days[-1] + ONE_WEEK,
            place=f"{deputy.village}",
        )
        good, fair = tale.number(30, 50), tale.number(3, 9)
        report = DeputyReport(
            event=event,
            deputy=deputy,
            form=ReportForm.ORAL if index % 3 else ReportForm.WRITTEN,
            voters=good + fair + 1,
            opinions=tale.number(1, 5),
            satisfied=good,
            basically=fair,
            dissatisfied=1,
        )
        record(row=report, by=tale.by)


ONE_DAY = timedelta(days=1)
ONE_WEEK = timedelta(days=7)
