"""Find the stored record that a row describes in part: a blank or vaguer value matches any."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any

from django.db.models import DateField, DecimalField, Model
from rapidfuzz import fuzz, process

from daibiao.core.people.models.mandates import Mandate
from daibiao.core.registers.number_reading import Unsealer
from daibiao.core.registers.register import Register
from daibiao.core.registers.registry import register_of
from daibiao.lib.date_ranges import (
    MonthOnly,
    is_coarser,
    is_year_only,
    known_day,
    with_part_of_month,
)
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.drafts.identity_keys import (
    LOOKED_UP,
    defaulted_identity,
    identity_of,
    part_of_key,
)
from daibiao.office.importing.merge.candidates import TITLE_FRAME
from daibiao.office.importing.merge.nearby_days import NearbyDays, is_same_day
from daibiao.office.importing.merge.similarity import BLANK, ONE_OFF, SUBJECTS, are_distinct
from daibiao.office.importing.merge.titles import (
    NAMED_ONCE_A_YEAR,
    are_alike,
    is_renumbered,
    is_reworded,
    is_shortened,
    title_core,
)

MAX_KEPT_DRAFTS = 5000  # of one table, so that a large preview needs little memory
MAX_RIVALS = 200  # a subject that more records share identifies none of them
MAX_TITLES = 1000  # the newest records that are searched for a reworded title
MAX_CLOSE_TITLES = 20
MIN_TITLE_SCORE = 50
# Their tables often give the year of the work, which may follow that of the record's day.
_CARRIED_OVER = ONE_OFF | {"livelihood-projects"}
# The identifying text that each table words in its own way, where that is not the title.
_WORDINGS = {"disputes": "facts", "subsidies": "occasion", "assistance-plans": "goal"}
_PAYMENTS = ("funds", "subsidies")
_NAMES = ("head", "unit")
# A suggestion or a project in quite other words is asked about if it has enough of these.
_DETAILS = ("lead_id", "number", "lead_unit_id", "unit", "budget", "village_id")
MIN_SHARED_DETAILS = 2


def day_field_of(table: type[Model]) -> str:
    """Return the date field to which the table's `month_only` refers."""
    register = register_of(table)
    return register.day if register else "held_on"


def value_as_known(row: Model, name: str) -> Any:
    """Return a column's value; the row's main date is a MonthOnly if only its month is known."""
    values = vars(row)
    if values.get("month_only") and name == day_field_of(type(row)):
        return with_part_of_month(values[name], month_only=True)
    return values.get(name)


def agree(one: Any, other: Any) -> bool:
    """Whether two values are compatible: equal, one of them blank, or a vaguer form of a date."""
    if one in BLANK or other in BLANK or one == other:
        return True
    return is_coarser(one, other) or is_coarser(other, one)


@dataclass(frozen=True)
class _Identity:
    """A table's identifying columns: those that must be equal, and those that must agree.

    `wording` is the free text among them, or "" if the table has none or no day.
    """

    register: Register
    equal: tuple[str, ...]
    agreeing: tuple[str, ...]
    wording: str


@cache
def _split_identity(table: type[Model]) -> _Identity | None:
    """Return a table's identifying columns by how they are compared; None if builders match it."""
    register, names = register_of(table), identity_of(table)
    if register is None or table in (*LOOKED_UP, Mandate):
        return None
    equal, agreeing = [], []
    for field in table._meta.concrete_fields:
        is_amount = isinstance(field, DecimalField)
        if field.name in names:
            is_subject = field.name == register.title or field.name in SUBJECTS
            if is_subject or is_amount or not (field.blank or isinstance(field, DateField)):
                equal.append(field.attname)
            else:
                agreeing.append(field.attname)
        elif is_amount and register.slug not in _CARRIED_OVER:
            agreeing.append(field.attname)  # a year's sum is not one of its payments
        elif field.name == "quantity":
            agreeing.append(field.attname)  # a home may have desks, and buy more
    wording = _WORDINGS.get(register.slug, register.title)
    if wording not in equal or wording in _NAMES or register.day not in agreeing:
        wording = ""
    return _Identity(register, tuple(equal), tuple(agreeing), wording)


