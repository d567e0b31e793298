"""The counterpart of `test_personal_data.py`: what is no person is neither masked nor rewritten."""

import pytest
from django.test import Client

from daibiao.core.people.models import Role
from daibiao.core.people.queries import author_of
from daibiao.core.places.models import Township
from daibiao.lib.refusal import Refused
from daibiao.office.entries.hidden_names import rule_on_name
from daibiao.ops.checks.texts import check_stored_masks
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.models import Report, Template, towns_of
from daibiao.papers.reports.queries import draft_of_report
from daibiao.records.catalogue.named_people import NamedPeople, name_columns
from daibiao.records.catalogue.reader import OTHER_OFFICE, Reader, mask_for_outside
from tests.support.builders import OPERATOR, a_county, a_deputy, a_township, a_training, an_account
from tests.support.editor_json import sent_lines
from tests.support.every_column import a_row
from tests.support.forms import form_having, open_form
from tests.test_texts_for_readers import DAY, a_report_saying, an_opinion, client_of, publish, shown

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
NAMES = "/settings/hidden-names/"
CELLS = (
    "镇政府、果农、和平、王家、文明、高峰",
    "幼儿园、婆媳、教师、集体、农民工",
    "村两委、施工方、水管单位、网格员、物业",
)
TEXT = (
    "用水高峰期，代表在王家沟督促镇政府为果农供水，推进普法宣传和平安建设、精神文明建设。"
    "幼儿园教师向镇政府反映的问题已交施工方，村两委和网格员调解婆媳纠纷，"
    "水管单位、物业招用返乡农民工，壮大集体经济。"
)


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


def text_of_report() -> str:
    return draft_of_report(Report.objects.get()).text


def test_words_in_every_column_of_names_change_no_readers_papers(town: Township) -> None:
    clerk = client_of(Role.CLERK, town)
    report = a_report_saying(clerk, town, TEXT)
    public = publish(clerk, report)
    for register, _ in name_columns():
        a_row(register.model, town, DAY)
    desks = [clerk, *(client_of(role, town) for role in (Role.PRESIDIUM, Role.COUNTY, Role.SYSTEM))]
    viewers = [author_of(an_account(role, town)) for role in (Role.DEPUTY, Role.UNIT)]
    files = [f"/report/{report.pk}/editions/1/export/{ending}/" for ending in ("txt", "docx")]
    for cell in CELLS:
        for register, field in name_columns():
            assert register.model._default_manager.update(**{field: cell}), register.slug
        an_opinion(town, "祁永禄与镇政府")  # a logged write, which the readers' cache follows
        assert {*cell.split("、")} <= NamedPeople(towns_of(town)).senses.keys()
        papers = [shown(desk, file) for desk in desks for file in files]
        papers += [Reader(viewer, [town.pk]).clear(TEXT) for viewer in viewers]
        papers += [shown(Client(), public), mask_for_outside(town)(TEXT)]
        assert [paper for paper in papers if TEXT not in paper] == []
        assert "是群众的姓名" not in shown(clerk, f"/report/{report.pk}/side/")
        assert mask_for_outside(town)("祁永禄与镇政府") == "祁**与镇政府"


def test_a_confidential_speaker_is_hidden_where_the_word_means_them(town: Township) -> None:
    opinion = an_opinion(town, "高峰", secret=True, content="高峰反映用水高峰期停水")
    assert opinion.own_words == "本人反映用水高峰期停水"
    an_opinion(town, "和平", secret=True)
    an_opinion(town, a_deputy(town, "王建国").name)
    text = "向和平了解，高峰送来锦旗，已答复王建国代表"
    assert mask_for_outside(town)(text) == "向和*了解，高*送来锦旗，已答复王建国代表"
    with pytest.raises(Refused, match="要求保密"):
        rule_on_name(town=town, name="高峰", is_person=False, by=OPERATOR)


def test_the_clerk_sees_a_mask_and_strikes_it_for_her_town_only(town: Township) -> None:
    clerk, opinion = client_of(Role.CLERK, town), an_opinion(town, "金苹果")
    page = f"{NAMES}?report={a_report_saying(clerk, town, '金苹果丰收了。').pk}&reader=county"
    assert "金<mark>**</mark>丰收了" in clerk.get(page).text
    assert f"/registers/opinions/{opinion.pk}/" in clerk.get(page).text
    open_form(clerk, page, "ruling").send(clerk, ruling="word")
    assert "金苹果丰收了" in clerk.get(page).text
    other = Township.objects.create(name="柳溪镇", code="liuxi", county=town.county)
    an_opinion(other, "金苹果")
    assert Reader(OTHER_OFFICE, [town.pk, other.pk]).clear("金苹果") == "金**"
    open_form(clerk, page, "ruling").send(clerk, ruling="withdraw")
    assert mask_for_outside(town)("金苹果") == "金**"


