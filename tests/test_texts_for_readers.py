"""A text is cleared wherever it reaches more readers; `test_personal_data.py` walks every route."""

import json
from datetime import date
from typing import Any

import pytest
from django.test import Client

from daibiao.core.people.models import ErasedName, Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Door, MaskAnswer, Township
from daibiao.core.registers.actions import save
from daibiao.papers.reports.drafts.parsing import UploadedReport, plain_document
from daibiao.papers.reports.drafts.tree import load_document
from daibiao.papers.reports.export.templates import save_town_template, text_of_template
from daibiao.papers.reports.models import Edition, Publication, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.records.catalogue.reader import OTHER_OFFICE, Reader, mask_for_outside
from daibiao.records.households.models import Household, Pairing
from daibiao.records.matters.merging import merge
from daibiao.records.matters.models import Opinion
from daibiao.records.matters.models.opinion_choices import Result, Route
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_home,
    a_report,
    a_township,
    a_training,
    a_village,
    an_account,
)
from tests.support.editor_json import sent_lines
from tests.support.file_texts import text_of
from tests.support.forms import open_form
from tests.support.paper_page import PaperPage
from tests.support.travelling_words import sign_everything

pytestmark = pytest.mark.django_db
DAY = date(2026, 3, 4)
SENTENCE = "代表看望了患病的何凤英，漆万仓举报村干部克扣危房补助。"
MASKED = "代表看望了患病的何**，漆**举报村干部克扣危房补助。"


@pytest.fixture
def town() -> Township:
    town = a_township(county=a_county())
    an_opinion(town, "漆万仓", secret=True, phone="13893120001")
    household = Household(township=town, village=a_village(town, "上堡村"), head="何凤英")
    save(row=household, township=town.pk, by=OPERATOR)
    return town


def an_opinion(town: Township, speaker: str, **values: Any) -> Opinion:
    values = {"content": "砂场夜里扰民", **values}
    opinion = Opinion(township=town, received_on=DAY, speaker=speaker, **values)
    save(row=opinion, township=town.pk, by=OPERATOR)
    return opinion


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


def shown(client: Client, path: str, **query: str) -> str:
    answer = client.get(path, query)
    assert answer.status_code == 200
    return text_of(answer.getvalue())


def a_report_saying(clerk: Client, town: Township, text: str) -> Report:
    report = a_report(town)
    clerk.post(f"/report/{report.pk}/text/", {"version": report.version, "text": text})
    report.refresh_from_db()
    return report


def publish(clerk: Client, report: Report) -> str:
    """Sign and publish the report, and return the address of its public page."""
    sign_everything(clerk, report)
    clerk.post(f"/report/{report.pk}/editions/1/publish/")
    door = Door.objects.create(home=a_home(report.township), token="liuwan")  # noqa: S106 - on a wall
    return f"/d/{door.token}/reports/{Publication.objects.get().pk}/"


@pytest.mark.slow
def test_signing_and_publishing_name_the_residents_and_the_public_reads_none(
    town: Township,
) -> None:
    clerk, chair = client_of(Role.CLERK, town), client_of(Role.PRESIDIUM, town)
    report = a_report_saying(clerk, town, SENTENCE)
    assert "“漆万仓”是群众的姓名" in shown(clerk, f"/report/{report.pk}/side/")
    signing, edition = f"/report/{report.pk}/sign-off/", f"/report/{report.pk}/editions/1/"
    PaperPage(clerk, report).settle_all()
    pages = [shown(clerk, signing), shown(chair, signing)]
    public = publish(clerk, report)
    pages += [shown(clerk, edition), shown(chair, edition)]
    for page in pages[::2]:
        assert "正文写到了群众：漆万仓、何凤英" in page
        assert "其中漆万仓要求保密" in page
    for page in pages[1::2]:
        assert "正文写到了群众：漆**、何**" in page
        assert "要求保密" not in page
    assert MASKED in shown(Client(), public)
    assert SENTENCE in shown(clerk, f"{edition}export/txt/")


