"""The items that a request asks for, and the values in the workbooks that townships returned."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from daibiao.county.block_layouts import FormItem, find_own_items, text_rows
from daibiao.county.item_forms import read_items
from daibiao.county.models import Circular, Enclosure, Returned
from daibiao.county.sheet_blocks import BlockReader
from daibiao.county.sheet_items import SheetItem, item_of_heading, rate_among
from daibiao.county.table_requests import ITEM_TAB, list_form_of
from daibiao.lib.cache import LruCache
from daibiao.lib.periods import Period
from daibiao.lib.refusal import Refused
from daibiao.lib.sheets import Sheet, read_bytes

_TABLES_KEPT = 2000
FormLines = list[tuple[str, FormItem]]  # each with the name of its worksheet


@dataclass(frozen=True)
class TownshipAnswer:
    """`values` has a text and a remark for each item. `notes` say what was not read."""

    values: Mapping[SheetItem, tuple[str, str]]
    notes: Sequence[str] = ()


# Reading a workbook is the slow part of the county's sheet, so each is read once.
_forms: LruCache[FormLines] = LruCache(_TABLES_KEPT)
_answers: LruCache[TownshipAnswer] = LruCache(_TABLES_KEPT)


def read_form(form: Enclosure) -> FormLines:
    """Return the cells that a blank form asks for. Raises Refused, UnreadableFile."""
    if listed := read_items(form):
        return [(ITEM_TAB, line) for line in listed]
    lines: FormLines = []
    for sheet in _tables_in(form):
        rows = [*text_rows(sheet)]
        for top, left, _, right in sheet.merged:
            if right > left and top < len(rows) and sum(map(bool, rows[top])) == 1:
                rows[top] = []  # a title or a note across the table
        lines += [(sheet.name, line) for line in find_own_items(rows)]
    tabs = Counter(name for name, _ in {(line.name, tab) for tab, line in lines})
    return [
        (tab, replace(line, name=tab + line.name) if tabs[line.name] > 1 else line)
        for tab, line in lines
    ]


def _tables_in(file: Enclosure | Returned) -> list[Sheet]:
    sheets = [one for one in read_bytes(bytes(file.content), name=file.name) if not one.hidden]
    return [one for one in sheets if one.rows and not ("说明" in one.name and sheets[1:])]


def form_lines(circular: Circular) -> FormLines:
    """Return the cells of the request's form; none if it is a list or cannot be read."""

    def read() -> FormLines:
        form = circular.enclosures.filter(is_form=True).first()
        try:
            return read_form(form) if form and list_form_of(circular) is None else []
        except Refused:
            return []

    return _forms.get((circular.pk, circular.sent_at), read)


def asked_items(circular: Circular) -> list[SheetItem]:
    return items_of([line for _, line in form_lines(circular)])


def items_of(lines: Sequence[FormItem]) -> list[SheetItem]:
    """Return the item of each line of a request, in the line's words. Two never share one."""
    items: list[SheetItem] = []
    for number, line in enumerate(lines, 1):
        own = SheetItem.own(line.name)
        numbered = SheetItem.own(f"{number}.{line.name}")
        item = next(
            (one for one in (item_of_heading(line.name), own) if one not in items), numbered
        )
        items.append(replace(item, name=own.name, unit=own.unit or item.unit))
    rates = {item: rate for item in items if item.is_ratio and (rate := rate_among(item, items))}
    return [rates.get(item, item) for item in items]


def answers_in(tables: Sequence[Returned]) -> Iterator[TownshipAnswer]:
    """Yield the answer in each table. They come with their receipt's township and request."""
    bare = [one for one in tables if one.get_deferred_fields()]
    unread = [one.pk for one in bare if _answers.find((one.pk, one.returned_at)) is None]
    whole = Returned.objects.in_bulk(unread) if unread else {}
    for table in tables:
        file = whole.get(table.pk, table)
        yield _answers.get((table.pk, table.returned_at), lambda: _read_answer(table, file))  # noqa: B023


def _read_answer(table: Returned, file: Returned) -> TownshipAnswer:
    if list_form_of(table.receipt.circular):
        return TownshipAnswer({})  # a list has no figures
    if lines := read_items(file):
        pairs = zip(items_of(lines), lines, strict=True)
        return TownshipAnswer({item: (line.number, line.remark) for item, line in pairs})
    town, asked = table.receipt.township, asked_items(table.receipt.circular)
    reader = BlockReader([town], [*asked], table.period or Period.year(table.returned_at.year))
    for sheet in _tables_in(file):
        try:
            reader.read_sheet(file.name, sheet, town)
        except Refused as error:
            reader.notes.append(f"“{file.name}”：{error}")
    values = {}
    for item in reader.items:
        text = reader.values.get((town.pk, item.key), "")
        if text and item not in asked:
            reader.notes.append(f"{item.name}“{text}”不在下发的表里，没有计入。")
        elif text:
            values[item] = (item.tidy(text), "")
    return TownshipAnswer(values, reader.notes)
