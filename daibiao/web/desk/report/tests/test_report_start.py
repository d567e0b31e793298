"""A report is begun: from a past one, from a built-in kind, from nothing; of any time."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from daibiao.core.places.models import Township
from daibiao.lib.periods import Period
from daibiao.papers.reports.creation import ReportStart, start_report
from daibiao.papers.reports.drafts.parsing import plain_document
from daibiao.papers.reports.drafts.tree import dump_document
from daibiao.papers.reports.models import Report, Template
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.uploads.renewing.last_years import MARK
from daibiao.text.documents.docx import write as as_word
from daibiao.text.documents.paper import Block, Kind, Paper, line
from daibiao.web.tests.reporting import PAST, TIMES
from tests.support.builders import OPERATOR, a_township
from tests.support.html import unindented

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def shown(clerk: Client, address: str, **asked: str) -> str:
    answer = clerk.get(address, asked)
    assert answer.status_code == 200
    return answer.content.decode()


def text(report: Report) -> str:
    return draft_of_report(Report.objects.get(pk=report.pk)).text


def upload(name: str, data: bytes) -> SimpleUploadedFile:
    return SimpleUploadedFile(name, data)


def test_last_years_file_becomes_this_years_report_and_is_kept(clerk: Client) -> None:
    sent = {"source": "file", "file": upload("2024年报告.txt", PAST.encode()), **TIMES}
    answer = clerk.post("/report/new/", sent, follow=True)
    assert "青山镇2025年人大工作报告" in answer.content.decode()
    report = Report.objects.get()
    assert "组织培训1场次" in text(report)
    assert report.last == date(2025, 11, 20)
    assert Template.objects.get().name == "2024年报告"
    assert "2024年报告" in shown(clerk, "/report/new/")
    assert report.name in shown(clerk, "/report/")


def test_a_kept_report_and_the_built_in_form_are_starts_too(clerk: Client, town: Township) -> None:
    template = Template.objects.create(
        township=town, name="往年", document=dump_document(plain_document(PAST))
    )
    for source in (template.pk, "summary", "blank"):
        clerk.post("/report/new/", {"source": source, **TIMES})
    names = list(Report.objects.order_by("pk").values_list("name", flat=True))
    assert names == ["青山镇2025年人大工作报告", "青山镇2025年人大工作总结", "青山镇2025年报告"]


@pytest.mark.parametrize(
    ("span", "cut_off", "first", "last", "name"),
    [
        ("office", "", "2025-01-01", "2025-11-20", "青山镇2025年人大工作总结"),
        ("year", "2025-06-30", "2025-01-01", "2025-06-30", "青山镇2025年上半年人大工作总结"),
        ("q2", "", "2025-04-01", "2025-06-30", "青山镇2025年第二季度人大工作总结"),
    ],
)
def test_a_report_speaks_of_a_year_or_a_quarter(
    clerk: Client, span: str, cut_off: str, first: str, last: str, name: str
) -> None:
    sent = {"source": "summary", "span": span, "cut_off": cut_off}
    clerk.post("/report/new/", sent)
    report = Report.objects.get()
    assert (report.first.isoformat(), report.last.isoformat()) == (first, last)
    assert report.name == name
    assert "这类报告要有的部分" in shown(clerk, f"/report/{report.pk}/outline/")


def test_days_are_typed_as_people_type_them(clerk: Client) -> None:
    page = shown(clerk, "/report/new/")
    assert 'type="date"' not in page
    sent = {"source": "summary", "span": "own", "first": "0301", "last": "2025年6月30日"}
    clerk.post("/report/new/", {**sent, "cut_off": "5月31日"})
    report = Report.objects.get()
    assert (report.first, report.last) == (date(2025, 3, 1), date(2025, 5, 31))
    page = clerk.post("/report/new/", {**sent, "first": "开春"}).content.decode()
    assert "“开春”看不出是哪一天，请写成 2025-11-18 这样。" in page
    assert 'value="开春"' in page


def test_headings_and_tables_of_a_word_file_stay(clerk: Client) -> None:
    cells = (("项目", "数量"), ("学习", "组织培训XX场次"))
    table = tuple(tuple(line(cell) for cell in row) for row in cells)
    paper = Paper(
        line("XXX镇2024年人大工作报告"),
        (
            Block(Kind.HEADING_1, line("学习培训")),
            Block(Kind.BODY, line("组织培训XX场次。")),
            Block(Kind.TABLE, rows=table),
        ),
    )
    sent = {"source": "file", "file": upload("去年.docx", as_word(paper)), **TIMES}
    clerk.post("/report/new/", sent)
    lines = [(p.kind, p.text) for p in draft_of_report(Report.objects.get()).paragraphs]
    assert lines == [
        ("title", "青山镇2025年人大工作报告"),
        ("heading1", "学习培训"),
        ("body", "组织培训1场次。"),
        ("row", "项目\t数量"),
        ("row", "学习\t组织培训1场次"),
    ]


@pytest.mark.parametrize(
    ("sent", "why"),
    [
        ({"source": "file"}, "请选择文件"),
        ({"source": "file", "file": ("a.pdf", b"%PDF-1.4 x")}, "PDF"),
        ({"source": "summary", "last": "2024-01-01"}, "截止日早于期初"),
        ({"source": "summary", "first": ""}, "两天都填上"),
        ({"source": "summary", "span": "q1", "cut_off": "2025-05-01"}, "不在所选的时间里"),
        ({"source": "99999"}, ""),
    ],
)
def test_invalid_report_source_is_refused_with_a_reason(
    clerk: Client, sent: dict[str, object], why: str
) -> None:
    if isinstance(sent.get("file"), tuple):
        sent = sent | {"file": upload(*sent["file"])}  # type: ignore[misc]
    answer = clerk.post("/report/new/", TIMES | sent)
    assert answer.status_code == 422
    assert why in answer.content.decode()
    assert not Report.objects.exists()


def test_a_kept_report_of_another_town_is_no_start(clerk: Client) -> None:
    other = a_township("bieshan", "别山镇")
    theirs = Template.objects.create(
        township=other, name="别山", document=dump_document(plain_document(PAST))
    )
    assert clerk.post("/report/new/", {"source": theirs.pk, **TIMES}).status_code == 422


def test_a_matter_of_last_year_is_settled_in_one_press(clerk: Client) -> None:
    past = "XXX镇2024年报告\n4月12日，视察农田。荣获先进单位。扎实开展党纪学习教育。\n"
    sent = {"source": "file", "file": upload("2024.txt", past.encode()), **TIMES}
    clerk.post("/report/new/", sent)
    report = Report.objects.get()
    for stays, left in (("kept", 2), ("changed", 2), ("kept", 1), ("", 0)):
        identity = next(r.identity for r in review_of(Report.objects.get()).remarks if r.unmarked)
        pressed = {"version": Report.objects.get().version, "identity": identity, "stays": stays}
        clerk.post(f"/report/{report.pk}/mend/", pressed)
        assert text(report).count(MARK) == left
    assert text(report).endswith("\n4月12日，视察农田。荣获先进单位。")


def of_last_year(town: Township, period: Period) -> Report:
    start = ReportStart(township=town, year=2024, period=period, form="summary")
    return start_report(start=start, by=OPERATOR)


def test_last_years_report_of_this_office_is_filled_again_from_the_list(
    clerk: Client, town: Township
) -> None:
    half = of_last_year(town, Period(date(2024, 1, 1), date(2024, 6, 30)))
    whole = of_last_year(town, Period.year(2024))
    assert f"/report/new/?source=report-{half.pk}" in unindented(shown(clerk, "/report/"))
    asked = f"report-{half.pk}"
    assert f'value="{asked}"' in unindented(shown(clerk, "/report/new/", source=asked))
    for source, is_warned in ((whole, False), (half, True)):
        answer = clerk.post("/report/new/", {"source": f"report-{source.pk}", **TIMES}, follow=True)
        assert ("时间长短不同" in unindented(answer.content.decode())) == is_warned
        assert "举办各类学习培训1场次" in text(Report.objects.latest("pk"))


def test_the_report_of_another_town_is_no_choice(clerk: Client) -> None:
    theirs = of_last_year(a_township(name="望龙镇", code="wanglong"), Period.year(2024))
    source = f"report-{theirs.pk}"
    assert theirs.name not in shown(clerk, "/report/new/", source=source)
    assert clerk.post("/report/new/", {"source": source, **TIMES}).status_code == 422
    assert Report.objects.count() == 1
