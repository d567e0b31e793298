"""Compare the last issued version of each meeting document with the current records."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from daibiao.papers.meetings.advance_papers import format_meeting_time, stated_hour
from daibiao.papers.meetings.catalogue import Content, MeetingPaper, Section, list_meeting_papers
from daibiao.papers.meetings.drafts import BLANK, MeetingDraft
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.papers.meetings.written_reports import report_items
from daibiao.records.congress.models import AgendaItem, IssuedPaper

# Raised when built-in texts change, so that what was issued before does not seem corrected.
WORDING = 7
# By kind, the wording in which it last changed.
REWORDED = {
    **dict.fromkeys(("timetable", "bills", "budget_review", "decision", "certificate"), 2),
    **dict.fromkeys(("notice", "method", "candidates", "credentials", "suggestions"), 3),
    "announcement": 4,
}
# They are published under a number, and are drafts without one.
NUMBERED_ON_ISSUE = frozenset({"notice", "announcement"})
# Later records do not change what deputies were sent or have heard.
FINAL_ONCE_OPENED = frozenset({"notice", "suggestions", "own_work"})
# Quick to build, and with blanks only where a record is missing.
CHECKED_FOR_BLANKS = frozenset(
    {"notice", "timetable", "project-method", "scrutineers", "projects", "budget_review"}
)


@dataclass(frozen=True)
class PaperState:
    """A meeting's document with its issued versions.

    `paper` is None if an issued document no longer applies, like the certificate of a loser.
    """

    facts: MeetingFacts
    key: str
    paper: MeetingPaper | None
    versions: Sequence[IssuedPaper]

    @property
    def name(self) -> str:
        return self.paper.name if self.paper else self.versions[-1].name

    @property
    def section(self) -> Section:
        return self.paper.section if self.paper else Section.RESULTS

    @cached_property
    def item(self) -> AgendaItem | None:
        """The agenda item that this resolution or report belongs to, or None."""
        items = {f"decision-{item.pk}": item for item in self.facts.agenda}
        items |= {result.item.topic: result.item for result in report_items(self.facts)}
        return items.get(self.key)

    @cached_property
    def is_outdated(self) -> bool:
        """Whether the records changed since it was issued; edits of text templates do not count."""
        facts = self.facts
        if not self.versions:
            # Minutes signed before versions were kept.
            return (
                self.key == "minutes"
                and bool(facts.sitting.signed_on)
                and facts.event.corrections.exists()
            )
        if self.paper is None:
            return True
        if self.item and self.key == self.item.topic and self.item.report_text:
            heard, issued = (
                MeetingDraft(**self.item.report_text),
                MeetingDraft(**self.versions[-1].content),
            )
            return heard.statements != issued.statements
        if self.key in FINAL_ONCE_OPENED and facts.sitting.opened_at:
            return False
        last, paper = self.versions[-1], self.paper
        if last.texts != facts.texts:
            paper = list_meeting_papers(replace(facts, texts=last.texts))[self.key]
        now = paper.build()
        if not isinstance(now, MeetingDraft):
            return False
        then = MeetingDraft(**last.content)
        if last.wording < REWORDED.get(last.kind, 0):
            return self._outcomes_in(now) != self._outcomes_in(then)
        return now.statements != then.statements

    def _outcomes_in(self, draft: MeetingDraft) -> set[str]:
        """Return a paper's key facts, such as winners, to compare it across wording changes."""
        if self.key == "notice":  # it used to give the stated hour even after the first sitting
            stated = format_meeting_time(self.facts, stated_hour(self.facts))
            called = format_meeting_time(self.facts)
            return {text.replace(called, stated) for text in draft.statements}
        if self.key == "method":
            return {text for text in draft.statements if "\t" in text}
        if self.key == "candidates":
            return {text.partition("\t")[0] for text in draft.statements}
        if self.section is Section.MATERIALS:
            return set()
        items = [result.item for result in self.facts.results]
        if self.section is Section.RESOLUTIONS:
            items = [item for item in items if item.pk == self.versions[-1].row]
        names = {row.name for item in items if item.chooses for row in item.candidates.all()}
        decisions = {item.decision for item in items if not item.chooses}
        text = "".join(draft.statements).replace("\n", "")
        return {name for name in names | decisions if name in text}

    @property
    def has_blanks(self) -> bool:
        """Whether a document for the deputies still has a blank for a missing record."""
        is_checked = self.key in CHECKED_FOR_BLANKS
        if self.section is Section.RESOLUTIONS and self.item:
            is_checked = not self.item.chooses  # a ballot fills its own blanks
        draft = self.content() if is_checked else None
        return isinstance(draft, MeetingDraft) and BLANK in draft.body

    @property
    def draft_mark(self) -> str:
        """A label saying that the document is a draft or not yet issued; "" if it is final."""
        sitting = self.facts.sitting
        is_open = not (sitting.closed_at or sitting.signed_on or self.versions)
        if self.key == "minutes" and is_open and not self.facts.was_held_on_paper:
            return f"（草稿，会议尚未{'结束' if sitting.opened_at else '召开'}）"
        if not self.versions and self.key in NUMBERED_ON_ISSUE:
            return "（草稿，尚未印发）"
        if not self.is_outdated:
            return ""
        return f"（更正稿，尚未{'签字' if self.key == 'minutes' else '印发'}）"

    def content(self) -> Content:
        """Return the last issued version if still valid, else the paper built from the records.

        A paper with a `draft_mark` has no letterhead, number or date of issue.
        """
        if self.paper is None or (self.versions and not self.is_outdated):
            return MeetingDraft(**self.versions[-1].content)
        now = self.paper.build()
        if not (self.draft_mark and isinstance(now, MeetingDraft)):
            return now
        return replace(
            now,
            subtitle="\n".join(filter(None, (now.subtitle, self.draft_mark))),
            letterhead="",
            number="",
            dated=f"{BLANK}年{BLANK}月{BLANK}日" if now.dated else "",
        )


def paper_states(facts: MeetingFacts) -> dict[str, PaperState]:
    """Return, by key, every document that the meeting has or has issued, with its versions."""
    issued = defaultdict(list)
    for row in facts.event.issued_papers.all():
        issued[row.key].append(row)
    papers = list_meeting_papers(facts)
    return {key: PaperState(facts, key, papers.get(key), issued[key]) for key in [*papers, *issued]}
