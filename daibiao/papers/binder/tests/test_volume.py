import re
from datetime import date
from io import BytesIO
from pathlib import Path

import docx
import pytest
from django.utils import timezone
from pypdf import PdfReader
from pytest_django import Settings

from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.office.entries.register_row import RegisterRow, wrap_row
from daibiao.papers.binder.assembly import assemble_volume
from daibiao.papers.binder.checklist import PROOF_NAMES, Item, parse_checklist
from daibiao.papers.binder.evidence import Scope, find_incomplete_events, gather_evidence
from daibiao.papers.binder.news import narrative_of
from daibiao.papers.binder.output import NothingToBind, write_record_sheet, write_volume
from daibiao.papers.reports.drafts.draft import Draft, Paragraph
from daibiao.papers.reports.drafts.signed_text import as_stored
from daibiao.papers.reports.facts.noted_stories import set_parts
from daibiao.papers.reports.models import Edition, RecordNote, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.records.activities.models import Activity, Training
from daibiao.records.activities.models.activities import REPORT_MEETING
from daibiao.records.events.models import Attendance, Event, Presence
from daibiao.records.households.models import Visit
from daibiao.records.matters.models import Dispute, Opinion
from daibiao.text.documents import volume_parts
from daibiao.text.documents.printed_form import PrintedForm
from daibiao.text.documents.printed_register import PrintedRegister
from daibiao.text.documents.record_sheet import RecordSheet
from daibiao.text.documents.volume import Volume
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_home,
    a_township,
    a_training,
    some_opinions,
    some_visits,
)
from tests.support.editor_json import tree_of
from tests.support.file_texts import text_of

pytestmark = pytest.mark.django_db
TODAY = date(2025, 11, 20)
TRAININGS = "学习培训：学习培训登记簿"


@pytest.fixture
def town(settings: Settings, tmp_path: Path) -> Township:
    settings.MEDIA_ROOT = tmp_path
    return a_township()


def volume_of(town: Township, checklist: str) -> Volume:
    scope = Scope(town, 2025, TODAY)
    evidence = gather_evidence(scope, parse_checklist(checklist))
    return assemble_volume(scope, evidence, lambda *_: None)


def file_of(town: Township, items: list[Item], ending: str) -> bytes:
    scope = Scope(town, 2025, TODAY)
    return write_volume(scope, gather_evidence(scope, items), ending, lambda *_: None)


def entry_of(training: Training) -> RegisterRow:
    return wrap_row("trainings", training, training.event.township, 2025)


def add_photo(event: Event, name: str, colour: str, words: str = "") -> None:
    file = IncomingFile(name, a_photo(colour=colour))
    photo = attach(row=event, township=event.township_id, file=file, by=OPERATOR)
    photo.words = words
    photo.save()


def a_paper(town: Township, form: str, title: str, text: str, **about: object) -> Report:
    draft = Draft(
        (Paragraph(kind="title", pieces=(title,)), Paragraph(kind="body", pieces=(text,)))
    )
    return Report.objects.create(
        township=town,
        year=2025,
        first=date(2025, 1, 1),
        last=TODAY,
        name=title,
        form=form,
        document=tree_of(draft),
        edited_at=timezone.now(),
        **about,
    )


def test_only_what_took_place_in_the_year_is_evidence(town: Township) -> None:
    a_training(town)
    a_training(town, date(2024, 12, 30))
    a_training(town, date(2025, 12, 1))
    for standing in (Standing.PLANNED, Standing.VOID):
        Event.objects.filter(pk=a_training(town, title=standing).event_id).update(standing=standing)
    a_training(a_township("shimen", "石门乡"))
    items = parse_checklist(f"{TRAININGS}，至少3次\n{TRAININGS}\n视察：视察调研登记簿\n党建：")
    scope = Scope(town, 2025, TODAY)
    evidence = gather_evidence(scope, items)
    assert [found.gap for found in evidence] == [
        "现有1次，要求至少3次，还差2次",
        "",
        "没有记录",
        "没有指定台账，请另备材料",
    ]
    assert [event.lacks for event in find_incomplete_events(scope, evidence)] == [
        ("照片", "参加人员名单")
    ]


def test_every_register_can_prove_an_item(town: Township) -> None:
    items = [Item("", "全部", tuple(PROOF_NAMES))]
    a_home(town)
    (found,) = gather_evidence(Scope(town, 2025, TODAY), items)
    assert [proof.code for proof in found.proofs if proof.keys] == ["homes"]


