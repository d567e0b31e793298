"""What a pasted notice or account says comes back in the notice to send and on the record sheet."""

from __future__ import annotations

from io import BytesIO

import docx
import pytest
from django.test import Client
from django.urls import reverse

from daibiao.activities.models import Activity
from daibiao.events.models import Event
from daibiao.people.models import Group, Role
from daibiao.places.models import Township
from daibiao.web.desk.pasting.tests.test_pasting import paste, town
from tests.support.builders import a_deputy, an_account

__all__ = ["town"]
pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
NOTICE = (
    "通知：第二代表小组定于11月25日上午9点在柳湾村开展小组活动，学习新修改的代表法，请准时参加。"
)
ACCOUNT = (
    "11月18日，镇人大在柳湾村召开座谈会。代表们认为，灌渠年久失修，应当赶在春灌前清淤。"
    "村民贺长庚说，去年浇地等了半个月。\n"
    "参加：王建国、李秀英"
)


def test_the_notice_keeps_its_subject_and_addressees(clerk: Client, town: Township) -> None:
    Group.objects.create(township=town, name="第二代表小组")
    page = clerk.get(paste(clerk, NOTICE).send(clerk)["Location"])
    notice = page.context["notice"]
    assert "第二代表小组各位代表：" in notice
    assert "内容：学习新修改的代表法\n" in notice

    paste(clerk, f"{notice}王建国\n2. 李秀英").send(clerk)
    assert Event.objects.get().sign_ups.count() == 2


def test_a_shared_name_in_the_list_is_asked_about_once(clerk: Client, town: Township) -> None:
    a_deputy(town, "王建国")
    form = paste(clerk, ACCOUNT.replace("代表们", "王建国代表"))
    assert "有1处称呼" in clerk.get(form.send(clerk)["Location"]).text


@pytest.mark.parametrize(("role", "may_read"), [(Role.CLERK, True), (Role.PRESIDIUM, False)])
def test_the_sheet_has_the_account_for_whoever_may_read_it(
    clerk: Client, town: Township, role: Role, *, may_read: bool
) -> None:
    paste(clerk, ACCOUNT).send(clerk)
    reader = Client()
    reader.force_login(an_account(role, town, "reader"))
    file = reader.get(reverse("row-sheet", args=["activities", Activity.objects.get().pk, "docx"]))
    tables = docx.Document(BytesIO(file.getvalue())).tables
    text = "".join(cell.text for table in tables for row in table.rows for cell in row.cells)
    assert ("灌渠年久失修，应当赶在春灌前清淤" in text) is may_read
    assert "长庚" not in text
    assert "负责人签字" in text
