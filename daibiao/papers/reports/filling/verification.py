"""Check a paper that was written elsewhere against the records. Nothing is stored."""

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Self

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.refusal import Refused
from daibiao.lib.text_alignment import Alignment
from daibiao.papers.reports.check_results import (
    CheckedSentence,
    CheckedValue,
    ProblemLevel,
    ValueVerdict,
)
from daibiao.papers.reports.checking.linking import with_links
from daibiao.papers.reports.checking.period_records import period_records
from daibiao.papers.reports.drafts.citation_marks import without_marks
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.parsing import UploadedReport, parse_file, plain_document
from daibiao.papers.reports.drafts.sentence_notes import unmarked_notes
from daibiao.papers.reports.drafts.sentences import MAX_SENTENCE_CHARS, sentences_of
from daibiao.papers.reports.drafts.tidying import as_written
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import Links
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.text.documents import docx
from daibiao.text.documents.word_comments import Annotation, NotCommentable, add_comments
from daibiao.text.proofreading.facts import BoundNumber, Mismatch
from daibiao.text.prose.document import parse
from daibiao.text.prose.reported_year import Basis

MAX_PAPER_CHARS = 50_000
MAX_SENTENCES = 3000
TYPESET_ANEW = "原文件里加不上批注，这一份是重新排版的。要批在原文件上，请另存为 .docx 后再试。"
_TOWN_IN_TITLE = lazy_re(r"[^\d年]{2,12}(?:[镇乡]|街道)人")
_LEVEL_WORDS = {ProblemLevel.ERROR: "不符", ProblemLevel.LOOK: "请看一看"}


@dataclass(frozen=True)
class VerifiedPaper:
    """An uploaded paper checked against the records, without being stored.

    `notices` say what was not read, and whether the paper seems to be of another year.
    """

    upload: UploadedReport
    review: PaperReview
    notices: tuple[str, ...] = ()

    @property
    def draft(self) -> Draft:
        return self.review.draft

    @property
    def sentences(self) -> tuple[CheckedSentence, ...]:
        return self.review.sentences

    def linked(self, links: Links, readings: Mapping[str, str]) -> Self:
        """Return a copy checked against the records that a model chose, with its remarks."""
        document = with_links(self.review.document, links, self.review.facts)
        return replace(self, review=replace(self.review, document=document, readings=readings))

    @property
    def doubted(self) -> list[CheckedSentence]:
        return [sentence for sentence in self.sentences if sentence.problems]

    def word_file(self) -> bytes:
        """Return the given Word file, or else a new one, with a comment at each problem."""
        text, annotations = self.draft.text, [*self._annotations()]
        if self.upload.package:
            with suppress(NotCommentable):
                return add_comments(self.upload.package, text, annotations)
            annotations.insert(0, Annotation(0, 1, TYPESET_ANEW))
        paper = paper_of(self.draft, pictures=self.upload.shown)
        return add_comments(docx.write(paper), text, annotations)

    def _annotations(self) -> Iterator[Annotation]:
        for sentence in self.doubted:
            for problem in sentence.problems:
                start, end = sentence.start + problem.start, sentence.start + problem.end
                if start == end:
                    start, end = sentence.start, sentence.end
                yield Annotation(start, end, f"{_LEVEL_WORDS[problem.level]}：{problem.message}。")
        uncompared = [
            (checked, value) for checked in self.sentences for value in checked.uncompared
        ]
        if uncompared:
            first, words = self.sentences[0], "、".join(value.words for _, value in uncompared)
            message = f"全文有{len(uncompared)}处没能同台账核对，请自行查实：{words}。"
            yield Annotation(first.start, first.end, message)

    def placed_values(self) -> Iterator[tuple[int, int, CheckedValue]]:
        """Yield each checked value with its start and end in the draft."""
        for sentence in self.sentences:
            alignment = Alignment(sentence.text, self.draft.text[sentence.start : sentence.end])
            for value in sentence.values:
                start, end = alignment.span(value.start, value.end)
                yield sentence.start + start, sentence.start + end, value

    def counted_numbers(self) -> Iterator[BoundNumber]:
        """Yield each number that was compared with a total, with offsets in the uploaded text."""
        alignment = Alignment(self.draft.text, self.upload.text)
        for start, end, value in self.placed_values():
            if total := value.counterpart and value.counterpart.total:
                span = alignment.span(start, end)
                yield BoundNumber(*span, total.code, total.name, total.value, total.unit)

    def mismatches(self) -> Iterator[Mismatch]:
        """Yield each value that differs from the records, with offsets in the uploaded text."""
        alignment = Alignment(self.draft.text, self.upload.text)
        for start, end, value in self.placed_values():
            if value.verdict is ValueVerdict.DIFFERS:
                span = alignment.span(start, end)
                yield Mismatch(*span, value.message, value.correction, value.is_question)


