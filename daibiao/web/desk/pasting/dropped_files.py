"""文件清单: what became of each dropped file, and the way to take it for something else."""

from django import forms
from django.contrib import messages
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.registers.personal_data import PersonalData
from daibiao.lib.refusal import Refused
from daibiao.news import filed, news_items
from daibiao.news.models import ItemState, NewsItem, TakenFor
from daibiao.news.queries import recorded_events
from daibiao.office.entries.attendance_counts import NOT_HELD
from daibiao.office.entries.lookups import TownLookups
from daibiao.web.desk.access import Desk, get_desk, must_write
from daibiao.web.desk.form_fields import KeyField
from daibiao.web.form_input import PresenceField, cleaned_or_refused


class FilesForm(forms.Form):
    """The buttons of the uploaded-files list; each holds the id of its file.

    `place` attaches a photograph to the news item `target`, and `unplace` detaches it.
    """

    take_up = KeyField(required=False)
    place = KeyField(required=False)
    unplace = KeyField(required=False)
    target = KeyField(required=False)
    clear = PresenceField()


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def list_files(request: HttpRequest) -> HttpResponse:
    desk = get_desk(request)
    must_write(desk)
    desk.must_see(PersonalData.WORKBOOK)
    rows = NewsItem.objects.filter(township=desk.town)
    if request.method == "POST":
        try:
            return _correct(request, desk, rows)
        except Refused as error:
            messages.error(request, str(error))
            return redirect("dropped-files")
    files = [*rows.select_related("belongs_to", "event", "story").order_by("-year", "pk")]
    items = (one for one in files if one.taken_for == TakenFor.NEWS)
    events = recorded_events(desk.town, [one.event_id for one in files if one.event_id])
    recorded = {one.event.pk: one for one in events}
    context = {
        "desk": desk,
        "files": [(one, recorded.get(one.event_id or 0)) for one in files],
        "items": sorted(items, key=lambda one: one.state != ItemState.WAITING),
        "has_unplaced": any(f.taken_for == TakenFor.PHOTO and not f.belongs_to_id for f in files),
        "not_held": NOT_HELD,
    }
    return render(request, "desk/pasting/dropped_files.html", context)


def _correct(request: HttpRequest, desk: Desk, rows: QuerySet[NewsItem]) -> HttpResponse:
    """Do what the pressed button says. Raises Refused."""
    pressed, by = cleaned_or_refused(FilesForm(request.POST)), desk.author
    if row := rows.filter(pk=pressed["take_up"]).first():
        _take_up(row, desk)
        return redirect(reverse("news-items", query={"item": row.pk}))
    photos = rows.filter(taken_for=TakenFor.PHOTO).exclude(belongs_to__state=ItemState.RECORDED)
    if row := photos.filter(pk=pressed["place"] or pressed["unplace"]).first():
        target = rows.filter(taken_for=TakenFor.NEWS, pk=pressed["target"]).first()
        filed.place_photo(row=row, item=target if pressed["place"] else None, by=by)
    if pressed["clear"]:
        news_items.clear_items(items=[*rows.exclude(state=ItemState.WAITING)], by=by)
        messages.success(request, "已从这张表里清掉。登记过的记录都还在。")
    return redirect("dropped-files")


def _take_up(row: NewsItem, desk: Desk) -> None:
    """Make a set-aside, voided or filed upload a pending news item. Raises Refused."""
    known, today = TownLookups(desk.town, row.year), timezone.localdate()
    if row.state == ItemState.SET_ASIDE:
        news_items.take_up(item=row, by=desk.author)
    elif row.state == ItemState.RECORDED:
        news_items.take_up_voided(item=row, known=known, today=today, by=desk.author)
    elif row.state == ItemState.FILED and row.text:
        filed.take_for_news(row=row, known=known, today=today, by=desk.author)
