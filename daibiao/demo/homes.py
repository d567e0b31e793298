"""Demo deputies' homes: equipment, wall boards, house rules and reception days."""

from collections import Counter
from collections.abc import Sequence
from datetime import date

from daibiao.core.people.models import Person
from daibiao.core.places.models import Home, HomeLevel, HomeState
from daibiao.core.registers.row_creation import record, record_all
from daibiao.demo import vocabulary
from daibiao.demo.builder import DemoBuilder, first_day
from daibiao.demo.dates import REFERENCE_DATE, demo_date, reference_year, shift_date, shifted_year
from daibiao.lib.periods import Period
from daibiao.papers.walls.actions import create_wall_codes, print_boards
from daibiao.papers.walls.wall import Walls
from daibiao.records.events.models import Event, EventKind
from daibiao.records.homes.actions import (
    check_home,
    put_up_boards,
    retire_home,
    set_standard,
    take_board_down,
)
from daibiao.records.homes.membership import Member, members_of
from daibiao.records.homes.models import (
    Equipment,
    HomeCheck,
    HomeStandard,
    HouseRule,
    Reception,
    StandardItem,
    WallBoard,
)
from daibiao.records.homes.models.equipment import Condition
from daibiao.records.homes.models.standards import Evidence, Result
from daibiao.records.homes.reception_days import arrange_rota, record_receptions
from daibiao.records.homes.rota import assign_duties, days_of_month
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Channel
from daibiao.text.documents.boards import BoardKind

EVIDENCE = {
    "簿册": Evidence.BOOK,
    "制度": Evidence.BOARD,
    "标牌": Evidence.BOARD,
}

HOURS = "9:00—11:30"

RULES = (
    (
        "接待选民制度",
        "每月15日接待，不用预约。当场能答的当场答。不能答的交有关单位，结果告诉本人。",
    ),
    ("学习培训制度", "每季度集中学习一次。讲法律、讲政策、讲技术。不能参加的，事后补学。"),
    ("联系选民制度", "联系户每季度走访一遍。难处记下来，及时反映。办理结果告诉本人。"),
    ("述职评议制度", "每届至少向选民述职一次。当场听取意见。说明怎样改进。"),
)
RECEPTION_DAY = 15


def generate_equipment(builder: DemoBuilder) -> None:
    """Every home has everything but the newest, whose computer is broken and bookcase ordered."""
    standard = HomeStandard(township=builder.town, name="十有")
    items = [
        StandardItem(
            standard=standard,
            text=text,
            evidence=Evidence.EQUIPMENT
            if text in vocabulary.EQUIPMENT
            else EVIDENCE.get(text, Evidence.OTHER),
        )
        for text in vocabulary.STANDARD
    ]
    set_standard(standard=standard, items=items, by=builder.by)
    things = [
        _build_equipment(home, item) for home in builder.homes for item in vocabulary.EQUIPMENT
    ]
    record_all(rows=things, township=builder.town.pk, by=builder.by)
    year = max(reference_year(home.opened_on) for home in builder.homes if home.opened_on)
    checks = [
        _build_check(home, item, demo_date(year, 10, 28))
        for home in builder.homes
        for item in items
    ]
    check_home(checks=checks, township=builder.town.pk, by=builder.by)


def _is_newest(home: Home) -> bool:
    return home.state == "built"


def _build_equipment(home: Home, item: str) -> Equipment:
    condition = {"电脑": Condition.BROKEN, "书柜": Condition.ORDERED}.get(item, Condition.GOOD)
    return Equipment(
        home=home,
        item=item,
        quantity=12 if item == "桌椅" else 1,
        unit="套" if item == "桌椅" else "个",
        cost=3600 if item == "电脑" else 800,
        bought_on=home.opened_on,
        condition=condition if _is_newest(home) else Condition.GOOD,
    )


def _build_check(home: Home, item: StandardItem, day: date) -> HomeCheck:
    return HomeCheck(
        home=home,
        item=item,
        result=Result.MISSING if _is_newest(home) and item.text in {"电脑", "书柜"} else Result.HAS,
        checked_by=home.township.wording("主席团"),
        checked_on=day,
    )


