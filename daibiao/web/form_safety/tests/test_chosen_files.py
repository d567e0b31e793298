"""A file that was chosen survives its form's error."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from pytest_django import Settings

from daibiao.core.files.models import Attachment
from daibiao.core.places.models import Door
from daibiao.county.models import Enclosure
from daibiao.demo.photos import PICTURES
from tests.support.builders import a_home
from tests.support.five_roles import Roles
from tests.support.forms import PageForm, form_having, open_form
from tests.support.marked_files import a_marked_workbook

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
NOTICE = "/county/notices/new/"


@pytest.fixture
def roles(settings: Settings, tmp_path: Path) -> Roles:
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)
    return Roles()


def refused_notice(roles: Roles) -> PageForm:
    files = [SimpleUploadedFile(name, f"{name}的内容".encode()) for name in ("甲.txt", "乙.txt")]
    answer = open_form(roles.county, NOTICE, "title").send(roles.county, enclosed=files)
    return form_having(answer, NOTICE, "title")


@pytest.mark.parametrize(
    ("changes", "stored"),
    [
        ({}, ["甲.txt", "乙.txt"]),
        ({"_chosen.enclosed": []}, []),
        ({"_chosen.enclosed": "guessed"}, []),
        ({"enclosed": "丙.txt"}, ["丙.txt"]),
    ],
)
def test_files_are_kept_over_two_errors_unless_unticked_or_replaced(
    roles: Roles, changes: dict[str, Any], stored: list[str]
) -> None:
    form = form_having(refused_notice(roles).send(roles.county, title="通知"), NOTICE, "title")
    assert "_chosen.enclosed" in form.values
    if name := changes.get("enclosed"):
        changes = {"enclosed": SimpleUploadedFile(name, f"{name}的内容".encode())}
    assert form.send(roles.county, words="请阅", **changes).status_code == 302
    assert [(one.name, bytes(one.content).decode()) for one in Enclosure.objects.all()] == [
        (name, f"{name}的内容") for name in stored
    ]


def test_kept_files_are_encrypted(roles: Roles, settings: Settings) -> None:
    refused_notice(roles)
    (file,) = settings.CONFIGURATION.sent_forms.glob("*.files")
    assert "甲".encode() not in file.read_bytes()


def test_a_visitors_photograph_survives(roles: Roles) -> None:
    page = f"{Door.objects.create(home=a_home(roles.town), token='liuwan').path}say/"  # noqa: S106
    photo = SimpleUploadedFile("a.jpg", (PICTURES / "lamps.jpg").read_bytes())
    refusal = open_form(roles.villager, page, "words").send(
        roles.villager, words="长" * 5000, photo=photo
    )
    form_having(refusal, page, "words").send(roles.villager, words="路灯不亮")
    assert Attachment.objects.get().name == "a.jpg"


def test_hidden_cells_that_must_stay_are_named_before_a_notice_goes(roles: Roles) -> None:
    file = SimpleUploadedFile("表.xlsx", a_marked_workbook())
    form = open_form(roles.county, NOTICE, "title")
    asked = form.send(roles.county, title="通知", words="请阅", enclosed=file)
    assert not Enclosure.objects.exists()
    assert "“选项”" in asked.text
    form_having(asked, NOTICE, "hidden_seen").send(roles.county, hidden_seen="on")
    assert Enclosure.objects.get().name == "表.xlsx"
