"""Figures of attendance and leave (G10 出席请假); one row is one deputy at one event."""

from functools import partial

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery, Sum
from django.db.models.functions import Coalesce

from daibiao.core.people.models.mandates import Party
from daibiao.core.people.queries import still_in_office, voided_persons
from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.figures.catalogue.activities import ACTIVITIES, OWN
from daibiao.figures.catalogue.deputies import IN_OFFICE, MANDATES, STILL_SERVING
from daibiao.figures.catalogue.sessions import SESSIONS
from daibiao.figures.catalogue.supervision import INSPECTIONS
from daibiao.figures.catalogue.trainings import COURSES
from daibiao.figures.conditions import PeriodCondition, exists, has, inside
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import distinct, total
from daibiao.figures.needs import (
    Needs,
    Probe,
    classified,
    empty_means_none,
    filled,
    kept,
    no_row,
    some_row,
)
from daibiao.figures.source import Source, register_source
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.activities.models import activities
from daibiao.records.activities.models.trainings import TrainingCategory
from daibiao.records.congress.models import presidium_meetings, sessions
from daibiao.records.congress.models.attendance import REGISTER
from daibiao.records.events.models import ON_LEAVE, Attendance, Event, EventKind, Presence, Way

ROWS = register_source(REGISTER, also=(("events.Event", "event__pk"),))
IS_VOIDED = PeriodCondition(lambda _: Q(person__in=voided_persons().values("pk")))
COUNTED = has(event__standing=Standing.CONFIRMED) & ~IS_VOIDED
ABSENT = COUNTED & has(presence=Presence.ABSENT)

PRESENT = COUNTED & has(presence=Presence.PRESENT)
# One name in a news item is no roll at which everybody was present.
CALLED = ~has(way=Way.MENTIONED)


DUE = COUNTED & CALLED
_WITH_DUE = [one.REGISTER.event_relation for one in (sessions, presidium_meetings, activities)]
STILL_IN_OFFICE = PeriodCondition(lambda period: still_in_office(counted_until(period)))

attendance = partial(
    Figure,
    source=ROWS,
    unit="人次",
    kind=Kind.FLOW,
    measure=total("heads"),
)


def _heads_on_roll(**conditions: str) -> Subquery:
    marks = Attendance.everybody.counted().filter(event=OuterRef("pk"), **conditions)
    marks = marks.exclude(person__in=voided_persons())
    by_event = marks.exclude(way=Way.MENTIONED).order_by().values("event")
    return Subquery(by_event.annotate(all=Sum("heads")).values("all")[:1])


def _events_with_unmarked(townships: QuerySet[Township], period: Period) -> QuerySet[Event]:
    """Return the events at which some of their register's 应到 have no mark, with their number.

    A roll that lacks some of those who came is left alone: they would count as absent.
    """
    events = Event.objects.counted().filter(
        township__in=townships, held_on__range=(period.first, counted_until(period))
    )
    due, present = (
        Coalesce(*(f"{link}__{column}" for link in _WITH_DUE)) for column in ("due", "present")
    )
    called = events.alias(came=present).filter(came=_heads_on_roll(presence=Presence.PRESENT))
    return called.annotate(unmarked=due - _heads_on_roll()).filter(unmarked__gt=0)


UNMARKED = Figure(
    code="unmarked.due",
    name="应到而没有登记到会情况的",
    unit="人次",
    kind=Kind.FLOW,
    source=Source(
        name="unmarked",
        register=None,
        rows=_events_with_unmarked,
        township="township",
        day="held_on",
        title="title",
        title_words="{}（应到而没有登记到会情况的）",
        noted_as=(),
        about="会议活动",
        key_base=10**12,
    ),
    measure=total("unmarked"),
    needs=empty_means_none("held_on"),
    counts="",
)


def _has_roll(_: Period) -> Exists:
    marks = Attendance.objects.counted().filter(event=OuterRef("event"))
    return Exists(marks.exclude(way=Way.MENTIONED))


def _was_present(period: Period) -> Exists:
    marks = Attendance.objects.counted().filter(person=OuterRef("person"))
    return Exists(marks.filter((PRESENT & inside("event__held_on"))(period)))


def _no_unnamed(source: Source, where: PeriodCondition, what: str) -> Needs:
    """People who were only counted may be any of the deputies whom no roll shows as present."""
    return no_row(f"有{{rows}}{what}只记了人数，没有名单", Probe(source, where), NEVER_PRESENT)


