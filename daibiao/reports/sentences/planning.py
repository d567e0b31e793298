"""Decide which sentences a paragraph has: totals, chosen cases, the clerk's notes."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import chain, islice

from daibiao.reports.drafts.recipe import Recipe
from daibiao.reports.drafts.sentences import Pieces, chips_of
from daibiao.reports.facts.scope import DEPUTY
from daibiao.reports.facts.selection import day_of, most_varied
from daibiao.reports.facts.store import NOTE, STATED, Facts, Record
from daibiao.reports.sentences.catalogue import SentencePattern, subject_of_register, subjects
from daibiao.reports.sentences.rendering import Renderer

MIN_SENTENCES_AFTER_LEAD = 2
CASE_SEPARATOR = "#"


@dataclass(frozen=True)
class Sentence:
    """`slot` is `subject.pattern`, and for a case `subject.pattern#key`."""

    slot: str
    pieces: Pieces
    case: Record | None = None
    is_lead: bool = False


def plan_sentences(recipe: Recipe, facts: Facts) -> list[Sentence]:
    """Return the paragraph's sentences in order; none where the records have nothing to tell."""
    known = [key for key in dict.fromkeys(recipe.subjects) if key in subjects()]
    facts.count_figures(code for key in known for code in subjects()[key].figures)
    planner = _Planner(recipe, facts)
    return [sentence for key in known for sentence in planner.subject(key)]


class _Planner:
    def __init__(self, recipe: Recipe, facts: Facts) -> None:
        self.recipe, self.facts = recipe, facts
        self.cited: set[tuple[str, int]] = set()
        self.declined: set[tuple[str, int]] = set()

    def subject(self, key: str) -> list[Sentence]:
        sentences: list[Sentence] = []
        for name, pattern in subjects()[key].sentences.items():
            write = self._cases if pattern.each else self._single
            sentences += write(f"{key}.{name}", pattern)
        sentences += self._clerks_additions(key)
        body = [sentence for sentence in sentences if not sentence.is_lead]
        has_lead = len(body) >= MIN_SENTENCES_AFTER_LEAD and key == self.recipe.subjects[0]
        return sentences if has_lead and self.recipe.has_lead else body

    def _render(
        self, pattern: SentencePattern, case: Record | None = None, turn: int = 0
    ) -> Pieces:
        """Consecutive cases take turns among the wordings."""
        renderer = Renderer(self.facts, self.recipe.length, case, self.cited)
        first = (self.recipe.wording + turn) % len(pattern.wordings)
        wordings = (*pattern.wordings[first:], *pattern.wordings[:first], pattern.fallback)
        needs_fact = not (pattern.lead or pattern.frame)
        filled = filter(None, map(renderer.render, wordings))
        return next((pieces for pieces in filled if chips_of(pieces) or not needs_fact), ())

    def _single(self, slot: str, pattern: SentencePattern) -> Iterator[Sentence]:
        is_wanted = pattern.from_length <= self.recipe.length or slot in self.recipe.pinned
        if is_wanted and (pieces := self._render(pattern)):
            yield Sentence(slot, pieces, is_lead=pattern.lead)

    def _cases(self, name: str, pattern: SentencePattern) -> Iterator[Sentence]:
        slots = {
            record: f"{name}{CASE_SEPARATOR}{self.facts.key(record)}"
            for record in self.facts.candidates(pattern.each)
            if record.address not in self.cited and record.address not in self.declined
        }
        chosen = self._choose(pattern, slots)
        for turn, record in enumerate(sorted(chosen, key=lambda r: (day_of(r), r.row.pk))):
            self.cited.add(record.address)
            yield Sentence(slots[record], self._render(pattern, record, turn), record)
            if self.facts.scope.register_slug in {"", DEPUTY}:  # a paper on one event ends with it
                yield from self._outcome(name.partition(".")[0], record.address)
        self.declined |= {r.address for r, slot in slots.items() if slot in self.recipe.skipped}

    def _choose(self, pattern: SentencePattern, slots: dict[Record, str]) -> list[Record]:
        """Pinned and starred cases first; then those already written, fresh ones, skipped ones."""
        recipe, by_slot = self.recipe, {slot: record for record, slot in slots.items()}
        pinned, skipped, written = (
            [by_slot[slot] for slot in dict.fromkeys(listed) if slot in by_slot]
            for listed in (recipe.pinned, recipe.skipped, recipe.slots)
        )
        free = [record for record in slots if record not in pinned and record not in skipped]
        starred = [r for r in free if self.facts.is_starred(r) and self._render(pattern, r)]
        retained = [record for record in written if record in free and record not in starred]
        fresh = [record for record in free if record not in starred and record not in retained]
        ranked = chain(
            starred, retained, most_varied(fresh, self.facts, starred + retained), skipped
        )
        # A county's paper would grow with every town's stars, so there they only rank first.
        count = max(pattern.cases_at(recipe.length), len(starred) if self.facts.scope.town else 0)
        renderable = (record for record in ranked if self._render(pattern, record))
        return [*islice(renderable, count), *(r for r in pinned if self._render(pattern, r))]

    def _outcome(self, subject: str, address: tuple[str, int], *opening: str) -> Iterator[Sentence]:
        note = self.facts.notes.get(address)
        if note and (cited := self.facts.cite(Record(NOTE, note), "outcome")):
            yield Sentence(f"{subject}.{cited.code}", (*opening, cited, "。"))

    def _clerks_additions(self, subject: str) -> Iterator[Sentence]:
        """Her line on a starred record that no pattern tells, and the events that she stated."""
        notes = (
            self.facts.notes if self.facts.scope.town and not self.facts.scope.register_slug else {}
        )
        for address, note in notes.items():
            is_here = note.is_starred and subject_of_register(note.book) == subject
            if is_here and address not in self.cited and address not in self.declined:
                # Without an opening it would read as the end of the case before it.
                yield from self._outcome(
                    subject, address, f"{subjects()[subject].name}方面，另有一事："
                )
        event = self.facts.stated.get(f"event.{subject}")
        if event and (cited := self.facts.cite(Record(STATED, event), "value")):
            yield Sentence(f"{subject}.stated", (cited, "。"))
