"""Page through an import preview's rows, those needing attention first, in a few queries."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest

from daibiao.office.importing.jobs.answers import collect_answers
from daibiao.office.importing.models import ImportJob, JobRow, JobSheet
from daibiao.office.importing.resolve.decisions import WHOLE_ROW, all_rows_place
from daibiao.records.catalogue import BY_CODE
from daibiao.web.desk.imports.photo_crops import PhotoCrop, find_crop
from daibiao.web.paging import Page, requested_page

AnswerLabels = dict[tuple[Any, ...], str]
ROWS_A_PAGE = 40
COLUMNS_SHOWN = 7
SHOWN_FIRST = ("changed",)  # problems are shown above the rows, as questions
STATE_LABELS = {  # words, icon, class
    "wrong": ("有错", "fail", "is-late"),
    "doubtful": ("存疑", "help", "is-hand"),
    "changed": ("有改动", "redo", "is-soon"),
    "new": ("新增", "plus", "is-done"),
    "same": ("相同", "check", ""),
    "answered": ("已答复", "check", "is-done"),
    "ignored": ("不登记", "void", ""),
}


@dataclass
class StateTally:
    """An import preview's row counts by what writing will do: new, changed, doubtful and so on."""

    counts: dict[str, int]
    voids: int = 0
    has_choices: bool = False  # plans or answers, which only writing remembers, or news items

    def of(self, state: str) -> int:
        return self.counts.get(state, 0)

    @property
    def wrong(self) -> int:
        return self.of("wrong")

    @property
    def doubtful(self) -> int:
        return self.of("doubtful")

    @property
    def writes(self) -> int:
        return self.of("new") + self.of("changed")

    @property
    def may_write(self) -> bool:
        return self.writes > 0 or self.voids > 0 or self.has_choices


@dataclass
class ImportPreviewCell:
    heading: str
    number: bool
    text: str
    was: str | None
    asked: dict[str, Any] | None = None
    cut: PhotoCrop | None = None
    hidden_on_phone: bool = False  # its column has no question or change: hidden on phones


@dataclass
class ImportPreviewRow:
    row: JobRow
    cells: list[ImportPreviewCell]
    questions: list[dict[str, Any]]
    state: tuple[str, str, str] = field(init=False)

    def __post_init__(self) -> None:
        state = "answered" if self.is_answered else self.row.state
        self.state = STATE_LABELS.get(state, STATE_LABELS["ignored"])

    @property
    def is_answered(self) -> bool:
        """Whether all of the row's questions have been answered since the preview was made."""
        has_answers = any(question["said"] for question in self.questions)
        return has_answers and not any(question["open"] for question in self.questions)


@dataclass
class PreviewTable:
    sheet: JobSheet
    name: str
    headings: list[tuple[str, bool, bool]]  # text, is numeric, is hidden on phones
    rows: list[ImportPreviewRow]


def count_states(job: ImportJob) -> StateTally:
    totals: Counter[str] = Counter()
    voids = 0
    for counts, missing in job.sheets.filter(round=job.round).values_list("counts", "missing"):
        totals.update(counts)
        voids += sum(record["void"] for record in missing)
    return StateTally(dict(totals), voids, bool(job.plans or job.answers))


def select_rows(
    request: HttpRequest, job: ImportJob, usual: str = ""
) -> tuple[QuerySet[JobRow], str, Page]:
    """Return the rows, state filter and page that the URL selects; by default, changed rows."""
    state, question = request.GET.get("state", usual), request.GET.get("question", "")
    rows = JobRow.objects.filter(job=job, round=job.round)
    if question:
        rows, state = rows.filter(alike=question), ""
    elif state in STATE_LABELS:
        rows = rows.filter(state=state)
    elif state != "all":
        rows, state = rows.filter(state__in=SHOWN_FIRST), ""
    return rows.order_by("rank", "pk"), state, requested_page(request, rows.count(), ROWS_A_PAGE)


def build_tables(
    rows: Iterable[JobRow], sheets: dict[int, JobSheet], job: ImportJob
) -> list[PreviewTable]:
    answers = collect_answers(job)
    return [
        _build_table(sheets[sheet], list(group), answers)
        for sheet, group in groupby(rows, key=lambda row: row.sheet_id)
    ]


def _build_table(sheet: JobSheet, rows: list[JobRow], answers: AnswerLabels) -> PreviewTable:
    column_indexes = _visible_columns(sheet, rows)
    needed = _questioned_or_changed_columns(sheet, rows)
    minor_columns = {*column_indexes[1:]} - needed if needed else set()
    headings = [
        (sheet.columns[i][1], sheet.columns[i][2], i in minor_columns) for i in column_indexes
    ]
    name = BY_CODE[sheet.register].name if sheet.register in BY_CODE else ""
    shown = [_build_row(sheet, row, column_indexes, answers) for row in rows]
    for at, i in enumerate(column_indexes):
        if i in minor_columns:
            for row in shown:
                row.cells[at].hidden_on_phone = True
    return PreviewTable(sheet, name, headings, shown)


def _questioned_or_changed_columns(sheet: JobSheet, rows: list[JobRow]) -> set[int]:
    questioned = {problem["field"] for row in rows for problem in row.problems}
    changed = {i for row in rows for i, (_, was) in enumerate(row.cells) if was is not None}
    return {i for i, (name, *_) in enumerate(sheet.columns) if name in questioned} | changed


def _visible_columns(sheet: JobSheet, rows: list[JobRow]) -> list[int]:
    """Return the indexes of the columns to show: questioned or changed ones, and a few more."""
    needed = _questioned_or_changed_columns(sheet, rows)
    rest = [i for i in range(len(sheet.columns)) if i not in needed]
    return sorted({*needed, *rest[: max(0, COLUMNS_SHOWN - len(needed))]})


def _build_row(
    sheet: JobSheet, row: JobRow, column_indexes: list[int], answers: AnswerLabels
) -> ImportPreviewRow:
    row.sheet = sheet
    questions = []
    for at, problem in enumerate(row.problems):
        answer = _pending_answer(answers, (sheet.file, sheet.sheet, row.line), problem)
        is_open = problem["kind"] != "repaired" and not problem["answered"] and not answer
        questions.append({**problem, "at": at, "said": answer, "open": is_open, "inside": False})
    open_by_field = {question["field"]: question for question in questions if question["open"]}
    cells = []
    for i in column_indexes:
        name, heading, number = sheet.columns[i]
        text, old_text = row.cells[i]
        cut = find_crop(sheet, name, row.line)
        cells.append(
            ImportPreviewCell(heading, number, text, old_text, open_by_field.pop(name, None), cut)
        )
    for cell in cells:
        if cell.asked:
            cell.asked["inside"] = True
    return ImportPreviewRow(row, cells, questions)


def _pending_answer(
    answers: AnswerLabels, row: tuple[str, str, int], problem: dict[str, Any]
) -> str:
    """Return the answer given since the preview was made, or ""; older ones are applied."""
    if problem["answered"]:
        return ""
    places = ((*row, problem["cell"]), (*row, WHOLE_ROW), all_rows_place(problem["question"]))
    return next((answers[place] for place in places if place in answers), "")
