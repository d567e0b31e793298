"""Ask whether a new matter, event or deputy duplicates a known one that is worded differently."""

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from itertools import chain
from typing import Any, NamedTuple

from django.db.models import Model
from rapidfuzz import fuzz, process

from daibiao.core.people.models import Person
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_ranges import is_month_only, known_day
from daibiao.lib.names import split_names
from daibiao.lib.surnames import may_be_a_name
from daibiao.office.importing.drafts.context import ImportContext
from daibiao.office.importing.drafts.draft import LineAddress, RowDraft
from daibiao.office.importing.drafts.identity_keys import key_of
from daibiao.office.importing.merge.agreement import MAX_TITLES, agree, value_as_known
from daibiao.office.importing.merge.nearby_days import is_same_day
from daibiao.office.importing.merge.questions import (
    MAX_SHOWN,
    OTHER_RECORD,
    SAME_MATTER,
    SAME_RECORD,
    other_wording,
    pairing_question,
    short_title_notice,
)
from daibiao.office.importing.merge.state import MergeState
from daibiao.office.importing.merge.titles import is_renumbered, share_characters
from daibiao.office.importing.models import Did
from daibiao.office.importing.plan.guesses import guess_key
from daibiao.office.importing.resolve.decisions import RowDecisions
from daibiao.office.importing.resolve.line import ExaminedLine
from daibiao.office.importing.resolve.misspellings import is_another_name
from daibiao.office.importing.resolve.near_events import NearEvents, describe_event
from daibiao.office.importing.resolve.people import describe_person
from daibiao.office.importing.resolve.verdicts import RowState
from daibiao.office.parsing.lines import LineProblem, ProblemSeverity
from daibiao.records.catalogue import BY_CODE
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Dispute, Opinion
from daibiao.records.matters.models.secrecy import NO_SUMMARY

MIN_REWORDED_SCORE = 60  # of 100, where the day or the people are not known on both sides
# The day, the people and the text of a matter.
FIELDS: dict[type[Model], tuple[str, str, str]] = {
    Opinion: ("received_on", "speaker", "content"),
    Dispute: ("found_on", "parties", "facts"),
}
_STORED = "台账里已有"
_IN_UPLOAD = "这次上传的另一张表里"
Settle = Callable[[list[RowDraft]], None]


class _Matter(NamedTuple):
    text: str
    source: LineAddress | str  # the row of this upload that gives it, or else its place in words
    pk: int | None  # of a stored record that a row may be joined to


