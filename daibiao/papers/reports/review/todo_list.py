"""List what is left to do in a stored paper, for its page, the list of papers and signing."""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import StrEnum

from daibiao.papers.reports.check_results import (
    CheckedSentence,
    ProblemCause,
    ProblemLevel,
    SentenceProblem,
)
from daibiao.papers.reports.drafts.chip_values import ShownChip
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.findings import BORROWED, DraftFinding
from daibiao.papers.reports.drafts.sections import is_prose
from daibiao.papers.reports.drafts.sentences import sentences_of
from daibiao.papers.reports.drafts.table_totals import WRONG_TOTAL
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.review.unseen_cases import UnseenCase
from daibiao.papers.reports.review.value_rows import ValueRow, ValueState
from daibiao.text.proofreading.rule import Level as FindingLevel

Span = tuple[int, int]
# Findings that are about the writing, and not about what is said.
_SPELLING = frozenset(
    {"typo", "word_substitution", "punctuation", "mixed_separator", "number_form"}
)


class TodoKind(StrEnum):
    """The kinds of to-do in a paper, in the order in which the page counts them."""

    ERROR = "error"
    QUESTION = "question"
    BLANK = "blank"
    OUTDATED = "outdated"
    BORROWED = "borrowed"
    CASE = "case"
    SENTENCE = "sentence"
    PROPOSAL = "proposal"
    COMMENT = "comment"
    REMINDER = "reminder"
    SPELLING = "spelling"

    @property
    def blocks_signing(self) -> bool:
        """Whether such a to-do prevents signing; other open ones are stored with the edition."""
        return self not in {TodoKind.COMMENT, TodoKind.REMINDER, TodoKind.SPELLING}


_KINDS_OF_STATES = {
    ValueState.ERROR: TodoKind.ERROR,
    ValueState.QUESTION: TodoKind.QUESTION,
    ValueState.OPEN: TodoKind.BLANK,
}


@dataclass(frozen=True, kw_only=True)
class TodoItem:
    """One thing for the clerk to decide, at `spans`, or without any on the whole `paragraph`.

    `start` is the offset that orders it. It is about a value's `row`, a live value (`chip`) that
    differs from the records, an unconfirmed example (`case`), or its findings (`remarks`).
    Dismissing the finding of a row or of a checked `sentence` covers that whole sentence.
    """

    kind: TodoKind
    start: int
    paragraph: int
    spans: tuple[Span, ...] = ()
    message: str = ""
    row: ValueRow | None = None
    chip: ShownChip | None = None
    case: UnseenCase | None = None
    sentence: CheckedSentence | None = None
    remarks: tuple[DraftFinding, ...] = ()

    @property
    def key(self) -> str:
        """An identifier that is unique within one version of the text."""
        if self.row:
            return value_key(self.row)
        identity = self.remarks[0].identity[:8] if self.remarks else ""
        return f"{self.kind}-{self.start}-{identity}"

    @property
    def has_sure_correction(self) -> bool:
        return self.kind is TodoKind.SPELLING and self.remarks[0].mended is not None


def value_key(row: ValueRow) -> str:
    return f"value-{row.span}"


def list_todos(review: PaperReview) -> list[TodoItem]:
    """Return a paper's to-dos in text order, with spelling last and no duplicates."""
    items = [
        *_paragraph_items(review),
        *_value_items(review),
        *changed_chip_items(review),
        *_sentence_items(review),
        *_borrowed_items(review),
        *_finding_items(review),
    ]
    return sorted(items, key=lambda item: (item.kind is TodoKind.SPELLING, item.start))


def list_hints(review: PaperReview) -> list[TodoItem]:
    """Return the proofreader's guesses, which are underlined but not counted."""
    hints = (one for one in review.heeded if one.finding.level == FindingLevel.HINT)
    return [_of_remarks(TodoKind.REMINDER, [one]) for one in hints if not _is_grouped(one, review)]


def _value_items(review: PaperReview) -> Iterator[TodoItem]:
    """Yield a to-do for each blank, and each differing value whose finding is not dismissed."""
    noted = zip(review.checked, review.noted, strict=False)
    by_sentence = {sentence.start: remark for sentence, remark in noted}
    # These have items of their own, which hold their corrections.
    taken = [(shown.placed.start, shown.placed.end) for shown in review.changed]
    taken += _spans_of(other for other in review.remarks if other.finding.kind == WRONG_TOTAL)
    for row in (candidate for candidate in review.rows if candidate.state.needs_clerk):
        remark = None
        if row.state is not ValueState.OPEN and row.place:
            remark = by_sentence.get(row.place.sentence.start)
            is_taken = any(start < row.end and row.start < end for start, end in taken)
            if is_taken or (remark and remark.is_kept):
                continue
        yield TodoItem(
            kind=_KINDS_OF_STATES[row.state],
            start=row.start,
            paragraph=row.paragraph,
            spans=((row.start, row.end),),
            message=row.value.message if row.value else row.why,
            row=row,
            remarks=(remark,) if remark else (),
        )


