"""Compare each paper's last issued version with the current records."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from daibiao.congress.models import IssuedPaper
from daibiao.session_papers.catalogue import Content, MeetingPaper, Section, list_meeting_papers
from daibiao.session_papers.drafts import BLANK, Draft
from daibiao.session_papers.facts import MeetingFacts


@dataclass(frozen=True)
class PaperState:
    """A paper with its issued versions.

    `paper` is None if an issued paper no longer applies, like the certificate of a loser.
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
    def is_outdated(self) -> bool:
        """Whether the facts have changed since it was issued; new standing texts do not count."""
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
        if self.key == "notice" and facts.sitting.opened_at:
            return False  # it has served its purpose
        last, paper = self.versions[-1], self.paper
        if last.texts != facts.texts:
            paper = list_meeting_papers(replace(facts, texts=last.texts))[self.key]
        now = paper.build()
        return isinstance(now, Draft) and now.statements != Draft(**last.content).statements

    @property
    def draft_mark(self) -> str:
        """What marks a corrected paper until it is issued again; empty for any other."""
        if not self.is_outdated:
            return ""
        return f"（更正稿，尚未{'签字' if self.key == 'minutes' else '印发'}）"

    def content(self) -> Content:
        """The last issued version while it holds, else the paper as the records give it now.

        A corrected paper is marked as a draft, and has no letterhead, number or date of issue.
        """
        if self.paper is None or (self.versions and not self.is_outdated):
            return Draft(**self.versions[-1].content)
        now = self.paper.build()
        if not (self.is_outdated and isinstance(now, Draft)):
            return now
        return replace(
            now,
            subtitle="\n".join(filter(None, (now.subtitle, self.draft_mark))),
            letterhead="",
            number="",
            dated=f"{BLANK}年{BLANK}月{BLANK}日" if now.dated else "",
        )


def paper_states(facts: MeetingFacts) -> dict[str, PaperState]:
    """Every paper that the meeting has or has issued, by key."""
    issued = defaultdict(list)
    for row in facts.event.issued_papers.all():
        issued[row.key].append(row)
    papers = list_meeting_papers(facts)
    return {key: PaperState(facts, key, papers.get(key), issued[key]) for key in [*papers, *issued]}
