"""No guess changes a sheet, a news piece or the volume before the clerk has seen it."""

from datetime import date
from io import BytesIO
from pathlib import Path
from typing import Any

import docx
import pytest
from django.test import Client
from django.urls import reverse

from daibiao.core.places.models import MaskAnswer, Township
from daibiao.papers.reports.editing.from_records.news_piece import has_unanswered_masks
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.writing.sheet.doubts import MaskingDoubts
from daibiao.records.events.models import Event
from daibiao.text.prose.name_tagger import names
from daibiao.web.desk.binder.tests.test_binder import data_folder
from daibiao.web.desk.pasting.tests.test_pasting import paste, town
from tests.support.direct_writes import clear_caches
from tests.support.forms import form_having, open_form

# In a shared data folder, the lock of a form that an earlier test sent may make this one stale.
__all__ = ["data_folder", "town"]
pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
LEADERS = (
    "青山镇人大组织代表视察农田水利\n"
    "2025年8月19日，青山镇人大组织12名代表视察农田水利。"
    "县人大常委会副主任骆建华、镇长贺立新应邀参加。\n"
    "代表们查看了张寨、李楼的机井，走进人大代表王建国创办的果蔬合作社。"
    "村民韩德才说水清了。会上陈国庆就路灯问题提问。骆建华要求抓紧修复。\n"
    "通讯员 郭占魁"
)
CLEARED = LEADERS.replace("韩德才", "韩某某").replace("陈国庆", "陈某某")
PLAIN = (
    "第二代表小组开展冬季森林防火专题活动\n"
    "2025年11月18日上午，第二代表小组开展小组活动。镇林业站当场答应月底前增设警示牌12块。"
)


def record(clerk: Client, text: str, **changes: str) -> RecordNote:
    paste(clerk, text).send(clerk, **changes)
    return RecordNote.objects.latest("pk")


def step(note: RecordNote, paper: str) -> str:
    return reverse("row-doubts", args=[note.book, note.row, paper])


def text_of(answer: Any) -> str:
    tables = docx.Document(BytesIO(answer.getvalue())).tables
    return "".join(cell.text for table in tables for row in table.rows for cell in row.cells)


def write_piece(clerk: Client, note: RecordNote, paper: str = "bulletin", **changes: Any) -> Any:
    form = open_form(clerk, reverse("row", args=[note.book, note.row]), "note-paper")
    return form.send(clerk, **{"note-paper": paper}, **changes)


def piece() -> str:
    return draft_of_report(Report.objects.get()).text


@pytest.mark.parametrize(
    ("text", "ticks"),
    [
        ("副主任骆建华、镇长贺立新参加。", {"骆建华": False, "贺立新": False}),
        ("镇长贺立新和李桂芳拉家常。", {"贺立新": False, "李桂芳": True}),
        ("分管领导周伟华参加活动。", {"周伟华": False}),
        ("王秀兰代表全家表示感谢。", {"王秀兰": True}),
        ("活动圆满结束。（郭占魁）", {"郭占魁": False}),
        ("代表们先后到何家湾、柳树坪查看水渠。", {"柳树坪": False}),
        ("代表们来到李\u3000兵家。", {"李兵": True}),
        ("村民王秀兰说好。", {}),
        ("县人大代表赵兴国、村民代表李桂芳参加座谈。", {"赵兴国": False, "李桂芳": True}),
        ("代表们先后到徐沛河、柳林河巡查。", {"徐沛河": False}),
        ("代表们走访了王长河、李桂芳。", {"王长河": True, "李桂芳": True}),
        ("“唐代表，我们村的路能拓宽吗？”", {"唐代表": False}),
        ("郑大爷高兴地在摊位前说着。", {"高兴地": False}),
        ("代表看望了困难学生杨小柳。", {"杨小柳": True}),  # she may yet keep the sentence
    ],
)
def test_what_is_asked_and_ticked(town: Township, text: str, ticks: dict[str, bool]) -> None:
    doubts = MaskingDoubts(town, [RecordNote(township=town, material=text)])
    assert {word.text: word.is_masked for word in doubts.words} == ticks


def test_one_press_gives_the_sheet_its_leaders_and_no_resident(clerk: Client) -> None:
    note = record(clerk, LEADERS)
    sheet = reverse("row-sheet", args=[note.book, note.row, "docx"])
    assert step(note, "docx") in clerk.get(reverse("row", args=[note.book, note.row])).text
    assert "骆建华" not in text_of(clerk.get(sheet))

    assert open_form(clerk, step(note, "docx"), "asked").send(clerk)["Location"] == sheet
    assert all(line in text_of(clerk.get(sheet)) for line in CLEARED.splitlines())
    assert not RecordNote.objects.get().is_released
    assert clerk.get(step(note, "docx"))["Location"] == sheet
    assert not MaskAnswer.objects.get(word="骆建华").is_masked


@pytest.mark.slow
def test_an_old_list_answers_nothing(clerk: Client) -> None:
    note = record(clerk, LEADERS)
    form = open_form(clerk, step(note, "docx"), "asked")
    RecordNote.objects.update(material=f"{LEADERS}\n当天郑有福拿回了工钱。")
    assert "刚有改动" in clerk.get(form.send(clerk)["Location"]).text
    assert not MaskAnswer.objects.exists()


