"""The rules of the homes, the rota of the coming months, a board that was printed in spring."""

from __future__ import annotations

from daibiao.demo.days import book_year, on
from daibiao.demo.tale import Tale
from daibiao.homes.actions import retire_home
from daibiao.homes.belonging import members_of
from daibiao.homes.models import HouseRule
from daibiao.homes.receiving import arrange_rota
from daibiao.homes.rota import days_of_month, share_out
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


def tell_walls(tale: Tale, year: int) -> None:
    add_house_rules(tale, year)
    add_rota(tale, year)
    add_merged_home(tale)
    for home in tale.homes[1:3]:
        print_board(home=home, on=on(year, 3, 1), site="", by=tale.by)


def add_house_rules(tale: Tale, year: int) -> None:
    """Create the homes' rules, including the replaced version of the first one."""
    spring = on(year, 2, 20)
    rules = [
        HouseRule(
            township=tale.town,
            name=name,
            gist=gist,
            version=f"{book_year(year) if number == 0 else 2022}年版",
            adopted_by="镇人大主席团会议",
            valid_from=on(2022, 3, 1) if number else spring,
        )
        for number, (name, gist) in enumerate(RULES)
    ]
    old = HouseRule(
        township=tale.town,
        name=RULES[0][0],
        version=f"{book_year(year - 1)}年版",
        adopted_by="镇人大主席团会议",
        valid_from=on(year - 1, 3, 1),
        replaced_on=spring,
    )
    record_all(rows=[*rules, old], township=tale.town.pk, by=tale.by)


def add_rota(tale: Tale, year: int) -> None:
    """Plan reception days until the end of winter. Figures do not count planned days."""
    days = days_of_month(Period(on(year, 12, 1), on(year + 1, 2, 28)), RECEPTION_DAY)
    members = members_of(tale.homes, days[0])
    for home in tale.homes:
        persons = [member.person for member in members[home.pk]]
        rota = share_out(days, persons, {}, each=2)
        arrange_rota(home=home, days=rota, hours="9:00—11:30", by=tale.by)


def add_merged_home(tale: Tale) -> None:
    """An older station went into the town's own home before the story begins."""
    home = Home(
        township=tale.town,
        name="集镇代表联络站",
        level=HomeLevel.TOWNSHIP,
        opened_on=on(2017, 7, 1),
        state=HomeState.BUILT,
    )
    record(row=home, by=tale.by)
    retire_home(home=home, on=on(2021, 12, 31), into=tale.homes[0], by=tale.by)
