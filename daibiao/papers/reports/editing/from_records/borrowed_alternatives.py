"""Suggest fixes for a sentence copied from another paper: delete it, or use the town's records."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import reduce

from daibiao.lib.lazy_regex import lazy_re
from daibiao.lib.numerals import ONE_TO_TEN, in_chinese
from daibiao.papers.reports.checking.borrowing.lookup import (
    BorrowedWords,
    town_records,
)
from daibiao.papers.reports.checking.borrowing.particulars import ParticularKind
from daibiao.papers.reports.checking.paper_layout import PaperLayout
from daibiao.papers.reports.drafts.draft import MARKS, CutsAChip, Draft, Piece, chip
from daibiao.papers.reports.drafts.margin_notes import identity_of
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sections import fault_paragraphs
from daibiao.papers.reports.drafts.sentences import DraftSentence, chips_of, plain_text
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.writing.outlines.item_subjects import OPENING, figures_of
from daibiao.papers.reports.writing.outlines.items import without_item_paragraph
from daibiao.papers.reports.writing.outlines.placement import SHORTCOMINGS
from daibiao.papers.reports.writing.outlines.standing import is_frame
from daibiao.papers.reports.writing.sentences.catalogue import offered_subjects
from daibiao.papers.reports.writing.sentences.paragraphs import new_recipe
from daibiao.papers.reports.writing.sentences.planning import plan_sentences

MAX_LISTED = 3
# What a list is of, by the words around it: the kind of record, and its detail. The first counts.
_LISTS = (
    ("技术", "practical_training", "topic"),
    ("培训", "other_training", "topic"),
    ("听取|审议", "special_report", "topic"),
    ("视察|调研|检查", "inspection", "topic"),
    ("实事|工程|项目", "finished_project", "name"),
    ("产业|发展", "leader", "trade"),
)
_COUNTY_OFFICE = lazy_re("[县旗](?:人大|委|政府|人民)")
_ITEM = lazy_re(f"[{ONE_TO_TEN}]是")
_CLAUSE_END = lazy_re("[，；。！？]")
_LABEL = lazy_re(rf"（[{ONE_TO_TEN}\d]+）|[{ONE_TO_TEN}]+[是、]|\d+[.、]")
# A clause that only says on what occasion, so that the sentence stands without it.
_OCCASION = lazy_re(
    "(?:尤其是?|特别是)?(?:在.*[中下]|结合|按照|根据|围绕|依托|以.*为)|(?:计划|拟|将|定|争取|力争)[在于]?[^，]*[月旬日底前]，"
)


@dataclass(frozen=True)
class SentenceAlternative:
    """One fix for a copied sentence: a button's `label`, its `words`, and the new `draft`."""

    label: str
    words: str
    draft: Draft
    is_deletion: bool = False
    asked: str = ""  # the borrowed words of its sentence

    @property
    def key(self) -> str:
        """A digest of the fix's words, so that a click does only what the page showed."""
        return identity_of(self.asked, self.label, self.words)


def alternatives_for(
    found: Sequence[BorrowedWords], draft: Draft, facts: ReportFacts
) -> list[SentenceAlternative]:
    """Return the fixes for one sentence's words copied from another paper, smallest first."""
    sentence, layout = found[0].sentence, PaperLayout(draft)
    offered: list[SentenceAlternative] = []
    for borrowed in found:
        with suppress(CutsAChip):
            offered += _own_words(borrowed, draft, facts, is_review=layout.is_review(sentence))
        with suppress(CutsAChip):
            offered += _without_clause(borrowed, draft)
    if layout.is_prose(sentence):
        if any(
            borrowed.particular.kind not in {ParticularKind.COUNTY, ParticularKind.TERM}
            for borrowed in found
        ):
            offered += _own_sentence(sentence, draft, facts, is_plan=layout.is_plan(sentence))
        offered.append(
            SentenceAlternative("删去这一句", "", _without(draft, sentence), is_deletion=True)
        )
        named = (
            borrowed
            for borrowed in found
            if borrowed.particular.kind in {ParticularKind.NAME, ParticularKind.CAMPAIGN}
        )
        if later := {s for borrowed in named for s in borrowed.later if layout.is_prose(s)}:
            last_first = sorted({sentence, *later}, key=lambda other: -other.start)
            label, shorter = f"连同后面{len(later)}句都删去", reduce(_without, last_first, draft)
            offered.append(SentenceAlternative(label, "", shorter, is_deletion=True))
    asked = " ".join(borrowed.quote for borrowed in found)
    return [*{fix.draft: replace(fix, asked=asked) for fix in offered}.values()]