def test_a_save_that_cannot_tell_two_names_apart_is_refused_and_kept(town: Township) -> None:
    for name in ("漆万仓", "漆有福"):
        an_opinion(town, name, secret=True)
    text, edited = "代表看望了漆万仓。\n漆有福送来锦旗。", "漆**得到了代表的看望。\n漆**送来锦旗。"
    report = a_report_saying(client_of(Role.CLERK, town), town, text)
    chair, page = client_of(Role.PRESIDIUM, town), f"/report/{report.pk}/text/"
    refusal = open_form(chair, page, "text").send(chair, text=edited)
    assert (refusal.status_code, "万仓" in refusal.text, "有福" in refusal.text) == (
        422,
        False,
        False,
    )
    draft = sent_lines([["body", line] for line in edited.split()])
    sent = {"version": report.version, "draft": draft}
    assert "分不清" in chair.post(page, sent, headers={"Accept": "application/json"}).json()["why"]
    assert text_of_report() == text
    kept = form_having(refusal, page, "text")
    assert kept.value("text") == edited
    kept.send(chair, text="漆**送来锦旗。\n春节前，代表看望了漆**。")
    assert text_of_report() == "漆有福送来锦旗。\n春节前，代表看望了漆万仓。"


def test_doctor_lists_stored_stars(town: Township) -> None:
    a_report_saying(client_of(Role.CLERK, town), town, "夏季高*时段")
    Template.objects.create(
        township=town, name="旧的", document=dump_document(plain_document("看望了漆**"))
    )
    Template.objects.create(
        township=town,
        name="好的",
        document=dump_document(plain_document("面积3*4米，卡号622************1234")),
    )
    draft, template = check_stored_masks()
    assert "高*" in draft
    assert "《旧的》里存有星号：漆**" in template


def test_an_unattended_erasure_leaves_an_ordinary_word(town: Township) -> None:
    clerk, opinion = client_of(Role.CLERK, town), an_opinion(town, "农民工")
    a_report_saying(clerk, town, "宣传《保障农民工工资支付条例》。")
    sent = {"act": "forget", "reason": "本人3月5日要求"}
    page = clerk.post(f"/registers/opinions/{opinion.pk}/public/", sent, follow=True)
    assert "还有1处" in page.text
    assert text_of_report() == "宣传《保障农民工工资支付条例》。"


def test_an_erasure_shows_the_other_records_and_she_leaves_one_out(town: Township) -> None:
    clerk, opinion = client_of(Role.CLERK, town), an_opinion(town, "李守仓")
    report = a_report_saying(clerk, town, "李守仓反映渠坏。")
    event = a_training(town, title="县农技员李守仓授课").event
    page = f"/registers/opinions/{opinion.pk}/public/"
    review = open_form(clerk, page, "review").send(clerk, reason="本人3月5日要求")
    opinion.refresh_from_db()
    assert opinion.speaker == "李守仓"
    assert "县农技员【李守仓】授课" in review.text
    form_having(review, page, "rewrite").send(clerk, rewrite=f"reports.Report:{report.pk}")
    for row in (opinion, event):
        row.refresh_from_db()
    assert opinion.is_erased
    assert (text_of_report(), event.title) == ("某某反映渠坏。", "县农技员李守仓授课")


def test_a_name_is_hidden_and_erased_although_it_is_spaced(town: Township) -> None:
    secret = an_opinion(town, "邝志远", secret=True, content="邝 志远举报砂场")
    assert secret.own_words == "本人举报砂场"
    a_deputy(town, "漆伟国")
    opinion = an_opinion(town, "漆伟夫妇", content="漆 伟说广场太暗")
    text = "漆\u3000伟 邝 志 远 漆 伟国，油漆\n伟大，村民谢某某。"
    assert mask_for_outside(town)(text) == "漆** 邝**** 漆 伟国，油漆\n伟大，村民谢某某。"
    sent = {"act": "forget", "reason": "本人3月5日要求"}
    client_of(Role.CLERK, town).post(f"/registers/opinions/{opinion.pk}/public/", sent)
    opinion.refresh_from_db()
    assert opinion.content == "某某说广场太暗"
