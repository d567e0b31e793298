"""A number that the text gives to one of the year's sessions is that session's, or is asked."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from daibiao.papers.reports.drafts.conversion import draft_of
from daibiao.papers.reports.drafts.review import review
from daibiao.papers.reports.figure_matching.naming import TownSetting, name_figures
from daibiao.papers.reports.figure_matching.narrowing.one_session import WHICH_SESSION
from daibiao.papers.reports.figure_matching.narrowing.sittings import Sitting
from daibiao.papers.reports.renewing.compose import Composed, compose
from daibiao.papers.reports.renewing.edits import UNCHECKED
from daibiao.papers.reports.renewing.last_years import MARK
from daibiao.papers.reports.renewing.report_context import ReportContext
from daibiao.papers.reports.tests.renewal_helpers import sample_context
from daibiao.papers.reports.values import FigureValue

TITLE = "青山镇2024年人大工作总结\n"
DAYS = (date(2024, 2, 20), date(2024, 8, 20), date(2025, 2, 21), date(2025, 8, 28))
# of the year, in February, in August
COUNTED = {
    "sessions.held": (2, 1, 1),
    "sessions.resolutions": (5, 3, 2),
    "sessions.due": (130, 65, 65),
    "suggestions.in_session": (15, 15, 0),
    "suggestions.received": (20, 16, 1),
}


def of_two_sessions() -> ReportContext:
    values = {
        code + part: FigureValue(
            code=code + part, name=code, unit="人次" * code.endswith("due"), value=Decimal(value)
        )
        for code, counted in COUNTED.items()
        for part, value in zip(("", "@in=2", "@in=8"), counted, strict=True)
    }
    sittings = tuple(Sitting(18, number, day) for number, day in enumerate(DAYS, 3))
    known = replace(sample_context().known, sittings=sittings, session_months=(2, 8))
    return replace(sample_context(), known=known, values=values)


def written(words: str) -> Composed:
    return compose(TITLE + words, of_two_sessions())


@pytest.mark.parametrize(
    ("last_year", "this_year"),
    [
        ("镇十八届人大四次会议通过决议4项。", "镇十八届人大六次会议通过决议2项。"),
        ("镇十八届人大三次会议应到代表53名。", "镇十八届人大五次会议应到代表65名。"),
        ("镇十八届人大三次会议收到代表建议21件。", "镇十八届人大五次会议收到代表建议15件。"),
        ("在三次会议上，代表提出建议21件。", "在三次会议上，代表提出建议15件。"),
        (
            "镇十八届人大三次会议以来，收到代表建议21件。",
            "镇十八届人大五次会议以来，收到代表建议20件。",
        ),
        ("镇十八届人大三次、四次会议共通过决议7项。", "镇十八届人大五次、六次会议共通过决议5项。"),
        (
            "镇十八届人大三次会议和四次会议共通过决议7项。",
            "镇十八届人大五次会议和六次会议共通过决议5项。",
        ),
        (
            "召开了镇十八届人大三次会议。全年通过决议7项。",
            "召开了镇十八届人大五次会议。全年通过决议5项。",
        ),
    ],
)
def test_named_session_gets_its_own_number(last_year: str, this_year: str) -> None:
    assert written(last_year).text.replace(MARK, "").endswith(f"\n{this_year}")


@pytest.mark.parametrize(
    "words",
    [
        "镇十八届人大四次会议收到代表建议21件。",  # this August's had none
        "镇二十届人大四次会议通过决议4项。",
        "在四次会议上通过决议4项。",
    ],
)
def test_number_of_an_unknown_session_stays_open(words: str) -> None:
    report = written(words)
    assert not report.bound
    assert WHICH_SESSION.message in {place.why for place in report.open}


def test_the_draft_offers_the_number_of_each_session() -> None:
    draft = draft_of(written("在四次会议上通过决议4项。"))
    (place,) = review(draft, of_two_sessions()).open
    assert place.why == WHICH_SESSION.message
    assert place.offers[:2] == ("sessions.resolutions@in=2", "sessions.resolutions@in=8")


@pytest.mark.parametrize("named", ["镇十八届人大二次、三次会议", "本届第三次、第四次人代会"])
def test_two_sessions_that_cannot_both_be_moved_are_marked(named: str) -> None:
    report = compose(f"{TITLE}如期召开了{named}。", sample_context())
    assert f"{named}{UNCHECKED}" in report.text or f"{named}{MARK}" in report.text


@pytest.mark.parametrize(
    ("months", "figure"), [((8,), "sessions.resolutions"), ((2, 8), "sessions.resolutions@in=8")]
)
def test_a_figure_is_narrowed_only_in_a_year_of_several_sessions(
    months: tuple[int, ...], figure: str
) -> None:
    sittings = of_two_sessions().known.sittings
    town = TownSetting(sittings=sittings, session_months=months, cut_off=date(2025, 12, 31))
    (binding,) = name_figures("镇十八届人大六次会议通过决议2项。", town)
    assert binding.figure == figure


@pytest.mark.parametrize(
    ("paper", "solved"),
    [
        ("建议办理情况报告\n镇十八届人大五次会议上，代表提出了建议。\n", "XX"),
        ("镇十八届人大五次会议代表建议办理情况报告\n今年，各单位认真办理。\n", "XX"),
        ("工作总结\n镇十八届人大五次会议上，代表提出了建议。\n全年的建议都已交办。\n", "9"),
        ("工作总结\n镇十八届人大五次会议选出了副镇长。\n", "9"),
    ],
)
def test_the_years_suggestions_fill_no_paper_on_one_session(paper: str, solved: str) -> None:
    context, code = of_two_sessions(), "suggestions.class_a"
    values = {**context.values, code: FigureValue(code=code, name=code, unit="件", value=9)}
    report = compose(f"2025年{paper}代表建议已经解决的XX件。", replace(context, values=values))
    assert f"已经解决的{solved}件" in report.text


def test_a_template_is_no_past_report() -> None:
    paper = "建议办理情况报告\n召开人代会XX次，通过决议XX项。\n10月27日，2名代表向选民述职。"
    assert compose(paper, of_two_sessions()).text == paper.replace("XX次", "2次").replace("XX", "5")
