"""From a folder of news items to any paper: the clerk's line, and what draws on the items."""

import json
from datetime import date
from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.core.registers.standing import Standing
from daibiao.lib.refusal import Refused
from daibiao.news.models import ItemState, NewsItem
from daibiao.ops import cli
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet
from daibiao.papers.reports.editing.from_records.stored_items import sentences_that_may_answer
from daibiao.papers.reports.models import UNSORTED_NEWS, RecordNote, Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.stories.key_words import key_words
from daibiao.papers.reports.tests.cited_town import answered, problems
from daibiao.papers.reports.tests.drafting import drafted, signed, text_of
from daibiao.papers.reports.writing.outlines.described import names_size, working_title
from daibiao.records.activities.models import Bulletin
from daibiao.records.events.models import Event
from daibiao.records.supervision.models import Inspection
from tests.support.builders import a_county, a_deputy, a_session, a_township, an_account
from tests.support.forms import open_form
from tests.support.news_items import take_in_news
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LINE = "在全县人大工作会上的交流发言，讲饮水监督，1200字"
TOUR = (
    "镇人大视察饮水工程\n7月9日，镇人大组织12名代表视察饮水工程，查看了水厂的消毒设备。\n"
    "座谈会上，代表们听取了第六次会议收到的17条意见建议的办理情况汇报。"
)
ROAD = "一条路的变化\n白果村的机耕道过去一下雨就走不了。周林代表跑了三趟县里。如今2.6公里全部硬化。"
SPEECH = (
    "把饮水监督做到群众家门口\n各位领导：\n一、走到现场\n"
    "7月9日，镇人大组织12名代表视察饮水工程，查看了水厂的消毒设备。\n二、盯住不放\n"
    "我们将继续把监督做得更实，把群众的事办得更好，请各位领导和同志们批评指正。\n谢谢大家！"
)


@pytest.fixture
def town() -> Township:
    town = a_township(county=a_county())
    a_deputy(town, "周林")
    return town


@pytest.fixture
def clerk(town: Township, client: Client) -> Client:
    client.force_login(an_account(Role.CLERK, town))
    return client


@pytest.fixture
def folder(clerk: Client) -> None:
    texts = {"视察.txt": TOUR, "机耕道.txt": ROAD}
    files = [SimpleUploadedFile(name, text.encode()) for name, text in texts.items()]
    clerk.post(reverse("paste"), {"files": files})
    take_in_news()


def start(clerk: Client, **values: str) -> Report:
    answer = clerk.post("/report/new/", {"source": "presidium", "span": "office", **values})
    report = Report.objects.latest("pk")
    assert answer.headers["Location"] == f"/report/{report.pk}/sheet/"
    return report


def request_after_reading(clerk: Client, report: Report) -> str:
    page = f"/report/{report.pk}/sheet/"
    items = clerk.get(page).context["items"]
    if waiting := [item.note.pk for item, *_ in items if not item.key]:
        clerk.post(page, {"do": "clear", "news": waiting})
    return str(clerk.get(page).context["outgoing"])


@pytest.mark.parametrize(
    ("line", "title", "has_size", "words"),
    [
        (LINE, "在全县人大工作会上的交流发言", True, ["饮水"]),
        ("2026年工作要点", "2026年工作要点", False, []),
        (
            "道路养护的调研报告，三千字",
            "道路养护的调研报告",
            True,
            ["道路", "路养", "养护", "调研"],
        ),
    ],
)
def test_what_is_read_from_a_line(
    line: str, title: str, *, has_size: bool, words: list[str]
) -> None:
    assert (working_title(line), names_size(line), key_words(line)) == (title, has_size, words)


