"""One pay list for a period follows the rolls, and pays nothing twice."""

import re
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from html import unescape
from pathlib import Path

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from lxml import html

from daibiao.core.people.models import Mandate, Person, Role
from daibiao.core.places.models import LocalValue, Township
from daibiao.lib.periods import Period
from daibiao.lib.sheets import read_bytes
from daibiao.office.entries.period_subsidies import draw_up_period
from daibiao.office.entries.roll_gaps import find_roll_gaps
from daibiao.office.exports.sheet import export
from daibiao.office.importing.actions import ImportRequest, confirm
from daibiao.ops.repairs import repair_after_migrating
from daibiao.records.activities.models import Activity, Training
from daibiao.records.catalogue import BY_SLUG
from daibiao.records.events.actions import Mark, call_roll
from daibiao.records.events.models import Attendance, Event
from daibiao.records.homes.reception_days import arrange_rota
from daibiao.records.money.models import BankCard, BudgetLine, Subsidy
from daibiao.web.desk.pasting.tests.test_pasting import paste
from tests.support.builders import (
    OPERATOR,
    a_deputy,
    a_home,
    a_payment,
    a_session,
    a_township,
    a_training,
    a_village,
    an_account,
)
from tests.support.file_texts import text_of
from tests.support.forms import open_form

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-07-03")]
QUARTER = "/registers/subsidies/period/?of=2025&months=4-6"
SHEET, PAID, BANK, CARDS = (
    QUARTER.replace("?", f"{name}/?") for name in ("sheet", "paid", "bank", "cards")
)


@dataclass
class Office:
    town: Township
    clerk: Client
    deputies: dict[str, Person]

    def held(self, day: date, *names: str, hours: str = "", **more: object) -> Event:
        event = a_training(self.town, day, f"培训{Event.objects.count()}").event
        Event.objects.filter(pk=event.pk).update(hours=hours, **more)
        self.came(event, *names)
        return event

    def came(self, event: Event, *names: str) -> None:
        marks = {self.deputies[name].pk: Mark(presence="present") for name in names}
        call_roll(event=event, marks=marks, by=OPERATOR)

    def owed(self) -> dict[str, tuple[Decimal, Decimal]]:
        pay_list = draw_up_period(self.town, Period(date(2025, 4, 1), date(2025, 6, 30)))
        return {one.person.name: (one.days, one.amount) for one in pay_list.deputies}

    def pay(self, page: str = QUARTER, **typed: str) -> int:
        form = open_form(self.clerk, page, "shown")
        marks = [one.get("value") for one in form.controls if one.get("name") == "confirmed"]
        return int(form.send(self.clerk, confirmed=marks, **typed).status_code)

    def reprints(self) -> list[str]:
        links = re.findall(r'href="([^"]+payment=\d+)"', self.clerk.get(QUARTER).text)
        sheets = (text_of(self.clerk.get(unescape(link)).getvalue()) for link in links)
        return ["".join(sheet.split()) for sheet in sheets]

    def say(self, word: str, event: Event, name: str) -> None:
        person = self.deputies[name].pk
        assert f'name="{word}" value="{person}"' in self.clerk.get(QUARTER).text
        for _ in range(2):  # pressed twice, stored once
            self.clerk.post(f"/meetings/{event.pk}/money/line/?of=2025&months=4-6", {word: person})

    def bounce(self, name: str) -> None:
        """Press the last 银行退票 of this deputy."""
        page = html.fromstring(self.clerk.get(QUARTER).text)
        links = page.xpath(
            "//a[@aria-label=$label]/@href", label=f"银行退票：{self.deputies[name]}"
        )
        for _ in range(2):  # sent twice, stored once
            self.clerk.post(links[-1], {"why": "卡号有误"})


@pytest.fixture
def office() -> Office:
    """王 and 李 have no fixed wage, and 赵 has one. The rate was entered after the quarter."""
    town, clerk = a_township(), Client()
    clerk.force_login(an_account(Role.CLERK, town))
    deputies = {name[0]: a_deputy(town, name) for name in ("王建国", "李二梅", "赵铁柱")}
    Person.objects.update(has_fixed_wage=False)
    Person.objects.filter(name="赵铁柱").update(has_fixed_wage=True)
    LocalValue.objects.create(
        township=town, code="subsidy.per_day", value=80, since=date(2025, 7, 3)
    )
    return Office(town, clerk, deputies)


