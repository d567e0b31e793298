"""Let the clerk preview and choose the records' free text that a review request sends to a model.

The choice holds for that one request. It adds to the example records chosen for drafting, and is
not stored.
"""

from dataclasses import dataclass, field

from daibiao.papers.reports.check_results import Fact
from daibiao.papers.reports.writing.sheet.cases import OutgoingCase
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter

MAX_PROPOSED = 12


@dataclass(frozen=True)
class LinkChoice:
    """The clerk's choice for one request: example texts to send, and keys of records to omit."""

    cases: frozenset[str] = frozenset()
    left_out: frozenset[str] = frozenset()


NO_CHOICE = LinkChoice()


@dataclass(frozen=True)
class OutgoingRecord:
    """A record's line of text as it would be sent to a model."""

    key: str
    text: str
    is_sent: bool


@dataclass
class TypedWords:
    """Collects, for the clerk's preview, the free text of records that a request would send.

    `cases` are the example texts that may be added, each with whether it is chosen; `proposed` are
    those relevant to the paper. The records most like the paper come first.
    """

    choice: LinkChoice = NO_CHOICE
    records: list[OutgoingRecord] = field(default_factory=list)
    cases: list[tuple[OutgoingCase, bool]] = field(default_factory=list)
    proposed: list[OutgoingCase] = field(default_factory=list)

    def line_of(self, fact: Fact, gate: OutgoingFilter, paper: str, nearness: float) -> str | None:
        """Add the record to the preview, and return its request line; None if it is not sent.

        `nearness` is 0 if the record shares no words with the paper.
        """
        if gate.is_unticked(fact.key):
            return None
        case = gate.case(fact)
        with_case = case is not None and gate.is_chosen(case)
        if case and not with_case:
            with_case = case.mark in self.choice.cases
            self.cases.append((case, with_case))
            if nearness and case.is_told and len(self.proposed) < MAX_PROPOSED:
                self.proposed.append(case)
        line = gate.text_for_links(fact, paper, with_case=with_case)
        is_sent = fact.key not in self.choice.left_out
        if line:
            self.records.append(OutgoingRecord(fact.key, line, is_sent))
        return line if is_sent else None
