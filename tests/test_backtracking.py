"""Long runs of one piece, on which an ambiguous pattern would backtrack without end."""

import re
from collections.abc import Iterator

import pytest
from hypothesis import strategies as st

from daibiao.lib.amounts import _NUMBER_FIRST
from daibiao.lib.names import read_name
from daibiao.office.importing.layouts.parsers.ending_columns import _GONE
from daibiao.office.importing.layouts.presets.measure_columns import _ALL_TICKED
from daibiao.office.importing.layouts.tables.column_fit import _A_GROUP
from daibiao.office.parsing.cells import _POSTS
from daibiao.office.parsing.choice_matching import _SENT
from daibiao.text.proofreading.run import proofread
from daibiao.text.prose.quantities.blanks import find_name_blanks
from tests.support import fuzz

RUN = 60


@pytest.fixture(autouse=True)
def _no_hang() -> Iterator[None]:
    with fuzz.failing_on_hang():
        yield


def test_the_fuzzer_reports_a_hang(monkeypatch: pytest.MonkeyPatch) -> None:
    def check(text: str) -> None:
        re.fullmatch("(?:a+)+b", text)

    monkeypatch.setattr(fuzz, "HANG_SECONDS", 0.05)
    with pytest.raises(AssertionError, match="no end"):
        fuzz.trial(check, {"text": st.just("a" * RUN)})()


@pytest.mark.parametrize("piece", ["/", "/ ", "—", "1/", "页 ", "No.", "复制 "])
def test_a_page_number_is_found_below_a_line_of_ornaments(piece: str) -> None:
    findings = proofread(f"{piece * RUN}工作安排\n＝3＝\n会议认为，工作扎实。")
    assert "＝3＝" in [finding.quote for finding in findings if finding.code == "D105"]


def test_a_long_list_of_blank_villages_names_homes_only_before_that_word() -> None:
    villages = "、".join(["○○村"] * RUN)
    assert [blank.text for blank in find_name_blanks(f"{villages}代表之家")] == [villages]
    assert [blank.text for blank in find_name_blanks(f"{villages}都有代表之家")] == ["○○"] * RUN


def test_reasons_are_cut_only_from_the_end_of_a_name() -> None:
    absent, other = (read_name(f"周国相{'外出务工' * RUN}{end}") for end in ("", "了"))
    assert absent
    assert absent.text == "周国相"
    assert other is None or other.text != absent.text


@pytest.mark.parametrize(
    ("pattern", "head", "piece", "tail"),
    [
        (_ALL_TICKED, "", "修路√、", ""),
        (_A_GROUP, "", "代表3人次", ""),
        (_NUMBER_FIRST, "", "3名代表以及", "5名群众"),
        (_POSTS, "选出镇长冉正华", "和镇长覃明", ""),
        (_SENT, "转交水务站", "办理", ""),
        (_GONE, "", "因病", "去世"),
    ],
    ids=["ticks", "groups", "amounts", "posts", "referral", "departure"],
)
def test_a_run_with_another_ending_is_no_match(
    pattern: re.Pattern[str], head: str, piece: str, tail: str
) -> None:
    assert pattern.fullmatch(head + piece * 3 + tail)
    assert not pattern.fullmatch(f"{head}{piece * RUN}，其余待定")
