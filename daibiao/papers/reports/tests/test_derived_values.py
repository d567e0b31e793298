"""What arithmetic proves or refutes of the amounts that no record has."""

import re

import pytest

from daibiao.papers.reports.check_results import CheckedValue, ValueKind, ValueVerdict
from daibiao.papers.reports.checking.derived_values import derived_verdicts

AGREES, DIFFERS = ValueVerdict.AGREES, ValueVerdict.DIFFERS
RIGHT_SUM = "全年收到建议30件，其中交通类12件，水利类10件，其他8件。"
WRONG_SUM = "全年收到建议30件，其中交通类12件，水利类10件，其他9件。"


@pytest.mark.parametrize(
    ("text", "compared", "derived"),
    [
        (RIGHT_SUM, {"30": AGREES, "12": AGREES, "10": AGREES}, {"8": AGREES}),
        (RIGHT_SUM, {"30": AGREES, "12": AGREES, "8": AGREES}, {"10": AGREES}),
        # two unknown parts may be wrong by the same amount
        (RIGHT_SUM, {"30": AGREES, "12": AGREES}, {}),
        (RIGHT_SUM, {"30": AGREES}, {}),
        # a whole that no record confirms proves nothing
        (RIGHT_SUM, {"12": AGREES, "10": AGREES}, {}),
        (WRONG_SUM, {"30": AGREES, "12": AGREES, "10": AGREES}, {"9": DIFFERS}),
        # a part that is known to be wrong explains the sum
        (WRONG_SUM, {"30": AGREES, "12": DIFFERS, "10": AGREES}, {}),
        ("全年收到建议40件，其中交通类10件，占25%。", {"40": AGREES}, {"25": AGREES}),
        ("全年收到建议40件，其中交通类10件，占25%。", {"10": AGREES}, {}),
        ("全年收到建议40件，其中交通类10件，占25%。", {"40": AGREES, "10": DIFFERS}, {}),
    ],
)
def test_only_a_confirmed_whole_and_one_unknown_give_a_verdict(
    text: str, compared: dict[str, ValueVerdict], derived: dict[str, ValueVerdict]
) -> None:
    amounts = {
        number.start(): CheckedValue(
            kind=ValueKind.AMOUNT,
            start=number.start(),
            end=number.end(),
            words=number[0],
            verdict=compared.get(number[0], ValueVerdict.NOT_COMPARED),
        )
        for number in re.finditer(r"\d+", text)
    }
    found = derived_verdicts(text, amounts).values()
    assert {value.words: value.verdict for value in found} == derived
