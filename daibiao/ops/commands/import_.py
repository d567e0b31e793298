"""`daibiao import PATH...`: preview workbooks, and write them with `--commit`."""

from __future__ import annotations

import argparse
import time
from collections.abc import Callable
from pathlib import Path

from daibiao.exchange.actions import ImportRequest, confirm, preview
from daibiao.exchange.plan.files import read_plan_file, write_plan_file
from daibiao.exchange.plan.guesses import Guess, SettledBy
from daibiao.exchange.resolve.verdicts import SheetVerdict, Verdict
from daibiao.exchange.review.questions.grouping import (
    GroupedQuestion,
    GroupedQuestions,
    group_questions,
)
from daibiao.exchange.review.questions.question_workbook import (
    read_answers,
    with_choices,
    write_questions,
)
from daibiao.exchange.write.import_run import walk
from daibiao.lib.refusal import Refused
from daibiao.ops.output import print_json, print_line, progress
from daibiao.ops.parser import parse_year
from daibiao.ops.town_arguments import find_town
from daibiao.reading.flaws import TOTAL_DIFFERS
from daibiao.reading.lines import Severity
from daibiao.registers.author import Author

QUIET_SECONDS = 2.0
SETTLED_BY = {
    SettledBy.SHEET: "按表里的数",
    SettledBy.SUGGESTION: "按建议",
    SettledBy.USER: "按答复",
    SettledBy.EARLIER: "按以前的答复",
}
STATES = (
    ("new", "新增"),
    ("changed", "更改"),
    ("same", "相同"),
    ("doubtful", "存疑"),
    ("wrong", "有错"),
    ("ignored", "不是记录"),
)


class NoSuchPath(Refused):
    """A path that was given is not there, or holds no file."""


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("paths", nargs="+", type=Path, metavar="PATH", help="台账文件或文件夹")
    parser.add_argument("--town", required=True, metavar="CODE", help="乡镇代码")
    parser.add_argument("--year", required=True, type=parse_year, metavar="YYYY", help="台账的年度")
    parser.add_argument("--commit", action="store_true", help="写入；不加只预览")
    parser.add_argument(
        "--accept-suggestions", action="store_true", help="有依据的建议全部采纳，没有依据的仍等人定"
    )
    parser.add_argument(
        "--confirm-tables", action="store_true", help="看不出是不是人大的表，全部确认是人大的台账"
    )
    parser.add_argument("--answers", type=Path, metavar="FILE", help="填好“答复”的疑问表")
    parser.add_argument("--problems", type=Path, metavar="FILE.xlsx", help="把疑问写成一张表")
    parser.add_argument(
        "--save-plan", type=Path, metavar="FILE", help="把各张表的读法写成 JSON 文件"
    )
    parser.add_argument(
        "--plan", type=Path, metavar="FILE", help="按这份读法读，写明的不再自动判断"
    )
    parser.add_argument(
        "--void-missing", action="store_true", help="作废预览中列出的、表里已经没有的记录"
    )
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def run(args: argparse.Namespace) -> int:
    request = ImportRequest(
        township=find_town(args.town),
        year=args.year,
        files=find_workbooks(args.paths),
        accept=args.accept_suggestions,
        answers=read_answers(args.answers) if args.answers else {},
        progress=throttled_progress(),
        plans=read_plan_file(args.plan) if args.plan else (),
        void_missing=args.void_missing,
        confirm_tables=args.confirm_tables,
    )

    def save_plan(verdict: Verdict) -> None:
        if args.save_plan:
            write_plan_file((plan for file in verdict.files for plan in file.plans), args.save_plan)

    if args.commit:  # inside the transaction: if the plan cannot be saved, nothing is written
        verdict = confirm(wish=request, by=Author.operator(), also=save_plan)
    else:
        save_plan(verdict := preview(wish=request))
    if args.problems:
        write_questions(verdict, args.problems)
    if args.json:
        questions = [question.as_json() for question in group_questions(verdict)]
        print_json(verdict.as_json() | {"questions": questions})
    else:
        print_verdict(verdict)
    return 1 if verdict.to_look_at else 0


