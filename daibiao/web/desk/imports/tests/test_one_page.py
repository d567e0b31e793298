"""A new office drops its roster, workbook, news items and last report, and writes them at once."""

from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from lxml import html
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.count import count
from daibiao.lib.periods import Period
from daibiao.news.models import NewsItem
from daibiao.office.importing.jobs.answers import open_questions
from daibiao.office.importing.models import ImportBatch, ImportJob
from daibiao.office.importing.resolve.decisions import all_rows_place
from daibiao.papers.reports.models import RecordNote, Template
from daibiao.papers.reports.tests.drafting import drafted, text_of
from daibiao.records.events.models import Event
from tests.support.builders import an_account
from tools.evaluate import workbooks

pytestmark = [pytest.mark.django_db, pytest.mark.slow, pytest.mark.today("2027-01-04")]
TOWN = Path(__file__).parents[5] / "tests/samples/town"
# Counted by hand from the files.
FIGURES = {
    "deputies.township": 39,
    "training.sessions": 4,
    "training.attendances": 91,
    "suggestions.received": 12,
    "suggestions.concluded": 8,
    "opinions.received": 2,
    "disputes.settled": 4,
    "visits.household_visits": 20,
}
RESULTS = ("1.8公里", "2400米", "60盏", "排水渠800米", "70%", "6万斤", "文化广场建设")


@pytest.fixture
def town(settings: Settings, tmp_path: Path, client: Client) -> Township:
    settings.MEDIA_ROOT = tmp_path
    town = workbooks.town(TOWN, "shiqiao")
    client.force_login(an_account(Role.CLERK, town))
    return town


def drop(client: Client, pattern: str = "*.*x") -> str:
    """Upload the sample files, and return the address of their page."""
    files = [SimpleUploadedFile(one.name, one.read_bytes()) for one in sorted(TOWN.glob(pattern))]
    return str(client.post(reverse("import"), {"year": 2026, "files": files})["Location"])


def press(client: Client, address: str, words: str) -> None:
    """Press the first button whose text has these words."""
    page = html.fromstring(client.get(address).text)
    button = page.xpath("//main//button[contains(., $words)]", words=words)[0]
    form = next(button.iterancestors("form"))
    pressed = {button.get("name"): button.get("value")} if button.get("name") else {}
    assert client.post(form.action, dict(form.form_values()) | pressed).status_code == 302


def test_the_files_reach_the_speech(client: Client, town: Township) -> None:
    address = drop(client)
    assert not Event.objects.exists()

    answers = ("果树管理培训", "农村饮水安全调研", "视察民生实事项目", "记为", "已转出", "全部采用")
    for words in (*answers, "写入"):
        press(client, address, words)

    towns, figures = Township.objects.filter(pk=town.pk), [*map(BY_CODE.__getitem__, FIGURES)]
    counted = count(towns, Period.year(2026), figures)
    speech = text_of(drafted(town, year=2026))
    assert {code: counted[code].value for code in FIGURES} == FIGURES
    assert Event.objects.get(title__contains="饮水安全").day_words == "6月16日"
    assert Template.objects.count() == 1
    assert [words for words in RESULTS if words not in speech] == []
    assert "加压泵" not in speech


def test_what_is_unanswered_counts_nowhere_and_all_is_undone(
    client: Client, town: Township
) -> None:
    press(client, drop(client), "写入")

    assert Event.objects.filter(title__contains="饮水安全").count() == 1
    waiting = NewsItem.objects.filter(state="waiting").values_list("name", flat=True)
    assert [*waiting] == ["信息2.docx", "信息4.docx", "信息5.docx", "信息6.docx"]
    assert not RecordNote.objects.exclude(outcome="").exists()

    client.post(reverse("import-undo", args=[ImportBatch.objects.get().pk]))
    assert not Event.objects.exists()
    assert not NewsItem.objects.filter(state="recorded").exists()


def test_an_item_that_reads_otherwise_than_the_page_showed_waits(
    client: Client, town: Township
) -> None:
    news = drop(client, "信息3.docx")
    assert "<b>1</b>篇另行登记" in client.get(news).text
    press(client, drop(client, "*.xlsx"), "写入")

    press(client, news, "写入")

    assert ImportJob.objects.filter(state="done").count() == 2
    assert NewsItem.objects.get(name="信息3.docx").state == "waiting"


def test_a_deputy_whose_roster_line_waits_is_no_stranger(client: Client, town: Township) -> None:
    tables = {
        "代表花名册": ("姓名,性别,备注", "周德明,男,", "刘桂芳,女,", "李国强,男,县代表"),
        "视察调研登记表": ("时间,视察内容,参加代表", "2026.6.16,视察防汛,周德明、李国强"),
    }
    files = [SimpleUploadedFile(f"{n}.csv", "\n".join(rows).encode()) for n, rows in tables.items()]
    address = client.post(reverse("import"), {"year": 2026, "files": files})["Location"]
    job = ImportJob.objects.get()
    asked = next(one for one in open_questions(job) if "别一级" in one.told["message"])
    assert "不在代表名册中" not in client.get(address).text

    # An answer that came while this preview was being made is not asked for again.
    job.answers, job.answered = [[*all_rows_place(asked.mark), "按建议"]], job.answered + 1
    assert asked not in open_questions(job)
