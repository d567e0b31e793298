"""Copy which statistic each cell of a form shows to another issue of that form, filled or not."""

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import replace
from unicodedata import normalize

from daibiao.papers.reports.drafts.document import Document
from daibiao.papers.reports.drafts.draft import Chip, Draft
from daibiao.papers.reports.drafts.edits import Edit, apply_edits
from daibiao.text.prose.cells import Cell, cells_of, is_blank_cell, is_number

CellKey = tuple[str, int, int]  # the label before it, its column, and how many such came before


def linked_cells(draft: Draft) -> dict[CellKey, Chip]:
    """Return the live value (chip) of each number or blank cell that is tied to a statistic."""
    chips = {placed.start: placed.chip for placed in draft.chips}
    linked = ((key, chips.get(cell.start)) for key, cell in cells_by_key(draft.text))
    return {key: one for key, one in linked if one and (one.is_number or is_blank_cell(one.text))}


def with_linked_cells(form: Document, links: Mapping[CellKey, Chip]) -> Document:
    """Return the form with its cells tied to the statistics in `links`; the text is unchanged."""
    edits = (
        Edit(cell.start, cell.start + len(cell.text), (replace(links[key], text=cell.text),))
        for key, cell in cells_by_key(form.draft.text)
        if key in links
    )
    return apply_edits(form, edits)


def cells_by_key(text: str) -> Iterator[tuple[CellKey, Cell]]:
    """Yield each blank or number cell of the text's tables, with a key that survives filling."""
    seen, at = Counter[tuple[str, int]](), 0
    for line in text.split("\n"):
        label = ""
        for column, cell in enumerate(cells_of(line, at) if "\t" in line else ()):
            if is_number(cell.text):
                yield (label, column, seen[label, column]), cell
                seen[label, column] += 1
            elif cell.text:
                label = only_letters(cell.text)
        at += len(line) + 1


def only_letters(words: str) -> str:
    return "".join(sign for sign in normalize("NFKC", words) if sign.isalpha())
