"""A speech joins like cases in one sentence, and tells the others in differing shapes."""

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import Any

import pytest

from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.papers.reports.drafts.recipe import ParagraphLength, ParagraphRecipe, Readership
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.tests.drafting import a_suggestion
from daibiao.papers.reports.writing.sentences.paragraphs import write_paragraph
from daibiao.records.matters.models import Opinion
from daibiao.records.supervision.models import LivelihoodProject
from tests.support.builders import OPERATOR, a_deputy, a_township, a_village

pytestmark = pytest.mark.django_db
LETTER = "尊敬的领导：我们这里的事拖了很久。请来看一看。"  # only a single sentence is quoted


def an_opinion(town: Township, village: str, content: str = LETTER, **values: Any) -> None:
    closed = {"result": "closed", "resulted_on": date(2025, 4, 20), "outcome": "done"}
    row = Opinion(
        township=town, received_on=date(2025, 4, 2), village=a_village(town, village),
        route="village", content=content, **{"topic": "water"} | closed | values,
    )  # fmt: skip
    record(row=row, by=OPERATOR)


def a_project(town: Township, name: str, month: int) -> None:
    row = LivelihoodProject(
        township=town, name=name, collected_on=date(2025, 1, 9), candidate=True, chosen=True,
        completed_on=date(2025, month, 1),
    )  # fmt: skip
    record(row=row, by=OPERATOR)


def spoken(town: Township, subject: str, *highlights: str) -> str:
    recipe = ParagraphRecipe(
        subjects=(subject,),
        reader=Readership.HALL,
        length=ParagraphLength.USUAL,
        highlights=highlights,
    )
    return write_paragraph(recipe, ReportFacts(ReportScope(town, Period.year(2025)))).text


LIU, SHANG = partial(an_opinion, village="柳湾村"), partial(an_opinion, village="上堡村")
LAMPS, BRIDGE = partial(a_project, name="路灯安装", month=9), partial(a_project, name="桥涵维修")
DITCH = partial(a_suggestion, title="关于清淤南沟灌渠的建议")
BUS = partial(a_suggestion, title="关于柳湾村增开班车的建议")


@pytest.mark.parametrize(
    ("subject", "cases", "sentence"),
    [
        ("opinions", [LIU], "4月，柳湾村群众反映饮水水利方面的问题，已于当月办结。"),
        ("opinions", [LIU, SHANG], "柳湾村、上堡村群众反映的饮水水利方面的几件事，都已办结。"),
        ("opinions", [LIU, partial(SHANG, satisfaction="satisfied")], "几件事，都已办结。"),
        ("opinions", [LIU, partial(SHANG, content="水管冻裂")], "“水管冻裂”"),
        ("highlight_projects", [LAMPS], "路灯安装于9月完工。"),
        ("highlight_projects", [LAMPS, partial(BRIDGE, month=9)], "路灯安装、桥涵维修都在9月竣工"),
        ("highlight_projects", [LAMPS, partial(BRIDGE, month=5)], "桥涵维修、路灯安装先后竣工。"),
        ("suggestion_cases", [DITCH, BUS], "周林代表关于清淤南沟灌渠、柳湾村增开班车的建议，都已"),
    ],
)
def test_cases_without_a_story_are_joined_by_what_they_share(
    subject: str, cases: list[Callable[[Township], object]], sentence: str
) -> None:
    town = a_township()
    for add in cases:
        add(town)
    assert sentence in spoken(town, subject)


def test_opinions_of_one_day_differ_in_shape_from_field_to_field() -> None:
    town = a_township()
    deputy = a_deputy(town, "宋兰芳")
    troubles = {"water": ("水管冻裂", "渠道淤堵"), "roads": ("桥面有坑", "班车停运")}
    for topic, contents in troubles.items():
        for content in contents:
            an_opinion(town, "柳湾村", content, topic=topic, deputy=deputy, answer="已经修好")
    fields = ("field_water", "field_roads")
    text = "".join(spoken(town, field, *fields) for field in fields)
    shapes = {
        sentence.replace(content, "")
        for content in (*troubles["water"], *troubles["roads"])
        for sentence in text.split("。")
        if content in sentence
    }
    assert len(shapes) == text.count("宋兰芳代表") == 4
