"""What is weighed all at once is what is weighed one by one: a long text loses no finding."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from daibiao.proofreading.language import in_bulk
from daibiao.proofreading.language.homophones import typed_alike
from daibiao.proofreading.language.lexicon import taken_for
from daibiao.proofreading.language.readings import reading
from daibiao.proofreading.language.stretches import all_likely
from daibiao.proofreading.page import Page
from daibiao.proofreading.rules import RULES
from daibiao.proofreading.searching.literals import LONG
from daibiao.proofreading.typos.likelier import changes
from daibiao.proofreading.typos.odd_places import all_odd_places
from daibiao.proofreading.typos.sieve import sifted
from tests.shared_samples import shared


def _runs() -> list[str]:
    paths = sorted((shared() / "corpus" / "dev").glob("*.txt"))
    text = "".join(path.read_text(encoding="utf-8") for path in paths)
    return [*dict.fromkeys(re.findall("[\u4e00-\u9fff]{6,}", text))]


def _spoilt(run: str, at: int) -> Iterator[str]:
    """With each kind of slip."""
    head, one, other, tail = run[:at], run[at], run[at + 1], run[at + 2 :]
    alike = min(taken_for().get(one, one))
    for told in (other, one + one + other, other + one, alike + other, *typed_alike(one + other)):
        yield f"^{head}{told}{tail}$"


def test_the_sieve_lets_every_slip_through_and_little_else() -> None:
    wholes = [w for n, run in enumerate(_runs()[:400]) for w in _spoilt(run, n % (len(run) - 1))]
    found = {whole for whole, odd in all_odd_places(wholes) if changes(whole, odd)}
    through = sifted(wholes)
    assert len(found) > 400
    assert found <= through
    assert len(through) < 1.05 * len(found)


def test_stretches_weigh_the_same_together() -> None:
    runs = _runs()[:100]
    wholes = [f"^{run}$" for run in runs]
    assert [*in_bulk.all_likely(wholes)] == pytest.approx([all_likely(w, 2) for w in wholes])
    gains = in_bulk.costs(wholes) - in_bulk.costs([f"^{run[:2]}会{run[3:]}$" for run in runs])
    assert [*gains] == pytest.approx([reading(run).gain(2, 3, "会") for run in runs], abs=1e-9)


def test_no_stretch_is_no_trouble() -> None:
    assert sifted([]) == sifted(["^代表建议$"]) == set()


@pytest.mark.parametrize("code", ["W101", "W102", "W109", "N105", "N112", "N114", "P103"])
def test_the_examples_of_a_rule_are_found_in_a_long_text(code: str) -> None:
    (rule,) = (rule for rule in RULES if rule.code == code)
    filling = "\n".join(f"{code}-{number}" for number in range(LONG // 8))
    # the blank makes each a line that was not read before
    bad = [f"{text} " for text in rule.bad if isinstance(text, str) and "\n" not in text]
    found = [f.quote for f in rule.findings(Page("\n".join([*bad, filling])))]
    alone = [f.quote for text in bad for f in rule.findings(Page(f"{text} "))]
    assert set(found) >= set(alone) != set()
