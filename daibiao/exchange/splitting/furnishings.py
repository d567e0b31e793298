"""A list of homes that says in one cell what stands in each: 桌椅12套、电脑1台."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from daibiao.exchange.columns.match import Match
from daibiao.exchange.layouts.equipment_notes import condition_from_notes
from daibiao.exchange.layouts.table import Table
from daibiao.exchange.splitting.generated_table import as_table
from daibiao.exchange.splitting.logbook import LOG
from daibiao.lib import amounts
from daibiao.lib.tidy import squeezed
from daibiao.reading.books import EQUIPMENT
from daibiao.reading.choosing import preferred_label, yes_no
from daibiao.reading.headings import Heading
from daibiao.reading.lines import Line, Page, cell_name
from daibiao.reading.spelling import plain

HOMES = "G04"
FURNISHED = "G05"
HEADINGS = {"home": "代表之家", "item": "物品名称", "quantity": "数量", "condition": "完好情况"}
_BETWEEN = re.compile(r"[、；;。\n]|(?<=[台套个块张把组架部件只条面幅盏）)])[，,]")
_LOOSELY = re.compile(r"(?<=[\s，,])(?![^（(]*[）)])")
_COUNTED = re.compile(
    r"(.{1,10}?)[（(]?(\d+|[一二两三四五六七八九十]+)[台套个块张把组架部件只条面幅盏][)）]?(.*)"
)
_ALL_THERE = re.compile(r"(?:已经?|都|全部?|基本)?配?(?:齐全?|齐备|完备|都有|到位|达标)了?")
_LACKS = re.compile(r"(?:还|尚|只|暂)?(?:[缺少差欠]|没有?|无)(.+)")
_ORDERED = re.compile(r"已?(?:订购?|预订|下单)了?")
_OF_LACKS = re.compile(r"缺")
_NOTHING_LACKS = re.compile(r"不缺|没缺|无|没有|齐全?|[-—/]+")
MIN_ITEMS = 2
MIN_LIST_SHARE = 0.5
_LONGEST = max(map(len, EQUIPMENT))


def with_furnishings(page: Page, matched: Match) -> Iterator[Page]:
    """The page, and the things that one of its columns lists."""
    yield page
    homes = page.source
    if matched.kind.code != HOMES or matched.matrix or not isinstance(homes, Table):
        return
    wanted = homes.book.furniture
    listing = next((h for h in matched.rest if _lists_things(homes, h, wanted)), None)
    own = EQUIPMENT | {plain(name) for name in wanted}
    things = [h for h in matched.rest if h.spellings[-1] in own]
    if listing is None and len(things) < MIN_ITEMS:
        return
    read = things if listing is None else [listing]
    homes.beside.read_elsewhere(read)
    page.unread = homes.beside.unread
    spots = [
        (line.row, heading.column, [str(line.values.get("name", "")), *thing])
        for line in homes
        for heading in read
        for thing in _things_at(heading, homes, line.row - 1, wanted, each=listing is None)
    ]
    rows = [thing for *_, thing in spots]
    table = as_table(FURNISHED, HEADINGS, rows, homes.sheet.name, homes.book)
    match = table.match
    yield Page(
        homes.sheet.name,
        FURNISHED,
        f"“{'、'.join(h.text.strip() for h in read)}”写的是设施，逐件登记到“{match.kind.name}”",
        layout=LOG,
        headings={name: heading.text for name, heading in match.headings.items()},
        source=ListedThings(table, [(row, column) for row, column, _ in spots]),
    )


def _things_at(
    heading: Heading, homes: Table, at: int, wanted: Sequence[str], *, each: bool
) -> Iterator[tuple[str, str, str]]:
    row = homes.sheet.rows[at]
    raw = homes.legend.word_for(row[heading.column]) if heading.column < len(row) else ""
    raw = _lacked(raw) if _OF_LACKS.search(heading.text) else raw
    if not each:
        good = preferred_label("Condition", "good")
        there = _by_standard(raw, wanted)
        yield from things_in(raw) if there is None else ((name, "1", good) for name in there)
    elif raw not in ("", None):
        number, state = _how_many(raw)
        others = (cell for cell in row if cell is not row[heading.column])
        yield (
            plain(heading.text),
            number,
            condition_from_notes(plain(heading.text), others) or state,
        )


def _how_many(raw: Any) -> tuple[str, str]:
    """How many things there are and in what state: √, 2, 坏了, 没有, 订了1台，还没到, 1（坏）."""
    first, *more = re.split(r"[，,（(]", str(raw).strip("）) "))
    if ordered := _ORDERED.match(first):
        return "1", ordered[0]
    number = amounts.read(first if more else raw).value
    if number is None and not yes_no(first):
        return "1", first
    good = preferred_label("Condition", "good" if number != 0 else "missing")
    return str(number or 1), more[0] if more else good


def _lacked(raw: Any) -> Any:
    """What a cell under 还缺什么 says, as one of what is there would: 缺电脑, or 齐全."""
    text = squeezed(str(raw))
    return f"缺{text}" if text and not _NOTHING_LACKS.fullmatch(text) else "齐全"


def _by_standard(raw: Any, wanted: Sequence[str]) -> list[str] | None:
    """The things that 齐全 or 缺电脑 leave of the standard; None for any other words."""
    text = squeezed(str(raw))
    if not wanted or not text:
        return None
    if _ALL_THERE.fullmatch(text):
        return [*wanted]
    lacks = _LACKS.fullmatch(text)
    missing = {plain(name) for name in re.split(r"[、，,和及]", lacks[1])} if lacks else set()
    known = missing and missing <= EQUIPMENT | {plain(name) for name in wanted}
    return [name for name in wanted if plain(name) not in missing] if known else None


def things_in(raw: Any) -> Iterator[tuple[str, str, str]]:
    """What stands there, how many, and how it is: 电脑坏了，还没修 is one that is broken."""
    for part in (one for some in _BETWEEN.split(str(raw)) for one in _each_thing(some)):
        text = squeezed(part)
        counted = _COUNTED.fullmatch(text)
        name = counted[1] if counted else _known_in(text)
        if not name:
            continue
        number = str(amounts.read_text(counted[2]).value) if counted else "1"
        state = counted[3] if counted else text.removeprefix(name)
        condition = re.split(r"[，,]", state.strip("，, （）()"))[0]
        # what nobody understands is passed on as it is written, and asked about
        yield name, number, condition or preferred_label("Condition", "good")


def _each_thing(text: str) -> list[str]:
    """Spaces and commas part things where a known one follows: 桌椅 书柜，电脑坏了，还没修."""
    things: list[str] = []
    for piece in _LOOSELY.split(text):
        if things and not _known_in(piece):
            things[-1] += piece
        else:
            things.append(piece)
    return [thing.strip("，, ") for thing in things]


def _known_in(text: str) -> str:
    """The longest such thing that the text begins with."""
    starts = (text[:length] for length in range(min(len(text), _LONGEST), 0, -1))
    return next((start for start in starts if start in EQUIPMENT), "")


def _lists_things(homes: Table, heading: Heading, wanted: Sequence[str]) -> bool:
    cells = [raw for _, raw in homes.body.cells(heading.column) if raw not in ("", None)]
    if _OF_LACKS.search(heading.text):
        cells = [_lacked(raw) for raw in cells]
    lists = sum(_is_list(raw, wanted) for raw in cells)
    return len(cells) >= MIN_ITEMS and lists >= MIN_LIST_SHARE * len(cells)


def _is_list(raw: Any, wanted: Sequence[str]) -> bool:
    if _by_standard(raw, wanted) is not None:
        return True
    things = [name for name, *_ in things_in(raw)]
    return sum(plain(name) in EQUIPMENT for name in things) >= MIN_ITEMS


@dataclass(frozen=True)
class ListedThings:
    """The things, each put back to the cell that lists it."""

    table: Table
    places: Sequence[tuple[int, int]]

    def __iter__(self) -> Iterator[Line]:
        for line in self.table:
            line.row, column = self.places[line.row - 1]
            line.cells = dict.fromkeys(line.columns, cell_name(line.row, column))
            for problem in line.problems:
                problem.cell = cell_name(line.row, column)
            yield line
