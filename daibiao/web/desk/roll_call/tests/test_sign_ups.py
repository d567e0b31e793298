"""A planned event keeps the replies to its notice. Nobody attends by signing up."""

import re
from datetime import UTC, datetime

import pytest
import time_machine
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import Nickname, Person, Role
from daibiao.records.activities.models import Training
from daibiao.records.events.models import Attendance, SignUp, UnclearReply
from tests.support.builders import a_deputy, a_township, an_account
from tests.support.forms import confirm_questions, form_having, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
CHAIN = "#接龙\n1. 孙建平 参加\n2. 李桂芳\n3. 周永强 请假 住院\n"


@pytest.fixture
def clerk() -> Client:
    town, client = a_township(), Client()
    for name in ("孙建平", "李桂芳", "周永强", "吴海燕", "王玉梅"):
        a_deputy(town, name)
    client.force_login(an_account(Role.CLERK, town))
    form = open_form(client, "/registers/trainings/new/", "event__title")
    form.send(client, event__title="履职培训", event__held_on="2025-11-25", category="law")
    return client


def address() -> str:
    return f"/registers/trainings/{Training.objects.get().pk}/"


def reply(clerk: Client, **values: object) -> str:
    open_form(clerk, address(), "chain").send(clerk, **values)
    return str(clerk.get(address()).text)


def signed_up() -> set[str]:
    return set(SignUp.objects.values_list("person__name", flat=True))


@pytest.mark.slow
def test_a_growing_chain_leaves_the_names_not_heard_from(clerk: Client) -> None:
    assert "还没有回话的代表：吴海燕、王玉梅。" in reply(clerk, chain=CHAIN)
    page = reply(clerk, chain=f"{CHAIN}4. 吴海燕\n5. 平安是福\n")
    assert "还没有回话的代表：王玉梅。" in page
    assert "待确认 1 行" in page
    assert [*Attendance.objects.values_list("person__name", "reason")] == [("周永强", "住院")]
    assert Training.objects.get().event.standing == "planned"


@pytest.mark.slow
def test_a_later_reply_or_a_tick_replaces_an_earlier_one(clerk: Client) -> None:
    reply(clerk, chain=CHAIN)
    reply(clerk, chain="1. 孙建平 请假\n2. 周永强 参加")
    assert signed_up() == {"李桂芳", "周永强"}
    assert Attendance.objects.get(standing="confirmed").person.name == "孙建平"
    ticked = Person.objects.filter(name__in=("周永强", "王玉梅")).values_list("pk", flat=True)
    reply(clerk, coming=[*map(str, ticked)])
    assert signed_up() == {"周永强", "王玉梅"}


@pytest.mark.slow
def test_the_roll_is_preselected_only_on_the_day(clerk: Client) -> None:
    def ticked() -> int:
        page = clerk.get(f"{address()}roll/").text
        return len(re.findall(r'<input[^>]*name="here"[^>]*\bchecked', page))

    reply(clerk, chain=CHAIN)
    assert ticked() == 0
    with time_machine.travel(datetime(2025, 11, 25, 2, tzinfo=UTC)):
        clerk.force_login(an_account(Role.CLERK, Training.objects.get().event.township, "second"))
        assert ticked() == 2
    assert not Attendance.objects.filter(presence="present").exists()


@pytest.mark.slow
def test_another_day_needs_new_replies(clerk: Client) -> None:
    reply(clerk, chain=f"{CHAIN}4. 吴海燕 待定")
    confirm_questions(clerk, open_form(clerk, f"{address()}edit/", "seen"), event__held_on="1127")
    assert signed_up() == set()
    assert not UnclearReply.objects.exists()


UNCLEAR = """1. 孙建平
2. 李桂芳
3. 周永强 有事去不了
4. 吴海燕 家里有事请个假
5. 李桂芳 赶不回来"""


def settle(clerk: Client, words: str, answer: str, **more: object) -> str:
    line = UnclearReply.objects.get(line__contains=words)
    url = reverse("roll-replies", args=["trainings", Training.objects.get().pk])
    values = {f"{line.pk}-{name}": value for name, value in {"answer": answer, **more}.items()}
    return str(clerk.post(url, {"lines": line.pk, **values}, follow=True).text)


