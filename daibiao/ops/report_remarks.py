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
from daibiao.papers.reports.check_results import CheckedValue, ValueVerdict
from daibiao.papers.reports.checking.borrowing.lookup import BorrowedWords
from daibiao.papers.reports.checking.borrowing.source import PaperSource, prose_of
from daibiao.papers.reports.drafts.compose import RenewedText, UnfilledPlace
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.list_rows import cell_text, is_written, split_cells
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.value_rows import ValueRow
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
    """The `review` of a paper that was `composed` from the `template`, by offsets in that."""

    template: str
    composed: RenewedText
    review: PaperReview

    @property
    def draft(self) -> Draft:
        return self.review.draft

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
    def _alignment(self) -> Alignment:
        return Alignment(self.draft.text, self.composed.text)  # a model's links may have filled it

    def _in_template(self, row: ValueRow | Finding) -> tuple[int, int]:
        return self.composed.edited.back(*self._alignment.span(row.start, row.end))

    @cached_property
    def _blanks(self) -> list[tuple[int, int, ValueRow]]:
        return [(*self._in_template(row), row) for row in self.review.blank_rows]

    def row_at(self, place: UnfilledPlace) -> ValueRow | None:
        """Return the row with the offers for a place that was left open."""
        rows = (row for start, end, row in self._blanks if start < place.end and place.start < end)
        return next(rows, None)

    def _verdicts(self) -> Iterator[tuple[ValueRow, CheckedValue]]:
        """Yield the verdict on each value that stands as it was written."""
        return ((row, row.value) for row in self.review.rows if row.value and not row.has_chip)

    def _differences(self) -> Iterator[Finding]:
        for row, value in self._verdicts():
            if value.verdict is ValueVerdict.DIFFERS:
                level = Level.WARNING if value.is_question else MISMATCH.level
                right = value.correction or None
                rule = (MISMATCH.kind, MISMATCH.code, level)
                yield Finding(row.start, row.end, *rule, value.words, value.message, right, right)

    def findings(self) -> tuple[Finding, ...]:
        """Return the findings of filling, and one for each written value that differs.

        A value that was compared is no longer said to have no figure.
        """
        compared = [
            self._in_template(row)
            for row, value in self._verdicts()
            if value.verdict is not ValueVerdict.NOT_COMPARED
        ]
        findings = [
            one
            for one in self.composed.findings
            if one.kind != NO_FIGURE.kind
            or not any(start < one.end and one.start < end for start, end in compared)
        ]
        for one in self._differences():
            start, end = self._in_template(one)
            findings.append(replace(one, start=start, end=end))
        return tuple(sorted(findings))

    def as_json(self) -> dict[str, Any]:
        source = self.review.source or PaperSource()
        return {
            "borrowed": borrowed_json(self.review.borrowed_words, self.draft, self.template),
            "copied_share": round(source.share_of(prose_of(self.draft)), 3),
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

    def add_comments_to(self, file: Path, written: Draft) -> list[str]:
        """Comment on the open blanks, borrowed words and findings; return why not, if so."""
        findings = (*(remark.finding for remark in self.review.remarks), *self._differences())
        annotations = [
            *map(_offers, self.review.blank_rows),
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
