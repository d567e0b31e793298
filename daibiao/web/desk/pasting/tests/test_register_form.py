"""A pasted text fills the form of its register, or of the recorded event that it belongs to."""

from datetime import date, datetime
from typing import Any

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.utils import timezone

from daibiao.core.files.queries import files_of
from daibiao.core.files.tests.samples import a_photo
from daibiao.core.people.models import Mandate, User
from daibiao.news.event_types import STORY_TYPES, register_of
from daibiao.office.entries.form_fields import get_form_fields
from daibiao.records.activities.event_types import EVENT_TYPES
from daibiao.records.activities.models import Activity, Training
from daibiao.records.congress.models import DeputyReport
from daibiao.records.events.models import Event
from daibiao.records.homes.models import Reception
from daibiao.records.supervision.models import Inspection
from daibiao.web.desk.pasting.tests.test_pasting import TRAINING, key_of, paste, roll, town
from tests.support.forms import PageForm, confirm_questions, form_having, open_form
from tests.support.html import complaints
from tests.support.news_items import word_file

__all__ = ["town"]
pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
TOUR = "11月18日，镇人大组织9名代表到柳湾村视察饮水工程。王建国代表提出了3条建议。"


def choose(client: Client, form: PageForm, **changes: Any) -> PageForm:
    """Return the form that the page draws when the kind or the recorded event is changed."""
    answer = form.send(client, look="1", **changes)
    assert (answer.status_code, list(complaints(answer.text))) == (200, [])
    return form_having(answer, "/paste/", "event")


@pytest.mark.slow
def test_every_kind_shows_all_fields_of_its_register_and_saves_nothing_yet(clerk: Client) -> None:
    form = paste(clerk, TOUR)
    for kind in (*EVENT_TYPES, *STORY_TYPES):
        form = choose(clerk, form, **{"e0-type": kind})
        columns = {field.name for field in get_form_fields(register_of(kind))}
        assert columns - {control.get("name") for control in form.controls} <= {"kind"}
    assert not Event.objects.exists()


@pytest.mark.slow
def test_a_column_is_judged_and_saved_as_in_the_registers_form(clerk: Client) -> None:
    form = paste(clerk, f"{TRAINING}1. 王建国\n2. 马占林")
    refused = form.send(clerk, trainer="李明", residents="很多", attendances="马占森")
    assert [widget.name for widget in refused.context["wrong"]] == ["attendances"]
    form = form_having(refused, "/paste/", "event")
    used = form_having(form.send(clerk, use="attendances=李秀英"), "/paste/", "event")
    refused = used.send(clerk)
    assert [widget.name for widget in refused.context["wrong"]] == ["residents"]
    used.send(clerk, residents="三十")
    assert (Training.objects.get().trainer, Training.objects.get().residents) == ("李明", 30)


@pytest.mark.slow
def test_what_was_typed_follows_a_change_of_kind(clerk: Client) -> None:
    form = choose(clerk, paste(clerk, TOUR), **{"e0-type": "tour"})
    form = choose(clerk, form, deputies="11", event__remark="有雨", **{"e0-type": "follow_up"})
    assert (form.value("present"), form.value("event__title")) == ("11", "建议督办")
    form = choose(clerk, form, **{"e0-type": "forum"})
    assert (form.value("local_kind"), form.value("event__title")) == ("", "座谈")
    form.send(clerk)
    row = Activity.objects.get()
    assert (row.get_kind_display(), row.present, row.opinions) == ("座谈", 11, 3)
    assert (row.event.remark, roll()) == ("有雨", {"王建国": "present"})


