"""Stars, stated facts and bulletins, through the pages."""

import re
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.places.models import Township
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.models import RecordNote, Report, StatedFact
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.tests.cited_town import answered
from daibiao.papers.reports.tests.drafting import (
    a_suggestion,
    an_inspection,
    drafted,
    index_of,
    steer,
    text_of,
)
from daibiao.records.activities.models import Training
from daibiao.records.matters.models import Opinion
from daibiao.records.supervision.models import Inspection
from daibiao.text.documents import docx
from daibiao.text.documents.text_to_paper import paper_from_text
from tests.support.builders import some_opinions
from tests.support.forms import PageForm, form_having, open_form
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
BULLETIN = """\
青山镇人大工作简报
第3期
青山镇人大办公室　2025年5月20日
青山镇人大组织代表视察农村饮水工程
5月12日，镇人大主席团组织18名代表到柳湾村、上堡村视察农村饮水工程。代表们逐户拧开水龙头查看水压。
"""


@pytest.fixture(autouse=True)
def resident(town: Township) -> None:
    some_opinions(town, 1)  # said by 赵金锁


def evidence(clerk: Client, report: Report, quote: str) -> str:
    code = next(p.chip.code for p in draft_of_report(report).chips if p.chip.text == quote)
    return clerk.get(f"/evidence/{code}/", {"report": report.pk}).text


def test_stated_facts_are_saved_attributed_and_removable(clerk: Client, town: Township) -> None:
    report = drafted(town, "summary")
    page = f"/report/material/?report={report.pk}"
    assert "台账里数不出人代会、主席团会议" in clerk.get(f"/report/{report.pk}/side/").text
    clerk.post(
        page,
        {"presidium.meetings": "7", "sessions.held": "0", "event.inspections": "5月视察了水厂"},
    )
    assert "召开主席团会议7次。" in text_of(report)
    assert "依法开展监督\n5月视察了水厂。" in text_of(report)
    assert "0次" not in text_of(report)
    assert "由马晓芸于2025年11月20日填报，没有台账记录" in evidence(clerk, report, "7")
    assert "有2处为人工填报" in clerk.get(f"/report/{report.pk}/sign-off/").text
    clerk.post(f"/report/{report.pk}/sign-off/", {"version": report.version})
    assert report.editions.get().typed[0]["source"] == "马晓芸填报，没有台账记录"
    clerk.post(page, {"presidium.meetings": "6"})
    assert "召开主席团会议6次。" in text_of(report)
    assert "依法开展监督" not in text_of(report)
    assert "主席团会议" not in text_of(drafted(town, "half-year"))


def test_a_stated_total_silences_the_totals_of_its_incomplete_register(
    clerk: Client, town: Township
) -> None:
    clerk.post("/report/material/", {"training.sessions": "12"})
    report = drafted(town)
    assert "举办各类学习培训12场次。" in text_of(report)
    assert "台账里登记的是1场次" in evidence(clerk, report, "12")


@pytest.mark.parametrize(
    "typed",
    [
        {"sessions.held": "两"},
        {"suggestions.received": "3", "suggestions.replied": "5"},
        {"event.other": "看望赵金锁"},
    ],
)
def test_a_wrong_statement_is_refused_and_stays_on_the_page(
    clerk: Client, typed: dict[str, str]
) -> None:
    answer = clerk.post("/report/material/", typed)
    assert answer.status_code == 422
    assert all(f'value="{value}"' in answer.text for value in typed.values())
    assert not StatedFact.objects.exists()


def test_a_star_shows_its_sentence_and_can_be_removed(clerk: Client) -> None:
    page = f"/report/material/trainings/{Training.objects.get().pk}/"
    answer = clerk.post(
        page, {"note-is_starred": "on", "note-outcome": "果农当场学会了"}, follow=True
    )
    assert "10名代表和20名群众参加。果农当场学会了。" in answer.text
    assert "赵金锁学会了" in clerk.post(page, {"note-outcome": "赵金锁学会了"}).text
    assert RecordNote.objects.get().outcome == "果农当场学会了"
    clerk.post(page, {})
    assert not RecordNote.objects.exists()


