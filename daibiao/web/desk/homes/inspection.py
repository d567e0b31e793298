"""The page for a home's inspection: its standard, its boards and its books."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from daibiao.core.places.models import Home
from daibiao.papers.binder.books import BOOKS
from daibiao.papers.binder.evidence import Scope
from daibiao.papers.binder.findings import Action, Fact, State
from daibiao.papers.binder.inspection import LOOK, Inspection, inspect_home
from daibiao.papers.walls.editions import (
    StaleBoard,
    editions_in_use,
    find_stale,
    kind_of,
    printed_deeds,
)
from daibiao.papers.walls.queries import is_private, open_homes
from daibiao.papers.walls.wall import Walls
from daibiao.records.homes.actions import check_home
from daibiao.records.homes.models import BoardPrint
from daibiao.records.homes.rule_templates import unused_templates
from daibiao.records.homes.standard_templates import SAMPLE
from daibiao.text.documents.board_pdf import SIZES, is_legible
from daibiao.text.documents.boards import Board, BoardKind, Work
from daibiao.web.date_fields import likely_today
from daibiao.web.desk.access import Desk, must_write
from daibiao.web.desk.homes.access import get_desk_and_home
from daibiao.web.desk.homes.check_form import CheckForm, result_name
from daibiao.web.desk.settings.form_saving import add_form_errors
from daibiao.web.form_input import posted_data, status_of
from daibiao.web.site import site_url

# By state: its class and its icon.
STATE_LOOKS = {
    State.HAS: ("is-done", "done"),
    State.LACKS: ("is-soon", "alert"),
    State.UNSEEN: ("is-hand", "help"),
}
WHY_NO_BOARD = {
    BoardKind.ROSTER: "没有代表归到这里",
    BoardKind.PLAN: "没有计划和接待日",
    BoardKind.RULES: "没有写了要点的制度",
    BoardKind.WORK: "这一年没有记录",
}


@dataclass(frozen=True)
class BoardLine:
    """A wall board on the page: `board` is None if empty, and `printed` its last printing."""

    kind: BoardKind
    board: Board | None
    printed: BoardPrint | None
    stale: StaleBoard | None
    hangs: bool

    @property
    def state(self) -> str:
        if self.stale:
            return "过时"
        if self.printed and not self.printed.board.put_up_on:
            return "已下载"
        return "已上墙" if self.hangs else "未上墙"

    @property
    def note(self) -> str:
        if self.stale:
            waiting = ["新版已下载，换上以后请登记上墙"] if self.stale.has_successor else []
            return "；".join([*self.stale.changes, *waiting])
        if self.board is None:
            return WHY_NO_BOARD[self.kind]
        if self.printed:
            return f"第{self.printed.edition}版"
        return "内容未核对" if self.hangs else ""


@never_cache
@require_http_methods(["GET", "HEAD", "POST"])
def show_inspection(request: HttpRequest, home: int) -> HttpResponse:
    """Show how a deputies' home meets its standard; a POST records results for some items."""
    desk, home_row = get_desk_and_home(request, home)
    if request.method == "POST":
        must_write(desk)
    desk, today = desk.for_reporting(), timezone.localdate()
    walls = Walls([home_row], today, site_url(request))
    scope = Scope(desk.town, desk.year, today, home_row)
    inspection = inspect_home(scope, walls)
    form = CheckForm(
        posted_data(request),
        items=[one.item for one in inspection.items],
        initial={"checked_on": likely_today(), "checked_by": str(desk.user)[:40]},
    )
    if form.is_valid() and _try_save(form, home_row, desk):
        messages.success(request, f"已登记{len(form.checks(home_row))}条查看结果。")
        return redirect("home-inspection", home=home_row.pk)
    rules = walls.rules_of(home_row)
    context = {
        "desk": desk,
        "home": home_row,
        "today": today,
        "early_year_warning": scope.early_year_warning,
        "others": [other for other in open_homes(desk.town) if other != home_row],
        "inspection": inspection,
        "items": list(_item_lines(inspection)),
        "standard_url": _standard_url(inspection),
        "form": form,
        "books": [(book, inspection.counts[book.slug]) for book in BOOKS],
        "filled": sum(map(bool, inspection.counts.values())),
        "blank": sum(not count for count in inspection.counts.values()),
        "rules": rules,
        "templates": unused_templates(rules),
        "private_phone": is_private(home_row.phone),
        "awaits_code": walls.site and home_row.pk not in walls.doors,
    } | _wall_context(home_row, desk.year, walls)
    return render(request, "desk/homes/inspection.html", context, status=status_of(form))


