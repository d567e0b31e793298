"""A number stays open where its passage is about other rows than its own words fit."""

from __future__ import annotations

import pytest

from daibiao.figures.subjects import Subject, SubjectKind
from daibiao.papers.reports.figure_matching.naming import TownSetting, name_figures
from daibiao.papers.reports.figure_matching.narrowing.one_session import is_same_session

SEVENTH = "第十八届人民代表大会第七次会议"


def last_figure(text: str, town: TownSetting | None = None) -> str:
    binding = name_figures(text, town or TownSetting())[-1]
    return "" if binding.doubt else binding.code


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("总结\n开展XX场述职评议会，XX位代表接受评议，发放测评表XX份。", ""),
        ("总结\n对站所开展工作评议，发放测评表XX份。", "appraisals.issued"),
        ("代表资格审查报告\n妇女代表XX名。", ""),
        ("总结\n有镇人大代表XX名。妇女代表XX名。", ""),
        ("总结\n有镇人大代表XX名。\n妇女代表XX名。", "deputies.women"),
        ("代表资格审查报告\n现有市、县、镇三级人大代表XX名。", "deputies.persons"),
        ("总结\n有县人大代表XX名，镇人大代表XX名，其中党员XX名。", ""),
        (
            "总结\n有县人大代表XX名；镇人大代表XX名，其中党员XX名。",
            "deputies.township_party_members",
        ),
        ("总结\n围绕果树管理、肉牛养殖举办实用技术培训XX场次。", ""),
        ("总结\n举办实用技术培训XX场次。", "training.practical"),
        ("关于人大工作的调研报告\n全镇有县人大代表XX人，镇代表XX人。", ""),
        ("接待活动\nXX名人大代表参与了本次活动。", ""),
        ("总结\n举办培训XX场次，这次培训很受欢迎。", "training.sessions"),
        ("总结\n上半年接待走访约XX人次。", ""),
        ("总结\n接待选民XX人次。", "reception.visitors"),
        ("建议办理情况\n开春那次会上提的，眼下办妥的有XX件。", ""),
    ],
)
def test_the_last_number_of_a_passage(text: str, code: str) -> None:
    assert last_figure(text) == code


@pytest.mark.parametrize(
    ("words", "code"),
    [
        ("大会通过了XX个决议。", "sessions.resolutions@of=session.7"),
        ("十八届人大八次会议通过了XX个决议。", ""),
        ("全年共收到代表建议XX件。", ""),
        ("召开主席团会议XX次。", ""),
        ("有镇人大代表XX名。", "deputies.township"),
    ],
)
def test_a_paper_on_one_session(words: str, code: str) -> None:
    town = TownSetting(subject=Subject(SubjectKind.SESSION, 7), subject_name=SEVENTH)
    assert last_figure(f"会议情况\n{words}", town) == code


@pytest.mark.parametrize(
    ("words", "is_same"),
    [("七次会议", True), ("18届人大7次会议", True), ("十七届七次会议", False), ("会议", False)],
)
def test_a_session_is_known_by_its_numbers(words: str, *, is_same: bool) -> None:
    assert is_same_session(words, SEVENTH) is is_same


def test_a_guessed_reason_is_said_to_be_a_guess() -> None:
    binding = name_figures("总结\n按照就近原则，将XX名镇人大代表编为XX个代表小组。")[0]
    assert binding.why.startswith("只是猜测")


@pytest.mark.parametrize("words", ["收到的建议涉及XX个方面。", "为困难户送去鸡苗XX余只。"])
def test_a_blank_before_a_rare_unit_is_a_number(words: str) -> None:
    assert len(name_figures(words)) == 1
