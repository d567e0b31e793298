"""The table of a year's news items: one row is open, and is recorded by itself."""

from collections import Counter
from dataclasses import dataclass
from datetime import date

from django import forms
from django.contrib import messages
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.news import filed, news_items
from daibiao.news.event_types import DISPUTE
from daibiao.news.intake import ItemIntake
from daibiao.news.models import ItemState, NewsItem, TakenFor
from daibiao.news.queries import RecordedEvent, recorded_events
from daibiao.office.entries.attendance_counts import NOT_HELD
from daibiao.office.entries.lookups import TownLookups
from daibiao.papers.reports.writing.facts.scope import ReportScope
from daibiao.papers.reports.writing.facts.store import ReportFacts
from daibiao.records.activities.event_types import EVENT_TYPES
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.form_fields import KeyField, YearField
from daibiao.web.desk.pasting.folders import import_file, table_address, year_of_news
from daibiao.web.desk.pasting.forms import TextForm
from daibiao.web.desk.pasting.outcome import describe_recorded, dispute_address
from daibiao.web.desk.pasting.pasted_event import PastedEvent
from daibiao.web.desk.pasting.recording import record_pasted
from daibiao.web.desk.pasting.totals import TotalsForm
from daibiao.web.desk.pasting.uploads import PastedText
from daibiao.web.form_input import PresenceField, describe_errors, status_of

STATES = (ItemState.WAITING, ItemState.SET_ASIDE, ItemState.RECORDED)
MAX_REASONS_SHOWN = 3  # the table has them all


class TableForm(forms.Form):
    """The table's `year` and its open `item`, with the button that was pressed, if any."""

    year = YearField(required=False)
    item = KeyField(required=False)
    further = PresenceField()
    set_aside = PresenceField()
    take_up = PresenceField()
    new_year = YearField(required=False)
    take_all = PresenceField()
    clear = PresenceField()
    totals = PresenceField()
    is_table = PresenceField()
    is_report = PresenceField()
    # The buttons of the list of files name their row.
    is_news = KeyField(required=False)
    place = KeyField(required=False)
    unplace = KeyField(required=False)
    target = KeyField(required=False)


