"""A value that one column leaves open is inferred from another."""

import datetime as dt

from daibiao.lib.surnames import may_be_names
from daibiao.office.importing.tests.small_tables import YEAR, field_values, read_table
from daibiao.office.parsing import remarks
from daibiao.office.parsing.lines import LineStanding

LEDGER = ["日期", "摘要", "借方", "贷方", "余额"]


def test_balance_identifies_the_income_column_and_omitted_entries() -> None:
    page, lines = read_table(
        ["代表工作经费明细账"],
        LEDGER,
        ["1月1日", "上年结余", "", "", 3200],
        ["1月15日", "县财政拨款", "", 30000, 33200],
        ["2月20日", "会议用餐", 4860, "", 28340],
        ["4月9日", "制度牌", 2300, "", 26040],
        ["5月6日", "茶水", "", "", 25890],
        ["6月30日", "打印资料", 640, "", 25250],
    )
    assert page.register == "G32"
    assert field_values(lines, "income")[1] == 30000
    assert field_values(lines, "expense")[2:4] == [4860, 2300]
    (asked,) = [problem for problem in lines[4].problems if problem.code == "missing_amount"]
    assert (asked.field, asked.suggestion) == ("expense", 150)


def test_repeated_heading_cells_form_one_parent_heading() -> None:
    page, lines = read_table(
        ["序号", "排查时间", "纠纷类型", "当事人", "当事人", "调解结果"],
        ["", "", "", "甲方", "乙方", ""],
        [1, "1月9日", "邻里", "王大柱", "王二柱", "书面协议"],
        [2, "2月18日", "土地", "刘喜", "张旺", "口头协议"],
        name="矛盾纠纷排查化解台账",
    )
    assert (page.register, field_values(lines, "outcome")) == ("G22", ["written", "oral"])


def test_a_yes_is_refined_by_the_agreement_column() -> None:
    _, lines = read_table(
        ["受理日期", "当事人", "纠纷类别", "涉及人数", "是否调解成功", "是否制作调解协议书"],
        ["1月14日", "赵甲、钱乙", "劳动", 2, "是", "是"],
        ["3月2日", "孙丙、李丁", "土地", 2, "是", "否"],
        ["4月18日", "周戊夫妇", "婚姻", 2, "否", "否"],
        name="矛盾纠纷台账",
    )
    suggestions = [
        next((p.suggestion for p in line.problems if p.field == "outcome"), None) for line in lines
    ]
    assert suggestions == ["written", "oral", None]
    assert field_values(lines, "outcome") == [None, None, "failed"]
    assert field_values(lines, "amount") == [None] * 3


def test_the_result_implies_a_missing_route() -> None:
    _, lines = read_table(
        ["收集日期", "反映人", "意见建议内容", "交办单位", "办理结果"],
        ["5月12日", "黄广义", "亲家借款不还", "—", "不属受理范围"],
        ["5月21日", "谭雪", "班车停了", "交通站", "已办结"],
        name="群众意见建议台账",
    )
    assert field_values(lines, "route") == ["petition", "township"]


def test_rows_of_villages_without_a_home_are_skipped() -> None:
    _, lines = read_table(
        ["村（社区）", "有没有", "名称", "哪月挂牌"],
        ["松坪村", "有", "松坪村代表之家", f"{YEAR}年5月"],
        ["槐崖村", "没有", "", ""],
        ["上滩村", "有", "上滩村代表之家", f"{YEAR}年6月"],
        name="代表之家摸排表",
    )
    assert [line.row for line in lines] == [2, 4]


def test_pending_plan_item_stays_and_a_cancelled_one_is_cancelled() -> None:
    _, lines = read_table(
        ["工作任务", "责任人", "计划时间", "完成时间", "说明"],
        ["评议派出所", "王一", "11月", "", "还没有评"],
        ["外出学习", "王一", "8月", "", "压减外出，取消"],
        name="工作要点任务分解表",
    )
    assert [line.standing for line in lines] == [LineStanding.CONFIRMED, LineStanding.CANCELLED]


def test_a_deadline_given_as_a_month_is_its_end() -> None:
    _, lines = read_table(
        ["查摆出的问题", "查摆日期", "整改时限", "整改进度"],
        ["学用脱节", "4月10日", f"{YEAR}年9月", "100%"],
        ["档案不全", "4月10日", f"{YEAR}年9月", "60%"],
        name="问题整改进展表",
    )
    assert field_values(lines, "due_on") == [dt.date(YEAR, 9, 30)] * 2
    assert field_values(lines, "state") == ["done", "open"]


def test_rare_surnames_are_accepted_only_among_other_names() -> None:
    assert may_be_names(["及天秀", "秘定生", "及庆", "齐学英"])
    assert not may_be_names(["及时到"])


def test_synonyms_of_death_are_recognised_in_remarks() -> None:
    assert all(
        remarks.parse_remark(f"5月{word}").facts["why"] == "died"
        for word in ("病逝", "过世", "去世")
    )
