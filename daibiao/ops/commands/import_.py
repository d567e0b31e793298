"""`daibiao import PATH...`: preview workbooks, and write them with `--commit`."""

import argparse
import shlex
import time
from collections.abc import Callable
from pathlib import Path

from daibiao.core.places.queries import period_of
from daibiao.core.registers.author import Author
from daibiao.lib.refusal import Refused
from daibiao.office.importing.actions import ImportRequest, confirm, preview, preview_with_figures
from daibiao.office.importing.plan.files import read_plan_file, write_plan_file
from daibiao.office.importing.resolve.verdicts import ImportVerdict
from daibiao.office.importing.review.editor.corrections import with_corrections
from daibiao.office.importing.review.questions.grouping import (
    GroupedQuestion,
    group_questions,
)
from daibiao.office.importing.review.questions.question_workbook import (
    read_answers,
    write_questions,
)
from daibiao.office.importing.review.questions.reading_sheet import read_corrections
from daibiao.office.importing.review.questions.trial_run import YearFigures, count_year
from daibiao.office.importing.write.import_run import walk
from daibiao.office.parsing.lines import ProblemSeverity
from daibiao.ops.import_report import details, summary, table_lines
from daibiao.ops.output import print_json, print_line, progress
from daibiao.ops.parser import parse_year
from daibiao.ops.town_arguments import find_town

QUIET_SECONDS = 2.0
PROSE_SUFFIXES = frozenset({".txt", ".docx", ".doc", ".wps", ".html"})
QUESTIONS_FILE = "questions.xlsx"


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
    parser.add_argument("--answers", type=Path, metavar="FILE", help="填好答复或改过读法的疑问表")
    parser.add_argument("--problems", type=Path, metavar="FILE.xlsx", help="把疑问和读法写成一张表")
    parser.add_argument(
        "--save-plan", type=Path, metavar="FILE", help="把各张表的读法写成 JSON 文件"
    )
    parser.add_argument(
        "--plan", type=Path, metavar="FILE", help="按这份读法读，写明的不再自动判断"
    )
    parser.add_argument(
        "--void-missing", action="store_true", help="作废预览中列出的、表里已经没有的记录"
    )
    parser.add_argument("--details", action="store_true", help="列出每张表的读法和已定的疑问")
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
    if args.answers:
        request = with_corrections(request, read_corrections(args.answers))

    def save_plan(verdict: ImportVerdict) -> None:
        if args.save_plan:
            write_plan_file((plan for file in verdict.files for plan in file.plans), args.save_plan)

    figures: YearFigures = {}
    if args.commit:  # inside the transaction: if the plan cannot be saved, nothing is written
        verdict = confirm(wish=request, by=Author.operator(), also=save_plan)
    elif args.json:
        save_plan(verdict := preview(wish=request))
    else:
        verdict, figures = preview_with_figures(wish=request)
        save_plan(verdict)
    if args.problems:
        write_questions(verdict, args.problems, args.answers)
    if args.json:
        questions = [question.as_json() for question in group_questions(verdict)]
        print_json(verdict.as_json() | {"questions": questions})
    else:
        if args.commit:
            period = period_of(request.township, request.year)
            figures = count_year(request.township, period, verdict.codes)
        tables = details(verdict) if args.details else table_lines(verdict)
        for line in (*tables, *summary(verdict, figures)):
            print_line(line)
        print_outcome(verdict, args)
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


def print_outcome(verdict: ImportVerdict, args: argparse.Namespace) -> None:
    """Say whether anything was written, and which command comes next."""
    print_line(_describe_writing(verdict) if verdict.committed else "只是预览，没有写入。")
    advice, command = _next_step(verdict, args)
    print_line(f"下一步，{advice}：")
    print_line(f"    {shlex.join(['daibiao', *map(str, command)])}")
    if not args.details:
        print_line("要看每张表的读法和已定的疑问，加 --details。")


def _describe_writing(verdict: ImportVerdict) -> str:
    """A batch is made also when all of its rows wait for answers, or were stored before."""
    sheets = [sheet for file in (*verdict.files, *verdict.along) for sheet in file.sheets]
    is_stored = any(
        sheet.counts["new"] or sheet.counts["changed"] or any(one.void for one in sheet.missing)
        for sheet in sheets
    )
    left = verdict.counts["doubtful"] + verdict.counts["wrong"]
    if is_stored:
        return f"已写入，批号 {verdict.batch}。" + (f"还有 {left} 行没有写入。" if left else "")
    return f"没有写入：{left} 行还有疑问。" if left else "没有写入：没有新增或更改的行。"


def _next_step(verdict: ImportVerdict, args: argparse.Namespace) -> tuple[str, list[object]]:
    town_and_year = ["--town", args.town, "--year", args.year]
    again = ["import", *args.paths, *town_and_year, *_kept_options(args)]
    waiting = [
        question
        for question in group_questions(verdict)
        if question.is_open and question.first.problem.kind is ProblemSeverity.DOUBTFUL
    ]
    if waiting:
        if args.problems:
            advice = f"在 {args.problems} 里填好“答复”后再预览"
            if not args.accept_suggestions and any(question.evidence for question in waiting):
                advice += "，未填的采纳有依据的建议"
                again.append("--accept-suggestions")
            # What an answer changes in a stored record is listed only by the next preview.
            return advice, [*again, "--answers", args.problems]
        if not args.answers and (flags := _flags_that_settle(waiting, verdict, args)):
            return "上面的疑问都照建议办的话", [*again, *flags, *(["--commit"] * args.commit)]
        if not args.answers or verdict.committed:
            return "把疑问写成一张表", [*again, "--problems", QUESTIONS_FILE]
    is_prose = all(Path(file.path).suffix.lower() in PROSE_SUFFIXES for file in verdict.files)
    if is_prose and not verdict.codes:
        return "这些若是通知或信息稿，改用 paste 读", ["paste", *args.paths, "--town", args.town]
    if verdict.committed:
        return "看全年的数字", ["figures", *town_and_year]
    return "写入", [*again, *(["--answers", args.answers] if args.answers else []), "--commit"]


def _flags_that_settle(
    waiting: list[GroupedQuestion], verdict: ImportVerdict, args: argparse.Namespace
) -> list[str]:
    """Return the options that answer all these questions; none if one needs its own answer."""
    doubted = {(file.path, one.sheet) for file in verdict.files for one in file.sheets if one.doubt}
    others = [question for question in waiting if (question.file, question.sheet) not in doubted]
    if others and (args.accept_suggestions or not all(question.evidence for question in others)):
        return []
    needed = {"--confirm-tables": len(others) < len(waiting), "--accept-suggestions": bool(others)}
    return [flag for flag, is_needed in needed.items() if is_needed]


def _kept_options(args: argparse.Namespace) -> list[object]:
    flags = {
        "--accept-suggestions": args.accept_suggestions,
        "--confirm-tables": args.confirm_tables,
        "--void-missing": args.void_missing,
    }
    plan = ["--plan", args.plan] if args.plan else []
    return [*plan, *(flag for flag, is_given in flags.items() if is_given)]
