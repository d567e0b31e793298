"""The pages of an import, and who may see them."""

import re
from datetime import date, timedelta
from pathlib import Path

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.db.models import F
from django.http import QueryDict
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from pytest_django import Settings

from daibiao.core.people.models import Role
from daibiao.core.places.models import ReportYear, Township
from daibiao.office.importing import tasks
from daibiao.office.importing.models import ImportBatch, ImportJob, ImportSource, JobRow, JobState
from daibiao.office.importing.queries import left_in
from daibiao.office.importing.tests.overwritten_records import an_overwritten_opinion
from daibiao.records.matters.models.opinions import Opinion
from tests.support import desk
from tests.support.builders import a_report, a_township, an_account
from tests.support.forms import form_having, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
GOOD = ("2025.3.4", "", "孙一", "柳湾村", "渠道淤堵，浇不上水", "镇级交办", "正在办理")
NEW = ("2025.3.9", "", "孙四", "柳湾村", "桥栏杆断了", "镇级交办", "正在办理")
OTHER = ("2025.4.1", "", "孙五", "柳湾村", "垃圾箱没人清运", "镇级交办", "正在办理")
BAD = ("2025.9.31", "", "孙二", "柳湾村", "路灯不亮", "镇级交办", "正在办理")


@pytest.fixture(autouse=True)
def uploads(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = tmp_path / "uploads"


@pytest.fixture
def town() -> Township:
    return a_township()


@pytest.fixture
def clerk(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


def upload(
    client: Client, folder: Path, *rows: tuple[str, ...], ticket: str = "t", year: int = 2025
) -> ImportJob:
    content = desk.opinions(folder / "意见.xlsx", *rows).read_bytes()
    files = SimpleUploadedFile("意见.xlsx", content)
    answer = client.post("/import/", {"year": str(year), "ticket": ticket, "files": [files]})
    assert answer.status_code == 302
    return ImportJob.objects.get(ticket=ticket)


def test_from_upload_to_undo(clerk: Client, tmp_path: Path) -> None:
    job = upload(clerk, tmp_path, GOOD, BAD)
    address = f"/import/{job.pk}/"
    assert "2025年9月30日" in clerk.get(address).content.decode()
    row = JobRow.objects.get(job=job, state="doubtful")
    form = {"cell": row.problems[0]["cell"], "pick": "2025年9月30日"}
    clerk.post(f"{address}rows/{row.pk}/", form)
    assert "写入 2 行" in clerk.get(address).content.decode()
    clerk.post(f"{address}write/")
    assert "写入了 2 行" in clerk.get(address).content.decode()
    batch = ImportBatch.objects.get()
    undo = f"/import/batches/{batch.pk}/undo/"
    assert "收回" in clerk.get(undo).content.decode()
    assert "整批撤销" in clerk.post(undo, follow=True).content.decode()
    assert not Opinion.objects.exists()


@pytest.mark.parametrize("more", [(), (NEW,)])
def test_unanswered_questions_are_asked_again_on_reimport(
    clerk: Client, town: Township, tmp_path: Path, more: tuple[tuple[str, ...], ...]
) -> None:
    """The same folder again, or a newer copy of it."""
    strange = (*GOOD[:2], "孙三", *GOOD[3:4], "井盖丢了", "镇级交办", "甲乙")
    first = upload(clerk, tmp_path, GOOD, BAD, strange)
    clerk.post(f"/import/{first.pk}/write/")
    again = upload(clerk, tmp_path, GOOD, BAD, strange, *more, ticket="again")
    page = clerk.get(f"/import/{again.pk}/").content.decode()
    assert "甲乙" in page
    assert "9月31日" in page or "2025.9.31" in page
    states = JobRow.objects.filter(job=again, round=again.round).values_list("state", flat=True)
    assert sorted(states) == sorted(["same", "doubtful", "doubtful", *("new" for _ in more)])
    clerk.post(f"/import/{again.pk}/write/")
    assert Opinion.objects.count() == 1 + len(more)
    assert left_in(town, 2025).rows == 2


def test_undo_after_seven_days_is_refused_with_a_reason(clerk: Client, tmp_path: Path) -> None:
    job = upload(clerk, tmp_path, GOOD)
    clerk.post(f"/import/{job.pk}/write/")
    ImportBatch.objects.update(made_at=timezone.now() - timedelta(days=7, minutes=1))
    batch = ImportBatch.objects.get()
    answer = clerk.post(f"/import/batches/{batch.pk}/undo/", follow=True).content.decode()
    assert "daibiao undo-import" in answer
    assert Opinion.objects.count() == 1


def test_wrong_rows_need_no_second_press(clerk: Client, tmp_path: Path) -> None:
    job = upload(clerk, tmp_path, GOOD)
    job.sheets.update(counts={"new": 1, "wrong": 1})
    assert "1 行有错" in clerk.get(f"/import/{job.pk}/").content.decode()
    clerk.post(f"/import/{job.pk}/write/")
    stored = ImportJob.objects.get()
    assert (stored.state, stored.set_aside) == (JobState.DONE, 1)


def test_first_import_takes_its_year_from_the_workbook(
    clerk: Client, town: Township, tmp_path: Path
) -> None:
    """The page of an empty office can only propose the present year."""
    ReportYear.objects.create(
        township=town, year=2026, first=date(2026, 1, 1), cut_off=date(2026, 12, 31)
    )
    job = upload(clerk, tmp_path, GOOD, year=2026)
    assert (job.year, job.likely_year, job.state) == (2025, None, JobState.READY)
    assert "记到2025年" in clerk.get(f"/import/{job.pk}/").content.decode()


def test_workbook_of_another_year_can_be_imported_for_that_year(
    clerk: Client, town: Township, tmp_path: Path
) -> None:
    ReportYear.objects.create(
        township=town, year=2024, first=date(2024, 1, 1), cut_off=date(2024, 12, 31)
    )
    ImportBatch.objects.create(township=town, year=2024)
    job = upload(clerk, tmp_path, GOOD, year=2024)
    assert "按 2025 年重新核对" in clerk.get(f"/import/{job.pk}/").content.decode()
    clerk.post(f"/import/{job.pk}/go-on/", {"year": "2025"})
    clerk.post(f"/import/{job.pk}/write/")
    clerk.get(f"/import/{job.pk}/")
    assert ImportBatch.objects.latest("pk").year == 2025
    assert ReportYear.objects.filter(year=2025).count() == 1
    assert clerk.session["year"] == 2025


def test_the_questions_go_out_as_a_sheet_and_come_back(clerk: Client, tmp_path: Path) -> None:
    job = upload(clerk, tmp_path, GOOD, BAD)
    assert clerk.get(f"/import/{job.pk}/questions/").content.startswith(b"PK")
    row = JobRow.objects.select_related("sheet").get(job=job, state="doubtful")
    heading = ("文件", "工作表", "行", "单元格", "答复")
    place = (row.sheet.file, row.sheet.sheet, str(row.line), row.problems[0]["cell"])
    filled = desk.write_workbook(tmp_path / "q.xlsx", "疑问", heading, (*place, "2025年9月30日"))
    sent = SimpleUploadedFile("q.xlsx", filled.read_bytes())
    clerk.post(f"/import/{job.pk}/answers/", {"answers": sent})
    assert JobRow.objects.filter(job=job, round=ImportJob.objects.get().round, state="new").count()
    foreign = SimpleUploadedFile("x.xlsx", b"nothing")
    answer = clerk.post(f"/import/{job.pk}/answers/", {"answers": foreign}, follow=True)
    assert answer.status_code == 200


def test_a_session_that_ended_while_uploading_asks_for_the_files_again() -> None:
    sent = {"year": "2024", "files": [SimpleUploadedFile("a.csv", b"a")]}
    answer = Client().post("/import/", sent)
    assert answer.status_code == 403
    assert 'type="password"' in answer.content.decode()
    assert not ImportJob.objects.exists()


@pytest.mark.parametrize("year", ["", "二五", "20255", "1900"])
def test_invalid_year_is_refused(clerk: Client, year: str) -> None:
    answer = clerk.post("/import/", {"year": year}, follow=True)
    assert "年度要写四位数字" in answer.content.decode()


def test_only_town_writers_see_an_import(clerk: Client, town: Township, tmp_path: Path) -> None:
    job = upload(clerk, tmp_path, GOOD)
    other = Client()
    other.force_login(an_account(Role.CLERK, a_township("bieshan", "别山镇")))
    reader = Client()
    reader.force_login(an_account(Role.SYSTEM))
    for part in ("", "progress/", "questions/"):
        address = f"/import/{job.pk}/{part}"
        assert other.get(address).status_code == 404
        assert reader.get(address, {"town": town.code}).status_code == 403
        assert Client().get(address).status_code == 302
    for part in ("write/", "stop/", "answers/"):
        assert other.post(f"/import/{job.pk}/{part}").status_code == 404
        assert reader.post(f"/import/{job.pk}/{part}").status_code == 403
    assert not Opinion.objects.exists()


def test_a_large_preview_takes_as_many_queries_as_a_small_one(
    clerk: Client, tmp_path: Path
) -> None:
    clerk.get("/import/")  # the first page fills the cache of the menu, with one more query
    job = upload(clerk, tmp_path, GOOD, BAD)
    queries(clerk, job)  # the first page after an upload also fills the desk's caches
    few = queries(clerk, job)
    sheet = job.sheets.get()
    row = JobRow.objects.get(job=job, state="doubtful")
    JobRow.objects.bulk_create(
        JobRow(
            job=job,
            sheet=sheet,
            round=job.round,
            line=n,
            state="doubtful",
            rank=1,
            cells=row.cells,
            problems=row.problems,
            alike=row.alike,
        )
        for n in range(2000)
    )
    assert queries(clerk, job) == few


def queries(client: Client, job: ImportJob) -> int:
    with CaptureQueriesContext(connection) as seen:
        assert client.get(f"/import/{job.pk}/").status_code == 200
    return len(seen)


def test_unwritten_rows_stay_a_task_until_resolved(
    clerk: Client, town: Township, tmp_path: Path
) -> None:
    worse = ("2025.9.31", "", "孙三", "柳湾村", "水管冻裂", "镇级交办", "正在办理")
    job = upload(clerk, tmp_path, GOOD, BAD, worse)
    clerk.post(f"/import/{job.pk}/write/")
    report = f"/report/{a_report(town).pk}/side/"
    notice = "还有 2 行 没有写入"
    for address in ("/", "/import/", f"/import/{job.pk}/", report):
        assert notice in clerk.get(address).content.decode(), address
    assert "没有发现要改的地方" not in clerk.get(report).content.decode()
    clerk.post("/import/left/", {"year": "2025"})
    again = ImportJob.objects.latest("pk")
    question = again.questions.get(round=again.round)
    assert (question.rows, question.said) == (2, "")
    form = {"question": question.mark, "pick": "2025年9月30日"}
    clerk.post(f"/import/{again.pk}/reply/", form)
    assert "写入 2 行" in clerk.get(f"/import/{again.pk}/").content.decode()
    clerk.post(f"/import/{again.pk}/write/")
    assert (Opinion.objects.count(), left_in(town, 2025).rows) == (3, 0)
    assert notice not in clerk.get("/").content.decode()


def test_answer_finds_its_row_after_a_new_preview(clerk: Client, tmp_path: Path) -> None:
    """The page may be older than the newest look at the files: no press leads to a missing page."""
    job = upload(clerk, tmp_path, GOOD, BAD)
    row = JobRow.objects.select_related("sheet").get(job=job, state="doubtful")
    tasks.look.call(job.pk)  # nothing is stale: it does nothing
    ImportJob.objects.update(answered=F("answered") + 1)
    tasks.look.call(job.pk)
    assert not JobRow.objects.filter(pk=row.pk).exists()
    where = {"sheet": row.sheet_id, "line": row.line, "cell": row.problems[0]["cell"]}
    for _ in range(2):
        form = {**where, "pick": "2025年9月30日"}
        answer = clerk.post(f"/import/{job.pk}/rows/{row.pk}/", form, follow=True)
        assert answer.status_code == 200
    assert "写入 2 行" in answer.content.decode()
    assert clerk.get(f"/import/{job.pk}/sheets/{row.sheet_id}/grid/").status_code == 200
    again = {"question": row.problems[0]["question"], "pick": "2025年9月30日"}
    answer = clerk.post(f"/import/{job.pk}/reply/", again, follow=True)
    assert "不用再答" in answer.content.decode()


@time_machine.travel("2026-12-29 10:00+08:00")
@pytest.mark.parametrize(
    ("name", "text"),
    [
        (
            "代表名册",
            "姓名,性别,代表级别,当选时间\n高田,男,镇,2023年1月5日\n何苗,女,镇,2023年1月5日",
        ),
        ("代表之家", "代表之家名称,建成时间,面积\n柳湾村代表之家,2023年1月5日,40"),
    ],
)
def test_permanent_register_keeps_the_selected_year(town: Township, name: str, text: str) -> None:
    clerk = Client()
    clerk.force_login(an_account(Role.CLERK, town))
    file = SimpleUploadedFile(f"{name}.csv", text.encode())
    clerk.post("/import/", {"year": "2026", "files": [file]})
    job = ImportJob.objects.get()
    assert (job.year, job.likely_year) == (2026, None)
    clerk.post(f"/import/{job.pk}/write/", follow=True)
    assert [row.year for row in ReportYear.objects.all()] == [2026]
    assert "year" not in clerk.session  # the desk stays where it was


def test_the_result_page_shows_the_imported_year(
    clerk: Client, town: Township, tmp_path: Path
) -> None:
    ReportYear.objects.create(
        township=town, year=2026, first=date(2026, 1, 1), cut_off=date(2026, 12, 31)
    )
    job = upload(clerk, tmp_path, GOOD)
    assert clerk.post(f"/import/{job.pk}/write/", follow=True).context["desk"].year == 2025


@pytest.mark.parametrize(("button", "records"), [({}, 2), ({"dismiss": "1"}, 1)])
@pytest.mark.today("2025-12-28")
def test_a_clerk_settles_an_overwritten_record(
    tmp_path: Path, button: dict[str, str], records: int
) -> None:
    clerk, stranger = Client(), Client()
    clerk.force_login(an_account(Role.CLERK, desk.office()))
    stranger.force_login(an_account(Role.CLERK, a_township("bieshan", "别山镇")))
    form = {"number": [str(an_overwritten_opinion(tmp_path)), "9" * 18], **button}
    assert "水窖漏水" not in stranger.post("/import/overwritten/", form, follow=True).text
    page = clerk.get("/import/").text
    assert "水窖漏水" in page
    assert "高田" not in page
    assert "水窖漏水" not in clerk.post("/import/overwritten/", form, follow=True).text
    assert "无需重复操作" in clerk.post("/import/overwritten/", form, follow=True).text
    assert Opinion.objects.count() == records


def test_each_sheet_has_a_line_with_the_years_figures(clerk: Client, tmp_path: Path) -> None:
    clerk.post(f"/import/{upload(clerk, tmp_path, GOOD).pk}/write/")
    quoted = (*BAD[:4], "“路灯”不亮", *BAD[5:])
    books = {
        "东.xlsx": [NEW],
        "西.xlsx": [(*NEW[:2], "孙五", NEW[3], "井盖丢了", *NEW[5:]), quoted],
    }
    files = [
        SimpleUploadedFile(name, desk.opinions(tmp_path / name, *rows).read_bytes())
        for name, rows in books.items()
    ]
    page = clerk.post("/import/", {"year": "2025", "ticket": "two", "files": files}, follow=True)
    east, west = page.context["lines"]
    assert (east.waiting, west.waiting, west.figures[0]["value"]) == (0, 1, "3")
    assert "：“路灯”不亮" in page.text
    assert "反映人：孙二" in page.text


def grid_of(job: ImportJob) -> str:
    return f"/import/{job.pk}/sheets/{job.sheets.latest('pk').pk}/grid/"


def test_a_written_workbook_is_reopened_and_a_row_withdrawn(clerk: Client, tmp_path: Path) -> None:
    job = upload(clerk, tmp_path, GOOD, NEW)
    assert job.sheets.get().shown_figures[0]["value"] == "2"
    assert not Opinion.objects.exists()
    clerk.post(f"/import/{job.pk}/write/")
    assert "意见.xlsx" in clerk.get("/import/sources/").content.decode()
    clerk.post("/import/sources/", {"source": ImportSource.objects.get().pk})
    again = ImportJob.objects.latest("pk")
    page = clerk.post(grid_of(again), {"do": "skip_row", "row": 3}, follow=True).content.decode()
    assert "上一次预览为 2" in page
    assert "作废 1 条" in clerk.get(f"/import/{again.pk}/").content.decode()
    clerk.post(f"/import/{again.pk}/write/")
    assert Opinion.objects.get(standing="confirmed").speaker == NEW[2]


@pytest.mark.parametrize("opens_the_preview", [True, False])
def test_a_correction_previews_its_file_and_leaving_the_grid_checks_all(
    clerk: Client, tmp_path: Path, *, opens_the_preview: bool
) -> None:
    files = [
        SimpleUploadedFile(name, desk.opinions(tmp_path / name, *rows).read_bytes())
        for name, rows in (("柳湾村.xlsx", (GOOD, NEW)), ("镇中心.xlsx", (OTHER,)))
    ]
    funds = "代表活动经费台账\n日期,摘要,支出金额\n2025-03-20,订阅人大报刊,1200"
    files.append(SimpleUploadedFile("经费.csv", funds.encode()))
    clerk.post("/import/", {"year": "2025", "ticket": "t", "files": files})
    job = ImportJob.objects.get()
    grid = f"/import/{job.pk}/sheets/{job.sheets.get(file='柳湾村.xlsx').pk}/grid/"
    assert "上一次预览为 3" in clerk.post(grid, {"do": "skip_row", "row": 3}, follow=True).text
    poll = clerk.get(grid, {"figures": 1}).text
    assert ('id="figures"' in poll, 'id="cells"' in poll, "整理步骤" in poll) == (True, True, False)

    # A question that only the correction raises is answered in the grid.
    change = {"do": "cell", "row": 4, "column": 1, "text": "2025.9.31"}
    assert "2025年9月30日" in clerk.post(grid, change, follow=True).text
    job.refresh_from_db()
    assert (job.round, job.is_stale) == (1, True)
    answer = {"question": job.questions.get().mark, "pick": "2025年9月30日"}
    clerk.post(f"/import/{job.pk}/reply/", answer)

    clerk.post(grid, {"do": "skip_row", "row": 3})
    if opens_the_preview:
        clerk.get(f"/import/{job.pk}/", follow=True)
        assert "写入 4 行" in clerk.get(f"/import/{job.pk}/").text
    clerk.post(f"/import/{job.pk}/write/")
    days = sorted(Opinion.objects.values_list("received_on", flat=True))
    assert days == [date(2025, 3, 4), date(2025, 4, 1), date(2025, 9, 30)]


def test_a_record_that_left_the_file_is_voided_on_request(clerk: Client, tmp_path: Path) -> None:
    clerk.post(f"/import/{upload(clerk, tmp_path, GOOD, NEW).pk}/write/")
    address = f"/import/{upload(clerk, tmp_path, NEW, ticket='next').pk}/"
    assert "表里已经没有的 1 条记录" in clerk.get(address).content.decode()
    clerk.post(f"{address}reply/", {"missing": "", "void": "1"})
    clerk.post(f"{address}write/")
    assert Opinion.objects.get(standing="void").speaker == GOOD[2]


def test_one_press_makes_several_changes_and_another_takes_them_back(
    clerk: Client, tmp_path: Path
) -> None:
    job = upload(clerk, tmp_path, GOOD, NEW)
    form = open_form(clerk, grid_of(job), "use")
    words = next(name for name, sent in form.values.items() if sent == [GOOD[-1]])
    changes = {
        words.replace("-word", "-meaning"): "办结",
        "fill-field": "answer",
        "fill-text": "已修",
    }
    step = {"step-op": "keep_rows", "step-column": "反映人", "step-text": GOOD[2]}
    assert form.send(clerk, do="reading", **changes, **step).status_code == 302
    (table,) = ImportJob.objects.get().plans[0]["tables"]
    assert table["constants"] == {"answer": "已修"}
    assert [one["op"] for one in table["steps"]] == ["keep_rows"]
    assert not any(column["confirmed"] for column in table["columns"])
    open_form(clerk, grid_of(job), "use").send(clerk, do="reading", drop_step=0, filled_text="")
    clerk.post(f"/import/{job.pk}/write/")
    assert [*Opinion.objects.values_list("result", "answer")] == [("closed", "")] * 2


def test_a_rejected_reading_keeps_all_of_its_input(clerk: Client, tmp_path: Path) -> None:
    address = grid_of(upload(clerk, tmp_path, GOOD))
    form = open_form(clerk, address, "use")
    words = next(name for name, sent in form.values.items() if sent == [GOOD[-1]])
    typed = {words.replace("-word", "-meaning"): "办结", "fill-text": "某天", "step-text": "逗号"}
    answer = form.send(clerk, do="reading", last_row="9", **typed)
    assert "请选要做什么" in answer.content.decode()
    again = form_having(answer, address, "use")
    assert {name: again.value(name) for name in typed} == typed
    assert again.value("last_row") == "9"
    assert ImportJob.objects.get().plans == []


def test_a_day_known_only_by_its_year_is_shown_so_and_can_be_given(
    clerk: Client, town: Township, tmp_path: Path
) -> None:
    heading, row = ("反映人", "反映内容", "办理结果"), ("孙一", "渠道淤堵", "已办结")
    file = desk.write_workbook(tmp_path / "意见.xlsx", "2025年群众意见登记簿", heading, row)
    desk.imported(town, file, accept=True)
    pk = Opinion.objects.get().pk
    for address in ("/registers/opinions/?year=2025", f"/registers/opinions/{pk}/"):
        page = clerk.get(address, follow=True).content.decode()
        assert "渠道淤堵" in page
        assert not re.search(r"(?<!1)1月1日", page)
    edit = f"/registers/opinions/{pk}/edit/"
    form = open_form(clerk, edit, "received_on")
    assert form.value("received_on") == "2025年"
    assert form.send(clerk, speaker="孙二").status_code == 302
    assert Opinion.objects.get().year_only
    open_form(clerk, edit, "received_on").send(clerk, received_on="2025年1月1日")
    assert Opinion.objects.values_list("month_only", "year_only").get() == (False, None)


def test_a_step_known_by_its_month_is_shown_so_and_can_be_given(clerk: Client) -> None:
    lines = "日期,反映人,反映内容,处理方式,交办时间\n2025.2.4,孙一,渠道淤堵,镇级交办,3月"
    files = [SimpleUploadedFile("群众意见登记簿.csv", lines.encode())]
    clerk.post("/import/", {"year": "2025", "ticket": "t", "files": files})
    clerk.post(f"/import/{ImportJob.objects.get().pk}/write/")
    pk = Opinion.objects.get().pk
    edit = f"/registers/opinions/{pk}/edit/"
    assert open_form(clerk, edit, "received_on").send(clerk, speaker="孙二").status_code == 302
    assert open_form(clerk, edit, "received_on").value("handed_over_on") == "2025年3月"
    assert "3月1日" not in clerk.get(f"/registers/opinions/{pk}/", follow=True).text
    open_form(clerk, edit, "received_on").send(clerk, handed_over_on="2025年3月1日")
    assert Opinion.objects.get().known_by_month is None


@pytest.mark.parametrize(
    ("form", "message"),
    [
        ("first_row=900", "没有内容"),
        ("first_row=3&last_row=2", "范围有误"),
        ("first_column=7", "列请填字母"),
        ("register=G99", "请先选"),
        ("step-op=unpivot&step-text=逗号", "至少要选 1 列"),
        ("fill-field=received_on&fill-text=某天", "不能填入"),
        ("do=cell&row=900&column=1", "没有这一格"),
        ("do=other", "请刷新"),
    ],
)
def test_an_impossible_change_leaves_the_plan(
    clerk: Client, tmp_path: Path, form: str, message: str
) -> None:
    job = upload(clerk, tmp_path, GOOD)
    drawn = open_form(clerk, grid_of(job), "first_row")
    assert message in drawn.send(clerk, **{"do": "reading"} | QueryDict(form).dict()).text
    assert ImportJob.objects.get().plans == []


def test_a_yes_no_column_that_fits_no_field_is_asked_about_without_a_hint(
    clerk: Client, tmp_path: Path
) -> None:
    rows = [
        ("2025.3.4", "王一", f"关于修{thing}的建议", word)
        for thing, word in zip("路桥渠井", "是否是否", strict=True)
    ]
    file = desk.write_workbook(
        tmp_path / "建议.xlsx", "代表建议", ("提出日期", "领衔代表", "建议标题", "上报否"), *rows
    )
    files = [SimpleUploadedFile(file.name, file.read_bytes())]
    page = clerk.post("/import/", {"year": "2025", "files": files}, follow=True).content.decode()
    assert "“上报否”一列写的是“是”（2行）、“否”（2行），还没有读入" in page
    assert "可能是" not in page


def test_an_older_version_of_a_workbook_is_named_as_such(clerk: Client, tmp_path: Path) -> None:
    old, new = (
        desk.opinions(tmp_path / "意见.xlsx", *rows).read_bytes() for rows in ([GOOD], [GOOD, NEW])
    )
    warned = []
    for ticket, content in enumerate((old, new, new, old)):
        form = {"year": 2025, "ticket": ticket, "files": [SimpleUploadedFile("意见.xlsx", content)]}
        address = clerk.post("/import/", form)["Location"]
        warned.append("是旧版本" in clerk.get(address).text)
        clerk.post(f"/import/{ImportJob.objects.get(ticket=ticket).pk}/write/")
    assert warned == [False, False, False, True]


def upload_tables(client: Client, *tables: str) -> str:
    """Upload each text as a CSV file, and return the job's address."""
    files = [SimpleUploadedFile(f"{at}.csv", text.encode()) for at, text in enumerate(tables)]
    return str(client.post("/import/", {"year": "2025", "ticket": "t", "files": files})["Location"])


def open_guesses() -> list[str]:
    job = ImportJob.objects.get()
    sheets = job.sheets.filter(round=job.round)
    return [guess["question"] for sheet in sheets for guess in sheet.open_guesses]


def test_one_press_confirms_many_tables(clerk: Client) -> None:
    tables = (f"一览表\n日期,摘要,收入,支出\n2025.3.1,{text},,30" for text in ("买纸", "租车"))
    address = upload_tables(clerk, *tables)
    assert "都是人大的台账，导入" in clerk.get(address).content.decode()
    form = {"guesses": "1", "guess": open_guesses(), "pick": "是人大的台账，导入"}
    clerk.post(reverse("import-reply-all", args=[ImportJob.objects.get().pk]), form)
    assert "写入 2 行" in clerk.get(address).content.decode()


def test_a_guess_holds_its_rows_until_it_is_answered(clerk: Client) -> None:
    table = "代表培训计划\n培训时间,培训主题,培训类别,代表人数\n2025.3.10,代表法,法律法规,45"
    address = upload_tables(clerk, table)
    page = clerk.get(address).text
    assert (page.count("这些活动已经举行了吗"), "1 行存疑" in page) == (1, True)

    form = open_form(clerk, address, "guess")
    assert "请点列出的一个答复" in clerk.get(form.send(clerk, pick="也许")["Location"]).text
    form.send(clerk, pick="已经举行")

    assert "写入 1 行" in clerk.get(address).text


def test_deadlines_do_not_suggest_another_year(clerk: Client) -> None:
    rows = ["2025年代表建议交办表", "领衔代表,建议标题,办理时限"]
    rows += [f"王春生,关于{what}的建议,2026.2.20" for what in ("修路", "清渠")]
    file = SimpleUploadedFile("交办表.csv", "\n".join(rows).encode())
    clerk.post("/import/", {"year": "2025", "ticket": "t", "files": [file]})
    job = ImportJob.objects.get()
    assert (job.state, job.year, job.likely_year) == (JobState.READY, 2025, None)