def changed_chip_items(review: PaperReview) -> Iterator[TodoItem]:
    """Yield an error to-do for each live value (chip) that differs from the current records."""
    for shown in review.changed:
        placed = shown.placed
        yield TodoItem(
            kind=TodoKind.ERROR,
            start=placed.start,
            paragraph=placed.paragraph,
            spans=((placed.start, placed.end),),
            message=f"写的是“{placed.chip.text}{shown.unit}”，{shown.change}",
            chip=shown,
        )


def _sentence_items(review: PaperReview) -> Iterator[TodoItem]:
    """Yield to-dos for sentence problems other than wrong values, and unconfirmed examples."""
    differing = [row for row in review.rows if row.state in {ValueState.ERROR, ValueState.QUESTION}]
    for sentence, remark in review.unsettled:
        problems = [
            problem
            for problem in sentence.problems
            if not _is_of_value(problem, sentence, differing)
        ]
        if not problems:
            continue
        first = next(
            (problem for problem in problems if problem.level is ProblemLevel.ERROR), problems[0]
        )
        span = (sentence.start + first.start, sentence.start + first.end)
        yield TodoItem(
            kind=TodoKind.ERROR if first.level is ProblemLevel.ERROR else TodoKind.SENTENCE,
            start=span[0],
            paragraph=sentence.paragraph,
            spans=(span if first.start < first.end else (sentence.start, sentence.end),),
            message="；".join(problem.message for problem in problems),
            sentence=sentence,
            remarks=(remark,),
        )
    for case in review.unseen_cases:
        told = case.sentence
        yield TodoItem(
            kind=TodoKind.CASE,
            start=told.start,
            paragraph=told.paragraph,
            spans=((told.start, told.end),),
            message="这句话照记录的原话写入，请核对",
            case=case,
        )


def _is_of_value(
    problem: SentenceProblem, sentence: CheckedSentence, rows: Iterable[ValueRow]
) -> bool:
    return problem.cause is ProblemCause.CHANGED_CHIP or any(
        row.place
        and row.value
        and row.place.sentence.start == sentence.start
        and (row.value.start, row.value.end) == (problem.start, problem.end)
        for row in rows
    )


def _paragraph_items(review: PaperReview) -> Iterator[TodoItem]:
    """Yield to-dos for last year's paragraphs, suggested paragraphs and open comments."""
    starts = review.draft.starts
    marked: dict[int, list[DraftFinding]] = defaultdict(list)
    for remark in (
        candidate for candidate in review.heeded if _is_in_outdated_prose(candidate, review.draft)
    ):
        marked[remark.paragraph].append(remark)
    for index, remarks in marked.items():
        yield TodoItem(
            kind=TodoKind.OUTDATED,
            start=starts[index],
            paragraph=index,
            spans=_spans_of(remarks),
            message="带底色的句子可能是去年的事",
            remarks=(*remarks,),
        )
    for index in review.proposals:
        message = "这一段是拟出的，请审定"
        yield TodoItem(
            kind=TodoKind.PROPOSAL, start=starts[index], paragraph=index, message=message
        )
    for remark in review.comments:
        yield TodoItem(
            kind=TodoKind.COMMENT,
            start=starts[remark.paragraph],
            paragraph=remark.paragraph,
            message=remark.finding.message,
            remarks=(remark,),
        )


def _borrowed_items(review: PaperReview) -> Iterator[TodoItem]:
    """Yield one to-do for each sentence with words that seem to be from another town or year."""
    starts = [sentence.start for sentence in sentences_of(review.draft)] if review.borrowed else []
    by_sentence: dict[int, list[DraftFinding]] = defaultdict(list)
    for remark in review.borrowed:
        by_sentence[bisect_right(starts, remark.finding.start)].append(remark)
    return (_of_remarks(TodoKind.BORROWED, remarks) for remarks in by_sentence.values())


def _finding_items(review: PaperReview) -> Iterator[TodoItem]:
    for remark in review.heeded:
        finding = remark.finding
        if _is_grouped(remark, review) or finding.level == FindingLevel.HINT:
            continue
        if remark.unmarked:
            kind = TodoKind.OUTDATED
        elif finding.level == FindingLevel.ERROR:
            kind = TodoKind.ERROR
        else:
            kind = TodoKind.SPELLING if finding.kind in _SPELLING else TodoKind.REMINDER
        yield _of_remarks(kind, [remark])


def _is_grouped(remark: DraftFinding, review: PaperReview) -> bool:
    """Whether a finding shares one to-do with the others of its sentence or paragraph."""
    return remark.finding.kind == BORROWED or _is_in_outdated_prose(remark, review.draft)


def _is_in_outdated_prose(remark: DraftFinding, draft: Draft) -> bool:
    return remark.unmarked is not None and is_prose(draft.paragraphs[remark.paragraph])


def _of_remarks(kind: TodoKind, remarks: Sequence[DraftFinding]) -> TodoItem:
    return TodoItem(
        kind=kind,
        start=remarks[0].finding.start,
        paragraph=remarks[0].paragraph,
        spans=_spans_of(remarks),
        message="；".join(dict.fromkeys(remark.finding.message for remark in remarks)),
        remarks=(*remarks,),
    )


def _spans_of(remarks: Iterable[DraftFinding]) -> tuple[Span, ...]:
    findings = (remark.finding for remark in remarks)
    return tuple((one.start, one.end) for one in findings if one.start < one.end)
