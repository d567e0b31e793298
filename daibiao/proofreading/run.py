"""Proofreading: every rule over one text, each fault once, findings in reading order."""

from __future__ import annotations

from daibiao.proofreading.checks.echoes import told_once
from daibiao.proofreading.facts import NO_FACTS, Facts
from daibiao.proofreading.page import Page
from daibiao.proofreading.rule import Finding
from daibiao.proofreading.rules import RULES


def proofread(text: str, facts: Facts | None = None) -> tuple[Finding, ...]:
    """What is wrong with `text`; offsets count characters of `text` as given."""
    page = Page(text, facts or NO_FACTS)
    return tuple(told_once(text, (found for rule in RULES for found in rule.findings(page))))