@pytest.mark.slow
def test_what_was_typed_and_ticked_comes_back_after_forms_that_lack_it(clerk: Client) -> None:
    clerk.post("/registers/trainings/new/", {"event__held_on": "11月17日", "event__title": "修剪"})
    form = choose(clerk, paste(clerk, f"{TOUR}\n请假：李秀英"), **{"e0-type": "report"})
    form = choose(clerk, form, **{"e0-type": "tour", "e0-reporters": [key_of("王建国")]})
    typed = {"event__title": "看水", "opinions": "4", "leader": "张镇长"}
    form.values |= {name: [text] for name, text in typed.items()}
    for kind in ("reception", "story_deputies", "training"):
        form = choose(clerk, form, **{"e0-type": kind})
    form = choose(clerk, form, **{"e0-same": f"trainings:{Training.objects.get().pk}"})
    form = choose(clerk, form, **{"e0-same": "", "e0-type": "tour"})
    assert {name: form.value(name) for name in typed} == typed
    assert form.value("e0-excused") == str(key_of("李秀英"))
    assert form.value("e0-reporters") == str(key_of("王建国"))


@pytest.mark.slow
def test_a_listed_roll_is_read_although_the_text_names_no_kind(clerk: Client) -> None:
    form = paste(clerk, "11月2日，镇人大主席团召开会议。\n参加：王建国、马占林\n请假：李秀英")
    form.send(clerk, **{"e0-type": "presidium"})
    assert Event.objects.get().held_on == date(2025, 11, 2)
    assert roll() == {"王建国": "present", "马占林": "present", "李秀英": "leave"}


@pytest.mark.slow
def test_a_text_is_known_again_after_its_events_day_was_corrected(clerk: Client) -> None:
    page = paste(clerk, TOUR).send(clerk)["Location"]
    open_form(clerk, f"{page}edit/", "seen").send(clerk, event__held_on="2025-8-18")
    form = paste(clerk, TOUR)
    assert "这段文字已经登记过" in form.send(clerk).text
    form = choose(clerk, form, **{"e0-same": f"inspections:{Inspection.objects.get().pk}"})
    assert "原文写的是2025年11月18日，要并入的是2025年8月18日" in confirm_questions(clerk, form)
    assert Event.objects.get().held_on == date(2025, 8, 18)


@pytest.mark.slow
def test_pasting_again_keeps_the_answer_to_an_unclear_line(clerk: Client) -> None:
    text = f"{TRAINING}1. 王建国 请假 住院\n2. 马占林\n3. 王建国 出院了，参加"
    paste(clerk, text).send(clerk, **{"e0-who-0": key_of("王建国")})
    assert roll()["王建国"] == "present"
    paste(clerk, text).send(clerk)
    assert roll()["王建国"] == "present"


@pytest.mark.slow
def test_the_deputies_reports_move_with_their_meeting(clerk: Client) -> None:
    form = paste(clerk, "11月18日，柳湾选区召开代表述职会。李秀英代表报告了履职情况。")
    page = form.send(clerk, **{"e0-reporters": [key_of("李秀英")]})["Location"]
    other = {"deputy": "王建国", "event__held_on": "11月17日"}
    clerk.post("/registers/deputy-reports/new/", other)
    edit = open_form(clerk, f"{page}edit/", "seen")
    assert "李秀英述职" in confirm_questions(clerk, edit, event__held_on="11月19日")
    days = {row.deputy.name: row.event.held_on for row in DeputyReport.objects.all()}
    assert days == {"王建国": date(2025, 11, 17), "李秀英": date(2025, 11, 19)}


@pytest.mark.slow
def test_a_month_stays_a_month_in_the_rows_of_a_figure(clerk: Client) -> None:
    paste(clerk, TOUR).send(clerk, event__held_on="7月")
    page = clerk.get("/figures/inspections.attendances/").text
    assert ("2025年7月" in page, "7月1日" in page) == (True, False)


@pytest.mark.slow
def test_a_value_that_the_other_register_cannot_take_is_named(clerk: Client) -> None:
    form = choose(clerk, paste(clerk, TOUR), **{"e0-type": "tour"})
    answer = form.send(clerk, leader="张镇长", **{"e0-type": "forum"})
    assert "没有“带队人”一栏" in clerk.get(answer["Location"]).text


