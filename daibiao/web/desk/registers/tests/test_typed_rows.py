"""A row typed into a list is saved once and as its form saves it, or refused with a reason."""

import json
import re
from dataclasses import dataclass, field
from datetime import date
from html import unescape
from typing import Any

import pytest
from django.test import Client

from daibiao.core.audit.models import Entry
from daibiao.core.people.models import Role
from daibiao.core.places.models import Township
from daibiao.core.registers.row_creation import record
from daibiao.lib.date_ranges import is_year_only
from daibiao.records.catalogue import REGISTERS
from daibiao.records.households.models import Household, Pairing, Visit
from daibiao.records.matters.feedback import reopen_opinion
from daibiao.records.matters.models import Dispute, Opinion, Suggestion
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_home,
    a_township,
    a_unit,
    a_village,
    an_account,
)

pytestmark = [pytest.mark.django_db, pytest.mark.today("2025-11-20")]
VISIT = {"deputy": "王建国", "visited_on": "1118", "head": "梁玉花", "matter": "看秋收", "form": ""}
SUGGESTION = {"received_on": "3月1日", "lead": "王建国", "title": "关于修桥的建议"}
ROWS = {
    "visits": VISIT,
    "receptions": {"event__held_on": "1110", "event__home": "柳湾村代表之家", "visitors": "7"},
    "opinions": {"received_on": "1110", "speaker": "赵金锁", "content": "路灯不亮\n水渠堵了"},
    "disputes": {"found_on": "1110", "parties": "赵金锁、钱满囤", "facts": "地界不清"},
    "suggestions": SUGGESTION,
}


@dataclass
class Table:
    town: Township
    client: Client
    page: dict[str, str] = field(default_factory=lambda: {"shown": ""})

    def send(self, slug: str, status: int = 200, **values: Any) -> str:
        answer = self.client.post(
            f"/registers/{slug}/typed/", {"town": self.town.pk, **self.page, **values}
        )
        assert answer.status_code == status, answer.text
        return unescape(answer.text)

    def change(self, slug: str, row: str, status: int = 200, **values: Any) -> str:
        """Send changed cells of the row that an earlier answer drew."""
        key, seen = self.key_and_seal(row)
        return self.send(slug, status, row=key, seen=seen, **values)

    @staticmethod
    def key_and_seal(row: str) -> tuple[str, str]:
        key, seen = re.findall(r'data-row="(\d+)" data-seen="(.*?)">', unescape(row))[0]
        return key, seen


def table_of(town: Township, role: Role) -> Table:
    client = Client()
    client.force_login(an_account(role, town))
    return Table(town, client)


@pytest.fixture
def table() -> Table:
    town = a_township()
    household = Household(township=town, head="梁玉花", village=a_village(town))
    Pairing.objects.create(
        household=record(row=household, by=OPERATOR), deputy=a_deputy(town), since=date(2025, 1, 1)
    )
    a_home(town)
    a_unit(town, "水利站")
    return table_of(town, Role.CLERK)


@pytest.mark.parametrize("register", [r for r in REGISTERS if r.typed_fields], ids=lambda r: r.slug)
def test_a_row_is_registered_and_listed_for_correction(table: Table, register: Any) -> None:
    assert "已登记" in table.send(register.slug, ticket="a", **ROWS[register.slug])
    page = table.client.get(f"/registers/{register.slug}/").text
    assert f'data-row="{register.model.objects.get().pk}"' in page
    table.client.post("/households/names/", {"hide": "1"})
    page = table.client.get(f"/registers/{register.slug}/").text
    assert not any(name in page for name in ("梁玉花", "赵金锁", "钱满囤"))


def test_a_visit_finds_its_household_and_takes_the_forms_defaults(table: Table) -> None:
    row = table.send("visits", ticket="a", **VISIT)
    visit = Visit.objects.get()
    assert (visit.household.head, visit.form, visit.visited_on.day) == ("梁玉花", "home", 18)
    assert all(f">{words}<" in row for words in ("柳湾村", "入户走访", "联系户"))


