"""The types of validation rule that a register can declare.

A rule reads any object that has the columns as attributes: a model instance or `ProposedValues`.
"""

import hashlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from enum import StrEnum
from functools import partial
from itertools import combinations
from typing import Any

from django.core.exceptions import ValidationError

from daibiao.core.registers.author import Author
from daibiao.lib.date_ranges import is_before, is_month_only

LEFT_EMPTY = "留空"  # as a rule's `advice`, an import offers to leave out the first of its fields
MIN_ROSTER = 7  # fewer names are a roster that is only begun, and bound nothing


class Level(StrEnum):
    REFUSE = "refuse"  # impossible: the write is refused
    ASK = "ask"  # doubtful: the author must confirm it
    WARN = "warn"  # a legal concern, shown beside the row


@dataclass(frozen=True, kw_only=True)
class Rule:
    """A rule about `fields`; its message is shown at the first of them.

    `advice` is what an import suggests, and `evidence` why. Like `message`, they may use the row's
    values: `{row.number}`.
    """

    level: Level
    code: str
    message: str
    fields: tuple[str, ...]
    advice: str = ""
    evidence: str = ""

    def describe(self, row: Any) -> str:
        return self.message.format(row=row)


@dataclass(frozen=True, kw_only=True)
class Check(Rule):
    """A predicate on a single row.

    One that is not `in_imports` is a hint for whoever types, and holds back no imported row.
    """

    holds: Callable[[Any], bool]
    in_imports: bool = True


def are_in_order(first: str, later: str, row: Any) -> bool:
    """Return whether the row's day `later` may follow its day `first`; an empty one may.

    A bare month is stored as its first day, and may follow any day of that month.
    """
    ended = getattr(row, later)
    if not ended or not (begun := getattr(row, first)) or not is_before(ended, begun):
        return True
    is_month = is_month_only(ended) or (ended.day == 1 and getattr(row, "month_only", False))
    return bool(is_month and (ended.year, ended.month) == (begun.year, begun.month))


def order_checks(headings: Mapping[str, str]) -> Iterator[Check]:
    """Yield a question for each pair of these days, given by field in their usual order."""
    for first, later in combinations(headings, 2):
        yield Check(
            level=Level.ASK,
            code=f"{later.removesuffix('_on')}_before_{first.removesuffix('_on')}",
            fields=(later, first),
            holds=partial(are_in_order, first, later),
            message=f"“{headings[later]}”早于“{headings[first]}”，请核对这两个日期",
            advice="照写的登记",
        )


@dataclass(frozen=True, kw_only=True)
class Sum(Rule):
    """`total` equals the sum of `parts`, or is at least that sum if not `exactly`.

    For imports, `adjustable` is the field that a remark may correct, and `at_most` a plausible
    bound.
    """

    level: Level = Level.REFUSE
    code: str = "sum_mismatch"
    total: str
    parts: tuple[str, ...]
    exactly: bool = True
    adjustable: str = ""
    at_most: str = ""
    fields: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        fields = dict.fromkeys((self.adjustable or self.total, self.total, *self.parts))
        object.__setattr__(self, "fields", tuple(fields))

    def holds(self, row: Any) -> bool:
        """Return whether the known numbers are consistent; missing ones are not zero."""
        total, parts = getattr(row, self.total), self._parts(row)
        known_parts = [part for part in parts if part is not None]
        if total is None or not known_parts:
            return True
        is_whole = self.exactly and len(known_parts) == len(parts)
        return bool(sum(known_parts) == total if is_whole else sum(known_parts) <= total)

    def describe(self, row: Any) -> str:
        parts = "、".join(str(part) for part in self._parts(row) if part is not None)
        return f"{self.message}，现在是{getattr(row, self.total)}与{parts}，对不上。"

    def _parts(self, row: Any) -> list[Any]:
        return [getattr(row, name) for name in self.parts]


@dataclass(frozen=True, kw_only=True)
class ListLengthRule(Rule):
    """The field `number` does not exceed the length of the list `listed`, unless that is empty."""

    level: Level = Level.REFUSE
    code: str = "more_than_listed"
    number: str
    listed: str
    fields: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        object.__setattr__(self, "fields", (self.number, self.listed))

    def holds(self, row: Any, lines: int) -> bool:
        return not lines or (getattr(row, self.number) or 0) <= lines


def describe_excess(count: int, in_office: int) -> str:
    """Return why that many deputies cannot have come, or "" if they can."""
    if not MIN_ROSTER <= in_office < count:
        return ""
    return f"参加的代表写了{count}名，名册里在任的只有{in_office}名；群众、干部不计入代表人数"


@dataclass(frozen=True, kw_only=True)
class HeadCountRule(Rule):
    """The first of `fields` counts deputies, who cannot be more than were in office.

    `count_in_office` looks that up for a row. An import counts them itself, since their roster may
    be in the same upload.
    """

    level: Level = Level.ASK
    code: str = "more_than_in_office"
    message: str = ""
    advice: str = LEFT_EMPTY
    count_in_office: Callable[[Any], int]


@dataclass(frozen=True, kw_only=True)
class UniqueRule(Rule):
    """No two confirmed rows share their values at the paths `same`.

    Rows that are empty at the first path are exempt. With `unlike`, only rows that differ there
    conflict.
    """

    level: Level = Level.ASK
    same: tuple[str, ...]
    unlike: str = ""


@dataclass(frozen=True, kw_only=True)
class Advice(Rule):
    """A warning from `warn(row, today)`, shown beside the row; it never refuses a write."""

    level: Level = Level.WARN
    message: str = ""
    warn: Callable[[Any, date], str]


@dataclass(frozen=True)
class Question:
    """A doubt that the author must confirm, shown at `field`.

    `instead` holds (a near name, the field's text with it), which may be taken in its place.
    With `either`, the two answers are equal: the labels of taking that text, and of confirming.
    """

    code: str
    message: str
    field: str = ""
    instead: tuple[tuple[str, str], ...] = ()
    either: tuple[str, str] | None = None

    @property
    def mark(self) -> str:
        """The token that confirms this question with this message, and no other."""
        digest = hashlib.blake2b(self.message.encode(), digest_size=4).hexdigest()
        return f"{self.code}-{digest}"


class ConfirmationNeeded(ValidationError):
    """Nothing was written: these questions are still open."""

    def __init__(self, questions: Sequence[Question]) -> None:
        messages: dict[str, list[str]] = {}
        for question in questions:
            messages.setdefault(question.field, []).append(question.message)
        super().__init__(messages)
        self.questions = tuple(questions)


def require_confirmation(questions: Iterable[Question], by: Author) -> None:
    """Raise ConfirmationNeeded with the questions that the author has yet to confirm."""
    if by.confirmed is not None:
        unconfirmed = [question for question in questions if question.mark not in by.confirmed]
        if unconfirmed:
            raise ConfirmationNeeded(unconfirmed)


class ProposedValues:
    """Values by field, readable as attributes; missing ones are None."""

    def __init__(self, values: dict[str, Any]) -> None:
        self.__dict__.update(values)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        return None


def of_level(rules: Iterable[Rule], level: Level) -> list[Rule]:
    return [rule for rule in rules if rule.level is level]
