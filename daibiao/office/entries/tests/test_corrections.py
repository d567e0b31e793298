"""What the program derived follows a correction; what a person typed stays or is asked about."""

from datetime import date
from decimal import Decimal

import pytest

from daibiao.core.notifications.models import Notice
from daibiao.core.people.models import Group, GroupRole, Role
from daibiao.core.people.models.mandates import Level
from daibiao.core.places.models import Township
from daibiao.core.registers.actions import save, save_new
from daibiao.core.registers.author import Author
from daibiao.figures.catalogue import BY_CODE
from daibiao.figures.certainty import assess
from daibiao.figures.count import count, count_each
from daibiao.lib.date_ranges import YearOnly
from daibiao.lib.periods import Period
from daibiao.office.entries.actions import (
    InvalidForm,
    SubmittedForm,
    register_row,
    restore_row,
    void_row,
)
from daibiao.office.entries.edit_conflicts import digest_fields
from daibiao.office.entries.event_moves import move_event
from daibiao.office.entries.next_records import correct_row
from daibiao.office.entries.roll_call import SubmittedRoll, save_roll
from daibiao.office.entries.stale_values import (
    StaleRow,
    announce_stale_rows,
    find_stale_rows,
    settle_stale_rows,
)
from daibiao.records.activities.models import Activity, Training
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.actions import Mark
from daibiao.records.homes.models import Reception
from daibiao.records.homes.reception_days import arrange_rota
from daibiao.records.matters.models import Suggestion
from daibiao.records.money.models import Subsidy
from daibiao.records.plans.models import PlanItem
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_home,
    a_payment,
    a_session,
    a_township,
    a_training,
    an_account,
)
from tests.support.corrections.examples import Clerk

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
TODAY = date(2025, 11, 20)
FIRST_HALF = Period(date(2025, 1, 1), date(2025, 6, 30))
PAYMENT = {"deputy": "王建国", "paid_on": "3月5日", "days": "2", "rate": "100"}


@pytest.fixture
def clerk() -> Clerk:
    return Clerk(a_township(), TODAY)


def questions(clerk: Clerk, slug: str, texts: dict[str, str], key: int = 0) -> list[str]:
    """Return the codes of what is asked of somebody who has confirmed nothing."""
    by, known = Author(townships=None), clerk.known()
    seen = digest_fields(clerk.shown(slug, key)) if key else ""
    form = SubmittedForm(slug=slug, texts=texts, seen=seen, today=TODAY, is_correction=True)
    try:
        if key:
            correct_row(entry=clerk.load(slug, key), form=form, known=known, by=by)
        else:
            register_row(form=form, known=known, by=by)
    except InvalidForm as error:
        return [*error.typed.wrong, *(question.code for question in error.typed.questions)]
    return []


@pytest.mark.parametrize(("typed", "amount"), [("", 50), ("200", 200), ("180", 180)])
def test_only_a_reckoned_amount_follows_the_days(clerk: Clerk, typed: str, amount: int) -> None:
    a_deputy(clerk.town)
    key = clerk.enter("subsidies", PAYMENT | {"amount": typed})
    assert questions(clerk, "subsidies", {"days": "1"}, key) == ["typed_value_stays"] * bool(typed)
    clerk.edit("subsidies", {"days": "0.5"}, key)
    assert Subsidy.objects.get().amount == amount


def test_a_payment_of_a_pay_list_keeps_its_event_when_it_is_corrected(clerk: Clerk) -> None:
    event = a_training(clerk.town).event
    row = a_payment(event, a_deputy(clerk.town), TODAY)
    clerk.edit("subsidies", {"paid_on": "11月18日", "days": "0.5"}, row.pk)
    assert Subsidy.objects.values_list("event", "amount").get() == (event.pk, 40)