def test_a_row_without_a_day_does_not_get_today(table: Table) -> None:
    assert 'data-wrong="visited_on"' in table.send("visits", 422, **VISIT | {"visited_on": ""})
    assert not Visit.objects.exists()


def test_a_second_send_corrects_the_first_and_doubles_nothing(table: Table) -> None:
    table.send("visits", ticket="a", **VISIT)
    table.send("visits", ticket="a", **VISIT | {"matter": "看秋收和用工"})
    assert [*Visit.objects.values_list("matter", "form")] == [("看秋收和用工", "home")]


def test_the_same_row_again_is_asked_about(table: Table) -> None:
    table.send("visits", ticket="a", **VISIT)
    (mark,) = re.findall('data-question="(.*?)"', table.send("visits", 422, ticket="b", **VISIT))
    table.send("visits", ticket="c", **VISIT | {"visited_on": "1119"})
    table.send("visits", ticket="b", confirmed=mark, **VISIT)
    assert Visit.objects.count() == 3


def test_another_persons_edit_is_merged_or_put_to_the_clerk(table: Table) -> None:
    row = table.send("visits", ticket="a", **VISIT)
    table.change("visits", row, matter="看春耕")
    table.change("visits", row, visited_on="1117")
    refused = table.change("visits", row, 409, matter="看夏收")
    assert "刚被改成“看春耕”" in refused
    table.change("visits", refused, matter="看夏收")
    assert [*Visit.objects.values_list("matter", "visited_on__day")] == [("看夏收", 17)]


def test_only_the_ticket_that_made_a_row_undoes_it(table: Table) -> None:
    row = table.send("visits", ticket="a", **VISIT)
    table.change("visits", row, 409, undo="1", ticket="b")
    assert Visit.objects.get().standing == "confirmed"
    table.send("visits", ticket="a", undo="1")
    assert Visit.objects.get().standing == "void"


def undo(table: Table, slug: str, row: str, status: int = 200) -> str:
    return table.change(slug, row, status, undo="1", act=re.findall(r'data-act="(\w+)"', row)[0])


@pytest.mark.slow
def test_undo_spares_what_another_has_done_since(table: Table) -> None:
    row = table.send("opinions", ticket="a", **ROWS["opinions"])
    table_of(table.town, Role.PRESIDIUM).change("opinions", row, content="路灯不亮")
    assert "没有撤销：此后已有" in undo(table, "opinions", row, 409)
    table.send("opinions", 409, ticket="a", undo="1")
    assert Opinion.objects.get().standing == "confirmed"


@pytest.mark.slow
def test_undo_takes_back_what_a_correction_implied_and_then_the_row(table: Table) -> None:
    row = table.send("suggestions", ticket="a", **SUGGESTION)
    before = Suggestion.objects.values().get()
    wrong = {"replied_on": "6月2日", "result_class": "A", "satisfaction": "满意"}
    asked = table.change("suggestions", row, 422, **wrong)
    marks = re.findall(r'data-question="(.*?)"', asked)
    answered = table.change("suggestions", row, confirmed=marks, **wrong)
    assert Suggestion.objects.get().handed_over_on
    for _ in range(2):
        undo(table, "suggestions", answered)
        assert Suggestion.objects.values().get() == before
    undo(table, "suggestions", row)
    assert Suggestion.objects.get().standing == "void"


def test_a_head_of_no_household_is_asked_about(table: Table) -> None:
    misspelt = VISIT | {"head": "梁玉华"}
    asked = table.send("visits", 422, ticket="a", **misspelt)
    assert "改成 梁玉花" in asked
    assert "不是日期" in table.send("visits", 422, ticket="a", **VISIT | {"head": "6.2"})
    assert not Visit.objects.exists()
    marks = re.findall(r'data-question="(.*?)"', asked)
    assert "不是联系户" in table.send("visits", ticket="a", confirmed=marks, **misspelt)
    assert "不是联系户" not in table.send("visits", ticket="b", **VISIT)


