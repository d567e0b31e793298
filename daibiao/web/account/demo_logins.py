"""One press for each role on the login page, while the demo's published passwords still hold.

A press is an ordinary login with that password, so it opens nothing that the manual does not.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache

from django import forms
from django.contrib.auth.hashers import check_password
from django.http import HttpRequest

from daibiao.demo.accounts import PASSWORD
from daibiao.demo.vocabulary import MAIN_TOWN_CODE
from daibiao.people.models import User
from daibiao.places.models import Door
from daibiao.places.queries import DEMO_COUNTY

CLERK = "maxiaoyun"
ROLES = {
    CLERK: "人大干事",
    "zhuxi": "人大主席",
    "wangjianguo": "代表",
    "jianshe": "承办单位",
    "gaomin": "县人大",
}
TRIES = (
    ("读一份按台账写成的工作报告", "点开任何一个数字，都能看到记录", "/report/"),
    ("粘贴一条活动通知", "得到台账、签到表和信息稿", "/paste/"),
    ("问“今年接待群众多少人”", "得到数字、记录和一句可以复制的话", "/search/?q=今年接待群众多少人"),
)


@dataclass(frozen=True)
class DemoLogins:
    """`roles` are pairs of login and label; `public_page` is what a villager's phone opens."""

    roles: tuple[tuple[str, str], ...]
    public_page: str
    clerk: str = CLERK
    tries: tuple[tuple[str, str, str], ...] = TRIES


class DemoLoginForm(forms.Form):
    demo = forms.ChoiceField(choices=list(ROLES.items()))


def pressed_credentials(request: HttpRequest) -> tuple[str, str] | None:
    """Return the login and password that a pressed role stands for; None if none was pressed."""
    form = DemoLoginForm(request.POST)
    return (form.cleaned_data["demo"], PASSWORD) if form.is_valid() else None


def find_demo_logins() -> DemoLogins | None:
    """Return None unless this is demo data and its clerk still has the published password."""
    doors = Door.objects.filter(
        home__township__county__name=DEMO_COUNTY,
        home__township__code=MAIN_TOWN_CODE,
        closed_on=None,
    )
    door = doors.order_by("pk").first()
    if door is None:
        return None
    users = User.objects.filter(username__in=ROLES, is_active=True).in_bulk(field_name="username")
    if CLERK not in users or not _is_demo_password(users[CLERK].password):
        return None
    return DemoLogins(tuple(role for role in ROLES.items() if role[0] in users), door.path)


@lru_cache(maxsize=4)
def _is_demo_password(encoded: str) -> bool:
    """Cached, because hashing is slow on purpose."""
    return check_password(PASSWORD, encoded)
