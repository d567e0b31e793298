"""Find the tables of contents in an uploaded paper."""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby

MAX_ENTRY_CHARS = 200  # characters of a line, with its dots
_HEADING = re.compile(r"目[录次]")
_ENTRY = re.compile(
    r"(?P<words>[^\t]+?(?:\t[^\t]+?)?)(?:\t|…|[.．·—_-]{3})[\s….．·—_-]*[（(]?\d{1,3}[）)\s—-]*"
)


def without_contents(text: str) -> tuple[str, int]:
    """Return the text with tables of contents blanked, offsets intact, and their count.

    Their page numbers are those of the old paper.
    """
    lines = text.split("\n")
    filled = [number for number, line in enumerate(lines) if line.strip()]
    tables = list(_find_tables([lines[number].strip() for number in filled]))
    for number in (filled[at] for table in tables for at in table):
        lines[number] = " " * len(lines[number])
    return "\n".join(lines), len(tables)


def _find_tables(lines: Sequence[str]) -> Iterator[range]:
    """Yield the line ranges of tables of contents: below 目录, or repeating later headings."""
    entries = [_ENTRY.fullmatch(line) if len(line) <= MAX_ENTRY_CHARS else None for line in lines]
    for is_entry, group in groupby(range(len(lines)), key=lambda at: entries[at] is not None):
        numbers = list(group)
        if not is_entry:
            continue
        first, end = numbers[0], numbers[-1] + 1
        above = lines[first - 1] if first else ""
        if _HEADING.fullmatch(_strip_spaces(above)):
            yield range(first - 1, end)
        elif numbers[1:] and "\t" not in above:
            below = set(map(_strip_spaces, lines[end:]))
            known = sum(
                _strip_spaces(entry["words"]) in below for entry in entries[first:end] if entry
            )
            if known * 2 > len(numbers):
                yield range(first, end)


def _strip_spaces(words: str) -> str:
    return "".join(words.split())
