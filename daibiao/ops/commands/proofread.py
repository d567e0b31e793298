"""`daibiao proofread FILE`: proofread a text; without `--town` no database is needed."""

import argparse
import sys
from dataclasses import asdict, replace
from pathlib import Path

from daibiao.lib.refusal import Refused
from daibiao.ops.output import print_json, print_line, progress
from daibiao.ops.parser import UsageError, parse_day, parse_year
from daibiao.settings import CONFIGURATION
from daibiao.text.documents.parsed_document import ParsedDocument, describe_omissions
from daibiao.text.documents.reader import parse_document
from daibiao.text.proofreading.facts import Facts, HouseStyle
from daibiao.text.proofreading.language_model.proofreader import (
    CODE,
    ModelProofreader,
    findings,
    paragraphs_of,
)
from daibiao.text.proofreading.rule import Finding
from daibiao.text.proofreading.rules import CODES
from daibiao.text.proofreading.run import proofread
from daibiao.text.proofreading.typos.bigrams import reduced_notice

LEVELS = {"error": "错误", "warning": "疑问", "hint": "提示"}


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "file", type=Path, metavar="FILE", help="要校对的文稿（.docx .doc .wps .pdf .txt）"
    )
    parser.add_argument("--town", metavar="CODE", help="拿这个乡镇的台账来对")
    parser.add_argument(
        "--year",
        type=parse_year,
        metavar="YYYY",
        help="和 --town 一起用：年度；不写就取标题里的年份",
    )
    parser.add_argument(
        "--as-of",
        type=parse_day,
        metavar="DATE",
        help="和 --town 一起用：截至哪一天，如 2025-11-20",
    )
    parser.add_argument("--hints", action="store_true", help="逐条列出提示；不写就只报提示的条数")
    parser.add_argument(
        "--ignore",
        action="append",
        default=[],
        metavar="RULE",
        help="不用这条规则，如 C103；可以写多次",
    )
    parser.add_argument(
        "--accept", action="append", default=[], metavar="WORD", help="这个词不算错；可以写多次"
    )
    parser.add_argument("--json", action="store_true", help="输出一个 JSON 文档")


def run(args: argparse.Namespace) -> int:
    if args.year or args.as_of:
        raise UsageError("--year 和 --as-of 是拿台账对数字用的，请加上 --town，或者去掉它们。")
    return check(parse_document(args.file), Facts(), args)


def check(document: ParsedDocument, facts: Facts, args: argparse.Namespace) -> int:
    """Print the findings. Return 1 if there are any or a part of the body was not read, else 0."""
    text, style = document.text, _with_options(facts.style, args)
    everything = with_second_look(text, tuple(proofread(text, replace(facts, style=style))))
    found = [finding for finding in everything if not finding.is_silenced(text, style)]
    left_out, notices = (
        describe_omissions(document.lost),
        [*filter(None, (document.notice, reduced_notice()))],
    )
    if args.json:
        print_json({"findings": [*map(asdict, found)], "left_out": left_out, "notices": notices})
    else:
        _print(found, show_hints=args.hints)
        for thing in left_out:
            print_line(f"没有校对：{thing}")
        if not found:
            print_line(
                "读到的部分没有发现问题。" if left_out or document.notice else "没有发现问题。"
            )
        for notice in notices:
            progress(notice)
    return 1 if found or document.lacks_text else 0


def _with_options(style: HouseStyle, args: argparse.Namespace) -> HouseStyle:
    codes = {code.upper() for code in args.ignore}
    if unknown := codes - CODES - {CODE}:
        progress(
            f"没有这条规则：{'、'.join(sorted(unknown))}，照常校对。代码见使用说明里的校对规则。"
        )
    return replace(
        style,
        disabled_rules=style.disabled_rules | codes,
        accepted_words=(*style.accepted_words, *filter(None, args.accept)),
    )


def with_second_look(text: str, first: tuple[Finding, ...]) -> tuple[Finding, ...]:
    """Add the language model's findings to `first`, if a model is installed."""
    model = ModelProofreader(CONFIGURATION.data)
    if not model.is_ready:
        return first
    try:
        return tuple(sorted([*first, *_model_findings(text, model, first)]))
    except Refused as refusal:  # keep the rule findings if the model is damaged
        progress(str(refusal))
        return first


def _model_findings(
    text: str, model: ModelProofreader, rule_findings: tuple[Finding, ...]
) -> tuple[Finding, ...]:
    paragraphs = paragraphs_of(text)
    cached = model.memory.get_typos(paragraphs)
    unread = [paragraph for paragraph in paragraphs if paragraph not in cached]
    model.read(unread, lambda done: _progress(done, len(unread)))
    return findings(text, model.memory.get_typos(paragraphs), rule_findings)


def _progress(done: int, total: int) -> None:
    """Show progress on a terminal only, to keep logs clean."""
    if sys.stderr.isatty():
        progress(f"语义校对：{done}/{total} 段")


def _print(found: list[Finding], *, show_hints: bool) -> None:
    shown = [finding for finding in found if show_hints or finding.level != "hint"]
    for finding in shown:
        print_line(
            f"{finding.start:>6}  {LEVELS[finding.level]}  {finding.message}（{finding.code}）"
        )
    if folded := len(found) - len(shown):
        print_line(f"有 {folded} 条提示，仅供参考；加上 --hints 可以列出。")
