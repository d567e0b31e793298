"""A sheet that is little more than a table too wide for it lies on its side."""

from __future__ import annotations

from dataclasses import replace

from daibiao.documents.grid import grid_of
from daibiao.documents.paper import Block, Kind, Paper
from daibiao.documents.widths import ROOM_ACROSS, by_content, is_too_wide

MOST_WORDS = 300  # characters beside its tables: 填报单位, 注, a signature


def turned_where_needed(paper: Paper) -> Paper:
    """The paper itself and each of its attachments, one by one."""
    return replace(_turned(paper), annexes=tuple(map(_turned, paper.annexes)))


def _turned(paper: Paper) -> Paper:
    """A 版头 and pictures are measured for the upright page."""
    words = sum(len(block.text) for block in paper.blocks if block.kind is not Kind.TABLE)
    has_pictures = any(run.picture for line in replace(paper, annexes=()).lines() for run in line)
    if paper.header or has_pictures or words > MOST_WORDS:
        return paper
    if not any(block.widths and is_too_wide(grid_of(block)) for block in paper.blocks):
        return paper
    return replace(paper, is_landscape=True, blocks=tuple(map(_widened, paper.blocks)))


def _widened(block: Block) -> Block:
    return replace(block, widths=by_content(grid_of(block), ROOM_ACROSS)) if block.widths else block
