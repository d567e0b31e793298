"""The present state of a matter: who holds it, the next step and its due date."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import StrEnum

from daibiao.registers.due import Due, describe_days_left

# How long after its deadline a matter moves from the reminders to the backlog.
BACKLOG_AFTER_DEFAULT = timedelta(days=90)
BACKLOG_AFTER_RULE = timedelta(days=365)


class Party(StrEnum):
    """Whose work list a matter is on. Villages and mediators have no login: the office acts."""

    OFFICE = "人大办"
    PRESIDIUM = "主席团"
    DEPUTY = "代表"
    UNIT = "承办单位"
    COUNTY = "县人大"


@dataclass(frozen=True)
class Holder:
    """`key` is the primary key of the unit or the deputy."""

    party: Party
    name: str = ""
    key: int | None = None

    def __str__(self) -> str:
        return self.name or str(self.party)


@dataclass(frozen=True)
class Status:
    """An open matter has a `holder` and a `due`; one that has ended has neither."""

    state: str
    today: date
    holder: Holder | None = None
    due: Due | None = None

    @property
    def item(self) -> int | None:
        """The key of a promise, follow-up or project; None for other matters."""
        return self.due.item if self.due else None

    def is_with(self, party: Party, key: int | None = None) -> bool:
        return self.holder is not None and (self.holder.party, self.holder.key) == (party, key)

    @property
    def deadline(self) -> date:
        """The due date for sorting; matters without one come last."""
        return (self.due.ends if self.due else None) or date.max

    @property
    def is_late(self) -> bool:
        return self.deadline < self.today

    @property
    def time_left(self) -> str:
        """For example 逾期 12 天; empty once the matter has ended."""
        if self.due is None:
            return ""
        return (
            self.due.marked(describe_days_left(self.due.ends, self.today))
            if self.due.ends
            else "期限待定"
        )


def with_deadline(due: Due, start: date | None, days: int, today: date) -> Due:
    """Return `due`, ending `days` after `start` if it has no date, and marked if it is backlog."""
    if due.ends is None and start is not None:
        authority = f"未规定期限，默认{days}天内办理"
        due = replace(
            due, began=start, ends=start + timedelta(days), authority=authority, is_default=True
        )
    grace = BACKLOG_AFTER_DEFAULT if due.is_default else BACKLOG_AFTER_RULE
    return replace(due, is_backlog=True) if due.ends is None or due.ends < today - grace else due
