"""Which figure, and whose, each number of a sentence asks for: `which_figure.txt`."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from daibiao.papers.reports.figure_matching.binding.binder import bind
from daibiao.papers.reports.figure_matching.gazetteer.town_names import value_aliases
from daibiao.text.prose.document import parse
from daibiao.text.prose.lexicon.vocabulary import Named
from daibiao.text.prose.quantities.slots import find_slots
from daibiao.text.prose.reported_year import Basis

NAMES = {
    place + ending: (Named("home" if ending else "village", place + ending),)
    for place in ("柳湾村", "上堡村")
    for ending in ("", "代表之家")
} | {name: (Named("person", "周明远"),) for name in ("周明远", "代表周明远")}


@pytest.mark.slow
def test_each_number_asks_for_the_figure_that_the_file_says() -> None:
    lines = (Path(__file__).parent / "which_figure.txt").read_text("utf-8").splitlines()
    for line in lines[1:]:
        text, *wanted = line.split(" | ")
        bound = bind(text, find_slots(text), NAMES)
        assert [binding.figure or "?" for binding in bound] == wanted, text


def test_lines_under_an_announcement_are_of_its_time() -> None:
    text = "工作汇报\n\n上半年情况如下：\n接待选民：60人次\n\n接待选民115人次。"
    figures = [binding.figure for binding in bind(text, find_slots(text))]
    assert figures == ["reception.visitors@in=1-6", "reception.visitors"]


def test_label_lists_and_chronicles_take_their_headings_scope() -> None:
    for passage, wanted in (
        ("柳湾村代表之家\n位置：村委会\n接待选民：52人次", "@event__home=柳湾村代表之家"),
        ("大事记\n9日　视察。\n20日　报送年度工作要点，列出重点工作16项。", None),
    ):
        text = f"工作汇报\n\n{passage}"
        (binding,) = bind(text, find_slots(text), NAMES)
        assert binding.figure == (f"reception.visitors{wanted}" if wanted else None)


def test_column_values_become_figure_filters() -> None:
    """A name of a column is tried only where the plain words say nothing."""
    names = {**NAMES, **dict(_of_columns())}
    text = "联系户57户，缺劳力的22户。律师讲了4场次。全镇代表58名，大专以上文化程度的16名。"
    figures = [binding.figure for binding in bind(text, find_slots(text), names)]
    assert figures == [
        "households.linked",
        None,  # a personal column narrows no figure, and the whole is not what it says
        "training.sessions@trainer=律师",
        "deputies.persons",
        "deputies.persons@person__education=大专+deputies.persons@person__education=本科",
    ]


def _of_columns() -> Iterator[tuple[str, tuple[Named, ...]]]:
    columns = {"teacher": ["律师"], "schooling": ["大专", "本科"]}
    for kind, values in columns.items():
        yield from ((name, (named,)) for name, named in value_aliases(kind, values))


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
        ("我镇从2020年开始推行。\n2024年接待选民115人次。", "", "reception.visitors"),
    ],
)
def test_a_count_is_of_the_year_that_the_whole_paper_tells_of(
    opening: str, outlook: str, wanted: str | None
) -> None:
    text = f"主席团工作报告\n{opening}\n{'代表们认真履职。' * 60}\n{outlook}"
    figures = [b.figure for b in bind(text, find_slots(text)) if b.slot.text == "115人次"]
    assert figures == [wanted]


@pytest.mark.parametrize("day", ["2024年12月20日", "（2024年12月）", "（2024年12月20日）"])
@pytest.mark.parametrize("other", ["2023年的底子很薄。", "2025年将多下村。"])
def test_title_year_applies_regardless_of_later_dates(day: str, other: str) -> None:
    assert parse(f"青山镇人大2024年工作总结\n{day}\n{other}").reported_year(Basis.MENTIONED) == 2024
