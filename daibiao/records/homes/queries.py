"""Query the homes' due receptions, standards, checks, house rules and duty days."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.db.models import Count, F, Q, QuerySet

from daibiao.core.people.models import Person
from daibiao.core.places.limits import standard
from daibiao.core.places.models import County, Home, HomeState, Township
from daibiao.core.registers.due import ActionPage, Due, Limit, Limits
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_month_day
from daibiao.lib.months import months_after
from daibiao.records.events.queries import ReminderSpec, find_planned_reminders
from daibiao.records.homes.duties import load_duties, served_duties, vacated_duties
from daibiao.records.homes.models import (
    Equipment,
    HomeCheck,
    HomeStandard,
    HouseRule,
    Reception,
    StandardItem,
)
from daibiao.records.homes.models.receptions import REGISTER
from daibiao.records.homes.models.standards import Evidence, Result
from daibiao.records.homes.standard_templates import SAMPLE

NEARLY_ALL = 0.9  # equipment that fewer homes have is their own, and no standard
NOTICE_DAYS = "reception.notice_days"
STANDARD = standard((NOTICE_DAYS,))


def due(township: Township, today: date, limits: Limits = STANDARD) -> list[Due]:
    """Return the work list items for planned reception days, and for vacant ones; two queries."""
    notice = limits.get(NOTICE_DAYS, Limit(0, ""))
    spec = ReminderSpec(REGISTER, "接待日", "登记接待", notice.number, notice.source)
    vacated = vacated_duties().filter(
        reception__event__township=township,
        reception__event__standing=Standing.PLANNED,
        reception__event__held_on__gte=today,
    )
    left: dict[int, date] = {}
    excused: dict[Reception, list[str]] = {}
    for line in vacated.select_related("reception__event", "person").order_by("pk"):
        if line.is_excused:
            excused.setdefault(line.reception, []).append(line.person.name)
        else:
            left[line.reception_id] = line.reception.event.held_on
    stand_ins = [_stand_in_due(day, names) for day, names in excused.items()]
    reminders = {item.row: item for item in find_planned_reminders(township, today, [spec])}
    for stand_in in stand_ins:
        if item := reminders.get(stand_in.row):
            reminders[item.row] = replace(item, detail=f"{item.detail} · {stand_in.title}")
    return [*reminders.values(), *stand_ins, *_vacancies_due(sorted(left.values()))]


def _stand_in_due(day: Reception, names: Sequence[str]) -> Due:
    return Due(
        kind="reception.stand_in",
        register=REGISTER.slug,
        row=day.pk,
        title=f"{'、'.join(names)}已请假，需另排代表",
        detail=day.event.dated_title,
        authority="接待日要有代表值班",
        verb="另排代表",
        address_of=ActionPage.SUCCESSION,
        ends=day.event.held_on,
    )


def vacant_days(township: Township, today: date) -> QuerySet[Reception]:
    """The coming reception days with somebody on the rota out of office or on leave, by day."""
    return Reception.objects.filter(
        pk__in=vacated_duties().filter(reception__event__held_on__gte=today).values("reception"),
        event__township=township,
        event__standing=Standing.PLANNED,
    )


def _vacancies_due(days: Sequence[date]) -> list[Due]:
    if not days:
        return []
    vacancies = Due(
        kind="reception.vacant",
        register=REGISTER.slug,
        row=None,
        title=f"{len(days)}个接待日有空缺，需另排代表",
        detail=f"接待日 · 原定的代表届时已离任，最早是{format_month_day(days[0])}",
        authority="接待日要有现任代表值班",
        verb="另排代表",
        address_of=ActionPage.SUCCESSION,
        words="待另排",
    )
    return [vacancies]


def rules_on(township: Township, on: date) -> list[HouseRule]:
    """The house rules that hold on a day, of one home or of all."""
    return list(
        HouseRule.objects.counted().filter(
            Q(valid_from__isnull=True) | Q(valid_from__lte=on),
            Q(replaced_on__isnull=True) | Q(replaced_on__gt=on),
            township=township,
        )
    )


def rules_of_home(home: Home, on: date) -> list[HouseRule]:
    """Return the rules that hold in one home on a day: its own and those of all homes."""
    return [rule for rule in rules_on(home.township, on) if rule.home_id in (None, home.pk)]


def standards_for(township: Township) -> QuerySet[HomeStandard]:
    """Return the standards in force: the county's mandatory ones, then the town's own."""
    fixed = Q(county__isnull=False, county=township.county_id, is_fixed=True)
    standards = HomeStandard.objects.filter(Q(township=township) | fixed)
    return standards.order_by(F("county").asc(nulls_last=True), "pk")


def items_in_force(township: Township) -> list[StandardItem]:
    """Return the required items of all standards in force, each text once.

    Until a standard asks for more than equipment, those of the sample come first; they are unsaved
    unless a home was checked by them.
    """
    rows = StandardItem.objects.filter(standard__in=standards_for(township), required=True)
    stored = list(rows.select_related("standard").order_by("standard", "pk"))
    own = [item for item in stored if item.standard.name != SAMPLE.name]
    sample = [item for item in stored if item not in own]
    if any(item.evidence != Evidence.EQUIPMENT for item in own):
        sample = []
    elif not sample:
        standard = HomeStandard(township=township, name=SAMPLE.name)
        sample = [StandardItem(standard=standard, text=t, evidence=e) for t, e in SAMPLE.items]
    return list({item.text: item for item in (*sample, *own)}.values())


def required_equipment(township: Township) -> tuple[str, ...]:
    """Return the equipment that the standards in force require."""
    items = StandardItem.objects.filter(
        standard__in=standards_for(township), evidence=Evidence.EQUIPMENT, required=True
    )
    return tuple(dict.fromkeys(items.order_by("pk").values_list("text", flat=True)))


def offered_to(township: Township) -> QuerySet[HomeStandard]:
    """Return the county's optional standards, which apply only once a town copies them."""
    given = HomeStandard.objects.filter(county__isnull=False, county=township.county_id)
    return given.filter(is_fixed=False).order_by("pk")