@pytest.mark.usefixtures("folder")
def test_an_item_without_a_day_is_material_and_counts_nowhere(clerk: Client) -> None:
    assert (Event.objects.count(), Bulletin.objects.count()) == (1, 0)
    assert (Inspection.objects.get().deputies, Inspection.objects.get().opinions) == (12, None)
    assert NewsItem.objects.get(state=ItemState.WAITING).name == "机耕道.txt"
    report = start(clerk, about=LINE, requirement="每个乡镇讲一个事例，联系电话13800001234")
    assert "硬化" not in clerk.get(f"/report/{report.pk}/sheet/").context["outgoing"]
    request = request_after_reading(clerk, report)
    assert [w for w in (LINE, "讲一个事例", "消毒设备", "2.6公里") if w not in request] == []
    assert [w for w in ("138", "12名代表参加", "字左右", "主席团工作报告") if w in request] == []


@pytest.mark.usefixtures("folder")
def test_a_described_paper_is_answered_checked_and_signed(clerk: Client) -> None:
    report = start(clerk, ready="exchange")
    request_after_reading(clerk, report)
    page = f"/report/{report.pk}/sheet/"
    clerk.post(page, {"do": "describe", "about": LINE})
    assert LINE in request_after_reading(clerk, report)
    answer = clerk.post(page, {"do": "answer", "answer": SPEECH, "review": ""})
    assert answer.headers["Location"] == f"/report/{report.pk}/"
    assert text_of(report) == SPEECH
    assert draft_of_report(report).paragraphs[0].kind == "title"
    assert [one for one in problems(report) if one[1] != "no_source"] == []
    assert clerk.get(f"/report/{report.pk}/side/").status_code == 200
    assert clerk.get(f"/report/{report.pk}/export/docx/").status_code == 200
    assert signed(report).number == 1


@pytest.mark.parametrize(
    ("values", "sentence"),
    [({"described": ""}, "请用一句话写明"), ({"about": LINE}, "这段时间还没有记录")],
)
def test_an_empty_line_or_period_gets_one_sentence(
    clerk: Client, values: dict[str, str], sentence: str
) -> None:
    answer = clerk.post("/report/new/", {"source": "presidium", "span": "office", **values})
    assert (answer.status_code, sentence in answer.text) == (422, True)
    assert not Report.objects.exists()


@pytest.mark.usefixtures("folder")
def test_a_blank_page_for_a_model_is_described_by_its_name(clerk: Client) -> None:
    report = start(clerk, source="blank", name="经验交流发言", by_model="")
    assert (report.name, report.form) == ("经验交流发言", "other")


@pytest.mark.usefixtures("folder")
def test_a_bulletin_and_a_deputys_report_draw_on_their_items(clerk: Client, town: Township) -> None:
    own = request_after_reading(clerk, start(clerk, about="周林代表的述职，800字"))
    assert ("2.6公里" in own, "消毒设备" in own) == (True, False)
    account = drafted(town, "deputy", book="deputies", row=Person.objects.get().pk)
    assert (
        "为群众办的事\n信息稿里这样记载：“周林代表跑了三趟县里。如今2.6公里全部硬化。”"
        in text_of(account)
    )
    assert "消毒设备" not in text_of(drafted(town, "bulletin"))  # nobody has read it yet
    request_after_reading(clerk, start(clerk, about=LINE))
    bulletin = drafted(town, "bulletin")
    assert TOUR in text_of(bulletin)
    assert problems(bulletin) == problems(account) == []
    assert not review_of(bulletin).open


@pytest.mark.usefixtures("folder")
def test_a_sentence_follows_its_item_when_that_is_completed(clerk: Client) -> None:
    report = start(clerk, about=LINE)
    request_after_reading(clerk, report)
    answered(report, "白果村的机耕道如今2.6公里全部硬化。［<机耕道>］")
    assert problems(report) == []
    form = open_form(clerk, reverse("news-items"), "e0-type")
    form.send(clerk, **{"e0-type": "story_suggestions", "event__held_on": "2025年10月"})
    assert Bulletin.objects.get().title == "一条路的变化"
    assert RecordNote.objects.filter(material__contains="机耕道").get().is_released
    assert problems(report) == []  # its words are the same


