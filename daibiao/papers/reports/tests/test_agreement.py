"""One value of a text against one recorded value, and against its neighbours. No database."""

from dataclasses import replace
from decimal import Decimal

import pytest

from daibiao.papers.reports.check_results import CheckedValue, Fact, ValueVerdict
from daibiao.papers.reports.checking import agreement
from daibiao.papers.reports.checking.counterparts import SentenceClues
from daibiao.papers.reports.checking.fact_index import FactIndex, RecordedValue
from daibiao.papers.reports.checking.mentions import ValueMention
from daibiao.papers.reports.checking.reconciling import reconcile
from daibiao.papers.reports.checking.terms import ReadText
from daibiao.papers.reports.links import LinkAuthor
from daibiao.papers.reports.tests.test_verdicts import READER, record, total

AGREES, DIFFERS, NOT_COMPARED = ValueVerdict
TOTAL, RECORD = total("deputies.township", "现有代表#名", "50"), record("视察饮水工程")
SESSION = Fact(key="session", text="3月3日，召开第七次会议", address=("sessions", 1))


def said(words: str) -> ValueMention:
    (mention,) = READER.read(words)
    return mention


def recorded(words: str, fact: Fact = TOTAL) -> RecordedValue:
    return RecordedValue(fact, said(words), words, frozenset())


@pytest.mark.parametrize(
    ("words", "value", "is_true"),
    [
        ("8件", "8条", True),
        ("9件", "8件", False),
        ("134", "1340000元", True),
        ("134元", "1340000元", False),
        ("134", "1340000米", False),
        ("1.2万元", "12346元", True),
        ("1.3万元", "12500元", True),
        ("1.3万元", "12346元", False),
        ("67%", "66.7%", True),
        ("67%", "约40%", False),
        ("3公里", "3.2元", False),
        ("3月5日", "8件", False),
    ],
)
def test_whether_words_are_true_of_a_total(words: str, value: str, *, is_true: bool) -> None:
    assert agreement.says_total(said(words), recorded(value)) is is_true


@pytest.mark.parametrize(
    ("words", "value", "fact", "is_false"),
    [
        ("9件", "8件", TOTAL, True),
        ("9件", "数十件", RECORD, False),
        ("9次", "至少8次", TOTAL, False),
        ("7次", "至少8次", TOTAL, True),
        # some came twice
        ("50人", "66人次", TOTAL, False),
        ("70人次", "66人", TOTAL, False),
        ("70人", "66人次", TOTAL, True),
        ("50人", "66人次", RECORD, True),
        ("3项", "2次", TOTAL, True),
        ("3件", "2次", TOTAL, False),
        ("800吨", "800米", RECORD, True),
        ("700吨", "800米", RECORD, False),
        ("3月6日", "3月5日", RECORD, True),
        ("3月6日", "3月", RECORD, False),
        ("2024年", "3月5日", RECORD, False),
        ("双峪村", "柳湾村", RECORD, True),
    ],
)
def test_whether_both_cannot_be_true(words: str, value: str, fact: Fact, *, is_false: bool) -> None:
    assert agreement.contradicts(said(words), recorded(value, fact)) is is_false


@pytest.mark.parametrize(
    ("words", "value", "right"),
    [
        ("9条", "8件", "8条"),
        ("3项", "2次", "2项"),
        ("9条", "10余件", "10余条"),
        ("7次", "至少8次", ""),
        ("800吨", "800米", "800米"),
        ("2万元", "12346元", "12346元"),
        ("4月6日", "3月5日", "3月5日"),
        ("4月", "3月5日", "3月"),
        ("4月6日", "3月", "3月"),
        ("2025年4月6日", "3月5日", "2025年3月5日"),
        ("4月6日", "2024年3月5日", "2024年3月5日"),
        ("双峪村", "柳湾村", "柳湾村"),
    ],
)
def test_a_correction_keeps_the_texts_own_form(words: str, value: str, right: str) -> None:
    assert agreement.correction(said(words), said(value), 2025) == right


