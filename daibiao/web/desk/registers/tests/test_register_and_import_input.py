"""Invalid input on the pages of registers, rows and imports gets its message and keeps the rest."""

import re
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from pytest_django import Settings

from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.office.entries.form_fields import get_form_fields
from daibiao.office.importing.models import ImportJob, JobRow
from daibiao.records.catalogue import REGISTERS
from daibiao.records.matters.models import Opinion, Suggestion
from daibiao.web.desk.rows.forms import RowForm
from daibiao.web.form_input import MALFORMED
from tests.support import desk
from tests.support.builders import OPERATOR, a_deputy
from tests.support.forms import open_form

pytestmark = pytest.mark.django_db
GOOD = ("2025.3.4", "", "孙一", "柳湾村", "渠道淤堵，浇不上水", "镇级交办", "正在办理")
NO_SUCH_DAY = ("2025.9.31", "", "孙二", "柳湾村", "路灯不亮", "镇级交办", "正在办理")


@pytest.fixture(autouse=True)
def uploads(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = tmp_path / "uploads"


@pytest.fixture
def opinion(town: Township) -> Opinion:
    row = Opinion(township=town, received_on=date(2025, 3, 4), speaker="孙一", content="路灯不亮")
    return record(row=row, by=OPERATOR)


@pytest.fixture
def job(clerk: Client, tmp_path: Path) -> ImportJob:
    return upload(clerk, desk.opinions(tmp_path / "意见.xlsx", GOOD, NO_SUCH_DAY))


def upload(clerk: Client, workbook: Path) -> ImportJob:
    file = SimpleUploadedFile(workbook.name, workbook.read_bytes())
    clerk.post("/import/", {"year": 2025, "files": [file]})
    return ImportJob.objects.get()


def rejected(clerk: Client, address: str, data: dict[str, Any]) -> str:
    response = clerk.post(address, data)
    assert response.status_code == 422
    return response.text


def error_at(page: str, control: str) -> str:
    """Return the message under the control with this id."""
    match = re.search(rf'id="{control}_error">.*?<span>(.*?)</span>', page, re.DOTALL)
    assert match is not None
    return match[1].strip()


def is_selected(page: str, value: str) -> bool:
    return re.search(rf'<option value="{value}"\s+selected', page) is not None


def test_no_column_is_named_like_a_button_or_version_of_the_row_form() -> None:
    columns = {field.name for register in REGISTERS for field in get_form_fields(register.slug)}
    assert not columns & {*RowForm.base_fields, "from"}


def test_a_malformed_hidden_field_gives_the_row_back(clerk: Client) -> None:
    typed = {"received_on": "2025-03-04", "content": "桥栏杆断了", "from": "opinions:x"}
    page = rejected(clerk, "/registers/opinions/new/", typed)
    assert MALFORMED in page
    assert "桥栏杆断了" in page
    assert not Opinion.objects.exists()


@pytest.mark.slow
@pytest.mark.parametrize(("name", "message"), [(" ", "请写明批示人"), ("苏" * 31, "最多30字")])
def test_a_step_without_its_decider_keeps_the_input(
    clerk: Client, town: Township, name: str, message: str
) -> None:
    row = Suggestion(township=town, title="修桥", lead=a_deputy(town), received_on=date(2025, 8, 1))
    address = f"/registers/suggestions/{record(row=row, by=OPERATOR).pk}/step/hand-over/"
    typed = {"lead": "村镇建设办", "on": "2025-08-20", "term": "usual", "decided_by": name}
    page = rejected(clerk, address, typed)
    assert message in error_at(page, "decided_by")
    assert "村镇建设办" in page
    assert Suggestion.objects.get().handed_over_on is None


def test_an_unknown_button_does_not_void_the_row(clerk: Client, opinion: Opinion) -> None:
    typed = {"do": "restor", "reason": "登错了"}
    assert 'value="登错了"' in rejected(clerk, f"/registers/opinions/{opinion.pk}/void/", typed)
    assert Opinion.objects.get().standing == opinion.standing


def test_voiding_many_rows_keeps_the_selection(clerk: Client, opinion: Opinion) -> None:
    typed = {"do": "void", "sure": 1, "row": [opinion.pk], "reason": " "}
    page = rejected(clerk, "/registers/opinions/bulk/", typed)
    assert error_at(page, "reason") == "请写明作废原因。"
    assert f'name="row" value="{opinion.pk}"' in page


@pytest.mark.slow
@pytest.mark.parametrize(
    ("address", "data", "message"),
    [
        ("/registers/opinions/bulk/", {"do": "void", "row": "x"}, MALFORMED),
        ("/registers/opinions/columns/", {"column": "moon"}, "没有所选的列"),
        ("/import/left/", {"year": "25", "close": 1}, MALFORMED),
        ("/import/overwritten/", {"number": "9" * 30}, MALFORMED),
        ("/import/sources/", {"source": "x"}, MALFORMED),
    ],
)
def test_a_malformed_button_is_refused_with_a_message(
    clerk: Client, address: str, data: dict[str, Any], message: str
) -> None:
    assert message in clerk.post(address, data, follow=True).text


def test_an_unknown_print_format_is_named(clerk: Client, opinion: Opinion) -> None:
    page = rejected(clerk, "/registers/opinions/print/?year=2025", {"as": "txt"})
    assert error_at(page, "id_as") == "请选 PDF 或 Word。"


def test_an_unknown_topic_keeps_the_other_choices(clerk: Client, town: Township) -> None:
    road, canal = (
        Suggestion.objects.create(township=town, title=title, received_on=date(2025, 3, 1)).pk
        for title in ("修路", "修渠")
    )
    typed = {f"topic-{road}-": "land", f"topic-{canal}-": "moon"}
    page = rejected(clerk, "/registers/suggestions/fields/?year=2025", typed)
    assert f'id="topic-{canal}-error">没有这个领域' in page
    assert is_selected(page, "land")


def test_a_long_caption_comes_back_at_its_own_field(clerk: Client, opinion: Opinion) -> None:
    file = IncomingFile("路灯.jpg", a_photo())
    photo = attach(row=opinion, township=opinion.township_id, file=file, by=OPERATOR)
    address = f"/registers/opinions/{opinion.pk}/files/{photo.pk}/words/"
    page = rejected(clerk, address, {"words": "灯" * 101})
    assert "最多100字" in error_at(page, "words")
    assert "灯" * 101 in page


def test_a_wrong_day_of_consent_keeps_the_chosen_part(clerk: Client, opinion: Opinion) -> None:
    part = f"words-{opinion.pk}"
    typed = {"what": part, "given_on": "某天"}
    page = rejected(clerk, f"/registers/opinions/{opinion.pk}/public/", typed)
    assert error_at(page, "id_given_on")
    assert is_selected(page, part)


def test_an_erasure_without_a_requester_marks_only_that_field(
    clerk: Client, opinion: Opinion
) -> None:
    page = rejected(clerk, f"/registers/opinions/{opinion.pk}/public/", {"act": "forget"})
    assert error_at(page, "reason") == "请写明提出人和日期。"
    assert page.count("is-wrong") == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "last", "control"), [("去年", "", "id_first"), ("2025", "2024", "id_last")]
)
def test_a_wrong_span_of_years_packs_nothing(
    clerk: Client, opinion: Opinion, first: str, last: str, control: str
) -> None:
    page = rejected(clerk, "/handover/pack/", {"first": first, "last": last})
    assert "年度" in error_at(page, control)
    assert not re.search(r'name="files"[^>]*checked', page)