def find_workbooks(paths: list[Path]) -> list[tuple[str, Path]]:
    for path in paths:
        if not path.exists():
            raise NoSuchPath(f"没有 {path} 这个文件或文件夹，请核对路径。")
    files = list(walk(paths))
    if not files:
        raise NoSuchPath("文件夹里没有文件，请核对路径。")
    return files


def throttled_progress() -> Callable[[str], None]:
    """Progress lines, at most one a second, once the work has taken more than two seconds."""
    due = time.monotonic() + QUIET_SECONDS

    def print_progress(line: str) -> None:
        nonlocal due
        if time.monotonic() >= due:
            progress(f"{line}…")
            due = time.monotonic() + 1

    return print_progress


def print_verdict(verdict: Verdict) -> None:
    for file in (*verdict.files, *verdict.along):
        before = "（以前导入、还等着的行）" if file in verdict.along else ""
        for sheet in file.sheets:
            counts = "，".join(
                f"{word}{sheet.counts[state]}" for state, word in STATES if sheet.counts[state]
            )
            what = "没有读入" if sheet.register is None else counts or "没有记录"
            print_line(f"{file.path} · {sheet.sheet}{before}：{sheet.why}；{what}")
            _print_sheet_details(file.path, sheet)
    total = verdict.counts
    print_line("合计：" + "，".join(f"{word}{total[state]}" for state, word in STATES))
    done = f"已写入，批号 {verdict.batch}。" if verdict.committed else "只是预览，没有写入。"
    print_line(done)
    if left := total["doubtful"] + total["wrong"]:
        print_line(f"还有 {left} 行没有写入。")
        print_line("用 --problems 疑问.xlsx 把疑问写成表，填好后用 --answers 交回。")


def _print_sheet_details(file: str, sheet: SheetVerdict) -> None:
    """Print unread columns, uncounted and missing rows, and each question once."""
    for label, listed in (("记入备注的列", sheet.in_remark), ("没有读入的列", sheet.not_stored)):
        if columns := "、".join(f"{heading}（{cells}格）" for heading, cells in listed):
            print_line(f"    {label}：{columns}")
    if sheet.uncounted:
        print_line(f"    {sheet.uncounted.rows}行已登记，但不计入任何数字：{sheet.uncounted.why}")
    for missing in sheet.missing:
        print_line(f"    表里已经没有，{'作废' if missing.void else '仍保留'}：{missing.record}")
    if sheet.doubt:
        print_line("    确认的办法：加 --confirm-tables，或在 --problems 写出的疑问表里逐张答复。")
    else:
        _print_questions(file, sheet)


def _print_questions(file: str, sheet: SheetVerdict) -> None:
    for line in (*map(_format_guess, sheet.guesses), *sheet.all_notes):
        print_line(f"    {line}")
    questions, guessed = GroupedQuestions(), {guess.key for guess in sheet.guesses}
    for problem in sheet.problems:
        if problem.problem.key not in guessed:
            questions.add(file, sheet.sheet, problem)
    for question in questions:
        print_line(f"    {_format_question(question)}")


def _format_guess(guess: Guess) -> str:
    evidence = f"（依据：{guess.evidence}）" if guess.evidence else ""
    if guess.answer:
        return f"{guess.sentence}{evidence} {SETTLED_BY[guess.settled_by]}：{guess.answer}"
    return f"待确认：{with_choices(guess.sentence, guess.choices)}{evidence}"


def _format_question(question: GroupedQuestion) -> str:
    problem = question.first.problem
    word = {Severity.DOUBTFUL: "存疑", Severity.WRONG: "有错"}.get(problem.kind, "已更正")
    word = "请核对" if problem.code == TOTAL_DIFFERS else word
    rows = f"等{question.rows}行" if question.rows > 1 else ""
    evidence = f"（依据：{question.evidence}）" if question.evidence else ""
    return f"第{question.first.row}行 {problem.cell}{rows} {word}：{problem.message}{evidence}"