def verify_paper(source: Path | bytes, facts: ReportFacts) -> VerifiedPaper:
    """Parse a file and check it against the records.

    Raises Refused for an unusable file, or for a period without records.
    """
    return verify_upload(parse_file(source, with_blanks=False), facts)


def verify_upload(upload: UploadedReport, facts: ReportFacts) -> VerifiedPaper:
    """Check a parsed upload against the records.

    Raises Refused if it is empty or too long, or if the period has no records.
    """
    if len(upload.text) > MAX_PAPER_CHARS:
        raise Refused(f"稿子超过{MAX_PAPER_CHARS // 10_000}万字，没有核对，请拆成几份再试。")
    draft = _draft_of(upload)
    sizes = [len(sentence.text) for sentence in sentences_of(draft)]
    if not sizes:
        raise Refused("文件里没有可以核对的文字，请检查是否选对了文件。")
    if len(sizes) > MAX_SENTENCES or max(sizes) > MAX_SENTENCE_CHARS:
        raise Refused(
            f"稿子超过{MAX_SENTENCES}句，或者有一句超过{MAX_SENTENCE_CHARS}字，没有核对，请拆开再试。"
        )
    if period_records(facts).is_empty and not facts.scope.subject:
        scope = facts.scope
        raise Refused(
            f"{scope.place.name}{scope.year}年还没有台账记录，无法核对，请先登记或另选年度。"
        )
    return _verified(upload, draft, facts)


def verify_text(text: str, facts: ReportFacts) -> VerifiedPaper:
    """Check a plain text against the records, even if it is long or the period has no records."""
    upload = UploadedReport(plain_document(text))
    return _verified(upload, _draft_of(upload), facts)


def _draft_of(upload: UploadedReport) -> Draft:
    return as_written(upload.document, without_marks)


def _verified(upload: UploadedReport, draft: Draft, facts: ReportFacts) -> VerifiedPaper:
    notices = [f"没有核对：{thing}" for thing in upload.left_out]
    if upload.notice:
        notices.append(upload.notice)
    if unread := sum(bool(note.material) and not note.is_cleared for note in facts.notes.values()):
        notices.append(f"有{unread}篇信息稿干事还没有看过，没有拿来对照；可以在依据清单里确认")
    name = facts.scope.place.name
    if _TOWN_IN_TITLE.match(draft.title) and name not in draft.text:
        notices.insert(0, f"稿子里没有写到{name}，请看是不是别处的稿子")
    year = parse(draft.text).reported_year(Basis.STATED)
    if year and year != facts.scope.year and not facts.scope.is_several_years:
        notices.insert(0, f"稿子写的像是{year}年的工作，对照的却是{facts.scope.year}年的台账")
    document = Document(draft, notes=(*unmarked_notes(sentences_of(draft)),))
    return VerifiedPaper(upload, PaperReview(document, facts, facts.scope.year), tuple(notices))
