"""选事例: what the page offers, and that the paper then tells exactly what she saw and kept."""

from datetime import date
from typing import Any

import pytest
from django.test import Client
from django.urls import reverse

from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.caveats import caveats_of
from daibiao.papers.reports.tests.drafting import a_suggestion, drafted, retype, text_of
from daibiao.records.matters.anonymization import anonymize_speaker
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR, a_deputy, a_village
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

LETTER = "尊敬的张书记：我是三组的村民。我们组的桥去年被水冲了，孩子上学要绕五里路。"
REPLY = "来信收悉。经查，该桥由村民刘大奎看护。便桥已修好，请您监督。"
BRIDGE = "3月，三组群众反映桥去年被水冲了，村里自己出工，便桥已修好。"
OPENING = "3月，柳湾村群众向宋兰芳代表反映"


def an_opinion(town: Township, month: int, content: str, answer: str, **values: Any) -> Opinion:
    row = Opinion(
        township=town, received_on=date(2025, month, 5), village=a_village(town), content=content,
        answer=answer, result="closed", resulted_on=date(2025, month, 20), route="village",
        **values,
    )  # fmt: skip
    return record(row=row, by=OPERATOR)


@pytest.fixture
def opinions(town: Township) -> dict[str, Opinion]:
    deputy = a_deputy(town, "宋兰芳")
    return {
        "refusal": an_opinion(town, 2, "要求硬化入户路", "暂无项目，待明年争取", speaker="赵金锁"),
        "letter": an_opinion(town, 3, LETTER, REPLY, deputy=deputy),
        "lamps": an_opinion(town, 4, "请求维修二组路灯", "已更换灯头6个", deputy=deputy),
        "promise": an_opinion(town, 5, "想建广场", "已有安排", outcome="promised"),
        "secret": an_opinion(town, 6, "沙场夜里偷采", "已关停", secret=True),
        "hardship": an_opinion(town, 7, "老伴瘫痪，没钱看病", "已纳入低保", outcome="done"),
    }


def page_of(clerk: Client, report: Report) -> Any:
    return clerk.get(f"/report/{report.pk}/cases/")


def form_for(page: Any, row: Any) -> Any:
    return next(form for form in page.context["cases"] if form.case.record.row == row)


def choose(clerk: Client, report: Report, kept: dict[Any, str | None]) -> Any:
    """Send the page as a browser would, with these records ticked and their sentences typed."""
    page = page_of(clerk, report)
    fields: dict[str, Any] = {"shown": [form.case.key for form in page.context["cases"]]}
    for form in page.context["cases"]:
        row = form.case.record.row
        typed = kept.get(row)
        fields[form["sentence"].html_name] = form.typed if typed is None else typed
        if row in kept:
            fields[form["keep"].html_name] = "on"
    response = clerk.post(f"/report/{report.pk}/cases/", fields)
    report.refresh_from_db()
    return response


def test_the_page_lies_on_the_way_only_where_it_has_cases(clerk: Client, town: Township) -> None:
    def landing(**fields: str) -> str:
        asked = {"source": "presidium", "span": "office"} | fields
        return clerk.post("/report/new/?year=2025", asked).url.split("/")[-2]

    assert landing(choose_cases="on").isdecimal()
    an_opinion(town, 4, "请求维修二组路灯", "已更换灯头6个")
    assert landing(choose_cases="on") == "cases"
    assert landing().isdecimal()
    assert landing(choose_cases="on", source="table").isdecimal()


