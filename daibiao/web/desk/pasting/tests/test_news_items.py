"""A folder of news items becomes the year's records, in January."""

import re
from datetime import date
from html import unescape
from importlib import import_module
from io import BytesIO
from pathlib import Path

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from PIL import Image
from pytest_django import Settings

from daibiao.core.files import store
from daibiao.core.files.models import Attachment
from daibiao.core.files.queries import files_of
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Person
from daibiao.core.places.models import Township, Village
from daibiao.core.registers.actions import save
from daibiao.core.registers.standing import Standing
from daibiao.core.registers.voiding import StandingChange, set_standing
from daibiao.figures.codes import require_figure
from daibiao.figures.count import count
from daibiao.figures.rows import list_counted_rows
from daibiao.lib.periods import Period
from daibiao.news.import_jobs import read_outcomes
from daibiao.news.models import NewsItem
from daibiao.news.unsorted_news import keep_as_material
from daibiao.office.entries.register_row import wrap_row
from daibiao.office.importing.models import ImportJob
from daibiao.papers.binder.assembly import assemble_volume
from daibiao.papers.binder.checklist import EXAMPLE, parse_checklist
from daibiao.papers.binder.evidence import Scope, gather_evidence
from daibiao.papers.binder.news import narrative_of
from daibiao.papers.reports.checking.text_context import load_context
from daibiao.papers.reports.facts.scope import ReportScope
from daibiao.papers.reports.facts.store import ReportFacts
from daibiao.papers.reports.models import RecordNote, Template
from daibiao.papers.reports.tests.drafting import drafted, text_of
from daibiao.records.activities.models.bulletins import Bulletin
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Dispute
from daibiao.records.supervision.models import Inspection
from daibiao.web.desk.pasting.tests.test_pasting import paste
from tests.support.builders import OPERATOR, a_deputy, a_township, some_opinions
from tests.support.forms import PageForm, form_having, open_form
from tests.support.html import complaints
from tests.support.news_items import take_in_news, with_offered_kind, word_file

pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-01-11"), pytest.mark.slow]
FORM, FILES = "/paste/news/", "/paste/files/"
MARKET = "镇人大视察春节市场供应\n1月8日，镇人大组织9名代表视察春节市场供应。代表们查看了集贸市场。"
SOWING = "镇人大调研春耕备耕\n发布时间：2025-03-20\n近日，镇人大组织7名代表调研春耕备耕。"
FINDING = "代表们还指出三支渠有两处塌陷，浇地时跑水严重"
CANAL = f"镇人大视察灌渠清淤\n12月8日，镇人大组织代表40余人视察灌渠清淤工作。{FINDING}。"
MEDIATION = "代表上门调解 邻里握手言和\n2025年9月8日，王建国代表上门调解了一起地界纠纷。"
MASTHEAD = [["人大工作简报", "第9期"], ["青山镇人大办公室", "2025年12月9日"]]


@pytest.fixture
def town(settings: Settings, tmp_path: Path) -> Township:
    settings.MEDIA_ROOT = tmp_path
    town = a_township()
    a_deputy(town, "王建国")
    return town


def upload(name: str, text: str, **more: object) -> SimpleUploadedFile:
    return SimpleUploadedFile(name, word_file(text, **more))


def test_the_fast_path_tells_what_the_headlines_say(clerk: Client, town: Township) -> None:
    drop(
        clerk,
        upload("饮水.docx", "镇人大视察农村饮水工程\n2025年6月5日，镇人大组织8名代表视察。"),
        upload("调解.docx", MEDIATION),
        upload("培训.docx", "代表法专题培训班开班\n2025年7月3日，培训班在党校开班，代表们参加了。"),
    )
    take_in_news()
    assert "没有说是本单位" in NewsItem.objects.get(name="培训.docx").doubt
    paper = text_of(drafted(town, "presidium"))
    assert "农村饮水工程" in paper
    assert "代表上门调解，邻里握手言和" in paper


