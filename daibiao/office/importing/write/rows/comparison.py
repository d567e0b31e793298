"""Compare proposed rows with stored records, to tell which are new, changed or the same."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from itertools import product
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Model, QuerySet

from daibiao.core.places.models import District
from daibiao.core.registers.field_validation import validate_rows
from daibiao.core.registers.number_reading import Unsealer
from daibiao.core.registers.registry import register_of
from daibiao.core.registers.rule_validation import (
    enforce_hard_rules,
    enforce_hard_rules_on_all,
    validate_list_counts,
)
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.drafts.identity_keys import (
    HIDDEN,
    LOOKED_UP,
    identity_of,
    key_of,
    keys_in,
)
from daibiao.office.importing.merge.agreement import AgreeingRecords
from daibiao.office.importing.merge.baseline import Baseline, in_chunks
from daibiao.office.importing.merge.fields import FieldMerger
from daibiao.office.importing.merge.further_replies import FurtherReplies
from daibiao.office.importing.merge.implied_closing import follow_rating
from daibiao.office.importing.merge.numbers import SuggestionNumbers
from daibiao.office.importing.merge.pairing import correction_key, identity_columns
from daibiao.office.importing.merge.questions import (
    OTHER_RECORD,
    pairing_question,
    short_title_notice,
)
from daibiao.office.importing.merge.similarity import (
    Values,
    are_distinct,
    distinguishing_columns,
    have_other_leads,
)
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.merge.titles import NAMED_ONCE_A_YEAR, title_core
from daibiao.office.importing.models import Did
from daibiao.office.importing.write.rows.related_rows import diff_related
from daibiao.records.catalogue import REGISTERS
from daibiao.records.events.models import Attendance
from daibiao.records.matters.models import Suggestion

PATHS: dict[type[Model], str] = {register.model: register.township for register in REGISTERS}
OTHER_PATHS = {
    "Attendance": "event__township",
    "GroupRole": "group__township",
    "Pairing": "household__township",
    "IncomeSurvey": "household__township",
}


def township_path(table: type[Model]) -> str:
    """Return the ORM lookup path from a model to its township."""
    return OTHER_PATHS.get(table.__name__) or PATHS.get(table, "township")


class RowMatcher:
    """Matches drafts with a township's stored rows and with this import's earlier drafts."""

    def __init__(self, context: ImportContext, merge: MergeState | None = None) -> None:
        self._merge = merge or MergeState(Baseline(context.township.pk))
        self._merger = FieldMerger(context, self._merge)
        self._replies = FurtherReplies(context, self._merge)
        self._numbers = SuggestionNumbers(context, self._merge)
        self._papers: dict[tuple[type[Model], int], list[Values]] = defaultdict(list)
        self._context = context
        self._stored: dict[type[Model], dict[int, int]] = {}
        self._seen: dict[type[Model], dict[int, LineAddress]] = defaultdict(dict)
        self._matched: dict[type[Model], set[int]] = defaultdict(set)
        self._namesakes: dict[tuple[type[Model], int], list[int]] = defaultdict(list)
        self._agreeing = AgreeingRecords(context)
        # By table, file and sheet, the records that its rows have: no two of them share one.
        self._taken: dict[tuple[Any, ...], set[int | None]] = defaultdict(set)
        # Two sheets that change one record must change one object, or the last save wins.
        self._changed: dict[tuple[type[Model], int], Model] = {}

    def settle(self, drafts: Iterable[RowDraft]) -> None:
        """Mark each draft as added, changed or the same, and validate it; nothing is written."""
        groups: dict[type[Model], list[RowDraft]] = defaultdict(list)
        for draft in drafts:
            groups[type(draft.row)].append(draft)
        for table, group in groups.items():
            if table not in LOOKED_UP:
                self._look_up(table, group)
                self._look_up_partial(table, group)
            if table is Suggestion:
                self._numbers.check(group)
                for draft in (draft for draft in group if draft.known is None):
                    follow_rating(draft)
            new = [d for d in group if d.known is None and d.twin is None and not d.parts]
            all_valid = _validate_in_bulk(new)
            if not (all_valid and all(draft.is_valid for draft in group)):
                self._settle_each(table, group, all_valid=all_valid)
            self._agreeing.add(table, [draft for draft in group if draft.did is Did.ADDED])

    def _settle_each(self, table: type[Model], group: list[RowDraft], *, all_valid: bool) -> None:
        """Merge each draft with its record and validate it; `all_valid` skips checking new rows."""
        matched = [d for d in group if d.known is not None and d.known.pk and d.twin is None]
        unsealer = Unsealer()
        for draft in matched:
            unsealer.unseal(draft.target)
            draft.did = Did.SAME
            self._merge.seen[table].add(draft.target.pk)
            if table is Attendance and self._corrects_presence(draft):
                draft.fills = False
        self._replies.split_off(group)
        lists = [difference for difference in diff_related(table, matched) if difference]
        for difference in lists:
            self._merger.merge_list(difference.draft, difference.name)
        for draft in group:
            self._compare(draft)
            is_new = draft.known is None and not draft.parts
            if (draft.did is not Did.SAME or draft.before) and not (is_new and all_valid):
                self._validate(draft)
            if draft.wrong:  # another line may still write this record
                for name, value in draft.before.items():
                    setattr(draft.target, name, value)
        for difference in lists:
            if difference.name in (*difference.draft.many, *difference.draft.parts):
                difference.draft.did = Did.CHANGED

    def _corrects_presence(self, draft: RowDraft) -> bool:
        """Whether the only sheet that gave an attendance now changes it, as present to on leave."""
        differs = vars(draft.row)["presence"] != vars(draft.target)["presence"]
        return differs and self._merge.owns(draft.source[:2], draft.target)

    def _look_up(self, table: type[Model], group: list[RowDraft]) -> None:
        stored, seen = self._stored_keys(table), self._seen[table]
        waiting: dict[int, list[RowDraft]] = defaultdict(list)
        new: list[RowDraft] = []
        for draft in (draft for draft in group if draft.known is None):
            hashed = hash(draft.key)
            if (
                not self._is_another_paper(draft, hashed)
                and hashed in seen
                and not draft.is_separate
            ):
                draft.twin, draft.did = seen[hashed], Did.SAME
                continue
            seen[hashed] = draft.source
            if hashed in stored:
                waiting[stored[hashed]].append(draft)
                self._matched[table].add(stored[hashed])
            else:
                new.append(draft)
        if self._context.corrections:
            for draft in new:
                pk = self._context.corrections.get(correction_key(draft.row, draft.source))
                if pk is not None and pk not in self._matched[table]:
                    self._matched[table].add(pk)
                    waiting[pk].append(draft)
        self._load_known(table, waiting)

    def _look_up_partial(self, table: type[Model], group: list[RowDraft]) -> None:
        """Match drafts without an exact key match to a compatible or similarly worded record."""
        uid, taken = self._context.uid, self._taken[table, *group[0].source[:2]]
        taken.update(uid(draft.known) for draft in group if draft.known is not None)
        # Reworded titles come last, so that they take no record from a row that names it exactly.
        finders = (self._agreeing.find, self._agreeing.find_reworded, self._agreeing.find_alike)
        for find, draft in product(finders, group):
            is_repeated = draft.twin is not None and draft.twin[:2] == draft.source[:2]
            if draft.known is None and not (is_repeated or draft.is_separate):
                agreeing, near = find(draft)
                if agreeing or near:
                    agreeing = [record for record in agreeing if uid(record) not in taken]
                    near = [record for record in near if uid(record) not in taken]
                    draft.known = self._choose_record(draft, agreeing, near)
                if draft.known is not None:
                    draft.twin = None
                    taken.add(uid(draft.known))
            if draft.known is not None:
                draft.known = self._changed.get((table, draft.known.pk), draft.known)

    def _choose_record(self, draft: RowDraft, agreeing: list[Model], near: list[Model]) -> Any:
        """Return the record that a draft matches among the candidates, or None.

        A single compatible record is taken unasked. Otherwise the first that the clerk has not
        ruled out is returned, with a question on the draft until it is answered.
        """
        exact = [record for record in agreeing if key_of(record, self._context) == draft.key]
        if len(exact or agreeing) == 1:
            record = (exact or agreeing)[0]
            _note_other_title(draft, record)
            return record
        if draft.twin is not None:
            return None
        for record in agreeing or near:
            question = pairing_question(record, draft.row)
            answer = self._merge.ask(draft.source, question)
            if not answer:
                draft.problems += (question,)
            if answer != OTHER_RECORD:
                return record
        return None

    def _is_another_paper(self, draft: RowDraft, hashed: int) -> bool:
        """Return whether the sheet's earlier rows with this key all have another lead deputy."""
        table, values = type(draft.row), vars(draft.row)
        if "lead_id" not in values:
            return False
        lead = self._context.uid(draft.row._state.fields_cache.get("lead"))
        own = {"lead_id": lead, "number": values.get("number"), "source": draft.source}
        earlier = self._papers[table, hashed]
        differs = all(
            other["source"][:2] == draft.source[:2] and have_other_leads(table, other, own)
            for other in earlier
        )
        earlier.append(own)
        return differs

    def _load_known(self, table: type[Model], waiting: dict[int, list[RowDraft]]) -> None:
        """Set `known` on drafts, given by the primary key of the record they matched."""
        unseal = Unsealer().unseal
        for row in map(unseal, table._default_manager.filter(pk__in=list(waiting))):
            drafts = waiting[row.pk]
            first = drafts[0]
            others = self._namesakes.get((table, hash(first.key)), [])
            is_shared = bool(others) or any(draft.is_separate for draft in drafts)
            if hash(first.key) not in self._stored[table] or not (
                is_shared or distinguishing_columns(table)
            ):
                first.known = row
                continue
            records = [row, *map(unseal, table._default_manager.filter(pk__in=others))]
            if distinguishing_columns(table) and not any(draft.is_separate for draft in drafts):
                self._assign_records(drafts, records)
            else:
                self._assign_nearest(drafts, records)

    def _assign_nearest(self, drafts: list[RowDraft], records: list[Model]) -> None:
        """Match drafts one to one with stored records of the same key, the most similar first."""
        table = type(records[0])
        taken = {record.pk for record in records} & self._merge.seen[table]
        names = [field.attname for field in table._meta.concrete_fields]

        def distance(pair: tuple[RowDraft, Model]) -> int:
            new, old = vars(pair[0].row), vars(pair[1])
            return sum(new[name] != old[name] for name in names)

        for draft, record in sorted(product(drafts, records), key=distance):
            if draft.known is None and record.pk not in taken:
                draft.known = record
                taken.add(record.pk)

    def count_stored(self, draft: RowDraft) -> int:
        """Return how many records have the draft's identity."""
        table, hashed = type(draft.row), hash(draft.key)
        if table in LOOKED_UP or hashed not in self._stored_keys(table):
            return 0
        return 1 + len(self._namesakes.get((table, hashed), ()))

    def _assign_records(self, drafts: list[RowDraft], records: list[Model]) -> None:
        """Match drafts one to one with records of the same key; same lead or village first."""
        table = type(records[0])
        owner, edits = distinguishing_columns(table)[0], self._merge.baseline.edits(table)
        free = [record for record in records if record.pk not in self._merge.seen[table]]
        for exact, draft in product((True, False), drafts):
            if draft.known is not None:
                continue
            for record in free:
                new, versions = (
                    vars(draft.row),
                    (vars(record), vars(record) | edits.get(record.pk, {})),
                )
                revised = draft.source[:2] in self._merge.revised
                if any(
                    old[owner] == new[owner]
                    if exact
                    else revised or not are_distinct(table, old, new)
                    for old in versions
                ):
                    draft.known = record
                    free.remove(record)
                    break

    def _stored_keys(self, table: type[Model]) -> dict[int, int]:
        if table not in self._stored:
            in_township = {township_path(table): self._context.township}
            rows = table._default_manager.filter(**in_township).order_by()
            values = _unsealed_values(rows, identity_of(table))
            stored = self._stored[table] = {}
            for mark, pk in keys_in(table, values):
                if mark in stored:
                    self._namesakes[table, mark].append(stored[mark])
                stored[mark] = pk
            if table in HIDDEN:
                # A workbook has a confidential row's own words, with or without its speaker.
                for moved in (HIDDEN[table], {"content": "hidden_content"}):
                    names = [moved.get(name, name) for name in identity_of(table)]
                    secret = _unsealed_values(rows.filter(secret=True), names)
                    self._stored[table] |= dict(keys_in(table, secret))
            # A file still names a record as it was imported, whatever was edited since.
            self._stored[table] = dict(keys_in(table, self._former_keys(table))) | stored
        return self._stored[table]

    def _former_keys(self, table: type[Model]) -> Iterator[tuple[Any, ...]]:
        names = identity_columns(table)
        edits = self._merge.baseline.edits(table) if self._stored[table] else {}
        for keys in in_chunks(pk for pk, base in edits.items() if base.keys() & names):
            for row in Unsealer().dicts(table._default_manager.filter(pk__in=keys), *names):
                yield row["id"], *((row | edits[row["id"]])[name] for name in names)

    def _compare(self, draft: RowDraft) -> None:
        if draft.twin is not None:
            return
        if draft.known is None:
            draft.did = Did.ADDED
        elif _is_another_district(draft):
            draft.did, draft.wrong_field = Did.CHANGED, "number"
            draft.wrong = "此编号已用于其他村的选区，请改用新编号，或在选区台账中修改原记录"
        else:
            self._merger.overlay(draft, draft.known)
            follow_rating(draft)
            draft.did = Did.CHANGED if draft.before or draft.dependents else Did.SAME
            if draft.known.pk is None:
                draft.did = Did.SAME
            elif draft.before:
                self._changed[type(draft.row), draft.known.pk] = draft.known

    @staticmethod
    def _validate(draft: RowDraft) -> None:
        try:
            validate_rows([draft.target])
            enforce_hard_rules(draft.target, draft.before)
            if draft.parts:
                lines = {name: len(parts) for name, parts in draft.parts.items()}
                validate_list_counts(draft.target, lines)
        except ValidationError as error:
            draft.wrong = "；".join(error.messages)
            draft.wrong_field = next(iter(getattr(error, "error_dict", {})), "")