def test_a_row_is_saved_only_in_the_town_whose_list_was_open(table: Table) -> None:
    row = table.send("visits", ticket="a", **VISIT)
    other = table_of(a_township(code="shuiyuan", name="水源镇"), Role.CLERK)
    assert "换了乡镇" in Table(table.town, other.client).send("visits", 422, **VISIT)
    other.change("visits", row, 404, matter="别镇改的")
    other.send("visits", 404, ticket="a", undo="1")
    assert [*Visit.objects.values_list("matter", "standing")] == [("看秋收", "confirmed")]


def test_households_are_offered_only_to_who_may_see_them_and_that_is_logged(table: Table) -> None:
    def heads(asker: Table) -> list[str]:
        values = {"town": table.town.pk, "households_of": "王建国"}
        return list(asker.client.post("/registers/visits/typed/", values).json()["heads"])

    assert heads(table_of(table.town, Role.PRESIDIUM)) == []
    assert "梁玉花" not in str(table.client.get("/registers/visits/typed/").json())
    assert heads(table) == heads(table) == ["梁玉花"]
    assert Entry.objects.filter(verb="show").count() == 1


def test_a_unit_is_copied_from_paper_with_its_signer(table: Table) -> None:
    values = SUGGESTION | {"lead_unit": "水利站", "ticket": "a"}
    assert "批示人" in table.send("suggestions", 422, **values)
    table.send("suggestions", decided_by="陈志远", **values)
    assert Suggestion.objects.get().lead_unit.name == "水利站"
    assert "据陈志远纸质批示登记" in Entry.objects.latest("pk").actor_name


@pytest.mark.slow
def test_only_the_clerk_lifts_secrecy_in_a_cell_and_is_asked(table: Table) -> None:
    chair, (yes, no) = table_of(table.town, Role.PRESIDIUM), "是否"
    row = chair.send("opinions", ticket="a", **ROWS["opinions"], secret=yes)
    assert "只有本乡镇人大干事能取消" in chair.change("opinions", row, 422, ticket="b", secret=no)
    asked = table.change("opinions", row, 422, ticket="c", secret=no)
    assert Opinion.objects.get().secret
    (mark,) = re.findall('data-question="(.*?)"', asked)
    table.change("opinions", row, ticket="c", secret=no, confirmed=mark)
    assert Opinion.objects.get().speaker == "赵金锁"


def test_a_guess_typed_elsewhere_has_another_digest(table: Table) -> None:
    same_words = {**ROWS["opinions"], "content": "赵金锁"}
    rows = [table.send("opinions", **same_words | {"received_on": day}) for day in ("1110", "1111")]
    pages = [table.client.get(f"/registers/opinions/{key}/edit/").text for key in opinion_keys()]
    seals = [re.findall(r'data-seen="(.*?)">', row)[0] for row in rows]
    forms = [unescape(re.findall(r'name="seen" value="(.*?)"', page)[0]) for page in pages]
    for drawn in (seals, forms):
        digests = {json.loads(seal)[name] for seal in drawn for name in ("speaker", "content")}
        assert len(digests) == 4


def opinion_keys() -> list[int]:
    return [*Opinion.objects.values_list("pk", flat=True)]


def marks_in(answer: str) -> list[str]:
    return re.findall(r'data-question="(.*?)"', answer)


def test_a_reader_gets_no_cell_to_type_into(table: Table) -> None:
    Township.objects.update(county=a_county())
    table.town.refresh_from_db()
    table.send("visits", ticket="a", **VISIT)
    table.client.force_login(an_account(Role.COUNTY, table.town))
    page = table.client.get("/registers/visits/").text
    assert "看秋收" in page
    assert "data-open" not in page


def test_a_cell_with_a_starred_telephone_is_corrected_and_keeps_the_number(table: Table) -> None:
    row = table.send("opinions", **ROWS["opinions"] | {"content": "路灯不亮，电话13909311234"})
    assert "13909311234" not in row
    table.change("opinions", row, content="路灯坏了，电话139****1234")
    assert Opinion.objects.get().content == "路灯坏了，电话13909311234"


