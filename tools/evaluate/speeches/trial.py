"""Check a true paper, and then each change of one of its values."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from random import Random

from rapidfuzz import fuzz, process

from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.papers.reports.assistant.fact_sheets import PASTED, CurrentFactSheet
from daibiao.papers.reports.check_results import CheckedSentence
from daibiao.papers.reports.checking.draft_check import check_draft
from daibiao.papers.reports.checking.linking import carry_notes
from daibiao.papers.reports.checking.period_records import period_records
from daibiao.papers.reports.facts.period_facts import PeriodFacts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.sheet.answer import read_answer
from daibiao.papers.reports.writing.sheet.entries import FactSheetEntry
from tools.evaluate.speeches.changes import Change, changes_of

_FACT = re.compile(r"^［(\d+)］(.*)$", re.MULTILINE)


@dataclass(frozen=True)
class Outcome:
    """A change `is_shown` if its sentence has a new problem, or a new uncompared value."""

    change: Change
    text: str
    is_shown: bool
    is_error: bool


class Trial:
    """`stem` is the path of a sample without `.request.txt` or `.answer.txt`: TOWN-FORM."""

    def __init__(self, stem: Path, year: int) -> None:
        code, _, form = stem.name.partition("-")
        town = Township.objects.get(code=code)
        sheet = CurrentFactSheet.of_paper(BY_SLUG[form], ReportScope(town, period_of(town, year)))
        self._book = period_records(sheet.paper.facts).book
        request = stem.with_suffix(".request.txt").read_text("utf-8")
        # The numbers of today's sheet may be others, so each fact is found again by its words.
        today = {fact.key: fact.text for fact in PeriodFacts(self._book)}
        entries, self._facts = {}, {}
        for number, text in _FACT.findall(request):
            key = process.extract(text, today, scorer=fuzz.ratio, limit=1)[0][2]
            entries[int(number)], self._facts[key] = FactSheetEntry(int(number), key), text
        answer = stem.with_suffix(".answer.txt").read_text("utf-8")
        paper = read_answer(answer, entries, sheet.paper.draft, self._book, PASTED)
        self._draft = paper.draft
        self._notes = {True: paper.notes, False: [replace(n, facts=()) for n in paper.notes]}

    def check_true(self, *, has_marks: bool) -> tuple[CheckedSentence, ...]:
        return check_draft(self._draft, self._notes[has_marks], self._book)

    def check_changes(self, *, has_marks: bool, share: float = 1.0) -> Iterator[Outcome]:
        """Yield the outcome of each change, or of a `share` that is the same in every run."""
        people, random = self._book.facts.residents.people, Random(1)  # noqa: S311 - a sample
        for true, marked in zip(
            self.check_true(has_marks=has_marks), self._notes[True], strict=True
        ):
            facts = self._nearest_facts([key for key, _ in marked.facts or ()])
            if not marked.facts:
                continue  # a sentence that cites nothing has no value that is known to be true
            for change in changes_of(true.text, facts, people.villages, people.officials):
                if random.random() < share:
                    yield self._outcome(true, change, has_marks=has_marks)

    def _nearest_facts(self, cited: list[str]) -> list[str]:
        keys = [*self._facts]
        own = [keys.index(key) for key in cited if key in keys] or [0]
        order = sorted(range(len(keys)), key=lambda at: min(abs(at - one) for one in own))
        return [self._facts[keys[at]] for at in order]

    def _outcome(self, true: CheckedSentence, change: Change, *, has_marks: bool) -> Outcome:
        start = true.start
        draft = self._draft.changed(start + change.start, start + change.end, [change.words])
        notes = [note for note in self._notes[has_marks] if note.paragraph == true.paragraph]
        checked = check_draft(draft, carry_notes(notes, self._draft, draft), self._book)
        changed = next(sentence for sentence in checked if sentence.start == start)
        before = {(p.level, p.cause, true.words_of(p)) for p in true.problems}
        new = {(p.level, p.cause, changed.words_of(p)) for p in changed.problems} - before
        is_error = any(level == "error" for level, _, _ in new)
        listed = {one.words for one in changed.uncompared} - {one.words for one in true.uncompared}
        return Outcome(change, changed.text, bool(new or listed), is_error)
