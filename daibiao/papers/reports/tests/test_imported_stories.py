"""An imported inspection keeps what was found, what was proposed and who took part."""

from pathlib import Path

import pytest

from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.office.importing.actions import undo
from daibiao.papers.reports.facts.noted_stories import story_of
from daibiao.papers.reports.models import RecordNote
from daibiao.records.events.models import Attendance
from daibiao.records.matters.models import Opinion
from daibiao.records.supervision.models import Inspection
from tests.support.desk import BY, imported, office, write_workbook

pytestmark = pytest.mark.django_db
HEADINGS = ("视察时间", "视察内容", "参加代表", "发现问题", "意见建议")


@pytest.fixture
def town() -> Township:
    town = office()
    for name in ("周德海", "吴秀梅"):
        Person.objects.create(township=town, name=name)
    return town


def inspection_file(folder: Path, problem: str, proposal: str = "汛前抢修") -> Path:
    row = ("2025-06-12", "视察防汛工作", "周德海、吴秀梅、郑长林", problem, proposal)
    return write_workbook(folder / "视察.xlsx", "视察调研登记簿", HEADINGS, row)


def story() -> dict[str, str]:
    return dict(story_of(Inspection.objects.get(), RecordNote.objects.first()).parts)


@pytest.mark.slow
def test_its_columns_become_the_story_and_the_roll(town: Township, tmp_path: Path) -> None:
    verdict = imported(town, inspection_file(tmp_path, "石坝河堤有两处掏空"), accept=True)
    assert story() == {"problem": "石坝河堤有两处掏空", "action": "汛前抢修"}
    assert story_of(None, RecordNote.objects.get()).proposed == {"problem", "action"}
    assert [str(line.person) for line in Attendance.objects.all()] == ["周德海", "吴秀梅"]
    assert Inspection.objects.get().deputies is None  # 郑长林 is no deputy, so the count is asked
    undo(batch=verdict.batch, by=BY)
    assert not RecordNote.objects.exists()
    assert not Attendance.objects.exists()


def test_counts_are_no_story(town: Township, tmp_path: Path) -> None:
    imported(town, inspection_file(tmp_path, "未发现问题", "3条"), accept=True)
    assert story() == {}


@pytest.mark.slow
def test_a_later_file_corrects_the_story_until_somebody_has_edited_it(
    town: Township, tmp_path: Path
) -> None:
    imported(town, inspection_file(tmp_path, "河提有两处掏空"), accept=True)
    imported(town, inspection_file(tmp_path, "河堤有两处掏空"), accept=True)
    assert story()["problem"] == "河堤有两处掏空"
    note = RecordNote.objects.get()
    note.problems = "河堤被洪水掏空了两处"
    save(row=note, township=town.pk, by=BY)
    imported(town, inspection_file(tmp_path, "河堤有三处掏空"), accept=True)
    assert story()["problem"] == "河堤被洪水掏空了两处"
    assert Attendance.objects.count() == 2


def test_a_residents_name_stays_out_of_the_story(town: Township, tmp_path: Path) -> None:
    Opinion.objects.create(township=town, speaker="刘大奎", content="路灯不亮")
    imported(town, inspection_file(tmp_path, "刘大奎在河滩倒渣土"), accept=True)
    assert story() == {"action": "汛前抢修"}
    assert "刘大奎在河滩倒渣土" in Inspection.objects.get().event.remark
