"""Assemble the inspection volume: each checklist item's tables and documents, none twice."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import chain, groupby
from typing import Any

from daibiao.core.files.queries import files_of
from daibiao.core.registers.register import Register
from daibiao.lib.date_ranges import is_year_only
from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.sheets.table import CellFormat
from daibiao.office.dossier.overview import build_all_forms, build_overview, count_table_of
from daibiao.office.dossier.records import find_register_row
from daibiao.office.entries.register_row import RegisterRow, wrap_row
from daibiao.office.exports.cell_formatter import CellFormatter
from daibiao.office.exports.printed_rows import format_cell
from daibiao.office.exports.rows import namesakes, rows_of
from daibiao.papers.binder.book_tables import build_book
from daibiao.papers.binder.books import BOOKS_BY_SLUG, RecordBook
from daibiao.papers.binder.checklist import DOSSIERS, FOLLOW_UPS, Item
from daibiao.papers.binder.evidence import (
    ACTIVITIES,
    ROUTINE_EVENTS,
    Evidence,
    Proof,
    Scope,
    deputies_proof,
    events_with_news,
    follow_ups_proof,
)
from daibiao.papers.binder.follow_ups import build_ledger
from daibiao.papers.binder.inspection import build_checklist, inspect_home
from daibiao.papers.binder.loose_news import build_texts
from daibiao.papers.binder.news import narrative_of
from daibiao.papers.binder.sheets import build_record_sheet, describe_day
from daibiao.papers.binder.tables import build_volume_table
from daibiao.papers.reports.export.pictures import pictures_of
from daibiao.papers.reports.export.typeset import paper_of
from daibiao.papers.reports.models import Edition
from daibiao.papers.reports.signing.confidential import edition_for_others
from daibiao.records.catalogue import BY_SLUG, EVENT_REGISTERS
from daibiao.records.catalogue.follow_ups import ledger_of
from daibiao.text.documents.printed_register import PrintedColumn, PrintedRegister
from daibiao.text.documents.record_sheet import RecordSheet
from daibiao.text.documents.volume import Content, ContentsLine, Cover, Leaf, Volume

Progress = Callable[[int, int, str], None]  # steps done, steps in all, and the present one
TITLE = "工作台账"
NOT_BOUND = "本册未收"
STANDARD = "标准对照表"
APPENDIX = Item("附录", "代表履职档案", (DOSSIERS,))
LEDGER = Item("附录", "交办事项台账", (FOLLOW_UPS,))
LAYOUT_SHARE = 0.5  # of the time for the steps before it


def assemble_volume(scope: Scope, evidence: Sequence[Evidence], progress: Progress) -> Volume:
    """Build the printed volume for an inspection: cover, contents and each item's documents.

    The follow-up ledger and the deputies' forms are appended unless a checklist item has them.
    """
    is_named = any(FOLLOW_UPS in found.item.proofs for found in evidence)
    if not is_named and (ledger := follow_ups_proof(scope)).keys:
        evidence = [*evidence, Evidence(LEDGER, (ledger,))]
    if not any(DOSSIERS in found.item.proofs for found in evidence):
        evidence = [*evidence, Evidence(APPENDIX, (deputies_proof(scope),))]
    binding = _VolumeBuilder(
        scope, [proof for found in evidence for proof in found.proofs], progress
    )
    contents = []
    if scope.home:
        binding.leaves.append(Leaf(build_checklist(inspect_home(scope), scope), STANDARD))
        contents.append(ContentsLine(STANDARD, 2, 0))
    for part, its_evidence in groupby(evidence, key=lambda found: found.item.part):
        lines = [line for found in its_evidence for line in binding.add_item(found)]
        contents += [ContentsLine(part, 1), *lines] if part else lines
    binding.step("排版，编页码")
    period = scope.period
    lines_of_cover = (
        f"{format_day(period.first)}—{format_day(period.last)}",
        scope.township.office,
        f"{format_day(scope.today)}汇编",
    )
    return Volume(
        title=volume_title(scope),
        leaves=tuple(binding.leaves),
        cover=Cover(scope.owner, TITLE, f"{scope.year}年度", lines_of_cover),
        contents=tuple(contents),
    )


def volume_title(scope: Scope) -> str:
    return f"{scope.owner}{scope.year}年度{TITLE}"


class _VolumeBuilder:
    """Collects a volume's documents (`leaves`) and contents lines, adding each source once."""

    def __init__(self, scope: Scope, proofs: Sequence[Proof], progress: Progress) -> None:
        self.scope, self.progress = scope, progress
        self.leaves: list[Leaf] = []
        self.keys = {proof.code: proof.keys for proof in proofs}
        self.meetings = frozenset(key for proof in proofs for key in proof.meetings)
        self.lines: dict[str, list[ContentsLine]] = {}
        self.showing = CellFormatter(year=scope.year, namesakes=namesakes(scope.township))
        events = sum(len(keys) for code, keys in self.keys.items() if code in EVENT_REGISTERS)
        self.done, self.total = 0, round((len(self.keys) + events + 1) * (1 + LAYOUT_SHARE))

    def step(self, message: str) -> None:
        self.done += 1
        self.progress(self.done, self.total, message)

    def add_item(self, found: Evidence) -> list[ContentsLine]:
        """Add a checklist item's documents, if not yet added; return its contents lines."""
        item, lines = found.item, []
        for proof in found.proofs:
            if proof.code not in self.lines:
                self.step(proof.name)
                self.lines[proof.code] = list(self._add_proof(proof, item.part or item.heading))
            lines += self.lines[proof.code]
        if not lines:
            return [] if self.scope.home else [ContentsLine(item.heading, 2, note=NOT_BOUND)]
        is_heading_enough = len(lines) == len(found.proofs) == 1 and not found.proofs[0].texts
        if is_heading_enough or (self.scope.home and not found.proofs[0].is_of_deputies):
            return [ContentsLine(item.heading, 2, lines[0].leaf), *lines[1:]]
        return [ContentsLine(item.heading, 2, lines[0].leaf), *lines]

    def _add_proof(self, proof: Proof, part: str) -> Iterator[ContentsLine]:
        contents = self._contents_of(proof) if proof.keys or self._book_of(proof) else ()
        meetings = self._sheets(BY_SLUG[ACTIVITIES], proof.meetings) if proof.meetings else ()
        news = [("活动的信息稿", _list_news(self.scope))] if proof.news else []
        texts = build_texts(self.scope.township, proof.texts) if proof.texts else ()
        for name, content in chain(contents, meetings, news, texts):
            self.leaves.append(Leaf(content, part))
            if name:
                yield ContentsLine(name, 3, len(self.leaves) - 1)

    def _book_of(self, proof: Proof) -> RecordBook | None:
        return BOOKS_BY_SLUG.get(proof.code) if self.scope.home else None

    def _contents_of(self, proof: Proof) -> Iterator[tuple[str, Content]]:
        """Yield (name in the table of contents, document); "" leaves it out of the contents."""
        if proof.register:
            if book := self._book_of(proof):
                yield book.title, build_book(book, self.scope, proof.keys)
            else:
                name = self.scope.township.wording(proof.name)
                scope = replace(self.scope, year=proof.year) if proof.year else self.scope
                yield name, build_volume_table(proof.register, scope, proof.keys)
            if proof.code == ACTIVITIES:
                yield from self._sheets(proof.register, proof.keys - self.meetings)
            elif proof.register.event_kind:
                yield from self._sheets(proof.register, proof.keys)
        elif proof.code == FOLLOW_UPS:
            ledger = ledger_of(self.scope.township, self.scope.period)
            yield proof.name, build_ledger(self.scope, ledger)
        elif proof.code == DOSSIERS:
            yield from _dossiers(self.scope, proof.keys)
        else:
            yield from _signed_papers(proof.keys)

    def _sheets(
        self, register: Register, keys: frozenset[int]
    ) -> Iterator[tuple[str, RecordSheet]]:
        town, year, clear = self.scope.township, self.scope.year, self.scope.filter_for(register)
        rows: list[Any] = [row for row in rows_of(register, town, year) if row.pk in keys]
        for row in rows:
            entry = wrap_row(register.slug, row, town, year)
            self.step(row.event.title)
            is_bare = register.event_kind in ROUTINE_EVENTS and not _has_more_than_its_row(entry)
            if not is_bare and not self._is_bound_elsewhere(entry):
                sheet = build_record_sheet(entry, self.showing, clear=clear)
                yield f"{_day_of(row.event)}　{clear(row.event.title)}", sheet

    def _is_bound_elsewhere(self, entry: RegisterRow) -> bool:
        """Whether the event's record sheet is printed in another section of the volume."""
        activity = getattr(entry.shared, "activity", None) if self.meetings else None
        if activity and activity.pk in self.meetings:
            return entry.slug != ACTIVITIES
        slug, row = find_register_row(entry.shared) or (entry.slug, 0)
        return slug != entry.slug and row in self.keys.get(slug, ())


