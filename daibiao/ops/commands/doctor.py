"""`daibiao doctor`: run the health checks and report problems."""

import argparse
from collections.abc import Iterator

from django.db import DatabaseError

from daibiao.core.model_service.actions import try_service, try_whole_sheet
from daibiao.core.model_service.failures import ModelFailed
from daibiao.core.model_service.queries import configured_service
from daibiao.core.people.double_seats import join_double_seats
from daibiao.core.registers import search
from daibiao.core.registers.author import Author
from daibiao.office.importing.review.recovery.detection import find_overwrites
from daibiao.office.importing.review.recovery.restore import dismiss, restore
from daibiao.ops.checks import CHECKS, Check
from daibiao.ops.error_messages import describe_error
from daibiao.ops.output import print_json, print_line, progress

EXIT_PROBLEMS = 1


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--mend", action="store_true", help="先重建检索索引，再检查")
    parser.add_argument(
        "--restore-overwritten",
        nargs="*",
        type=int,
        metavar="编号",
        help="先恢复被导入覆盖的记录，现记录同时保留；不写编号则全部恢复",
    )
    parser.add_argument(
        "--dismiss-overwritten",
        nargs="+",
        type=int,
        metavar="编号",
        help="确认这些记录是有意替换的，不再提醒",
    )
    parser.add_argument(
        "--full", action="store_true", help="每个乡镇每一年的数都逐行重数，较慢；默认只重数一年"
    )
    parser.add_argument("--join-seats", action="store_true", help="先合并重复登记的代表资格")
    parser.add_argument("--polish", action="store_true", help="另向大模型服务试发虚构的文字")
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def run(args: argparse.Namespace) -> int:
    if args.mend:
        progress(f"检索索引已按{search.build()}行台账重建。")
    _review_overwrites(args.restore_overwritten, args.dismiss_overwritten)
    if args.join_seats:
        progress(f"已合并{join_double_seats(township=None, by=Author.operator())}条代表资格。")
    results = []
    checks = [*CHECKS]
    if args.polish:
        checks.append(Check(code="polish", name="大模型服务", problems=_polish_problems))
    for check in checks:
        progress(f"检查{check.name}……")
        problems = list(run_check(check, is_full=args.full))
        sound = not problems or check.advises
        results.append({"code": check.code, "name": check.name, "ok": sound, "problems": problems})
    is_sound = all(report["ok"] for report in results)
    if args.json:
        print_json({"ok": is_sound, "checks": results})
    else:
        for check, result in zip(checks, results, strict=True):
            print_line(
                f"{_mark(sound=bool(result['ok']), advises=bool(result['problems']))} {check.name}"
            )
            if isinstance(result["problems"], list):
                for problem in result["problems"]:
                    print_line(f"    {problem}")
    return 0 if is_sound else EXIT_PROBLEMS


def _polish_problems() -> Iterator[str]:
    service = configured_service(None)
    if service is None:
        yield "没有开通大模型服务。请在“设置 › 大模型服务”里开通。"
        return
    try:
        try_service(service)
        try_whole_sheet(service)
    except ModelFailed as error:
        yield error.with_detail


def _review_overwrites(to_restore: list[int] | None, to_dismiss: list[int] | None) -> None:
    """Dismiss first, so that an empty `to_restore` (meaning all) leaves those out."""
    by = Author.operator()
    if to_dismiss:
        progress(f"已确认{dismiss(numbers=to_dismiss, by=by)}条记录无需恢复。")
    if to_restore is not None:
        numbers = to_restore or [found.note.pk for found in find_overwrites()]
        outcome = restore(numbers=numbers, by=by)
        for message in (f"已恢复{outcome.restored}条记录。", *outcome.failures):
            progress(message)
        if outcome.restored:
            progress("现记录可能沿用了原记录的电话、办理情况等内容，请核对。")


def run_check(check: Check, *, is_full: bool = False) -> Iterator[str]:
    """Run a check, reporting a database or OS error as a problem so that the others still run."""
    try:
        yield from check.thorough(progress) if is_full and check.thorough else check.problems()
    except (DatabaseError, OSError) as error:
        yield describe_error(error)


def _mark(*, sound: bool, advises: bool) -> str:
    return "不好" if not sound else "提醒" if advises else "完好"
