"""Deputies' homes (liaison stations): the list, one home's activity and budget, and closing."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import Count, Max, Q, Sum
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe

from daibiao.core.audit.queries import history_of
from daibiao.core.people.models import Group
from daibiao.core.places.models import Home, HomeState, Township
from daibiao.core.places.queries import parameter
from daibiao.core.registers.register import Register
from daibiao.core.registers.standing import Standing
from daibiao.lib.months import months_after
from daibiao.lib.periods import Period
from daibiao.lib.typed_dates import Timing
from daibiao.office.entries.changed_plans import describe_who_was_told
from daibiao.ops.network import site_address
from daibiao.papers.walls.editions import stale_boards
from daibiao.records.activities.models.activities import ActivityKind
from daibiao.records.activities.models.trainings import TrainingCategory
from daibiao.records.catalogue import REGISTERS
from daibiao.records.events.models import Event, EventKind
from daibiao.records.homes.actions import retire_home
from daibiao.records.homes.closing import planned_at
from daibiao.records.homes.membership import members_of, serves_whole_office
from daibiao.records.homes.models import Equipment
from daibiao.records.homes.queries import coming_days
from daibiao.records.matters.models import Opinion
from daibiao.records.money.models import BudgetLine, FundEntry
from daibiao.web.date_fields import DayField, likely_today
from daibiao.web.desk.access import get_desk, must_write
from daibiao.web.desk.homes.access import get_desk_and_home
from daibiao.web.desk.rows.access import get_row
from daibiao.web.desk.rows.detail import row_context
from daibiao.web.desk.settings.form_saving import add_form_errors
from daibiao.web.form_input import posted_data, status_of

MAX_EXPANDED = 3
MAX_LISTED = 60
IDLE_MONTHS_PARAMETER = "home.idle_months"
DEFAULT_IDLE_MONTHS = 12

STUDY = (
    TrainingCategory.LAW,
    TrainingCategory.PARTY,
    TrainingCategory.DUTIES,
    TrainingCategory.HOME_RULES,
)
A_COURSE = Q(kind=EventKind.TRAINING)
DELIBERATION = Q(kind=EventKind.INSPECTION) | Q(activity__kind=ActivityKind.FORUM)


# A home's records of the year from every register, and its last activity.


@dataclass(frozen=True)
class LedgerEntry:
    day: date | None
    title: str
    href: str


@dataclass(frozen=True)
class RegisterSummary:
    """A home's records in one register for a period: their number, and the newest of them."""

    name: str
    number: int
    latest: Sequence[LedgerEntry]
    folded: Sequence[LedgerEntry]


def summarise_registers(home: Home, period: Period) -> list[RegisterSummary]:
    """Summarise each register that names homes, with one query each."""
    return [
        _summarise(register, register.home_field, home, period)
        for register in REGISTERS
        if register.home_field
    ]


def _summarise(register: Register, path: str, home: Home, period: Period) -> RegisterSummary:
    rows = register.model._default_manager.filter(
        **{
            path: home,
            register.standing: Standing.CONFIRMED,
            f"{register.day}__range": (period.first, period.last),
        }
    ).order_by(f"-{register.day}", "-pk")
    listed = list(rows.values_list("pk", register.day, register.title))
    entries = [
        LedgerEntry(day, title, reverse("row", args=[register.slug, pk]))
        for pk, day, title in listed[:MAX_LISTED]
    ]
    return RegisterSummary(
        register.name, len(listed), entries[:MAX_EXPANDED], entries[MAX_EXPANDED:]
    )


@dataclass(frozen=True)
class IdleThreshold:
    """A home without events from `since` on is idle; `months` is None if not configured."""

    since: date
    months: int | None

    def is_idle(self, home: Home, last: date | None) -> bool:
        """Whether the home has neither held an event (`last`) nor opened since the threshold."""
        if home.state == HomeState.PLANNED:
            return False
        days = [day for day in (last, home.opened_on) if day]
        if not days:  # all that is known is since when it has been in the register
            entries = history_of([(Home._meta.label, home.pk)])
            days = [timezone.localdate(entry.at) for entry in entries[:1]]
        return all(day < self.since for day in days)


