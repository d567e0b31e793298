"""Homes, groups, households, plans and findings in January: each change has its day."""

import html
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from daibiao.core.people.models import Group, GroupRole, Role, User
from daibiao.core.places.actions import set_report_year
from daibiao.core.places.models import Home, ReportYear, Township
from daibiao.core.registers.actions import save
from daibiao.core.registers.row_creation import record
from daibiao.figures.codes import require_figure
from daibiao.figures.count import count
from daibiao.figures.rows import list_counted_rows
from daibiao.figures.series import by_part
from daibiao.lib.periods import Period
from daibiao.office.exports.sheet import sheet_of
from daibiao.papers.reports.drafts.signed_text import as_stored
from daibiao.papers.reports.models import Edition
from daibiao.papers.reports.queries import draft_of_report
from daibiao.papers.reports.review.stored import review_of
from daibiao.papers.reports.signing.editions import dump_figures, freeze_figure
from daibiao.papers.reports.signing.sign_off import SignOff, sign_off
from daibiao.papers.reports.tests.drafting import drafted
from daibiao.records.homes.actions import demand_equipment
from daibiao.records.homes.models import Equipment
from daibiao.records.households.models import AssistancePlan, Household, IncomeSurvey, Pairing
from daibiao.records.households.models.households import REGISTER as HOUSEHOLDS
from daibiao.records.money.models import FundEntry, Subsidy
from daibiao.records.plans.models import PlanItem
from daibiao.records.supervision.models import Appraisal, Finding, FollowUp, LivelihoodProject
from daibiao.web.desk.homes.check_form import result_name
from daibiao.web.desk.households.forms import IncomeForm
from tests.support.builders import (
    OPERATOR,
    a_county,
    a_deputy,
    a_home,
    a_report,
    a_township,
    a_training,
    an_account,
    an_end,
)
from tests.support.file_texts import text_of
from tests.support.forms import confirm_questions, form_having, forms_in, open_form
from tests.support.html import unindented

pytestmark = [pytest.mark.django_db, pytest.mark.today("2026-01-06")]
TODAY = date(2026, 1, 6)
SINCE_TODAY = {"change_kind": "since", "changed_on": "今天"}


@pytest.fixture
def town() -> Township:
    return a_township(county=a_county())


def both_years(code: str) -> list[Any]:
    figure = require_figure(code)
    periods = (Period.year(2025), Period.year(2026))
    return [count(Township.objects.all(), period, [figure])[code].value for period in periods]


def text_after(client: Client, answer: Any) -> str:
    assert answer.status_code == 302
    return page_text(client, answer["Location"])


def page_text(client: Client, page: str) -> str:
    return html.unescape(unindented(client.get(page).text))


def submit(client: Client, page: str, having: str, **typed: Any) -> Any:
    return open_form(client, page, having).send(client, **typed)


def a_household(town: Township, **more: Any) -> Household:
    return record(row=Household(township=town, head="王来福", **more), by=OPERATOR)


def a_group(town: Township, **parts: str) -> Group:
    group = record(row=Group(township=town, name="第四代表小组"), by=OPERATOR)
    for name, part in parts.items():
        role = GroupRole(group=group, person=a_deputy(town, name), part=part)
        save(row=role, township=town.pk, by=OPERATOR)
    return group


def logged_in(role: Role, town: Township) -> Client:
    client = Client()
    client.force_login(an_account(role, town))
    return client


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slug", "title", "first_day", "code"),
    [
        ("groups", "name", "founded_on", "groups.count"),
        ("homes", "name", "opened_on", "homes.built"),
        ("households", "head", "since", "households.linked"),
    ],
)
def test_a_first_day_is_left_empty_while_setting_up_and_later_asked_for(
    clerk: Client, slug: str, title: str, first_day: str, code: str
) -> None:
    page = f"/registers/{slug}/new/"
    assert open_form(clerk, page, title).value(first_day) == ""
    submit(clerk, page, title, **{title: "张甲"})
    assert both_years(code) == [1, 1]
    with time_machine.travel(timezone.now() + timedelta(days=31)):
        clerk.force_login(User.objects.earliest("pk"))
        assert "以前各年的统计也会算上它" in submit(clerk, page, title, **{title: "李乙"}).text
        submit(clerk, page, title, **{title: "李乙", first_day: "2026-01-02"})
        assert both_years(code) == [1, 2]


