"""Marks, titles and dates around a sentence change neither its numbers nor its words."""

import pytest

from daibiao.papers.reports.tests.renewal_helpers import renew
from daibiao.papers.reports.uploads.renewing.last_years import KIND, MARK

TITLE = "青山镇2024年人大工作总结\n"
WAS, NOW = "现有镇人大代表63名，收到代表建议22件。", "现有镇人大代表65名，收到代表建议20件。"
MARKED = NOW.replace("。", f"{MARK}。")  # after a year that was moved
MARKS = "（二） (三) 十二、 四． 2. 2.1 ② ⑵ ㈡ 其二， 二是 —— ● ◆ ★ • Ⅱ. 综上， 开年以来，"


@pytest.mark.parametrize("mark", MARKS.split())
def test_list_markers_are_ignored(mark: str) -> None:
    assert renew(TITLE + mark + WAS).text.endswith(NOW)


@pytest.mark.parametrize(
    ("was", "now"),
    [
        ("2024年柳泉镇人大工作总结\n", "2025年青山镇人大工作总结\n"),
        ("人大工作总结\n（2024年度）\n", "人大工作总结\n（2025年度）\n"),
        ("履职为民\n——柳泉镇2024年“代表之家”纪实\n", "履职为民\n——青山镇2025年“代表之家”纪实\n"),
        ("人大工作总结\n2024年，", "人大工作总结\n2025年，"),
        (TITLE + "一、回眸2024\n", "青山镇2025年人大工作总结\n一、回眸2025\n"),
        (TITLE + "截至2024年12月31日，", "青山镇2025年人大工作总结\n截至2025年12月31日，"),
    ],
)
def test_the_year_and_the_town_move_with_the_numbers(was: str, now: str) -> None:
    assert renew(was + WAS).text == now + (MARKED if now.endswith("，") else NOW)


def test_plan_or_distant_year_does_not_set_the_report_year() -> None:
    assert "2025年，我们将" in renew(f"人大工作总结\n{WAS}2025年，我们将再接再厉。").text
    report = renew(f"人大工作总结\n2021年，建起代表之家。\n2024年，{WAS}")
    assert report.text.startswith("人大工作总结\n2021年，")
    assert report.text.endswith(f"2025年，{MARKED}")


def test_outlook_heading_implies_the_report_year() -> None:
    report = renew(f"人大主席团工作报告\n{WAS}\n二、2025年的主要任务\n抓好学习。")
    assert f"{NOW}\n二、2026年的主要任务" in report.text


@pytest.mark.parametrize("other", ["望江门街道", "芒岗傣族乡", "乌兰淖尔镇"])
def test_a_neighbour_of_any_kind_becomes_our_town(other: str) -> None:
    assert renew(f"{other}人大2024年工作总结\n{WAS}").text.startswith("青山镇人大2025年")


def test_a_neighbour_that_is_called_for_short_is_marked() -> None:
    text = renew("柳泉镇2024年人大工作总结\n各位代表，为建设美丽柳泉而奋斗！").text
    assert text.endswith("美丽柳泉而奋斗【去年的事，请核】！")


def test_a_title_without_a_year_is_asked_about_though_the_text_tells_it() -> None:
    report = renew(f"人大工作总结\n2024年，{WAS}")
    assert [finding.quote for finding in report.findings] == ["人大工作总结", f"2024年，{WAS}"]


def test_a_title_may_name_the_coming_year_too() -> None:
    assert not renew(f"青山镇人大2024年工作总结和2025年工作思路\n{WAS}").findings


def test_last_years_number_and_day_of_a_paper_are_asked_for() -> None:
    report = renew(f"青人〔2024〕12号\n关于报送2024年工作总结的报告\n{WAS}\n2024.12.18\n")
    assert [place.text for place in report.open] == ["〔2024〕12号", "2024.12.18"]


@pytest.mark.parametrize(
    "title",
    [
        "柳泉镇人大2024年工作情况及明年工作安排",
        "柳泉镇人大2024年度工作小结和来年打算",
        "徐州市铜山区柳泉镇2024年人大工作总结",
        "柳泉镇十八届人大主席团2024年工作报告",
        "2024柳泉镇人大工作总结",
        "柳泉镇人大工作总结（2024）",
    ],
)
def test_titles_of_any_form_are_renewed(title: str) -> None:
    report = renew(f"{title}\n2024年，{WAS}")
    renewed = title.replace("2024", "2025").replace("柳泉", "青山")
    assert report.text == f"{renewed}\n2025年，{MARKED}"
    assert [finding.kind for finding in report.findings] == [KIND]


