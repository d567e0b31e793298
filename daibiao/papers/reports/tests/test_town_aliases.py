"""The other ways in which a report writes the names and categories of a town's records."""

import pytest

from daibiao.core.people.models import Group, Person
from daibiao.core.places.models import Home
from daibiao.figures.codes import AND
from daibiao.papers.reports.reader.town_names import aliases_of, load_place_names, value_aliases
from daibiao.papers.reports.tests.small_town import YEAR
from tests.support.builders import a_county, a_township


@pytest.mark.parametrize(
    ("kind", "values", "alias", "meant"),
    [
        ("wish", "希望改造房屋", "房屋改造", "希望改造房屋"),
        ("wish", "想学果树修剪", "果树修剪", "想学果树修剪"),
        ("wish", "扩大养殖", "养殖", None),
        ("wish", "希望改造房屋 打算改造房屋", "改造房屋", None),
        ("wish", "希望改造房屋 改造房屋", "改造房屋", "改造房屋"),
        ("cause", "缺劳力", "劳力不足", "缺劳力"),
        ("cause", "缺少资金", "缺资金", "缺少资金"),
        ("cause", "就医支出大", "就医支出", "就医支出大"),
        ("cause", "因病", "因病", "因病"),
        ("cause", "病", "病", None),
        ("source", "上级点明", "上级指出", "上级点明"),
        ("source", "县委党校", "党校", "县委党校"),
        ("nation", "汉族 回族 苗族", "回族代表", "回族"),
        ("nation", "汉族 回族 苗族", "少数民族", f"回族{AND}苗族"),
        ("nation", "汉族", "少数民族", None),
        ("schooling", "初中 大专 本科", "初中文化", "初中"),
        ("schooling", "初中 大专 本科", "大专及以上", f"大专{AND}本科"),
        ("schooling", "初中 本科", "大专以上", "本科"),
        ("schooling", "初中", "大专以上", None),
    ],
)
def test_what_an_alias_of_a_category_means(
    kind: str, values: str, alias: str, meant: str | None
) -> None:
    named = dict(value_aliases(kind, values.split())).get(alias)
    assert (named and (named.kind, named.value)) == (meant and (kind, meant))


@pytest.mark.parametrize(
    ("kind", "name", "alias", "is_alias"),
    [
        ("matter", "河堤加固", "河堤加固工程", True),
        ("matter", "河堤加固工程", "河堤加固工程工程", False),
        ("matter", "小流域治理工程", "小流域治理", True),
        ("matter", "饮水安全工程", "饮水安全", False),
        ("matter", "代表活动误餐", "活动误餐", True),
        ("matter", "《农产品质量安全法》贯彻实施", "农产品质量安全法", True),
        ("matter", "修水渠", "修水渠", False),
        ("matter", "上级拨付经费", "上级拨付经费", False),
        ("campaign", "开展“代表进万家”活动", "“代表进万家”活动", True),
        ("campaign", "代表活动周", "代表活动周", True),
        ("campaign", "", "", False),
    ],
)
def test_the_aliases_of_a_name(kind: str, name: str, alias: str, *, is_alias: bool) -> None:
    assert (alias in aliases_of(kind, name)) is is_alias


@pytest.mark.django_db
def test_how_a_text_calls_homes_groups_and_people() -> None:
    town = a_township(county=a_county())
    for name in ("下滩村人大代表之家", "镇机关代表之家"):
        Home.objects.create(township=town, name=name)
    for name in ("桐峪片区代表小组", "果品代表小组"):
        Group.objects.create(township=town, name=name)
    for name in ("田凤莲", "田凤莲", "高峰"):
        Person.objects.create(township=town, name=name)
    wanted = {
        "柳湾村": ["柳湾村"],
        "下滩村": ["下滩村人大代表之家"],
        "下滩代表之家": ["下滩村人大代表之家"],
        "下滩村的代表之家": ["下滩村人大代表之家"],
        "镇政府代表之家": ["镇机关代表之家"],
        "桐峪片区": ["桐峪片区代表小组"],
        "桐峪小组": ["桐峪片区代表小组"],
        "桐峪片区小组": ["桐峪片区代表小组"],
        "果品小组": ["果品代表小组"],
        "果品": [],
        "田凤莲": ["田凤莲"] * 2,
        "高峰代表": ["高峰"],
        "镇人大代表高峰": ["高峰"],
        "高峰": [],  # a common word
    }
    names = load_place_names(town, YEAR)
    assert {alias: [one.value for one in names.get(alias, ())] for alias in wanted} == wanted
    assert [*load_place_names(town.county, YEAR)] == ["青山镇"]
