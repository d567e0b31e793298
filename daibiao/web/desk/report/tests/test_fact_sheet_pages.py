"""A model writes from the sheet, by paste or through the service, and its paper is signed."""

import re
from datetime import timedelta
from typing import Any

import pytest
from django.test import Client
from django.utils import timezone

from daibiao.core.audit.models import Entry
from daibiao.core.model_service.models import ModelRequest, State
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.ops.worker import WAITING_TASKS
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.models import FactSheet, Report
from daibiao.papers.reports.review.todo_list import TodoKind
from daibiao.papers.reports.tasks import answer_reading
from daibiao.papers.reports.tests.cited_town import a_cited_report, checked, with_numbers
from daibiao.papers.reports.tests.drafting import index_of, retype, text_of
from daibiao.records.matters.models import Opinion
from tests.support.builders import OPERATOR
from tests.support.chat_server import MODEL, ChatServer, Reply, error_reply
from tests.support.paper_page import PaperPage

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

CASE = "4月，柳湾村群众反映蓄水池渗漏，主席团把它修好了。"
ANSWER = f"一、主要工作\n全年接待群众298人次。［<298>］{CASE}［<蓄水池>］大家辛苦了。［无］"


@pytest.fixture
def report(town: Township) -> Report:
    return a_cited_report(town)


def post(clerk: Client, report: Report, route: str, **fields: Any) -> Any:
    fields = {"version": report.version} | fields
    response = clerk.post(f"/report/{report.pk}/{route}/", fields, follow=True)
    report.refresh_from_db()
    return response


def paste(clerk: Client, report: Report, answer: str = ANSWER) -> Any:
    """Put a few sentences in the place of the whole text."""
    preview = post(clerk, report, "word", part="all", text=with_numbers(report, answer))
    changes = [change.model_dump_json() for change in preview.context["comparison"].changes]
    return post(clerk, report, "revise", change=changes)


def sign_off_page(clerk: Client, report: Report) -> Any:
    return clerk.get(f"/report/{report.pk}/sign-off/")


def send(clerk: Client, report: Report) -> Any:
    shown = clerk.get(f"/report/{report.pk}/sheet/").context["shown"]
    return post(clerk, report, "sheet", do="send", shown=shown)


def test_the_button_beside_drafting_stores_our_draft_and_shows_what_will_leave(
    clerk: Client, report: Report
) -> None:
    FactSheet.objects.all().delete()
    asked = {"source": "briefing", "span": "office", "length": "0", "by_model": ""}
    page = clerk.post("/report/new/?year=2025", asked, follow=True)
    assert "写一份工作汇报" in page.context["outgoing"]
    assert FactSheet.objects.get().length == 0
    assert "人大工作汇报" in text_of(page.context["report"])


def test_she_leaves_a_fact_out_and_a_stale_sheet_is_not_shown(
    clerk: Client, report: Report
) -> None:
    sections = clerk.get(f"/report/{report.pk}/sheet/").context["sections"]
    facts = [one.offer.fact for _, taken, _ in sections for one in taken]
    ticked = [fact.key for fact in facts if "照料中心" not in fact.text]
    outgoing = post(clerk, report, "sheet", do="choose", fact=ticked).context["outgoing"]
    assert ("照料中心" in outgoing, "5月6日办结" in outgoing) == (False, True)
    opinion = Opinion.objects.get()
    opinion.secret = True
    save(row=opinion, township=opinion.township_id, by=OPERATOR)
    page = PaperPage(clerk, report).part("sheet/")
    assert ("更新清单" in page.text, "蓄水池" in page.text) == (True, False)
    outgoing = post(clerk, report, "sheet", do="make").context["outgoing"]
    assert not any(words in outgoing for words in ("照料中心", "蓄水池"))


def test_a_refused_answer_stays_in_its_box(clerk: Client, report: Report) -> None:
    before = text_of(report)
    page = post(clerk, report, "sheet", do="answer", answer="全年接待群众298人次。")
    assert (page.status_code, "不像一份文稿" in page.text) == (422, True)
    assert "全年接待群众298人次。</textarea>" in page.text
    assert text_of(report) == before


def test_a_press_on_any_sentence_opens_its_facts_and_records(clerk: Client, report: Report) -> None:
    def pressed(words: str) -> str:
        index = index_of(report, words)
        before = text_of(report).split("\n")[index].partition(words)[0]
        asked = {"index": index, "sentence": before.count("。")}
        return clerk.get(f"/report/{report.pk}/paragraph/", asked).text

    record = f"/registers/opinions/{Opinion.objects.get().pk}/"
    assert record in pressed("蓄水池")
    paste(clerk, report)
    assert all(words in pressed("蓄水池") for words in (record, "5月6日办结"))
    assert "没有依据" in pressed("大家辛苦了")
    identity = checked(report, "大家辛苦了")[0].identity
    offered = clerk.get(f"/report/{report.pk}/sources/", {"identity": identity, "words": "村道"})
    post(clerk, report, "sources", identity=identity, add=offered.context["offered"][0].key)
    assert "村道硬化" in pressed("大家辛苦了")


