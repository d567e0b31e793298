"""An opinion's rounds of handling, each with its handler, deadline, answer and photographs."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from django.utils import timezone

from daibiao.core.audit.queries import history_of
from daibiao.core.files.models import Attachment
from daibiao.core.people.models import HandlingUnit, Person
from daibiao.core.registers.standing import Standing
from daibiao.records.matters.models import Opinion, Rework
from daibiao.records.matters.models.opinion_choices import Route
from daibiao.records.matters.models.rounds import FIRST_ROUND


@dataclass(frozen=True, kw_only=True)
class OpinionRound:
    """One round. `row` stores its deadline, result, answer, feedback and rating.

    `handler` is empty until one is chosen. `objection` is the complaint that opened the round, and
    `files` are the photographs and recordings of its result.
    """

    number: int
    row: Opinion | Rework
    handler: str
    began_on: date | None
    objection: str
    answer: str
    files: Sequence[Attachment]


def rounds_of(opinion: Opinion, files: Iterable[Attachment] = ()) -> list[OpinionRound]:
    """Return the rounds in order, the present one last, and deal out the result `files`."""
    reworks: list[Rework] = opinion.related("reworks")
    results = [file for file in files if file.shows_result]
    rows: list[Opinion | Rework] = [opinion, *reworks]
    handlers = [
        _name_handler(opinion, following.former_route, following.former_unit, row)
        for row, following in zip(rows, reworks, strict=False)
    ]
    handlers.append(_present_handler(opinion, reworks))
    starts = [(opinion.handed_over_on, ""), *((row.asked_on, row.why) for row in reworks)]
    return [
        OpinionRound(
            number=number,
            row=row,
            handler=handler,
            began_on=began_on,
            objection=objection,
            answer=row.answer,
            files=[file for file in results if file.round == number],
        )
        for number, (row, handler, (began_on, objection)) in enumerate(
            zip(rows, handlers, starts, strict=True), FIRST_ROUND
        )
    ]


def assignment_days(opinion: Opinion) -> dict[int, date]:
    """By number, the day on which each later round went to its handler.

    That is the day of the complaint, unless the log shows a choice of handler during the round.
    """
    reworks = {(Rework._meta.label, row.pk): row for row in opinion.related("reworks")}
    days = {row.number: row.asked_on for row in reworks.values()}
    present: Rework | None = None
    if reworks:
        for entry in history_of([(Opinion._meta.label, opinion.pk), *reworks]):
            row = reworks.get((entry.table, entry.row or 0))
            if row and (present is None or row.number > present.number):
                present = row
            elif present and entry.change.keys() & {"route", "unit_id", "awaits_decision"}:
                day = timezone.localdate(entry.at)
                if present.asked_on <= day <= (present.resulted_on or day):
                    days[present.number] = day
    return days


def present_round_number(opinion: Opinion) -> int:
    return FIRST_ROUND + opinion.reworks.count()


def result_files(opinion: Opinion) -> list[Attachment]:
    """Return the files that show results; a merged opinion shares the main one's first round."""
    if opinion.standing != Standing.CONFIRMED:
        return []
    files = Attachment.objects.filter(table=Opinion._meta.label, shows_result=True)
    own = files.filter(row=opinion.pk)
    main = opinion.merged_into_id
    return list(own | files.filter(row=main, round=FIRST_ROUND) if main else own)


def _present_handler(opinion: Opinion, reworks: Sequence[Rework]) -> str:
    if reworks and reworks[-1].awaits_decision:
        return ""
    # A merged opinion follows the main one's later handlers, but not their answers.
    if not reworks and opinion.merged_into and (rework := opinion.merged_into.reworks.first()):
        return _name_handler(opinion, rework.former_route, rework.former_unit, opinion)
    return _name_handler(opinion, opinion.route, opinion.unit, reworks[-1] if reworks else opinion)


def _name_deputy(opinion: Opinion, deputy: Person, row: Opinion | Rework) -> str:
    """Name who handled the round `row` on its last day: the deputy, a successor or the office."""
    day = row.resulted_on or timezone.localdate()
    if opinion.successor and opinion.succeeded_on and opinion.succeeded_on <= day:
        deputy = opinion.successor
    if isinstance(row, Rework) and deputy.has_left_office(day):
        return "镇人大"
    return f"{deputy.name}代表"


def _name_handler(
    opinion: Opinion, route: str, unit: HandlingUnit | None, row: Opinion | Rework
) -> str:
    if route == Route.COUNTY:
        return "县里"
    if unit is not None:
        return unit.name
    is_direct = route == Route.ON_SPOT or (not route and opinion.is_closed_by_addressee)
    if is_direct and opinion.deputy is not None:
        return _name_deputy(opinion, opinion.deputy, row)
    if route == Route.VILLAGE:
        return str(opinion.village or "村里")
    return "镇上" if route == Route.TOWNSHIP else ""
