"""Find what a draft omits: topics, starred records, empty registers and towns without records."""

from collections.abc import Collection

from daibiao.core.places.models import County
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.codes import figure_of
from daibiao.papers.reports.drafts.draft import Draft
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.sections import outlook_start
from daibiao.papers.reports.editing.from_records.text_suggestions import sentences_about
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote
from daibiao.papers.reports.totals.counting import towns_without_rows
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.composer import paper_recipe, subjects_in
from daibiao.papers.reports.writing.sentences.catalogue import (
    covered_by,
    highlight_of,
    offered_subjects,
    subjects,
)
from daibiao.papers.reports.writing.sentences.paragraphs import new_recipe, write_paragraph

# Events that a year's report must not pass over, each with its word and its figure.
MAJOR_EVENTS = {
    "election": ("换届", "elections.elected"),
    "projects": ("实事", "livelihood.completed"),
    "homes": ("代表之家", "homes.new"),
}


def usual_subjects(form: str, scope: ReportScope) -> list[str]:
    """Return the keys of the topics that this kind of report may cover; all if not built in."""
    if form in BY_SLUG and BY_SLUG[form].books and not scope.register_slug:
        return []  # it would be filled from all events of the period at once
    if form in BY_SLUG:
        return [key for key in BY_SLUG[form].subjects if key not in {"occasion", "speaker"}]
    return [key for key in offered_subjects() if key != "opening"] if scope.town else []


def unused_subjects(draft: Draft, form: str, facts: ReportFacts) -> dict[str, str]:
    """Return a generated paragraph's text for each topic that the draft lacks, by topic key."""
    present = subjects_in(draft)
    present |= covered_by(present)
    missing = [key for key in usual_subjects(form, facts.scope) if key not in present]
    usual = paper_recipe(BY_SLUG[form]) if form in BY_SLUG else new_recipe(())
    usual = usual.changed(highlights=tuple(filter(highlight_of, present)))
    texts = {key: write_paragraph(usual.changed(subjects=(key,)), facts).text for key in missing}
    return {key: text for key, text in texts.items() if text and not _has_sentence_in(text, draft)}


def unreported_events(draft: Draft, planned: Collection[str], facts: ReportFacts) -> dict[str, str]:
    """Return a generated text, by topic key, for each major event that a year's report omits.

    `planned` are the topics that are about to replace last year's paragraphs.
    """
    if not (facts.scope.town and facts.scope.is_year and any(p.level for p in draft.paragraphs)):
        return {}
    review = Draft(draft.paragraphs[: outlook_start(draft)]).text
    told = "。".join(sentence for sentence in review.split("。") if MARK not in sentence)
    present = {*subjects_in(draft), *planned}
    codes = {
        key: code
        for key, (word, code) in MAJOR_EVENTS.items()
        if key not in present and word not in told
    }
    facts.count_figures(codes.values())
    happened = (key for key, code in codes.items() if facts.number(code))
    texts = {
        key: write_paragraph(new_recipe([key], ParagraphLength.SHORT), facts).text
        for key in happened
    }
    return {key: text for key, text in texts.items() if text}


def _has_sentence_in(text: str, draft: Draft) -> bool:
    """Whether the draft already contains any sentence of `text`."""
    return any(f"{sentence}。" in draft.text for sentence in text.split("。") if sentence)


def unwritten_stars(draft: Draft, facts: ReportFacts) -> list[tuple[RecordNote, str]]:
    """Return (note, reason) for each record that is starred for the report but not in the draft."""
    stars = [note for note in facts.notes.values() if note.is_starred]
    written = facts.cited_addresses(placed.chip for placed in draft.chips) if stars else set()
    return [
        (note, _why_unwritten(note, facts))
        for note in stars
        if (note.book, note.row) not in written
    ]


def _why_unwritten(note: RecordNote, facts: ReportFacts) -> str:
    if sentences_about(note, facts):
        return "点“写入新登记的事”；删掉过的，在那一段的“调整本段”里加回"
    return "记录里没有可以引用的话（如要求保密、写有群众姓名），请打开记录补写事例"


def unknown_subjects(keys: list[str], facts: ReportFacts) -> list[str]:
    """Return the topic keys whose main statistics have neither records nor a hand-typed number."""
    codes_by_subject = {key: subjects()[key].asks for key in keys if subjects()[key].asks}
    facts.count_figures(code for codes in codes_by_subject.values() for code in codes)
    return [
        key
        for key, codes in codes_by_subject.items()
        if not any(code in facts.stated or facts.counted(code) for code in codes)
        and not BY_CODE[codes[0]].source.rows(facts.scope.towns, facts.scope.period).exists()
    ]


def missing_towns(draft: Draft, scope: ReportScope) -> dict[str, list[str]]:
    """Return, by register, the towns that add nothing to the totals of a county's report."""
    if not isinstance(scope.place, County):
        return {}
    figures = filter(None, (figure_of(placed.chip.code) for placed in draft.chips))
    registers = {f.source.register.slug: f.source.register for f in figures if f.source.register}
    missing = towns_without_rows(scope.place, scope.period, registers.values())
    return {registers[slug].name: towns for slug, towns in missing.items() if towns}
