"""The county's report uses the town report pages, over all towns' registers."""

from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.queries import draft_of_report
from daibiao.web.tests.past_reports import last_years_report
from daibiao.web.tests.reporting import TIMES
from tests.support.builders import a_county, a_township, an_account, some_opinions

pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-12-28")]

DAYS = {"first": "2026-1-1", "last": "2026-6-30"}


@pytest.fixture
def town() -> Township:
    county = a_county()
    here, there = a_township(county=county), a_township("shuiyuan", "水源镇", county)
    for place, many in ((here, 3), (there, 2)):
        some_opinions(place, many)
        place.opinion_set.update(received_on="2026-3-1")
    return here


def client_for(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.mark.slow
def test_an_officer_writes_opens_and_signs_it(town: Township) -> None:
    officer = client_for(Role.COUNTY, town)
    past = "云川县人大常委会2025年工作报告\n全县收集群众意见建议XX条。"
    sent = {**DAYS, "file": SimpleUploadedFile("去年.txt", past.encode())}
    page = officer.post("/county/report/", sent, follow=True).content.decode()
    report = Report.objects.get()
    assert "收集群众意见建议5条" in draft_of_report(report).text
    assert 'href="/county/report/"' in page  # the county's own menu stands around it
    evidence = officer.get(f"/evidence/opinions.received/?report={report.pk}").content.decode()
    assert "各乡镇" in evidence
    assert "town=shuiyuan" in evidence
    signed = {"version": report.version}
    assert officer.post(f"/report/{report.pk}/sign-off/", signed).status_code == 302
    assert report.editions.get().signed_by
    assert report.name in officer.get("/county/report/").content.decode()


def test_a_town_neither_reads_nor_writes_it(town: Township) -> None:
    client_for(Role.COUNTY, town).post("/county/report/", {**DAYS, "source": "blank"})
    clerk, report = client_for(Role.CLERK, town), Report.objects.get()
    assert clerk.get(f"/report/{report.pk}/").status_code == 403
    assert clerk.post(f"/report/{report.pk}/refresh/", {"version": 1}).status_code == 403
    assert report.name not in clerk.get("/report/").content.decode()


@pytest.mark.slow
def test_next_year_begins_from_this_one(town: Township) -> None:
    officer = client_for(Role.COUNTY, town)
    officer.post("/county/report/", {**DAYS, "source": "usual"})
    past = Report.objects.get()
    Report.objects.update(year=2025)
    assert f'value="{past.pk}"' in officer.get("/county/report/").content.decode()
    officer.post("/county/report/", {**DAYS, "source": str(past.pk)})
    again = Report.objects.exclude(pk=past.pk).get()
    assert "收集群众意见建议5条" in draft_of_report(again).text


def test_reversed_date_range_is_refused(town: Township) -> None:
    form = {"first": "2026-6-30", "last": "2026-1-1", "source": "usual"}
    answer = client_for(Role.COUNTY, town).post("/county/report/", form)
    assert answer.status_code == 422
    assert "截止日早于期初" in answer.content.decode()


@pytest.mark.slow
def test_county_report_pictures_carry_over_to_the_next_report(
    town: Township, settings: Settings, tmp_path: Path
) -> None:
    settings.MEDIA_ROOT = tmp_path
    officer = client_for(Role.COUNTY, town)
    sent = {**DAYS, "file": SimpleUploadedFile("去年.docx", last_years_report())}
    assert "没有带过来" not in officer.post("/county/report/", sent, follow=True).content.decode()
    first = Report.objects.get()
    officer.post("/county/report/", {**DAYS, "source": str(first.pk)})
    for report in Report.objects.all():
        keys = draft_of_report(report).pictures
        assert len(keys) == len(pictures_of(report, draft_of_report(report))) == 3
        assert officer.get(f"/report/{report.pk}/pictures/{min(keys)}/").status_code == 200
    clerk = client_for(Role.CLERK, town)
    assert clerk.get(f"/report/{first.pk}/pictures/{min(keys)}/").status_code == 403


@pytest.mark.slow
def test_a_town_gets_the_pictures_of_the_countys_template(
    town: Township, settings: Settings, tmp_path: Path
) -> None:
    settings.MEDIA_ROOT = tmp_path
    file = SimpleUploadedFile("模板.docx", last_years_report())
    client_for(Role.COUNTY, town).post("/county/rules/", {"file": file})
    clerk = client_for(Role.CLERK, town)
    clerk.post("/report/new/", {"source": Template.objects.get().pk, **TIMES})
    report = Report.objects.get()
    assert len(pictures_of(report, draft_of_report(report))) == 3


@pytest.mark.slow
def test_web_residue_cut_from_an_upload_is_named(town: Township) -> None:
    past = "人大工作总结\n依法开展监督。\n【打印本页】【关闭窗口】\n密切联系群众。"
    sent = {**DAYS, "file": SimpleUploadedFile("去年.txt", past.encode())}
    page = client_for(Role.COUNTY, town).post("/county/report/", sent, follow=True).content.decode()
    assert "网页残留和杂物：“【打印本页】【关闭窗口】”" in page
    assert "打印本页" not in draft_of_report(Report.objects.get()).text
