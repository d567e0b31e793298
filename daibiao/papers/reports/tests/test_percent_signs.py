"""A rate in a form's cell has one % sign: its own, unless the form states it."""

from datetime import date
from io import BytesIO

import pytest
from openpyxl import Workbook, load_workbook

from daibiao.core.places.models import Township
from daibiao.papers.reports.check_results import ValueVerdict
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.renewal import renew_for
from daibiao.papers.reports.filling.value_answers import OPERAND, TableAnswers, take_answers
from daibiao.papers.reports.filling.verification import verify_text
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.form_files import file_of, start_form
from daibiao.papers.reports.tests.small_town import YEAR, recorded_town, tabbed, template, town
from daibiao.papers.reports.tests.test_rows_of_owners import answer
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_village

__all__ = ["recorded_town", "town"]
pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def facts(recorded_town: Township) -> ReportFacts:
    """For the tests that record nothing more: what one has loaded serves the next."""
    return ReportFacts(ReportScope(recorded_town, YEAR))


@pytest.mark.parametrize(
    ("form", "filled"),
    [
        ("项目|数量/人代会出席率|__", "100%"),
        ("人代会出席率|__|负责人|张三", "100%"),
        ("乡镇|人代会出席率|备注/青山镇|__|无", "100%"),
        ("乡镇|办结率（%）|人代会出席率/青山镇|90|__", "100%"),
        ("填报单位：青山镇/项目|数量/人代会出席率|__", "100%"),
        ("项目|数量/人代会出席率（%）|__", "100"),
        ("乡镇|人代会出席率（％）/青山镇|__", "100"),
        ("项目|单位|数量/人代会出席率|%|__", "100"),
        ("项目|数量|单位/人代会出席率|__|%", "100"),
        ("单位：人、%/项目|数量/人代会出席率|__", "100"),
        ("项目|数量/人代会出席率|__%", "100"),
        ("项目|数量/女代表占比|__", "__"),
        ("项目|数量/收到代表建议|__", "4"),
    ],
)
def test_a_filled_rate_has_one_sign(
    town: Township, facts: ReportFacts, form: str, filled: str
) -> None:
    scope, text = ReportScope(town, YEAR), tabbed(f"统计表/{form}")
    paper = text_of(template(scope, text))
    assert paper == text.replace("__", filled)
    values = [value for one in verify_text(paper, facts).sentences for value in one.values]
    assert ValueVerdict.DIFFERS not in {value.verdict for value in values}


def test_the_sign_comes_and_goes_with_a_linked_rate(town: Township) -> None:
    own = {"township": town, "village": a_village(town, "柳湾村"), "received_on": date(2025, 3, 5)}
    Opinion.objects.create(content="路灯不亮", **own)
    Opinion.objects.create(content="水渠堵了", result="closed", resulted_on=date(2025, 3, 9), **own)
    report = template(ReportScope(town, YEAR), tabbed("统计表/村|甲项/柳湾村|__"))
    for code, filled in (("conclusion_rate", "50%"), ("received", "2")):
        answer(report, {}, {0: f"figure:opinions.{code}"})
        assert text_of(report).endswith(f"柳湾村\t{filled}")


@pytest.mark.slow
def test_a_rate_that_the_clerk_chooses_has_its_sign(town: Township) -> None:
    report = template(ReportScope(town, YEAR), tabbed("统计表/项目|数量/甲项|__"))
    chosen = {review_of(report).rows[0].span: f"{OPERAND}sessions.attendance_rate"}
    answers = TableAnswers(version=report.version, chosen=chosen)
    take_answers(report=report, answers=answers, by=OPERATOR)
    assert text_of(report).endswith("甲项\t100%")


def test_a_renewed_rate_has_its_sign(town: Township) -> None:
    last_year = tabbed("2024年统计表/项目|数量/人代会出席率|90/代表之家村级覆盖率|40%")
    renewed, _ = renew_for(ReportFacts(ReportScope(town, YEAR)), 2025, plain_document(last_year))
    assert renewed.text.endswith(tabbed("人代会出席率|100%/代表之家村级覆盖率|50%"))


@pytest.mark.parametrize(("style", "stored"), [("0.0%", 0.5), ('0"%"', 50), ("General", "50%")])
def test_an_excel_cell_shows_the_rate(town: Township, style: str, stored: object) -> None:
    book, file = Workbook(), BytesIO()
    book.active.append(["项目", "数量"])
    book.active.append(["代表之家村级覆盖率"])
    book.active["B2"].number_format = style
    book.save(file)
    filled = load_workbook(BytesIO(file_of(start_form(town, file.getvalue(), 2025))))
    assert filled.active["B2"].value == stored
