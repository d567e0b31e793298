"""Odd but innocent text, sent by every way in, is unchanged in every page and file that has it."""

import csv
import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from io import BytesIO, StringIO
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import docx
import lxml.html
import openpyxl
import pytest
from django.db import transaction
from django.test import Client
from django.utils import timezone
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from daibiao.api.actions import issue
from daibiao.api.models import Scope
from daibiao.core.places.models import Door, Home
from daibiao.core.registers.actions import save
from daibiao.lib.news_layout import widen_stops
from daibiao.papers.reports.facts.material import save_story
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.drafting import drafted
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.records.submissions.models import Slip
from daibiao.records.supervision.models import Inspection
from tests.support.builders import OPERATOR
from tests.support.desk import imported
from tests.support.editor_json import sent_draft
from tests.support.five_roles import Roles, submit
from tests.support.forms import form_having

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20"), pytest.mark.slow]

BEGINNINGS = ("", "3组", "2.5公里", "1、", "=", "（一）", "#")
ODDITIES = (
    "5#楼",
    "1#2#换热站",
    "A 区  B 区",
    "东头\u3000西头",
    '"便民桥"',
    "“一站式”",
    "'旧'",
    "（二期）",
    "(北)",
    "【急】",
    "[3]",
    "<b>",
    "R&D",
    "&amp;",
    "{x}",
    "{{ y }}",
    "%s",
    "１００％",
    "甲；乙",
    "3/4\\5",
    "*_`",
    "。",
)
ENDINGS = ("", "。", "；", "！", "……")
EVERY_ODDITY = f"1、路灯{''.join(ODDITIES)}不亮。"
TEXTS = st.builds(
    lambda first, middle, last: f"{first}路灯{''.join(middle)}不亮{last}",
    st.sampled_from(BEGINNINGS),
    st.lists(st.sampled_from(ODDITIES), min_size=1, max_size=3),
    st.sampled_from(ENDINGS),
)
PROPERTY = settings(
    settings.get_profile("slow"), suppress_health_check=[*HealthCheck], report_multiple_bugs=False
)


@contextmanager
def an_empty_office() -> Iterator[Roles]:
    """Each example gets its own, which is gone afterwards."""
    with transaction.atomic():
        yield Roles()
        transaction.set_rollback(True)


# The ways in. Each stores `text` as the content of one opinion.


def by_form(roles: Roles, text: str) -> None:
    submit(roles.clerk, "/registers/opinions/new/", received_on="今天", content=text)


def by_phone(roles: Roles, text: str) -> None:
    sent = {"content": text, "when": "today", "key": "first", "end": "yes"}
    roles.deputy.post("/m/opinions/new/", sent, headers={"Accept": "application/json"})


def by_villager(roles: Roles, text: str) -> None:
    home = Home.objects.create(township=roles.town, name="柳湾村代表之家", level="village")
    door = Door.objects.create(home=home, token="liuwan")  # noqa: S106 - stands on a wall
    roles.villager.post(f"/d/{door.token}/say/", {"words": text})


def by_api(roles: Roles, text: str) -> None:
    sent = {"content": text, "received_on": "2025-11-20"}
    program(roles, Scope.OPINIONS).post("/api/v1/opinions", sent, content_type="application/json")


def by_workbook(roles: Roles, text: str) -> None:
    import_file(roles, "群众意见登记簿.xlsx", as_workbook(opinion_cells(text)))


def by_csv(roles: Roles, text: str) -> None:
    file, cells = StringIO(), opinion_cells(text)
    csv.writer(file).writerows([cells.keys(), cells.values()])
    import_file(roles, "群众意见登记簿.csv", file.getvalue().encode())


def opinion_cells(text: str) -> dict[str, str]:
    return {"日期": "2025-11-20", "反映人": "周来福", "反映内容": text, "办理结果": "正在办理"}


WAYS_IN = (by_form, by_phone, by_villager, by_api, by_workbook, by_csv)


