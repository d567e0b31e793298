"""Recount a draft's live values (chips) from the current records."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from daibiao.figures.rounding import scale_amount
from daibiao.papers.reports.drafts.draft import (
    Chip,
    Draft,
    DraftInset,
    Paragraph,
    Piece,
    PlacedChip,
    chip,
    piece_text,
)
from daibiao.papers.reports.drafts.list_rows import is_list_code
from daibiao.papers.reports.drafts.rounding import following, says_truly
from daibiao.papers.reports.reader.tables.column_sums import COLUMN_SUM, column_sums
from daibiao.papers.reports.uploads.renewing.names import HOMES_FIGURE, TOWN_FIGURE
from daibiao.papers.reports.uploads.renewing.report_context import ReportContext
from daibiao.papers.reports.values import MULTIPLES, format_number
from daibiao.text.prose.document import parse

_MULTIPLIERS = dict(MULTIPLES)
_HOME_LOOKBACK = 12
STATED_PREFIX = "record.stated."


@dataclass(frozen=True)
class ChipChange:
    """A live value (chip) whose text a recount changed from `old` to `new`."""

    code: str
    name: str
    old: str
    new: str
    unit: str
    paragraph: int


@dataclass(frozen=True)
class ShownChip:
    """A live value (chip) in a draft, with what the records give `now` (None if nothing)."""

    placed: PlacedChip
    now: str | None
    unit: str = ""
    is_prose: bool = False
    is_confirmed_total: bool = False

    @property
    def is_stated(self) -> bool:
        """Whether the value was entered or confirmed by the clerk, not taken from records."""
        return self.is_confirmed_total or self.placed.chip.code.startswith(STATED_PREFIX)

    @property
    def is_changed(self) -> bool:
        """Whether the text differs from the current value, or quotes a record that is gone."""
        chip = self.placed.chip
        return chip.cites_record if self.now is None else self.now != chip.text

    @property
    def change(self) -> str:
        """The message that tells the user how the records now differ from the text."""
        return f"台账里现在是“{self.now}{self.unit}”" if self.now else "记录已作废或修改"


def shown_chips(draft: Draft, context: ReportContext) -> Iterator[ShownChip]:
    """Yield each live value (chip) of the draft with its recounted text and its measure word."""
    units = {slot.start: slot for slot in parse(draft.text).slots}
    for placed in draft.chips:
        slot = units.get(placed.start) or units.get(placed.start + placed.chip.is_quantity)  # 近300
        yield ShownChip(
            placed,
            current_text(draft, placed, context),
            slot.unit if slot and slot.end >= placed.end else "",
            placed.chip.code in context.prose,
            placed.chip.code in context.confirmed,
        )


def current_text(draft: Draft, placed: PlacedChip, context: ReportContext) -> str | None:
    """Return what a live value (chip) should read by today's records; None if they have no value.

    A correctly rounded text, such as 近300 for 298, is returned as it stands.
    """
    if placed.chip.code == TOWN_FIGURE:
        return context.known.town
    if placed.chip.code == HOMES_FIGURE:
        return _home_names(draft, placed, context)
    if is_list_code(placed.chip.code):
        return placed.chip.text
    if placed.chip.code == COLUMN_SUM:
        return _column_sum(draft, placed, context)
    if _is_exact_amount(placed.chip, context):
        return placed.chip.text
    exact = number_of(placed.chip.code, placed.chip.per, context)
    is_true = exact is not None and says_truly(placed.chip.text, Chip(placed.chip.code, exact))
    return placed.chip.text if is_true else exact


def _column_sum(draft: Draft, total: PlacedChip, context: ReportContext) -> str | None:
    """Return the current sum of the table column above the cell `total`; None if there is none."""
    numbers = (
        placed for placed in draft.chips if placed.chip.is_number and placed.chip.code != COLUMN_SUM
    )
    now = {
        placed.start: current_text(draft, placed, context) or placed.chip.text for placed in numbers
    }
    sums = (words for cell, words in column_sums(draft.text, now) if cell.start == total.start)
    return next(sums, "") or None


def _is_exact_amount(stored: Chip, context: ReportContext) -> bool:
    """Whether an amount written in 万 or 亿 equals its statistic unrounded, as 3.031万 may."""
    counted = context.values.get(stored.code)
    if counted is None or counted.value is None or stored.per not in _MULTIPLIERS:
        return False
    return stored.text == format_number(Decimal(counted.value) / _MULTIPLIERS[stored.per])


def number_of(code: str, per: str, context: ReportContext) -> str | None:
    """Return a statistic as text: its list, or its number in units of `per` (万, 亿); else None."""
    if code in context.lists:
        return context.lists[code]
    counted = context.values.get(code)
    if counted is None or counted.value is None:
        return None
    return format_number(scale_amount(counted.value, _MULTIPLIERS.get(per, 1)))


def _home_names(draft: Draft, placed: PlacedChip, context: ReportContext) -> str | None:
    """Return the current names of the deputies' homes, as many as `placed` lists.

    The town-level home is left out if the preceding words mention 机关 or 政府.
    """
    before = draft.text[max(0, placed.start - _HOME_LOOKBACK) : placed.start]
    homes = list(context.known.homes)
    if "机关" in before or "政府" in before:
        homes = homes[1:]
    names = homes[: placed.chip.text.count("、") + 1]
    return chip(HOMES_FIGURE, "、".join(names)).text or None


def outdated_chips(draft: Draft, context: ReportContext) -> Iterator[tuple[PlacedChip, str]]:
    """Yield each live number (chip) that differs from the records, with its current text."""
    for placed in (value for value in draft.chips if value.chip.is_quantity):
        now = current_text(draft, placed, context)
        if now not in {None, placed.chip.text}:
            yield placed, now or ""


def refresh_chips(
    draft: Draft, context: ReportContext, own: Sequence[range] = (), held: Collection[int] = ()
) -> tuple[Draft, tuple[ChipChange, ...]]:
    """Return the draft with its live numbers, dates and names (chips) updated, and the changes.

    Quoted wording is left alone: other words would not fit the sentence around it. In the spans
    `own`, which a person or a model wrote, no text from a record changes, only numbers and
    statistics. The chips at the offsets `held` do not change.
    """

    def is_quoted_by_author(placed: PlacedChip) -> bool:
        is_quotation = placed.chip.cites_record and not placed.chip.is_quantity
        return is_quotation and any(placed.start in span for span in own)

    current = {
        placed.start: current_text(draft, placed, context)
        for placed in draft.chips
        if placed.chip.code not in context.prose and not is_quoted_by_author(placed)
        if placed.start not in held
    }
    changes: list[ChipChange] = []
    paragraphs = []
    for number, paragraph in enumerate(draft.paragraphs):
        pieces = tuple(_refresh_pieces(draft.starts[number], paragraph, current))
        changes += _changes(paragraph.pieces, pieces, number, context)
        paragraphs.append(replace(paragraph, pieces=pieces))
    return Draft(tuple(paragraphs)), tuple(changes)


def _refresh_pieces(
    at: int, paragraph: Paragraph, current: dict[int, str | None]
) -> Iterator[Piece]:
    for piece in paragraph.pieces:
        if isinstance(piece, str):
            at += len(piece)
            yield piece
        elif isinstance(piece, DraftInset):
            yield piece
        else:
            text = current.get(at)
            at += len(piece.text)
            yield piece if text is None else following(piece, text)


def _changes(
    old: tuple[Piece, ...], new: tuple[Piece, ...], paragraph: int, context: ReportContext
) -> Iterator[ChipChange]:
    for before, after in zip(old, new, strict=True):
        if isinstance(before, Chip) and isinstance(after, Chip) and before != after:
            counted = context.values.get(before.code)
            name = counted.name if counted else "台账记录"
            unit = before.per + (counted.unit if counted and counted.unit != "—" else "")
            yield ChipChange(before.code, name, before.text, after.text, unit, paragraph)


def verify_chips(draft: Draft, known: Draft, context: ReportContext) -> Draft:
    """Return the draft with each live value not in `known` recounted, to prevent forgery."""
    before = {p.chip for p in known.chips}
    texts = {p.start: current_text(draft, p, context) for p in draft.chips if p.chip not in before}
    paragraphs = [
        replace(p, pieces=tuple(_verify_pieces(at, p, texts)))
        for at, p in zip(draft.starts, draft.paragraphs, strict=True)
    ]
    return Draft(tuple(paragraphs))


def _verify_pieces(
    at: int, paragraph: Paragraph, current: dict[int, str | None]
) -> Iterator[Piece]:
    """Yield a paragraph's content with its live values recounted; XX where there is no value."""
    for piece in paragraph.pieces:
        start, at = at, at + len(piece_text(piece))
        if not isinstance(piece, Chip) or start not in current:
            yield piece
        else:
            text = current[start]
            yield "XX" if text is None else following(piece, text)