@dataclass
class NearMatters:
    """Asks whether a new opinion, dispute, event or deputy duplicates a known one."""

    context: ImportContext
    merge: MergeState
    decisions: RowDecisions
    _known: dict[tuple[Any, ...], list[_Matter]] = field(default_factory=lambda: defaultdict(list))
    # The newest stored matters: all of them, and those that lack their day or their people.
    _newest: dict[type[Model], tuple[dict[Model, str], dict[Model, str]]] = field(
        default_factory=dict
    )
    _by_surname: dict[tuple[type[Model], str], list[Model]] = field(default_factory=dict)
    _by_person: dict[tuple[type[Model], str], list[Model]] = field(default_factory=dict)

    def __post_init__(self) -> None:
        self._events = NearEvents(self.context)
        self._disputes = defaultdict[Any, list[tuple[str, _Matter]]](list)  # with parties, by day

    def check(self, lines: Sequence[ExaminedLine], settle: Settle) -> None:
        """Add a question to each row whose new record resembles one stored or on another sheet.

        If the clerk has joined a row to a stored record, `settle` merges its drafts with that
        record.
        """
        for examined in lines:
            for draft in examined.drafts:
                if type(draft.row) in FIELDS and draft.twin is None:
                    self._check(examined, draft, settle)
            events = [draft.target for draft in examined.drafts if type(draft.row) is Event]
            for event in events:
                if examined.drafts and isinstance(event, Event):
                    self._check_event(examined, event, settle if len(events) == 1 else None)
            if examined.drafts and type(person := examined.drafts[0].target) is Person:
                self._check_person(examined, person)

    def _check_person(self, examined: ExaminedLine, person: Person) -> None:
        """Ask about a stored deputy whom the line misspells, or places in another village."""
        if person.pk or not self.context.had_roster:
            return
        for stored in self.context.people.resembling(person):
            if not stored.pk or stored.pk in self.merge.seen[Person]:
                continue
            if not _may_be_one_person(person, stored):
                continue
            if self.merge.ask(examined.source, pairing_question(stored, person)) == OTHER_RECORD:
                continue
            # Joining them would give the stored deputy the misspelt name.
            other = _Matter(describe_person(stored), "名册里已有", None)
            if self._ask(examined, "", describe_person(person), other) != OTHER_RECORD:
                return

    def _check_event(self, examined: ExaminedLine, event: Event, settle: Settle | None) -> None:
        """Ask, for each similar known event in turn, whether the new event is the same one.

        Without `settle` merging the two is not offered, as for a row of several events.
        """
        if event.pk or not BY_CODE[examined.line.register].event_kind:
            return  # an attendance list only mentions its event
        for stored in self._events.find(event, examined.source):
            # The first pass may have asked about it as an earlier version of this row.
            if self.merge.ask(examined.source, pairing_question(stored, event)) == OTHER_RECORD:
                continue
            other = _Matter(stored.title, _IN_UPLOAD, None)
            if stored.pk in self.context.events:
                other = _Matter(stored.title, _STORED, stored.pk if settle else None)
            shown = describe_event(event), describe_event(stored)
            if settle and other.pk and self._is_only_match(event, stored, examined.source):
                examined.problems.append((short_title_notice("event__title", *shown), False))
                answer = SAME_RECORD
            else:
                answer = self._ask(examined, str(event.held_on), event.title, other, shown)
            if answer == OTHER_RECORD:
                continue
            self.context.forget(event)
            if settle and answer == SAME_RECORD:
                settle(self._join(examined, stored, "title"))
            return

    def _is_only_match(self, event: Event, stored: Event, source: LineAddress) -> bool:
        if not self._events.is_restated(event, stored):
            return False
        return all(other is stored for other in self._events.find(event, source))

    def _check(self, examined: ExaminedLine, draft: RowDraft, settle: Settle) -> None:
        table, values = type(draft.row), vars(draft.row)
        day, people, text = (values[name] for name in FIELDS[table])
        if not text or values["standing"] != Standing.CONFIRMED:
            return
        self._load(table)
        known = self._known[table, day, people] if day and people else []
        # A log tells of a dispute without its parties, and in other words than its own register.
        of_day = self._disputes[day] if table is Dispute and known_day(day) else []
        if draft.did is Did.ADDED and len(examined.drafts) == 1:
            alike = (m for m in known if m.text == NO_SUMMARY or share_characters(m.text, text))
            near = chain(
                alike,
                self._partly_known(draft.row, text),
                self._unmatched(draft.row, text),
                (
                    matter
                    for parties, matter in of_day
                    if bool(parties) != bool(people) and matter.text != text
                ),
            )
            other = next(
                (candidate for candidate in near if self._is_elsewhere(candidate, draft)), None
            )
            if other and (answer := self._ask(examined, people, text, other)) != OTHER_RECORD:
                self.context.forget(draft.row)
                if answer == SAME_RECORD:
                    stored = table._default_manager.get(pk=other.pk)
                    settle(self._join(examined, stored, FIELDS[table][-1]))
                return
        if draft.known is not None and draft.known.pk:
            known[:] = [candidate for candidate in known if candidate.pk != draft.known.pk]
        known.append(_Matter(text, draft.source, None))
        of_day.append((people, known[-1]))

    def _unmatched(self, row: Model, text: str) -> Iterator[_Matter]:
        """Yield the unmatched stored opinions or disputes that share the row's day and a person.

        Two ledgers may describe one matter without a word in common, and list its parties in any
        order.
        """
        table = type(row)
        day, people, wording = FIELDS[table]
        if not known_day(vars(row)[day]):
            return
        for name in _named_people(vars(row)[people]):
            for stored in self._by_person.get((table, name), ()):
                words = vars(stored)[wording]
                is_one_day = is_same_day(*(value_as_known(side, day) for side in (row, stored)))
                is_free = stored.pk not in self.merge.seen[table]
                if is_one_day and is_free and not is_renumbered(words, text):
                    yield _Matter(words, _STORED, stored.pk)

    def _partly_known(self, row: Model, text: str) -> Iterator[_Matter]:
        """Yield similar stored opinions or disputes, where one side has a vaguer day or name."""
        table = type(row)
        every, partial = self._newest[table]
        if not every:
            return
        texts = every if _is_partial(row) else partial
        close = process.extract(
            text, texts, scorer=fuzz.ratio, score_cutoff=MIN_REWORDED_SCORE, limit=None
        )
        day, people, _ = FIELDS[table]
        found: dict[Model, tuple[str, ...]] = {
            stored: (day, people, "village_id") for _, _, stored in close
        }
        # 岳大姐 may be 岳秀娥, and of one person fewer words need be alike.
        for stored in self._by_surname.get((table, vars(row)[people][:1]), ()):
            is_same_person = vars(stored)[people] == vars(row)[people]
            is_one_day = is_same_day(*(value_as_known(side, day) for side in (row, stored)))
            is_alike = is_same_person != is_one_day and share_characters(every[stored], text)
            if is_alike or (is_same_person and _is_summary(row)):
                found.setdefault(stored, (day, "village_id"))
        for stored, names in found.items():
            words = every[stored]
            agrees = all(agree(value_as_known(row, n), value_as_known(stored, n)) for n in names)
            is_free = stored.pk not in self.merge.seen[table]
            # Equal words are the concern of `merge/agreement.py`, which may have asked already.
            is_equal = words == text and agree(vars(row)[people], vars(stored)[people])
            if agrees and is_free and not is_equal and not is_renumbered(words, text):
                yield _Matter(words, _STORED, stored.pk)

    def _join(self, examined: ExaminedLine, stored: Model, wording: str) -> list[RowDraft]:
        """Make the row's drafts update the stored record, except its text field `wording`."""
        for draft in examined.drafts:
            row: Any = draft.row
            if type(row) is type(stored):
                draft.known = stored
                if isinstance(stored, Event) and vars(row)["kind"] != stored.kind:
                    # A training's or an inspection's own register knows it better.
                    draft.fills = vars(row)["kind"] == EventKind.ACTIVITY
                # The next import of this sheet would take its words for a correction.
                self.decisions.remember_choice(
                    other_wording(stored, getattr(row, wording)), SAME_MATTER
                )
                setattr(row, wording, getattr(stored, wording))
            else:
                row.event, draft.known = stored, None
            draft.key, draft.twin, draft.is_valid = key_of(draft.target, self.context), None, False
        return examined.drafts

    def _load(self, table: type[Model]) -> None:
        if table not in self._newest:
            stored = table._default_manager.filter(
                township=self.context.township, standing=Standing.CONFIRMED
            )
            for pk, day, people, text in stored.order_by().values_list("pk", *FIELDS[table]):
                self._known[table, day, people].append(_Matter(text, _STORED, pk))
                if table is Dispute:
                    self._disputes[day].append((people, _Matter(text, _STORED, pk)))
            every = {
                row: vars(row)[FIELDS[table][-1]] for row in stored.order_by("-pk")[:MAX_TITLES]
            }
            self._newest[table] = every, {row: every[row] for row in filter(_is_partial, every)}
            for row in every:
                if surname := vars(row)[FIELDS[table][1]][:1]:
                    self._by_surname.setdefault((table, surname), []).append(row)
                for name in _named_people(vars(row)[FIELDS[table][1]]):
                    self._by_person.setdefault((table, name), []).append(row)

    def _is_elsewhere(self, matter: _Matter, draft: RowDraft) -> bool:
        """Return whether a known record came from no version of the draft's sheet."""
        sheet = draft.source.file, draft.source.sheet
        if isinstance(matter.source, LineAddress):
            return matter.source[:2] != sheet
        return not (
            self.merge.lineage[sheet] and self.merge.owns(sheet, type(draft.row)(matter.pk))
        )

    def _ask(
        self,
        examined: ExaminedLine,
        scope: str,
        text: str,
        other: _Matter,
        shown: tuple[str, str] | None = None,
    ) -> str:
        """Ask whether the row and `other` are one record; return the clerk's choice or "".

        A row that is unanswered, or is not to be written, loses its drafts. The question names the
        row and the record as `shown`, or else by their texts.
        """
        new, old = shown or (text[:MAX_SHOWN], other.text[:MAX_SHOWN])
        problem = LineProblem(
            ProblemSeverity.DOUBTFUL,
            "near_matter",
            f"这一行的“{new}”与{other.source}的“{old}”相近。是同一条吗？",
            cell=examined.line.cell(""),
            choices=(SAME_RECORD, SAME_MATTER, OTHER_RECORD)
            if other.pk
            else (SAME_MATTER, OTHER_RECORD),
            key=guess_key(scope, sorted((text, other.text))),
        )
        answer = self.decisions.choice(examined.source, problem)
        examined.problems.append((problem, bool(answer)))
        if answer not in (SAME_RECORD, OTHER_RECORD):
            for draft in examined.drafts:
                if draft.known is None:
                    self.context.forget(draft.row)
            examined.drafts = []
            examined.state = RowState.SAME if answer else RowState.DOUBTFUL
        return answer


def _named_people(text: str) -> list[str]:
    """Return the persons' names in a cell of speakers or parties."""
    names = (entry.partition("等")[0].partition("（")[0] for entry in split_names(text))
    return [name for name in names if may_be_a_name(name)]


def _may_be_one_person(new: Person, stored: Person) -> bool:
    if new.id_number and stored.id_number:
        return False
    if new.name == stored.name:
        return True
    return agree(new.village, stored.village) and not is_another_name(new.name, stored.name)


def _is_summary(matter: Model) -> bool:
    """Whether a matter has a named person but only a month, as in lists that reword freely."""
    day, people, _ = (value_as_known(matter, name) for name in FIELDS[type(matter)])
    return is_month_only(day) and may_be_a_name(people)


def _is_partial(matter: Model) -> bool:
    day, people, _ = (value_as_known(matter, name) for name in FIELDS[type(matter)])
    return not (people and known_day(day)) or is_month_only(day)