def _own_words(
    borrowed: BorrowedWords, draft: Draft, facts: ReportFacts, *, is_review: bool
) -> Iterator[SentenceAlternative]:
    """Yield the fix, if any, that replaces copied words with this town's own.

    A list is replaced in place; a county, a term of office or a town wherever it is named.
    """
    kind, start, end = borrowed.particular.kind, borrowed.particular.start, borrowed.particular.end
    records, town = town_records(facts), facts.scope.town
    if kind is ParticularKind.LIST and is_review:
        around = (
            draft.text[end : borrowed.sentence.end],
            draft.text[borrowed.sentence.start : start],
        )
        if pieces := _own_list(around, facts):
            yield SentenceAlternative(
                "换成自己的", plain_text(pieces), draft.changed(start, end, pieces)
            )
        return
    old, new = borrowed.quote, ""
    if kind is ParticularKind.COUNTY:
        old, new = old[:3], f"{records.county_kind}人大"
    elif kind is ParticularKind.TERM:
        new = records.term
    elif kind is ParticularKind.PLACE and town and old.endswith(("镇", "乡", "街道")):
        new = town.name
    elif kind is ParticularKind.PLACE and _COUNTY_OFFICE.match(draft.text, end - 1):
        new = records.county_name
    elif kind is ParticularKind.WRITER and town:
        new = re.sub("(?<=..)(?:[镇乡]|街道)$", "", town.name)
    if not new:
        return
    piece: Piece = chip(TOWN_FIGURE, new) if town and new == town.name else new
    places = [m.span() for m in re.finditer(f"(?<![{ONE_TO_TEN}、]){re.escape(old)}", draft.text)]
    asked = (borrowed.sentence, *borrowed.later)
    for first, last in reversed(places):
        if kind is ParticularKind.PLACE or any(
            sentence.start <= first < sentence.end for sentence in asked
        ):
            draft = draft.changed(first, last, (piece,))
    yield SentenceAlternative("换成自己的", new, draft)


def _own_list(around: Sequence[str], facts: ReportFacts) -> list[Piece]:
    """Return items from the town's records to replace a copied list; [] if its topic is unknown.

    `around` is the text after and before the list.
    """
    fitting = (row for words in around for row in _LISTS if re.search(row[0], words))
    if (row := next(fitting, None)) is None:
        return []
    _, kind, detail = row
    cited = (facts.cite(record, detail) for record in facts.candidates(kind))
    items = [*{item.text: item for item in cited if item and item.text != "其他"}.values()]
    pieces: list[Piece] = []
    for item in items[:MAX_LISTED]:
        pieces += ["、", item]
    return pieces[1:]