@pytest.mark.slow
def test_a_later_wish_for_secrecy_and_an_erasure_reach_the_public_page(town: Township) -> None:
    clerk, county = client_of(Role.CLERK, town), client_of(Role.COUNTY, town)
    report = a_report_saying(clerk, town, "雷桂香说的事已经办好，电话13893120055。")
    public = publish(clerk, report)
    assert Client().get(public)["Cache-Control"] == "no-cache"
    MaskAnswer.objects.create(township=town, word="雷桂香", is_masked=False)
    assert "雷桂香" in shown(Client(), public)  # cleared, and in no record yet
    opinion = an_opinion(town, "雷桂香", secret=True, phone="13893120055")
    assert "雷**说的事" in shown(Client(), public)
    erasure = {"act": "forget", "reason": "本人3月5日要求"}
    outcome = clerk.post(f"/registers/opinions/{opinion.pk}/public/", erasure, follow=True)
    assert "第1版（已公开，群众看到的页面上已遮去）" in outcome.text
    assert "雷**说的事已经办好，电话***********。" in shown(Client(), public)
    assert "13893" not in shown(client_of(Role.PRESIDIUM, town), f"/report/{report.pk}/editions/1/")
    assert "雷桂香" not in shown(county, f"/report/{report.pk}/editions/1/")
    assert "雷桂香" in json.dumps(Edition.objects.get().paragraphs, ensure_ascii=False)


@pytest.mark.slow
def test_an_erased_name_is_kept_only_while_a_signed_paper_holds_it(town: Township) -> None:
    erasure = {"act": "forget", "reason": "本人3月5日要求"}
    path = f"/registers/opinions/{Opinion.objects.get().pk}/public/"
    assert client_of(Role.CLERK, town).post(path, erasure).status_code == 302
    assert not ErasedName.objects.exists()


def close(opinion: Opinion, answer: str) -> None:
    opinion.route, opinion.result, opinion.resulted_on = Route.COUNTY, Result.CLOSED, DAY
    opinion.answer = answer
    save(row=opinion, township=opinion.township_id, by=OPERATOR)


@pytest.mark.slow
def test_a_shared_answer_names_no_confidential_speaker_of_the_matter(town: Township) -> None:
    first, main = Opinion.objects.get(), an_opinion(town, "权守义")
    second, third = an_opinion(town, "雷桂香", secret=True), an_opinion(town, "尚怀仁")
    for opinion in (first, second, third):
        merge(opinion=opinion, into=main, on=DAY, by=OPERATOR)
    close(main, "已关停，并电话答复权守义、漆万仓（13893120001）、雷桂香、尚怀仁。")
    answers = Opinion.objects.values_list("answer", flat=True)
    assert set(answers) == {"已关停，并电话答复权守义、有关反映人（***）、有关反映人、尚怀仁。"}
    third.refresh_from_db()
    third.secret = True
    save(row=third, township=town.pk, by=OPERATOR)
    assert [answer for answer in answers.all() if "尚" in answer] == []
    assert "尚" not in shown(client_of(Role.COUNTY, town), f"/registers/opinions/{main.pk}/")


@pytest.mark.slow
def test_the_editors_script_gets_no_whole_telephone(town: Township) -> None:
    report = a_report_saying(client_of(Role.CLERK, town), town, "电话13893120003")
    page = shown(client_of(Role.COUNTY, town), f"/report/{report.pk}/side/")
    assert "138****0003" in page
    assert "13893120003" not in page


@pytest.mark.slow
@pytest.mark.parametrize("word", ["13893120009", "9312", "何凤英", "凤英"])
def test_a_search_finds_only_what_its_reader_may_read(town: Township, word: str) -> None:
    an_opinion(town, "权守义", content="何凤英家的危房没人管，请联系13893120009")
    clerk, county = client_of(Role.CLERK, town), client_of(Role.COUNTY, town)
    for path in ("/search/", "/registers/opinions/"):
        assert "危房没人管" in shown(clerk, path, q=word)
        page = shown(county, path, q=word)
        assert "危房没人管" not in page
        assert "何**" not in page  # or her own words would tell her who is on record
        assert "何**家的危房" in shown(county, path, q="危房")