def generate_boards(builder: DemoBuilder, year: int) -> None:
    """Every year the plan of each home is replaced; a new home gets all its boards."""
    for home in builder.built_homes(demo_date(year, 12, 31)):
        plaque = home.opened_on or demo_date(year, 1, 1)
        if not home.boards.exists():
            first = plaque if reference_year(plaque) == year else demo_date(year - 1, 3, 1)
            _put_up(builder, home, vocabulary.BOARDS, first)
        if reference_year(plaque) < year:
            last = home.boards.get(board=vocabulary.BOARDS[1], taken_down_on=None)
            take_board_down(board=last, on=demo_date(year, 2, 20), by=builder.by)
            _put_up(builder, home, vocabulary.BOARDS[1:2], demo_date(year, 2, 20))


def _put_up(builder: DemoBuilder, home: Home, names: Sequence[str], day: date) -> None:
    boards = [
        WallBoard(home=home, board=name, version=f"{day.year}版", put_up_on=day) for name in names
    ]
    put_up_boards(boards=boards, township=builder.town.pk, by=builder.by)


def _draw_duty_deputies(builder: DemoBuilder, day: date, members: Sequence[Member]) -> list[Person]:
    """Draw up to two of the home's deputies who are in office on `day`."""
    in_office = builder.deputies_on(day)
    eligible = [member.person for member in members if member.person in in_office]
    lots = [in_office.index(drawn) for drawn in builder.some(in_office, 2)]
    return list(dict.fromkeys(eligible[lot % len(eligible)] for lot in lots)) if eligible else []


def generate_receptions(builder: DemoBuilder, opinions: Sequence[Opinion]) -> None:
    """Create a reception for each home and day on which opinions were received."""
    counts = Counter(
        (opinion.received_on or date.min, opinion.home)
        for opinion in opinions
        if opinion.channel == Channel.RECEPTION
    )
    days = []
    year = max(reference_year(day) for day, _ in counts) if counts else 1
    members = members_of(builder.homes, demo_date(year, 12, 31))
    for (day, home), items in sorted(
        counts.items(), key=lambda counted: (counted[0][0], str(counted[0][1]))
    ):
        reception = _build_reception(builder, day, home, items + builder.number(2, 6), items)
        on_duty = _draw_duty_deputies(builder, day, members[home.pk] if home else [])
        came = on_duty if builder.number(0, 5) else on_duty[:1]
        days.append((reception, on_duty, came))
    record_receptions(days=days, township=builder.town.pk, by=builder.by)


def generate_quiet_receptions(builder: DemoBuilder) -> None:
    """Open the homes in the months that have no reception yet. Draws no random numbers."""
    held = Event.objects.filter(township=builder.town, kind=EventKind.RECEPTION)
    months = list(held.dates("held_on", "month"))
    year = Period(first_day(reference_year(months[0])), months[-1])
    days = []
    for day in days_of_month(year, RECEPTION_DAY):
        homes = builder.built_homes(day)
        if day.replace(day=1) not in months and day < shift_date(REFERENCE_DATE):
            members, in_office = members_of(homes, day), builder.deputies_on(day)
            for number, home in enumerate(homes[day.month % 2 :: 2]):
                came = [one.person for one in members[home.pk] if one.person in in_office][:1]
                visitors = 2 + (day.month + number) % 4
                days.append((_build_reception(builder, day, home, visitors, 0), came, came))
    record_receptions(days=days, township=builder.town.pk, by=builder.by)


def _build_reception(
    builder: DemoBuilder, day: date, home: Home | None, visitors: int, items: int
) -> Reception:
    event = Event(
        township=builder.town,
        kind=EventKind.RECEPTION,
        title=f"{home}接待日{HOURS}",
        held_on=day,
        home=home,
        place=home.address if home else "",
    )
    return Reception(event=event, hours=HOURS, visitors=visitors, items=items)


def generate_walls(builder: DemoBuilder, year: int) -> None:
    """Create the house rules, the coming months' rota and a board printed in spring."""
    add_house_rules(builder, year)
    add_rota(builder, year)
    add_merged_home(builder)
    spring = demo_date(year, 3, 1)
    for home in builder.homes[1:3]:
        create_wall_codes(homes=[home], by=builder.by)
        boards = Walls([home], spring, "").boards(home, spring.year, [BoardKind.ROSTER])
        print_boards(home=home, boards=boards, on=spring, by=builder.by)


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
