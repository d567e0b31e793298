"""Read a sign-up chain (接龙) that was copied out of a chat."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from daibiao.catalogue import BY_CODE, BY_SLUG
from daibiao.exchange.layouts.chain import HEADINGS, Chain, chain_in
from daibiao.exchange.layouts.table import Table
from daibiao.exchange.splitting.generated_table import build_table
from daibiao.exchange.splitting.logbook import LOG
from daibiao.lib.chain import ReplyKind
from daibiao.lib.sheets import Sheet
from daibiao.reading.choice_matching import match_choice_codes as choose_word
from daibiao.reading.known.events import is_congress
from daibiao.reading.lines import Line, Page, RowKind, WorkbookContext, cell_name
from daibiao.reading.schemas import schemas_by_code
from daibiao.reading.subjects import registers_named_by

ATTENDANCE = "G10"
ACTIVITIES = "G15"


def read_chain(sheet: Sheet, workbook: WorkbookContext) -> Iterator[Page]:
    """Yield the attendance and its activity; nothing if the sheet is no chain."""
    chain = chain_in(sheet)
    if chain is None:
        return
    table = build_table(
        ATTENDANCE, HEADINGS, chain.as_rows(), sheet.name, workbook, chain.event(workbook.year)
    )
    kind, match = table.kind, table.match
    linked = {at for at, _ in chain.links}
    yield Page(
        sheet.name,
        kind.code,
        f"按接龙认定为“{kind.name}”",
        layout="chain",
        headings={name: heading.text for name, heading in match.headings.items()},
        kinds={at + 1: RowKind.TITLE for at in range(len(sheet.rows)) if at not in linked},
        source=ChainLines(table, chain),
    )
    event = chain.event(workbook.year)
    if "event__held_on" in event and not is_congress(event.get("event__title", "")):
        yield _activity_page(sheet, workbook, chain, event)


def _activity_page(
    sheet: Sheet, workbook: WorkbookContext, chain: Chain, event: dict[str, Any]
) -> Page:
    """Return the activity signed up for; it is used only if the upload has no activity table."""
    kind, title = schemas_by_code()[ACTIVITIES], event.get("event__title", sheet.name)
    seconds = (BY_SLUG[slug].general_register for slug in sorted(registers_named_by(title)))
    second = next(filter(None, seconds), None)
    kind_label = BY_CODE[ACTIVITIES].column("kind").label(second.kind) if second else title
    is_known_kind = bool(choose_word("ActivityKind", kind_label))
    came = (
        chain.came
        if chain.came is not None
        else sum(link.kind is ReplyKind.COMES for _, link in chain.links)
    )
    columns = {"event__title": "活动主题", "present": "实到", "kind": "活动类型"}
    rows = [[], [title, came, kind_label if is_known_kind else ""]]
    known = {"event__held_on": event["event__held_on"]}
    table = build_table(ACTIVITIES, columns, rows, sheet.name, workbook, known)
    return Page(sheet.name, kind.code, f"按接龙认定为“{kind.name}”", layout=LOG, source=table)


@dataclass
class ChainLines:
    """The lines of a chain, with the row numbers of their links."""

    table: Table
    chain: Chain

    def __iter__(self) -> Iterator[Line]:
        for line in self.table:
            at, link = self.chain.links[line.row - 1]
            line.row = at + 1
            line.cells = {name: cell_name(line.row, 0) for name in line.columns}
            for problem in line.problems:
                problem.cell = cell_name(line.row, 0)
            if link.guests:
                line.unmapped_cells += (f"另带{link.guests}人",)
            yield line