def test_what_was_done_comes_first_and_no_promise_or_secret_is_offered(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    page = page_of(clerk, drafted(town))
    offered = [form.case.record.row for form in page.context["cases"]]
    assert offered == [opinions[name] for name in ("lamps", "letter", "refusal", "hardship")]
    assert form_for(page, opinions["letter"]).typed == OPENING
    assert form_for(page, opinions["hardship"]).typed == "7月，柳湾村群众反映"
    assert '<mark class="hint" title="可能是姓名">刘大奎</mark>' in page.text
    ticked = [form.case.record.row for form in page.context["cases"] if form["keep"].value()]
    text = text_of(page.context["report"])
    assert ticked == [opinions["lamps"]]
    assert ("灯头" in text, "瘫痪" in text, "看病" in text) == (True, False, False)


def test_the_speech_tells_the_sentences_that_she_saw_and_no_other_matter(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    suggestion, report = a_suggestion(town, "关于清淤南沟灌渠的建议"), drafted(town)
    assert "已更换灯头6个" in text_of(report)
    page = page_of(clerk, report)
    letter = form_for(page, opinions["letter"])
    asked = {letter["sentence"].html_name: "桥是马老五修的", "preview": letter.case.key}
    assert "可能是姓名" in clerk.post(f"/report/{report.pk}/cases/", asked).text
    seen = [f"。{BRIDGE}", form_for(page, suggestion).typed]
    assert not RecordNote.objects.exists()
    choose(clerk, report, {opinions["letter"]: BRIDGE, suggestion: None})
    for paper in (report, drafted(town)):
        text = text_of(paper)
        assert all(sentence in text for sentence in seen)
        assert [words for words in ("灯头", "刘大奎", "张书记") if words in text] == []
        assert review_of(paper).unseen_cases == ()
    assert not RecordNote.objects.filter(book="opinions", row=opinions["lamps"].pk).exists()


def test_she_can_come_back_and_choose_otherwise(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    report = drafted(town)
    page = PaperPage(clerk, report)
    (case,) = (one for one in page.todos if one.case)
    page.press(case, "删除")
    report.refresh_from_db()
    assert "灯头" not in page.text
    choose(clerk, report, {opinions["letter"]: BRIDGE})
    again = form_for(page_of(clerk, report), opinions["letter"])
    assert (again["keep"].value(), again.typed) == (True, BRIDGE)
    choose(clerk, report, {opinions["lamps"]: None})
    assert ("灯头" in text_of(report), "便桥" in text_of(report)) == (True, False)


def test_a_residents_name_is_refused_at_its_line_and_nothing_is_lost(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    kept = {opinions["letter"]: BRIDGE, opinions["lamps"]: "赵金锁门前的路灯坏了"}
    page = choose(clerk, drafted(town), kept)
    assert page.status_code == 422
    assert "赵金锁" in form_for(page, opinions["lamps"]).errors["sentence"][0]
    assert form_for(page, opinions["letter"]).typed == BRIDGE
    assert not RecordNote.objects.exists()


def test_a_deputys_choice_is_for_that_report_alone(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    report = drafted(town, "deputy", row=opinions["letter"].deputy_id)
    assert len(page_of(clerk, report).context["cases"]) == 2
    choose(clerk, report, {opinions["letter"]: BRIDGE})
    assert ("便桥已修好" in text_of(report), "灯头" in text_of(report)) == (True, False)
    assert not RecordNote.objects.filter(is_starred=True).exists()
    speech = drafted(town)
    assert ("灯头" in text_of(speech), "便桥" in text_of(speech)) == (True, False)
    choose(clerk, speech, {opinions["letter"]: "三组的孩子不再绕路了。"})
    again = text_of(drafted(town, "deputy", row=opinions["letter"].deputy_id))
    assert (BRIDGE in again, "绕路" in again) == (True, False)


def test_a_yearly_answer_is_shown_inside_its_sentence(clerk: Client) -> None:
    field = clerk.get("/report/material/").context["questions"].fields["year.wording"]
    assert field.widget.attrs["data-before"].endswith("思想为指导，")
    assert field.widget.attrs["data-after"].startswith("，在镇党委领导")


@pytest.mark.parametrize("typed", ["", OPENING, f"{OPENING}。"])
def test_a_sentence_that_is_only_begun_is_refused(
    clerk: Client, town: Township, opinions: dict[str, Opinion], typed: str
) -> None:
    answer = choose(clerk, drafted(town), {opinions["letter"]: typed})
    assert (answer.status_code, RecordNote.objects.count()) == (422, 0)
    assert "还没有写完" in answer.text


def test_an_untouched_sentence_stays_linked_to_its_record(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    report = drafted(town)
    choose(clerk, report, {opinions["lamps"]: None})
    Opinion.objects.update(village=a_village(town, "上堡村"))
    assert {shown.now for shown in review_of(report).changed} == {"上堡村"}


def test_her_sentence_gets_its_year_in_a_term_and_goes_once_the_speaker_objects(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    choose(clerk, drafted(town), {opinions["letter"]: BRIDGE})
    assert f"2025年{BRIDGE}" in text_of(drafted(town, "term"))
    Opinion.objects.update(satisfaction="dissatisfied", told_on=date(2025, 8, 3))
    assert "便桥" not in text_of(drafted(town))


def test_her_sentence_can_be_corrected_on_the_records_page(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    choose(clerk, drafted(town), {opinions["letter"]: BRIDGE})
    address = ("opinions", opinions["letter"].pk)
    assert BRIDGE in clerk.get(reverse("row", args=address)).text
    fields = {"note-is_starred": "on", "note-situation": "三组有了便桥。"}
    clerk.post(reverse("report-note", args=address), fields)
    assert "。三组有了便桥。" in text_of(drafted(town))


def test_a_name_that_no_register_knows_is_asked_about_at_sign_off(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    report = drafted(town)
    choose(clerk, report, {opinions["letter"]: "马老五的猪场把桥压坏了，已修好。"})
    (caveat,) = caveats_of(report, review_of(report))
    assert "“马老五”可能是姓名" in caveat.message
    retype(report, "马老五的猪场把桥压坏了", "桥是让马老五家拉猪的车轧断的")
    assert [caveat.message for caveat in caveats_of(report, review_of(report))] == [caveat.message]


def test_a_masked_number_is_no_part_of_a_case(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    words = "身份证110***********1234查不到补贴。"
    answer = choose(clerk, drafted(town), {opinions["letter"]: words})
    assert (answer.status_code, RecordNote.objects.count()) == (422, 0)


def test_a_secret_opinion_stays_secret_after_its_speaker_is_erased(
    clerk: Client, town: Township, opinions: dict[str, Opinion]
) -> None:
    secret = opinions["secret"]
    anonymize_speaker(opinion=secret, reason="本人要求", by=OPERATOR)
    secret.refresh_from_db()
    save(row=secret, township=town.pk, by=OPERATOR)
    assert (secret.secret, secret.is_erased) == (True, True)
    assert "沙场" not in page_of(clerk, drafted(town)).text