def test_a_telephone_with_spaces_is_not_put_back_at_a_guess(table: Table) -> None:
    row = table.send("opinions", **ROWS["opinions"] | {"content": "电话139 0931 1234，路灯不亮"})
    assert "用“修改”" in table.change("opinions", row, 422, content="电话139****1234，路灯坏了")


@pytest.mark.parametrize("words", ["调解成功", "已化解"])
def test_a_dispute_takes_the_paper_books_words(table: Table, words: str) -> None:
    values = ROWS["disputes"] | {"found_on": "3。5", "outcome": words, "settled_on": "3.9"}
    table.send("disputes", **values)
    assert [*Dispute.objects.values_list("found_on", "outcome")] == [(date(2025, 3, 5), "settled")]


def test_a_cell_has_a_limit_in_words(table: Table) -> None:
    values = ROWS["opinions"] | {"content": "长" * 10_001}
    assert "一格最多10000个字" in table.send("opinions", 422, **values)


@pytest.mark.today("2026-01-04")
def test_in_january_a_nearly_empty_list_leads_on_into_last_year(table: Table) -> None:
    assert "记在2025年" in table.send("visits", ticket="a", **VISIT)
    for query in ("", "?q=秋收"):
        page = table.client.get(f"/registers/visits/{query}").text
        assert page.index("以下是2025年的") < page.index("看秋收")
    assert "看秋收" not in table.client.get("/registers/visits/?year=2026").text


HEARD = {"received_on": "1110", "content": "路灯不亮"}
HANDED = {"unit": "水利站", "handed_over_on": "1112"}
CLOSED = {"resulted_on": "1118", "answer": "换了灯", "satisfaction": "满意"}
COMPARED = ("route", "unit__name", "handed_over_on", "result", "resulted_on", "answer", "told_on")


@pytest.mark.slow
def test_an_opinions_line_goes_from_receipt_to_feedback(table: Table) -> None:
    row = table.send("opinions", **HEARD)
    assert "交办单" not in row
    row = table.change("opinions", row, **HANDED)
    assert all(words in row for words in ("办理中", "交办单", "要求12月12日前办结"))
    assert Opinion.objects.get().routed_on == date(2025, 11, 12)
    assert "已办结，已反馈" in table.change("opinions", row, **CLOSED)
    table.send("opinions", **HEARD | HANDED | CLOSED | {"received_on": "1111"})
    by_steps, at_once = Opinion.objects.values_list(*COMPARED)
    assert by_steps == at_once
    assert at_once[:5] == ("township", "水利站", date(2025, 11, 12), "closed", date(2025, 11, 18))


def test_the_day_of_a_hand_over_is_asked_for_unless_the_line_leaves_no_doubt(table: Table) -> None:
    asked = table.send("opinions", 422, **HEARD, unit="水利站")
    assert "改成 2025年11月20日" in asked
    table.send("opinions", **HEARD | {"received_on": "今天"}, unit="水利站")
    table.send("opinions", **HEARD, **CLOSED, unit="水利站")
    closed, today = (row.handed_over_on for row in Opinion.objects.all())
    assert (is_year_only(closed), today) == (True, date(2025, 11, 20))


def test_an_old_hand_over_gets_no_deadline_that_nobody_set(table: Table) -> None:
    table.send("opinions", **HEARD | {"received_on": "3.1"}, **HANDED | {"handed_over_on": "3.2"})
    assert Opinion.objects.get().due_on is None