def idle_threshold(town: Township, today: date) -> IdleThreshold:
    """Return the threshold of idleness, measured back from today."""
    months = parameter(IDLE_MONTHS_PARAMETER, town, today).value
    return IdleThreshold(months_after(today, -(months or DEFAULT_IDLE_MONTHS)), months)


def last_activity_dates(town: Township, until: date) -> dict[int, date]:
    """Return the date of each home's last event up to `until`, by home id, in one query."""
    held = Event.objects.counted().filter(township=town, home__isnull=False, held_on__lte=until)
    return dict(held.values_list("home").annotate(last=Max("held_on")).order_by())


# The five uses of a home with this year's evidence for each, and its budget and spending.


@dataclass(frozen=True)
class HomeUse:
    """One of the five purposes of a deputies' home; `proof` is its counts as text, or ""."""

    name: str
    proof: str


def list_uses(home: Home, period: Period) -> list[HomeUse]:
    """Return a home's five purposes (活动有场所 and so on) with its counts, in two queries."""
    events = (
        Event.objects.counted()
        .filter(home=home, held_on__range=(period.first, period.last))
        .aggregate(
            activities=Count("pk", filter=Q(kind=EventKind.ACTIVITY)),
            courses=Count("pk", filter=A_COURSE & ~Q(training__category__in=STUDY)),
            studies=Count("pk", filter=A_COURSE & Q(training__category__in=STUDY)),
            debates=Count("pk", filter=DELIBERATION),
            receptions=Count("pk", filter=Q(kind=EventKind.RECEPTION)),
        )
    )
    opinions = (
        Opinion.objects.counted()
        .filter(home=home, received_on__range=(period.first, period.last))
        .count()
    )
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
    lines = BudgetLine.objects.counted().filter(home=home, approved_on__range=within)
    entries = FundEntry.objects.counted().filter(home=home, entered_on__range=within)
    spent = entries.aggregate(sum=Sum("expense"))["sum"]
    return HomeBudget(lines.aggregate(sum=Sum("amount"))["sum"], spent or Decimal(0))


# The list of homes with their open issues, and the page of one home.


@dataclass(frozen=True)
class HomeLine:
    home: Home
    deputies: int
    last: date | None
    is_idle: bool
    is_stale: bool


