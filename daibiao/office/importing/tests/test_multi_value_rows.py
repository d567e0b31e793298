"""Rows that hold several states, people, opinions or visits."""

import datetime as dt
from pathlib import Path

import pytest

from daibiao.core.people.models.mandates import Mandate
from daibiao.core.places.models import Township
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.lib.sheets import Sheet
from daibiao.office.exports.sheet import export
from daibiao.office.importing.tests.samples import CONTEXT
from daibiao.office.importing.tests.small_tables import field_values, read_table
from daibiao.office.parsing.lines import LineStanding
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.homes.models.boards import WallBoard
from daibiao.records.households.models.pairings import Pairing
from daibiao.records.households.models.visits import Visit
from daibiao.records.matters.models import Suggestion
from tests.support import desk
from tests.support.single_sheets import sheet_pages

YEAR = CONTEXT.year


def test_a_second_state_column_fills_gaps_in_the_first() -> None:
    page, lines = read_table(
        ["上报时间", "纠纷类型", "涉及金额", "处置状态", "化解方式", "化解时间"],
        ["3月1日", "邻里纠纷", 0, "已化解", "书面协议", "3月9日"],
        ["3月2日", "邻里纠纷", 0, "已化解", "口头协议", "3月8日"],
        ["3月5日", "物业纠纷", 0, "已移交", "", ""],
        ["3月6日", "物业纠纷", 0, "化解不成功", "", ""],
        ["3月7日", "劳动争议", 0, "化解中", "", ""],
        name="矛盾纠纷",
    )
    assert page.register == "G22"
    assert field_values(lines, "outcome") == ["written", "oral", "transferred", "failed", "open"]
    assert {line.standing for line in lines} == {LineStanding.CONFIRMED}


def test_household_list_also_gives_visits() -> None:
    rows = [
        ["村", "户主", "人口", "包联代表", "一季度", "二季度"],
        ["松坪村", "吴水清", 4, "吴厚德", "2.8", "6.14"],
        ["松坪村", "杨福全", 5, "吴厚德", "2.3电话", "4.9"],
        ["槐崖村", "马玉清", 4, "张金生", "1.28", ""],
        ["槐崖村", "王云生", 3, "张金生", "3.18", "5.23电话"],
    ]
    households, visits = sheet_pages(Sheet("包联", [list(row) for row in rows]), CONTEXT)
    lines = list(visits.lines)
    assert (households.register, visits.register, len(lines)) == ("G24", "G23", 7)
    assert field_values(lines, "form").count("phone") == 2
    assert lines[0].values["visited_on"] == dt.date(YEAR, 2, 8)
    assert (lines[2].row, lines[2].cell("visited_on")) == (3, "E3")


def test_an_inspection_and_its_opinions_one_by_one_are_one_inspection() -> None:
    rows = [
        ["活动", "主题", "日期", "参加代表", "代表意见", "承办单位", "办理结果"],
        ["集中视察", "冬季水利", "2月18日", 19, "三级沉淀池布局不合理", "水务站", "已整改"],
        ["", "", "", "", "弃土堆在田边", "水务站", "整改中"],
        ["", "", "", "", "涵管接头漏水", "水务站", "已答复"],
        ["专题调研", "尾水处理", "4月10日", 11, "补助标准偏低", "农业局", "已答复"],
        ["", "", "", "", "监测数据要公开", "农业局", "整改中"],
        ["集中视察", "公路桥梁", "5月22日", 23, "限重牌褪色", "建设局", "已整改"],
        ["专题调研", "资产出租", "6月12日", 12, "合同到期前公示", "经管站", "已整改"],
        ["", "", "", "", "历史欠租逐户清理", "经管站", "整改中"],
    ]
    page, lines = read_table(*rows, name="视察意见交办单")
    assert page.register == "G17"
    assert field_values(lines, "kind") == ["tour", "study", "tour", "study"]
    assert field_values(lines, "opinions") == [3, 2, 1, 2]


def test_members_below_one_another_belong_to_the_label_beside_the_first() -> None:
    page, lines = read_table(
        ["代表小组名单"],
        ["小组", "松坪组", "槐崖组", "上滩组"],
        ["组长", "陆红梅", "邱宝山", "王德发"],
        ["组员", "吴玉珍", "孙秀英", "肖福全"],
        ["", "邵向阳", "覃秀英", ""],
        ["", "熊道明", "", ""],
    )
    assert page.register == "G06"
    assert [len(line.values["members"]) for line in lines] == [3, 2, 1]


def test_section_rows_fill_a_field() -> None:
    _, lines = read_table(
        ["民生实事项目"],
        ["序号", "项目", "投资", "得票", "进展"],
        ["一、票决通过（1项）"],
        [1, "公路加宽", "96万元", 44, "8月28日完工"],
        ["二、候选项目，没有通过（1项）"],
        [2, "茶叶交易棚", "52万元", 21, ""],
        ["三、征集到但没有列为候选（1项）"],
        [3, "村口屏幕", "", "", ""],
    )
    assert field_values(lines, "chosen") == [True, False, None]
    assert field_values(lines, "candidate") == [True, True, False]