def test_a_mediation_leads_to_the_form_of_a_dispute(clerk: Client, town: Township) -> None:
    page = paste(clerk, MEDIATION).send(clerk)["Location"]
    form = open_form(clerk, page, "facts")
    assert form.value("found_on") == "2025年9月8日"
    form.send(clerk, parties="龙满仓、龙有才")
    assert [person.name for person in Dispute.objects.get().deputies.all()] == ["王建国"]
    assert "地界纠纷" in form.value("facts")


def drop(clerk: Client, *files: SimpleUploadedFile) -> str:
    """Return the page to which the import's form leads, with the year that it proposes."""
    answer = open_form(clerk, "/import/", "ticket").send(clerk, files=[*files])
    return clerk.get(answer["Location"]).text


def open_row(clerk: Client) -> PageForm:
    answer = clerk.get(FORM)
    return with_offered_kind(form_having(answer, FORM, "e0-text"), answer.text)


def record_all(clerk: Client, *texts: str) -> None:
    """Record each item with its last line as the passage."""
    drop(clerk, *(upload(f"{number}.docx", text) for number, text in enumerate(texts)))
    for _ in texts:
        form = open_row(clerk)
        passage = form.value("e0-text").splitlines()[-1]
        assert form.send(clerk, **{"e0-told": passage}).status_code == 302


def figure(code: str, town: Township) -> object:
    towns = Township.objects.filter(pk=town.pk)
    counted = count(towns, Period.year(2025), [require_figure(code)])[code]
    assert len([*list_counted_rows(counted.figure, towns, Period.year(2025))]) == counted.rows
    return counted.value


def outcomes() -> dict[str, tuple[str, str]]:
    rows = NewsItem.objects.filter(state="filed")
    return {row.name: (row.taken_for, str(row.belongs_to or "")) for row in rows}


def test_read_and_typed_days_lie_in_the_folders_year(clerk: Client) -> None:
    review = drop(clerk, upload("3.18春耕.docx", SOWING), upload("市场.docx", MARKET))
    page = clerk.get(FORM).text
    assert [*complaints(review), *complaints(page)] == []
    offers = re.findall(r'data-offer-for="b-event__held_on" value="([^"]*)"', page)
    assert offers == ["2025年3月18日", "2025年3月"]
    refused = open_row(clerk).send(clerk, **{"event__held_on": "3月18日", "e0-told": "近日调研。"})
    assert "报告里不说“近日”" in refused.text
    open_row(clerk).send(clerk, **{"event__held_on": "3月18日", "e0-told": ""})
    summary = clerk.get(open_row(clerk).send(clerk)["Location"]).text
    assert [event.held_on for event in Event.objects.all()] == [date(2025, 1, 8), date(2025, 3, 18)]
    assert "信息稿都核对完了" in summary
    assert "?year=2025" in summary
    assert {item.text for item in NewsItem.objects.all()} == {""}


def test_a_month_is_enough(clerk: Client) -> None:
    drop(clerk, upload("春耕.docx", SOWING))
    open_row(clerk).send(clerk, **{"event__held_on": "3月", "e0-told": ""})
    event = Event.objects.get()
    assert (event.held_on, event.month_only) == (date(2025, 3, 1), True)


def test_a_passage_is_not_told_with_a_day_that_was_corrected(clerk: Client, town: Township) -> None:
    record_all(clerk, MARKET)
    assert "1月8日，镇人大组织9名代表" in text_of(drafted(town, "summary"))
    event = Event.objects.get()
    event.held_on = date(2025, 1, 18)
    save(row=event, township=town.pk, by=OPERATOR)
    assert "1月8日" not in text_of(drafted(town, "summary"))
    page = clerk.get(f"/registers/inspections/{Inspection.objects.get().pk}/").text
    assert "日期和这条记录不一致" in page


