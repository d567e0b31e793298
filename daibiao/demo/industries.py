"""Demo village plans and industry leaders."""

from __future__ import annotations

from daibiao.demo.days import book_year, on
from daibiao.demo.tale import Tale
from daibiao.households.kinds.leaders import Trade
from daibiao.households.models import IndustryLeader
from daibiao.plans.models import VillagePlan
from daibiao.registers.recording import record_all

GOALS = (
    ("人均可支配收入每年增长百分之八", "新建果园三百亩；修产业路四公里", "第三章第二节 果品产业"),
    ("建成和美乡村", "改造旱厕一百户；绿化村道", "第六章第一节 乡村建设"),
    ("牛存栏达到六百头", "建暖棚二十座；种青贮玉米五百亩", "第三章第三节 畜牧产业"),
)
TRADES = (
    (Trade.FRUIT, "苹果园40亩", 18),
    (Trade.LIVESTOCK, "牛存栏120头", 12),
    (Trade.VEGETABLES, "日光温室16座", 23),
    (Trade.HERBS, "黄芪60亩", 9),
    (Trade.TOURISM, "农家乐1处", 6),
)
LEADER_INTERVAL = 7  # one deputy in seven leads a trade


def tell_village_plans(tale: Tale, year: int) -> None:
    here = {person.village_id: person for person in tale.deputies_on(on(year, 3, 1))}
    plans = []
    for number, village in enumerate(tale.villages):
        goals, projects, aligned = GOALS[number % len(GOALS)]
        plan = VillagePlan(
            township=tale.town,
            village=village,
            period=f"{book_year(year) - 4}—{book_year(year)}年",
            goals=goals,
            projects=projects,
            deputy=here.get(village.pk),
            revised_on=on(year, 4, 1 + number),
            aligned_with=aligned,
        )
        plans.append(plan)
    record_all(rows=plans, township=tale.town.pk, by=tale.by)


def tell_leaders(tale: Tale, year: int) -> None:
    leaders = []
    for number, deputy in enumerate(tale.deputies_on(on(year, 3, 1))[::LEADER_INTERVAL]):
        trade, scale, households = TRADES[number % len(TRADES)]
        leader = IndustryLeader(
            township=tale.town,
            deputy=deputy,
            trade=trade,
            scale=scale,
            households_led=households,
            seen_on=on(year, 9, 3 + number),
        )
        leaders.append(leader)
    record_all(rows=leaders, township=tale.town.pk, by=tale.by)
