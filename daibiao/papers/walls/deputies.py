"""Load the details of a home's deputies that may be shown on its wall and its public web page."""

from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property, partial

from django.db.models import Count

from daibiao.core.consents.models import Part
from daibiao.core.consents.queries import Consented, shown_in
from daibiao.core.files.models import Attachment
from daibiao.core.people.models import Person
from daibiao.core.places.models import Home
from daibiao.core.registers.standing import Standing
from daibiao.lib.periods import Period
from daibiao.lib.personal_numbers import NumberKind
from daibiao.records.catalogue.reader import OUTSIDER, Reader
from daibiao.records.homes.duties import load_duties
from daibiao.records.homes.membership import Member, members_of
from daibiao.records.homes.models import Reception
from daibiao.records.homes.rota import describe_days
from daibiao.records.households.queries import pairings_on

MAX_VILLAGES = 2


@dataclass(frozen=True, kw_only=True)
class ListedDeputy:
    """A deputy as shown on a home's public QR page.

    `area` describes the deputy's paired households, and `duty` the reception days.
    """

    name: str
    mandate: str
    area: str
    duty: str
    phone: str
    portrait: str


class PublicDeputies:
    """Lazily loads the public details of the deputies of some homes of one town, as of a day."""

    def __init__(self, homes: Sequence[Home], on: date) -> None:
        self.homes, self.on, self.town = homes, on, homes[0].township
        self._receptions: dict[Period, list[Reception]] = {}

    @cached_property
    def hide(self) -> Callable[[str], str]:
        """A function that masks residents' names and mobile numbers in free text."""
        return partial(Reader(OUTSIDER, [self.town.pk]).star, kinds={NumberKind.MOBILE})

    @cached_property
    def members(self) -> dict[int, list[Member]]:
        return members_of(self.homes, self.on)

    @cached_property
    def households(self) -> dict[int, Counter[str]]:
        """The number of each deputy's contact households by village, without naming any."""
        persons = {member.person.pk for members in self.members.values() for member in members}
        by_deputy: dict[int, Counter[str]] = defaultdict(Counter)
        counted = (
            pairings_on(self.on)
            .filter(deputy__in=persons)
            .values_list("deputy", "household__village__name")
            .annotate(number=Count("household", distinct=True))
            .order_by("deputy", "household__village__name")
        )
        for deputy, village, number in counted:
            by_deputy[deputy][village or ""] += number
        return by_deputy

    @cached_property
    def _consented(self) -> Consented:
        return shown_in(self.town)

    @cached_property
    def portraits(self) -> dict[int, str]:
        """By deputy, the file digest of the newest photograph that the deputy agreed to show."""
        keys = self._consented.keys(Part.PICTURE, Attachment)
        if not keys:
            return {}
        rows = Attachment.objects.filter(pk__in=keys, table=Person._meta.label).order_by("pk")
        return dict(rows.values_list("row", "digest"))

    def phone_of(self, person: Person) -> str:
        return person.phone if self._consented.may_show(Part.PHONE, Person, person.pk) else ""

    def receptions(self, home: Home, period: Period) -> list[Reception]:
        """Return the home's held and planned reception days that have a deputy on duty."""
        if period not in self._receptions:
            rows = Reception.objects.filter(
                event__home__in=self.homes,
                event__held_on__range=(period.first, period.last),
                event__standing__in=(Standing.CONFIRMED, Standing.PLANNED),
            )
            self._receptions[period] = load_duties(rows.select_related("event"))
        days = self._receptions[period]
        return [day for day in days if day.event.home_id == home.pk and not day.is_vacant]

    def listed(self, home: Home, period: Period) -> list[ListedDeputy]:
        """Return the home's deputies, with their reception days in `period`."""
        days = self.receptions(home, period)
        return [
            ListedDeputy(
                name=member.person.name,
                mandate=member.mandate(str(self.town), self.town.wording.county),
                area=_describe_households(self.households[member.person.pk]),
                duty=describe_days(
                    dates_of([day for day in days if member.person in day.serving]),
                    period.first.year,
                ),
                phone=self.phone_of(member.person),
                portrait=self.portraits.get(member.person.pk, ""),
            )
            for member in self.members[home.pk]
        ]


def list_deputies(home: Home, period: Period) -> list[ListedDeputy]:
    """Return the deputies on the first day of `period`, with their reception days in it."""
    return PublicDeputies([home], period.first).listed(home, period)


def dates_of(days: Sequence[Reception]) -> list[date]:
    return [day.event.held_on for day in days if day.event.held_on]


def _describe_households(paired: Counter[str]) -> str:
    """Return a phrase with the number of a deputy's contact households in each village."""
    if not paired:
        return ""
    if len(paired) > MAX_VILLAGES:
        return f"联系{len(paired)}个村{paired.total()}户"
    return "联系" + "、".join(f"{village}{number}户" for village, number in paired.most_common())
