"""Edit whole paragraphs of a draft. Each edit is one write and can be undone."""

from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, replace
from itertools import chain, pairwise

from daibiao.core.audit.reading import snapshot
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.draft import Draft, Paragraph, merge_text
from daibiao.papers.reports.drafts.recipe import ParagraphLength, ParagraphRecipe
from daibiao.papers.reports.drafts.rounding import with_forms_of
from daibiao.papers.reports.drafts.sentences import opens_item
from daibiao.papers.reports.editing.storage import DraftConflict, UndoableAction, write_draft
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.writing.outlines import BY_SLUG, outline
from daibiao.papers.reports.writing.outlines.breaks import index_of_whole, on_whole_paragraphs
from daibiao.papers.reports.writing.outlines.composer import (
    follows_outline,
    subjects_in,
    with_present_highlights,
    with_subjects,
    with_year_plan,
)
from daibiao.papers.reports.writing.outlines.items import (
    without_emptied_items,
    without_item_paragraph,
)
from daibiao.papers.reports.writing.outlines.placement import place_for
from daibiao.papers.reports.writing.sentences.catalogue import offered_subjects, subjects
from daibiao.papers.reports.writing.sentences.paragraphs import (
    OWN,
    new_recipe,
    rewrite_paragraph,
    slotted_sentences,
    write_paragraph,
)
from daibiao.papers.reports.writing.sentences.planning import (
    CASE_SEPARATOR,
    WORDING_TURNS,
    plan_sentences,
)

NOT_THERE = "这一段已经变了，没有改动。请重新点选。"

# These concern all parts of a paragraph that was broken for its length.
REWRITING_ACTIONS = frozenset({"case", "wording", "longer", "shorter", "add_sentence"})


class NothingToDo(Refused):
    """The paragraph command would not change the text; the message says why."""


@dataclass(frozen=True)
class ParagraphDecision:
    """A command on paragraph `index`: a key of ACTIONS, with topics or sentences as `values`."""

    action: str
    index: int = -1
    values: tuple[str, ...] = ()


def decide(*, report: Report, version: int, decision: ParagraphDecision, by: Author) -> str:
    """Apply a paragraph command, save the report, and return a message on what was done.

    Raises NothingToDo, DraftConflict, NotAllowed.
    """
    report.must_be_written_by(by)
    if report.version != version:
        raise DraftConflict(report)
    if decision.action not in ACTIONS:
        raise NothingToDo(NOT_THERE)
    act, done = ACTIONS[decision.action]
    with snapshot():
        facts = recent_facts(ReportScope.of_report(report))
        editor = _Editor(draft_of_report(report), facts, report.form, decision)
        if decision.action in REWRITING_ACTIONS:
            on_whole = replace(decision, index=index_of_whole(editor.draft, decision.index))
            changed = on_whole_paragraphs(
                editor.draft, lambda whole: act(replace(editor, draft=whole, decision=on_whole))
            )
        else:
            changed = act(editor)
    if changed == editor.draft:
        raise NothingToDo("没有可以写入或更换的内容，正文没有改动。")
    is_by_hand = decision.action == "add_text"  # no record stands behind the added words
    action = UndoableAction(words=done)
    write_draft(report, version, changed, by, action, is_verified=True, is_by_hand=is_by_hand)
    return done


def with_paragraph(draft: Draft, index: int, paragraph: Paragraph) -> Draft:
    """Return the draft with one paragraph replaced, or removed if the new one has no content."""
    has_only_lead = paragraph.level and paragraph.recipe and not paragraph.recipe.written
    if not paragraph.pieces or (has_only_lead and len(slotted_sentences(paragraph)) == 1):
        return without_item_paragraph(draft, index, draft.paragraphs[index])
    return draft.spliced(index, index + 1, [paragraph])


def rewrite_generated(draft: Draft, facts: ReportFacts, *, may_grow: bool = True) -> Draft:
    """Return the draft with each generated paragraph regenerated from the current records.

    Without `may_grow`, no paragraph gains a sentence.
    """
    return on_whole_paragraphs(
        draft, lambda whole: _rewrite_generated(whole, facts, may_grow=may_grow)
    )


def _rewrite_generated(draft: Draft, facts: ReportFacts, *, may_grow: bool) -> Draft:
    draft = with_present_highlights(draft)
    index = len(draft.paragraphs)
    while index > 0:
        index -= 1
        old, size = draft.paragraphs[index], len(draft.paragraphs)
        if old.recipe and old.recipe.written:
            new = _refreshed(old, old.recipe, facts, may_grow=may_grow)
            draft = with_paragraph(draft, index, new)
            index -= max(0, size - len(draft.paragraphs) - 1)  # headings went with it
    return draft


