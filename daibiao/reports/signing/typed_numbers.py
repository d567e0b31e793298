"""The typed numbers of a report for which the person signing must name a source."""

from __future__ import annotations

import re
from dataclasses import dataclass

from daibiao.prose.claims.scope import Mood
from daibiao.reports.drafts.review import OpenPlace, Review
from daibiao.reports.renewing.binding.original_text import bind_original
from daibiao.reports.renewing.standing_rules import is_standing_rule

_STOP = re.compile("[。！？；\n]")
_ARTICLES = frozenset({"一个", "一项", "一条", "一份"})


@dataclass(frozen=True)
class TypedNumber:
    """A number with the words of its sentence before and after it."""

    place: OpenPlace
    before: str
    after: str


def numbers_needing_source(review: Review) -> list[TypedNumber]:
    """Return the typed numbers that state a fact: not targets, rules or 一个 as an article."""
    if not review.loose:
        return []
    text = review.draft.text
    exempt = {
        binding.slot.start
        for binding in bind_original(text)
        if is_standing_rule(text, binding.slot)
        or (binding.claim and binding.claim.scope.mood is not Mood.DONE)
    }
    numbers = (
        TypedNumber(place, _STOP.split(text[: place.start])[-1], _STOP.split(text[place.end :])[0])
        for place in review.loose
        if place.start not in exempt
    )
    return [n for n in numbers if not (n.place.text in _ARTICLES and n.after[:1].isalpha())]
