"""Share the loaded records among an editor's requests, until a record is written."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise

from django.utils import timezone

from daibiao.core.audit.queries import READING_VERBS
from daibiao.core.audit.versions import Versions, versions
from daibiao.lib.cache import LruCache
from daibiao.papers.reports.models import FactSheet, Meaning, RecordNote, Report
from daibiao.papers.reports.writing.facts.scope import ReportScope
from daibiao.papers.reports.writing.facts.store import ReportFacts
from daibiao.papers.reports.writing.facts.typed_values import TYPED, stated_rows, typed_facts
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Event

MAX_KEPT = 8
_PAPERS = frozenset({Report._meta.label, FactSheet._meta.label, Meaning._meta.label})
# A new row of these is in no other record's line, as one of a roll or a follow-up would be.
_STANDALONE_REGISTERS = (
    "opinions", "suggestions", "disputes", "visits",
    "activities", "inspections", "receptions", "trainings",
)  # fmt: skip
_STANDALONE = frozenset(
    {Event._meta.label, *(BY_SLUG[slug].model._meta.label for slug in _STANDALONE_REGISTERS)}
)
_kept: LruCache[ReportFacts] = LruCache(MAX_KEPT)


def recent_facts(scope: ReportScope) -> ReportFacts:
    """Return the facts of a scope, loaded again only if something but a paper has changed."""
    log = versions([scope.town.pk] if scope.town else None)
    if log is None:
        return ReportFacts(scope)
    records = log.of({write.table for write in log.writes} - _PAPERS)
    # A decision on a report may write these too, under the report's entry in the log.
    notes, stated = RecordNote.objects.filter(township__in=scope.towns), stated_rows(scope)
    totals = [row for row in stated if not row[0].startswith(TYPED)]
    unchanged = (scope, timezone.localdate(), repr([*notes.values_list()]), repr(totals))

    def load() -> ReportFacts:
        facts = ReportFacts(scope)
        for version, has_changes in _before_record_writes(log):
            if (earlier := _kept.find((*unchanged, version))) and (worded := earlier.worded):
                # The index goes by a fact's words, so it outlives a change; the lines do not.
                facts.worded = replace(worded, lines={}) if has_changes else worded
                break
        return facts

    facts = _kept.get((*unchanged, records), load)
    # No other fact rests on these, and a press that types a number must not load them all again.
    facts.typed = typed_facts(scope, stated)
    return facts


def _before_record_writes(log: Versions) -> Iterator[tuple[str, bool]]:
    """Yield the earlier versions, newest first, and whether a record has been changed since."""
    has_changes = False
    oldest, *later = log.writes
    writes = [oldest, *(write for write in later if write.table not in _PAPERS)]
    for before, write in reversed([*pairwise(writes)]):
        if write.verb not in READING_VERBS:
            if write.table not in _STANDALONE:
                return
            has_changes |= write.verb != "add"
        yield before.digest, has_changes
