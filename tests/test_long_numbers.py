"""One table of numbers through every place that hides or reads them, and the clerk's undo."""

from dataclasses import replace
from datetime import date
from re import search

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.urls import reverse

from daibiao.core.audit.models import Entry
from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.models import PublicNumber
from daibiao.core.registers.number_migration import seal_more_numbers
from daibiao.core.registers.number_reading import unsealed_copy
from daibiao.core.registers.text_fields import text_fields
from daibiao.core.registers.town_texts import tables_with_texts
from daibiao.county.submission_content import _cells
from daibiao.lib.masks import mask_long_numbers, mask_mobiles, mask_phones
from daibiao.lib.personal_numbers import find_numbers, fold_digits
from daibiao.lib.sign_up_chain import parse_entry
from daibiao.office.entries.pasted_roster import parse_roster
from daibiao.ops.backup.tables import all_models
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.facts.cleared_news import without_numbers
from daibiao.papers.walls.queries import is_private
from daibiao.records.catalogue.reader import OTHER_OFFICE, Reader, mask_for_outside
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_county, a_report, a_township, an_account
from tests.support.editor_json import tree_of
from tests.support.file_texts import text_of
from tests.support.long_numbers import IDENTITY_OR_CARD, MOBILES, NOT_PERSONAL

pytestmark = pytest.mark.django_db
PERMIT = "410122202603150101"  # region, date and serial number: the shape of an identity number
MASKED_PERMIT = "410***********0101"
IDENTITY = "620123196504121238"


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


def an_opinion(town: Township, content: str) -> Opinion:
    opinion = Opinion(township=town, received_on=date(2026, 3, 4), content=content)
    save(row=opinion, township=town.pk, by=OPERATOR)
    return Opinion.objects.get(pk=opinion.pk)


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.mark.slow
def test_no_innocent_number_is_hidden(town: Township) -> None:
    for text in NOT_PERSONAL:
        assert an_opinion(town, text).content == text
        assert mask_for_outside(town)(text) == text
        assert [*_cells([text], mask_for_outside(town))] == [text]


@pytest.mark.slow
def test_each_spelling_of_an_identity_or_card_number_is_sealed(town: Township) -> None:
    for text in IDENTITY_OR_CARD:
        opinion = an_opinion(town, f"低保没批，{text}，请查")
        assert len(fold_digits(opinion.content)) <= 7, text
        assert unsealed_copy(opinion).content == f"低保没批，{text}，请查"
        for hidden in (mask_for_outside(town)(text), *_cells([text], mask_for_outside(town))):
            assert len(fold_digits(str(hidden))) <= 7, text
        assert not search(r"\d", without_numbers(text)), text


def test_a_mask_does_not_tell_the_disability(town: Township) -> None:
    assert an_opinion(town, f"残疾证号{IDENTITY}62").content == "残疾证号620*************1238"


def test_a_label_protects_only_the_number_right_after_it(town: Township) -> None:
    assert IDENTITY not in an_opinion(town, f"合同签订人张三{IDENTITY}").content


def test_each_spelling_of_a_mobile_number_is_found_everywhere(town: Township) -> None:
    for text in MOBILES:
        assert [found.digits for found in find_numbers(text)] == ["13909311234"]
        for hide in (mask_mobiles, mask_phones, mask_long_numbers, Reader(OTHER_OFFICE, ()).clear):
            assert str(hide(text)).endswith("139****1234"), text
        assert not search(r"\d", without_numbers(text)), text
        assert is_private(text)
    for text in MOBILES[:6]:
        assert parse_roster(f"张建军 {text}", town).deputies[0].phone == "13909311234"
        entry = parse_entry(f"张建军 {text}")
        assert entry
        assert replace(entry, line="张建军") == parse_entry("张建军")


def test_a_landline_is_hidden_in_the_file_for_the_county() -> None:
    assert [*_cells(["家里电话0938-5550123"], Reader(OTHER_OFFICE, ()).clear)] == [
        "家里电话093****0123"
    ]


