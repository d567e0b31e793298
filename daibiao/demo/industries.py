"""Demo village plans and industry leaders."""

from __future__ import annotations

from daibiao.demo.days import demo_date, shifted_year
from daibiao.demo.tale import DemoBuilder
from daibiao.households.kinds.leaders import Trade
from daibiao.households.models import IndustryLeader
from daibiao.plans.models import VillagePlan
from daibiao.registers.recording import record_all

GOALS = (
    ("人均可支配收入每年增长百分之八", "新建果园三百亩；修产业路四公里", "第三章第二节 果品产业"),
    ("建成和美乡村", "改造旱厕一百户；绿化村道", "第六章第一节 乡村建设"),
    ("牛存栏达到六百头", "建暖棚二十座；种青贮玉米五百亩", "第三章第三节 畜牧产业"),
)
LEADER_TRADES = (
    (Trade.FRUIT, "苹果园40亩", 18),
    (Trade.LIVESTOCK, "牛存栏120头", 12),
    (Trade.VEGETABLES, "日光温室16座", 23),
    (Trade.HERBS, "黄芪60亩", 9),
    (Trade.TOURISM, "农家乐1处", 6),
)
LEADER_INTERVAL = 7  # one deputy in seven leads a trade


def generate_village_plans(builder: DemoBuilder, year: int) -> None:
    here = {person.village_id: person for person in builder.deputies_on(demo_date(year, 3, 1))}
    plans = []
    for number, village in enumerate(builder.villages):
        goals, projects, aligned = GOALS[number % len(GOALS)]
        plan = VillagePlan(
            township=builder.town,
            village=village,
            period=f"{shifted_year(year) - 4}—{shifted_year(year)}年",
            goals=goals,
            projects=projects,
            deputy=here.get(village.pk),
            revised_on=demo_date(year, 4, 1 + number),
            aligned_with=aligned,
        )
        plans.append(plan)
    record_all(rows=plans, township=builder.town.pk, by=builder.by)


def generate_leaders(builder: DemoBuilder, year: int) -> None:
    leaders = []
    for number, deputy in enumerate(builder.deputies_on(demo_date(year, 3, 1))[::LEADER_INTERVAL]):
        trade, scale, households = LEADER_TRADES[number % len(LEADER_TRADES)]
        leader = IndustryLeader(
            township=builder.town,
            deputy=deputy,
            trade=trade,
            scale=scale,
            households_led=households,
            seen_on=demo_date(year, 9, 3 + number),
        )
        leaders.append(leader)
    record_all(rows=leaders, township=builder.town.pk, by=builder.by)