def _note_other_title(draft: RowDraft, record: Model) -> None:
    """Add a notice to a draft that is matched, unasked, to a record with a different title."""
    register = register_of(type(record))
    if register and register.slug in NAMED_ONCE_A_YEAR:
        new, old = (vars(side)[register.title] for side in (draft.row, record))
        if title_core(new) != title_core(old):
            draft.problems += (short_title_notice(register.title, new, old),)


def _unsealed_values(rows: QuerySet[Model], names: Sequence[str]) -> Iterator[tuple[Any, ...]]:
    """Yield (primary key, *values) for each row, with personal numbers both whole and masked."""
    for row in Unsealer().variants(rows, *names):
        yield tuple(row.values())


def _validate_in_bulk(new: Sequence[RowDraft]) -> bool:
    """Return whether all new rows of a table are valid; if not, each must be checked."""
    rows = [draft.row for draft in new]
    try:
        if rows:
            validate_rows(rows)
            enforce_hard_rules_on_all(rows)
    except ValidationError:
        return False
    for draft in new:
        draft.is_valid = not draft.may_grow and not _is_derived(type(draft.row))
    return True


@cache
def _is_derived(table: type[Model]) -> bool:
    """Whether the table has columns that are computed from others when a row is saved."""
    register = register_of(table)
    return register is not None and register.derive is not None


def _is_another_district(draft: RowDraft) -> bool:
    """Return whether the draft reuses the number of a stored district for other villages.

    Numbers are unique, so such a row can neither be added nor be taken for a correction.
    """
    known, row = draft.known, draft.row
    if not (isinstance(known, District) and isinstance(row, District) and known.pk):
        return False
    old, new = set(known.villages.all()), set(draft.many.get("villages") or ())
    sizes = [(known.population, row.population), (known.voters, row.voters)]
    same_size = any(was and was == now for was, now in sizes)
    return bool(old and new) and old.isdisjoint(new) and not same_size