NEVER_PRESENT = Probe(MANDATES, IN_OFFICE & ~exists(_was_present))
WITHOUT_ROLL = ~exists(_has_roll)
ROLL_CALLED = kept(ROWS) + some_row(ROWS, "还没有点名或签到的记录", DUE) + empty_means_none("way")
EVERYBODY_NAMED = (
    ROLL_CALLED
    + STILL_SERVING
    + _no_unnamed(ROWS, has(person=None) & PRESENT, "条考勤")
    + _no_unnamed(SESSIONS, has(present__gt=0) & WITHOUT_ROLL, "次人代会")
    + _no_unnamed(ACTIVITIES, has(present__gt=0) & OWN & WITHOUT_ROLL, "次活动")
    + _no_unnamed(COURSES, has(deputies__gt=0) & WITHOUT_ROLL, "场培训")
    + _no_unnamed(INSPECTIONS, has(deputies__gt=0) & WITHOUT_ROLL, "次视察调研")
)
PARTY_STUDY_CALLED = (
    filled(MANDATES, "person__party")
    + classified(COURSES, "category")
    + no_row(
        "有{rows}场党建学习没有名单",
        Probe(COURSES, has(category=TrainingCategory.PARTY) & WITHOUT_ROLL),
    )
)


_USUAL_WORDS = "召开 会议 代表 镇代表"
_WORDS_OF_ATTENDANCE = "代表 镇代表 政府"

FIGURES = (
    attendance(
        code="attendance.due",
        name="考勤应到",
        where=DUE,
        also=UNMARKED,
        # Where an event's register gives no counts, its roll is all that was due.
        needs=ROLL_CALLED + empty_means_none("due", "present", activities.REGISTER.slug),
        counts="期内考勤簿各次会议活动应到的代表（当日在任）之和；按这次会议活动登记的应到算，没有登记到会情况的也在内",
        example="会议活动应到167人次。",
        words=declare_words("应到 ~会议活动/活动/考勤 + 参加", also=_USUAL_WORDS),
    ),
    attendance(
        code="attendance.present",
        name="考勤实到",
        where=PRESENT & CALLED,
        needs=ROLL_CALLED,
        counts="期内考勤簿中出席的人次",
        example="实到136人次。",
        words=declare_words("实到 ~会议活动/活动/考勤", also=_USUAL_WORDS),
    ),
    attendance(
        code="attendance.leave",
        name="考勤请假",
        where=COUNTED & CALLED & has(presence__in=ON_LEAVE),
        needs=ROLL_CALLED,
        counts="期内考勤簿中请假的人次，病假事假都算",
        example="请假26人次。",
        words=declare_words("请假 ~会议活动/活动/考勤", also=_USUAL_WORDS),
    ),
    attendance(
        code="attendance.absent",
        name="考勤未经批准缺席",
        where=ABSENT,
        needs=ROLL_CALLED,
        counts="期内考勤簿中未经批准缺席的人次",
        example="未经批准缺席5人次。",
        words=declare_words("缺席 ~会议活动/活动/考勤", also=_USUAL_WORDS),
    ),
    attendance(
        code="attendance.rate",
        name="会议活动出席率",
        unit="%",
        kind=Kind.RATE,
        numerator="attendance.present",
        denominator="attendance.due",
        counts="考勤实到÷考勤应到",
        example="会议活动出席率81.4%。",
        words=declare_words("出席率 ~会议活动/活动/考勤 + 参加", also=_USUAL_WORDS),
    ),
    attendance(
        code="attendance.persons",
        name="参加过会议活动的代表",
        unit="名",
        where=PRESENT & STILL_IN_OFFICE,
        measure=distinct("person"),
        needs=EVERYBODY_NAMED,
        counts="截至日在任、期内至少出席过一次会议活动的代表，按人；还没有代表名册时，按登记的姓名计",
        example="43名代表参加了活动。",
        words=declare_words("代表/镇代表 参加 活动/会议 + 会议", also=_WORDS_OF_ATTENDANCE),
    ),
    attendance(
        code="attendance.participation",
        name="代表参与率",
        unit="%",
        kind=Kind.RATE,
        numerator="attendance.persons",
        denominator="deputies.persons",
        counts="参加过会议活动的代表÷三级人大代表",
        example="代表参与率93.5%。",
        words=declare_words("参与率 + 代表 活动", also=_WORDS_OF_ATTENDANCE),
    ),
    attendance(
        code="attendance.party_study",
        name="参加党建学习的党员代表",
        unit="名",
        where=PRESENT
        & has(event__training__category=TrainingCategory.PARTY, person__party=Party.CPC),
        measure=distinct("person"),
        needs=ROLL_CALLED + PARTY_STUDY_CALLED,
        counts="期内至少参加过一场党建学习的中共党员代表，按人",
        example="22名党员代表参加了党建学习。",
        words=declare_words("党员代表 党建 参加 + 学习 培训", also=_WORDS_OF_ATTENDANCE),
    ),
    attendance(
        code="attendance.session_absentees",
        name="未经批准缺席人代会的代表",
        unit="名",
        where=ABSENT & has(event__kind=EventKind.SESSION),
        measure=distinct("person"),
        needs=kept(ROWS)
        + some_row(ROWS, "人代会没有点名记录", CALLED & has(event__kind=EventKind.SESSION)),
        counts="期内未经批准缺席过人代会的代表，按人",
        example="未经批准缺席人代会的代表2名。",
        words=declare_words("缺席 ~人代会", "代表/镇代表 缺席 人代会", also=_USUAL_WORDS),
    ),
)