def test_a_table_has_only_filled_columns_and_each_sheet_is_bound_once(town: Township) -> None:
    Attendance.objects.create(
        event=a_training(town).event, person=a_deputy(town), presence="present"
    )
    a_deputy(town, "李秀英")  # nothing is recorded of her, so she gets no sheet
    volume = volume_of(town, f"活动：代表活动登记簿\n{TRAININGS}\n又是{TRAININGS}\n视察：视察调研")
    contents = [leaf.content for leaf in volume.leaves]
    tables = [table for table in contents if isinstance(table, PrintedRegister)]
    assert all(any(cells) for table in tables[:-1] for cells in zip(*table.rows, strict=True))
    assert [type(content) for content in contents][-4:] == [
        PrintedRegister,
        RecordSheet,
        PrintedRegister,
        PrintedForm,
    ]
    assert sum(isinstance(content, RecordSheet) for content in contents) == 1
    lines = {line.text: line for line in volume.contents}
    assert lines["学习培训"].leaf == lines["又是学习培训"].leaf
    assert (lines["视察"].leaf, lines["视察"].note) == (None, "本册未收")


def test_a_report_is_bound_as_it_was_signed_and_never_as_a_draft(town: Township) -> None:
    report = a_paper(town, "summary", "2025年工作总结", "定稿的话。")
    items = parse_checklist("总结：工作总结")
    assert gather_evidence(Scope(town, 2025, TODAY), items)[0].gap == "只有草稿，定稿后才装订"
    with pytest.raises(NothingToBind):
        file_of(town, items, "docx")
    Edition.objects.create(
        report=report,
        number=1,
        version=1,
        name=report.name,
        first=report.first,
        last=report.last,
        paragraphs=as_stored(draft_of_report(report)),
        figures=[],
        signed_at=timezone.now(),
    )
    Report.objects.update(document=tree_of(Draft(())))
    assert "定稿的话。" in repr(volume_of(town, "总结：工作总结").leaves)


def test_of_a_news_item_only_the_words_that_she_took_are_printed(town: Township) -> None:
    training = a_training(town)
    news = "代表们指出，部分果园管理粗放，存在修剪不到位的问题。代表们建议加强技术指导。"
    note = RecordNote.objects.create(
        township=town, book="trainings", row=training.pk, year=2025, material=news
    )
    assert narrative_of(entry_of(training)).story == ()
    set_parts(note, training, {"action": "代表们建议加强技术指导"})
    note.save()
    assert narrative_of(entry_of(training)).story == (("意见和做法", "代表们建议加强技术指导"),)


def test_a_drafted_news_item_replaces_the_pasted_one_once_it_is_complete(town: Township) -> None:
    training = a_training(town)
    about = {"book": "trainings", "row": training.pk}
    RecordNote.objects.create(township=town, year=2025, material="果园课堂\n学了修剪。", **about)
    a_paper(town, "bulletin", "草稿", "共XXX人参加。", **about)
    pasted = narrative_of(entry_of(training))
    assert (pasted.headline, pasted.news) == ("果园课堂", ("学了修剪。",))
    a_paper(town, "bulletin", "简报", "共9人参加。", **about)
    assert narrative_of(entry_of(training)).news == ("共9人参加。",)


@pytest.mark.slow
@pytest.mark.needs("fonts")
def test_a_sheet_is_one_page_and_a_sign_in_sheet_another(town: Township) -> None:
    training = a_training(town)
    for name, presence in (("王建国", Presence.PRESENT), ("李秀英", Presence.SICK)):
        person = a_deputy(town, name)
        Attendance.objects.create(
            event=training.event, person=person, presence=presence, reason="住院"
        )
    RecordNote.objects.create(
        township=town, book="trainings", row=training.pk, year=2025, problems="果园老化。" * 40
    )
    for colour in ("red", "green", "blue", "black"):
        add_photo(training.event, "a.jpg", colour, "在果园里")
    add_photo(training.event, "签到表.jpg", "white")
    first, second = PdfReader(BytesIO(write_record_sheet(entry_of(training), "pdf"))).pages
    text = "".join(first.extract_text().split())
    assert "参加人员名单王建国请假人员李秀英了解的情况果园老化" in text
    assert "住院" not in text
    assert (text.count("在果园里"), len(first.images), len(second.images)) == (4, 4, 1)
    word = docx.Document(BytesIO(write_record_sheet(entry_of(training), "docx")))
    assert len(word.inline_shapes) == 5