@pytest.mark.slow
@pytest.mark.parametrize("is_kept", [False, True])
def test_a_struck_sentence_is_shown_first(clerk: Client, *, is_kept: bool) -> None:
    note = record(clerk, f"{PLAIN}她的丈夫患癌。")
    form = open_form(clerk, step(note, "docx"), "struck")
    sheet = clerk.get(form.send(clerk, **({"struck": []} if is_kept else {}))["Location"])
    assert ("患癌" in text_of(sheet)) is is_kept
    assert clerk.get(step(note, "docx")).status_code == 302


@pytest.mark.slow
def test_the_account_is_the_news_piece(clerk: Client) -> None:
    note = record(clerk, PLAIN)
    assert "note-situation" not in clerk.get(reverse("row", args=[note.book, note.row])).text
    assert write_piece(clerk, note)["Location"].endswith(f"/{Report.objects.get().pk}/")
    assert PLAIN in piece()
    assert piece().count("森林防火") == 1


@pytest.mark.slow
def test_the_masks_of_a_news_piece_are_no_unfilled_blanks(clerk: Client) -> None:
    write_piece(clerk, record(clerk, f"{PLAIN}村民韩德才说放心了。"))
    assert "韩某某" in piece()
    assert "韩某某" not in [one.finding.quote for one in review_of(Report.objects.get()).remarks]


@pytest.mark.slow
def test_a_news_piece_asks_first_and_keeps_the_by_line(clerk: Client) -> None:
    note = record(clerk, LEADERS)
    assert write_piece(clerk, note)["Location"] == step(note, "bulletin")
    assert not Report.objects.exists()
    open_form(clerk, step(note, "bulletin"), "asked").send(clerk)
    assert CLEARED in piece()


@pytest.mark.slow
@pytest.mark.parametrize("is_released", [False, True])
def test_a_piece_that_was_written_unasked_follows_her_answers(
    clerk: Client, *, is_released: bool
) -> None:
    note = record(clerk, LEADERS, **{"e0-is_for_volume": "on" if is_released else ""})
    editor = write_piece(clerk, note, **{"note-may_ask": []})["Location"]
    assert "骆建华" not in piece()
    assert has_unanswered_masks(Report.objects.get()) is is_released
    assert step(note, "bulletin") in clerk.get(editor).text

    open_form(clerk, step(note, "bulletin"), "asked").send(clerk)
    assert CLEARED in piece()
    assert step(note, "bulletin") not in clerk.get(editor).text


@pytest.mark.slow
def test_a_corrected_account_corrects_its_piece(clerk: Client) -> None:
    note = record(clerk, PLAIN)
    write_piece(clerk, note)
    corrected = PLAIN.replace("12块", "15块") + "\n活动到中午结束。"
    write_piece(clerk, note, **{"note-material": corrected})
    assert corrected in piece()
    assert "12块" not in piece()


@pytest.mark.slow
def test_an_inspections_report_still_asks_for_its_story(clerk: Client) -> None:
    write_piece(clerk, record(clerk, LEADERS), paper="inspection")
    page = clerk.get(reverse("report-material", query={"report": Report.objects.get().pk}))
    assert "note-problems" in page.text


@pytest.mark.slow
def test_another_day_in_the_account_is_pointed_out(clerk: Client) -> None:
    note = record(clerk, PLAIN)
    page = reverse("row", args=[note.book, note.row])
    assert "和登记的日期不一致" not in clerk.get(page).text
    Event.objects.update(held_on=date(2025, 11, 17))
    assert "原文写的是2025年11月18日，和登记的日期不一致" in clerk.get(page).text


def test_without_the_tagger_only_what_leaves_is_stopped(
    clerk: Client, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    note = record(clerk, LEADERS)
    editor = open_form(clerk, step(note, "bulletin"), "asked").send(clerk)["Location"]
    monkeypatch.setattr(names, "WEIGHTS_FILE", tmp_path / "lac.zip")
    monkeypatch.setattr(names, "_stored_weights", names._stored_weights.__wrapped__)
    names._names_in.cache_clear()
    clear_caches()
    address = [note.book, note.row]
    pages = [reverse(route, args=address) for route in ("row", "row-platform")]
    pages += (editor + part for part in ("", "side/", "outline/", "sign-off/", "export/docx/"))
    assert [page for page in pages if clerk.get(page).status_code != 200] == []
    assert "丢失或损坏" not in clerk.get(f"{editor}side/").text
    for leaving in (reverse("row-sheet", args=[*address, "docx"]), step(note, "docx")):
        assert "丢失或损坏" in clerk.get(leaving, follow=True).text
    assert record(clerk, PLAIN).material == PLAIN


@pytest.mark.slow
def test_the_binders_page_takes_the_waiting_texts_and_their_words(clerk: Client) -> None:
    record(clerk, LEADERS)
    record(clerk, PLAIN)
    page = clerk.get("/binder/")
    assert "有2篇还没有看过" in page.text
    assert "请大模型起草" not in page.text
    form_having(page, "/binder/", "asked").send(clerk, ending="docx")
    assert all(note.is_released for note in RecordNote.objects.all())
    assert 'name="asked"' not in clerk.get("/binder/").text
    assert MaskAnswer.objects.get(word="陈国庆").is_masked
