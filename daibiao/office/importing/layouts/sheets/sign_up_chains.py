"""Parse a numbered sign-up list (接龙) that was copied from a group chat into a sheet."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from daibiao.lib.cell_names import cell_name
from daibiao.lib.sheets import Sheet
from daibiao.lib.sign_up_chain import ChainEntry, ReplyKind, is_numbered, read_chain, split_chain
from daibiao.office.importing.layouts.parsers.table import TableParser
from daibiao.office.importing.layouts.splitters.generated_table import build_table
from daibiao.office.importing.layouts.splitters.logbook import LOG
from daibiao.office.importing.layouts.tables.sections import split_day
from daibiao.office.parsing.choice_matching import match_choice_codes as choose_word
from daibiao.office.parsing.lines import ImportLine, ImportPage, RowKind, WorkbookContext
from daibiao.office.parsing.lookups.events import is_congress
from daibiao.office.parsing.schemas import schemas_by_code
from daibiao.office.parsing.subjects import registers_named_by
from daibiao.office.parsing.years import to_date_or_month
from daibiao.records.catalogue import BY_CODE, BY_SLUG

HEADINGS = {"person": "姓名", "presence": "到会情况", "reason": "事由"}
_CALL = "接龙"
MIN_LINKS = 2
_CAME = re.compile(
    r"\s*(?:共|实际|最后|一共)?(?:实到|到场|到会|到了|参加)[:：]?\s*(\d+)\s*[人名位]"
)
_CLOCK = re.compile(
    r"[上下中]午|晚上|早上|\d{1,2}\s*(?:[:：]\s*\d{2}|点(?:半|\d{1,2}分?)?)|^[\s，,。]+"
)
_INVITES = re.compile(r"[，,。；;!！\s]*[^，,。；;!！\s]*(?:请|收到|接龙|报名)[^，,。；;!！]*")
_PRESENCE_LABELS = {
    ReplyKind.COMES: "到会",
    ReplyKind.SICK: "病假",
    ReplyKind.PRIVATE: "事假",
    ReplyKind.LEAVE: "请假",
}

ATTENDANCE = "G10"
ACTIVITIES = "G15"


@dataclass
class SignUpChain:
    """A chat sign-up list (接龙): the text before it, and (row from 0, entry) as `links`."""

    preamble: list[str] = field(default_factory=list)
    links: list[tuple[int, ChainEntry]] = field(default_factory=list)
    came: int | None = None  # how many were there in the end

    def event(self, year: int) -> dict[str, Any]:
        """Return the event's title and date, as far as the preamble gives them."""
        call = " ".join(text.replace("#接龙", "").strip() for text in self.preamble).strip()
        title, days = split_day(_CLOCK.sub("", _INVITES.sub("", call)))
        title = _CLOCK.sub("", title).strip(" ，,。")
        values: dict[str, Any] = {"event__title": title} if title else {}
        return values | (
            {"event__held_on": to_date_or_month(days[0], days[0].year or year)} if days else {}
        )

    def as_rows(self) -> list[list[str]]:
        """Return a row of name, presence and reason for each sign-up entry."""
        return [
            [link.names, _PRESENCE_LABELS.get(link.kind, link.words), link.reason]
            for _, link in self.links
        ]


def chain_in(sheet: Sheet) -> SignUpChain | None:
    """Return the chat sign-up list (接龙) that makes up the sheet, or None if it is not one."""
    chain = SignUpChain()
    for at, text in _texts(sheet):
        if chain.links and (match := _CAME.match(text)):
            chain.came = int(match[1])
            continue
        if is_numbered(text) or (chain.links and _CALL not in text):
            chain.links += [(at, link) for link in read_chain(text)]
        elif "\n" in text:
            preamble, entries = split_chain(text)
            chain.preamble.append(preamble)
            chain.links += [(at, link) for link in read_chain(entries)]
        else:
            chain.preamble.append(text)
    is_chain = any(_CALL in text for text in chain.preamble) and len(chain.links) >= MIN_LINKS
    return chain if is_chain else None


def _texts(sheet: Sheet) -> Iterator[tuple[int, str]]:
    """Yield each row's text, joining a number in its own cell to the name after it."""
    for at, row in enumerate(sheet.rows):
        filled = [str(value).removesuffix(".0") for value in row if value not in ("", None)]
        if not filled:
            continue
        lead = f"{filled[0]}. " if filled[0].isdigit() and len(filled) > 1 else ""
        yield at, lead + " ".join(filled[1:] if lead else filled)


def read_chain_sheet(sheet: Sheet, workbook: WorkbookContext) -> Iterator[ImportPage]:
    """Yield the attendance and the activity parsed from a chat sign-up list (接龙), if any."""
    chain = chain_in(sheet)
    if chain is None:
        return
    table = build_table(
        ATTENDANCE, HEADINGS, chain.as_rows(), sheet.name, workbook, chain.event(workbook.year)
    )
    kind, match = table.kind, table.match
    linked = {at for at, _ in chain.links}
    yield ImportPage(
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
    sheet: Sheet, workbook: WorkbookContext, chain: SignUpChain, event: dict[str, Any]
) -> ImportPage:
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
    return ImportPage(sheet.name, kind.code, f"按接龙认定为“{kind.name}”", layout=LOG, source=table)


def _is_unclear_leave(link: ChainEntry) -> bool:
    """Whether a sign-up entry mentions leave but says more than a name and a usual reason."""
    is_leave = link.kind not in {ReplyKind.COMES, ReplyKind.STAYS_AWAY}
    return is_leave and (link.says_more or not link.has_name_apart)


@dataclass
class ChainLines:
    """Yields a sign-up list's records, addressed to their sheet rows; asks about unclear leave."""

    table: TableParser
    chain: SignUpChain

    def __iter__(self) -> Iterator[ImportLine]:
        for line in self.table:
            at, link = self.chain.links[line.row - 1]
            line.row = at + 1
            line.cells = {name: cell_name(line.row, 0) for name in line.columns}
            for problem in line.problems:
                problem.cell = cell_name(line.row, 0)
            if _is_unclear_leave(link):
                message = f"“{link.line}”没有说清是来还是请假"
                line.doubt("unclear_reply", message, field="presence")
            if link.guests:
                line.unmapped_cells += (f"另带{link.guests}人",)
            yield line
