"""The rules of the homes, the rota of the coming months, a board that was printed in spring."""

from __future__ import annotations

from daibiao.demo.days import demo_date, shifted_year
from daibiao.demo.tale import DemoBuilder
from daibiao.homes.actions import retire_home
from daibiao.homes.belonging import members_of
from daibiao.homes.models import HouseRule
from daibiao.homes.receiving import arrange_rota
from daibiao.homes.rota import assign_duties, days_of_month
from daibiao.lib.periods import Period
from daibiao.places.models import Home, HomeLevel, HomeState
from daibiao.registers.recording import record, record_all
from daibiao.walls.actions import print_board

RULES = (
    ("接待选民制度", "每月15日接待，当场能答的当场答，不能答的交给有关单位，结果告诉本人。"),
    ("学习培训制度", "每季度集中学习一次，讲法律、讲政策、讲技术。"),
    ("联系选民制度", "联系户每季度走访一遍，难处记下来，事事有回音。"),
    ("述职评议制度", "每届至少向选民述职一次，当场听意见。"),
)
RECEPTION_DAY = 15


def generate_walls(builder: DemoBuilder, year: int) -> None:
    add_house_rules(builder, year)
    add_rota(builder, year)
    add_merged_home(builder)
    for home in builder.homes[1:3]:
        print_board(home=home, on=demo_date(year, 3, 1), site="", by=builder.by)


def add_house_rules(builder: DemoBuilder, year: int) -> None:
    """Create the homes' rules, including the replaced version of the first one."""
    spring = demo_date(year, 2, 20)
    rules = [
        HouseRule(
            township=builder.town,
            name=name,
            gist=gist,
            version=f"{shifted_year(year) if number == 0 else 2022}年版",
            adopted_by="镇人大主席团会议",
            valid_from=demo_date(2022, 3, 1) if number else spring,
        )
        for number, (name, gist) in enumerate(RULES)
    ]
    old = HouseRule(
        township=builder.town,
        name=RULES[0][0],
        version=f"{shifted_year(year - 1)}年版",
        adopted_by="镇人大主席团会议",
        valid_from=demo_date(year - 1, 3, 1),
        replaced_on=spring,
    )
    record_all(rows=[*rules, old], township=builder.town.pk, by=builder.by)


def add_rota(builder: DemoBuilder, year: int) -> None:
    """Plan reception days until the end of winter. Figures do not count planned days."""
    days = days_of_month(Period(demo_date(year, 12, 1), demo_date(year + 1, 2, 28)), RECEPTION_DAY)
    members = members_of(builder.homes, days[0])
    for home in builder.homes:
        persons = [member.person for member in members[home.pk]]
        rota = assign_duties(days, persons, {}, each=2)
        arrange_rota(home=home, days=rota, hours="9:00—11:30", by=builder.by)


def add_merged_home(builder: DemoBuilder) -> None:
    """An older station went into the town's own home before the story begins."""
    home = Home(
        township=builder.town,
        name="集镇代表联络站",
        level=HomeLevel.TOWNSHIP,
        opened_on=demo_date(2017, 7, 1),
        state=HomeState.BUILT,
    )
    record(row=home, by=builder.by)
    retire_home(home=home, on=demo_date(2021, 12, 31), into=builder.homes[0], by=builder.by)
