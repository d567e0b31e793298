"""Finding and restoring records that an import overwrote."""

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest
import time_machine
from pytest_django import Settings

from daibiao.core.audit.models import Entry
from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.models import Attachment
from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.author import Author, NotAllowed
from daibiao.office.importing.actions import undo
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.review.recovery.restore import RestoreOutcome, dismiss, restore
from daibiao.office.importing.tests.correction_samples import (
    OPINIONS,
    THREE,
    TRAININGS,
    VISITS,
    import_sheet,
    visits,
)
from daibiao.office.importing.tests.overwritten_records import (
    OTHER,
    an_overwritten_opinion,
    numbers,
    overwrite,
)
from daibiao.office.importing.write.undo import LaterEdits
from daibiao.records.activities.models import Training
from daibiao.records.events.models import Attendance, Event
from daibiao.records.households.models import Visit
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support import desk

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture(autouse=True)
def office(settings: Settings, tmp_path: Path) -> Iterator[Township]:
    settings.MEDIA_ROOT = tmp_path / "uploads"
    with time_machine.travel("2025-12-29 10:00+08:00"):
        yield desk.office()


def add_file(row: Opinion, name: str) -> None:
    file = IncomingFile(name=name, content=b"%PDF-1.7 " + name.encode())
    attach(row=row, township=row.township_id, file=file, by=desk.BY)


def owners() -> dict[str, str]:
    return {
        file.name: Opinion.objects.get(pk=file.row).speaker for file in Attachment.objects.all()
    }


def test_restoring_keeps_both_records_and_happens_once(tmp_path: Path) -> None:
    number = an_overwritten_opinion(tmp_path)
    assert restore(numbers=[number], by=desk.BY) == RestoreOutcome(1)
    assert restore(numbers=[number], by=desk.BY) == RestoreOutcome(0)
    assert [row.speaker for row in Opinion.objects.all()] == ["高田", "马兰"]
    assert not numbers()
    assert "所在村可能沿用自原记录" in Entry.objects.latest("pk").change["why"]
    with pytest.raises(LaterEdits, match="已经恢复"):
        undo(batch=ImportBatch.objects.latest("pk").pk, by=desk.BY)
    assert import_sheet(tmp_path, OPINIONS, THREE[0], OTHER) == {"same": 2}


def test_edits_and_files_go_to_the_record_they_were_meant_for(tmp_path: Path) -> None:
    import_sheet(tmp_path, OPINIONS, THREE[0])
    row = Opinion.objects.get()
    row.answer, row.result, row.resulted_on = "已修好", "closed", date(2025, 12, 10)
    save(row=row, township=row.township_id, by=desk.BY)
    add_file(row, "a.pdf")
    overwrite(row, tmp_path, OPINIONS, OTHER)
    row.remark = "已联系保洁"
    save(row=row, township=row.township_id, by=desk.BY)
    add_file(row, "b.pdf")
    assert restore(numbers=numbers(), by=desk.BY) == RestoreOutcome(1)
    assert list(Opinion.objects.values_list("speaker", "result", "answer", "remark")) == [
        ("高田", "closed", "已修好", ""),
        ("马兰", "open", "", "已联系保洁"),
    ]
    assert owners() == {"a.pdf": "高田", "b.pdf": "马兰"}


@pytest.mark.parametrize("order", [1, -1])
def test_a_row_overwritten_twice(tmp_path: Path, order: int) -> None:
    import_sheet(tmp_path, OPINIONS, THREE[0])
    row = Opinion.objects.get()
    for name, line in (("a.pdf", THREE[1]), ("b.pdf", THREE[2])):
        add_file(row, name)
        overwrite(row, tmp_path, OPINIONS, line)
    for number in numbers()[::order]:
        assert restore(numbers=[number], by=desk.BY) == RestoreOutcome(1)
    assert owners() == {"a.pdf": "高田", "b.pdf": "何苗"}
    assert import_sheet(tmp_path, OPINIONS, *THREE) == {"same": 3}


def test_a_training_returns_with_its_attendance(tmp_path: Path, office: Township) -> None:
    import_sheet(tmp_path, TRAININGS, "2025.3.4,代表法,镇政府,30,法律法规")
    event, person = Event.objects.get(), Person.objects.get(name="王春生")
    save(
        row=Attendance(event=event, person=person, presence="present"),
        township=office.pk,
        by=desk.BY,
    )
    overwrite(event, tmp_path, TRAININGS, "2025.3.4,苹果修剪,镇政府,12,法律法规")
    assert restore(numbers=numbers(), by=desk.BY) == RestoreOutcome(1)
    assert dict(Training.objects.values_list("event__title", "deputies")) == {
        "代表法": 30,
        "苹果修剪": 12,
    }
    assert Attendance.objects.get().event.title == "代表法"


def test_a_suggestion_returns_with_its_cosponsors(tmp_path: Path) -> None:
    sheet = "代表建议:编号,提出日期,建议标题,领衔代表,附议代表"
    import_sheet(tmp_path, sheet, "1,2025.3.4,硬化村道,王春生,李二梅")
    overwrite(Suggestion.objects.get(), tmp_path, sheet, "1,2025.3.4,增设路灯,王春生,赵铁柱")
    assert restore(numbers=numbers(), by=desk.BY) == RestoreOutcome(1)
    assert set(Suggestion.objects.values_list("title", "cosponsors__name")) == {
        ("硬化村道", "李二梅"),
        ("增设路灯", "赵铁柱"),
    }


def test_last_months_visit_is_found(tmp_path: Path) -> None:
    import_sheet(tmp_path, VISITS, visits(3)[0])
    overwrite(Visit.objects.get(), tmp_path, VISITS, visits(4)[0])
    assert restore(numbers=numbers(), by=desk.BY) == RestoreOutcome(1)
    assert sorted(Visit.objects.values_list("visited_on__month", flat=True)) == [3, 4]


@pytest.mark.parametrize("how", ["dismissed", "imported again", "undone", "erased"])
def test_a_settled_overwrite_is_not_reported(tmp_path: Path, office: Township, how: str) -> None:
    number = an_overwritten_opinion(tmp_path)
    if how == "dismissed":
        assert dismiss(numbers=[number], by=desk.BY) == 1
    elif how == "imported again":
        import_sheet(tmp_path, OPINIONS, THREE[0])
    elif how == "undone":
        undo(batch=ImportBatch.objects.latest("pk").pk, by=desk.BY)
    else:
        save(row=Opinion.objects.get(), township=office.pk, by=desk.BY, verb="forget")
    assert not numbers()
    assert restore(numbers=[number], by=desk.BY) == RestoreOutcome(0)


def test_a_refused_restore_changes_nothing(tmp_path: Path) -> None:
    number = an_overwritten_opinion(tmp_path)
    with pytest.raises(NotAllowed):
        restore(numbers=[number], by=Author(name="邻镇"))
    Opinion.objects.update(channel="unknown")
    (failure,) = restore(numbers=[number], by=desk.BY).failures
    assert failure.startswith(f"编号{number}未恢复")
    assert (numbers(), Opinion.objects.count()) == ([number], 1)
