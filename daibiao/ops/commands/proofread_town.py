"""`daibiao proofread FILE --town CODE`: also check each number against the registers."""

import argparse
from dataclasses import replace

from django.utils import timezone

from daibiao.ops.commands import proofread as without_town
from daibiao.ops.scope_options import choose_scope
from daibiao.ops.town_arguments import find_town
from daibiao.papers.reports.check_results import VerdictCounts
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.filling.verification import verify_text
from daibiao.text.documents.reader import parse_document
from daibiao.text.prose.document import parse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    without_town.add_arguments(parser)


def run(args: argparse.Namespace) -> int:
    document = parse_document(args.file)
    text = document.text
    town = find_town(args.town)
    args.year = args.year or parse(text).reported_year() or timezone.localdate().year
    scope = choose_scope(town, args, text).scope
    context = load_context(ReportFacts(scope), args.year, text=text)
    paper = verify_text(text, ReportFacts(scope))
    if count := VerdictCounts.of(paper.sentences).not_compared:
        notice = f"有{count}处数字、日期或名称没能同台账核对，用 verify 可以列出。"
        document = replace(document, notice=document.notice + notice)
    facts = replace(context.facts(paper.counted_numbers()), mismatches=tuple(paper.mismatches()))
    return without_town.check(document, facts, args)
