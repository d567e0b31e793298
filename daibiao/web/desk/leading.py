"""Where a row is opened, changed or written."""

from __future__ import annotations

from django.urls import NoReverseMatch, reverse

from daibiao.registers.due import ActionPage, Due


def address_of(due: Due) -> str:
    """Where the thing is done: the step that does it, or the blank that waits in its form."""
    row = "" if due.row is None else str(due.row)
    if not due.has_book:
        return reverse(due.address_of.value, args=[due.project] if due.project else None)
    if due.step:
        return reverse("row-step", args=[due.register, row, due.step])
    return address(due.address_of, due.register, row) + (f"?at={due.blank}" if due.blank else "")


def address(act: ActionPage, register: str, row: str) -> str:
    """The page where it is done; the book itself where there is no such page."""
    try:
        return reverse(act.value, args=[register, row] if row else [register])
    except NoReverseMatch:
        return reverse("register", args=[register])
