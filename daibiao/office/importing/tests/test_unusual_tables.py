"""Unusual tables are either read correctly or raise a question."""

import datetime as dt

from daibiao.office.importing.tests.small_tables import YEAR, field_values, read_table
from daibiao.office.parsing.lines import LineStanding


def test_pasted_sign_up_chain_is_read_as_attendance() -> None:
    call = "6月12日下午2:30在溪口村集中学习代表法，能来的请接龙"
    page, lines = read_table(
        ["#接龙"], [call], ["1. 陈立新"], ["2. 王秀芳（请假，去县里）"], ["3. 周大明"]
    )
    assert page.register == "G10"
    assert field_values(lines, "presence") == ["present", "leave", "present"]
    assert field_values(lines, "event__held_on") == [dt.date(YEAR, 6, 12)] * 3
    assert [line.cell("person") for line in lines] == ["A3", "A4", "A5"]


def test_a_sign_up_chain_asks_about_a_leave_among_other_words() -> None:
    replies = ("1. 陈立新 请假", "2. 王秀芳 没问题不请假", "3. 周大明不请假", "4. 赵华 请假取消")
    replies += ("5. 吴小燕（请假，去县里办事）", "6. 郑国栋 请假，去县里办事的话")
    _, lines = read_table(["#接龙"], ["6月12日集中学习"], *([reply] for reply in replies))
    asked = [any(problem.code == "unclear_reply" for problem in line.problems) for line in lines]
    assert asked == [False, True, True, True, False, True]


def test_side_by_side_income_and_expenses_are_one_funds_register() -> None:
    page, lines = read_table(
        ["代表活动经费公示", "", "", "", "", ""],
        ["收入", "", "", "支出", "", ""],
        ["日期", "项目", "金额", "日期", "项目", "金额"],
        ["2月20日", "镇人大拨款", 5000, "3月1日", "制度牌", 800],
        ["", "", "", "5月6日", "茶水", 150],
    )
    assert page.register == "G32"
    assert field_values(lines, "income") == [5000, None, None]
    assert field_values(lines, "expense") == [None, 800, 150]


def test_single_characters_and_questions_can_be_headings() -> None:
    money, lines = read_table(
        ["经费流水"],
        ["年", "月", "日", "摘要", "收", "支", "余"],
        [YEAR, 2, 14, "拨款", 800, "", 800],
    )
    assert (money.register, lines[0].values["income"]) == ("G32", 800)
    assert lines[0].values["entered_on"] == dt.date(YEAR, 2, 14)
    acts, lines = read_table(
        ["代表活动情况"],
        ["月份", "几号", "干了什么", "在哪儿", "来了几人"],
        ["3月", 5, "学雷锋义诊", "溪口村", 6],
        ["", 21, "看望孤寡老人", "东坑村", 4],
    )
    assert acts.register == "G15"
    assert field_values(lines, "event__held_on") == [dt.date(YEAR, 3, 5), dt.date(YEAR, 3, 21)]
    assert field_values(lines, "present") == [6, 4]


def test_names_in_a_count_column_are_counted_and_stored() -> None:
    _, lines = read_table(
        ["培训时间", "培训内容", "授课人", "参训代表"],
        ["3月12日", "代表法", "林主任", "陈立新 王秀芳 周大明"],
        ["5月20日", "茶树修剪", "老方", "周大明、何建军"],
    )
    assert field_values(lines, "deputies") == [3, 2]
    assert "何建军" in lines[1].values["event__remark"]


def test_sheet_named_after_a_deputy_is_attributed_to_them() -> None:
    heads = ["何时", "去了谁家", "哪个村", "聊了什么"]
    row = ["3.2", "李阿公", "溪口村", "路灯不亮"]
    page, lines = read_table(["民情日记"], heads, row, name="陈立新")
    assert (page.register, lines[0].values["deputy"].text) == ("G23", "陈立新")


def test_status_column_marks_cancelled_rows() -> None:
    _, lines = read_table(
        ["活动名称", "活动时间", "活动地点", "参加人数", "进展状态"],
        ["义诊", "3月5日", "溪口村", 12, "已完成"],
        ["送戏下乡", "6月1日", "西坞村", "", "已取消"],
    )
    assert [line.standing for line in lines] == [LineStanding.CONFIRMED, LineStanding.CANCELLED]


def test_a_day_on_which_an_answer_is_due_is_not_the_day_of_the_answer() -> None:
    page, lines = read_table(
        ["来电时间", "来电人", "诉求内容", "承办部门", "要求办结时间", "实际办结时间", "是否办结"],
        ["3月4日", "李先生", "路灯不亮", "镇城建办", "3月11日", "3月7日", "是"],
        ["7月2日", "王女士", "水管爆裂", "镇水务站", "7月9日", "", "否"],
    )
    assert page.register == "G13"
    assert field_values(lines, "resulted_on") == [dt.date(YEAR, 3, 7), None]
    assert field_values(lines, "result") == ["closed", "open"]


def test_monthly_totals_are_no_cases() -> None:
    page, _ = read_table(
        ["月份", "排查数", "化解数", "化解率"], ["1月", 5, 5, "100%"], ["2月", 3, 2, "66.7%"]
    )
    assert page.register is None