def test_an_inspection_report_quotes_what_was_noted(clerk: Client, town: Township) -> None:
    row = an_inspection(town, "视察水厂", date(2025, 5, 12), problems=2)
    clerk.post(
        f"/report/material/inspections/{row.pk}/",
        {"note-problems": "水压不足\n水表老化", "note-proposals": "更换水泵"},
    )
    assert f'value="inspections:{row.pk}"' in clerk.get("/report/new/?year=2025").content.decode()
    clerk.post(
        "/report/new/",
        {"source": "inspection", "span": "office", "record": f"inspections:{row.pk}"},
    )
    report = Report.objects.get()
    assert report.name == "关于水厂情况的视察报告"
    assert "问题：一是水压不足；二是水表老化。\n三、意见建议\n代表们建议：更换水泵。" in text_of(
        report
    )
    assert f"/registers/inspections/{row.pk}/" in evidence(clerk, report, "5月12日")


def test_a_signed_name_still_opens_and_shows_a_later_change(clerk: Client, town: Township) -> None:
    row = a_suggestion(town, "关于修桥补路的建议")
    report = drafted(town, "summary")
    clerk.post(f"/report/{report.pk}/sign-off/", {"version": report.version})
    row.title = "关于修建便桥的建议"
    row.save()
    edition = clerk.get(f"/report/{report.pk}/editions/1/").text
    page = clerk.get(re.search('class="fig is-changed" href="([^"]+)"', edition)[1]).text
    assert "修建便桥" in page
    assert "正文里是 《关于修桥补路的建议》" in page


def test_the_insert_box_finds_cases(clerk: Client, town: Township) -> None:
    a_suggestion(town, "关于修桥补路的建议")
    found = clerk.get(f"/report/{drafted(town, '').pk}/find/", {"words": "典型案例"}).json()
    assert [one["said"] for one in found["sentences"]] == [
        "周林代表提出的《关于修桥补路的建议》，问题已经解决。"
    ]


def proposed(clerk: Client) -> PageForm:
    """Return the form that records the bulletin's event."""
    file = SimpleUploadedFile("简报.docx", docx.write(paper_from_text(BULLETIN)))
    return form_having(clerk.post("/paste/", {"files": [file]}), "/paste/", "event")


def test_a_bulletin_proposes_one_event_and_is_kept_as_material(
    clerk: Client, town: Township
) -> None:
    form = proposed(clerk)
    assert not Inspection.objects.exists()
    assert form.send(clerk, **{"e0-topic": "农村饮水工程"}).status_code == 302
    assert Inspection.objects.get().event.held_on == date(2025, 5, 12)
    report = drafted(town, "summary")
    assert "5月，围绕农村饮水工程，组织18名代表" in text_of(report)
    panel = clerk.get(f"/report/{report.pk}/paragraph/", {"index": index_of(report, "饮水")})
    assert "代表们逐户拧开水龙头查看水压。" in panel.text


def test_the_star_in_the_heading_leaves_the_story_alone(clerk: Client) -> None:
    row = Training.objects.get()
    page = f"/report/material/trainings/{row.pk}/"
    clerk.post(page, {"note-outcome": "果农当场学会了"})
    for starred in ({"note-is_starred": "on"}, {}):
        clerk.post(page, {"note-only_star": "on"} | starred)
        note = RecordNote.objects.get()
        assert (note.is_starred, note.outcome) == (bool(starred), "果农当场学会了")


def test_a_proposed_story_is_shown_and_confirmed_without_being_copied(clerk: Client) -> None:
    row = Opinion.objects.get()
    page = f"/registers/opinions/{row.pk}/"
    assert "照记录写入" not in clerk.get(page).text  # there is no story before a result
    Opinion.objects.update(result="closed", resulted_on=row.received_on)
    assert "照记录写入" in clerk.get(page).text
    clerk.post(f"/report/material/opinions/{row.pk}/", {"note-problems": row.content})
    assert "已核对" in clerk.get(page).text
    assert RecordNote.objects.get().problems == ""


def test_a_news_item_asks_for_what_it_lacks_and_keeps_its_number(
    clerk: Client, town: Township
) -> None:
    first, second = (
        an_inspection(town, f"视察{what}", date(2025, 6, 17)) for what in ("水厂", "冷库")
    )
    page = f"/report/material/inspections/{first.pk}/"
    clerk.post(page, {"note-paper": "bulletin"})
    report = Report.objects.get()
    assert (
        "还可以补充：活动目的；看了什么；发现的问题；意见建议"
        in clerk.get(f"/report/{report.pk}/side/").text
    )
    assert 'name="note-situation"' in clerk.get(f"/report/material/?report={report.pk}").text
    answers = {"note-situation": "代表们查看了水泵", "note-proposals": "冯春生代表建议换泵"}
    clerk.post(page, answers | {"note-paper": "bulletin", "note-report": report.pk})
    assert text_of(report).startswith("青山镇人大工作简报\n2025年第1期\n")
    assert text_of(report).endswith(
        "\n代表们查看了水泵。\n冯春生代表建议换泵。\n青山镇人大主席团\n2025年6月17日"
    )
    assert "第2期" in text_of(drafted(town, "bulletin", book="inspections", row=second.pk))
    assert "第1期" in text_of(drafted(town, "bulletin", book="inspections", row=first.pk))


