"""Write an import's questions to a workbook for the user to fill in, and read the answers.

Its first sheet has one line for each question: an answer there holds for every row that asks it.
The second has every row, for whoever wants to answer one of them differently. The command adds a
third, `reading_sheet.py`.
"""

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from daibiao.lib.atomic_write import write_atomically
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import read
from daibiao.lib.sheets.table import SheetColumn, SheetRow, SheetTable, write
from daibiao.office.importing.resolve.decisions import AS_SUGGESTED, Place, all_rows_place
from daibiao.office.importing.resolve.verdicts import ImportVerdict, RowProblem
from daibiao.office.importing.review.questions.grouping import (
    PER_ROW_LABEL,
    GroupedQuestion,
    group_questions,
)
from daibiao.office.importing.review.questions.reading_sheet import (
    build_reading_sheet,
    read_corrections,
)
from daibiao.office.parsing.lines import ProblemSeverity

FILE = "文件"
SHEET = "工作表"
ROW = "行"
COLUMN = "栏目"
CELL = "单元格"
KIND = "类别"
MESSAGE = "疑问"
SUGGESTION = "建议"
EVIDENCE = "依据"
ANSWER = "答复"
ROW_COUNT = "几行这样问"
MARK = "疑问编号"
PER_ROW_HEADINGS = (FILE, SHEET, ROW, COLUMN, CELL, KIND, MESSAGE, SUGGESTION, EVIDENCE, ANSWER)
HEADING = (*PER_ROW_HEADINGS, ROW_COUNT, MARK)
WIDTHS = {FILE: 24, SHEET: 16, MESSAGE: 48, SUGGESTION: 18, EVIDENCE: 30, ANSWER: 18, MARK: 20}
TOP_LINES = 10
SEVERITY_LABELS = {
    ProblemSeverity.DOUBTFUL: "存疑",
    ProblemSeverity.WRONG: "有错",
    ProblemSeverity.REPAIRED: "提示",
}
REQUIRED_HEADINGS = (FILE, SHEET, ROW, CELL, ANSWER)
Row = Sequence[str]
Line = dict[str, str]  # a row by its headings


class NotOurQuestions(Refused):
    """The file is not a sheet of questions that this program wrote."""


def write_questions(verdict: ImportVerdict, path: Path, answered: Path | None = None) -> None:
    """Write an import's questions to a workbook, keeping the replies in the file `answered`."""
    earlier = _read_answered_lines(answered) if answered else {}
    corrections = read_corrections(answered) if answered else []
    per_row = (
        line_of(file.path, sheet.sheet, asked)
        for file in (*verdict.files, *verdict.along)
        for sheet in file.sheets
        for asked in sheet.problems
    )
    questions = map(question_line, group_questions(verdict))
    general = {place: line for place, line in earlier.items() if line[MARK]}
    single = {place: line for place, line in earlier.items() if not line[MARK]}
    workbook = build_question_workbook(
        _with_answers(questions, general, HEADING),
        _with_answers(per_row, single, PER_ROW_HEADINGS),
        build_reading_sheet(verdict, corrections),
    )
    write_atomically(path, workbook)


def _with_answers(
    rows: Iterable[Row], answered: dict[Place, Line], headings: Sequence[str]
) -> Iterator[Row]:
    """Yield the question rows with earlier replies filled in, then the replies left over."""
    left = dict(answered)
    for row in rows:
        line = dict(zip(headings, row, strict=True))
        # Of two questions about one cell only the first gets the answer, so it stands once.
        if earlier := left.pop(_place_of(line), None):
            line[ANSWER] = earlier[ANSWER]
        yield [*line.values()]
    for line in left.values():
        yield [line[name] for name in headings]


def build_question_workbook(
    questions: Iterable[Row], per_row: Iterable[Row], *more: SheetTable
) -> bytes:
    return write(
        _table(
            "疑问",
            "导入疑问（一种问题答一次，几行都算；答复后面加“以后都这样”，以后的表也照此读）",
            HEADING,
            questions,
        ),
        _table("逐行", "逐行（只有个别行要另外答时才填）", PER_ROW_HEADINGS, per_row),
        *more,
    )


def _table(tab: str, title: str, heading: Sequence[str], lines: Iterable[Row]) -> SheetTable:
    columns = tuple(SheetColumn(heading=text, width=WIDTHS.get(text, 12)) for text in heading)
    return SheetTable(
        tab=tab, title=title, columns=columns, rows=(SheetRow(cells=cells) for cells in lines)
    )


def with_choices(message: str, choices: Sequence[str]) -> str:
    """Return a question's text with its allowed replies appended, if it has any."""
    return f"{message}（请答复“{'”或“'.join(choices)}”）" if choices else message


def line_of(file: str, sheet: str, asked: RowProblem, reply: str = "") -> Row:
    """Return the workbook cells for one row's question, in the order of `PER_ROW_HEADINGS`."""
    problem = asked.problem
    details = (
        SEVERITY_LABELS[problem.kind],
        with_choices(problem.message, problem.choices if problem.key else ()),
        asked.suggestion or "",
        problem.evidence or "",
    )
    return (file, sheet, str(asked.row), asked.column, problem.cell, *details, reply)


def question_line(question: GroupedQuestion) -> Row:
    """Return a grouped question's workbook cells in `HEADING` order, located at its first row."""
    line = list(line_of(question.file, question.sheet, question.first))
    if not question.first.problem.key:
        line[HEADING.index(MESSAGE)] = question.message_with_own_heading
    line[HEADING.index(SUGGESTION)] = question.suggestion or ""
    line[HEADING.index(EVIDENCE)] = question.evidence
    return (*line, str(question.rows), question.mark)


def read_answers(path: Path) -> dict[Place, str]:
    """Return the replies in a filled questions workbook, by (file, sheet, row, cell).

    A reply for all rows has the key from `all_rows_place`. Raises NotOurQuestions.
    """
    return {place: line[ANSWER] for place, line in _read_answered_lines(path).items()}


def _read_answered_lines(path: Path) -> dict[Place, Line]:
    lines: dict[Place, Line] = {}
    is_ours = False
    for sheet in read(path):
        for top, row in enumerate(sheet.rows[:TOP_LINES]):
            heading = [str(value).strip() for value in row]
            if all(name in heading for name in REQUIRED_HEADINGS):
                for line in _parse_lines(sheet.rows[top + 1 :], heading):
                    lines[_place_of(line)] = line
                is_ours = True
                break
    if not is_ours:
        raise NotOurQuestions(
            f"{path.name} 不是疑问表：表头要有“{'、'.join(REQUIRED_HEADINGS)}”。"
            "请用 --problems 生成后填写“答复”一栏。"
        )
    return lines


def _parse_lines(rows: list[list[object]], heading: list[str]) -> Iterator[Line]:
    """Yield the questions workbook's rows that have an answer."""
    for row in rows:
        line = dict.fromkeys(HEADING, "") | dict(zip(heading, map(_text, row), strict=False))
        if not line[ANSWER] or not line[ROW].isdigit():
            continue
        is_copy = line[ANSWER] in (line[SUGGESTION], PER_ROW_LABEL)
        if is_copy and line[ANSWER].startswith(PER_ROW_LABEL):
            line[ANSWER] = AS_SUGGESTED
        yield line


def _place_of(line: Line) -> Place:
    if mark := line.get(MARK):
        return all_rows_place(mark)
    return line[FILE], line[SHEET], int(line[ROW]), line[CELL]


def _text(value: object) -> str:
    if isinstance(value, float) and value.is_integer():
        return str(int(value))
    return str(value).strip() if value is not None else ""
