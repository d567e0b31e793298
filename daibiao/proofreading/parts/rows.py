"""Lines that are rows of a table or a register, with or without cells."""

from __future__ import annotations

from daibiao.proofreading.searching.when_used import when_used

_CELLS = when_used(r"\t+|\s*[|｜]\s*|[ \u3000]+")
_PARTS = when_used(r"[\t|｜ \u3000]")
_HEADED = when_used(r"[一二三四五六七八九十]+、|[（(][一二三四五六七八九十]+[）)]|[一二三四五六]是")
_ENTRY = when_used(
    r"[^，。；：:]{2,16}[：:][^。]+。?|[^。！？]*\d[^。！？]*|[^，。\s]{2,8}\s+[^，。\s]{2,8}"
)
_WORD = when_used(r"[\u4e00-\u9fff]{2}")
FEWEST_CELLS, LONGEST = 3, 60


def as_row(line: str) -> tuple[str, ...]:
    """Its cells; a single one for 第二小组：活动5次; none for a sentence or a heading."""
    if not _WORD.search(line):
        return ()
    cells = tuple(filter(None, _CELLS.split(line.strip("|｜ \t")))) if _PARTS.search(line) else ()
    if len(cells) >= FEWEST_CELLS and "。" not in line[:-1]:
        return cells
    is_entry = len(line) <= LONGEST and _ENTRY.fullmatch(line) and not _HEADED.match(line)
    return (line.rstrip("。；;"),) if is_entry else ()
