"""Rank the opinions and suggestions that a report could use as examples, and store the choice."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import IntEnum

from django.db import transaction

from daibiao.core.registers.author import Author
from daibiao.lib.private_matters import is_private_matter
from daibiao.lib.refusal import Refused
from daibiao.office.parsing.finished_work import mentions_finished_work
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.editing.authorship import has_sentences_by_model, is_by_program
from daibiao.papers.reports.editing.paragraph_edits import (
    replanned,
    rewrite_generated,
    with_added_subjects,
)
from daibiao.papers.reports.editing.storage import UndoableAction, write_draft
from daibiao.papers.reports.facts.kinds import KINDS
from daibiao.papers.reports.facts.material import (
    refuse_private_words,
    save_note,
    save_story,
    state_facts,
)
from daibiao.papers.reports.facts.noted_stories import set_parts, story_of
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.facts.store import (
    MAX_MATTERS_READ,
    CitableRecord,
    ReportFacts,
    valid_citation,
)
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.stories.achievements import is_only_answered
from daibiao.papers.reports.stories.sources import StorySource, is_result_in_doubt
from daibiao.papers.reports.stories.story import WHOLE, Story
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.composer import paper_recipe
from daibiao.papers.reports.writing.sentences.catalogue import subjects
from daibiao.papers.reports.writing.sentences.paragraphs import new_recipe
from daibiao.papers.reports.writing.sentences.planning import CASE_SEPARATOR, case_sentence

MAX_CHOSEN = 20
CHOSEN = "chosen"
# The sentence pattern that tells each kind of record, in the office's paper and in a deputy's.
_OFFICE_PATTERNS = {
    "closed_opinion": "opinions.closed",
    "solved_suggestion": "suggestion_cases.solved",
    "opinion": "opinions.any",
    "suggestion": "suggestion_cases.any",
}
_DEPUTY_PATTERNS = {
    "closed_opinion": "my_contact.opinion",
    "solved_suggestion": "my_suggestions.solved",
    "opinion": "my_contact.heard",
}

# How a sentence begins that the clerk has to finish.
_OPENINGS = {
    "opinions": "[{month}，][{unnamed_village}]群众[向{deputy}代表]反映[“{story_problem}”]",
    "suggestions": "[{deputy}]代表提出的<{cited}|建议>",
}
_DEPUTYS_OPENINGS = {
    "opinions": "[{month}，][{unnamed_village}]群众向我反映[“{story_problem}”]",
    "suggestions": "我提出的<{cited}|建议>",
}
_PARTS = ("problem", "action", "result")


class CaseLikelihood(IntEnum):
    """How suitable an opinion or suggestion is as an example in a report, best first."""

    CHOSEN = 0
    READY = 1  # done, and its problem and result are short or confirmed
    DONE = 2
    MAYBE_DONE = 3  # its reply mentions finished work
    CLOSED = 4
    PRIVATE = 5


class TooManyCases(Refused):
    def __init__(self) -> None:
        super().__init__(f"未保存：一份报告最多选{MAX_CHOSEN}个事例，请去掉几个。")


@dataclass(frozen=True)
class OfferedCase:
    """A record suggested as a report's example; `story` is its problem, action and result.

    `sources` are the record's free texts. With `is_told` the report has it already, and loses it
    unless the clerk keeps it.
    """

    record: CitableRecord
    key: str
    likelihood: CaseLikelihood
    sources: Sequence[StorySource]
    story: Story
    is_told: bool = False

    @property
    def is_chosen(self) -> bool:
        return self.is_told or self.likelihood is CaseLikelihood.CHOSEN


@dataclass(frozen=True)
class OfferedSentence:
    """The `text` to prefill for an example; `composed` is generated from the record's `parts`."""

    text: str
    composed: str
    parts: Mapping[str, str]
    is_finished: bool = True

    def texts_for(self, typed: str) -> dict[str, str]:
        """Return what to store: the parts if `typed` is the generated sentence, else that text.

        Storing the parts keeps the sentence linked to its record.
        """
        return {**self.parts, WHOLE: ""} if typed == self.composed else {WHOLE: typed}


def takes_cases(report: Report) -> bool:
    """Whether the clerk can choose example records for a report of this kind and period."""
    scope = ReportScope.of_report(report)
    if scope.town is None or scope.register_slug:
        return scope.register_slug == DEPUTY
    is_told = report.form not in BY_SLUG or "suggestion_cases" in BY_SLUG[report.form].subjects
    return is_told and (scope.takes_statements or scope.is_several_years)


