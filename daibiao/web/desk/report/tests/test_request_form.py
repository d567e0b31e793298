"""A folder of news items goes into a request and into the volume through one form."""

import re
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.utils import timezone

from daibiao.core.people.models import Role
from daibiao.core.places.models import MaskAnswer, Township
from daibiao.papers.binder.evidence import Scope, gather_evidence
from daibiao.papers.binder.output import write_volume
from daibiao.papers.binder.queries import items_in_force
from daibiao.papers.reports.drafts.draft import BODY, Draft, Paragraph, chip
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.models import RecordNote, Report, Template
from daibiao.records.events.models import Event
from daibiao.text.prose.name_tagger import names
from tests.support.builders import a_deputy, a_township, an_account
from tests.support.editor_json import tree_of
from tests.support.file_texts import text_of
from tests.support.forms import open_form
from tests.support.news_items import take_in_news

pytestmark = [pytest.mark.django_db, pytest.mark.slow, pytest.mark.today("2026-12-20")]
NEWS = Path(__file__).parents[5] / "tests/samples/news"
PAST = (
    "松坪镇人大主席团2025年工作报告\n一、盯住水和路\n2025年共接待群众321人次。"
    "村民孟广才反映的问题办成了。\n二、2026年的任务\n要把凉亭议事会办下去。"
)


@pytest.fixture
def town() -> Township:
    town = a_township("songping", "松坪镇")
    a_deputy(town)
    return town


@pytest.fixture
def clerk(town: Township, client: Client) -> Client:
    client.force_login(an_account(Role.CLERK, town))
    files = [SimpleUploadedFile(path.name, path.read_bytes()) for path in sorted(NEWS.iterdir())]
    client.post("/import/", {"year": 2026, "files": files})
    take_in_news()
    return client


def request_page(clerk: Client, source: object = "presidium") -> str:
    fields = {"source": source, "span": "office", "by_model": "1"}
    return clerk.post("/report/new/?year=2026", fields).headers["Location"]


def save(clerk: Client, page: str, *, every_item: bool = False, **fields: Any) -> str:
    form = open_form(clerk, page, "whole")
    if every_item:
        fields["item"] = form.element.xpath(".//input[@name='item']/@value")
    answer = form.send(clerk, do="save", **fields)
    assert answer.status_code == 302, answer.context["why"]
    return str(clerk.get(page).context["outgoing"])


def add_item(clerk: Client, text: str) -> None:
    upload = SimpleUploadedFile("又一篇.txt", text.encode())
    clerk.post("/import/", {"year": 2026, "files": [upload]})
    take_in_news()


def volume(town: Township) -> str:
    scope = Scope(town, 2026, timezone.localdate())
    evidence = gather_evidence(scope, items_in_force([], town))
    return text_of(write_volume(scope, evidence, "docx", lambda *_: None))


@pytest.mark.usefixtures("clerk")
def test_other_peoples_events_wait() -> None:
    days = sorted(f"{day:%m-%d}" for day in Event.objects.values_list("held_on", flat=True))
    assert {"02-05", "06-03", "12-08"} <= {*days}
    assert {"01-14", "05-07", "07-15"}.isdisjoint(days)


def test_one_press_keeps_her_line_and_sends_the_items_as_they_are(clerk: Client) -> None:
    page = request_page(clerk)
    assert "山塘" not in clerk.get(page).context["outgoing"].partition("信息稿（")[2]
    request = save(clerk, page, about="主席团工作报告，2000字，2027年1月20日宣读")
    assert "主席团工作报告，2000字" in request
    assert "——2027年1月20日在松坪镇第十九届" in request
    lines = [line.partition("］")[2] for line in request.splitlines() if "信息稿（" in line]
    assert len(lines) == 6  # the one on a household in need waits for its own tick
    assert all(line.startswith("信息稿（") for line in lines)
    added = [line.partition("台账另记：")[2] for line in lines if "台账另记" in line]
    assert all(words.startswith("主题：") and "。" not in words for words in added)
    assert "：周建国到松坪镇调研代表联络站建设。5月7日，县人大常委会副主任周建国到" in request
    request = save(clerk, page, every_item=True)
    assert "东坡村覃某某家中" in request
    assert [name for name in ("覃玉兰", "王秀兰") if name in request] == []


def test_her_answers_are_asked_once_and_can_be_changed(clerk: Client) -> None:
    page = request_page(clerk)
    asked = [word.text for word in clerk.get(page).context["asked"]]
    assert {"周建国", "陈家冲", "覃玉兰"} <= {*asked}
    request = save(clerk, page, masked=sorted({*asked} - {"周建国", "陈家冲"}), more="罗家湾")
    assert "副主任周建国" in request
    assert "先后到某某、陈家冲查看" in request
    assert clerk.get(request_page(clerk, "briefing")).context["asked"] == []
    assert "先后到罗家湾、陈某某查看" in save(clerk, page, masked=asked)
    assert MaskAnswer.objects.get(word="周建国").is_masked