def wording_of(table: type[Model]) -> str:
    """Return the identifying free-text column, whose wording varies between sheets, or ""."""
    identity = _split_identity(table)
    return identity.wording if identity else ""


class AgreeingRecords:
    """An index of stored and newly imported records, to find those that a row may repeat."""

    def __init__(self, context: ImportContext) -> None:
        self._context = context
        self._stored: dict[type[Model], dict[int, list[int]]] = {}
        self._rows: dict[tuple[type[Model], int], list[Model]] = {}
        self._added: dict[type[Model], list[RowDraft]] = defaultdict(list)
        self._indexed: dict[type[Model], int] = defaultdict(int)
        self._new: dict[tuple[type[Model], int], list[Model]] = defaultdict(list)
        self._titles: dict[tuple[Any, ...], tuple[list[Model], list[str]]] = {}
        self._days: dict[tuple[Any, ...], dict[int, NearbyDays[Model]]] = {}

    def add(self, table: type[Model], drafts: list[RowDraft]) -> None:
        """Add new drafts to the index, so that rows of later sheets can match them."""
        if _split_identity(table):
            self._added[table] += drafts[: MAX_KEPT_DRAFTS - len(self._added[table])]

    def find(self, draft: RowDraft) -> tuple[list[Model], list[Model]]:
        """Return the records compatible with the draft, and near matches to ask about.

        A near match differs only in its day, its lead deputy or a value that may be a default.
        """
        identity = _split_identity(type(draft.row))
        if identity is None:
            return [], []
        return self._compare(draft, identity, self._with_subject(draft, identity))

    def find_reworded(self, draft: RowDraft) -> tuple[list[Model], list[Model]]:
        """Return the records that match but for a shortened title, and looser matches."""
        identity = _split_identity(type(draft.row))
        if identity is None or identity.register.slug not in NAMED_ONCE_A_YEAR:
            return [], []
        records, characters = self._titled_records(draft, identity)
        core = title_core(vars(draft.row)[identity.register.title])
        close = process.extract(
            _sort_characters(core),
            characters,
            scorer=fuzz.ratio,
            score_cutoff=MIN_TITLE_SCORE,
            limit=MAX_CLOSE_TITLES,
        )
        same, alike = [], []
        for _, _, at in close:
            record = records[at]
            other = title_core(vars(record)[identity.wording])
            if self._value(record, "standing") != self._value(draft.row, "standing"):
                continue
            if not self._has_same_lead(draft.row, record):
                continue
            if other == core or self._is_named_otherwise(draft, record, identity):
                same.append(record)
            elif is_reworded(core, other):
                alike.append(record)
        agreeing, near = self._compare(draft, identity, same)
        reworded, on_other_days = self._compare(draft, identity, alike)
        day = value_as_known(draft.row, identity.register.day)
        if isinstance(day, MonthOnly) and not is_year_only(day):
            reworded += on_other_days  # the month may be the table's own: 12月进度表
        return agreeing, near + reworded

    def _is_named_otherwise(self, draft: RowDraft, record: Model, identity: _Identity) -> bool:
        """Whether the row's title rewords the record's, and other cells confirm the match."""
        row, register = draft.row, identity.register
        new, old = (title_core(vars(side)[register.title]) for side in (row, record))
        lead, number = (self._value(row, name) for name in ("lead_id", "number"))
        has_same_lead = bool(lead) and lead == self._value(record, "lead_id")
        if has_same_lead and number and number == self._value(record, "number"):
            return are_alike(new, old, self._context.villages)
        # A longer title may tell of more, unless the record is itself from an undated list.
        is_whole = not known_day(vars(record)[register.day]) and is_shortened(old, new)
        if not (is_shortened(new, old) or is_whole):
            return False
        if has_same_lead or sorted(new) == sorted(old):
            return True
        return self._count_shared_details(row, record, register.title) >= MIN_SHARED_DETAILS

    def find_alike(self, draft: RowDraft) -> tuple[list[Model], list[Model]]:
        """Return no certain matches, and the records with a nearby day and a similar text."""
        row, identity = draft.row, _split_identity(type(draft.row))
        if identity is None or not identity.wording:
            return [], []
        days = self._dated_records(draft, identity)
        day = value_as_known(row, identity.register.day)
        if not days or not day or (subject := self._unworded_subject(row, identity)) not in days:
            return [], []
        return [], [
            record
            for on, record in days[subject].near(day)
            if _may_be_one_day(identity.register, (row, day), (record, on))
            and self._is_alike(draft, identity, record)
        ]

    def _is_alike(self, draft: RowDraft, identity: _Identity, record: Model) -> bool:
        row, old, new = draft.row, vars(record), vars(draft.row)
        names = {*identity.agreeing, "lead_id"} - {identity.register.day, *draft.implied}
        if not all(agree(self._value(row, name), self._value(record, name)) for name in names):
            return False
        if identity.register.slug in _PAYMENTS and record.pk:
            return True  # one day and one sum, in whatever words
        if are_alike(old[identity.wording], new[identity.wording], self._context.villages):
            return True
        if identity.register.slug not in NAMED_ONCE_A_YEAR or not record.pk:
            return False
        if is_renumbered(old[identity.wording], new[identity.wording]):
            return False
        return self._count_shared_details(row, record, identity.wording) >= MIN_SHARED_DETAILS

    def _count_shared_details(self, row: Model, record: Model, title: str) -> int:
        """Count the details, such as lead deputy or budget, that a row and a record share.

        A village named in both titles counts too. Returns 0 if the titles name different villages.
        """
        first, second = ({*self._context.villages.named_in(vars(r)[title])} for r in (row, record))
        if first and second and first != second:
            return 0
        values = ((self._value(row, name), self._value(record, name)) for name in _DETAILS)
        return len(first & second) + sum(1 for new, old in values if new and new == old)

    def _dated_records(self, draft: RowDraft, identity: _Identity) -> dict[int, NearbyDays[Model]]:
        """Return stored and earlier sheets' records by day, by a hash of their non-text key."""
        key = type(draft.row), draft.source[:2]
        if key not in self._days:
            days: dict[int, NearbyDays[Model]] = defaultdict(NearbyDays)
            for record in self._titled_records(draft, identity)[0]:
                if day := value_as_known(record, identity.register.day):
                    days[self._unworded_subject(record, identity)].add(day, record)
            self._days = {key: days}
        return self._days[key]

    def _unworded_subject(self, row: Model, identity: _Identity) -> int:
        names = (name for name in identity.equal if name != identity.wording)
        return _hash_subject([self._value(row, name) for name in names])

    def _titled_records(
        self, draft: RowDraft, identity: _Identity
    ) -> tuple[list[Model], list[str]]:
        """Return the stored and earlier sheets' records, and each title's sorted characters."""
        register = identity.register
        table, sheet = type(draft.row), draft.source[:2]
        if (table, sheet) not in self._titles:
            stored = table._default_manager.filter(**{register.township: self._context.township})
            records = [*map(Unsealer().unseal, stored.order_by("-pk")[:MAX_TITLES])]
            new = (
                added.row for added in self._added[table][-MAX_TITLES:] if added.source[:2] != sheet
            )
            records += [row for row in new if id(row) not in self._context.forgotten]
            cores = (title_core(vars(record)[identity.wording]) for record in records)
            self._titles = {(table, sheet): (records, [*map(_sort_characters, cores)])}
        return self._titles[table, sheet]

    def _has_same_lead(self, row: Model, record: Model) -> bool:
        return agree(self._value(row, "lead_id"), self._value(record, "lead_id"))

    def _compare(
        self, draft: RowDraft, identity: _Identity, records: list[Model]
    ) -> tuple[list[Model], list[Model]]:
        row, table = draft.row, type(draft.row)
        unstated = draft.implied & defaulted_identity(table)
        agreeing, near = [], []
        for record in records:
            differing = [
                name
                for name in identity.agreeing
                if name not in unstated
                and not agree(self._value(row, name), self._value(record, name))
            ]
            if are_distinct(table, vars(record), vars(row)):
                continue
            if differing == [identity.register.day] and _is_of_year(
                record, draft, identity.register
            ):
                differing = []
            has_same_lead = self._has_same_lead(row, record)
            if not differing and has_same_lead:
                agreeing.append(record)
            elif not differing or (has_same_lead and _is_near(record, row, identity, differing)):
                near.append(record)
        return agreeing, near

    def _with_subject(self, draft: RowDraft, identity: _Identity) -> list[Model]:
        table = type(draft.row)
        stored, added = self._stored_keys(table, identity), self._added[table]
        # Rows are indexed only once another sheet looks for them.
        while (at := self._indexed[table]) < len(added) and added[at].source[:2] != draft.source[
            :2
        ]:
            self._new[table, self._subject(added[at].row, identity)].append(added[at].row)
            self._indexed[table] += 1
        if not (stored or self._indexed[table]):
            return []
        subject = self._subject(draft.row, identity)
        keys, new = stored.get(subject, []), self._new.get((table, subject), [])
        if len(keys) + len(new) > MAX_RIVALS:
            return []
        if keys and (table, subject) not in self._rows:
            rows = table._default_manager.filter(pk__in=keys).order_by("pk")
            self._rows[table, subject] = [*map(Unsealer().unseal, rows)]
        kept = (row for row in new if id(row) not in self._context.forgotten)
        return [*self._rows.get((table, subject), ()), *kept]

    def _stored_keys(self, table: type[Model], identity: _Identity) -> dict[int, list[int]]:
        if table not in self._stored:
            self._stored[table] = defaultdict(list)
            in_township = {identity.register.township: self._context.township}
            rows = table._default_manager.filter(**in_township).order_by()
            for row in Unsealer().variants(rows, *identity.equal):
                subject = _hash_subject([part_of_key(row[name]) for name in identity.equal])
                self._stored[table][subject].append(row["id"])
        return self._stored[table]

    def _subject(self, row: Model, identity: _Identity) -> int:
        return _hash_subject([self._value(row, name) for name in identity.equal])

    def _value(self, row: Model, name: str) -> Any:
        if linked := row._state.fields_cache.get(name.removesuffix("_id")):
            return self._context.uid(linked)
        return part_of_key(vars(row).get(f"hidden_{name}") or value_as_known(row, name))