def told_cases(report: Report, facts: ReportFacts) -> set[tuple[str, int]]:
    """Return (register, row id) of each record that the report presents as an achievement."""
    chips = (placed.chip for placed in draft_of_report(report).chips)
    return facts.cited_addresses(
        chip
        for chip in chips
        if (citation := valid_citation(chip.code)) and KINDS[citation.kind].is_achievement
    )


def likely_cases(facts: ReportFacts, told: Collection[tuple[str, int]] = ()) -> list[OfferedCase]:
    """Return the records that could be a report's examples, best first, varying the topic.

    Those already in the report, whose (register, row id) is in `told`, come first.
    """
    cases: dict[tuple[str, int], OfferedCase] = {}
    for kind in _patterns(facts.scope):
        for record in facts.first_records(kind, MAX_MATTERS_READ):
            if record.address not in cases and (case := _as_case(record, facts)):
                cases[record.address] = replace(case, is_told=record.address in told)
    seen: Counter[tuple[CaseLikelihood, str]] = Counter()
    ranks = {}
    for case in cases.values():
        group = (case.likelihood, facts.field_of(case.record))
        ranks[case.key] = (case.likelihood, seen[group])
        seen[group] += 1
    ranked = sorted(cases.values(), key=lambda case: (not case.is_chosen, ranks[case.key]))
    return _repeats_last(ranked)


def _repeats_last(cases: Sequence[OfferedCase]) -> list[OfferedCase]:
    """Return the examples with unchosen ones that repeat an earlier result moved to the end."""
    first: list[OfferedCase] = []
    repeats: list[OfferedCase] = []
    results: set[str] = set()
    for case in cases:
        is_repeat = case.story["result"] in results and not case.is_chosen
        (repeats if is_repeat else first).append(case)
        if case.story["result"]:
            results.add(case.story["result"])
    return first + repeats


def _patterns(scope: ReportScope) -> dict[str, str]:
    return _DEPUTY_PATTERNS if scope.register_slug == DEPUTY else _OFFICE_PATTERNS


def _as_case(record: CitableRecord, facts: ReportFacts) -> OfferedCase | None:
    until = facts.scope.cut_off
    sources = facts.sources(record)
    story = facts.in_own_voice(record, facts.offered_story(record))
    if is_result_in_doubt(record.row, until):
        story = story.without({WHOLE})
    if facts.is_starred(record):
        likelihood = CaseLikelihood.CHOSEN
    elif is_only_answered(record.row, until):
        return None
    elif record.kind not in {"closed_opinion", "solved_suggestion"}:
        if not facts.is_shown_done(record):
            return None
        likelihood = CaseLikelihood.DONE
    else:
        likelihood = _likelihood(record, sources, story, facts)
    return OfferedCase(record, facts.case_key(record), likelihood, sources, story)


def _likelihood(
    record: CitableRecord, sources: list[StorySource], story: Story, facts: ReportFacts
) -> CaseLikelihood:
    if story[WHOLE] or (story.confirmed["problem"] and story.confirmed["result"]):
        return CaseLikelihood.READY
    if any(is_private_matter(source.text) for source in sources):
        return CaseLikelihood.PRIVATE
    if facts.is_shown_done(record):
        has_problem = story["problem"] or record.kind == "solved_suggestion"
        return CaseLikelihood.READY if has_problem and story["result"] else CaseLikelihood.DONE
    replies = (source.text for source in sources if source.part == "result")
    return (
        CaseLikelihood.MAYBE_DONE
        if any(map(mentions_finished_work, replies))
        else CaseLikelihood.CLOSED
    )


def sentence_of(
    record: CitableRecord, texts: Mapping[str, str], form: str, facts: ReportFacts
) -> str:
    """Return the sentence generated for a record with this problem, action and result text."""
    note = RecordNote()
    set_parts(note, record.row, texts)
    story = story_of(record.row, note, facts.scope.cut_off).confirmed
    facts.assume_story(record, facts.tellable(record, story))
    recipe = paper_recipe(BY_SLUG[form]) if form in BY_SLUG else new_recipe(())
    return plain_text(case_sentence(_patterns(facts.scope)[record.kind], record, recipe, facts))


