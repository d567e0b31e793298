"""Count the homes in 在3个代表之家举办实用技术培训5场次 by the trainings of that sentence."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from daibiao.figures.codes import AND, base_of, filtered_code, filters_of, parts_of
from daibiao.papers.reports.figure_matching.matching.result import Binding
from daibiao.records.activities.models.trainings import SUMMARY_CATEGORIES, TrainingCategory

HOSTS = "training.homes"
_CATEGORIES: dict[str, Sequence[str]] = {
    "training.sessions": [""],
    "training.seed_sentence": sorted(SUMMARY_CATEGORIES),
    **{f"training.{category}": [category] for category in TrainingCategory.values},
}
_NEW_STATEMENT = re.compile("[。；！？\\n]|其中")


def name_hosts(text: str, bindings: Sequence[Binding]) -> list[Binding]:
    """Return the bindings, that of the homes narrowed to the trainings of its statement."""
    named = []
    for binding in bindings:
        hosts = _own_hosts(text, binding, bindings) if binding.figure == HOSTS else ""
        if hosts in ("", HOSTS):
            named.append(binding)
        else:
            named.append(replace(binding, figure=hosts, alternatives=(HOSTS,), wider=binding))
    return named


def _own_hosts(text: str, homes: Binding, bindings: Sequence[Binding]) -> str:
    """Return the code for the one count of trainings in the same statement, or ""."""
    codes = {
        _hosts_of(other.figure or "")
        for other in bindings
        if not _NEW_STATEMENT.search(text, *sorted((homes.slot.start, other.slot.start)))
    } - {""}
    return codes.pop() if len(codes) == 1 else ""


def _hosts_of(code: str) -> str:
    """Return the code of the homes that hosted these trainings; "" for any other figure."""
    hosts = []
    for part in parts_of(code):
        filters = {only.column.field: only.value for only in filters_of(part)}
        categories = _CATEGORIES.get(base_of(part), ())
        hosts += [filtered_code(HOSTS, {"category": one} | filters) for one in categories]
    return AND.join(hosts)
