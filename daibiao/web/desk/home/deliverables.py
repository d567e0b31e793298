"""What the office must hand in between December and March, and what each of them still needs."""

from dataclasses import dataclass
from datetime import date

from django.db.models import F, Q
from django.urls import reverse

from daibiao.core.places.models import Township
from daibiao.county.queries import circulars_to
from daibiao.lib.date_text import format_month_day
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.inspection import inspect_home
from daibiao.papers.reports.models import Edition, Report
from daibiao.papers.reports.signing.approval import describe_approval
from daibiao.papers.reports.totals.reporting_year import year_reported_on
from daibiao.papers.reports.writing.outlines import main_form
from daibiao.papers.walls.queries import open_homes
from daibiao.papers.walls.wall import Walls

FIRST_MONTH, LAST_MONTH = 12, 3
BRIEFING = "briefing"
MAX_FORMS = 5
MAX_NAMED_ITEMS = 4


@dataclass(frozen=True)
class Deliverable:
    name: str
    needs: str
    verb: str
    url: str
    is_done: bool = False


def year_to_deliver(town: Township, today: date) -> int | None:
    """Return the year whose papers are due; None in other months and after the yearly session."""
    if today.month == FIRST_MONTH:
        return today.year
    is_open = today.month <= LAST_MONTH and year_reported_on(town.pk, today) < today.year
    return today.year - 1 if is_open else None


def list_deliverables(town: Township, year: int) -> list[Deliverable]:
    """Return the year's two papers, then the county's forms that the town has yet to send."""
    papers = {BRIEFING: f"{year}年的工作汇报", main_form(town): f"{year}年的工作报告"}
    whole_year = Report.objects.filter(
        township=town, year=year, last__gt=date(year, 9, 30), first__lt=date(year, 4, 1)
    )
    reports = whole_year.filter(form__in=papers).order_by("edited_at")
    newest = {report.form: report for report in reports}
    lines = [_paper(name, newest.get(form), form, year) for form, name in papers.items()]
    return [*lines, *_open_forms(town, year)]


def _paper(name: str, report: Report | None, form: str, year: int) -> Deliverable:
    if report is None:
        url = reverse("report-new", query={"year": year, "source": form})
        return Deliverable(name, "还没有写。", "起草", url)
    url = reverse("report-page", args=[report.pk])
    if Edition.objects.filter(report=report, version__gte=report.version).exists():
        return Deliverable(name, "已定稿。", "打开", url, is_done=True)
    stage = describe_approval(report) if report.approval else "已有草稿"
    return Deliverable(name, f"{stage}，还没有定稿。", "继续", url)


def _open_forms(town: Township, year: int) -> list[Deliverable]:
    receipts = circulars_to(town).filter(
        Q(returned=None) | Q(returned__rejection__gt=""),
        circular__enclosures__is_form=True,
        circular__sent_at__year__gte=year,
    )
    forms = []
    for receipt in receipts.annotate(rejection=F("returned__rejection")).distinct()[:MAX_FORMS]:
        circular = receipt.circular
        due = f"，{format_month_day(circular.due_on)}前" if circular.due_on else ""
        needs = f"被退回：{receipt.rejection}" if receipt.rejection else f"县里的表还没有报{due}。"
        url = reverse("above-notice", args=[circular.pk])
        forms.append(Deliverable(circular.title, needs, "填报", url))
    return forms


def describe_inspection(town: Township, year: int, today: date) -> str:
    """Return what the town's homes lack for an inspection. It reads all of their books."""
    homes = open_homes(town)
    if not homes:
        return "还没有登记代表之家。"
    walls = Walls(homes, today, "")
    inspections = [inspect_home(Scope(town, year, today, home), walls) for home in homes]
    lacking = [one for one in inspections if one.open_items]
    if not lacking:
        return "各项都有。"
    items = [*dict.fromkeys(item.item.text for one in lacking for item in one.open_items)]
    named = "、".join(items[:MAX_NAMED_ITEMS]) + ("等" if items[MAX_NAMED_ITEMS:] else "")
    return f"{len(lacking)}处还要补充或查看：{named}。"