def _try_save(form: CheckForm, home: Home, desk: Desk) -> bool:
    try:
        check_home(checks=form.checks(home), township=home.township_id, by=desk.author)
    except ValidationError as error:
        add_form_errors(form, error)
        return False
    return True


def _item_lines(inspection: Inspection) -> Iterator[dict[str, Any]]:
    for one in inspection.items:
        finding, is_unseen = one.finding, one.finding.state is State.UNSEEN
        yield {
            "text": one.item.text,
            "state": finding.state,
            "look": STATE_LOOKS[finding.state],
            "facts": [(fact.text, _fact_url(fact, inspection.home)) for fact in finding.facts],
            "lack": LOOK if is_unseen else finding.lack,
            "action": finding.action,
            "action_url": _action_url(finding.action, inspection.home) if finding.action else "",
            "field": result_name(one.item),
            "asks": is_unseen or (finding.state is State.LACKS and one.check is not None),
        }


def _fact_url(fact: Fact, home: Home) -> str:
    if fact.book:
        return reverse("home-book", args=[home.pk], query={"book": fact.book})
    if fact.register in ("homes", "deputies"):
        return reverse("one-home", args=[home.pk])
    if not fact.register:
        return ""
    names_homes = fact.register in ("equipment", "wall-boards", "budgets", "funds")
    return reverse("register", args=[fact.register], query={"home": home.pk} if names_homes else {})


def _action_url(action: Action, home: Home) -> str:
    pages = {
        "home": reverse("row-edit", args=["homes", home.pk]),
        "rota": reverse("home-rota", args=[home.pk]),
        "rules": reverse("home-rules", args=[home.pk]),
        "boards": "#boards",
    }
    return pages.get(action.target) or reverse("row-new", args=[action.target])


def _standard_url(inspection: Inspection) -> str:
    """Return the settings page for editing the standard; the built-in sample opens as a copy."""
    if inspection.items[0].item.standard.name == SAMPLE.name:
        return reverse("settings-standards") + "new/?" + urlencode({"from": SAMPLE.name})
    return reverse("settings-standards")


def _wall_context(home: Home, year: int, walls: Walls) -> dict[str, Any]:
    in_use = {kind_of(rows[0]): rows for rows in editions_in_use(home.township, [home])}
    prints = {kind: editions[-1] for kind, editions in in_use.items()}
    boards = walls.boards(home, year, deeds=printed_deeds(prints.values(), year))
    shown = [deed for b in boards if isinstance(b.content, Work) for deed in b.content.deeds]
    by_kind = {board.kind: board for board in boards}
    *lines, strip = (
        BoardLine(
            kind,
            by_kind.get(kind),
            prints.get(kind),
            find_stale(in_use.get(kind, ()), walls),
            (home.pk, kind.label) in walls.hanging,
        )
        for kind in BoardKind
    )
    return {
        "boards": lines,
        "strip": strip,
        "printable": sum(line.board is not None for line in lines),
        "is_waiting": any(
            line.printed and not line.printed.board.put_up_on for line in (*lines, strip)
        ),
        "sizes": [(name, size.label) for name, size in SIZES.items() if is_legible(boards, size)],
        "deeds": [(deed, deed in shown) for deed in walls.year_of_work(home, year).deeds],
    }
