"""Print a year's plan by month: that of the presidium, a group or a home, or one after another."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.core.places.models import Township
from daibiao.papers.meetings import output
from daibiao.papers.meetings.drafts import MeetingDraft, table
from daibiao.records.plans.models.plan_items import PRESIDIUM
from daibiao.records.plans.queries import Planned, year_plan
from daibiao.text.documents.errors import PdfUnavailable
from daibiao.text.documents.paper import Paper
from daibiao.web.desk.access import get_desk
from daibiao.web.desk.plans.views import requested_year
from daibiao.web.desk.report.exports import file_response

# These are printed if any item fills them.
FURTHER_COLUMNS = {"participants": "参加人员", "place": "地点", "person_in_charge": "责任人"}
NO_TIME = "时间待定"


@require_safe
def download_plan(request: HttpRequest, ending: str) -> HttpResponse:
    desk = get_desk(request)
    if ending not in output.ENDINGS:
        raise Http404
    year, whose = requested_year(request, desk), request.GET.get("whose", "")
    by_owner: dict[str, list[Planned]] = {}
    for planned in year_plan(desk.town, timezone.localdate(), year):
        if whose in {"", planned.item.owner}:
            by_owner.setdefault(planned.item.owner, []).append(planned)
    owners = sorted(by_owner, key=lambda owner: owner != PRESIDIUM)
    papers = [build_plan_paper(desk.town, year, owner, by_owner[owner]) for owner in owners]
    back = redirect(f"{reverse('plans')}?of={year}")
    if not papers:
        messages.info(request, f"{year}年还没有可以打印的计划事项。")
        return back
    try:
        data = output.render(replace(papers[0], annexes=tuple(papers[1:])), ending)
    except PdfUnavailable as error:
        messages.error(request, str(error))
        return back
    return file_response(data, f"{desk.town}{whose}{year}年工作计划", ending)


def build_plan_paper(town: Township, year: int, owner: str, plan: Sequence[Planned]) -> Paper:
    """Return one owner's items in the order of their months; undated ones come last."""
    items = [planned.item for planned in sorted(plan, key=_time_order)]
    columns = [name for name in FURTHER_COLUMNS if any(getattr(item, name) for item in items)]
    rows = [
        (item.when or NO_TIME, item.content, *(getattr(item, name) for name in columns))
        for item in items
    ]
    head = ("时间", "工作内容", *(FURTHER_COLUMNS[name] for name in columns))
    name = town.issuer if owner == PRESIDIUM else f"{town.name}{owner.removeprefix(town.name)}"
    return MeetingDraft(title=f"{name}{year}年工作计划", body=table(head, rows)).paper()


def _time_order(planned: Planned) -> tuple[date, date]:
    return (planned.when.first, planned.when.last) if planned.when else (date.max, date.max)