def test_the_yearly_answers_are_written_in_and_offered_again(clerk: Client, town: Township) -> None:
    StatedFact.objects.create(township=town, year=2024, code="year.goal", value="果畜强镇")
    StatedFact.objects.create(township=town, year=2025, code="speech.speaker", value="陈志远")
    report = drafted(town)
    page = f"/report/material/?report={report.pk}"
    assert 'value="果畜强镇"' in clerk.get(page).text
    assert "果畜强镇" not in text_of(report)
    assert clerk.post(page, {"questions": "on", "year.pride": "赵金锁很高兴"}).status_code == 422
    clerk.post(page, {"questions": "on", "year.goal": "果畜强镇", "year.practice": "板凳议事会"})
    assert all(words in text_of(report) for words in ("果畜强镇", "用好“板凳议事会”", "陈志远"))
    clerk.post(page, {"questions": "on"})
    assert not any(words in text_of(report) for words in ("果畜强镇", "板凳"))
    assert 'value="果畜强镇"' not in clerk.get(page).text


def test_an_uploaded_report_proposes_its_goal_and_asks_about_its_practice(
    clerk: Client, town: Township
) -> None:
    words = "青山镇2024年总结\n紧扣“果畜强镇”目标履职。创新开展“板凳议事会”，5月12日召开3场。"
    report = drafted(town, "", template=plain_document(words))
    paper = PaperPage(clerk, report)
    assert any("“板凳议事会”今年还在做吗" in paper.card(item).text for item in paper.todos)
    page = clerk.get(f"/report/material/?report={report.pk}").text
    assert all(f'value="{name}"' in page for name in ("果畜强镇", "板凳议事会"))


def test_a_deleted_direction_stays_deleted_when_she_answers(clerk: Client, town: Township) -> None:
    report = drafted(town)
    steer(report, "remove", "把监督做得更实")
    page = f"/report/material/?report={report.pk}"
    ticked = clerk.get(page).context["questions"]["year.directions"].value()
    clerk.post(page, {"questions": "on", "year.directions": ticked, "year.pride": "暖气修好了！"})
    assert "把监督做得更实" not in text_of(report)
    assert all(words in text_of(report) for words in ("把代表建议办得更好", "暖气修好了，这是"))


def test_a_models_text_gains_no_paragraph_and_her_answers_stay(
    clerk: Client, town: Township
) -> None:
    directions = ["supervision_ahead", "contact_ahead"]
    answers = {"questions": "on", "year.pride": "暖气修好了", "year.directions": directions}
    clerk.post("/report/material/", answers)
    clerk.post("/report/material/", {"suggestions.received": "25"})
    report = drafted(town)
    clerk.post(f"/report/{report.pk}/sheet/", {"do": "make"})
    answered(report, "一、主要工作\n全年共收到代表建议25件。［<25件>］\n谢谢大家！")
    page, before = f"/report/material/?report={report.pk}", text_of(report)
    assert clerk.get(page).context["questions"]["year.directions"].value() == directions
    clerk.post(page, answers)
    an_inspection(town, "视察敬老院", date(2025, 10, 26))
    clerk.post(page, {"suggestions.received": "26", "speech.day": "2026年1月12日"})
    after = before.replace("25件", "26件").replace("——在", "——2026年1月12日在")
    assert before != text_of(report) == after


def test_one_button_saves_both_halves_of_the_material(clerk: Client) -> None:
    typed = {"year.pride": "暖气修好了", "presidium.meetings": "5"}
    assert (
        open_form(clerk, "/report/material/", "questions").send(clerk, **typed).status_code == 302
    )
    assert typed.items() <= dict(StatedFact.objects.values_list("code", "value")).items()

    wrong = {"year.pride": "路修好了", "presidium.meetings": "-1"}
    page = open_form(clerk, "/report/material/", "questions").send(clerk, **wrong)
    assert (page.status_code, "路修好了" in page.text) == (422, True)
    assert StatedFact.objects.get(code="year.pride").value == "暖气修好了"
