"""Store a user's answers to an import's questions, for one row or for all that raise them."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from typing import Any

from django.db import transaction

from daibiao.core.registers.author import Author
from daibiao.lib import dates
from daibiao.lib.refusal import Refused
from daibiao.office.importing.jobs.lifecycle import save_answers
from daibiao.office.importing.merge.questions import KEEP_RECORD, VOID_RECORD
from daibiao.office.importing.models.jobs import FILE_ROUND, ImportJob, JobQuestion, JobRow
from daibiao.office.importing.plan.guesses import GuessKind
from daibiao.office.importing.resolve.decisions import (
    AS_SUGGESTED,
    WHOLE_ROW,
    DecisionKind,
    all_rows_place,
    parse_reply,
    read_value,
)
from daibiao.office.importing.review.questions.question_workbook import (
    SEVERITY_LABELS,
    build_question_workbook,
    with_choices,
)
from daibiao.office.parsing.lines import ImportLine, LineProblem, ProblemSeverity
from daibiao.office.parsing.origins import FROM_ANSWER, LineValues
from daibiao.records.catalogue import BY_CODE

SKIPPED = "不登记"
MAX_REPLY_CHARS = 200
CHUNK = 500
Years = dict[str, Any]


class NotUnderstood(Refused):
    """The answer cannot be used for that cell."""


class NotAsked(Refused):
    """The question no longer exists, because the files were previewed again."""


@transaction.atomic
def answer_everywhere(*, job: ImportJob, question: str, reply: str, by: Author) -> int:
    """Answer a question for all its rows and return their number.

    Raises NotUnderstood, NotAsked.
    """
    by.must_write(job.township_id)
    # The grid also shows the questions that a correction has just raised.
    same = JobQuestion.objects.filter(job=job, round__in=(job.round, FILE_ROUND), mark=question)
    asked = same.first()
    if asked is None:
        raise NotAsked("这个疑问刚才重新核对时已经没有了，不用再答。")
    reply = reply.strip()[:MAX_REPLY_CHARS]
    if reply != SKIPPED or asked.told.get("only_choices"):
        day = BY_CODE[asked.register].day
        validate_reply(asked.register, asked.told, reply, {day: _YearOnly(job.year)})
    save_answers(job=job, answers=[(*all_rows_place(question), reply)], by=by)
    same.update(said=reply)
    return int(asked.rows)


def questions_like(question: JobQuestion, among: Iterable[JobQuestion]) -> list[JobQuestion]:
    """Return the questions, itself included, that offer the same choices about other rows."""

    def kind_of(one: JobQuestion) -> tuple[Any, ...]:
        return one.file, one.sheet, one.register, *map(one.told.get, ("code", "field", "choices"))

    if not question.told.get("only_choices") or question.told["code"] in {*GuessKind}:
        return [question]
    return [other for other in among if kind_of(other) == kind_of(question)]


@transaction.atomic
def answer_alike(*, job: ImportJob, question: str, reply: str, by: Author) -> int:
    """Give one reply to an import question and to the unanswered ones with its choices.

    Returns the number of rows answered. Raises NotUnderstood, NotAsked.
    """
    shown = JobQuestion.objects.filter(job=job, round__in=(FILE_ROUND, job.round))
    asked = shown.filter(mark=question).order_by("round").first()
    alike = questions_like(asked, shown.filter(round=asked.round, said="")) if asked else []
    marks = dict.fromkeys([question, *(similar.mark for similar in alike)])
    return sum(answer_everywhere(job=job, question=mark, reply=reply, by=by) for mark in marks)


@transaction.atomic
def take_suggestions(*, job: ImportJob, by: Author) -> tuple[int, int]:
    """Accept every suggested reply with evidence; return the numbers of questions and rows."""
    by.must_write(job.township_id)
    backed = [question for question in open_questions(job) if question.is_backed]
    answers = [(*all_rows_place(question.mark), AS_SUGGESTED) for question in backed]
    save_answers(job=job, answers=answers, by=by)
    _questions(job).filter(pk__in=[question.pk for question in backed]).update(said=AS_SUGGESTED)
    return len(backed), sum(question.rows for question in backed)


@transaction.atomic
def answer_guesses(*, job: ImportJob, keys: Collection[str], reply: str, by: Author) -> int:
    """Store the clerk's reply to the table assumptions with these keys; return how many.

    Without a `reply` each assumption is confirmed. An earlier reply is replaced. Raises NotAllowed,
    NotAsked, NotNow, NotUnderstood.
    """
    by.must_write(job.township_id)
    shown = job.sheets.filter(round=job.round).only("guesses")
    choices = {
        guess["question"]: guess["choices"]
        for sheet in shown
        for guess in sheet.guesses
        if guess["question"] in keys
    }
    if not choices:
        raise NotAsked("没有选中要答复的内容，或者它刚才重新核对时已经没有了。")
    if reply and any(reply not in offered for offered in choices.values()):
        raise NotUnderstood("请点列出的一个答复。")
    answers = [(*all_rows_place(key), reply or offered[0]) for key, offered in choices.items()]
    save_answers(job=job, answers=answers, by=by)
    _questions(job).filter(mark__in=choices).update(said=reply or AS_SUGGESTED)
    return len(choices)


def answer_missing(*, job: ImportJob, question: str, void: bool, by: Author) -> int:
    """Store whether to void or keep an imported record that its sheet no longer lists.

    An empty `question` means all such records. Returns the number of replies stored.
    """
    listed = (missing for sheet in job.sheets.filter(round=job.round) for missing in sheet.missing)
    marks = [missing["question"] for missing in listed if question in ("", missing["question"])]
    reply = VOID_RECORD if void else KEEP_RECORD
    return save_answers(job=job, answers=[(*all_rows_place(mark), reply) for mark in marks], by=by)


def open_questions(job: ImportJob) -> list[JobQuestion]:
    """Return the unanswered questions, those that block most rows first.

    A preview that began before an answer was given asks again; the one after it will not.
    """
    given = collect_answers(job) if job.is_stale else {}
    unanswered = _questions(job).filter(said="")
    return [question for question in unanswered if all_rows_place(question.mark) not in given]


def _questions(job: ImportJob) -> Any:
    return JobQuestion.objects.filter(job=job, round=job.round)


@transaction.atomic
def answer(*, row: JobRow, cell: str, reply: str, alike: bool, by: Author) -> int:
    """Answer one row, or with `alike` all rows with the same question; return their number.

    Raises NotAllowed, NotAsked, NotUnderstood.
    """
    by.must_write(row.job.township_id)
    reply = reply.strip()[:MAX_REPLY_CHARS]
    if cell == WHOLE_ROW:
        save_answers(job=row.job, answers=[(*_place(row), WHOLE_ROW, reply)], by=by)
        return 1
    problem = next((p for p in row.problems if p["cell"] == cell), None)
    if problem is None:
        raise NotAsked("这一格已经没有疑问了，不用再答。")
    if alike:
        return answer_everywhere(job=row.job, question=problem["question"], reply=reply, by=by)
    validate_reply(row.sheet.register, problem, reply, _years_by_field(row))
    save_answers(job=row.job, answers=[(*_place(row), cell, reply)], by=by)
    return 1


def _place(row: JobRow) -> tuple[str, str, int]:
    return row.sheet.file, row.sheet.sheet, row.line


def validate_reply(register: str, problem: dict[str, Any], reply: str, values: Years) -> None:
    """Raise NotUnderstood if the import could not use the reply."""
    line, asked = (
        ImportLine(register, 0, LineValues(values, FROM_ANSWER), {}),
        _load_problem(problem),
    )
    if not reply:
        raise NotUnderstood("还没有写答复。请点一个建议，或者写上正确的内容。")
    if problem.get("only_choices"):
        usable = reply in problem["choices"]
    elif problem["kind"] == ProblemSeverity.WRONG:
        usable = problem["field"] and read_value(reply, line, asked) is not None
    else:
        usable = parse_reply(reply, line, asked).way is not DecisionKind.WAIT
    if not usable:
        raise NotUnderstood(f"“{reply}”放不进这一格。{_hint(problem)}")


def _hint(problem: dict[str, Any]) -> str:
    if problem["choices"]:
        return f"可以写：{'、'.join(problem['choices'][:8])}。"
    if not problem["field"]:
        return "这一行要么改原表，要么不登记。"
    return "日期写成 2025年9月30日，数只写数字。"


def _years_by_field(row: JobRow) -> Years:
    """Return the year of each date in the row, which completes a reply that has none."""
    values = {}
    for (name, *_), (words, _) in zip(row.sheet.columns, row.cells, strict=False):
        days = dates.read_text(words).days if words else ()
        if days and days[0].year and days[0].month and days[0].day:
            values[name] = _YearOnly(days[0].year)
    return values


class _YearOnly:
    """A stand-in for a date, which has only a `year`."""

    def __init__(self, year: int) -> None:
        self.year = year


def _load_problem(details: dict[str, Any]) -> LineProblem:
    return LineProblem(
        ProblemSeverity(details["kind"]),
        details["code"],
        details["message"],
        details["field"],
        details["cell"],
        details["suggestion"] or None,
    )


def collect_answers(job: ImportJob) -> dict[tuple[Any, ...], str]:
    """Return the job's answers by (file, sheet, row, cell)."""
    return {tuple(answer[:4]): answer[4] for answer in job.answers}


