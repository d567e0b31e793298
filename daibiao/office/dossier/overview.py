"""A township's deputies in official order, with the counts and gaps of their dossiers.

Nobody is ranked: the order is the roster's, and counts are never added up to a total.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from itertools import compress

from daibiao.core.people.models import Mandate
from daibiao.core.people.models.mandates import SEAT_VIEW
from daibiao.core.people.queries import own_seats, seats_held
from daibiao.core.places.models import Township
from daibiao.core.registers.past_view import rewind
from daibiao.lib.date_text import format_day
from daibiao.lib.periods import Period
from daibiao.lib.sheets.table import CellFormat, SheetColumn, SheetRow, SheetTable
from daibiao.office.dossier.counts import COUNTS, SESSIONS, Count, attended
from daibiao.office.dossier.parts import Dossier
from daibiao.office.dossier.printed_form import build_dossier_form
from daibiao.office.dossier.queries import dossiers_of, mandates_of_all
from daibiao.office.dossier.tallies import TALLIED, Tally, tally_all
from daibiao.text.documents.printed_form import PrintedForm


class DossierGap(StrEnum):
    """A gap in a dossier, by which the office can filter the list."""

    IDLE = "idle"
    UNREPORTED = "unreported"
    INCOMPLETE = "incomplete"


DOSSIER_GAPS = {
    DossierGap.IDLE: "闭会期间没有履职记录",
    DossierGap.UNREPORTED: "本届没有述职",
    DossierGap.INCOMPLETE: "基本情况不全",
}


@dataclass(frozen=True, kw_only=True)
class OverviewRow:
    person: int
    name: str
    village: str
    district: str
    groups: tuple[str, ...]
    ended_on: date | None
    counts: tuple[tuple[Count, int], ...]
    caveat: str
    lacks_rolls: bool  # of sessions, so that 0 would not mean that the deputy stayed away
    has_roll_marks: bool = False  # at a meeting of the period, if only for leave
    last: date | None
    lacks: tuple[DossierGap, ...]

    @property
    def lacking(self) -> list[str]:
        return [DOSSIER_GAPS[lack] for lack in self.lacks]

    @property
    def has_records(self) -> bool:
        return self.has_roll_marks or any(value for _, value in self.counts)

    def is_unknown(self, count: Count, value: int) -> bool:
        """Whether a 0 may only mean that the office kept no names."""
        if count is SESSIONS:
            return self.lacks_rolls
        return not value and bool(self.caveat)


def build_overview(township: Township, period: Period, today: date) -> list[OverviewRow]:
    """Return a line per holder of a township seat in the period, in a fixed number of queries."""
    return overview_of(seats_in(township, period), period, today)


def overview_of(seats: Sequence[Mandate], period: Period, today: date) -> list[OverviewRow]:
    """Return a line for each of these seats, whose holders are of one township."""
    day = min(period.last, today)
    deputies = mandates_of_all([seat.person for seat in seats], day)
    dossiers = dossiers_of(deputies, period, is_brief=True)
    tallies = tally_all([seat.person_id for seat in seats], period)
    shown = rewind(SEAT_VIEW, seats, day)
    return [
        _build_line(seat, dossier, tallies[seat.person_id])
        for seat, dossier in zip(shown, dossiers, strict=True)
    ]


def build_all_forms(
    township: Township,
    period: Period,
    today: date,
    only: Collection[int] | None = None,
    clear: Callable[[str], str] = str,
) -> list[PrintedForm]:
    """Return the one-page 履职登记表 of all deputies or `only` some, in the overview's order."""
    persons = [seat.person for seat in seats_in(township, period)]
    persons = [person for person in persons if only is None or person.pk in only]
    wording = township.wording
    return [
        build_dossier_form(dossier, str(township), wording.home, wording.county, clear)
        for dossier in dossiers_of(mandates_of_all(persons, min(period.last, today)), period)
    ]


def build_count_table(township: Township, period: Period, today: date) -> SheetTable:
    """Return the overview as a sheet, with a row per deputy and a column per count."""
    return count_table_of(build_overview(township, period, today), township, period)


def count_table_of(lines: Sequence[OverviewRow], township: Township, period: Period) -> SheetTable:
    """Return the sheet of counts for some lines of the overview."""
    number = CellFormat.NUMBER
    shown = [not (township.is_street and count is SESSIONS) for count in COUNTS]
    columns = (
        SheetColumn(heading="序号", cell_format=number, width=6),
        SheetColumn(heading="姓名", width=10),
        SheetColumn(heading="选区", width=18),
        SheetColumn(heading="代表小组", width=18),
        *(
            SheetColumn(heading=f"{count.label}（{count.unit}）", cell_format=number, width=11)
            for count in compress(COUNTS, shown)
        ),
        SheetColumn(heading="备注", width=20),
    )
    rows = [
        SheetRow(
            cells=(
                *(index, line.name, line.district, "、".join(line.groups)),
                *(
                    None if line.is_unknown(count, value) else value
                    for count, value in compress(line.counts, shown)
                ),
                f"{format_day(line.ended_on)}离任" if line.ended_on else "",
            )
        )
        for index, line in enumerate(lines, start=1)
    ]
    days = f"{format_day(period.first)}—{format_day(period.last)}"
    caveat = lines[0].caveat if lines else ""
    return SheetTable(
        tab="履职情况",
        title=f"{township}人大代表履职情况汇总表",
        lines=("；".join(filter(None, (days, "由台账汇总，按选区排列，不排名", caveat))),),
        columns=columns,
        rows=rows,
    )


def seats_in(township: Township, period: Period) -> list[Mandate]:
    return seats_held(Mandate.objects.filter(own_seats(township)), period)


def _build_line(seat: Mandate, dossier: Dossier, tally: Tally) -> OverviewRow:
    """`dossier` is brief, and `tally` has the rest."""
    basics = dossier.basics
    parts = (dossier.activities, dossier.suggestions, dossier.reports)
    is_active = tally.numbers.total() or any(attended(part.deeds) for part in parts)
    lacks = {
        DossierGap.IDLE: not is_active,
        DossierGap.UNREPORTED: not dossier.reports.in_term,
        DossierGap.INCOMPLETE: bool(basics.missing),
    }
    days = [*tally.days, *(deed.day for deed in dossier.deeds if deed.was_there)]
    return OverviewRow(
        person=dossier.person,
        name=basics.name,
        village=basics.village,
        district=str(seat.district or ""),
        groups=basics.groups,
        ended_on=seat.known_end,
        counts=tuple(
            (count, tally.numbers[count] if count in TALLIED else count.of(dossier))
            for count in COUNTS
        ),
        caveat=dossier.caveat,
        lacks_rolls=bool(dossier.meetings.unknown and not dossier.meetings.sessions),
        has_roll_marks=bool(dossier.meetings.deeds),
        last=max(filter(None, days), default=None),
        lacks=tuple(lack for lack, applies in lacks.items() if applies),
    )
