"""A name that no record knows reaches the public only once the clerk has cleared it."""

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.places.models import Door, MaskAnswer, Township
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.signed_text import as_stored, from_stored
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import Edition, Publication, Report, towns_of
from daibiao.papers.reports.writing.sheet.public_text import PublicText
from daibiao.text.prose.name_tagger import names
from tests.support.builders import a_deputy, a_home, a_township, an_account
from tests.support.editor_json import tree_of
from tests.support.url_examples import an_edition

pytestmark = pytest.mark.django_db
TEXT = "雷桂香说的事已经办好。副县长王建军到会指导。"
CLEARING = {"word": ["雷桂香", "王建军"], "masked": ["雷桂香"]}


@pytest.fixture
def town() -> Township:
    town = a_township()
    Door.objects.create(home=a_home(town), token="liuwan")  # noqa: S106 - stands on a wall
    return town


@pytest.fixture
def edition(town: Township) -> Edition:
    edition, stored = an_edition(town), as_stored(Draft((Paragraph("body", (TEXT,)),)))
    Edition.objects.update(paragraphs=stored, name="关于雷桂香来信的报告")
    Report.objects.update(document=tree_of(from_stored(stored)))
    return edition


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


def public_page() -> str:
    return Client().get(f"/d/liuwan/reports/{Publication.objects.get().pk}/").text


@pytest.mark.parametrize(
    ("text", "cleared", "shown"),
    [
        ("雷桂香说的事已经办好。", "", "雷**说的事已经办好。"),
        ("副县长王建军到会指导。", "", "副县长王**到会指导。"),
        ("副县长王建军到会指导。", "王建军", "副县长王建军到会指导。"),
        ("看望了低保户王建军。", "王建军", "看望了低保户王**。"),
        ("代表马成栋走访了雷桂香。", "", "代表马成栋走访了雷**。"),
        ("走访了雷桂香\n一、雷桂香", "", "走访了雷**\n一、雷**"),
        ("全年组织培训14场次。", "", "全年组织培训14场次。"),
    ],
)
def test_a_doubtful_name_is_starred_until_cleared(
    town: Township, text: str, cleared: str, shown: str
) -> None:
    a_deputy(town, "马成栋")
    if cleared:
        MaskAnswer.objects.create(township=town, word=cleared, is_masked=False)
    assert PublicText(text, ResidentNames(towns_of(town))).star(text) == shown


@pytest.mark.slow
def test_publishing_masks_by_default_and_takes_her_answers(
    town: Township, edition: Edition
) -> None:
    clerk, address = client_of(Role.CLERK, town), f"/report/{edition.report_id}/editions/1/"
    assert 'name="masked" value="王建军"' in clerk.get(address).text
    clerk.post(f"{address}publish/")
    assert "雷**说的事已经办好。副县长王**到会" in public_page()
    assert "雷桂香" not in public_page() + Client().get("/d/liuwan/").text
    clerk.post(f"{address}publish/", CLEARING)
    assert "雷**说的事已经办好。副县长王建军到会" in public_page()
    assert [*MaskAnswer.objects.values_list("word", "is_masked")] == [("王建军", False)]
    clerk.post(f"{address}publish/", {"word": "王建军", "masked": "王建军"})
    assert "王建军" not in public_page()
    assert TEXT in clerk.get(f"{address}export/txt/").text


@pytest.mark.slow
def test_the_public_copy_asks_the_clerk_and_masks_for_others(
    town: Township, edition: Edition
) -> None:
    address = f"/report/{edition.report_id}/export/txt/?copy=public"
    clerk, chair = client_of(Role.CLERK, town), client_of(Role.PRESIDIUM, town)
    assert "XXX说的事已经办好。副县长XXX到会" in chair.get(address).text
    assert chair.post(address, CLEARING).status_code == 403
    assert "像姓名的词（2个）" in clerk.get(address).text
    assert "XXX说的事已经办好。副县长王建军到会" in clerk.post(address, CLEARING).text


@pytest.mark.slow
def test_nothing_is_public_without_the_tagger(
    town: Township, edition: Edition, monkeypatch: pytest.MonkeyPatch
) -> None:
    clerk, report = client_of(Role.CLERK, town), f"/report/{edition.report_id}/"
    clerk.post(f"{report}editions/1/publish/")
    monkeypatch.setattr(names, "_stored_weights", lambda: None)
    names._names_in.cache_clear()
    assert clerk.get(f"{report}editions/1/").status_code == 200
    assert "丢失或损坏" in clerk.get(f"{report}export/txt/?copy=public").text
    assert "雷桂香" not in Client().get("/d/liuwan/").text
    with pytest.raises(names.TaggerUnavailable):
        public_page()
