"""Parses the numbers of a vote, for its first entry and for a correction alike."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from operator import add
from unicodedata import normalize

from django.http import QueryDict

from daibiao.congress.actions import CountedVote, InconsistentCount, VoteCounts
from daibiao.congress.kinds.agenda import VoteWay
from daibiao.congress.models import AgendaItem
from daibiao.congress.rules import Turn
from daibiao.congress.vote_text import CHOICES
from daibiao.entries.live_attendance import present_for
from daibiao.entries.lookups import TownLookups
from daibiao.web.desk.meeting.access import parse_key

MAX_KEY = 40
MAX_DIGITS = 8
MAX_NAME = 100


def parse_count(text: str) -> int | None:
    """None for a blank. Raises InconsistentCount for anything that is not a number."""
    digits = normalize("NFKC", text).strip()
    if digits and not (digits.isdecimal() and len(digits) <= MAX_DIGITS):
        raise InconsistentCount(f"票数只填数字，“{text[:MAX_KEY]}”请改一改。")
    return int(digits) if digits else None


def named_voters(item: AgendaItem, at: datetime) -> list[str]:
    """For a vote by name, the deputies in the room; otherwise nobody."""
    if item.way != VoteWay.NAMED:
        return []
    here = present_for(item, at)
    known = TownLookups(item.event.township, at.year)
    return [known.called(person) for person in known.persons if person.pk in here]


def parse_vote(item: AgendaItem, sent: QueryDict, at: datetime, present: int) -> CountedVote:
    """Read a vote cast `at` a moment with so many deputies `present`. Raises InconsistentCount."""
    issued, returned, void, places = (
        parse_count(sent.get(name, "")) for name in ("issued", "returned", "void", "places")
    )
    by_name, turn = _by_name(sent, named_voters(item, at)), sent.get("turn", "")
    others = zip(sent.getlist("other"), sent.getlist("other_votes"), strict=False)
    return CountedVote(
        key=sent.get("key", "")[:MAX_KEY],
        at=at,
        issued=issued,
        returned=returned,
        void=void or 0,
        voted_again="voted_again" in sent,
        voices=_parse_tallies(item, sent, present, list(by_name.values())),
        others={
            name.strip()[:MAX_NAME]: (parse_count(votes) or 0, 0, 0)
            for name, votes in others
            if name.strip()
        },
        asked=(turn, places) if turn in {*Turn} and places else None,
        by_name=by_name,
    )


def _by_name(posted: QueryDict, voters: Iterable[str]) -> dict[str, str]:
    pairs = zip(posted.getlist("voter"), posted.getlist("choice"), strict=False)
    cast = {name: choice for name, choice in pairs if choice in CHOICES}
    if absent := sorted(cast.keys() - voters):
        raise InconsistentCount(f"{'、'.join(absent)}当时不在场，不能计票。请核对点名。")
    return cast


def _parse_tallies(
    item: AgendaItem, posted: QueryDict, present: int, named: list[str]
) -> dict[int | None, VoteCounts]:
    if item.chooses:
        return {
            row: _parse_yes_no_abstain(posted, f"-{row}")
            for row in map(parse_key, posted.getlist("candidate"))
        }
    yes, no, abstain = (
        map(named.count, CHOICES)
        if item.way == VoteWay.NAMED
        else _parse_yes_no_abstain(posted, "")
    )
    if item.way == VoteWay.MACHINE:  # some deputies may have voted on paper instead
        yes, no, abstain = map(add, (yes, no, abstain), _parse_yes_no_abstain(posted, "-paper"))
    if "rest" in posted:  # everybody else is for it
        yes = max(present - no - abstain, 0)
    return {None: (yes, no, abstain)}


def _parse_yes_no_abstain(posted: QueryDict, suffix: str) -> VoteCounts:
    yes, no, abstain = (parse_count(posted.get(name + suffix, "")) or 0 for name in CHOICES)
    return yes, no, abstain
