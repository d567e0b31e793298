"""Atomically create the first office of an empty installation: a township's, or a county's."""

from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.db import transaction

from daibiao.core.people.actions import begin_term, grant, open_account
from daibiao.core.people.models import Identity, Role, Term, User
from daibiao.core.people.queries import usual_level
from daibiao.core.places.actions import TownshipPlan, create_township, found_county
from daibiao.core.places.models import County, Township
from daibiao.core.registers.author import Author
from daibiao.county.township_list import list_townships
from daibiao.lib.pinyin import readings
from daibiao.lib.refusal import Refused

PLACE_SUFFIXES = ("民族乡", "街道", "镇", "乡")
CODE_LENGTH = 36


class NotEmpty(Refused):
    """这里已经有账号了，请直接登录。"""


@dataclass(frozen=True, kw_only=True)
class NewOffice:
    """Either `town` is an existing township or `plan` describes a new one."""

    name: str
    password: str
    plan: TownshipPlan | None = None
    term: int | None = None
    town: Township | None = None


@transaction.atomic
def create_first_office(office: NewOffice) -> User:
    """Create the office and return the clerk's account, whose login is the clerk's name.

    Raises NotEmpty, TownshipExists or ValidationError, and then creates nothing.
    """
    by = Author.operator()
    if User.objects.select_for_update().exists():
        raise NotEmpty(NotEmpty.__doc__)
    town = office.town or _create_town(office, by)
    user = open_account(login=office.name, password=office.password, name=office.name, by=by)
    grant(identity=Identity(user=user, role=Role.CLERK, township=town), by=by)
    return user


@transaction.atomic
def create_first_county(*, county: str, townships: list[str], name: str, password: str) -> User:
    """Create a county with its list of townships, and return the account of its officer.

    Raises NotEmpty or ValidationError, and then creates nothing.
    """
    by = Author.operator()
    if User.objects.select_for_update().exists():
        raise NotEmpty(NotEmpty.__doc__)
    place = County.objects.filter(name=county).first()
    place = place or found_county(county=County(name=county), by=by)
    list_townships(county=place, names=townships, by=by)
    user = open_account(login=name, password=password, name=name, by=by)
    grant(identity=Identity(user=user, role=Role.COUNTY, county=place), by=by)
    return user


def _create_town(office: NewOffice, by: Author) -> Township:
    if office.plan is None:
        raise ValidationError("没有写乡镇。")
    town = create_township(code=generate_code(office.plan.name), plan=office.plan, by=by)
    if office.term:
        begin_term(term=Term(township=town, level=usual_level(town), number=office.term), by=by)
    return town


def generate_code(name: str) -> str:
    """A free code, spelled like the name: 青山镇 is qingshan."""
    short = next((name.removesuffix(end) for end in PLACE_SUFFIXES if name.endswith(end)), name)
    spelled = "".join(ways[0] for ways in readings(short or name))
    code = "".join(char for char in spelled if char.isascii() and char.isalnum())[:CODE_LENGTH]
    wanted = code or "town"
    taken = set(Township.objects.filter(code__startswith=wanted).values_list("code", flat=True))
    return next(
        free
        for free in (wanted, *(f"{wanted}{number}" for number in range(2, len(taken) + 3)))
        if free not in taken
    )