@require_safe
def list_homes(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    today = timezone.localdate()
    rows = Home.objects.filter(township=desk.town).exclude(standing=Standing.VOID)
    all_homes = list(rows.select_related("township", "village", "merged_into"))
    open_homes = [home for home in all_homes if home.state != HomeState.CLOSED]
    members = members_of(open_homes, today)
    last = last_activity_dates(desk.town, today)
    threshold = idle_threshold(desk.town, today)
    stale = stale_boards(desk.town, today, site_address())
    lines = [
        HomeLine(
            home=home,
            deputies=len(members[home.pk]),
            last=last.get(home.pk),
            is_idle=threshold.is_idle(home, last.get(home.pk)),
            is_stale=any(board.home == home for board in stale),
        )
        for home in open_homes
    ]
    context = {
        "desk": desk,
        "lines": lines,
        "idle": [line for line in lines if line.is_idle],
        "stale": stale,
        "quiet": threshold,
        "closed": [home for home in all_homes if home.state == HomeState.CLOSED],
    }
    return render(request, "desk/homes/list.html", context)


@require_safe
def show_home(request: HttpRequest, home: int) -> HttpResponse:
    """The home as it is today, with its records of the desk's year or of the one in `?of=`."""
    desk = get_desk(request)
    entry = get_row(desk, "homes", home)
    home_row, today = entry.row, timezone.localdate()
    year = desk.year - 1 if request.GET.get("of") == str(desk.year - 1) else desk.year
    period = desk.period_of(year)
    last = last_activity_dates(desk.town, today).get(home_row.pk)
    threshold = idle_threshold(desk.town, today)
    context = row_context(request, desk, entry) | {
        "home": home_row,
        "year": year,
        "other_year": desk.year - 1 if year == desk.year else desk.year,
        "is_closed": home_row.state == HomeState.CLOSED or home_row.standing == Standing.VOID,
        "members": members_of([home_row], today)[home_row.pk],
        "has_all_deputies": partial(serves_whole_office, home_row, today),
        "groups": Group.objects.counted().filter(home=home_row, dissolved_on=None),
        "ledger": summarise_registers(home_row, period),
        "uses": list_uses(home_row, period),
        "purse": get_budget(home_row, period),
        "last": last,
        "is_idle": threshold.is_idle(home_row, last),
        "quiet": threshold,
        "days": coming_days(home_row, today),
        "equipment": Equipment.objects.counted().filter(home=home_row),
        "stale": stale_boards(desk.town, today, site_address(), [home_row]),
        "merged": Home.objects.filter(merged_into=home_row),
    }
    return render(request, "desk/homes/detail.html", context)


# Close a home or merge it into another; its records remain.


class CloseForm(forms.Form):
    on = DayField(label="停用日期", timing=Timing.EITHER, help_text="可写 1118、昨天")
    merged_into = forms.ModelChoiceField(
        Home.objects.none(),
        label="并入的代表之家",
        required=False,
        empty_label="不并入，直接停用",
        help_text="并入以后，原来在这里活动的代表小组改到那一家",
    )

    def __init__(self, *args: Any, home: Home, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        planned = {str(event.pk): event for event in planned_at(home)}
        self.fields["cancelled"] = forms.TypedMultipleChoiceField(
            label="已安排的接待日和活动：勾选要取消的",
            choices=[(key, event.dated_title) for key, event in planned.items()],
            coerce=planned.__getitem__,
            required=False,
            widget=forms.CheckboxSelectMultiple,
            help_text="没有勾选的，从停用日期起改到并入的那一家；不并入的，接待日取消，其他活动地点待定。",
        )
        others = Home.objects.filter(township=home.township_id).exclude(pk=home.pk)
        chosen = self.fields["merged_into"]
        if isinstance(chosen, forms.ModelChoiceField):
            chosen.queryset = others.exclude(state=HomeState.CLOSED).exclude(standing=Standing.VOID)


@require_http_methods(["GET", "HEAD", "POST"])
def close_or_merge_home(request: HttpRequest, home: int) -> HttpResponse:
    desk, home_row = get_desk_and_home(request, home)
    must_write(desk)
    form = CloseForm(posted_data(request), home=home_row, initial={"on": likely_today()})
    groups = Group.objects.counted().filter(home=home_row, dissolved_on=None)
    if request.method == "POST" and form.is_valid():
        on, into = form.cleaned_data["on"], form.cleaned_data["merged_into"]
        cancelled = form.cleaned_data["cancelled"]
        touched = {*planned_at(home_row, on), *cancelled}
        try:
            retire_home(home=home_row, on=on, into=into, by=desk.author, cancelled=cancelled)
        except ValidationError as error:
            add_form_errors(form, error)
        else:
            message = f"已并入{into}" if into else "已停用"
            messages.success(request, f"{home_row}{message}，以前登记的都留着。")
            if touched:
                told = describe_who_was_told(*touched)
                messages.info(request, f"已调整{len(touched)}项安排，请更换已张贴的公告。{told}")
            if homeless := "、".join(map(str, groups)):
                messages.warning(request, f"{homeless}的活动场所还是这一家，请到代表小组里另定。")
            return redirect("one-home", home=home_row.pk)
    context = {"desk": desk, "home": home_row, "form": form, "groups": groups}
    return render(request, "desk/homes/close.html", context, status=status_of(form))
