"""Print wall boards and manage the homes' QR codes."""

import secrets
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import date

from django.db import transaction

from daibiao.core.places.actions import create_wall_code, end_code
from daibiao.core.places.models import Door, Home
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author
from daibiao.core.registers.standing import Standing
from daibiao.lib.date_text import format_month
from daibiao.papers.walls.editions import (
    digest_of,
    kind_of,
    newest_prints,
    printed_deeds,
    serialize_board,
)
from daibiao.papers.walls.wall import Walls, with_photos
from daibiao.records.homes.actions import hang_board, put_up_boards
from daibiao.records.homes.models import BoardPrint, WallBoard
from daibiao.text.documents.board_pdf import count_pages
from daibiao.text.documents.boards import Board, BoardKind


@dataclass(frozen=True)
class Choice:
    """Which wall boards to print, and for 代表履职情况 its `year` and achievements (`deeds`).

    With `deeds` None, those that were printed last are kept.
    """

    year: int
    kinds: Collection[BoardKind] = tuple(BoardKind)
    deeds: Collection[str] | None = None


def print_wall(*, home: Home, choice: Choice, on: date, site: str, by: Author) -> list[Board]:
    """Build a home's chosen wall boards and record them as printed. Raises NotAllowed.

    A home without a QR code gets one.
    """
    create_wall_codes(homes=[home], by=by)
    prints = newest_prints(home.township, [home])
    deeds = printed_deeds(prints, choice.year) if choice.deeds is None else choice.deeds
    boards = Walls([home], on, site).boards(home, choice.year, choice.kinds, deeds)
    return print_boards(home=home, boards=boards, on=on, by=by)


@transaction.atomic
def print_boards(*, home: Home, boards: Iterable[Board], on: date, by: Author) -> list[Board]:
    """Return the boards ready to print, recording a new edition of each one that changed.

    Raises NotAllowed.
    """
    by.must_write(home.township_id)
    rows = BoardPrint.objects.filter(board__home=home).select_related("board").order_by("pk")
    newest, printed = {kind_of(row): row for row in rows}, []
    for board in boards:
        last = newest.get(board.kind)
        if last is None or last.digest != digest_of(serialize_board(board)) or _is_gone(last):
            last = _record_printing(home, board, last.edition + 1 if last else 1, on, by)
        printed.append(replace(with_photos(board), edition=imprint(last)))
    return printed


@transaction.atomic
def hang_prints(
    *, home: Home, kinds: Collection[BoardKind], on: date, by: Author
) -> list[WallBoard]:
    """Record the newest printings of these board types as hung; return those newly hung."""
    return [
        hang_board(board=row.board, on=max(on, row.printed_on), by=by)
        for row in newest_prints(home.township, [home])
        if kind_of(row) in kinds and row.board.put_up_on is None
    ]


def _is_gone(row: BoardPrint) -> bool:
    is_kept = row.board.standing in (Standing.CONFIRMED, Standing.PLANNED)
    return bool(row.board.taken_down_on) or not is_kept


@transaction.atomic
def create_wall_codes(*, homes: Iterable[Home], by: Author) -> None:
    """Create a QR code for each home that has no active one. Raises NotAllowed."""
    for home in homes:
        by.must_write(home.township_id)
        if not Door.objects.filter(home=home, closed_on=None).exists():
            create_wall_code(home=home, token=secrets.token_hex(8), by=by)


@transaction.atomic
def change_code(*, home: Home, old: str, on: date, by: Author) -> bool:
    """Revoke a home's QR code `old` and create a new one; False if it was already revoked.

    Raises NotAllowed.
    """
    by.must_write(home.township_id)
    doors = Door.objects.select_for_update().filter(home=home, closed_on=None)
    ended = [end_code(door=door, on=on, by=by) for door in doors.filter(token=old)]
    if ended and not doors.exists():
        create_wall_code(home=home, token=secrets.token_hex(8), by=by)
    return bool(ended)


def _record_printing(home: Home, board: Board, edition: int, on: date, by: Author) -> BoardPrint:
    hung = WallBoard(
        home=home,
        board=board.kind.label,
        quantity=count_pages(board),
        version=f"第{edition}版",
        standing=Standing.PLANNED,  # it counts from the day on which it hangs
    )
    put_up_boards(boards=[hung], township=home.township_id, by=by)
    contents = serialize_board(board)
    row = BoardPrint(
        board=hung, edition=edition, printed_on=on, digest=digest_of(contents), contents=contents
    )
    save(row=row, township=home.township_id, by=by, verb="print")
    return row


def imprint(row: BoardPrint) -> str:
    """Return the footer that identifies a printed board in the register."""
    when = f"{format_month(row.printed_on)}印制"
    return f"{when}　第{row.edition}版　编号 {row.board.home_id}-{row.digest[:6]}"
