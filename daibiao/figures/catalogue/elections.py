"""Figures of the township's general election (换届选举), if its day lies in the period.

Each row is a district and gives its line of the election's table of statistics. By-elections and
the elections of the county's deputies have voters of their own and are left out.
"""

from functools import partial
from typing import Any

from django.db.models import (
    Case,
    Count,
    DateField,
    Exists,
    F,
    IntegerField,
    OuterRef,
    Q,
    QuerySet,
    Subquery,
    Sum,
    Value,
    When,
)
from django.db.models.functions import Coalesce

from daibiao.core.people.models.mandates import GRASSROOTS, Level, Party, Sex
from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.figures.conditions import exists, has
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.measure import total, total_of
from daibiao.figures.needs import kept
from daibiao.figures.source import Source, table
from daibiao.figures.words import declare_words
from daibiao.lib.periods import Period
from daibiao.records.elections.models import Candidate, Contest, Poll, Tally
from daibiao.records.elections.models.candidates import CandidateState
from daibiao.records.elections.models.elections import ElectionKind
from daibiao.records.elections.records import PROPOSED
from daibiao.records.elections.rules.counting import TurnoutReading

NO_ELECTION = "期内没有换届选举，或者还没有登记到这一步"


def _contests(townships: QuerySet[Township], period: Period) -> QuerySet[Any]:
    """`until` lets the measures leave out a further round that was held after the period."""
    until = Value(counted_until(period), output_field=DateField())
    return (
        Contest.objects.alias(until=until)
        .counted()
        .filter(
            election__standing=Standing.CONFIRMED,
            election__township__in=townships,
            election__level=Level.TOWNSHIP,
            election__kind=ElectionKind.GENERAL,
            election__day__range=(period.first, counted_until(period)),
        )
    )


CONTESTS = Source(
    name="contests",
    register=None,
    rows=_contests,
    township="election__township",
    day="election__day",
    title="number",
    title_words="第{}选区",
    noted_as=((table(Contest), "pk"),),
    about="换届选举",
)


def _valid_polls(contest: str) -> QuerySet[Poll]:
    return Poll.objects.filter(contest=OuterRef(contest), is_valid=True).order_by("number")


def _tally_sum(measured: Any) -> Subquery:
    """Sum over the stations of the first valid round, using each one's latest tally."""
    later = Tally.objects.filter(
        poll=OuterRef("poll"), station=OuterRef("station"), entry__gt=OuterRef("entry")
    )
    sheets = Tally.objects.filter(
        ~Exists(later),
        is_replaced=False,
        poll__contest=OuterRef("pk"),
        poll__held_on__lte=OuterRef("until"),
        poll=Subquery(_valid_polls("poll__contest").values("pk")[:1]),
        station__standing=Standing.CONFIRMED,
    )
    return _scalar_subquery(sheets.order_by().values("poll__contest").annotate(whole=Sum(measured)))


def _elected(*conditions: Q) -> Subquery:
    """Count the candidates declared elected, over all rounds until the end of the period."""
    won = Poll.elected.through.objects.filter(
        *conditions, poll__contest=OuterRef("pk"), poll__held_on__lte=OuterRef("until")
    )
    return _scalar_subquery(won.order_by().values("poll__contest").annotate(whole=Count("pk")))


def _candidates(*states: CandidateState) -> Subquery:
    rows = Candidate.objects.counted().filter(contest=OuterRef("pk"), state__in=states)
    return _scalar_subquery(rows.order_by().values("contest").annotate(whole=Count("pk")))


def _scalar_subquery(rows: QuerySet[Any, Any]) -> Subquery:
    return Subquery(rows.values("whole"), output_field=IntegerField())


