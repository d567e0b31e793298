"""What an import infers is true, and is listed with its sheet."""

from datetime import date

import pytest

from daibiao.lib.date_ranges import Month, day_as_known
from daibiao.lib.date_text import format_month_day
from daibiao.office.importing.tests.clerk import Clerk, questions
from daibiao.office.parsing.finished_work import is_only_a_result
from daibiao.office.parsing.values import as_month_only
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support import desk


def test_only_a_plain_result_is_surely_no_wish_for_secrecy() -> None:
    results = ["更换水管300米", "惠及群众120户", "已修好", "增设路灯"]
    others = ["只跟代表一个人说", "只告诉1人", "已叮嘱别声张", "他被吓着了", "计划修路300米"]
    assert [*filter(is_only_a_result, results + others)] == results


@pytest.mark.slow
def test_inferred_secrecy_and_corrected_names_are_listed_with_their_rows(clerk: Clerk) -> None:
    clerk.load(clerk.file("代表名册", "姓名,性别,代表层级", "韩立新,男,镇代表"))
    file = clerk.file(
        "群众意见登记簿",
        "日期,反映人,反映内容,接待代表,备注",
        "2025.3.6,孙一平,自来水水压低,韩力新,更换水管300米",
        "2025.3.7,周来福,砂场偷采河砂,韩立新,本人不想让别人晓得",
        "2025.3.8,吴大有,机耕道塌方,韩立新,修路30米，莫往外传",
    )
    name, secrecy, *_ = desk.only_sheet(clerk.load(file)).notices
    assert [one.secret for one in Opinion.objects.order_by("received_on")] == [False, True, True]
    assert name.startswith("第2行：名册中没有“韩力新”")
    assert secrecy.startswith("第3、4行：备注里有程序读不懂的话")


@pytest.mark.slow
def test_a_part_of_a_month_is_shown_as_the_month(clerk: Clerk) -> None:
    rows = (f"{day},调研,茶叶产业调研" for day in ("5月下旬", "10月底", "12月底"))
    verdict = clerk.load(clerk.file("代表视察调研登记表", "时间,形式,视察调研内容", *rows))
    days = (
        day_as_known(one.held_on, month_only=one.month_only) or date.min
        for one in Event.objects.order_by("held_on")
    )
    assert ([*map(format_month_day, days)], questions(verdict)) == (["5月", "10月", "12月"], [])


@pytest.mark.slow
def test_a_matter_received_in_a_part_of_a_month_gets_no_day(clerk: Clerk) -> None:
    clerk.load(clerk.file("代表名册", "姓名,性别,代表层级", "韩立新,男,镇代表"))
    rows = ("2025年6月中旬,韩立新,关于修路的建议", "2025年7月底,韩立新,关于修桥的建议")
    clerk.load(clerk.file("代表建议登记表", "提出日期,领衔代表,建议标题", *rows))
    days = (one.received_on for one in Suggestion.objects.order_by("received_on"))
    assert [*map(format_month_day, days)] == ["6月", "7月"]


@pytest.mark.parametrize(
    ("field", "part", "shown"),
    [
        ("replied_on", "中旬", "6月"),
        ("concluded_on", "底", "6月"),
        ("due_on", "底", "6月30日"),
        ("carried_until", "下旬", "6月21日"),
        ("due_on", "", "6月"),
    ],
)
def test_only_an_end_keeps_a_day_for_a_part_of_a_month(field: str, part: str, shown: str) -> None:
    assert format_month_day(as_month_only(Month(2025, 6, part), field)) == shown
