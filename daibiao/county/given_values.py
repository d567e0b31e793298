"""The values that townships gave for a period: answers to requests, and what the county typed.

What the county types is a stated total, as a town's year without ledgers is. Its code begins with
STATED_BY_COUNTY, so it is no part of the township's own papers.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime

from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from daibiao.core.audit.models import Entry
from daibiao.core.audit.queries import split_bulk_entries
from daibiao.core.places.models import County, FigureSource, Township
from daibiao.core.registers.actions import delete, save_changed, save_new
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.county.models import Circular, Returned
from daibiao.county.period_sums import combine
from daibiao.county.request_answers import answers_in
from daibiao.county.sheet_items import STAND_INS, SheetItem, item_of_key
from daibiao.county.submitted_figures import SubmittedFigures, load_files_within
from daibiao.figures.measure import Number, normalize_number
from daibiao.lib.periods import Period
from daibiao.papers.reports.models import StatedFact
from daibiao.papers.reports.totals.reported_totals import Key, ReportedTotals
from daibiao.papers.reports.values import format_value

STATED_BY_COUNTY = "county."
FILE = "上报文件"  # stands for the person who gave a value
_WITHDRAW = "withdraw"
_CHANGING = ("value", "stated_by", "stated_at")


@dataclass(frozen=True)
class Given:
    """One value, with who gave it and when. An answer has the key of its `notice`."""

    item: SheetItem
    text: str
    by: str
    at: datetime
    notice: int | None = None
    remark: str = ""
    is_returned: bool = False

    @property
    def number(self) -> Number | None:
        number = self.item.number_in(self.text)
        return None if number is None else normalize_number(number)


Told = tuple[Period, Key, Given]


@dataclass(frozen=True)
class GivenValues:
    """All that a county was told of one period, by township and the key of an item.

    `parts` are the values of shorter periods within it. What they give together is among the
    `stated` unless the county has stated the whole; `notes` say so, or name a gap or a difference.
    """

    files: Mapping[int, SubmittedFigures]
    answers: Mapping[Key, Given]
    stated: Mapping[Key, Given]
    away: frozenset[int]
    items: Sequence[SheetItem] = ()
    parts: Mapping[Key, Mapping[Period, Given]] = field(default_factory=dict)
    notes: Mapping[Key, str] = field(default_factory=dict)

    @property
    def towns_with_files(self) -> set[int]:
        """Those whose files count for the period, or for parts of it."""
        of_parts = (
            key[0] for key, own in self.parts.items() for one in own.values() if one.by == FILE
        )
        return {*self.files, *of_parts}

    @property
    def totals(self) -> ReportedTotals:
        standing = {key: one for key, one in self.answers.items() if not one.is_returned}
        return ReportedTotals(
            away={town: {} for town in self.away}
            | {town: file.counts for town, file in self.files.items()},
            answered=dict(_numbers(standing)),
            stated=_with_stand_ins(dict(_numbers({**self.stated, **standing}))),
            returned=frozenset(self.answers.keys() - standing.keys()),
        )


def _with_stand_ins(numbers: dict[Key, Number]) -> dict[Key, Number]:
    codes = {other: code for code, other in STAND_INS.items()}
    return {(town, codes[key]): n for (town, key), n in numbers.items() if key in codes} | numbers


def _numbers(values: Mapping[Key, Given]) -> Iterator[tuple[Key, Number]]:
    numbers = (
        (key, one.number) for key, one in values.items() if one.item.figure and not one.item.is_rate
    )
    return ((key, number) for key, number in numbers if number is not None)


def load_given(county: County, period: Period, request: Circular | None = None) -> GivenValues:
    """Return what was given for these days or for parts of them, in a fixed number of queries.

    The answers to `request` count also if they are of a release that recorded no period.
    """
    away = Township.objects.filter(county=county).exclude(figure_source=FigureSource.HERE)
    keys = frozenset(away.values_list("pk", flat=True))
    files = load_files_within(county, period) if keys else {}
    stated, answers = [*_stated(county, period)], [*_answers(county, period, request)]
    # Of two values for one cell the later in this list stands, as on that period's own sheet.
    parts: dict[Key, dict[Period, Given]] = {}
    for days, key, one in (*stated, *_in_files(files, period), *answers):
        if days != period and not one.is_returned:
            parts.setdefault(key, {})[days] = one
    typed, sent = (
        {k: one for days, k, one in told if days == period} for told in (stated, answers)
    )
    notes = {}
    for key, own in parts.items():
        newest = max(own.values(), key=lambda one: one.at)
        text, note = combine(newest.item, period, {days: one.text for days, one in own.items()})
        whole = sent[key] if key in sent and not sent[key].is_returned else typed.get(key)
        if whole is None:
            notes[key] = note
            typed |= {key: Given(newest.item, text, newest.by, newest.at)} if text else {}
        elif text and text != whole.text:
            notes[key] = f"{note}是{text}"
    items = [*dict.fromkeys(one.item for _, _, one in (*answers, *stated))]
    return GivenValues(files.get(period, {}), sent, typed, keys, items, parts, notes)


def _in_files(
    files: Mapping[Period, Mapping[int, SubmittedFigures]], whole: Period
) -> Iterator[Told]:
    """Yield the exact numbers of the files for parts of a period; a 0 only of a kept register."""
    for days in files.keys() - {whole}:
        for town, sent in files[days].items():
            for code, counted in sent.counts.items():
                item, register = item_of_key(code), counted.figure.source.register
                is_kept = counted.value or (register and register.slug in sent.register_slugs)
                if item and is_kept and not counted.basis.is_partial:
                    text = format_value(counted.value)
                    yield days, (town, code), Given(item, text, FILE, sent.file.taken_at)


def read_reported_totals(county: County, period: Period) -> ReportedTotals:
    """The reader that `settings.COUNTS_ELSEWHERE` names."""
    return load_given(county, period).totals


def _stated(county: County, period: Period) -> Iterator[Told]:
    facts = StatedFact.objects.filter(
        township__county=county,
        first__gte=period.first,
        last__lte=period.last,
        code__startswith=STATED_BY_COUNTY,
    )
    for fact in facts:
        item = item_of_key(fact.code.removeprefix(STATED_BY_COUNTY))
        if item and fact.first and fact.last:
            given = Given(item, fact.value, fact.stated_by, fact.stated_at)
            yield Period(fact.first, fact.last), (fact.township_id, item.key), given


def _answers(county: County, period: Period, request: Circular | None) -> Iterator[Told]:
    """Yield the oldest first, so that a later answer on the same item stands."""
    days = Q(first__gte=period.first, last__lte=period.last)
    days |= Q(receipt__circular=request, first=None) if request else Q()
    tables = Returned.objects.filter(days, receipt__circular__county=county).defer("content")
    linked = tables.select_related("receipt__township", "receipt__circular")
    listed = [*linked.order_by("returned_at", "pk")]
    for table, answer in zip(listed, answers_in(listed), strict=True):
        for item, (text, remark) in answer.values.items():
            given = Given(
                item,
                text,
                table.returned_by,
                table.returned_at,
                notice=table.receipt.circular_id,
                remark=remark,
                is_returned=bool(table.rejection),
            )
            if text:
                yield table.period or period, (table.receipt.township_id, item.key), given


def stated_history(town: Township, item: SheetItem, period: Period) -> list[Given]:
    """Return every value that the county has stated for a cell, newest first."""
    return stated_histories([town.pk]).get(period, {}).get((town.pk, item.key), [])[::-1]


def stated_histories(towns: Collection[int]) -> dict[Period, dict[Key, list[Given]]]:
    """Return from the log the values that the county has stated in each cell, oldest first.

    The remark of each is the file that it was read from. A withdrawal has no text.
    """
    entries = Entry.objects.filter(table=StatedFact._meta.label, township__in=towns).order_by("pk")
    histories: dict[Period, dict[Key, list[Given]]] = {}
    rows: dict[int | None, tuple[SheetItem, list[Given]]] = {}
    for entry in split_bulk_entries(entries):
        change, code = entry.change, str(entry.change.get("code"))
        item = item_of_key(code.removeprefix(STATED_BY_COUNTY))
        if item and entry.township and code.startswith(STATED_BY_COUNTY):
            days = Period(date.fromisoformat(change["first"]), date.fromisoformat(change["last"]))
            cells = histories.setdefault(days, {})
            rows[entry.row] = item, cells.setdefault((entry.township, item.key), [])
        if entry.row in rows:
            is_withdrawn = entry.verb == _WITHDRAW
            item, history = rows.pop(entry.row) if is_withdrawn else rows[entry.row]
            text, source = "" if is_withdrawn else change.get("value", ""), change.get("why", "")
            history.append(Given(item, text, entry.actor_name, entry.at, remark=source))
    return histories


@transaction.atomic
def state_values(
    *,
    county: County,
    period: Period,
    values: Mapping[Key, str],
    by: Author,
    sources: Mapping[Key, str] | None = None,
) -> None:
    """Store what the county's officer typed, by township and item. "" takes a value back.

    `sources` name the files that values were read from. Raises NotAllowed, ValidationError.
    """
    by.must_write_county(county.pk)
    towns = {town for town, _ in values}
    if Township.objects.filter(county=county, pk__in=towns).count() != len(towns):
        raise NotAllowed("只能填本县乡镇的数。")
    days = {"first": period.first, "last": period.last}
    rows = StatedFact.objects.filter(township__in=towns, code__startswith=STATED_BY_COUNTY, **days)
    stored = {(row.township_id, row.code.removeprefix(STATED_BY_COUNTY)): row for row in rows}
    # Rows are written together for each township and source.
    new, changed, withdrawn = (
        defaultdict[tuple[int, str], list[StatedFact]](list) for _ in range(3)
    )
    now = timezone.now()
    for (town, key), text in values.items():
        row, batch = stored.get((town, key)), (town, (sources or {}).get((town, key), ""))
        if row is None and text:
            row = StatedFact(township_id=town, year=period.book_year, **days)
            row.code, row.value, row.stated_by = STATED_BY_COUNTY + key, text, by.name
            new[batch].append(row)
        elif row and not text:
            withdrawn[batch].append(row)
        elif row and row.value != text:
            row.value, row.stated_by, row.stated_at = text, by.name, now
            changed[batch].append(row)
    # These rows are the county's own, though they stand under the township.
    writer = replace(by, townships=frozenset(towns))
    for (town, _), own in withdrawn.items():
        delete(rows=own, township=town, by=writer, verb=_WITHDRAW)
    for (town, source), own in changed.items():
        own.sort(key=lambda row: row.pk)
        save_changed(rows=own, names=_CHANGING, township=town, by=writer, why=source)
    for (town, source), own in new.items():
        save_new(rows=own, township=town, by=writer, why=source)
