"""Pictures and footnotes of a past Word file: kept where they stood, read, shown, handed out."""

import re
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.author import Author
from daibiao.ops.archive import iter_documents
from daibiao.papers.reports.models import Report
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.todo_list import TodoItem
from daibiao.text.documents.reader import parse_document
from daibiao.web.tests.past_reports import a_photo, last_years_report
from daibiao.web.tests.reporting import TIMES
from tests.support.builders import a_township, an_account
from tests.support.editor_json import sent_lines
from tests.support.paper_page import PaperPage
from tests.support.token_lines import token

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
IMAGE = re.compile(r'<img src="([^"]+)" width="\d+" alt="图片">')


@pytest.fixture(autouse=True)
def _uploads(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = tmp_path


@pytest.fixture
def report(clerk: Client) -> Report:
    file = SimpleUploadedFile("去年.docx", last_years_report())
    clerk.post("/report/new/", {"source": "file", "file": file, **TIMES})
    return Report.objects.get()


def pictures_in(clerk: Client, report: Report) -> list[tuple[str, str]]:
    """Return each picture's token, and its address on the page."""
    tokens = [
        token(one) for _, one in draft_of_report(Report.objects.get(pk=report.pk)).insets if one.key
    ]
    return [*zip(tokens, IMAGE.findall(clerk.get(f"/report/{report.pk}/").text), strict=True)]


def kinds(report: Report) -> Iterator[tuple[str, str]]:
    report.refresh_from_db()
    return (
        (paragraph.kind, re.sub("【[^】]*】", "", paragraph.text))
        for paragraph in draft_of_report(report).paragraphs
    )


def test_pictures_keep_their_position_and_footnotes_are_read(clerk: Client, report: Report) -> None:
    assert list(kinds(report)) == [
        ("title", "青山镇2025年人大工作报告"),
        ("body", "组织培训1场次。"),
        ("note", "组织培训1场次。"),
        ("body", ""),
        ("body", "图1　代表学习"),
        ("row", "\t"),
        ("row", "视察水渠\t走访选民"),
    ]
    written = parse_document(
        clerk.get(f"/report/{report.pk}/export/docx/?anyway=1&layout=standard").content
    )
    widths = [inset.picture and inset.picture.width for inset in written.insets]
    assert widths == [None, 90, 74, 74]  # no wider than their cells
    assert written.text.splitlines()[2] == "组织培训1场次。"


def test_pictures_are_served_only_to_report_readers(
    clerk: Client, town: Township, report: Report
) -> None:
    (_, address), *others = pictures_in(clerk, report)
    assert len(others) == 2
    answer = clerk.get(address)
    assert (answer.status_code, answer["Content-Type"]) == (200, "image/jpeg")
    stranger = Client()
    assert stranger.get(address).status_code == 302
    stranger.force_login(an_account(Role.CLERK, a_township("bieshan", "别山镇")))
    assert stranger.get(address).status_code == 403
    public = parse_document(
        clerk.get(f"/report/{report.pk}/export/docx/?copy=public&anyway=1").content
    )
    assert "（图略）" in public.text
    assert not any(inset.picture for inset in public.insets)
    named = {paper.name: paper for paper in iter_documents(town, [2025], Author.operator())}
    word = next(paper for name, paper in named.items() if "/报告/" in name)
    with ZipFile(BytesIO(word.content)) as parts:
        assert sum(name.startswith("word/media/") for name in parts.namelist()) == 3


def test_each_picture_can_be_kept_or_removed(clerk: Client, report: Report) -> None:
    page = PaperPage(clerk, report)

    def pictures() -> list[TodoItem]:
        paragraphs = draft_of_report(page.report).paragraphs
        return [one for one in page.todos if paragraphs[one.paragraph].is_pictured]

    page.press(pictures()[0], "删除")
    report.refresh_from_db()
    assert len(pictures_in(clerk, report)) == 2
    assert "图1" not in "".join(text for _, text in kinds(report))
    page.press(pictures()[0], "保留")
    assert len(pictures_in(clerk, report)) == 2
    assert pictures() == []


def test_a_picture_of_another_report_is_not_taken_in(clerk: Client, report: Report) -> None:
    (own, _), *_ = pictures_in(clerk, report)
    lines = [["title", "青山镇2025年报告"], ["body", own], ["body", own.replace(own[5:9], "0000")]]
    sent = {"version": report.version, "draft": sent_lines(lines)}
    answer = clerk.post(f"/report/{report.pk}/text/", sent)
    assert "不在这份报告里" in answer.content.decode()
    clerk.post(f"/report/{report.pk}/text/", sent | {"draft": sent_lines(lines[:2])})
    assert [picture_token for picture_token, _ in pictures_in(clerk, report)] == [own]


def test_this_years_photograph_takes_the_place_of_last_years(clerk: Client, report: Report) -> None:
    def send(**more: object) -> str:
        report.refresh_from_db()
        new = SimpleUploadedFile("新.jpg", picture.content)
        sent = {"version": report.version, "photo": new, "words": "", "after": "0", **more}
        return clerk.post(f"/report/{report.pk}/chart/", sent, follow=True).content.decode()

    picture = a_photo("white").picture
    assert picture is not None
    paper = PaperPage(clerk, report)
    page = "".join(paper.card(item).text for item in paper.todos)
    old = re.findall(r"\?instead=(\w+)\"", page)
    assert len(old) == 1  # of two side by side nobody can tell which is meant
    assert "换一张" in page
    assert "不是照片" in send(instead=old[0], photo=SimpleUploadedFile("新.jpg", b"x"))
    assert f"?instead={old[0]}" not in send(instead=old[0])
    shown = [one for one, _ in pictures_in(clerk, report)]
    assert shown[0].endswith("/90】")
    assert old[0] not in shown[0]
    send(words="图2　视察现场")
    assert len(pictures_in(clerk, report)) == 4
    assert list(kinds(report))[-2:] == [("body", ""), ("body", "图2　视察现场")]
