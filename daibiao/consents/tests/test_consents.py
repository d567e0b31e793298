from __future__ import annotations

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from daibiao.consents.actions import grant_consent, mark_reviewed, withdraw_consent
from daibiao.consents.models import Consent, Part
from daibiao.consents.queries import shown_in
from daibiao.people.models import Person
from daibiao.places.models import Township
from tests.support.builders import OPERATOR, a_deputy, a_township

pytestmark = pytest.mark.django_db
DAY = date(2026, 3, 5)


def a_consent(town: Township, **fields: object) -> Consent:
    return Consent(township=town, part=Part.PICTURE, given_on=DAY, **fields)


def test_consent_is_valid_from_grant_until_withdrawal() -> None:
    town = a_township()
    person = a_deputy(town)
    given = grant_consent(consent=a_consent(town), row=person, by=OPERATOR)
    assert not shown_in(town).may_show(Part.PICTURE, Person, person.pk)
    mark_reviewed(consent=given, on=DAY, by=OPERATOR)
    assert shown_in(town).may_show(Part.PICTURE, Person, person.pk)
    with pytest.raises(ValidationError, match="已经登记过"):
        grant_consent(consent=a_consent(town), row=person, by=OPERATOR)
    assert withdraw_consent(row=person, on=DAY, by=OPERATOR) == 1
    assert not shown_in(town).places
    grant_consent(consent=a_consent(town), row=person, by=OPERATOR)


def test_a_child_is_shown_only_where_a_guardian_agreed() -> None:
    town = a_township()
    person = a_deputy(town)
    with pytest.raises(ValidationError, match="监护人"):
        grant_consent(consent=a_consent(town, with_child=True), row=person, by=OPERATOR)
    grant_consent(
        consent=a_consent(town, with_child=True, given_by="王秀英"), row=person, by=OPERATOR
    )
