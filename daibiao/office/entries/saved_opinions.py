"""What follows every save of an opinion."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from daibiao.core.registers.author import Author
from daibiao.office.entries.decisions import follow_decision
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.notifications import withdraw_quotes


def follow_opinion(opinion: Opinion, before: Mapping[str, Any], by: Author) -> None:
    """Bring its next record and the stored messages in line; `before` has its former values."""
    follow_decision(opinion, before, by)
    withdraw_quotes(opinion, before)