def with_added_subjects(
    draft: Draft, form: str, keys: Collection[str], facts: ReportFacts
) -> Draft:
    """Return the draft with a generated paragraph for each missing topic that has records."""
    if form in BY_SLUG and follows_outline(draft, BY_SLUG[form]):
        return with_subjects(draft, BY_SLUG[form], keys, facts)
    offered = {key for old in outline.outdated_paragraphs(draft, facts) for key in old.subjects}
    for key in [key for key in keys if key not in subjects_in(draft) | offered]:
        new, at = write_paragraph(new_recipe([key]), facts), place_for(draft, key)
        draft = draft.spliced(at, at, [new] if new.pieces else [])
    return draft


def replanned(draft: Draft, form: str, facts: ReportFacts) -> Draft:
    """Return the draft with the featured topics and next year's tasks that are now chosen.

    A draft that no longer follows its built-in outline is unchanged.
    """
    is_ours = form in BY_SLUG and follows_outline(draft, BY_SLUG[form])
    return with_year_plan(draft, BY_SLUG[form], facts) if is_ours else draft


def _refreshed(
    old: Paragraph, recipe: ParagraphRecipe, facts: ReportFacts, *, may_grow: bool
) -> Paragraph:
    """Return a paragraph regenerated; a proposed one that gains a sentence is unaccepted again."""
    new = with_forms_of(old, rewrite_paragraph(old, recipe, facts, may_grow=may_grow))
    new = without_emptied_items(old, new, facts)
    if new.recipe and {*new.recipe.written} - {*recipe.written}:
        is_proposal = new.recipe.is_proposal or new_recipe(recipe.subjects).is_proposal
        return replace(new, recipe=new.recipe.changed(is_proposal=is_proposal))
    return new


