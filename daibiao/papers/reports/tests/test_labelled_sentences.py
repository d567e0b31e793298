"""No number of `labelled_sentences.txt` is settled wrongly, and most get their figure first."""

import re
from pathlib import Path

import pytest

from daibiao.papers.reports.reader.paper import name_figures
from daibiao.papers.reports.reader.setting import TownSetting
from daibiao.papers.reports.reader.town_names import value_aliases
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import Named
from daibiao.text.prose.reported_year import Basis

NAMES = {
    place + ending: (Named("home" if ending else "village", place + ending),)
    for place in ("柳湾村", "上堡村")
    for ending in ("", "代表之家")
} | {name: (Named("person", "周明远"),) for name in ("周明远", "代表周明远")}


def plain(code: str) -> str:
    """Return one spelling for codes that count the same rows."""
    return re.sub(r"opinions\.category\.", "opinions.received@topic=", code)


@pytest.mark.slow
def test_no_number_is_settled_as_another_figure() -> None:
    lines = (Path(__file__).parent / "labelled_sentences.txt").read_text("utf-8").splitlines()
    wrong, settled, first = [], 0, 0
    for text, *wanted in (line.split(" | ") for line in lines[1:]):
        bindings = name_figures(text.replace("\\n", "\n"), TownSetting(names=NAMES))
        for binding, code in zip(bindings, wanted, strict=True):
            is_right = plain(binding.best) == plain(code)
            first, settled = first + is_right, settled + bool(binding.figure)
            if binding.figure and not is_right:
                wrong.append((text, binding.slot.text, binding.figure, code))
    assert wrong == []
    assert settled >= 160
    assert first >= 300


def test_alias_shared_by_two_values_is_dropped() -> None:
    meanings = dict(value_aliases("wish", ["希望改造房屋", "想学果树修剪", "想养牛", "希望养牛"]))
    assert meanings["房屋改造"].value == "希望改造房屋"
    assert meanings["果树修剪"].value == "想学果树修剪"
    assert "养牛" not in meanings


@pytest.mark.parametrize(
    ("opening", "outlook", "wanted"),
    [
        ("各位代表：\n去年接待选民115人次。", "今年要多下村。", "reception.visitors"),
        ("各位代表：\n去年接待选民115人次。", "明年要多下村。", None),
        ("现将主要情况和明年安排报告如下。\n一、接待\n接待选民115人次。", "", "reception.visitors"),
        ("下半年有所推迟，但任务还是完成了。\n接待选民115人次。", "", "reception.visitors"),
    ],
)
def test_a_count_is_of_the_year_that_the_whole_paper_tells_of(
    opening: str, outlook: str, wanted: str | None
) -> None:
    text = f"主席团工作报告\n{opening}\n{'代表们认真履职。' * 60}\n{outlook}"
    figures = [
        b.best if b.is_likely else None for b in name_figures(text) if b.slot.text == "115人次"
    ]
    assert figures == [wanted]


@pytest.mark.parametrize("day", ["2024年12月20日", "（2024年12月）", "（2024年12月20日）"])
@pytest.mark.parametrize("other", ["2023年的底子很薄。", "2025年将多下村。"])
def test_title_year_applies_regardless_of_later_dates(day: str, other: str) -> None:
    assert parse(f"青山镇人大2024年工作总结\n{day}\n{other}").reported_year(Basis.MENTIONED) == 2024


def test_a_rate_after_a_wider_count_may_also_be_their_quotient() -> None:
    text = "全年排查矛盾纠纷XX起，化解XX起，化解率XX%。"
    *_, rate = name_figures(text, TownSetting(names=NAMES))
    assert rate.is_either
    assert rate.also_true == ("disputes.settled@against=share_of.disputes.found",)