def test_each_deputy_has_one_line_and_a_day_is_paid_once(office: Office) -> None:
    office.held(date(2025, 3, 31), "王")
    office.held(date(2025, 4, 1), "王", "李", hours="上午")
    office.held(date(2025, 4, 1), "王", "赵")
    office.held(date(2025, 6, 30), "王")
    assert office.owed() == {"王建国": (2, 160), "李二梅": (Decimal("0.5"), 40)}
    sheet = "".join(text_of(office.clerk.get(SHEET).getvalue()).split())
    assert "发放2人，共200.00元" in sheet
    assert "王建国柳湾村4月1日、6月30日2160" in sheet
    assert office.pay() == 302
    paid = Subsidy.objects.filter(standing="confirmed", paid_on=date(2025, 7, 3))
    assert sorted(paid.values_list("amount", flat=True)) == [40, 80, 80]
    assert office.owed() == {}
    assert "2025年7月3日发放2人，共200.00元" in office.clerk.get(QUARTER).text
    (again,) = office.reprints()
    assert "发放2人，共200.00元" in again
    assert "王建国柳湾村4月1日、6月30日2160" in again


def test_a_list_that_changed_since_it_was_shown_is_not_paid(office: Office) -> None:
    event = office.held(date(2025, 4, 1), "王")
    shown = open_form(office.clerk, QUARTER, "shown").value("shown")
    office.came(event, "李")
    answer = office.clerk.post(PAID, {"shown": shown, "paid_on": "今天"})
    assert "刚有改动" in answer.text
    assert not Subsidy.objects.exists()
    assert office.owed().keys() == {"王建国", "李二梅"}


@pytest.mark.slow
def test_a_list_that_changed_since_it_was_printed_says_so(office: Office) -> None:
    event, warning = office.held(date(2025, 4, 1), "王"), "上次打印的签领表（发放1人，共80.00元）"
    office.clerk.get(SHEET)
    assert warning not in office.clerk.get(QUARTER).text
    office.came(event, "李")
    assert warning in office.clerk.get(QUARTER).text
    office.pay()
    assert f"登记的和{warning}不同" in office.clerk.get(QUARTER).text
    office.held(date(2025, 4, 2), "王")
    assert warning not in office.clerk.get(QUARTER).text


@pytest.mark.slow
def test_each_list_of_one_day_is_printed_again_as_it_was_paid(office: Office) -> None:
    event = office.held(date(2025, 4, 1), "王")
    office.pay()
    office.came(event, "李")
    office.held(date(2025, 7, 1), "王", hours="上午")
    third = QUARTER.replace("4-6", "7-9")
    office.pay(third)
    totals = [re.findall(r"发放\d人，共[\d.]+元", one) for one in office.reprints()]
    assert totals == [["发放1人，共80.00元"], ["发放2人，共120.00元"]]


@pytest.mark.slow
def test_a_line_that_is_not_to_be_paid_stays_off_every_list(office: Office) -> None:
    event = office.held(date(2025, 4, 1), "王", "李")
    assert office.clerk.get(f"/meetings/{event.pk}/money/")["Location"] == QUARTER
    office.say("decline", event, "李")
    office.pay()
    assert office.owed() == {}
    office.say("pay", event, "李")
    Event.objects.update(hours="上午")
    assert office.owed() == {"王建国": (-0.5, -40), "李二梅": (0.5, 40)}
    assert "应发放1人，共40.00元；退回1人，共40.00元" in office.clerk.get(QUARTER).text
    office.say("decline", event, "王")
    office.pay()
    assert [*Subsidy.objects.counted().values_list("amount", flat=True)] == [80, 40]
    assert office.owed() == {}


@pytest.mark.slow
def test_what_an_earlier_release_left_unpaid_waits_for_her_word(office: Office) -> None:
    event = office.held(date(2025, 4, 1), "王")
    office.pay()
    office.came(event, "李")
    Subsidy.objects.update(line="")
    assert office.owed() == {}
    office.say("pay", event, "李")
    assert office.owed() == {"李二梅": (1, 80)}