@pytest.mark.slow
@pytest.mark.needs("fonts")
@pytest.mark.parametrize("part_chars", [volume_parts.MAX_PART_CHARS, 3000], ids=["whole", "parts"])
def test_the_contents_name_the_pages_on_which_things_stand(
    town: Township, part_chars: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(volume_parts, "MAX_PART_CHARS", part_chars)
    some_opinions(town, 70)
    Attendance.objects.create(
        event=a_training(town).event, person=a_deputy(town), presence="present"
    )
    items = parse_checklist(f"一、代表工作\n意见：群众意见登记簿\n{TRAININGS}")
    reader = PdfReader(BytesIO(file_of(town, items, "pdf")))
    _, contents, *pages = ("".join(page.extract_text().split()) for page in reader.pages)
    assert [f"—{number}—" in page for number, page in enumerate(pages, 1)] == [True] * len(pages)
    assert any("（续）" in page for page in pages) is (part_chars < 10_000)
    links = [link.get_object()["/Dest"][0].get_object() for link in reader.pages[1].annotations]
    targets = {str(reader.get_page_number(page) - 1) for page in links}
    assert [mark.title for mark in reader.outline if not isinstance(mark, list)][:1] == ["意见"]
    numbers = []
    for line, title in (
        ("学习培训登记簿",) * 2,
        ("果树修剪", "活动记录表"),
        ("顺序）", "履职登记表"),
    ):
        found = next(at for at, page in enumerate(pages, 1) if title in page)
        assert re.search(rf"{line}\.+{found}", contents)
        assert f"—{found}—" in pages[found - 1]
        numbers.append(str(found))
    assert int(numbers[0]) > 2
    assert set(numbers) <= targets
    body = docx.Document(BytesIO(file_of(town, items, "docx"))).element.body
    references = [text.split()[1] for text in body.xpath("//w:instrText/text()")]
    assert set(references) == set(body.xpath("//w:bookmarkStart/@w:name"))
    assert set(numbers) <= set(body.xpath("//w:p[w:r/w:instrText]//w:t/text()"))


@pytest.mark.slow
@pytest.mark.needs("fonts")
@pytest.mark.parametrize("ending", ["pdf", "docx"])
def test_no_restricted_data_is_bound(town: Township, ending: str) -> None:
    deputy = a_deputy(town, "王建国")
    secret, public = some_opinions(town, 2)
    opinions = Opinion.objects.filter
    opinions(pk=secret.pk).update(secret=True, content="村会计多报了亩数", deputy=deputy)
    opinions(pk=public.pk).update(speaker="王建", content="王建说灯坏了，电话13812345678")
    some_visits(town, 1)
    Visit.objects.update(head="赵满仓", matter="儿子有残疾", needs="残疾证", remark="欠了债")
    Dispute.objects.create(township=town, found_on=TODAY, parties="孙有财", facts="为彩礼打架")
    about = {"book": "trainings", "row": a_training(town).pk, "year": 2025}
    pasted = "刘二虎提出，他哥有精神病。"
    RecordNote.objects.create(township=town, outcome="赵满仓来了。", material=pasted, **about)
    text = "".join(text_of(file_of(town, [Item("", "全部", tuple(PROOF_NAMES))], ending)).split())
    private = ("村会计", "王建说", "13812345678", "赵满仓", "残疾", "欠了债", "孙有财", "彩礼")
    assert [words for words in (*private, "刘二虎", "精神病") if words in text] == []
    shown = ("王*说灯坏了", "其中1条要求保密", "赵**来了", "王建国", "矛盾纠纷排查化解台账")
    assert [words for words in shown if words not in text] == []


def test_a_meeting_for_reports_is_bound_although_nobody_is_named(town: Township) -> None:
    event = Event.objects.create(
        township=town, title=REPORT_MEETING, kind="activity", held_on=date(2025, 6, 3)
    )
    Activity.objects.create(event=event, kind="other")
    checklist = "代表活动：代表活动登记簿\n代表述职：述职登记"
    scope = Scope(town, 2025, TODAY)
    assert gather_evidence(scope, parse_checklist(checklist))[1].gap == "有1次述职会，没有记谁述职"
    volume = volume_of(town, checklist)
    (sheet,) = (
        at for at, leaf in enumerate(volume.leaves) if isinstance(leaf.content, RecordSheet)
    )
    assert [line.leaf for line in volume.contents if line.text == "代表述职"] == [sheet]


@pytest.mark.today("2026-02-02")
def test_an_answer_of_january_is_not_in_the_volume_of_the_year_before(town: Township) -> None:
    (opinion,) = some_opinions(town, 1, date(2025, 12, 20))
    scope = Scope(town, 2025, timezone.localdate())
    evidence = gather_evidence(scope, parse_checklist("意见：群众意见登记簿"))
    before = assemble_volume(scope, evidence, lambda *_: None).leaves
    answered = {"result": "closed", "resulted_on": date(2026, 1, 9), "answer": "已修好"}
    Opinion.objects.filter(pk=opinion.pk).update(told_on=date(2026, 1, 10), **answered)
    assert assemble_volume(scope, evidence, lambda *_: None).leaves == before