def open_lines(page: str) -> list[str]:
    return re.findall(r'<q id="line-\d+">(.*?)</q>', page)


@pytest.mark.slow
def test_an_unclear_line_stays_in_the_box_and_counts_as_answered(clerk: Client) -> None:
    reply(clerk, chain=UNCLEAR)
    page = reply(clerk, chain=UNCLEAR)
    assert [line[:3] for line in open_lines(page)] == ["周永强", "吴海燕", "李桂芳"]
    assert "还没有回话的代表：王玉梅。" in page
    with time_machine.travel(datetime(2025, 11, 25, 2, tzinfo=UTC)):
        clerk.force_login(an_account(Role.CLERK, Training.objects.get().event.township, "second"))
        roll = clerk.get(f"{address()}roll/").text
    ticked = re.findall(r'<input[^>]*name="here" value="(\d+)"[^>]*\bchecked', roll)
    assert ticked == [str(Person.objects.get(name="孙建平").pk)]


@pytest.mark.slow
def test_a_settled_line_is_not_asked_about_again(clerk: Client) -> None:
    reply(clerk, chain=UNCLEAR)
    settle(clerk, "李桂芳", "leave")
    settle(clerk, "吴海燕", "present")
    assert "还没有回话的代表：周永强、王玉梅。" in settle(clerk, "周永强", "aside")
    page = reply(clerk, chain=f"{UNCLEAR}\n6. 王玉梅")
    assert open_lines(page) == []
    assert signed_up() == {"孙建平", "吴海燕", "王玉梅"}
    assert Attendance.objects.get(standing="confirmed").person.name == "李桂芳"


@pytest.mark.slow
def test_a_later_clear_line_settles_an_unclear_one(clerk: Client) -> None:
    reply(clerk, chain=UNCLEAR)
    page = reply(clerk, chain=f"{UNCLEAR}\n6. 周永强 参加\n7. 孙建平 请假")
    assert [line[:3] for line in open_lines(page)] == ["吴海燕", "李桂芳"]
    assert "周永强" in signed_up()
    assert "孙建平" not in signed_up()


@pytest.mark.slow
def test_a_line_without_a_name_is_given_to_a_deputy(clerk: Client) -> None:
    page = reply(clerk, chain="1. 孙建平\n2. 平安是福\n3. 老周")
    assert "还没有回话的代表：李桂芳、吴海燕、王玉梅。" in page
    assert "请选“平安是福”是哪位代表" in settle(clerk, "平安是福", "present")
    settle(clerk, "平安是福", "present", person=Person.objects.get(name="王玉梅").pk)
    assert signed_up() == {"孙建平", "王玉梅"}
    assert Nickname.objects.get(name="平安是福").person.name == "王玉梅"


DOUBTFUL = "1. 孙建平 没问题不请假\n2. 李桂芳 帮王玉梅请假\n3. 周永强 病假，要去县医院"


@pytest.mark.slow
def test_several_unclear_lines_are_settled_in_one_form(clerk: Client) -> None:
    assert len(open_lines(reply(clerk, chain=DOUBTFUL))) == 3
    assert not Attendance.objects.exists()
    first = UnclearReply.objects.get(person__name="孙建平")
    open_form(clerk, address(), "lines").send(clerk, **{f"{first.pk}-answer": "present"})
    assert signed_up() == {"孙建平"}
    leaves = Attendance.objects.values_list("person__name", "presence", "reason")
    assert [*leaves] == [("周永强", "sick", "要去县医院")]
    assert open_lines(clerk.get(address()).text) == ["李桂芳 帮王玉梅请假"]


@pytest.mark.slow
def test_the_roll_call_offers_both_answers(clerk: Client) -> None:
    url, key = f"{address()}roll/", Person.objects.get(name="孙建平").pk
    page = open_form(clerk, url, "seen").send(clerk, chain=DOUBTFUL, read="1")
    answers = {"ask-0": f"{key}:present", "ask-1": ""}
    with time_machine.travel(datetime(2025, 11, 25, 2, tzinfo=UTC)):
        clerk.force_login(an_account(Role.CLERK, Training.objects.get().event.township, "second"))
        form_having(page, url, "seen").send(clerk, **answers)
    marks = dict(Attendance.objects.values_list("person__name", "presence"))
    assert marks == {"孙建平": "present", "周永强": "sick"}