def test_a_stored_list_is_paid_at_its_rate_for_no_more_than_the_roll(office: Office) -> None:
    event = office.held(date(2025, 4, 1), "王")
    for name in "王李":
        listed = {"days": 2, "rate": 60, "amount": 120, "standing": "planned"}
        Subsidy.objects.create(
            township=office.town, event=event, deputy=office.deputies[name], **listed
        )
    assert "另有 2 笔已列入发放表" in office.clerk.get("/registers/subsidies/").text
    assert office.owed() == {"王建国": (1, 60)}
    office.pay()
    assert {*Subsidy.objects.values_list("standing", "amount")} == {
        ("confirmed", 60),
        ("void", 120),
    }


@pytest.mark.slow
def test_the_rate_needs_no_document_and_is_held_against_the_budget(office: Office) -> None:
    LocalValue.objects.all().delete()
    office.held(date(2025, 4, 1), "王", "李")
    address = "/settings/parameters/subsidy.per_day/"
    assert address in office.clerk.get(QUARTER).text
    assert not re.search("期限|催办", office.clerk.get(address).text.partition("<main")[2])
    open_form(office.clerk, address, "value").send(office.clerk, value="90")
    line = {"approved_on": date(2025, 1, 5), "purpose": "代表误工补贴", "amount": 100}
    BudgetLine.objects.create(township=office.town, **line)
    office.pay()
    assert "超出80.00元" in office.clerk.get(QUARTER).text


def test_a_reception_day_is_paid_for_its_hours(office: Office) -> None:
    rota = [(date(2025, 4, 1), [office.deputies["王"]])]
    (day,) = arrange_rota(home=a_home(office.town), days=rota, hours="9:00—11:30", by=OPERATOR)
    day.received_by.add(office.deputies["王"])
    Event.objects.update(standing="confirmed")
    assert office.owed() == {"王建国": (0.5, 40)}


def test_an_unknown_wage_is_asked_once_for_the_period(office: Office) -> None:
    Person.objects.update(has_fixed_wage=None)
    office.held(date(2025, 4, 1), "王")
    office.held(date(2025, 5, 1), "李")
    assert office.owed() == {}
    form = open_form(office.clerk, QUARTER, "asked")
    form.send(office.clerk, without_wage=[str(office.deputies["李"].pk)])
    assert office.owed() == {"李二梅": (1, 80)}


def test_pay_is_owed_by_the_half_day(office: Office) -> None:
    office.held(date(2025, 4, 1), "王", hours="上午")
    office.held(date(2025, 4, 1), "王", hours="下午")
    office.held(date(2025, 4, 8), "王", ended_on=date(2025, 4, 9))
    office.held(date(2025, 4, 9), "王", "李", ended_on=date(2025, 4, 11))
    assert office.owed() == {"王建国": (5, 400), "李二梅": (3, 240)}
    assert "王建国：1天与4月8日“培训2”重叠，不重复发" in office.clerk.get(QUARTER).text
    office.pay()
    assert office.owed() == {}
    assert "天数与点名不同" not in office.clerk.get(QUARTER).text


def test_a_paid_day_is_taken_off_a_longer_event_of_another_period(office: Office) -> None:
    earlier = office.held(date(2025, 3, 31), "王", ended_on=date(2025, 4, 1))
    a_payment(earlier, office.deputies["王"], date(2025, 4, 1), days="2")
    office.held(date(2025, 4, 1), "王", ended_on=date(2025, 4, 2))
    assert office.owed() == {"王建国": (1, 80)}


@pytest.mark.slow
def test_an_event_known_by_its_month_is_not_on_the_first(office: Office) -> None:
    for _ in range(2):
        office.held(date(2025, 5, 1), "王", month_only=True)
    office.held(date(2025, 5, 1), "王")
    assert office.owed() == {"王建国": (3, 240)}
    sheet = "".join(text_of(office.clerk.get(SHEET).getvalue()).split())
    assert "5月、5月、5月1日" in sheet


