"""The subsets of a register that reports speak of, and that no single column selects.

`visits.households@among=contacts` counts the visited households that are 联系户.
"""

from dataclasses import dataclass
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet, TextChoices

from daibiao.core.people.models import Group
from daibiao.core.registers.columns import Column
from daibiao.core.registers.columns import Kind as Holds
from daibiao.core.registers.former_values import had_value
from daibiao.core.registers.standing import Standing
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.catalogue.activities import ACTIVITIES
from daibiao.figures.catalogue.assistance import MEASURES, PLANS
from daibiao.figures.catalogue.funds import PAYMENTS
from daibiao.figures.catalogue.households import LIST, PAIRINGS
from daibiao.figures.catalogue.supervision import INSPECTIONS
from daibiao.figures.catalogue.trainings import COURSES
from daibiao.figures.catalogue.visits import CONTACTS
from daibiao.figures.conditions import PeriodCondition, exists, has
from daibiao.figures.cut_off import counted_until
from daibiao.figures.figure import Figure, Kind
from daibiao.figures.needs import UNDECLARED, Needs, Probe, kept, no_row
from daibiao.figures.source import Source
from daibiao.lib.periods import Period
from daibiao.records.events.models import EventKind
from daibiao.records.households.models.households import Household, PovertyStatus
from daibiao.records.households.models.pairings import linked_by


class Among(TextChoices):
    CONTACTS = "contacts", "联系户"
    NEEDY = "needy", "困难户"
    GROUPS = "groups", "代表小组"
    HOMES = "homes", "在代表之家"
    SESSIONS = "sessions", "人代会"
    KEY_PROJECTS = "key_projects", "重点项目"
    LIVELIHOOD = "livelihood", "民生实事"


AMONG = Column(field="among", heading="范围", kind=Holds.CHOICE, choices=Among)


@dataclass(frozen=True)
class Subset:
    """The records say of the rows in `where` that they belong to it.

    Any other row that meets `may_belong` makes a count a lower bound, for the `reason`.
    """

    where: PeriodCondition
    reason: str
    may_belong: PeriodCondition | None = None
    other_needs: Needs = UNDECLARED

    def needs(self, figure: Figure) -> Needs:
        """Return what the subset of this figure needs beyond the whole."""
        unclear = figure.where & ~self.where
        if self.may_belong:
            unclear &= self.may_belong
        return self.other_needs + no_row(self.reason, Probe(figure.source, unclear))


def has_subset(figure: Figure, among: str) -> bool:
    """Whether the figure can be narrowed so; a rate, if both of its parts can."""
    if figure.kind is Kind.RATE:
        parts = (figure.numerator, figure.denominator)
        return all(has_subset(BY_CODE[code], among) for code in parts)
    return figure.also is None and (figure.source, among) in SUBSETS


def _households(period: Period) -> QuerySet[Any]:
    """One that was struck off later was a contact household when it was visited."""
    listed = Household.objects.filter(linked_by(counted_until(period)))
    return listed.exclude(standing=Standing.VOID)


def _contacts(path: str = "") -> Subset:
    """The rows at `path` are linked when saved, so a household listed later is found by name."""
    head = {"township": OuterRef(f"{path}township"), "head": OuterRef(f"{path}head")}
    village = OuterRef(f"{path}village")
    same = Q(pk=OuterRef(f"{path}household")) | Q(village=village, **head)

    def found(lookups: Q) -> PeriodCondition:
        return exists(lambda period: Exists(_households(period).filter(lookups)))

    namesake = found(Q(village=None, **head)) | (has(**{f"{path}village": None}) & found(Q(**head)))
    reason = "有{rows}条记录的户主与联系户同名，没有写明所在村"
    return Subset(found(same), reason, namesake, kept(LIST))


def _needy(household: str) -> Subset:
    """No column says that a household is not in need, so any other may be."""

    def is_needy(period: Period) -> Exists:
        monitored = had_value(Household, "status", [PovertyStatus.MONITORED], counted_until(period))
        needy = Household.objects.filter(monitored | ~Q(difficulty=""))
        return Exists(needy.filter(pk=OuterRef(household)))

    return Subset(exists(is_needy), "有{rows}条记录看不出是不是困难户")


def _is_held_by_a_group(_: Period) -> Exists:
    groups = Group.objects.filter(township=OuterRef("event__township"))
    return Exists(groups.filter(name=OuterRef("organiser")))


def _inspected(among: Among) -> Subset:
    """A title such as 视察供水工程 does not say what kind of project that is."""
    reason = f"有{{rows}}条记录看不出是不是{among.label}"
    return Subset(has(event__title__contains=among.label), reason)


_OF_A_GROUP = Subset(
    has(event__group__isnull=False)
    | has(organiser__contains="小组")
    | has(organiser="", event__title__contains="小组")
    | exists(_is_held_by_a_group),
    "有{rows}次活动没有填“组织单位”，看不出是不是小组活动",
    may_belong=has(organiser=""),
)
_TAUGHT_AT_A_HOME = Subset(
    has(event__home__isnull=False) | has(event__place__contains="代表之家"),
    "有{rows}场培训看不出是不是在代表之家办的",
)
_HEARD_AT_A_HOME = Subset(
    has(home__isnull=False) | has(hidden_home__isnull=False), "有{rows}条意见没有填“代表之家”"
)
_PAID_FOR_A_SESSION = Subset(
    has(event__kind=EventKind.SESSION)
    | (has(event=None, occasion__regex="人代会|代表大会") & ~has(occasion__contains="闭会")),
    "有{rows}笔补贴看不出是不是参加人代会的",
    may_belong=has(event=None) & (has(occasion="") | has(occasion__regex="会议|大会")),
)
SUBSETS: dict[tuple[Source, str], Subset] = {
    (CONTACTS, Among.CONTACTS): _contacts(),
    (PLANS, Among.CONTACTS): _contacts(),
    (MEASURES, Among.CONTACTS): _contacts("plan__"),
    (LIST, Among.NEEDY): _needy("pk"),
    (PAIRINGS, Among.NEEDY): _needy("household"),
    (CONTACTS, Among.NEEDY): _needy("household"),
    (PLANS, Among.NEEDY): _needy("household"),
    (MEASURES, Among.NEEDY): _needy("plan__household"),
    (ACTIVITIES, Among.GROUPS): _OF_A_GROUP,
    (COURSES, Among.HOMES): _TAUGHT_AT_A_HOME,
    (BY_CODE["opinions.received"].source, Among.HOMES): _HEARD_AT_A_HOME,
    (PAYMENTS, Among.SESSIONS): _PAID_FOR_A_SESSION,
    (INSPECTIONS, Among.KEY_PROJECTS): _inspected(Among.KEY_PROJECTS),
    (INSPECTIONS, Among.LIVELIHOOD): _inspected(Among.LIVELIHOOD),
}