@pytest.mark.parametrize(("answer", "counts"), [("今天新增", [1, 2]), ("以前就有", [2, 2])])
def test_a_town_that_came_with_last_years_records_is_asked_at_once_with_two_buttons(
    clerk: Client, answer: str, counts: list[int]
) -> None:
    page = "/registers/homes/new/"
    submit(clerk, page, "name", name="张甲")
    a_training(Township.objects.get())
    asked = form_having(submit(clerk, page, "name", name="李乙"), page, "name")
    assert both_years("homes.built") == [1, 1]
    button = next(one for one in asked.controls if one.text == answer)
    assert asked.send(clerk, **{button.get("name"): button.get("value")}).status_code == 302
    assert both_years("homes.built") == counts


@pytest.mark.slow
def test_a_first_leader_is_not_dated_today_unasked(town: Township, clerk: Client) -> None:
    submit(clerk, "/registers/groups/new/", "name", name="第一代表小组")
    page, leader = f"/registers/groups/{Group.objects.get().pk}/edit/", a_deputy(town).name
    assert "“组长”有改动" in submit(clerk, page, "leader", leader=leader).text
    assert "请填从哪天起" in submit(clerk, page, "leader", leader=leader, change_kind="since").text
    submit(clerk, page, "leader", leader=leader, change_kind="all_along")
    assert both_years("groups.leaders") == [1, 1]


@pytest.mark.slow
def test_a_counted_cell_changes_from_a_day_or_was_wrong_all_along(
    town: Township, clerk: Client
) -> None:
    page = f"/registers/households/{a_household(town, status='monitored', members=4).pk}/edit/"
    unanswered = submit(clerk, page, "status", status="general")
    assert (unanswered.status_code, both_years("households.monitored")) == (422, [1, 1])
    assert "“农户类型”有改动" in unanswered.text

    answer = submit(clerk, page, "status", status="general", members="3", **SINCE_TODAY)
    assert "2026年1月6日起，农户类型由“监测户”变为“一般户”" in text_after(clerk, answer)
    assert both_years("households.monitored") == [1, 0]
    assert both_years("households.linked@status=general") == [0, 1]
    assert both_years("households.members") == [4, 3]
    towns, year = Township.objects.all(), Period.year(2025)
    parts = by_part(require_figure("households.linked"), towns, year, HOUSEHOLDS.column("status"))
    assert [part.label for part in parts] == ["监测户"]
    (row,) = list_counted_rows(require_figure("households.members"), towns, year, slice(0, 9))
    assert row.gives == 4
    assert "监测户" in next(iter(sheet_of(HOUSEHOLDS, town, 2025, OPERATOR).table.rows)).cells

    submit(clerk, page, "skill", skill="果树修剪", change_kind="all_along")
    assert both_years("households.skills") == [1, 1]
    submit(clerk, page, "status", status="lifted", change_kind="since", changed_on="2025-06-01")
    assert both_years("households.lifted") == [1, 0]
    assert both_years("households.linked@status=general") == [0, 1]


def test_a_deputy_who_joins_the_party_was_no_member_last_year(
    town: Township, clerk: Client
) -> None:
    page = f"/registers/deputies/{a_deputy(town).mandates.get().pk}/edit/"
    changed = {"person__party": "cpc", "person__has_fixed_wage": "yes", **SINCE_TODAY}
    submit(clerk, page, "person__party", **changed)
    assert both_years("deputies.party_members") == [0, 1]
    assert both_years("deputies.no_fixed_wage") == [1, 0]


def test_a_second_end_of_one_mandate_names_the_first(town: Township, clerk: Client) -> None:
    an_end(a_deputy(town).mandates.get(), date(2025, 6, 1))
    answer = submit(
        clerk, "/registers/mandate-changes/new/", "deputy", deputy="王建国", happened_on="今天"
    )
    assert "已经登记过（2025年6月1日" in answer.text
    assert both_years("deputies.persons") == [0, 0]


def test_an_undated_household_stays_counted_when_it_gets_its_first_deputy(
    town: Township, clerk: Client
) -> None:
    page = f"/households/{a_household(town).pk}/"
    submit(
        clerk,
        page,
        "pairing-deputy",
        **{"pairing-deputy": a_deputy(town).pk, "pairing-since": "今天"},
    )
    assert (both_years("households.linked"), both_years("households.deputies")) == ([1, 1], [0, 1])