@pytest.mark.slow
def test_stored_payments_that_were_too_low_or_doubled_are_named(office: Office) -> None:
    first = office.held(date(2025, 4, 1), "王", "李")
    second = office.held(date(2025, 4, 1), "王")
    for event in (first, second):
        a_payment(event, office.deputies["王"], date(2025, 4, 2))
    page = office.clerk.get(QUARTER).text
    assert "王建国（1天与4月1日“培训0”重复发放）" in page
    assert office.owed() == {"王建国": (-1, -80), "李二梅": (1, 80)}


@pytest.mark.slow
def test_the_payments_of_a_void_event_are_not_made_again(office: Office) -> None:
    wrong = office.held(date(2025, 5, 10), "王", "李")
    office.pay()
    void = f"/registers/trainings/{wrong.training.pk}/void/"
    assert "王建国、李二梅的误工补贴160.00元怎么处理" in office.clerk.get(void).text
    open_form(office.clerk, void, "reason").send(
        office.clerk, reason="日期登错", payments_to="later"
    )
    right = office.held(date(2025, 5, 11), "王", "李")
    office.pay()
    assert Subsidy.objects.count() == 2
    open_form(office.clerk, QUARTER, "payments_to").send(office.clerk, payments_to=str(right.pk))
    assert office.owed() == {}
    assert {*Subsidy.objects.counted().values_list("event", "amount")} == {(right.pk, 80)}


@pytest.mark.slow
@pytest.mark.parametrize(("fate", "standing"), [("returned", "cancelled"), ("kept", "confirmed")])
def test_voiding_a_paid_event_settles_its_money(office: Office, fate: str, standing: str) -> None:
    wrong = office.held(date(2025, 5, 10), "王")
    office.pay()
    form = open_form(office.clerk, f"/registers/trainings/{wrong.training.pk}/void/", "reason")
    form.send(office.clerk, reason="没有举行", payments_to=fate)
    assert Subsidy.objects.get().standing == standing
    assert "怎么处理" not in office.clerk.get(QUARTER).text


@pytest.mark.parametrize(("allowance", "days"), [("paid", 1), ("none", 2)])
def test_a_settled_event_stays_off_the_list(office: Office, allowance: str, days: int) -> None:
    event = office.held(date(2025, 4, 1), "王", "李")
    office.held(date(2025, 4, 1), "王", ended_on=date(2025, 4, 2))
    address = f"/meetings/{event.pk}/money/allowance/"
    office.clerk.post(address, {"allowance": "none"})
    Event.objects.filter(allowance="none").update(allowance=allowance)  # earlier releases had two
    assert office.owed() == {"王建国": (days, 80 * days)}
    office.clerk.post(address, {"allowance": ""})
    assert office.owed() == {"王建国": (2, 160), "李二梅": (1, 80)}


def test_a_session_pays_its_own_deputies_once_whatever_their_seats(office: Office) -> None:
    session = a_session(office.town, date(2025, 4, 1)).event
    Mandate.objects.create(person=office.deputies["王"], level="county")
    Mandate.objects.filter(person=office.deputies["李"]).update(level="county")
    office.came(session, "王", "李")
    Event.objects.update(standing="confirmed")
    assert office.owed() == {"王建国": (1, 80)}


@pytest.mark.slow
def test_the_number_of_statements_does_not_grow_with_the_events(office: Office) -> None:
    def statements_after(month: int) -> int:
        office.came(a_session(office.town, date(2025, month, 1)).event, "王")
        office.held(date(2025, month, 5), "王", "李")
        office.pay()
        office.held(date(2025, month, 9), "王", "李")
        with CaptureQueriesContext(connection) as queries:
            office.owed()
        return len(queries)

    assert statements_after(4) == statements_after(5) == statements_after(6)


