"""Import count sheets from a workbook: a row per box and candidate, or a column per candidate.

Each signed sheet is entered twice. The import is one entry; the other is typed from the paper.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from django.core.exceptions import ValidationError

from daibiao.core.registers.author import Author
from daibiao.core.registers.columns import Kind
from daibiao.lib.sheets.table import SheetColumn, SheetRow, SheetTable
from daibiao.office.parsing.spelling import plain
from daibiao.papers.elections.import_preview import SKIP, ListQuestion, PreviewEntry
from daibiao.papers.elections.import_tables import (
    DISTRICT,
    NONE_CHOSEN,
    ChosenColumns,
    Layout,
    ListHeading,
    ListLine,
)
from daibiao.records.elections.models import Election, Poll, Station, Tally
from daibiao.records.elections.rules.ballots import CountSheet
from daibiao.records.elections.voting import SheetEntry, enter_sheet

LAYOUT = Layout(
    headings={
        "station": ListHeading(Kind.TEXT, ("票箱", "投票点", "投票站", "投票地点", "地点或路线")),
        "contest": ListHeading(Kind.NUMBER, DISTRICT),
        "in_person": ListHeading(Kind.NUMBER, ("本人领票", "发出选票", "发票数", "发出票数")),
        "by_proxy": ListHeading(Kind.NUMBER, ("代投领票", "委托投票", "代领票")),
        "returned": ListHeading(Kind.NUMBER, ("收回选票", "收回票数", "收票数")),
        "void": ListHeading(Kind.NUMBER, ("废票", "无效票", "作废选票")),
        "name": ListHeading(Kind.TEXT, ("姓名", "候选人", "候选人姓名")),
        "for": ListHeading(Kind.NUMBER, ("赞成", "赞成票", "得票", "得票数")),
        "against": ListHeading(Kind.NUMBER, ("反对", "反对票")),
        "abstain": ListHeading(Kind.NUMBER, ("弃权", "弃权票")),
        "signed_by": ListHeading(Kind.TEXT, ("监票人", "签字的监票人")),
        "remark": ListHeading(Kind.TEXT, ("说明", "备注")),
    },
    required=("station", "contest"),
    spans_rows=True,
)
BALLOT_FIELDS = ("in_person", "by_proxy", "returned", "void")
VOTE_FIELDS = ("for", "against", "abstain")
NON_CANDIDATE_HEADINGS = ("合计", "小计", "总计", "有效票", "序号")
WRITTEN_IN = "written_in"


def read_counts(
    data: bytes, name: str, election: Election, chosen: ChosenColumns = NONE_CHOSEN
) -> list[PreviewEntry]:
    """Return a preview entry for each ballot box. Raises Refused."""
    boxes: dict[tuple[Any, str], list[ListLine]] = defaultdict(list)
    for line in LAYOUT.lines(data, name, chosen):
        cells, _ = LAYOUT.values_of(line)
        if any(
            cells[field] is not None for field in ("station", "name", *BALLOT_FIELDS, "for")
        ) or any(line.others.values()):
            district = cells["contest"] or line.raw.get("contest", "")
            boxes[district, str(cells["station"] or "")].append(line)
    open_polls = {
        poll.contest_id: poll
        for poll in Poll.objects.filter(contest__election=election, declared_on=None)
    }
    stations = Station.objects.filter(contest__election=election, standing="confirmed")
    all_stations = list(stations.select_related("contest"))
    return [_read_box(key, lines, all_stations, open_polls) for key, lines in boxes.items()]


def _read_box(
    key: tuple[Any, str], lines: list[ListLine], stations: list[Station], polls: Mapping[int, Poll]
) -> PreviewEntry:
    """Return the import preview of one ballot box; `key` is (district, box name).

    A district with one box needs no name for it.
    """
    (district, box_name), first = key, lines[0]
    own = [station for station in stations if district in ("", station.contest.number)]
    matches = [
        station
        for station in own
        if plain(box_name) in {plain(station.place), plain(str(station)), ""}
    ]
    station = matches[0] if len(matches) == 1 else None
    values: dict[str, Any] = {"station": str(station.pk) if station else ""}
    standing = [line for line in lines if not line.doubt]
    notes = [
        f"第{line.number}行{line.doubt}，没有读入" for line in lines if line.doubt and standing
    ]
    lines = standing or lines
    for line in lines:
        cells, flaws = LAYOUT.values_of(line)
        notes += [problem for _, problem in flaws]
        for name in (*BALLOT_FIELDS, "signed_by", "remark"):
            if cells[name] not in (None, ""):
                values[name] = cells[name]
    values["votes"] = _read_votes(lines, notes)
    questions = lines[0].questions
    if station is None:
        choices = tuple((str(box.pk), f"{box.contest}{box}") for box in own or stations)
        questions.append(ListQuestion("station", "看不出是哪个票箱", (*choices, SKIP)))
    else:
        poll = polls.get(station.contest_id)
        if poll is None:
            notes.append(f"{station.contest}还没有准备投票，不能录入")
        else:
            questions += _ask_about_unknown_names(values["votes"], poll)
    title = (
        f"{station.contest}{station}" if station else f"{first.raw.get('contest', '')}{box_name}"
    )
    return PreviewEntry(
        first.sheet, first.number, title, _summarize_count(values), values, questions, notes
    )


def _summarize_count(values: Mapping[str, Any]) -> str:
    labels = (LAYOUT.headings[name].aliases[0] for name in BALLOT_FIELDS)
    ballots = [
        f"{label}{values.get(name, 0)}张" for label, name in zip(labels, BALLOT_FIELDS, strict=True)
    ]
    votes = [f"{name}{marks[0]}票" for name, marks in values["votes"].items()]
    return f"{'，'.join(ballots)}；{'，'.join(votes)}"


def _read_votes(lines: list[ListLine], notes: list[str]) -> dict[str, list[int]]:
    """Return [for, against, abstained] by name, and add a note for each count that is left out."""
    votes: dict[str, list[int]] = {}
    for line in lines:
        for name, marks in _marks_in(line):
            if not name or marks is None:
                notes.append(f"第{line.number}行{name}的票数没有读入：要有姓名，票数只写数字")
            elif votes.setdefault(name, marks) is not marks:
                notes.append(
                    f"第{line.number}行又有{name}的{marks[0]}票，没有读入；不同票箱请分开写"
                )
    return votes


def _marks_in(line: ListLine) -> Iterator[tuple[str, list[int] | None]]:
    """Yield (name, [for, against, abstained]) for a row; None in place of unreadable counts.

    In a row without a name, each unknown column heading is taken as a candidate's name.
    """
    cells, _ = LAYOUT.values_of(line)
    if cells["name"] or cells["for"]:
        yield str(cells["name"] or "").strip(), [int(cells[mark] or 0) for mark in VOTE_FIELDS]
        return
    for heading, raw in line.others.items():
        if raw != "" and not any(word in heading for word in NON_CANDIDATE_HEADINGS):
            number = LAYOUT.readers["for"](raw).value
            yield heading, None if number is None else [int(number), 0, 0]


def _ask_about_unknown_names(votes: Mapping[str, list[int]], poll: Poll) -> Iterator[ListQuestion]:
    """Yield a question for each name not on the ballot, which is a typo or a write-in."""
    on_ballot = {str(candidate): str(candidate.pk) for candidate in poll.candidates.all()}
    for name in votes:
        if name not in on_ballot:
            people = tuple(
                (pk, f"应为{candidate_name}") for candidate_name, pk in on_ballot.items()
            )
            choices = ((WRITTEN_IN, "另选他人"), *people, SKIP)
            yield ListQuestion(f"name_{name}", f"“{name}”不是候选人", choices)


def write_count(
    *, election: Election, values: Mapping[str, Any], answers: Mapping[str, str], by: Author
) -> Tally:
    """Enter one box's count. Raises ValidationError if it is impossible or already imported."""
    station = Station.objects.select_related("contest").get(
        pk=answers.get("station") or values["station"], contest__election=election
    )
    poll = station.contest.polls.filter(declared_on=None).order_by("number").last()
    if poll is None:
        raise ValidationError(f"{station.contest}还没有准备投票，不能录入计票单。")
    keys = {str(candidate): str(candidate.pk) for candidate in poll.candidates.all()}
    votes: dict[str, list[int]] = {}
    for name, marks in values["votes"].items():
        answer = answers.get(f"name_{name}", "")
        key = answer if answer.isdecimal() else keys.get(name, name)
        votes[key] = [a + b for a, b in zip(votes.get(key, [0, 0, 0]), marks, strict=True)]
    sheet = CountSheet(
        **{name: int(values.get(name) or 0) for name in BALLOT_FIELDS},
        votes={key: marks[0] for key, marks in votes.items()},
        against={key: marks[1] for key, marks in votes.items() if marks[1]},
        abstained={key: marks[2] for key, marks in votes.items() if marks[2]},
    )
    entered = SheetEntry(
        sheet=sheet,
        remark=str(values.get("remark") or ""),
        signed_by=str(values.get("signed_by") or ""),
        is_from_a_table=True,
    )
    return enter_sheet(poll=poll, station=station, entered=entered, by=by)


def build_count_template(election: Election) -> SheetTable:
    """Return an import template with a row per box and candidate of the undeclared rounds."""
    names = ("contest", "station", *BALLOT_FIELDS, "name", *VOTE_FIELDS, "signed_by", "remark")
    columns = tuple(SheetColumn(heading=LAYOUT.headings[name].aliases[0]) for name in names)
    polls = Poll.objects.filter(contest__election=election, declared_on=None)
    rows = []
    for poll in polls.select_related("contest").prefetch_related("candidates"):
        for station in poll.contest.stations.filter(standing="confirmed").order_by("pk"):
            for index, candidate in enumerate(poll.candidates.all()):
                numbers = [None] * len(BALLOT_FIELDS)
                signed = station.scrutineers if index == 0 else None
                cells = [
                    str(poll.contest),
                    station.place,
                    *numbers,
                    str(candidate),
                    None,
                    None,
                    None,
                ]
                rows.append(SheetRow(cells=[*cells, signed, None]))
    return SheetTable(tab="计票", title=f"{election}计票汇总表", columns=columns, rows=rows)
