"""Write a whole paper from its outline, and add subjects that it lacks."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from daibiao.reports.drafts.draft import BODY, Draft, Paragraph, merge_text
from daibiao.reports.drafts.recipe import Length
from daibiao.reports.facts.store import Facts
from daibiao.reports.forms.form import OutlineLine, ReportForm
from daibiao.reports.forms.headings import FIRST_LABELS, heading_words, renumber_headings
from daibiao.reports.sentences.catalogue import figures_in, subjects
from daibiao.reports.sentences.paragraphs import new_recipe, write_paragraph
from daibiao.reports.sentences.rendering import Renderer


def compose_paper(
    form: ReportForm, facts: Facts, length: Length = Length.USUAL, photo: Sequence[Paragraph] = ()
) -> Draft:
    """Return the paper as the records give it. What they know nothing of is left out."""
    fixed = figures_in(line.text for line in form.lines)
    facts.count_figures(fixed.union(*(subjects()[key].figures for key in form.subjects)))
    return renumber_headings(_paragraphs(form, facts, length, photo))


def _paragraphs(
    form: ReportForm, facts: Facts, length: Length, photo: Sequence[Paragraph]
) -> Iterator[Paragraph]:
    waiting: list[Paragraph] = []  # headings under which nothing stands yet
    for line in form.lines:
        paragraph = _write_line(line, facts, length)
        if line.closing or line.kind not in {BODY, *FIRST_LABELS}:
            waiting = []
        if paragraph.level:
            waiting = [above for above in waiting if (above.level or 0) < paragraph.level]
        if paragraph.level and not line.subjects:
            waiting.append(paragraph)
        elif paragraph.pieces:
            yield from (*waiting, paragraph, *(photo if line.photo else ()))
            waiting = []


def _write_line(line: OutlineLine, facts: Facts, length: Length) -> Paragraph:
    fixed = merge_text((FIRST_LABELS.get(line.kind, ""), *Renderer(facts).render(line.text)))
    if not line.subjects:
        return Paragraph(line.kind, fixed)
    recipe = new_recipe(
        line.subjects, Length(length + (line.longer or facts.scope.is_several_years))
    )
    written = write_paragraph(recipe, facts, line.kind)
    return (
        replace(written, pieces=merge_text((*fixed, *written.pieces)))
        if written.pieces
        else written
    )


def subjects_in(draft: Draft) -> set[str]:
    return {key for p in draft.paragraphs if p.recipe for key in p.recipe.subjects}


def follows_outline(draft: Draft, form: ReportForm) -> bool:
    """False for a report that an earlier release began from a form of the same name."""
    return "opening" not in form.subjects or "opening" in subjects_in(draft)


def with_subjects(draft: Draft, form: ReportForm, keys: Collection[str], facts: Facts) -> Draft:
    """Return the draft with the form's paragraphs on these subjects, in their places.

    A new paragraph goes before the next one of the form that the draft has, and brings the
    headings that are missing above it.
    """
    present = subjects_in(draft)
    paragraphs = list(draft.paragraphs)
    at, depth = len(paragraphs), 0  # headings up to this depth are needed above
    for fresh in reversed(compose_paper(form, facts).paragraphs):
        own = set(fresh.recipe.subjects) if fresh.recipe else set()
        is_needed = not own and 0 < (fresh.level or 0) <= depth
        if (found := _find(fresh, paragraphs)) is not None:
            at, depth = found, 0
        elif is_needed or (own - present) & set(keys):
            paragraphs.insert(at, fresh)
            depth = (fresh.level or len(FIRST_LABELS) + 1) - 1
    return renumber_headings(paragraphs) if len(paragraphs) > len(draft.paragraphs) else draft


def _find(fresh: Paragraph, paragraphs: Sequence[Paragraph]) -> int | None:
    def is_same(other: Paragraph) -> bool:
        if fresh.recipe:
            return bool(other.recipe and {*other.recipe.subjects} & {*fresh.recipe.subjects})
        if fresh.level or fresh.kind == BODY:
            return heading_words(other) == heading_words(fresh)
        return other.kind == fresh.kind

    return next((index for index, other in enumerate(paragraphs) if is_same(other)), None)