@pytest.mark.slow
def test_an_assumed_length_is_named_and_settled_in_the_list(office: Office) -> None:
    unknown = office.held(date(2025, 4, 1), "王")
    begun = office.held(date(2025, 4, 2), "王", hours="上午9:00")
    office.held(date(2025, 4, 3), "王", hours="下午3:00", kind="presidium")
    assert "2次活动的误工时长待确认" in office.clerk.get(QUARTER).text
    assert office.owed() == {"王建国": (2, 160)}
    form = open_form(office.clerk, QUARTER, f"length-{unknown.pk}")
    form.send(office.clerk, **{f"length-{unknown.pk}": "afternoon"})
    assert office.owed() == {"王建国": (Decimal("1.5"), 120)}
    assert Event.objects.get(pk=begun.pk).length == "morning"
    assert "待确认" not in office.clerk.get(QUARTER).text


def test_a_day_that_was_paid_earns_no_more_when_its_event_shrinks(office: Office) -> None:
    event = office.held(date(2025, 4, 1), "王")
    office.held(date(2025, 4, 1), "王")
    office.pay()
    Event.objects.filter(pk=event.pk).update(hours="上午")
    assert office.owed() == {}
    assert "天数与点名不同" not in office.clerk.get(QUARTER).text


@pytest.mark.parametrize(
    ("correction", "words", "amount"),
    [({"ended_on": date(2025, 4, 3)}, "补发2天", 160), ({"hours": "上午"}, "退回0.5天", -40)],
)
def test_a_correction_is_a_line_of_the_next_list(
    office: Office, correction: dict[str, object], words: str, amount: int
) -> None:
    event = office.held(date(2025, 4, 1), "王")
    office.pay(QUARTER, paid_on="2025-07-01")
    Event.objects.filter(pk=event.pk).update(**correction)
    following = QUARTER.replace("4-6", "7-9")
    assert f"4月1日（{words}）" in office.clerk.get(following).text
    office.pay(following)
    paid = [(date(2025, 7, 1), 80), (date(2025, 7, 3), amount)]
    assert [*Subsidy.objects.counted().values_list("paid_on", "amount")] == paid
    assert office.owed() == {}
    assert "补打签领表" in office.clerk.get(following).text


def test_an_old_payment_for_half_a_day_is_listed_and_waits_for_her_word(office: Office) -> None:
    event = office.held(date(2025, 4, 1), "王")
    office.pay()
    Subsidy.objects.update(line="")
    Event.objects.update(hours="上午半天")
    assert office.owed() == {}
    assert "已按全天发放" in office.clerk.get(QUARTER).text
    open_form(office.clerk, QUARTER, f"length-{event.pk}").send(office.clerk)
    assert office.owed() == {"王建国": (Decimal("-0.5"), -40)}
    office.say("decline", event, "王")
    assert office.owed() == {}


@pytest.mark.slow
def test_an_unpaid_event_of_a_paid_quarter_is_named_in_the_next(office: Office) -> None:
    office.held(date(2025, 4, 1), "王")
    office.pay()
    office.held(date(2025, 5, 1), "王")
    assert "此前还有1次活动没有发放" in office.clerk.get(QUARTER.replace("4-6", "7-9")).text


def paid_lists(office: Office) -> list[str]:
    """Return the part of an address that names each paid list."""
    return [
        f"&{one}"
        for one in re.findall(r'href="[^"]+(payment=[\d-]+)"', office.clerk.get(QUARTER).text)
    ]


def bank_list(office: Office, query: str = "", **sent: str) -> list[tuple[str, Decimal]]:
    rows = read_bytes(office.clerk.post(BANK + query, sent).getvalue()).sheets[0].rows
    return [(row[1], Decimal(str(row[3]))) for row in rows if "误工补贴" in row]


@pytest.mark.slow
def test_the_bank_is_sent_each_payment_once_and_no_refund(office: Office) -> None:
    office.held(date(2025, 4, 1), "王", "李")
    assert "还没有银行卡号" in office.clerk.post(BANK, follow=True).text
    card = "6228480000000000017"
    page = office.clerk.post(CARDS, {"cards": f"王建国 {card}\n没有这人 622848"}).text
    assert ("没有认出" in page, "没有这人 622848" in page, card in page) == (True, True, False)
    assert "未列入本表：李二梅" in str(
        read_bytes(office.clerk.post(BANK).getvalue()).sheets[0].rows
    )
    BankCard.objects.create(person=office.deputies["李"], number=card)
    assert "王建国、李二梅的卡号相同" in office.clerk.post(BANK, follow=True).text
    assert bank_list(office, shared="1") == [("王建国", 80), ("李二梅", 80)]
    office.pay()
    office.bounce("李")
    assert bank_list(office, paid_lists(office)[0], shared="1") == [("王建国", 80), ("李二梅", 80)]
    Event.objects.update(hours="上午")
    assert bank_list(office) == [("李二梅", 40)]


