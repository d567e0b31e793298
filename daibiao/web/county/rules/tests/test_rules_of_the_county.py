"""全县规定: what the county's pages write, and what the town's pages then say."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.files.pictures import normalize_picture
from daibiao.core.files.queries import files_of
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Role
from daibiao.core.places.models import LocalValue, Township
from daibiao.papers.reports.drafts.parsing import UploadedReport, plain_document
from daibiao.papers.reports.export.templates import save_county_template
from daibiao.papers.reports.models import Report, Template
from daibiao.records.homes.models import HomeStandard
from daibiao.web.tests.reporting import TIMES
from tests.support.builders import OPERATOR, a_county, a_township, an_account

pytestmark = pytest.mark.django_db
HERE = "/county/rules/numbers/opinion.told_back_days/"
THERE = "/settings/parameters/opinion.told_back_days/"
FORM_DATA = {"value": "7", "since": "2025-01-01", "source": "云人发〔2025〕3号"}


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


@pytest.fixture
def officer(town: Township) -> Client:
    return client_of(Role.COUNTY, town)


@pytest.fixture
def clerk(town: Township) -> Client:
    return client_of(Role.CLERK, town)


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


def seen() -> str:
    """What the town's page says of the only number that there is."""
    row = LocalValue.objects.get()
    return f"{row.pk}:{row.value}:{row.since}"


def test_a_fixed_number_cannot_be_set_by_the_town(officer: Client, clerk: Client) -> None:
    officer.post(HERE, {**FORM_DATA, "may": "fixed"})
    page = clerk.get(THERE).content.decode()
    assert "全县规定，乡镇不能改" in page
    assert 'name="value"' not in page
    own = {**FORM_DATA, "value": "9", "place": "town", "seen": seen()}
    assert "这一项由全县统一规定" in clerk.post(THERE, own).content.decode()
    assert LocalValue.objects.get().value == 7


def test_an_open_number_can_be_set_otherwise_and_the_county_sees_it(
    officer: Client, clerk: Client
) -> None:
    officer.post(HERE, {**FORM_DATA, "may": "open"})
    assert "全县规定，本乡镇可以另定" in clerk.get(THERE).content.decode()
    own = {**FORM_DATA, "value": "9", "place": "town", "seen": seen()}
    clerk.post(THERE, own)
    assert "乡镇自己定的" in officer.get(HERE).content.decode()
    officer.post(HERE, {"withdraw": str(LocalValue.objects.get(value=7).pk)})
    assert LocalValue.objects.get(withdrawn=False).value == 9


def test_invalid_county_value_is_refused(officer: Client) -> None:
    answer = officer.post(HERE, {**FORM_DATA, "value": "900", "may": "fixed"})
    assert answer.status_code == 422
    assert "900" in answer.content.decode()
    assert not LocalValue.objects.exists()


def test_the_county_takes_back_only_its_own(officer: Client, clerk: Client) -> None:
    clerk.post(THERE, {**FORM_DATA, "place": "town", "seen": ""})
    officer.post(HERE, {"withdraw": str(LocalValue.objects.get().pk)})
    assert not LocalValue.objects.get().withdrawn


def test_a_fixed_standard_stands_in_the_town_and_cannot_be_opened_there(
    officer: Client, clerk: Client
) -> None:
    items = {"name": "全县十有", "items": "设施：桌椅"}
    officer.post("/county/rules/standards/new/", {**items, "is_fixed": "True"})
    page = clerk.get("/settings/standards/").content.decode()
    assert "全县十有" in page
    assert "全县规定" in page
    standard = HomeStandard.objects.get()
    assert clerk.post(f"/settings/standards/{standard.pk}/", items).status_code == 404


def test_an_open_standard_is_taken_and_changed(officer: Client, clerk: Client) -> None:
    items = {"name": "五有", "items": "设施：桌椅"}
    officer.post("/county/rules/standards/new/", {**items, "is_fixed": "False"})
    begun = clerk.get("/settings/standards/new/", {"from": "五有"}).content.decode()
    assert "设施：桌椅" in begun
    clerk.post("/settings/standards/new/", {**items, "items": "设施：桌椅\n设施：书柜"})
    own = HomeStandard.objects.get(township__isnull=False)
    assert own.items.count() == 2


def test_a_wrong_line_of_a_standard_is_named(officer: Client) -> None:
    form = {"name": "五有", "items": "设施：", "is_fixed": "True"}
    answer = officer.post("/county/rules/standards/new/", form)
    assert answer.status_code == 422
    assert "“设施：”：每条请写" in answer.content.decode()


@pytest.mark.slow
def test_a_report_begins_from_the_countys_template(officer: Client, clerk: Client) -> None:
    text = "青山镇2024年小结\n组织培训3场次。"
    sent = SimpleUploadedFile("小结.txt", text.encode())
    officer.post("/county/rules/", {"file": sent})
    template = Template.objects.get()
    assert "县里给的模板" in clerk.get("/report/").content.decode()
    clerk.post("/report/new/", {"source": template.pk, **TIMES})
    assert "小结" in Report.objects.get().name
    officer.post(f"/county/rules/templates/{template.pk}/drop/")
    assert "县里给的模板" not in clerk.get("/report/new/").content.decode()
    assert Report.objects.exists()


def test_a_file_that_is_no_text_is_refused_at_its_place(officer: Client) -> None:
    sent = SimpleUploadedFile("照片.docx", b"\x89PNG\r\n\x1a\n\x00\x00")
    answer = officer.post("/county/rules/", {"file": sent})
    assert answer.status_code == 422
    assert not Template.objects.exists()


def test_a_replaced_template_drops_its_old_picture(db: None) -> None:
    county = a_county()
    for colour in ("teal", "red"):
        past = UploadedReport(
            plain_document("培训XX场次。"),
            pictures={colour: normalize_picture(a_photo(colour=colour))},
        )
        template = save_county_template(county=county, name="小结", past=past, by=OPERATOR)
    assert [file.brought for file in files_of(template)] == ["red"]