@pytest.mark.parametrize(
    ("words", "is_exceeded", "value", "right"),
    [
        ("70万元", False, 680_000, "68万元"),
        ("30余人", False, 25, "25人"),
        ("百分之八十", False, 83, "83%"),
        ("3月", False, 4, "4"),
        ("300人", True, 197, "190人"),
        ("300人", True, 200, "190人"),
        ("300人", True, 10, "9人"),
        ("300人", True, 0, "0人"),
    ],
)
def test_a_number_in_the_texts_own_unit(
    words: str, value: int, right: str, *, is_exceeded: bool
) -> None:
    mention = replace(said(words), is_exceeded=is_exceeded)
    assert agreement.written_like(mention, Decimal(value)) == right


@pytest.mark.parametrize(
    ("value", "place", "source"),
    [
        (recorded("8件"), "台账", ""),
        (recorded("8件", RECORD), "台账", "（依据：视察饮水工程）"),
        (recorded("8件", record("8件建议")), "台账", ""),
        (replace(recorded("8件", RECORD), sentence=frozenset({"建议"})), "信息稿", ""),
    ],
)
def test_a_message_names_a_record_that_the_value_does_not(
    value: RecordedValue, place: str, source: str
) -> None:
    assert agreement.difference_message(said("9件"), value) == f"依据里是“8件”，不是“9件”{source}"
    question = agreement.question_message(said("9件"), value)
    assert question == f"写的是“9件”，{place}里有“8件”，说的是不是这个数{source}"


def first_reconciled(text: str, *known: dict[str, object], is_plan: bool = False) -> CheckedValue:
    read = ReadText(text, READER.read(text))
    values = [
        CheckedValue(
            kind=one.kind,
            start=one.start,
            end=one.end,
            words=one.words,
            **{"verdict": NOT_COMPARED} | own,
        )
        for one, own in zip(read.mentions, known, strict=True)
    ]
    clues = SentenceClues(text=read, is_plan=is_plan)
    return reconcile(values, clues, FactIndex([SESSION], READER))[0]


@pytest.mark.parametrize(
    ("fact", "linker", "second", "verdict"),
    [
        (TOTAL, LinkAuthor.PROGRAM, AGREES, NOT_COMPARED),
        (TOTAL, LinkAuthor.PROGRAM, DIFFERS, DIFFERS),
        (TOTAL, LinkAuthor.CLERK, AGREES, DIFFERS),
        (RECORD, LinkAuthor.PROGRAM, AGREES, DIFFERS),
    ],
)
def test_a_total_that_is_told_says_nothing_against_another_number(
    fact: Fact, linker: LinkAuthor, second: ValueVerdict, verdict: ValueVerdict
) -> None:
    first = {"verdict": DIFFERS, "counterpart": fact, "linker": linker}
    other = {"verdict": second, "counterpart": fact}
    value = first_reconciled("补选代表3名，现有代表50名。", first, other)
    assert (value.words, value.start, value.end, value.verdict) == ("3名", 4, 6, verdict)


@pytest.mark.parametrize(
    ("text", "day", "fact", "is_plan", "is_asked"),
    [
        ("3月4日，召开第七次会议。", {}, SESSION, False, True),
        ("3月3日，召开第七次会议。", {}, SESSION, False, False),
        ("3月4日，召开第七次会议。", {}, SESSION, True, False),
        ("3月4日，召开第七次会议。", {}, RECORD, False, False),
        ("3月4日，召开第七次会议。", {"linker": LinkAuthor.CLERK}, SESSION, False, False),
        ("3月4日，召开第七次会议。", {"verdict": AGREES}, SESSION, False, False),
        ("3月4日，传达第七次会议精神。", {}, SESSION, False, False),
    ],
)
def test_the_day_on_which_a_session_is_convened(
    text: str, day: dict[str, object], fact: Fact, *, is_plan: bool, is_asked: bool
) -> None:
    value = first_reconciled(text, day, {"verdict": AGREES, "counterpart": fact}, is_plan=is_plan)
    assert (value.is_question, "3月3日" in value.message) == (is_asked, is_asked)
    assert value.counterpart == (SESSION if is_asked else None)