@pytest.mark.slow
def test_a_voided_deputy_is_neither_due_nor_present(clerk: Clerk) -> None:
    first, second, _ = (a_deputy(clerk.town, name) for name in ("王建国", "李二梅", "赵铁柱"))
    event = a_session(clerk.town, date(2025, 3, 20)).event
    marks = dict.fromkeys((first.pk, second.pk), Mark(presence="present"))
    save_roll(event=event, roll=SubmittedRoll(marks=marks, seen={}), by=OPERATOR)
    codes = ("sessions.due", "sessions.present", "attendance.due", "attendance.present")
    for change, expected in ((void_row, [2, 1, 2, 1]), (restore_row, [3, 2, 3, 2])):
        change(entry=clerk.load("deputies", first.mandates.get().pk), reason="登错", by=OPERATOR)
        counts = count(Township.objects.all(), FIRST_HALF, [BY_CODE[code] for code in codes])
        assert [counts[code].value for code in codes] == expected


def test_a_suggestion_takes_its_day_and_its_mark_from_its_session(clerk: Clerk) -> None:
    session = a_session(clerk.town, date(2025, 3, 20)).event
    listed = Suggestion(
        township=clerk.town,
        title="修桥",
        received_on=YearOnly.of(2025),
        year_only=True,
        in_session=True,
    )
    save_new(rows=[listed], township=clerk.town.pk, by=OPERATOR)
    clerk.enter("suggestions", {"title": "修路", "received_on": "3月20日"})
    stored = Suggestion.objects.order_by("title").values_list(
        "received_on", "in_session", "year_only"
    )
    assert [*stored.all()] == [(date(2025, 3, 20), True, None)] * 2
    session.held_on = session.ended_on = date(2025, 3, 25)
    save(row=session, township=clerk.town.pk, by=OPERATOR)
    assert [*stored.all()] == [(date(2025, 3, 25), True, None)] * 2
    clerk.edit("suggestions", {"in_session": "no"}, listed.pk)
    assert [*stored.all()] == [(date(2025, 1, 1), False, True), (date(2025, 3, 25), True, None)]


def test_a_shorter_period_says_that_it_leaves_out_a_row_known_by_its_year(clerk: Clerk) -> None:
    for title, day in (("修桥", "1月1日"), ("修路", "3月20日"), ("修渠", "8月1日")):
        clerk.enter("suggestions", {"title": title, "received_on": day})
    Suggestion.objects.filter(title="修桥").update(year_only=True)
    towns, figure = Township.objects.all(), BY_CODE["suggestions.received"]
    for period in (FIRST_HALF, Period(date(2025, 7, 1), date(2025, 9, 30))):
        total = assess(count(towns, period, [figure])[figure.code])
        assert (total.value, total.note) == (
            1,
            "另有1条记录只知道年份，没有算在这段时间里，实际可能更多",
        )
        assert count_each(towns, period, [figure])[clerk.town.pk][figure.code].gaps == total.gaps
    assert not count(towns, Period.year(2025), [figure])[figure.code].gaps


def test_a_reception_completes_its_day_of_the_rota(clerk: Clerk) -> None:
    home, deputy = a_home(clerk.town), a_deputy(clerk.town)
    (planned,) = arrange_rota(home=home, days=[(TODAY, [deputy])], hours="上午", by=OPERATOR)
    texts = {
        "event__held_on": "今天",
        "event__home": home.name,
        "received_by": "王建国",
        "visitors": "5",
    }
    assert clerk.enter("receptions", texts) == planned.pk
    stored = Reception.objects.values_list("event__standing", "hours", "visitors", "on_duty")
    assert stored.get() == ("confirmed", "上午", 5, deputy.pk)
    assert questions(clerk, "receptions", texts) == ["second_reception"]
    assert questions(clerk, "receptions", texts | {"hours": "下午"}) == []


def two_groups(clerk: Clerk) -> None:
    for name, members in (
        ("第一代表小组", ["王建国", "李二梅"]),
        ("第二代表小组", ["赵铁柱", "周平", "孙梅"]),
    ):
        group = Group.objects.create(township=clerk.town, name=name)
        for person, part in zip(members, ("leader", "member", "member"), strict=False):
            GroupRole.objects.create(group=group, person=a_deputy(clerk.town, person), part=part)