@pytest.mark.parametrize("name", ["定稿二.docx", "养老调研.docx"])
def test_the_headline_is_the_title_whatever_the_file_is_called(clerk: Client, name: str) -> None:
    drop(clerk, upload(name, "情系夕阳红\n4月12日，镇人大组织代表调研养老服务。"))
    assert open_row(clerk).value("event__title") == "情系夕阳红"


def test_a_files_serial_number_is_no_part_of_its_title(clerk: Client) -> None:
    drop(clerk, upload("13养老调研.docx", "4月12日，镇人大组织代表调研养老服务。"))
    assert open_row(clerk).value("event__title") == "养老调研"


def test_a_few_opinions_beside_a_written_up_reception_are_no_total(
    clerk: Client, town: Township
) -> None:
    record_all(clerk, "代表接待选民\n9月8日，镇人大开展选民接待活动，共收集意见建议19条。")
    some_opinions(town, 2)
    speech = text_of(drafted(town, "presidium"))
    assert "意见建议19条" in speech
    assert "意见2条" not in speech
    some_opinions(town, 20)
    assert "意见22条" in text_of(drafted(town, "presidium"))


def test_each_file_is_taken_for_what_it_is(clerk: Client) -> None:
    roster = [["姓名", "性别", "所在村"], *([name, "男", "柳湾村"] for name in ("甲", "乙", "丙"))]
    page = drop(
        clerk,
        upload("灌渠.docx", CANAL, table=MASTHEAD),
        upload("市场.docx", MARKET),
        upload("名册.docx", "以下为代表名单。", table=roster),
        upload("去年.docx", "青山镇人大主席团工作报告\n" + "一年来，主席团依法履职。" * 60),
        SimpleUploadedFile("灌渠-1.jpg", a_photo()),
        SimpleUploadedFile("IMG_01.jpg", a_photo()),
        SimpleUploadedFile("坏.docx", b"PK\x03\x04 cut off"),
        SimpleUploadedFile("Thumbs.db", b"x"),
    )
    assert [item.name for item in NewsItem.objects.filter(state="waiting")] == [
        "灌渠.docx",
        "市场.docx",
    ]
    assert [name for name, *_ in ImportJob.objects.get().files] == ["名册.docx"]
    assert Template.objects.get().name == "去年"
    assert outcomes() == {
        "名册.docx": ("table", ""),
        "去年.docx": ("report", ""),
        "灌渠-1.jpg": ("photo", "灌渠.docx"),
        "IMG_01.jpg": ("photo", ""),
        "坏.docx": ("unread", ""),
    }
    assert "“坏.docx”没有读入" in page
    assert "有1张照片看不出属于哪一件" in page
    assert list(complaints(clerk.get(FILES).text)) == []


def test_her_item_is_counted_bound_and_told_in_her_words(clerk: Client, town: Township) -> None:
    drop(clerk, upload("灌渠.docx", CANAL, table=MASTHEAD, photos=[a_photo()]))
    form = open_row(clerk)
    lead = "12月8日，镇人大组织代表40余人视察灌渠清淤工作。"
    assert form.value("e0-told") == ""
    form.send(clerk, **{"e0-told": lead + FINDING})
    row = Inspection.objects.get()
    assert (figure("bulletins.issued", town), Bulletin.objects.count()) == (1, 0)
    assert [file.table for file in Attachment.objects.all()] == ["events.Event"]
    narrative = narrative_of(wrap_row("inspections", row, town, 2025))
    assert narrative.is_bound
    assert (narrative.headline, narrative.news[-1][-len(FINDING) - 1 :]) == (
        "镇人大视察灌渠清淤",
        f"{FINDING}。",
    )
    summary = text_of(drafted(town, "summary"))
    assert f"\n{lead}{FINDING}。\n" in summary
    assert not re.search("40[名人]", summary)


