"""Recognises columns of villages and homes by their cells."""

from __future__ import annotations

import re

from daibiao.exchange.columns.match import Match
from daibiao.exchange.detect.scoring.misplaced import Cells
from daibiao.exchange.tables.fitting import Samples
from daibiao.reading.headings import Heading
from daibiao.registers.columns import Kind

PLACES = {
    Kind.VILLAGE: re.compile(r"[^，。；、\d]{1,8}(?:村|社区|嘎查|村委会|居委会)|全[镇乡]"),
    Kind.HOME: re.compile(r"[^，。；、]{1,16}(?:之家|联络站|家站|工作站|活动室)"),
}
_A_HOME = re.compile(r"(?:哪|所属|使用|归)[^，。]{0,3}(?:之家|联络站|家站|阵地|站点)")
MIN_CELLS = 4  # cells; fewer prove nothing
MIN_PLACE_SHARE = 0.5
PLACE_LENGTH_LIMIT = 17


def assign_places(match: Match, cells: Cells, unknown: list[Heading]) -> None:
    """Assign the sole free village or home field the sole unknown column of such places."""
    _assign_home_by_heading(match, cells, unknown)
    for kind, pattern in PLACES.items():
        wanted = [field for field in match.open if field.kind is kind]
        placed = [
            h for h in unknown if h in match.rest and _are_places(cells[h.column], pattern, kind)
        ]
        if len(wanted) == len(placed) == 1:
            match.find(wanted[0], placed[0])


def _assign_home_by_heading(match: Match, cells: Cells, unknown: list[Heading]) -> None:
    """Assign the home field the column whose heading mentions homes: 哪个之家用的."""
    wanted = [field for field in match.open if field.kind is Kind.HOME]
    named = [h for h in unknown if _A_HOME.search(h.text) and cells[h.column].has_chinese]
    if len(wanted) == len(named) == 1:
        match.find(wanted[0], named[0])


def _are_places(sample: Samples, pattern: re.Pattern[str], kind: Kind) -> bool:
    """Whether all cells name such a place; of homes many are called by their village alone."""
    named = sum(bool(pattern.fullmatch(str(cell).strip())) for cell in sample.cells)
    min_share = (
        MIN_PLACE_SHARE
        if kind is Kind.HOME
        and max(map(len, map(str, sample.cells)), default=0) < PLACE_LENGTH_LIMIT
        else 1
    )
    return len(sample.cells) >= MIN_CELLS and named >= min_share * len(sample.cells)
