"""罢免: the numbers that the law asks for."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest
from django.core.exceptions import ValidationError

from daibiao.elections.models import Recall
from daibiao.elections.recalls import end_mandate, is_carried, list_recall_stages, save_recall
from daibiao.people.models import Mandate
from tests.support.builders import OPERATOR, a_deputy, a_township

pytestmark = pytest.mark.django_db
VOTED = date(2026, 12, 10)


def a_recall(**more: Any) -> Recall:
    town = a_township()
    recall = Recall(
        township=town,
        mandate=Mandate.objects.get(person=a_deputy(town)),
        received_on=date(2026, 11, 1),
        lead="孙明",
        signers=30,
        reasons="两年没有联系选民",
    )
    for name, value in more.items():
        setattr(recall, name, value)
    return recall


def test_more_than_half_of_all_voters_recall_a_deputy() -> None:
    """A11."""
    counted = {"voters": 1240, "issued": 905, "returned": 900, "votes_for": 620, "against": 270}
    recall = a_recall(voted_on=VOTED, sent_on=date(2026, 11, 25), **counted)
    save_recall(recall=recall, by=OPERATOR)
    assert not is_carried(recall)
    with pytest.raises(ValidationError, match="罢免没有通过"):
        end_mandate(recall=recall, by=OPERATOR)
    recall.votes_for = 621
    save_recall(recall=recall, by=OPERATOR)
    end_mandate(recall=recall, by=OPERATOR)
    mandate = Mandate.objects.get(pk=recall.mandate_id)
    assert (mandate.ended_on, mandate.end_reason) == (VOTED, "recalled")
    recall.refresh_from_db()
    assert list_recall_stages(recall)[-1].on == VOTED


@pytest.mark.parametrize(
    ("wrong", "words"),
    [
        ({"signers": 29}, "不足30人"),
        ({"voted_on": VOTED}, "要先把罢免要求和申辩意见印发"),
        ({"issued": 900, "returned": 901}, "多于发出的"),
    ],
)
def test_unlawful_recall_is_refused(wrong: dict[str, Any], words: str) -> None:
    with pytest.raises(ValidationError, match=words):
        save_recall(recall=a_recall(**wrong), by=OPERATOR)
