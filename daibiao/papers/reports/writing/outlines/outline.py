"""Find the outdated paragraphs of last year's report, and generate this year's replacements.

`uploads/renewing/` has tagged the sentences about last year's events and the numbers that it could
not count. Here they are handled by paragraph. Each numbered item keeps its opening phrase and the
clauses that hold in any year, and this year's sentences replace its event.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain

from daibiao.papers.reports.drafts.draft import BODY, MARKS, Draft, DraftInset, Paragraph
from daibiao.papers.reports.drafts.recipe import ParagraphLength, ParagraphRecipe, Readership
from daibiao.papers.reports.drafts.sections import (
    MAX_HEADING,
    fault_paragraphs,
    is_prose,
    outlook_start,
)
from daibiao.papers.reports.drafts.sentences import Pieces, chips_of, fingerprint, plain_text
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.writing.outlines.composer import subjects_in
from daibiao.papers.reports.writing.outlines.item_subjects import (
    OPENING,
    ItemPosition,
    OldSentence,
    figures_of,
    propose_subjects,
    score,
)
from daibiao.papers.reports.writing.outlines.items import (
    ParagraphItem,
    join_items,
    split_items,
    without_empty_items,
)
from daibiao.papers.reports.writing.outlines.last_year_marks import mark_sentence, strip_marks
from daibiao.papers.reports.writing.outlines.standing import (
    is_frame,
    is_opening,
    looks_ahead,
    practice_in,
    standing_part,
    without_practice,
)
from daibiao.papers.reports.writing.sentences.catalogue import highlight_of, subjects
from daibiao.papers.reports.writing.sentences.paragraphs import (
    new_recipe,
    sentences_by_subject,
    write_paragraph,
)
from daibiao.papers.reports.writing.sentences.planning import plan_sentences

MAX_SUBJECTS_IN_FULL = 3
_SUBTITLES = {"次会议上": "occasion", "人大主席": "speaker"}
_COMMENT = re.compile("群众|村民|大家|此举|这[一项些次件]|该|受到|得到|赢得")
_STOCK_OPENING = f"{OPENING}.guidance"


@dataclass(frozen=True)
class OutdatedParagraph:
    """A paragraph that still describes last year, with its proposed `replacement` or None.

    `practice` is a named local initiative of which the clerk must say whether it continued.
    `unmatched` are the opening phrases of the items that are still last year's beside others that
    were replaced. `is_written` means that the replacement was already applied.
    """

    index: int
    subjects: tuple[str, ...]
    replacement: Paragraph | None
    practice: str = ""
    unmatched: tuple[str, ...] = ()
    is_written: bool = False


def outdated_paragraphs(draft: Draft, facts: ReportFacts) -> list[OutdatedParagraph]:
    """Return the paragraphs that still describe last year, each with its replacement."""
    marked = [n for n, p in enumerate(draft.paragraphs) if is_prose(p) and MARKS.search(p.text)]
    if not marked:
        return []
    places = [*_places(draft, facts)]
    is_of_town = facts.scope.town is not None and not facts.scope.register_slug
    free = [index for index in marked if is_of_town and draft.paragraphs[index].recipe is None]
    proposed = propose_subjects(places, free, subjects_in(draft))
    writer = _Writer(
        facts,
        tuple(filter(highlight_of, chain(sorted(subjects_in(draft)), *proposed.values()))),
        figures_of(piece for p in places for s in p.sentences for piece in s.kept),
    )
    found = []
    for index in marked:
        paragraph, own = draft.paragraphs[index], [p for p in places if p.index == index]
        recipe = paragraph.recipe
        is_written = bool(recipe and recipe.written)
        keys = _shared_out(recipe.subjects, own) if recipe and not is_written else proposed
        new = None if is_written else writer.replacement(paragraph, own, keys)
        if new or MARK in paragraph.text or (recipe and not (is_written or recipe.is_proposal)):
            chosen = tuple(key for place in own for key in keys.get(place, ()))
            practice, unmatched = _questions(new or paragraph, facts)
            found.append(OutdatedParagraph(index, chosen, new, practice, unmatched, is_written))
    return found


def with_current_occasion(draft: Draft, facts: ReportFacts) -> Draft:
    """Return the draft with its session and speaker subtitles updated from the records."""
    for index, old in enumerate(draft.paragraphs):
        key = next((key for sign, key in _SUBTITLES.items() if sign in MARKS.sub("", old.text)), "")
        is_ours_alone = sum(sign in old.text for sign in _SUBTITLES) <= 1 and not re.search(
            "[县市区]第", old.text
        )
        if (
            old.kind == "subtitle"
            and is_ours_alone
            and key
            and facts.scope.town
            and facts.scope.is_year
        ):
            new = write_paragraph(new_recipe([key]), facts, old.kind)
            is_known = any(chip.cites_record for chip in chips_of(new.pieces))
            draft = draft.spliced(index, index + 1, [new if is_known else old])
    return draft


def _places(draft: Draft, facts: ReportFacts) -> Iterator[ItemPosition]:
    outlook, faults, heading = outlook_start(draft), {*fault_paragraphs(draft)}, ""
    for index, paragraph in enumerate(draft.paragraphs):
        heading = paragraph.text.partition("。")[0] if paragraph.level else heading
        is_fault = index in faults
        if not is_prose(paragraph):
            continue
        for item in split_items(paragraph, facts, is_fault=is_fault):
            is_ahead = index >= outlook
            sentences = _read(item, facts, is_ahead=is_ahead, is_fault=is_fault)
            yield ItemPosition(index, item, heading, tuple(sentences), is_ahead, is_fault)


def _read(
    item: ParagraphItem, facts: ReportFacts, *, is_ahead: bool, is_fault: bool
) -> Iterator[OldSentence]:
    """Yield an item's sentences, each with whether it is outdated and the part to keep.

    A sentence is outdated if it is tagged as last year's, or briefly comments on one that is.
    """
    is_old = False
    for sentence in item.sentences:
        text = plain_text(sentence)
        is_comment = len(sentence) == 1 and len(text) <= MAX_HEADING and bool(_COMMENT.match(text))
        # A sentence with a footnote stays: its note would be left without a place.
        is_old = bool(MARKS.search(text) and DraftInset() not in sentence) or (
            is_old and is_comment
        )
        if not is_old:
            kept = sentence
        elif is_fault and not looks_ahead(sentence):
            kept = ()
        else:
            kept = standing_part(sentence, facts, is_ahead=is_ahead)
        yield OldSentence(sentence, kept, is_old)


def _shared_out(
    keys: Sequence[str], places: Sequence[ItemPosition]
) -> dict[ItemPosition, list[str]]:
    """Map a paragraph's items to the topics that the clerk chose, each at its best-fitting item."""
    shared: dict[ItemPosition, list[str]] = {p: [] for p in places if p.events} or {places[-1]: []}
    for key in (key for key in keys if key in subjects()):
        scores = {place: (score(place, key), not taken) for place, taken in shared.items()}
        shared[max(scores, key=scores.__getitem__)].append(key)
    # Fields are not on the clerk's list of subjects.
    return {p: found or [*filter(None, [p.field])] for p, found in shared.items()}


