"""Matters exported as of a period's end agree with its figures, and cannot be imported."""

from datetime import date
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest
from openpyxl import load_workbook

from daibiao.core.people.models import HandlingUnit
from daibiao.core.places.models import ReportYear, Township
from daibiao.core.places.queries import period_of
from daibiao.figures.count import count
from daibiao.office.exports.sheet import NoPeriodEndSheet, export, sheet_at_period_end
from daibiao.office.importing.actions import ImportRequest, confirm
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.tables import build_volume_table
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.matters.feedback import Feedback, record_feedback
from daibiao.records.matters.models import Bill, Dispute, Opinion, Suggestion
from daibiao.records.matters.replies import (
    Reply,
    ReplyRating,
    open_next_round,
    rate_reply,
    record_reply,
)
from daibiao.web.desk.meeting.tests.test_whole_session import Clerk
from tests.support.builders import OPERATOR, a_county, a_township

pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-02-02")]
RECEIVED, JANUARY = date(2025, 10, 9), date(2026, 1, 9)
MATTERS = ("opinions", "suggestions", "bills", "disputes")


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


def rows_at_end(town: Township, slug: str) -> list[dict[str, Any]]:
    table = sheet_at_period_end(BY_SLUG[slug], town, 2025, OPERATOR).table
    headings = [column.heading for column in table.columns]
    return [dict(zip(headings, row.cells, strict=True)) for row in table.rows]


def figure(town: Township, code: str) -> object:
    return count(Township.objects.filter(pk=town.pk), period_of(town, 2025))[code].value


def hand_over(town: Township, title: str) -> Suggestion:
    unit, _ = HandlingUnit.objects.get_or_create(township=town, name="水利站")
    days = {"received_on": RECEIVED, "handed_over_on": RECEIVED, "due_on": JANUARY}
    return Suggestion.objects.create(township=town, title=title, lead_unit=unit, **days)


def reply(paper: Suggestion, on: date, result: str, text: str, rating: str) -> None:
    letter = Reply(on=on, met_on=None, result_class=result, text=text)
    record_reply(paper=paper, reply=letter, by=OPERATOR)
    marks = ReplyRating(result=rating, attitude="satisfied", reason="没有修")
    rate_reply(paper=paper, marks=marks, on=on, by=OPERATOR)


@pytest.mark.slow
def test_januarys_replies_are_neither_in_the_export_nor_in_the_volume(town: Township) -> None:
    again, late = hand_over(town, "修水渠"), hand_over(town, "清河道")
    reply(again, date(2025, 12, 1), "C", "列入明年计划", "dissatisfied")
    scope, keys = Scope(town, 2025, date(2026, 2, 2)), frozenset({again.pk, late.pk})
    bound = build_volume_table(BY_SLUG["suggestions"], scope, keys)
    exported = rows_at_end(town, "suggestions")
    open_next_round(paper=again, on=date(2026, 1, 5), by=OPERATOR)
    for paper in (again, late):
        reply(paper, JANUARY, "A", "已经修好", "satisfied")
    assert rows_at_end(town, "suggestions") == exported
    assert build_volume_table(BY_SLUG["suggestions"], scope, keys) == bound
    first = [exported[0][heading] for heading in ("办理结果", "答复内容", "代表评价")]
    assert first == ["C类（列入计划）", "列入明年计划", "不满意"]
    codes = ("received", "replied", "class_c", "dissatisfied", "class_a")
    assert [figure(town, f"suggestions.{code}") for code in codes] == [2, 1, 1, 1, 0]


def test_an_opinion_keeps_the_unit_that_had_it_then(town: Township) -> None:
    first, second = (HandlingUnit.objects.create(township=town, name=n) for n in ("甲站", "乙站"))
    answered = {"handed_over_on": RECEIVED, "result": "closed", "resulted_on": RECEIVED}
    here = {"township": town, "received_on": RECEIVED, "content": "路灯"}
    again = Opinion.objects.create(route="township", unit=first, **here, **answered)
    late = Opinion.objects.create(**here)
    before = rows_at_end(town, "opinions")
    complaint = Feedback(on=JANUARY, satisfaction="dissatisfied", why="还是不亮")
    record_feedback(opinion=again, feedback=complaint, by=OPERATOR)
    Opinion.objects.update(unit=second)
    Opinion.objects.filter(pk=late.pk).update(
        route="township", routed_on=JANUARY, handed_over_on=JANUARY
    )
    after = rows_at_end(town, "opinions")
    assert [(row["处理方式"], row["办理单位"]) for row in after] == [
        (before[0]["处理方式"], "甲站"),
        (before[1]["处理方式"], before[1]["办理单位"]),
    ]


