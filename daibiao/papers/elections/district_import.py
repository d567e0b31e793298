"""Import districts and polling places from workbooks, one per row, updating existing ones."""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from django.db.models import Model

from daibiao.core.places.models import Village
from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Kind
from daibiao.lib.place_names import names_in
from daibiao.lib.sheets.table import SheetColumn, SheetRow, SheetTable
from daibiao.office.importing.layouts.tables.row_kinds import ordinal
from daibiao.papers.elections.import_preview import SKIP, ListQuestion, PreviewEntry
from daibiao.papers.elections.import_tables import (
    DISTRICT,
    NONE_CHOSEN,
    ChosenColumns,
    Layout,
    ListContext,
    ListHeading,
    ListLine,
)
from daibiao.records.elections.actions import save_election_row
from daibiao.records.elections.models import Contest, Election, Station
from daibiao.records.elections.models.polls import StationKind

DISTRICTS = Layout(
    headings={
        "number": ListHeading(Kind.NUMBER, (*DISTRICT[:-1], "序号")),
        "name": ListHeading(Kind.TEXT, ("选区名称", "名称")),
        "villages": ListHeading(Kind.TEXT, ("所辖村", "选区范围", "范围", "村", "所辖村（社区）")),
        "units": ListHeading(Kind.TEXT, ("所含单位", "所辖单位", "单位")),
        "population": ListHeading(Kind.NUMBER, ("人口", "人口数", "总人口")),
        "seats": ListHeading(Kind.NUMBER, ("应选名额", "代表名额", "名额", "应选代表", "应选")),
        "listed": ListHeading(
            Kind.NUMBER, ("公布的选民数", "选民数", "选民人数", "登记选民", "选民")
        ),
        "leader": ListHeading(Kind.TEXT, ("选区工作组负责人", "负责人")),
    },
    required=("seats",),
    spans_rows=True,
)
STATIONS = Layout(
    headings={
        "contest": ListHeading(Kind.NUMBER, DISTRICT),
        "kind": ListHeading(Kind.TEXT, ("形式", "投票形式", "类型")),
        "place": ListHeading(Kind.TEXT, ("地点或路线", "投票地点", "地点", "投票站", "路线")),
        "hours": ListHeading(Kind.TEXT, ("投票时间", "时间")),
        "presiding": ListHeading(Kind.TEXT, ("主持人",)),
        "scrutineers": ListHeading(Kind.TEXT, ("监票人",)),
        "tellers": ListHeading(Kind.TEXT, ("计票人",)),
        "expected": ListHeading(Kind.NUMBER, ("预计选民数",)),
    },
    required=("place",),
)
TEXT_FIELDS = ("name", "units", "leader")
COUNT_FIELDS = ("population", "seats", "listed")
UNIT = "unit"
MAX_DISTRICTS = 100
_NUMBERED = re.compile(r"第?([\d一二三四五六七八九十]+)选区")


def read_districts(
    data: bytes, name: str, election: Election, chosen: ChosenColumns = NONE_CHOSEN
) -> list[PreviewEntry]:
    """Return a preview entry for each district. Raises Refused."""
    context = ListContext(election)
    districts: dict[int, list[ListLine]] = {}
    for line in DISTRICTS.lines(data, name, chosen):
        key = _number_of(line) if not line.doubt else 0
        districts.setdefault(key or -len(districts) - 1, []).append(line)
    return [_read_district(lines, context) for lines in districts.values()]


def _number_of(line: ListLine) -> int:
    """Return the number in its own column or in a name such as 第一选区; 0 if there is none."""
    named = _NUMBERED.fullmatch(str(line.raw.get("name", "")))
    number = ordinal(named[1]) if named else DISTRICTS.values_of(line)[0]["number"]
    return int(number or 0)


def _read_district(lines: list[ListLine], context: ListContext) -> PreviewEntry:
    """Return the import preview of one district; any further rows only add their villages."""
    line = lines[0]
    (cells, flaws), number = DISTRICTS.values_of(line), _number_of(line)
    names = names_in("、".join(dict.fromkeys(str(line.raw.get("villages", "")) for line in lines)))
    values: dict[str, Any] = {name: str(cells[name] or "") for name in TEXT_FIELDS}
    values |= {name: int(cells[name]) for name in COUNT_FIELDS if cells[name] is not None}
    values |= {
        "number": number,
        "villages": [village for village in names if village in context.villages],
    }
    questions = line.questions + [
        _ask_about_village(village, context) for village in names if village not in context.villages
    ]
    if not number:
        numbers = tuple((str(n), f"第{n}选区") for n in range(1, MAX_DISTRICTS + 1))
        questions.append(ListQuestion("number", "看不出是第几选区", (*numbers, SKIP)))
    if _NUMBERED.fullmatch(values["name"]):
        values["name"] = ""
    existing = context.contests.get(number)
    notes = [f"{summary}，这一栏先空着" for _, summary in flaws]
    notes += [f"第{line.number}行也是这个选区，只取了其中的村" for line in lines[1:]]
    if existing:
        notes.append(f"已经登记过{existing}，按这一行更新")
    facts = (
        "、".join([*values["villages"], values["units"]]).strip("、"),
        f"应选{values['seats']}名" if "seats" in values else "",
        f"选民{values['listed']}人" if "listed" in values else "",
    )
    summary = "，".join(filter(None, facts))
    title = f"第{number}选区" if number else values["name"]
    return PreviewEntry(line.sheet, line.number, title, summary, values, questions, notes)


