"""Combine the documents handed to deputies into one booklet with a cover and contents."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from daibiao.papers.meetings.catalogue import Section
from daibiao.papers.meetings.drafts import MeetingDraft
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.papers.meetings.resolution_texts import HEARD_AS
from daibiao.papers.meetings.versions import PaperState
from daibiao.records.congress.models.agenda import FISCAL_TOPICS, Topic
from daibiao.text.documents.volume import ContentsLine, Cover, Leaf, Volume

# They can only be written during the session.
WRITTEN_IN_SESSION = frozenset({Topic.BILLS, Topic.BUDGET_REVIEW, "announcement"})
# The main reports, by their kinds. Those of the government are never written here.
MAIN_REPORTS: dict[str, tuple[str, ...]] = {
    "政府工作报告": (Topic.GOVERNMENT,),
    "财政报告及草案": FISCAL_TOPICS,
    "主席团工作报告": (Topic.OWN_WORK,),
}


def build_booklet(facts: MeetingFacts, states: Sequence[PaperState]) -> Volume:
    """Return the session's papers as one booklet (会议材料汇编) with cover and contents.

    Papers that depend on the session's course are left out until it has closed.
    """
    leaves: list[Leaf] = []
    contents: list[ContentsLine] = []
    for state in states:
        if _is_bound(facts, state) and isinstance(draft := state.content(), MeetingDraft):
            contents.append(ContentsLine(state.name, 2, len(leaves)))
            leaves.append(Leaf(replace(draft, letterhead="").paper()))
    contents += _separate_reports(facts, {state.key for state in states if state.paper})
    cover = Cover(facts.title("").strip(), "会议材料汇编", "", (facts.issuer, facts.span))
    return Volume(f"{facts.name}材料汇编", tuple(leaves), cover, tuple(contents))


def _is_bound(facts: MeetingFacts, state: PaperState) -> bool:
    if state.paper is None or state.key == "notice":
        return False
    awaiting_votes = {f"decision-{r.item.pk}" for r in facts.results if r.item.chooses}
    if state.key in WRITTEN_IN_SESSION | awaiting_votes:
        return bool(facts.sitting.closed_at)
    return state.section in {Section.MATERIALS, Section.RESOLUTIONS}


def _separate_reports(facts: MeetingFacts, bound: set[str]) -> Iterator[ContentsLine]:
    for name, topics in MAIN_REPORTS.items():
        is_heard = any(
            item.topic == topic or HEARD_AS[topic].search(item.title)
            for topic in topics
            for item in facts.agenda
        )
        if is_heard and bound.isdisjoint(topics):
            yield ContentsLine(name, 2, note="另发")
