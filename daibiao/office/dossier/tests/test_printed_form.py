from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from daibiao.core.people.models import Person
from daibiao.lib.periods import Period
from daibiao.office.dossier.parts import Dossier, DossierRecord
from daibiao.office.dossier.printed_form import build_dossier_form, part_summaries
from daibiao.office.dossier.queries import dossier_of, mandates_of
from daibiao.text.documents import form_pdf
from daibiao.text.documents.tests.conftest import program, run

pytestmark = pytest.mark.django_db


@pytest.fixture
def dossier(deputy: Person) -> Dossier:
    today = date(2025, 11, 20)
    return dossier_of(deputy, Period(date(2025, 1, 1), today), mandates_of(deputy, today))


def test_unknown_is_not_zero_and_every_session_counts_as_held(dossier: Dossier) -> None:
    came = DossierRecord(day=date(2025, 1, 16), kind="", title="", register="sessions", row=1)
    meetings = replace(dossier.meetings, sessions=(came,), unknown=1)
    activities = replace(dossier.activities, together=0, receptions=2, visits=0)
    thin = replace(dossier, meetings=meetings, activities=activities, events_without_roll=3)
    summaries = part_summaries(thin)
    assert summaries[0] == "本届已登记人代会2次，出席1次，另1次没有出席记录。"
    assert summaries[3].startswith("接待选民2次")
    assert "0" not in summaries[3]


def busy(dossier: Dossier) -> Dossier:
    """Two hundred deeds in every part."""
    deeds = tuple(
        DossierRecord(
            day=date(2025, 1 + n % 12, 1 + n % 28),
            kind="学习培训",
            title="苹果冬季修剪与病虫害防治现场培训",
            register="trainings",
            row=n,
        )
        for n in range(200)
    )
    names = ("meetings", "inspections", "trainings", "activities", "suggestions", "reports")
    parts = {name: replace(getattr(dossier, name), deeds=deeds) for name in (*names, "awards")}
    return replace(dossier, **parts)


@pytest.mark.slow
@pytest.mark.parametrize("much", [False, True])
def test_the_file_is_one_page_whatever_the_deputy_did(
    dossier: Dossier, tmp_path: Path, *, much: bool
) -> None:
    file = tmp_path / "dossier.pdf"
    file.write_bytes(
        form_pdf.write(build_dossier_form(busy(dossier) if much else dossier, "青山镇"))
    )
    text = run(program("pdftotext"), "-bbox", file, "-")
    assert text.count("<page ") == 1
    assert ("见台账" in text) == much


def test_an_empty_part_stays_blank(dossier: Dossier) -> None:
    texts = [row.cells[1].text for row in build_dossier_form(dossier, "青山镇").rows]
    assert texts.count("") >= 5
    assert "没有" not in "".join(texts)


def test_a_listed_record_says_what_the_deputy_did(dossier: Dossier) -> None:
    deed = DossierRecord(
        day=date(2025, 6, 15), kind="接待选民", title="上堡村代表之家", register="receptions", row=1
    )
    changed = replace(
        dossier,
        activities=replace(dossier.activities, deeds=(deed,)),
        basics=replace(dossier.basics, birth="1981-08"),
    )
    text = "".join(c.text for row in build_dossier_form(changed, "青山镇").rows for c in row.cells)
    assert "6月15日接待选民（上堡村代表之家）" in text
    assert "1981.08" in text
