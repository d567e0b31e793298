"""Replace the short words that a note on the sheet defines by their meanings."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.rows import cell_at
from daibiao.lib.sheets import Sheet
from daibiao.office.parsing.choice_matching import parse_yes_no
from daibiao.office.parsing.colloquial import formalize_heading
from daibiao.office.parsing.schemas import choice_words, schemas_by_code
from daibiao.office.parsing.spelling import plain
from daibiao.office.parsing.words import plain_cell

_COLUMN = re.compile(
    r"[“\"「]([^”\"」“]{1,8})[”\"」](?:一?[栏列]|这一[栏列])?[^：:“”。；]{0,12}[：:]"
)
_ENTRIES = re.compile(r"[；;。]+")
_WORD_FIRST = re.compile(r"[“\"]?([^，,：:=＝“”\"、]{1,4})[”\"]?[，,：:=＝](.{2,})")
_WORD_LAST = re.compile(r"(.{2,}?)的?(?:就|都)?写[“\"]([^”\"]{1,4})[”\"]")
# 办成为A类，正在办为B类: no column is named, the meanings tell which it is
_DEFINING_VERB = re.compile(r"[”\"]?(?:记?[作为]|即为?|就?是|算作?|属于?|[=＝:：])")
_PARTS = re.compile(r"[，,；;。]")
TOP_ROWS = 8
BOTTOM_ROWS = 12
MIN_WORDS = 2
MAX_NOTE_CELLS = 2
MAX_WORD_LENGTH = 8
Words = dict[str, str]


def expand_glossaries(sheets: Sequence[Sheet]) -> Sequence[Sheet]:
    """Return the sheets with defined words replaced by their meaning in their columns."""
    explained: dict[str, Words] = {}
    notes = [(sheet, text) for sheet in sheets for text in _notes(sheet)]
    for sheet, text in notes:
        definitions = (
            parse_glossary(text) if _COLUMN.search(text) else _find_column_by_meaning(sheet, text)
        )
        for heading, words in definitions:
            explained.setdefault(heading, {}).update(words)
    return [_expand_sheet(sheet, explained) for sheet in sheets] if explained else sheets


def _find_column_by_meaning(sheet: Sheet, text: str) -> Iterator[tuple[str, Words]]:
    """Yield (heading, definitions) for each choice column that uses a note's defined words.

    For notes that name no column, such as 办成为A类，正在办为B类.
    """
    pairs = [_parse_definition(part) for part in _PARTS.split(remove_spaces(text)) if part]
    words = {word: definition for word, definition in pairs if word}
    if len(words) < max(MIN_WORDS, len(pairs)):
        return
    for column in range(max(map(len, sheet.rows))):
        cells = [remove_spaces(str(cell_at(row, column))) for row in sheet.rows]
        if len({*cells} & words.keys()) < MIN_WORDS:
            continue
        first = next(at for at, cell in enumerate(cells) if cell in words)
        over = [plain(cell) for cell in cells[: min(first, TOP_ROWS)] if cell]
        headings = [cell for cell in over if _choice_lists_for(formalize_heading(cell))] or over
        if headings and _choice_lists_covering(headings[-1], words):
            yield headings[-1], words


def _parse_definition(text: str) -> tuple[str, str]:
    """Split a definition into word and option (列入打算为C类 → 列入打算, C类), or ("", "")."""
    for sign in _DEFINING_VERB.finditer(text):
        word, definition = text[: sign.start()].strip('“"'), text[sign.end() :].strip('“”"')
        if 1 < len(word) <= MAX_WORD_LENGTH >= len(definition) and _is_choice(
            plain_cell(definition)
        ):
            return word, definition
    return "", ""


@cache
def _is_choice(definition: str) -> bool:
    return any(definition in choice_words(choices) for choices in _all_choice_lists())


def parse_glossary(text: str) -> Iterator[tuple[str, Words]]:
    """Yield each heading that a note names, with the meanings of its words."""
    starts = [*_COLUMN.finditer(remove_spaces(text))]
    for number, start in enumerate(starts):
        end = starts[number + 1].start() if number + 1 < len(starts) else len(start.string)
        words: Words = {}
        for entry in _ENTRIES.split(start.string[start.end() : end]):
            if last := _WORD_LAST.fullmatch(entry):
                words[last[2]] = last[1]
            elif first := _WORD_FIRST.fullmatch(entry):
                words[first[1]] = first[2]
        if len(words) >= MIN_WORDS:
            yield plain(start[1]), words


def _notes(sheet: Sheet) -> Iterator[str]:
    """Yield the defining notes above or below a table, or on a sheet of their own."""
    rows = sheet.rows
    around = (
        rows if len(rows) <= TOP_ROWS + BOTTOM_ROWS else [*rows[:TOP_ROWS], *rows[-BOTTOM_ROWS:]]
    )
    for row in around:
        cells = [cell for cell in row if cell not in ("", None)]
        if len(cells) <= MAX_NOTE_CELLS:
            yield from (cell for cell in cells if isinstance(cell, str) and _is_glossary(cell))


def _is_glossary(text: str) -> bool:
    # do not load all vocabularies for 填报单位：青穗镇人大
    if len(_DEFINING_VERB.findall(text)) < MIN_WORDS:
        return bool(_COLUMN.search(text))
    return bool(_COLUMN.search(text) or _parse_definition(_PARTS.split(remove_spaces(text))[0])[0])


def _expand_sheet(sheet: Sheet, explained: dict[str, Words]) -> Sheet:
    rows, words_by_column = [], dict[int, Words]()
    for at, row in enumerate(sheet.rows):
        heads = {
            column: explained[plain(cell)]
            for column, cell in enumerate(row)
            if at < TOP_ROWS and isinstance(cell, str) and plain(cell) in explained
        }
        if heads:
            words_by_column = {
                c: drop_known_words(plain(str(row[c])), words) for c, words in heads.items()
            }
            rows.append(row)
            continue
        rows.append(
            [_expand_cell(cell, words_by_column.get(c)) for c, cell in enumerate(row)]
            if words_by_column
            else row
        )
    return replace(sheet, rows=rows) if words_by_column else sheet


def _expand_cell(cell: Any, words: Words | None) -> Any:
    return words.get(cell.strip(), cell) if words and isinstance(cell, str) else cell


def drop_known_words(heading: str, words: Words) -> Words:
    """Return a note's definitions without the words that the column's parser already knows.

    For example 有, 无, or 验收 as the state of a deputies' home.
    """
    # 办成 is a known word, but the note decides its class
    matching = _choice_lists_covering(heading, words)
    lists = matching or _choice_lists_for(formalize_heading(heading))
    return {
        word: definition
        for word, definition in words.items()
        if (matching or parse_yes_no(word) is None)
        and not any(plain_cell(word) in choice_words(choices) for choices in lists)
    }


def _choice_lists_covering(heading: str, words: Words) -> list[str]:
    """Return the names of the choice lists that contain every definition in `words`.

    Only the heading's own lists are tried, or all lists if the heading is unknown.
    """
    definition = {plain_cell(meaning) for meaning in words.values()}
    lists = _choice_lists_for(formalize_heading(heading)) or _all_choice_lists()
    return [choices for choices in lists if definition <= choice_words(choices).keys()]


@cache
def _all_choice_lists() -> frozenset[str]:
    return frozenset(
        f.choices for kind in schemas_by_code().values() for f in kind.fields if f.choices
    )


@cache
def _choice_lists_for(heading: str) -> frozenset[str]:
    fields = (field for kind in schemas_by_code().values() for field in kind.fields)
    return frozenset(f.choices for f in fields if f.choices and heading in f.words)