@pytest.mark.parametrize("plans", ["展望2025", "改进措施", "后续安排", "接下来的工作", "工作建议"])
def test_numbers_under_any_plan_heading_stay_open(plans: str) -> None:
    report = renew(f"{TITLE}一、主要工作\n{WAS}\n二、{plans}\n召开主席团会议4次。")
    assert [place.text for place in report.open] == ["4次"]


def test_back_reference_follows_its_number() -> None:
    report = renew(f"{TITLE}收到代表建议22件，上述22件建议都很好。新增车位41个，这41个很管用。")
    assert "上述20件建议" in report.text
    assert [place.text for place in report.open] == ["41个", "41个"]


def test_both_years_of_a_season_move_and_those_of_a_longer_span_are_asked() -> None:
    report = renew(f"{TITLE}抓好2024—2025年度冬修。落实2022—2024年规划。")
    assert f"2025—2026年度冬修{MARK}。落实2022—2024年规划" in report.text
    assert [finding.quote for finding in report.findings if finding.kind != KIND] == ["2022—2024"]


@pytest.mark.parametrize(
    "passage", ["与去年持平", "为历年最多", "较上年有所下降", "无一件逾期", "连续第五年公开"]
)
def test_comment_on_last_years_number_is_marked(passage: str) -> None:
    text = renew(f"{TITLE}收到代表建议22件，{passage}。").text
    assert text.endswith(f"收到代表建议20件，{passage}【去年的事，请核】。")


@pytest.mark.parametrize(
    "passage",
    [
        "民生实事分别是：道路硬化、路灯安装、饮水改造",
        "评议对象为卫生院和派出所",
        "修订完善了主席团议事规则",
        "全县人大工作现场会在我镇召开",
        "代表双向述职已连续开展三年",
    ],
)
def test_one_off_events_are_marked(passage: str) -> None:
    assert renew(f"{TITLE}{passage}。").text.endswith(f"{passage}【去年的事，请核】。")


@pytest.mark.parametrize(
    "above",
    [
        TITLE + "一、十八届人大二次会议建议办理情况",
        TITLE + "（一）闭会期间建议",
        TITLE + "（一）重点建议督办",
        TITLE + "三、县人大代表小组工作",
        TITLE + "二、2025年重点工作\n一、建议办理",
        "青山镇人大五年工作总结（2020—2024年）",
        "2024年镇人大代表述职报告\n李明",
    ],
)
def test_total_is_not_filled_under_a_narrower_heading(above: str) -> None:
    assert "收到代表建议22件【待核】" in renew(f"{above}\n收到代表建议22件。").text


def test_the_month_below_the_title_narrows_nothing() -> None:
    assert renew(f"{TITLE}（2024年12月）\n一、概况\n{WAS}").text.endswith(NOW)


@pytest.mark.parametrize("passage", ["从2024年开始，实行票决制。", "按照2024年修订的章程办事。"])
def test_start_year_is_not_shifted(passage: str) -> None:
    assert passage.removesuffix("。") in renew(TITLE + passage).text


@pytest.mark.parametrize(
    "line", ["1.关于硬化村道的建议（已办结）", "2\t卫生院改造\t在建", "述职代表名单\n张明 李红"]
)
def test_last_years_lists_are_marked(line: str) -> None:
    assert "【去年的事，请核】" in renew(f"{TITLE}附件\n{line}\n").text


def test_a_number_behind_its_label_is_read_like_a_cell() -> None:
    report = renew(f"{TITLE}主席团会议次数：4\n代表人数：55\n电话：5550")
    assert report.text.endswith("主席团会议次数：6\n代表人数：55【待核】\n电话：5550")


def test_all_done_count_is_flagged_when_more_were_received() -> None:
    assert "32件【待核】" in renew(f"{TITLE}32件代表建议已全部办结。").text


def test_the_day_of_the_signature_is_asked_for() -> None:
    report = renew(f"{TITLE}{WAS}\n青山镇人大主席团\n二〇二四年十二月二十日")
    assert report.text.endswith("\n二〇二五年十二月二十日【待核】")
    assert [place.why for place in report.open] == ["请写明是哪一天"]
