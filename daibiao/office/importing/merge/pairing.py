"""Recognise a sheet as a later version of one imported before, and pair its rows with records.

Names of files and positions of rows prove nothing. A row corrects a record unasked only if the two
differ in one identifying cell, neither has another such partner, and most of the earlier sheet is
found again. Weaker likeness is a question. Only in the very same file does the position decide.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from django.db.models import Model

from daibiao.core.registers.number_reading import Unsealer
from daibiao.core.registers.register import Register
from daibiao.office.importing.drafts.context import UNSAVED_UID_BASE
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.drafts.identity_keys import (
    CHILD_IDENTITY,
    HIDDEN,
    identity_of,
    part_of_key,
)
from daibiao.office.importing.merge.agreement import AgreeingRecords
from daibiao.office.importing.merge.baseline import Baseline, in_chunks
from daibiao.office.importing.merge.candidates import (
    MIN_LIKENESS,
    OWNERS,
    CorrectionPair,
    RecordVersion,
    close_pairs,
    event_version,
    is_next_of_series,
    likeness,
    loose_pairs,
    record_version,
    series_hashes,
    shares_subject,
)
from daibiao.office.importing.merge.similarity import (
    LOOKUP_KEYS,
    NUMERALS,
    ONE_OFF,
    Similarity,
    Values,
    compare_cell,
    content_key,
    key_columns,
)
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Event

MAX_NEW_ROWS = 20_000  # unmatched rows of a sheet that are held in memory for pairing
MAX_CANDIDATES = 3  # records that one row is asked about, in turn
MAX_REWRITTEN_ROWS = 300  # nobody corrects every row of a larger sheet

SheetId = tuple[str, str]  # file and sheet of this import


class ImportedSheet(NamedTuple):
    """A sheet as one earlier batch imported it."""

    batch: int
    file: str
    sheet: str


@dataclass
class DraftPairings:
    """Imported rows paired with the ids of the records that they surely or possibly correct.

    `lineage` has the earlier versions of each sheet.
    """

    certain: list[tuple[RowDraft, int]] = field(default_factory=list)
    unsure: list[tuple[RowDraft, int]] = field(default_factory=list)
    lineage: dict[SheetId, set[ImportedSheet]] = field(default_factory=lambda: defaultdict(set))


def correction_key(row: Model, source: LineAddress) -> tuple[Any, ...]:
    """Return a key for a proposed row that is the same in both passes over one upload."""
    return (type(row), source, *content_key(type(row), vars(row)).values())


def main_table(register: Register) -> type[Model]:
    """Return the model that holds a register's identifying fields and `standing` status."""
    return Event if register.event_kind else register.model


