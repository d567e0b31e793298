"""Wall boards match the registers, show nothing private, and are flagged when stale."""

from datetime import date
from typing import Any

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from daibiao.core.people.models import Group, GroupRole, Mandate, Person
from daibiao.core.places.actions import create_wall_code
from daibiao.core.places.models import Door, Home, HomeLevel
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.stories.story import UNSEEN
from daibiao.papers.walls.actions import Choice, hang_prints, print_wall
from daibiao.papers.walls.editions import stale_boards
from daibiao.papers.walls.queries import UnknownHome, home_named
from daibiao.papers.walls.wall import Walls, full_name
from daibiao.records.events.models import Event
from daibiao.records.homes.actions import adopt_rule_templates
from daibiao.records.homes.models import BoardPrint, HouseRule, WallBoard
from daibiao.records.homes.reception_days import arrange_rota
from daibiao.records.households.models import Household, Pairing
from daibiao.records.matters.models import Suggestion
from daibiao.records.plans.models import PlanItem
from daibiao.records.supervision.models import Inspection, LivelihoodProject
from daibiao.text.documents.boards import Board, BoardKind
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_home,
    a_township,
    a_training,
    a_village,
    an_end,
)

pytestmark = pytest.mark.django_db
DAY, SITE = date(2025, 11, 20), "https://jia.example.cn"
ROSTER, PLAN, RULES, OPINIONS, WORK, STRIP = BoardKind


@pytest.fixture
def home() -> Home:
    """With one deputy, who is paired with a household of the village and has a duty."""
    home = a_home(a_township())
    deputy = a_deputy(home.township)
    deputy.phone = "13800001234"
    deputy.save()
    village = a_village(home.township)
    household = Household.objects.create(township=home.township, head="赵金锁", village=village)
    Pairing.objects.create(household=household, deputy=deputy)
    plan_days(home, date(2025, 12, 15))
    return home


def plan_days(home: Home, *days: date) -> None:
    deputies = list(Person.objects.all())
    arrange_rota(home=home, days=[(day, deputies) for day in days], hours="9:00", by=OPERATOR)


def shown(home: Home, kind: BoardKind, on: date = DAY) -> Any:
    boards = Walls([home], on, SITE).boards(home, 2025, [kind])
    return boards[0].content if boards else None


def printed(home: Home, *kinds: BoardKind, on: date = DAY, deeds: Any = None) -> list[Board]:
    choice = Choice(2025, kinds or tuple(BoardKind), deeds)
    return print_wall(home=home, choice=choice, on=on, site=SITE, by=OPERATOR)


def changes(home: Home, on: date = DAY, site: str = SITE) -> list[str]:
    return [change for stale in stale_boards(home.township, on, site) for change in stale.changes]


def test_a_deputy_stands_there_with_seat_village_and_households(home: Home) -> None:
    (one,) = shown(home, ROSTER).deputies
    assert (one.name, one.mandate, one.village, one.households) == (
        "王建国",
        "镇人大代表",
        "柳湾村",
        1,
    )


@pytest.mark.slow
def test_no_board_shows_private_data(home: Home) -> None:
    home.phone = "138 0000 5678"
    for model, fields in (
        (PlanItem, {"year": 2025, "content": "看望赵金锁"}),
        (PlanItem, {"year": 2025, "content": "慰问残疾人马二狗", "place": "村民牛满仓家"}),
        (PlanItem, {"year": 2025, "content": "走访，户主患精神病"}),
        (HouseRule, {"name": "接待制度", "gist": "有事打13800001234。钥匙在村民刘大柱家。"}),
    ):
        record(row=model(township=home.township, **fields), by=OPERATOR)
    text = str(Walls([home], DAY, SITE).boards(home, 2025, [ROSTER, PLAN, RULES, OPINIONS]))
    private = ("赵金锁", "5678", "13800001234", "马二狗", "牛满仓", "刘大柱", "精神病")
    assert [word for word in private if word in text] == []
    assert "走访，（略）" in text
    home.phone = "0900-555-0123"
    assert ("打电话", "0900-555-0123") in shown(home, OPINIONS).ways


@pytest.mark.slow
def test_unchanged_contents_keep_their_edition_and_empty_boards_are_left_out(home: Home) -> None:
    first = printed(home)
    assert printed(home) == first
    assert [board.kind for board in first] == [ROSTER, PLAN, OPINIONS, STRIP]
    assert (WallBoard.objects.count(), Door.objects.count(), changes(home)) == (4, 1, [])


@pytest.mark.slow
def test_a_departure_outdates_only_the_boards_that_name_the_deputy(home: Home) -> None:
    a_deputy(home.township, "李玉梅")
    before = printed(home)
    an_end(Mandate.objects.get(person__name="王建国"), date(2025, 12, 1))
    assert changes(home, date(2025, 11, 30)) == ["接待日有变"]
    assert changes(home, date(2025, 12, 1)) == ["王建国已不在名单", "接待日有变"]
    roster, opinions, _ = printed(home, on=date(2025, 12, 1))
    assert "第2版" in roster.edition
    assert opinions == before[2]


