"""Marked words in a form, a template and an opinion reach no page or file that must lack them.

Every file is unpacked, and each of its parts searched.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from html import unescape
from pathlib import Path
from secrets import token_hex

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from pytest_django import Settings

from daibiao.core.files import store
from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import content_of
from daibiao.core.people.models import Role
from daibiao.core.places.models import Door, Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.county.circulars import send_circular
from daibiao.county.models import Circular, Enclosure, Receipt, Returned
from daibiao.county.table_requests import EnclosureRejected, UploadedTable, send_back
from daibiao.ops.repairs import repair_after_migrating
from daibiao.papers.reports.models import Edition, Report, Template
from daibiao.records.households.models import Household
from daibiao.records.matters.models import Opinion
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_home,
    a_township,
    a_village,
    an_account,
)
from tests.support.county_forms import ENDINGS, build_form, spare_rows
from tests.support.file_texts import text_of
from tests.support.forms import open_form
from tests.support.marked_files import (
    ID_NUMBER,
    NAME,
    PHONE,
    UNSHOWN,
    a_marked_document,
    a_marked_workbook,
)
from tests.support.paper_page import PaperPage
from tests.support.permission_walk import ADDRESSES

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.needs("fonts"),
    pytest.mark.today("2025-11-20"),
    pytest.mark.slow,
]
PERSONAL = (NAME, PHONE, ID_NUMBER)
RESIDENT = f"联系{NAME}，电话{PHONE}，证号{ID_NUMBER}"
DAY = date(2025, 3, 5)


@dataclass
class Offices:
    """A town with an account of each role, and the clerk of a neighbouring one."""

    town: Township
    clients: dict[str, Client]

    def __getitem__(self, role: str) -> Client:
        return self.clients[role]

    def an_opinion(self, **values: object) -> Opinion:
        row = Opinion(township=self.town, received_on=DAY, village=a_village(self.town), **values)
        return record(row=row, by=OPERATOR)


@pytest.fixture
def offices(settings: Settings, tmp_path: Path) -> Offices:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    settings.CONFIGURATION = replace(settings.CONFIGURATION, data=tmp_path)
    town = a_township(county=a_county())
    accounts = {role.value: an_account(role, town) for role in Role}
    accounts["neighbour"] = an_account(
        Role.CLERK, a_township("bieshan", "别山镇", county=town.county)
    )
    clients = {role: Client() for role in (*accounts, "nobody")}
    for role, account in accounts.items():
        clients[role].force_login(account)
    return Offices(town, clients)


def all_of_paper(client: Client, report: Report) -> dict[str, str]:
    """Return by path the text of every page and file of a paper and its editions."""
    editions = [str(number) for number in report.editions.values_list("number", flat=True)]
    blanks = {"<int:report>": [str(report.pk)], "<int:edition>": editions}
    blanks["<str:ending>"] = ["docx", "xlsx", "txt", "html"]
    paths = [f"/{address}" for address in ADDRESSES if "<int:report>" in address]
    for blank, values in blanks.items():
        paths = [path.replace(blank, value) for path in paths for value in values or [blank]]
    return {
        path: text_of(client.get(path, {"anyway": "yes"}).getvalue())
        for path in dict.fromkeys(paths)
        if "<" not in path
    }


def found(words: Iterable[str], texts: dict[str, str]) -> list[tuple[str, str]]:
    return [(place, word) for word in words for place, text in texts.items() if word in text]


def stored_files() -> dict[str, str]:
    return {f"{one.table} {one.row}": text_of(content_of(one)) for one in Attachment.objects.all()}


def signed(page: PaperPage) -> Report:
    for _ in range(3):
        page.settle_all()
    page.sign()
    assert Edition.objects.filter(report=page.key).exists()
    return page.report


def test_a_towns_form_leaves_without_what_it_hides_or_masks(offices: Offices) -> None:
    offices.an_opinion(speaker=NAME, content="路灯不亮")
    upload = SimpleUploadedFile("统计表.xlsx", a_marked_workbook(RESIDENT))
    page = PaperPage.start(offices["clerk"], file=upload)
    assert "“选项”里有隐藏的内容" in offices["clerk"].get(page.url).text.replace("“统计表”", "")
    report = signed(page)
    assert not found((*UNSHOWN, ID_NUMBER), stored_files())
    for role, client in offices.clients.items():
        texts = all_of_paper(client, report)
        allowed = (NAME, PHONE) if role in {"clerk", "presidium"} else ()
        assert not found({*UNSHOWN, *PERSONAL} - {*allowed}, texts), role
        if allowed:
            assert "选项甲" in texts[f"{page.url}export/xlsx/"]


@pytest.mark.parametrize("ending", ENDINGS)
def test_a_countys_template_names_no_resident_in_any_part(offices: Offices, ending: str) -> None:
    offices.an_opinion(speaker=NAME, content="路灯不亮")
    build = a_marked_workbook if ending == "xlsx" else a_marked_document
    upload = SimpleUploadedFile(f"样表.{ending}", build(RESIDENT))
    assert offices["county"].post("/county/rules/", {"file": upload}).status_code == 302
    page = PaperPage.start(offices["neighbour"], source=Template.objects.get().pk)
    texts = all_of_paper(offices["neighbour"], page.report)
    assert "窦某某" in texts[f"{page.url}export/{ending}/"]
    assert not found((*UNSHOWN, *PERSONAL), texts | stored_files())


def test_a_countys_template_that_cannot_be_masked_is_refused(offices: Offices) -> None:
    offices.an_opinion(speaker=NAME, content="路灯不亮")
    upload = SimpleUploadedFile("样表.xlsx", a_marked_workbook(tab=f"{NAME}家"))
    assert "遮不掉" in offices["county"].post("/county/rules/", {"file": upload}).text
    assert not Template.objects.exists()


def test_stored_files_are_mended_and_a_signed_one_is_cleaned_as_it_leaves(offices: Offices) -> None:
    upload = SimpleUploadedFile("样表.xlsx", a_marked_workbook())
    offices["county"].post("/county/rules/", {"file": upload})
    offices.an_opinion(speaker=NAME, content="路灯不亮")
    report = signed(PaperPage.start(offices["clerk"], source=Template.objects.get().pk))
    as_once_stored = {Edition._meta.label: store.put(a_marked_workbook())}
    drafts = (Template._meta.label, Report._meta.label)
    as_once_stored |= dict.fromkeys(drafts, store.put(a_marked_workbook(RESIDENT)))
    for label, digest in as_once_stored.items():
        assert Attachment.objects.filter(table=label).update(digest=digest)
    repair_after_migrating()
    kept = Attachment.objects.get(table=Edition._meta.label)
    assert kept.digest == as_once_stored[kept.table]
    mended = {place: text for place, text in stored_files().items() if kept.table not in place}
    assert not found((*UNSHOWN, *PERSONAL), mended | all_of_paper(offices["clerk"], report))


def test_files_between_county_and_town_are_cleaned(offices: Offices) -> None:
    table = UploadedTable("统计表.xlsx", a_marked_workbook())
    notice = Circular(county=offices.town.county, title="报数", words="请填报")
    send_circular(circular=notice, towns=[offices.town], files=[table], form=table, by=OPERATOR)
    send_back(receipt=Receipt.objects.get(), file=table, by=OPERATOR)

    def leaks() -> list[tuple[str, str]]:
        rows = (*Enclosure.objects.all(), *Returned.objects.all())
        return found(UNSHOWN, {repr(row): text_of(bytes(row.content)) for row in rows})

    assert not leaks()
    for model in (Enclosure, Returned):
        model.objects.update(content=table.content)
    repair_after_migrating()
    assert not leaks()


@pytest.mark.parametrize("ending", ENDINGS)
def test_a_notices_file_has_no_identity_number_in_any_part(offices: Offices, ending: str) -> None:
    build = a_marked_workbook if ending == "xlsx" else a_marked_document
    file = UploadedTable(f"附件.{ending}", build(RESIDENT))
    notice = Circular(county=offices.town.county, title="通知", words="请查收")
    send_circular(circular=notice, towns=[offices.town], files=[file], by=OPERATOR)
    sent = text_of(bytes(Enclosure.objects.get().content))
    assert (ID_NUMBER in sent, f"***{ID_NUMBER[-4:]}" in sent) == (False, True)
    Enclosure.objects.update(content=file.content)
    repair_after_migrating()
    mended = text_of(bytes(Enclosure.objects.get().content))
    assert (ID_NUMBER in mended, f"***{ID_NUMBER[-4:]}" in mended) == (False, True)


def a_notice_to_both_towns(offices: Offices, name: str, content: bytes) -> str:
    """Return the address at which a town downloads its file."""
    offices.an_opinion(speaker=NAME, content="路灯不亮")
    notice = Circular(county=offices.town.county, title="通知", words="请查收")
    files = [UploadedTable(name, content)]
    send_circular(circular=notice, towns=Township.objects.all(), files=files, by=OPERATOR)
    return reverse("above-notice-file", args=[notice.pk, Enclosure.objects.get().pk])


@pytest.mark.parametrize("ending", ENDINGS)
def test_a_notices_file_names_a_resident_only_to_the_own_office(
    offices: Offices, ending: str
) -> None:
    build = a_marked_workbook if ending == "xlsx" else a_marked_document
    path = a_notice_to_both_towns(offices, f"附件.{ending}", build(RESIDENT))
    texts = {role: text_of(client.get(path).getvalue()) for role, client in offices.clients.items()}
    assert {role for role, _ in found(PERSONAL, texts)} == {"clerk", "presidium"}
    assert "窦**" in texts["neighbour"]
    form = open_form(offices["clerk"], reverse("distributing"), "enclosure")
    form.send(offices["clerk"], enclosure=Enclosure.objects.get().pk, **{"hand-out": "1"})
    assert stored_files()
    assert not found(PERSONAL, stored_files())


@pytest.mark.parametrize("tab", [f"{NAME}家", f"证号{ID_NUMBER}"])
def test_a_stored_notices_file_that_cannot_be_masked_is_withheld(
    offices: Offices, tab: str
) -> None:
    path = a_notice_to_both_towns(offices, "附件.xlsx", a_marked_workbook())
    Enclosure.objects.update(content=a_marked_workbook(tab=tab))
    assert "请县人大删去以后重发" in offices["neighbour"].get(path, follow=True).text


def test_a_notice_whose_file_cannot_be_masked_is_not_sent(offices: Offices) -> None:
    file = UploadedTable("附件.xlsx", a_marked_workbook(tab=f"证号{ID_NUMBER}"))
    notice = Circular(county=offices.town.county, title="通知", words="请查收")
    with pytest.raises(EnclosureRejected, match="遮不掉"):
        send_circular(circular=notice, towns=[offices.town], files=[file], by=OPERATOR)
    assert not Circular.objects.exists()


@pytest.mark.parametrize("ending", ENDINGS)
def test_a_lists_cell_is_hidden_by_its_column(offices: Offices, ending: str) -> None:
    a_deputy(offices.town, "王建国")
    offices.an_opinion(speaker="王建国", phone="8812345", content="路灯不亮")
    sketch = f"2025年群众意见登记表\n序号|反映人|联系电话|反映内容\n{spare_rows(2, 4)}"
    upload = SimpleUploadedFile(f"登记表.{ending}", build_form(sketch, ending))
    report = signed(PaperPage.start(offices["clerk"], file=upload))
    cells = ("王建国", "8812345")
    own = all_of_paper(offices["clerk"], report)[f"/report/{report.pk}/export/{ending}/"]
    assert all(cell in own for cell in cells)
    for role in ("county", "system"):
        texts = all_of_paper(offices[role], report)
        assert "路灯不亮" in texts[f"/report/{report.pk}/"]
        assert not found(cells, texts), role


def test_a_request_to_a_model_holds_no_row_of_a_list(offices: Offices) -> None:
    village = a_village(offices.town)
    a_deputy(offices.town, "王建国")
    for head in (NAME, "王建国"):
        row = Household(township=offices.town, village=village, head=head)
        record(row=row, by=OPERATOR)
    rows = spare_rows(1, 4, is_numbered=True)
    sketch = f"2025年联系户花名册\n序号|户主姓名|所在村|联系电话\n{rows}\n全年走访12次。"
    upload = SimpleUploadedFile("花名册.docx", build_form(sketch, "docx"))
    page = PaperPage.start(offices["clerk"], file=upload)
    assert NAME in page.text
    paper = page.part("second-reading/").context["outgoing"].partition("【稿子】")[2]
    assert "全年走访" in paper
    assert not found(("王", "窦", "柳湾村"), {"request": paper})


def test_the_public_reads_the_masked_words_that_the_clerk_saw(offices: Offices) -> None:
    home = a_home(offices.town)
    door = f"/d/{Door.objects.create(home=home, token=token_hex(8)).token}/"
    words = f"我是三组的{NAME}，门口的路灯坏了，邻居刘桂芳也摔过跤。老伴瘫痪，靠人喂饭。"
    words += f"我电话{PHONE}"
    open_form(offices["nobody"], f"{door}say/", "words").send(
        offices["nobody"], words=words, show="on"
    )
    opinion = Opinion.objects.get()
    consent = f"/registers/opinions/{opinion.pk}/public/"
    preview = re.search("群众看到的是：“(.*)”", unescape(offices["clerk"].get(consent).text))
    open_form(offices["clerk"], consent, "act").send(offices["clerk"], act="read")
    Opinion.objects.update(result="closed", resulted_on=date(2025, 11, 20), topic="roads")
    texts = {path: offices["nobody"].get(door + path).text for path in ("", "screen/", "answers/")}
    assert "门口的路灯坏了" in texts[""]
    assert not found((NAME, "窦", "瘫痪", "喂饭", "刘桂芳", f"*{PHONE[-4:]}"), texts)
    assert preview
    assert preview[1] in texts[""]


@pytest.mark.parametrize(
    ("words", "answer", "stored"),
    [
        ("我是鲁秀娥，村里的沙场夜里开工。", "已告知鲁秀娥。", "已告知本人。"),
        ("沙场夜里开工，鲁秀娥家睡不着。", "鲁秀娥您好，已停工。", "本人您好，已停工。"),
        ("我是鲁秀娥的邻居，她家夜里开工。", "已约谈鲁秀娥。", "已约谈鲁秀娥。"),
    ],
)
def test_a_speaker_whom_only_her_confidential_words_name_is_not_named_in_the_answer(
    offices: Offices, words: str, answer: str, stored: str
) -> None:
    opinion = offices.an_opinion(content=words, secret=True)
    opinion.answer = answer
    save(row=opinion, township=offices.town.pk, by=OPERATOR)
    assert Opinion.objects.values_list("answer", "hidden_content").get() == (stored, words)
    Opinion.objects.update(answer=answer)  # as an earlier release stored it
    repair_after_migrating()
    assert Opinion.objects.get().answer == stored
    for role in ("presidium", "county", "system"):
        page = offices[role].get(f"/registers/opinions/{opinion.pk}/").text
        assert ("鲁" in page) is ("鲁" in stored)