def _may_be_one_day(register: Register, new: tuple[Model, date], old: tuple[Model, date]) -> bool:
    """Whether a row and a record, each with its day, are close enough in time to be asked about."""
    (row, day), (record, on) = new, old
    if register.slug in ("opinions", "disputes"):
        # Days that agree are the concern of `resolve/near_matters.py`.
        is_named = all(vars(side).get("speaker") != "" for side in (row, record))
        return bool(record.pk) and is_named and not agree(day, on)
    if is_same_day(day, on):
        return True
    # Payments recur in like words, and so do the sheets of one upload.
    is_payment = register.slug in _PAYMENTS
    return bool(record.pk) and (agree(day, on) or not is_payment)


def _sort_characters(title: str) -> str:
    """Sort a title's characters, so that word order is ignored: 改造管网 equals 管网改造."""
    return "".join(sorted(title))


def _hash_subject(values: list[Any]) -> int:
    return hash(tuple(TITLE_FRAME.sub("", v) if isinstance(v, str) else v for v in values))


def _is_of_year(record: Model, draft: RowDraft, register: Register) -> bool:
    """Whether row or record has only a year, in which the other was voted on or finished."""
    row = draft.row
    if register.day in draft.implied and register.slug in NAMED_ONCE_A_YEAR:
        # The month is the table's own, as in 10月进度表, and says no more than its year.
        days = (vars(record).get(name) for name in (register.day, *register.further_days))
        return vars(row)[register.day].year in {day.year for day in days if day}
    for coarse, exact in ((vars(row), vars(record)), (vars(record), vars(row))):
        years = {exact[name].year for name in register.further_days if exact.get(name)}
        if is_year_only(coarse[register.day]) and coarse[register.day].year in years:
            return True
    return False


def _is_near(record: Model, row: Model, identity: _Identity, differing: list[str]) -> bool:
    register = identity.register
    if record.pk and defaulted_identity(type(row)).issuperset(differing):
        return True  # the stored value may itself have been a default
    if differing != [register.day] or register.slug not in _CARRIED_OVER:
        return False
    days: list[date] = sorted(vars(side)[register.day] for side in (record, row))
    years = days[1].year - days[0].year
    if years == 0:
        return register.slug in NAMED_ONCE_A_YEAR
    return years == 1 and is_year_only(days[1])
