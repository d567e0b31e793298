"""What `report` says of a filled paper's words: on the screen, as JSON, and as Word comments."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import groupby
from pathlib import Path
from typing import Any

from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.text_alignment import Alignment
from daibiao.ops.output import print_line, progress
from daibiao.papers.reports.assistant.linking.answer import LinkAnswer
from daibiao.papers.reports.check_results import CheckedValue, ValueVerdict
from daibiao.papers.reports.checking.borrowing.lookup import BorrowedWords, find_borrowed
from daibiao.papers.reports.checking.borrowing.source import PaperSource, prose_of
from daibiao.papers.reports.drafts.compose import RenewedText
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.list_rows import cell_text, is_written, split_cells
from daibiao.papers.reports.drafts.parsing import UploadedReport, plain_document
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.unstored_offers import OpenBlanks
from daibiao.papers.reports.filling.verification import VerifiedPaper
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.value_rows import ValueRow
from daibiao.papers.reports.uploads.renewing.edits import UNCHECKED
from daibiao.text.documents.word_comments import Annotation, NotCommentable, add_comments
from daibiao.text.proofreading.rule import Finding, Level
from daibiao.text.proofreading.rules.n101_figure_mismatch import RULE as MISMATCH
from daibiao.text.proofreading.rules.n102_no_evidence import RULE as NO_FIGURE
from daibiao.text.prose.document import parse


def borrowed_json(found: Sequence[BorrowedWords], draft: Draft, text: str) -> list[dict[str, Any]]:
    """Return one entry for each sentence, by its offsets in `text`."""
    alignment, entries = Alignment(draft.text, text), []
    for sentence, group in groupby(found, key=lambda one: one.sentence):
        own = [*group]
        start, end = alignment.span(sentence.start, sentence.end)
        entry = {"start": start, "end": end, "quote": text[start:end]}
        words = [word for one in own for word in one.particular.words]
        entries.append(entry | {"words": words, "messages": [one.finding.message for one in own]})
    return entries


def print_borrowed(entries: Sequence[dict[str, Any]]) -> None:
    for entry in entries:
        progress(f"沿用  {entry['quote']}  {'；'.join(entry['messages'])}")


@dataclass(frozen=True)
class PaperRemarks:
    """`draft` was filled from the `template`, with the links of a model's `answer`."""

    template: str
    draft: Draft
    facts: ReportFacts
    answer: LinkAnswer

    @property
    def has_written_numbers(self) -> bool:
        """Without any, the records need not be indexed, which takes longer than filling a list."""
        slots = (one for one in parse(self.draft.text).slots if not one.is_placeholder)
        return any(not self.draft.chips_in(one.start, one.end) for one in slots) or any(
            is_written(cell) and cell_text(cell).isdecimal()
            for one in self.draft.paragraphs
            if one.kind == "row"
            for cell in split_cells(one)
        )

    @cached_property
    def _verdicts(self) -> list[tuple[int, int, CheckedValue]]:
        """The verdict on each value that stands as it was written, with its span in the draft."""
        paper = VerifiedPaper(
            UploadedReport(plain_document(self.template)), self.draft, self.facts, (), self.answer
        )
        return [
            (start, end, value)
            for start, end, value in paper.placed_values()
            if not (self.draft.chips_in(start, end) or self.draft.text.startswith(UNCHECKED, end))
        ]

    def _differences(self) -> Iterator[Finding]:
        for start, end, value in self._verdicts:
            if value.verdict is ValueVerdict.DIFFERS:
                level = Level.WARNING if value.is_question else MISMATCH.level
                right = value.correction or None
                rule = (MISMATCH.kind, MISMATCH.code, level)
                yield Finding(start, end, *rule, value.words, value.message, right, right)

    def with_verdicts(self, composed: RenewedText) -> RenewedText:
        """Return it with a finding for each written value that differs from the records.

        A value that was compared is no longer said to have no figure.
        """
        alignment = Alignment(self.draft.text, composed.text)  # a model's links may have filled it

        def in_template(start: int, end: int) -> tuple[int, int]:
            return composed.edited.back(*alignment.span(start, end))

        compared = [
            in_template(start, end)
            for start, end, value in self._verdicts
            if value.verdict is not ValueVerdict.NOT_COMPARED
        ]
        findings = [
            one
            for one in composed.findings
            if one.kind != NO_FIGURE.kind
            or not any(start < one.end and one.start < end for start, end in compared)
        ]
        for one in self._differences():
            start, end = in_template(one.start, one.end)
            findings.append(replace(one, start=start, end=end))
        return replace(composed, findings=tuple(sorted(findings)))

    @cached_property
    def _source(self) -> PaperSource:
        return PaperSource.of_text(self.template)

    @cached_property
    def _borrowed(self) -> list[BorrowedWords]:
        return find_borrowed(self.draft, self.facts, sentences_of(self.draft), self._source.writer)

    def as_json(self) -> dict[str, Any]:
        return {
            "borrowed": borrowed_json(self._borrowed, self.draft, self.template),
            "copied_share": round(self._source.share_of(prose_of(self.draft)), 3),
        }

    def print(self, *notices: str) -> None:
        said = self.as_json()
        print_line(
            f"{said['copied_share']:.0%}的文字与原稿相同，"
            f"台账里没有或已经过时的 {len(said['borrowed'])} 句"
        )
        print_borrowed(said["borrowed"])
        for notice in notices:
            progress(notice)

    def add_comments_to(self, file: Path, blanks: OpenBlanks, written: Draft) -> list[str]:
        """Comment on the open blanks, borrowed words and findings; return why not, if so."""
        reviewed = PaperReview(
            Document(self.draft), self.facts, self.facts.scope.year, self._source
        )
        findings = (*(remark.finding for remark in reviewed.remarks), *self._differences())
        annotations = [
            *(_offers(row) for row, _ in blanks.rows),
            *(Annotation(one.start, max(one.end, one.start + 1), one.message) for one in findings),
        ]
        alignment = Alignment(self.draft.text, written.text)
        annotations = [
            Annotation(*alignment.span(one.start, one.end), one.message)
            for one in sorted(annotations, key=lambda one: one.start)
        ]
        try:
            write_atomically(file, add_comments(file.read_bytes(), written.text, annotations))
        except NotCommentable:
            return ["这个文件里加不上批注。请另存为 .docx 后再试，或者加 --layout standard。"]
        return []


def _offers(row: ValueRow) -> Annotation:
    offers = "；".join(f"{offer.words}（{offer.recorded}）" for offer in row.offers)
    parts = ["待填", row.why, offers and f"可能是：{offers}"]
    return Annotation(row.start, row.end, "。".join(filter(None, parts)) + "。")
