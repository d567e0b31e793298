"""A row typed a second time: the form says that one like it is registered."""

from __future__ import annotations

import pytest
from django.test import Client

from daibiao.demo.builders import a_township, an_account
from daibiao.matters.models import Opinion
from daibiao.people.models import Role

pytestmark = pytest.mark.django_db
NEW, COUNTS = "/registers/opinions/new/", "/registers/opinions/counts/"
WARNING = "相像的一条"
SAID = {
    "received_on": "2025-11-18",
    "content": "村口路灯不亮",
    "channel": "visit",
    "result": "open",
}


@pytest.fixture
def clerk() -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, a_township()))
    return client


def noted(clerk: Client, form: dict[str, str]) -> str:
    return clerk.post(COUNTS, form).content.decode()


def test_a_row_like_one_that_is_registered_is_pointed_out_and_not_refused(clerk: Client) -> None:
    assert WARNING not in noted(clerk, SAID)
    first = clerk.post(NEW, SAID)
    assert WARNING in noted(clerk, SAID)
    assert f'href="{first["Location"]}"' in noted(clerk, SAID)
    assert clerk.post(NEW, SAID).status_code == 302
    assert Opinion.objects.count() == 2


def test_another_day_another_row_and_an_empty_form_are_like_nothing(clerk: Client) -> None:
    clerk.post(NEW, SAID)
    assert WARNING not in noted(clerk, SAID | {"received_on": "2025-11-19"})
    assert WARNING not in noted(clerk, SAID | {"content": "路灯已经修好"})
    assert WARNING not in noted(clerk, {"content": ""})


def test_a_row_that_is_being_changed_is_not_like_itself(clerk: Client) -> None:
    clerk.post(NEW, SAID)
    assert WARNING not in noted(clerk, SAID | {"row": str(Opinion.objects.get().pk)})


def test_a_void_row_warns_of_nothing(clerk: Client) -> None:
    clerk.post(NEW, SAID)
    Opinion.objects.update(standing="void")
    assert WARNING not in noted(clerk, SAID)


def test_another_township_s_row_warns_of_nothing(clerk: Client) -> None:
    clerk.post(NEW, SAID)
    neighbour = Client()
    neighbour.force_login(an_account(Role.CLERK, a_township("shuiyuan", "水源镇"), login="linzhen"))
    assert WARNING not in noted(neighbour, SAID)


def test_a_press_joins_two_opinions_and_only_a_press_does(clerk: Client) -> None:
    form = SAID | {"content": "村口路灯坏了，晚上走黑路"}
    clerk.post(NEW, form)
    clerk.post(NEW, form | {"content": "灯不亮，学生放学摸黑"})
    first, second = Opinion.objects.order_by("pk")
    page = clerk.get(f"/registers/opinions/{second.pk}/same/").content.decode()
    assert "是同一件事，并进去" in page
    assert second.merged_into is None
    clerk.post(f"/opinions/{second.pk}/merge/", {"into": first.pk})
    second.refresh_from_db()
    assert second.merged_into == first
