"""The five uses of a home with what proves each this year; its budget beside its spending."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from django.db.models import Count, Q, Sum

from daibiao.activities.kinds.activities import ActivityKind
from daibiao.activities.kinds.trainings import TrainingCategory
from daibiao.events.models import Event, EventKind
from daibiao.lib.periods import Period
from daibiao.matters.models import Opinion
from daibiao.money.models import BudgetLine, FundEntry
from daibiao.places.models import Home
from daibiao.registers.standing import Standing

STUDY = (
    TrainingCategory.LAW,
    TrainingCategory.PARTY,
    TrainingCategory.DUTIES,
    TrainingCategory.HOME_RULES,
)
A_COURSE = Q(kind=EventKind.TRAINING)
DELIBERATION = Q(kind=EventKind.INSPECTION) | Q(activity__kind=ActivityKind.FORUM)


@dataclass(frozen=True)
class HomeUse:
    """`proof` says in words what happened; empty where nothing did."""

    name: str
    proof: str


def list_uses(home: Home, period: Period) -> list[HomeUse]:
    """Return the five uses with their evidence, in two queries."""
    events = Event.objects.filter(
        home=home, standing=Standing.CONFIRMED, held_on__range=(period.first, period.last)
    ).aggregate(
        activities=Count("pk", filter=Q(kind=EventKind.ACTIVITY)),
        courses=Count("pk", filter=A_COURSE & ~Q(training__category__in=STUDY)),
        studies=Count("pk", filter=A_COURSE & Q(training__category__in=STUDY)),
        debates=Count("pk", filter=DELIBERATION),
        receptions=Count("pk", filter=Q(kind=EventKind.RECEPTION)),
    )
    opinions = Opinion.objects.filter(
        home=home, standing=Standing.CONFIRMED, received_on__range=(period.first, period.last)
    ).count()
    return [
        HomeUse("活动有场所", _format_counts((events["activities"], "次活动"))),
        HomeUse("培训有基地", _format_counts((events["courses"], "场培训"))),
        HomeUse("学习有课堂", _format_counts((events["studies"], "场学习"))),
        HomeUse(
            "议政有舞台", _format_counts((events["debates"], "次座谈视察"), (opinions, "条意见"))
        ),
        HomeUse("交流有平台", _format_counts((events["receptions"], "个接待日"))),
    ]


def _format_counts(*counted: tuple[int, str]) -> str:
    return "，".join(f"{number} {what}" for number, what in counted if number)


@dataclass(frozen=True)
class HomeBudget:
    """Amounts in yuan; `budget` is None if the home has no budget line."""

    budget: Decimal | None
    spent: Decimal

    @property
    def is_over(self) -> bool:
        return self.budget is not None and self.spent > self.budget


def get_budget(home: Home, period: Period) -> HomeBudget:
    """Return the home's budget and spending, in two queries."""
    within = (period.first, period.last)
    lines = BudgetLine.objects.filter(
        home=home, standing=Standing.CONFIRMED, approved_on__range=within
    )
    entries = FundEntry.objects.filter(
        home=home, standing=Standing.CONFIRMED, entered_on__range=within
    )
    spent = entries.aggregate(sum=Sum("expense"))["sum"]
    return HomeBudget(lines.aggregate(sum=Sum("amount"))["sum"], spent or Decimal(0))