def test_an_error_takes_a_reason_a_look_a_tick_and_the_rest_one_tick(
    clerk: Client, report: Report
) -> None:
    paste(
        clerk, report, ANSWER + "\n全年收到代表建议50件。［无］兄弟乡镇的同志观摩了代表之家。［无］"
    )
    paper = PaperPage(clerk, report)
    error, look = (one for one in paper.todos if one.kind.blocks_signing)
    assert (error.kind, look.kind) == (TodoKind.ERROR, TodoKind.SENTENCE)
    assert paper.edit("settle", identity=error.remarks[0].identity).status_code == 422
    paper.press(error, "保留原文", reason="各村走访记录本")
    assert not paper.can_be_signed
    paper.press(look, "已核对")
    (stump,) = sign_off_page(clerk, report).context["caveats"]
    assert "“存在的问题”“下一步工作”" in stump.message
    assert "还没有核对" in post(clerk, report, "sign-off", accepted=stump.identity).text
    page = clerk.get(paper.sign(source="").url)
    edition = report.editions.get()
    assert "［" not in from_stored(edition.paragraphs).text
    assert [typed["source"] for typed in edition.typed] == ["各村走访记录本"]
    assert all(
        words in page.text for words in ("6句由大模型起草", "定稿时各句的依据", "5月6日办结")
    )
    assert "本人陈述，没有台账记录" in page.text
    assert "复核" not in edition.findings[-1]["message"]


def test_the_second_reader_by_paste_adds_a_look_and_clears_no_error(
    clerk: Client, report: Report
) -> None:
    paste(clerk, report, ANSWER + "\n全年收到代表建议50件。［无］")
    retype(report, "大家辛苦了", "赵金锁（13800001234）辛苦了")
    asked = clerk.get(f"/report/{report.pk}/second-reading/").context
    assert f"第5句：〔〕{CASE.removeprefix('4月')}" in re.sub(r"(?<=〔)\d+", "", asked["outgoing"])
    assert not any(private in asked["outgoing"] for private in ("赵金锁", "13800001234"))
    retype(report, "全年接待", "过去一年来，我们尽了力。全年接待")
    remarks = "第5句：是水利站修的\n第7句：没有问题\n复核完毕"
    page = post(clerk, report, "second-reading", keys=asked["keys"], answer=remarks)
    todos = PaperPage(clerk, report).todos
    (look,) = (one for one in todos if one.sentence and one.sentence.text == CASE)
    assert look.message == "复核意见：是水利站修的"
    assert sum(one.kind is TodoKind.ERROR for one in todos) == 2
    assert "复核" in page.text


def test_the_service_drafts_and_then_reads_again_by_itself(
    clerk: Client, report: Report, chat_server: ChatServer
) -> None:
    chat_server.queue(with_numbers(report, ANSWER), "第3句：是水利站修的\n复核完毕")
    before, page = text_of(report), send(clerk, report)
    assert chat_server.prompts == [page.context["outgoing"]]
    assert text_of(report) == before
    reply = {
        "answer": page.context["form"]["answer"].value(),
        "sent": page.context["model_request"].pk,
    }
    post(clerk, report, "sheet", do="answer", **reply)
    assert "复核意见：是水利站修的" in clerk.get(f"/report/{report.pk}/side/").text
    assert {one.model for one in checked(report)} == {MODEL}
    assert "【稿子】" in chat_server.prompts[1]
    sent = [entry.change for entry in Entry.objects.filter(verb="export")]
    assert sorted(change["purpose"] for change in sent if "purpose" in change) == ["复核", "起草"]


@pytest.mark.parametrize(
    "reply", [Reply("写到一半［1］", finish_reason="length"), Reply(""), error_reply(429)]
)
def test_a_failed_request_says_so_and_leaves_the_draft(
    clerk: Client, report: Report, chat_server: ChatServer, reply: Reply
) -> None:
    chat_server.queue(reply, reply, reply)
    before, page = text_of(report), send(clerk, report)
    assert page.context["model_request"].error in page.text
    assert (page.context["model_request"].state, text_of(report)) == ("failed", before)


def test_only_the_request_that_she_saw_is_sent(
    clerk: Client, report: Report, chat_server: ChatServer
) -> None:
    assert "没有发送" in post(clerk, report, "sheet", do="send", shown="other").text
    assert chat_server.prompts == []


def test_a_second_reading_whose_worker_died_can_be_sent_again(
    clerk: Client, report: Report, chat_server: ChatServer, settings: Any
) -> None:
    settings.TASKS = {"default": {"BACKEND": "django_tasks_db.DatabaseBackend"}}
    paste(clerk, report)
    assert post(clerk, report, "second-reading", send="").context["model_request"].is_open
    ModelRequest.objects.update(state=State.RUNNING, seen_at=timezone.now() - timedelta(minutes=2))
    assert "后台程序中途停了" in PaperPage(clerk, report).part("second-reading/").text
    chat_server.queue("第3句：是水利站修的")
    post(clerk, report, "second-reading", send="")
    assert answer_reading.module_path in WAITING_TASKS
    answer_reading.call(ModelRequest.objects.get(is_settled=False).pk)
    assert "复核意见：是水利站修的" in sign_off_page(clerk, report).text