@pytest.mark.parametrize(
    ("words", "route", "result"),
    [("当场答复", "on_spot", "answered"), ("上报县级", "county", "open")],
)
@pytest.mark.parametrize("is_stored", [False, True])
def test_the_units_cell_may_name_a_route(
    table: Table, words: str, route: str, result: str, *, is_stored: bool
) -> None:
    today = HEARD | {"received_on": "今天"}
    if is_stored:
        table.change("opinions", table.send("opinions", **today), unit=words)
    else:
        table.send("opinions", **today, unit=words)
    assert [*Opinion.objects.values_list("route", "result", "unit")] == [(route, result, None)]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wrong", "mend"),
    [
        ({"handed_over_on": "1115"}, {"handed_over_on": "1112"}),
        ({"unit": "柳湾村村委会"}, {"unit": "水利站"}),
        ({"resulted_on": "1118"}, {"resulted_on": ""}),
        ({"unit": "村组办理"}, {"unit": "水利站"}),
        ({"unit": "当场答复", "handed_over_on": ""}, HANDED),
    ],
)
def test_a_corrected_line_equals_one_typed_rightly(
    table: Table, wrong: dict[str, str], mend: dict[str, str]
) -> None:
    a_unit(table.town, "柳湾村村委会")
    table.change("opinions", table.send("opinions", **HEARD), **HANDED)
    row = table.send("opinions", **HEARD | {"received_on": "1111"})
    row = table.change("opinions", row, **HANDED | wrong)
    table.change("opinions", row, **mend)
    right, corrected = Opinion.objects.values_list(*COMPARED, "due_on")
    assert corrected == right


@pytest.mark.slow
def test_emptying_the_unit_asks_and_then_takes_the_hand_over_back(table: Table) -> None:
    row = table.change("opinions", table.send("opinions", **HEARD), **HANDED)
    marks = marks_in(table.change("opinions", row, 422, unit=""))
    assert "待定处理方式" in table.change("opinions", row, unit="", confirmed=marks)
    assert [*Opinion.objects.values_list("route", "handed_over_on", "due_on")] == [("", None, None)]


@pytest.mark.slow
def test_a_later_round_is_shown_but_not_typed_over(table: Table) -> None:
    row = table.send("opinions", **HEARD | HANDED)
    row = table.change("opinions", row, **CLOSED | {"satisfaction": "不满意"})
    reopen_opinion(opinion=Opinion.objects.get(), why="没修好", on=date(2025, 11, 20), by=OPERATOR)
    row = table.change("opinions", row)
    assert "正在重新办理" in row
    assert 'data-name="resulted_on" data-open' not in row
    assert 'data-name="content" data-open' in row


@pytest.mark.slow
def test_a_suggestion_is_found_by_its_number_and_answered_in_three_cells(table: Table) -> None:
    for number, title in (("7", "修桥"), ("12", "修渠")):
        values = SUGGESTION | {"number": number, "title": title, "lead_unit": "水利站"}
        table.send("suggestions", decided_by="陈志远", **values)
    for words in ("第12号", "012", "12"):
        page = table.client.get("/registers/suggestions/", {"q": words}).text
        assert ("修桥" in page, "修渠" in page) == (False, True)
    reply = {"replied_on": "6.2", "result_class": "A", "satisfaction": "满意"}
    assert "已办结" in table.change("suggestions", page, **reply)


def test_a_unit_near_a_known_one_is_offered_or_confirmed_in_its_row(table: Table) -> None:
    values = HEARD | HANDED | {"unit": "水力站"}
    asked = table.send("opinions", 422, **values)
    assert "改成 水利站" in asked
    table.send("opinions", confirmed=marks_in(asked), **values)
    assert Opinion.objects.get().unit.name == "水力站"


@pytest.mark.slow
@pytest.mark.today("2026-01-04")
def test_a_day_without_a_column_is_asked_for_and_taken(table: Table) -> None:
    row = table.send("opinions", **HEARD | HANDED)
    assert 'data-cell="told_on"' in table.change("opinions", row, 422, **CLOSED)
    assert "已反馈" in table.change("opinions", row, told_on="12.26", **CLOSED)
    clash = table.change("opinions", row, 409, told_on="12.27")
    table.change("opinions", clash, told_on="12.27")
    assert Opinion.objects.get().told_on == date(2025, 12, 27)


def test_visitors_in_a_row_of_the_rota_that_is_still_to_come_are_asked_about(table: Table) -> None:
    row = table.send("receptions", event__held_on="2025年12月15日")
    assert "还没到" in table.change("receptions", row, 422, visitors="7")


def test_a_confidential_slip_waits_for_its_summary(table: Table) -> None:
    row = table.send("opinions", **HEARD | HANDED | {"secret": "是"})
    (address,) = re.findall('book-slip.*?href="(.*?)"', row)
    assert "/summary/" in table.client.get(address).text
