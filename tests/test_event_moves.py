"""更改类型 moves an event to and from the reception days and the presidium's meetings."""

from datetime import date
from itertools import permutations
from pathlib import Path
from typing import Any

import pytest
from django.db import transaction
from django.test import Client
from pytest_django import Settings

from daibiao.core.files.actions import IncomingFile, attach
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Person, Role
from daibiao.core.places.models import Township
from daibiao.core.places.queries import period_of
from daibiao.figures.count import count
from daibiao.lib.refusal import Refused
from daibiao.office.entries.actions import load
from daibiao.office.entries.attendance_counts import event_register_rows, main_register_slug
from daibiao.office.entries.lookups import TownLookups
from daibiao.office.importing.models import ImportBatch
from daibiao.office.importing.write.undo import undo
from daibiao.ops.checks.database import check_event_kinds, check_search_index
from daibiao.papers.reports.facts.material import note_of
from daibiao.records.activities.models import Activity, Training
from daibiao.records.congress.models import AgendaItem, PresidiumMeeting
from daibiao.records.events.models import Event
from daibiao.records.homes.models import Reception
from daibiao.records.plans.models import PlanItem
from tests.support import desk
from tests.support.builders import OPERATOR, a_deputy, a_home, a_township, an_account
from tests.support.forms import form_having, open_form

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-12-20"), pytest.mark.slow]
TITLE = "养老服务"
HOME = "柳湾村代表之家"
NEWS = f"11月12日上午9点，王建国、李秀英在{HOME}接待选民，听取了对养老服务的意见。"
KINDS = ("forum", "training", "inspection", "reception", "presidium")
PASTED_TYPES = {"inspection": "tour"}


@pytest.fixture
def town(settings: Settings, tmp_path: Path) -> Township:
    settings.MEDIA_ROOT = tmp_path
    town = a_township()
    a_home(town, HOME)
    for name in ("王建国", "李秀英", "张建军"):
        a_deputy(town, name)
    return town


@pytest.fixture
def clerk(town: Township) -> Client:
    client = Client()
    client.force_login(an_account(Role.CLERK, town))
    return client


def paste(clerk: Client, kind: str, text: str = NEWS) -> None:
    shown = open_form(clerk, "/paste/", "text").send(clerk, text=text)
    values = {"e0-type": PASTED_TYPES.get(kind, kind), "event__title": TITLE, "event__place": HOME}
    assert form_having(shown, "/paste/", "e0-type").send(clerk, **values).status_code == 302


def page_of_the_event() -> str:
    event = Event.objects.get()
    slug = main_register_slug(event)
    return f"/registers/{slug}/{event_register_rows(event)[slug].pk}/"


def ask_to_move(clerk: Client, kind: str) -> Any:
    form = open_form(clerk, f"{page_of_the_event()}kind/", "kind")
    has_generated_title = Event.objects.get().kind in ("reception", "presidium")
    return form.send(clerk, kind=kind, **({"title": TITLE} if has_generated_title else {}))


def move(clerk: Client, kind: str) -> None:
    """Change the kind, and confirm what is asked."""
    page = f"{page_of_the_event()}kind/"
    answer = ask_to_move(clerk, kind)
    if answer.status_code != 302:
        answer = form_having(answer, page, "kind").send(clerk)
    assert answer["Location"] == page_of_the_event()


def figures(town: Township) -> dict[str, Any]:
    counted = count(Township.objects.filter(pk=town.pk), period_of(town, 2025))
    return {code: figure.value for code, figure in counted.items()}


def call_the_roll(clerk: Client) -> None:
    everybody = [str(key) for key in Person.objects.values_list("pk", flat=True)]
    form = open_form(clerk, f"{page_of_the_event()}roll/", "here")
    assert form.send(clerk, here=everybody).status_code == 302


@pytest.mark.parametrize(
    ("wrong", "right"),
    [pair for pair in permutations(KINDS, 2) if {"reception", "presidium"} & set(pair)],
)
def test_a_corrected_kind_gives_the_figures_of_the_right_one(
    town: Township, clerk: Client, wrong: str, right: str
) -> None:
    with transaction.atomic():
        paste(clerk, right)
        call_the_roll(clerk)
        expected = figures(town) | Event.objects.values("kind", "title", "home").get()
        transaction.set_rollback(True)
    paste(clerk, wrong)
    call_the_roll(clerk)
    move(clerk, right)
    assert figures(town) | Event.objects.values("kind", "title", "home").get() == expected
    assert [*check_event_kinds(), *check_search_index()] == []


