"""Numbers that match a figure, but whose sentence gives them another scope."""

from __future__ import annotations

import re
from collections import Counter
from pathlib import Path

import pytest

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.papers.reports.figure_matching.scope import stage
from daibiao.papers.reports.figure_matching.scope.cases import CASES, DEPENDENT_CASES
from daibiao.papers.reports.figure_matching.scope.position import Case
from daibiao.text.prose.lexicon.vocabulary import Named
from daibiao.text.prose.quantities.slots import find_slots

NAMES = {
    "镇供电所": (Named("unit", "镇供电所"),),
    "柳湾村代表之家": (Named("home", "柳湾村代表之家"),),
}
# These compare values or look for a neighbour's digits, so a blank escapes them.
NEED_DIGITS = {
    "one of two sessions",
    "homes or villages",
    "counted apart",
    "rest of last year's",
    "of the remainder",
    "reports by level",
    "mediated or settled",
    "decision on one matter",
    "average",
    "step of a part",
    "step of one kind",
    "unclear step",
}


def rows_of(name: str) -> list[list[str]]:
    lines = (Path(__file__).parent / name).read_text("utf-8").splitlines()
    return [line.replace("\\n", "\n").split(" | ") for line in lines[1:]]


def figures_in(text: str) -> list[str]:
    return [binding.figure or "?" for binding in bind(text, find_slots(text), NAMES)]


@pytest.mark.parametrize("case", [*DEPENDENT_CASES, *CASES], ids=lambda case: case.name)
def test_each_case_decides_an_example_that_no_other_does(
    case: Case, monkeypatch: pytest.MonkeyPatch
) -> None:
    examples = {row[1]: row[2:] for row in rows_of("scope_cases.txt") if row[0] == case.name}
    assert examples
    assert {sentence: figures_in(sentence) for sentence in examples} == examples
    for name, table in (("CASES", CASES), ("DEPENDENT_CASES", DEPENDENT_CASES)):
        monkeypatch.setattr(stage, name, tuple(other for other in table if other is not case))
    assert all(figures_in(sentence) != wanted for sentence, wanted in examples.items())


@pytest.mark.slow
def test_an_example_written_with_blanks_gets_no_other_figure() -> None:
    for name, sentence, *wanted in rows_of("scope_cases.txt"):
        if name not in NEED_DIGITS:
            figures = figures_in(re.sub(r"\d+(?:\.\d+)?(?![\d月])", "XX", sentence))
            assert Counter(figure for figure in figures if figure != "?") <= Counter(wanted), name


def test_a_changed_figure_still_meets_the_later_cases() -> None:
    assert figures_in("闭会期间，代表提交建议8件（不含议案）。") == ["?"]


def test_a_borrowed_kind_gives_a_number_no_subject_of_its_own() -> None:
    text = "如今这样的“小屋”全镇已有XX个，一年里开门接待XX次，迎来选民XX人次，记下意见XX条。"
    assert figures_in(text)[-1] == "?"


def test_a_sum_with_those_between_sessions_is_not_theirs_alone() -> None:
    text = "代表在今年人代会上共提出建议31件，加上闭会期间的5件，全年为36件。"
    assert figures_in(text)[-1] != "suggestions.intersession"


@pytest.mark.parametrize(
    ("sentence", "figures"),
    [
        ("人代会期间，代表们畅所欲言，提出建议10件。", ["suggestions.in_session"]),
        ("全镇19个村中，已有9个建起了代表之家。", ["villages.total", "homes.villages_covered"]),
        ("今年有9个村建起了代表之家。", ["homes.villages_covered"]),
        ("镇党委书记带头到代表之家接待选民，全年接待12人次。", [None]),
        ("全年接待选民312人次。", ["reception.visitors"]),
        ("补选副镇长1名。", [None]),
        ("全镇设中心联络站1个、村（社区）联络站14个。", [None, None]),
        ("9个社区共建有代表家站7个。", [None, "homes.built"]),
        ("上下半年各组织视察1次。", [None]),
        ("向选民解答有关医保、养老等问题60项。", [None]),
        ("收集群众有关医保、养老等意见60条。", ["opinions.received"]),
        ("全年组织视察、调研各2次。", [None]),
        ("全年视察、调研均为2次。", [None]),
        ("收到代表建议5件，正在解决、列入计划各1件。", ["suggestions.received", None]),
        ("全年开展各类视察、调研7次。", ["inspections.tours+inspections.studies"]),
        ("对民生实事，年中、年末各视察一次。", [None]),
        ("10月至11月，对卫生院开展工作评议，发放问卷240份，收回226份。", [None, None]),
        ("人代会上，代表们审议了6个报告，提出建议27件。", [None, "suggestions.in_session"]),
        ("29名代表轮流坐班接待，听取意见117条。", ["reception.deputies", None]),
        ("镇人大代表来自各行各业，党员代表41名。", [None]),
        ("镇人大代表中，党员代表41名。", ["deputies.township_party_members"]),
    ],
)
def test_sentence_scope_selects_the_figure(sentence: str, figures: list[str | None]) -> None:
    text = f"工作汇报\n\n{sentence}\n"
    assert [binding.figure for binding in bind(text, find_slots(text))] == figures


@pytest.mark.parametrize(
    ("before", "counted", "plain"),
    [
        ("今年提升了莲陂村代表之家。该家新上墙展板8块。", "共开展活动13次。", "activities.held"),
        ("在受评的单位中，该所排名靠后。", "发出测评票52张。", "appraisals.issued"),
        ("（二）自然资源所评议结果\n", "发出测评票52张。", "appraisals.issued"),
        ("在主席团指导下，本家坚持每月一学。", "全年举办培训6场次。", "training.sessions"),
        ("第一组负责3项，", "票决项目已完成3项。", "livelihood.completed"),
        ("（二）第一监督小组跟踪情况\n", "票决项目已完成3项。", "livelihood.completed"),
        ("（二）市代表回乡履职\n", "全年接待选民35人次。", "reception.visitors"),
        ("明年打算\n比今年实际述职的14名要多；", "听取专项工作报告5项。", "special_reports.heard"),
        ("镇政府年初", "确定重点任务42项，已完成39项。", "plan.done"),
        ("视察和调研结合起来做，这两项", "活动共9次。", "activities.held"),
    ],
)
def test_earlier_subject_keeps_later_numbers_open(before: str, counted: str, plain: str) -> None:
    assert last_figure(counted) == plain
    assert last_figure(before + counted) is None


@pytest.mark.parametrize(
    ("sentence", "figure"),
    [
        ("代表联系群众96户。全镇建档的脱贫户共141户。", None),
        ("全镇代表联系群众96户，其中脱贫户22户。", "households.lifted"),
        ("（二）站所评议结果\n发出测评票52张。", "appraisals.issued"),
        ("该家坚持每月一学。全镇举办培训16场次。", "training.sessions"),
    ],
)
def test_town_scope_is_distinguished_from_lookalikes(sentence: str, figure: str | None) -> None:
    assert last_figure(sentence) == figure


def last_figure(words: str) -> str | None:
    text = f"工作汇报\n\n{words}\n"
    return bind(text, find_slots(text))[-1].figure
