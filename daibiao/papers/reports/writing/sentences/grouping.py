"""Decide which similar records of a paragraph are described together in one sentence."""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.store import NOTE, CitableRecord, ReportFacts

KEY_SEPARATOR = "+"


def group_events(
    events: Sequence[CitableRecord], written: Iterable[str], facts: ReportFacts
) -> dict[str, list[CitableRecord]]:
    """Group the events that share a sentence, keyed by their joined record keys: "3+7".

    A group whose key is already `written` takes no further event: the clerk may have reworded its
    sentence, and a late record that joined it would then never appear.
    """
    # An event that has left its group for a sentence of its own stays there.
    names = sorted(written, key=len, reverse=True)
    written_in = {key: name for name in names for key in name.split(KEY_SEPARATOR)}
    groups: dict[tuple[str, str], list[CitableRecord]] = defaultdict(list)
    for event in events:
        key = str(facts.key(event))
        name = key if _needs_own_sentence(event, facts) else written_in.get(key, "")
        way = facts.words(event, "way") if "way" in KINDS[event.kind].details else ""
        groups[name, way].append(event)
    named: dict[str, list[CitableRecord]] = {}
    for (name, _), group in groups.items():
        keys = KEY_SEPARATOR.join(str(facts.key(event)) for event in group)
        # The name is taken if the kind of one of its events was corrected.
        named[name if name and name not in named else keys] = group
    return named


def _needs_own_sentence(event: CitableRecord, facts: ReportFacts) -> bool:
    """Whether an event is marked for the report or has more to quote than a topic and result."""
    if facts.is_starred(event) or facts.passage_of(event) or facts.has_follow_ups(event):
        return True
    if facts.result_of(event):
        return True
    note = facts.notes.get(event.address)
    parts = set(facts.story(CitableRecord(NOTE, note)).parts) if note else set()
    if facts.cite_note(event, "topic"):
        parts.discard("result")
    return bool(parts)