def offered_sentence(case: OfferedCase, form: str, facts: ReportFacts) -> OfferedSentence:
    """Return the text to prefill for an example: the clerk's, a generated one, or an opening."""
    record, story = case.record, case.story
    parts = {part: story[part] for part in _PARTS if part != "action" or story[part]}
    composed = sentence_of(record, parts, form, facts)
    has_problem = story["problem"] or record.address[0] == "suggestions"
    has_end = story["result"] or facts.is_shown_done(record)
    if composed and (case.is_chosen or story[WHOLE] or (has_problem and has_end)):
        return OfferedSentence(story[WHOLE] or composed, composed, parts)
    openings = _DEPUTYS_OPENINGS if facts.scope.register_slug == DEPUTY else _OPENINGS
    opening = plain_text(PatternRenderer(facts, case=record).render(openings[record.address[0]]))
    return OfferedSentence(story[WHOLE] or opening, opening, parts, is_finished=False)


@transaction.atomic
def choose_cases(
    *,
    report: Report,
    kept: Mapping[CitableRecord, Mapping[str, str]],
    passed_over: Sequence[CitableRecord],
    by: Author,
) -> None:
    """Store the chosen example records with their wording, and write them into the report.

    From then on the period's papers add no other example automatically. No text of the records
    `passed_over` is confirmed. Raises TooManyCases, NamesResident, NotAllowed, DraftConflict.
    """
    report.must_be_written_by(by)
    if len(kept) > MAX_CHOSEN:
        raise TooManyCases
    facts = ReportFacts(ReportScope.of_report(report))
    scope, is_deputys = facts.scope, facts.scope.register_slug == DEPUTY
    stated = {}
    for record, texts in kept.items():
        note, parts = _note_on(record, facts), dict(texts)
        note.is_starred = note.is_starred or not is_deputys
        if is_deputys:
            sentence = parts.pop(WHOLE, "")
            refuse_private_words([sentence], note.township)
            stated[scope.sentence_code(facts.case_key(record))] = sentence
        save_story(note=note, row=record.row, texts=parts, by=by)
    for record in passed_over:
        if not is_deputys and facts.is_starred(record):
            note = _note_on(record, facts)
            note.is_starred = False
            save_note(note=note, by=by)
    keys = [facts.case_key(record) for record in kept if is_deputys]
    stated[scope.choice_code] = " ".join([CHOSEN, *keys])
    state_facts(scope=scope, values=stated, by=by)
    _write_in(report, [*kept], by)


def _note_on(record: CitableRecord, facts: ReportFacts) -> RecordNote:
    slug, key = record.address
    town, year = facts.scope.town, facts.scope.year
    unsaved = RecordNote(township=town, book=slug, row=key, year=year, is_starred=False)
    return facts.notes.get(record.address, unsaved)


def _write_in(report: Report, kept: Sequence[CitableRecord], by: Author) -> None:
    facts, old = ReportFacts(ReportScope.of_report(report)), draft_of_report(report)
    told = facts.cited_addresses(placed.chip for placed in old.chips)
    untold = [record for record in kept if record.address not in told]
    draft = _without_deletions(old, untold, facts)
    takes_paragraphs = report.form in BY_SLUG and is_by_program(report)
    if takes_paragraphs:
        draft = replanned(draft, report.form, facts)
    draft = rewrite_generated(draft, facts, may_grow=not has_sentences_by_model(report))
    if takes_paragraphs:
        keys = {_patterns(facts.scope)[record.kind].partition(".")[0] for record in untold}
        draft = with_added_subjects(draft, report.form, keys, facts)
    if draft != old:
        action = UndoableAction(words="写入了选定的事例")
        write_draft(report, report.version, draft, by, action, is_verified=True)


def _without_deletions(draft: Draft, records: Sequence[CitableRecord], facts: ReportFacts) -> Draft:
    """Return the draft with these records' deleted or swapped sentences allowed again."""
    wanted = {(record.kind, str(facts.key(record))) for record in records}

    def is_wanted(slot: str) -> bool:
        name, _, key = slot.partition(CASE_SEPARATOR)
        subject, _, pattern = name.partition(".")
        patterns = subjects()[subject].sentences if subject in subjects() else {}
        return pattern in patterns and (patterns[pattern].each, key) in wanted

    paragraphs = []
    for paragraph in draft.paragraphs:
        recipe = paragraph.recipe
        if recipe:
            recipe = recipe.changed(
                written=tuple(pair for pair in recipe.written if not is_wanted(pair[0])),
                skipped=tuple(slot for slot in recipe.skipped if not is_wanted(slot)),
            )
        paragraphs.append(replace(paragraph, recipe=recipe))
    return Draft(tuple(paragraphs))