@pytest.mark.slow
def test_the_counts_of_a_roll_follow_the_organiser_and_each_other(clerk: Clerk) -> None:
    two_groups(clerk)
    texts = {"event__held_on": "3月5日", "event__title": "看河道", "attendances": "王建国、李二梅"}
    key = clerk.enter("activities", texts | {"organiser": "第二代表小组"})
    clerk.edit("activities", {"organiser": "第一代表小组"}, key)
    assert Activity.objects.values_list("due", "present").get() == (2, 2)
    assert questions(clerk, "activities", texts | {"event__title": "看水库", "due": "1"}) == [
        "fewer_than_roll"
    ]
    key = clerk.edit("activities", {"due": "14"}, clerk.enter("activities", texts | {"due": "1"}))
    assert Activity.objects.values_list("due", "present").get(pk=key) == (14, 2)


@pytest.mark.slow
@pytest.mark.parametrize(("slug", "column"), [("activities", "present"), ("trainings", "deputies")])
@pytest.mark.parametrize(
    ("roll", "question"),
    [("王建国", "typed_value_stays"), ("王建国、李二梅、周平", "fewer_than_roll")],
)
def test_a_typed_head_count_stays_when_the_roll_changes(
    clerk: Clerk, slug: str, column: str, roll: str, question: str
) -> None:
    two_groups(clerk)
    texts = {"event__held_on": "3月5日", "event__title": "学法", "attendances": "王建国、李二梅"}
    key = clerk.enter(slug, texts | {column: "2"})
    assert questions(clerk, slug, {"attendances": roll}, key) == [question]
    clerk.edit(slug, {"attendances": roll}, key)
    assert (clerk.shown(slug, key)[column], Activity.objects.get().present) == ("2", 2)
    clerk.edit(slug, {column: ""}, key)
    assert Activity.objects.get().present == len(roll.split("、"))


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["training", "presidium"])
def test_a_head_count_from_the_roll_still_follows_it_in_another_register(
    clerk: Clerk, kind: str
) -> None:
    two_groups(clerk)
    texts = {"event__held_on": "3月5日", "event__title": "学法", "attendances": "王建国、李二梅"}
    entry = clerk.load("activities", clerk.enter("activities", texts))
    slug, key = move_event(entry=entry, kind=kind, by=OPERATOR.asked_already())
    clerk.edit(slug, {"event__title": "学代表法"}, key)
    assert questions(clerk, slug, {"attendances": "王建国"}, key) == []
    moved = clerk.load(slug, key)
    assert getattr(moved.row, moved.register.head_count_field) == 1


@pytest.mark.slow
def test_a_corrected_role_takes_back_what_the_mistake_wrote(clerk: Clerk) -> None:
    two_groups(clerk)
    roles = GroupRole.objects.values_list("group", "person", "part")
    before, seat = {*roles.all()}, GroupRole.objects.all()[0].person.mandates.get().pk
    assert questions(clerk, "deputies", {"group": "第二代表小组"}, seat) == ["loses_leader"]
    for group in ("第二代表小组", "第一代表小组"):
        clerk.edit("deputies", {"group": group}, seat)
    for leader in ("周平", "王建国"):
        clerk.edit("groups", {"leader": leader}, Group.objects.all()[0].pk)
    assert {*roles.all()} == before


def test_a_typed_day_comes_back_with_the_state_that_displaced_it(clerk: Clerk) -> None:
    item = PlanItem(
        township=clerk.town, year=2025, content="视察河道", state="done", done_on=date(2025, 3, 2)
    )
    save(row=item, township=clerk.town.pk, by=OPERATOR)
    assert questions(clerk, "plan-items", {"state": "open"}, item.pk) == ["displaces_value"]
    clerk.edit("plan-items", {"state": "open"}, item.pk)
    assert PlanItem.objects.get().done_on is None
    Clerk(clerk.town, date(2026, 1, 8)).edit("plan-items", {"state": "done"}, item.pk)
    assert PlanItem.objects.get().done_on == date(2025, 3, 2)


