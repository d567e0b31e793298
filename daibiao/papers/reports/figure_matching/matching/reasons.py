"""Why a number is not filled in. Code reads the reason, people the message."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum, auto


class Reason(StrEnum):
    # no figure, or several
    UNKNOWN_WORDS = auto()
    NO_FIGURE = auto()
    SEVERAL_FIGURES = auto()
    TWO_IN_ONE = auto()
    WHICH_REGISTER = auto()
    AMBIGUOUS = auto()
    DIFFERENT_MEASURE = auto()
    # not a count of what was done
    PLAN = auto()
    TARGET = auto()
    REQUIREMENT = auto()
    PER_UNIT = auto()
    AVERAGE = auto()
    COMPARISON = auto()
    INEXACT = auto()
    # another time
    EARLIER_YEAR = auto()
    SEVERAL_YEARS = auto()
    ONE_OF_THE_YEARS = auto()
    ONE_DAY = auto()
    UNCLEAR_MONTHS = auto()
    INHERITED_PERIOD = auto()
    # a narrower scope, or somebody else's
    INHERITED_OWNER = auto()
    INHERITED_SUBJECT = auto()
    INHERITED_OCCASION = auto()
    OF_THAT = auto()
    UNDER_HEADING = auto()
    NARROWED_EARLIER = auto()
    PART_ONLY = auto()
    OTHER_BODY = auto()
    OTHER_SUBJECT = auto()
    CANNOT_NARROW = auto()
    QUALIFIED = auto()
    # contradicted by the text
    CONFLICTING_NUMBERS = auto()
    ALL_DONE = auto()
    # raised outside the running text
    TABLE_HEADINGS = auto()
    EARLIER_CHOICE = auto()
    AGAINST_REGISTERS = auto()


# The number is of other years, or of somebody else, than any total that the paper is counted for.
OUT_OF_SCOPE = frozenset({Reason.SEVERAL_YEARS, Reason.ONE_OF_THE_YEARS, Reason.OTHER_SUBJECT})
# These rest on one cue word, such as 将 or 本届, which often means something else.
GUESSED = frozenset(
    {Reason.PLAN, Reason.TARGET, Reason.REQUIREMENT, Reason.SEVERAL_YEARS, Reason.OTHER_BODY}
    | {Reason.EARLIER_YEAR, Reason.ONE_DAY, Reason.PER_UNIT, Reason.AVERAGE, Reason.INEXACT}
)


@dataclass(frozen=True)
class Evidence:
    """An objection to filling in a number. Two are equal if their reasons are."""

    reason: Reason
    message: str = field(compare=False)


NO_FIGURE = Evidence(Reason.NO_FIGURE, "没有自动对上台账里的数")
OF_THAT = Evidence(Reason.OF_THAT, "这个数可能只是前面那件事的，请核对")
OF_A_PART = Evidence(Reason.NARROWED_EARLIER, "前面说的是其中一部分，这个数可能只是那一部分的")
UNKNOWN_WORDS = Evidence(Reason.UNKNOWN_WORDS, "不能确定台账里有没有这个数，请核对")
SOME_PART = Evidence(Reason.PART_ONLY, "只是一部分，没有说清是哪一部分")
