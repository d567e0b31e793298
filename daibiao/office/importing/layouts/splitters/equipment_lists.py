"""Read the equipment that a table of deputies' homes lists in its cells."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.lib import amounts
from daibiao.lib.cell_names import cell_name
from daibiao.lib.cell_text import remove_spaces
from daibiao.office.importing.layouts.columns.match import RegisterMatch
from daibiao.office.importing.layouts.parsers.equipment_notes import condition_from_notes
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.splitters.generated_table import build_table
from daibiao.office.importing.layouts.splitters.logbook import LOG
from daibiao.office.parsing.choice_matching import parse_yes_no, preferred_label
from daibiao.office.parsing.headings import ColumnHeading
from daibiao.office.parsing.lines import ImportLine, ImportPage
from daibiao.office.parsing.schemas import EQUIPMENT
from daibiao.office.parsing.spelling import plain

HOMES = "G04"
EQUIPMENT_CODE = "G05"
HEADINGS = {"home": "代表之家", "item": "物品名称", "quantity": "数量", "condition": "完好情况"}
_SEPARATOR = re.compile(r"[、；;。\n]|(?<=[台套个块张把组架部件只条面幅盏）)])[，,]")
_WEAK_SEPARATOR = re.compile(r"(?<=[\s，,])(?![^（(]*[）)])")
_COUNTED = re.compile(
    r"(.{1,10}?)[（(]?(\d+|[一二两三四五六七八九十]+)[台套个块张把组架部件只条面幅盏][)）]?(.*)"
)
_ALL_THERE = re.compile(r"(?:已经?|都|全部?|基本)?配?(?:齐全?|齐备|完备|都有|到位|达标)了?")
_LACKS = re.compile(r"(?:还|尚|只|暂)?(?:[缺少差欠]|没有?|无)(.+)")
_ORDERED = re.compile(r"已?(?:订购?|预订|下单)了?")
_SHORTAGE_HEADING = re.compile(r"缺")
_NOTHING_LACKS = re.compile(r"不缺|没缺|无|没有|齐全?|[-—/]+")
MIN_ITEMS = 2
MIN_LIST_SHARE = 0.5
_LONGEST = max(map(len, EQUIPMENT))


def with_equipment(page: ImportPage, matched: RegisterMatch) -> Iterator[ImportPage]:
    """Yield the parsed table and, if it lists the equipment of homes, those records too."""
    yield page
    homes = page.source
    if matched.kind.code != HOMES or matched.matrix or not isinstance(homes, TableParser):
        return
    standard = homes.workbook.furniture
    listing = next((h for h in matched.rest if _lists_equipment(homes, h, standard)), None)
    known_items = EQUIPMENT | {plain(name) for name in standard}
    items = [h for h in matched.rest if h.spellings[-1] in known_items]
    if listing is None and len(items) < MIN_ITEMS:
        return
    read = items if listing is None else [listing]
    homes.unmapped.read_elsewhere(read)
    page.unread = homes.unmapped.unread
    spots = [
        (line.row, heading.column, [str(line.values.get("name", "")), *item])
        for line in homes
        for heading in read
        for item in _items_in_cell(
            heading, homes, line.row - 1, standard, column_per_item=listing is None
        )
    ]
    rows = [item for *_, item in spots]
    table = build_table(EQUIPMENT_CODE, HEADINGS, rows, homes.sheet.name, homes.workbook)
    match = table.match
    yield ImportPage(
        homes.sheet.name,
        EQUIPMENT_CODE,
        f"“{'、'.join(h.text.strip() for h in read)}”写的是设施，逐件登记到“{match.kind.name}”",
        layout=LOG,
        headings={name: heading.text for name, heading in match.headings.items()},
        source=ReaddressedLines(table, [(row, column) for row, column, _ in spots]),
    )


def _items_in_cell(
    heading: ColumnHeading,
    homes: TableParser,
    at: int,
    standard: Sequence[str],
    *,
    column_per_item: bool,
) -> Iterator[tuple[str, str, str]]:
    row = homes.sheet.rows[at]
    raw = homes.legend.word_for(row[heading.column]) if heading.column < len(row) else ""
    is_shortage = _SHORTAGE_HEADING.search(heading.text)
    raw = _as_shortage(raw) if is_shortage else raw
    if is_shortage and not standard:  # what else the home has is not known
        yield from ((name, "", preferred_label("Condition", "missing")) for name in _lacking(raw))
    elif not column_per_item:
        good = preferred_label("Condition", "good")
        present = _by_standard(raw, standard)
        yield from (
            parse_equipment(raw) if present is None else ((name, "1", good) for name in present)
        )
    elif raw not in ("", None):
        number, state = _parse_quantity(raw)
        others = (cell for cell in row if cell is not row[heading.column])
        yield (
            plain(heading.text),
            number,
            condition_from_notes(plain(heading.text), others) or state,
        )


def _parse_quantity(raw: Any) -> tuple[str, str]:
    """Return (quantity, condition) for an equipment cell: a check mark, a number or words."""
    first, *more = re.split(r"[，,（(]", str(raw).strip("）) "))
    if ordered := _ORDERED.match(first):
        return "1", ordered[0]
    number = amounts.read(first if more else raw).value
    if number is None and not parse_yes_no(first):
        return "1", first
    good = preferred_label("Condition", "good" if number != 0 else "missing")
    return str(number or 1), more[0] if more else good


def _as_shortage(raw: Any) -> Any:
    """Reword a cell of missing equipment so that it stands alone: "lacks …" or "complete"."""
    text = remove_spaces(str(raw))
    if not text or _NOTHING_LACKS.fullmatch(text):
        return "齐全"
    return text if _LACKS.fullmatch(text) else f"缺{text}"


def _lacking(raw: Any) -> list[str]:
    """Return the known equipment that a cell names as missing."""
    lacks = _LACKS.fullmatch(str(raw))
    names = map(plain, re.split(r"[、，,和及]", lacks[1])) if lacks else ()
    return [name for name in names if name in EQUIPMENT]


def _by_standard(raw: Any, standard: Sequence[str]) -> list[str] | None:
    """Return the standard items that a home has, from "complete" or "lacks …"; else None."""
    text = remove_spaces(str(raw))
    if not standard or not text:
        return None
    if _ALL_THERE.fullmatch(text):
        return [*standard]
    lacks = _LACKS.fullmatch(text)
    missing = {plain(name) for name in re.split(r"[、，,和及]", lacks[1])} if lacks else set()
    known = missing and missing <= EQUIPMENT | {plain(name) for name in standard}
    return [name for name in standard if plain(name) not in missing] if known else None


def parse_equipment(raw: Any) -> Iterator[tuple[str, str, str]]:
    """Yield (name, quantity, condition) for each piece of equipment that a cell lists."""
    for part in (item for some in _SEPARATOR.split(str(raw)) for item in _split_items(some)):
        text = remove_spaces(part)
        counted = _COUNTED.fullmatch(text)
        name = counted[1] if counted else _leading_item(text)
        if not name:
            continue
        number = str(amounts.read_text(counted[2]).value) if counted else "1"
        state = counted[3] if counted else text.removeprefix(name)
        condition = re.split(r"[，,]", state.strip("，, （）()"))[0]
        # what nobody understands is passed on as it is written, and asked about
        yield name, number, condition or preferred_label("Condition", "good")


def _split_items(text: str) -> list[str]:
    """Split a list of equipment at each space or comma that comes before a known item."""
    items: list[str] = []
    for piece in _WEAK_SEPARATOR.split(text):
        if items and not _leading_item(piece):
            items[-1] += piece
        else:
            items.append(piece)
    return [item.strip("，, ") for item in items]


def _leading_item(text: str) -> str:
    """Return the longest known item name that starts the text, or ""."""
    starts = (text[:length] for length in range(min(len(text), _LONGEST), 0, -1))
    return next((start for start in starts if start in EQUIPMENT), "")


def _lists_equipment(homes: TableParser, heading: ColumnHeading, standard: Sequence[str]) -> bool:
    cells = [raw for _, raw in homes.body.cells(heading.column) if raw not in ("", None)]
    if _SHORTAGE_HEADING.search(heading.text):
        cells = [_as_shortage(raw) for raw in cells]
        if not standard:
            return any(map(_lacking, cells))
    lists = sum(_is_list(raw, standard) for raw in cells)
    return len(cells) >= MIN_ITEMS and lists >= MIN_LIST_SHARE * len(cells)


def _is_list(raw: Any, standard: Sequence[str]) -> bool:
    if _by_standard(raw, standard) is not None:
        return True
    items = [name for name, *_ in parse_equipment(raw)]
    return sum(plain(name) in EQUIPMENT for name in items) >= MIN_ITEMS


@dataclass(frozen=True)
class ReaddressedLines:
    """Yields a generated table's records, each with the address of its original cell."""

    table: TableParser
    places: Sequence[tuple[int, int]]

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.table:
            line.row, column = self.places[line.row - 1]
            line.cells = dict.fromkeys(line.columns, cell_name(line.row, column))
            for problem in line.problems:
                problem.cell = cell_name(line.row, column)
            yield line
