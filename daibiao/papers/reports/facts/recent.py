"""Cache a paper's loaded records across HTTP requests, until a record changes."""

from collections.abc import Hashable
from dataclasses import dataclass, field
from typing import Any

from django.utils import timezone

from daibiao.core.audit.versions import versions
from daibiao.lib.cache import LruCache
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.facts.typed_values import TYPED, stated_rows, typed_facts
from daibiao.papers.reports.models import FactSheet, Meaning, RecordNote, Report

MAX_KEPT = 8
_PAPERS = frozenset({Report._meta.label, FactSheet._meta.label, Meaning._meta.label})


@dataclass
class _Recent:
    """A cache entry: the latest `ReportFacts`, with the version of the records it was read at."""

    last: tuple[Hashable, ReportFacts] | None = None
    kept: dict[str, Any] = field(default_factory=dict)


_kept: LruCache[_Recent] = LruCache(MAX_KEPT)


def recent_facts(scope: ReportScope) -> ReportFacts:
    """Return a scope's cached `ReportFacts`, reloaded if any data other than papers has changed."""
    log = versions([scope.town.pk] if scope.town else None)
    if log is None:
        return ReportFacts(scope)
    records = log.of({write.table for write in log.writes} - _PAPERS)
    # A decision on a report may write these too, under the report's entry in the log.
    notes, stated = RecordNote.objects.filter(township__in=scope.towns), stated_rows(scope)
    totals = [row for row in stated if not row[0].startswith(TYPED)]
    version = (records, timezone.localdate(), repr([*notes.values_list()]), repr(totals))

    recent = _kept.get(scope, _Recent)
    last = recent.last
    if last is None or last[0] != version:
        last = version, ReportFacts(scope)
        last[1].kept, last[1].log = recent.kept, log
        recent.last = last
    # No other fact rests on these, and a press that types a number must not load them all again.
    last[1].typed = typed_facts(scope, stated)
    return last[1]
