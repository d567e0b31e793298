"""A first pass over a re-imported upload, to find which rows correct stored records.

Rows are judged in chunks, but whether a record is missing is only known after the last row.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from copy import copy
from dataclasses import replace
from typing import Any

from daibiao.catalogue import BY_CODE
from daibiao.exchange.drafting.context import ImportContext
from daibiao.exchange.drafting.corrections import CorrectionFinder
from daibiao.exchange.examining.deciding import Decisions
from daibiao.exchange.examining.headcounts import HeadCounts
from daibiao.exchange.examining.line import Examiner
from daibiao.exchange.examining.piece import Piece
from daibiao.exchange.examining.questions import Questions
from daibiao.exchange.models import ImportedRow

PROGRESS_EVERY = 4000


def find_corrections(
    pieces: Sequence[Piece],
    context: ImportContext,
    decisions: Decisions,
    heads: HeadCounts,
    progress: Callable[[str], None],
) -> dict[tuple[Any, ...], int]:
    """Return the value for `ImportContext.corrections`. No argument is modified."""
    earlier = ImportedRow.objects.filter(batch__township=context.township, batch__undone_at=None)
    if not earlier.filter(file__in={piece.file for piece in pieces}).exists():
        return {}
    scratch = ImportContext(context.township, context.year, takes_names=context.takes_names)
    scratch.stages, scratch.listed = {slug: {} for slug in context.stages}, context.listed
    finder, questions = CorrectionFinder(scratch), Questions(heads)
    decisions = replace(decisions, fresh={})
    uploaded = {piece.file for piece in pieces if piece.book is None}
    for piece in pieces:
        outdated = piece.book is not None and piece.file in uploaded
        examiner = Examiner(scratch, questions, decisions)
        for count, line in enumerate(piece.lines):
            if count % PROGRESS_EVERY == 0:
                progress(f"比对 {piece.file} {piece.page.sheet}")
            # Examining changes a line, and some layouts hand out the same objects on every pass.
            problems = [copy(problem) for problem in line.problems]
            own = replace(line, values={**line.values}, facts={**line.facts}, problems=problems)
            drafts = examiner.examine(own, piece.source(line.row)).drafts
            finder.add(BY_CODE[line.register].slug, drafts, outdated=outdated)
    return finder.corrections()
