"""Hold a meeting's document as plain text that can be stored and compared, and typeset it."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time
from decimal import Decimal
from itertools import groupby, zip_longest

from django.utils import timezone

from daibiao.lib.date_text import format_day, format_month_day
from daibiao.lib.numerals import in_chinese
from daibiao.records.congress.models import SessionSitting
from daibiao.text.documents.outline import parse_numbering
from daibiao.text.documents.paper import Block, Header, Kind, Paper, line
from daibiao.text.documents.printed_form import text_width

BLANK = "＿＿"
MAX_COLUMN = 16  # characters; longer cells wrap
CELL_PADDING = 2


@dataclass(frozen=True, kw_only=True)
class MeetingDraft:
    """A meeting's paper as plain text fields, which can be stored and compared.

    Each line of `body` is a paragraph; consecutive lines with tabs are a table.
    """

    title: str
    body: str
    subtitle: str = ""
    addressee: str = ""
    issuer: str = ""
    dated: str = ""
    letterhead: str = ""
    number: str = ""
    note: str = ""
    is_certificate: bool = False

    @property
    def statements(self) -> list[str]:
        """The title, subtitle, addressee and body lines, without number, date and letterhead."""
        return [self.title, self.subtitle, self.addressee, *self.body.splitlines()]

    def paper(self) -> Paper:
        subtitles = [*self.subtitle.splitlines(), "" if self.letterhead else self.number]
        return Paper(
            title=line(self.title),
            subtitles=tuple(line(text) for text in subtitles if text),
            addressee=line(self.addressee),
            blocks=tuple(_blocks(self.body)),
            issuer=line(self.issuer),
            issued_on=line(self.dated),
            is_sealed=bool(self.issuer),
            header=Header(self.letterhead, self.number) if self.letterhead else None,
            postscripts=(line(self.note),) if self.note else (),
            is_certificate=self.is_certificate,
        )


def _blocks(body: str) -> Iterator[Block]:
    lines = (text for text in body.splitlines() if text.strip())
    for is_table, group in groupby(lines, key=lambda text: "\t" in text.strip()):
        if is_table:
            yield _table([text.split("\t") for text in group])
        else:
            yield from (_paragraph(text.strip()) for text in group)


def _paragraph(text: str) -> Block:
    kind, _ = parse_numbering(text) or (Kind.BODY, 0)
    is_heading = kind in {Kind.HEADING_1, Kind.HEADING_2} and "。" not in text
    return Block(kind if is_heading else Kind.BODY, line(text))


def _table(rows: Sequence[Sequence[str]]) -> Block:
    widths = tuple(
        round(min(max(map(text_width, column)), MAX_COLUMN)) + CELL_PADDING
        for column in zip_longest(*rows, fillvalue="")
    )
    return Block(Kind.TABLE, rows=tuple(tuple(map(line, row)) for row in rows), widths=widths)


def table(head: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    """Return a table as tab-separated lines for a document's body; empty cells show a dash."""
    return "\n".join(
        "\t".join(" ".join(str(cell).split()) or "—" for cell in row) for row in (head, *rows)
    )


def end_sentence(text: str) -> str:
    return text if text.endswith(tuple("。？！?")) else f"{text}。"


def numbered(lines: Iterable[object]) -> str:
    return "\n".join(f"{number}.{text}" for number, text in enumerate(lines, 1))


def sections(parts: Mapping[str, str]) -> str:
    """Join the non-empty texts under numbered headings; a single text gets no heading."""
    filled = {heading: text for heading, text in parts.items() if text}
    if len(filled) == 1:
        return "".join(filled.values())
    return "\n".join(
        f"{in_chinese(number)}、{heading}\n{text}"
        for number, (heading, text) in enumerate(filled.items(), 1)
    )


def in_ten_thousands(amount: Decimal | None) -> str:
    """Return an amount of yuan as text in units of 10,000 (万元); "" if unknown."""
    return "" if amount is None else f"{amount.scaleb(-4).normalize():f}"


def day_or_blank(day: date | None) -> str:
    return format_day(day) if day else BLANK


def format_span(first: date | None, last: date | None) -> str:
    """Format a day or a range of days, without repeating the year and month."""
    if first is None or last is None or first == last:
        return day_or_blank(first)
    end = day_or_blank(last).removeprefix(f"{first.year}年").removeprefix(f"{first.month}月")
    return f"{day_or_blank(first)}至{end}"


def format_time(at: datetime | time | None) -> str:
    local = timezone.localtime(at) if isinstance(at, datetime) else at
    return f"{local.hour}时{local.minute:02d}分" if local else ""


def format_moment(sitting: SessionSitting) -> str:
    """Format the month, day and hour at which a sitting begins, for reading aloud."""
    day = format_month_day(sitting.held_on) if sitting.held_on else f"{BLANK}月{BLANK}日"
    return day + format_time(sitting.begins_at).replace("时00分", "时")
