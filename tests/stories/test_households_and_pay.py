"""A deputy reports a measure from the phone; the clerk pays from a roster without wages."""

from datetime import date

from playwright.sync_api import expect

from daibiao.core.people.models import Identity, Person, Role
from daibiao.core.people.queries import members_on
from daibiao.core.registers.author import Author
from daibiao.records.events.actions import Mark, call_roll
from daibiao.records.households.models import Pairing, PlanMeasure
from daibiao.records.money.models import Subsidy
from tests.stories import visual_checks
from tests.stories.conftest import Desk
from tests.stories.page_walk import visit
from tests.support.builders import a_training

DAY = date(2025, 11, 18)
PAID, WITH_WAGE = 30, 4


def test_a_deputy_reports_a_measure_and_the_clerk_confirms_it(desk: Desk) -> None:
    deputy = Identity.objects.filter(role=Role.DEPUTY).earliest("pk")
    measure = PlanMeasure.objects.filter(done_on=None, plan__township=deputy.township).latest("pk")
    Pairing.objects.filter(household=measure.plan.household).update(deputy=deputy.person)
    desk.open("/m/")
    desk.log_in(deputy.user.username)
    for address in ("/m/charges/", "/m/disputes/new/", f"/m/measures/{measure.pk}/"):
        assert visual_checks.as_text(visit(desk, address)) == "{}"
    with desk.page.expect_response(
        lambda one: "/measures/" in one.url and one.request.method == "POST"
    ):
        desk.page.get_by_role("button", name="记下").click()
    desk.forget_login()
    desk.open("/")
    desk.log_in("maxiaoyun")
    assert visual_checks.as_text(visit(desk, f"/households/{measure.plan.household_id}/")) == "{}"
    reported = desk.page.locator(".measures li", has_text="代表报告已落实")
    reported.get_by_role("button", name="落实了").click()
    expect(desk.page.locator("#main .note").first).to_contain_text("已落实")
    assert PlanMeasure.objects.get(pk=measure.pk).done_on == date(2025, 11, 20)
    assert desk.complaints == []


def test_thirty_are_paid_from_a_roster_without_wages(desk: Desk) -> None:
    """Four presses, and one more for each deputy who has a wage."""
    town = Identity.objects.get(user__username="maxiaoyun").township
    assert town
    training, page = a_training(town, DAY), desk.page
    Person.objects.update(has_fixed_wage=None)
    came = members_on(DAY, town).values_list("pk", flat=True)[: PAID + WITH_WAGE]
    marks = dict.fromkeys(came, Mark(presence="present"))
    call_roll(event=training.event, marks=marks, by=Author.operator())
    desk.open(f"/registers/trainings/{training.pk}/")
    desk.log_in("maxiaoyun")
    page.locator("#main").get_by_role("link", name="误工补贴").click()
    assert (
        visual_checks.as_text(visit(desk, "/registers/subsidies/period/?of=2025&months=10-12"))
        == "{}"
    )
    page.get_by_label("全选").check()
    for place in range(WITH_WAGE):
        page.locator(".names label").nth(place).click()
    desk.submit("保存", exact=True)
    for question in desk.page.get_by_label("误工时长还没有确认").all():
        question.check()
    desk.submit("登记已发放")
    assert Subsidy.objects.filter(event=training.event, standing="confirmed").count() == PAID
    assert desk.complaints == []