def _questions(paragraph: Paragraph, facts: ReportFacts) -> tuple[str, tuple[str, ...]]:
    """Return what the clerk must still review: a local initiative's name, and item openings.

    Both come from sentences that are still marked as last year's.
    """
    items = split_items(paragraph, facts)
    marked = {
        item: [plain_text(s) for s in item.sentences if MARK in plain_text(s)] for item in items
    }
    is_mixed = sum(item.is_numbered for item in items) > 1 and paragraph.recipe
    leads = (
        plain_text((item.label, *item.lead)).rstrip("。")
        for item, texts in marked.items()
        if is_mixed and item.is_numbered and not all(map(practice_in, texts))
    )
    return practice_in("".join(chain(*marked.values()))), tuple(leads)


@dataclass(frozen=True)
class _Writer:
    """Builds this year's replacement for an outdated paragraph.

    `fields` are the highlights that have an item of their own in the report; `said` are the
    statistics already stated in the text that is kept.
    """

    facts: ReportFacts
    fields: tuple[str, ...]
    said: set[str]

    def replacement(
        self,
        paragraph: Paragraph,
        places: Sequence[ItemPosition],
        keys: dict[ItemPosition, list[str]],
    ) -> Paragraph | None:
        recipe = self._recipe({place: keys[place] for place in places if keys.get(place)})
        if paragraph.recipe and len(places) == 1:  # the clerk's choice for an item stays whole
            recipe = recipe.changed(topics=())
        fresh = write_paragraph(recipe, self.facts)
        written = sentences_by_subject(fresh)
        items = [
            self._renewed(place, [key for key in keys.get(place, ()) if key in written], written)
            for place in places
        ]
        if items == [place.item for place in places]:
            return None
        kind = paragraph.kind if items[0].label or not paragraph.level else BODY
        # A frame lost its mark, and no record stands in its place: the clerk must read it.
        has_frame = any(s.is_outdated and is_frame(s.kept) for p in places for s in p.sentences)
        if not (written and fresh.recipe):
            to_read = ParagraphRecipe(subjects=(), is_proposal=True) if has_frame else None
            return Paragraph(kind, join_items(items), to_read)
        is_proposal = fresh.recipe.is_proposal or has_frame
        # In a list, a subject without sentences would not know its item when it gets some.
        filled = tuple(key for key in recipe.subjects if key in written or len(places) == 1)
        return Paragraph(
            kind, join_items(items), fresh.recipe.changed(subjects=filled, is_proposal=is_proposal)
        )

    def _recipe(self, keys: dict[ItemPosition, list[str]]) -> ParagraphRecipe:
        """Return the generation settings for the topics chosen for a paragraph's items.

        Highlights come first, so that no broader topic uses up their examples.
        """
        chosen = sorted(chain(*keys.values()), key=lambda key: not highlight_of(key))
        is_short = len(chosen) > MAX_SUBJECTS_IN_FULL or len(keys) > 1 or OPENING in chosen
        is_short |= any(map(highlight_of, chosen))
        # Only the wordings for the hall sort the plan's items into directions.
        are_directions = all(subjects()[key].direction for key in chosen)
        recipe = new_recipe(
            chosen, ParagraphLength.SHORT if is_short else ParagraphLength.USUAL
        ).changed(
            is_proposal=False,
            has_lead=False,
            is_embedded=True,
            highlights=self.fields,
            reader=Readership.HALL if are_directions else Readership.FILE,
            topics=tuple(
                (key, p.topic) for p in keys for key in keys[p] if p.topic and not p.field
            ),
        )
        staying = (s.kept for place in keys for s in place.sentences)
        own = {_STOCK_OPENING} if any(map(is_opening, staying)) else set()
        # What the office's own sentences say counts as written and deleted, so it stays out.
        needless = (
            (s.slot, fingerprint(s.pieces))
            for s in plan_sentences(recipe, self.facts)
            if s.slot in own or figures_of(s.pieces) & self.said
        )
        return recipe.changed(written=tuple(needless))

    def _renewed(
        self, place: ItemPosition, keys: list[str], written: dict[str, list[Pieces]]
    ) -> ParagraphItem:
        """Return the item with last year's events replaced by the newly generated sentences.

        If there are none, the old event stays marked for the clerk to handle.
        """
        item, fresh = place.item, [sentence for key in keys for sentence in written[key]]
        sentences: list[Pieces] = []
        at = None
        for old in place.sentences:
            practice, is_framing = (
                practice_in(plain_text(old.kept)),
                old.kept and is_frame(old.pieces),
            )
            if not old.is_outdated or not (fresh or practice or is_framing):
                sentences.append(old.pieces)
                continue
            is_in_doubt = practice and practice != self.facts.answer("year.practice")
            if old.kept:
                sentences.append(mark_sentence(old.kept) if is_in_doubt else old.kept)
            if at is None and not is_framing:
                # Written after a practice, this year's cases would read as its results.
                at = len(sentences) - bool(practice)
        at = len(sentences) if at is None else at
        # A lead of its own keeps the label out of the first written sentence.
        needs_lead = fresh and item.label and not item.lead and not at
        lead = (subjects()[keys[0]].name.rpartition("：")[2] + "。",) if needs_lead else item.lead
        return ParagraphItem(item.label, lead, (*sentences[:at], *fresh, *sentences[at:]))