@pytest.mark.slow
def test_a_period_reads_the_last_check_before_its_end(town: Township, clerk: Client) -> None:
    home = a_home(town)
    result = result_name(demand_equipment(township=town, items=["电脑"], by=OPERATOR).items.get())
    record(row=Equipment(home=home, item="电脑", condition="broken"), by=OPERATOR)
    page = f"/homes/{home.pk}/inspection/"
    submit(clerk, page, result, **{result: "has"}, checked_on="今天")
    assert both_years("homes.equipped") == [0, 1]
    assert not open_form(clerk, page, result).value(result)
    submit(clerk, page, result, **{result: "missing"}, checked_on="今天")
    assert both_years("homes.equipped") == [0, 0]
    submit(clerk, page, result, **{result: "has", "checked_on": "2025-12-20"})
    assert both_years("homes.equipped") == [1, 0]


@pytest.mark.slow
def test_a_home_is_opened_and_accepted_by_dated_steps(town: Township, clerk: Client) -> None:
    submit(clerk, "/registers/homes/new/", "name", name="上堡村代表之家", state="planned")
    home = Home.objects.get()
    assert home.opened_on is None
    steps = f"/registers/homes/{home.pk}/step/"
    submit(clerk, f"{steps}open/", "opened_on", opened_on="2025-12-01")
    page = text_after(clerk, submit(clerk, f"{steps}accept/", "changed_on", changed_on="今天"))
    assert (both_years("homes.built"), both_years("homes.accepted")) == ([1, 1], [0, 1])
    assert all(part in page for part in ("现任代表", "历史", "2026年使用情况"))
    sheet = text_of(clerk.get(f"/registers/homes/{home.pk}/sheet/docx/").getvalue())
    assert "2026年1月6日起，建设情况为验收合格" in sheet


@pytest.mark.slow
def test_one_typed_income_leaves_the_others(town: Township, clerk: Client) -> None:
    household = a_household(town)
    stored = {"wage": 1, "business": 27000, "transfer": 1800, "consented_on": date(2025, 12, 1)}
    survey = IncomeSurvey(household=household, year=2025, **stored)
    save(row=survey, township=town.pk, by=OPERATOR)
    page = f"/households/{household.pk}/"
    clerk.post(f"/registers/households/{household.pk}/show/")
    forms = forms_in(clerk.get(page), page)
    correction, new = (form for form in forms if form.action.endswith("/income/"))
    assert (new.value("income-year"), Decimal(correction.value("income-business"))) == (
        "2025",
        27000,
    )
    a_training(town)  # a colleague writes while the page is open
    shown = text_after(clerk, new.send(clerk, **{"income-wage": "8000"}))
    survey.refresh_from_db()
    assert {name: getattr(survey, name) for name in stored} == stored | {"wage": 8000}
    assert "更正2025年收入" in shown
    submit(clerk, page, "income-shows_stored", **{"income-transfer": ""})
    survey.refresh_from_db()
    assert (survey.wage, survey.transfer) == (8000, None)


@pytest.mark.slow
@pytest.mark.parametrize("reported", [0, 1, 2])
def test_a_measure_done_in_january_leaves_last_year_and_can_be_taken_back(
    town: Township, clerk: Client, reported: int
) -> None:
    household = a_household(town)
    plan = AssistancePlan(township=town, household=household, head="王来福", measures_done=reported)
    plan.approved_on = date(2025, 3, 1)
    record(row=plan, measures=("苗木", "技术", "销路"), by=OPERATOR)
    page = f"/households/{household.pk}/"
    submit(clerk, page, "done_on")
    assert AssistancePlan.objects.get().measures_done == reported + 1
    assert both_years("assistance.measures_done")[0] == reported
    assert f"现记已落实{reported}项" in text_after(clerk, submit(clerk, page, "undo"))
    assert not plan.measures.exclude(done_on=None).exists()
    submit(clerk, page, "done_on", done_on="2025-12-31")
    assert both_years("assistance.measures_done")[0] == max(reported, 1)


def test_the_income_of_a_household_counts_once_it_is_linked(town: Township) -> None:
    household = a_household(town, listed_on=TODAY)
    for year in (2025, 2026):
        survey = IncomeSurvey(household=household, year=year, consented_on=TODAY)
        survey.wage = survey.business = survey.property = survey.transfer = Decimal(100)
        save(row=survey, township=town.pk, by=OPERATOR)
    assert both_years("households.surveyed") == [0, 1]
    assert both_years("households.income") == [0, 400]


