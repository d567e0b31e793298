"""One press for each role on the login page, while the demo's published passwords still hold.

A press is an ordinary login with that password, so it opens nothing that the manual does not.
"""

from dataclasses import dataclass
from typing import NamedTuple

from django import forms
from django.http import HttpRequest
from django.utils import timezone

from daibiao.core.people.models import User
from daibiao.core.places.models import Door
from daibiao.core.places.queries import DEMO_COUNTY
from daibiao.demo.accounts import PASSWORD
from daibiao.demo.dates import MIN_MONTHS_OF_A_FULL_YEAR
from daibiao.demo.vocabulary import MAIN_TOWN_CODE
from daibiao.ops import shared_demo
from daibiao.papers.reports.filling import sample_template
from daibiao.papers.reports.models import Report
from daibiao.web.site import is_from_this_computer

ONLY_HERE = (
    "演示账号的密码是公开的，只能在装着系统的电脑上使用。"
    "要给别人试用，请在那台电脑的“设置 › 访问范围”里勾选共用演示。"
)
CLERK = "maxiaoyun"
ROLES = {
    CLERK: "人大干事",
    "zhuxi": "人大主席",
    "wangjianguo": "代表",
    "jianshe": "承办单位",
    "gaomin": "县人大",
}
ROLES_IN_ENGLISH = {
    CLERK: "Clerk",
    "zhuxi": "Chairperson",
    "wangjianguo": "Deputy",
    "jianshe": "Government office",
    "gaomin": "County congress",
}


class Try(NamedTuple):
    """Something to try as the clerk: its title, what it gives, and both in English."""

    title: str
    result: str
    english: str
    address: str


@dataclass(frozen=True)
class DemoLogins:
    """`roles` are login, label and English label; a villager's phone opens `public_page`."""

    roles: tuple[tuple[str, str, str], ...]
    public_page: str
    tries: tuple[Try, ...]
    clerk: str = CLERK


class DemoLoginForm(forms.Form):
    demo = forms.ChoiceField(choices=list(ROLES.items()))


def pressed_credentials(request: HttpRequest) -> tuple[str, str] | None:
    """Return the login and password that a pressed role stands for; None if none was pressed."""
    form = DemoLoginForm(request.POST)
    return (form.cleaned_data["demo"], PASSWORD) if form.is_valid() else None


def accepts_published_password(request: HttpRequest) -> bool:
    return is_from_this_computer(request) or shared_demo.load().is_on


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
    if CLERK not in users or not shared_demo.is_published(users[CLERK].password):
        return None
    roles = tuple(
        (login, label, ROLES_IN_ENGLISH[login]) for login, label in ROLES.items() if login in users
    )
    return DemoLogins(roles, door.path, _things_to_try())


def _things_to_try() -> tuple[Try, ...]:
    """The speech and the question are about the newest year whose records are nearly whole."""
    speeches = Report.objects.filter(
        township__code=MAIN_TOWN_CODE,
        form="presidium",
        first__month=1,
        last__month__gte=MIN_MONTHS_OF_A_FULL_YEAR,
    )
    speech = speeches.order_by("-year", "pk").only("year").first()
    # Not reversed: this page is served before the other routes are loaded.
    speech_address = f"/report/{speech.pk}/" if speech else "/report/"
    if speech and speech.year != timezone.localdate().year:
        question = f"{speech.year}年接待群众多少人"
    else:
        question = "今年接待群众多少人"
    samples = Report.objects.filter(township__code=MAIN_TOWN_CODE, name=sample_template.NAME)
    sample = samples.order_by("pk").values_list("pk", flat=True).first()
    return (
        Try(
            "填一份模板",
            "样例里的 XX 照台账填上，每个数都列出依据",
            "Fill a template: each XX gets its number from the records",
            f"/report/{sample}/" if sample else "/report/",
        ),
        Try(
            "读一份按台账写成的工作报告",
            "点开任何一个数字，都能看到记录",
            "Read a work report: click any number for its records",
            speech_address,
        ),
        Try(
            "粘贴一条活动通知",
            "得到台账、签到表和信息稿",
            "Paste a notice: get its record and its papers",
            "/paste/",
        ),
        Try(
            f"问“{question}”",
            "得到数字、记录和一句可以复制的话",
            "Ask how many residents were received",
            f"/search/?q={question}",
        ),
    )