def workbook_of(job: ImportJob) -> bytes:
    """Return the job's questions as a workbook to fill in and upload."""
    return build_question_workbook(map(_question_line, _questions(job)), _per_row_lines(job))


def _question_line(question: JobQuestion) -> Sequence[str]:
    line = _line(
        (question.file, question.sheet, str(question.line)),
        question.heading,
        question.told,
        question.said,
    )
    return (*line, str(question.rows), question.mark)


def _per_row_lines(job: ImportJob) -> Iterator[Sequence[str]]:
    asked = JobRow.objects.filter(job=job, round=job.round).exclude(problems=[])
    answers = collect_answers(job)
    for row in asked.select_related("sheet").iterator(chunk_size=CHUNK):
        headings = {name: heading for name, heading, _ in row.sheet.columns}
        for problem in row.problems:
            file, sheet, line = _place(row)
            answered = answers.get((file, sheet, line, problem["cell"]), "")
            heading = headings.get(problem["field"], "")
            yield _line((file, sheet, str(line)), heading, problem, answered)


def _line(where: Sequence[str], heading: str, problem: dict[str, Any], reply: str) -> Sequence[str]:
    """Return the cells of one row's question, in the order of `PER_ROW_HEADINGS`."""
    return (
        *where,
        heading,
        problem["cell"],
        SEVERITY_LABELS[ProblemSeverity(problem["kind"])],
        with_choices(problem["message"], problem["choices"] if problem.get("only_choices") else ()),
        problem["suggestion"],
        problem["evidence"],
        reply,
    )