@pytest.mark.slow
def test_a_plan_stays_good_while_its_days_pass_and_until_its_year_ends(home: Home) -> None:
    printed(home, PLAN)
    assert changes(home, date(2025, 12, 31)) == []
    assert changes(home, date(2026, 1, 1)) == ["印的是2025年的"]
    plan_days(home, date(2025, 12, 20))
    record(row=PlanItem(township=home.township, year=2025, content="视察"), by=OPERATOR)
    assert changes(home) == ["年度安排有变", "接待日有变"]


@pytest.mark.parametrize(
    ("dues", "lines"),
    [
        (("春节前", "3月", "第二季度"), ["3月", "4—6月", "春节前"]),
        (("1月",) * 4 + ("5月",) * 3, ["1月", "5月"]),
        (
            ("1月", "2月", "3月", "5月", "7月", "12月", ""),
            ["1—2月", "3—4月", "5—6月", "7—8月", "11—12月", "其他"],
        ),
    ],
)
def test_a_long_plan_is_grouped_by_months(home: Home, dues: tuple[str], lines: list[str]) -> None:
    PlanItem.objects.bulk_create(
        PlanItem(township=home.township, year=2025, due=due, content=f"事{n}")
        for n, due in enumerate(dues)
    )
    assert [line.when for line in shown(home, PLAN).lines] == lines


@pytest.mark.slow
def test_the_templates_make_a_board_once_they_are_adopted(home: Home) -> None:
    assert shown(home, RULES) is None
    for _ in range(2):
        adopt_rule_templates(home=home, on=DAY, by=OPERATOR)
    assert [len(rule.lines) for rule in shown(home, RULES).rules] == [3] * HouseRule.objects.count()
    printed(home, RULES)
    HouseRule.objects.update(gist="当场答复")
    assert changes(home) == ["制度有变"]


@pytest.mark.slow
def test_a_closed_code_or_another_site_is_found(home: Home) -> None:
    printed(home, OPINIONS)
    assert changes(home, site="") == []
    assert changes(home, site="https://other.cn") == ["二维码的网址有变"]
    Door.objects.update(closed_on=DAY)
    assert changes(home) == ["二维码的网址有变"]


@pytest.mark.slow
def test_a_running_years_figures_are_outdated_by_corrections_only(home: Home) -> None:
    home.level = HomeLevel.TOWNSHIP
    home.save()
    a_training(home.township)
    (board,) = printed(home, WORK)
    assert "number=1, unit='场次'" in str(board.content)
    a_training(home.township, date(2025, 11, 25))
    assert changes(home, date(2025, 12, 1)) == []
    a_training(home.township, date(2025, 5, 5))
    assert changes(home, date(2025, 12, 1)) == ["数字有变"]
    assert changes(home, date(2026, 1, 1)) == ["印的不是2025年全年的"]


@pytest.mark.slow
def test_only_solved_or_confirmed_matters_without_residents_are_deeds(home: Home) -> None:
    days = dict.fromkeys(("received_on", "replied_on", "concluded_on"), date(2025, 3, 1))
    for title, result_class in (
        ("关于硬化产业路的建议", "A"),
        ("关于修建文化广场的建议", ""),
        ("关于开通公交车的建议", "C"),
        ("关于给赵金锁家通水的建议", "A"),
        ("关于为村民牛满仓家修通入户路的建议", "A"),  # no record knows him
    ):
        values = {"title": title, "result_class": result_class, "lead": Person.objects.get()}
        Suggestion.objects.create(township=home.township, **values, **days)
    offered = Walls([home], DAY, "").year_of_work(home, 2025).deeds
    assert [deed.title for deed in offered] == ["硬化产业路", "修建文化广场"]
    assert [deed.title for deed in shown(home, WORK).deeds] == ["硬化产业路"]
    chosen = printed(home, WORK, deeds=["修建文化广场", "开通公交车"])
    assert "文化广场" in str(chosen)
    assert "公交" not in str(chosen)
    assert printed(home, WORK) == chosen


def test_a_result_in_a_remark_and_a_confirmed_one_are_deeds(home: Home) -> None:
    town, day = home.township, date(2025, 3, 1)
    Home.objects.update(level=HomeLevel.TOWNSHIP)
    home.refresh_from_db()
    for title, remark in (("硬化产业路", "硬化1.8公里"), ("接通自来水", "为村民牛满仓家接管30米")):
        Suggestion.objects.create(
            township=town, title=title, received_on=day, concluded_on=day, remark=remark
        )
    for title, verdicts in (("视察农田建设", {}), ("视察河道", {"result": UNSEEN})):
        event = Event.objects.create(township=town, kind="inspection", title=title, held_on=day)
        row = Inspection.objects.create(event=event).pk
        place = {"township": town, "book": "inspections", "row": row, "year": 2025}
        RecordNote.objects.create(**place, outcome="新修排水渠800米", verdicts=verdicts)
    assert [(deed.title, deed.detail) for deed in shown(home, WORK).deeds] == [
        ("硬化产业路", "硬化1.8公里"),
        ("视察农田建设", "新修排水渠800米"),
    ]


