"""Validation of bills, suggestions and opinions: signatures, one matter each, order of dates."""

import re
from collections.abc import Mapping
from datetime import date
from typing import Any

from daibiao.core.registers.rules import Check, Level, are_in_order
from daibiao.lib.laws import article

FIFTH = 5
# how many must sign, whoever signs first included; None: one fifth of all deputies
SIGNERS: Mapping[str, tuple[int | None, str, str]] = {
    "bill": (5, "地方组织法", "22(2)"),
    "questioning": (10, "地方组织法", "24"),
    "recall": (None, "地方组织法", "31(2)"),
    "session": (None, "地方组织法", "14(3)"),
}
# words with which people pass from one matter to the next
NEXT_MATTER = re.compile(
    r"另外|此外|顺便|还有一(?:件|个)(?:事|问题)|第[二三四]件事|(?:^|[。；\n])\s*(?:同时)?还建议"
)


def signers_needed(kind: str, deputies: int) -> int:
    """Return the required number of signers; a fifth is rounded up (13 of 61)."""
    number = SIGNERS[kind][0]
    return -(-deputies // FIFTH) if number is None else number


def warn_of_few_signers(kind: str, signed: int, deputies: int, today: date) -> str:
    """Return a warning with its article if too few deputies signed, otherwise ""."""
    needed = signers_needed(kind, deputies)
    if signed >= needed:
        return ""
    _, law, number = SIGNERS[kind]
    return (
        f"连领衔的共{signed}位在任代表联名，不到{needed}位（{article(law, number, today)}）。"
        "可以先登记，补签以后再由主席团决定。"
    )


def warn_of_several_matters(title: str, content: str) -> str:
    """Return a warning if the text seems to raise a second matter (一事一议), otherwise ""."""
    match = NEXT_MATTER.search(f"{title}。{content}")
    if match is None:
        return ""
    word = match[0].strip("。；\n ")
    return f"“{word}”后面像是另一件事。一件建议只说一件事，两件分开登记，才好各交各的单位办。"


def not_before(code: str, first: str, later: str, message: str) -> Check:
    """Return a rule that refuses a date `later` which precedes `first`.

    The first day of the same month passes, because older rows hold a bare month so, unmarked.
    """

    def holds(row: Any) -> bool:
        if are_in_order(first, later, row):
            return True
        return bool(getattr(row, later) == getattr(row, first).replace(day=1))

    return Check(level=Level.REFUSE, code=code, fields=(later, first), holds=holds, message=message)


def none_before(received_label: str, **days: str) -> tuple[Check, ...]:
    """Return a `not_before` rule against `received_on` for each field=label in `days`."""
    return tuple(
        not_before(
            f"{day.removesuffix('_on')}_before_received",
            "received_on",
            day,
            f"{label}不能早于{received_label}",
        )
        for day, label in days.items()
    )
