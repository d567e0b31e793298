"""What a share or a remainder is told, by who linked it and what its neighbours rest on."""

import re
from decimal import Decimal
from typing import Any

import pytest

from daibiao.papers.reports.check_results import (
    CheckedValue,
    Fact,
    FactTotal,
    ValueKind,
    ValueVerdict,
)
from daibiao.papers.reports.checking.derived_values import derived_verdicts
from daibiao.papers.reports.links import LinkAuthor

AGREES, DIFFERS, NOT_COMPARED = ValueVerdict
SHARE = "全年收到建议40件，其中交通类10件，占{}%。"
SUM = "全年收到建议40件，其中交通类10件，水利类12件，其他{}件。"
Known = dict[str, Any]


def total(code: str) -> Fact:
    number = FactTotal(code=code, name="#件", value=Decimal(1), unit="件", said="1")
    return Fact(key=code, text=code, total=number)


def agreeing(fact: Fact) -> Known:
    return {"verdict": AGREES, "counterpart": fact}


WHOLE, PART, OTHER = map(total, ("suggestions.received", "suggestions.roads", "opinions.roads"))
GUESS = {"verdict": DIFFERS, "is_question": True, "counterpart": OTHER, "likely": (OTHER,)}
LAST_VALUES = [
    ({}, True),
    ({"linker": LinkAuthor.MODEL}, True),
    (GUESS, True),
    ({"linker": LinkAuthor.CLERK}, False),
    (GUESS | {"linker": LinkAuthor.MODEL}, False),
    ({"verdict": DIFFERS}, False),
    (agreeing(OTHER), False),
]


def derived(text: str, *known: Known) -> list[CheckedValue]:
    """`known` says for each number what the records made of it."""
    amounts = {
        number.start(): CheckedValue(
            kind=ValueKind.AMOUNT,
            start=number.start(),
            end=number.end(),
            words=number[0],
            **{"verdict": NOT_COMPARED, "message": "没能核对"} | own,
        )
        for number, own in zip(re.finditer(r"\d+[件%]", text), known, strict=True)
    }
    return [*derived_verdicts(text, amounts).values()]


@pytest.mark.parametrize(("last", "is_proved"), LAST_VALUES)
@pytest.mark.parametrize(
    ("text", "parts", "operands"),
    [(SHARE.format(25), 1, (PART, WHOLE)), (SUM.format(18), 2, (WHOLE,))],
    ids=["share", "remainder"],
)
def test_arithmetic_proves_only_what_nobody_has_settled(
    text: str, parts: int, operands: tuple[Fact, ...], last: Known, *, is_proved: bool
) -> None:
    found = derived(text, agreeing(WHOLE), *[agreeing(PART)] * parts, last)
    told = [(one.verdict, one.facts, one.message, one.likely, one.is_question) for one in found]
    assert told == [(AGREES, operands, "", (), False)] * is_proved
    assert all("10" in one.recorded and "40" in one.recorded for one in found)


@pytest.mark.parametrize(
    ("whole", "part", "correction"),
    [
        (agreeing(WHOLE), agreeing(PART), "25%"),
        # any of the three may be the wrong number
        (agreeing(WHOLE), agreeing(OTHER), ""),
        (agreeing(WHOLE), {}, ""),
        ({}, agreeing(PART), ""),
        (agreeing(WHOLE), {"verdict": DIFFERS, "counterpart": PART}, ""),
    ],
)
def test_a_wrong_share_is_corrected_only_from_two_totals_of_one_register(
    whole: Known, part: Known, correction: str
) -> None:
    (share,) = derived(SHARE.format(35), whole, part, {})
    assert (share.words, share.is_error, share.correction) == ("35%", True, correction)
    assert share.message.endswith("25%，不是“35%”")


def test_a_share_that_its_record_refutes_keeps_that_verdict() -> None:
    assert derived(SHARE.format(35), agreeing(WHOLE), agreeing(PART), {"verdict": DIFFERS}) == []


def test_a_wrong_sum_is_shown_at_its_last_unproved_part() -> None:
    (wrong,) = derived(SUM.format(19), agreeing(WHOLE), {}, {}, agreeing(PART))
    assert (wrong.words, wrong.is_error, wrong.correction) == ("12件", True, "")
    assert "41" in wrong.message
    assert "与总数“40件”不符" in wrong.message


@pytest.mark.parametrize(("rest", "whole"), [(18, {}), (19, agreeing(WHOLE))])
def test_parts_that_all_have_records_leave_nothing_to_work_out(rest: int, whole: Known) -> None:
    assert derived(SUM.format(rest), whole, *[agreeing(PART)] * 3) == []


def test_a_rounded_whole_proves_nothing_and_the_next_sentence_is_still_read() -> None:
    text = "全年接待约80件，其中交通类20件，占25%。" + SHARE.format(25)
    (share,) = derived(text, *[agreeing(WHOLE), agreeing(PART), {}] * 2)
    assert share.start == text.rindex("25%")