def _has_more_than_its_row(entry: RegisterRow) -> bool:
    """Whether an event has files or a write-up, so that a record sheet adds to its table row."""
    narrative = narrative_of(entry)
    return bool(narrative.story or narrative.is_bound or files_of(entry.shared))


def _day_of(event: Any) -> str:
    has_month = event.month_only and not is_year_only(event.held_on)
    return f"{event.held_on.month}月" if has_month else format_month_day(event.held_on)


def _list_news(scope: Scope) -> PrintedRegister:
    rows = [
        (str(number), describe_day(event), event.title, event.get_news_genre_display())
        for number, event in enumerate(events_with_news(scope), 1)
    ]
    headings = ("序号", "活动时间", "活动名称", "体裁")
    return PrintedRegister(
        title=f"{scope.township.name}{scope.year}年活动信息稿目录",
        lines=(f"共{len(rows)}篇",),
        columns=tuple(PrintedColumn(heading=heading) for heading in headings),
        rows=tuple(rows),
        signed=(),
    )


def _dossiers(scope: Scope, persons: frozenset[int]) -> Iterator[tuple[str, Content]]:
    overview = build_overview(scope.township, scope.period, scope.today)
    lines = [line for line in overview if line.person in persons]
    recorded = {line.person for line in lines if line.has_records}
    if not recorded:
        return  # the table would have only names
    counts = count_table_of(lines, scope.township, scope.period)
    columns = (
        PrintedColumn(heading=column.heading, is_number=column.cell_format is CellFormat.NUMBER)
        for column in counts.columns
    )
    table = PrintedRegister(
        title=counts.title,
        lines=tuple(counts.lines),
        columns=tuple(columns),
        rows=tuple(tuple(format_cell(cell, None) for cell in row.cells) for row in counts.rows),
        signed=(),
    )
    yield "履职情况汇总表", table
    forms = build_all_forms(
        scope.township, scope.period, scope.today, only=recorded, clear=scope.clear
    )
    for number, form in enumerate(forms):
        yield "" if number else f"履职登记表（有记录的{len(forms)}人，按汇总表的顺序）", form


def _signed_papers(reports: frozenset[int]) -> Iterator[tuple[str, Content]]:
    """Yield (name, paper) for the latest signed edition of each report."""
    editions = Edition.objects.filter(report__in=reports).select_related("report")
    latest = {edition.report_id: edition for edition in editions.order_by("report", "number")}
    for edition in latest.values():
        draft = edition_for_others(edition)
        yield edition.name, paper_of(draft, pictures=pictures_of(edition.report, draft))
