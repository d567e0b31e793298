"""What a request adds to the clerk's material, how a first answer comes in, and the paper's day."""

from datetime import date

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.lib.file_name_dates import date_in_name
from daibiao.papers.reports.assistant.fact_sheets import CurrentFactSheet
from daibiao.papers.reports.drafts.signed_text import from_stored
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.tests.drafting import drafted, retype, text_of
from daibiao.records.events.models import Event
from daibiao.records.plans.models import PlanItem
from tests.support.builders import OPERATOR, a_county, a_deputy, a_township, an_account
from tests.support.forms import open_form
from tests.support.news_items import take_in_news
from tests.support.travelling_words import sign_everything

pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-01-08")]

ITEMS = {
    "饮水.txt": "镇人大视察饮水工程\n2025年7月9日，镇人大组织12名代表视察饮水工程，看了水厂。",
    "河道.txt": "镇人大视察河道\n2025年8月6日，镇人大组织21名代表视察河道，查看了新修的河堤。",
    "5月 马二虎家路灯.txt": "修好了路灯\n近日，镇人大组织代表视察路灯，白果村的路灯全部修好。",
}
SPEECH = """把群众的事盯到底
——在全县人大工作会上的交流发言
青山镇人大主席团

各位领导、同志们：
镇人大组织12名代表视察饮水工程。［2］
（未完，请发送“继续”）
收到，下面接着写：
代表们还查看了新修的河堤。［3］
不当之处，请批评指正。谢谢大家！"""
BRIEFING = """青山镇2025年人大工作汇报
县人大常委会：
镇人大组织代表视察了饮水工程。
以上汇报，如有不妥，请批评指正。

青山镇人大主席团
2026年1月"""


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


@pytest.fixture
def clerk(town: Township, client: Client) -> Client:
    client.force_login(an_account(Role.CLERK, town))
    files = [SimpleUploadedFile(name, text.encode()) for name, text in ITEMS.items()]
    client.post(reverse("paste"), {"files": files, "year": 2025})
    take_in_news()
    return client


def started(clerk: Client, **values: str) -> tuple[Report, str]:
    """Start a paper for a model and clear its news items; return it with its page."""
    clerk.post("/report/new/?year=2025", {"source": "briefing", "span": "office", **values})
    report = Report.objects.latest("pk")
    page = f"/report/{report.pk}/sheet/"
    news = [note.pk for note in CurrentFactSheet.of_report(report).uncleared_news(OPERATOR)]
    clerk.post(page, {"do": "clear", "news": news})
    return report, page


@pytest.mark.slow
@pytest.mark.parametrize(
    ("who", "recorded"),
    [("县人大常委会主任到我镇", 0), ("镇人大组织县人大代表对我镇", 1)],
)
def test_a_check_from_above_is_not_taken_for_the_towns_own(
    clerk: Client, who: str, recorded: int
) -> None:
    text = (
        f"5月9日，{who}代表之家建设情况进行检查。检查组听取了汇报，查阅了资料，实地查看了各村的联络站。"
        "检查组充分肯定了各项举措，要求继续完善代表工作室，密切人大代表与人民群众的联系。"
    )
    before = Event.objects.count()
    files = [SimpleUploadedFile(name, text.encode()) for name in ("检查.txt", "检查（副本）.txt")]
    clerk.post(reverse("paste"), {"files": files, "year": 2025})
    take_in_news()
    assert Event.objects.count() - before == recorded


@pytest.mark.slow
def test_a_request_has_todays_date_the_items_and_no_sum_of_them(clerk: Client) -> None:
    request = clerk.get(started(clerk, by_model="")[1]).context["outgoing"]
    assert "今天是2026年1月8日" in request
    assert "21名代表视察河道" in request
    assert "信息稿（文件名里的日期是5月；“将”是当时的打算）：修好了路灯" in request
    assert [word for word in ("人次", "马二虎", "截至何时") if word in request] == []


