"""The people whom the records name: in papers, in their own opinions, and after an erasure."""

from datetime import date
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
from django.apps import apps
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.number_reading import unsealed_copy
from daibiao.core.registers.search import compare
from daibiao.lib.mentions import names_in
from daibiao.office.importing.jobs.erasure import _file_names
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph
from daibiao.papers.reports.drafts.signed_text import as_stored
from daibiao.papers.reports.facts.privacy import ResidentNames
from daibiao.papers.reports.models import Edition, RecordNote, Report, towns_of
from daibiao.papers.reports.queries import draft_of_report
from daibiao.records.catalogue.reader import mask_for_outside
from daibiao.records.congress.models import ElectionResult, Session
from daibiao.records.events.models import Event, EventKind
from daibiao.records.matters.models import Opinion, Rework
from daibiao.records.matters.models.secrecy import NO_SUMMARY
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_report,
    a_township,
    a_training,
    an_account,
)
from tests.support.editor_json import tree_of
from tests.support.file_texts import text_of

pytestmark = pytest.mark.django_db
FORMS = Path(__file__).parent / "samples" / "registers" / "forms"
DAY = date(2026, 3, 4)
ERASE = {"act": "forget", "reason": "本人3月5日要求"}


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


def an_opinion(town: Township, speaker: str, **values: Any) -> Opinion:
    values = {"content": "低保名额分配不公", **values}
    opinion = Opinion(township=town, received_on=DAY, speaker=speaker, **values)
    save(row=opinion, township=town.pk, by=OPERATOR)
    return opinion


def a_news_item(town: Township, text: str) -> RecordNote:
    row = a_training(town, title=f"培训{RecordNote.objects.count()}").pk
    return RecordNote.objects.create(
        township=town, book="trainings", row=row, year=2026, material=text
    )


def a_report_saying(town: Township, text: str) -> Report:
    report = a_report(town)
    report.document = tree_of(Draft((Paragraph(BODY, (text,)),)))
    report.save()
    return report


