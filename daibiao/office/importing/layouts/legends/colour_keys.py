"""Read what cell colours mean from a legend on a separate sheet."""

import itertools
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.sheets import Sheet

MAX_ROWS = 120
MIN_COLOURS = 2
MAX_TITLE_LENGTH = 16
_SUBJECT = re.compile(r"([一-鿿]{2,8})[：:、，,（(].*颜色")
_TRAILING_COMMENT = re.compile(r"[，,；;（(。].*$")


class ColourKey(NamedTuple):
    """What the cell colours mean in tables about `subject`, worded as a note for their titles."""

    subject: str
    words: str


def copy_colour_keys(sheets: Sequence[Sheet]) -> Sequence[Sheet]:
    """Return the sheets with each colour key appended to the titles that name its subject."""
    by_sheet = [[*_keys_in(sheet)] if sheet.colours else [] for sheet in sheets]
    keys = list(itertools.chain(*by_sheet))
    if not keys:
        return sheets
    return [
        sheet if own_keys else _with_key(sheet, keys)
        for sheet, own_keys in zip(sheets, by_sheet, strict=True)
    ]


def _keys_in(sheet: Sheet) -> Iterator[ColourKey]:
    subject, words = "", dict[str, str]()
    for at, row in enumerate(sheet.rows[:MAX_ROWS] if len(sheet.rows) <= MAX_ROWS else ()):
        texts = [
            (column, remove_spaces(str(v))) for column, v in enumerate(row) if v not in ("", None)
        ]
        if len(texts) != 1:
            continue
        column, text = texts[0]
        colour = sheet.colours.get((at, column - 1)) or sheet.colours.get((at, column), "")
        if match := _SUBJECT.match(text):
            yield from _build_key(subject, words)
            subject, words = match[1], {}
        elif colour:
            words[colour] = _TRAILING_COMMENT.sub("", text)
        else:  # the heading of another part
            yield from _build_key(subject, words)
            subject = ""
    yield from _build_key(subject, words)


def _build_key(subject: str, words: dict[str, str]) -> Iterator[ColourKey]:
    if subject and len(words) >= MIN_COLOURS:
        text = "，".join(f"{colour}色＝{meaning}" for colour, meaning in words.items())
        yield ColourKey(subject, f"（{text}）")


def _with_key(sheet: Sheet, keys: Sequence[ColourKey]) -> Sheet:
    rows = list(sheet.rows)
    for at, row in enumerate(rows):
        texts = [(column, v) for column, v in enumerate(row) if v not in ("", None)]
        if len(texts) != 1 or not isinstance(text := texts[0][1], str):
            continue
        key = next((key for key in keys if key.subject in text), None)
        if key and len(text) <= MAX_TITLE_LENGTH:
            rows[at] = [*row]
            rows[at][texts[0][0]] = text + key.words
    return replace(sheet, rows=rows)
