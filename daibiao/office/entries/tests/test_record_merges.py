"""Two records of one event or matter become one, and can be parted again."""

from datetime import date
from typing import Any

import pytest

from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.queries import files_of
from daibiao.core.people.models import Person
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import values_of
from daibiao.core.registers.row_creation import record
from daibiao.lib.periods import Period
from daibiao.office.entries.actions import SubmittedForm, load, register_row
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.entries.record_merges import NotMerged, may_be_merged, merge_records
from daibiao.office.entries.register_row import RegisterRow
from daibiao.office.entries.twins import find_twins, tell_apart
from daibiao.office.entries.undo import find_last_act, take_back
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.models import Attendance
from daibiao.records.money.models import Subsidy
from tests.support.builders import OPERATOR, a_deputy, a_township
from tests.support.news_items import word_file

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
TODAY = date(2026, 12, 28)
DAY, TITLE = "event__held_on", "event__title"
STUDY = {TITLE: "农村饮水安全调研", "kind": "study"}
# By register: what both records need, and a column that only the second fills.
CASES = {
    "sessions": ({TITLE: "第十九届人民代表大会第七次会议"}, "host", "高田"),
    "presidium-meetings": ({}, "decision", "通过年度计划"),
    "receptions": ({"event__place": "集市"}, "visitors", "6"),
    "activities": ({TITLE: "慰问环卫工人", "kind": "visit"}, "outcome", "送去棉衣"),
    "trainings": ({TITLE: "果树管理", "category": "实用技术"}, "trainer", "农艺师"),
    "inspections": (STUDY, "opinions", "3"),
    "deputy-reports": ({"deputy": "高田"}, "voters", "25"),
    "opinions": ({"content": "渠道淤堵"}, "speaker", "孙一"),
    "suggestions": ({"title": "关于修路的建议", "lead": "高田"}, "content", "雨天难行"),
    "bills": ({"title": "关于修路的议案", "lead": "高田"}, "grounds", "雨天难行"),
    "disputes": ({"facts": "地界不清", "parties": "孙一、孙二"}, "mediators", "何苗"),
}


@pytest.fixture
def town() -> Township:
    town = a_township()
    for name in ("高田", "何苗", "林谷"):
        a_deputy(town, name)
    return town


def enter(town: Township, slug: str, texts: dict[str, str]) -> RegisterRow:
    form = SubmittedForm(slug=slug, texts=texts, today=TODAY)
    return register_row(form=form, known=TownLookups(town, 2026), by=OPERATOR.asked_already())


def reload(entry: RegisterRow) -> RegisterRow:
    return load(entry.slug, entry.row.pk, TownLookups(entry.township, 2026))


def stored(*entries: RegisterRow) -> list[dict[str, Any]]:
    return [values_of(row) for entry in entries for row in reload(entry).tables]


def undo(entry: RegisterRow) -> None:
    act = find_last_act(entry)
    assert act
    take_back(entry=entry, act=act, by=OPERATOR)


def test_every_register_that_offers_it_has_a_case() -> None:
    assert {slug for slug, one in BY_SLUG.items() if may_be_merged(one)} == CASES.keys()


@pytest.mark.parametrize("slug", CASES)
def test_a_merge_fills_the_record_and_is_undone(town: Township, slug: str) -> None:
    (both, column, text), day = CASES[slug], BY_SLUG[slug].day
    kept = enter(town, slug, both | {day: "2026年6月15日"})
    dropped = enter(town, slug, both | {day: "2026年6月16日", column: text})
    before = stored(kept, dropped)

    merge_records(kept=kept, dropped=dropped, by=OPERATOR)

    assert reload(kept).value(column) == reload(dropped).value(column) is not None
    assert reload(kept).value(day) == date(2026, 6, 15)
    assert reload(dropped).standing_row.standing == "void"
    with pytest.raises(NotMerged, match="作废"):
        merge_records(kept=kept, dropped=dropped, by=OPERATOR)
    undo(kept)
    assert stored(kept, dropped) == before


def test_people_files_pay_and_the_exact_day_are_kept(town: Township) -> None:
    kept = enter(town, "inspections", STUDY | {DAY: "2026年6月中旬", "attendances": "高田、何苗"})
    dropped = enter(
        town, "inspections", STUDY | {DAY: "2026年6月16日", "attendances": "何苗、林谷"}
    )
    attach(
        row=dropped.shared,
        township=town.pk,
        file=IncomingFile("记录.docx", word_file("记录")),
        by=OPERATOR,
    )
    paid = Subsidy(
        township=town,
        event=dropped.shared,
        deputy=Person.objects.get(name="林谷"),
        amount=50,
        paid_on=TODAY,
    )
    record(row=paid, by=OPERATOR)
    assert find_twins(town, Period.year(2026)) == [(kept.shared, dropped.shared)]

    merge_records(kept=kept, dropped=dropped, by=OPERATOR)

    merged = reload(kept)
    assert (merged.shared.day_words, merged.shared.ended_on) == ("6月16日", None)
    assert merged.row.deputies == Attendance.objects.filter(event=kept.shared).count() == 3
    assert (len(files_of(kept.shared)), Subsidy.objects.get().event) == (1, kept.shared)
    assert find_twins(town, Period.year(2026)) == []
    undo(kept)
    assert (reload(kept).row.deputies, Subsidy.objects.get().event) == (2, dropped.shared)
    assert not files_of(kept.shared)
    tell_apart(one=dropped.shared, other=kept.shared, by=OPERATOR)
    assert find_twins(town, Period.year(2026)) == []


@pytest.mark.parametrize(
    "other", [{DAY: "2026年6月21日"}, {"event__place": "上河村"}, {TITLE: "调研秋粮收购"}]
)
def test_another_day_place_or_subject_is_no_twin(town: Township, other: dict[str, str]) -> None:
    first = STUDY | {DAY: "2026年6月中旬", "event__place": "北沟村"}
    enter(town, "inspections", first)
    enter(town, "inspections", first | {DAY: "2026年6月16日"} | other)
    assert find_twins(town, Period.year(2026)) == []
