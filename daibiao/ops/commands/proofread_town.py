"""`daibiao proofread FILE --town CODE`: also check each number against the registers."""

from __future__ import annotations

import argparse

from django.utils import timezone

from daibiao.documents.reader import parse_document
from daibiao.ops.commands import proofread as without_town
from daibiao.ops.town_arguments import find_town, parse_day, parse_year, period_from_args
from daibiao.prose.document import parse
from daibiao.reports.evidence.outside_text import facts_of
from daibiao.reports.queries import wanted


def add_arguments(parser: argparse.ArgumentParser) -> None:
    without_town.add_arguments(parser)
    parser.add_argument("--town", required=True, metavar="CODE", help="拿这个乡镇的台账来对")
    parser.add_argument(
        "--year", type=parse_year, metavar="YYYY", help="年度；不写就取标题里的年份"
    )
    parser.add_argument("--as-of", type=parse_day, metavar="DATE", help="截至哪一天，如 2025-11-20")


def run(args: argparse.Namespace) -> int:
    document = parse_document(args.file)
    text = document.text
    town = find_town(args.town)
    args.year = args.year or parse(text).reported_year() or timezone.localdate().year
    context = wanted(town, args.year, period_from_args(town, args), text=text)
    return without_town.check(document, facts_of(text, context), args)