class _Imported:
    """The imported records of one register's table, by the sheets they came from."""

    def __init__(self, table: type[Model], register: Register, baseline: Baseline) -> None:
        self.table, self.register, self.baseline = table, register, baseline
        self.notes = baseline.notes(table).order_by()
        if table is Event:  # a roll also mentions events, but is no version of their register
            own = baseline.notes(register.model).order_by()
            events = dict(
                register.model._default_manager.filter(pk__in=own.values("row")).values_list(
                    "pk", "event"
                )
            )
        else:
            own, events = self.notes, None
        self.origins: dict[ImportedSheet, set[int]] = defaultdict(set)
        for pk, batch, file, sheet in own.values_list("row", "batch", "file", "sheet").iterator():
            self.origins[ImportedSheet(batch, file, sheet)].add(
                pk if events is None else events.get(pk, 0)
            )
        # Hashes only: an unchanged sheet of 100,000 rows is never held in memory.
        self.by_mark: dict[int, tuple[int, ...]] = {}
        if self.origins and table not in LOOKUP_KEYS:
            for mark, pk in self._marks():
                self.by_mark[mark] = (*self.by_mark.get(mark, ()), pk)

    def _marks(self) -> Iterator[tuple[int, int]]:
        names, edits = identity_columns(self.table), self.baseline.edits(self.table)
        moved = {name: to for name, to in HIDDEN.get(self.table, {}).items() if name in names}
        rows = self.table._default_manager.filter(pk__in=self.notes.values("row")).order_by()
        for row in Unsealer().variants(rows, *names, *moved.values()):
            variants = [row, row | edits[row["id"]]] if row["id"] in edits else [row]
            for name, to in moved.items():
                variants += [variant | {name: row[to]} for variant in variants if row[to]]
            for variant in variants:
                yield hash(tuple(part_of_key(variant[name]) for name in names)), row["id"]

    def versions(self, keys: Iterable[int]) -> Iterator[RecordVersion]:
        """Yield the records as they were last imported."""
        edits, register = self.baseline.edits(self.table), self.register
        for chunk in in_chunks(keys):
            stored = Unsealer().dicts(self.table._default_manager.filter(pk__in=chunk))
            rows = {row["id"]: row | edits.get(row["id"], {}) for row in stored}
            if self.table is not Event:
                yield from (record_version(self.table, row, pk) for pk, row in rows.items())
                continue
            own_edits = self.baseline.edits(register.model)
            own_rows = register.model._default_manager.filter(event__in=chunk)
            for own in Unsealer().dicts(own_rows):
                pk = own["event_id"]
                yield event_version(register, rows[pk], own | own_edits.get(own["id"], {}), pk)


def identity_columns(table: type[Model]) -> list[str]:
    columns = {field.name: field.attname for field in table._meta.concrete_fields}
    return [columns[name] for name in identity_of(table)]


class PairFinder:
    """Collects the drafts of a first pass over an upload and pairs them with stored records.

    `rereads` are the earlier imports of the very same bytes, by sheet.
    """

    def __init__(
        self, baseline: Baseline, rereads: Mapping[SheetId, Sequence[ImportedSheet]]
    ) -> None:
        self.baseline, self._rereads = baseline, rereads
        self._imported: dict[tuple[type[Model], str], _Imported] = {}
        self._sheets: dict[tuple[type[Model], str, SheetId], _SheetMatch] = {}
        self._present: dict[type[Model], set[int]] = defaultdict(set)

    def add(self, slug: str, drafts: Sequence[RowDraft], records: AgreeingRecords) -> None:
        """Collect one spreadsheet row's drafts, as matches of stored records or as new rows."""
        register = BY_SLUG[slug]
        for at, draft in enumerate(drafts):
            table = type(draft.row)
            if (table is Event) != bool(register.event_kind) or key_columns(table) in (
                (),
                ("event_id",),
            ):
                continue
            sheet = self._sheet(table, register, draft.source[:2])
            keys = (draft.known.pk,) if draft.known else sheet.imported.by_mark.get(hash(draft.key))
            is_partial = not keys or self._lacks_start(draft)
            if not keys and sheet.imported.origins:
                agreeing = records.find(draft)[0] or records.find_reworded(draft)[0]
                keys = tuple(record.pk for record in agreeing)
            if keys:
                self._present[table].update(keys)
                # A table that knows less than an earlier one is no later version of it.
                if not is_partial or sheet.gave_before(keys):
                    sheet.matched.update(keys)
            elif sheet.imported.origins and len(sheet.new) < MAX_NEW_ROWS:
                values = _values(draft.row)
                # The drafts of an event alternate with the register's own rows for it.
                version = (
                    event_version(register, values, _values(drafts[at + 1].row), draft)
                    if table is Event
                    else record_version(table, values, draft)
                )
                sheet.new.setdefault(draft.key, version)

    def _lacks_start(self, draft: RowDraft) -> bool:
        lacks = bool(vars(draft.target).get("started_on")) and not vars(draft.row)["started_on"]
        return lacks and not self.baseline.starts_on_table_day(draft.target)

    def _sheet(self, table: type[Model], register: Register, name: SheetId) -> _SheetMatch:
        key = (table, register.slug, name)
        if key not in self._sheets:
            if key[:2] not in self._imported:
                self._imported[key[:2]] = _Imported(table, register, self.baseline)
            self._sheets[key] = _SheetMatch(self._imported[key[:2]], name, self._present[table])
        return self._sheets[key]

    def pairings(self) -> DraftPairings:
        result = DraftPairings()
        for sheet in self._sheets.values():
            sheet.match(self._rereads.get(sheet.name, ()))
            if sheet.imported.table is main_table(sheet.imported.register):
                result.lineage[sheet.name] |= sheet.related
        claims = Counter(
            (type(draft.row), pk) for s in self._sheets.values() for pk, draft in s.certain.items()
        )
        for sheet in self._sheets.values():
            table = sheet.imported.table
            for pk, draft in sheet.certain.items():
                (result.certain if claims[table, pk] == 1 else result.unsure).append((draft, pk))
            result.unsure += [(draft, pk) for draft, pk in sheet.unsure if not claims[table, pk]]
        return result


