"""A second import merges the last import, the new file and the present record."""

import random
from dataclasses import dataclass, field, replace
from typing import Any

import pytest

from daibiao.core.people.models import HandlingUnit, Mandate, Person
from daibiao.core.registers.actions import delete
from daibiao.office.importing.actions import preview, undo
from daibiao.office.importing.merge.questions import (
    KEEP_RECORD,
    OTHER_RECORD,
    SAME_RECORD,
    TAKE_FILE,
    summarize,
)
from daibiao.office.importing.models import ImportSource
from daibiao.office.importing.resolve.decisions import all_rows_place
from daibiao.office.importing.review.recovery.detection import find_overwrites
from daibiao.office.importing.tests.clerk import Clerk, counts, questions
from daibiao.records.events.models import Event
from daibiao.records.matters.models import Opinion, Suggestion
from tests.support import desk

pytestmark = pytest.mark.slow

HEAD = "日期,反映人,所在村,反映内容,办理单位,办理结果"
ROWS = (
    "2025.3.1,高田,东坡村,水窖漏水严重,水利站,正在办理",
    "2025.3.2,何苗,东坡村,村口路灯不亮,供电所,正在办理",
    "2025.3.3,林谷,上河村,灌溉渠道淤堵,水利站,正在办理",
)
PAPERS = "提出日期,建议标题,领衔代表,附议代表"


def first() -> Opinion:
    return Opinion.objects.earliest("pk")


def version(clerk: Clerk, row: str) -> Any:
    return clerk.file("意见（新）", HEAD, *ROWS[1:], row)


@pytest.fixture
def imported(clerk: Clerk) -> Clerk:
    clerk.load(clerk.file("意见", HEAD, *ROWS))
    ImportSource.objects.all().delete()  # as after an import by an earlier release
    return clerk


def test_a_renamed_file_with_every_row_corrected(imported: Clerk) -> None:
    fixed = (
        ROWS[2].replace("3.3", "3.4"),
        ROWS[0].replace("高田", "高天"),
        ROWS[1].replace("口", "头"),
    )
    assert counts(imported.load(imported.file("意见（新）", HEAD, *fixed))) == {"changed": 3}
    assert (Opinion.objects.count(), first().speaker) == (3, "高天")


@pytest.mark.parametrize(("answer", "records"), [(SAME_RECORD, 3), (OTHER_RECORD, 4)])
def test_two_corrected_cells_are_a_question(imported: Clerk, answer: str, records: int) -> None:
    file = version(imported, ROWS[0].replace("3.1,高田", "3.9,马兰"))
    assert counts(imported.load(file, accept=True)) == {"same": 2, "doubtful": 1}
    imported.load(file, answer=answer)
    assert Opinion.objects.count() == records
    assert counts(imported.load(file)) == {"same": 3}
    assert not list(find_overwrites())


@pytest.mark.parametrize(
    "edit", [{"content": "蓄水池要重修"}, {"standing": "void"}, {"unit": None}]
)
def test_unchanged_cell_never_overwrites_an_edit(imported: Clerk, edit: dict[str, Any]) -> None:
    imported.edit(first(), **edit)
    for _ in range(2):
        assert counts(imported.load(version(imported, ROWS[0]))) == {"same": 3}
    closed = version(imported, ROWS[0].replace("正在办理", "已办结"))
    assert counts(imported.load(closed)) == {"same": 2, "changed": 1}
    assert Opinion.objects.get(**edit).get_result_display() != "正在办理"


@pytest.mark.parametrize(("answer", "unit"), [(KEEP_RECORD, "供电所"), (TAKE_FILE, "农技站")])
def test_a_conflict_shows_both_values_once(imported: Clerk, answer: str, unit: str) -> None:
    imported.edit(first(), unit=HandlingUnit.objects.get(name="供电所"))
    file = version(imported, ROWS[0].replace("水利站", "农技站"))
    (asked,) = questions(imported.load(file, accept=True))
    assert "系统里是“供电所”，表里是“农技站”" in asked.problem.message
    assert (asked.problem.cell, str(first().unit)) == ("E4", "供电所")
    imported.load(file, answer=answer)
    assert (counts(imported.load(file)), str(first().unit)) == ({"same": 3}, unit)


def test_an_emptied_cell_is_a_question_and_a_missing_column_is_none(imported: Clerk) -> None:
    narrow = [",".join(row.split(",")[:4]) for row in (HEAD, *ROWS)]
    assert counts(imported.load(imported.file("意见", *narrow))) == {"same": 3}
    emptied = version(imported, ROWS[0].replace("水利站", ""))
    assert counts(imported.load(emptied, accept=True)) == {"same": 2, "doubtful": 1}
    imported.load(emptied, answer=TAKE_FILE)
    assert first().unit is None


def test_a_deleted_row_is_listed_once_and_voided_only_on_request(imported: Clerk) -> None:
    file = version(imported, "")
    voided = imported.load(file, void_missing=True)
    assert first().standing == "void"
    undo(batch=voided.batch or 0, by=desk.BY)
    kept = imported.load(file)
    (missing,) = desk.only_sheet(kept).missing
    assert "水窖漏水严重" in missing.record
    assert (kept.to_look_at, first().standing) == (True, "confirmed")
    assert not imported.load(file).to_look_at


def test_doubtful_row_is_not_treated_as_missing_from_the_file(imported: Clerk) -> None:
    verdict = imported.load(version(imported, ROWS[0].replace("3.1", "2.30")), void_missing=True)
    assert (desk.only_sheet(verdict).missing, first().standing) == ([], "confirmed")


