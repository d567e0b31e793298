"""Generate a whole paper from its outline, and add paragraphs on topics that a draft lacks."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph, merge_text
from daibiao.papers.reports.drafts.recipe import ParagraphLength, ParagraphRecipe, Readership
from daibiao.papers.reports.drafts.sentences import chips_of
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.writing.outlines.breaks import (
    on_whole_paragraphs,
    with_breaks,
    without_breaks,
)
from daibiao.papers.reports.writing.outlines.form import TABLE_HEADER, OutlineLine, PaperOutline
from daibiao.papers.reports.writing.outlines.headings import (
    FIRST_LABELS,
    heading_words,
    renumber_headings,
    without_paragraph,
)
from daibiao.papers.reports.writing.outlines.year_plan import is_chosen_yearly, planned_form
from daibiao.papers.reports.writing.sentences.catalogue import (
    covered_by,
    figures_in,
    highlight_of,
    subjects,
)
from daibiao.papers.reports.writing.sentences.paragraphs import (
    OWN,
    new_recipe,
    slotted_sentences,
    write_paragraph,
)

MIN_ATTACHED_FIGURES = 8  # fewer are no table; the text has room for them


def compose_paper(
    form: PaperOutline,
    facts: ReportFacts,
    length: ParagraphLength = ParagraphLength.USUAL,
    photo: Sequence[Paragraph] = (),
) -> Draft:
    """Generate a whole paper from its outline and the records, omitting topics with no data."""
    fixed = figures_in(line.text for line in form.lines)
    facts.count_figures(fixed.union(*(subjects()[key].figures for key in form.subjects)))
    form = planned_form(form, facts)
    usual = paper_recipe(form, length + facts.scope.is_several_years)
    text = _paragraphs([line for line in form.lines if not line.is_of_table], facts, usual, photo)
    return with_breaks(renumber_headings((*text, *_table(form, facts))).paragraphs)


def _table(form: PaperOutline, facts: ReportFacts) -> list[Paragraph]:
    """Return the paragraphs of the attached table of statistics; [] if too few are known."""
    lines = (line for line in form.lines if line.is_of_table)
    written = (Paragraph(line.kind, PatternRenderer(facts).render(line.text)) for line in lines)
    table = [paragraph for paragraph in written if paragraph.pieces]
    return table if sum(bool(chips_of(row.pieces)) for row in table) >= MIN_ATTACHED_FIGURES else []


def table_start(draft: Draft) -> int:
    """Return the paragraph index of the attached statistics table; the paper's end if none."""
    kinds, end = [paragraph.kind for paragraph in draft.paragraphs], len(draft.paragraphs)
    start = kinds.index("annex") if "annex" in kinds else end
    is_table = kinds[start + 1 : start + 2] == ["annex_title"] and {*kinds[start + 2 :]} == {"row"}
    return start if is_table and draft.paragraphs[start + 2].text == TABLE_HEADER else end


def with_table(draft: Draft, form: PaperOutline, facts: ReportFacts) -> Draft:
    """Return the draft with its attached statistics table, if any, rebuilt from the records."""
    start = table_start(draft)
    if start == len(draft.paragraphs) or not any(line.is_of_table for line in form.lines):
        return draft
    return draft.spliced(start, len(draft.paragraphs), _table(form, facts))


def paper_recipe(form: PaperOutline, length: int = ParagraphLength.USUAL) -> ParagraphRecipe:
    """Return the generation settings that all paragraphs of an outline share.

    A paper for the county starts from each sentence's second wording.
    """
    is_file_copy = form.reader is Readership.FILE
    return ParagraphRecipe(
        subjects=(),
        length=ParagraphLength(length),
        wording=int(form.reader is Readership.COUNTY),
        has_lead=is_file_copy,
        reader=form.reader,
        highlights=() if is_file_copy else tuple(filter(highlight_of, form.subjects)),
    )


def _paragraphs(
    lines: Sequence[OutlineLine],
    facts: ReportFacts,
    usual: ParagraphRecipe,
    photo: Sequence[Paragraph],
) -> Iterator[Paragraph]:
    waiting: list[Paragraph] = []  # headings under which nothing stands yet
    for line in lines:
        paragraph = _write_line(line, facts, usual)
        if line.closing or not (line.kind == BODY or paragraph.level):
            waiting = []
        if paragraph.level:
            waiting = [above for above in waiting if (above.level or 0) < paragraph.level]
        if paragraph.level and not line.subjects:
            waiting.append(paragraph)
        elif paragraph.pieces:
            yield from (*waiting, paragraph)
            waiting = []
        if line.photo:
            yield from photo