@pytest.mark.slow
def test_a_deputy_in_two_groups_is_named_on_saving(town: Township, clerk: Client) -> None:
    a_group(town, 王建国="member")
    a_deputy(town, "李玉梅")
    answer = submit(clerk, "/registers/groups/new/", "name", name="第五代表小组", members="李玉梅")
    assert "别的小组" not in text_after(clerk, answer)
    page = f"/registers/groups/{Group.objects.latest('pk').pk}/edit/"
    answer = submit(clerk, page, "name", members="李玉梅、王建国", **SINCE_TODAY)
    assert "王建国（第四代表小组）同时还在别的小组" in text_after(clerk, answer)


def test_a_new_home_is_not_idle(town: Township, clerk: Client) -> None:
    a_home(town)
    submit(clerk, "/registers/homes/new/", "name", name="东坡村代表之家")
    listed = clerk.get("/homes/").context
    assert len(listed["lines"]) == 2
    assert [line.home.name for line in listed["idle"]] == ["柳湾村代表之家"]


def test_a_finding_says_that_its_unit_is_not_told(clerk: Client) -> None:
    assert "不会发给这个单位" in page_text(clerk, "/registers/findings/new/")


@pytest.mark.slow
def test_a_unit_says_whether_it_has_finished(town: Township) -> None:
    unit = logged_in(Role.UNIT, town)
    project = LivelihoodProject(
        township=town, name="文化广场修缮", collected_on=date(2025, 1, 8), candidate=True,
        chosen=True, progress=50, unit="村镇建设办",
    )  # fmt: skip
    page = f"/unit/items/project/{record(row=project, by=OPERATOR).pk}/"
    assert submit(unit, page, "outcome", outcome="停工，已完成六成").status_code == 422
    answer = submit(
        unit, page, "outcome", outcome="停工", stage="going_on", progress="60", on=str(TODAY)
    )
    assert "还在办（进度60%）" in text_after(unit, answer)
    project.refresh_from_db()
    assert (project.progress, project.completed_on) == (60, None)
    submit(unit, page, "outcome", outcome="已完工", stage="done", on=str(TODAY))
    project.refresh_from_db()
    assert (project.progress, project.completed_on) == (100, TODAY)


@pytest.mark.slow
def test_funds_start_without_a_home_and_offer_last_years_balance(
    town: Township, clerk: Client
) -> None:
    line = FundEntry(township=town, entered_on=date(2025, 3, 1), text="拨入", income=31500)
    line.home = a_home(town)
    record(row=line, by=OPERATOR)
    submit(
        clerk,
        "/registers/funds/new/",
        "text",
        text="印制人代会材料",
        expense="2400",
        entered_on="今天",
    )
    assert FundEntry.objects.latest("pk").home is None
    listed = clerk.get("/registers/funds/")
    submit(clerk, listed.context["balance"].carry_url, "text")
    assert both_years("funds.balance") == [31500, 29100]
    listed = page_text(clerk, "/registers/funds/")
    assert ("结余29,100元" in listed, "登记上年结转" in listed) == (True, False)


@pytest.mark.slow
def test_done_means_that_it_has_a_day(town: Township, clerk: Client) -> None:
    typed = {"problem": "反馈不及时", "found_on": "今天", "due_on": "3月底"}
    text_after(clerk, submit(clerk, "/registers/findings/new/", "problem", **typed))
    finding = Finding.objects.get()
    assert finding.due_on == date(2026, 3, 31)
    edit = f"/registers/findings/{finding.pk}/edit/"
    assert "将按今天登记" in confirm_questions(clerk, open_form(clerk, edit, "state"), state="done")
    assert both_years("findings.closed") == [0, 1]
    submit(clerk, edit, "state", state="open", due_on="今天")
    assert both_years("findings.closed") == [0, 0]

    step = f"/registers/findings/{finding.pk}/step/close/"
    item = PlanItem(township=town, year=2025, due="12月", content="年终总结")
    record(row=item, by=OPERATOR)
    desk = clerk.get("/due/").text
    assert (step in desk, f"/plans/{item.pk}/done/" in desk) == (True, True)
    submit(clerk, step, "closed_on", closed_on="今天")
    finding.refresh_from_db()
    assert (finding.state, finding.closed_on) == ("done", TODAY)


