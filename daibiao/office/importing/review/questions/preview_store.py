"""Stores a preview's results, so that its pages need not read the files again."""

import calendar
import datetime as dt
import re
from collections.abc import Iterator, Sequence
from dataclasses import asdict
from functools import cache
from typing import Any

from django.core.exceptions import FieldDoesNotExist
from django.db.models import ForeignKey, Model, Q

from daibiao.core.people.models import GroupRole
from daibiao.core.registers.columns import Kind
from daibiao.lib import dates
from daibiao.office.importing.drafts.draft import RowDraft
from daibiao.office.importing.models import Did, ImportJob, JobQuestion, JobRow, JobSheet
from daibiao.office.importing.models.jobs import FILE_ROUND
from daibiao.office.importing.resolve.decisions import NO_VALUE
from daibiao.office.importing.resolve.effect import PRECISION_MARKS
from daibiao.office.importing.resolve.line import ExaminedLine
from daibiao.office.importing.resolve.page_state import PageState
from daibiao.office.importing.resolve.question_keys import question_of, written_in
from daibiao.office.importing.resolve.verdicts import (
    ImportVerdict,
    RowProblem,
    RowState,
    SheetVerdict,
)
from daibiao.office.importing.review.questions.grouping import GroupedQuestion, GroupedQuestions
from daibiao.office.importing.write.job_files import ProgressReporter
from daibiao.office.parsing.formatting import format_suggestion, labels_of
from daibiao.office.parsing.lines import ImportLine, LineProblem, ProblemSeverity
from daibiao.office.parsing.years import to_calendar_date
from daibiao.records.catalogue import BY_CODE

RANKS = {
    RowState.WRONG: 0,
    RowState.DOUBTFUL: 1,
    RowState.CHANGED: 2,
    RowState.NEW: 3,
    RowState.SAME: 4,
    RowState.IGNORED: 5,
}
NUMERIC_KINDS = (Kind.NUMBER, Kind.MONEY)
_DAY = re.compile(r"(\d{4})\D+(\d{1,2})\D+\d{1,2}")
LAST_MONTH = 12
MAX_SHOWN_CHARS = 60


