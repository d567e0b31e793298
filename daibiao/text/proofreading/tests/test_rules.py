"""Every rule is tested on its own examples."""

from dataclasses import replace

import pytest

from daibiao.text.proofreading.page import Page
from daibiao.text.proofreading.rule import Finding, Rule
from daibiao.text.proofreading.rules import RULES


def _page(example: str | Page) -> Page:
    return example if isinstance(example, Page) else Page(example)


def _apply_fix(page: Page, found: Finding, words: str) -> Page:
    """Return the page with the quote replaced and its bound numbers shifted."""
    shift = len(words) - len(found.quote)
    numbers = tuple(
        replace(
            n,
            start=n.start + shift * (n.start >= found.end),
            end=n.end + shift * (n.end >= found.end),
        )
        for n in page.facts.numbers
    )
    text = page.text[: found.start] + words + page.text[found.end :]
    return Page(text, replace(page.facts, numbers=numbers, mismatches=()))


@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule.code)
class TestRule:
    def test_rule_finds_every_bad_example(self, rule: Rule) -> None:
        missed = [bad for bad in rule.bad if not any(rule.findings(_page(bad)))]
        assert missed == []

    def test_rule_is_silent_on_every_good_example(self, rule: Rule) -> None:
        wrong = [(good, *rule.findings(_page(good))) for good in rule.good]
        assert [found for found in wrong if len(found) > 1] == []

    def test_rule_has_examples_and_reasons(self, rule: Rule) -> None:
        assert rule.bad
        assert rule.good
        assert rule.why
        assert rule.authority

    def test_rule_findings_lie_inside_the_text(self, rule: Rule) -> None:
        for bad in rule.bad:
            page = _page(bad)
            for found in rule.findings(page):
                assert 0 <= found.start < found.end <= len(page.text)
                assert found.quote == page.text[found.start : found.end]

    def test_applying_a_replacement_clears_the_finding(self, rule: Rule) -> None:
        for page in map(_page, rule.bad):
            for found in rule.findings(page):
                if (words := found.replacement) is not None:
                    left = rule.findings(_apply_fix(page, found, words))
                    end = found.start + max(len(words), 1)
                    assert [f for f in left if f.start < end and found.start < f.end] == [], found


def test_no_two_rules_share_a_code() -> None:
    assert len({rule.code for rule in RULES}) == len(RULES)
