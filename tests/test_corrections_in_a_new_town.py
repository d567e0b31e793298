"""The comparison of `test_corrections_agree.py` without the demo: its quick part, and imports."""

from datetime import date
from pathlib import Path

import pytest

from daibiao.core.registers.row_creation import record
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.households.models import Household
from daibiao.records.matters.models import Suggestion
from tests.support.builders import OPERATOR, a_deputy, a_township, a_unit, a_village
from tests.support.corrections.allowed import wrong_among
from tests.support.corrections.examples import Clerk
from tests.support.corrections.observer import Observer
from tests.support.corrections.trials import Trials
from tests.support.desk import imported, write_workbook

pytestmark = [pytest.mark.django_db, pytest.mark.only_on("sqlite"), pytest.mark.today("2025-11-20")]
TODAY = date(2025, 11, 20)
# Rows as a clerk's workbook has them, without what the program derives.
LEDGERS = {
    "subsidies": {"deputy": "王建国", "paid_on": "2025-03-05", "days": "2", "rate": "100"},
    "visits": {
        "deputy": "王建国",
        "visited_on": "2025-03-05",
        "head": "梁玉花",
        "matter": "看春耕",
    },
    "trainings": {"event__held_on": "2025-03-05", "event__title": "苹果冬季修剪技术培训"},
    "suggestions": {
        "received_on": "2025-03-05",
        "title": "关于修桥的建议",
        "lead": "王建国",
        "lead_unit": "村镇建设办",
        "result_class": "A",
        "satisfaction": "satisfied",
    },
    "opinions": {"received_on": "2025-03-05", "content": "路灯不亮", "result": "answered"},
}


def trials_in_a_new_town(slug: str) -> Trials:
    town = a_township()
    a_deputy(town)
    a_unit(town)
    for head, village in (("梁玉花", "柳湾村"), ("另一个", "上堡村")):
        record(
            row=Household(township=town, head=head, village=a_village(town, village)), by=OPERATOR
        )
    return Trials(BY_SLUG[slug], Clerk(town, TODAY), Observer(town, TODAY.year))


@pytest.mark.sweep(2)
@pytest.mark.parametrize("slug", LEDGERS)
def test_what_the_program_filled_follows_a_correction(slug: str) -> None:
    """The quick part of the comparison, for two registers that the seed chooses."""
    trials = trials_in_a_new_town(slug)
    texts = {field.name: "" for field in trials.fields} | LEDGERS[slug]
    outcomes = [*trials.corrected("entered", trials.clerk.enter, texts)]
    assert len(outcomes) >= len(LEDGERS[slug]) - 1
    assert wrong_among(slug, outcomes) == []


@pytest.mark.sweep(2)
@pytest.mark.slow
@pytest.mark.parametrize("slug", LEDGERS)
def test_an_imported_row_is_the_same_after_a_change_is_put_back(slug: str, tmp_path: Path) -> None:
    outcomes = trials_in_a_new_town(slug).imported(LEDGERS[slug], tmp_path)
    assert outcomes
    assert wrong_among(slug, outcomes) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slug", "cells"),
    [
        ("opinions", {"result": "closed", "satisfaction": "satisfied"}),
        ("opinions", {"result": "cannot", "handed_over_on": "2025-03-06"}),
        ("suggestions", {"satisfaction": ""}),
        ("suggestions", {"result_class": "B", "replied_on": "2025-05-06"}),
    ],
)
def test_the_days_that_an_import_left_empty_are_empty_again(
    slug: str, cells: dict[str, str], tmp_path: Path
) -> None:
    outcomes = trials_in_a_new_town(slug).imported(LEDGERS[slug] | cells, tmp_path)
    assert wrong_among(slug, outcomes) == []


@pytest.mark.parametrize(
    ("cells", "closed_on"),
    [
        ({}, date(2025, 1, 1)),
        ({"办理结果": "B"}, None),
        ({"代表评价": "不满意"}, None),
        ({"办结日期": ""}, None),
        ({"办理状态": "待办结"}, None),
        ({"是否办结": "否"}, None),
    ],
)
def test_an_imported_rating_closes_a_suggestion_unless_the_table_says_otherwise(
    cells: dict[str, str], closed_on: date | None, tmp_path: Path
) -> None:
    town = a_township()
    a_deputy(town)
    row = {"收到时间": "2025-03-05", "建议标题": "关于修桥的建议", "领衔代表": "王建国"}
    row |= {"办理结果": "A", "代表评价": "满意"} | cells
    book = write_workbook(tmp_path / "台账.xlsx", "代表建议办理台账", [*row], [*row.values()])
    imported(town, book, accept=True)
    assert Suggestion.objects.get().concluded_on == closed_on