@pytest.mark.slow
def test_a_refund_survives_an_export_and_its_import(office: Office, tmp_path: Path) -> None:
    office.held(date(2025, 4, 1), "王")
    office.pay(QUARTER, paid_on="2025-07-01")
    Event.objects.update(hours="上午")
    office.pay()
    file, elsewhere = tmp_path / "误工补贴.xlsx", a_township("elsewhere")
    a_deputy(elsewhere, "王建国")
    export(BY_SLUG["subsidies"], office.town, 2025, file)
    for town in (office.town, elsewhere):
        request = ImportRequest(township=town, year=2025, files=[(file.name, file)])
        confirm(wish=request, by=OPERATOR)
        rows = Subsidy.objects.counted().filter(township=town)
        assert [*rows.values_list("days", "amount")] == [(1, 80), (Decimal("-0.5"), -40)]
        Township.objects.filter(pk=office.town.pk).update(name="从前的镇")
    assert office.owed() == {}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("words", "days"),
    [
        ("4月1日上午", "0.5"),
        ("4月1日（星期二）下午", "0.5"),
        ("4月1日上午和下午", "1"),
        ("4月1日", "1"),
    ],
)
def test_a_pasted_account_is_paid_by_its_part_of_the_day(
    office: Office, words: str, days: str
) -> None:
    text = f"森林防火专题活动\n2025年{words}，第二代表小组开展小组活动。\n参加：王建国"
    assert paste(office.clerk, text).send(office.clerk).status_code == 302
    assert office.owed() == {"王建国": (Decimal(days), Decimal(days) * 80)}
    assert ("待确认" in office.clerk.get(QUARTER).text) is (days == "1")


def test_a_paid_deputy_who_had_a_wage_all_along_gives_the_pay_back(office: Office) -> None:
    office.held(date(2025, 4, 1), "王", "李")
    office.pay()
    Person.objects.filter(name="王建国").update(has_fixed_wage=True)
    assert office.owed() == {"王建国": (-1, -80)}
    assert "王建国（当时有固定工资收入）" in office.clerk.get(QUARTER).text
    office.pay()
    assert office.owed() == {}
    assert [*Subsidy.objects.counted().values_list("amount", flat=True)] == [80, 80, -80]
    assert "已发放1人" in office.clerk.get(QUARTER).text


@pytest.mark.parametrize(
    ("count", "way", "names", "gap"),
    [
        (9, "called", ["王", "李"], "9人参加，只点了2人"),
        (9, "called", [], "9人参加，还没有点名"),
        (None, "called", [], "还没有点名"),
        (None, "named", ["王"], "只点了文中提到的1人"),
        (None, "called", ["王"], ""),
        (2, "named", ["王", "赵"], ""),
        (0, "called", [], ""),
    ],
)
def test_a_roll_that_is_missing_or_short_is_found(
    office: Office, count: int | None, way: str, names: list[str], gap: str
) -> None:
    event = office.held(date(2025, 4, 1), *names)
    Attendance.objects.update(way=way)
    Training.objects.update(deputies=count)
    Activity.objects.update(present=count)
    assert str(find_roll_gaps({event.pk: len(names)}).get(event.pk, "")) == gap


@pytest.mark.slow
def test_the_list_names_the_events_whose_deputies_it_cannot_pay(office: Office) -> None:
    for name in ("孙大海", "周小兰", "吴长江", "郑红梅", "冯国强", "陈秀英"):
        a_deputy(office.town, name)
    text = "调研村卫生室\n2025年4月2日，王建国、李二梅等9名代表到柳湾村调研村卫生室运行情况。"
    assert paste(office.clerk, text).send(office.clerk).status_code == 302
    unnamed = office.held(date(2025, 4, 9))
    page = office.clerk.get(QUARTER).text
    assert "9人参加，只点了2人" in page
    assert "1次活动点名不全，1次活动还没有点名" in page
    office.clerk.post(f"/meetings/{unnamed.pk}/money/allowance/", {"allowance": "none"})
    assert "还没有点名" not in office.clerk.get(QUARTER).text