@dataclass(frozen=True)
class TableRow:
    """An item with what its cells show: what was read or, once it is `recorded`, what is stored."""

    item: NewsItem
    recorded: RecordedEvent | None

    @property
    def is_story(self) -> bool:
        story = self.item.story
        is_recorded = self.item.state == ItemState.RECORDED
        return is_recorded and story is not None and story.standing not in NOT_HELD

    @property
    def kind(self) -> str:
        if self.is_story:
            return "事例"
        if self.recorded:
            activity = getattr(self.recorded.event, "activity", None)
            return (activity and activity.local_kind) or self.recorded.event.get_kind_display()
        return EVENT_TYPES[self.item.kind].name if self.item.kind in EVENT_TYPES else ""

    @property
    def order(self) -> tuple[int, bool, date, int]:
        """Those that wait first, and among them the doubtful; then by day."""
        item = self.item
        day = self.recorded.event.held_on if self.recorded else item.day
        return STATES.index(ItemState(item.state)), not item.doubt, day or date.max, item.pk


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def show_news_items(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    desk.must_see(PersonalData.WORKBOOK)
    table = TableForm(request.POST if request.method == "POST" else request.GET)
    if not table.is_valid():
        messages.error(request, describe_errors(table))
        return redirect("news-items")
    year = table.cleaned_data["year"] or _newest_year(desk)
    items = NewsItem.objects.filter(township=desk.town, year=year)
    item = items.filter(taken_for=TakenFor.NEWS, pk=table.cleaned_data["item"]).first()
    if request.method != "POST":
        return _render(request, desk, year, item)
    try:
        if item is None:
            return _change_table(request, desk, year, table)
        return _change_row(request, desk, item, table)
    except Refused as error:
        messages.error(request, str(error))
        return redirect(table_address(year))


def _newest_year(desk: Desk) -> int:
    newest = news_items.waiting_items(desk.town).values_list("year", flat=True).last()
    listed = NewsItem.objects.filter(township=desk.town).values_list("year", flat=True)
    return newest or listed.last() or year_of_news(desk)


def _change_table(request: HttpRequest, desk: Desk, year: int, table: TableForm) -> HttpResponse:
    items = NewsItem.objects.filter(township=desk.town, year=year)
    if new_year := table.cleaned_data["new_year"]:
        unrecorded = [*items.exclude(state=ItemState.RECORDED)]
        known, today = TownLookups(desk.town, new_year), timezone.localdate()
        news_items.move_to_year(items=unrecorded, known=known, today=today, by=desk.author)
        moved = sum(item.taken_for == TakenFor.NEWS for item in unrecorded)
        messages.success(request, f"还没有登记的{moved}份已按{new_year}年重读。")
        return redirect(table_address(new_year))
    if table.cleaned_data["take_all"]:
        return _take_all(request, desk, year)
    if table.cleaned_data["totals"]:
        return _confirm_totals(request, desk, year)
    _correct_file(desk, items, table)
    if table.cleaned_data["clear"]:
        news_items.clear_items(items=[*items.exclude(state=ItemState.WAITING)], by=desk.author)
        messages.success(request, "已从这张表里清掉。登记过的记录都还在。")
    return redirect(table_address(year))


def _take_all(request: HttpRequest, desk: Desk, year: int) -> HttpResponse:
    """Record the office's own items that state their kind and day; keep the others as texts."""
    known, outcomes = TownLookups(desk.town, year), []
    for item in news_items.waiting_items(desk.town).filter(year=year, event=None, story=None):
        intake = ItemIntake(item, known)
        with transaction.atomic():
            intake.record(desk.author)
        outcomes.append(intake.outcome)
    waiting = [f"“{one.name}”：{one.doubt}" for one in outcomes if one.doubt]
    recorded = len(outcomes) - len(waiting)
    done = [f"{recorded}份照文中写明的种类和日期登记了。"] if recorded else []
    if waiting:
        done.append(
            f"{len(waiting)}份还要您核对，先作写稿的材料，不计入统计，以后在“核对信息稿”里补全。"
        )
        done += waiting[:MAX_REASONS_SHOWN]
    messages.success(request, "".join(done) or "没有待核对的信息稿了。")
    return redirect(reverse("report-new", query={"year": year}))


def _confirm_totals(request: HttpRequest, desk: Desk, year: int) -> HttpResponse:
    form = TotalsForm(request.POST, _facts(desk, year))
    if not form.is_valid():
        return _render(request, desk, year, None, totals=form)
    form.store(desk.author)
    messages.success(request, "全年总数已保存，以后可以在“报告素材”里修改。")
    return redirect(reverse("report-new", query={"year": year}))


def _facts(desk: Desk, year: int) -> ReportFacts:
    return ReportFacts(ReportScope(desk.town, Period.year(year)))


def _correct_file(desk: Desk, items: QuerySet[NewsItem], table: TableForm) -> None:
    """Do what the pressed button of the list of files says. Raises Refused."""
    data, by = table.cleaned_data, desk.author
    others = items.filter(state=ItemState.FILED)
    if row := others.filter(pk=data["is_news"]).exclude(text="").first():
        known = TownLookups(desk.town, row.year)
        filed.take_for_news(row=row, known=known, today=timezone.localdate(), by=by)
    photos = others.filter(taken_for=TakenFor.PHOTO).exclude(belongs_to__state=ItemState.RECORDED)
    if row := photos.filter(pk=data["place"] or data["unplace"]).first():
        target = items.filter(taken_for=TakenFor.NEWS, pk=data["target"]).first()
        filed.place_photo(row=row, item=target if data["place"] else None, by=by)


def _change_row(request: HttpRequest, desk: Desk, item: NewsItem, table: TableForm) -> HttpResponse:
    if table.cleaned_data["take_up"] and item.state == ItemState.SET_ASIDE:
        news_items.take_up(item=item, by=desk.author)
        return redirect(_address_of(item))
    if table.cleaned_data["take_up"] and item.state == ItemState.RECORDED:
        known, today = TownLookups(desk.town, item.year), timezone.localdate()
        news_items.take_up_voided(item=item, known=known, today=today, by=desk.author)
        return redirect(_address_of(item))
    if item.state != ItemState.WAITING:
        messages.info(request, f"“{item.name}”已经处理过了。")
    elif table.cleaned_data["is_table"]:
        answer = import_file(desk, filed.content_of_row(item), item.year)
        filed.take_for_table(row=item, by=desk.author)
        return answer
    elif table.cleaned_data["is_report"]:
        filed.keep_as_report(row=item, content=filed.content_of_row(item).content, by=desk.author)
        messages.success(request, f"“{item.name}”{item.outcome}")
    elif table.cleaned_data["set_aside"]:
        news_items.set_aside(item=item, by=desk.author)
    else:
        return _record(request, desk, item, has_more=table.cleaned_data["further"])
    return redirect(table_address(item.year))


def _record(request: HttpRequest, desk: Desk, item: NewsItem, *, has_more: bool) -> HttpResponse:
    known = TownLookups(desk.town, item.year)
    pasted = PastedEvent.posted(TextForm(request.POST, prefix="e0", known=known))
    with transaction.atomic():
        entry = record_pasted(pasted, desk.author)
        if entry:
            news_items.mark_recorded(
                item=item, event=entry.shared or entry.row, has_more=has_more, by=desk.author
            )
    if entry is None:
        return _render(request, desk, item.year, item, pasted)
    messages.success(request, describe_recorded(pasted, entry))
    if pasted.kind == DISPUTE and not has_more:
        return redirect(dispute_address(entry))
    return redirect(_address_of(item) if has_more else table_address(item.year))


def _address_of(item: NewsItem) -> str:
    return reverse("news-items", query={"year": item.year, "item": item.pk})


def _render(
    request: HttpRequest,
    desk: Desk,
    year: int,
    item: NewsItem | None,
    pasted: PastedEvent | None = None,
    *,
    totals: TotalsForm | None = None,
) -> HttpResponse:
    rows = _rows(desk, year)
    waiting = [row.item for row in rows if row.item.state == ItemState.WAITING]
    if item is None or item.state != ItemState.WAITING:
        item = waiting[0] if waiting else None
    if item and pasted is None:
        pasted = _propose(request, desk, item)
    recorded = Counter(row.kind for row in rows if row.recorded or row.is_story)
    if recorded and not waiting and totals is None:
        totals = TotalsForm(None, _facts(desk, year))
    others = NewsItem.objects.filter(township=desk.town, year=year, state=ItemState.FILED)
    files = [*others.select_related("belongs_to").defer("belongs_to__text")]
    context = {
        "totals": totals,
        "files": files,
        "has_unplaced": any(f.taken_for == TakenFor.PHOTO and not f.belongs_to_id for f in files),
        "desk": desk,
        "year": year,
        "rows": sorted(rows, key=lambda row: row.item != item),
        "open": item,
        "waiting": len(waiting),
        "recorded": recorded.most_common(),
        "set_aside": sum(row.item.state == ItemState.SET_ASIDE for row in rows),
    }
    status = status_of(totals)
    if pasted:
        context, status = pasted.context(request, desk) | context, pasted.status
    return render(request, "desk/pasting/news_table.html", context, status=status)


def _rows(desk: Desk, year: int) -> list[TableRow]:
    news = NewsItem.objects.filter(township=desk.town, year=year, taken_for=TakenFor.NEWS)
    items = [*news.select_related("story").defer("text")]
    events = [item.event_id for item in items if item.event_id and item.state == ItemState.RECORDED]
    recorded = {one.event.pk: one for one in recorded_events(desk.town, events)}
    rows = [TableRow(item, recorded.get(item.event_id or 0)) for item in items]
    return sorted(rows, key=lambda row: row.order)


def _propose(request: HttpRequest, desk: Desk, item: NewsItem) -> PastedEvent:
    pasted = PastedText(item.text, item.name, year=item.year, is_further=bool(item.record))
    if not pasted.is_further:
        pictures = news_items.photos_of(item)
        pasted.photos, pasted.guessed = pictures.stored, news_items.unplaced_photos(item)
        for warning in pictures.warnings:
            messages.warning(request, warning)
    return PastedEvent.proposed(pasted, TownLookups(desk.town, item.year))
