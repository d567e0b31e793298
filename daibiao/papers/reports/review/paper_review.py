"""Review a paper against the records; pages, exports, signing and commands all use this."""

import re
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property

from daibiao.papers.reports.check_results import (
    CheckedSentence,
    ProblemCause,
    ValueVerdict,
    VerdictCounts,
)
from daibiao.papers.reports.checking.borrowing.lookup import (
    BorrowedWords,
    find_borrowed,
    sentences_from_elsewhere,
)
from daibiao.papers.reports.checking.borrowing.source import PaperSource
from daibiao.papers.reports.checking.draft_check import check_draft
from daibiao.papers.reports.checking.reading import PaperReader, read_paper
from daibiao.papers.reports.checking.text_context import load_chip_context
from daibiao.papers.reports.drafts.chip_values import ShownChip, shown_chips
from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import MARKS, ROWS, Draft, PlacedChip
from daibiao.papers.reports.drafts.findings import BORROWED, DraftFinding
from daibiao.papers.reports.drafts.margin_notes import NoteKind
from daibiao.papers.reports.drafts.note_findings import comment_remarks, sentence_remark
from daibiao.papers.reports.drafts.open_places import OpenPlace, open_places, place_at
from daibiao.papers.reports.drafts.sections import outlook_start
from daibiao.papers.reports.drafts.sentence_notes import own_notes
from daibiao.papers.reports.drafts.sentences import DraftSentence, is_generated, sentences_of
from daibiao.papers.reports.drafts.table_totals import WRONG_TOTAL, wrong_totals
from daibiao.papers.reports.facts.fact_book import FactBook
from daibiao.papers.reports.facts.name_check import resident_names, unrecorded_names
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.links import LinkAuthor
from daibiao.papers.reports.review.offers import OfferFinder
from daibiao.papers.reports.review.remarks import proofread_draft, remarks_on
from daibiao.papers.reports.review.unseen_cases import UnseenCase, unseen_cases
from daibiao.papers.reports.review.value_rows import (
    ValueRow,
    ValueState,
    blank_rows,
    with_template_place,
    written_rows,
)
from daibiao.papers.reports.scopes.paragraph_scope import scopes_of
from daibiao.papers.reports.uploads.renewing.last_years import remaining_mark_findings
from daibiao.papers.reports.uploads.renewing.redundant_findings import drop_redundant_findings
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.text.proofreading.language_model.cache import TyposByParagraph
from daibiao.text.prose.document import parse

_MASKED_NAME = re.compile("[^某]某某")
_NUMBER_BUT_YEAR = re.compile(r"\d+(?![\d年])|[两二三四五六七八九十][次件条名个项场起期]")


