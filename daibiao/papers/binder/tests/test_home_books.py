"""A home's books and its standard: whose rows they hold, what they prove, and what they hide."""

from datetime import date
from typing import Any

import pytest

from daibiao.core.people.models import Group, GroupRole, Person
from daibiao.core.people.models.mandates import Level, Mandate
from daibiao.core.places.models import Home
from daibiao.core.registers.register import Register
from daibiao.core.registers.row_creation import record
from daibiao.papers.binder.assembly import assemble_volume
from daibiao.papers.binder.book_tables import COMPUTED, build_book
from daibiao.papers.binder.books import BOOKS
from daibiao.papers.binder.checklist import EXAMPLE, parse_checklist
from daibiao.papers.binder.evidence import Scope, gather_evidence
from daibiao.papers.binder.home_set import write_book
from daibiao.papers.binder.inspection import inspect_home
from daibiao.papers.binder.output import WRITERS, write_volume
from daibiao.papers.binder.tables import FREE_TEXT
from daibiao.papers.walls.wall import Walls
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.congress.models import DeputyReport
from daibiao.records.events.models import Event, EventKind
from daibiao.records.homes.actions import check_home, save_standard
from daibiao.records.homes.models import Equipment, HomeCheck, HomeStandard
from daibiao.records.homes.queries import items_in_force
from daibiao.records.homes.standard_items import read_items
from daibiao.records.households.models import Household, Pairing, Visit
from daibiao.records.matters.models import Suggestion
from daibiao.records.money.models import BudgetLine
from daibiao.records.plans.models import PlanItem
from daibiao.text.documents.boards import BoardKind, Work
from daibiao.text.documents.printed_register import PrintedRegister
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_home,
    a_township,
    a_training,
    a_village,
    an_end,
)
from tests.support.file_texts import text_of

pytestmark = pytest.mark.django_db
TODAY = date(2025, 11, 20)
# No record knows these people, so only the gate of the public pages can hide them.
MARKED = "看望村民牛满仓，户主患精神病"


@pytest.fixture
def home() -> Home:
    home = a_home(a_township())
    home.address = "村委会一楼"
    home.save()
    a_deputy(home.township)
    return home


def scope_of(home: Home) -> Scope:
    return Scope(home.township, 2025, TODAY, home)


def books_of(home: Home) -> dict[str, PrintedRegister]:
    scope = scope_of(home)
    keys = {one.proofs[0].code: one.proofs[0].keys for one in gather_evidence(scope, ())}
    return {book.slug: build_book(book, scope, keys[book.slug]) for book in BOOKS}


def states(home: Home) -> dict[str, str]:
    return {one.item.text: one.finding.state for one in inspect_home(scope_of(home)).items}


def test_every_column_of_a_book_exists_and_is_not_restricted() -> None:
    for book in BOOKS:
        public = {column.field for column in BY_SLUG[book.slug].columns if not column.restricted}
        assert {column.field for column in book.columns} <= public | COMPUTED.keys()


@pytest.mark.slow
def test_a_household_is_a_number_and_a_deputy_of_two_levels_one_line(home: Home) -> None:
    town, deputy = home.township, Person.objects.get()
    Mandate.objects.create(person=deputy, level=Level.COUNTY)
    Household.objects.create(township=town, head="孙有财")
    household = Household.objects.create(township=town, head="赵金锁", village=a_village(town))
    Pairing.objects.create(household=household, deputy=deputy)
    seen = {"head": "赵金锁", "village": a_village(town), "matter": "卧病在床", "form": "home"}
    record(row=Visit(township=town, deputy=deputy, visited_on=TODAY, **seen), by=OPERATOR)
    books = books_of(home)
    assert [row[1:3] for row in books["deputies"].rows] == [("王建国", "县、镇人大代表")]
    assert books["households"].rows == (("1", "002", "柳湾村", "王建国", "", "1"),)
    assert books["visits"].rows == (("1", "11.20", "王建国", "", "柳湾村", "002", "入户走访"),)
    assert (books["opinions"].rows, books["opinions"].blank_rows) == ((), 26)