def test_text_photograph_and_paper_follow_the_event(town: Township, clerk: Client) -> None:
    paste(clerk, "forum")
    Event.objects.update(hours="上午9点")
    photo = IncomingFile(name="现场.jpg", content=a_photo())
    attach(file=photo, row=Event.objects.get(), township=town.pk, by=OPERATOR)
    form = open_form(clerk, page_of_the_event(), "note-paper")
    paper = form.send(clerk, **{"note-paper": "bulletin"})["Location"]
    for kind in ("reception", "presidium", "training"):
        move(clerk, kind)
        _, _, slug, key, _ = page_of_the_event().split("/")
        assert note_of(load(slug, int(key), TownLookups(town, 2025))).material == NEWS
        assert "现场.jpg" in clerk.get(page_of_the_event()).text
        assert clerk.get(paper, follow=True).status_code == 200
    assert Event.objects.get().hours == "上午9点"


def test_names_that_a_text_mentioned_do_not_become_a_count_on_the_way(clerk: Client) -> None:
    paste(clerk, "forum", "11月12日，镇人大召开座谈会，王建国在会上发言。")
    move(clerk, "reception")
    move(clerk, "forum")
    assert Activity.objects.get().present is None


@pytest.mark.parametrize("entrance", ["roll", "paste"])
def test_a_roll_counts_those_whom_the_text_had_mentioned(
    town: Township, clerk: Client, entrance: str
) -> None:
    paste(clerk, "forum")
    if entrance == "roll":
        call_the_roll(clerk)
    else:
        chain = "#接龙\n11月12日养老服务座谈\n1. 王建国\n2. 李秀英\n3. 张建军"
        shown = open_form(clerk, "/paste/", "text").send(clerk, text=chain)
        form_having(shown, "/paste/", "e0-type").send(clerk)
    assert (Activity.objects.get().present, figures(town)["attendance.present"]) == (3, 3)


def test_a_lower_bound_stays_one(town: Township, clerk: Client) -> None:
    paste(clerk, "training", "11月12日，镇人大举办培训，代表40余人参加。")
    move(clerk, "presidium")
    assert str(Event.objects.get().head_count(PresidiumMeeting.objects.get().present)) == "40余"
    assert "实到：40余" in ask_to_move(clerk, "reception").text


def test_values_without_a_column_are_asked_about_and_kept(clerk: Client) -> None:
    paste(clerk, "reception", f"11月12日，王建国在{HOME}接待选民6人，收集意见3条。")
    assert "接待人次：6" in ask_to_move(clerk, "forum").text
    assert (Reception.objects.count(), Activity.objects.count()) == (1, 0)
    move(clerk, "forum")
    activity = Activity.objects.get()
    assert (activity.opinions, activity.event.remark) == (3, "接待日安排原有接待人次：6。")


def test_a_typed_title_is_kept_in_the_remark(clerk: Client) -> None:
    paste(clerk, "forum")
    Event.objects.update(hours="上午9点")
    move(clerk, "reception")
    event = Event.objects.get()
    assert (event.title, event.remark) == (f"{HOME}接待日上午9点", f"原主题：{TITLE}。")


def test_a_receptions_home_stays_whatever_its_place_is_called(clerk: Client) -> None:
    paste(clerk, "reception")
    Event.objects.update(place="党群服务中心")
    move(clerk, "forum")
    assert Event.objects.values_list("place", "home__name").get() == ("党群服务中心", HOME)


def test_she_is_told_of_a_plan_item_that_the_event_fulfilled(town: Township, clerk: Client) -> None:
    paste(clerk, "reception")
    place = {"register": "receptions", "row": Reception.objects.get().pk}
    PlanItem.objects.create(township=town, year=2025, content="开展接待日", state="done", **place)
    move(clerk, "forum")
    assert "它还算完成了年度计划里的“开展接待日”" in clerk.get(page_of_the_event()).text


def test_an_activity_needs_a_title(clerk: Client) -> None:
    paste(clerk, "reception")
    answer = open_form(clerk, f"{page_of_the_event()}kind/", "kind").send(clerk, kind="training")
    assert "请填写活动主题" in answer.text
    assert not Training.objects.exists()
    form_having(answer, f"{page_of_the_event()}kind/", "title").send(clerk, title=TITLE)
    assert Training.objects.get().event.title == TITLE


def test_a_meeting_with_an_agenda_stays(clerk: Client) -> None:
    paste(clerk, "presidium")
    AgendaItem.objects.create(event=Event.objects.get(), position=1, title="研究视察方案")
    assert "已经排了议程" in ask_to_move(clerk, "reception").text
    assert not Reception.objects.exists()


def test_undoing_its_import_does_not_take_a_moved_event(
    town: Township, clerk: Client, tmp_path: Path
) -> None:
    headings = ("活动时间", "活动主题", "活动类型")
    row = (str(date(2025, 5, 6)), "听取意见", "座谈")
    desk.imported(
        town, desk.write_workbook(tmp_path / "活动.xlsx", "代表活动登记簿", headings, row)
    )
    move(clerk, "reception")
    with pytest.raises(Refused):
        undo(batch=ImportBatch.objects.get().pk, by=OPERATOR)
    assert Reception.objects.get().event.held_on == date(2025, 5, 6)
