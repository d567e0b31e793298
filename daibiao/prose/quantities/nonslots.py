"""Reasons to reject a candidate as a quantity slot; the first that applies is reported."""

from __future__ import annotations

from collections.abc import Callable

from daibiao.prose.quantities.announced import announces_a_list, counts_the_list_before
from daibiao.prose.quantities.fixed import (
    is_in_code,
    is_in_idiom,
    is_in_quoted_name,
    is_in_slogan,
    is_non_score_fen,
    starts_another_word,
)
from daibiao.prose.quantities.ordinals import is_ordinal, is_phase_number, is_session_number
from daibiao.prose.quantities.place import is_adverbial_frequency, is_indefinite
from daibiao.prose.quantities.spot import Candidate
from daibiao.prose.quantities.thresholds import is_in_paywall, is_threshold

REASONS: tuple[tuple[str, Callable[[Candidate], bool]], ...] = (
    ("another_word", starts_another_word),
    ("ordinal", is_ordinal),
    ("code", is_in_code),
    ("session", is_session_number),
    ("heading_count", announces_a_list),
    ("list_count", counts_the_list_before),
    ("slogan", is_in_quoted_name),
    ("slogan", is_in_slogan),
    ("idiom", is_in_idiom),
    ("time", is_non_score_fen),
    ("rule_threshold", is_threshold),
    ("ordinal", is_phase_number),
    ("paywall", is_in_paywall),
    ("occurrence", is_adverbial_frequency),
    ("indefinite", is_indefinite),
)


def rejection_reason(candidate: Candidate) -> str | None:
    """Return why the candidate is not a quantity slot, or None if it is one."""
    for name, applies in REASONS:
        if applies(candidate):
            return name
    return None