def _ask_about_village(name: str, context: ListContext) -> ListQuestion:
    choices = (
        (UNIT, "不是村，写进所含单位"),
        *((village, f"应为{village}") for village in context.villages),
        SKIP,
    )
    return ListQuestion(f"village_{name}", f"没有登记过“{name}”这个村", choices)


def write_district(
    *, election: Election, values: Mapping[str, Any], answers: Mapping[str, str], by: Author
) -> Contest:
    """Create or update a district; empty cells keep stored values. Raises ValidationError."""
    number = int(answers.get("number") or values["number"])
    existing = election.contests.filter(standing="confirmed", number=number).first()
    contest = existing or Contest(election=election, number=number)
    for name in (*TEXT_FIELDS, *COUNT_FIELDS):
        if values.get(name) not in ("", None):
            setattr(contest, name, values[name])
    village_answers = {
        name.removeprefix("village_"): answer
        for name, answer in answers.items()
        if name.startswith("village_")
    }
    units = [name for name, answer in village_answers.items() if answer == UNIT]
    contest.units = "、".join(dict.fromkeys(filter(None, (contest.units, *units))))
    names = [
        *values["villages"],
        *(answer for answer in village_answers.values() if answer != UNIT),
    ]
    villages = Village.objects.filter(township=election.township, name__in=names)
    links: dict[str, Iterable[Model]] = {"villages": villages} if names else {}
    save_election_row(row=contest, election=election, by=by, links=links)
    return contest


def build_district_template(election: Election) -> SheetTable:
    columns = tuple(
        SheetColumn(heading=heading.aliases[0]) for heading in DISTRICTS.headings.values()
    )
    return SheetTable(tab="选区", title=f"{election}选区", columns=columns, rows=(), empty_rows=40)


def read_stations(
    data: bytes, name: str, election: Election, chosen: ChosenColumns = NONE_CHOSEN
) -> list[PreviewEntry]:
    """Return a preview entry for each polling place. Raises Refused."""
    context = ListContext(election)
    rows = Station.objects.filter(contest__election=election, standing="confirmed")
    existing = {(station.contest_id, station.place): station for station in rows}
    return [_read_station(line, context, existing) for line in STATIONS.lines(data, name, chosen)]


def _read_station(
    line: ListLine, context: ListContext, existing: Mapping[tuple[int, str], Station]
) -> PreviewEntry:
    cells, flaws = STATIONS.values_of(line)
    names = ("place", "hours", "presiding", "scrutineers", "tellers")
    values: dict[str, Any] = {name: str(cells[name] or "").strip() for name in names}
    values["expected"] = int(cells["expected"]) if cells["expected"] is not None else None
    contest = context.contest(cells["contest"], None)
    values["contest"] = str(contest.pk) if contest else ""
    kind = _parse_station_kind(str(cells["kind"] or ""))
    values["kind"] = kind or ""
    match = existing.get((contest.pk, values["place"])) if contest else None
    values["known"] = str(match.pk) if match else ""
    notes = [f"{summary}，这一栏先空着" for _, summary in flaws]
    if match:
        notes.append("已经登记过，按这一行更新")
    questions = line.questions
    questions += _iter_station_questions(contest, kind, str(cells["kind"] or ""), context)
    label = kind.label if kind else ""
    summary = "，".join(filter(None, (label, values["hours"], values["scrutineers"])))
    title = f"{contest or ''}{values['place']}"
    return PreviewEntry(line.sheet, line.number, title, summary, values, questions, notes)


def _parse_station_kind(text: str) -> StationKind | None:
    """Return the kind named in the text: STATION if it is empty, None if it is unknown."""
    if not text:
        return StationKind.STATION
    keywords = (
        ("流动", StationKind.MOBILE),
        ("大会", StationKind.MEETING),
        ("站", StationKind.STATION),
    )
    return next((kind for keyword, kind in keywords if keyword in text), None)


def _iter_station_questions(
    contest: Contest | None, kind: StationKind | None, kind_text: str, context: ListContext
) -> Iterator[ListQuestion]:
    if contest is None:
        districts = tuple(
            (str(district.pk), str(district)) for district in context.contests.values()
        )
        yield ListQuestion("contest", "看不出在哪个选区", (*districts, SKIP))
    if kind is None:
        kinds = tuple((str(choice), str(choice.label)) for choice in StationKind)
        yield ListQuestion("kind", f"“{kind_text}”是哪一种形式", (*kinds, SKIP))


def write_station(
    *, election: Election, values: Mapping[str, Any], answers: Mapping[str, str], by: Author
) -> Station:
    """Create or update a polling place. Raises ValidationError."""
    stations = Station.objects.filter(contest__election=election)
    station = stations.get(pk=values["known"]) if values["known"] else Station()
    station.contest = election.contests.get(pk=answers.get("contest") or values["contest"])
    station.kind = answers.get("kind") or values["kind"]
    for name in ("place", "hours", "presiding", "scrutineers", "tellers", "expected"):
        if values[name]:
            setattr(station, name, values[name])
    save_election_row(row=station, election=election, by=by)
    return station


def build_station_template(election: Election) -> SheetTable:
    """Return an import template with a row for each district that has no polling place."""
    columns = tuple(
        SheetColumn(heading=heading.aliases[0]) for heading in STATIONS.headings.values()
    )
    empty = election.contests.filter(standing="confirmed", stations=None).order_by("number")
    padding = [None] * (len(columns) - 2)
    rows = [
        SheetRow(cells=[str(contest), StationKind.STATION.label, *padding]) for contest in empty
    ]
    return SheetTable(
        tab="投票安排", title=f"{election}投票安排", columns=columns, rows=rows, empty_rows=20
    )
