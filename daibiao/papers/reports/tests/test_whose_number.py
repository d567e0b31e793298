"""Whose a number or a cell is: the subject's of the paper, another's, or the town's."""

from __future__ import annotations

import pytest

from daibiao.core.places.models import Township
from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.papers.reports.figure_matching.naming import TownSetting, name_figures
from daibiao.papers.reports.figure_matching.tables.form_cells import (
    cells_without_count,
    form_cells,
    is_note_of_form,
)
from daibiao.papers.reports.filling.renewal import renew_for
from daibiao.papers.reports.tests.small_town import of_deputy, recorded_town, tabbed, town
from daibiao.text.prose.claims.frame import MYSELF, Frame

__all__ = ["recorded_town", "town"]

DEPUTY, GROUP, HOME = SubjectKind.DEPUTY, SubjectKind.GROUP, SubjectKind.HOME
FRAMES = {
    DEPUTY: Frame(owner=MYSELF),
    GROUP: Frame(owner="第一代表小组", noun="小组"),
    HOME: Frame(owner="柳湾村代表之家", noun="代表之家"),
}
WHOSE = "没有说清是谁的数，请选定"


@pytest.mark.parametrize(
    ("kind", "words", "code", "why"),
    [
        (DEPUTY, "我提出建议XX件。", "suggestions.received@of=deputy.3", ""),
        (DEPUTY, "全镇共收到代表建议XX件。", "suggestions.received", ""),
        (DEPUTY, "我参加代表活动XX次。", "activities.own@of=deputy.3", ""),
        (DEPUTY, "我参加主席团会议XX次。", "presidium.meetings@of=deputy.3", ""),
        (DEPUTY, "召开主席团会议XX次。", "", WHOSE),
        (DEPUTY, "票决民生实事XX件。", "", "这个数台账里只有全镇的，分不出本人的"),
        (GROUP, "开展代表小组活动XX次。", "activities.held@of=group.3", ""),
        (GROUP, "召开主席团会议XX次。", "", "这个数台账里只有全镇的，分不出本代表小组的"),
        (HOME, "接待群众XX人次。", "reception.visitors@of=home.3", ""),
        (HOME, "举办培训XX场次。", "training.sessions@of=home.3", ""),
        (HOME, "收到代表建议XX件。", "", "这个数台账里只有全镇的，分不出本代表之家的"),
    ],
)
def test_a_paper_on_a_subject(kind: SubjectKind, words: str, code: str, why: str) -> None:
    (binding,) = name_figures(
        f"总结\n{words}", TownSetting(subject=Subject(kind, 3), frame=FRAMES[kind])
    )
    assert (binding.code, binding.why) == (code, why)
    assert all(one.endswith(f"@of={kind}.3") for one in binding.alternatives if why)


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("周林代表提出建议XX件。", "suggestions.received@of=deputy.{own}"),
        ("吴梅代表提出建议XX件。", "suggestions.received@lead=吴梅"),
        ("上堡村收集群众意见XX条。", "opinions.received@village=上堡村@of=deputy.{own}"),
    ],
)
def test_a_number_stays_that_of_another_who_is_named(town: Township, words: str, code: str) -> None:
    scope, text = of_deputy(town, "周林"), f"述职报告\n{words}"
    (binding,) = renew_for(scope, 2025, text)[0].bindings
    assert binding.code == code.format(own=scope.subject.offset)


@pytest.mark.parametrize(
    ("table", "names"),
    [
        ("村|建议|接待/||次|人/甲|__|__|__", ["甲 · 建议", "甲 · 接待 · 次", "甲 · 接待 · 人"]),
        ("村|次数/甲|__/姓名|性别/乙|__", ["甲 · 次数", "乙 · 性别"]),
        ("村|情况/甲|__/乙|良好/丙|__", ["甲 · 情况", "丙 · 情况"]),
    ],
)
def test_merged_and_later_headings(table: str, names: list[str]) -> None:
    assert [one.name for section in form_cells(tabbed(table)) for one in section] == names


@pytest.mark.parametrize(
    "text",
    [
        "代表资格审查报告\n全镇共有人大代表XX名。",
        "总结\n有县人大代表XX名。全镇共有人大代表XX名。\n代表们认真履职。",
        "总结\n有县人大代表XX名，镇人大代表XX名，其中党员XX名。",
    ],
)
def test_a_doubt_about_the_level_names_the_counts_that_would_settle_it(text: str) -> None:
    binding = name_figures(text)[-1]
    assert binding.doubt
    assert binding.same_rows == ("deputies.persons", "deputies.township")


@pytest.mark.parametrize(
    ("table", "cells"),
    [
        ("表/填报单位（盖章）：|__|人数|__", [(1, 1, "town"), (1, 3, "")]),
        ("乡镇|人数/__|__/合计|__", [(1, 0, "town"), (1, 1, ""), (2, 1, "total")]),
        ("单位|人数/甲|__/__|__", [(1, 1, ""), (2, 0, "spare"), (2, 1, "spare")]),
        ("序号|姓名|次数/1|__|__", [(1, 1, ""), (1, 2, "")]),
        ("代表总数|代表小组/__|__/__|__", [(1, 0, ""), (1, 1, ""), (2, 0, ""), (2, 1, "")]),
    ],
)
def test_the_place_and_the_role_of_each_blank(
    table: str, cells: list[tuple[int, int, str]]
) -> None:
    blanks = (one for section in form_cells(tabbed(table)) for one in section if one.is_blank)
    assert [
        (
            one.line,
            one.column,
            "town" * one.asks_for_town + "total" * one.is_total + "spare" * one.is_spare,
        )
        for one in blanks
    ] == cells


@pytest.mark.parametrize(
    ("table", "without_subject", "with_subject"),
    [
        ("乡镇|人数/__|__", False, False),
        ("姓名|次数/__|__", True, False),
        ("姓名|次数/周林|__", False, False),
        ("姓名|次数/周林|1/__|__", True, True),
        ("标题|次数/__|__", True, True),
    ],
)
def test_a_row_without_a_name_counts_nobody(
    table: str, *, without_subject: bool, with_subject: bool
) -> None:
    last = form_cells(tabbed(table))[-1][-1]
    assert last.counts_nobody(has_subject=False) == without_subject
    assert last.counts_nobody(has_subject=True) == with_subject


def test_no_count_goes_into_a_name_a_date_or_a_spare_row() -> None:
    text = tabbed("村名|时间|次数/甲|__|XX/__|__|__")
    assert cells_without_count(text) == {at for at in range(len(text)) if text[at : at + 2] == "__"}


@pytest.mark.parametrize(
    ("text", "is_note"),
    [
        ("情况统计表（2025年）/村|次数/甲|1/此表一式2份", True),
        ("附件/履职登记卡/姓名|甲/一式2份", True),
        ("工作总结/村|次数/甲|1/召开会议2次", False),
        ("统计表/情况如下。/村|次数/甲|1/召开会议2次", False),
        ("统计表/一式2份/村|次数", False),
        ("统计表/村|次数/甲|2份", False),
        ("统计表/一式2份", False),
    ],
)
def test_what_stands_below_a_form_is_its_note(text: str, *, is_note: bool) -> None:
    assert is_note_of_form(tabbed(text), text.rindex("2")) is is_note
