"""A unit's second reply, and what the pages say of it to each person."""

from datetime import date
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from lxml import html

from daibiao.core.files.models import Attachment
from daibiao.core.notifications.models import Notice
from daibiao.core.people.entry_codes import issue_codes
from daibiao.core.people.models import User
from daibiao.core.places.models import Door
from daibiao.demo.photos import PICTURES
from daibiao.records.matters.assignments import Assignment, assign_units
from daibiao.records.matters.models import Suggestion
from daibiao.records.matters.replies import ReplyRating, open_next_round, rate_reply
from tests.support.builders import OPERATOR, a_deputy, a_home
from tests.support.five_roles import Roles, read
from tests.support.forms import form_having, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TODAY = date(2025, 11, 20)
REPLY = {"met_on": TODAY, "on": TODAY, "result_class": "B", "words": "明年修", "signer": "李主任"}
REPLY |= {"contact": "小王"}
PROMISE = {"promise": "修好石桥", "promise_due": "2026-06-30"}


@pytest.fixture
def roles() -> Roles:
    return Roles()


@pytest.fixture
def paper(roles: Roles) -> Suggestion:
    paper = roles.suggestion()
    assign_units(paper=paper, hands=Assignment(lead=roles.handler), on=TODAY, by=OPERATOR)
    return paper


def a_photo() -> SimpleUploadedFile:
    return SimpleUploadedFile("桥.jpg", (PICTURES / "lamps.jpg").read_bytes())


def reply(roles: Roles, paper: Suggestion, **typed: Any) -> Any:
    form = open_form(roles.unit, f"/unit/suggestions/{paper.pk}/reply/", "words")
    return form.send(roles.unit, **(REPLY | typed))


def reject(paper: Suggestion) -> None:
    marks = ReplyRating(result="dissatisfied", attitude="satisfied", reason="没有修")
    rate_reply(paper=paper, marks=marks, on=TODAY, by=OPERATOR)
    open_next_round(paper=paper, on=TODAY, by=OPERATOR)


def test_a_units_photograph_survives_an_error(roles: Roles, paper: Suggestion) -> None:
    refusal = reply(roles, paper, photo=a_photo())
    form = form_having(refusal, f"/unit/suggestions/{paper.pk}/reply/", "words")
    assert form.send(roles.unit, **PROMISE).status_code == 302
    assert Attachment.objects.get().name == "桥.jpg"


def test_a_second_reply_may_repeat_a_photograph_and_uphold_a_promise(
    roles: Roles, paper: Suggestion
) -> None:
    reply(roles, paper, photo=a_photo(), **PROMISE)
    reject(paper)
    upheld = {f"earlier-{paper.commitments.get().pk}": "stands"}
    assert reply(roles, paper, photo=a_photo(), **upheld).status_code == 302
    assert Attachment.objects.get().round == 1
    page = html.fromstring(read(roles.unit, f"/unit/suggestions/{paper.pk}/"))
    turns = page.xpath("//ol[contains(@class, 'turns')]/li")
    assert ["修好石桥" in turn.text_content() for turn in turns] == [True, True]
    assert "第1次办理的结果" in read(roles.clerk, f"/registers/suggestions/{paper.pk}/")


def test_a_corrected_reply_is_announced_as_one(roles: Roles, paper: Suggestion) -> None:
    reply(roles, paper, **PROMISE)
    first = Notice.objects.latest("pk").words
    address = reverse("unit-reply", args=["suggestions", paper.pk])
    open_form(roles.unit, address, "words").send(roles.unit, words="今年修")
    assert Notice.objects.latest("pk").words == f"{roles.handler}更正了答复。{first}"


def test_a_promise_that_a_unit_may_have_to_give_is_not_marked_optional(
    roles: Roles, paper: Suggestion
) -> None:
    page = html.fromstring(read(roles.unit, f"/unit/suggestions/{paper.pk}/reply/"))
    labels = ["".join(label.text_content().split()) for label in page.iter("label")]
    assert {"承诺事项", "承诺办成日期"} <= {*labels}


def test_the_clerk_sees_a_reply_as_the_public_will(roles: Roles, paper: Suggestion) -> None:
    reply(roles, paper, words="已上门看过，刘桂芳说桥面太滑，她老伴瘫痪在床。", **PROMISE)
    Suggestion.objects.update(published_on=TODAY)
    door = Door.objects.create(home=a_home(roles.town), token="liuwan").path  # noqa: S106
    shown = "已上门看过，刘**说桥面太滑，（略）。"
    assert shown in read(roles.villager, f"{door}answers/")
    assert shown in read(roles.clerk, f"/registers/suggestions/{paper.pk}/")


def test_a_visitor_is_told_of_secrecy_and_of_a_bad_picture_in_her_own_terms(roles: Roles) -> None:
    page = f"{Door.objects.create(home=a_home(roles.town), token='liuwan').path}say/"  # noqa: S106
    form = open_form(roles.villager, page, "words")
    bad = form.send(roles.villager, words="路灯不亮", photo=SimpleUploadedFile("a.jpg", b"abcdef"))
    assert ("请重新拍一张" in bad.text, "PDF" in bad.text) == (True, False)
    slip = form.send(roles.villager, words="路灯不亮", secret=True)["Location"]
    assert "已按您的要求保密" in read(roles.villager, slip)


def test_a_restored_account_without_a_password_needs_a_slip(roles: Roles) -> None:
    issue_codes(persons=[a_deputy(roles.town, "李二梅")], by=OPERATOR)
    account = User.objects.get(name="李二梅").pk
    for verb in ("close", "reopen"):
        page = roles.clerk.post(reverse("account-act", args=[account, verb]), follow=True)
    assert "已恢复，请再给本人一张登录小条" in page.text