def test_an_item_that_names_a_resident_is_not_bound_unasked(clerk: Client) -> None:
    text = "代表入户走访\n12月11日，代表们到柳湾村走访，查看了低保户雷三喜的房屋。"
    drop(clerk, upload("走访.docx", text))
    open_row(clerk).send(clerk, event__title="入户走访")
    assert not RecordNote.objects.get().is_material_bound


@pytest.mark.parametrize("words", ["吴桂根老人说饭菜可口", "低保户周厚琼的屋顶漏雨"])
def test_a_pressed_sentence_with_a_likely_resident_is_asked_about(
    clerk: Client, words: str
) -> None:
    drop(clerk, upload("市场.docx", f"{MARKET}{words}。"))
    answer = open_row(clerk).send(clerk, **{"e0-told": words})
    assert (answer.status_code, "像是群众的姓名" in answer.text) == (422, True)
    form_having(answer, FORM, "e0-text").send(clerk)
    assert not RecordNote.objects.get().is_material_bound


def test_an_item_can_be_set_aside_and_taken_up_and_imported_again(clerk: Client) -> None:
    review = drop(clerk, upload("市场.docx", MARKET))
    address = unescape(re.findall(f'href="({FORM}[^"]*job=[^"]*)"', review)[0])
    back = open_form(clerk, address, "e0-text").send(clerk, set_aside="1")["Location"]
    assert back == f"/import/{ImportJob.objects.get().pk}/"
    assert read_outcomes(ImportJob.objects.get()) == []
    clerk.post(FILES, {"take_up": NewsItem.objects.get().pk})
    again = clerk.post(FORM, {"item": NewsItem.objects.get().pk, "together": "1"}, follow=True)
    assert "<b>1</b>篇另行登记" in again.text


def test_an_item_is_recorded_once_however_often_it_is_dropped_or_sent(clerk: Client) -> None:
    drop(clerk, upload("市场.docx", MARKET))
    first, second = open_row(clerk), open_row(clerk)
    first.send(clerk)
    second.send(clerk, **{"e0-same": "new"})
    page = drop(clerk, upload("市场（副本）.docx", MARKET), upload("市场.docx", MARKET))
    assert page.count("个文件和以前放进来的一样") == 1
    assert (Event.objects.count(), NewsItem.objects.filter(taken_for="news").count()) == (1, 1)


def test_a_portion_says_which_files_are_left(clerk: Client) -> None:
    files = [SimpleUploadedFile("名册.txt", "姓名,性别\n甲,男".encode()), upload("甲.docx", MARKET)]
    assert clerk.post(f"{FORM}read/", {"files": files}).json() == {"rest": [0]}
    assert (
        clerk.post("/paste/", {"has_news": "1"})["Location"]
        == f"/import/{ImportJob.objects.get().pk}/"
    )


def test_too_many_files_are_refused_before_any_is_read(clerk: Client) -> None:
    files = [SimpleUploadedFile(f"{n}.txt", f"{MARKET}{n}".encode()) for n in range(201)]
    answer = clerk.post("/paste/", {"files": files})
    assert (answer.status_code, NewsItem.objects.count()) == (422, 0)


def test_a_year_of_few_facts_gets_a_speech_that_claims_no_more(
    clerk: Client, town: Township
) -> None:
    heard = "选民围绕施工噪音提出了意见"
    texts = [
        f"9月5日，代表们接待选民。{heard}。",
        f"9月25日，代表们接待选民。{heard}。",
        "青山镇举办人大代表培训会\n4月22日，镇里举办培训会。",
        "8月3日，镇人大召开代表述职会。",
        "10月3日，镇人大召开代表述职会，会场坐满了人。",
    ]
    drop(clerk, *(upload(f"{number}.docx", text) for number, text in enumerate(texts)))
    for _ in texts:
        form, changes = open_row(clerk), {"e0-told": ""}
        if "8月3日" in form.value("e0-text"):
            changes |= {"e0-other_reporters": "王建国", "event__held_on": "8月"}
        assert form.send(clerk, **changes).status_code == 302
    speech = text_of(drafted(town)).partition("二、")[0]
    assert speech.count("9月，代表们接待选民。") == 1
    assert "4月，举办学习培训。" in speech
    assert "8月、10月，召开代表述职会。" in speech
    assert not re.search(r"\d(次|场次|名代表)", speech)
    assert "述职活动" not in speech
    assert "代表之家" not in speech
    assert figure("bulletins.written", town) == len(texts)
    dossier = clerk.get(f"/dossier/{Person.objects.get().pk}/?year=2025").text
    assert not re.search(r"8月1日|2025\.8\.1", dossier)


