"""The legal timetable of a direct election: every deadline follows from the election day."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from daibiao.lib.months import months_after

ELECTION_LAW = "选举法"
ORGANIC_LAW = "地方组织法"
OBJECTION_DAYS = 5  # 选举法 29: from the day on which the list was published
DECISION_DAYS = 3  # 选举法 29: from the day on which the objection came
SESSION_MONTHS = 2  # 地方组织法 20
COMING_OF_AGE = 18
TERM_YEARS = 5

COMMITTEE = "选举委员会"
COUNTY = "县人大常委会"
EVERYBODY = "任何人"
PRESIDIUM = "主席团"


@dataclass(frozen=True, kw_only=True)
class ElectionStep:
    """One step of the calendar.

    `before` is its legal deadline in days before the election, and `wish` the recommended one if
    the law sets none. `notice` is the number of the notice that completes it. `prepares` is the
    step that depends on this one.
    """

    code: str
    name: str
    who: str
    law: tuple[str, str] | None = None
    before: int | None = None
    wish: int | None = None
    notice: int = 0
    prepares: str = ""


STEPS: tuple[ElectionStep, ...] = (
    ElectionStep(
        code="decided", name="确定选举时间和代表名额", who=COUNTY, law=(ELECTION_LAW, "12(1)")
    ),
    ElectionStep(
        code="committee",
        name="任命选举委员会",
        who=COUNTY,
        law=(ELECTION_LAW, "10"),
        notice=1,
    ),
    ElectionStep(
        code="districts",
        name="划分选区、分配名额",
        who=COMMITTEE,
        law=(ELECTION_LAW, "25"),
        notice=2,
    ),
    ElectionStep(
        code="day",
        name="公布选举日，开始选民登记",
        who=COMMITTEE,
        law=(ELECTION_LAW, "11"),
        wish=60,
        notice=3,
    ),
    ElectionStep(
        code="list",
        name="公布选民名单",
        who=COMMITTEE,
        law=(ELECTION_LAW, "28"),
        before=20,
        notice=4,
    ),
    ElectionStep(code="late", name="补登选民截止", who=COMMITTEE),
    ElectionStep(
        code="nominate",
        name="推荐代表候选人",
        who="政党、人民团体，或者选民十人以上联名",
        law=(ELECTION_LAW, "30"),
        before=15,
        prepares="first",
    ),
    ElectionStep(
        code="first",
        name="公布代表候选人名单",
        who=COMMITTEE,
        law=(ELECTION_LAW, "32"),
        before=15,
        notice=6,
    ),
    ElectionStep(
        code="discuss",
        name="讨论、协商候选人，意见不一致的预选",
        who="选民小组",
        law=(ELECTION_LAW, "32"),
        before=7,
        prepares="final",
    ),
    ElectionStep(
        code="final",
        name="公布正式代表候选人名单",
        who=COMMITTEE,
        law=(ELECTION_LAW, "32"),
        before=7,
        notice=8,
    ),
    ElectionStep(
        code="suits",
        name="不服申诉决定，向法院起诉截止",
        who=EVERYBODY,
        law=(ELECTION_LAW, "29"),
        before=5,
    ),
    ElectionStep(code="places", name="公布投票时间、地点", who=COMMITTEE, wish=3, notice=9),
    ElectionStep(
        code="ready",
        name="印制选票，推选监票人、计票人",
        who="选举委员会、选民",
        law=(ELECTION_LAW, "43"),
        before=1,
        prepares="vote",
    ),
    ElectionStep(
        code="introduced",
        name="介绍候选人截止（选举日必须停止）",
        who=COMMITTEE,
        law=(ELECTION_LAW, "34"),
        before=1,
    ),
    ElectionStep(code="vote", name="投票、计票", who="选民", law=(ELECTION_LAW, "36"), before=0),
    ElectionStep(
        code="result",
        name="宣布选举结果",
        who=COMMITTEE,
        law=(ELECTION_LAW, "46"),
        notice=10,
    ),
    ElectionStep(
        code="credentials",
        name="审查代表资格，公布代表名单",
        who=PRESIDIUM,
        law=(ELECTION_LAW, "47"),
        notice=11,
    ),
    ElectionStep(code="session", name="新一届第一次会议", who=PRESIDIUM, law=(ORGANIC_LAW, "20")),
    ElectionStep(code="filed", name="选举材料移交主席团，立卷归档", who=COMMITTEE),
)
NO_OVERRIDES: Mapping[str, int | None] = {}
BY_CODE = {step.code: step for step in STEPS}
PREPARING = frozenset(step.code for step in STEPS if step.prepares)


@dataclass(frozen=True)
class Due:
    """`last` is the last lawful day; `planned` lies before it by the town's own margin."""

    step: ElectionStep
    last: date | None
    planned: date | None


def calendar(
    election_day: date,
    margin: int = 1,
    completed: date | None = None,
    own: Mapping[str, int | None] = NO_OVERRIDES,
) -> tuple[Due, ...]:
    """Return the deadline of every step.

    The first session counts from `completed`, the day the last district was declared, or else from
    election day. `own` holds the province's overrides of `ElectionStep.before`, by step.
    """
    last = months_after(completed or election_day, SESSION_MONTHS)
    return tuple(
        Due(step, last, last - timedelta(days=margin))
        if step.code == "session"
        else _schedule_step(step, election_day, margin, own.get(step.code, step.before))
        for step in STEPS
    )


def _schedule_step(step: ElectionStep, election_day: date, margin: int, before: int | None) -> Due:
    if before is not None:
        last = election_day - timedelta(days=before)
        # the day of the vote itself, and days on which something ends, are not put earlier
        ahead = margin if step.notice or step.prepares else 0
        return Due(step, last, last - timedelta(days=ahead))
    if step.wish is not None:
        return Due(step, None, election_day - timedelta(days=step.wish))
    return Due(step, None, None)


def objections_until(published: date) -> date:
    """The last day on which somebody may object to a list of voters that came out that day."""
    return published + timedelta(days=OBJECTION_DAYS)


def decision_until(objected: date) -> date:
    return objected + timedelta(days=DECISION_DAYS)


def earliest_election(published: Mapping[str, date], days: Sequence[Due]) -> date | None:
    """Return the earliest election day that the notices allow, or None if none limits it.

    `published` maps step codes to publication dates; `days` is a calendar.
    """
    vote = next(due.last for due in days if due.step.code == "vote")
    allowed = [
        published[due.step.code] + (vote - due.last)
        for due in days
        if vote and due.last and due.step.notice and due.step.code in published
    ]
    return max(allowed, default=None)


def comes_of_age(birth: date) -> date:
    """The eighteenth birthday; of somebody born on 29 February it is 1 March."""
    year = birth.year + COMING_OF_AGE
    try:
        return birth.replace(year=year)
    except ValueError:
        return date(year, 3, 1)


def is_of_age(birth: date, election_day: date) -> bool:
    return comes_of_age(birth) <= election_day


def latest_birth(election_day: date) -> date:
    """Return the latest date of birth that entitles a person to vote."""
    return years_before(election_day, COMING_OF_AGE)


def years_before(day: date, years: int) -> date:
    """Return the same date `years` earlier; 29 February becomes the 28th if necessary."""
    try:
        return day.replace(year=day.year - years)
    except ValueError:
        return date(day.year - years, 2, 28)