@pytest.mark.usefixtures("folder")
def test_an_unticked_item_stays_out_when_it_is_completed(clerk: Client) -> None:
    report = start(clerk, about=LINE)
    request_after_reading(clerk, report)

    def choose(*, with_road: bool) -> None:
        facts = (offer.fact for offer in CurrentFactSheet.of_report(report).offers())
        keys = [fact.key for fact in facts if with_road or "硬化" not in fact.text]
        clerk.post(f"/report/{report.pk}/sheet/", {"do": "choose", "fact": keys})

    choose(with_road=False)
    form = open_form(clerk, reverse("news-items"), "e0-type")
    form.send(clerk, **{"e0-type": "story_suggestions", "event__held_on": "2025年10月"})
    assert "硬化" not in str(
        CurrentFactSheet.of_report(report).numbered(CurrentFactSheet.of_report(report).offers())
    )
    clerk.post(f"/report/{report.pk}/sheet/", {"do": "make"})
    request = request_after_reading(clerk, report)
    assert ("消毒设备" in request, "硬化" in request) == (True, False)
    choose(with_road=True)
    assert "硬化" in request_after_reading(clerk, report)


@pytest.mark.parametrize(("named", "is_guessed"), [("二", True), ("三", False)])
def test_the_coming_session_is_not_guessed_past_a_waiting_item(
    town: Township, named: str, *, is_guessed: bool
) -> None:
    event = a_session(town, date(2025, 1, 20)).event
    Event.objects.filter(pk=event.pk).update(
        title="第十八届人民代表大会第二次会议", standing=Standing.CONFIRMED
    )
    item = f"镇第十八届人民代表大会第{named}次会议召开。"
    RecordNote.objects.create(township=town, book=UNSORTED_NEWS, row=1, year=2025, material=item)
    assert ("第三次会议上" in text_of(drafted(town))) is is_guessed


@pytest.mark.usefixtures("folder")
def test_an_item_that_is_set_aside_is_no_material(clerk: Client) -> None:
    item = NewsItem.objects.get(state=ItemState.WAITING)
    clerk.post(reverse("news-items"), {"year": 2025, "item": item.pk, "set_aside": "1"})
    assert "硬化" not in request_after_reading(clerk, start(clerk, about=LINE))


def test_an_empty_cell_is_shown_the_sentences_with_its_words() -> None:
    notes = [RecordNote(material="代表评议站所\n大家很认真。12月8日，对11个单位开展工作评议。")]
    assert sentences_that_may_answer(["评议站所", "数量"], notes) == [
        "12月8日，对11个单位开展工作评议。"
    ]
    assert sentences_that_may_answer(["补选代表", "数量"], notes) == []


@pytest.mark.usefixtures("folder")
def test_the_card_of_an_empty_cell_quotes_a_news_item(clerk: Client) -> None:
    RecordNote.objects.exclude(material="").update(material="12月8日，放映电影11场。")
    page = PaperPage.start(clerk, "统计表\n项目\t数量\n放映电影\t__")
    assert "信息稿里写到：12月8日，放映电影11场。" in page.card("__").text


@pytest.mark.usefixtures("folder")
def test_the_command_takes_the_line(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(cli, "require_database", lambda: None)  # the tests' has no file
    sheet, answer, out = (tmp_path / name for name in ("sheet.txt", "answer.txt", "out.txt"))
    answer.write_text(SPEECH, "utf-8")
    command = ["draft", "other", "--town", "qingshan", "--year", "2025", "--about", LINE]
    assert cli.dispatch([*command, "--sheet", str(sheet)]) == 0
    assert LINE in sheet.read_text("utf-8")
    capsys.readouterr()
    cli.dispatch([*command, "--answer", str(answer), "-o", str(out), "--json"])
    assert json.loads(capsys.readouterr().out)["sentences"][0]["text"] == "把饮水监督做到群众家门口"
    with pytest.raises(Refused, match="要请大模型写"):
        cli.dispatch([*command, "-o", str(out)])
