"""`daibiao proofread FILE --town CODE`: also check each number against the registers."""

from __future__ import annotations

import argparse

from django.utils import timezone

from daibiao.documents.reader import parse_document
from daibiao.ops.commands import proofread as without_town
from daibiao.ops.town_arguments import find_town, period_from_args
from daibiao.prose.document import parse
from daibiao.reports.evidence.outside_text import facts_of
from daibiao.reports.queries import wanted


def add_arguments(parser: argparse.ArgumentParser) -> None:
    without_town.add_arguments(parser)


def run(args: argparse.Namespace) -> int:
    document = parse_document(args.file)
    text = document.text
    town = find_town(args.town)
    args.year = args.year or parse(text).reported_year() or timezone.localdate().year
    context = wanted(town, args.year, period_from_args(town, args), text=text)
    return without_town.check(document, facts_of(text, context), args)
