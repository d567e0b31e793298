"""Slips with a code for deputies' telephones, and which telephones are logged in."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from daibiao.lib.qr import svg
from daibiao.people import factors
from daibiao.people.actions import end_device, hand_out_code, hand_out_codes
from daibiao.people.models import Identity, Login, Person, Role
from daibiao.people.queries import mandates_in_office
from daibiao.people.rules import CODE_DAYS
from daibiao.registers.author import NotAllowed
from daibiao.slips.rules import format_code
from daibiao.web.desk.access import Desk
from daibiao.web.desk.accounts.keepers import keeper_at, theirs
from daibiao.web.site import origin_of, site_of

# who is ticked when the page opens
CHOICES = (("new", "还没用手机登录的"), ("all", "全部"), ("none", "都不勾，我自己选"))
NOBODY = "还没有选人。先勾出要发小条的代表。"
NO_CLERK = "登录小条由本乡镇人大干事发。"


@dataclass(frozen=True)
class Slip:
    name: str
    village: str
    code: str
    picture: str


@dataclass(frozen=True)
class CodeLine:
    """A deputy in office; `phones` are logged in.

    `by_password`: who also keeps the books or has a second factor gets no slip.
    """

    person: Person
    phones: int
    by_password: bool


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def codes(request: HttpRequest) -> HttpResponse:
    """The sheet is the answer itself: the codes are nowhere kept to be shown again."""
    desk, keeper = keeper_at(request)
    if Role.DEPUTY not in keeper.roles:
        raise PermissionDenied(NO_CLERK)
    lines = lines_of(desk)
    if request.method != "POST":
        who = request.GET.get("who", "new")
        context = {
            "desk": desk,
            "lines": lines,
            "who": who,
            "choices": CHOICES,
        }
        return render(request, "desk/accounts/codes.html", context)
    wanted = set(request.POST.getlist("person"))
    chosen = [
        line.person for line in lines if str(line.person.pk) in wanted and not line.by_password
    ]
    if not chosen:
        messages.error(request, NOBODY)
        return redirect("entry-codes")
    return _sheet(request, desk, hand_out_codes(persons=chosen, by=desk.author))


def lines_of(desk: Desk) -> list[CodeLine]:
    """A fixed number of queries, however many deputies there are."""
    in_office = mandates_in_office(timezone.localdate()).filter(person__township=desk.town)
    people = Person.objects.filter(pk__in=in_office.values("person")).select_related("village")
    seats = Identity.objects.filter(role=Role.DEPUTY, person__in=people, user__is_active=True)
    whose = dict(seats.order_by("-user").values_list("person", "user"))
    users = set(whose.values())
    others = Identity.objects.filter(user__in=users).exclude(role=Role.DEPUTY)
    with_more = set(others.values_list("user", flat=True)) | factors.on_among(sorted(users))
    phones = Counter(
        Login.objects.filter(user__in=users, by_code=True, ended_at=None).values_list(
            "user", flat=True
        )
    )
    return [
        CodeLine(person, phones[whose.get(person.pk, 0)], whose.get(person.pk) in with_more)
        for person in people.order_by("village", "name")
    ]


@never_cache
@require_POST
def one_code(request: HttpRequest, account: int) -> HttpResponse:
    """For one deputy who lost the slip or has a new telephone."""
    desk, keeper = keeper_at(request)
    user = theirs(keeper, account)
    try:
        code = hand_out_code(user=user, by=desk.author)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    except ValidationError as wrong:
        messages.error(request, "".join(wrong.messages))
        return redirect("one-account", account)
    person = user.identities.select_related("person__village").get().person
    return _sheet(request, desk, [(person, code)] if person else [])


@require_POST
def end(request: HttpRequest, account: int) -> HttpResponse:
    """A telephone was lost: it is out at once."""
    desk, keeper = keeper_at(request)
    user, key = theirs(keeper, account), request.POST.get("login", "")
    login = get_object_or_404(user.logins, pk=key if key.isdecimal() else 0)
    try:
        end_device(login=login, by=desk.author)
    except NotAllowed as refused:
        raise PermissionDenied(str(refused)) from refused
    messages.info(request, f"{user}的那处登录已退出。")
    return redirect("one-account", account)


def _sheet(request: HttpRequest, desk: Desk, given: Iterable[tuple[Person, str]]) -> HttpResponse:
    site = site_of(request)
    slips = [
        Slip(
            name=person.name,
            village=str(person.village or ""),
            code=format_code(code),
            picture=svg(site + reverse("come-in-by", args=[code]), f"{person.name}的登录二维码")
            if site
            else "",
        )
        for person, code in given
    ]
    context = {
        "desk": desk,
        "slips": slips,
        "site": site,
        "until": timezone.localdate() + timedelta(days=CODE_DAYS),
        "origin": origin_of(request),
    }
    return render(request, "desk/accounts/sheet.html", context)