@pytest.mark.slow
def test_a_reprint_is_the_list_that_was_paid_whatever_has_changed_since(office: Office) -> None:
    office.held(date(2025, 4, 1), "王", "李")
    office.held(date(2025, 6, 30), "赵", "王")
    printed = "".join(text_of(office.clerk.get(SHEET).getvalue()).split())
    office.pay()
    Event.objects.filter(held_on=date(2025, 6, 30)).update(held_on=date(2025, 7, 1))
    LocalValue.objects.update(value=100)
    office.bounce("李")
    assert office.reprints() == [printed]
    Event.objects.update(standing="void")
    assert office.reprints() == [printed]
    assert "发放2人，共240.00元" in office.clerk.get(QUARTER).text


@pytest.mark.slow
def test_what_bounces_is_one_deputys_sum_in_one_list(office: Office) -> None:
    first = office.held(date(2025, 4, 1), "王", "李")
    office.pay()
    office.held(date(2025, 4, 8), "王")
    Event.objects.filter(pk=first.pk).update(hours="上午")
    office.say("decline", first, "李")
    assert office.owed() == {"王建国": (0.5, 40)}
    office.pay()
    office.bounce("王")
    assert office.owed() == {"王建国": (0.5, 40)}
    office.pay()
    page = "".join(office.clerk.get(QUARTER).text.split())
    assert page.count("登记银行退票：王建国，40.00元（卡号有误）") == 1
    assert "其中退票重发：王建国，40.00元" in page
    assert "实发200.00元" in page


@pytest.mark.slow
def test_a_paid_list_and_its_two_files_never_change(office: Office) -> None:
    office.held(date(2025, 4, 1), "王", "李")
    office.clerk.post(CARDS, {"cards": "王建国 6228480000000000017\n李二梅 6228480000000000025"})

    def bank_file(query: str) -> list[list[object]]:
        return [*map(list, read_bytes(office.clerk.post(BANK + query).getvalue()).sheets[0].rows)]

    sent = bank_file("")
    office.pay()
    sheets = office.reprints()
    office.bounce("李")
    office.clerk.post(CARDS, {"cards": "李二梅 6228480000000000033"})
    Person.objects.filter(name="王建国").update(
        name="王建军", village=a_village(office.town, "上堡村")
    )
    Subsidy.objects.filter(deputy=office.deputies["王"]).update(amount=70)
    assert (office.reprints(), bank_file(paid_lists(office)[0])) == (sheets, sent)
    assert "此后在台账里退回或更正：王建国，10.00元" in office.clerk.get(QUARTER).text


@pytest.mark.slow
def test_a_payment_that_was_on_no_list_can_bounce(office: Office) -> None:
    a_payment(office.held(date(2025, 4, 1), "王"), office.deputies["王"], date(2025, 4, 2))
    office.bounce("王")
    assert office.owed() == {"王建国": (1, 80)}
    assert "登记银行退票：王建国，80.00元" in office.clerk.get(QUARTER).text


@pytest.mark.slow
def test_a_list_that_was_only_logged_is_stored_with_its_totals(office: Office) -> None:
    office.held(date(2025, 4, 1), "王", "李")
    office.pay()
    office.bounce("李")
    sheets = office.reprints()
    apps.get_model("money.PayList").objects.all().delete()
    for _ in range(2):
        repair_after_migrating()
    assert office.reprints() == sheets
    assert "实发80.00元" in office.clerk.get(QUARTER).text


def test_paying_on_assumed_lengths_is_asked_once(office: Office) -> None:
    office.held(date(2025, 4, 1), "王")
    office.held(date(2025, 4, 2), "王")
    refusal = open_form(office.clerk, QUARTER, "shown").send(office.clerk)
    assert not Subsidy.objects.exists()
    assert "2次活动的误工时长还没有确认，按暂定的（全天2次）发放" in refusal.text
    assert (office.pay(), Subsidy.objects.count()) == (302, 2)


