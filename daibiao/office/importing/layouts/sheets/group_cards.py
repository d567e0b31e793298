"""Parse deputies' groups written as blocks: a group's name, then its leaders and members.

第一小组（上塘、石灰冲）  组长：邓冬生  副组长：罗先贵, and below rows of nothing but names.
"""

import itertools
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from daibiao.lib.cell_names import cell_name
from daibiao.lib.cell_text import remove_spaces
from daibiao.lib.names import read_names
from daibiao.lib.sheets import Sheet
from daibiao.lib.surnames import may_be_names
from daibiao.office.importing.layouts.parsers.name_columns import is_name_shaped
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.presets.labelled_cells import unpad_labels
from daibiao.office.importing.layouts.splitters.generated_table import build_table
from daibiao.office.parsing.lines import ImportLine, ImportPage, WorkbookContext

GROUPS = "G06"
_HEADINGS = {
    "name": "小组名称",
    "area": "活动范围",
    "leader": "组长",
    "vice": "副组长",
    "members": "组员",
}
_NAME = re.compile(
    r"(第?[一二三四五六七八九十\d]+(?:代表)?小?组|[^：:，,（(]{2,10}小组)(?:[（(](.+?)[）)])?[:：]?"
)
_OFFICE = re.compile(r"(组长|召集人|副组长)[:：]\s*(.+)")
_NEXT_OFFICE = re.compile(r"[\s；;，,。]+(?=(?:组长|召集人|副组长|组员|成员)[:：])")
_BEFORE_OFFICES = re.compile(r"(?<=组)[\s:：；;，,]*(?=(?:组长|召集人|副组长)[:：])")
_LABEL = re.compile(r"(组长|召集人|副组长|(?:全?组)?(?:组员|成员|代表))(?:[（(].{2,6}[）)])?[:：]?")
_OFFICES = frozenset({"组长", "副组长"})
_MEMBERS = re.compile(r"^(?:组员|成员|代表)[:：]\s*")
MIN_CARDS = 2


@dataclass
class GroupCard:
    """A deputies' group written as a block: its name (in `row`), leaders and members."""

    row: int
    name: str
    area: str
    offices: dict[str, str] = field(default_factory=dict)
    members: list[str] = field(default_factory=list)
    label: str = ""  # 组员 in a cell of its own holds for the names behind and below it

    def add(self, cells: Sequence[str]) -> None:
        """Take office holders and members from the cells, and ignore other text."""
        for text in itertools.chain.from_iterable(map(_NEXT_OFFICE.split, cells)):
            if label := _LABEL.fullmatch(remove_spaces(text)):
                self.label = label[1].replace("召集人", "组长")
            else:
                self._add(text)

    def _add(self, text: str) -> None:
        if office := _OFFICE.fullmatch(text.strip()):
            self.offices[office[1].replace("召集人", "组长")] = office[2]
            return
        members = _MEMBERS.sub("", text)
        names = [name.text for name in read_names(members)]
        # behind 组员 even 母 and 青 are surnames
        if not may_be_names(names) and not (self.label and all(map(is_name_shaped, names))):
            return
        if self.label in _OFFICES:
            self.offices[self.label] = "、".join(
                filter(None, (self.offices.get(self.label), members))
            )
        else:
            self.members.append(members)

    def line(self) -> list[str]:
        """Return the group as a table row, without the leaders among the members."""
        heads = {name.text for holders in self.offices.values() for name in read_names(holders)}
        others = [_without_leaders(members, heads) for members in self.members]
        offices = (self.offices.get(office, "") for office in ("组长", "副组长"))
        return [self.name, self.area, *offices, "、".join(filter(None, others))]


def _without_leaders(members: str, heads: set[str]) -> str:
    """Return the text of a member list without the names in `heads`, the group's leaders."""
    names = read_names(members)
    others = [name for name in names if name.text not in heads]
    if len(others) == len(names):
        return members
    return "、".join(f"{name.text}（{name.note}）" if name.note else name.text for name in others)


def read_group_cards(sheet: Sheet, workbook: WorkbookContext) -> Iterator[ImportPage]:
    """Yield the parsed groups if the sheet has headerless blocks of a group name and members."""
    cards = [card for card in _cards(sheet.rows) if card.members or card.offices]
    is_single_card = len(cards) == 1 and bool(cards[0].offices and cards[0].members)
    is_single_card = (
        is_single_card and sum(map(_is_group_name, itertools.chain.from_iterable(sheet.rows))) == 1
    )
    if not (is_single_card or len(cards) >= MIN_CARDS) or not any(card.offices for card in cards):
        return  # a table, of which nobody knows the header
    rows = [card.line() for card in cards]
    table = build_table(GROUPS, _HEADINGS, rows, sheet.name, workbook)
    match = table.match
    yield ImportPage(
        sheet.name,
        GROUPS,
        f"按小组名单认定为“{match.kind.name}”",
        layout="form",
        headings={name: heading.text for name, heading in match.headings.items()},
        source=CardLines(table, [card.row for card in cards]),
    )


def _is_group_name(cell: Any) -> bool:
    return isinstance(cell, str) and _NAME.fullmatch(remove_spaces(cell)) is not None


def _cards(rows: Sequence[Sequence[Any]]) -> Iterator[GroupCard]:
    card: GroupCard | None = None
    for at, row in enumerate(rows):
        cells = [unpad_labels(str(value)) for value in row if value not in ("", None)]
        cells = [*_BEFORE_OFFICES.split(cells[0], 1), *cells[1:]] if cells else []
        match = _NAME.fullmatch(remove_spaces(cells[0])) if cells else None
        if match:
            if card:
                yield card
            card, cells = GroupCard(at, match[1], match[2] or ""), cells[1:]
        if card:
            card.add(cells)
    if card:
        yield card


@dataclass(frozen=True)
class CardLines:
    """Yields the parsed groups, each addressed to the sheet row that holds its name."""

    table: TableParser
    rows: Sequence[int]

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.table:
            line.row = self.rows[line.row - 1] + 1
            line.cells = dict.fromkeys(line.columns, cell_name(line.row, 0))
            for problem in line.problems:
                problem.cell = cell_name(line.row, 0)
            yield line
