"""Keep a topic's generation settings with its sentences when paragraphs are split or merged."""

from dataclasses import replace

from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.recipe import ParagraphRecipe
from daibiao.papers.reports.drafts.sentences import fingerprint, split_sentences


def reassign_recipes(draft: Draft, before: Draft) -> Draft:
    """Return the draft with each topic's generation settings moved to where its sentences went."""
    fingerprints = [{fingerprint(s) for s in split_sentences(p.pieces)} for p in draft.paragraphs]
    recipes = [paragraph.recipe for paragraph in draft.paragraphs]
    parts = (
        _restrict(p.recipe, {key})
        for p in before.paragraphs
        if p.recipe
        for key in p.recipe.subjects
    )
    for part in filter(None, parts):
        (subject,) = part.subjects
        targets = [
            n for n, found in enumerate(fingerprints) if found & {mark for _, mark in part.written}
        ]
        holders = {n: r for n, r in enumerate(recipes) if r and subject in r.subjects}
        if targets and not holders.keys() & targets:
            for index, holder in holders.items():
                recipes[index] = _restrict(holder, set(holder.subjects) - {subject})
            recipes[targets[0]] = _merge(recipes[targets[0]], part)
    return Draft(
        tuple(replace(p, recipe=r) for p, r in zip(draft.paragraphs, recipes, strict=True))
    )


def _restrict(recipe: ParagraphRecipe, keys: set[str]) -> ParagraphRecipe | None:
    subjects = tuple(key for key in recipe.subjects if key in keys)
    written = tuple(pair for pair in recipe.written if pair[0].partition(".")[0] in keys)
    has_lead = recipe.has_lead and subjects[:1] == recipe.subjects[:1]
    return (
        recipe.changed(subjects=subjects, written=written, has_lead=has_lead) if subjects else None
    )


def _merge(first: ParagraphRecipe | None, second: ParagraphRecipe) -> ParagraphRecipe:
    if first is None:
        return second
    lists = ("subjects", "written", "pinned", "skipped")
    both = {name: getattr(first, name) + getattr(second, name) for name in lists}
    return first.changed(**both, is_proposal=first.is_proposal or second.is_proposal)
