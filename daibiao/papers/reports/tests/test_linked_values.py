"""What a link stands for, and the verdict that it gives. It needs no database."""

import pytest

from daibiao.lib.periods import Period
from daibiao.papers.reports.check_results import Fact, ValueVerdict
from daibiao.papers.reports.checking.fact_index import FactIndex, RecordedValue
from daibiao.papers.reports.checking.linked_values import LinkedValue, compare_linked
from daibiao.papers.reports.checking.mentions import MentionReader
from daibiao.papers.reports.checking.names import NameReader
from daibiao.papers.reports.checking.verdicts import ComparedRecords
from daibiao.papers.reports.links import Link, LinkAuthor, Operand
from daibiao.papers.reports.tests.test_verdicts import READER, total


@pytest.mark.parametrize(
    ("recorded", "words"),
    [("12次", "12次"), ("至少12次", ""), ("10余次", ""), ("近20次", ""), ("约12次", "")],
)
def test_a_bound_is_never_written_as_the_number(recorded: str, words: str) -> None:
    reader = MentionReader(NameReader(), 2025)
    (said,), (mention,) = reader.read("视察9次"), reader.read(f"视察{recorded}")
    fact = Fact(key="inspections.count", text=f"视察{recorded}")
    value = RecordedValue(fact=fact, mention=mention, name="视察", label=frozenset())
    assert LinkedValue(value, (fact,)).words_like(said, 2025) == words


AGREES, DIFFERS, NOT_COMPARED = ValueVerdict
TOTALS = {
    fact.key: fact
    for fact in (
        total("received", "收到建议#件", "30"),
        total("solved", "已解决建议#件", "20"),
        total("visits", "走访#户", "7"),
        total("spent", "支出#元", "12345"),
    )
}


@pytest.mark.parametrize(
    ("text", "keys", "formula", "verdict", "correction"),
    [
        ("收到30件", "received", "", AGREES, ""),
        ("收到31件", "received", "", DIFFERS, "30件"),
        ("收到30件", "", "", NOT_COMPARED, ""),
        ("收到30件", "gone", "", None, ""),
        ("到会30人", "received", "", None, ""),
        ("走访7次", "visits", "", AGREES, ""),
        ("收到30次", "received", "", None, ""),
        ("支出1.2万元", "spent", "", AGREES, ""),
        ("还有10件", "received solved", "v0-v1", AGREES, ""),
        ("少了10件", "received solved", "v1-v0", AGREES, ""),
        ("共有40件", "received solved", "v0+v1", DIFFERS, "50件"),
        ("共有37人", "received visits", "v0+v1", None, ""),
        ("解决率66.7%", "received solved", "v1/v0", AGREES, ""),
        ("解决率67%", "received solved", "v1/v0*100", AGREES, ""),
        ("解决率70%", "received solved", "v1/v0", DIFFERS, "66.7%"),
    ],
)
def test_the_verdict_of_a_link(
    text: str, keys: str, formula: str, verdict: ValueVerdict | None, correction: str
) -> None:
    """The verdict is None where the link has lapsed, or cannot be meant."""
    records = ComparedRecords(FactIndex([*TOTALS.values()], READER), Period.year(2025), TOTALS.get)
    (said,) = READER.read(text)
    link = Link(LinkAuthor.MODEL, tuple(map(Operand, keys.split())), formula)
    checked = compare_linked(said, link, records)
    assert (checked and checked.verdict, checked.correction if checked else "") == (
        verdict,
        correction,
    )


@pytest.mark.parametrize(
    ("text", "values"),
    [
        ("支出12345元", ["12345元"]),
        ("支出123456元", ["123456元"]),
        ("支出512345元", ["512345元"]),
        ("办理12345热线转来的3件", ["3件"]),
    ],
)
def test_only_the_hotline_is_no_value(text: str, values: list[str]) -> None:
    assert [mention.words for mention in READER.read(text)] == values