class PreviewRecorder:
    """An import listener that stores the sheets, rows and questions of a job's next preview.

    With `only_file` it stores those of one file, under the number FILE_ROUND.
    """

    def __init__(self, job: ImportJob, reporter: ProgressReporter, only_file: str = "") -> None:
        self.job, self.reporter, self.only_file = job, reporter, only_file
        self.round = FILE_ROUND if only_file else job.round + 1
        self._sheets: dict[int, JobSheet] = {}
        # left by an interrupted preview, or by the correction before this one
        outdated = Q(round__gt=job.round) | Q(round=self.round)
        JobSheet.objects.filter(outdated, job=job).delete()
        JobQuestion.objects.filter(outdated, job=job).delete()
        self._first_rows: dict[str, str] = {}
        self._questions = GroupedQuestions()

    def __call__(
        self, page_state: PageState, lines: Sequence[ExaminedLine], states: Sequence[RowState]
    ) -> None:
        self.reporter.done += len(lines)
        self.reporter.report_status(f"核对 {page_state.file} {page_state.page.sheet}")
        if page_state.workbook_id is not None or not self._is_stored(page_state.file):
            return
        self._collect_questions(page_state, lines)
        sheet = self._get_or_create_sheet(
            page_state.file, page_state.verdict, dict(page_state.page.headings)
        )
        rows = [
            self._build_row(sheet, examined, state)
            for examined, state in zip(lines, states, strict=True)
            if examined.problems or examined.line.kind == "data"
        ]
        JobRow.objects.bulk_create(rows, batch_size=500)

    def _is_stored(self, file: str) -> bool:
        return not self.only_file or file == self.only_file

    def _collect_questions(self, page_state: PageState, lines: Sequence[ExaminedLine]) -> None:
        headings = page_state.page.headings
        for examined in lines:
            for problem, answered in examined.problems:
                heading = headings.get(problem.field, "")
                asked = RowProblem(
                    examined.line.row, heading, problem, answered, examined.line.register
                )
                self._questions.add(page_state.file, page_state.page.sheet, asked)
                if (
                    problem.kind is not ProblemSeverity.REPAIRED
                    and asked.question not in self._first_rows
                ):
                    self._first_rows[asked.question] = describe_line(examined.line, headings)

    def finish(self, verdict: ImportVerdict) -> None:
        """Store the open questions and each sheet's counts, including sheets without lines."""
        files = [file for file in verdict.files if self._is_stored(file.path)]
        for file in files:
            for result in file.sheets:
                idle = {guess.key for guess in result.guesses if not guess.holds}
                for asked in (asked for asked in result.problems if asked.problem.key in idle):
                    self._questions.add(file.path, result.sheet, asked)  # no row carries these
        JobQuestion.objects.bulk_create(
            (self._build_question(question) for question in self._questions if question.is_open),
            batch_size=500,
        )
        place = 0
        for file in files:
            for result in file.sheets:
                sheet = self._get_or_create_sheet(file.path, result, {})
                sheet.place, sheet.counts = place, result.counts
                sheet.in_remark = result.only_in_remark
                sheet.unread = result.unconsulted
                sheet.uncounted = result.uncounted.as_json() if result.uncounted else {}
                sheet.missing = [asdict(record) for record in result.missing]
                sheet.guesses = [guess.as_json() for guess in result.guesses]
                sheet.notes = [*result.all_notes, *result.notices]
                sheet.summary = asdict(result.summary) if result.summary else {}
                if sheet.summary:
                    sheet.summary["effect"] = asdict(result.effect)
                    sheet.summary["warnings"] = result.warnings
                sheet.save()
                place += 1

    def _build_question(self, question: GroupedQuestion) -> JobQuestion:
        first = question.first
        details = serialize_problem(first.register, first.problem, answered=False)
        details["row"] = self._first_rows.get(question.mark, "")
        details["evidence"], details["message"] = question.evidence, question.message
        if not details["no_value"]:
            details["suggestion"] = question.suggestion or ""
        details["own"] = len(question.suggested) > 1
        return JobQuestion(
            job=self.job,
            round=self.round,
            mark=question.mark,
            register=first.register,
            heading=first.column[:200],
            told=details,
            rows=question.rows,
            backed=question.backed,
            file=question.file,
            sheet=question.sheet[:255],
            line=first.row,
        )

    def _get_or_create_sheet(
        self, file: str, verdict: SheetVerdict, headings: dict[str, str]
    ) -> JobSheet:
        if id(verdict) not in self._sheets:
            page = verdict.page
            self._sheets[id(verdict)] = JobSheet.objects.create(
                job=self.job,
                round=self.round,
                place=len(self._sheets),
                file=file,
                sheet=verdict.sheet[:255],
                register=verdict.code or "",
                why=verdict.why,
                table=verdict.table,
                doubt=verdict.doubt,
                header=page.header,
                places=page.places,
                unread=verdict.unread,
                top=[list(row) for row in page.top],
                layout=page.layout,
                nearest=list(page.nearest),
                columns=columns_of(verdict.code or "", headings),
                cuts=asdict(verdict.cuts) if verdict.cuts else {},
                unsure=verdict.is_unknown or (verdict.left_out and verdict.register is None),
            )
        return self._sheets[id(verdict)]

    def _build_row(self, sheet: JobSheet, examined: ExaminedLine, state: RowState) -> JobRow:
        line = examined.line
        before, more = describe_changes(examined.drafts, {name for name, *_ in sheet.columns})
        cells = [
            [format_cell_value(line.register, name, line.values.get(name)), before.get(name)]
            for name, *_ in sheet.columns
        ]
        problems = [
            serialize_problem(line.register, p, answered=answered)
            for p, answered in examined.problems
        ]
        row = JobRow(
            job=self.job,
            sheet=sheet,
            round=self.round,
            line=line.row,
            state=state.value,
            rank=RANKS[state],
            cells=cells,
            more=more if state is RowState.CHANGED else [],
            problems=problems,
        )
        row.alike = next((p["question"] for p in open_problems(row)), "")
        return row


def describe_line(line: ImportLine, headings: dict[str, str]) -> str:
    """Return a row's values under the sheet's headings, without phone and identity numbers."""
    columns = (
        c for c in BY_CODE[line.register].columns if c.kind not in (Kind.PHONE, Kind.ID_NUMBER)
    )
    cells = (
        f"{''.join(headings.get(c.field, '').split()) or c.heading}：{text}"
        for c in columns
        if (text := format_cell_value(line.register, c.field, line.values.get(c.field)))
    )
    return " · ".join(cell[:MAX_SHOWN_CHARS] for cell in (*cells, *line.remark_cells))


def format_cell_value(register: str, name: str, value: Any) -> str:
    if value is None or value == "":
        return ""
    if type(value) in (tuple, list):  # exact types: a name is a named tuple
        return "、".join(format_suggestion(register, name, part) for part in value)
    return format_suggestion(register, name, value)


