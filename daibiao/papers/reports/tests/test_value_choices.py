"""另选 opens the register that a sentence speaks of, split by each of its columns."""

from datetime import date

import pytest

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.checking.paper_reader import reader_of
from daibiao.papers.reports.drafts.conversion import NO_STRUCTURE, draft_as_written
from daibiao.papers.reports.filling.value_choices import (
    ChooserContent,
    CountedChoice,
    choices_for,
    find_totals,
)
from daibiao.papers.reports.tests.small_town import YEAR, of_deputy, recorded_town
from daibiao.papers.reports.writing.facts.scope import ReportScope
from daibiao.papers.reports.writing.facts.store import ReportFacts

__all__ = ["recorded_town"]
pytestmark = pytest.mark.django_db
RECEIVED = "收到代表建议XX件。"


@pytest.fixture(scope="module")
def facts(recorded_town: Township) -> ReportFacts:
    return ReportFacts(ReportScope(recorded_town, YEAR))


def opened(facts: ReportFacts, sentence: str, shown: str = "", words: str = "") -> ChooserContent:
    reader = reader_of(draft_as_written(f"总结\n{sentence}", NO_STRUCTURE, str), facts)
    place = next(one for one in reader.places.values() if one.is_blank)
    return choices_for(place, reader, shown, words)


def words_of(number: CountedChoice | None) -> str:
    """A number that cannot be pressed stands in brackets."""
    return "" if number is None else number.words if number.fits else f"({number.words})"


def split(content: ChooserContent, heading: str) -> dict[str, tuple[str, ...]]:
    """Return each part's count, share and last year's count."""
    (parts,) = (one.parts for one in content.splits if one.heading == heading)
    return {one.label: (*map(words_of, (one.count, one.share, one.last_year)),) for one in parts}


@pytest.mark.slow
def test_the_named_register_is_split_with_shares_and_last_year(facts: ReportFacts) -> None:
    content = opened(facts, RECEIVED)
    assert [tab.shown for tab in content.registers if tab.is_current] == ["suggestions"]
    assert [tab.label for tab in content.measures if tab.is_current] == ["条数"]
    assert content.shown == "suggestions"
    assert [*split(content, "").values()] == [("4件", "", "2件")]
    assert [*map(words_of, content.splits[0].parts[0].changes)] == ["2件", "(100%)"]
    assert split(content, "领域") == {
        "道路交通": ("3件", "(75%)", "1件"),
        "农田水利": ("1件", "(25%)", "1件"),
    }
    assert {label: numbers[:2] for label, numbers in split(content, "收到时间").items()} == {
        "上半年": ("3件", "(75%)"),
        "下半年": ("1件", "(25%)"),
        "第一季度": ("3件", "(75%)"),
        "第三季度": ("1件", "(25%)"),
    }
    assert split(content, "常用的数")["收到代表建议"] == ("4件", "", "2件")
    marks = {one.heading: (one.has_shares, one.has_last_year) for one in content.splits}
    assert (marks["领域"], marks["常用的数"]) == ((True, True), (False, True))


@pytest.mark.slow
def test_a_part_is_split_again_and_a_share_fits_a_percentage(facts: ReportFacts) -> None:
    roads = "query.suggestions@topic=roads"
    content = opened(facts, "所占比例为XX%。", roads)
    assert content.shown == roads
    assert not {"领域", "常用的数"} & {one.heading for one in content.splits}
    assert split(content, "收到时间")["上半年"][:2] == ("(2件)", "66.7%")
    (days,) = (one for one in content.splits if one.heading == "收到时间")
    first_half = "query.suggestions@received_on=2025-01-01~2025-06-30@topic=roads"
    assert days.parts[0].narrowed == first_half


def test_words_find_a_count_and_nonsense_finds_none(facts: ReportFacts) -> None:
    content = opened(facts, RECEIVED, words="上半年收到代表建议")
    (found,) = content.splits
    assert (found.heading, words_of(found.parts[0].count)) == ("“上半年收到代表建议”", "3件")
    assert not any(tab.is_current for tab in content.registers)
    assert opened(facts, RECEIVED, words="鹦鹉").splits == []


def test_a_day_is_chosen_from_the_records_alone(facts: ReportFacts) -> None:
    content = opened(facts, "X月X日，召开了人民代表大会会议。")
    assert (content.registers, content.splits) == ((), ())
    days = [value.mention.time.days.first for _, value in content.records]
    assert (days[:2], len(days)) == ([date(2025, 3, 3), date(2025, 9, 9)], 6)


@pytest.mark.slow
def test_a_deputys_paper_gets_that_deputys_counts(recorded_town: Township) -> None:
    facts = ReportFacts(of_deputy(recorded_town, "周林"))
    counts = split(opened(facts, "我提出建议XX件。"), "领域")
    assert {label: numbers[:2] for label, numbers in counts.items()} == {
        "道路交通": ("1件", "(50%)"),
        "农田水利": ("1件", "(50%)"),
    }
    assert facts.assessed(find_totals("收到代表建议", facts)[0].code).value == 2


def test_a_term_is_split_by_year(recorded_town: Township) -> None:
    facts = ReportFacts(ReportScope(recorded_town, Period(date(2023, 1, 10), YEAR.last)))
    counts = split(opened(facts, RECEIVED), "收到时间")
    assert {label: numbers[0] for label, numbers in counts.items()} == {
        "2024年": "2件",
        "2025年": "4件",
    }
