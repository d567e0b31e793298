"""Ask for the links of a paper that is not stored, and read the answer."""

from daibiao.papers.reports.assistant.linking.answer import LinkAnswer, read_link_answer
from daibiao.papers.reports.assistant.linking.request import (
    LinkQuestions,
    LinkRequest,
    link_request,
    numbered_facts,
    questions_about,
    whole_paper,
)
from daibiao.papers.reports.assistant.linking.typed_words import NO_CHOICE, LinkChoice
from daibiao.papers.reports.checking.paper_reader import reader_of
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.writing.sheet.outgoing import OutgoingFilter


class UnstoredLinking:
    """Builds the request for links, and reads the reply, for a paper that is not stored.

    It has no fact sheet, so a record's example text is sent only if chosen for this request.
    """

    def __init__(self, draft: Draft, facts: ReportFacts) -> None:
        self.reader, self._sentences = reader_of(draft, facts), whole_paper(draft)
        self._gate = OutgoingFilter(self.reader.period.book, draft=draft)

    def request(self, choice: LinkChoice = NO_CHOICE) -> LinkRequest:
        return link_request(self.reader, self._sentences, self._gate, choice=choice)

    def questions(self) -> LinkQuestions:
        return questions_about(self.reader, self._sentences, self._gate)

    def fact_numbers(self) -> dict[str, int]:
        """Return the request's number of each fact, by its key."""
        return {fact.key: n for n, fact in numbered_facts(self.reader, self._sentences).items()}

    def read(self, answer: str, questions: LinkQuestions | None = None) -> LinkAnswer:
        """Parse a model's reply to `questions` or the current request. Raises UnusableAnswer."""
        return read_link_answer(answer, questions or self.questions(), self.reader)