def test_a_typed_closing_stays_beside_a_rating_and_a_derived_one_goes(clerk: Clerk) -> None:
    texts = {
        "title": "修桥",
        "received_on": "3月5日",
        "result_class": "A",
        "satisfaction": "satisfied",
    }
    key = clerk.enter("suggestions", texts)
    assert Suggestion.objects.get().concluded_on
    clerk.edit("suggestions", {"result_class": "B"}, key)
    assert Suggestion.objects.get().concluded_on is None
    clerk.edit("suggestions", {"concluded_on": "5月27日"}, key)
    rejected = {"satisfaction": "dissatisfied"}
    assert questions(clerk, "suggestions", rejected, key) == ["closed_though_rejected"]
    clerk.edit("suggestions", rejected, key)
    assert Suggestion.objects.get().concluded_on == date(2025, 5, 27)


def test_a_number_of_another_year_is_asked_about(clerk: Clerk) -> None:
    key = clerk.enter("suggestions", {"title": "修桥", "received_on": "2024年3月5日"})
    Suggestion.objects.update(number="2024-21")
    assert questions(clerk, "suggestions", {"received_on": "2024年3月6日"}, key) == []
    assert questions(clerk, "suggestions", {"received_on": "2025年3月5日"}, key) == [
        "number_of_another_year"
    ]


def test_joining_a_namesake_and_renaming_two_seats_are_asked_about(clerk: Clerk) -> None:
    a_deputy(clerk.town, "高永强", Level.COUNTY)
    texts = {"person__name": "高永强", "level": "township"}
    assert questions(clerk, "deputies", texts) == ["joins_person"]
    seat = clerk.enter("deputies", texts)
    assert questions(clerk, "deputies", {"person__name": "高永祥"}, seat) == ["renames_person"]


@pytest.mark.parametrize(("chosen", "category"), [("", "law"), ("party", "party")])
def test_a_category_that_nobody_chose_follows_the_title(
    clerk: Clerk, chosen: str, category: str
) -> None:
    texts = {"event__held_on": "3月5日", "event__title": "苹果冬季修剪技术培训", "category": chosen}
    clerk.edit("trainings", {"event__title": "代表法学习培训"}, clerk.enter("trainings", texts))
    assert Training.objects.get().category == category


@pytest.mark.parametrize(("follow", "amount"), [(True, 50), (False, 200)])
def test_what_an_earlier_release_left_stale_is_listed_once(
    clerk: Clerk, amount: int, *, follow: bool
) -> None:
    town, deputy = clerk.town, a_deputy(clerk.town)
    stale, typed = rows = [
        Subsidy(township=town, deputy=deputy, paid_on=TODAY, days=2, rate=100, amount=written)
        for written in (None, 180)
    ]
    save_new(rows=rows, township=town.pk, by=OPERATOR)
    for row in rows:  # as a release without derived columns corrected them
        row.days = Decimal("0.5")
        save(row=row, township=town.pk, by=OPERATOR, as_stated=True)
    (found,) = find_stale_rows(town)
    assert (found.row, found.changes) == (stale, [("金额", "200.00", "50.00")])
    an_account(Role.CLERK, town)
    for _ in range(2):
        announce_stale_rows(town)
    assert Notice.objects.count() == 1
    settle_stale_rows(rows=[found], follow=follow, town=town, by=OPERATOR)
    assert dict(Subsidy.objects.values_list("pk", "amount")) == {stale.pk: amount, typed.pk: 180}
    assert find_stale_rows(town) == []


def test_a_stale_answer_is_listed_in_the_words_of_its_column() -> None:
    stale = StaleRow(BY_SLUG["suggestions"], Suggestion(), {"in_session": True})
    assert stale.changes == [("会上会下", "（空）", "会上")]


def test_a_suggestion_that_never_followed_its_session_is_stale(clerk: Clerk) -> None:
    session, year = a_session(clerk.town, date(2025, 1, 20)).event, date(2025, 1, 1)
    Suggestion.objects.create(
        township=clerk.town, session=session, received_on=year, year_only=True, filled=None
    )
    (found,) = find_stale_rows(clerk.town)
    assert found.values == {"received_on": date(2025, 1, 20), "in_session": True}
