"""A declaration of wording that cannot work is rejected at load."""

from dataclasses import replace
from typing import Any

import pytest

from daibiao.papers.reports.facts.contents import SheetSection
from daibiao.papers.reports.facts.details import prose, title
from daibiao.papers.reports.facts.wording.declaration import (
    ClosingDay,
    RecordKind,
    RecordLine,
    RegisterWording,
    Subset,
    all_rows,
    counted_by,
)
from daibiao.papers.reports.facts.wording.validation import collect_kinds

LINE = RecordLine(("{when}[{village}]群众反映{content}",))
KIND = RecordKind(
    "群众意见",
    all_rows("opinions"),
    {"village": title("village__name"), "content": prose("content")},
    line=LINE,
    order=("-received_on",),
)


def test_a_subset_has_the_details_and_order_of_the_first_kind_but_not_its_line() -> None:
    wording = RegisterWording("opinions", {"every": KIND, "some": Subset("部分")})
    subset = collect_kinds([wording], {})["some"]
    assert subset == replace(KIND, label="部分", line=None, register_slug="opinions")
    assert wording.worded_kinds == ["every"]


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"line": RecordLine(("{vilage}",))}, "cannot fill {vilage}"),
        ({"line": RecordLine((), ending=("{status}",))}, "cannot fill {status}"),
        ({"line": RecordLine(("[{village}",))}, "unbalanced brackets"),
        ({"line": replace(LINE, closing=ClosingDay("ended", "办结"))}, "no column ended"),
        ({"parent": "opinion_id"}, "only a register's own rows"),
        ({"order": ("-size",)}, "no column size"),
        ({"varied": ("unit",)}, "no detail unit"),
        ({"identity": ("unit",)}, "no detail unit"),
        ({"open_as": ("waiting",)}, "no kind waiting"),
        ({"details": {"village": title("village__nam")}}, "no column village__nam"),
        ({"details": {"count": title("village__name")}}, "count cannot be a name"),
        ({"details": {"line2": title("village__name")}}, "line2 cannot be a name"),
        ({"details": {"who": title("speaker")}}, "send the personal column speaker"),
    ],
)
def test_a_mistake_in_a_kind_is_named(changes: dict[str, Any], message: str) -> None:
    with pytest.raises(ValueError, match=message):
        collect_kinds([RegisterWording("opinions", {"every": replace(KIND, **changes)})], {})


@pytest.mark.parametrize(
    ("wordings", "message"),
    [
        ([RegisterWording("opinion")], "opinion: is no register"),
        ([RegisterWording("opinions")] * 2, "opinions: is declared twice"),
        ([RegisterWording("opinions", {"other": KIND})], "other: is declared twice"),
        (
            [RegisterWording("opinions", {"one": KIND, "two": KIND}, first_kind_holds_all=True)],
            "no other may have one",
        ),
    ],
)
def test_a_mistake_in_a_register_is_named(wordings: list[RegisterWording], message: str) -> None:
    with pytest.raises(ValueError, match=message):
        collect_kinds(wordings, {"other": replace(KIND, line=None)})


def test_an_unknown_figure_is_rejected() -> None:
    with pytest.raises(LookupError):
        counted_by("opinions.recieved")


@pytest.mark.parametrize("kind", ["nothing", "visit"])
def test_a_section_of_the_fact_sheet_takes_only_kinds_with_a_line(kind: str) -> None:
    with pytest.raises(ValueError, match="no kind with a line"):
        SheetSection(name="其他", records={kind: 1})