def _without_clause(borrowed: BorrowedWords, draft: Draft) -> Iterator[SentenceAlternative]:
    """Yield the fix that deletes only the clause with the copied words, if that is safe."""
    sentence, at = borrowed.sentence, borrowed.particular
    text = draft.text.replace(MARK, MARK.replace("，", " "))  # the mark is no two clauses
    label = _LABEL.match(text, sentence.start)
    first = label.end() if label else sentence.start
    for stops in ("，；", "；"):
        start = max(first, *(text.rfind(stop, first, at.start) + 1 for stop in stops))
        stop = re.compile(f"[{stops}]").search(text, at.end, sentence.end)
        words = text[start : stop.end()] if stop else ""
        is_whole = stops == "；" and not _ITEM.match(words)
        is_aside = words.endswith("，") and (
            _OCCASION.match(words) or at.kind is ParticularKind.CAMPAIGN
        )
        if stop and (is_whole or is_aside) and words.count("“") == words.count("”"):
            shorter, words = draft.changed(start, stop.end(), ()), draft.text[start : stop.end()]
            yield SentenceAlternative("只删去", MARKS.sub("", words), shorter, is_deletion=True)
            return
    # Any other clause may go if the town's numbers would otherwise go with the sentence.
    start = max(first, *(text.rfind(stop, first, at.start) + 1 for stop in "，；"))
    stop = _CLAUSE_END.search(text, at.end, sentence.end)
    end = stop.start() if stop else sentence.end
    start, end = (start - 1, end) if start > first else (start, end + 1)
    counts = [c.start for c in draft.chips if c.chip.is_quantity]
    own = [place for place in counts if sentence.start <= place < sentence.end]
    words = draft.text[start:end]
    is_apart = own and not any(start <= place < end for place in own)
    if is_apart and all(words.count(left) == words.count(right) for left, right in ("“”", "《》")):
        shorter = draft.changed(start, end, ())
        yield SentenceAlternative("只删去", MARKS.sub("", words), shorter, is_deletion=True)


def _own_sentence(
    sentence: DraftSentence, draft: Draft, facts: ReportFacts, *, is_plan: bool
) -> Iterator[SentenceAlternative]:
    """Yield a fix with a generated sentence on the same topic, unless the paper has it already."""
    is_of_one_subject = "；" not in sentence.text and not is_frame(sentence.pieces)
    if not is_of_one_subject or facts.scope.register_slug or facts.scope.town is None:
        return
    if sentence.paragraph in fault_paragraphs(draft):  # no record says what fell short
        return
    mentions = {
        key: sum(sentence.text.count(word) for word in subject.keywords)
        for key, subject in offered_subjects().items()
        if subject.proposal == is_plan and key not in {OPENING, SHORTCOMINGS}
    }
    key = max(mentions, key=mentions.__getitem__)
    others = (placed for placed in draft.chips if not sentence.start <= placed.start < sentence.end)
    said = figures_of(placed.chip for placed in others)
    recipe = new_recipe([key], ParagraphLength.SHORT).changed(has_lead=False, is_embedded=True)
    for new in plan_sentences(recipe, facts) if mentions[key] else ():
        words = plain_text(new.pieces)
        if chips_of(new.pieces) and words not in draft.text and not figures_of(new.pieces) & said:
            label = _LABEL.match(draft.text, sentence.start)
            start = label.end() if label else sentence.start
            yield SentenceAlternative(
                "整句换成今年的", words, draft.changed(start, sentence.end, new.pieces)
            )
            return


def _without(draft: Draft, sentence: DraftSentence) -> Draft:
    """Return the draft without a sentence; its item number (二是) stays, or later items move up."""
    paragraph, text = draft.paragraphs[sentence.paragraph], draft.text
    end = draft.starts[sentence.paragraph] + len(paragraph.text)
    if sentence.end - sentence.start == len(paragraph.text):
        return without_item_paragraph(draft, sentence.paragraph, paragraph)
    label = _LABEL.match(text, sentence.start)
    if label and sentence.end < end and not _ITEM.match(text, sentence.end):
        return draft.without(label.end(), sentence.end)
    if label and _ITEM.fullmatch(label[0]):
        number = ONE_TO_TEN.index(label[0][0]) + 1
        for later in _ITEM.finditer(text, sentence.end, end):
            if later[0] == f"{in_chinese(number + 1)}是" and text[later.start() - 1] in "。；":
                draft = draft.changed(*later.span(), (f"{in_chinese(number)}是",))
                number += 1
    return draft.without(sentence.start, sentence.end)
