"""Personal data is shown only while consent stands."""

from datetime import date
from pathlib import Path

import pytest
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Mandate, Role
from daibiao.core.places.actions import create_wall_code
from daibiao.core.places.models import Township, Village
from daibiao.core.registers.actions import save
from daibiao.records.households.models import IncomeSurvey
from daibiao.records.matters.models import Opinion
from daibiao.records.submissions.models import Slip
from tests.support.builders import OPERATOR, a_deputy, a_home, a_township, an_account

pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-12-28")]
PHONE = "13800001234"


@pytest.fixture
def town(settings: Settings, tmp_path: Path) -> Township:
    settings.MEDIA_ROOT = tmp_path
    town = a_township()
    create_wall_code(home=a_home(town), token="wall", by=OPERATOR)  # noqa: S106 - printed on a wall
    return town


@pytest.fixture
def clerk(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


def wall() -> str:
    return Client().get("/d/wall/").content.decode()


@pytest.mark.slow
def test_deputy_photo_and_phone_are_public_only_with_consent(town: Township, clerk: Client) -> None:
    person = a_deputy(town)
    person.phone = PHONE
    save(row=person, township=town.pk, by=OPERATOR)
    photo = attach(
        row=person, township=town.pk, file=IncomingFile("像.jpg", a_photo()), by=OPERATOR
    )
    page = f"/registers/deputies/{Mandate.objects.get(person=person).pk}/public/"
    shown = f"/d/wall/photos/{photo.digest}/"
    assert PHONE not in wall()
    assert Client().get(shown).status_code == 404

    form = {"given_on": "2026-03-05", "what": f"picture-{photo.pk}"}
    refused = clerk.post(page, form | {"with_child": "yes"})
    assert (refused.status_code, "监护人" in refused.content.decode()) == (422, True)
    clerk.post(page, form)
    clerk.post(page, form | {"what": f"phone-{person.pk}"})
    assert person.name in wall()
    assert PHONE in wall()
    assert shown in wall()
    assert Client().get(shown).status_code == 200

    clerk.post(page, {"what": f"picture-{photo.pk}", "act": "back"})
    clerk.post(page, {"what": f"phone-{person.pk}", "act": "back"})
    assert PHONE not in wall()
    assert shown not in wall()
    assert Client().get(shown).status_code == 404


@pytest.mark.slow
def test_words_are_public_when_their_speaker_agreed_and_the_office_has_read_them(
    town: Township, clerk: Client
) -> None:
    today = timezone.localdate()
    Client().post("/d/wall/say/", {"words": f"路灯坏了，我是{PHONE}", "show": "yes"})
    opinion, slip = Opinion.objects.get(), Slip.objects.get()
    opinion.village = Village.objects.filter(township=town).first() or Village.objects.create(
        township=town, name="柳湾村"
    )
    opinion.topic, opinion.result, opinion.resulted_on = "roads", "closed", today
    opinion.handed_over_on = opinion.received_on = today
    save(row=opinion, township=town.pk, by=OPERATOR.asked_already())
    assert "路灯坏了" not in wall()

    page = f"/registers/opinions/{opinion.pk}/public/"
    clerk.post(page, {"what": f"words-{opinion.pk}", "act": "read"})
    assert "路灯坏了，（略）" in wall()  # the speaker was promised that no telephone is shown
    Client().post(f"/slip/{slip.code}/", {"act": "hide"})
    assert "路灯坏了" not in wall()

    assert clerk.post(page, {"act": "forget"}).status_code == 422
    clerk.post(page, {"act": "forget", "reason": "本人来电"})
    opinion.refresh_from_db()
    assert (opinion.speaker, opinion.phone) == (f"匿名{opinion.pk}号", "")
    assert PHONE not in opinion.content


def test_an_income_is_asked_for_its_consent_and_goes_when_that_is_withdrawn(
    town: Township, clerk: Client
) -> None:
    form = {"head": "赵满仓", "income__wage": "12000", "ticket": "t" * 32}
    asked = clerk.post("/registers/households/new/", form)
    assert "要本人同意才能登记" in asked.content.decode()
    assert (
        clerk.post(
            "/registers/households/new/", form | {"income__consented_on": "2026-03-05"}
        ).status_code
        == 302
    )

    survey = IncomeSurvey.objects.get()
    assert survey.consented_on == date(2026, 3, 5)
    clerk.post(f"/households/{survey.household_id}/withdraw/")
    survey.refresh_from_db()
    assert survey.wage is None
