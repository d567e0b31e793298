"""Values inferred from neighbouring cells, sums and titles."""

import pytest

from daibiao.core.places.models import Home, HomeLevel, Village
from daibiao.lib.sheets import Sheet
from daibiao.office.importing.layouts.tables import outcomes
from daibiao.office.importing.tests.samples import CONTEXT, page
from daibiao.office.importing.tests.small_tables import field_values, read_table
from daibiao.office.parsing.choice_matching import match_choice_codes, parse_yes_no
from daibiao.office.parsing.lines import LineStanding
from daibiao.office.parsing.lookups.homes import HomeLookup
from daibiao.office.parsing.lookups.villages import VillageLookup
from tests.support.single_sheets import sheet_pages


def test_a_running_balance_tells_which_column_is_which() -> None:
    read_page, _ = read_table(
        ["日子", "干什么", "进", "出", "剩"],
        ["1月5日", "县里拨", 20000, "", 23200],
        ["3月8日", "买学习资料", "", 680.5, 22519.5],
        ["5月16日", "视察租车", "", 1200, 21319.5],
        ["9月2日", "镇上补", 5000, "", 26319.5],
        name="经费流水",
    )
    assert read_page.headings["income"] == "进"
    assert read_page.headings["expense"] == "出"


def test_an_entry_and_its_reversal_are_both_void() -> None:
    _, lines = read_table(
        ["日期", "凭证号", "摘要", "支出"],
        ["3月1日", "记1", "松坪村代表之家打印机", 1499],
        ["3月2日", "记2", "槐崖村代表之家打印机", 1499],
        ["3月9日", "记3", "冲红记1号", -1499],
        name="活动经费",
    )
    assert [line.standing is LineStanding.VOID for line in lines] == [True, False, True]


def test_a_table_explains_its_own_signs() -> None:
    _, lines = read_table(
        ["姓名", "选区", "3月1日人代会", "6月1日学习"],
        ["李椿", "松坪村", "√", "○"],
        ["王春生", "松坪村", "×", "√"],
        ["陈立新", "松坪村", "√", "√"],
        ["说明：√出席 ○请假 ×未请假缺席"],
        name="出勤表",
    )
    presences = [line.values["presence"] for line in lines]
    assert presences == ["present", "leave", "absent", "present", "present", "present"]


def test_combined_supervision_list_is_split_by_register() -> None:
    rows = [
        ["监督方式", "议题", "实施日期", "审议意见"],
        ["听取专项工作报告", "生态环境", "2023-03-27", "1.管住垃圾 2.加强收集"],
        ["视察", "渔船安全", "2023-04-17", ""],
        ["听取专项工作报告", "饮水安全", "2023-05-22", "1.储足备用膜"],
        ["执法检查", "渔业条例", "2023-08-28", ""],
    ]
    pages = list(sheet_pages(Sheet("清单", rows), CONTEXT))
    assert {read_page.register: len(list(read_page.lines)) for read_page in pages} == {
        "G18": 2,
        "G17": 2,
    }


def test_cells_that_name_their_parts_are_several_columns() -> None:
    read_page, lines = read_table(
        ["小组", "活动范围", "组成人员"],
        ["第一小组", "松坪村", "组长：刘朝忠；副组长：何群英；组员：唐大明、蒋秀碧"],
        ["第二小组", "槐崖村", "组长：罗大伦；副组长：郑小莉；组员：雷昌明、郑家富"],
        name="代表小组",
    )
    assert read_page.register == "G06"
    assert [name.text for name in lines[0].values["members"]] == ["唐大明", "蒋秀碧"]


def test_result_is_inferred_from_the_reply_and_remark() -> None:
    _, lines = read_table(
        ["日期", "反映人", "反映内容", "答复", "备注"],
        ["3月1日", "李一", "撂荒地谁来种", "合作社流转了", ""],
        ["3月2日", "王二", "护栏被撞", "已报交通所", "4月已修复"],
        ["3月3日", "孙三", "没有热水", "热水器已报采购", ""],
        name="群众意见",
    )
    assert field_values(lines, "result") == ["closed", "closed", "referred"]


@pytest.mark.parametrize(
    ("choices", "text", "means"),
    [
        ("Outcome", "调解不成，告知起诉", ("failed",)),
        ("Route", "镇级", ("township",)),
        ("Route", "村里", ("village",)),
    ],
)
def test_the_first_words_decide_a_choice(choices: str, text: str, means: tuple[str, ...]) -> None:
    assert match_choice_codes(choices, text) == means


def test_negated_word_is_read_as_no() -> None:
    assert [parse_yes_no(word) for word in ("入选", "未入选", "未列候选")] == [True, False, False]
    assert outcomes.infer_outcome("Result", "燃气公司排期中") == "open"


def test_village_and_community_of_one_name_are_distinct() -> None:
    villages = VillageLookup([Village(name="沙坪村"), Village(name="沙坪社区")])
    assert [str(villages.find(name).village) for name in ("沙坪村委会", "沙坪社区")] == [
        "沙坪村",
        "沙坪社区",
    ]
    assert len(villages.find("沙坪").several) == 2
    homes = HomeLookup([Home(name="沙坪村联络站", level=HomeLevel.VILLAGE)])
    assert homes.named("沙坪社区联络站") is None


def test_homes_known_by_name_alone_are_never_taken_for_one_another() -> None:
    assert HomeLookup([Home(name="蟹塘村代表之家")]).find("莲塘村代表之家") is None


def test_a_withdrawn_event_without_attendees_was_not_held() -> None:
    rows = [[f"3月{n}日", "松坪村联络站", 5, 3, "已归档"] for n in range(1, 8)]
    _, lines = read_table(
        ["接待日期", "站点名称", "接待人次", "收集意见数", "状态"],
        *rows,
        ["3月9日", "松坪村联络站", 0, 0, "已作废处理"],
        ["3月10日", "松坪村联络站", 0, 0, "未启动"],
        name="接待记录",
    )
    assert [line.standing for line in lines][-2:] != [LineStanding.CONFIRMED] * 2
    assert lines[-1].standing is LineStanding.CANCELLED


def test_the_chinese_half_of_two_languages_is_read() -> None:
    read_page = page(
        [["日期\nچېسلا", "接待代表\nۋەكىل", "来访人数\nئادەم سانى"], ["3月1日", "李椿", 4]], "接待"
    )
    assert read_page.register == "G14"
