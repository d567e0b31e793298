"""Words that notices and forms share: days, candidates, tables, lines to fill in by hand."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from itertools import zip_longest

from daibiao.documents.form import COLUMNS, SIZE, FormCell, FormRow, text_width
from daibiao.documents.paper import Block, Kind, Paper, Run, line
from daibiao.election_papers.template import Occasion
from daibiao.elections.kinds.candidates import ProposedBy
from daibiao.elections.models import Candidate
from daibiao.elections.rules.counting import Round
from daibiao.elections.rules.signers import read_signers

LAW = "《中华人民共和国全国人民代表大会和地方各级人民代表大会选举法》"
FACTS = ("姓名", "性别", "出生年月", "民族", "学历", "政治面貌", "工作单位及职务")
ROUNDS = {
    Round.FIRST: "",
    Round.REPEATED: "重新投票",
    Round.AGAIN: "再次投票",
    Round.FURTHER: "另行选举",
}
LABEL = 4
BLANK = "＿＿＿＿"  # filled in by hand
# characters: columns of longer words share what the others leave
SHORT = 5
LONG = 20
# mm
CHARACTER = 4.3
INSET = 4.3
TABLE = 156.0
NARROWEST = 12  # mm


def day(value: date | None) -> str:
    return f"{value.year}年{value.month}月{value.day}日" if value else "　　　年　　月　　日"


def days(first: date, last: date) -> str:
    """One day, or several as they are said: 2027年1月20日至22日."""
    if first == last:
        return day(first)
    same = (first.year, first.month) == (last.year, last.month)
    return f"{day(first)}至{f'{last.day}日' if same else day(last)}"


def short_day(value: date) -> str:
    return f"{value.month}月{value.day}日"


def body(*parts: str | Run) -> Block:
    return Block(Kind.BODY, tuple(Run(part) if isinstance(part, str) else part for part in parts))


def heading(words: str) -> Block:
    return Block(Kind.HEADING_1, line(words))


def still(words: str) -> Run:
    """Something that nobody has entered yet: marked, so that it is not overlooked."""
    return Run(words, is_open=True)


def given(words: str, missing: str) -> Run:
    return Run(words) if words else still(f"（{missing}）")


def table(
    head: Sequence[str], rows: Iterable[Sequence[object]], widths: tuple[int, ...] = ()
) -> Block:
    """Its columns are as wide as their words want, or as they are in a table beside it."""
    cells = _texts(head, rows)
    lines = tuple(tuple(line(cell) for cell in row) for row in cells)
    return Block(Kind.TABLE, rows=lines, widths=widths or _fitting(cells))


def common_widths(head: Sequence[str], rows: Iterable[Sequence[object]]) -> tuple[int, ...]:
    """For tables under one another: `rows` are those of all of them."""
    return _fitting(_texts(head, rows))


def _texts(head: Sequence[str], rows: Iterable[Sequence[object]]) -> list[list[str]]:
    return [list(head), *([str(cell) for cell in row] for row in rows)]


def _fitting(cells: Sequence[Sequence[str]]) -> tuple[int, ...]:
    """In mm: no name, day or number is broken; columns of long words share what is left."""
    longest = [max(map(_unbroken, column)) for column in zip_longest(*cells, fillvalue="")]
    flexible = [at for at, long in enumerate(longest) if at and long > SHORT] or range(len(longest))
    wide = [long * CHARACTER + INSET for long in longest]
    left = TABLE - sum(width for at, width in enumerate(wide) if at not in flexible)
    wanted = sum(min(longest[at], LONG) for at in flexible)
    for at in flexible:
        wide[at] = left * min(longest[at], LONG) / wanted
    return tuple(max(NARROWEST, round(width)) for width in wide)


def _unbroken(text: str) -> float:
    """The longest part that must stand on one line: 阿不都热依木·买买提 may be broken at its dot,
    维吾尔族 in the middle."""
    if text.endswith("族") and len(text) > len("东乡族"):
        return len(text) / 2
    parts = text.split("·")
    # a stand-in font may have wider digits, and Word puts a gap beside them
    gap = any(map(str.isdecimal, text)) and not text.isascii()
    return max(map(text_width, parts)) + (len(parts) > 1) + gap * 0.6


def notice(occasion: Occasion, subject: str, blocks: Iterable[Block], issuer: str = "") -> Paper:
    number = f"（第{occasion.number}号）" if occasion.number else ""
    return Paper(
        title=line(f"{issuer or occasion.committee}\n{subject}"),
        subtitles=(line(number),) if number else (),
        blocks=(*blocks, body("特此公告。")),
        issuer=line(issuer or occasion.committee),
        issued_on=line(day(occasion.on)),
        is_sealed=True,
    )


def facts(candidate: Candidate) -> tuple[str, ...]:
    """Basic facts as they are published: no numbers of persons."""
    return (
        str(candidate),
        candidate.get_sex_display(),
        candidate.birth.replace("-", ".")[:7],
        candidate.ethnicity,
        candidate.education,
        candidate.get_party_display(),
        candidate.post,
    )


def by_whom(candidate: Candidate) -> str:
    if candidate.proposed_by == ProposedBy.VOTERS:
        signers = {signer.key for signer in read_signers(candidate.proposers)}
        return f"选民{len(signers)}人联名" if signers else "选民联名"
    return candidate.proposer or candidate.get_proposed_by_display()


def pairs(*labelled: tuple[str, str], lines: int = 1) -> FormRow:
    """Labels with what they name, over the whole width of a form."""
    wide = COLUMNS // len(labelled) - LABEL
    cells = [
        cell
        for label, words in labelled
        for cell in (FormCell(label, LABEL, is_label=True), FormCell(words, wide))
    ]
    return FormRow(tuple(cells), lines)


def whole(label: str, words: str, lines: int = 1, size: float = SIZE) -> FormRow:
    return FormRow(
        (FormCell(label, LABEL, is_label=True), FormCell(words, COLUMNS - LABEL, size=size)), lines
    )


def headings(*labels: tuple[str, int]) -> FormRow:
    return FormRow(tuple(FormCell(words, wide, is_label=True) for words, wide in labels))
