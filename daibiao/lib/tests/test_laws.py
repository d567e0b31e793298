from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from daibiao.lib.laws import ARTICLES, NoSuchArticle, article, cited
from daibiao.lib.numerals import in_chinese, to_chinese

NOW, BEFORE = date(2025, 11, 20), date(2025, 3, 11)


@given(st.integers(1, 999))
def test_chinese_numerals_round_trip(number: int) -> None:
    assert to_chinese(in_chinese(number)) == number


@pytest.mark.parametrize(("number", "words"), [(10, "十"), (62, "六十二"), (105, "一百零五")])
def test_articles_are_numbered_as_laws_number_them(number: int, words: str) -> None:
    assert in_chinese(number) == words


@pytest.mark.parametrize("number", [0, 1000, -1])
def test_unknown_article_is_refused(number: int) -> None:
    with pytest.raises(ValueError, match="no number"):
        in_chinese(number)


def test_article_is_cited_in_full() -> None:
    assert str(article("代表法", "51(2)", NOW)) == "代表法第五十一条第二款"


def test_the_law_was_numbered_otherwise_before_march_2025() -> None:
    assert "补贴" in article("代表法", "34", BEFORE).words
    with pytest.raises(NoSuchArticle):
        article("代表法", "34", NOW)
    with pytest.raises(NoSuchArticle):
        article("代表法", "51(2)", BEFORE)


def test_the_county_leads_an_election_committee_and_appoints_it() -> None:
    assert "领导" in article("选举法", "9(2)", NOW).words
    assert ["任命" in article("选举法", n, NOW).words for n in ("9", "10")] == [False, True]


def test_no_article_stands_twice_on_one_day() -> None:
    for law_article in ARTICLES:
        same = [a for a in ARTICLES if (a.law, a.number) == (law_article.law, law_article.number)]
        assert sum(a.holds_on(NOW) for a in same) <= 1


def test_every_article_has_a_citation_and_text() -> None:
    assert all(str(law_article) and law_article.words for law_article in ARTICLES)


@pytest.mark.parametrize(
    ("text", "on", "names"),
    [
        ("3个月内答复（代表法第五十一条第二款）", NOW, ["代表法第五十一条第二款"]),
        ("3个月内答复（代表法第五十一条第二款）", BEFORE, ["代表法第四十二条"]),
        ("代表法第四十二条", NOW, ["代表法第四十二条"]),
        ("代表法第三十六条", BEFORE, ["代表法第二十九条"]),
        ("代表法第四十二条", BEFORE, ["代表法第三十五条"]),
        ("县里的文件", NOW, []),
        ("预算法第十四条、人民调解法第三十三条", NOW, ["人民调解法第三十三条", "预算法第十四条"]),
        ("人民调解法第三十三条", date(2010, 8, 27), []),
    ],
)
def test_an_article_is_cited_as_it_stood_on_the_day(text: str, on: date, names: list[str]) -> None:
    assert [str(law_article) for law_article in cited(text, on)] == names


def test_former_article_numbers_are_listed() -> None:
    numbers = {(law_article.law, law_article.number) for law_article in ARTICLES}
    assert all(
        (law_article.law, law_article.once) in numbers
        for law_article in ARTICLES
        if law_article.once
    )