@pytest.mark.slow
def test_the_towns_home_takes_the_rows_that_name_no_home(home: Home) -> None:
    own = Home.objects.create(township=home.township, name="镇机关代表之家")
    Event.objects.filter(pk=a_training(home.township, title="站里的").event_id).update(home=home)
    a_training(home.township, date(2025, 5, 6), "镇里的")
    titles = [[row[3] for row in books_of(one)["trainings"].rows] for one in (home, own)]
    assert titles == [["站里的"], ["镇里的"]]


@pytest.mark.slow
def test_a_homes_volume_is_its_books_numbered_through(home: Home) -> None:
    line = {"approved_on": TODAY, "purpose": "活动经费", "amount": 5000}
    record(row=BudgetLine(township=home.township, home=home, **line), by=OPERATOR)
    record(row=PlanItem(township=home.township, year=2026, content="视察"), by=OPERATOR)
    scope = Scope(home.township, 2025, date(2026, 1, 9), home)
    volume = assemble_volume(scope, gather_evidence(scope, ()), lambda *_: None)
    lines = [line.text for line in volume.contents]
    assert lines[:3] == ["标准对照表", "一、代表名册", "二、联系户登记表"]
    assert lines[10:] == [
        "十、代表述职登记簿",
        "十一、年度工作计划",
        "十二、活动经费预算",
        "十三、代表之家登记",
    ]
    assert [line.leaf for line in volume.contents] == [*range(14)]
    assert "2026年年度工作计划" in str(volume.leaves[11].content)


@pytest.mark.slow
def test_the_sample_is_compared_with_the_records_and_a_look_decides(home: Home) -> None:
    record(row=Equipment(home=home, item="电脑", condition="missing"), by=OPERATOR)
    found = states(home)
    assert [text for text, state in found.items() if state != "需补"] == [
        "有场所",
        "有牌子",
        "有组织",
    ]
    assert (len(found), found["有牌子"]) == (10, "待查看")
    for result, state in (("has", "有"), ("missing", "需补")):
        check = HomeCheck(home=home, item=items_in_force(home.township)[1], result=result)
        check.checked_on = TODAY
        check_home(checks=[check], township=home.township_id, by=OPERATOR)
        assert states(home) == found | {"有牌子": state}
    assert HomeStandard.objects.get().name == "十有（示例）"


@pytest.mark.slow
def test_the_countys_lines_replace_the_sample_and_prove_no_more_than_the_records(
    home: Home,
) -> None:
    record(row=Equipment(home=home, item="电脑", condition="good"), by=OPERATOR)
    expected = {
        "有固定场所": "有",
        "有场所：不少于30平方米": "待查看",
        "有电脑": "有",
        "有专人管理": "待查看",
        "有活动经费": "需补",
        "接待登记簿": "需补",
    }
    wanted = read_items("\n".join(expected).replace("接待", "簿册：接待"))
    standard = HomeStandard(township=home.township, name="六有")
    save_standard(standard=standard, wanted=wanted, by=OPERATOR)
    assert states(home) == expected


def a_marked_row(register: Register, home: Home) -> None:
    """Store a row of the home with MARKED in each typed text of the register."""
    deputy, model = Person.objects.get(), register.model
    parts: dict[str, dict[str, Any]] = {"": {}, "event": {}, "person": {}}
    for column in register.columns:
        if column.kind in FREE_TEXT and not column.restricted:
            link, _, name = column.field.rpartition("__")
            parts.setdefault(link, {})[name] = MARKED
    if model is Mandate:
        Person.objects.update(post=MARKED)
        return
    values = parts[""] | {"township": home.township, "home": home, "deputy": deputy, "lead": deputy}
    values |= {"head": "赵金锁", "received_on": TODAY, "replied_on": TODAY, "visited_on": TODAY}
    if register.event_kind:
        when = {"kind": register.event_kind, "held_on": TODAY, "home": home}
        values["event"] = Event.objects.create(township=home.township, **when, **parts["event"])
    stored = {field.name for field in model._meta.concrete_fields}
    row = model._default_manager.create(**{k: v for k, v in values.items() if k in stored})
    if isinstance(row, Suggestion):
        row.letters.create(words=MARKED)
    elif isinstance(row, Household):
        Pairing.objects.create(household=row, deputy=deputy)