def _values(row: Model) -> Values:
    """Return the row's values; a link to an unsaved row must not look like an empty cell."""
    links = row._state.fields_cache.items()
    return vars(row) | {
        f"{name}_id": UNSAVED_UID_BASE for name, to in links if to and to.pk is None
    }


@dataclass
class _SheetMatch:
    """The pairing of one sheet's rows with the stored records of one model.

    `matched` are the ids of records found in this sheet, `present` of those found in any sheet.
    """

    imported: _Imported
    name: SheetId
    present: set[int]
    matched: set[int] = field(default_factory=set)
    new: dict[Any, RecordVersion] = field(default_factory=dict)
    certain: dict[int, RowDraft] = field(default_factory=dict)
    unsure: list[tuple[RowDraft, int]] = field(default_factory=list)
    related: set[ImportedSheet] = field(default_factory=set)

    def match(self, rereads: Sequence[ImportedSheet]) -> None:
        origins = {
            origin: members
            for origin, members in self.imported.origins.items()
            if origin[1:] == self.name
            or max(len(members), len(self.new)) <= MAX_REWRITTEN_ROWS
            or not members.isdisjoint(self.matched)
        }
        for origin in rereads:
            self._pair_by_line(origin)
        gone = set[int]().union(*origins.values()) - self.present - self.certain.keys()
        loose = self._pair_by_content(gone, origins) if gone and self._unpaired() else []
        best = {row: old.ref for old, row in reversed(loose) if self._is_one_matter(old, row)}
        alike = set(best.values())
        self.related = {o for o, members in origins.items() if self._is_related(o, members, alike)}
        askable = set[int]().union(*(origins[origin] for origin in self.related))
        self._choose_questions([(old, row) for old, row in loose if old.ref in askable])

    def gave_before(self, keys: Iterable[int]) -> bool:
        """Whether an earlier import of this file and sheet name gave one of these records."""
        origins = self.imported.origins.items()
        return any(origin[1:] == self.name and not own.isdisjoint(keys) for origin, own in origins)

    def _unpaired(self) -> list[RecordVersion]:
        paired = set(self.certain.values())
        return [row for row in self.new.values() if row.ref not in paired]

    def _pair_by_line(self, origin: ImportedSheet) -> None:
        """Pair drafts with records by row number, when an identical file is read differently."""
        records, rows = defaultdict[int, set[int]](set), defaultdict[int, list[RowDraft]](list)
        for row in self._unpaired():
            rows[row.ref.source.line].append(row.ref)
        free = self.imported.origins.get(origin, set()) - self.present - self.certain.keys()
        notes = self.imported.notes.filter(**origin._asdict()).values_list("row", "line")
        if rows and free:
            for pk, line in notes:
                records[line] |= {pk} & free
        for line, drafts in rows.items():
            if len(drafts) == len(records[line]) == 1:
                self.certain.setdefault(records[line].pop(), drafts[0])

    def _pair_by_content(
        self, gone: set[int], origins: dict[ImportedSheet, set[int]]
    ) -> list[tuple[RecordVersion, RecordVersion]]:
        """Pair new rows with removed records; store the sure pairs and return the doubtful."""
        imported = self.imported
        missing = list(imported.versions(gone))
        unchanged = (
            ()
            if imported.register.slug in ONE_OFF
            else imported.versions(filter(None, self.matched))
        )
        series = {mark for version in unchanged for mark in series_hashes(version)}
        close = close_pairs(imported.table, missing, self._unpaired())
        close = [pair for pair in close if not is_next_of_series(pair.old, pair.new, series)]
        for origin, members in origins.items():
            for pair in self._supported(
                origin, members, [p for p in close if p.old.ref in members]
            ):
                self.certain[pair.old.ref] = pair.new.ref
        if imported.table in CHILD_IDENTITY or imported.register.is_roll:
            return []
        rows = [
            row
            for row in self._unpaired()
            if all(row.key.get(name) != UNSAVED_UID_BASE for name in OWNERS)
        ]
        missing = [old for old in missing if old.ref not in self.certain]
        loose = loose_pairs(missing, rows, self._subject)
        recurring = {row for old, row in loose if is_next_of_series(old, row, series)}
        return [(old, row) for old, row in loose if row not in recurring]

    def _supported(
        self, origin: ImportedSheet, members: set[int], pairs: list[CorrectionPair]
    ) -> list[CorrectionPair]:
        """Keep the pairs if the sheet is recognisably a later version of `origin`.

        Uncertain changes in one column must not outnumber the certain rows: the same visits with
        every date changed are next month's visits.
        """
        matched, same_name = len(members & self.matched), origin[1:] == self.name
        uncertain = Counter(p.column for p in pairs if p.similarity is Similarity.POSSIBLE)
        certain = matched + len(pairs) - uncertain.total()
        accepted = [
            p for p in pairs if p.similarity is Similarity.LIKELY or uncertain[p.column] <= certain
        ]
        found = len(members & self.present) + len(accepted)
        if found * 2 > len(members) and (
            matched or same_name or len({p.column for p in accepted}) > 1
        ):
            return accepted
        edited = self.imported.baseline.edits(self.imported.table)
        return [
            p
            for p in accepted
            if (same_name and p.only_completes) or (not p.column and p.old.ref in edited)
        ]

    @property
    def _subject(self) -> str:
        register = self.imported.register
        return "facts" if register.slug == "disputes" else register.title.rpartition("__")[2]

    def _is_one_matter(self, old: RecordVersion, row: RecordVersion) -> bool:
        """Return whether similarity alone shows one record; stricter for recurring visits."""
        if not shares_subject(old, row, self._subject) or likeness(old, row) < MIN_LIKENESS:
            return False
        if len({tuple(NUMERALS.findall(str(v.key[self._subject]))) for v in (old, row)}) > 1:
            return False
        day = self.imported.register.day.rpartition("__")[2]
        same_rest = all(value == row.key[n] for n, value in old.key.items() if n != self._subject)
        is_typo = (
            compare_cell(
                self.imported.table, self._subject, old.key[self._subject], row.key[self._subject]
            )
            is Similarity.LIKELY
        )
        return self.imported.register.slug in ONE_OFF or (day in old.key and same_rest and is_typo)

    def _is_related(self, origin: ImportedSheet, members: set[int], alike: set[int]) -> bool:
        here = members & (self.matched | self.certain.keys())
        found = here | (members & alike)
        if here and origin[1:] == self.name:
            return True
        return bool(found) and len(found | (members & self.present if here else set())) * 2 >= len(
            members
        )

    def _choose_questions(self, loose: list[tuple[RecordVersion, RecordVersion]]) -> None:
        """Add to `unsure` the likeliest records to ask about for each row, best first."""
        asked = Counter[RecordVersion]()
        for old, row in loose:
            asked[row] += 1
            if asked[row] <= MAX_CANDIDATES:
                self.unsure.append((row.ref, old.ref))