@dataclass(frozen=True)
class PaperReview:
    """A `document` checked against the records: its values, blanks, sentences and findings.

    Each part is computed on first use. `year` is the reported one, and `source` the text that the
    paper began from; without one, borrowed words are not among the remarks. `dismissed` has the
    identities of the findings that a person has put aside, `readings` a reviewing model's remark on
    each sentence, and `typos` a language model's findings. With `has_masks`, as in a paper on one
    record, 王某某 is a masked name and no blank.
    """

    document: Document
    facts: ReportFacts
    year: int
    source: PaperSource | None = None
    dismissed: Collection[str] = ()
    readings: Mapping[str, str] = field(default_factory=dict)
    typos: TyposByParagraph = field(default_factory=dict)
    has_masks: bool = False

    @property
    def draft(self) -> Draft:
        return self.document.draft

    @cached_property
    def reader(self) -> PaperReader:
        return read_paper(self.draft, self.facts).with_links(self.document.links)

    @cached_property
    def finder(self) -> OfferFinder:
        return OfferFinder(self.reader, self.document.links, scopes_of(self.document))

    # Chips

    @cached_property
    def _context(self) -> ReportContext:
        return load_chip_context(self.draft, self.facts, self.year)

    @cached_property
    def chips(self) -> tuple[ShownChip, ...]:
        return tuple(shown_chips(self.draft, self._context)) if self.draft.chips else ()

    @property
    def changed(self) -> tuple[ShownChip, ...]:
        return tuple(shown for shown in self.chips if shown.is_changed)

    @property
    def stated(self) -> list[PlacedChip]:
        """The live values (chips) that the clerk entered or confirmed, not taken from records."""
        return [shown.placed for shown in self.chips if shown.is_stated]

    @cached_property
    def unseen_cases(self) -> tuple[UnseenCase, ...]:
        codes = self.facts.unseen_codes(placed.chip for placed in self.draft.chips)
        return unseen_cases(self.draft, codes)

    @property
    def proposals(self) -> list[int]:
        """The indexes of the suggested paragraphs that the clerk has not accepted yet."""
        recipes = enumerate(paragraph.recipe for paragraph in self.draft.paragraphs)
        return [index for index, recipe in recipes if recipe and recipe.is_proposal]

    # Sentences

    @cached_property
    def sentences(self) -> tuple[CheckedSentence, ...]:
        """The verdicts on every sentence that the program did not write."""
        document, book = self.document, FactBook(self.facts)
        return check_draft(
            self.draft, document.notes, book, self.readings, document.links, chips=self.chips
        )

    @cached_property
    def checked(self) -> tuple[CheckedSentence, ...]:
        """The sentences that a person must read before signing.

        These are the ones that a person or a model wrote. One that came with the template is among
        them if one of its values differs or was matched to a record by the clerk or a model, or if
        a model remarked on it.
        """
        own = own_notes(self.draft, self.document.notes)
        prose = _sentences_with_numbers(self.draft, with_all_prose=bool(self.document.links))
        carried = {sentence.identity for sentence in prose}
        return tuple(
            sentence
            for sentence in (self.sentences if own or carried else ())
            if sentence.identity in own
            or (sentence.identity in carried and _needs_reading(sentence))
        )

    @cached_property
    def noted(self) -> tuple[DraftFinding, ...]:
        """One finding for each of the `checked` sentences, in order, and then the comments."""
        return (
            *(sentence_remark(sentence, self.dismissed) for sentence in self.checked),
            *comment_remarks(self.draft, self.document.notes, self.dismissed),
        )

    @property
    def unsettled(self) -> list[tuple[CheckedSentence, DraftFinding]]:
        pairs = zip(self.checked, self.noted, strict=False)
        return [(sentence, remark) for sentence, remark in pairs if not remark.is_kept]

    @property
    def reworded(self) -> list[DraftFinding]:
        """The findings of sentences that a person or a model wrote, still to be confirmed."""
        return [remark for _, remark in self.unsettled if remark.finding.level != "error"]

    @property
    def errors(self) -> list[DraftFinding]:
        """The findings of checked sentences with an error, not yet fixed or dismissed."""
        return [remark for _, remark in self.unsettled if remark.finding.level == "error"]

    @property
    def comments(self) -> list[DraftFinding]:
        """The comments that nobody has dealt with."""
        return [r for r in self.noted if r.finding.kind == NoteKind.COMMENT and not r.is_kept]

    # Blanks and values

    @cached_property
    def _blanks(self) -> tuple[OpenPlace, ...]:
        return tuple(map(self._with_reason, open_places(self.draft)))

    def _with_reason(self, blank: OpenPlace) -> OpenPlace:
        return (
            blank if blank.why else replace(blank, why=self.reader.why_open(blank.start, blank.end))
        )

    @cached_property
    def open(self) -> tuple[OpenPlace, ...]:
        """The blanks that are still to be filled."""
        left = self.document.left_spans
        return tuple(blank for blank in self._blanks if not blank.is_within(left))

    @property
    def left(self) -> tuple[OpenPlace, ...]:
        """The blanks that the clerk leaves empty."""
        left = self.document.left_spans
        return tuple(blank for blank in self._blanks if blank.is_within(left))

    @cached_property
    def loose(self) -> tuple[OpenPlace, ...]:
        """The text's numbers that are neither live values nor confirmed by a checked sentence."""
        draft, blanks = self.draft, {blank.start for blank in self._blanks}
        spans = ((slot.start, slot.end) for slot in parse(draft.text).slots)
        return tuple(
            place_at(draft, *span)
            for span in spans
            if not (span[0] in blanks or draft.chips_over(*span) or is_generated(draft, *span))
            and not any(sentence.proves(*span) for sentence in self.checked)
        )

    @cached_property
    def blank_rows(self) -> list[ValueRow]:
        """A row for each blank, in text order. No written value is compared for these."""
        if not self._blanks:
            return []
        rows = blank_rows(self.reader, self.finder, self._blanks, self.document.links)
        return [with_template_place(row, self.draft.text, self.document.places) for row in rows]

    @cached_property
    def rows(self) -> list[ValueRow]:
        """A row for each blank and each value outside generated text; those to act on first."""
        blanks = {offset for blank in self._blanks for offset in range(blank.start, blank.end)}
        sums = remarks_on(self.draft, wrong_totals(self.draft), dismissed=self.dismissed)
        wrong = {r.finding.start for r in sums if r.finding.kind == WRONG_TOTAL and not r.is_kept}
        rows = [*self.blank_rows]
        for row in written_rows(self.reader, self.finder, self.sentences):
            if blanks.isdisjoint(range(row.start, row.end)):
                stated = replace(row, state=ValueState.ERROR) if row.start in wrong else row
                rows.append(with_template_place(stated, self.draft.text, self.document.places))
        return sorted(rows, key=lambda row: (not row.state.needs_clerk, row.start))

    @cached_property
    def counts(self) -> VerdictCounts:
        """How many values agree, differ, were filled in or were not compared, generated or not."""
        states = Counter(row.state for row in self.rows)
        chips = [c for c in self.chips if is_generated(self.draft, c.placed.start, c.placed.end)]
        agreeing = sum(not (c.is_changed or c.is_prose or c.is_stated) for c in chips)
        return VerdictCounts(
            states[ValueState.AGREES] + agreeing,
            states[ValueState.ERROR] + sum(shown.is_changed for shown in chips),
            states[ValueState.NOT_COMPARED],
            states[ValueState.QUESTION],
            states[ValueState.FILLED],
        )

    # Findings

    @cached_property
    def borrowed_words(self) -> list[BorrowedWords]:
        """The words from a template, an earlier report or a model that the records lack."""
        source = self.source or PaperSource()
        sentences = sentences_from_elsewhere(self.draft, self.document.notes, source)
        return find_borrowed(self.draft, self.facts, sentences, source.writer)

    @cached_property
    def remarks(self) -> tuple[DraftFinding, ...]:
        """The findings on the paper's wording and names, dismissed or not."""
        draft, facts = self.draft, self.facts
        names = facts.town_names if MARKS.search(draft.text) else {}
        outlook = (*draft.starts, len(draft.text))[outlook_start(draft)]
        findings = proofread_draft(draft, self._context, self.chips, self.typos) | {
            *remaining_mark_findings(draft.text, self.year, facts.scope.place.name, names),
            *unrecorded_names(draft, facts, outlook),
            *resident_names(draft, facts),
            *(words.finding for words in (self.borrowed_words if self.source else ())),
        }
        needed = (
            finding
            for finding in drop_redundant_findings(findings, self._blanks, self.loose)
            if not (self.has_masks and _MASKED_NAME.fullmatch(finding.quote))
        )
        return tuple(remarks_on(draft, needed, self.checked, self.dismissed))

    @property
    def heeded(self) -> tuple[DraftFinding, ...]:
        """The findings on wording and names that have not been dismissed."""
        return tuple(remark for remark in self.remarks if not remark.is_kept)

    @property
    def borrowed(self) -> list[DraftFinding]:
        """The undismissed findings on words that seem to come from another town or year."""
        return [remark for remark in self.heeded if remark.finding.kind == BORROWED]

    @property
    def kept(self) -> tuple[DraftFinding, ...]:
        return tuple(remark for remark in (*self.remarks, *self.noted) if remark.is_kept)


