"""An event's final values decide its figures, whatever the entrance and the order of edits."""

import random
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from django.db import transaction
from django.test import Client
from pytest_django import Settings

from daibiao.api.tests.test_tokens import Program, a_key
from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.core.registers.standing import Standing
from daibiao.figures.count import count
from daibiao.office.entries.actions import load
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.write.undo import undo
from daibiao.ops.checks.database import check_event_kinds, check_search_index
from daibiao.papers.reports.facts.material import note_of
from daibiao.papers.reports.models import RecordNote, Report
from daibiao.records.activities.models import Activity, Training
from daibiao.records.activities.models.activities import ActivityKind
from daibiao.records.deputy_notes.actions import JottingInput, save_jotting
from daibiao.records.events.models import Attendance, Event, EventKind
from daibiao.records.supervision.models import FollowUp, Inspection, Stop
from tests.support import desk, towns
from tests.support.builders import OPERATOR, a_deputy, a_township, a_training, an_account
from tests.support.forms import form_having, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
NAMES = ("王建国", "李秀英", "张建军", "陈桂花")
TRAINING, INSPECTION, FORUM = ActivityKind.TRAINING, ActivityKind.INSPECTION, ActivityKind.FORUM
TITLES = {
    TRAINING: ("《代表法》培训", "电商培训", "医保政策培训"),
    INSPECTION: ("视察河道治理", "视察秸秆禁烧工作"),
    FORUM: ("养老服务座谈", "春耕座谈"),
}
OWN_REGISTERS = {TRAINING: "trainings", INSPECTION: "inspections"}
PASTED_TYPES = {TRAINING: "training", INSPECTION: "tour", FORUM: "forum"}


@pytest.fixture
def town(settings: Settings, tmp_path: Path) -> Township:
    settings.MEDIA_ROOT = tmp_path
    town = a_township()
    for name in NAMES:
        a_deputy(town, name)
    return town