def test_the_remarks_of_events_and_finished_projects_are_deeds(home: Home) -> None:
    town, day = home.township, date(2025, 3, 1)
    Home.objects.update(level=HomeLevel.TOWNSHIP)
    home.refresh_from_db()
    for title, remark in (("视察河道", "清理河道2.5公里"), ("视察道路", "为村民牛满仓修路30米")):
        Event.objects.create(
            township=town, kind="inspection", title=title, held_on=day, remark=remark
        )
    for name, completed_on in (("敬老院改造", day), ("卫生院改造", None)):
        LivelihoodProject.objects.create(
            township=town, name=name, collected_on=day, candidate=True, chosen=True,
            completed_on=completed_on, remark="新增床位30张",
        )  # fmt: skip
    assert [(deed.title, deed.detail) for deed in shown(home, WORK).deeds] == [
        ("视察河道", "清理河道2.5公里"),
        ("敬老院改造", "新增床位30张"),
    ]


@pytest.mark.slow
def test_the_single_board_of_an_earlier_release_stays_good_until_it_is_replaced(home: Home) -> None:
    door = create_wall_code(home=home, token="old", by=OPERATOR)  # noqa: S106
    old = WallBoard(home=home, board="代表公示栏", put_up_on=DAY)
    deputy = {"name": "王建国", "mandate": "镇人大代表", "post": "", "photo": ""}
    contents = {
        "town": "青山镇", "home": home.name, "year": 2025, "plan": [], "rules": [], "ways": [],
        "deputies": [deputy | {"area": "联系柳湾村1户", "duty": "12月15日"}],
        "address": SITE + door.path, "coming_only": True,
    }  # fmt: skip
    record(row=old, by=OPERATOR)
    BoardPrint.objects.create(board=old, edition=1, printed_on=DAY, digest="0", contents=contents)
    assert changes(home) == []
    plan_days(home, date(2025, 12, 20))
    assert changes(home) == ["王建国的情况有变"]
    roster, opinions = printed(home, ROSTER, OPINIONS)
    assert "第2版" in roster.edition
    assert door.path in str(opinions.content)
    assert len(hang_prints(home=home, kinds=[ROSTER], on=DAY, by=OPERATOR)) == 1
    hanging = WallBoard.objects.counted().filter(taken_down_on=None)
    assert [*hanging.values_list("board", "version")] == [("代表公示栏", "第2版")]


def test_an_outsider_prints_nothing(home: Home) -> None:
    with pytest.raises(NotAllowed):
        print_wall(home=home, choice=Choice(2025), on=DAY, site=SITE, by=Author(name="别镇"))
    assert (BoardPrint.objects.count(), Door.objects.count()) == (0, 0)


@pytest.mark.slow
def test_ten_homes_are_compared_in_as_many_queries_as_one(home: Home) -> None:
    def count_queries() -> int:
        changes(home)  # the first call after a write also finds the end of the log
        with CaptureQueriesContext(connection) as queries:
            changes(home)
        return len(queries)

    printed(home)
    for_one = count_queries()
    for number in range(9):
        printed(a_home(home.township, f"{number}号之家"))
    assert count_queries() == for_one


def test_home_is_found_by_partial_name(home: Home) -> None:
    Home.objects.create(township=home.township, name="柳湾村联络站")
    assert home_named(home.township, "代表之家") == home
    with pytest.raises(UnknownHome, match="有2个"):
        home_named(home.township, "柳湾村")
    with pytest.raises(UnknownHome, match="没有叫“马家”"):
        home_named(home.township, "马家")


@pytest.mark.slow
def test_the_towns_home_has_all_deputies_even_without_a_type(home: Home) -> None:
    Person.objects.filter(pk=a_deputy(home.township, "李玉梅").pk).update(village=None)
    own = Home.objects.create(township=home.township, name="镇机关代表之家")
    assert [deputy.name for deputy in shown(home, ROSTER).deputies] == ["王建国"]
    assert [deputy.name for deputy in shown(own, ROSTER).deputies] == ["王建国", "李玉梅"]
    assert [*map(full_name, (home, own))] == ["青山镇柳湾村代表之家", "青山镇机关代表之家"]


@pytest.mark.slow
def test_a_group_heads_the_roster_only_if_all_of_it_is_there(home: Home) -> None:
    Person.objects.filter(pk=a_deputy(home.township, "李玉梅").pk).update(village=None)
    group = Group.objects.create(township=home.township, name="第二组")
    for person in Person.objects.all():
        GroupRole.objects.create(group=group, person=person, part="member")
    assert (shown(home, ROSTER).group, len(shown(home, ROSTER).deputies)) == ("", 1)
    Group.objects.update(home=home)
    assert (shown(home, ROSTER).group, len(shown(home, ROSTER).deputies)) == ("第二组", 2)


@pytest.mark.slow
def test_a_private_item_of_the_plan_takes_no_other_off_the_wall(home: Home) -> None:
    PlanItem.objects.bulk_create(
        PlanItem(township=home.township, year=2025, due="1月", content=content)
        for content in ("看望患精神病的户主", *["召开镇人代会"] * 7)
    )
    assert [line.what for line in shown(home, PLAN).lines] == ["召开镇人代会"]
