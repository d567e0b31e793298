"""A paper that is checked without being stored, and a model's answer on it."""

from dataclasses import dataclass, field, replace

from daibiao.ops.link_options import read_answer, request_on
from daibiao.papers.reports.assistant.linking.answer import LinkAnswer, read_link_answer
from daibiao.papers.reports.assistant.linking.request import LinkQuestions, LinkRequest
from daibiao.papers.reports.assistant.linking.typed_words import NO_CHOICE, LinkChoice
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.verification import VerifiedPaper, verify_text


@dataclass(frozen=True)
class AskedPaper(VerifiedPaper):
    answer: LinkAnswer = field(default_factory=LinkAnswer)

    @classmethod
    def of(cls, text: str, facts: ReportFacts) -> AskedPaper:
        return cls(**vars(verify_text(text, facts)))

    def request(self, choice: LinkChoice = NO_CHOICE) -> LinkRequest:
        return request_on(self.review.reader, choice)

    def with_answer(self, text: str, questions: LinkQuestions | None = None) -> AskedPaper:
        reader = self.review.reader
        answer = (
            read_link_answer(text, questions, reader) if questions else read_answer(reader, text)
        )
        paper = replace(self, answer=answer, notices=(*self.notices, *answer.notices))
        return paper.linked(answer.links, answer.readings)