def columns_of(code: str, headings: dict[str, str]) -> list[list[Any]]:
    """Return [field, heading, is numeric] for each column of the register that the sheet has."""
    if code not in BY_CODE:
        return []
    return [
        [column.field, column.heading, column.kind in NUMERIC_KINDS]
        for column in BY_CODE[code].columns
        if column.field in headings
    ]


def serialize_problem(register: str, problem: LineProblem, *, answered: bool) -> dict[str, Any]:
    labels = {} if problem.key else labels_of(register, problem.field)
    suggested = problem.suggestion is not None and problem.code not in NO_VALUE
    words = format_suggestion(register, problem.field, problem.suggestion) if suggested else ""
    words = problem.effect or words
    as_written = written_in(problem)
    choices = [*problem.choices, *(str(label) for label in labels.values())]
    if problem.code == "impossible_date":
        choices += near_days(as_written)
    if problem.code == "day_or_month":
        choices += both_days(as_written)
    return {
        "field": problem.field,
        "cell": problem.cell,
        "kind": problem.kind.value,
        "code": problem.code,
        "message": problem.message,
        "suggestion": words,
        "evidence": problem.evidence or "",
        "choices": [choice for choice in dict.fromkeys(choices) if choice != words],
        "written": as_written,
        "of_word": bool(problem.written) and problem.kind is ProblemSeverity.DOUBTFUL,
        "no_value": problem.code in NO_VALUE or bool(problem.key),
        "only_choices": bool(problem.key),
        "must": problem.code == "missing_value" and not _may_stay_empty(register, problem.field),
        "is_guess": bool(problem.group),
        "answered": answered,
        "question": question_of(register, problem),
    }


@cache
def _may_stay_empty(register: str, name: str) -> bool:
    """Whether a record can be saved with this field empty, so that 照原样 is a valid reply."""
    table: Any = BY_CODE[register].model
    *path, last = name.split("__")
    try:
        for part in path:
            table = table._meta.get_field(part).related_model
        return bool(table._meta.get_field(last).blank)
    except FieldDoesNotExist:
        return True


def both_days(written: str) -> list[str]:
    """Return both readings of an ambiguous date: 1/8/2021 is 8 January or 1 August."""
    read = dates.read(written)
    days = [to_calendar_date(reading.days[0], 0) for reading in (read, dates.day_first(read))]
    return [format_suggestion("", "", day) for day in days]


def near_days(written: str) -> list[str]:
    """Return replacements for an impossible date: the month's last day and the day after."""
    match = _DAY.search(written)
    year, month = (int(match[1]), int(match[2])) if match else (0, 0)
    if not 1 <= month <= LAST_MONTH or year < dt.MINYEAR:
        return []
    last = dt.date(year, month, calendar.monthrange(year, month)[1])
    return [format_suggestion("", "", day) for day in (last, last + dt.timedelta(days=1))]


def open_problems(row: JobRow) -> Iterator[dict[str, Any]]:
    """Yield the questions and errors that were unanswered at the time of the preview."""
    for problem in row.problems:
        if problem["kind"] != ProblemSeverity.REPAIRED and not problem["answered"]:
            yield problem


def describe_changes(
    drafts: Sequence[RowDraft], shown: set[str]
) -> tuple[dict[str, str], list[tuple[str, str, str]]]:
    """Return the old values of the shown columns, and (label, old, new) for other changes."""
    before: dict[str, str] = {}
    other_changes: list[tuple[str, str, str]] = []
    for draft in drafts:
        if draft.did is not Did.CHANGED or draft.known is None:
            continue
        if isinstance(draft.row, GroupRole) and draft.other_changes:  # the deputy only moves
            other_changes += draft.other_changes
            continue
        for attname, old in draft.before.items():
            field = next(f for f in draft.known._meta.concrete_fields if f.attname == attname)
            name = next((n for n in shown if n.rpartition("__")[2] == field.name), None)
            old_text = format_field_value(field, old)
            if name is not None:
                before[name] = old_text
            elif field.name not in PRECISION_MARKS:
                new = format_field_value(field, field.value_from_object(draft.known))
                other_changes.append((str(field.verbose_name), old_text, new))
    return before, other_changes


def format_field_value(field: Any, value: Any) -> str:
    if value is None or value == "":
        return "—"
    if isinstance(field, ForeignKey):
        table: Any = field.related_model
        row: Model | None = table._default_manager.filter(pk=value).first()
        return str(row) if row is not None else "—"
    labels = dict(field.flatchoices)
    return str(labels[value]) if value in labels else format_suggestion("", "", value)
