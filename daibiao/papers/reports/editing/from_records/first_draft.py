"""Generate the first draft of a built-in kind of paper, with its period, event and photographs."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import files_of
from daibiao.core.people.models import Person
from daibiao.core.people.term_change import term_to_review, terms_until
from daibiao.core.places.models import Township
from daibiao.lib.date_ranges import day_as_known
from daibiao.lib.date_text import format_month_day
from daibiao.lib.numerals import to_number
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.papers.reports.drafts.draft import (
    BODY,
    PICTURE_KEY_CHARS,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    chip,
    merge_text,
)
from daibiao.papers.reports.drafts.recipe import ParagraphLength
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.editing.picture_edits import LANDSCAPE_WIDTH_MM, PORTRAIT_WIDTH_MM
from daibiao.papers.reports.export.insets import may_be_caption
from daibiao.papers.reports.facts.details import value_at
from daibiao.papers.reports.facts.material import main_record
from daibiao.papers.reports.facts.queries import confirmed
from daibiao.papers.reports.facts.recent import recent_facts
from daibiao.papers.reports.facts.rendering import PatternRenderer
from daibiao.papers.reports.facts.scope import DEPUTY, ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.periods import first_half
from daibiao.papers.reports.uploads.renewing.names import TOWN_FIGURE
from daibiao.papers.reports.writing.outlines import BY_SLUG
from daibiao.papers.reports.writing.outlines.composer import compose_paper
from daibiao.papers.reports.writing.outlines.described import is_described, working_title
from daibiao.papers.reports.writing.outlines.form import OutlineLine, PaperOutline
from daibiao.records.catalogue import BY_SLUG as REGISTERS
from daibiao.text.documents.paper import Join

YEARS_OF_A_TERM = 5
MAX_PHOTOS = 3
MAX_EVENTS_OFFERED = 20  # of each register
_ISSUE = re.compile("(?:^|(?<!总)第)([0-9一二三四五六七八九十]{1,3})(?:期|$)")
_USUAL_CAPTION = (
    "图为<{inspection:way}|{?training:count}培训|{?reception:count}接待"
    "|{?session:count}会议|活动>现场"
)
# What a bulletin says of a period in which no event is recorded.
_DIGEST = BY_SLUG["bulletin"].model_copy(
    update={
        "lines": (
            OutlineLine(kind="title", text="{town.name}{$title}人大工作简报"),
            OutlineLine(subjects=("visits", "opinions", "disputes")),
            *BY_SLUG["bulletin"].lines[-2:],
        )
    }
)


class NoSuchRecord(Refused):
    """The paper needs an event or a deputy, and none that counts was named."""


@dataclass(frozen=True)
class DraftedPaper:
    draft: Draft
    facts: ReportFacts
    pictures: list[Attachment] = field(default_factory=list)


@dataclass(frozen=True)
class EventChoice:
    register_slug: str
    row: int
    label: str


def draft_paper(
    form: PaperOutline,
    scope: ReportScope,
    length: ParagraphLength = ParagraphLength.USUAL,
    *,
    is_final: bool = False,
) -> DraftedPaper:
    """Generate a built-in paper; `facts.scope` is what it really covers. Raises NoSuchRecord.

    With `is_final` it is printed without a sign-off, so it quotes only text that a person
    confirmed.
    """
    scope = _with_record(form, replace(scope, period=period_for(form, scope)))
    facts = ReportFacts(scope, only_confirmed=True) if is_final else recent_facts(scope)
    if is_described(form):
        return DraftedPaper(Draft((Paragraph("title", (working_title(form.about),)),)), facts)
    if form.books and not scope.register_slug:
        return DraftedPaper(compose_paper(_DIGEST, facts, length), facts)
    pictures = _pictures(scope)[:MAX_PHOTOS] if any(line.photo for line in form.lines) else []
    draft = compose_paper(form, facts, length, _photo_paragraphs(pictures, facts))
    masthead = _masthead(scope) if form.slug == _DIGEST.slug else ()
    return DraftedPaper(draft.spliced(0, 0, masthead), facts, pictures)


def period_for(form: PaperOutline, scope: ReportScope) -> Period:
    """Return the scope's period, unless this kind of paper always covers a half-year or a term."""
    last = scope.period.last
    if form.span == "half-year":
        return first_half(scope.year).until(last)
    if form.span != "term" or scope.is_several_years or scope.town is None:
        return scope.period
    reviewed = term_to_review(terms_until(scope.town, last), scope.year)
    return reviewed[1] if reviewed else Period(date(scope.year - YEARS_OF_A_TERM + 1, 1, 1), last)


def news_body(draft: Draft) -> tuple[str, ...]:
    """Return a bulletin's paragraphs of text, without masthead, title, captions and signature."""
    above = (None, *draft.paragraphs)
    return tuple(
        paragraph.text
        for paragraph, before in zip(draft.paragraphs, above, strict=False)
        if (paragraph.kind == BODY or paragraph.level) and paragraph.text.strip()
        if not (before and before.is_pictured and may_be_caption(paragraph.text))
    )


def deputy_named_in(line: str, town: Township) -> int | None:
    """Return the id of the one deputy whose duty report (述职) `line` asks for, or None."""
    if "述职" not in line or "主席" in line or "主任" in line:
        return None
    people = Person.objects.filter(township=town).values_list("pk", "name")
    named = [key for key, name in people if name in line]
    return named[0] if len(named) == 1 else None