@pytest.mark.parametrize(
    ("name", "day"),
    [
        ("排查20260609.docx", "2026年6月9日"),
        ("3.18视察.txt", "3月18日"),
        ("信息13月刊.txt", ""),
        ("民生实事督查1015.docx", "10月15日"),
        ("2026总结.docx", ""),
        ("简报第1015期.docx", ""),
        ("IMG_31015.jpg", ""),
        ("1340.txt", ""),
    ],
)
def test_the_date_in_a_files_name(name: str, day: str) -> None:
    assert date_in_name(name) == day


@pytest.mark.slow
def test_every_paper_has_a_line_to_edit_and_a_free_box(clerk: Client) -> None:
    report, page = started(clerk, by_model="")
    form = open_form(clerk, page, "about")
    assert "工作汇报" in form.values["about"][0]

    form.send(clerk, do="describe", about="工作汇报，3000字，只讲监督", requirement="已办结29件")
    request = clerk.get(page).context["outgoing"]
    assert "为青山镇写一份工作汇报，3000字，只讲监督。" in request
    assert "\n已办结29件\n" in request
    report.refresh_from_db()
    assert not report.is_described

    open_form(clerk, page, "about").send(clerk, do="describe", about="")
    assert "报给上级" in clerk.get(page).context["outgoing"]


@pytest.mark.slow
def test_a_deputys_sheet_offers_the_towns_plans(clerk: Client, town: Township) -> None:
    del clerk
    plan = PlanItem(township=town, year=2026, due="2026-03", content="视察春耕备耕")
    record(row=plan, by=OPERATOR)
    sheet = CurrentFactSheet.of_report(
        drafted(town, "deputy", book="deputies", row=a_deputy(town).pk)
    )
    assert any("视察春耕备耕" in case.text for case in sheet.proposed_cases(sheet.offers()))


@pytest.mark.slow
def test_a_first_answer_is_adopted_whole_and_laid_out(clerk: Client) -> None:
    report, page = started(clerk, described="", about="交流发言，1200字")

    editor = clerk.post(page, {"do": "answer", "answer": SPEECH, "review": ""}, follow=True)

    report.refresh_from_db()
    kinds = [paragraph.kind for paragraph in draft_of_report(report).paragraphs]
    assert kinds == ["title", "subtitle", "subtitle", "addressee", "body", "body", "body"]
    assert text_of(report).endswith("河堤。\n不当之处，请批评指正。谢谢大家！")
    assert "继续" not in text_of(report)
    assert "没有写入：" in editor.text


@pytest.mark.slow
def test_a_doubtful_ending_is_a_remark(clerk: Client) -> None:
    report, page = started(clerk, described="", about="交流发言，1200字")
    answer = {"do": "answer", "answer": "发言\n镇人大视察了饮水工程。［2］代表们还到", "review": ""}
    assert "像是没有写完" in clerk.post(page, answer, follow=True).text
    assert text_of(report).endswith("代表们还到")


@pytest.mark.slow
@pytest.mark.parametrize(("typed", "signed"), [("", "1月9日"), ("1月20日", "1月20日")])
def test_a_paper_bears_the_day_of_signing_unless_another_was_typed(
    clerk: Client, typed: str, signed: str
) -> None:
    report, page = started(clerk, by_model="")
    editor = clerk.post(page, {"do": "answer", "answer": BRIEFING, "review": ""}, follow=True)
    assert "像是没有写完" not in editor.text
    assert "请批评指正。\n青山镇人大主席团\n2026年1月8日" in text_of(report)
    assert [one for one in review_of(report).remarks if one.finding.kind == "other_year"] == []
    if typed:
        retype(report, "1月8日", typed)

    with time_machine.travel("2026-01-09 09:00+08:00"):
        clerk.force_login(an_account(Role.PRESIDIUM, report.township))
        sign_everything(clerk, report)

    edition = report.editions.get()
    assert f"\n2026年{signed}" in from_stored(edition.paragraphs).text
    assert edition.last == date(2025, 12, 31)
