"""A word list finds the same whether or not texts without its characters are passed over."""

from __future__ import annotations

import pytest

from daibiao.proofreading.searching.literals import best_of, needs_of


@pytest.mark.parametrize(
    ("pattern", "held"),
    [
        ("部份(?!额)", ("部份",)),
        (r"(?:超过|超)(半数|\d+)以上", ("以上",)),
        ("[彻撤]低|撤底", ("彻低", "撤低", "撤底")),
        (
            "人大(?:主席团)?(?:副)?书记",
            ("人大主席团副书记", "人大主席团书记", "人大副书记", "人大书记"),
        ),
        ("贯彻([^，。]{0,6})始终?", ("贯彻",)),
        (r"\d(?:[^\n]*)(?:名|件)", ("名", "件")),
        ("限时(?:优惠|抢购)", ("限时优惠", "限时抢购")),
        ("快(?=第(?!一)|弟.*)", ("快第", "快弟")),
        ("(?:召开|举行)?[^，。]{2,8}", ()),
        (
            "(?<=[在再])(?:见(?!面)|遇[到见])",
            ("在见", "在遇到", "在遇见", "再见", "再遇到", "再遇见"),
        ),
        (
            r"布署|[一-三]年",
            (
                "布署",
                "一年",
                "丁年",
                "丂年",
                "七年",
                "丄年",
                "丅年",
                "丆年",
                "万年",
                "丈年",
                "三年",
            ),
        ),
    ],
)
def test_each_match_holds_one_of_them(pattern: str, held: tuple[str, ...]) -> None:
    assert best_of(needs_of(pattern)) == held


@pytest.mark.parametrize("pattern", [r"(?P<will>将)?办(?(will)|前)", r"(?i:ok)了", r"(?>办)结"])
def test_a_bracket_that_is_not_read_needs_nothing(pattern: str) -> None:
    assert needs_of(pattern) == ()
