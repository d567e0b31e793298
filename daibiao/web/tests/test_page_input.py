"""Invalid input on public, phone, county and reminder pages is named, and the rest is kept."""

import re
from datetime import date
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import FailedLogin, Role
from daibiao.core.places.models import Door, Township
from daibiao.county.circulars import send_circular
from daibiao.county.models import Circular, Enclosure, Receipt
from daibiao.office.reminders.models import Urging
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Result, Route
from daibiao.records.plans.models import CalendarLink
from daibiao.records.submissions.actions import issue
from daibiao.web.form_input import MALFORMED
from tests.support.builders import OPERATOR, a_home, a_township, an_account, some_opinions

pytestmark = pytest.mark.django_db


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


def assert_named(answer: Any, field: str, *kept: str) -> None:
    assert answer.status_code == 422
    assert re.search(f'id="(id_)?{field}_error"', answer.text)
    assert [text for text in kept if text not in answer.text] == []


def a_notice(town: Township) -> Circular:
    circular = Circular(county=town.county, title="核对数字", words="请核对。")
    return send_circular(circular=circular, towns=[town], by=OPERATOR)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("field", "value"),
    [("words", ""), ("name", "长" * 200), ("phone", "1" * 200), ("village", "没有的村")],
    ids=["words", "name", "phone", "village"],
)
def test_a_residents_opinion_comes_back(town: Township, field: str, value: str) -> None:
    url = reverse("say", args=[Door.objects.create(home=a_home(town), token="liuwan").token])  # noqa: S106
    sent = {"words": "路灯不亮", "name": "赵金锁", "phone": "09005550123", "form": "opened-1"}
    kept = [text for name, text in sent.items() if name != field]
    answer = Client().post(url, sent | {field: value, "secret": "yes"})
    assert_named(answer, field, *kept)
    assert re.search(r'name="secret"[^>]*checked', answer.text)
    as_json = Client().post(url, sent | {field: value}, headers={"Accept": "application/json"})
    assert (as_json.status_code, list(as_json.json())) == (422, ["error"])
    assert not Opinion.objects.exists()


def test_a_receipt_keeps_a_refused_addition_and_rating(town: Township) -> None:
    opinion = some_opinions(town, 1)[0]
    url = reverse("slip", args=[issue(opinion=opinion, by=OPERATOR).code])
    assert_named(Client().post(url, {"act": "add", "words": "长" * 999}), "words", "长" * 999)
    day = opinion.received_on
    Opinion.objects.update(
        route=Route.VILLAGE, handed_over_on=day, result=Result.CLOSED, resulted_on=day
    )
    assert_named(Client().post(url, {"why": "还有两盏不亮"}), "rating", "还有两盏不亮")
    assert_named(Client().post(url, {"rating": "dissatisfied"}), "why")
    assert MALFORMED in Client().post(url, {"act": "other", "rating": "satisfied"}).text
    assert not Opinion.objects.get().satisfaction


def test_a_deputys_refused_answer_is_not_lost(town: Township) -> None:
    user, phone = an_account(Role.DEPUTY, town), Client()
    phone.force_login(user)
    url = reverse("my-word", args=[some_opinions(town, 1)[0].pk])
    Opinion.objects.update(deputy=user.identities.get().person)
    answer = phone.post(url, {"answer": "下周来修"})
    assert answer.status_code == 422
    assert "下周来修</textarea>" in answer.text
    assert not Opinion.objects.get().answer


def test_the_outbox_is_told_of_a_malformed_entry(town: Township) -> None:
    sent = {"content": "路灯不亮", "key": "a\0", "end": "yes"}
    answer = client_of(Role.DEPUTY, town).post(
        reverse("my-opinion-new"), sent, headers={"Accept": "application/json"}
    )
    assert (answer.status_code, answer.json()) == (422, {"wrong": MALFORMED})


@pytest.mark.slow
@pytest.mark.parametrize(("field", "value"), [("pause", "4"), ("way", "飞鸽"), ("way", "message")])
def test_a_reminder_comes_back(clerk: Client, town: Township, field: str, value: str) -> None:
    deadline = {"book": "opinions", "row": some_opinions(town, 1)[0].pk, "kind": "opinion.screen"}
    sent = deadline | {"way": "phone", "pause": 7, "words": "月底答复"}
    assert_named(clerk.post(reverse("due-urged"), sent | {field: value}), field, "月底答复")
    assert not Urging.objects.exists()


@pytest.mark.slow
def test_the_backlog_keeps_its_ticks_and_reason(clerk: Client, town: Township) -> None:
    some_opinions(town, 2, date(2024, 12, 5))
    key = re.findall('name="matter" value="(.*?)"', clerk.get(reverse("dues")).text)[0]
    sent = {"matter": key, "reason": "逐村核实", "on": "今天", "outcome": "不详"}
    answer = clerk.post(reverse("due-settled"), sent)
    assert_named(answer, "outcome", 'value="逐村核实"')
    assert re.findall(r'name="matter" value="([^"]*)"\s*checked', answer.text) == [key]


def test_a_merge_needs_a_chosen_opinion(clerk: Client, town: Township) -> None:
    url = reverse("opinion-merge", args=[some_opinions(town, 2)[0].pk])
    assert_named(clerk.post(url), "into", "请选一条意见")


def test_the_order_of_towns_keeps_the_other_positions(town: Township) -> None:
    other = a_township("shuyuan", "书院镇", town.county)
    sent = {f"at-{town.pk}": "第一", f"at-{other.pk}": "17"}
    answer = client_of(Role.COUNTY, town).post(reverse("county-order"), sent)
    assert_named(answer, f"at-{town.pk}", 'value="第一"', 'value="17"')


def test_the_name_of_whoever_was_told_comes_back(town: Township) -> None:
    url = reverse("county-notice-told", args=[a_notice(town).pk])
    answer = client_of(Role.COUNTY, town).post(url, {"town": town.code, "heard": "长" * 61})
    assert_named(answer, "heard", "长" * 61)
    assert Receipt.objects.get().read_at is None


def test_a_file_for_the_county_is_asked_for_at_its_field(clerk: Client, town: Township) -> None:
    not_a_sheet = SimpleUploadedFile("答复单.xlsx", b"\x00\x01")
    assert_named(clerk.post(reverse("above-answers")), "answers")
    assert_named(clerk.post(reverse("above-answers"), {"answers": not_a_sheet}), "answers")
    notice = a_notice(town)
    Enclosure.objects.create(circular=notice, name="表.xlsx", content=b"x", is_form=True)
    assert_named(clerk.post(reverse("above-notice-return", args=[notice.pk])), "table")


@pytest.mark.slow
def test_an_unknown_button_does_not_act_as_another(clerk: Client, town: Township) -> None:
    board = reverse("home-set", args=[a_home(town).pk])
    for url, sent in ((reverse("calendar-link"), {"do": "revok"}), (board, {"size": "a4"})):
        assert MALFORMED in clerk.post(url, sent, follow=True).text
    assert not CalendarLink.objects.exists()


@pytest.mark.parametrize("password", ["", "a\0b"])
def test_a_malformed_password_counts_as_a_wrong_one(password: str) -> None:
    answer = Client().post(reverse("login"), {"username": "maxiaoyun", "password": password})
    assert (answer.status_code, FailedLogin.objects.count()) == (200, 1)
    assert 'value="maxiaoyun"' in answer.text