def test_names_in_a_sentence_on_residents_are_asked_about_and_listed_before_binding(
    clerk: Client,
) -> None:
    told = "发现柳湾村史有才、李文兵两户村民取暖困难"
    drop(clerk, upload("走访.docx", f"镇人大开展走访活动\n12月8日，代表们走访选民。{told}。"))
    asked = open_row(clerk).send(clerk, **{"e0-told": told, "event__title": "走访选民"})
    assert "“史有才、李文兵”像是群众的姓名" in asked.text
    assert not Event.objects.exists()
    form_having(asked, FORM, "e0-text").send(clerk)
    assert ">史有才、李文兵</a>" in clerk.get("/binder/?year=2025").text


def test_an_item_whose_record_was_voided_is_recorded_again_and_counted_once(
    clerk: Client, town: Township
) -> None:
    text = "为提高履职能力，7月30日，主席团成员集中学习代表法。\n会后研究了下半年的工作。"
    drop(clerk, upload("学习.docx", text, photos=[a_photo()]))
    open_row(clerk).send(clerk, **{"event__title": "代表法", "e0-is_counted": "on"})
    move = StandingChange(Standing.VOID, "void", "种类登记错了")
    set_standing(row=Event.objects.get(), move=move, township=town.pk, by=OPERATOR)
    assert figure("bulletins.written", town) == 0
    item = NewsItem.objects.get()
    open_form(clerk, FILES, "take_up").send(clerk, take_up=item.pk)
    open_row(clerk).send(clerk, **{"e0-type": "presidium", "e0-is_counted": "on"})
    item.refresh_from_db()
    assert (item.event.kind, len(files_of(item.event))) == ("presidium", 1)
    assert figure("bulletins.written", town) == 1


def test_a_total_is_told_only_once_she_has_confirmed_it(clerk: Client, town: Township) -> None:
    Village.objects.create(township=town, name="苇塘村")
    meeting = "5月12日，青山镇召开主席团会议。"
    reception = "9月8日，镇人大在苇塘村开展选民接待活动，共收集意见建议9条。"
    record_all(clerk, meeting, reception)
    assert Event.objects.get(kind="reception").place == "苇塘村"
    speech = text_of(drafted(town))
    assert (meeting in speech, reception in speech, "1次" in speech) == (True, True, False)
    assert "至少" in clerk.get("/figures/presidium.meetings/?year=2025").text
    renewed = load_context(
        ReportFacts(ReportScope(town, Period.year(2025))), 2025, ["presidium.meetings"]
    )
    assert "不是总数" in renewed.values["presidium.meetings"].unfilled

    totals = {"presidium.meetings": "4", "suggestions.received": "21", "reception.days": "1"}
    open_form(clerk, "/report/material/?year=2025", "presidium.meetings").send(clerk, **totals)
    speech = text_of(drafted(town))
    for told in ("主席团会议4次", "接待日1次", "代表建议21件", "意见建议9条。", meeting):
        assert told in speech

    record_all(clerk, "10月8日，镇人大开展选民接待活动。")
    assert "接待日1次" not in text_of(drafted(town))


