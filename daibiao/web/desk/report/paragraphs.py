"""Show the editing options for one paragraph, and the topics that the paper could still add."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from daibiao.core.people.visibility import may_see
from daibiao.core.registers.author import Author
from daibiao.core.registers.personal_data import PersonalData
from daibiao.papers.reports.assistant.fact_sheets import form_of
from daibiao.papers.reports.assistant.revisions.order import fingerprints_of
from daibiao.papers.reports.drafts.draft import MARKS, ROWS, Draft
from daibiao.papers.reports.drafts.sentences import plain_text
from daibiao.papers.reports.editing.authorship import is_by_program
from daibiao.papers.reports.editing.from_records.first_draft import news_body, opens_new_term
from daibiao.papers.reports.editing.from_records.gaps import (
    missing_towns,
    unknown_subjects,
    unreported_events,
    unused_subjects,
    unwritten_stars,
    usual_subjects,
)
from daibiao.papers.reports.editing.from_records.text_suggestions import (
    bulletin_sentences,
    last_years_words,
)
from daibiao.papers.reports.editing.paragraph_edits import decide
from daibiao.papers.reports.facts.kinds import questions_for
from daibiao.papers.reports.facts.noted_stories import story_of
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.paper_review import PaperReview
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.breaks import index_of_whole, without_breaks
from daibiao.papers.reports.writing.outlines.composer import follows_outline, subjects_in
from daibiao.papers.reports.writing.outlines.form import parts_in
from daibiao.papers.reports.writing.outlines.outline import outdated_paragraphs
from daibiao.papers.reports.writing.sentences.catalogue import offered_subjects, subjects
from daibiao.papers.reports.writing.sentences.paragraphs import slotted_sentences, unused_sentences
from daibiao.papers.reports.writing.sentences.planning import CASE_SEPARATOR
from daibiao.records.catalogue import BY_SLUG as REGISTERS
from daibiao.web.desk.report.access import get_desk_and_report, parse_number
from daibiao.web.desk.report.edit_forms import (
    ParagraphDecisionForm,
)
from daibiao.web.desk.report.page import render_part
from daibiao.web.desk.report.sentence_sources import sentence_context
from daibiao.web.office_wording import worded


def _names(keys: tuple[str, ...] | list[str]) -> str:
    return "、".join(worded(subjects()[key].name) for key in keys if key in subjects())


def gaps_context(report: Report, review: PaperReview) -> dict[str, Any]:
    """Return the context of `pane.html#gaps`: the sections, topics and records a report lacks."""
    facts = recent_facts(ReportScope.of_report(report))
    draft, scope = review.draft, facts.scope
    # Any other report lacks nearly every subject; writing them all waits until the clerk asks.
    is_built_in = report.form in BY_SLUG and follows_outline(draft, BY_SLUG[report.form])
    expected = usual_subjects(report.form, scope) if is_built_in and scope.takes_statements else []
    is_yearly = is_built_in and "opening" in BY_SLUG[report.form].subjects
    outdated = outdated_paragraphs(draft, facts)
    planned = [key for old in outdated if old.replacement for key in old.subjects]
    is_prose = 2 * sum(paragraph.kind in ROWS for paragraph in draft.paragraphs) < len(
        draft.paragraphs
    )
    is_own_review = is_prose and not (report.form or report.book)
    unreported = unreported_events(draft, planned, facts) if is_own_review else {}
    return {
        "missing_parts": [
            part for part, is_in in parts_in(report.form, BY_SLUG, draft.text) if not is_in
        ],
        "unreported": [
            (key, worded(subjects()[key].name), text) for key, text in unreported.items()
        ],
        "invitation": _invitation(report, draft, facts) if is_built_in else "",
        "news": "\n".join((draft.title, *news_body(draft))) if report.form == "bulletin" else "",
        "is_first_session": report.form == "presidium" and opens_new_term(facts),
        "unwritten_stars": [
            (note, REGISTERS[note.book].name, why)
            for note, why in (unwritten_stars(draft, facts) if is_yearly else ())
        ],
        "first_year": plain_text(PatternRenderer(facts).render("{first_event:year}"))
        if scope.is_several_years
        else "",
        "has_subjects": scope.town is not None and is_prose,
        "is_built_in": is_built_in,
        "unused": _unused(report, draft, facts) if is_built_in else [],
        "unknown": _names(unknown_subjects(expected, facts)),
        "takes_statements": scope.takes_statements,
        "missing_towns": missing_towns(draft, scope),
        "without_field": facts.rows("suggestion").filter(topic="").count()
        if scope.town and "suggestions" in subjects_in(draft)
        else 0,
    }


def _invitation(report: Report, draft: Draft, facts: ReportFacts) -> str:
    """Return a prompt for the details that only a person can add to the report, or ""."""
    scope = facts.scope
    if scope.register_slug == DEPUTY:
        answers = [code for code in facts.stated if not code.startswith(scope.choice_code)]
        return "已写入代表自己的话。" if answers else "请代表说说办成的事和明年的打算。"
    if scope.register_slug:
        note = facts.notes.get((scope.register_slug, scope.row or 0))
        if note and note.material and note.is_released and report.form == "bulletin":
            return ""  # the item says what would be asked
        story = story_of(None, note)
        questions = questions_for(scope.register_slug)
        missing = [label.partition("（")[0] for p, (label, _) in questions.items() if not story[p]]
        if not (note and note.purpose):
            missing.insert(0, "活动目的")
        size = ""
        if report.form == "bulletin":
            size = f"现有{len(draft.text)}字，信息稿一般350至600字。"
        return size + (f"还可以补充：{'；'.join(missing)}。" if missing else "") or "事例已写入。"
    is_asked = scope.town and (scope.is_year or scope.is_several_years)
    if not is_asked or "opening" not in BY_SLUG[report.form].subjects:
        return ""
    is_answered = any(code.startswith("year.") for code in facts.stated)
    asked = "可以改选亮点和明年的方向。" if is_answered else "目标、做法和明年的方向，台账里没有。"
    items = (note for note in facts.notes.values() if note.material)
    bare = sum(not (note.topic or note.outcome or note.passage) for note in items)
    if bare and is_by_program(report):
        asked += f"另有{bare}篇信息稿没有选主题和结果，不用大模型的话，请到各条记录里补上。"
    return asked


def _unused(report: Report, draft: Draft, facts: ReportFacts) -> list[tuple[str, str, str]]:
    offered = {key for old in outdated_paragraphs(draft, facts) for key in old.subjects}
    texts = unused_subjects(draft, report.form, facts)
    return [
        (key, worded(subjects()[key].name), text)
        for key, text in texts.items()
        if key not in offered
    ]


@require_safe
def show_paragraph_choices(request: HttpRequest, report: int) -> HttpResponse:
    """Show the editing options for one paragraph, and the facts behind its `?sentence=`.

    With `?unused`, show the paragraphs that could be added.
    """
    desk, row = get_desk_and_report(request, report)
    draft = draft_of_report(row)
    if "unused" in request.GET and row.is_written_by(desk.author):
        unused = _unused(row, draft, recent_facts(ReportScope.of_report(row)))
        return render_part(
            request,
            "unused",
            {"desk": desk, "report": row, "title": "台账里还可以写的", "unused": unused},
        )
    index = min(max(0, parse_number(request.GET.get("index", ""))), len(draft.paragraphs) - 1)
    context = {"desk": desk, "report": row, "title": "调整本段", "index": index}
    context["may_write"] = row.is_written_by(desk.author)
    if (position := parse_number(request.GET.get("sentence", ""))) >= 0:
        facts = recent_facts(ReportScope.of_report(row))
        context |= sentence_context(row, draft, facts, index, position)
        context["title"] = "依据和调整" if context["may_write"] else "依据"
    return render_part(request, "paragraph", context | _choices(row, draft, index, desk.author))


def _choices(report: Report, draft: Draft, index: int, viewer: Author) -> dict[str, Any]:
    chosen, facts = draft.paragraphs[index], recent_facts(ReportScope.of_report(report))
    present = subjects_in(draft)
    old = next(
        (outdated for outdated in outdated_paragraphs(draft, facts) if outdated.index == index),
        None,
    )
    has_topics = old is not None and not old.is_written and facts.scope.town is not None
    common = {
        "mark": fingerprints_of(draft)[index],
        "topics": offered_subjects() if has_topics else {},
        "chosen_topics": old.subjects if old else (),
        "quote": MARKS.sub("", chosen.text),
        "is_text": chosen.kind not in ROWS and not chosen.pictures,
        "takes_sheet": form_of(report) is not None,
        "addable": {
            key: worded(subjects()[key].name)
            for key in usual_subjects(report.form, facts.scope)
            if key not in present
        },
    }
    if chosen.recipe is None or not chosen.recipe.written:
        return common
    sentences = slotted_sentences(chosen)
    whole = without_breaks(draft).paragraphs[index_of_whole(draft, index)]
    sees_pasted = may_see(viewer, PersonalData.WORKBOOK, report.township_id or 0)
    return common | {
        "about": _names(chosen.recipe.subjects),
        "cases": [
            (slot, plain_text(pieces)) for slot, pieces in sentences if CASE_SEPARATOR in slot
        ],
        "unused": [(s.slot, plain_text(s.pieces)) for s in unused_sentences(whole, facts)],
        "texts": {
            "往年写过的话": last_years_words(draft, chosen, facts),
            "简报里的话": bulletin_sentences(chosen, facts) if sees_pasted else [],
        },
    }


def apply_paragraph_choice(form: ParagraphDecisionForm, report: Report, by: Author) -> str:
    version = form.cleaned_data["version"]
    return decide(report=report, version=version, decision=form.chosen, by=by) + "。"