@pytest.mark.slow
def test_a_recorded_event_shows_its_own_form_and_is_corrected_there(clerk: Client) -> None:
    paste(clerk, f"{TRAINING}1. 王建国\n2. 马占林").send(clerk, trainer="李明")
    form = paste(clerk, f"{TRAINING}1. 李秀英\n2. 马占林 请假")
    assert form.value("trainer") == "李明"
    assert form.values["attendances__ticked"] == ["王建国", "李秀英"]
    form.send(clerk, trainer="李敏", attendances__ticked=["李秀英"])
    assert (Training.objects.get().trainer, Training.objects.get().deputies) == ("李敏", 1)
    assert roll() == {"李秀英": "present", "马占林": "leave"}


@pytest.mark.slow
def test_another_event_takes_nothing_from_the_one_that_was_chosen_by_mistake(clerk: Client) -> None:
    paste(clerk, "11月12日在石沟村举办代表法培训，请接龙\n1. 马学文").send(clerk, trainer="李明")
    recorded = f"trainings:{Training.objects.get().pk}"
    form = choose(clerk, paste(clerk, f"{TRAINING}1. 王建国"), **{"e0-same": recorded})
    assert (form.value("trainer"), form.value("event__held_on")) == ("李明", "2025年11月12日")
    form = choose(clerk, form, **{"e0-same": ""})
    assert (form.value("trainer"), form.value("event__held_on")) == ("", "2025年11月18日")
    assert form.values["attendances__ticked"] == ["王建国"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("theirs", "mine"),
    [({"trainer": "赵强"}, {"trainer": "李敏"}), ({"attendances": "马学文"}, {})],
)
def test_an_edit_made_meanwhile_is_shown_and_not_overwritten(
    clerk: Client, theirs: dict[str, str], mine: dict[str, str]
) -> None:
    page = paste(clerk, f"{TRAINING}1. 王建国").send(clerk)["Location"]
    form = paste(clerk, f"{TRAINING}1. 王建国\n2. 李秀英")
    open_form(clerk, f"{page}edit/", "seen").send(clerk, **theirs)
    before = (Training.objects.get().trainer, roll())
    answer = form.send(clerk, **mine)
    assert (answer.status_code, (Training.objects.get().trainer, roll())) == (422, before)
    assert next(iter(theirs.values())) in answer.text
    assert form_having(answer, "/paste/", "event").send(clerk).status_code == 302
    assert "李秀英" in roll()


@pytest.mark.slow
@pytest.mark.parametrize(("tick", "count"), [({}, None), ({"e0-is_whole_roll": "on"}, 2)])
def test_names_beside_prose_give_a_count_only_if_they_are_all(
    clerk: Client, tick: dict[str, str], count: int | None
) -> None:
    form = paste(clerk, "11月8日，镇人大组织代表视察灌渠清淤。王建国代表询问了工期。")
    form.send(clerk, attendances="李秀英", **tick)
    assert (Inspection.objects.get().deputies, len(roll())) == (count, 2)


@pytest.mark.slow
def test_a_whole_group_leaves_out_who_asked_leave_and_an_unknown_name_is_reported(
    clerk: Client,
) -> None:
    form = paste(clerk, f"{TRAINING}1. 王建国\n2. 马主任\n3. 李秀英 请假")
    assert form.element.xpath(".//input[@data-leave]/@value") == ["李秀英"]
    assert "有1处称呼没有选是哪位代表" in clerk.get(form.send(clerk)["Location"]).text


@pytest.mark.slow
def test_a_typed_day_and_title_that_are_recorded_already_are_asked_about(clerk: Client) -> None:
    typed = {"event__held_on": "11月3日", "event__title": "苹果产业"}
    clerk.post("/registers/inspections/new/", typed | {"deputies": "8"})
    form = paste(clerk, "近日，镇人大组织9名代表到柳湾村调研苹果产业。")
    form = choose(clerk, form, **{"e0-type": "study"})
    assert "请选是不是同一件" in form.send(clerk, **typed).text