def test_a_refused_upload_keeps_the_year(clerk: Client) -> None:
    page = rejected(clerk, "/import/", {"year": "2023"})
    assert error_at(page, "id_files")
    assert 'value="2023"' in page


@pytest.mark.slow
@pytest.mark.parametrize("path", ["reply/", "rows/{row}/"])
def test_an_unusable_answer_comes_back_and_can_be_corrected(
    clerk: Client, job: ImportJob, path: str
) -> None:
    row = JobRow.objects.get(job=job, state="doubtful")
    problem = row.problems[0]
    address = f"/import/{job.pk}/" + path.format(row=row.pk)
    asked = {"question": problem["question"], "cell": problem["cell"], "page": 2}
    page = rejected(clerk, address, asked | {"said": "秋天"})
    assert "放不进这一格" in error_at(page, "id_said")
    assert 'value="秋天"' in page
    hidden = dict(re.findall(r'<input type="hidden" name="(\w+)"(?: value="([^"]*)")?', page))
    response = clerk.post(address, hidden | {"said": "2025年9月30日"})
    assert response["Location"] == f"/import/{job.pk}/?page=2"
    assert ImportJob.objects.get().answers[0][-1] == "2025年9月30日"


@pytest.mark.slow
def test_an_unread_column_is_named_in_the_grid(clerk: Client, tmp_path: Path) -> None:
    headings = ("提出日期", "领衔代表", "建议标题", "丙栏")
    rows = [
        ("2025.3.4", "王一", f"关于修{what}的建议", f"2025.6.{at + 1}")
        for at, what in enumerate("路桥渠井")
    ]
    job = upload(clerk, desk.write_workbook(tmp_path / "建议.xlsx", "代表建议", headings, *rows))
    sheet = f"/import/{job.pk}/sheets/{job.sheets.get().pk}/"
    assert f"{sheet}grid/" in clerk.get(f"/import/{job.pk}/").text
    assert "“丙栏”一列写的是日期，还没有读入" in clerk.get(f"{sheet}grid/").text
    assert clerk.get(sheet)["Location"] == f"{sheet}grid/"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "message", "kept"),
    [
        ({"last_row": 77, "first_row": "二"}, "行数请填数字", 'value="77"'),
        ({"fill-field": "received_on", "fill-text": "某天"}, "不能填入", 'value="某天"'),
        ({"step-op": "unpivot", "step-text": "逗号"}, "至少要选", 'value="逗号"'),
        ({"do": "cell", "row": 3, "column": 1, "text": "长" * 5001}, "最多5000字", "长" * 5001),
    ],
    ids=["frame", "constant", "step", "cell"],
)
def test_a_rejected_change_of_the_plan_keeps_its_input(
    clerk: Client, job: ImportJob, typed: dict[str, Any], message: str, kept: str
) -> None:
    grid = f"/import/{job.pk}/sheets/{job.sheets.get().pk}/grid/"
    drawn = open_form(clerk, grid, "first_row").values
    page = rejected(clerk, grid, drawn | {"do": "reading"} | typed)
    assert any(message in error for error in re.findall(r'<p class="err.*?</p>', page, re.DOTALL))
    assert kept in page
    assert ImportJob.objects.get().plans == []
