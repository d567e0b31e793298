"""A sheet that is little more than a table too wide for it lies on its side."""

from __future__ import annotations

from dataclasses import replace

from daibiao.documents.grid import grid_of
from daibiao.documents.paper import Block, Kind, Paper
from daibiao.documents.widths import LANDSCAPE_CHARS, column_shares, is_too_wide

MAX_LANDSCAPE_TEXT = 300  # characters beside its tables: 填报单位, 注, a signature


def choose_orientation(paper: Paper) -> Paper:
    """Turn the paper, or an annex, to landscape if it is mostly a table that is too wide."""
    return replace(_orient(paper), annexes=tuple(map(_orient, paper.annexes)))


def _orient(paper: Paper) -> Paper:
    """A 版头 and pictures are measured for the upright page."""
    words = sum(len(block.text) for block in paper.blocks if block.kind is not Kind.TABLE)
    has_pictures = any(run.picture for line in replace(paper, annexes=()).lines() for run in line)
    if paper.header or has_pictures or words > MAX_LANDSCAPE_TEXT:
        return paper
    if not any(block.widths and is_too_wide(grid_of(block)) for block in paper.blocks):
        return paper
    return replace(paper, is_landscape=True, blocks=tuple(map(_widen_table, paper.blocks)))


def _widen_table(block: Block) -> Block:
    return (
        replace(block, widths=column_shares(grid_of(block), LANDSCAPE_CHARS))
        if block.widths
        else block
    )