@pytest.mark.slow
@pytest.mark.parametrize("form", ["edit/", "step/lead/"])
def test_a_replaced_leader_stays_a_member(town: Township, clerk: Client, form: str) -> None:
    group = a_group(town, 林国栋="leader", 张成林="member")
    address = f"/registers/groups/{group.pk}/{form}"
    submit(clerk, address, "leader", leader="张成林", **SINCE_TODAY)
    parts = [
        {role.person.name: role.part for role in group.roles.all() if role.runs_on(day)}
        for day in (date(2025, 12, 31), TODAY)
    ]
    assert parts == [
        {"林国栋": "leader", "张成林": "member"},
        {"林国栋": "member", "张成林": "leader"},
    ]


@pytest.mark.slow
def test_a_save_that_moves_a_signed_figure_says_so(town: Township, clerk: Client) -> None:
    a_training(town)
    page, title = "/registers/trainings/new/", "event__title"
    submit(clerk, page, title, event__title="法律培训", event__held_on="今天")
    report = a_report(town, "青山镇2025年工作报告\n组织培训XX场次。")
    sign_off(report=report, wish=SignOff(version=report.version), by=OPERATOR)
    assert "已定稿" not in text_after(
        clerk, submit(clerk, page, title, event__title="养殖培训", event__held_on="今天")
    )
    late = submit(clerk, page, title, event__title="冬训", event__held_on="2025-12-20")
    assert "由1变为2（定稿时为1）" in text_after(clerk, late)
    assert "定稿后变了1处" in page_text(clerk, f"/report/{report.pk}/side/")
    assert "现在 2" in page_text(clerk, f"/report/{report.pk}/editions/1/")
    year = ReportYear(township=town, year=2025, first=date(2025, 1, 1), cut_off=date(2025, 12, 31))
    set_report_year(report_year=year, by=OPERATOR)
    county = page_text(logged_in(Role.COUNTY, town), "/county/?year=2025")
    assert f"{report.name}（第1版）" in county


def test_the_plan_prints_by_month_for_its_owner(town: Township, clerk: Client) -> None:
    group = a_group(town)
    for due, owner in (("11月下旬", None), ("", None), ("2月", None), ("3月", group)):
        item = PlanItem(township=town, year=2026, due=due, content=f"{due}的事", group=owner)
        record(row=item, by=OPERATOR)
    paper = text_of(clerk.get("/plans/paper/docx/", {"whose": "主席团"}).getvalue())
    assert paper.index("2月的事") < paper.index("11月下旬的事") < paper.index("时间待定")
    assert "3月的事" not in paper
    assert "第四代表小组2026年工作计划" in text_of(clerk.get("/plans/paper/docx/").getvalue())


def test_households_are_found_by_any_of_their_deputies(town: Township, clerk: Client) -> None:
    first, second, _ = (a_household(town) for _ in range(3))
    deputy, other = a_deputy(town, "曹秀珍"), a_deputy(town)
    for household, person, beside in ((first, deputy, 0), (second, other, 0), (second, deputy, 1)):
        pairing = Pairing(household=household, deputy=person, beside=beside)
        save(row=pairing, township=town.pk, by=OPERATOR)
    for query in ({"q": "曹秀珍"}, {"deputy": deputy.pk}):
        listed = clerk.get("/registers/households/", query).context["listed"]
        assert listed.keys == [first.pk, second.pk]


def test_a_household_has_one_page_on_which_its_plan_is_added(town: Township, clerk: Client) -> None:
    household = a_household(town)
    new = f"/registers/assistance-plans/new/?from=households:{household.pk}"
    assert new in page_text(clerk, f"/registers/households/{household.pk}/")
    assert "王来福" not in clerk.get(new).text
    answer = submit(clerk, new, "goal", goal="扩种苹果", measures="送树苗")
    assert answer["Location"] == f"/households/{household.pk}/"
    assert AssistancePlan.objects.get().household == household


@pytest.mark.slow
def test_the_opinions_of_an_appraisal_reach_its_letter_and_its_unit(
    town: Township, clerk: Client
) -> None:
    unit = logged_in(Role.UNIT, town)
    row = Appraisal(township=town, unit="村镇建设办", held_on=TODAY, satisfied=12, dissatisfied=10)
    page = f"/registers/appraisals/{record(row=row, by=OPERATOR).pk}/"
    opinions, due = f"opinions-{row.pk}", f"due-{row.pk}"
    assert submit(clerk, page, opinions, **{opinions: "审批太慢"}).status_code == 422
    submit(clerk, page, opinions, **{opinions: "审批太慢\n下村太少", due: "3月底"})
    submit(clerk, page, opinions, **{opinions: "审批太慢\n很少下村"})
    assert [one.text for one in FollowUp.objects.all()] == ["审批太慢", "很少下村"]
    letter = text_of(clerk.get(f"/ratings/appraisals/{row.pk}/letters/docx/").getvalue())
    assert all(part in letter for part in ("审批太慢。", "很少下村。", "于2026年3月31日前"))
    assert "很少下村" in unit.get("/unit/").text