def _write_line(line: OutlineLine, facts: ReportFacts, usual: ParagraphRecipe) -> Paragraph:
    fixed = merge_text((FIRST_LABELS.get(line.kind, ""), *PatternRenderer(facts).render(line.text)))
    if not line.subjects:
        return Paragraph(line.kind, fixed)
    is_shorter = line.shorter and not facts.is_thin
    length = ParagraphLength(
        min(
            ParagraphLength.FULL,
            max(ParagraphLength.SHORT, usual.length + line.longer - is_shorter),
        )
    )
    is_proposal = new_recipe(line.subjects).is_proposal
    recipe = usual.changed(subjects=line.subjects, length=length, is_proposal=is_proposal)
    written = write_paragraph(recipe, facts, line.kind)
    return (
        replace(written, pieces=merge_text((*fixed, *written.pieces)))
        if written.pieces
        else written
    )


def subjects_in(draft: Draft) -> set[str]:
    return {key for p in draft.paragraphs if p.recipe for key in p.recipe.subjects}


def follows_outline(draft: Draft, form: PaperOutline) -> bool:
    """Whether a draft's opening was generated for this outline's audience.

    It is False for a report that an earlier release began from an outline of the same name.
    """
    openings = (p.recipe for p in draft.paragraphs if p.recipe and "opening" in p.recipe.subjects)
    return "opening" not in form.subjects or any(r.reader is form.reader for r in openings)


def with_subjects(
    draft: Draft, form: PaperOutline, keys: Collection[str], facts: ReportFacts
) -> Draft:
    """Return the draft with the outline's paragraphs on the topics `keys` added if missing.

    A new paragraph goes before the next one of the outline that the draft has, and brings the
    headings that are missing above it.
    """
    return on_whole_paragraphs(draft, lambda whole: _with_subjects(whole, form, keys, facts))


def _with_subjects(
    draft: Draft, form: PaperOutline, keys: Collection[str], facts: ReportFacts
) -> Draft:
    present = subjects_in(draft)
    paragraphs = list(draft.paragraphs)
    at, depth = len(paragraphs), 0  # headings up to this depth are needed above
    for fresh in reversed(without_breaks(compose_paper(form, facts)).paragraphs):
        if fresh.kind in {"row", "annex_title"}:  # an attached table is found by its label
            continue
        own = set(fresh.recipe.subjects) if fresh.recipe else set()
        is_needed = not own and 0 < (fresh.level or 0) <= depth
        if (found := _find(fresh, paragraphs)) is not None:
            at, depth = found, 0
        elif is_needed or (own - present) & set(keys):
            paragraphs.insert(at, fresh)
            depth = (fresh.level or len(FIRST_LABELS) + 1) - 1
    return renumber_headings(paragraphs) if len(paragraphs) > len(draft.paragraphs) else draft


def with_year_plan(draft: Draft, form: PaperOutline, facts: ReportFacts) -> Draft:
    """Return the draft updated to the chosen highlights and next year's priorities.

    A paragraph that is no longer chosen is removed, unless the clerk has written in it. The other
    paragraphs gain or lose its content when they are next regenerated.
    """
    return on_whole_paragraphs(draft, lambda whole: _with_year_plan(whole, form, facts))


def _with_year_plan(draft: Draft, form: PaperOutline, facts: ReportFacts) -> Draft:
    planned = planned_form(form, facts)
    if planned is form:
        return draft
    freed: set[str] = set()
    for index, paragraph in reversed([*enumerate(draft.paragraphs)]):
        keys = {*paragraph.recipe.subjects} if paragraph.recipe else set()
        is_dropped = any(map(is_chosen_yearly, keys)) and not keys & {*planned.subjects}
        own = [s for slot, s in slotted_sentences(paragraph)[1:] if slot == OWN]  # but its heading
        if is_dropped and not own:
            draft, freed = without_paragraph(draft, index), freed | covered_by(keys)
    wanted = {*filter(is_chosen_yearly, planned.subjects), *freed}
    return with_present_highlights(_with_subjects(draft, form, wanted, facts))


def with_present_highlights(draft: Draft) -> Draft:
    """Return the draft with its current highlights stored in each generated paragraph.

    Only paragraphs of a speech or briefing are changed.
    """
    present = (key for p in draft.paragraphs if p.recipe for key in p.recipe.subjects)
    keys = tuple(filter(highlight_of, present))
    return Draft(
        tuple(
            replace(p, recipe=p.recipe.changed(highlights=keys))
            if p.recipe and p.recipe.reader is not Readership.FILE
            else p
            for p in draft.paragraphs
        )
    )


def _find(fresh: Paragraph, paragraphs: Sequence[Paragraph]) -> int | None:
    def is_same(other: Paragraph) -> bool:
        if fresh.recipe:
            return bool(other.recipe and {*other.recipe.subjects} & {*fresh.recipe.subjects})
        if fresh.level or fresh.kind == BODY:
            return heading_words(other) == heading_words(fresh)
        return other.kind == fresh.kind

    return next((index for index, other in enumerate(paragraphs) if is_same(other)), None)
