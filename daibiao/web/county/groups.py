"""The groups of figures shown together: the main ones, then one group per subject."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from daibiao.figures.catalogue import BY_CODE, FIGURES
from daibiao.figures.figure import Figure, Kind
from daibiao.web.subjects import SUBJECTS, subject_of

MAIN = (
    "deputies.persons",
    "homes.built",
    "homes.accepted",
    "opinions.received",
    "opinions.concluded",
    "suggestions.received",
    "suggestions.replied",
    "training.sessions",
    "visits.household_visits",
    "disputes.found",
    "disputes.settled",
)


@dataclass(frozen=True)
class FigureGroup:
    slug: str
    name: str
    figures: Sequence[Figure]


NUMBERS = [figure for figure in FIGURES if figure.kind is not Kind.NAME]
GROUPS = (
    FigureGroup("main", f"主要{len(MAIN)}项", [BY_CODE[code] for code in MAIN]),
    *(
        FigureGroup(prefixes[0], name, [figure for figure in NUMBERS if subject_of(figure) == name])
        for name, _, prefixes in SUBJECTS
    ),
)


def find_group(slug: str) -> FigureGroup:
    """Return the group with this slug, by default the main figures."""
    return next((group for group in GROUPS if group.slug == slug), GROUPS[0])
