"""A cell of a cross table takes all its headings, and a true zero is written."""

import pytest

from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.places.models import Township
from daibiao.papers.reports.tests.form_files import filled_lines
from daibiao.papers.reports.tests.small_town import YEAR, recorded_town, town
from daibiao.records.matters.models import Opinion, Suggestion

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db
BY_VILLAGE = "所在村|男|女/柳湾村||/上堡村||"


def filled_rows(town: Township, sketch: str) -> list[str]:
    """Return the filled rows below the first row of headings; the sketch has / between rows."""
    return filled_lines(town, sketch.replace("/", "\n"), "xlsx")[1:]


@pytest.mark.parametrize(
    ("title", "rows"),
    [
        ("2025年镇人大代表结构统计表", ["柳湾村|1|1", "上堡村|0|1"]),
        ("2025年镇人大代表结构统计表/填报日期：  年  月  日", ["柳湾村|1|1", "上堡村|0|1"]),
        ("2025年新当选镇人大代表结构统计表", ["柳湾村||", "上堡村||"]),
        ("2025年村民结构统计表", ["柳湾村||", "上堡村||"]),
    ],
)
def test_a_cell_is_filled_only_under_a_title_that_is_understood(
    town: Township, title: str, rows: list[str]
) -> None:
    assert filled_rows(town, f"{title}/{BY_VILLAGE}") == rows


def test_a_zero_is_written_only_for_a_name_that_the_register_uses(town: Township) -> None:
    used, _ = (HandlingUnit.objects.create(township=town, name=one) for one in ("水利站", "卫生院"))
    reply = {"lead_unit": used, "replied_on": YEAR.last, "result_class": "A"}
    Suggestion.objects.filter(received_on__year=2025).update(**reply)
    rows = filled_rows(town, "2025年代表建议办理统计表/承办单位|A类|B类/水利站||/卫生院||")
    assert rows == ["水利站|4|0", "卫生院||"]


def test_the_title_decides_between_registers_that_share_a_choice(town: Township) -> None:
    Opinion.objects.create(township=town, received_on=YEAR.first, content="修路", topic="roads")
    sketch = "2025年代表建议办理情况统计表/领域|总数/道路交通|/教育|"
    assert filled_rows(town, sketch) == ["道路交通|3", "教育|0"]


def test_ranges_of_ages_are_headings_and_no_numbers(town: Township) -> None:
    Person.objects.filter(name="郑兰").update(birth="1960-01")
    sketch = "2025年代表构成表/层级|年龄|<|</^|35岁及以下|36-55岁|56岁及以上/镇代表|||"
    assert filled_rows(town, sketch)[-1] == "镇代表|0|2|1"