@pytest.mark.slow
def test_a_deputy_who_was_not_yet_in_office_is_judged_as_in_the_registers_form(
    clerk: Client,
) -> None:
    Mandate.objects.filter(person=key_of("马学文")).update(started_on=date(2025, 11, 19))
    typed = {"event__held_on": "11月17日", "event__title": "修剪", "attendances": "马学文"}
    by_form = clerk.post("/registers/trainings/new/", typed)
    pasted = paste(clerk, f"{TRAINING}1. 王建国").send(clerk, attendances="马学文")
    assert pasted.status_code == by_form.status_code


@pytest.mark.slow
def test_a_reception_outside_a_home_keeps_its_place_and_can_be_corrected(clerk: Client) -> None:
    form = paste(clerk, "昨天接待日，王建国值班，来了5个人。")
    page = form.send(clerk, event__place="集市")["Location"]
    assert Reception.objects.get().event.place == "集市"
    open_form(clerk, f"{page}edit/", "seen").send(clerk, event__place="村口")
    assert Reception.objects.get().event.place == "村口"


@pytest.mark.slow
def test_a_notice_for_later_today_is_a_plan_until_its_hour_has_passed(clerk: Client) -> None:
    notice = "通知：今天下午3点在柳湾村举办果树修剪培训，请接龙\n1. 王建国"
    morning = datetime(2025, 11, 20, 9, tzinfo=timezone.get_current_timezone())
    with time_machine.travel(morning):
        paste(clerk, notice).send(clerk)
        paste(clerk, f"{notice}\n2. 李秀英\n3. 马占林 请假").send(clerk, trainer="李明")
    event = Event.objects.get()
    assert (event.standing, event.sign_ups.count(), roll()) == ("planned", 2, {"马占林": "leave"})
    with time_machine.travel(morning.replace(hour=17)):
        clerk.force_login(User.objects.get())
        paste(clerk, notice).send(clerk)
    assert (Event.objects.get().standing, roll()["王建国"]) == ("confirmed", "present")


@pytest.mark.slow
def test_a_text_and_a_file_are_shown_one_after_the_other(clerk: Client) -> None:
    file = SimpleUploadedFile("简报.docx", word_file(TOUR.replace("18", "17"), photos=[a_photo()]))
    answer = paste(clerk, f"{TRAINING}1. 王建国", file).send(clerk)
    assert (Training.objects.count(), Inspection.objects.count()) == (1, 0)
    form_having(answer, "/paste/", "event").send(clerk, **{"e1-type": "tour"})
    event = Inspection.objects.get().event
    assert (event.held_on, len(files_of(event))) == (date(2025, 11, 17), 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("purpose", "kind"),
    [("开展小组活动，商议春节前走访慰问安排", "小组活动"), ("开展春节前走访慰问", "走访慰问")],
)
def test_what_a_meeting_deliberates_on_is_not_its_kind(
    clerk: Client, purpose: str, kind: str
) -> None:
    notice = f"通知：第三代表小组定于11月25日上午9点在柳湾村{purpose}，请准时参加。"
    paste(clerk, notice).send(clerk)
    assert Activity.objects.get().event.title == kind


@pytest.mark.parametrize(("written", "is_asked"), [("30", True), ("2", False), ("", False)])
def test_a_count_above_the_ticked_names_is_asked_about_once(
    clerk: Client, written: str, *, is_asked: bool
) -> None:
    form = open_form(clerk, "/registers/trainings/new/", "event__title")
    texts = {"event__title": "修剪", "deputies": written, "attendances": "王建国、李秀英"}
    if is_asked:
        assert "写的是30人，而名单上只有2人" in confirm_questions(clerk, form, **texts)
    else:
        form.send(clerk, **texts)
    assert Training.objects.get().deputies == int(written or 2)