@pytest.mark.slow
def test_saving_says_what_it_hid_and_one_press_undoes_it(town: Township) -> None:
    clerk, county = client_of(Role.CLERK, town), client_of(Role.COUNTY, town)
    typed = f"建房批件{PERMIT}，户主{IDENTITY}"
    form = {"received_on": "2026-03-04", "content": typed}
    page = clerk.post("/registers/opinions/new/", form, follow=True).content.decode()
    told = search(r'(?s)410\*+0101像身份证号或银行卡号.*?name="sealed" value="(\d+)"', page)
    assert told
    address = f"/registers/opinions/{Opinion.objects.get().pk}/"
    assert address in clerk.get("/search/", {"q": PERMIT}).content.decode()
    assert address not in county.get("/search/", {"q": PERMIT}).content.decode()
    assert client_of(Role.PRESIDIUM, town).post("/numbers/", {"sealed": told[1]}).status_code == 403
    stranger = client_of(Role.CLERK, a_township("bieshan", "别山镇"))
    assert stranger.post("/numbers/", {"sealed": told[1]}).status_code == 404

    assert clerk.post("/numbers/", {"sealed": told[1]}).status_code == 302
    opinion = Opinion.objects.get()
    assert opinion.content == f"建房批件{PERMIT}，户主620***********1238"
    assert unsealed_copy(opinion).content == typed
    assert Entry.objects.filter(verb="unseal", row=opinion.pk).count() == 1
    assert PERMIT in county.get(address).content.decode()
    assert an_opinion(town, PERMIT).content == PERMIT

    assert PERMIT in clerk.get("/settings/retention/").content.decode()
    assert clerk.post("/numbers/", {"hide": PublicNumber.objects.get().pk}).status_code == 302
    assert not Opinion.objects.filter(content__contains=PERMIT).exists()
    assert unsealed_copy(Opinion.objects.get(pk=opinion.pk)).content == typed


@pytest.mark.slow
def test_a_report_is_not_exported_with_stars_unasked(town: Township) -> None:
    clerk, report = client_of(Role.CLERK, town), a_report(town)
    report.document = tree_of(Draft((Paragraph(BODY, (f"批件{PERMIT}已经办妥。",)),)))
    report.save()
    address = reverse("report-export", args=[report.pk, "docx"])
    page = clerk.get(address).content.decode()
    assert MASKED_PERMIT in page
    press = search(r'name="sealed" value="(\d+)"', page)
    assert press
    clerk.post("/numbers/", {"sealed": press[1]})
    assert PERMIT in text_of(clerk.get(address).getvalue())


def test_a_public_number_is_loaded_before_the_texts_that_hold_it() -> None:
    assert all_models()[0] is PublicNumber


def test_the_migration_keeps_old_and_new_numbers_in_their_places(town: Township) -> None:
    opinion = an_opinion(town, f"甲{IDENTITY}乙")
    grouped = "620123 1966 05 13 1238"
    with connection.cursor() as cursor:  # as an earlier release stored it
        cursor.execute("UPDATE matters_opinion SET content = %s", [f"{grouped}，{opinion.content}"])
    seal_more_numbers(apps)
    opinion = Opinion.objects.get()
    assert "1966" not in opinion.content
    assert unsealed_copy(opinion).content == f"{grouped}，甲{IDENTITY}乙"


def test_only_the_texts_of_no_town_are_out_of_reach() -> None:
    others = {table for table in apps.get_models() if text_fields(table)} - {*tables_with_texts()}
    assert {table._meta.label for table in others} == {
        "entries.Ticket",
        "exchange.CountyPlan",
        "exchange.CountyWord",
        "matters.FormerWord",
        "people.FailedLogin",
        "places.County",
        "places.Holiday",
        "places.Township",
        "rollup.Circular",
        "rollup.Enclosure",
    }