def _needs_reading(carried: CheckedSentence) -> bool:
    """Return whether a person must read a template's sentence before signing.

    That is so if it has a wrong value, a model's remark, or a value that the clerk or a model
    matched to a record.
    """
    causes = {problem.cause for problem in carried.problems}
    return ProblemCause.SECOND_READER in causes or any(
        value.linker is not LinkAuthor.PROGRAM
        or (value.verdict is ValueVerdict.DIFFERS and not value.is_filled)
        for value in carried.values
    )


def _sentences_with_numbers(draft: Draft, *, with_all_prose: bool) -> Iterator[DraftSentence]:
    """Yield the ungenerated sentences and table rows that have a plain number and no review flag.

    With `with_all_prose`, sentences without a number are yielded too.
    """
    for sentence in sentences_of(draft):
        if sentence.is_written or MARKS.search(draft.text, sentence.start, sentence.end):
            continue
        words = "".join(piece for piece in sentence.pieces if isinstance(piece, str))
        if draft.paragraphs[sentence.paragraph].kind in ROWS:
            if any(_NUMBER_BUT_YEAR.match(cell) for cell in words.split("\t")[1:]):
                yield sentence
        elif words.endswith("。") and (with_all_prose or _NUMBER_BUT_YEAR.search(words)):
            yield sentence