VOTERS_ON_THE_DAY = Coalesce("voters", "listed")
TOOK_PART = Case(
    When(poll__reading=TurnoutReading.ISSUED, then=F("in_person") + F("by_proxy")),
    default=F("returned"),
)
VOTED = exists(lambda period: Exists(_valid_polls("pk").filter(held_on__lte=counted_until(period))))
HAS_CANDIDATES = exists(
    lambda _: Exists(Candidate.objects.counted().filter(contest=OuterRef("pk"), state__in=PROPOSED))
)
HAS_VOTERS = has(voters__isnull=False) | has(listed__isnull=False)
ETHNIC_MINORITY = ~Q(candidate__ethnicity="") & ~Q(candidate__ethnicity__startswith="汉")

number = partial(
    Figure,
    source=CONTESTS,
    kind=Kind.FLOW,
    unit="人",
    where=VOTED,
    without_rows=NO_ELECTION,
    needs=kept(CONTESTS),
)
deputies = partial(number, unit="名")
share = partial(number, unit="%", kind=Kind.RATE, denominator="elections.elected")

_USUAL_WORDS = "换届选举 代表 镇代表 群众"

FIGURES = (
    number(
        code="elections.districts",
        name="换届选举选区",
        unit="个",
        where=has(),
        counts="选举日在期内的本级换届选举划分的选区；补选和县级代表的选举不算",
        example="全镇划分20个选区。",
        words=declare_words("原选区 划分/换届选举/有 + 推选", also=_USUAL_WORDS),
    ),
    number(
        code="elections.voters",
        name="登记选民",
        where=HAS_VOTERS,
        measure=total_of(VOTERS_ON_THE_DAY),
        counts="期内换届选举各选区选举日的选民之和，没有另记的按公布的选民名单",
        example="全镇登记选民12600人。",
        words=declare_words("登记选民", also=_USUAL_WORDS),
    ),
    number(
        code="elections.came_of_age",
        name="新满18周岁选民",
        where=has(came_of_age__isnull=False),
        measure=total("came_of_age"),
        counts="期内换届选举的选民中，上次选举以后年满18周岁的",
        example="新满18周岁选民630人。",
        words=declare_words("新选民 + 登记选民", also=_USUAL_WORDS),
    ),
    number(
        code="elections.voters_counted",
        name="已投票选区的选民",
        where=VOTED & HAS_VOTERS,
        measure=total_of(VOTERS_ON_THE_DAY),
        counts="期内换届选举中，已经宣布选举有效的选区的选民之和",
        example="已投票选区的选民12600人。",
    ),
    number(
        code="elections.took_part",
        name="参加投票选民",
        measure=total_of(_tally_sum(TOOK_PART)),
        counts="期内换届选举各选区第一次有效投票的参加人数之和；再次投票、另行选举不重复算",
        example="参加投票11340人。",
        words=declare_words("参加投票 + 登记选民 -代表 -镇代表", also=_USUAL_WORDS),
    ),
    number(
        code="elections.turnout",
        name="参选率",
        unit="%",
        kind=Kind.RATE,
        numerator="elections.took_part",
        denominator="elections.voters_counted",
        counts="参加投票选民÷已投票选区的选民",
        example="参选率90%。",
        words=declare_words("参选率", also=_USUAL_WORDS),
    ),
    number(
        code="elections.by_proxy",
        name="委托投票",
        measure=total_of(_tally_sum(F("by_proxy"))),
        counts="期内换届选举各选区第一次有效投票中，由别人代领选票的选民",
        example="委托投票820人。",
        words=declare_words("委托投票", also=_USUAL_WORDS),
    ),
    deputies(
        code="elections.first_candidates",
        name="初步代表候选人",
        where=HAS_CANDIDATES,
        measure=total_of(_candidates(*PROPOSED)),
        counts="期内换届选举中各方面推荐过的代表候选人，后来没有列入正式名单的也算",
        example="推荐初步代表候选人96名。",
        words=declare_words("初步候选人 + 提出 推选", also=_USUAL_WORDS),
    ),
    deputies(
        code="elections.final_candidates",
        name="正式代表候选人",
        where=HAS_CANDIDATES,
        measure=total_of(_candidates(CandidateState.FINAL)),
        counts="期内换届选举中确定的正式代表候选人",
        example="确定正式代表候选人68名。",
        words=declare_words("正式候选人 + 推选 筛选", also=_USUAL_WORDS),
    ),
    deputies(
        code="elections.seats",
        name="应选代表",
        where=has(),
        measure=total("seats"),
        counts="期内换届选举各选区应选名额之和",
        example="应选代表42名。",
        words=declare_words("应选代表", also=_USUAL_WORDS),
    ),
    deputies(
        code="elections.elected",
        name="当选代表",
        measure=total_of(_elected()),
        counts="期内换届选举中选举委员会宣布当选的代表，期内各次投票合计",
        example="依法选举产生镇人大代表42名。",
        words=declare_words(
            "当选代表 + 推选",
            "推选 代表/镇代表 <换届选举/参加投票/参选率/正式候选人/应选代表",
            "推选 镇代表 + 代表",
            also=_USUAL_WORDS,
        ),
    ),
    deputies(
        code="elections.women",
        name="当选妇女代表",
        measure=total_of(_elected(Q(candidate__sex=Sex.FEMALE))),
        counts="期内换届选举的当选代表中的妇女",
        example="当选代表中妇女代表15名。",
        words=declare_words("女代表 <当选代表/换届选举/参选率/参加投票", also=_USUAL_WORDS),
    ),
    share(
        code="elections.women_share",
        name="当选妇女代表占比",
        numerator="elections.women",
        counts="当选妇女代表÷当选代表",
        example="当选代表中妇女占35.7%。",
        words=declare_words(
            "占 女代表 <当选代表/换届选举/参选率/参加投票",
            "占 <女代表 <当选代表/换届选举/参选率/参加投票",
            also=_USUAL_WORDS,
        ),
    ),
    deputies(
        code="elections.party_members",
        name="当选中共党员代表",
        measure=total_of(_elected(Q(candidate__party=Party.CPC))),
        counts="期内换届选举的当选代表中的中共党员",
        example="当选代表中中共党员25名。",
        words=declare_words("党员代表 <当选代表/换届选举/参选率/参加投票", also=_USUAL_WORDS),
    ),
    deputies(
        code="elections.non_party",
        name="当选非中共党员代表",
        measure=total_of(_elected(~Q(candidate__party=Party.CPC))),
        counts="期内换届选举的当选代表中不是中共党员的，政治面貌没有填的也算",
        example="当选代表中非中共党员17名。",
        words=declare_words("非党代表 ~当选代表/换届选举/代表/镇代表", also=_USUAL_WORDS),
    ),
    share(
        code="elections.non_party_share",
        name="当选非中共党员代表占比",
        numerator="elections.non_party",
        counts="当选非中共党员代表÷当选代表",
        example="当选代表中非中共党员占40.5%。",
        words=declare_words("占 非党代表", "占 <非党代表", also=_USUAL_WORDS),
    ),
    deputies(
        code="elections.grassroots",
        name="当选基层代表",
        measure=total_of(_elected(Q(candidate__category__in=GRASSROOTS))),
        counts="期内换届选举的当选代表中，类别为农民、工人或专业技术人员的",
        example="当选代表中基层代表30名。",
        words=declare_words("基层代表 <当选代表/换届选举/参选率/参加投票", also=_USUAL_WORDS),
    ),
    deputies(
        code="elections.minorities",
        name="当选少数民族代表",
        measure=total_of(_elected(ETHNIC_MINORITY)),
        counts="期内换届选举的当选代表中，民族填了汉族以外的",
        example="当选代表中少数民族代表3名。",
        words=declare_words("少数民族代表 <当选代表/换届选举/参选率/参加投票", also=_USUAL_WORDS),
    ),
)
