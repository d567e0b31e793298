"""Render meeting papers as files: singly, as a booklet, or all of them for the archive."""

from collections.abc import Iterator
from dataclasses import replace

from django.utils import timezone

from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.lib.text_filter import filter_file_name
from daibiao.papers.meetings import advance_papers, decisions
from daibiao.papers.meetings.booklet import build_booklet
from daibiao.papers.meetings.catalogue import Content
from daibiao.papers.meetings.drafts import MeetingDraft, day_or_blank, numbered
from daibiao.papers.meetings.facts import MeetingFacts
from daibiao.papers.meetings.hand_over_letters import build_hand_over_letters
from daibiao.papers.meetings.reviews import budgets, build_budget_review
from daibiao.papers.meetings.versions import paper_states
from daibiao.records.congress.models.agenda import Topic
from daibiao.records.events.models import Event
from daibiao.text.documents import docx, form_docx, form_pdf, pdf, volume_docx, volume_pdf
from daibiao.text.documents.paper import Paper
from daibiao.text.documents.volume import Volume

Printable = Content | Paper | Volume
ENDINGS = ("docx", "pdf")
# These have an address even where the folder leaves them out.
ALWAYS_SERVED = {
    "called": ("参会名单", advance_papers.build_delegation_list),
    "announcement": ("公告", decisions.build_announcement),
}


def render(content: Printable, ending: str) -> bytes:
    """Return a meeting's document as the bytes of a Word or PDF file. Raises PdfUnavailable."""
    if isinstance(content, Volume):
        return volume_docx.write(content) if ending == "docx" else volume_pdf.write(content)
    if isinstance(content, tuple):
        return form_docx.write(*content) if ending == "docx" else form_pdf.write(*content)
    paper = content.paper() if isinstance(content, MeetingDraft) else content
    return docx.write(paper) if ending == "docx" else pdf.write(paper)


def find_paper(facts: MeetingFacts, key: str, version: int = 0) -> tuple[str, Printable] | None:
    """Return the name and content of a meeting's document or an issued version, or None.

    `booklet` is the bound materials, `script` the scripts of all sittings, `hand-over` the
    covering letters to all units.
    """
    if version:
        rows = facts.event.issued_papers.filter(version=version)
        row = next((row for row in rows if row.key == key), None)
        return (str(row), MeetingDraft(**row.content)) if row else None
    states = {key: state for key, state in paper_states(facts).items() if state.paper}
    if key in states:
        return states[key].name + states[key].draft_mark, states[key].content()
    if key == "booklet":
        return "会议材料汇编", build_booklet(facts, list(states.values()))
    if key == "script":
        scripts = (state.content() for key, state in states.items() if key.startswith("script-"))
        first, *others = (draft.paper() for draft in scripts if isinstance(draft, MeetingDraft))
        return "主持词", replace(first, annexes=tuple(others))
    if key == Topic.BUDGET_REVIEW and facts.is_session and budgets(facts):
        # An office that keeps no agenda here still has to report on the budget.
        return "预算审查报告", build_budget_review(facts)
    if key == "hand-over":
        letters = [draft.paper() for draft in build_hand_over_letters(facts)]
        return ("交办函", replace(letters[0], annexes=tuple(letters[1:]))) if letters else None
    name, build = ALWAYS_SERVED.get(key, ("", None))
    return (name, build(facts)) if build else None


def _corrections(facts: MeetingFacts) -> MeetingDraft:
    lines = (
        f"{row.subject}（{day_or_blank(timezone.localdate(row.made_at))}，{row.author}）\n"
        f"更正前：{row.old}\n更正后：{row.new}\n原因：{row.reason}"
        for row in facts.event.corrections.all()
    )
    return MeetingDraft(title=facts.title("更正记录"), body=numbered(lines))


def _contents(facts: MeetingFacts) -> Iterator[tuple[str, Printable]]:
    states = list(paper_states(facts).values())
    for state in states:
        if state.paper:
            yield state.name + state.draft_mark, state.content()
        superseded = state.versions if state.is_outdated else state.versions[:-1]
        for row in superseded:
            yield f"{row.name}（第{row.version}版，已失效）", MeetingDraft(**row.content)
    if facts.event.corrections.exists():
        yield "更正记录", _corrections(facts)
    if facts.is_session:
        yield "会议材料汇编", build_booklet(facts, states)


def papers_of(facts: MeetingFacts, ending: str = "docx") -> Iterator[tuple[str, bytes]]:
    """Return (file name, content) for each of a meeting's documents and its earlier versions."""
    for number, (name, content) in enumerate(_contents(facts), 1):
        file_name = filter_file_name(f"{number:02d} {name}.{ending}".replace("/", "、"))
        yield file_name, render(content, ending)


def meetings_held(township: Township, year: int) -> Iterator[Event]:
    """Return the township's meetings of a year that were declared open in the program."""
    rows = Event.objects.filter(
        township=township, held_on__year=year, sitting__opened_at__isnull=False
    )
    yield from rows.exclude(standing=Standing.VOID).select_related("township")
