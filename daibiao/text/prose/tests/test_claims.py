"""Quantities read as claims: the grammar by example, and a vocabulary without double words."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

from daibiao.text.prose.claims.claim import Claim
from daibiao.text.prose.claims.reader import read_claims
from daibiao.text.prose.lexicon.vocabulary import Named
from daibiao.text.prose.words import families

NAMES = {
    "柳湾村": (Named("village", "柳湾村"),),
    "上堡村": (Named("village", "上堡村"),),
    "柳湾村代表之家": (Named("home", "柳湾村代表之家"),),
    "上堡村代表之家": (Named("home", "上堡村代表之家"),),
}
FILES = ("things", "acts", "bodies", "town", "times", "against", "mood", "idle")


def in_words_of(claim: Claim) -> str:
    return claim.description + (
        f" ？{'、'.join(claim.unknown_words)}" if claim.unknown_words else ""
    )


def test_each_example_gives_its_expected_claims() -> None:
    lines = (Path(__file__).parent / "claims.txt").read_text("utf-8").splitlines()
    for line in lines:
        if not line.startswith("#"):
            text, *wanted = line.split(" | ")
            assert [in_words_of(claim) for claim in read_claims(text, None, NAMES)] == wanted, text


def test_no_word_has_two_meanings() -> None:
    counted = Counter(word for file in FILES for word in families(f"claims/{file}"))
    assert [word for word, times in counted.items() if times > 1] == []


def test_only_a_fully_understood_claim_is_an_annual_total() -> None:
    texts = ("收到建议6件。", "上半年收到建议6件。", "收到建议6件以上。", "收到某某建议6件。")
    claims = [read_claims(text)[0] for text in texts]
    assert [claim.is_of_the_town_and_year for claim in claims] == [True, False, False, False]


def test_headings_and_plans_set_the_scope_of_later_lines() -> None:
    text = "一、上半年工作\n收到建议6件。\n二、下一步打算\n收到建议8件。"
    assert [claim.description for claim in read_claims(text)] == [
        "全镇 · 上半年 · 收到建议 · 件",
        "全镇 · 全年 · 打算 · 收到建议 · 件",
    ]


def test_the_speaker_does_not_own_the_numbers() -> None:
    names = {"苏文海": (Named("person", "苏文海"),)}
    text = "工作报告\n青山镇人大主席 苏文海\n各位代表：\n全年走访联系户540户次。"
    assert [claim.names for claim in read_claims(text, None, names)] == [()]


def test_a_whitespace_line_is_ignored() -> None:
    (claim,) = read_claims("收到建议6件。\n \n　\n")
    assert claim.is_of_the_town_and_year