def test_the_offices_own_period_decides_the_rows_and_the_day(town: Township) -> None:
    last = date(2025, 11, 30)
    ReportYear.objects.create(township=town, year=2025, first=date(2024, 12, 1), cut_off=last)
    for facts, found_on, settled_on in (
        ("上期的", date(2024, 11, 2), date(2024, 12, 5)),
        ("本期的", RECEIVED, date(2025, 12, 5)),
        ("下期的", date(2025, 12, 2), date(2025, 12, 5)),
    ):
        days = {"found_on": found_on, "settled_on": settled_on}
        Dispute.objects.create(township=town, facts=facts, outcome="oral", **days)
    rows = rows_at_end(town, "disputes")
    assert [(row["主要事实"], bool(row["化解时间"])) for row in rows] == [
        ("上期的", True),
        ("本期的", False),
    ]
    title = sheet_at_period_end(BY_SLUG["disputes"], town, 2025, OPERATOR).table.title
    assert title.endswith("（截至2025年11月30日，存档）")


@pytest.mark.slow
def test_importing_it_changes_nothing(town: Township, tmp_path: Path) -> None:
    opinion = Opinion.objects.create(
        township=town, received_on=RECEIVED, content="路灯", result="closed", resulted_on=RECEIVED
    )
    complaint = Feedback(on=date(2025, 12, 1), satisfaction="dissatisfied", why="还是不亮")
    record_feedback(opinion=opinion, feedback=complaint, by=OPERATOR)
    reply(hand_over(town, "清河道"), JANUARY, "A", "已经修好", "satisfied")
    Bill.objects.create(
        township=town, title="治河", received_on=RECEIVED, decision="listed", decided_on=JANUARY
    )
    Dispute.objects.create(township=town, found_on=RECEIVED, outcome="oral", settled_on=JANUARY)
    assert not rows_at_end(town, "bills")[0]["主席团决定"]
    files = [(f"{slug}.xlsx", tmp_path / f"{slug}.xlsx") for slug in MATTERS]
    for slug, (_, path) in zip(MATTERS, files, strict=True):
        assert export(BY_SLUG[slug], town, 2025, path, at_period_end=True) == 1

    def stored() -> list[object]:
        return [list(BY_SLUG[slug].model._default_manager.values()) for slug in MATTERS]

    before = stored()
    request = ImportRequest(township=town, year=2025, files=files, accept=True)
    verdict = confirm(wish=request, by=OPERATOR)
    assert stored() == before
    assert [sheet.states for file in verdict.files for sheet in file.sheets if sheet.states] == []


@pytest.mark.parametrize(("slug", "year"), [("opinions", 2026), ("trainings", 2025)])
def test_a_running_period_and_other_registers_are_refused(
    town: Township, slug: str, year: int
) -> None:
    with pytest.raises(NoPeriodEndSheet):
        sheet_at_period_end(BY_SLUG[slug], town, year, OPERATOR)


@pytest.mark.slow
def test_only_a_past_periods_list_offers_it() -> None:
    clerk = Clerk()
    hand_over(clerk.town, "修水渠")
    assert "导出截至" not in clerk.client.get("/registers/suggestions/?year=2026").text
    assert "导出截至2025年12月31日" in clerk.client.get("/registers/suggestions/?year=2025").text
    address = "/registers/suggestions/export/?period_end=1&year=2025"
    assert "不能再导入" in clerk.client.get(address).text
    sheet = load_workbook(BytesIO(clerk.client.post(address).getvalue())).worksheets[0]
    assert sheet["A1"].value == "青山镇2025年代表建议办理台账（截至2025年12月31日，存档）"
