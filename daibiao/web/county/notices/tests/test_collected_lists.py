"""The county sends a list, and gets its own file back with every township's rows."""

from datetime import date
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.county.models import Circular
from daibiao.county.request_answers import asked_items
from daibiao.records.matters.models import Suggestion
from tests.support.builders import a_county, a_deputy, a_township, an_account
from tests.support.county_forms import ENDINGS, build_form, rows_in, spare_rows
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow, pytest.mark.today("2026-01-06")]
HEAD = "2025年各乡镇代表建议汇总表\n序号|乡镇|建议标题"


def upload(name: str, body: str) -> SimpleUploadedFile:
    return SimpleUploadedFile(name, build_form(f"{HEAD}\n{body}", name.rpartition(".")[2]))


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.mark.parametrize("ending", ENDINGS)
def test_rows_come_from_a_signed_paper_and_from_dropped_files(ending: str) -> None:
    county = a_county()
    names = {"qingshan": "青山镇", "liuxi": "柳溪乡", "baishi": "白石镇"}
    towns = [a_township(code, name=name, county=county) for code, name in names.items()]
    officer, clerk = client_of(Role.COUNTY, towns[0]), client_of(Role.CLERK, towns[0])
    sent = {"towns": [town.pk for town in towns]}
    form = upload(f"表.{ending}", spare_rows(2, 3))
    assert officer.post("/county/collect/?year=2025", sent | {"table": form}).status_code == 302
    notice = Circular.objects.get()
    page, own = f"/county/notices/{notice.pk}/", reverse("above-notice", args=[notice.pk])
    assert asked_items(notice) == []

    def drop(*files: SimpleUploadedFile, **more: str) -> Any:
        return officer.post(f"{page}drop/", {"tables": files, **more})

    lead = a_deputy(towns[0])
    Suggestion.objects.create(
        township=towns[0], lead=lead, title="修路", received_on=date(2025, 3, 5)
    )
    PaperPage.start(clerk, file=upload(f"表.{ending}", spare_rows(2, 3))).sign()
    edition = clerk.get(own).context["signed"]
    assert clerk.post(f"{own}return/", {"edition": edition.pk}).status_code == 302

    mixed = drop(upload("柳溪乡.docx", "1||装路灯"), upload("表.xlsx", "1||修桥"))
    assert "“表.xlsx”没有计入：看不出是哪个乡镇的" in mixed.text
    assert mixed.context["collected"].missing == ["白石镇"]
    second = "1||装路灯\n2||修水渠"
    assert "有2行（原来1行），其中1行是新的" in drop(upload("柳溪乡.xlsx", second)).text
    assert drop(upload("柳溪乡.xlsx", second), replace="on").status_code == 302

    rows = rows_in(officer.get(f"{page}total/").getvalue(), ending)[1:]
    assert [row[0] for row in rows] == ["1", "2", "3"]
    expected = {("青山镇", "修路"), ("柳溪乡", "装路灯"), ("柳溪乡", "修水渠")}
    assert {tuple(row[1:]) for row in rows} == expected
    assert clerk.post(f"{page}drop/").status_code == 403