def client_of(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.mark.parametrize(
    ("cell", "names"),
    [
        ("尕藏吉", {"尕藏吉"}),
        ("阿依古丽·买买提", {"阿依古丽·买买提", "阿依古丽买买提", "阿依古丽", "买买提"}),
        ("王为民与李和平等3人", {"王为民", "李和平"}),
        ("柳湾村张存禄（三组）", {"张存禄"}),
        ("匿名（要求保密）", set()),
        ("匿名12号", set()),
        ("甘有福夫妇和闭家旺", {"甘有福", "闭家旺"}),
        ("卢小凤的婆婆、尕藏吉之子、低保户李强老人", {"卢小凤", "尕藏吉", "李强"}),
        ("黎国柱诉金龙砖厂", {"黎国柱"}),
        ("张国镇、魏爱社、王大爷", {"张国镇", "魏爱社", "王大爷"}),
        ("张家镇、林业站、养殖户、种粮大户、投诉人", set()),
        ("高龄老人、留守老人、受害人家属、养猪的村民、河湾村老人、三年级家长", set()),
        ("三社部分村民、学生家长", set()),
    ],
)
def test_a_column_names_its_people_whatever_their_surname(cell: str, names: set[str]) -> None:
    assert names_in(cell) == names


@pytest.mark.slow
def test_every_paper_hides_confidential_speakers_and_names_without_a_surname(
    town: Township,
) -> None:
    names = ("张存禄", "阿依古丽·买买提", "尕藏吉")
    for name in names:
        an_opinion(town, name, secret=name == "张存禄")
    text = f"代表们发现，{'、'.join(names)}反映的问题还没有解决。"
    residents, report = ResidentNames(towns_of(town)), a_report_saying(town, text)
    public_copy = client_of(Role.CLERK, town).get(
        reverse("report-export", args=[report.pk, "txt"]), {"copy": "public"}
    )
    copies = (
        mask_for_outside(town)(text),
        text_of(public_copy.getvalue()),
    )
    for name in names:
        assert residents.find(f"{name}反映的问题") == name
        assert [copy for copy in copies if name[:3] in copy or "还没有解决" not in copy] == []


def test_an_elected_official_stays_whole_beside_a_namesake(town: Township) -> None:
    event = Event.objects.create(township=town, kind=EventKind.SESSION, title="会", held_on=DAY)
    session = Session.objects.create(event=event)
    ElectionResult.objects.create(session=session, name="吴建军", post="副镇长")
    an_opinion(town, "吴建军")
    mask = mask_for_outside(town)
    assert mask("吴建军（副镇长）") == "吴建军（副镇长）"
    assert mask("村民吴建军反映") == "村民吴**反映"


@pytest.mark.slow
def test_a_confidential_speaker_is_in_no_text_of_the_opinion(town: Township) -> None:
    a_deputy(town, "张存禄国")
    opinion = an_opinion(town, "张存禄", phone="13909317777", content="张存禄反映低保不公")
    rework = Rework(opinion=opinion, asked_on=DAY, why="张存禄不满意")
    save(row=rework, township=town.pk, by=OPERATOR)
    opinion.secret = True
    opinion.answer = "张存禄国已电话答复张存禄（139 0931 7777）"
    save(row=opinion, township=town.pk, by=OPERATOR)
    opinion.refresh_from_db()
    assert (opinion.own_words, opinion.answer) == (
        "本人反映低保不公",
        "张存禄国已电话答复本人（***）",
    )
    assert Rework.objects.get().why == NO_SUMMARY
    address = f"/registers/opinions/{opinion.pk}/"
    for role in (Role.COUNTY, Role.PRESIDIUM):
        reader = client_of(role, town)
        assert "张存禄" not in reader.get(address).content.decode().replace("张存禄国", "")
        for word in ("张存禄反映", "13909317777"):
            assert address not in reader.get("/search/", {"q": word}).content.decode()
    assert address in client_of(Role.CLERK, town).get("/search/", {"q": "张存禄"}).content.decode()


def test_the_migration_hides_stored_speakers_and_marks_the_erased(town: Township) -> None:
    secret = an_opinion(town, "张存禄", phone="13909317777", secret=True)
    erased = an_opinion(town, "匿名7号")
    Opinion.objects.filter(pk=secret.pk).update(answer="已答复张存禄（13909317777）")
    migration = import_module(
        "daibiao.records.matters.migrations.0024_erased_and_confidential_speakers"
    )
    migration.mark_erased(apps, None)
    migration.hide_speakers(apps, None)
    secret.refresh_from_db()
    assert (secret.answer, secret.hidden_speaker) == ("已答复本人（***）", "张存禄")
    assert [*Opinion.objects.filter(is_erased=True)] == [erased]


def test_the_migration_keeps_as_summary_only_what_a_handler_was_shown(town: Township) -> None:
    words = "低保评议不公，身份证620102197103070017"
    waiting, handed = (an_opinion(town, "", content=words, handed_over_on=on) for on in (None, DAY))
    Opinion.objects.update(secret=True)
    name = "daibiao.records.matters.migrations.0036_own_words_of_confidential_opinions"
    import_module(name).set_words_aside(apps, None)
    stored = [unsealed_copy(Opinion.objects.get(pk=one.pk)) for one in (waiting, handed)]
    assert [(one.content, one.own_words) for one in stored] == [(NO_SUMMARY, words), (words, words)]


@pytest.mark.slow
def test_a_confidential_speaker_can_be_erased_once(town: Township) -> None:
    opinion = an_opinion(town, "张存禄", phone="13909317777", secret=True)
    address, clerk = f"/registers/opinions/{opinion.pk}/public/", client_of(Role.CLERK, town)
    assert client_of(Role.PRESIDIUM, town).post(address, ERASE).status_code == 403
    assert 'value="forget"' in clerk.get(address).content.decode()
    assert 'value="forget"' not in clerk.post(address, ERASE, follow=True).content.decode()
    opinion.refresh_from_db()
    assert (opinion.is_erased, opinion.hidden_speaker, opinion.hidden_phone) == (True, "", "")
    opinion.speaker = "张存禄"
    save(row=opinion, township=town.pk, by=OPERATOR)
    assert not opinion.is_erased


@pytest.mark.slow
def test_erasure_removes_what_is_plainly_theirs_and_lists_the_rest(town: Township) -> None:
    opinion = an_opinion(
        town,
        "李守仓",
        phone="13909316666",
        content="渠坏，电话139 0931 6666",
        answer="已电话答复李守仓（13909316666）",
    )
    namesake = an_opinion(town, "李守仓", content="路灯不亮")
    with_number = a_news_item(town, "李守仓反映渠坏，电话139-0931-6666。")
    unclear = a_news_item(town, "李守仓反映的问题已经解决。")
    clerk = client_of(Role.CLERK, town)
    page = clerk.post(f"/registers/opinions/{opinion.pk}/public/", ERASE, follow=True)
    for row in (opinion, namesake, with_number, unclear):
        row.refresh_from_db()
    assert (opinion.content, opinion.answer) == ("渠坏，电话139****6666", "已电话答复某某（***）")
    assert with_number.material == "某某反映渠坏，电话***。"
    assert (namesake.speaker, unclear.material[:3]) == ("李守仓", "李守仓")
    told = page.content.decode()
    assert "还有2处" in told
    assert f'href="/registers/opinions/{namesake.pk}/"' in told
    assert f'href="/registers/trainings/{unclear.row}/"' in told
    assert "操作记录、以前的备份" in told
    assert "李守仓" not in clerk.get(f"/registers/opinions/{opinion.pk}/").content.decode()
    assert compare().is_true


@pytest.mark.slow
def test_erasure_rewrites_a_draft_but_only_lists_a_signed_edition(town: Township) -> None:
    opinion, report = an_opinion(town, "李守仓"), a_report_saying(town, "李守仓反映渠坏。")
    signed = {"number": 1, "version": report.version, "first": DAY, "last": DAY, "figures": []}
    Edition.objects.create(
        report=report,
        paragraphs=as_stored(draft_of_report(report)),
        signed_at=timezone.now(),
        **signed,
    )
    version, address = report.version, f"/registers/opinions/{opinion.pk}/public/"
    page = client_of(Role.CLERK, town).post(address, ERASE, follow=True).content.decode()
    report.refresh_from_db()
    assert (draft_of_report(report).text, report.version) == ("某某反映渠坏。", version + 1)
    assert "李守仓" in str(Edition.objects.get().paragraphs)
    assert "定稿的报告第1版" in page


def test_a_workbook_that_names_somebody_only_in_a_comment_is_found() -> None:
    content = (FORMS / "265-name-in-a-comment.xlsx").read_bytes()
    assert _file_names(content, {"周来福"})
    assert not _file_names(content, {"周来寿"})


@pytest.mark.slow
def test_only_the_clerk_is_offered_a_pasted_item_and_it_is_masked(town: Township) -> None:
    note = a_news_item(town, "村民张存禄反映，自己患尿毒症，电话139 0931 7777。")
    address = reverse("row-platform", args=["trainings", note.row])
    offered = client_of(Role.CLERK, town).get(address).content.decode()
    assert "村民张**反映，自己患尿毒症，电话139****7777。" in offered
    presidium = client_of(Role.PRESIDIUM, town)
    for page in (address, f"/registers/trainings/{note.row}/"):
        assert "尿毒症" not in presidium.get(page).content.decode()


@pytest.mark.slow
def test_the_presidium_saves_a_story_without_seeing_or_losing_the_pasted_item(
    town: Township,
) -> None:
    note = a_news_item(town, "村民张存禄反映，自己患尿毒症。")
    page, presidium = reverse("row", args=["trainings", note.row]), client_of(Role.PRESIDIUM, town)
    assert "尿毒症" in client_of(Role.CLERK, town).get(page).text
    assert "尿毒症" not in presidium.get(page).text
    presidium.post(reverse("report-note", args=["trainings", note.row]), {"note-outcome": "办好了"})
    note.refresh_from_db()
    assert (note.outcome, "尿毒症" in note.material) == ("办好了", True)


@pytest.mark.parametrize("encoding", ["utf-8", "gb18030"])
def test_a_damaged_table_that_an_earlier_release_kept_is_searched_too(encoding: str) -> None:
    content = "姓名,村\n周来福,".encode(encoding) + b"\xff\n"
    assert _file_names(content, {"周来福"})
    assert not _file_names(content, {"周来寿"})