@pytest.mark.slow
def test_a_list_that_differs_from_the_banks_file_is_asked_about(office: Office) -> None:
    event = office.held(date(2025, 4, 1), "王", hours="全天")
    office.clerk.post(CARDS, {"cards": "王建国 6228480000000000017"})
    assert bank_list(office) == [("王建国", 80)]
    assert "上次导出" not in office.clerk.get(QUARTER).text
    office.came(event, "李")
    refusal = open_form(office.clerk, QUARTER, "shown").send(office.clerk)
    assert not Subsidy.objects.exists()
    assert "应发放1人，共80.00元，此后李二梅由0.00元变为80.00元" in refusal.text
    office.held(date(2025, 4, 2), "王")  # of an assumed length, which is a second question
    assert office.pay() == 302
    office.held(date(2025, 4, 3), "王")
    assert "上次导出" not in office.clerk.get(QUARTER).text


@pytest.mark.slow
def test_a_bounced_payment_is_not_made_again_before_it_was_made(office: Office) -> None:
    office.held(date(2025, 4, 1), "王")
    office.pay(paid_on="2025-07-02")
    office.bounce("王")
    office.pay(paid_on="2025-07-01")
    assert office.owed() == {"王建国": (1, 80)}
    office.pay(paid_on="2025-07-02")
    assert office.owed() == {}


def set_rate(office: Office, rate: int) -> None:
    LocalValue.objects.update_or_create(
        township=office.town,
        code="subsidy.per_day",
        since=date(2025, 4, 1),
        defaults={"value": rate},
    )


@pytest.mark.slow
@pytest.mark.parametrize("rate", [120, 60])
def test_a_backdated_rate_is_a_difference_of_the_next_list(office: Office, rate: int) -> None:
    event = office.held(date(2025, 4, 8), "王", "李")
    office.pay()
    sheets = office.reprints()
    office.bounce("李")
    set_rate(office, rate)
    assert office.owed() == {"王建国": (0, rate - 80), "李二梅": (1, rate)}
    assert "4月8日（按原标准冲回1天）、4月8日（按新标准计1天）" in office.clerk.get(QUARTER).text
    office.pay()
    assert (office.owed(), office.reprints()[:1]) == ({}, sheets)
    office.bounce("李")
    assert office.owed() == {"李二梅": (1, rate)}
    Event.objects.filter(pk=event.pk).update(hours="上午")
    assert office.owed() == {"王建国": (-0.5, -rate / 2), "李二梅": (0.5, rate / 2)}
    office.pay()
    assert office.owed() == {}
    assert f"实发{rate}.00元" in office.clerk.get(QUARTER).text


@pytest.mark.slow
def test_a_top_up_deducts_the_countys_payment_and_can_be_declined(office: Office) -> None:
    day = date(2025, 4, 8)
    event = office.held(day, "王", "李")
    county = {"payer": "higher", "paid_on": day, "days": 1, "amount": 50}
    Subsidy.objects.create(township=office.town, deputy=office.deputies["王"], **county)
    office.pay()
    set_rate(office, 120)
    office.say("decline", event, "李")
    assert office.owed() == {"王建国": (0, 40)}
    office.say("pay", event, "李")
    assert office.owed() == {"王建国": (0, 40), "李二梅": (0, 40)}


@pytest.mark.slow
def test_a_paid_row_keeps_the_sum_that_was_sent(office: Office) -> None:
    office.held(date(2025, 4, 1), "王")
    office.pay()
    address = f"/registers/subsidies/{Subsidy.objects.get().pk}/edit/"
    for typed in ({"rate": "120"}, {"rate": "120", "amount": "120"}):
        answer = open_form(office.clerk, address, "rate").send(office.clerk, **typed)
        assert "金额和代表不能改" in answer.text
    Subsidy.objects.update(rate=120, amount=120)  # as an earlier release allowed
    open_form(office.clerk, address, "rate").send(office.clerk, rate="80", amount="80")
    assert Subsidy.objects.get().amount == 80