def test_an_event_renamed_in_the_product_is_not_added_again(clerk: Clerk) -> None:
    rows = ("培训时间,培训内容,培训地点,代表人数", "2025.3.4,代表法,镇政府,30")
    clerk.load(clerk.file("培训台账", *rows), accept=True)
    clerk.edit(Event.objects.get(), title="履职能力专题辅导")
    assert counts(clerk.load(clerk.file("培训台账2", *rows))) == {"same": 1}
    assert Event.objects.get().title == "履职能力专题辅导"


def test_a_deputy_is_renamed_or_replaced(clerk: Clerk) -> None:
    rows = ["姓名,性别,出生年月,电话,所在村,代表级别", "石磊,男,1970.1,13800000001,东坡村,镇"]
    rows.append("田甜,女,1980.1,13800000002,上河村,镇")
    clerk.load(clerk.file("代表名册", *rows, "马兰花,女,1960.3,13800000003,东坡村,镇"))
    seats = Mandate.objects.count()
    clerk.load(clerk.file("名册2", *rows, "马兰华,女,1960.3,13800000003,东坡村,镇"))
    assert (Person.objects.get(birth="1960-03").name, Mandate.objects.count()) == ("马兰华", seats)
    verdict = clerk.load(clerk.file("名册3", *rows, "钱进,男,1990.5,13900000009,东坡村,镇"))
    assert Mandate.objects.count() == seats + 1
    assert "马兰华" in desk.only_sheet(verdict).missing[0].record


def test_a_signer_removed_in_the_product_stays_removed(clerk: Clerk) -> None:
    file = clerk.file("代表建议", PAPERS, "2025.3.4,关于修路的建议,王春生,李二梅")
    clerk.load(file)
    links = Suggestion.cosponsors.through.objects
    delete(rows=[links.get()], township=clerk.town.pk, by=desk.BY, verb="remove")
    assert (counts(clerk.load(file)), links.count()) == ({"same": 1}, 0)


def test_two_deputies_may_submit_the_same_title(clerk: Clerk) -> None:
    rows = [f"2025.3.4,关于修路的建议,{lead}," for lead in ("王春生", "李二梅")]
    assert counts(clerk.load(clerk.file("代表建议", PAPERS, *rows))) == {"new": 2}
    assert counts(clerk.load(clerk.file("代表建议", PAPERS, *rows[::-1]))) == {"same": 2}


@dataclass
class Ledger:
    """A workbook kept by hand, with what the register must hold, by a number no import sees."""

    chance: random.Random
    rows: dict[int, dict[str, str]] = field(default_factory=dict)
    truth: dict[int, dict[str, str]] = field(default_factory=dict)
    keys: dict[int, int] = field(default_factory=dict)

    def value(self, name: str) -> str:
        if name == "received_on":
            return f"2025-03-{self.chance.randint(1, 28):02}"
        if name == "speaker":
            return self.chance.choice("高何林马石") + "".join(
                self.chance.sample("田苗谷兰磊平安芳", 2)
            )
        return "".join(self.chance.sample("路桥渠灯井坝墙沟池塘林田房车网管线杆棚场", 8))

    def change(self, clerk: Clerk) -> None:
        numbers = self.chance.sample(sorted(self.rows), len(self.rows))
        for number in numbers[:1]:
            del self.rows[number]
        for number in numbers[1:4]:
            for name in self.chance.sample(FIELDS, self.chance.randint(1, 2)):
                if (value := self.value(name)) != self.rows[number][name]:
                    self.rows[number][name] = self.truth[number][name] = value
        for number in numbers[4:6]:
            name = self.chance.choice(FIELDS[1:])
            self.truth[number][name] = self.value(name)
            clerk.edit(
                Opinion.objects.get(pk=self.keys[number]), **{name: self.truth[number][name]}
            )
        for number in range(len(self.truth), len(self.truth) + (2 if numbers else 10)):
            self.rows[number] = {name: self.value(name) for name in FIELDS}
            self.truth[number] = dict(self.rows[number])

    def load(self, clerk: Clerk) -> None:
        """Import the rows shuffled and renamed, answering each question truthfully."""
        order = self.chance.sample(sorted(self.rows), len(self.rows))
        lines = [",".join((*self.rows[number].values(), "东坡村,正在办理")) for number in order]
        file = clerk.file(
            f"意见{self.chance.randint(1, 99)}",
            "日期,反映人,反映内容,答复内容,所在村,办理结果",
            *lines,
        )
        answers: dict[Any, str] = {}
        while asked := questions(
            preview(wish=replace(desk.import_request(clerk.town, file), answers=answers))
        ):
            for one in asked:
                record = Opinion.objects.filter(pk=self.keys.get(order[one.row - 2], 0)).first()
                is_same = record and f"已有的“{summarize(record)}”" in one.problem.message
                pairing = SAME_RECORD if is_same else OTHER_RECORD
                assert all_rows_place(one.question) not in answers
                answers[all_rows_place(one.question)] = TAKE_FILE if one.problem.field else pairing
        clerk.load(file, answers=answers)


FIELDS = ("received_on", "speaker", "content", "answer")


@pytest.mark.sweep(2)
@pytest.mark.parametrize("seed", range(6))
def test_no_record_is_lost_doubled_or_overwritten_unasked(clerk: Clerk, seed: int) -> None:
    ledger = Ledger(random.Random(seed))  # noqa: S311
    for _ in range(5):
        ledger.change(clerk)
        ledger.load(clerk)
        assert Opinion.objects.filter(standing="confirmed").count() == len(ledger.truth)
        for number, values in ledger.truth.items():
            key = Opinion.objects.get(**values).pk
            assert ledger.keys.setdefault(number, key) == key
