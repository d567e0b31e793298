"""What a clerk's tables say of the homes reaches the registers that prove it."""

import pytest

from daibiao.core.places.models import Home
from daibiao.office.importing.detect.column_doubts import CONSENTED, LEAVE_OUT
from daibiao.office.importing.tests.clerk import Clerk, questions
from daibiao.records.activities.models import Activity
from daibiao.records.congress.models import DeputyReport
from daibiao.records.homes.models import Equipment
from daibiao.records.households.models import Household
from daibiao.records.money.models import BudgetLine
from tests.support import desk

pytestmark = pytest.mark.slow
LOG = ("2025年活动登记", "时间,活动内容,地点,参加人员,人数,备注", "3.12,果树管理培训,东坡村,,12,")


def two_deputies() -> str:
    return "、".join(name for name, _ in desk.DEPUTIES[:2])


def test_a_logged_report_to_voters_is_one_for_each_deputy(clerk: Clerk) -> None:
    file = clerk.file(
        "活动", *LOG, f"10.10,代表向选民述职,东坡村,{two_deputies()},2,选民代表25人参加"
    )
    for _ in range(2):
        clerk.load(file, accept=True)
    figures = clerk.figures("deputy_reports")
    assert (figures["reports"], figures["meetings"], figures["voters"]) == (2, 1, 25)
    assert Activity.objects.count() == 1


@pytest.mark.parametrize(
    ("title", "people", "is_asked"),
    [("听取代表述职", two_deputies(), True), ("代表向选民述职", "部分代表", False)],
)
def test_nobody_is_taken_to_have_reported_who_may_have_listened(
    clerk: Clerk, title: str, people: str, *, is_asked: bool
) -> None:
    verdict = clerk.load(clerk.file("活动", *LOG, f"10.10,{title},东坡村,{people},2,"))
    assert any(one.problem.code == "reporter_unknown" for one in questions(verdict)) == is_asked
    assert (DeputyReport.objects.count(), Activity.objects.count()) == (0, 2)


@pytest.mark.parametrize(("heading", "cell"), [("活动经费", "5000"), ("活动经费（万元）", "0.5")])
def test_a_list_of_homes_gives_their_type_budget_and_lacks(
    clerk: Clerk, heading: str, cell: str
) -> None:
    Home.objects.all().delete()
    file = clerk.file(
        "代表之家情况",
        f"名称,地点,建成时间,{heading},十有缺项",
        f"镇政府代表之家,镇政府一楼,2022.5,{cell},无",
        "上河村代表之家,上河村村委会,2023.4,,缺电脑",
    )
    for _ in range(2):
        clerk.load(file, accept=True)
    assert Home.objects.get(address="镇政府一楼").level == "township"
    (budget,) = BudgetLine.objects.all()
    assert (budget.amount, budget.home.address, budget.year_only) == (5000, "镇政府一楼", True)
    assert [*Equipment.objects.values_list("home__name", "item", "condition")] == [
        ("上河村代表之家", "电脑", "missing")
    ]


@pytest.mark.parametrize(
    ("answer", "stored"), [("", [False]), (LEAVE_OUT, [False]), (CONSENTED, [True])]
)
def test_an_income_is_stored_only_with_consent(
    clerk: Clerk, answer: str, stored: list[bool]
) -> None:
    file = clerk.file("联系户登记表", "户主,村,人口,人均收入", "赵金锁,东坡村,3,9800")
    clerk.load(file, answer=answer)
    assert ["9800" in household.remark for household in Household.objects.all()] == stored
