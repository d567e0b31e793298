"""Building blocks shared by notices and forms: dates, candidates, tables and fill-in spaces."""

from collections.abc import Iterable, Sequence
from datetime import date
from itertools import zip_longest

from daibiao.lib.date_text import format_day
from daibiao.papers.elections.template import PaperContext
from daibiao.records.elections.models import Candidate
from daibiao.records.elections.models.candidates import ProposedBy
from daibiao.records.elections.rules.counting import Round
from daibiao.records.elections.rules.signers import read_signers
from daibiao.text.documents.paper import Block, Kind, Paper, Run, body, line
from daibiao.text.documents.printed_form import COLUMNS, SIZE, FormCell, FormRow, text_width

LAW = "《中华人民共和国全国人民代表大会和地方各级人民代表大会选举法》"
FACTS = ("姓名", "性别", "出生年月", "民族", "学历", "政治面貌", "工作单位及职务")
ROUNDS = {
    Round.FIRST: "",
    Round.REPEATED: "重新投票",
    Round.AGAIN: "再次投票",
    Round.FURTHER: "另行选举",
}
LABEL_WIDTH = 4
BLANK = "＿＿＿＿"  # filled in by hand
# Columns with longer text share the width that the others leave.
MAX_FIXED_CHARS = 5
MAX_WEIGHT_CHARS = 20
# mm
CHAR_WIDTH = 4.3
CELL_PADDING = 4.3
TABLE_WIDTH = 156.0
MIN_COLUMN_WIDTH = 12  # mm


def day(value: date | None) -> str:
    return format_day(value) if value else "　　　年　　月　　日"


def days(first: date, last: date) -> str:
    """Format a day, or a range of days without repeating the year and month."""
    if first == last:
        return day(first)
    is_same_month = (first.year, first.month) == (last.year, last.month)
    return f"{day(first)}至{f'{last.day}日' if is_same_month else day(last)}"


def heading(text: str) -> Block:
    return Block(Kind.HEADING_1, line(text))


def placeholder(text: str) -> Run:
    """Return a placeholder for a missing value, highlighted so that it is not overlooked."""
    return Run(text, is_open=True)


def text_or_placeholder(text: str, missing: str) -> Run:
    """Return `text` or, if empty, a highlighted placeholder that names what is `missing`."""
    return Run(text) if text else placeholder(f"（{missing}）")


def table(
    head: Sequence[str], rows: Iterable[Sequence[object]], widths: tuple[int, ...] = ()
) -> Block:
    """Return a table block, with columns fitted to their text unless `widths` is given."""
    cells = _cell_texts(head, rows)
    lines = tuple(tuple(line(cell) for cell in row) for row in cells)
    return Block(Kind.TABLE, rows=lines, widths=widths or _fit_widths(cells))


def common_widths(head: Sequence[str], rows: Iterable[Sequence[object]]) -> tuple[int, ...]:
    """Return column widths that fit several tables; `rows` holds the rows of all of them."""
    return _fit_widths(_cell_texts(head, rows))


def _cell_texts(head: Sequence[str], rows: Iterable[Sequence[object]]) -> list[list[str]]:
    return [list(head), *([str(cell) for cell in row] for row in rows)]


def _fit_widths(cells: Sequence[Sequence[str]]) -> tuple[int, ...]:
    """Return widths in mm that break no name, date or number; long columns share the rest."""
    longest = [max(map(_unbreakable_width, column)) for column in zip_longest(*cells, fillvalue="")]
    flexible = [
        index for index, length in enumerate(longest) if index and length > MAX_FIXED_CHARS
    ] or range(len(longest))
    widths = [length * CHAR_WIDTH + CELL_PADDING for length in longest]
    remaining = TABLE_WIDTH - sum(
        width for index, width in enumerate(widths) if index not in flexible
    )
    total_weight = sum(min(longest[index], MAX_WEIGHT_CHARS) for index in flexible)
    for index in flexible:
        widths[index] = remaining * min(longest[index], MAX_WEIGHT_CHARS) / total_weight
    return tuple(max(MIN_COLUMN_WIDTH, round(width)) for width in widths)


def _unbreakable_width(text: str) -> float:
    """Return the width of the longest part that must stay on one line.

    阿不都热依木·买买提 may break at its dot, 维吾尔族 in the middle.
    """
    if text.endswith("族") and len(text) > len("东乡族"):
        return len(text) / 2
    parts = text.split("·")
    # a stand-in font may have wider digits, and Word puts a gap beside them
    gap = any(map(str.isdecimal, text)) and not text.isascii()
    return max(map(text_width, parts)) + (len(parts) > 1) + gap * 0.6


def notice(context: PaperContext, subject: str, blocks: Iterable[Block], issuer: str = "") -> Paper:
    number = f"（第{context.number}号）" if context.number else ""
    return Paper(
        title=line(f"{issuer or context.committee}\n{subject}"),
        subtitles=(line(number),) if number else (),
        blocks=(*blocks, body("特此公告。")),
        issuer=line(issuer or context.committee),
        issued_on=line(day(context.on)),
        is_sealed=True,
    )


def facts(candidate: Candidate) -> tuple[str, ...]:
    """Return the candidate's published details, which include no identity or phone number."""
    return (
        str(candidate),
        candidate.get_sex_display(),
        candidate.birth.replace("-", ".")[:7],
        candidate.ethnicity,
        candidate.education,
        candidate.get_party_display(),
        candidate.post,
    )


def describe_nominators(candidate: Candidate) -> str:
    """Return who nominated the candidate: a party, an organisation or a number of voters."""
    if candidate.proposed_by == ProposedBy.VOTERS:
        signers = {signer.key for signer in read_signers(candidate.proposers)}
        return f"选民{len(signers)}人联名" if signers else "选民联名"
    return candidate.proposer or candidate.get_proposed_by_display()


def label_value_row(*labelled: tuple[str, str], lines: int = 1) -> FormRow:
    """Return a full-width form row of (label, value) pairs."""
    width = COLUMNS // len(labelled) - LABEL_WIDTH
    cells = [
        cell
        for label, value in labelled
        for cell in (FormCell(label, LABEL_WIDTH, is_label=True), FormCell(value, width))
    ]
    return FormRow(tuple(cells), lines)


def full_width_row(label: str, text: str, lines: int = 1, size: float = SIZE) -> FormRow:
    """Return a full-width form row with one label and its value."""
    return FormRow(
        (
            FormCell(label, LABEL_WIDTH, is_label=True),
            FormCell(text, COLUMNS - LABEL_WIDTH, size=size),
        ),
        lines,
    )


def headings(*labels: tuple[str, int]) -> FormRow:
    return FormRow(tuple(FormCell(label, width, is_label=True) for label, width in labels))