@pytest.mark.slow
def test_no_typed_text_brings_a_resident_or_a_private_matter_into_a_book(home: Home) -> None:
    for book in BOOKS:
        a_marked_row(BY_SLUG[book.slug], home)
    PlanItem.objects.create(township=home.township, year=2025, content=MARKED)
    scope, tables = scope_of(home), books_of(home)
    for book in BOOKS:
        typed = {column.field for column in BY_SLUG[book.slug].columns if column.kind in FREE_TEXT}
        for column, cell in zip(book.columns, tables[book.slug].rows[0][1:], strict=True):
            if column.field in typed - {"group"}:  # a group is a record of its own
                assert cell == "看望村民牛**，（略）", (book.slug, column.field)
    of_town = Scope(home.township, 2025, TODAY)
    evidence = gather_evidence(of_town, parse_checklist(EXAMPLE))
    text = text_of(write_volume(of_town, evidence, "docx", lambda *_: None))
    assert "村民牛**" in text
    assert [word for word in ("满仓", "精神病", "金锁") if word in text] == []
    for ending in WRITERS:
        volume = write_volume(scope, gather_evidence(scope, ()), ending, lambda *_: None)
        for content in (volume, *(write_book(book, scope, ending) for book in BOOKS)):
            text = text_of(content)
            assert home.name in text
            assert [word for word in ("满仓", "精神病", "金锁") if word in text] == []


@pytest.mark.slow
@pytest.mark.parametrize("has_group", [False, True])
def test_the_work_of_a_deputy_who_leaves_stays_on_the_board_and_in_the_books(
    home: Home, *, has_group: bool
) -> None:
    town, day = home.township, date(2025, 6, 1)
    leaver = a_deputy(town, "何长顺")
    Mandate.objects.filter(person=leaver).update(started_on=date(2025, 2, 1))
    group = Group.objects.create(township=town, name="第二组", home=home if has_group else None)
    for deputy, head in zip(Person.objects.all(), ("孙有财", "赵金锁"), strict=True):
        GroupRole.objects.create(group=group, person=deputy, part="member")
        seen = {"head": head, "village": a_village(town)}
        household = Household.objects.create(township=town, **seen)
        Pairing.objects.create(household=household, deputy=deputy)
        visit = Visit(township=town, deputy=deputy, visited_on=day, form="home", **seen)
        record(row=visit, by=OPERATOR)
    solved = {"received_on": day, "replied_on": day, "result_class": "A"}
    Suggestion.objects.create(township=town, title="硬化产业路", lead=leaver, **solved)
    meeting = Event(township=town, kind=EventKind.DEPUTY_REPORT, title="述职", held_on=day)
    record(row=DeputyReport(event=meeting, deputy=leaver), by=OPERATOR)

    def printed() -> tuple[object, ...]:
        work = Walls([home], TODAY, "").boards(home, 2025, [BoardKind.WORK])[0].content
        assert isinstance(work, Work)
        books = books_of(home)
        rows = [books[slug].rows for slug in ("households", "visits", "suggestions")]
        assert [*map(len, rows)] == [2, 2, 1]
        return {count.label: count.number for count in work.counts}, len(work.deeds), rows

    before = printed()
    assert before[:2] == ({"上门走访": 2, "提出建议": 1, "代表向选民述职": 1}, 1)
    an_end(Mandate.objects.get(person=leaver), date(2025, 11, 1))
    assert printed() == before


@pytest.mark.slow
def test_a_suggestion_without_a_class_shows_its_state(home: Home) -> None:
    begun = {"lead": Person.objects.get(), "received_on": TODAY, "handed_over_on": TODAY}
    for values in (
        {"replied_on": TODAY, "result_class": "A"},
        {"replied_on": TODAY, "concluded_on": TODAY},
        {},
    ):
        Suggestion.objects.create(township=home.township, title="修路", **begun, **values)
    results = [row[7] for row in books_of(home)["suggestions"].rows]
    assert results == ["A类（已解决）", "已办结", "办理中"]