def test_each_kind_is_told_and_bound_under_its_part(clerk: Client, town: Township) -> None:
    leads = {
        "议案建议办理": "3月9日，青山镇召开代表建议交办会。",
        "评议测评": "10月14日，镇人大组织代表评议三个站所的工作。",
        "视察调研和执法检查": "8月6日，镇人大组织5名代表检查农贸市场的计量器具。",
        "民生实事和重点项目": "9月1日，镇人大组织代表视察民生实事项目。",
        "代表小组和活动": "4月2日，第二代表小组开展小组活动。",
    }
    record_all(clerk, *leads.values())
    speech = text_of(drafted(town))
    assert [speech.count(lead) for lead in leads.values()] == [1] * len(leads)
    supervision = speech.partition("依法开展监督")[2].partition("（")[0]
    assert [lead in supervision for lead in leads.values()] == [False, True, True, True, False]
    scope = Scope(town, 2025, date(2026, 1, 11))
    evidence = gather_evidence(scope, parse_checklist(EXAMPLE))
    volume = assemble_volume(scope, evidence, lambda *_: None)
    starts = {line.text: line.leaf for line in volume.contents if line.level == 2}
    for heading, lead in leads.items():
        (page,) = (at for at, leaf in enumerate(volume.leaves) if lead in repr(leaf.content))
        assert starts[heading] == max(at for at in starts.values() if at is not None and at <= page)
    assert [found.count for found in evidence if found.item.heading == "简报信息"] == [len(leads)]
    assert not any("履职登记表" in line.text for line in volume.contents)


@pytest.mark.parametrize("field", ["event__title", "event__place", "e0-topic", "e0-result"])
def test_a_title_and_a_place_pass_the_check_for_residents(clerk: Client, field: str) -> None:
    drop(clerk, upload("市场.docx", MARKET))
    answer = open_row(clerk).send(clerk, **{field: "村民雷三喜家里"})
    assert (answer.status_code, "雷三喜”" in answer.text, Event.objects.count()) == (422, True, 0)


def test_a_photograph_goes_only_to_the_item_that_it_is_named_after(clerk: Client) -> None:
    def photo(name: str, colour: str) -> SimpleUploadedFile:
        return SimpleUploadedFile(name, a_photo(colour=colour))

    drop(
        clerk,
        upload("信息1.docx", MARKET),
        upload("信息2.docx", CANAL),
        photo("信息12-1.jpg", "red"),
    )
    assert open_row(clerk).value("e0-photos") == ""
    open_row(clerk).send(clerk)
    drop(clerk, photo("信息1-1.jpg", "blue"), photo("信息1-1.jpg", "green"))
    assert (len(files_of(Event.objects.get())), ImportJob.objects.exclude(files=[]).count()) == (
        2,
        0,
    )
    assert open_row(clerk).value("e0-photos") == ""
    stray = NewsItem.objects.get(name="信息12-1.jpg")
    open_form(clerk, FILES, "target").send(clerk, place=stray.pk)
    open_row(clerk).send(clerk)
    assert [file.name for file in files_of(Event.objects.last())] == ["信息12-1.jpg"]


def test_a_further_version_brings_its_photographs_in_any_format(clerk: Client) -> None:
    bitmap = BytesIO()
    Image.new("RGB", (40, 30), "red").save(bitmap, "BMP")
    photos = [bitmap.getvalue(), a_photo()]
    drop(clerk, upload("市场.docx", MARKET), upload("市场.docx", MARKET, photos=photos))
    assert len(open_row(clerk).values["e0-photos"]) == 2


def test_an_item_whose_kept_file_is_damaged_opens_without_its_photographs(clerk: Client) -> None:
    drop(clerk, upload("市场.docx", MARKET, photos=[a_photo()]))
    store.path_of(Attachment.objects.get(table="pasting.NewsItem").digest).write_bytes(b"PK")
    assert "已损坏" in clerk.get(FORM).text
    assert open_row(clerk).send(clerk).status_code == 302