def keep_paragraph(paragraph: Paragraph) -> Paragraph:
    """Return the paragraph without its "last year's" tags; unchecked numbers stay flagged."""
    recipe = paragraph.recipe if paragraph.recipe and paragraph.recipe.written else None
    return Paragraph(paragraph.kind, strip_marks(paragraph.pieces), recipe)


def without_last_year(draft: Draft, index: int, facts: ReportFacts) -> Paragraph:
    """Return a paragraph without last year's events and local initiatives; it may be empty."""
    paragraph = draft.paragraphs[index]
    places = [place for place in _places(draft, facts) if place.index == index]

    def cut(place: ItemPosition) -> ParagraphItem:
        # Where no clause could be singled out as last year's, the whole sentence goes.
        left = (
            without_practice(s.kept) if s.is_outdated else s.kept
            for s in place.sentences
            if not (s.is_outdated and s.kept == strip_marks(s.pieces))
        )
        return replace(place.item, sentences=tuple(filter(None, left)))

    before, after = [place.item for place in places], [*map(cut, places)]
    # A run-in heading would go on claiming what was cut.
    is_left = any(item.sentences for item in after) or (paragraph.level == 1 and after[0].lead)
    pieces = without_empty_items(before, after) if is_left else ()
    return keep_paragraph(replace(paragraph, pieces=pieces))
