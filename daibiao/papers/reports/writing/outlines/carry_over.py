"""Update a report that was generated from the records for use in another period."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import chain

from daibiao.papers.reports.drafts.draft import BODY, MARKS, Draft, Paragraph, merge_text
from daibiao.papers.reports.drafts.from_earlier import EarlierReport
from daibiao.papers.reports.drafts.recipe import ParagraphRecipe, Readership
from daibiao.papers.reports.drafts.sentences import Pieces, chips_of, plain_text, split_sentences
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.writing.outlines.breaks import (
    joined,
    runs_of,
    with_breaks,
    without_breaks,
)
from daibiao.papers.reports.writing.outlines.composer import (
    compose_paper,
    follows_outline,
    paper_recipe,
    subjects_in,
    with_subjects,
    with_table,
    with_year_plan,
)
from daibiao.papers.reports.writing.outlines.form import PaperOutline
from daibiao.papers.reports.writing.outlines.headings import heading_words
from daibiao.papers.reports.writing.outlines.items import (
    without_emptied_items,
    without_item_paragraph,
)
from daibiao.papers.reports.writing.outlines.last_year_marks import mark_sentence
from daibiao.papers.reports.writing.outlines.year_plan import planned_form
from daibiao.papers.reports.writing.sentences.catalogue import figures_in, subjects
from daibiao.papers.reports.writing.sentences.paragraphs import (
    OWN,
    new_recipe,
    sentences_by_subject,
    slotted_sentences,
    subject_of,
    write_paragraph,
)
from daibiao.papers.reports.writing.sentences.planning import CASE_SEPARATOR


def carry_over(
    earlier: EarlierReport, renewed: Draft, facts: ReportFacts, form: PaperOutline | None
) -> Draft:
    """Return `renewed` with its generated sentences regenerated from the new period's records.

    `renewed` is `earlier` with new years and numbers. The clerk's own sentences are kept from it;
    those that quoted a record of the earlier period are marked as last year's.
    """
    broken = Draft(tuple(p for p in earlier.draft.paragraphs if p.kind != "bar"))
    if len(broken.paragraphs) != len(_text_places(renewed)):
        return renewed
    renewed = _joined_like(broken, renewed)
    old, places = without_breaks(broken).paragraphs, _text_places(renewed)
    old_facts = ReportFacts(replace(facts.scope, period=earlier.period))
    paragraphs, fixed = (
        list(renewed.paragraphs),
        _fixed_lines(form, old_facts, facts) if form else {},
    )
    highlights = paper_recipe(planned_form(form, facts)).highlights if form else ()
    for before, index in zip(old, places, strict=True):
        words = heading_words(before)
        if before.recipe is None and words in fixed:
            paragraphs[index] = Paragraph(
                before.kind, merge_text((before.text.removesuffix(words), *fixed[words]))
            )
        else:
            paragraphs[index] = _carry(before, paragraphs[index], facts, highlights)
    draft = Draft(tuple(paragraphs))
    while empty := [n for n, paragraph in enumerate(draft.paragraphs) if not paragraph.pieces]:
        draft = without_item_paragraph(draft, empty[-1], renewed.paragraphs[empty[-1]])
    draft = with_breaks(draft.paragraphs)
    if form is None or not follows_outline(draft, form):
        return draft
    # What the clerk could have had then and left out stays out; proposals are made anew each time.
    left_out = subjects_in(compose_paper(form, old_facts)) - subjects_in(earlier.draft)
    keys = [key for key in form.subjects if key not in left_out or subjects()[key].proposal]
    draft = with_subjects(draft, form, keys, facts)
    if any(p.recipe and p.recipe.reader is not Readership.FILE for p in draft.paragraphs):
        draft = with_year_plan(draft, form, facts)
    return with_table(draft, form, facts)


def _text_places(draft: Draft) -> list[int]:
    return [n for n, paragraph in enumerate(draft.paragraphs) if paragraph.kind != "bar"]


def _joined_like(broken: Draft, renewed: Draft) -> Draft:
    """Join the paragraphs of `renewed` that are the parts of one in `broken`."""
    places = _text_places(renewed)
    for run in reversed(runs_of(broken)):
        start, end = places[run.start], places[run.stop - 1] + 1
        if end - start > 1:
            renewed = renewed.spliced(start, end, [joined(renewed.paragraphs[start:end])])
    return renewed


def _fixed_lines(form: PaperOutline, then: ReportFacts, now: ReportFacts) -> dict[str, Pieces]:
    """Map each fixed title or heading of an outline, as worded `then`, to its wording `now`."""
    patterns = [line.text for line in form.lines if not line.subjects]
    for facts in (then, now):
        facts.count_figures(figures_in(patterns))
    return {
        plain_text(PatternRenderer(then).render(p)): PatternRenderer(now).render(p)
        for p in patterns
    }


def _carry(
    before: Paragraph, renewed: Paragraph, facts: ReportFacts, highlights: tuple[str, ...]
) -> Paragraph:
    if before.recipe is None and not _cites_record(before.pieces):
        return renewed
    own = _own_sentences(before, renewed)
    if before.recipe is None:
        return replace(renewed, pieces=merge_text(chain(*own)))
    if before.recipe.continues:  # parted from its beginning, which is written anew in full
        return Paragraph(BODY, merge_text(chain(*own)))
    if before.recipe.is_embedded:
        return _carry_embedded(before, before.recipe, renewed, facts)
    choices = before.recipe.model_dump(include={"length", "wording", "has_lead", "reader"})
    choices["highlights"] = () if before.recipe.reader is Readership.FILE else highlights
    fresh = write_paragraph(
        new_recipe(before.recipe.subjects).changed(**choices), facts, before.kind
    )
    if before.kind != BODY and not before.level:
        return fresh
    slots = [slot for slot, _ in slotted_sentences(before)]
    leading = next((n for n, slot in enumerate(slots) if slot != OWN), len(slots))
    if not fresh.pieces and len(own) <= bool(before.level):
        return fresh
    if before.level and own:
        own[0] = merge_text(MARKS.sub("", p) if isinstance(p, str) else p for p in own[0])
    return replace(fresh, pieces=merge_text(chain(*own[:leading], fresh.pieces, *own[leading:])))


def _carry_embedded(
    before: Paragraph, recipe: ParagraphRecipe, renewed: Paragraph, facts: ReportFacts
) -> Paragraph:
    """Return an office's paragraph with the generated sentences in it regenerated.

    Each topic keeps its position, and sentences left out before stay out.
    """
    present = {slot for slot, _ in slotted_sentences(before)}
    left_out = tuple(
        w for w in recipe.written if w[0] not in present and CASE_SEPARATOR not in w[0]
    )
    is_proposal = new_recipe(recipe.subjects).is_proposal
    recipe = recipe.changed(written=left_out, pinned=(), skipped=(), is_proposal=is_proposal)
    fresh = write_paragraph(recipe, facts, before.kind)
    written, old, new = sentences_by_subject(fresh), list[Pieces](), list[Pieces]()
    for slot, sentences in _renewed_sentences(before, renewed):
        old += sentences
        new += sentences if slot == OWN else written.pop(subject_of(slot), [])
    if before.level and len(new) == 1:
        return replace(fresh, pieces=())
    return without_emptied_items(
        replace(fresh, pieces=merge_text(chain(*old))),
        replace(fresh, pieces=merge_text(chain(*new, *chain(*written.values())))),
        facts,
    )


def _own_sentences(before: Paragraph, renewed: Paragraph) -> list[Pieces]:
    return [s for slot, found in _renewed_sentences(before, renewed) if slot == OWN for s in found]


def _renewed_sentences(before: Paragraph, renewed: Paragraph) -> Iterator[tuple[str, list[Pieces]]]:
    """Yield (sentence id, the matching sentences of `renewed`) for each sentence of `before`.

    A quoted note is one sentence in `before` but may be several in `renewed`. Those that cited a
    record are marked as last year's.
    """
    remaining = split_sentences(renewed.pieces)
    for slot, sentence in slotted_sentences(before):
        size = len(split_sentences([Paragraph(BODY, sentence).text]))
        taken, remaining = remaining[:size], remaining[size:]
        yield slot, [mark_sentence(s) if _cites_record(sentence) else s for s in taken]


def _cites_record(pieces: Pieces) -> bool:
    return any(chip.cites_record for chip in chips_of(pieces))