def test_monthly_totals_are_not_records() -> None:
    page, _ = read_table(
        ["各联络站接待情况"],
        ["联络站", "1月", "2月", "3月", "4月"],
        ["松坪村联络站", 1, 6, 1, 2],
        ["槐崖村联络站", 2, 5, 1, 3],
    )
    assert page.register is None
    assert "合计数" in page.why


@pytest.mark.django_db
def test_boards_hang_in_homes_of_which_only_the_name_is_known(tmp_path: Path) -> None:
    here = Township.objects.create(code="new", name="青山镇")
    headings = ("代表之家", "牌子", "挂上日期", "换下日期")
    row = ("下河村代表之家", "接待选民制度", "2025年3月4日", "")
    desk.imported(here, desk.write_workbook(tmp_path / "b.xlsx", "制度牌", headings, row))
    assert WallBoard.objects.get().home.name == "下河村代表之家"


@pytest.mark.django_db
def test_county_seat_in_a_remark_creates_a_second_mandate(tmp_path: Path) -> None:
    here = Township.objects.create(code="new", name="青山镇")
    title = f"{here.name}第十九届人民代表大会代表名单"
    headings = ("姓名", "性别", "出生年月", "政治面貌", "备注")
    rows = (
        ("邵成武", "男", "1963.5", "中共党员", "兼县人大代表"),
        ("林向阳", "男", "1965.9", "群众", ""),
    )
    desk.imported(here, desk.write_workbook(tmp_path / "r.xlsx", title, headings, *rows))
    seats = Mandate.objects.order_by("person__name", "level").values_list("person__name", "level")
    assert [*seats] == [("林向阳", "township"), ("邵成武", "county"), ("邵成武", "township")]


@pytest.mark.django_db
def test_names_after_the_first_deputy_are_cosigners(tmp_path: Path) -> None:
    here = desk.office()
    headings = ("编号", "建议标题", "建议人", "收到日期", "建议内容")
    row = ("1", "关于装路灯的建议", "王春生、李二梅", "2025.3.4", "村口没有路灯")
    desk.imported(here, desk.write_workbook(tmp_path / "s.xlsx", "代表建议办理台账", headings, row))
    (suggestion,) = Suggestion.objects.all()
    assert (str(suggestion.lead), *map(str, suggestion.cosponsors.all())) == ("王春生", "李二梅")


@pytest.mark.slow
@pytest.mark.django_db
def test_joint_household_visit_counts_for_every_deputy(tmp_path: Path) -> None:
    here = desk.office()
    headings = ("走访时间", "走访代表", "走访户主", "村组")
    rows = (
        ("2025.3.4", "王春生、李二梅、赵铁柱", "孙一", "东坡村"),
        ("2025.3.5", "李二梅", "孙二", "上河村"),
    )
    workbook_path = desk.write_workbook(tmp_path / "v.xlsx", "联系选民登记簿", headings, *rows)
    desk.imported(here, workbook_path)
    desk.imported(here, workbook_path)
    went = Visit.objects.order_by("visited_on")
    assert [[str(row.deputy), *map(str, row.companions.all())] for row in went] == [
        ["王春生", "李二梅", "赵铁柱"],
        ["李二梅"],
    ]


@pytest.mark.slow
@pytest.mark.django_db
def test_two_deputies_of_a_household_are_both_in_charge(tmp_path: Path) -> None:
    here = desk.office()
    headings = ("户主姓名", "所在村", "人口数", "联系代表", "联系时间")
    row = ("孙一", "东坡村", "4", "王春生、李二梅", "2022.3.1")
    workbook_path = desk.write_workbook(tmp_path / "h.xlsx", "联系户登记", headings, row)
    desk.imported(here, workbook_path)
    desk.imported(here, workbook_path)
    pairings = Pairing.objects.values_list("deputy__name", "beside", "since", "until")
    since = dt.date(2022, 3, 1)
    assert [*pairings] == [("王春生", False, since, None), ("李二梅", True, since, None)]
    export(BY_SLUG["households"], here, 2025, tmp_path / "out.xlsx")
    Township.objects.update(name="从前的镇")
    there = Township.objects.create(code="new", name=here.name)
    desk.imported(there, tmp_path / "out.xlsx", accept=True)
    assert [*pairings.filter(household__township=there)] == [
        *pairings.filter(household__township=here)
    ]
    counted = count(Township.objects.filter(pk=here.pk), Period.year(2025))
    assert counted["households.deputies"].value == 2
    assert counted["households.linked"].value == 1