def program(roles: Roles, scope: str) -> Client:
    today = timezone.localdate()
    _, key = issue(
        township=roles.town, name=scope, scopes=[scope], days=9, today=today, by=OPERATOR
    )
    return Client(headers={"Authorization": f"Bearer {key}"})


def as_workbook(cells: dict[str, str]) -> bytes:
    workbook, file = openpyxl.Workbook(), BytesIO()
    for column, (heading, text) in enumerate(cells.items(), 1):
        workbook.worksheets[0].cell(1, column, heading)
        workbook.worksheets[0].cell(2, column, text).data_type = "s"  # also after a "="
    workbook.save(file)
    return file.getvalue()


def import_file(roles: Roles, name: str, content: bytes) -> None:
    with TemporaryDirectory() as folder:
        file = Path(folder, name)
        file.write_bytes(content)
        imported(roles.town, file, accept=True)


# The ways out. Each returns the text that a reader gets.


def page_text(client: Client, address: str) -> str:
    response = client.get(address)
    assert response.status_code == 200, address
    page = lxml.html.fromstring(response.text)
    return "\n".join([page.text_content(), *page.xpath("//input/@value")])


def word_text(content: bytes) -> str:
    paragraphs = docx.Document(BytesIO(content)).element.body.xpath("//w:p")
    return "\n".join(paragraph.text for paragraph in paragraphs)


def workbook_cells(content: bytes) -> list[Any]:
    sheet = openpyxl.load_workbook(BytesIO(content)).worksheets[0]
    return [cell for row in sheet.iter_rows(values_only=True) for cell in row]


def as_in_a_paper(text: str) -> str:
    """A paper ends a case's sentence in its own way, and widens a stop beside Chinese words."""
    return widen_stops(text).rstrip("。；！")


def assert_shown(text: str, shown: dict[str, Any]) -> None:
    assert [place for place, found in shown.items() if text not in found] == []


def office_outputs(roles: Roles, slug: str, pk: int) -> dict[str, Any]:
    """A record's page, its form, and its register as a workbook and through the API."""
    here = f"/registers/{slug}/"
    rows = program(roles, Scope.READ).get(f"/api/v1/registers/{slug}/rows?year=2025")
    return {
        "page": page_text(roles.clerk, f"{here}{pk}/"),
        "form": page_text(roles.clerk, f"{here}{pk}/edit/"),
        "workbook": workbook_cells(roles.clerk.post(f"{here}export/").getvalue()),
        "API": [*strings_in(json.loads(rows.content))],
    }


def paper_outputs(roles: Roles, form: str) -> dict[str, str]:
    """A drafted paper on its page and in Word, after the editor has sent its text back."""
    report = drafted(roles.town, form)
    here = f"/report/{report.pk}/"
    lines = sent_draft(draft_of_report(report))
    roles.clerk.post(f"{here}text/", {"version": report.version, "draft": lines})
    report.refresh_from_db()
    assert report.version == 2
    return {
        f"{form} page": page_text(roles.clerk, here),
        f"{form} in Word": word_text(roles.clerk.get(f"{here}export/docx/?anyway=1").getvalue()),
    }