@pytest.mark.slow
def test_a_search_does_not_tell_whose_number_is_confidential(town: Township) -> None:
    page = shown(client_of(Role.PRESIDIUM, town), "/search/", q="13893120001")
    assert "没有找到“13893120001”" in page


def test_a_template_holds_no_resident_no_mobile_number_and_no_star(town: Township) -> None:
    an_opinion(town, "高峰", secret=True)
    past = UploadedReport(
        plain_document("用水高峰期看望了何凤英，电话138 9312 0077，监督电话0938-8213456。")
    )
    template = save_town_template(township=town, name="总结", past=past, by=OPERATOR)
    text = text_of_template(template)
    assert text == "用水高峰期看望了何某某，电话138XXXXXX0077，监督电话0938-8213456。"


@pytest.mark.parametrize("written", ["(0938)8213456", "（0938）8213456", "(0938) 8213456"])
def test_a_landline_with_its_area_code_in_brackets_is_masked(town: Township, written: str) -> None:
    assert mask_for_outside(town)(f"请打{written}找他") == "请打093****3456找他"


@pytest.mark.parametrize("phone", ["0938-8213456", "(0938)8213456", "8213456"])
def test_a_confidential_speakers_number_is_found_without_its_area_code(
    town: Township, phone: str
) -> None:
    content = "电话8213456，欠款18213456元"
    opinion = an_opinion(town, "雷桂香", secret=True, phone=phone, content=content)
    assert opinion.own_words == "电话***，欠款18213456元"


@pytest.mark.slow
def test_the_chair_edits_a_record_without_seeing_or_losing_a_name(town: Township) -> None:
    training = a_training(town, DAY)
    training.event.remark = SENTENCE
    save(row=training.event, township=town.pk, by=OPERATOR)
    chair = client_of(Role.PRESIDIUM, town)
    form = open_form(chair, f"/registers/trainings/{training.pk}/edit/", "event__remark")
    assert form.value("event__remark") == MASKED
    edited = MASKED.replace("代表看望了", "会后，代表们看望了")
    assert form.send(chair, event__remark=edited).status_code == 302
    training.event.refresh_from_db()
    assert training.event.remark == SENTENCE.replace("代表看望了", "会后，代表们看望了")


@pytest.mark.slow
def test_the_chair_edits_a_report_without_seeing_or_losing_a_name(town: Township) -> None:
    report = a_report_saying(client_of(Role.CLERK, town), town, SENTENCE)
    sent = {
        "version": report.version,
        "draft": sent_lines([["body", f"春节前，{MASKED}"]]),
    }
    answer = client_of(Role.PRESIDIUM, town).post(
        f"/report/{report.pk}/text/", sent, headers={"Accept": "application/json"}
    )
    assert load_document(answer.json()["document"]).draft.text == f"春节前，{MASKED}"
    report.refresh_from_db()
    assert draft_of_report(report).text == f"春节前，{SENTENCE}"


def test_each_reader_keeps_the_names_that_are_theirs_to_see(town: Township) -> None:
    an_opinion(town, "权守义")
    an_opinion(town, "何凤英")
    deputy = an_account(Role.DEPUTY, town)
    chair = Reader(author_of(an_account(Role.PRESIDIUM, town)), [town.pk])
    text = "权守义、何凤英和漆万仓都来了，电话13893120001"
    assert chair.clear(text) == "权守义、何**和漆**都来了，电话***********"
    assert chair.clear("何凤英") == "何凤英"  # as the column of speakers shows her
    assert Reader(OTHER_OFFICE, [town.pk]).clear(text) == "权**、何**和漆**都来了，电话***********"
    pairing = Pairing(household=Household.objects.get(), deputy=deputy.identities.get().person)
    save(row=pairing, township=town.pk, by=OPERATOR)
    assert Reader(author_of(deputy), [town.pk]).hide_people("看望了何凤英") == "看望了何凤英"


def test_a_deputy_who_shares_a_residents_name_keeps_it(town: Township) -> None:
    a_deputy(town, "何凤英")
    clear = Reader(OTHER_OFFICE, [town.pk]).clear
    assert clear("何凤英代表看望了何凤英") == "何凤英代表看望了何**"
    assert clear("已向漆万…") == "已向漆*…"