def opens_new_term(facts: ReportFacts) -> bool:
    """Whether the report goes to the first session of a new term of office."""
    return PatternRenderer(facts).placeholder("new_term") is not None


def _with_record(form: PaperOutline, scope: ReportScope) -> ReportScope:
    if not form.books:
        return replace(scope, register_slug="", row=None)
    if form.scope == "deputy":
        if not Person.objects.filter(pk=scope.row or 0, township__in=scope.towns).exists():
            raise NoSuchRecord("没有找到这位代表。请从代表的履职档案起草述职报告。")
        return replace(scope, register_slug=DEPUTY)
    if scope.register_slug:
        return _event_scope(form, scope)
    if events := events_for(form, scope):
        newest = replace(scope, register_slug=events[0].register_slug, row=events[0].row)
        return _event_scope(form, newest)
    if form.slug == _DIGEST.slug:
        return replace(scope, row=None)
    raise NoSuchRecord("这段时间没有视察调研的记录。请先登记，再起草。")


def _event_scope(form: PaperOutline, scope: ReportScope) -> ReportScope:
    """Return the scope of a paper on one event, in the event's own year. Raises NoSuchRecord."""
    ever = replace(scope, period=Period(date.min, date.max))
    row = (
        confirmed(scope.register_slug, ever).filter(pk=scope.row).first()
        if scope.register_slug in form.books and scope.register_slug in _DIGEST.books
        else None
    )
    if row is None:
        raise NoSuchRecord(f"这条记录不存在、还没有举行或者已经作废，不能起草{form.name}。")
    day = value_at(row, REGISTERS[scope.register_slug].day)
    register_slug, key = main_record(scope.register_slug, row)
    return ReportScope(
        scope.place,
        scope.period if day in scope.period else Period.year(day.year),
        register_slug,
        key,
    )


def events_for(form: PaperOutline, scope: ReportScope) -> list[EventChoice]:
    """Return the events that this kind of paper can be about, by register, the latest first."""
    choices: dict[str, EventChoice] = {}
    for register in (REGISTERS[slug] for slug in form.books):
        rows = confirmed(register.slug, scope).order_by(f"-{register.day}", "-pk")
        mark = "event__month_only" if register.event_kind else "month_only"
        columns = ("pk", register.day, register.title, mark)
        for key, day, title, month_only in rows.values_list(*columns)[:MAX_EVENTS_OFFERED]:
            label = f"{format_month_day(day_as_known(day, month_only=month_only) or day)} {title}"
            choices.setdefault(label, EventChoice(register.slug, key, label))
    return [*choices.values()]


def _masthead(scope: ReportScope) -> tuple[Paragraph, ...]:
    """Return a bulletin's masthead and issue number: its event's earlier one, or the next free."""
    drafts = Report.objects.filter(township=scope.town, form=_DIGEST.slug, first__year=scope.year)
    issues = {
        (slug, row): paragraph.text
        for slug, row, stored in drafts.order_by("pk").values_list("book", "row", "document")
        for paragraph in load_document(stored).draft.paragraphs
        if paragraph.kind == "number"
    }
    registered = confirmed("bulletins", replace(scope, period=Period.year(scope.year)))
    taken = [*issues.values(), *registered.values_list("issue", flat=True)]
    numbers = (to_number(match[1]) for issue in taken if (match := _ISSUE.search(issue)))
    following = f"{scope.year}年第{int(max(filter(None, numbers), default=0)) + 1}期"
    return (
        Paragraph("mark", (chip(TOWN_FIGURE, scope.place.name), "人大工作简报")),
        Paragraph("number", (issues.get((scope.register_slug, scope.row), following),)),
    )


def _pictures(scope: ReportScope) -> list[Attachment]:
    row = confirmed(scope.register_slug, scope).get(pk=scope.row)
    holders = filter(None, (getattr(row, "event", None), row))
    files = (file for holder in holders for file in files_of(holder))
    return [file for file in files if file.is_picture and not file.is_sign_in_sheet]


def _photo_paragraphs(files: Sequence[Attachment], facts: ReportFacts) -> list[Paragraph]:
    """Return one photograph over its caption, or several side by side as a table.

    Photographs without captions of their own, or all with the same, share one.
    """
    if not files:
        return []
    own = ["" if facts.residents.find(file.words) else file.words for file in files]
    own = [" ".join(words.split()) for words in own]  # a tab would end the cell
    shared = (own[0],) if own[0] else PatternRenderer(facts).render(_USUAL_CAPTION)
    if len(files) == 1:
        return [Paragraph(BODY, (_inset(files[0]),)), Paragraph(BODY, shared)]
    captions: list[Sequence[Piece]]
    if len(set(own)) == 1:
        captions = [shared, *[(DraftInset(joins=Join.LEFT.value),)] * (len(files) - 1)]
    else:
        captions = [(words,) for words in own]
    return [_table_row([(_inset(file),) for file in files]), _table_row(captions)]


def _inset(file: Attachment) -> DraftInset:
    width = LANDSCAPE_WIDTH_MM if file.width >= file.height else PORTRAIT_WIDTH_MM
    return DraftInset(file.brought[:PICTURE_KEY_CHARS], width)


def _table_row(cells: Sequence[Sequence[Piece]]) -> Paragraph:
    pieces = [*cells[0]]
    for cell in cells[1:]:
        pieces += ["\t", *cell]
    return Paragraph("row", merge_text(pieces))
