"""An open blank is offered its counts, on the page and by command, for its paragraph's rows."""

from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from django.test import Client

from daibiao.core.people.models import Mandate, Person, Term
from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import ValueVerdict
from daibiao.papers.reports.facts.town_setting import held_sessions
from daibiao.papers.reports.filling.rescoping import state_total
from daibiao.papers.reports.filling.stored_table import table_of
from daibiao.papers.reports.filling.value_table import ValueRow, ValueState
from daibiao.papers.reports.links import IN_BULK
from daibiao.papers.reports.models import Report, StatedFact
from daibiao.records.events.models import Event
from daibiao.records.homes.models import Reception
from daibiao.records.matters.models import Suggestion
from daibiao.text.documents.reader import read
from tests.support.builders import OPERATOR
from tests.support.paper_page import PaperPage
from tests.support.word_templates import package, parts_of
from tests.test_checking_written_papers import Run, checked_text, run  # noqa: F401 - a fixture
from tests.test_paper_scope import (  # noqa: F401 - fixtures
    body_of,
    cards_of,
    clerk,
    pasted,
    scope_dialog,
    town,
)

# ruff: noqa: F811 - the imported fixtures are the tests' arguments
pytestmark = [
    pytest.mark.django_db,
    pytest.mark.only_on("sqlite"),
    pytest.mark.slow,
    pytest.mark.today("2027-01-04"),
]
TITLE = "柳溪镇2026年人大工作总结\n"
ROSTER = "代表资格审查报告\n在XX名代表中，妇女代表XX名，非党员代表XX名。硬化道路XX公里。"


def rows_of(report: Report, *states: ValueState) -> list[ValueRow]:
    report.refresh_from_db()
    rows = sorted(table_of(report).rows, key=lambda row: row.start)
    return [row for row in rows if row.state in (states or [ValueState.OPEN])]


def press(clerk: Client, report: Report, verb: str, **fields: Any) -> None:
    assert PaperPage(clerk, report).edit(verb, **fields).status_code == 200


def first_offers(report: Report) -> list[str]:
    return [row.likely_offer.words if row.likely_offer else "" for row in rows_of(report)]


@pytest.fixture
def own_deputies(town: Township) -> list[int]:
    """Add a county's deputy. Return the town's own: all, women, and those outside the Party."""
    person = Person.objects.create(township=town, name="县里的代表", sex="female")
    Mandate.objects.create(person=person, level="county", started_on=date(2022, 1, 1))
    Person.objects.filter(township=town, sex="male").update(party="cpc")
    seats = Mandate.objects.counted().filter(person__township=town, level="township", ended_on=None)
    women, others = seats.filter(person__sex="female"), seats.exclude(person__party="cpc")
    return [seats.count(), women.count(), others.count()]


def first_session(town: Township) -> Event:
    return held_sessions(town).filter(held_on__year=2026).earliest("held_on")


def test_offers_that_she_takes_are_her_choices(clerk: Client, own_deputies: list[int]) -> None:
    report = pasted(clerk, ROSTER)
    total, women, others = own_deputies
    assert first_offers(report) == [f"{total}名", f"{women}名", f"{others}名", ""]
    page = PaperPage(clerk, report)
    page.edit("choose", choice=[f"{row.span} {row.first_key}" for row in rows_of(report)[:2]])
    assert body_of(report).startswith(f"在{total}名代表中，妇女代表{women}名，非党员代表XX名")
    assert cards_of(clerk, report).count(f"（{IN_BULK}）") == 2


def test_a_session_in_the_title_is_the_subject(clerk: Client, town: Township) -> None:
    session = first_session(town)
    papers = Suggestion.objects.counted().filter(session=session)
    report = pasted(clerk, f"{session.title}情况\n会议共收到建议XX件，其中交通方面XX件。")
    assert (report.book, report.row) == ("session", session.pk)
    assert f"收到建议{papers.count()}件" in body_of(report)
    assert first_offers(report) == [f"{papers.filter(topic='roads').count()}件"]
    speech = pasted(clerk, f"主席团工作报告\n——在{session.title}上\n收到建议XX件。")
    assert speech.book == ""


