"""Write a notice or form as a file, and store the text of a notice when it is published."""

from dataclasses import replace
from typing import Any

from daibiao.lib.date_text import format_day
from daibiao.lib.sheets import table
from daibiao.lib.sheets.table import Cell, SheetColumn, SheetRow, SheetTable
from daibiao.papers.elections.blocks import heading
from daibiao.papers.elections.template import BuiltPaper
from daibiao.records.elections.models import Done
from daibiao.text.documents import docx, form_docx, form_pdf, pdf, word_register
from daibiao.text.documents.paper import Block, Kind, Paper, Run, body, line, text_of
from daibiao.text.documents.printed_register import PrintedRegister as Roll

WORD = "docx"
PDF = "pdf"
EXCEL = "xlsx"
MAX_ROWS_QUOTED = 6
ENDINGS = (WORD, PDF)


def write(made: BuiltPaper, ending: str) -> bytes:
    """Return a notice or form as Word, PDF or (a `Roll` only) Excel. Raises PdfUnavailable."""
    if isinstance(made, Paper):
        return docx.write(made) if ending == WORD else pdf.write(made)
    if isinstance(made, Roll) and ending == EXCEL:
        return table.write(_to_sheet(made))
    if isinstance(made, Roll):
        return word_register.write(made) if ending == WORD else pdf.write_register(made)
    return form_docx.write(*made) if ending == WORD else form_pdf.write(*made)


def _to_sheet(roll: Roll) -> SheetTable:
    """Return a printed table as a worksheet, with numbers as numbers so that they can be summed."""
    numbers = [column.is_number for column in roll.columns]
    rows = [
        SheetRow(
            cells=[_to_cell(text, is_number) for text, is_number in zip(row, numbers, strict=True)]
        )
        for row in roll.rows
    ]
    columns = tuple(SheetColumn(heading=column.heading) for column in roll.columns)
    return SheetTable(
        tab=roll.title, title=roll.title, lines=roll.lines, columns=columns, rows=rows
    )


def _to_cell(text: str, is_number: bool) -> Cell:  # noqa: FBT001 - one cell of a column
    return int(text) if is_number and text.isdecimal() else text


def serialize_notice(paper: Paper) -> list[Any]:
    """Serialise a notice's title and body, without date and number, as JSON-stable lists."""
    title: list[Any] = [["title", text_of(paper.title)]]
    return title + [_serialize_block(block) for block in paper.blocks]


def _serialize_block(block: Block) -> list[Any]:
    if block.kind is Kind.TABLE:
        rows = [[text_of(cell) for cell in row] for row in block.rows]
        return [block.kind.value, rows, list(block.widths)]
    return [block.kind.value, text_of(block.runs)]


def rebuild_published_notice(stored: list[Any], issuer: str, number: int | None, day: str) -> Paper:
    """Rebuild a published notice from its stored text, for reprinting."""
    (_, title), *blocks = stored
    return Paper(
        title=line(title),
        subtitles=(line(f"（第{number}号）"),) if number else (),
        blocks=tuple(map(_deserialize_block, blocks)),
        issuer=line(issuer),
        issued_on=line(day),
        is_sealed=True,
    )


def _deserialize_block(stored: list[Any]) -> Block:
    kind = Kind(stored[0])
    if kind is Kind.TABLE:
        rows = tuple(tuple(line(cell) for cell in row) for row in stored[1])
        return Block(kind, rows=rows, widths=tuple(stored[2]))
    return Block(kind, (Run(stored[1]),))


def with_correction(paper: Paper, earlier: Done | None) -> Paper:
    """Return the notice with a paragraph on what changed since its `earlier` issue, if anything."""
    before, now = (
        _lines_by_section(earlier.words if earlier else []),
        _lines_by_section(serialize_notice(paper)),
    )
    changes = []
    for section in now | before:
        old, new = before.get(section, []), now.get(section, [])
        gone = [text for text in old if text not in new and "\t" in text][:MAX_ROWS_QUOTED]
        quoted = "；".join(" ".join(text.split()) for text in gone)
        if old != new:
            changes.append(f"{section}（原为：{quoted}）" if gone else section)
    if earlier is None or not changes:
        return paper
    issue = f"{format_day(earlier.on)}第{earlier.number}号公告"
    words = f"本公告更正{issue}，有变动的是{'、'.join(changes)}。"
    return replace(
        paper, blocks=(*paper.blocks[:-1], body(f"{words}以本公告为准。"), paper.blocks[-1])
    )


def _lines_by_section(words: list[Any]) -> dict[str, list[str]]:
    """Return the paragraphs and table rows under each heading, without an earlier correction."""
    section, sections = "正文", dict[str, list[str]]()
    for kind, content, *_ in words[1:]:
        if kind == Kind.TABLE.value:
            sections.setdefault(section, []).extend("\t".join(row) for row in content)
        elif kind == heading("").kind.value:
            section = content
        elif not content.startswith("本公告更正"):
            sections.setdefault(section, []).append(content)
    return sections


def find_changed_blocks(before: list[Any], now: list[Any]) -> list[str]:
    """Return the text of each serialised block that is in `now` but not in `before`."""
    old = {str(part) for part in before}
    return [_text_of(part) for part in now if str(part) not in old]


def _text_of(part: list[Any]) -> str:
    if part[0] == Kind.TABLE.value:
        return "名单或者表格有变"
    return str(part[1])