@pytest.fixture
def clerk(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


@dataclass(frozen=True)
class Case:
    """An event's final values, and the wrong kinds that it may have on the way."""

    town: Township
    clerk: Client
    folder: Path
    kind: ActivityKind
    title: str
    day: date
    names: list[str]
    detours: list[ActivityKind]

    @property
    def texts(self) -> dict[str, str]:
        return {
            "event__held_on": str(self.day),
            "event__title": self.title,
            "event__place": "镇政府",
        }


def figures(town: Township) -> dict[str, Any]:
    """Return the figures, without those of attendance by name, which not every entrance takes."""
    counted = count(Township.objects.filter(pk=town.pk), period_of(town, 2025))
    return {c: one.value for c, one in counted.items() if not c.startswith("attendance.")}


def send(clerk: Client, page: str, having: str, **values: Any) -> str:
    """Send the page's form, which must be accepted, and return where it leads."""
    answer = open_form(clerk, page, having).send(clerk, **values)
    assert answer.status_code == 302, page
    return str(answer["Location"])


def edit_activity(clerk: Client, **values: Any) -> None:
    send(clerk, f"/registers/activities/{Activity.objects.get().pk}/edit/", "kind", **values)


def by_general_form(case: Case, kind: ActivityKind | None = None) -> None:
    texts = case.texts | {"kind": kind or case.kind, "present": len(case.names)}
    send(case.clerk, "/registers/activities/new/", "kind", **texts)


def by_own_form(case: Case) -> None:
    if case.kind not in OWN_REGISTERS:
        by_general_form(case)
        return
    page = f"/registers/{OWN_REGISTERS[case.kind]}/new/"
    send(case.clerk, page, "deputies", deputies=len(case.names), **case.texts)


def by_paste(case: Case) -> None:
    text = f"2025年{case.day.month}月{case.day.day}日，镇人大组织{len(case.names)}名代表参加活动。"
    shown = open_form(case.clerk, "/paste/", "text").send(case.clerk, text=text)
    values = {
        "e0-type": PASTED_TYPES[case.kind],
        "event__title": case.title,
        "event__place": "镇政府",
    }
    assert form_having(shown, "/paste/", "e0-type").send(case.clerk, **values).status_code == 302


def by_phone(case: Case) -> None:
    first, *others = Person.objects.filter(name__in=case.names)
    event = Event(
        township=case.town,
        kind=EventKind.ACTIVITY,
        title=case.title,
        held_on=case.day,
        place="镇政府",
        standing=Standing.PLANNED,
    )
    activity = Activity(event=event, noted_by=first)
    noted = JottingInput(person=first, key="1", activity=activity, companions=tuple(others))
    save_jotting(noted=noted, by=OPERATOR)
    edit_activity(case.clerk, kind=case.kind)


def by_api(case: Case, kind: str = "activity") -> None:
    sent = {
        "kind": kind,
        "activity_kind": case.kind,
        "title": case.title,
        "held_on": str(case.day),
        "place": "镇政府",
        "attendances": [{"name": name} for name in case.names],
    }
    assert Program(a_key(case.town)).post("events", sent)[0] == 201


def by_api_as_training(case: Case) -> None:
    by_api(case, "training")
    page = f"/registers/trainings/{Training.objects.get().pk}/kind/"
    answer = open_form(case.clerk, page, "kind").send(case.clerk, kind=case.kind)
    if answer.status_code == 200:  # the API's default category is asked about
        form_having(answer, page, "kind").send(case.clerk)


def activity_book(case: Case, kind: ActivityKind) -> Path:
    headings = ("活动时间", "活动主题", "活动地点", "实到", "活动类型")
    row = (*case.texts.values(), str(len(case.names)), str(kind.label))
    return desk.write_workbook(case.folder / "活动.xlsx", "代表活动登记簿", headings, row)


def by_import(case: Case) -> None:
    """An import writes what each workbook states, so the office brings both registers."""
    books, row = [activity_book(case, case.kind)], (*case.texts.values(), str(len(case.names)))
    own = {
        TRAINING: ("学习培训登记簿", ("培训时间", "培训主题", "培训地点", "代表人数")),
        INSPECTION: ("视察调研登记簿", ("视察时间", "视察内容", "视察地点", "参加人数")),
    }
    if case.kind in own:
        books.append(desk.write_workbook(case.folder / "分册.xlsx", *own[case.kind], row))
    # A form shows the proposed category in its field; an import asks about it.
    towns.confirm_agreeing(desk.import_request(case.town, *books), towns.GUESSES)


def by_correction(case: Case) -> None:
    by_general_form(case, case.detours[0])
    for kind in case.detours[1:]:
        edit_activity(case.clerk, kind=kind, present=40)
    edit_activity(case.clerk, kind=case.kind, present=len(case.names))


def by_corrected_import(case: Case) -> None:
    for kind in (ActivityKind.VISIT, case.kind):
        desk.imported(case.town, activity_book(case, kind))


ENTRANCES: tuple[Callable[[Case], None], ...] = (
    by_general_form,
    by_own_form,
    by_paste,
    by_phone,
    by_api,
    by_api_as_training,
    by_import,
    by_correction,
    by_corrected_import,
)


def a_case(seed: int, town: Township, clerk: Client, folder: Path) -> Case:
    dice = random.Random(seed)  # noqa: S311 - repeatable examples
    kind = [*TITLES][seed % len(TITLES)]
    return Case(
        town=town,
        clerk=clerk,
        folder=folder,
        kind=kind,
        title=dice.choice(TITLES[kind]),
        day=date(2025, dice.randint(3, 11), dice.randint(1, 28)),
        names=dice.sample(NAMES, dice.randint(1, len(NAMES))),
        detours=dice.choices([*TITLES, ActivityKind.OTHER], k=dice.randint(1, 4)),
    )


@pytest.mark.today("2025-12-20")
@pytest.mark.parametrize("seed", range(6))
@pytest.mark.sweep(2)
def test_every_entrance_gives_the_same_figures(
    seed: int, town: Township, clerk: Client, tmp_path: Path
) -> None:
    case, expected = a_case(seed, town, clerk, tmp_path), None
    for enter in ENTRANCES:
        with transaction.atomic():
            enter(case)
            counted = figures(town)
            expected = expected or counted
            assert counted == expected, enter.__name__
            assert Event.objects.get().kind == {FORUM: "activity"}.get(case.kind, case.kind)
            assert [*check_event_kinds()] == []
            transaction.set_rollback(True)
    assert expected is not None
    assert (expected["activities.held"], expected["activities.own"]) == (1, case.kind == FORUM)
    assert expected["training.sessions"] == (case.kind == TRAINING)


def test_a_pasted_activity_moves_with_its_roll_text_and_photograph(
    town: Township, clerk: Client
) -> None:
    text = "12月21日，镇人大组织8名代表开展秸秆禁烧专项督查活动。王建国参加了活动。"
    shown = open_form(clerk, "/paste/", "text").send(clerk, text=text)
    form_having(shown, "/paste/", "e0-type").send(clerk, **{"e0-type": "other"})
    activity = Activity.objects.get()
    photo = IncomingFile(name="现场.jpg", content=a_photo())
    attach(file=photo, row=activity.event, township=town.pk, by=OPERATOR)
    place = {"township": town, "book": "activities", "row": activity.pk}
    FollowUp.objects.create(text="加强巡查", **place)
    for kind, slug in ((INSPECTION, "inspections"), (FORUM, "activities")):
        edit_activity(clerk, kind=kind)
        row = Inspection.objects.get() if kind == INSPECTION else activity
        assert note_of(load(slug, row.pk, TownLookups(town, 2026))).material == text
        assert FollowUp.objects.filter(book=slug, row=row.pk).exists()
        assert "现场.jpg" in clerk.get(f"/registers/{slug}/{row.pk}/").text
        assert Attendance.objects.get().event == row.event
    assert (Inspection.objects.count(), RecordNote.objects.count()) == (0, 1)
    assert [*check_search_index()] == []


def test_a_paper_follows_its_event_and_still_opens(town: Township, clerk: Client) -> None:
    event = Event(township=town, kind="inspection", title="河道治理", held_on=date(2026, 5, 6))
    row = record(row=Inspection(event=event, deputies=8), by=OPERATOR)
    page = f"/registers/inspections/{row.pk}/"
    papers = [
        send(clerk, page, "note-paper", **{"note-paper": form})
        for form in ("inspection", "bulletin")
    ]
    send(clerk, f"{page}kind/", "kind", kind=FORUM)
    places = set(Report.objects.values_list("book", "row"))
    assert places == {("activities", Activity.objects.get().pk)}
    assert [clerk.get(paper, follow=True).status_code for paper in papers] == [200, 200]


def test_values_of_the_old_register_are_asked_about_and_kept(town: Township, clerk: Client) -> None:
    event = Event(township=town, kind="inspection", title="河道治理", held_on=date(2026, 5, 6))
    row = record(row=Inspection(event=event, deputies=8, leader="王建国"), by=OPERATOR)
    save(row=Stop(inspection=row, name="东沟桥"), township=town.pk, by=OPERATOR)
    edit = f"/registers/activities/{Activity.objects.get().pk}/edit/"
    assert "带队人：王建国" in open_form(clerk, edit, "kind").send(clerk, kind=TRAINING).text
    page = f"/registers/inspections/{row.pk}/kind/"
    asked = open_form(clerk, page, "kind").send(clerk, kind=TRAINING)
    assert (Inspection.objects.count(), Activity.objects.get().kind) == (1, INSPECTION)
    moved = form_having(asked, page, "kind").send(clerk)
    training = Training.objects.get()
    assert moved["Location"] == f"/registers/trainings/{training.pk}/"
    assert (training.deputies, Inspection.objects.count()) == (8, 0)
    assert training.event.remark == "视察调研登记簿原有带队人：王建国；视察点：东沟桥。"


def test_two_notes_of_one_event_become_one(town: Township) -> None:
    training, activity = a_training(town), Activity.objects.get()
    for book, row in (("trainings", training), ("activities", activity)):
        RecordNote.objects.create(township=town, book=book, row=row.pk, year=2025, material=book)
    activity.kind = FORUM
    save(row=activity, township=town.pk, by=OPERATOR)
    assert RecordNote.objects.get().material == "trainings\nactivities"


def test_a_program_may_still_write_both_rows_itself(town: Township) -> None:
    event = a_training(town).event
    save(
        row=Activity(event=event, kind=TRAINING, organiser="第一小组"),
        township=town.pk,
        by=OPERATOR,
    )
    assert Activity.objects.get().organiser == "第一小组"


def test_undoing_an_import_moves_the_event_back(
    town: Township, clerk: Client, tmp_path: Path
) -> None:
    by_corrected_import(a_case(0, town, clerk, tmp_path))
    assert Training.objects.count() == 1
    undo(batch=ImportBatch.objects.latest("pk").pk, by=OPERATOR)
    assert (Training.objects.count(), Event.objects.get().kind) == (0, EventKind.ACTIVITY)
    undo(batch=ImportBatch.objects.earliest("pk").pk, by=OPERATOR)
    assert not Event.objects.exists()


def test_doctor_lists_stored_mismatches_until_they_are_mended(
    town: Township, clerk: Client
) -> None:
    training = a_training(town)
    Activity.objects.all().delete()
    assert ["不在代表活动登记簿里" in line for line in check_event_kinds()] == [True]
    send(clerk, f"/registers/trainings/{training.pk}/kind/", "kind")
    Training.objects.all().delete()
    assert ["果树修剪" in line for line in check_event_kinds()] == [True]
    send(clerk, f"/registers/activities/{Activity.objects.get().pk}/kind/", "kind")
    assert ([*check_event_kinds()], Training.objects.get().deputies) == ([], 10)


@pytest.mark.parametrize("chosen", ["law", "duties"])
def test_a_paste_shows_the_proposed_category(clerk: Client, chosen: str) -> None:
    text = "镇人大举办《代表法》培训\n12月14日，镇人大举办《代表法》培训，十二名代表参加。"
    shown = open_form(clerk, "/paste/", "text").send(clerk, text=text)
    form = form_having(shown, "/paste/", "e0-type")
    assert form.value("category") == "law"
    form.send(clerk, category=chosen)
    assert Training.objects.get().category == chosen