def test_a_paragraph_is_counted_again_for_other_rows(clerk: Client, town: Township) -> None:
    days = Reception.objects.filter(event__township=town, event__standing="confirmed")
    days = days.filter(event__held_on__year=2026)
    half = days.filter(event__held_on__month__lte=6).count()
    report = pasted(clerk, f"{TITLE}开展接待日XX次。\n一年来开展接待日XX次。")
    assert "上半年 ×" not in cards_of(clerk, report)
    press(clerk, report, "rescope", index=1, subject="", months="1-6")
    assert body_of(report) == f"开展接待日{half}次。\n一年来开展接待日{days.count()}次。"
    assert "上半年 ×" in cards_of(clerk, report)
    assert rows_of(report, ValueState.ERROR, ValueState.QUESTION) == []

    session = f"session.{first_session(town).pk - town.pk}"
    press(clerk, report, "rescope", index=1, subject=session, months="")
    assert body_of(report).startswith("开展接待日XX次。")
    press(clerk, report, "rescope", index=1, subject="", months="")
    assert first_offers(report) == [f"{days.count()}次"]


def test_a_typed_number_is_offered_and_compared_and_follows_its_paper(
    clerk: Client, town: Township
) -> None:
    def verdict(words: str) -> tuple[ValueVerdict, bool]:
        value = checked_text(town, f"汇报\n{words}").sentences[-1].values[-1]
        return value.verdict, value.is_question

    first = pasted(clerk, f"{TITLE}全年硬化道路XX公里。")
    press(clerk, first, "type", span=rows_of(first)[0].span, words="8.5")
    assert [row.words for row in rows_of(first, ValueState.NOT_COMPARED)] == ["8.5公里"]
    assert verdict("全年硬化道路8.5公里。") == (ValueVerdict.AGREES, False)
    assert verdict("全年硬化道路85公里。") == (ValueVerdict.DIFFERS, True)
    assert verdict("全年新修水渠85公里。") == (ValueVerdict.NOT_COMPARED, False)
    second = pasted(clerk, "汇报\n全年硬化道路XX公里。")
    assert first_offers(second) == ["8.5公里"]
    assert first_offers(pasted(clerk, "汇报\n全年硬化道路XX公里。", span="h1")) == [""]

    first.refresh_from_db()
    clerk.post(f"/report/{first.pk}/undo/", {"version": first.version})
    assert not StatedFact.objects.filter(code__startswith="typed.").exists()
    assert first_offers(second) == [""]


def test_the_day_of_a_numbered_session_is_compared(town: Township) -> None:
    session = first_session(town)
    paper = checked_text(town, f"{TITLE}10月29日，主席团成功召开了{session.title}。")
    assert [v.words for one in paper.sentences for v in one.values if v.is_question] == ["10月29日"]


def test_one_press_says_that_a_terms_first_days_had_nothing_else(
    clerk: Client, town: Township
) -> None:
    Term.objects.update_or_create(
        township=town, level="township", number=19, defaults={"began_on": date(2024, 12, 20)}
    )
    for code in ("presidium.meetings", "suggestions.received"):
        state_total(town=town.pk, code=code, days=Period.year(2025), value=Decimal(4), by=OPERATOR)
    report = pasted(clerk, "主席团工作报告\n本届以来，共召开主席团会议XX次，收到代表建议XX件。")
    assert (
        "2024年12月20日至2024年12月31日，台账以外没有别的事" in clerk.get(scope_dialog(report)).text
    )
    for blanks in (0, 2):  # the second press takes it back
        report.refresh_from_db()
        clerk.post(
            f"/report/{report.pk}/scope/years/", {"version": report.version, "complete": 2024}
        )
        assert body_of(report).count("XX") == blanks


def test_the_command_lists_offers_and_writes_the_likely_ones_in_yellow(
    run: Run, own_deputies: list[int]
) -> None:
    body = "".join(f"<w:p><w:r><w:t>{line}</w:t></w:r></w:p>" for line in ROSTER.split("\n"))
    Path("in.docx").write_bytes(package(body))
    code, result = run("report", "in.docx", "-o", "out.docx")
    firsts = [[offer["value"] for offer in one["offers"][:1]] for one in result["open"]]
    assert (code, firsts) == (1, [*([count] for count in own_deputies), []])
    assert "在【{}？】名代表中，妇女代表【{}？】名".format(*own_deputies) in read(Path("out.docx"))

    code, result = run("report", "in.docx", "-o", "out.docx", "--accept-suggestions")
    assert (code, [one["is_written"] for one in result["open"]]) == (1, [True, True, True, False])
    filled = Path("out.docx").read_bytes()
    assert "妇女代表{1}名，非党员代表{2}名。硬化道路XX".format(*own_deputies) in read(filled)
    assert parts_of(filled)["word/document.xml"].count(b'highlight w:val="yellow"') == 3
