"""A cell is filled only for what its headings say, and for whom the form names."""

from collections.abc import Callable
from datetime import date

import pytest

from daibiao.core.people.models import Mandate
from daibiao.core.places.models import District, Township
from daibiao.figures.subjects import SubjectKind
from daibiao.lib.periods import Period
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.filling.rescoping import rescope_report
from daibiao.papers.reports.reader.tables.card_names import card_names
from daibiao.papers.reports.reader.tables.form_cells import is_heading
from daibiao.papers.reports.reader.tables.headings import figure_for_headings
from daibiao.papers.reports.scopes.paper_scope import propose_subject, scope_of
from daibiao.papers.reports.tests.drafting import text_of
from daibiao.papers.reports.tests.form_files import start_form
from daibiao.papers.reports.tests.small_town import (
    YEAR,
    of_deputy,
    recorded_town,
    tabbed,
    template,
    town,
)
from tests.support.builders import OPERATOR
from tests.support.county_forms import build_form

__all__ = ["recorded_town", "town"]
Fill = Callable[[Township, str], str]


def in_word(town: Township, form: str, scope: ReportScope | None = None) -> str:
    text = tabbed(f"情况表/{form}")
    filled = text_of(
        template(scope or scope_of(town, YEAR, propose_subject(text, town, YEAR)), text)
    )
    return filled.replace("\t", "|").replace("\n", "/").partition("/")[2]


def in_excel(town: Township, form: str) -> str:
    sketch = f"情况表/{form}".replace("__", "").replace("/", "\n")
    report = start_form(town, build_form(sketch, "xlsx"), 2025)
    rows = text_of(report).replace("\t", "|").split("\n")[1:]
    return "/".join(row.rstrip("|") for row in rows)


@pytest.mark.parametrize(
    ("headings", "code"),
    [
        ("收到代表建议（件）|数量", "suggestions.received"),
        ("联系群众|接待群众（人次）|数量", "reception.visitors"),
        ("代表名额|数量", "deputies.quota"),
        ("代表缺额（名）|数量", "deputies.vacancies"),
        ("拨入活动经费|金额", "funds.appropriated"),
        ("代表差额|数量", ""),
        ("代表总额|数量", ""),
        ("县代表名额|数量", ""),
        ("应选名额|少数民族代表", ""),
        ("缺额|妇女代表", ""),
        ("刘金锁|代表构成", ""),
        ("重点|收到代表建议（件）", ""),
        ("收到代表建议（线上）|数量", ""),
        ("水利|修渠", ""),
    ],
)
def test_every_word_of_the_headings_is_accounted_for(headings: str, code: str) -> None:
    assert figure_for_headings(headings.split("|"))[0] == code


@pytest.mark.parametrize(
    ("form", "names"),
    [
        ("姓名|周林|性别|__/走访|__", ["周林", "周林"]),
        ("基本情况|姓  名|阿依古丽/履职情况|走访（户次）|__", ["阿依古丽", "阿依古丽"]),
        ("姓名：周林  选区：__/项目|数量", ["周林", "周林"]),
        ("姓名|__|性别|__", [""]),
        ("姓名|周林/代表小组|第二代表小组/姓名|吴梅", ["周林", "周林", "吴梅"]),
        ("填报单位（盖章）：第一代表小组/姓名|周林", ["第一代表小组", "周林"]),
        ("联络站名称|柳湾村/负责人|姓名|周林", ["柳湾村代表之家", "柳湾村代表之家"]),
        ("姓名|周林/全镇情况表/项目|数量", ["周林", None, None]),
        ("姓名|年龄|党派/__|__|__", [None, None]),
        ("姓名|甲项/周林|__", [None, None]),
        ("村名|代表人数/柳湾村|__", [None, None]),
        ("名称|代表小组/代表小组|__/填报单位：青山镇人大", [None, None, None]),
    ],
)
def test_the_name_on_a_card(form: str, names: list[str | None]) -> None:
    assert [*card_names([row.split("|") for row in form.split("/")], is_heading)] == names


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize("fill", [in_word, in_excel])
@pytest.mark.parametrize(
    ("head", "number"),
    [
        ("姓名|周林|性别|男", "2"),
        ("姓名|吴梅|性别|女/民族|汉|学历|高中", "1"),
        ("代表姓名：郑兰", "1"),
        ("小组名称|第一代表小组|组长|周林", "3"),
        ("姓名|钱多多|性别|男", "__"),  # no deputy
        ("姓名|__|性别|__", "__"),
        ("填报单位|青山镇|填表人|周林", "4"),
    ],
)
def test_a_typed_name_decides_whose_number_it_is(
    town: Township, fill: Fill, head: str, number: str
) -> None:
    filled = fill(town, f"{head}/提出建议（件）|__|特长|__")
    assert filled.rpartition("/")[2] == f"提出建议（件）|{number}|特长|__"


