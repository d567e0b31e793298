"""代表与履职档案: the list of deputies and one deputy's dossier, both only to be read."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from daibiao.dossier.models import Objection
from daibiao.dossier.parts import Basics, Deed, Dossier
from daibiao.dossier.queries import objections_of
from daibiao.dossier.roll import LACKS, Lack, RollLine, roll
from daibiao.dossier.strip import strips
from daibiao.people.composition import composition
from daibiao.web.desk.access import desk_of
from daibiao.web.desk.dossier.access import asked_for, year_of
from daibiao.web.desk.dossier.scores import is_scored

MAX_RECENT = 6
NUMBERS = "一二三四五六七八"
ABSENCES_THAT_END = 2


@require_safe
def dossiers(request: HttpRequest) -> HttpResponse:
    desk = desk_of(request)
    today = timezone.localdate()
    lines = roll(desk.town, year_of(desk, today))
    search = request.GET.get("q", "").strip()
    chosen = request.GET.get("lack", "")
    context = {
        "desk": desk,
        "lines": [line for line in lines if _matches_filters(line, search, chosen)],
        "total": len(lines),
        "composition": composition(desk.town, year_of(desk, today).last)
        if "composition" in request.GET
        else {},
        "words": search,
        "is_scored": desk.may_write and is_scored(desk),
        "chosen": chosen,
        "chips": [
            (lack.value, LACKS[lack], sum(lack in line.lacks for line in lines)) for lack in Lack
        ],
    }
    return render(request, "desk/dossier/list.html", context)


def _matches_filters(line: RollLine, search: str, lack: str) -> bool:
    texts = (line.name, line.village, line.district, *line.groups)
    return any(search in text for text in texts) and (lack not in set(Lack) or lack in line.lacks)


@dataclass(frozen=True)
class DeedRow:
    """A dossier row with the deputy's objections to it."""

    deed: Deed
    objections: tuple[Objection, ...]


@dataclass(frozen=True)
class Chapter:
    """One of the eight parts as the page shows it; `count` leaves out where the deputy was away."""

    number: str
    title: str
    rows: tuple[DeedRow, ...]
    count: int


@require_safe
def dossier(request: HttpRequest, person: int) -> HttpResponse:
    access = asked_for(request, person)
    deputy_file = access.dossier()
    objections = objections_of(access.person)
    context = {
        "desk": access.desk,
        "asked": access,
        "record": deputy_file,
        "seat": next(iter(deputy_file.basics.seats), None),
        "figures": figures(deputy_file),
        "strips": strips(deputy_file.deeds, access.period),
        "chapters": chapters(deputy_file, objections),
        "latest": [deed for deed in deputy_file.deeds if deed.was_there][:MAX_RECENT],
        "papers": deputy_file.suggestions.deeds[:MAX_RECENT],
        "absences": range(1, ABSENCES_THAT_END + 1),
        "missing": missing(deputy_file),
        "objections": objections,
        "books": len({deed.register for deed in deputy_file.deeds}),
        "is_scored": access.desk.may_write and is_scored(access.desk),
        "mandate": access.held.mandates[0].pk if access.held.mandates else None,
    }
    return render(request, "desk/dossier/detail.html", context)


def figures(dossier: Dossier) -> list[tuple[str, str, str, int]]:
    """Return the eight headline figures as (label, value, unit, chapter number)."""
    done, papers = dossier.activities, dossier.suggestions
    sessions = [deed for deed in dossier.meetings.deeds if deed.register == "sessions"]
    return [
        ("出席人代会", str(attended(sessions)), "次", 2),
        ("学习培训", str(attended(dossier.trainings.deeds)), "场次", 4),
        ("代表活动", str(done.together), "次", 5),
        ("视察调研", str(attended(dossier.inspections.deeds)), "次", 3),
        ("接待选民", str(done.receptions), "次", 5),
        ("领衔＋附议", f"{papers.led}＋{papers.cosponsored}", "件", 6),
        ("走访联系", str(done.visits), "户次", 5),
        ("述职", str(len(dossier.reports.deeds)), "次", 7),
    ]


def attended(deeds: Iterable[Deed]) -> int:
    return sum(deed.was_there for deed in deeds)


def chapters(dossier: Dossier, objections: Iterable[Objection]) -> list[Chapter]:
    """Return parts two to eight; part one is the page header."""
    against: defaultdict[tuple[str, int], list[Objection]] = defaultdict(list)
    for objection in objections:
        against[objection.register, objection.row].append(objection)
    return [
        Chapter(
            number,
            title,
            tuple(DeedRow(deed, tuple(against[deed.key])) for deed in part.deeds),
            attended(part.deeds),
        )
        for number, (title, part) in zip(NUMBERS, dossier.parts, strict=True)
        if not isinstance(part, Basics)
    ]


def missing(dossier: Dossier) -> list[tuple[str, str]]:
    """Return (label, sentence) for each gap in the dossier."""
    gaps = []
    if dossier.basics.missing:
        gaps.append(("基本情况", f"名册里还没有填：{'、'.join(dossier.basics.missing)}。"))
    if dossier.meetings.unknown:
        gaps.append(("会议", f"本届有{dossier.meetings.unknown}次人代会没有这位代表的到会记录。"))
    if not dossier.reports.in_term:
        gaps.append(("述职", "本届还没有向选民述职。"))
    empty = [title for title, part in dossier.parts[2:6] if not part.deeds]
    if empty:
        gaps.append(("这段时间", f"没有记录：{'、'.join(empty)}。"))
    return gaps