def test_a_word_that_she_typed_is_masked_in_later_items_too(clerk: Client) -> None:
    page = request_page(clerk)
    save(clerk, page, more="罗家湾")
    add_item(clerk, "代表们又到罗家湾看了新修的水渠。")
    request = save(clerk, page, every_item=True)
    assert ("新修的水渠" in request, "罗家湾" in request) == (True, False)


def test_a_refused_form_stores_nothing_and_keeps_what_she_typed(clerk: Client) -> None:
    page = request_page(clerk)
    answer = open_form(clerk, page, "whole").send(clerk, do="save", about="只讲监督", more="桥东")
    assert ("没有“桥东”" in answer.text, "只讲监督" in answer.text) == (True, True)
    form = open_form(clerk, page, "whole")
    note = RecordNote.objects.get(material__contains="周建国")
    note.material += "他还看望了一位老人。"
    note.save()
    assert "刚有改动" in form.send(clerk, do="save").text
    assert not any(note.is_released for note in RecordNote.objects.all())
    assert not MaskAnswer.objects.exists()


def test_every_read_item_is_bound_under_its_part(clerk: Client, town: Township) -> None:
    assert "有7篇还没有看过" in clerk.get("/binder/?year=2026").text
    assert "联络站" not in volume(town)
    waiting = RecordNote.objects.get(material__contains="周建国")
    save(clerk, request_page(clerk), every_item=True, part=[f"{waiting.pk}:projects"])
    page = clerk.get("/binder/?year=2026").text
    assert ("还没有看过" in page, "篇信息稿还没有登记" in page) == (False, True)
    assert "民生实事和重点项目</b>：有1篇信息稿，没有台账" in page
    bound = volume(town)
    for words in (
        "防汛工作",
        "票决产生",
        "25个车位",
        "实到201名",
        "给予肯定",
        "防火通道",
        "家中看望",
        "副主任周建国",
    ):
        assert words in bound
    assert [one for one in ("覃玉兰", "履职情况汇总表") if one in bound] == []


def test_the_volumes_page_tells_of_an_item_with_no_sentence_left(clerk: Client) -> None:
    save(clerk, request_page(clerk), every_item=True)
    before = clerk.get("/binder/?year=2026").text
    add_item(clerk, "代表了解到，一位村民的丈夫患癌，儿子瘫痪在床。")
    save(clerk, request_page(clerk), every_item=True)
    after = clerk.get("/binder/?year=2026").text
    assert ("每一句都略去了" in before, "有1篇每一句都略去了" in after) == (False, True)
    bound = re.compile(r"附信息稿\s*(\d+)")
    assert bound.findall(after) == bound.findall(before) != []


def test_last_years_report_goes_through_the_same_gate(clerk: Client, town: Township) -> None:
    page = request_page(
        clerk,
        Template.objects.create(
            township=town, name="报告", document=dump_document(plain_document(PAST))
        ).pk,
    )
    assert "盯住水和路" not in clerk.get(page).context["outgoing"]
    facts, _, past = save(clerk, page).partition("【去年（2025年）的报告")
    assert [one for one in ("盯住水和路", "村民孟某某", "办下去") if one not in past] == []
    assert "321" not in facts
    assert "盯住水和路" not in save(clerk, page, past=[])


def test_only_a_paper_for_a_session_is_told_of_one(clerk: Client) -> None:
    assert "会议上报告" in save(clerk, request_page(clerk))
    assert "会议上报告" not in save(clerk, request_page(clerk, "briefing"))


def test_the_presidium_reads_no_original_on_the_page(clerk: Client, town: Township) -> None:
    page = request_page(clerk)
    save(clerk, page, masked=["周建国", "覃玉兰", "陈家冲"])
    chair = Client()
    chair.force_login(an_account(Role.PRESIDIUM, town))
    assert [one for one in ("周建国", "覃", "陈家冲") if one in chair.get(page).text] == []
    assert "周某某" in save(chair, page, word=["周建国"], masked=[])


def test_nothing_leaves_without_the_taggers_file(
    clerk: Client, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    page = request_page(clerk)
    save(clerk, page)
    report = Report.objects.get()
    monkeypatch.setattr(names, "WEIGHTS_FILE", tmp_path / "lac.zip")
    monkeypatch.setattr(names, "_stored_weights", names._stored_weights.__wrapped__)
    names._names_in.cache_clear()
    answer = clerk.get(page)
    assert ("丢失或损坏" in answer.text, "联络站" in answer.text) == (True, False)
    with pytest.raises(names.TaggerUnavailable):
        volume(report.township)


def test_a_stored_paper_with_a_personal_filter_still_opens(clerk: Client) -> None:
    """Earlier releases linked 缺劳力的22户 to a filter on the households' difficulty."""
    request_page(clerk)
    report = Report.objects.get()
    pieces = ("联系户中缺劳力的", chip("households.linked@difficulty=缺劳力", "22"), "户。")
    stored = tree_of(Draft((Paragraph("title", ("总结",)), Paragraph(BODY, pieces))))
    Report.objects.update(document=stored)
    for page in ("", "side/", "sign-off/", "polish/"):
        assert clerk.get(f"/report/{report.pk}/{page}").status_code == 200, page
    assert "缺劳力的22户" in text_of(clerk.get(f"/report/{report.pk}/export/txt/").getvalue())
