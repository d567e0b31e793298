"""The rows of a job page by page, what needs a person first, in a fixed number of queries."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest

from daibiao.catalogue import BY_CODE
from daibiao.exchange.background.answering import collect_answers
from daibiao.exchange.examining.decisions import WHOLE_ROW, all_rows_place
from daibiao.exchange.models import ImportJob, JobRow, JobSheet
from daibiao.web.desk.imports.cuts import Cut, cut_of
from daibiao.web.paging import Page

AnswerLabels = dict[tuple[Any, ...], str]
ROWS_A_PAGE = 40
COLUMNS_SHOWN = 7
SHOWN_FIRST = ("changed",)  # what needs a person stands above the rows, as questions
TILES = (
    ("wrong", "有错", "fail", "is-late", "这次先不写"),
    ("doubtful", "存疑", "help", "is-hand", "请您确认"),
    ("changed", "有改动", "redo", "is-soon", "会改已有记录"),
    ("new", "新增", "plus", "is-done", "直接写入"),
    ("same", "相同", "check", "", "已有，不再写"),
)
WORDS = {state: (words, icon, cls) for state, words, icon, cls, _ in TILES} | {
    "answered": ("已答复", "check", "is-done"),
    "ignored": ("不登记", "void", ""),
}


@dataclass
class StateTally:
    """How many rows of each state, counted as they are when they are written."""

    counts: dict[str, int]
    voids: int = 0
    has_choices: bool = False  # plans or answers, which only writing remembers

    def of(self, state: str) -> int:
        return self.counts.get(state, 0)

    @property
    def tiles(self) -> list[tuple[str, str, str, str, str, int]]:
        return [(*tile, self.of(tile[0])) for tile in TILES]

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
class PreviewCell:
    heading: str
    number: bool
    words: str
    was: str | None
    asked: dict[str, Any] | None = None
    cut: Cut | None = None
    is_aside: bool = False  # nothing in its column is asked or changed: a telephone leaves it out


@dataclass
class ShownRow:
    row: JobRow
    cells: list[PreviewCell]
    questions: list[dict[str, Any]]
    state: tuple[str, str, str] = field(init=False)

    def __post_init__(self) -> None:
        state = "answered" if self.is_answered else self.row.state
        self.state = WORDS.get(state, WORDS["ignored"])

    @property
    def is_answered(self) -> bool:
        """All that this row asks has been answered since the files were looked at."""
        has_answers = any(question["said"] for question in self.questions)
        return has_answers and not any(question["open"] for question in self.questions)


@dataclass
class PreviewTable:
    sheet: JobSheet
    name: str
    headings: list[tuple[str, bool, bool]]  # words, whether of numbers, whether left aside
    rows: list[ShownRow]


def tally(job: ImportJob) -> StateTally:
    totals: Counter[str] = Counter()
    voids = 0
    for counts, missing in job.sheets.filter(round=job.round).values_list("counts", "missing"):
        totals.update(counts)
        voids += sum(record["void"] for record in missing)
    return StateTally(dict(totals), voids, bool(job.plans or job.answers))


def asked_rows(
    request: HttpRequest, job: ImportJob, usual: str = ""
) -> tuple[QuerySet[JobRow], str, Page]:
    """The rows that the address asks for; unless said, those that change what is stored."""
    state, question = request.GET.get("state", usual), request.GET.get("question", "")
    rows = JobRow.objects.filter(job=job, round=job.round)
    if question:
        rows, state = rows.filter(alike=question), ""
    elif state in WORDS:
        rows = rows.filter(state=state)
    elif state != "all":
        rows, state = rows.filter(state__in=SHOWN_FIRST), ""
    return rows.order_by("rank", "pk"), state, Page.asked(request, rows.count(), ROWS_A_PAGE)


def tables(
    rows: Iterable[JobRow], sheets: dict[int, JobSheet], job: ImportJob
) -> list[PreviewTable]:
    answers = collect_answers(job)
    return [
        _table(sheets[sheet], list(group), answers)
        for sheet, group in groupby(rows, key=lambda row: row.sheet_id)
    ]


def _table(sheet: JobSheet, rows: list[JobRow], answers: AnswerLabels) -> PreviewTable:
    wanted = _columns(sheet, rows)
    needed = _needed(sheet, rows)
    aside = {*wanted[1:]} - needed if needed else set()
    headings = [(sheet.columns[i][1], sheet.columns[i][2], i in aside) for i in wanted]
    name = BY_CODE[sheet.register].name if sheet.register in BY_CODE else ""
    shown = [_row(sheet, row, wanted, answers) for row in rows]
    for at, i in enumerate(wanted):
        for row in shown if i in aside else ():
            row.cells[at].is_aside = True
    return PreviewTable(sheet, name, headings, shown)


def _needed(sheet: JobSheet, rows: list[JobRow]) -> set[int]:
    """The columns that are asked about or changed."""
    asked = {problem["field"] for row in rows for problem in row.problems}
    changed = {i for row in rows for i, (_, was) in enumerate(row.cells) if was is not None}
    return {i for i, (name, *_) in enumerate(sheet.columns) if name in asked} | changed


def _columns(sheet: JobSheet, rows: list[JobRow]) -> list[int]:
    """The first few, and every one that is asked about or changed."""
    needed = _needed(sheet, rows)
    rest = [i for i in range(len(sheet.columns)) if i not in needed]
    return sorted({*needed, *rest[: max(0, COLUMNS_SHOWN - len(needed))]})


def _row(sheet: JobSheet, row: JobRow, wanted: list[int], answers: AnswerLabels) -> ShownRow:
    row.sheet = sheet
    questions = []
    for at, problem in enumerate(row.problems):
        answer = _answer(answers, (sheet.file, sheet.sheet, row.line), problem)
        is_open = problem["kind"] != "repaired" and not problem["answered"] and not answer
        questions.append({**problem, "at": at, "said": answer, "open": is_open, "inside": False})
    asked = {question["field"]: question for question in questions if question["open"]}
    cells = []
    for i in wanted:
        name, heading, number = sheet.columns[i]
        words, was = row.cells[i]
        cut = cut_of(sheet, name, row.line)
        cells.append(PreviewCell(heading, number, words, was, asked.pop(name, None), cut))
    for cell in cells:
        if cell.asked:
            cell.asked["inside"] = True
    return ShownRow(row, cells, questions)


def _answer(answers: AnswerLabels, row: tuple[str, str, int], problem: dict[str, Any]) -> str:
    """What somebody has answered since the files were looked at; old answers are known already."""
    if problem["answered"]:
        return ""
    places = ((*row, problem["cell"]), (*row, WHOLE_ROW), all_rows_place(problem["question"]))
    return next((answers[place] for place in places if place in answers), "")