def test_a_deputy_sees_only_his_own_subsidies(town: Township) -> None:
    user, phone = an_account(Role.DEPUTY, town), Client()
    phone.force_login(user)
    for deputy, rate in ((user.identities.get().person, 150), (a_deputy(town), 170)):
        paid = Subsidy(township=town, deputy=deputy, paid_on=date(2025, 12, 9), days=2, rate=rate)
        record(row=paid, by=OPERATOR)
    page = page_text(phone, "/m/me/?year=2025")
    assert ("300元" in page, "340元" in page) == (True, False)


@pytest.mark.parametrize(
    ("typed", "read"),
    [("2.4万", 24000), ("8,000元", 8000), ("0", 0), ("两万多", None), ("3亩", None)],
)
def test_an_income_is_read_with_its_unit_or_refused(typed: str, read: int | None) -> None:
    form = IncomeForm({"income-wage": typed})
    assert ("wage" in form.errors, form.cleaned_data.get("wage")) == (read is None, read)
    assert 'type="text"' in str(form["wage"])


def test_a_deputy_sees_only_his_own_households_and_group(town: Township) -> None:
    user, phone = an_account(Role.DEPUTY, town), Client()
    phone.force_login(user)
    own, other = user.identities.get().person, a_deputy(town, "李玉梅")
    assert own
    for wish, deputy, until in (("养牛", own, None), ("种菜", own, TODAY), ("养蜂", other, None)):
        household = record(row=Household(township=town, head=f"王{wish}", wish=wish), by=OPERATOR)
        pairing = Pairing(household=household, deputy=deputy, until=until)
        save(row=pairing, township=town.pk, by=OPERATOR)
    group = a_group(town, 林国栋="leader")
    save(row=GroupRole(group=group, person=own, part="member"), township=town.pk, by=OPERATOR)
    record(row=PlanItem(township=town, year=2026, content="视察灌渠", group=group), by=OPERATOR)
    page = page_text(phone, "/m/me/")
    assert all(words in page for words in ("王养牛", "林国栋（组长）", "视察灌渠"))
    assert not any(words in page for words in ("种菜", "养蜂"))


@pytest.mark.slow
def test_a_project_finished_after_signing_marks_no_signed_text(
    town: Township, clerk: Client
) -> None:
    project = LivelihoodProject(
        township=town, name="文化广场修缮", collected_on=date(2025, 1, 8), candidate=True,
        chosen=True, progress=50,
    )  # fmt: skip
    record(row=project, by=OPERATOR)
    report = drafted(town)
    submit(
        clerk,
        f"/registers/livelihood-projects/{project.pk}/step/complete/",
        "completed_on",
        completed_on="今天",
    )
    page = f"/report/{report.pk}/"
    assert review_of(report).changed  # opening the unsigned draft would make it follow
    Edition.objects.create(
        report=report, number=1, version=report.version, name=report.name, first=report.first,
        last=report.last, paragraphs=as_stored(draft_of_report(report)), figures=[],
        signed_at=timezone.now() - timedelta(days=1),
    )  # fmt: skip
    assert not any(line.item.chip for line in clerk.get(f"{page}side/").context["lines"])
    assert not clerk.get(f"{page}editions/1/").context["now"]


@pytest.mark.slow
def test_a_save_that_changes_a_signed_name_says_so(town: Township, clerk: Client) -> None:
    page = f"/registers/homes/{a_home(town).pk}/edit/"
    report = a_report(town)
    frozen = freeze_figure(code="homes.names", name="名称", unit="", value="", contributions={})
    Edition.objects.create(
        report=report, number=1, version=1, name=report.name, first=report.first, last=report.last,
        paragraphs=[], figures=dump_figures([frozen]), signed_at=timezone.now(),
    )  # fmt: skip
    assert "已定稿" not in text_after(clerk, submit(clerk, page, "name", address="村委会"))
    assert "变为上堡" in text_after(clerk, submit(clerk, page, "name", name="上堡村代表之家"))