@dataclass(frozen=True)
class _Editor:
    draft: Draft
    facts: ReportFacts
    form: str
    decision: ParagraphDecision

    @property
    def paragraph(self) -> Paragraph:
        if not 0 <= self.decision.index < len(self.draft.paragraphs):
            raise NothingToDo(NOT_THERE)
        return self.draft.paragraphs[self.decision.index]

    @property
    def recipe(self) -> ParagraphRecipe:
        if self.paragraph.recipe is None:
            raise NothingToDo(NOT_THERE)
        return self.paragraph.recipe

    def _put(self, paragraph: Paragraph) -> Draft:
        return with_paragraph(self.draft, self.decision.index, paragraph)

    def _first_that_differs(self, recipes: Iterable[ParagraphRecipe], otherwise: str) -> Draft:
        for recipe in recipes:
            new = rewrite_paragraph(self.paragraph, recipe, self.facts)
            is_whole = new.pieces and without_emptied_items(self.paragraph, new, self.facts) == new
            if is_whole and new.text != self.paragraph.text:
                return self._put(new)
        raise NothingToDo(otherwise)

    def _commented_cases(self) -> list[str]:
        """Return the keys of the example sentences that the clerk's next sentence depends on."""
        return [
            slot
            for (slot, _), (after, words) in pairwise(slotted_sentences(self.paragraph))
            if CASE_SEPARATOR in slot and after == OWN and not opens_item(words)
        ]

    def another_case(self) -> Draft:
        """Return the draft with other example records in the paragraph.

        The examples that the command names are swapped, or else all that the clerk has neither
        starred nor commented on.
        """
        recipe, planned = self.recipe, plan_sentences(self.recipe, self.facts)
        protected = [s.slot for s in planned if s.case and self.facts.is_starred(s.case)]
        protected += self._commented_cases()
        free = [slot for slot, _ in slotted_sentences(self.paragraph) if slot not in protected]
        cases = [slot for slot in self.decision.values or free if CASE_SEPARATOR in slot]
        skipped = (*(slot for slot in recipe.skipped if slot not in cases), *cases)
        pinned = tuple(slot for slot in recipe.pinned if slot not in self.decision.values)
        changed = recipe.changed(skipped=skipped, pinned=pinned)
        return self._first_that_differs(
            [changed], "台账里没有其他可写的事例了，或者现有的都是您选定的。"
        )

    def another_wording(self) -> Draft:
        turns = range(self.recipe.wording + 1, self.recipe.wording + WORDING_TURNS)
        recipes = (self.recipe.changed(wording=turn) for turn in turns)
        return self._first_that_differs(recipes, "这一段没有其他说法了，可以直接在正文里修改。")

    def longer(self) -> Draft:
        recipes = (self.recipe.changed(length=n) for n in ParagraphLength if n > self.recipe.length)
        return self._first_that_differs(recipes, "这一段已经写得最详细了。")

    def shorter(self) -> Draft:
        lengths = (n for n in reversed(ParagraphLength) if n < self.recipe.length)
        pinned = (*self.recipe.pinned, *self._commented_cases())
        recipes = (self.recipe.changed(length=n, pinned=pinned) for n in lengths)
        return self._first_that_differs(recipes, "这一段已经最短了，可以直接在正文里删改。")

    def add_sentence(self) -> Draft:
        recipe, slots = self.recipe, self.decision.values
        present = {slot for slot, _ in slotted_sentences(self.paragraph)}
        changed = recipe.changed(
            pinned=(*recipe.pinned, *(slot for slot in slots if slot not in recipe.slots)),
            skipped=tuple(slot for slot in recipe.skipped if slot not in slots),
            written=tuple(w for w in recipe.written if w[0] in present or w[0] not in slots),
        )
        pinned = changed.changed(pinned=(*recipe.pinned, *slots))
        return self._first_that_differs([changed, pinned], NOT_THERE)

    def remove_case(self) -> Draft:
        """Delete the named example sentences; regenerating does not bring them back."""
        sentences = slotted_sentences(self.paragraph)
        kept = [pieces for slot, pieces in sentences if slot not in self.decision.values]
        if self.paragraph.level and len(kept) == 1 < len(sentences):
            return self.remove()
        return self._put(replace(self.paragraph, pieces=merge_text(chain(*kept))))

    def add_text(self) -> Draft:
        text = " ".join("".join(self.decision.values).split())
        return self._put(replace(self.paragraph, pieces=merge_text((*self.paragraph.pieces, text))))

    def add_subjects(self) -> Draft:
        """Insert generated text on the topics after the chosen paragraph, or where each belongs."""
        keys, at = (
            [key for key in self.decision.values if key in subjects()],
            self.decision.index + 1,
        )
        if not at:
            return with_added_subjects(self.draft, self.form, keys, self.facts)
        new = write_paragraph(new_recipe(keys), self.facts)
        return self.draft.spliced(at, at, [new] if new.pieces else [])

    def accept(self) -> Draft:
        return self._put(_accepted(self.paragraph))

    def accept_all(self) -> Draft:
        return Draft(tuple(map(_accepted, self.draft.paragraphs)))

    def remove(self) -> Draft:
        return self._put(replace(self.paragraph, pieces=()))

    def choose_subjects(self) -> Draft:
        if self.paragraph.recipe and self.paragraph.recipe.written:
            raise NothingToDo(NOT_THERE)
        keys = tuple(key for key in offered_subjects() if key in self.decision.values)
        chosen, at = (
            replace(self.paragraph, recipe=ParagraphRecipe(subjects=keys)),
            self.decision.index,
        )
        return self.draft.spliced(at, at + 1, [chosen])

    def replace_outdated(self) -> Draft:
        """Replace a paragraph on last year with generated text; all such if no index is given."""
        draft = self.draft
        for old in outline.outdated_paragraphs(draft, self.facts):
            if old.replacement and self.decision.index in {-1, old.index}:
                draft = draft.spliced(old.index, old.index + 1, [old.replacement])
        return draft

    def keep_outdated(self) -> Draft:
        return self._put(outline.keep_paragraph(self.paragraph))

    def cut_outdated(self) -> Draft:
        """Delete last year's sentences from one paragraph, or from all without a replacement."""
        draft, index = self.draft, self.decision.index
        for old in reversed(outline.outdated_paragraphs(draft, self.facts)):
            if index == old.index or (index < 0 and old.replacement is None):
                left = outline.without_last_year(draft, old.index, self.facts)
                draft = with_paragraph(draft, old.index, left)
        return draft


def _accepted(paragraph: Paragraph) -> Paragraph:
    recipe = paragraph.recipe
    return replace(paragraph, recipe=recipe.changed(is_proposal=False)) if recipe else paragraph


ACTIONS: dict[str, tuple[Callable[[_Editor], Draft], str]] = {
    "case": (_Editor.another_case, "已更换事例"),
    "remove_case": (_Editor.remove_case, "已删除这个事例"),
    "wording": (_Editor.another_wording, "已更换说法"),
    "longer": (_Editor.longer, "已写得更详细"),
    "shorter": (_Editor.shorter, "已写得更简短"),
    "add_sentence": (_Editor.add_sentence, "已写入本段"),
    "add_text": (_Editor.add_text, "已写入本段"),
    "add_subjects": (_Editor.add_subjects, "已写入报告"),
    "accept": (_Editor.accept, "已采用这一段"),
    "accept_all": (_Editor.accept_all, "已全部采用"),
    "remove": (_Editor.remove, "已删除这一段"),
    "subjects": (_Editor.choose_subjects, "已更换主题"),
    "replace": (_Editor.replace_outdated, "已换成今年的内容"),
    "keep": (_Editor.keep_outdated, "已保留原文"),
    "cut": (_Editor.cut_outdated, "已删除去年的句子"),
}