def standards_given_by(county: County) -> QuerySet[HomeStandard]:
    return HomeStandard.objects.filter(county=county).order_by("pk")


@dataclass(frozen=True)
class Checked:
    """A home's latest check of each item, by item ID."""

    by_item: dict[int, HomeCheck]

    @property
    def last(self) -> HomeCheck:
        return max(self.by_item.values(), key=lambda check: (check.checked_on, check.pk))

    @property
    def missing(self) -> list[HomeCheck]:
        """Required items that were not there, or not whole."""
        checks = self.by_item.values()
        return [check for check in checks if check.item.required and check.result != Result.HAS]


def last_checks(homes: Sequence[Home], until: date) -> dict[int, Checked]:
    """Return the latest checks by home ID, omitting unchecked homes. One query."""
    by_home: dict[int, dict[int, HomeCheck]] = {}
    rows = HomeCheck.objects.filter(home__in=homes, checked_on__lte=until)
    for check in rows.select_related("item").order_by("checked_on", "pk"):
        by_home.setdefault(check.home_id, {})[check.item_id] = check
    return {home: Checked(checks) for home, checks in by_home.items()}


def coming_days(home: Home, today: date) -> list[Reception]:
    """Planned reception days from today on, with who is on duty; two queries."""
    rows = Reception.objects.filter(
        event__home=home, event__standing=Standing.PLANNED, event__held_on__gte=today
    )
    if home.state == HomeState.CLOSED:
        rows = rows.filter(event__held_on__lt=home.closed_on or today)
    return load_duties(rows.select_related("event").order_by("event__held_on", "pk"))


def receptions_of(person: Person, today: date) -> list[Reception]:
    """The planned reception days of one deputy from today on; one query."""
    rows = Reception.objects.filter(
        pk__in=served_duties().filter(person=person).values("reception"),
        event__standing=Standing.PLANNED,
        event__held_on__gte=today,
    )
    return list(rows.select_related("event__home").order_by("event__held_on", "pk"))


def taken_days(home: Home, days: Sequence[date]) -> list[Reception]:
    """The home's held or planned receptions on these days, with who is on duty; two queries."""
    rows = Reception.objects.filter(
        event__home=home,
        event__held_on__in=days,
        event__standing__in=(Standing.CONFIRMED, Standing.PLANNED),
    )
    return load_duties(rows.select_related("event"))


def duties_of_year(home: Home, today: date) -> Counter[Person]:
    """How often each deputy was or will be on duty at a home in the twelve months up to today,
    and in all that is planned; two queries."""
    rows = Reception.objects.filter(
        event__home=home,
        event__standing__in=(Standing.CONFIRMED, Standing.PLANNED),
        event__held_on__gt=months_after(today, -12),
    )
    return Counter(who for row in rows.prefetch_related("on_duty") for who in row.on_duty.all())


def proposed_items(township: Township) -> list[str]:
    """Return the items that nearly all homes have, or [] if a standard requires equipment."""
    demanded = StandardItem.objects.filter(
        standard__in=standards_for(township), evidence=Evidence.EQUIPMENT, required=True
    )
    if demanded.exists():
        return []
    things = list(
        Equipment.objects.counted()
        .filter(home__township=township)
        .values("item")
        .annotate(homes=Count("home", distinct=True))
        .order_by("-homes", "item")
    )
    most = things[0]["homes"] if things else 0
    return [thing["item"] for thing in things if thing["homes"] >= NEARLY_ALL * most]