@pytest.mark.slow
@pytest.mark.django_db
def test_each_card_of_a_file_is_its_own_whatever_the_papers_subject(town: Township) -> None:
    card = "姓名|{}|性别|{}/提出建议（件）|{}"
    form = "/".join(card.format(name, "__", "__") for name in ("周林", "吴梅"))
    expected = f"{card.format('周林', '男', 2)}/{card.format('吴梅', '女', 1)}"
    assert in_word(town, form, of_deputy(town, "郑兰")) == expected
    assert propose_subject(tabbed(form), town, YEAR) is None


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("form", "kind"),
    [
        ("登记表/姓名|周林|性别|__", SubjectKind.DEPUTY),
        ("登记表/联络站名称|柳湾村|负责人|__", SubjectKind.HOME),
        ("总结/工作扎实推进。/姓名|周林|性别|__", None),
    ],
)
def test_a_card_is_proposed_for_whom_it_names(
    town: Township, form: str, kind: SubjectKind | None
) -> None:
    subject = propose_subject(tabbed(form), town, YEAR)
    assert (subject and subject.kind) == kind


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize("fill", [in_word, in_excel])
@pytest.mark.parametrize(("seated", "vacant"), [(3, "2"), (2, "__")])
def test_seats_are_vacant_only_once_every_deputy_has_a_district(
    town: Township, fill: Fill, seated: int, vacant: str
) -> None:
    district = District.objects.create(township=town, number=1, seats=3)
    District.objects.create(township=town, number=2, seats=2)
    seats = Mandate.objects.filter(person__township=town)
    seats.filter(pk__in=[*seats.values_list("pk", flat=True)[:seated]]).update(district=district)
    form = "项目|数量/代表名额|{}/代表缺额|{}/代表差额|__"
    assert fill(town, form.format("__", "__")) == form.format(5, vacant)


@pytest.mark.slow
@pytest.mark.django_db
def test_a_quarters_form_is_filled_but_not_with_the_quarter_for_the_year(town: Township) -> None:
    scope = ReportScope(town, Period(date(2025, 7, 1), date(2025, 9, 30)))
    form = "2025年第三季度统计表/项目|本季度|本年/收到代表建议（件）|{}|__/代表总数|{}|__"
    assert text_of(template(scope, tabbed(form.format("__", "__")))) == tabbed(form.format(1, 3))


@pytest.mark.slow
@pytest.mark.django_db
def test_a_name_that_the_program_filled_in_gives_way_to_another_subject(town: Township) -> None:
    card = "登记表/姓名|{}|特长|__/提出建议（件）|{}"
    report = template(ReportScope(town, YEAR), tabbed(card.format("__", "__")))
    for name, number in (("周林", 2), ("吴梅", 1)):
        scope = of_deputy(town, name)
        rescope_report(report=report, version=report.version, scope=scope, by=OPERATOR)
        assert text_of(report) == tabbed(card.format(name, number))
