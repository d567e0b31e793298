"""Erase people's data from the records and, in the same transaction, from every kept copy."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import partial

from django.db import transaction
from django.db.models import Model

from daibiao.elections.models import Voter
from daibiao.elections.records import ElectionRecords
from daibiao.elections.seating import delete_voter_list
from daibiao.exchange.jobs.erasure import erase_workbooks
from daibiao.households.actions import withdraw_incomes
from daibiao.households.anonymization import anonymize_household
from daibiao.households.models import AssistancePlan, Household, Visit
from daibiao.matters.anonymization import anonymize_speaker
from daibiao.matters.models import Opinion
from daibiao.money.actions import delete_card
from daibiao.money.models import BankCard
from daibiao.ops.packing import delete_archives_of
from daibiao.people.models import Person
from daibiao.registers.author import Author
from daibiao.registers.masking import ANONYMOUS


@transaction.atomic
def erase_households(households: Sequence[Household], reason: str, by: Author) -> int:
    """Erase households of one town and return how many rows no longer name them.

    Raises NeedsReason, NotAllowed.
    """
    rows: list[Household | Visit | AssistancePlan] = [
        *households,
        *Visit.objects.filter(household__in=households),
        *AssistancePlan.objects.filter(household__in=households),
    ]
    names = [row.head for row in rows]
    count = sum(anonymize_household(household=row, reason=reason, by=by) for row in households)
    _erase_copies(households[0].township_id, rows, names)
    return count


@transaction.atomic
def erase_incomes(household: Household, by: Author) -> int:
    """Erase a household's incomes and return the number of years. Raises NotAllowed."""
    years = withdraw_incomes(household=household, by=by)
    if years:
        _erase_copies(household.township_id, [household, *household.surveys.all()], ())
    return years


@transaction.atomic
def erase_speakers(opinions: Sequence[Opinion], reason: str, by: Author) -> None:
    """Erase the speakers of one town's opinions. Raises NeedsReason, NotAllowed."""
    identifiers = [
        text
        for row in opinions
        for text in (row.speaker, row.phone, row.hidden_speaker, row.hidden_phone)
    ]
    for opinion in opinions:
        anonymize_speaker(opinion=opinion, reason=reason, by=by)
    _erase_copies(opinions[0].township_id, opinions, identifiers)


@transaction.atomic
def erase_cards(cards: Sequence[BankCard], reason: str, by: Author) -> None:
    """Erase bank cards of one town. Raises NotAllowed."""
    for card in cards:
        delete_card(card=card, reason=reason, by=by)
    _erase_copies(cards[0].person.township_id, (), [card.number for card in cards])


@transaction.atomic
def erase_voter_list(records: ElectionRecords, by: Author) -> int:
    """Erase an election's voters and return their number. Raises ValidationError, NotAllowed."""
    town = records.election.township_id
    # Not by name, which would match every workbook; and deputies vote too, but stay on the roster.
    numbers = {*Voter.objects.filter(election=records.election).values_list("id_number", flat=True)}
    numbers -= {*Person.objects.filter(township=town).values_list("id_number", flat=True)}
    count = delete_voter_list(records=records, by=by)
    _erase_copies(town, (), numbers)
    return count


def _erase_copies(township: int, rows: Sequence[Model], identifiers: Iterable[str]) -> None:
    erase_workbooks(
        township, rows, [text for text in identifiers if not text.startswith(ANONYMOUS)]
    )
    transaction.on_commit(partial(delete_archives_of, township))
