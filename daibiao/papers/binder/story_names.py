"""Find and mask residents' names and private matters in the inspection volume's free texts."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from daibiao.core.places.models import Township
from daibiao.lib.name_finder import NameFinder, replace_spans
from daibiao.lib.private_matters import is_private_matter
from daibiao.papers.binder.evidence import Evidence, Scope
from daibiao.papers.reports.facts.cleared_news import ClearedNews
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.stories.hints import possible_residents
from daibiao.papers.reports.stories.story import COLUMNS
from daibiao.papers.reports.writing.sheet.outgoing import LEFT_OUT
from daibiao.records.catalogue.named_people import NamedPeople
from daibiao.records.matters.models import Opinion

OPINIONS = "opinions"
_CLAUSE = re.compile(r"[\w.%、]+")


@dataclass(frozen=True)
class SensitiveRecord:
    """A record whose text has possible residents' `names` or `private` clauses to hide."""

    slug: str
    row: int
    names: tuple[str, ...]
    private: tuple[str, ...] = ()


def find_naming_stories(scope: Scope, evidence: Sequence[Evidence]) -> list[SensitiveRecord]:
    keys = {
        proof.code: proof.keys
        for found in evidence
        for proof in found.proofs
        if proof.register and proof.register.event_kind
    }
    facts, stories = ReportFacts(ReportScope(scope.township, scope.period)), []
    notes = RecordNote.objects.filter(township=scope.township, book__in=keys).order_by("pk")
    for slug, row, *parts in notes.values_list("book", "row", "passage", *COLUMNS.values()):
        text = "\n".join(filter(None, parts))
        found = possible_residents(text, facts.public_names) if row in keys[slug] else ()
        if names := tuple(name for name in found if name not in facts.residents.people.shown_words):
            stories.append(SensitiveRecord(slug, row, names))
    return [*stories, *_naming_opinions(evidence, facts)]


def mask_for_stories(scope: Scope, evidence: Sequence[Evidence]) -> Callable[[str], str]:
    """Return a function that hides the names and private clauses found in the volume's notes."""
    stories = find_naming_stories(scope, evidence)
    people = NamedPeople(Township.objects.filter(pk=scope.township.pk))
    public = people.officials | people.villages | people.units | people.places
    finder = NameFinder({name for story in stories for name in story.names}, public)
    private = {clause for story in stories for clause in story.private}

    def mask(text: str) -> str:
        text = _CLAUSE.sub(lambda clause: LEFT_OUT if clause[0] in private else clause[0], text)
        return replace_spans(text, finder.spans(text), lambda name: name[0].ljust(len(name), "*"))

    return mask


def _naming_opinions(evidence: Sequence[Evidence], facts: ReportFacts) -> Iterator[SensitiveRecord]:
    """Yield the printed opinions that have a private clause or a name that no record holds."""
    proofs = (proof for found in evidence for proof in found.proofs)
    printed = {key for proof in proofs if proof.code == OPINIONS for key in proof.keys}
    opinions = Opinion.objects.filter(pk__in=printed, secret=False).order_by("pk")
    for key, *parts in opinions.values_list("pk", "content", "answer", "outcome_line"):
        text = ClearedNews("\n".join(parts), facts.residents)
        names = tuple(n.text for n in text.names if n.is_held and n.text not in text.recorded)
        private = tuple(filter(is_private_matter, _CLAUSE.findall("\n".join(parts))))
        if names or private:
            yield SensitiveRecord(OPINIONS, key, names, private)