def strings_in(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for part in value.values() if isinstance(value, dict) else value:
            yield from strings_in(part)


@pytest.mark.parametrize("way_in", WAYS_IN)
@PROPERTY
@given(text=TEXTS)
@example(text=EVERY_ODDITY)
def test_an_opinion(way_in: Callable[[Roles, str], None], text: str) -> None:
    with an_empty_office() as roles:
        way_in(roles, text)
        opinion = Opinion.objects.get()
        assert opinion.content == text
        opinion.standing, opinion.deputy = "confirmed", roles.person
        opinion.route, opinion.unit = "township", roles.handler
        opinion.handed_over_on = timezone.localdate()
        save(row=opinion, township=roles.town.pk, by=OPERATOR)
        printed = roles.clerk.post("/registers/opinions/print/", {"as": "docx"})
        shown = office_outputs(roles, "opinions", opinion.pk) | {
            "printed register": word_text(printed.getvalue()),
            "unit": page_text(roles.unit, f"/unit/opinions/{opinion.pk}/"),
            "deputy": page_text(roles.deputy, f"/m/words/{opinion.pk}/"),
        }
        assert_shown(text, shown)


@PROPERTY
@given(text=TEXTS)
@example(text=EVERY_ODDITY)
def test_an_answer_and_its_line(text: str) -> None:
    with an_empty_office() as roles:
        by_villager(roles, "村口的桥栏杆断了")
        today, slip = timezone.localdate(), Slip.objects.get()
        Opinion.objects.update(route="township", unit=roles.handler, handed_over_on=today)
        closing = {"answer": text, "outcome_line": f"结果{text}", "resulted_on": "今天"}
        submit(roles.unit, f"/unit/opinions/{slip.opinion_id}/close/", **closing)
        shown = office_outputs(roles, "opinions", slip.opinion_id)
        assert_shown(f"结果{text}", shown)
        assert Opinion.objects.get().answer == text
        assert_shown(text, shown | {"receipt": page_text(roles.villager, f"/slip/{slip.code}/")})


@PROPERTY
@given(text=TEXTS)
@example(text=EVERY_ODDITY)
def test_an_imported_suggestion_and_its_reply(text: str) -> None:
    with an_empty_office() as roles:
        written = {"建议标题": f"标题{text}", "建议正文": f"正文{text}", "答复内容": f"答复{text}"}
        dates = {"收到时间": "2025-03-01", "答复时间": "2025-04-01"}
        import_file(roles, "代表建议办理台账.xlsx", as_workbook(dates | written))
        shown = office_outputs(roles, "suggestions", Suggestion.objects.get().pk)
        for words in written.values():
            assert_shown(words, shown)


@PROPERTY
@given(text=TEXTS)
@example(text=EVERY_ODDITY)
def test_an_imported_inspection_and_its_story(text: str) -> None:
    with an_empty_office() as roles:
        cells = {"视察时间": "2025-06-12", "视察内容": f"视察{text}", "发现问题": f"问题{text}"}
        import_file(roles, "视察调研登记簿.xlsx", as_workbook(cells))
        shown = office_outputs(roles, "inspections", Inspection.objects.get().pk)
        assert_shown(f"视察{text}", shown)
        assert RecordNote.objects.get().problems == f"问题{text}"
        assert f"问题{text}" in shown["page"]
        note = RecordNote.objects.get()
        save_story(note=note, row=None, texts={"problem": note.problems}, by=OPERATOR)
        assert_shown(as_in_a_paper(f"问题{text}"), paper_outputs(roles, "bulletin"))


@PROPERTY
@given(text=TEXTS)
@example(text=EVERY_ODDITY)
@example(text="路灯&amp;不亮")
def test_a_chosen_case(text: str) -> None:
    with an_empty_office() as roles:
        by_form(roles, text)
        opinion = Opinion.objects.get()
        lines = {"note-problems": text, "note-outcome": f"结果{text}", "note-is_starred": "on"}
        roles.clerk.post(f"/report/material/opinions/{opinion.pk}/", lines)
        shown = paper_outputs(roles, "presidium")
        assert_shown(f"“{as_in_a_paper(text)}”", shown)
        assert_shown(as_in_a_paper(f"结果{text}"), shown)


@PROPERTY
@given(text=TEXTS)
@example(text=EVERY_ODDITY)
def test_a_pasted_news_item(text: str) -> None:
    with an_empty_office() as roles:
        sentence = f"代表们发现，{text}"
        news = (
            f"11月18日，镇人大组织8名代表视察路灯维修工作。\n{sentence}\n下一步，将交镇政府办理。"
        )
        form = form_having(roles.clerk.post("/paste/", {"text": news}), "/paste/", "event")
        form.send(roles.clerk, **{"e0-type": "tour"})
        assert RecordNote.objects.get().material == news
        page = page_text(roles.clerk, f"/registers/inspections/{Inspection.objects.get().pk}/")
        assert sentence in page