def test_two_reports_of_one_name_are_both_kept(clerk: Client) -> None:
    title = "青山镇人大主席团工作报告\n"
    drop(
        clerk,
        *(upload("工作报告.docx", title + f"{year}年依法履职。" * 70) for year in (2024, 2025)),
    )
    assert {one.name for one in Template.objects.all()} == {"工作报告", "工作报告（2）"}
    open_form(clerk, FILES, "take_up").send(clerk, take_up=NewsItem.objects.last().pk)
    assert (Template.objects.get().name, open_row(clerk).value("e0-file")) == (
        "工作报告",
        "工作报告.docx",
    )


def test_one_press_takes_a_table_for_a_news_item_and_back(clerk: Client) -> None:
    drop(clerk, upload("短讯.docx", "3月9日，代表视察。", table=MASTHEAD))
    assert outcomes() == {"短讯.docx": ("table", "")}
    open_form(clerk, FILES, "take_up").send(clerk, take_up=NewsItem.objects.get().pk)
    assert open_row(clerk).value("event__held_on") == "2025年3月9日"
    assert "/import/" in open_row(clerk).send(clerk, is_table="1")["Location"]
    assert outcomes() == {"短讯.docx": ("table", "")}


def test_rows_that_an_earlier_release_wrote_beside_events_are_counted_from_them(
    clerk: Client, town: Township
) -> None:
    record_all(clerk, MARKET, CANAL)
    Event.objects.update(news_genre="", is_from_news=False)
    beside = {"township": town, "genre": "note", "remark": "按活动的月份登记", "month_only": True}
    Bulletin.objects.create(title="镇人大视察春节市场供应", issued_on=date(2025, 1, 1), **beside)
    kept = Bulletin.objects.create(
        title="镇人大视察灌渠清淤", issued_on=date(2025, 12, 1), printed_in="县人大网", **beside
    )
    migration = import_module("daibiao.news.migrations.0003_count_news_from_events")
    migration.count_from_events(apps, None)
    assert ([*Bulletin.objects.all()], figure("bulletins.written", town)) == ([kept], 2)
    assert [(one.news_genre, one.is_from_news) for one in Event.objects.all()] == [
        ("note", True),
        ("", True),
    ]


def test_a_headline_is_not_told_as_the_events_theme(clerk: Client, town: Township) -> None:
    drop(clerk, upload("调研.docx", "情系夕阳红\n4月12日，镇人大组织代表调研养老服务。"))
    open_row(clerk).send(clerk, **{"e0-told": ""})
    report = drafted(town)
    assert "4月，组织代表开展专题调研。" in text_of(report)


def test_a_passage_without_its_time_is_asked_about_once(clerk: Client) -> None:
    drop(clerk, upload("市场.docx", MARKET))
    answer = open_row(clerk).send(clerk, **{"e0-told": "当天查看了集贸市场。"})
    assert "这段话没有写月份" in answer.text
    assert form_having(answer, FORM, "e0-text").send(clerk).status_code == 302


def test_a_visit_without_a_count_of_deputies_claims_none(clerk: Client, town: Township) -> None:
    drop(clerk, upload("走访慰问.docx", "节前走访慰问\n4月12日，驻村工作队开展走访慰问活动。"))
    open_row(clerk).send(clerk, **{"e0-told": ""})
    assert "4月，开展走访慰问活动。" in text_of(drafted(town))


def test_a_waiting_item_that_is_pasted_too_is_material_once(clerk: Client) -> None:
    drop(clerk, upload("市场.docx", MARKET))
    keep_as_material(item=NewsItem.objects.get(), by=OPERATOR)
    paste(clerk, MARKET).send(clerk, event__held_on="2025年1月8日")
    assert NewsItem.objects.get().event == Event.objects.get()
    assert RecordNote.objects.exclude(material="").count() == 1
